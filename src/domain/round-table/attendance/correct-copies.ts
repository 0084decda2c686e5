/** A split copies the check-ins of the plenary to the regions, and with them their mistakes. */
import { type EntityManager, In } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { acquireRoundTableLock, findAdmission, isOver, lockRoundTable, type RoundTableAccess } from "../access.js";
import { copiesToCorrect, isOpen } from "./check-ins.rules.js";
import { readCheckIns, readLastTakingPart } from "../read-check-ins.js";
import { type CallEntry, entryEnding, recordAttendanceCall } from "./record-attendance-call.js";
import { RoundTable } from "../round-table.entity.js";

/** Locks a round table for writing and, if it is a plenary, the regions that have met in its splits, in the order of the ids. */
export async function lockWithRegions(
  tx: EntityManager,
  viewer: Viewer,
  id: string,
): Promise<RoundTableAccess & { readonly regionIds: readonly string[] }> {
  const regionIds = (await findAdmission(tx, viewer, id)) ? await regionsOfSplits(tx, id) : [];
  for (const regionId of regionIds) if (regionId < id) await acquireRoundTableLock(tx, regionId, "write");
  const access = await lockRoundTable(tx, viewer, id, "write");
  for (const regionId of regionIds) if (regionId > id) await acquireRoundTableLock(tx, regionId, "write");
  return { ...access, regionIds };
}

/** Corrects the copies of what these entries of the plenary correct, in one attendance call for each region that has any. */
export async function correctCopies(
  tx: Transaction,
  regionIds: readonly string[],
  originals: readonly CallEntry[],
  calledById: string,
): Promise<void> {
  for (const roundTable of await tx.find(RoundTable, { where: { id: In(regionIds) }, order: { id: "ASC" } })) {
    if (isOver(roundTable)) continue;
    const checkIns = await readCheckIns(tx, roundTable.id);
    const concerned = originals.filter(
      ({ delegationId, corrected }) => corrected.length > 0 && checkIns.has(delegationId),
    );
    if (concerned.length === 0) continue;
    const tookPartAt = await readLastTakingPart(tx, roundTable.id);
    const entries = concerned.flatMap(({ delegationId, corrected }) => {
      const own = checkIns.get(delegationId)!;
      const copies = copiesToCorrect(own, corrected, tookPartAt.get(delegationId));
      return copies.length > 0 ? entryEnding(own, copies.filter(isOpen), copies) : [];
    });
    if (entries.length > 0) await recordAttendanceCall(tx, { id: uuidv7(), roundTable, calledById, entries });
  }
}

async function regionsOfSplits(tx: EntityManager, plenaryId: string): Promise<string[]> {
  const rows: { id: string }[] = await tx.query(
    `SELECT DISTINCT copy.round_table_id AS id FROM agenda_item item JOIN agenda_item copy ON copy.plenary_item_id = item.id
     WHERE item.round_table_id = $1 ORDER BY 1`,
    [plenaryId],
  );
  return rows.map(({ id }) => id);
}
