import type { MigrationInterface, QueryRunner } from "typeorm";

/** Seats and delegations can end. Each statement locks one table for a moment, and can be repeated. */
export class ChangeStructure1764000290000 implements MigrationInterface {
  name = "ChangeStructure1764000290000";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, columns] of Object.entries(COLUMNS))
      await runner.query(`ALTER TABLE ${table} ${columns.map((one) => `ADD IF NOT EXISTS ${one}`).join(", ")}`);
    const valid: { name: string }[] = await runner.query(
      "SELECT indexrelid::regclass::text AS name FROM pg_index WHERE indisvalid",
    );
    for (const [name, kind, on] of INDEXES) {
      if (valid.some((one) => one.name === name)) continue;
      await runner.query(`DROP INDEX CONCURRENTLY IF EXISTS ${name}`);
      await runner.query(`CREATE ${kind} CONCURRENTLY ${name} ON ${on}`);
    }
    await runner.query("ALTER TABLE seat DROP CONSTRAINT IF EXISTS seat_round_table_id_delegation_id_key");
    await runner.query("DROP INDEX CONCURRENTLY IF EXISTS seat_one_region");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE UNIQUE INDEX seat_one_region ON seat (delegation_id) WHERE ${IN_REGION}`);
    await runner.query(
      "ALTER TABLE seat ADD CONSTRAINT seat_round_table_id_delegation_id_key UNIQUE (round_table_id, delegation_id)",
    );
    for (const [name] of INDEXES) await runner.query(`DROP INDEX ${name}`);
    for (const [table, columns] of Object.entries(COLUMNS))
      await runner.query(`ALTER TABLE ${table} ${columns.map((one) => `DROP ${one.split(" ")[0]}`).join(", ")}`);
  }
}

const COLUMNS: Readonly<Record<string, readonly string[]>> = {
  conference: [
    "title_translations jsonb NOT NULL DEFAULT '{}'",
    "conclusions_title text",
    "dates_changed_at timestamptz",
    "is_structure_audited boolean NOT NULL DEFAULT false",
  ],
  delegation: ["withdrawn_at timestamptz"],
  round_table: ["closed_at timestamptz"],
  seat: ["began_at timestamptz", "ended_at timestamptz"],
};

const IN_REGION = "table_kind = 'REGIONAL' AND delegation_kind = 'MEMBER'";

const INDEXES = [
  ["seat_once", "UNIQUE INDEX", "seat (round_table_id, delegation_id) WHERE ended_at IS NULL"],
  ["seat_in_one_region", "UNIQUE INDEX", `seat (delegation_id) WHERE ${IN_REGION} AND ended_at IS NULL`],
  ["seat_round_table_id_idx", "INDEX", "seat (round_table_id)"],
] as const;
