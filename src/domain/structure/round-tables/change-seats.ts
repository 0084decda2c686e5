import { In } from "typeorm";
import { joinKey } from "../../../platform/graphql/context.js";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import type { Delegation } from "../../conference/delegations/delegation.entity.js";
import { QUOTAS } from "../../quotas.rules.js";
import { requireRoom } from "../../refusals.js";
import { lockRoundTable } from "../../round-table/access.js";
import { appointmentsAsDelegates, endAppointment } from "../../round-table/chair/appointment.service.js";
import { newSeat } from "../../round-table/insert-round-tables.js";
import { quorumStatusesOf } from "../../round-table/quorum-status.js";
import { insertPresenceRecords, type NewPresenceRecord } from "../../round-table/attendance/record-presence.js";
import { ROUND_TABLE_CONTENT } from "../../round-table/round-table.audit.js";
import { Seat } from "../../round-table/seats/seat.entity.js";
import { addRoundTableConsequences, admittedAt, requireBallotsDeclared } from "../affected-round-tables.js";
import { endWithSeats } from "./end-with-seats.js";
import { publishSeatSteps, stepsOfLeaving } from "./seat-steps.js";
import type { StructureChange } from "../structure-change.js";
import { requireTokenAdmitsNobody, requireTokenRemovesNoStaff } from "../token-limits.js";
import { announceAfterSeating } from "../../breakout/rankings/announce-counted.js";

/** A seat that is to begin or to end. */
export interface SeatRequest {
  readonly roundTableId: string;
  readonly delegation: Delegation;
  readonly isFromSplit?: boolean;
}

/** With `inTurn`, events and results are as if the delegations left one after the other. */
type WantedSeats =
  | { readonly begin?: readonly SeatRequest[]; readonly end?: readonly SeatRequest[]; readonly inTurn?: never }
  | { readonly begin?: never; readonly end: readonly SeatRequest[]; readonly inTurn: boolean };

/**
 * Begins and ends seats, with all that follows: presence, admission, quorum and events. The caller has checked that the
 * delegations may sit there. Seats that exist already, or do not exist, are skipped. Returns whether one has changed.
 */
export async function beginAndEndSeats(change: StructureChange, wanted: WantedSeats): Promise<boolean> {
  const { tx, conference } = change;
  const { begin, end, seatOf } = await planSeats(change, wanted.begin ?? [], wanted.end ?? []);
  const ids = [...new Set([...begin, ...end].map(({ roundTableId }) => roundTableId))];
  if (ids.length === 0) return false;
  await requireTokenAdmitsNobody(
    change,
    begin.map(({ delegation }) => delegation),
  );
  await requireBallotsDeclared(tx, ids);
  await tx.auditChange(ROUND_TABLE_CONTENT, ids);
  await endDelegateChairs(change, end);
  const [before, admittedBefore] = [await quorumStatusesOf(tx, ids), await admittedAt(tx, ids)];
  const turns = wanted.inTurn ? await stepsOfLeaving(change, before, end) : null;
  await endSeats(change, end.map(seatOf));
  await beginSeats(change, begin);
  const admitted = await admittedAt(tx, ids);
  for (const { entry, quorum } of await addRoundTableConsequences(change, before)) {
    const { id } = entry.roundTable;
    const here = (requests: readonly SeatRequest[]): Delegation[] =>
      requests.flatMap(({ roundTableId, delegation }) => (roundTableId === id ? delegation : []));
    entry.seatedDelegations = here(begin);
    entry.unseatedDelegations = here(end);
    const [seatedIds, unseatedIds] = [here(begin).map((one) => one.id), here(end).map((one) => one.id)];
    const steps = turns?.get(id) ?? [{ seatedIds, unseatedIds, quorumBefore: before.get(id)!.quorum, quorum }];
    publishSeatSteps(tx, id, steps, admittedBefore.get(id)!, admitted.get(id)!);
    await endWithSeats(tx, entry.roundTable, unseatedIds, wanted.inTurn);
  }
  await announceAfterSeating(tx, [...new Set(begin.map(({ roundTableId }) => roundTableId))]);
  await change.hooks.onProgrammeChange(tx, conference.id);
  return true;
}

