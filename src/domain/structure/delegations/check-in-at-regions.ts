import type { Transaction } from "../../../event-log/transactions.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import { checkInDelegates } from "../../round-table/attendance/set-presence.js";

/**
 * Checks in each delegate at the one of these locked round tables that belongs to the region of the delegation. An observer
 * can have seats in other regions too, but is not there.
 */
export async function checkInAtRegions(
  tx: Transaction,
  roundTables: readonly RoundTable[],
  delegateIds: readonly string[],
): Promise<void> {
  const rows: { id: string; region_id: string }[] = await tx.query(
    `SELECT p.id, d.region_id FROM delegate p JOIN delegation d ON d.id = p.delegation_id
     WHERE p.id = ANY($1) AND d.region_id IS NOT NULL ORDER BY d.position, p.id`,
    [delegateIds],
  );
  const byRegion = Map.groupBy(rows, (row): string | null => row.region_id);
  for (const { id, regionId } of roundTables) {
    const ownIds = (byRegion.get(regionId) ?? []).map((row) => row.id);
    await checkInDelegates(tx, id, ownIds);
  }
}
