import { DataSource, type DataSourceOptions } from "typeorm";
import { MIGRATIONS } from "../../migrations/index.js";
import { dataSourceOptions } from "../../src/server/data-source.js";

const COMMON_COLUMNS = `
  SELECT quote_ident(table_name) AS table, string_agg(quote_ident(column_name), ', ') AS columns
  FROM information_schema.columns a JOIN information_schema.columns b USING (table_name, column_name)
  WHERE a.table_schema = 'public' AND b.table_schema = 'later' AND a.is_generated = 'NEVER' AND table_name <> 'migration'
  GROUP BY table_name`;

/**
 * Gives a database with rows of the current code the tables from before a migration, so that a test can run it again. The
 * newest migrations have no `down()`. So this creates the tables without them, copies the rows, and reverts the others.
 */
export async function goBack(url: string, name: string): Promise<void> {
  const migrations = MIGRATIONS.filter((migration) => "down" in migration.prototype);
  const options = { ...dataSourceOptions(url), migrations, extra: { max: 2 } };
  const source = await new DataSource(options as DataSourceOptions).initialize();
  try {
    await source.query("ALTER SCHEMA public RENAME TO later; CREATE SCHEMA public");
    await source.runMigrations({ transaction: "each" });
    const copies = (await source.query(COMMON_COLUMNS)).map(
      ({ table, columns }) => `DELETE FROM public.${table};
        INSERT INTO public.${table} (${columns}) OVERRIDING SYSTEM VALUE SELECT ${columns} FROM later.${table}`,
    );
    await source.query(`SET LOCAL session_replication_role = replica; ${copies.join(";")}; DROP SCHEMA later CASCADE`);
    while ((await source.query("SELECT FROM migration WHERE starts_with(name, $1)", [name])).length > 0)
      await source.undoLastMigration({ transaction: "each" });
  } finally {
    await source.destroy();
  }
}
