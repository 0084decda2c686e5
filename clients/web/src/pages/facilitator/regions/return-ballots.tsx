import { FacilitatorCancelBallotDocument } from "../../../api/generated/facilitator-actions.js";
import { sendStep } from "../../../features/region-step/send-step.js";
import { progressOf, subjectOf } from "../../../features/region-step/step-words.js";
import { t } from "../../../messages/messages.js";
import type { Send } from "../../../parts/use-send.js";
import type { Choice, Fate, OpenBallot } from "./ballot-fates.js";

/** Ends the ballots before the return. Returns the message of the first failure; null if there is none. */
export async function finishBallots(
  send: Send,
  ballots: readonly OpenBallot[],
  fate: Fate | null,
): Promise<string | null> {
  for (const { region, ballot, isReady } of ballots) {
    const outcome = await (isReady || fate === "close"
      ? sendStep(send, { kind: "end", ballots: [ballot] })
      : send(FacilitatorCancelBallotDocument, { input: { ballotId: ballot.id, reason: t("return.cancelReason") } }));
    if (outcome.kind !== "done") return t("wall.inRegion", { name: region, message: outcome.message });
  }
  return null;
}

interface ReturnBallotsProps {
  readonly ballots: readonly OpenBallot[];
  readonly fate: Fate | null;
  readonly onChoose: (choice: Choice) => void;
}

/** The ballots that the return ends. Nothing is chosen at first, because neither choice can be undone. */
export function ReturnBallots({ ballots, fate, onChoose }: ReturnBallotsProps) {
  const ready = ballots.filter(({ isReady }) => isReady);
  const early = ballots.filter(({ isReady }) => !isReady);
  const choose = (chosen: Fate): void => onChoose({ fate: chosen, ballotIds: early.map(({ ballot }) => ballot.id) });
  return (
    <>
      {ready.length > 0 && (
        <section className="return-list">
          <h3>{t("return.closing", { count: ready.length })}</h3>
          <Ballots ballots={ready} />
        </section>
      )}
      {early.length > 0 && (
        <section className="notice is-warning return-list" role="radiogroup" aria-labelledby="return-early">
          <h3 id="return-early">{t("return.early", { count: early.length })}</h3>
          <Ballots ballots={early} />
          {(["close", "cancel"] as const).map((choice) => (
            <label key={choice} className="radio">
              <input type="radio" name="fate" required checked={fate === choice} onChange={() => choose(choice)} />
              {t(`return.fate.${choice}`)}
            </label>
          ))}
        </section>
      )}
    </>
  );
}

function Ballots({ ballots }: { readonly ballots: readonly OpenBallot[] }) {
  return (
    <ul>
      {ballots.map(({ region, ballot }) => (
        <li key={ballot.id}>
          <b dir="auto">{region}</b> <bdi>{subjectOf(ballot)}</bdi> <span className="quiet">{progressOf(ballot)}</span>
        </li>
      ))}
    </ul>
  );
}
