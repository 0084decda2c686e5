import { fork } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createTestDatabase } from "./database.mjs";
import { programFile } from "./quick.mjs";

/**
 * What a test needs to use a server and to read its database, keys and log.
 * @typedef {{ readonly url: string, readonly databaseUrl: string, readonly keyDir: string, readonly logFile: string,
 *   readonly adminCode: string, readonly ballotKeyDir: string, readonly trustsProxy: boolean }} Connection
 */

/**
 * Starts a compiled server in its own process, on a copy of the migrated template and with an administrator.
 * `environment` contains variables as for `npm start`, `intervals` replaces some of INTERVALS in src/server/app.ts. Rejects with the
 * server's output if it does not start.
 * @param {Record<string, string>} environment
 * @param {Record<string, number>} intervals in milliseconds
 * @returns {Promise<{ connection: Connection, pid: number, stop(): Promise<void> }>}
 */
export async function startTestServer(environment = {}, intervals = {}) {
  const database = environment.DATABASE_URL ? null : await createTestDatabase();
  const directory = mkdtempSync(join(tmpdir(), "rotunda-test-server-"));
  const folders = [directory];
  const logFile = join(directory, "log");
  const output = openSync(logFile, "a");
  const settings = {
    NODE_ENV: "test",
    // The keys of ballots are in a folder on every system, so that tests can look at them.
    ...(process.platform === "linux"
      ? {}
      : { BALLOT_KEY_DIR: join(environment.KEY_DIR ?? join(directory, "keys"), "ballots") }),
    DATABASE_URL: database?.url,
    DATA_DIR: directory,
    PORT: "0",
    LOG_LEVEL: "trace",
    ...(environment.DEMO === "on" ? {} : behindProxy(environment)),
    COMMENT_RATE: "1000000", // tests use comments to cause many events
    TEST_INTERVALS: JSON.stringify(intervals),
    ...environment,
  };
  // Code that NODE_OPTIONS loads into the server changes its modules, which a bundle hides.
  const program = environment.NODE_OPTIONS?.includes("--import")
    ? new URL("test-server.mjs", import.meta.url)
    : programFile("test/support/test-server.mjs");
  const child = fork(program, [], {
    env: { PATH: process.env.PATH, HOME: process.env.HOME, ...settings }, // nothing else from the developer's environment
    execArgv: ["--enable-source-maps", "--max-semi-space-size=64"], // collects garbage less often
    stdio: ["ignore", output, output, "ipc"],
  });
  closeSync(output);
  const exited = new Promise((resolve) => child.once("exit", resolve));
  const stop = async () => {
    child.ref();
    child.kill("SIGKILL"); // its data is deleted, so it need not finish its work
    await exited;
    const deadlocks = await database?.deadlocks();
    await database?.drop();
    const lines = deadlocks > 0 ? readFileSync(logFile, "utf8").split("\n") : [];
    for (const folder of folders) rmSync(folder, { recursive: true, force: true });
    if (deadlocks > 0)
      throw new Error(
        `${deadlocks} transactions of a test server ended in a deadlock. The server repeats them, so no test fails: check the order of locks.\n${lines.filter((line) => line.includes("deadlock")).join("\n")}`,
      );
  };
  const started = await Promise.race([
    new Promise((resolve) => child.once("message", resolve)),
    exited.then(() => null),
  ]);
  if (!started) {
    const lines = readFileSync(logFile, "utf8");
    await stop();
    throw new Error(`The test server did not start:\n${lines}`);
  }
  child.unref();
  child.channel?.unref();
  const { url, adminCode, ballotKeyDir } = started;
  if (!settings.KEY_DIR && !settings.BALLOT_KEY_DIR) folders.push(ballotKeyDir);
  const connection = {
    url,
    adminCode,
    ballotKeyDir,
    logFile,
    trustsProxy: settings.TRUST_PROXY === "on",
    databaseUrl: settings.DATABASE_URL,
    keyDir: settings.KEY_DIR ?? join(directory, "keys"),
  };
  return { connection, pid: child.pid, stop };
}

/** Lets each client claim an address of its own. The tools stay on, as they are on a developer's machine. */
function behindProxy({ NODE_ENV }) {
  const tools = NODE_ENV === "production" ? {} : { INTROSPECTION: "on", PLAYGROUND: "on", METRICS: "on" };
  return { TRUST_PROXY: "on", ...tools };
}
