/** Sends one step for several ballots, so that a second press finishes the rest and does nothing twice. */
import { StepCloseBallotDocument, StepDeclareDecisionDocument } from "../../api/generated/several-ballots.js";
import type { BallotState } from "../../api/generated/types.js";
import type { Outcome } from "../../parts/forms/action.js";
import type { Send } from "../../parts/forms/use-send.js";

type Sent = Promise<Outcome<unknown>>;

/**
 * Returns the first outcome that has failed. A refusal stops no other subject. A missing response does, because each further
 * one would take as long.
 */
export async function inTurn<Subject>(subjects: readonly Subject[], sendOne: (subject: Subject) => Sent): Sent {
  let refused: Outcome<unknown> | undefined;
  for (const subject of subjects) {
    const outcome = await sendOne(subject);
    if (outcome.kind === "unanswered") return outcome;
    if (outcome.kind === "refused") refused ??= outcome;
  }
  return refused ?? { kind: "done", success: null };
}

/** Returns the idempotency key for the next ballot on a text. It follows from the state that the user saw. */
export const openingKey = (textId: string, ballotCount: number): string => `ballot ${ballotCount + 1} on ${textId}`;

/** Closes a ballot and declares its decision. What an objection or a colleague has done meanwhile counts as done. */
export async function endBallot(send: Send, { id: ballotId, state }: { id: string; state: BallotState }): Sent {
  if (state !== "CLOSED") {
    const closing = await send(StepCloseBallotDocument, { input: { ballotId } });
    const wasClosed = closing.kind === "refused" && "closedAt" in (closing.details ?? {});
    if (closing.kind !== "done" && !wasClosed) return closing;
  }
  const declaring = await send(StepDeclareDecisionDocument, { input: { ballotId } });
  const details = declaring.kind === "refused" ? (declaring.details ?? {}) : {};
  return "state" in details && details.state === "DECLARED" ? { kind: "done", success: null } : declaring;
}
