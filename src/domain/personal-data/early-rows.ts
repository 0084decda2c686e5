import { createHash } from "node:crypto";
import type { EntityManager } from "typeorm";
import type { AuditRow } from "../../event-log/audit-rows.js";
import { hashOfRows, unrecordedRows } from "../audit-trail/existing-rows.js";
import type { RenewedHashes } from "./personal-data.entity.js";
import { ERASED } from "../erased.rules.js";

/**
 * Copies of the imported rows of a conference. The first entry of an older audit trail has only one hash for those of a
 * table, which the erasure of one changes. The record of the erasure has the new hash, and the verifier follows it.
 */
export class EarlyRows {
  private constructor(private readonly byTable: Map<string, AuditRow[]>) {}

  /** Call it before locking a round table, because it reads the whole audit trail. */
  static async read(tx: EntityManager, conferenceId: string, tables: readonly string[]): Promise<EarlyRows> {
    const byTable = new Map<string, AuditRow[]>();
    for (const table of tables) byTable.set(table, await unrecordedRows(tx, table, conferenceId));
    return new EarlyRows(byTable);
  }

  /** Erases the copies that have this value, and returns the hashes that have changed. */
  erase(column: string, value: string): RenewedHashes {
    const renewed: RenewedHashes = {};
    for (const [table, rows] of this.byTable) {
      const changed = rows.map((row) => (row[column] === value ? erased(row) : row));
      const [before, after] = [hashOfRows(rows), hashOfRows(changed)];
      if (before !== after) renewed[table] = { before, after };
      this.byTable.set(table, changed);
    }
    return renewed;
  }
}

const erased = (row: AuditRow): AuditRow => ({
  ...row,
  ...(row["title"] ? { title: ERASED } : {}),
  ...(row["text_hash"] ? { text_hash: createHash("sha256").update(ERASED).digest("hex") } : {}),
});
