import pg from "pg";
import { verifyDatabase } from "../../../src/verification/trail/audit.js";
import { publicKeyOf, type TestServer } from "../../support/server.js";

/** Changes rows as the owner of the database, with all triggers and foreign keys off. */
export class Owner {
  private readonly client: pg.Client;

  constructor(
    private readonly server: TestServer,
    private readonly conferenceId: string,
  ) {
    const options = "-c session_replication_role=replica -c TimeZone=UTC -c jit=off";
    this.client = new pg.Client({ connectionString: server.databaseUrl, options });
    this.client.on("error", () => undefined); // the server drops its database first
  }

  connect = () => this.client.connect();
  end = () => this.client.end();
  sql = async (text: string, values: readonly unknown[] = []): Promise<any[]> =>
    (await this.client.query(text, [...values])).rows;
  verify = () => verifyDatabase(this.sql, this.conferenceId, { key: publicKeyOf(this.server) });

  /** Makes the first of the changes that the keys accept, verifies the audit trail, and takes the change back. */
  async outcomeOf(table: string, alternatives: readonly string[]): Promise<"refused" | "reported" | "unnoticed"> {
    await this.sql("BEGIN");
    try {
      const checks = await this.sql(
        "SELECT conname FROM pg_constraint WHERE conrelid = $1::regclass AND contype = 'c'",
        [table],
      );
      await this.sql(checks.map(({ conname }) => `ALTER TABLE ${table} DROP CONSTRAINT ${conname};`).join(""));
      if (!(await this.runFirstAccepted(alternatives))) return "refused";
      return (await this.verify()).findings.length > 0 ? "reported" : "unnoticed";
    } finally {
      await this.sql("ROLLBACK");
    }
  }

  /** Commits changes of tables while `look` runs, so that the server sees them. */
  async whileChanged(tables: readonly string[], change: () => Promise<unknown>, look: () => Promise<void>) {
    const forAll = (sql: (table: string) => string) => this.sql(tables.map(sql).join("; "));
    await forAll((table) => `CREATE TEMP TABLE kept_${table} AS TABLE ${table}`);
    try {
      await this.sql("BEGIN");
      await change().finally(() => this.sql("COMMIT"));
      await look();
    } finally {
      await forAll(
        (table) => `DELETE FROM ${table}; INSERT INTO ${table} TABLE kept_${table}; DROP TABLE kept_${table}`,
      );
    }
  }

  async runFirstAccepted(alternatives: readonly string[]): Promise<boolean> {
    for (const statement of alternatives) {
      await this.sql("SAVEPOINT attempt");
      try {
        if ((await this.client.query(statement)).rowCount! > 0) return true;
      } catch (error: any) {
        if (!error.code?.startsWith("23")) throw error; // not a violated constraint
        await this.sql("ROLLBACK TO attempt");
      }
    }
    return false;
  }

  /** Returns a condition for each row of a table. */
  async rowsOf(table: string): Promise<string[]> {
    return (await this.sql(`SELECT ctid FROM ${table} ORDER BY ctid`)).map(({ ctid }) => `ctid = '${ctid}'`);
  }

  /** Returns statements that each give a column another value. */
  async updatesOf(table: string, column: string, row: string): Promise<string[]> {
    const values = await this.otherValues(table, column);
    return values.map(
      (one) => `UPDATE ${table} SET ${column} = ${one} WHERE ${row} AND ${column} IS DISTINCT FROM (${one})`,
    );
  }

  /** Returns statements that each add a copy of a row, with other values in the last column of each unique key. */
  async copiesOf(table: string, row: string): Promise<string[]> {
    const keys = await this.sql(
      `SELECT DISTINCT attname AS name FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[indnkeyatts - 1]
       WHERE indrelid = $1::regclass AND indisunique AND (indisprimary OR atttypid <> 'uuid'::regtype OR indnkeyatts = 1)`,
      [table],
    );
    let objects = ["'{}'::jsonb"];
    for (const { name } of keys) {
      const values = await this.otherValues(table, name);
      objects = objects.flatMap((one) => values.map((value) => `${one} || jsonb_build_object('${name}', ${value})`));
    }
    return objects.map(
      (one) => `INSERT INTO ${table} SELECT copy.* FROM ${table} x, jsonb_populate_record(x, ${one}) copy WHERE ${row}`,
    );
  }

  private async otherValues(table: string, column: string): Promise<string[]> {
    const [{ type, checks }] = await this.sql(
      `SELECT atttypid::regtype::text AS type, (SELECT string_agg(pg_get_constraintdef(oid), ' ') FROM pg_constraint
         WHERE conrelid = attrelid AND contype = 'c' AND conkey = ARRAY[attnum]) AS checks
       FROM pg_attribute WHERE attrelid = $1::regclass AND attname = $2`,
      [table, column],
    );
    const values: Record<string, string[]> = {
      uuid: [
        column === "ballot_id" ? "(SELECT id FROM ballot WHERE state = 'CANCELLED')" : "NULL",
        "gen_random_uuid()",
      ],
      text: [...(checks?.match(/'[A-Z_]+'/g) ?? []), `coalesce(${column}, '') || 'x'`, "'AQ'", "repeat('0', 64)"],
      integer: [`coalesce(${column}, 0) + 1`, `${column} - 1`, `${column} + 10`],
      date: [`${column} - 1`, `${column} + 1`],
      bytea: ["sha256('')"],
      boolean: [`${column} IS NOT TRUE`],
      jsonb: [`coalesce(${column}, '[]') || '{"fr": "Autre"}'`],
      "timestamp with time zone": [`coalesce(${column}, now()) + interval '1 minute'`],
      "integer[]": [`${column} || 1`],
      "text[]": [`${column} || 'EN'::text`],
      "uuid[]": [`${column} || gen_random_uuid()`],
    };
    const found = values[type === "smallint" ? "integer" : type];
    if (!found) throw new Error(`No other values are known for the type ${type} of ${table}.${column}.`);
    return [...found, "NULL"];
  }
}
