import { type EntityManager, type FindOptionsWhere, IsNull } from "typeorm";
import { joinLine } from "../../platform/database/connection-shares.js";
import { columnsOf, inOneRoundTrip, queryPrepared, toEntity } from "../../platform/database/prepared-statements.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Ballot } from "../ballot/ballot.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseState, refuseViewer } from "../refusals.js";
import { type Admission, type AdmissionRow, ADMISSIONS, mayPreside, toAdmission } from "./admission.policy.js";
import { type AgendaItem, AgendaItemState } from "./agenda-items/agenda-item.entity.js";
import { RoundTable, RoundTableState } from "./round-table.entity.js";
import { RoundTableNotOpen } from "./round-table.errors.js";
import { Seat } from "./seats/seat.entity.js";

/** A locked round table and the viewer's admission to it. Both were read after the lock was taken. */
export interface RoundTableAccess {
  readonly roundTable: RoundTable & { readonly isConferenceClosed?: boolean };
  readonly admission: Admission;
}

/** "share" allows other shared locks at the same time. "write" is exclusive. */
export type LockMode = "share" | "write";

const LOCK: Record<LockMode, string> = { share: "pg_advisory_xact_lock_shared", write: "pg_advisory_xact_lock" };

/**
 * Locks a round table until the end of the transaction. Every mutation takes this lock first. It is an advisory lock
 * because its queue is fair. With a row lock, new FOR SHARE lockers overtake a waiting writer, and in a busy round table
 * the chair's mutations would never get the lock.
 */
export async function acquireRoundTableLock(tx: EntityManager, roundTableId: string, mode: LockMode): Promise<void> {
  joinLine(tx, roundTableId);
  await queryPrepared(tx, `lock_round_table_${mode}`, `SELECT ${LOCK[mode]}(hashtextextended($1, 0))`, [roundTableId]);
}

/**
 * Takes the write lock of every round table where the delegation has a seat, in ascending order to avoid deadlocks. Call
 * `holdStructure()` first.
 */
export async function lockRoundTablesOf(tx: EntityManager, delegationId: string): Promise<Seat[]> {
  const seats = await tx.find(Seat, { where: { delegationId }, order: { roundTableId: "ASC" } });
  for (const seat of seats) await acquireRoundTableLock(tx, seat.roundTableId, "write");
  return seats;
}

/**
 * Takes the write lock of all round tables of a conference in ascending order, and then of those that chairs have formed
 * during the wait. Returns them in their order.
 */
export async function lockAllRoundTables(tx: EntityManager, conferenceId: string): Promise<RoundTable[]> {
  for (;;) {
    const locked: unknown[] = await tx.query(
      `SELECT ${LOCK.write}(hashtextextended(id::text, 0))
       FROM (SELECT id FROM round_table WHERE conference_id = $1 ORDER BY id) t`,
      [conferenceId],
    );
    const roundTables = await tx.find(RoundTable, { where: { conferenceId }, order: { position: "ASC", id: "ASC" } });
    if (roundTables.length === locked.length) return roundTables;
  }
}

/**
 * Locks a round table for a mutation and returns the viewer's access to it. Throws `NotFound` before taking a lock if the
 * viewer is not admitted. Ending an admission takes the write lock, so it cannot happen while a mutation of the same viewer
 * runs.
 */
export async function lockRoundTable(
  tx: EntityManager,
  viewer: Viewer,
  roundTableId: string,
  mode: LockMode = "share",
): Promise<RoundTableAccess> {
  joinLine(tx, roundTableId);
  const values = [viewer.accountId, roundTableId];
  const admitted = `(${ADMISSIONS} AND t.id = $2 OFFSET 0) a`;
  const lock = `SELECT ${LOCK[mode]}(hashtextextended(a.round_table_id::text, 0)) FROM ${admitted}`;
  // Only a new statement sees what was committed during the wait for the lock.
  const read = `SELECT a.*, ${columnsOf(tx, RoundTable, "r")},
    (SELECT state = 'CLOSED' FROM conference WHERE id = r.conference_id) AS is_conference_closed
    FROM ${admitted} JOIN round_table r ON r.id = $2`;
  const [locked, [row]] = await inOneRoundTrip([
    queryPrepared(tx, `lock_if_admitted_${mode}`, lock, values),
    queryPrepared<AdmissionRow & { is_conference_closed: boolean }>(tx, "round_table_with_admission", read, values),
  ]);
  if (locked.length === 0 || !row) return refuse(new NotFound());
  const roundTable = Object.assign(toEntity(tx, RoundTable, row), { isConferenceClosed: row.is_conference_closed });
  return { roundTable, admission: toAdmission(row) };
}

