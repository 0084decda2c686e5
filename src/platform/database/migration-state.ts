import type { ClientBase } from "pg";
import { LAST_MIGRATION, MIGRATIONS } from "../../../migrations/index.js";

export interface MigrationState {
  /** Whether no migration has run yet. */
  readonly isNew: boolean;
  /** The names of the migrations that the next start runs. */
  readonly pending: readonly string[];
  /** Whether a later release has changed the tables. */
  readonly isNewer: boolean;
}

/** Compares the migrations of this version with those that a database has. Changes nothing. */
export async function migrationState(client: ClientBase): Promise<MigrationState> {
  const { rowCount: hasTable } = await client.query("SELECT WHERE to_regclass('migration') IS NOT NULL");
  const rows = hasTable ? (await client.query<{ name: string }>("SELECT name FROM migration")).rows : [];
  const ran = rows.map(({ name }) => name);
  const known = MIGRATIONS.map((migration) => new migration().name);
  return {
    isNew: ran.length === 0,
    pending: known.filter((name) => !ran.includes(name)),
    isNewer: ran.some((name) => Number(name.slice(-13)) > LAST_MIGRATION),
  };
}
