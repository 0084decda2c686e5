import { FacilitatorCancelBallotDocument } from "../../../api/generated/facilitator-actions.js";
import { sendStep } from "../../../features/region-step/send-step.js";
import { progressOf, subjectOf } from "../../../features/region-step/step-words.js";
import { t } from "../../../messages/messages.js";
import type { Send } from "../../../parts/forms/use-send.js";
import type { Fate, OpenBallot } from "./ballot-fates.js";

/** Ends the ballots before the return. Returns the message of the first failure; null if there is none. */
export async function finishBallots(send: Send, ballots: readonly OpenBallot[]): Promise<string | null> {
  for (const { region, ballot, fate } of ballots) {
    const outcome = await (fate === "close"
      ? sendStep(send, { kind: "end", ballots: [ballot] })
      : send(FacilitatorCancelBallotDocument, { input: { ballotId: ballot.id, reason: t("return.cancelReason") } }));
    if (outcome.kind !== "done") return t("wall.inRegion", { name: region, message: outcome.message });
  }
  return null;
}

interface ReturnBallotsProps {
  readonly ballots: readonly OpenBallot[];
  readonly onChoose: (ballotId: string, fate: Fate) => void;
}

/** The ballots that the return ends. Nothing is chosen at first, because neither choice can be undone. */
export function ReturnBallots({ ballots, onChoose }: ReturnBallotsProps) {
  const ready = ballots.filter(({ isReady }) => isReady);
  const early = ballots.filter(({ isReady }) => !isReady);
  return (
    <>
      {ready.length > 0 && (
        <section className="return-list">
          <h3>{t("return.closing", { count: ready.length })}</h3>
          <ul>
            {ready.map((open) => (
              <li key={open.ballot.id}>
                <Subject {...open} />
              </li>
            ))}
          </ul>
        </section>
      )}
      {early.length > 0 && (
        <section className="notice is-warning return-list">
          <h3>{t("return.early", { count: early.length })}</h3>
          {early.map((open) => (
            <FateChoice key={open.ballot.id} open={open} onChoose={onChoose} />
          ))}
        </section>
      )}
    </>
  );
}

function FateChoice({ open, onChoose }: { readonly open: OpenBallot } & Pick<ReturnBallotsProps, "onChoose">) {
  const { id } = open.ballot;
  const name = `fate-${id}`;
  return (
    <div className="return-fate" role="radiogroup" aria-labelledby={name}>
      <p id={name}>
        <Subject {...open} />
      </p>
      {(["close", "cancel"] as const).map((fate) => (
        <label key={fate} className="radio">
          <input type="radio" name={name} required checked={open.fate === fate} onChange={() => onChoose(id, fate)} />
          {t(`return.fate.${fate}`)}
        </label>
      ))}
    </div>
  );
}

function Subject({ region, ballot }: OpenBallot) {
  return (
    <>
      <b dir="auto">{region}</b> <bdi>{subjectOf(ballot)}</bdi> <span className="quiet">{progressOf(ballot)}</span>
    </>
  );
}
