/**
 * Prepares a test run: one PostgreSQL, a migrated template from which each server copies its database, and one running
 * server per Jest worker for the API tests. Runs outside of Jest's module system, so it is plain JavaScript and uses dist/.
 */
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pg from "pg";
import globalTeardown from "./global-teardown.mjs";
import { CLOCK } from "./movable-clock.mjs";
import { startTestServer } from "./start-test-server.mjs";

const dist = (path) => new URL(`../../dist/${path}`, import.meta.url);

const DAY = 86_400_000;
/**
 * Connections outlive a file. A worker that is busy loading the next one would not notice that the server closes them.
 * That includes connections without any request yet, which `fetch` opens after an abort: they would get status 408.
 */
const CONNECTIONS_STAY_OPEN = { keepAliveTimeout: DAY, headersTimeout: DAY, requestTimeout: DAY };

/** Read by global-teardown.mjs, which runs in the same process. */
const state = (globalThis.__rotundaTestRun = { servers: [] });

export default async function globalSetup({ maxWorkers, sharedServers = maxWorkers }) {
  if (!existsSync(dist("src/server/app.js")))
    throw new Error("dist/ is missing: run `node scripts/prepare.mjs` (`npm test` does) first.");
  state.prefix = `rotunda_test_${randomBytes(4).toString("hex")}`;
  loadMigrations().catch(() => undefined); // while PostgreSQL starts; createTemplate() reports a failure
  state.admin = process.env.TEST_DATABASE_URL || (await startPostgres(maxWorkers));
  // Workers start after this and inherit the environment.
  process.env.ROTUNDA_TEST_ADMIN_URL = state.admin;
  process.env.ROTUNDA_TEST_PREFIX = state.prefix;
  try {
    await createTemplate(state.admin, `${state.prefix}_template`);
    const start = () => startTestServer({}, CONNECTIONS_STAY_OPEN);
    const starting = Array.from({ length: sharedServers }, async () => state.servers.push(await start()));
    const failure = (await Promise.allSettled(starting)).find(({ status }) => status === "rejected");
    if (failure) throw failure.reason;
    process.env.ROTUNDA_TEST_SERVERS = JSON.stringify(state.servers.map(({ connection }) => connection));
  } catch (error) {
    await globalTeardown(); // Jest does not call it when the setup fails
    throw error;
  }
}

async function startPostgres(workers) {
  const { startEmbeddedServer } = await import(dist("src/embedded-postgres/embedded-server.js").href);
  const dataDir = await mkdtemp(join(tmpdir(), "rotunda-test-"));
  state.postgres = await startEmbeddedServer({ dataDir, durable: false, maxConnections: 50 + 50 * workers });
  return state.postgres.url;
}

async function createTemplate(admin, name) {
  const url = new URL(admin);
  url.pathname = `/${name}`;
  const run = async (connectionString, statement) => {
    const client = new pg.Client({ connectionString });
    await client.connect();
    try {
      await client.query(statement);
    } finally {
      await client.end();
    }
  };
  await run(admin, `CREATE DATABASE ${name} TEMPLATE template0 ENCODING 'UTF8'`);
  const [{ dataSourceOptions }, { migrate }] = await loadMigrations();
  await migrate(dataSourceOptions(url.href));
  await run(url.href, CLOCK);
}

async function loadMigrations() {
  await import("reflect-metadata");
  return Promise.all([import(dist("ormconfig.js").href), import(dist("src/platform/database/migrate.js").href)]);
}
