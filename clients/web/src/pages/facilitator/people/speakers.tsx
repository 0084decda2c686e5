import {
  FacilitatorCallSpeakerDocument,
  FacilitatorEndSpeechDocument,
  FacilitatorExtendTimeDocument,
  FacilitatorPauseSpeakerDocument,
  FacilitatorRestoreInterventionDocument,
  FacilitatorResumeSpeakerDocument,
  FacilitatorSkipSpeakerDocument,
  FacilitatorStartSpeakingDocument,
} from "../../../api/generated/facilitator-actions.js";
import { InlineAction } from "../../../features/chair/inline-action.js";
import { Absent } from "../../../parts/round-table/absent.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { Countdown } from "../../../parts/time/countdown.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { nameOf } from "../../../parts/names.js";
import { minutes } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { type Item, type RoundTable, useRoundTable } from "../../../features/chair/round-table-context.js";
import { RulingDialog } from "../../../features/chair/ruling-dialog.js";
import { currentItem } from "../../../features/chair/shown.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { interruptedBy } from "../../../parts/round-table/interrupted.js";
import { Problem } from "../../../parts/problem.js";
import { RulingNotice } from "../../../parts/round-table/ruling.js";
import { useSettled } from "../../../parts/forms/step-button.js";
import { useFloorAloud } from "./floor-aloud.js";
import { ListControls } from "./list-controls.js";

type Speaker = NonNullable<RoundTable["speaker"]>;

/** The current speaker with the remaining time, and the queue. */
export function Speakers({ roundTable }: { readonly roundTable: RoundTable }) {
  const item = currentItem(roundTable);
  const interrupted = interruptedBy(roundTable.speaker);
  const ruled = item?.speakersList.lastRuling;
  return (
    <section className="speakers" data-part="speakers" aria-labelledby="speakers-title">
      <div className="top">
        <h2 id="speakers-title">{t("speakers.title")}</h2>
        {item?.speakersList.seconds && (
          <span className="small quiet">{t("speakers.minutesEach", { count: item.speakersList.seconds / 60 })}</span>
        )}
      </div>
      {(!item || roundTable.state !== "OPEN") && <p className="quiet">{t("panel.noItem")}</p>}
      {roundTable.speaker && (
        <CurrentSpeaker key={`${roundTable.speaker.id} ${roundTable.speaker.state}`} speaker={roundTable.speaker} />
      )}
      {interrupted && (
        <p className="small interrupted">{t("speakers.interrupted", { name: nameOf(interrupted.delegation) })}</p>
      )}
      {item && roundTable.state === "OPEN" && <Queue item={item} isFloorFree={roundTable.speaker === null} />}
      {ruled && <RulingNotice ruled={ruled} />}
    </section>
  );
}

/** Returns a function that says what has happened to a turn, and offers to undo it. */
function useOfferUndo() {
  const restore = useAction(FacilitatorRestoreInterventionDocument);
  const report = useReportChange();
  return (key: "speakers.called" | "speakers.skipped" | "speakers.ended", turn: Pick<Speaker, "id" | "delegation">) =>
    report(t(key, { name: nameOf(turn.delegation) }), () => restore.run({ input: { interventionId: turn.id } }));
}

