import { mkdir, realpath } from "node:fs/promises";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { locateBinaries } from "./binaries.js";
import { ensureCluster, layoutOf, readPassword, SUPERUSER, type Layout } from "./cluster.js";
import { DataDirectoryInUse } from "./errors.js";
import { acquireOwnerLock, type OwnerLock } from "./owner-lock.js";
import { runningPostgres } from "./postmaster-file.js";
import { type Postmaster, type PostmasterOptions, startPostmaster } from "./postmaster.js";
import { chooseRunAs, type RunAs } from "./run-as.js";

export { DataDirectoryInUse, EmbeddedUnavailable } from "./errors.js";

/** A PostgreSQL server that belongs to this process. It listens only on loopback and always ends with the process. */
export interface EmbeddedServer {
  /** The connection URL of the database `rotunda`, with the superuser and its password. */
  readonly url: string;
  /** The absolute path of the directory with the database cluster, the password and the locks. */
  readonly dataDir: string;
  /** Resolves when the server has ended, after `stop()` or unexpectedly. Never rejects. */
  readonly exited: Promise<EmbeddedExit>;
  /**
   * Stops the server and rolls back open transactions. Resolves when all its processes have ended. May be called again.
   */
  stop(): Promise<void>;
}

export interface EmbeddedExit {
  /** True after `stop()`; false if the server ended unexpectedly. */
  readonly requested: boolean;
  readonly code: number | null;
  /** The last lines PostgreSQL wrote. */
  readonly lastLines: string;
}

export interface EmbeddedOptions {
  /** Created if it does not exist. Keeps the data between starts. */
  dataDir: string;
  /** Default: true. False switches fsync off, for tests only: a power failure can then destroy the data. */
  durable?: boolean;
  /** Default 100. */
  maxConnections?: number;
  /** Receives each line of PostgreSQL's log. It has no errors of statements. */
  log?: (line: string) => void;
}

const DATABASE = "rotunda";

/** After `kill -9`, the previous PostgreSQL server needs up to two seconds to end. */
const START_TIMEOUT_MS = 5_000;
const RETRY_MS = 100;

/**
 * Starts PostgreSQL and creates the database if necessary. Throws `DataDirectoryInUse` if another process uses the
 * directory, and `EmbeddedUnavailable` if PostgreSQL cannot run on this machine.
 */
export async function startEmbeddedServer(options: EmbeddedOptions): Promise<EmbeddedServer> {
  const binaries = await locateBinaries();
  await mkdir(resolve(options.dataDir), { recursive: true, mode: 0o700 });
  const layout = layoutOf(await realpath(options.dataDir));
  const lock = await acquireOwnerLock(layout.dataDir);
  try {
    const runAs = await chooseRunAs(binaries, layout.dataDir);
    const { durable = true, maxConnections = 100, log } = options;
    const postmaster = await startWithRetries(layout, runAs, { durable, maxConnections, log });
    return await openDatabase(layout, postmaster, lock);
  } catch (error) {
    await lock.release();
    throw error;
  }
}

async function startWithRetries(layout: Layout, runAs: RunAs, options: PostmasterOptions): Promise<Postmaster> {
  const deadline = performance.now() + START_TIMEOUT_MS;
  for (;;) {
    const pid = await runningPostgres(layout.cluster);
    if (pid === undefined && (await ensureCluster(layout, runAs, options.durable))) {
      const outcome = await startPostmaster(layout, runAs, options);
      if (typeof outcome === "object") return outcome;
    }
    if (performance.now() > deadline) throw new DataDirectoryInUse(layout.dataDir, pid);
    await sleep(RETRY_MS);
  }
}

/** The lock is released only when the last process has ended, so that no other server can start earlier. */
async function openDatabase(layout: Layout, postmaster: Postmaster, lock: OwnerLock): Promise<EmbeddedServer> {
  let requested = false;
  const exited = postmaster.process.exited.then(async (exit) => {
    await lock.release().catch(() => {}); // the directory may be deleted by now
    return { requested, ...exit };
  });
  const stop = async (): Promise<void> => {
    requested = true;
    postmaster.process.end();
    await exited;
  };
  try {
    const url = await ensureDatabase(postmaster.port, await readPassword(layout));
    postmaster.process.unref();
    return { url, dataDir: layout.dataDir, exited, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function ensureDatabase(port: number, password: string): Promise<string> {
  const urlOf = (database: string): string => `postgresql://${SUPERUSER}:${password}@127.0.0.1:${port}/${database}`;
  const client = new pg.Client({ connectionString: urlOf("postgres"), connectionTimeoutMillis: 10_000 });
  client.on("error", () => {}); // if the server ends, the query below fails too
  try {
    await client.connect();
    const found = await client.query("SELECT 1 FROM pg_database WHERE datname = $1", [DATABASE]);
    if (found.rowCount === 0) await client.query(`CREATE DATABASE ${DATABASE}`);
  } finally {
    await client.end();
  }
  return urlOf(DATABASE);
}
