// Covers: cli/backup.ts cli/row-copy/ cli/postgresql-programs.ts migrations/
import { spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { cpSync, createReadStream, createWriteStream, existsSync, mkdirSync, readdirSync } from "node:fs";
import { chmodSync, readFileSync, realpathSync, rmSync, statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { withConnection } from "../../src/cli/command.js";
import { installedPrograms } from "../../src/cli/postgresql-programs.js";
import { copyRows } from "../../src/cli/row-copy/copy-rows.js";
import { SIGNATURE } from "../../src/cli/row-copy/format.js";
import { loadRows } from "../../src/cli/row-copy/load-rows.js";
import { runningServerUrl } from "../../src/embedded-postgres/running-server.js";
import { migrate } from "../../src/platform/database/migrate.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { memoryFolderOf } from "../../src/platform/sealing/key-files.js";
import { dataSourceOptions } from "../../src/server/data-source.js";
import { emptyDatabase } from "../support/database.mjs";
import { query } from "../support/embedded-servers.js";
import { endMeetings, roundTableOf, startMeeting, temporaryFolder } from "../support/meeting.js";
import { releasePath, RELEASES, restoreRelease } from "../support/releases.js";
import { castSecretVote, optionsOf } from "../support/secret-ballots.js";
import { freePort } from "../support/server-process.js";

const drops: (() => Promise<unknown>)[] = [];
afterAll(() => Promise.all([endMeetings(), ...drops.map((drop) => drop())]));

/** Its owner is no superuser. */
async function newDatabase(): Promise<string> {
  const database = await emptyDatabase();
  drops.push(() => database.drop());
  const url = new URL(database.url);
  [url.username, url.password] = [`owner_${randomBytes(4).toString("hex")}`, "owner"];
  await query(database.url, `CREATE ROLE ${url.username} LOGIN PASSWORD 'owner'`);
  await query(database.url, `ALTER DATABASE ${url.pathname.slice(1)} OWNER TO ${url.username}`);
  return url.href;
}

describe("a row copy", () => {
  async function contentsOf(url: string): Promise<object> {
    const tables = await query(url, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'");
    const statements = [
      ...tables.map(({ tablename }: any) => `SELECT to_jsonb(whole)::text FROM "${tablename}" whole ORDER BY 1`),
      `SELECT conname, convalidated, CASE contype WHEN 'f' THEN pg_get_constraintdef(oid) END FROM pg_constraint
       WHERE connamespace = 'public'::regnamespace AND contype <> 'n' ORDER BY 1`,
      "SELECT tgname, tgenabled FROM pg_trigger WHERE NOT tgisinternal ORDER BY 1",
      "SELECT indexname FROM pg_indexes WHERE schemaname = 'public' ORDER BY 1",
    ];
    return withConnection(url, async (client) => {
      const contents: Record<string, unknown> = {};
      for (const sql of statements) contents[sql] = (await client.query(sql)).rows;
      return contents;
    });
  }

  async function expectEqualCopy(source: string): Promise<void> {
    const [file, target] = [join(temporaryFolder(), "copy"), await newDatabase()];
    await withConnection(source, (client) => copyRows(client, createWriteStream(file)));
    await loadRows(createReadStream(file, { start: SIGNATURE.length }), target);
    expect(await contentsOf(target)).toEqual(await contentsOf(source));
  }

  it.each(RELEASES)("keeps each row, constraint and trigger of %s, before and after the upgrade", async (version) => {
    const { databaseUrl, keyDir } = await restoreRelease(version, await newDatabase());
    rmSync(keyDir, { recursive: true });
    await query(databaseUrl, String.raw`UPDATE series SET title = E'"a"\\N\n\t\u2028' || repeat('م', 60)`);
    await expectEqualCopy(databaseUrl);
    await migrate(dataSourceOptions(databaseUrl));
    await expectEqualCopy(databaseUrl);
    // A row copy would not keep the value of a further sequence.
    expect(await query(databaseUrl, "SELECT FROM pg_sequences WHERE sequencename <> 'migration_id_seq'")).toEqual([]);
  });
});

const hasSystemPrograms = installedPrograms(18).some((folder) => folder.startsWith("/usr/"));
if (hasSystemPrograms) console.warn("SKIPPED: a laptop without pg_dump, because this machine has it below /usr.");

(hasSystemPrograms ? describe.skip : describe)("a laptop without pg_dump", () => {
  const [root, dataDir] = [temporaryFolder(), temporaryFolder()];
  const [file, keys] = [join(root, "first day.dump"), join(root, "the keys")];
  let environment: Record<string, string>;
  let table: Awaited<ReturnType<typeof roundTableOf>>;
  let openBallotId: string;
  let papers: string[];
  let whileRunning: object;

  function rotunda(folder: string, words: string[], input?: Buffer, more: object = {}) {
    const env = { PATH: "/usr/bin:/bin", MEETING: "on", HOST: "127.0.0.1", PORT: "0", DATA_DIR: folder, ...more };
    const program = join(root, "dist/src/cli/run.js");
    const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...words], { env, input: input ?? "" });
    return { code: status, bytes: stdout, out: String(stdout), err: String(stderr) };
  }
  const refusal = (text: string) => ({ code: 1, err: expect.stringContaining(text) });
  const rowsIn = (copy: Buffer): string => String(gunzipSync(copy.subarray(SIGNATURE.length)));

  // Rotunda with only those programs that the PostgreSQL from npm has too.
  beforeAll(() => {
    chmodSync(root, 0o755); // root runs PostgreSQL as another user
    for (const path of ["package.json", "dist/src", "dist/common", "dist/migrations"])
      cpSync(join(packageRoot(), path), join(root, path), { recursive: true });
    mkdirSync(join(root, "dist/postgresql/bin"), { recursive: true });
    for (const path of ["node_modules", "data", "dist/postgresql/bin/postgres", "dist/postgresql/bin/initdb"])
      symlinkSync(realpathSync(join(packageRoot(), path)), join(root, path));
  });

  // The meeting stops after one secret ballot and during another.
  beforeAll(async () => {
    environment = { PUBLIC_URL: "https://laptop.test", PORT: String(await freePort()) };
    const meeting = await startMeeting({ dataDir, args: [], environment });
    table = await roundTableOf(meeting);
    const heads = await table.join("ZM", "KE");
    const ballotId = await table.openBallot({ mode: "SECRET" });
    await castSecretVote(heads[0]!, ballotId, (await optionsOf(heads[0]!, ballotId)).FOR);
    const database = (await runningServerUrl(join(dataDir, "postgres")))!;
    papers = JSON.stringify(await query(database, "SELECT p::text FROM sealed_paper p")).match(/[\da-f]{128}/g)!;
    await table.decide(ballotId);
    openBallotId = await table.openBallot({ mode: "SECRET" });
    whileRunning = { ...rotunda(dataDir, ["backup", file, "--keys", keys]), files: [file, keys].filter(existsSync) };
    await meeting.stop();
    expect(rotunda(dataDir, ["backup", file, "--keys", keys])).toMatchObject({ code: 0, out: "" });
  });

  it("asks to stop a running meeting, and doctor says so beforehand", () => {
    expect(whileRunning).toMatchObject({ ...refusal("the meeting is running and pg_dump is missing"), files: [] });
    expect(rotunda(dataDir, ["doctor"]).out).toMatch(/^warning backup: Without pg_dump, you must stop/m);
  });

  it("copies neither a key nor the papers of a closed ballot, and keeps the permanent keys apart", () => {
    expect(readdirSync(keys)).toEqual(["pepper", "sealing-key", "signing-key.pem"]);
    expect(statSync(file).mode & 0o777).toBe(0o600);
    const folder = memoryFolderOf(join(dataDir, "keys"))!;
    const ballotKey = readdirSync(folder).find((name) => name.includes(openBallotId));
    const rows = rowsIn(readFileSync(file));
    expect(rows).toContain(openBallotId);
    const secrets = [
      ...papers,
      readFileSync(join(folder, ballotKey!), "hex"),
      ...["keys/pepper", "keys/sealing-key", "postgres/password"].map((name) =>
        readFileSync(join(dataDir, name), "utf8"),
      ),
    ];
    expect(secrets.filter((secret) => rows.includes(secret))).toEqual([]);
  });

  it("restores the meeting, whose open secret ballot cannot be counted", async () => {
    const folder = temporaryFolder();
    expect(rotunda(folder, ["restore", file, "--keys", keys])).toMatchObject({ code: 0, err: "" });
    expect(rotunda(folder, ["recount"])).toMatchObject({ code: 0, out: expect.stringContaining("Recounted 1 ballot") });
    expect(rotunda(folder, ["audit", "verify"])).toMatchObject({ code: 0, out: expect.stringContaining("is intact") });
    await startMeeting({ dataDir: folder, args: [], environment });
    expect(await table.chair.mutate("closeBallot", { ballotId: openBallotId })).toMatchObject({
      code: "BALLOT_SEAL_FAULTY",
    });
  });

  it("replaces no data, and restores neither without the keys nor beside the key of a ballot", () => {
    expect(rotunda(dataDir, ["restore", file])).toMatchObject(refusal("never replaces data"));
    expect(rotunda(temporaryFolder(), ["restore", file])).toMatchObject(refusal("--keys FOLDER"));
    const beside = rotunda(temporaryFolder(), ["restore", file], undefined, { KEY_DIR: join(dataDir, "keys") });
    expect(beside).toMatchObject(refusal("keys of secret ballots"));
  });

  it("loads nothing from a file that it cannot use, and then the right one through a pipe into a server", async () => {
    const [folder, server] = [temporaryFolder(), { MEETING_DATABASE_URL: await newDatabase() }];
    const restore = (input: Buffer) => rotunda(folder, ["restore", "-", "--keys", keys], input, server);
    const whole = rotunda(dataDir, ["backup", "-"]).bytes;
    const changed = (from: string | RegExp, to: string): Buffer =>
      Buffer.concat([SIGNATURE, gzipSync(rowsIn(whole).replace(from, to))]);
    const cases: [Buffer, string][] = [
      [whole.subarray(0, -4), "incomplete or damaged"],
      [Buffer.concat([whole.subarray(0, -8), Buffer.alloc(8)]), "incomplete or damaged"],
      [SIGNATURE, "incomplete or damaged"],
      [Buffer.alloc(0), "is no backup"],
      [changed('"migrations":[', '"migrations":["Later",'), "from a newer version"],
      [changed('"table":"series"', '"table":"other"'), "The table other"],
      [changed(/^\{"table":"series".*\n/m, ""), "violates foreign key"],
      [readFileSync(releasePath("0.4.0", "backup.dump")), "was made with pg_dump. Install"],
    ];
    for (const [input, reason] of cases) expect(restore(input)).toMatchObject(refusal(reason));
    expect(restore(whole)).toMatchObject({ code: 0, err: "" });
  });
});
