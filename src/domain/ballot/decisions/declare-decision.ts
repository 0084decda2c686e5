import type { Transaction } from "../../../event-log/transactions.js";
import { settleSubject } from "../opening/ballot-subject.js";
import type { Ballot } from "../ballot.entity.js";
import { DecisionDeclaredEvent } from "../ballot.events.js";
import { isLive } from "../ballot.policy.js";
import { Decision } from "./decision.entity.js";
import { publishBallotEvent } from "../publish-ballot-event.js";
import { RESULT_CONTENT } from "../ballot.audit.js";

/** Declares the decision of a locked, closed ballot, and applies it unless its close has done that. */
export async function declareDecision(tx: Transaction, ballot: Ballot): Promise<void> {
  await tx.auditChange(RESULT_CONTENT, ballot.id);
  await tx.query("UPDATE ballot SET state = 'DECLARED', declared_at = clock_timestamp() WHERE id = $1", [ballot.id]);
  const decision = await tx.findOneByOrFail(Decision, { ballotId: ballot.id });
  publishBallotEvent(tx, DecisionDeclaredEvent, ballot, { ballotId: ballot.id });
  if (!isLive(ballot)) await settleSubject(tx, ballot, decision.outcome);
}
