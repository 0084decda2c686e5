import type { CSSProperties } from "react";
import { HallSpeakersDocument } from "../../../api/generated/hall.js";
import { interruptedBy } from "../../../parts/round-table/interrupted.js";
import { nameOf } from "../../../parts/names.js";
import { useSecondsLeft, useSecondsSpoken } from "../../../parts/round-table/speaking-time.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { minutes } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { DelegationName } from "../../../features/hall/hall-languages.js";
import type { HallRoundTable } from "../../../features/hall/types.js";

type Speaker = NonNullable<HallRoundTable["speaker"]>;

/** The speakers who are named as the next ones. */
const MAX_NEXT = 4;

/** Who has the floor, and the speaking time. */
export function SpeakerScene({ roundTable }: { readonly roundTable: HallRoundTable }) {
  const { speaker } = roundTable;
  if (!speaker) return null;
  return (
    <div className="hall-speaker">
      <div>
        <p className="hall-label">{t(kindKey(speaker))}</p>
        <p className="hall-name">
          <DelegationName roundTable={roundTable} delegationId={speaker.delegation.id} />
        </p>
      </div>
      <div className="hall-time">
        <SpeakerClock speaker={speaker} />
        <TimeBar speaker={speaker} />
        <p className="hall-label">{speaker.state === "PAUSED" ? t("hall.paused") : "\u00a0"}</p>
      </div>
    </div>
  );
}

export function kindKey({ kind }: Speaker) {
  if (kind === "POINT_OF_ORDER") return "intervention.POINT_OF_ORDER";
  return kind === "RIGHT_OF_REPLY" ? "intervention.RIGHT_OF_REPLY" : "hall.hasFloor";
}

/** The time that is left; without a limit, the time since the beginning of the speech. */
export function SpeakerClock({ speaker }: { readonly speaker: Speaker }) {
  const left = useSecondsLeft(speaker);
  const spoken = useSecondsSpoken(speaker);
  const time = minutes(left ?? spoken);
  return (
    <span
      className="hall-clock"
      role="timer"
      aria-live="off"
      aria-label={t("hall.timeLeft")}
      data-soon={(left !== null && left <= 10) || undefined}
      style={{ "--letters": time.length } as CSSProperties}
    >
      {time}
    </span>
  );
}

function TimeBar({ speaker }: { readonly speaker: Speaker }) {
  const left = useSecondsLeft(speaker);
  if (left === null || !speaker.secondsAllotted) return null;
  return <Bar part={left} whole={speaker.secondsAllotted} />;
}

/** A bar that is filled in proportion. The number beside it says the same. */
export function Bar({ part, whole }: { readonly part: number; readonly whole: number }) {
  return (
    <div className="hall-bar" aria-hidden="true">
      <i style={{ inlineSize: `${whole === 0 ? 0 : Math.min(1, part / whole) * 100}%` }} />
    </div>
  );
}

/** The next speakers. Absent delegations keep their place on the list and are passed over. */
export function NextSpeakers({ roundTable }: { readonly roundTable: HallRoundTable }) {
  const { data } = useRoundTableQuery(HallSpeakersDocument, { id: roundTable.id });
  const present = new Map(
    roundTable.seats.filter(({ isPresent }) => isPresent).map(({ delegation }) => [delegation.id, delegation]),
  );
  const waiting = data?.roundTable?.agendaItems
    .find(({ state }) => state === "UNDER_DISCUSSION")
    ?.speakersList.queue.filter(({ id, state }) => state === "QUEUED" && id !== roundTable.speaker?.id);
  const next = [interruptedBy(roundTable.speaker) ?? [], waiting ?? []].flat().flatMap(({ id, delegation }) => {
    const found = present.get(delegation.id);
    return found ? [{ id, name: nameOf(found) }] : [];
  });
  if (next.length === 0) return null;
  return (
    <p className="hall-next">
      <span>{t("hall.next")}</span>
      {next.slice(0, MAX_NEXT).map(({ id, name }) => (
        <bdi key={id}>{name}</bdi>
      ))}
    </p>
  );
}
