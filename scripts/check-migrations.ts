/**
 * Part of `npm run check`: checks that the migrations create the tables that entities and hand-written SQL expect, and
 * that new ones have the real time as their number.
 */
import "reflect-metadata";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DataSource } from "typeorm";
import { MIGRATIONS } from "../migrations/index.js";
import { dataSourceOptions } from "../src/server/data-source.js";
import { startEmbeddedServer } from "../src/embedded-postgres/embedded-server.js";
import { migrate } from "../src/platform/database/migrate.js";
import { checkSql } from "./check-sql.js";
import { inventedNumbers } from "./migration-numbers.js";

const directory = mkdtempSync(join(tmpdir(), "rotunda-migrations-"));
const server = await startEmbeddedServer({ dataDir: directory, durable: false });
try {
  const options = dataSourceOptions(server.url, { pool: 2 });
  await migrate(options);
  const source = await new DataSource(options).initialize();
  const drift = await source.driver.createSchemaBuilder().log();
  const names = MIGRATIONS.map((migration) => new migration().name);
  const faults = [...inventedNumbers(names, Date.now()), ...(await checkSql(server.url, source))];
  await source.destroy();
  for (const { query } of drift.upQueries) console.error(`missing in migrations/: ${query}`);
  for (const fault of faults) console.error(fault);
  process.exitCode = drift.upQueries.length + faults.length === 0 ? 0 : 1;
} finally {
  await server.stop();
  rmSync(directory, { recursive: true, force: true });
}
