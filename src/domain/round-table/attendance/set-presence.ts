/** Check-ins and check-outs that staff make for many people at once. The round table must be locked for writing. */
import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { columnsOf, toEntity } from "../../../platform/database/prepared-statements.js";
import { DelegationKind } from "../../conference/delegations/delegation.entity.js";
import { ACCREDITED_DELEGATION, ENTITLED_DELEGATION } from "../../conference/delegations/delegation.policy.js";
import type { PresenceSource } from "./presence-record.entity.js";
import { quorumStatusOf, withDelegation } from "../quorum-status.js";
import { insertPresenceRecords, publishPresence } from "./record-presence.js";
import { Seat } from "../seats/seat.entity.js";

/** Checks in those of these delegates who have a seat at the round table and are not checked in. */
export function checkInDelegates(tx: Transaction, roundTableId: string, delegateIds: readonly string[]): Promise<void> {
  return setPresence(tx, roundTableId, delegateIds, true, "SECRETARIAT");
}

export function checkOutDelegates(
  tx: Transaction,
  roundTableId: string,
  delegateIds: readonly string[],
  source: PresenceSource = "SECRETARIAT",
): Promise<void> {
  return setPresence(tx, roundTableId, delegateIds, false, source);
}

/**
 * Checks out everybody at the end of a sitting, because people check in for each sitting. The chair does it, so it also
 * concerns people whom the round table no longer admits as delegates.
 */
export async function checkOutEverybody(tx: Transaction, roundTableId: string): Promise<void> {
  const people = await checkedInAt(tx, [roundTableId]);
  await setPresence(tx, roundTableId, people, false, "SESSION_END");
}

/** Returns the ids of the delegates who are checked in at one of these round tables. */
export async function checkedInAt(tx: EntityManager, roundTableIds: readonly string[]): Promise<string[]> {
  const rows: { id: string }[] = await tx.query(
    `SELECT r.delegate_id AS id FROM seat s JOIN presence_record r ON r.seat_id = s.id
     WHERE s.round_table_id = ANY($1) AND s.ended_at IS NULL GROUP BY s.id, r.delegate_id HAVING max(r.number) % 2 = 1`,
    [roundTableIds],
  );
  return rows.map(({ id }) => id);
}

interface PersonRow {
  readonly delegate_id: string;
  readonly is_withdrawn: boolean;
  /** The number of the newest presence record, which is odd while the person is checked in. */
  readonly newest: number;
  readonly is_accredited: boolean;
  readonly is_entitled: boolean;
}

async function setPresence(
  tx: Transaction,
  roundTableId: string,
  delegateIds: readonly string[],
  isCheckIn: boolean,
  source: PresenceSource,
): Promise<void> {
  if (delegateIds.length === 0) return;
  const rows: PersonRow[] = await tx.query(
    `SELECT ${columnsOf(tx, Seat, "s")}, p.id AS delegate_id, p.withdrawn_at IS NOT NULL AS is_withdrawn,
       (SELECT coalesce(max(number), 0) FROM presence_record WHERE seat_id = s.id AND delegate_id = p.id) AS newest,
       ${ACCREDITED_DELEGATION} AS is_accredited, ${ENTITLED_DELEGATION} AS is_entitled
     FROM seat s JOIN delegation d ON d.id = s.delegation_id JOIN delegate p ON p.delegation_id = d.id
     WHERE s.round_table_id = $1 AND s.ended_at IS NULL ORDER BY s.id, p.id`,
    [roundTableId],
  );
  const people = rows.map((row) => ({ ...row, seat: toEntity(tx, Seat, row), isIn: row.newest % 2 === 1 }));
  const counts = new Map<string, number>();
  for (const { seat, isIn } of people) counts.set(seat.id, (counts.get(seat.id) ?? 0) + Number(isIn));
  const order = new Map(delegateIds.map((id, index) => [id, index]));
  const changing = people.filter(
    (person) => order.has(person.delegate_id) && person.isIn !== isCheckIn && !(isCheckIn && person.is_withdrawn),
  );
  if (isCheckIn) changing.sort((a, b) => order.get(a.delegate_id)! - order.get(b.delegate_id)!);
  const difference = isCheckIn ? 1 : -1;
  let status = await quorumStatusOf(tx, roundTableId);
  for (const { seat, is_accredited: isAccredited, is_entitled: isEntitled } of changing) {
    const [before, count] = [status, counts.get(seat.id)!];
    counts.set(seat.id, count + difference);
    const isPresent = count + difference > 0;
    const isMember = seat.delegationKind === DelegationKind.MEMBER;
    if (isPresent !== count > 0) status = withDelegation(status, { isMember, isAccredited, isEntitled }, difference);
    publishPresence(tx, seat, { isCheckIn, isPresent }, before, status);
  }
  const records = changing.map(({ seat, delegate_id: delegateId, newest }) => ({
    seatId: seat.id,
    delegationId: seat.delegationId,
    delegateId,
    number: newest + 1,
    note: null,
    recordedBy: tx.actorId!,
  }));
  await insertPresenceRecords(tx, source, records);
}