/** A seat in a drafting group ends with that at the round table whose text the group has. */
async function planSeats({ tx, groups }: StructureChange, begin: readonly SeatRequest[], end: readonly SeatRequest[]) {
  const delegationId = In([...new Set([...begin, ...end].map(({ delegation }) => delegation.id))]);
  const seats = new Map(
    (await tx.findBy(Seat, { delegationId })).map((seat) => [joinKey(seat.roundTableId, seat.delegationId), seat]),
  );
  const keyOf = ({ roundTableId, delegation }: SeatRequest): string => joinKey(roundTableId, delegation.id);
  const inGroups = end.flatMap(({ roundTableId, delegation }) =>
    groups.flatMap(({ id, parentId }) => (parentId === roundTableId ? { roundTableId: id, delegation } : [])),
  );
  const ending = new Map([...end, ...inGroups].map((request) => [keyOf(request), request]));
  return {
    begin: begin.filter((request) => !seats.has(keyOf(request))),
    end: [...ending.values()].filter((request) => seats.has(keyOf(request))),
    seatOf: (request: SeatRequest): Seat => seats.get(keyOf(request))!,
  };
}

async function endDelegateChairs(change: StructureChange, ending: readonly SeatRequest[]): Promise<void> {
  const { tx, viewer, codes, consequences } = change;
  for (const [roundTableId, own] of Map.groupBy(ending, (request) => request.roundTableId)) {
    const delegates = await tx.findBy(Delegate, { delegationId: In(own.map(({ delegation }) => delegation.id)) });
    const appointments = await appointmentsAsDelegates(
      tx,
      [roundTableId],
      delegates.map(({ id }) => id),
    );
    for (const appointment of appointments) {
      const access = await lockRoundTable(tx, viewer, appointment.roundTableId, "write");
      await requireTokenRemovesNoStaff(change, [appointment.participationId]);
      await endAppointment(tx, codes, access, appointment);
    }
    consequences.endedAppointmentCount += appointments.length;
  }
}

async function beginSeats({ tx, roundTables }: StructureChange, requests: readonly SeatRequest[]): Promise<void> {
  const byId = new Map(roundTables.map((roundTable) => [roundTable.id, roundTable]));
  for (const [roundTableId, own] of Map.groupBy(requests, (request) => request.roundTableId)) {
    const count = await tx.count(Seat, { where: { roundTableId }, withDeleted: true });
    const message = "A round table can have {quota} seats, with those that have ended.";
    requireRoom("QUOTA_REACHED", count + own.length - 1, QUOTAS.seatsOfRoundTable, message);
    const rows = own.map(({ delegation, isFromSplit = false }) => ({
      ...newSeat(byId.get(roundTableId)!, delegation),
      isFromSplit,
      beganAt: () => "clock_timestamp()",
    }));
    await tx.insert(Seat, rows);
  }
}

/** SQL condition: a record depends on the seat `s` at the round table `t`. */
const IS_USED = `(
  EXISTS (SELECT FROM presence_record WHERE seat_id = s.id)
  OR EXISTS (SELECT FROM ballot WHERE round_table_id = t.id AND opened_at > coalesce(s.began_at, '-infinity'))
  OR EXISTS (SELECT FROM roll_call WHERE round_table_id = t.id AND at > coalesce(s.began_at, '-infinity'))
  OR EXISTS (SELECT FROM drafting_group WHERE round_table_id = t.id)
  OR t.state = 'CLOSED' AND (s.began_at IS NULL OR coalesce(s.began_at < t.closed_at, false)))`;

/** Deletes the seats that were never used, and ends the others. A closed round table keeps its last attendance. */
async function endSeats({ tx }: StructureChange, seats: readonly Seat[]): Promise<void> {
  if (seats.length === 0) return;
  const ids = seats.map(({ id }) => id);
  const checkedIn: Pick<NewPresenceRecord, "seatId" | "delegationId" | "delegateId" | "number">[] = await tx.query(
    `SELECT p.seat_id AS "seatId", p.delegation_id AS "delegationId", p.delegate_id AS "delegateId", max(p.number) + 1 AS number
     FROM seat s JOIN round_table t ON t.id = s.round_table_id AND t.state <> 'CLOSED' JOIN presence_record p ON p.seat_id = s.id
     WHERE s.id = ANY($1) GROUP BY 1, 2, 3 HAVING max(p.number) % 2 = 1`,
    [ids],
  );
  const records = checkedIn.map((one) => ({ ...one, note: null, recordedBy: tx.actorId! }));
  await insertPresenceRecords(tx, "WITHDRAWN", records);
  await tx.query(
    `DELETE FROM seat s USING round_table t WHERE s.id = ANY($1) AND t.id = s.round_table_id AND NOT ${IS_USED}`,
    [ids],
  );
  await tx.query("UPDATE seat SET ended_at = clock_timestamp() WHERE id = ANY($1)", [ids]);
}
