import { type EntityManager, IsNull } from "typeorm";
import { transactionQueue } from "../../../event-log/transaction-queue.js";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { queryPrepared } from "../../../platform/database/prepared-statements.js";
import type { BatchQueue } from "../../../platform/kernel/batch-queue.js";
import { outcomeOf, Refusal, refuse } from "../../../platform/kernel/refusal.js";
import { Ballot } from "../../ballot/ballot.entity.js";

import type { Viewer } from "../../identity/viewer.policy.js";
import { acquireRoundTableLock } from "../access.js";
import { type Admission, mayPreside } from "../admission.policy.js";
import { PRESENT_SEAT } from "../quorum-status.js";
import { NotPresent } from "../round-table.errors.js";
import type { Seat } from "../seats/seat.entity.js";
import { RANKS } from "./attendance-call.rules.js";
import { checkInDelegate } from "./presence.service.js";
import { type PresenceRequest, recordPresence } from "./record-presence.js";

/** Whoever posts, supports or answers at a round table that meets is there, so its figures and its attendance agree. */

/** The delegation for which somebody acts. `isHidden`: nobody may learn which delegation has acted. */
export interface Acting {
  readonly delegationId: string;
  readonly admission: Admission;
  readonly isHidden?: boolean;
}

/** The refusals that a check-in would end. */
const absences = new WeakMap<NotPresent, Acting>();

/**
 * Reads which of these delegations are absent, and returns the check for one of them. It must be the last one of an action, so
 * that an action that is refused checks nobody in. The round table must be locked.
 */
export async function readPresenceCheck(
  tx: EntityManager,
  roundTableId: string,
  delegationIds: readonly string[],
): Promise<(acting: Acting) => void> {
  const absent = await queryPrepared<{ id: string }>(tx, "absent_delegations", ABSENT, [roundTableId, delegationIds]);
  return (acting) => {
    const { delegationId, admission, isHidden } = acting;
    if (!absent.some(({ id }) => id === delegationId)) return;
    if (isHidden) refuseAbsence(acting, "Names are hidden, and a check-in at this moment would show who acts.");
    if (!isOwn(acting) && !mayPreside(admission)) refuseAbsence(acting, "Only the chair can check it in.");
    const error = new NotPresent();
    absences.set(error, acting);
    refuse(error, [{ id: delegationId }]);
  };
}

// A region that lacks the quorum to open meets in a split all the same.
const ABSENT = `
  SELECT s.delegation_id AS id FROM seat s
  WHERE s.round_table_id = $1 AND s.delegation_id = ANY($2::uuid[]) AND s.ended_at IS NULL AND NOT ${PRESENT_SEAT}
    AND (SELECT state = 'OPEN' OR state = 'SCHEDULED' AND split_item_id IS NOT NULL FROM round_table WHERE id = $1)`;

/**
 * Runs an action that uses `readPresenceCheck()`. If its delegation is absent, checks it in and runs the action again. Actions
 * share the lock of the round table, and a check-in needs it alone, so it has a transaction of its own.
 */
export async function withCheckIn<Result>(
  transactions: Transactions,
  { accountId }: Viewer,
  action: () => Promise<Result>,
): Promise<Result> {
  try {
    return await action();
  } catch (error) {
    const acting = error instanceof Refusal && absences.get(error.reason as NotPresent);
    if (!acting) throw error;
    if (isOwn(acting)) {
      const queue = queues.getOrInsertComputed(transactions, checkInQueue);
      await queue.run(acting.admission.roundTableId, { ...acting, accountId, isCheckIn: true });
    } else await transactions.run({ accountId }, (tx) => checkInAsChair(tx, acting));
    return action();
  }
}

type CheckInQueue = BatchQueue<Acting & PresenceRequest, Seat>;

/** One for each server, which all kinds of actions share. */
const queues = new WeakMap<Transactions, CheckInQueue>();

function checkInQueue(transactions: Transactions): CheckInQueue {
  return transactionQueue(transactions, async (tx, roundTableId, requests) => {
    if (await lockAndFindBallot(tx, roundTableId))
      return requests.map((acting) => outcomeOf(() => refuseAbsence(acting, DURING_BALLOT)));
    const outcomes = await recordPresence(tx, roundTableId, requests);
    return outcomes.map((outcome, index) =>
      "error" in outcome ? outcomeOf(() => refuseAbsence(requests[index]!, "It could not be checked in.")) : outcome,
    );
  });
}

const DURING_BALLOT = "A ballot is open, and a check-in changes its quorum.";

async function checkInAsChair(tx: Transaction, acting: Acting): Promise<void> {
  const { roundTableId } = acting.admission;
  if (await lockAndFindBallot(tx, roundTableId)) refuseAbsence(acting, DURING_BALLOT);
  const [seat]: { id: string; delegateId: string }[] = await tx.query(
    `SELECT s.id, p.id AS "delegateId" FROM seat s JOIN delegate p ON p.delegation_id = s.delegation_id AND p.withdrawn_at IS NULL
     WHERE s.round_table_id = $1 AND s.delegation_id = $2 AND s.ended_at IS NULL
     ORDER BY array_position($3::text[], p.function), p.id LIMIT 1`,
    [roundTableId, acting.delegationId, RANKS],
  );
  if (!seat) return refuseAbsence(acting, "It has no delegate. The secretariat can add one with addDelegate.");
  await checkInDelegate(tx, seat);
}

/** Returns whether a ballot is open. */
async function lockAndFindBallot(tx: Transaction, roundTableId: string): Promise<boolean> {
  await acquireRoundTableLock(tx, roundTableId, "write");
  return tx.existsBy(Ballot, { roundTableId, closedAt: IsNull() });
}

const isOwn = ({ delegationId, admission }: Acting): boolean => admission.seat?.delegationId === delegationId;

function refuseAbsence(acting: Acting, cause: string): never {
  const step = isOwn(acting) ? "Call checkIn" : "Let the chair mark it as present with callAttendance";
  const message = `The delegation is not present. ${cause} ${step}, then send this again.`;
  return refuse(Object.assign(new NotPresent(), { message }), [{ id: acting.delegationId }]);
}
