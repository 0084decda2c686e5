import type { EntityManager } from "typeorm";
import { transactionQueue } from "../../../event-log/transaction-queue.js";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId } from "../../../platform/graphql/input.js";
import type { BatchQueue } from "../../../platform/kernel/batch-queue.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { type Claiming, runEachOnce } from "../../identity/key-claim.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { quorumStatusOf } from "../quorum-status.js";
import { insertPresenceRecords, type PresenceRequest, publishPresence, recordPresence } from "./record-presence.js";
import { NotPresent } from "../round-table.errors.js";
import { Seat } from "../seats/seat.entity.js";

/** Check-ins and check-outs of delegates. An open connection does not count as presence. */
export class PresenceService {
  /** Check-ins at one round table must wait for its lock anyway. Those that wait are recorded together. */
  private readonly queue: BatchQueue<PresenceRequest & Claiming, Seat>;

  constructor(transactions: Transactions) {
    this.queue = transactionQueue(transactions, (tx, roundTableId, requests) =>
      runEachOnce(tx, requests, (fresh) => recordPresence(tx, roundTableId, fresh)),
    );
  }

  /** Checks the viewer in at the delegation's seat. Repeating it changes nothing. */
  checkIn(viewer: Viewer, roundTableId: string): Promise<Seat> {
    return this.record(viewer, roundTableId, true);
  }

  /** Checks the viewer out. Repeating it changes nothing. */
  checkOut(viewer: Viewer, roundTableId: string): Promise<Seat> {
    return this.record(viewer, roundTableId, false);
  }

  private async record({ accountId, keyClaim }: Viewer, roundTableId: string, isCheckIn: boolean): Promise<Seat> {
    return this.queue.run(requireId(roundTableId), { accountId, keyClaim, isCheckIn });
  }
}

interface DelegateSeat {
  /** The id of the seat. */
  readonly id: string;
  readonly delegateId: string;
}

/** Throws `NotPresent` if the delegate is not checked in at the seat. */
export async function requireCheckedIn(tx: EntityManager, seat: DelegateSeat): Promise<void> {
  if ((await newestRecordOf(tx, seat)) % 2 === 0) refuse(new NotPresent());
}

/**
 * Checks in a delegate whom the chair sees in the hall, for example because the delegate's device failed. Does nothing if
 * the delegate is checked in. The round table must be locked for writing.
 */
export async function checkInDelegate(tx: Transaction, { id, delegateId }: DelegateSeat): Promise<void> {
  const newest = await newestRecordOf(tx, { id, delegateId });
  if (newest % 2 === 1) return;
  const seat = await tx.findOneByOrFail(Seat, { id });
  const before = await quorumStatusOf(tx, seat.roundTableId);
  const record = { seatId: id, delegationId: seat.delegationId, delegateId, number: newest + 1, note: null };
  await insertPresenceRecords(tx, "ROLL_CALL", [{ ...record, recordedBy: tx.actorId! }]);
  const after = await quorumStatusOf(tx, seat.roundTableId);
  publishPresence(tx, seat, { isCheckIn: true, isPresent: true }, before, after);
}

/** Returns the number of the delegate's newest presence record at the seat: odd while checked in, 0 without a record. */
async function newestRecordOf(tx: EntityManager, { id, delegateId }: DelegateSeat): Promise<number> {
  const [row]: { number: number }[] = await tx.query(
    "SELECT coalesce(max(number), 0)::int AS number FROM presence_record WHERE seat_id = $1 AND delegate_id = $2",
    [id, delegateId],
  );
  return row!.number;
}
