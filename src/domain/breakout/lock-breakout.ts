import type { EntityManager } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { columnsOf, queryPrepared, toEntity } from "../../platform/database/prepared-statements.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseState } from "../refusals.js";
import { lockRoundTable, type RoundTableAccess } from "../round-table/access.js";
import { Breakout } from "./breakout.entity.js";
import { breakoutById } from "./breakout.loaders.js";

export interface BreakoutAccess extends RoundTableAccess {
  readonly breakout: Breakout;
}

/**
 * Locks the round table and then the breakout. All changes of its ideas, topics and rankings take this one lock, so they
 * follow each other. Throws `NotFound` if the viewer is not admitted.
 */
export async function lockBreakout(tx: EntityManager, viewer: Viewer, id: string): Promise<BreakoutAccess> {
  const seen = (await findIn(tx, breakoutById, requireId(id))) ?? refuse(new NotFound());
  const access = await lockRoundTable(tx, viewer, seen.roundTableId);
  return { ...access, breakout: await lockBreakoutRow(tx, seen.id) };
}

/** Like `lockBreakout`, for an idea, a topic or a ranking, which it returns as it is after the lock. */
export async function lockPart<Row extends { readonly breakoutId: string; readonly roundTableId: string }>(
  tx: EntityManager,
  viewer: Viewer,
  rowsById: (reader: Reader, ids: readonly string[]) => Promise<(Row | null)[]>,
  id: string,
): Promise<BreakoutAccess & { readonly row: Row }> {
  const find = async (): Promise<Row> => (await findIn(tx, rowsById, requireId(id))) ?? refuse(new NotFound());
  const seen = await find();
  const access = await lockRoundTable(tx, viewer, seen.roundTableId);
  return { ...access, breakout: await lockBreakoutRow(tx, seen.breakoutId), row: await find() };
}

/**
 * The caller must have locked the round table. An advisory lock comes first, because its queue is fair. New ideas update
 * the row, and all who waited for the row would then race for it again, until some of them time out.
 */
export async function lockBreakoutRow(tx: EntityManager, id: string): Promise<Breakout> {
  const sql = `SELECT ${columnsOf(tx, Breakout, "b")} FROM breakout b
    WHERE id = $1 AND (SELECT count(pg_advisory_xact_lock(hashtextextended('breakout ' || $1::uuid, 0)))) > 0 FOR NO KEY UPDATE`;
  const [row] = await queryPrepared<object>(tx, "lock_breakout", sql, [id]);
  return toEntity(tx, Breakout, row!);
}

export function requireOpenBreakout(breakout: Breakout): void {
  if (!breakout.isOpen)
    refuseState("BREAKOUT_CLOSED", "CLOSED", "The breakout is closed. The facilitator can open it again.", [breakout]);
}

/** The keys that all events of a breakout have. A filter finds them by the agenda item. */
export function keysOf({ id, agendaItemId }: Breakout): { breakoutId: string; agendaItemId: string } {
  return { breakoutId: id, agendaItemId };
}
