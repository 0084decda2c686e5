import { mutate } from "./demo-client.mjs";

const HOUR = 3_600_000;
const LANGUAGES = ["EN", "FR", "AR", "ES"];

/** Plans the sittings of a conference for today and tomorrow, with times and rooms that are invented for the pictures. */
export async function planSittings(secretariat, conferenceId) {
  const query = `query ($id: ID!) { conference(id: $id) { programmeVersion sittings { id roundTable { id kind } } } }`;
  const { conference } = await secretariat(query, { id: conferenceId });
  const thisHour = Math.floor(Date.now() / HOUR) * HOUR;
  const between = (start, end) => ({
    startsAt: new Date(thisHour + start * HOUR).toISOString(),
    endsAt: new Date(thisHour + end * HOUR).toISOString(),
  });
  const ofRoundTables = conference.sittings
    .filter(({ roundTable }) => roundTable)
    .map(({ id, roundTable }, index) => ({
      id,
      roundTableId: roundTable.id,
      interpretation: LANGUAGES,
      ...(roundTable.kind === "PLENARY"
        ? { room: "Main hall", ...between(24, 27) }
        : { room: `Room ${index + 1}`, ...between(0, 2) }),
    }));
  const common = [
    {
      kind: "CEREMONY",
      title: "Opening ceremony",
      room: "Main hall",
      interpretation: LANGUAGES,
      ...between(-2, -1),
      titleTranslations: inOtherLanguages("Cérémonie d’ouverture", "Ceremonia de apertura", "حفل الافتتاح"),
    },
    {
      kind: "BREAK",
      title: "Lunch",
      room: "Restaurant",
      ...between(2, 3.5),
      titleTranslations: inOtherLanguages("Déjeuner", "Almuerzo", "الغداء"),
    },
    {
      kind: "RECEPTION",
      title: "Reception",
      room: "City hall",
      isCancelled: true,
      ...between(8, 10),
      titleTranslations: inOtherLanguages("Réception", "Recepción", "حفل استقبال"),
    },
  ];
  const { programmeVersion: expectedVersion } = conference;
  const sittings = [...ofRoundTables, ...common];
  await mutate(secretariat, "changeProgramme", { conferenceId, expectedVersion, sittings, acceptClashes: true });
}

const inOtherLanguages = (french, spanish, arabic) =>
  Object.entries({ FR: french, ES: spanish, AR: arabic }).map(([locale, text]) => ({ locale, text }));
