import type { Transaction } from "../../../event-log/transactions.js";
import { Ballot } from "../ballot.entity.js";
import type { SealFault } from "../ballot.enums.js";
import { SealFaultFoundEvent, SealFaultGoneEvent } from "./secret.events.js";
import { publishBallotEvent } from "../publish-ballot-event.js";

/**
 * Stores the fault of an open secret ballot, or null if the fault is gone, and publishes an event about it. A fault
 * of the papers is never replaced by KEY_MISSING or null. Returns false if nothing changed.
 */
export async function recordSealFault(tx: Transaction, ballotId: string, fault: SealFault | null): Promise<boolean> {
  const changed: unknown[] = await tx
    .query(
      `UPDATE ballot_seal s SET fault = $2 FROM ballot b
       WHERE s.ballot_id = $1 AND b.id = s.ballot_id AND b.closed_at IS NULL AND s.fault IS DISTINCT FROM $2
         AND (coalesce(s.fault, 'KEY_MISSING') = 'KEY_MISSING' OR $2 <> 'KEY_MISSING') RETURNING s.ballot_id`,
      [ballotId, fault],
    )
    .then((result: [unknown[], number]) => result[0]);
  if (changed.length === 0) return false;
  const ballot = await tx.findOneByOrFail(Ballot, { id: ballotId });
  if (fault === null) publishBallotEvent(tx, SealFaultGoneEvent, ballot, { ballotId: ballot.id });
  else publishBallotEvent(tx, SealFaultFoundEvent, ballot, { ballotId: ballot.id, fault });
  return true;
}
