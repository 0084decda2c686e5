import { useState } from "react";
import { DelegateRequestFloorDocument, DelegateWithdrawRequestDocument } from "../../api/generated/delegate.js";
import type { InterventionKind } from "../../api/generated/types.js";
import { Absent } from "../../parts/round-table/absent.js";
import { enumLabel, useAction } from "../../parts/forms/action.js";
import { nameOf } from "../../parts/names.js";
import { t } from "../../messages/messages.js";
import { SpeakerLine } from "./line.js";
import { currentBallots, type Item, type Viewer, currentText } from "../../features/delegation/viewer.js";
import { Problem } from "../../parts/problem.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { RulingNotice } from "../../parts/round-table/ruling.js";

const KINDS: readonly InterventionKind[] = [
  "STATEMENT",
  "QUESTION",
  "RIGHT_OF_REPLY",
  "EXPLANATION_OF_VOTE_BEFORE",
  "EXPLANATION_OF_VOTE_AFTER",
  "POINT_OF_ORDER",
];
const NEED_OPEN_LIST: readonly InterventionKind[] = ["STATEMENT", "QUESTION"];

/** Puts the delegation on the speakers' list for a statement. Everything else is on the tab of the speakers. */
export function RequestStatement({ agendaItemId }: { readonly agendaItemId: string }) {
  const requestFloor = useAction(DelegateRequestFloorDocument);
  const input = { agendaItemId, kind: "STATEMENT" as const };
  return (
    <>
      <Problem message={requestFloor.problem} />
      <button
        type="button"
        className="button is-wide"
        disabled={requestFloor.isBusy}
        onClick={() => void requestFloor.run({ input: { ...input, idempotencyKey: requestFloor.key() } })}
      >
        {t("delegate.floor.ask")}
      </button>
    </>
  );
}

/** The current speaker, the queue, and the delegation's own requests for the floor. */
export function FloorPanel({ viewer, item }: { readonly viewer: Viewer; readonly item: Item | undefined }) {
  const { roundTable, delegation } = viewer;
  return (
    <section className="panel stack" aria-labelledby="floor">
      <h2 id="floor">{t("delegate.tab.floor")}</h2>
      {roundTable.speaker ? (
        <ul className="lines">
          <SpeakerLine speaker={roundTable.speaker} />
        </ul>
      ) : (
        <p className="quiet">{t("delegate.floor.nobody")}</p>
      )}
      {!item && <p className="quiet">{t("delegate.now.noItem")}</p>}
      {item && (
        <>
          <p>
            <span className="number">{item.position}.</span> <span dir="auto">{item.title}</span>
          </p>
          {item.speakersList.lastRuling && <RulingNotice ruled={item.speakersList.lastRuling} />}
          <OwnRequests viewer={viewer} item={item} />
          <FloorRequest viewer={viewer} item={item} />
          <h3>{t("delegate.floor.waiting", { count: item.speakersList.queue.length })}</h3>
          <ol className="queue">
            {item.speakersList.queue.map((one) => (
              <li key={one.id} aria-current={one.delegation.id === delegation.id ? "true" : undefined}>
                <span className="number">{one.position}.</span> <bdi>{nameOf(one.delegation)}</bdi>{" "}
                <Absent
                  isPresent={roundTable.seats.find((seat) => seat.delegation.id === one.delegation.id)?.isPresent}
                />{" "}
                <span className="quiet">{enumLabel("intervention", one.kind)}</span>
              </li>
            ))}
          </ol>
        </>
      )}
    </section>
  );
}

interface ItemProps {
  readonly viewer: Viewer;
  readonly item: Item;
}

function OwnRequests({ viewer, item }: ItemProps) {
  const withdraw = useAction(DelegateWithdrawRequestDocument);
  const [askedId, ask] = useState<string | null>(null);
  const mine = item.speakersList.queue.filter(({ delegation }) => delegation.id === viewer.delegation.id);
  return (
    <>
      {mine.map(({ id, kind, position }) => (
        <div key={id} className={viewer.seat?.isPresent ? "notice is-good" : "notice is-warning"}>
          <p>{t("delegate.floor.mine", { kind: enumLabel("intervention", kind), position: position ?? 0 })}</p>
          {!viewer.seat?.isPresent && <p>{t("delegate.floor.absent")}</p>}
          {askedId === id ? (
            <Confirmation
              label={t("delegate.floor.withdraw")}
              action={withdraw}
              onCancel={() => ask(null)}
              onConfirm={() => void withdraw.run({ input: { interventionId: id } })}
            >
              {t("delegate.floor.withdrawWords")}
            </Confirmation>
          ) : (
            <button type="button" className="button" onClick={() => ask(id)}>
              {t("delegate.floor.withdraw")} …
            </button>
          )}
        </div>
      ))}
      {mine.every(({ id }) => id !== askedId) && <Problem message={withdraw.problem} />}
    </>
  );
}

/**
 * While the list is closed or the delegation waits on it, only requests that need no open list are offered, such as a point of
 * order.
 */
function FloorRequest({ viewer, item }: ItemProps) {
  if (!viewer.seat?.isPresent) return <p className="quiet">{t("delegate.floor.checkInFirst")}</p>;
  const { isOpen, queue } = item.speakersList;
  const isWaiting = queue.some(({ delegation }) => delegation.id === viewer.delegation.id);
  if (isOpen && !isWaiting) return <FloorRequestForm viewer={viewer} item={item} kinds={KINDS} />;
  return (
    <>
      {!isOpen && <p className="quiet">{t("delegate.floor.closed")}</p>}
      <details className="disclosed">
        <summary>{t("delegate.floor.other")}</summary>
        <FloorRequestForm viewer={viewer} item={item} kinds={KINDS.filter((kind) => !NEED_OPEN_LIST.includes(kind))} />
      </details>
    </>
  );
}

function FloorRequestForm({ viewer, item, kinds }: ItemProps & { readonly kinds: readonly InterventionKind[] }) {
  const [kind, setKind] = useState<InterventionKind>(kinds[0]!);
  const requestFloor = useAction(DelegateRequestFloorDocument);
  const submit = (): unknown => {
    const about = subjectOf(kind, viewer);
    return requestFloor.run({
      input: { agendaItemId: item.id, kind, ...about, idempotencyKey: requestFloor.key() },
    });
  };
  const choose = (next: InterventionKind): void => {
    setKind(next);
    requestFloor.reset();
  };
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        void submit();
      }}
    >
      <label>
        {t("delegate.floor.what")}
        <select value={kind} onChange={({ target }) => choose(target.value as InterventionKind)}>
          {kinds.map((one) => (
            <option key={one} value={one}>
              {enumLabel("intervention", one)}
            </option>
          ))}
        </select>
      </label>
      <Problem message={requestFloor.problem} />
      <button type="submit" className="button is-main is-wide" disabled={requestFloor.isBusy}>
        {t("delegate.floor.ask")}
      </button>
    </form>
  );
}

/** An explanation before a vote refers to the text; one after it refers to the ballot. */
function subjectOf(kind: InterventionKind, { roundTable }: Viewer): { recommendationId?: string; ballotId?: string } {
  const recommendationId = currentText(roundTable);
  const ballotId = currentBallots(roundTable)[0];
  if (kind === "EXPLANATION_OF_VOTE_BEFORE" && recommendationId) return { recommendationId };
  if (kind === "EXPLANATION_OF_VOTE_AFTER" && ballotId) return { ballotId };
  return {};
}