function CurrentSpeaker({ speaker }: { readonly speaker: Speaker }) {
  const { mayPreside, seats, roundTable } = useRoundTable();
  const isPresent = seats.get(speaker.delegation.id)?.isPresent;
  const isSettled = useSettled();
  const start = useAction(FacilitatorStartSpeakingDocument);
  const pause = useAction(FacilitatorPauseSpeakerDocument);
  const resume = useAction(FacilitatorResumeSpeakerDocument);
  const end = useAction(FacilitatorEndSpeechDocument);
  const skip = useAction(FacilitatorSkipSpeakerDocument);
  const extend = useAction(FacilitatorExtendTimeDocument);
  const variables = { input: { interventionId: speaker.id } };
  const actions = [
    ["start", start, speaker.state === "CALLED"],
    ["skip", skip, speaker.state === "CALLED"],
    ["pause", pause, speaker.state === "SPEAKING"],
    ["resume", resume, speaker.state === "PAUSED" && roundTable.state === "OPEN"],
    ["end", end, speaker.state === "SPEAKING" || speaker.state === "PAUSED"],
  ] as const;
  const problem = [start, pause, resume, end, skip, extend].find((action) => action.problem !== null)?.problem;
  const addMinute = (): unknown =>
    extend.run({ input: { ...variables.input, seconds: 60, idempotencyKey: extend.key() } });
  const offerUndo = useOfferUndo();
  const press = async (name: string, action: (typeof actions)[number][1]): Promise<void> => {
    if ((await action.run(variables))?.kind !== "done") return;
    if (name === "end") offerUndo("speakers.ended", speaker);
    // An absent delegation keeps its place, so there is nothing to undo.
    if (name === "skip" && isPresent) offerUndo("speakers.skipped", speaker);
  };
  const button = ([name, action, isPossible]: (typeof actions)[number]) =>
    mayPreside &&
    isPossible && (
      <button
        key={name}
        type="button"
        className="button is-small"
        aria-disabled={!isSettled || action.isBusy}
        onClick={() => isSettled && void press(name, action)}
      >
        {t(`speakers.${name}`)}
      </button>
    );
  return (
    <div className="on-floor">
      <p className="speaker">
        <strong>
          <bdi>{nameOf(speaker.delegation)}</bdi>
        </strong>
        <span className="speaker-clock number">
          {speaker.endsAt ? (
            <Countdown until={speaker.endsAt} label={t("speakers.left")} />
          ) : speaker.secondsAllotted !== null ? (
            minutes(speaker.secondsAllotted - speaker.secondsUsed)
          ) : null}
        </span>
      </p>
      <p className="small quiet">
        {enumLabel("intervention", speaker.kind)} · {enumLabel("interventionState", speaker.state)}{" "}
        <Absent isPresent={isPresent} />
      </p>
      {isPresent === false && <p className="small quiet">{t("speakers.notCheckedIn")}</p>}
      {speaker.kind === "POINT_OF_ORDER" && speaker.isUpheld === null && mayPreside && <Ruling speaker={speaker} />}
      <p className="row-of-buttons">
        {actions.filter(([name]) => name !== "end").map(button)}
        {mayPreside && speaker.secondsAllotted !== null && speaker.state !== "CALLED" && (
          <button type="button" className="button is-small" disabled={extend.isBusy} onClick={() => void addMinute()}>
            {t("ballot.addMinute")}
          </button>
        )}
        {actions.filter(([name]) => name === "end").map(button)}
      </p>
      <Problem message={problem} />
    </div>
  );
}

function Ruling({ speaker }: { readonly speaker: Speaker }) {
  const openDialog = useDialogs();
  const rule = (isUpheld: boolean): void =>
    openDialog((close) => <RulingDialog interventionId={speaker.id} isUpheld={isUpheld} onClose={close} />);
  return (
    <p className="row-of-buttons">
      <button type="button" className="button is-small" onClick={() => rule(true)}>
        {t("speakers.uphold")}
      </button>
      <button type="button" className="button is-small" onClick={() => rule(false)}>
        {t("speakers.reject")}
      </button>
    </p>
  );
}

function Queue({ item, isFloorFree }: { readonly item: Item; readonly isFloorFree: boolean }) {
  const { mayPreside, seats } = useRoundTable();
  const call = useAction(FacilitatorCallSpeakerDocument);
  const { isOpen, queue } = item.speakersList;
  const aloud = useFloorAloud();
  const offerUndo = useOfferUndo();
  const give = async (interventionId: string | null): Promise<void> => {
    const outcome = await call.run({ input: { agendaItemId: item.id, interventionId } });
    if (outcome?.kind !== "done") return;
    const called = queue.find(({ id }) => id === outcome.success.intervention.id);
    if (called) offerUndo("speakers.called", called);
  };
  const present = queue.find(({ delegation }) => seats.get(delegation.id)?.isPresent !== false);
  // If all are absent, one that is in the meeting room can be called by its id.
  const next = present ?? queue[0];
  return (
    <>
      <ol className="queue">
        {queue.map((waiting) => (
          <li key={waiting.id}>
            <span className="number quiet">{waiting.position}</span> <bdi>{nameOf(waiting.delegation)}</bdi>{" "}
            <Absent isPresent={seats.get(waiting.delegation.id)?.isPresent} />
            {waiting.kind !== "STATEMENT" && (
              <span className="small quiet">{enumLabel("intervention", waiting.kind)}</span>
            )}
            {mayPreside && waiting !== next && (
              <button
                type="button"
                className="button is-small is-plain"
                disabled={!isFloorFree || call.isBusy}
                aria-label={t("speakers.callNamed", { name: nameOf(waiting.delegation) })}
                onClick={() => void give(waiting.id)}
              >
                {t("speakers.call")}
              </button>
            )}
          </li>
        ))}
      </ol>
      {queue.length === 0 && <p className="quiet">{t(isOpen ? "speakers.empty" : "speakers.closed")}</p>}
      {mayPreside && next && (
        <button
          type="button"
          className="button is-wide"
          disabled={!isFloorFree || call.isBusy}
          onClick={() => void give(present ? null : next.id)}
        >
          {t("speakers.callNamed", { name: nameOf(next.delegation) })}
        </button>
      )}
      <p className="add-speaker">
        <InlineAction action={aloud} />
      </p>
      {mayPreside && <ListControls key={`${item.id} ${item.speakersList.seconds}`} item={item} />}
      <Problem message={call.problem} />
    </>
  );
}