/**
 * Locks the round table that a row belongs to, then the row, and returns both as they are then. Throws `NotFound` like
 * `lockRoundTable`, and if there is no such row.
 */
export async function lockRow<Row extends { id: string; roundTableId: string }>(
  tx: EntityManager,
  viewer: Viewer,
  type: new () => Row,
  id: string,
  mode?: LockMode,
): Promise<RoundTableAccess & { readonly row: Row }> {
  const where = { id } as FindOptionsWhere<Row>;
  const seen = await tx.findOneBy(type, where);
  if (!seen) return refuse(new NotFound());
  const access = await lockRoundTable(tx, viewer, seen.roundTableId, mode);
  const row = await tx.findOne(type, { where, lock: { mode: "pessimistic_write" } });
  return row ? { ...access, row } : refuse(new NotFound());
}

/** Throws `InvalidState` if the round table is CLOSED or CANCELLED, or if `lockRoundTable()` found its conference closed. */
export function requireNotOver({
  id,
  state,
  isConferenceClosed,
}: Pick<RoundTableAccess["roundTable"], "id" | "state" | "isConferenceClosed">): void {
  if (isOver({ state })) refuseState("ROUND_TABLE_STATE", state, `The round table is ${state}.`, [{ id }]);
  if (isConferenceClosed) refuseState("CONFERENCE_STATE", "CLOSED", "The conference is CLOSED.");
}

export function isOver({ state }: Pick<RoundTable, "state">): boolean {
  return state === RoundTableState.CLOSED || state === RoundTableState.CANCELLED;
}

/** Whether an agenda item is CLOSED or DEFERRED. No text may be moved to such an item until it is reopened. */
export function isItemOver({ state }: Pick<AgendaItem, "state">): boolean {
  return state === AgendaItemState.CLOSED || state === AgendaItemState.DEFERRED;
}

export function requireItemNotOver(item: Pick<AgendaItem, "id" | "state">): void {
  if (isItemOver(item))
    refuseState("AGENDA_ITEM_STATE", item, `The agenda item is ${item.state}. The facilitator must reopen it first.`);
}

export async function findAdmission(
  tx: EntityManager,
  viewer: Pick<Viewer, "accountId">,
  roundTableId: string,
): Promise<Admission | null> {
  const [row] = await queryPrepared<AdmissionRow>(tx, "find_admission", `${ADMISSIONS} AND t.id = $2`, [
    viewer.accountId,
    roundTableId,
  ]);
  return row ? toAdmission(row) : null;
}

export function requireOpen(roundTable: RoundTable): void {
  requireOpenState(roundTable.id, roundTable.state);
}

export function requireOpenState(id: string, state: RoundTableState): void {
  if (state !== RoundTableState.OPEN) refuse(new RoundTableNotOpen(state), [{ id }]);
}

export function requireChair(admission: Admission, action: string): void {
  if (!mayPreside(admission))
    refuseViewer("CHAIR_ONLY", `${action} is only for the facilitator, a vice-chair or the secretariat.`);
}

/** Throws `InvalidState` while a ballot is open at the round table. */
export async function requireNoOpenBallot(tx: EntityManager, roundTableId: string, state: string): Promise<void> {
  const open = await tx.findBy(Ballot, { roundTableId, closedAt: IsNull() });
  if (open.length > 0) refuseState("BALLOT_OPEN", state, "A ballot is open. Close or cancel it first.", open);
}
