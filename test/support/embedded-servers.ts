import { execFileSync, spawn, type ChildProcess, type SpawnOptions } from "node:child_process";
import {
  chownSync,
  cpSync,
  lchownSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import pg from "pg";
import { startEmbeddedServer } from "../../src/embedded-postgres/embedded-server.js";
import type { EmbeddedOptions, EmbeddedServer } from "../../src/embedded-postgres/embedded-server.js";
import { eventually } from "./eventually.js";

const ROOT = resolve(import.meta.dirname, "../..");
const COMPILED = "dist/src/embedded-postgres";

/** The id of the user `nobody`, which exists on every Linux. */
export const NOBODY = 65534;

const servers: EmbeddedServer[] = [];
const children: ChildProcess[] = [];
const directories: string[] = [];

/** For afterEach: ends everything that a test has started, even if the test failed. */
export async function endServers(): Promise<void> {
  for (const child of children.splice(0)) if (child.exitCode === null) child.kill("SIGKILL");
  await Promise.all(servers.splice(0).map((server) => server.stop()));
}

/** For afterAll: deletes the data directories. Fails if a PostgreSQL is still running. */
export async function removeDirectories(): Promise<void> {
  for (const directory of directories.splice(0)) {
    await eventually(() => processesOf(directory).length === 0);
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Returns the path of a data directory that does not exist yet. */
export function newDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "rotunda-embedded-"));
  directories.push(directory);
  return join(directory, "postgres");
}

let seed: string | undefined;

/** Returns a data directory that was used and stopped before. Copying it is half a second faster than initdb. */
export async function usedDirectory(): Promise<string> {
  if (seed === undefined) {
    seed = newDirectory();
    await (await startEmbeddedServer({ dataDir: seed, durable: false })).stop();
  }
  const dataDir = newDirectory();
  execFileSync("cp", ["-a", seed, dataDir]);
  return dataDir;
}

export async function start(dataDir: string, options: Partial<EmbeddedOptions> = {}): Promise<EmbeddedServer> {
  const server = await startEmbeddedServer({ dataDir, ...options });
  servers.push(server);
  return server;
}

export async function query<Row>(url: string, sql: string): Promise<Row[]> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    return (await client.query(sql)).rows as Row[];
  } finally {
    await client.end();
  }
}

/** Returns the processes that use a directory. Guards have it on their command line, and PostgreSQL works in it. */
export function processesOf(directory: string): number[] {
  const pids = readdirSync("/proc").filter((entry) => /^\d+$/.test(entry));
  return pids.map(Number).filter((pid) => {
    try {
      const command = readFileSync(`/proc/${pid}/cmdline`, "utf8");
      return command.includes("pg-guard") || command.includes("postgres")
        ? command.includes(directory) || readlinkSync(`/proc/${pid}/cwd`).startsWith(directory)
        : false;
    } catch {
      return false; // the process has ended
    }
  });
}

export function postmasterOf(dataDir: string): number {
  return Number(readFileSync(join(dataDir, "cluster/postmaster.pid"), "utf8").split("\n")[0]);
}

/**
 * Starts a server, then writes rows and prints each commit until it is killed. Ends at once if the server does not
 * start.
 */
const WRITER = `
const [root, dataDir] = process.argv.slice(1);
const { startEmbeddedServer } = await import(root + "/${COMPILED}/embedded-server.js");
const { default: pg } = await import(root + "/node_modules/pg/lib/index.js");
try {
  const { url } = await startEmbeddedServer({ dataDir });
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  await client.query("CREATE TABLE IF NOT EXISTS written_row (id int PRIMARY KEY)");
  console.log("ready " + url);
  for (let id = 1; ; id += 1) {
    await client.query("INSERT INTO written_row VALUES ($1)", [id]);
    console.log("committed " + id);
  }
} catch (error) {
  console.log("failed " + error.name + " " + error.message.replaceAll("\\n", " "));
  process.exit(1);
}`;

export interface Writer {
  readonly child: ChildProcess;
  readonly lines: string[];
}

export function spawnWriter(dataDir: string, options: SpawnOptions = {}, root = ROOT): Writer {
  const child = spawn(process.execPath, ["--input-type=module", "-e", WRITER, pathToFileURL(root).href, dataDir], {
    stdio: ["ignore", "pipe", "inherit"],
    ...options,
  });
  children.push(child);
  const lines: string[] = [];
  if (child.stdout) createInterface(child.stdout).on("line", (line) => lines.push(line));
  return { child, lines };
}

export async function kill({ child }: Writer): Promise<void> {
  const exited = new Promise((done) => child.once("exit", done));
  child.kill("SIGKILL");
  await exited;
}

/** Copies what the launcher needs to a directory that the user `nobody` can read, and links the PostgreSQL programs. */
export function copyRuntime(target: string): void {
  const copy = (path: string): void => cpSync(join(ROOT, path), join(target, path), { recursive: true });
  for (const path of [COMPILED, "package.json"]) copy(path);
  for (const name of ["package-root", "shell", "sealing/durable-files"]) copy(`dist/src/platform/${name}.js`);
  symlinkSync(realpathSync(join(ROOT, "dist/postgresql")), join(target, "dist/postgresql"));
  const packages = new Set(["pg"]);
  for (const name of packages) {
    copy(`node_modules/${name}`);
    const manifest = createRequire(import.meta.url)(`${ROOT}/node_modules/${name}/package.json`) as Manifest;
    for (const needed of Object.keys(manifest.dependencies ?? {})) packages.add(needed);
  }
  chownSync(target, NOBODY, NOBODY);
  for (const path of readdirSync(target, { recursive: true })) lchownSync(join(target, String(path)), NOBODY, NOBODY);
}

interface Manifest {
  readonly dependencies?: Record<string, string>;
}
