import type { EntityManager } from "typeorm";
import type { Viewer } from "../identity/viewer.policy.js";
import { acquireRoundTableLock, lockRoundTable, type RoundTableAccess } from "./access.js";

/**
 * Locks a round table and, exclusively, the plenary to which it sends something. The locks are taken in ascending order of the
 * ids, so that two such mutations cannot deadlock. Check first that the viewer is admitted.
 */
export async function lockWithPlenary(
  tx: EntityManager,
  viewer: Viewer,
  id: string,
  plenaryId: string | null,
): Promise<RoundTableAccess> {
  if (plenaryId && plenaryId < id) await acquireRoundTableLock(tx, plenaryId, "write");
  const access = await lockRoundTable(tx, viewer, id, plenaryId === id ? "write" : "share");
  if (plenaryId && plenaryId > id) await acquireRoundTableLock(tx, plenaryId, "write");
  return access;
}

/** Returns the plenary of the conference of a round table; null if it has none. */
export async function findPlenaryId(tx: EntityManager, roundTableId: string): Promise<string | null> {
  const [row]: { id: string }[] = await tx.query(
    `SELECT p.id FROM round_table t JOIN round_table p ON p.conference_id = t.conference_id AND p.kind = 'PLENARY' WHERE t.id = $1`,
    [roundTableId],
  );
  return row?.id ?? null;
}
