// Covers: scripts/postgresql/ embedded-postgres/
import { afterAll, afterEach, describe, expect, it } from "@jest/globals";
import { chmodSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { DataDirectoryInUse, startEmbeddedServer } from "../../src/embedded-postgres/embedded-server.js";
import {
  copyRuntime,
  endServers,
  kill,
  newDirectory,
  NOBODY,
  postmasterOf,
  processesOf,
  query,
  removeDirectories,
  spawnWriter,
  start,
  usedDirectory,
} from "../support/embedded-servers.js";
import { eventually } from "../support/eventually.js";

const isRoot = process.getuid?.() === 0;
const asRoot = isRoot ? it : it.skip;
const onLinux = process.platform === "linux" ? it : it.skip;
if (!isRoot) console.warn("embedded-server.test.ts: not root, so the two tests about changing users are SKIPPED");

afterEach(endServers);
afterAll(removeDirectories);

describe("a new embedded server", () => {
  it("listens only on loopback, uses UTF-8, requires a password and writes durably", async () => {
    const { url } = await start(newDirectory());
    const settings = `SELECT current_database() AS name, current_setting('fsync') AS fsync,
      current_setting('listen_addresses') AS listens, current_setting('server_encoding') AS encoding,
      'z' < 'ä' COLLATE "default" AS by_code_point, upper('é') AS upper`;
    expect(await query(url, settings)).toEqual([
      { name: "rotunda", fsync: "on", listens: "127.0.0.1", encoding: "UTF8", by_code_point: true, upper: "É" },
    ]);
    const wrong = new URL(url);
    wrong.password = "guessed";
    await expect(query(wrong.href, "SELECT 1")).rejects.toThrow(/password authentication failed/);
  });

  it("protects the password and the data from other users", async () => {
    const { dataDir } = await start(newDirectory(), { durable: false });
    const modeOf = (path: string): string => (statSync(join(dataDir, path)).mode & 0o777).toString(8);
    expect([modeOf("."), modeOf("password"), modeOf("cluster")]).toEqual(["700", "600", "700"]);
    expect(readFileSync(join(dataDir, "password"), "utf8").length).toBeGreaterThanOrEqual(32);
  });

  it("stops once after several requests, and leaves no process and no lock", async () => {
    const { dataDir, stop, exited } = await start(await usedDirectory(), { durable: false });
    await Promise.all([stop(), stop()]);
    await stop();
    expect(await exited).toMatchObject({ requested: true, code: 0 });
    expect(processesOf(dataDir)).toEqual([]);
    expect(readdirSync(dataDir).sort()).toEqual(["cluster", "guard.lock", "password"]);
  });
});

describe("the data of an embedded server", () => {
  it("survive a stop and a start", async () => {
    const dataDir = await usedDirectory();
    const first = await start(dataDir);
    await query(first.url, "CREATE TABLE kept AS SELECT 'Genève' AS city");
    await first.stop();
    const second = await start(dataDir);
    expect(await query(second.url, "SELECT city FROM kept")).toEqual([{ city: "Genève" }]);
  });

  onLinux("survive a kill -9 of node, which leaves no PostgreSQL behind", async () => {
    const dataDir = newDirectory();
    const writer = spawnWriter(dataDir);
    await eventually(() => writer.lines.length > 50, 15_000);
    expect(processesOf(dataDir).length).toBeGreaterThan(2);
    await kill(writer);
    const { url } = await start(dataDir); // waits for the old PostgreSQL to end
    const acknowledged = writer.lines.filter((line) => line.startsWith("committed")).length;
    const [row] = await query<{ rows: number }>(url, "SELECT count(*)::int AS rows FROM written_row");
    expect(acknowledged).toBeGreaterThan(40);
    expect(row?.rows).toBeGreaterThanOrEqual(acknowledged);
    expect(row?.rows).toBeLessThanOrEqual(acknowledged + 1); // one row may be committed but not yet reported
  });

  onLinux("do not keep PostgreSQL running after its owner was killed", async () => {
    const dataDir = await usedDirectory();
    const writer = spawnWriter(dataDir);
    await eventually(() => writer.lines.length > 5, 15_000);
    await kill(writer);
    await eventually(() => processesOf(dataDir).length === 0);
    expect(existsSync(join(dataDir, "cluster/postmaster.pid"))).toBe(false);
  });

  it("are initialised again after a kill -9 during initdb", async () => {
    const dataDir = newDirectory();
    const writer = spawnWriter(dataDir);
    await eventually(() => existsSync(join(dataDir, "cluster.new/base")), 15_000);
    await kill(writer);
    expect(existsSync(join(dataDir, "cluster"))).toBe(false);
    const { url } = await start(dataDir, { durable: false });
    expect(await query(url, "SELECT 1 AS one")).toEqual([{ one: 1 }]);
    expect(existsSync(join(dataDir, "cluster.new"))).toBe(false);
  });
});

describe("a data directory", () => {
  it("rejects a second server and reports the process of the first", async () => {
    const dataDir = await usedDirectory();
    const { url } = await start(dataDir, { durable: false });
    const refused = start(dataDir);
    await expect(refused).rejects.toThrow(DataDirectoryInUse);
    await expect(refused).rejects.toThrow(`process ${process.pid}`);
    const other = spawnWriter(dataDir);
    await eventually(() => other.lines.length > 0);
    expect(other.lines[0]).toMatch(new RegExp(`^failed DataDirectoryInUse .*process ${process.pid}.*kill -INT`));
    expect(await query(url, "SELECT 1 AS one")).toEqual([{ one: 1 }]);
  });

  it("accepts one of several servers that start at the same time", async () => {
    const dataDir = newDirectory();
    const writers = [1, 2, 3].map(() => spawnWriter(dataDir));
    await eventually(() => writers.every(({ lines }) => lines.length > 0), 15_000);
    const outcomes = writers.map(({ lines }) => lines[0]?.split(" ").slice(0, lines[0].startsWith("failed") ? 2 : 1));
    expect(outcomes.map((words) => words?.join(" ")).sort()).toEqual([
      "failed DataDirectoryInUse",
      "failed DataDirectoryInUse",
      "ready",
    ]);
  });

  onLinux("rejects a new server while the PostgreSQL of a killed owner is still running", async () => {
    const dataDir = await usedDirectory();
    const { url } = await start(dataDir, { durable: false });
    rmSync(join(dataDir, "owner.lock")); // as if the owner had died and its guard with it
    await expect(startEmbeddedServer({ dataDir })).rejects.toThrow(`process ${postmasterOf(dataDir)}`);
    expect(await query(url, "SELECT 1 AS one")).toEqual([{ one: 1 }]);
  });

  onLinux("ignores locks whose process ids now belong to other programs", async () => {
    const dataDir = await usedDirectory();
    const first = await start(dataDir, { durable: false });
    const file = readFileSync(join(dataDir, "cluster/postmaster.pid"), "utf8");
    await first.stop();
    writeFileSync(join(dataDir, "cluster/postmaster.pid"), file.replace(/^\d+/, String(process.pid)));
    writeFileSync(join(dataDir, "owner.lock"), JSON.stringify({ pid: process.pid, started: "another boot:1" }));
    const { url } = await start(dataDir);
    expect(await query(url, "SELECT 1 AS one")).toEqual([{ one: 1 }]);
  });
});

describe("an embedded server that crashes", () => {
  it("resolves `exited` and can be started again", async () => {
    const dataDir = await usedDirectory();
    const server = await start(dataDir, { durable: false });
    process.kill(postmasterOf(dataDir), "SIGQUIT");
    expect(await server.exited).toMatchObject({ requested: false, lastLines: expect.stringMatching(/immediate shut/) });
    const { url } = await start(dataDir, { durable: false });
    expect(await query(url, "SELECT 1 AS one")).toEqual([{ one: 1 }]);
  });
});

describe("the operating system user", () => {
  asRoot("may be an ordinary user", async () => {
    const clone = dirname(newDirectory());
    copyRuntime(clone);
    const dataDir = join(clone, "data");
    const writer = spawnWriter(dataDir, { uid: NOBODY, gid: NOBODY, cwd: clone }, clone);
    await eventually(() => writer.lines.length > 5, 20_000);
    expect(writer.lines[0]).toMatch(/^ready /);
    expect(statSync(join(dataDir, "cluster")).uid).toBe(NOBODY);
    await kill(writer);
  });

  asRoot("may be root, with and without user namespaces", async () => {
    const dataDir = newDirectory();
    chmodSync(dirname(dataDir), 0o755);
    const empty = join(dirname(dataDir), "no-unshare-in-here");
    mkdirSync(empty);
    const writer = spawnWriter(dataDir, { env: { PATH: empty } });
    await eventually(() => writer.lines.length > 5, 20_000);
    expect(statSync(join(dataDir, "cluster")).uid).toBe(NOBODY);
    await kill(writer);
    const { url } = await start(dataDir);
    expect(await query(url, "SELECT id FROM written_row WHERE id = 1")).toEqual([{ id: 1 }]);
  });
});
