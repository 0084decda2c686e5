import { type EntityManager, In } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { ACCREDITED_DELEGATION, ENTITLED_DELEGATION } from "../../conference/delegations/delegation.policy.js";
import { quorumStatusesOf, withDelegation } from "../quorum-status.js";
import { insertPresenceRecords, type NewPresenceRecord, publishPresence } from "./record-presence.js";
import { AdmissionEndedEvent } from "../round-table.events.js";
import { Seat } from "../seats/seat.entity.js";

/**
 * Removes people from their delegations in the given order, checks them out everywhere and ends their subscriptions. Skips
 * those who have left. Needs `holdStructure()` and the write locks of the round tables where they have seats.
 */
export async function withdrawDelegates(tx: Transaction, delegateIds: readonly string[]): Promise<void> {
  if (delegateIds.length === 0) return;
  const delegates = await markWithdrawn(tx, delegateIds);
  const where = { delegationId: In(delegates.map(({ delegationId }) => delegationId)) };
  const seats = await tx.find(Seat, { where, order: { roundTableId: "ASC" } });
  const seatsOf = Map.groupBy(seats, ({ delegationId }) => delegationId);
  const checkIns = await checkInsAt(tx, seats);
  const statuses = await quorumStatusesOf(tx, [...new Set(seats.map(({ roundTableId }) => roundTableId))]);
  const records: NewPresenceRecord[] = [];
  for (const delegate of delegates) {
    const { id: delegateId, delegationId, conferenceId, participationId, accountId } = delegate;
    const ownSeats = seatsOf.get(delegationId) ?? [];
    for (const seat of ownSeats) {
      const checkedIn = checkIns.get(seat.id)!;
      const newest = checkedIn.get(delegateId);
      if (newest === undefined) continue;
      checkedIn.delete(delegateId);
      const isPresent = checkedIn.size > 0;
      const before = statuses.get(seat.roundTableId)!;
      const after = isPresent ? before : withDelegation(before, delegate, -1);
      statuses.set(seat.roundTableId, after);
      records.push({
        seatId: seat.id,
        delegationId,
        delegateId,
        number: newest + 1,
        note: null,
        recordedBy: tx.actorId!,
      });
      publishPresence(tx, seat, { isCheckIn: false, isPresent }, before, after);
    }
    const topicIds = [conferenceId, ...ownSeats.map(({ roundTableId }) => roundTableId)];
    tx.publish(AdmissionEndedEvent, topicIds, { participationId }, { revokes: [accountId] });
  }
  await insertPresenceRecords(tx, "WITHDRAWN", records);
}

interface WithdrawnDelegate {
  readonly id: string;
  readonly delegationId: string;
  readonly conferenceId: string;
  readonly participationId: string;
  readonly accountId: string;
  readonly isMember: boolean;
  readonly isAccredited: boolean;
  readonly isEntitled: boolean;
}

async function markWithdrawn(tx: EntityManager, ids: readonly string[]): Promise<WithdrawnDelegate[]> {
  const [rows]: [WithdrawnDelegate[], number] = await tx.query(
    `UPDATE delegate x SET withdrawn_at = clock_timestamp() FROM delegation d, participation p
     WHERE x.id = ANY($1) AND x.withdrawn_at IS NULL AND d.id = x.delegation_id AND p.id = x.participation_id
     RETURNING x.id, d.id AS "delegationId", x.conference_id AS "conferenceId", p.id AS "participationId",
       p.account_id AS "accountId", d.kind = 'MEMBER' AS "isMember", ${ACCREDITED_DELEGATION} AS "isAccredited",
       ${ENTITLED_DELEGATION} AS "isEntitled"`,
    [ids],
  );
  const byId = new Map(rows.map((row) => [row.id, row]));
  return ids.flatMap((id) => byId.get(id) ?? []);
}

/** Returns the delegates who are checked in at each seat, with the number of their newest record. */
async function checkInsAt(tx: EntityManager, seats: readonly Seat[]): Promise<Map<string, Map<string, number>>> {
  const checkIns = new Map(seats.map(({ id }) => [id, new Map<string, number>()]));
  const rows: { seatId: string; delegateId: string; newest: number }[] = await tx.query(
    `SELECT seat_id AS "seatId", delegate_id AS "delegateId", max(number)::int AS newest FROM presence_record
     WHERE seat_id = ANY($1) GROUP BY 1, 2 HAVING max(number) % 2 = 1`,
    [[...checkIns.keys()]],
  );
  for (const { seatId, delegateId, newest } of rows) checkIns.get(seatId)!.set(delegateId, newest);
  return checkIns;
}
