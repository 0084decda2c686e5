import { mutate } from "./demo-client.mjs";

const HOUR = 3_600_000;
const PROGRAMME = `query ($id: ID!) { conference(id: $id) { programmeVersion sittings {
  id kind room interpretation startsAt endsAt roundTable { id kind }
  title(locale: EN) FR: title(locale: FR) ES: title(locale: ES) AR: title(locale: AR)
} } }`;

/**
 * Moves the programme so that the regional round tables meet now, and cancels the reception. All sittings move by the
 * same time, so no two can begin to clash.
 * @param {Awaited<ReturnType<typeof import("./demo-client.mjs").signIn>>} secretariat
 * @param {string} conferenceId
 */
export async function planSittings(secretariat, conferenceId) {
  const { conference } = await secretariat(PROGRAMME, { id: conferenceId });
  const regional = conference.sittings.find(({ roundTable }) => roundTable?.kind === "REGIONAL");
  const shift = Math.floor(Date.now() / HOUR) * HOUR - Date.parse(regional.startsAt);
  /** @type {(time: string | null) => string | null} */
  const moved = (time) => time && new Date(Date.parse(time) + shift).toISOString();
  const sittings = conference.sittings.map(({ roundTable, FR, ES, AR, ...sitting }) => ({
    ...sitting,
    roundTableId: roundTable?.id,
    titleTranslations: Object.entries({ FR, ES, AR }).map(([locale, text]) => ({ locale, text })),
    startsAt: moved(sitting.startsAt),
    endsAt: moved(sitting.endsAt),
    isCancelled: sitting.kind === "RECEPTION",
  }));
  const { programmeVersion: expectedVersion } = conference;
  await mutate(secretariat, "changeProgramme", { conferenceId, expectedVersion, sittings, acceptClashes: true });
}
