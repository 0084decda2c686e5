import type { EntityManager } from "typeorm";
import type { Viewer } from "../identity/viewer.policy.js";
import { acquireRoundTableLock, findAdmission } from "../round-table/access.js";
import { mayPreside } from "../round-table/admission.policy.js";

/**
 * Takes the write locks of a plenary and of the regions that have copies of its items, in ascending order. Does nothing without
 * copies, or for a viewer who may not change the agenda.
 */
export async function lockWithCopies(tx: EntityManager, viewer: Viewer, roundTableId: string): Promise<void> {
  const regions: { id: string }[] = await tx.query(
    `SELECT DISTINCT copy.round_table_id AS id FROM agenda_item source JOIN agenda_item copy ON copy.plenary_item_id = source.id
     WHERE source.round_table_id = $1`,
    [roundTableId],
  );
  const admission = regions.length > 0 ? await findAdmission(tx, viewer, roundTableId) : null;
  if (!admission || !mayPreside(admission)) return;
  for (const id of [roundTableId, ...regions.map((region) => region.id)].sort())
    await acquireRoundTableLock(tx, id, "write");
}
