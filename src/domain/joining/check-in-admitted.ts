import type { Transaction } from "../../event-log/transactions.js";
import type { Delegate } from "../conference/delegations/delegate.entity.js";
import { DelegationKind } from "../conference/delegations/delegation.entity.js";
import { ACCREDITED_DELEGATION } from "../conference/delegations/delegation.policy.js";
import { presentDelegationsOf, quorumStatusOf, withDelegation } from "../round-table/quorum-status.js";
import { insertPresenceRecords, type NewPresenceRecord, publishPresence } from "../round-table/record-presence.js";
import { type RoundTable, RoundTableState } from "../round-table/round-table.entity.js";
import { Seat } from "../round-table/seat.entity.js";

/** Checks in those of the new delegates who have a seat at a locked round table, unless it is over. */
export async function checkInAdmitted(
  tx: Transaction,
  { id: roundTableId, state }: RoundTable,
  delegates: readonly Delegate[],
): Promise<void> {
  if (state === RoundTableState.CLOSED || state === RoundTableState.CANCELLED) return;
  const seats = new Map((await tx.findBy(Seat, { roundTableId })).map((seat) => [seat.delegationId, seat]));
  const rows: { id: string }[] = await tx.query(
    `SELECT id FROM delegation d WHERE id = ANY($1) AND ${ACCREDITED_DELEGATION}`,
    [delegates.map(({ delegationId }) => delegationId)],
  );
  const accredited = new Set(rows.map(({ id }) => id));
  const present = (await presentDelegationsOf(tx, [roundTableId])).get(roundTableId)!;
  const records: NewPresenceRecord[] = [];
  let status = await quorumStatusOf(tx, roundTableId);
  for (const { id: delegateId, delegationId } of delegates) {
    const seat = seats.get(delegationId);
    if (!seat) continue;
    const before = status;
    const isMember = seat.delegationKind === DelegationKind.MEMBER;
    if (!present.has(delegationId))
      status = withDelegation(status, { isMember, isAccredited: accredited.has(delegationId) }, 1);
    records.push({ seatId: seat.id, delegationId, delegateId, number: 1, note: null, recordedBy: tx.actorId! });
    publishPresence(tx, seat, { isCheckIn: true, isPresent: true }, before, status);
  }
  await insertPresenceRecords(tx, "SECRETARIAT", records);
}
