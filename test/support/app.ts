import { mkdtempSync, rmSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pg from "pg";
import { createLog } from "../../src/platform/monitoring/log.js";
import { type App, createApp, INTERVALS } from "../../src/server/app.js";
import { type Config, readConfig } from "../../src/config.js";
import { type Infrastructure, openInfrastructure } from "../../src/server/infrastructure.js";
import { createAdministrator } from "./administrator.mjs";
import { Client } from "./client.js";
import { createTestDatabase } from "./database.mjs";
import type { TestServer } from "./server.js";

/**
 * A server in the test's own process, for tests that replace or observe its parts. It takes seconds to load, so prefer
 * `useServer()`.
 */
export interface TestApp extends TestServer {
  readonly config: Config;
  readonly infrastructure: Infrastructure;
  readonly app: App;
  close(): Promise<void>;
}

/**
 * Starts a server. `environment` contains variables as for `npm start`. Close it in afterAll, because open handles fail
 * the run.
 */
export async function startApp(environment: Record<string, string> = {}): Promise<TestApp> {
  const database = await createTestDatabase();
  const dataDir = mkdtempSync(join(tmpdir(), "rotunda-app-"));
  const logged: string[] = [];
  const config = readConfig({
    NODE_ENV: "test",
    DATABASE_URL: database.url,
    DATA_DIR: dataDir,
    PORT: "0",
    LOG_LEVEL: "trace",
    COMMENT_RATE: "1000000", // tests use comments to cause many events
    ...environment,
  });
  const log = createLog(config.logLevel, { write: (line: string) => void logged.push(line) });
  const infrastructure = await openInfrastructure(config, { log: (message) => void logged.push(message) });
  const app = await createApp(config, infrastructure, log, { ...INTERVALS, closeSockets: 0 });
  await new Promise<void>((resolve) => app.server.listen(0, "127.0.0.1", resolve));
  const url = `http://127.0.0.1:${(app.server.address() as AddressInfo).port}/graphql`;
  const clients: Client[] = [];
  const client = (token?: string): Client => {
    const newClient = new Client(url, token);
    clients.push(newClient);
    return newClient;
  };
  const signIn = async (accessCode: string): Promise<Client> => client(await client().accessToken(accessCode));
  const sql = async <Row = any>(text: string, values: readonly unknown[] = []): Promise<Row[]> => {
    const connection = new pg.Client({ connectionString: infrastructure.databaseUrl });
    await connection.connect();
    try {
      return (await connection.query(text, [...values])).rows as Row[];
    } finally {
      await connection.end();
    }
  };
  return {
    config,
    infrastructure,
    app,
    url,
    logged,
    client,
    signIn,
    sql,
    databaseUrl: infrastructure.databaseUrl,
    keyDir: config.keyDir,
    administrator: async () => signIn(await createAdministrator(infrastructure)),
    advanceClock: async (seconds) => {
      await sql("UPDATE test_clock.state SET ahead = ahead + make_interval(secs => $1)", [seconds]);
    },
    close: async () => {
      for (const one of clients) await one.close();
      await app.close();
      await infrastructure.close();
      await database.drop();
      rmSync(dataDir, { recursive: true, force: true });
    },
  };
}
