import type { Transaction } from "../../event-log/transactions.js";
import type { Hooks } from "../domain-module.js";
import { lockAllRoundTables } from "../round-table/access.js";
import { endSitting } from "../round-table/sitting.service.js";

/** A return leaves the regions suspended for the next split. Those that have no items of their own end with the conference. */
export async function closeRegionsOfSplits(tx: Transaction, conferenceId: string, hooks: Hooks): Promise<void> {
  if ((await idleRegionsOf(tx, conferenceId)).size === 0) return;
  const roundTables = await lockAllRoundTables(tx, conferenceId);
  const idle = await idleRegionsOf(tx, conferenceId); // a chair may have changed one before the lock
  for (const roundTable of roundTables)
    if (idle.has(roundTable.id)) await endSitting(tx, roundTable, hooks.onSittingEnd);
}

async function idleRegionsOf(tx: Transaction, conferenceId: string): Promise<Set<string>> {
  const rows: { id: string }[] = await tx.query(
    `SELECT t.id FROM round_table t JOIN agenda_item i ON i.round_table_id = t.id
     WHERE t.conference_id = $1 AND t.state = 'SUSPENDED' GROUP BY t.id HAVING bool_and(i.plenary_item_id IS NOT NULL)`,
    [conferenceId],
  );
  return new Set(rows.map(({ id }) => id));
}
