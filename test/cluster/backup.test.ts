// Covers: docs/operating/operations.md cli/
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { execSync, spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findPrograms } from "../../src/cli/postgresql-programs.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { type CommandResult, runCommand } from "../support/command.js";
import { buildConference } from "../support/conference.js";
import { emptyDatabase } from "../support/database.mjs";
import { query } from "../support/embedded-servers.js";
import { openBallot, type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { programFile } from "../support/quick.mjs";
import { ballotsWithKeys, castSecretVotes, openSecretBallot, readBallot } from "../support/secret-ballots.js";
import { type OpenServer, openServer } from "../support/server.js";
import { databaseOnServer } from "../support/services.js";
import { openMeeting, split } from "../support/split.js";

const TABLES = "SELECT tablename FROM pg_tables WHERE schemaname = 'public'";
const VOTES = "SELECT ballot_id, delegation_id, choice FROM vote ORDER BY 1, 2";

/** The PostgreSQL from npm has no pg_dump. */
function hasPrograms(): boolean {
  try {
    return findPrograms(18).length > 0;
  } catch (error) {
    if (process.env["REQUIRE_SERVICES"] === "1") throw error;
    console.warn("SKIPPED: backups are not tested, because there is no pg_dump of PostgreSQL 18.");
    return false;
  }
}

(hasPrograms() ? describe : describe.skip)("rotunda backup and restore", () => {
  const folder = mkdtempSync(join(tmpdir(), "rotunda-backup-"));
  const [file, keys] = [join(folder, "rotunda.dump"), join(folder, "keys")];
  const afterwards: (() => unknown)[] = [() => rmSync(folder, { recursive: true })];
  let server: OpenServer;
  let roundTable: OpenRoundTable;
  let openSecret: string;
  let backup: CommandResult;

  /** Returns an empty database with a key directory that does not exist yet. Its owner is no superuser. */
  async function newTarget(): Promise<{ databaseUrl: string; keyDir: string }> {
    const database = await emptyDatabase();
    afterwards.push(() => database.drop());
    const url = new URL(database.url);
    const role = `owner_${randomBytes(4).toString("hex")}`;
    await query(database.url, `CREATE ROLE ${role} LOGIN PASSWORD 'p@ss/w:rd %'`);
    await query(database.url, `ALTER DATABASE ${url.pathname.slice(1)} OWNER TO ${role}`);
    [url.username, url.password] = [role, encodeURIComponent("p@ss/w:rd %")];
    return { databaseUrl: url.href, keyDir: join(folder, role) };
  }

  async function expectCleanResults(target: { databaseUrl: string; keyDir: string }, more = {}): Promise<void> {
    const recount = await runCommand(target, "recount", [], more);
    expect(recount).toMatchObject({ code: 0, out: expect.stringContaining("Recounted 2 ballots") });
    const audit = await runCommand(target, "audit", ["verify"], more);
    expect(audit).toMatchObject({ code: 0, out: expect.stringContaining("the audit trail is intact") });
  }

  // The backup is made while the server runs: after a recorded and a secret ballot, and during another secret one.
  beforeAll(async () => {
    server = await openServer({ DATABASE_URL: (await newTarget()).databaseUrl });
    afterwards.push(() => server.close());
    roundTable = await openRoundTable(await buildConference(server));
    const recorded = await openBallot(roundTable);
    for (const head of roundTable.heads.values()) await head.execute("CastVote", { ballotId: recorded, choice: "FOR" });
    await roundTable.chair.mutate("closeBallot", { ballotId: recorded });
    const { ballotId } = await openSecretBallot(roundTable);
    await castSecretVotes(roundTable, ballotId, ["FOR", "AGAINST", "FOR"]);
    await roundTable.chair.mutate("closeBallot", { ballotId });
    openSecret = (await openSecretBallot(roundTable)).ballotId;
    await castSecretVotes(roundTable, openSecret, ["FOR"]);
    // During a split, round tables and items refer to each other.
    const meeting = await openMeeting(server, "ZM");
    await split(meeting.chair, meeting.agendaItemId);
    backup = await runCommand(server, "backup", [file, "--keys", keys]);
  }, 120_000);
  afterAll(async () => {
    for (const step of afterwards.reverse()) await step();
  });

  it("writes private files, without the key of the open secret ballot", () => {
    expect(backup).toMatchObject({ code: 0, out: "" });
    expect(ballotsWithKeys(server)).toEqual([openSecret]);
    expect(readdirSync(keys)).toEqual(["pepper", "sealing-key", "signing-key.pem"]);
    for (const path of [file, join(keys, "pepper")]) expect(statSync(path).mode & 0o777).toBe(0o600);
  });

  it("restores all votes and sessions, makes clients reload, and lets the chair cancel the open secret ballot", async () => {
    const target = await newTarget();
    const restored = await runCommand(target, "restore", [file, "--keys", keys]);
    expect(restored).toMatchObject({ code: 0, err: "", out: expect.stringMatching(/\/1 +3 +1 +20\d\d-/) });
    expect(await query(target.databaseUrl, VOTES)).toEqual(await server.sql(VOTES));
    const epoch = `SELECT epoch FROM live_topic WHERE topic_id = '${roundTable.id}'`;
    expect(await query(target.databaseUrl, epoch)).not.toEqual(await server.sql(epoch));
    await expectCleanResults(target);
    const second = await openServer({ DATABASE_URL: target.databaseUrl, KEY_DIR: target.keyDir });
    afterwards.push(() => second.close());
    const chair = second.client(roundTable.chair.token);
    expect(await chair.mutate("closeBallot", { ballotId: openSecret })).toMatchObject({ code: "BALLOT_SEAL_FAULTY" });
    await chair.mutate("cancelBallot", { ballotId: openSecret, reason: "The database was restored." });
    expect((await readBallot(chair, openSecret)).state).toBe("CANCELLED");
  });

  it("restores on an older PostgreSQL, and from there through a pipe into the embedded database", async () => {
    const older = await databaseOnServer();
    if (!older) return;
    afterwards.push(() => older.drop());
    const target = { databaseUrl: older.url, keyDir: keys };
    expect(await runCommand(target, "restore", [file])).toMatchObject({ code: 0, err: "" });
    await expectCleanResults(target);
    const rotunda = `${process.execPath} ${programFile("dist/src/cli/run.js")}`;
    const DATA_DIR = join(folder, "data");
    const env = { PATH: process.env["PATH"], KEY_DIR: keys, DATA_DIR };
    execSync(`DATABASE_URL=${older.url} ${rotunda} backup - | ${rotunda} restore -`, { env, stdio: "pipe" });
    await expectCleanResults({ databaseUrl: "", keyDir: keys }, { DATA_DIR });
  }, 120_000);

  it("passes the restore drill of docs/operating/operations.md, command by command", async () => {
    const guide = readFileSync(join(packageRoot(), "docs/operating/operations.md"), "utf8");
    const blocks = [...guide.matchAll(/```sh\n([^]*?)```/g)].map(([, block]) => block!);
    const script = blocks.filter((block) => /rotunda (backup|restore)|export /.test(block)).join("");
    const { databaseUrl } = await newTarget();
    const rotunda = `rotunda() { ${process.execPath} ${join(packageRoot(), "scripts/rotunda.mjs")} "$@"; }`;
    const commands = script.replace(/postgres:\S+/, databaseUrl).replace("PORT=4100", "PORT=0");
    // NODE_ENV=test, because the PostgreSQL of the tests runs without fsync.
    const env = {
      PATH: process.env["PATH"],
      NODE_ENV: "test",
      DATABASE_URL: server.databaseUrl,
      KEY_DIR: server.keyDir,
    };
    const cwd = mkdtempSync(join(folder, "drill-"));
    const {
      status,
      stdout: output,
      stderr,
    } = spawnSync("sh", ["-c", `set -e; ${rotunda}\n${commands}`], { cwd, env, encoding: "utf8" });
    if (status !== 0) throw new Error(`${output}${stderr}`);
    expect(output).toMatch(/was restored[^]*every decision matches its rows[^]*the audit trail is intact[^]*0 errors/);
  }, 120_000);

  it("loads nothing from a file that is cut off, empty or no backup", async () => {
    const target = { ...(await newTarget()), keyDir: keys };
    const whole = readFileSync(file);
    for (const content of [whole.subarray(0, -200), "", "DROP TABLE vote;"]) {
      writeFileSync(join(folder, "damaged"), content);
      const result = await runCommand(target, "restore", [join(folder, "damaged")]);
      expect(result).toMatchObject({ code: 1, err: expect.stringMatching(/^pg_restore: [^]*Nothing was restored/) });
      expect(await query(target.databaseUrl, TABLES)).toEqual([]);
    }
  });

  it("restores into a database on which all commands that read were tried before", async () => {
    const target = await newTarget();
    const commands = [
      ["recount"],
      ["audit", "verify"],
      ["audit", "export"],
      ["audit", "head"],
      ["token", "list"],
      ["admin", "list", "--conference", "1"],
    ] as const;
    for (const [command, ...args] of commands)
      expect([command, await runCommand(target, command, args)]).toEqual([
        command,
        { code: 1, out: "", err: expect.stringMatching(/^There are no tables of Rotunda in the database .*\n$/) },
      ]);
    expect(existsSync(target.keyDir)).toBe(false);
    expect(await runCommand(target, "restore", [file, "--keys", keys])).toMatchObject({ code: 0, err: "" });
  });

  it("explains a KEY_DIR that is missing or cannot be created, and restores nothing", async () => {
    const target = await newTarget();
    expect(await runCommand(target, "restore", [file])).toMatchObject({
      code: 1,
      err: expect.stringMatching(/^KEY_DIR is .*, which does not exist\. .*--keys FOLDER/),
    });
    expect(await runCommand(target, "restore", [file, "--keys", keys], { KEY_DIR: join(file, "keys") })).toMatchObject({
      code: 1,
      err: expect.stringMatching(/^KEY_DIR is .*, which does not exist and cannot be created .*Nothing was restored/),
    });
    expect(await query(target.databaseUrl, TABLES)).toEqual([]);
  });

  it("never replaces a backup, a database or keys", async () => {
    const target = await newTarget();
    await runCommand(target, "admin", ["make-keys"]);
    const refused = (sentence: string) => ({ code: 1, out: "", err: expect.stringContaining(sentence) });
    expect(await runCommand(server, "backup", [file])).toEqual(refused("exists already"));
    expect(await runCommand(server, "restore", [file])).toEqual(refused("never replaces data"));
    expect(await runCommand(target, "restore", [file, "--keys", keys])).toEqual(refused("contains other keys"));
    expect(await query(target.databaseUrl, TABLES)).toEqual([]);
  });

  it("does not restore next to the key of an open secret ballot, which would then be counted without its later votes", async () => {
    const target = { ...(await newTarget()), keyDir: server.keyDir };
    const result = await runCommand(target, "restore", [file]);
    expect(result).toMatchObject({ code: 1, err: expect.stringContaining("secret ballots that were not closed") });
    expect(await query(target.databaseUrl, TABLES)).toEqual([]);
    expect(ballotsWithKeys(server)).toEqual([openSecret]);
  });

  it("makes no backup of an empty database, or with the keys of another server", async () => {
    const target = await newTarget();
    await runCommand(target, "admin", ["make-keys"]);
    const unused = join(folder, "unused");
    expect((await runCommand(target, "backup", [unused])).err).toContain("no tables of Rotunda");
    const withOtherKeys = await runCommand(server, "backup", [unused, "--keys", unused], { KEY_DIR: target.keyDir });
    expect(withOtherKeys).toMatchObject({ code: 1, err: expect.stringContaining("do not belong to this database") });
    expect(existsSync(unused)).toBe(false);
  });
});
