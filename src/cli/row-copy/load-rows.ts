import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import pg from "pg";
import { DataSource, type DataSourceOptions, MigrationExecutor, type QueryRunner } from "typeorm";
import { MIGRATIONS } from "../../../migrations/index.js";
import { sessionsWith } from "../../platform/database/pool-options.js";
import { dataSourceOptions } from "../../server/data-source.js";
import { CommandRefused, messageOf } from "../command.js";
import { type Batch, type Header, type Table, TABLES } from "./format.js";

const DAMAGED = "The file is incomplete or damaged.";

/**
 * Loads what follows the signature of a row copy into an empty database. It is one transaction, which commits only after
 * gzip has confirmed the checksum.
 */
export async function loadRows(input: AsyncIterable<Buffer>, url: string): Promise<void> {
  const lines = linesOf(input);
  let source: DataSource | undefined;
  try {
    const first = await lines.next();
    if (first.done) throw new CommandRefused(DAMAGED);
    source = await openSource(url, JSON.parse(first.value) as Header);
    await source.transaction(async ({ queryRunner }) => {
      await createTables(queryRunner!);
      await fillTables(queryRunner!, lines);
    });
  } catch (error) {
    // The message of a SyntaxError would quote the rows.
    const isDamaged = error instanceof SyntaxError || (error as NodeJS.ErrnoException).code?.startsWith("Z_");
    throw new CommandRefused(`${isDamaged ? DAMAGED : messageOf(error)}\nNothing was restored.`);
  } finally {
    await lines.return();
    await source?.destroy();
  }
}

/** Not Node's readline, which reads far ahead, and in some versions also ends a line at U+2028. */
async function* linesOf(input: AsyncIterable<Buffer>): AsyncGenerator<string, void> {
  const text = createGunzip().setEncoding("utf8");
  pipeline(input, text).catch(() => {}); // the loop throws the same error
  let rest = "";
  for await (const chunk of text as AsyncIterable<string>) {
    const lines = chunk.split("\n");
    lines[0] = rest + lines[0]!;
    rest = lines.pop()!;
    yield* lines;
  }
}

/** The source knows only the migrations of the backup. Later ones must find its rows. */
function openSource(url: string, header: Header): Promise<DataSource> {
  const migrations = MIGRATIONS.filter((migration) => header.migrations.includes(new migration().name));
  if (migrations.length < header.migrations.length)
    throw new CommandRefused("The backup is from a newer version of Rotunda. Restore it with that version.");
  const extra = sessionsWith({ statement_timeout: 0 });
  const options = { ...dataSourceOptions(url), migrations, logger: "debug", extra };
  return new DataSource(options as DataSourceOptions).initialize();
}

async function createTables(runner: QueryRunner): Promise<void> {
  // A transaction cannot build an index CONCURRENTLY, and need not: nobody else sees its tables.
  const query = runner.query.bind(runner) as (sql: string, ...rest: unknown[]) => Promise<never>;
  runner.query = (sql: string, ...rest: unknown[]) => query(sql.replaceAll("INDEX CONCURRENTLY", "INDEX"), ...rest);
  const executor = new MigrationExecutor(runner.dataSource, runner);
  executor.transaction = "none";
  await executor.executePendingMigrations();
}

async function fillTables(runner: QueryRunner, lines: AsyncIterable<string>): Promise<void> {
  const tables: Table[] = await runner.manager.query(TABLES);
  const guards: { remove: string; restore: string }[] = await runner.manager.query(GUARDS);
  for (const { remove } of guards) await runner.query(remove);
  // Migrations add rows, which the backup has too.
  for (const { name } of tables) await runner.query(`DELETE FROM ${pg.escapeIdentifier(name)}`);
  for await (const line of lines) {
    const { table, columns, rows } = JSON.parse(line) as Batch;
    const types = tables.find(({ name }) => name === table)?.types;
    if (!types || columns.some((column) => !Object.hasOwn(types, column)))
      throw new CommandRefused(`The table ${table} of the backup is not as Rotunda creates it.`);
    const values = columns.map((column, index) => `(value ->> ${index})::${types[column]!}`);
    await runner.query(
      `INSERT INTO ${pg.escapeIdentifier(table)} (${columns.map(pg.escapeIdentifier).join(", ")})
       SELECT ${values.join(", ")} FROM json_array_elements($1)`,
      [JSON.stringify(rows)],
    );
  }
  for (const { restore } of guards) await runner.query(restore);
}

/**
 * What would refuse correct rows: foreign keys, because tables refer to each other; checks that hold only for new rows;
 * and triggers, which guard what is final. Adding a foreign key again checks all rows.
 */
const GUARDS = `
  SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname) AS remove,
    format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) AS restore
  FROM pg_constraint
  WHERE connamespace = quote_ident(current_schema())::regnamespace AND (contype = 'f' OR NOT convalidated)
  UNION ALL
  SELECT format('ALTER TABLE %I DISABLE TRIGGER USER', tablename), format('ALTER TABLE %I ENABLE TRIGGER USER', tablename)
  FROM pg_tables WHERE schemaname = current_schema()`;
