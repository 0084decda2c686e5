// Covers: ormconfig.ts platform/database/ main.ts server/wait-for-database.ts
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { delimiter, join } from "node:path";
import { DataSource } from "typeorm";
import { findPrograms, startProgram } from "../../src/cli/postgresql-programs.js";
import { poolOptions } from "../../src/platform/database/pool-options.js";
import { type CommandResult, runCommand } from "../support/command.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { followRoundTable, openBallot, openRoundTable } from "../support/open-round-table.js";
import { type OwnPostgres, OwnServers, sql, urlAt } from "../support/own-postgres.js";
import { castSecretVotes, openSecretBallot } from "../support/secret-ballots.js";
import { freePort, spawnServer } from "../support/server-process.js";
import { verifiedTrail } from "../support/verified-trail.js";

let servers: OwnServers;
beforeAll(async () => void (servers = await OwnServers.create()));
afterAll(() => servers.close());

const run = (
  databaseUrl: string,
  command: "doctor" | "backup" | "restore",
  args: string[] = [],
  more = {},
): Promise<CommandResult> =>
  runCommand({ databaseUrl, keyDir: join(servers.folder, "keys") }, command, args, { PORT: "0", ...more });
const errorsIn = ({ out }: CommandResult): string[] => out.split("\n").filter((line) => line.startsWith("error"));

const pgbouncer = locate("pgbouncer");
(pgbouncer ? describe : describe.skip)("behind PgBouncer", () => {
  let postgres: OwnPostgres;
  beforeAll(async () => void (postgres = await servers.startPostgres()));

  async function startPgBouncer(
    port: number,
    ...settings: string[]
  ): Promise<{ url: string; kill(): Promise<unknown> }> {
    const pidFile = join(servers.folder, `${port}.pid`);
    const lines = ["[databases]", `* = host=127.0.0.1 port=${postgres.port} user=rotunda`, "[pgbouncer]"];
    lines.push("listen_addr = 127.0.0.1", `listen_port = ${port}`, "unix_socket_dir =", "auth_type = any");
    const { exited } = servers.run(
      pgbouncer!,
      servers.write(`${port}.ini`, [...lines, `pidfile = ${pidFile}`, ...settings].join("\n")),
    );
    await eventually(() => sql(urlAt(port), "SELECT").then(Boolean, () => false), 60_000, "the start of PgBouncer");
    const kill = (): Promise<unknown> => (process.kill(Number(readFileSync(pidFile, "utf8")), "SIGKILL"), exited);
    return { url: urlAt(port), kill };
  }

  it("a server in session mode starts, passes doctor, and keeps all votes when the pooler is killed", async () => {
    const port = await freePort();
    const pooler = await startPgBouncer(port, "pool_mode = session");
    const node = await servers.startNode(pooler.url);
    const conference = await buildConference(node);
    const roundTable = await openRoundTable(conference);
    const ballotId = await openBallot(roundTable);
    const [last, ...heads] = [...roundTable.heads.values()];
    await Promise.all(heads.map((head) => head.execute("CastVote", { ballotId, choice: "FOR" })));
    const events = await followRoundTable(roundTable.chair, roundTable.id);
    const { recommendationId, chair } = roundTable;
    await chair.execute("PostComment", { recommendationId, body: "Before" });
    await events.until(1);
    await pooler.kill();
    const vote = (): Promise<unknown> => last!.execute("CastVote", { ballotId, choice: "FOR" });
    await expect(vote()).rejects.toThrow('"code":"UNAVAILABLE"');
    await startPgBouncer(port, "pool_mode = session");
    await eventually(() => vote().then(Boolean, () => false), 10_000, "the service");
    const closed = await roundTable.chair.mutate("closeBallot", { ballotId }, "ballot { tally { for } }");
    expect(closed.ballot.tally.for).toBe(6);
    await eventually(() => JSON.stringify(events.messages).includes("BallotClosed"), 10_000, "the event of the close");
    expect((await verifiedTrail(node, conference.id)).findings).toEqual([]);
    await node.close();
    const doctor = await run(pooler.url, "doctor");
    expect(errorsIn(doctor)).toEqual([]);
    expect(doctor.out).toContain("The server's connections have their timeouts.");
  });

  it("connections have their timeouts, also if the pooler drops `options` or the URL has its own", async () => {
    const pooler = await startPgBouncer(await freePort(), "ignore_startup_parameters = options");
    const options = `?options=${encodeURIComponent("-c work_mem=7MB -c statement_timeout=0")}`;
    const settingsAt = async (url: string): Promise<string> => {
      const source = await new DataSource({ type: "postgres", url, extra: poolOptions(1) }).initialize();
      const names = ["statement_timeout", "lock_timeout", "idle_in_transaction_session_timeout", "work_mem"];
      const text = "SELECT string_agg(current_setting(name), ' ') AS settings FROM unnest($1::text[]) name";
      return (await source.query(text, [names]).finally(() => source.destroy()))[0].settings;
    };
    expect(await settingsAt(pooler.url + options)).toBe("3s 2s 10s 4MB");
    expect(await settingsAt(postgres.url + options)).toBe("3s 2s 10s 7MB");
  });

  it("doctor names transaction mode, also if the transport needs no notifications", async () => {
    const pooler = await startPgBouncer(await freePort(), "pool_mode = transaction");
    expect(errorsIn(await run(pooler.url, "doctor", [], { TRANSPORT: "process" }))).toEqual([
      expect.stringMatching(/Connections share their sessions.*session mode/),
    ]);
  });
});

(locate("openssl") && hasBackupPrograms() ? describe : describe.skip)("with a PostgreSQL that requires TLS", () => {
  let postgres: OwnPostgres;
  let certificate: string;
  let restored = 0;

  // The certificate is for the name localhost, so it does not fit the address 127.0.0.1.
  beforeAll(async () => {
    const key = servers.write("server.key", "");
    certificate = servers.write("server.crt", "");
    const subject = ["-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost"];
    const request = ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", ...subject];
    execFileSync("openssl", [...request, "-keyout", key, "-out", certificate], { stdio: "ignore" });
    const settings = ["ssl=on", `ssl_cert_file='${certificate}'`, `ssl_key_file='${key}'`];
    postgres = await servers.startPostgres({ settings, access: "hostssl all all 127.0.0.1/32 trust\n" });
    const node = await servers.startNode(`${postgres.url}?sslmode=no-verify`);
    await buildConference(node);
    await node.close();
  });

  it.each([
    ["127.0.0.1", "sslmode=no-verify&schema=public&options=-c+work_mem%3D7MB"],
    ["127.0.0.1", "uselibpqcompat=true&sslmode=verify-ca&sslrootcert=CERTIFICATE"],
    ["localhost", "sslmode=verify-full"],
  ])("backup and restore work at %s with %s", async (host, parameters) => {
    const urlOf = (database: string): string =>
      `postgres://rotunda@${host}:${postgres.port}/${database}?${parameters.replace("CERTIFICATE", certificate)}`;
    const trusted = host === "localhost" ? { NODE_EXTRA_CA_CERTS: certificate } : {};
    const name = `restored_${(restored += 1)}`;
    const file = join(servers.folder, name);
    expect(await run(urlOf("postgres"), "backup", [file], trusted)).toMatchObject({ code: 0 });
    await sql(`${postgres.url}?sslmode=no-verify`, `CREATE DATABASE ${name}`);
    expect(await run(urlOf(name), "restore", [file], trusted)).toMatchObject({ code: 0, err: "" });
    expect(
      await sql(`${postgres.url.replace(/postgres$/, name)}?sslmode=no-verify`, "SELECT FROM conference"),
    ).toHaveLength(1);
  });

  it("PostgreSQL's programs check the certificate as strictly as the server", async () => {
    const failureOf = (url: string): Promise<string | null> =>
      startProgram(join(findPrograms(18)[0]!, "psql"), ["--command=SELECT"], { url, input: "ignore", output: "ignore" })
        .failure;
    expect(await failureOf(`${postgres.url}?sslmode=require`)).toContain("certificate verify failed");
    expect(await failureOf(`${postgres.url}?sslmode=require&sslrootcert=${certificate}`)).toContain(
      "does not match host name",
    );
    expect(await failureOf(`${postgres.url}?uselibpqcompat=true&sslmode=require`)).toBeNull();
  });

  it("doctor fails if only the backup cannot connect", async () => {
    const url = `${postgres.url}?sslmode=no-verify`;
    expect(errorsIn(await run(url, "doctor"))).toEqual([]);
    expect(errorsIn(await run(`${url}&target_session_attrs=standby`, "doctor"))).toEqual([
      expect.stringMatching(/backup: The programs of PostgreSQL cannot connect .*not in hot standby mode/),
    ]);
  });
});

describe("a node that starts", () => {
  const start = async (databaseUrl: string) =>
    spawnServer({ DATABASE_URL: databaseUrl, KEY_DIR: join(servers.folder, "keys"), PORT: String(await freePort()) });

  /** Returns when the node's first migration waits for a lock, which is held until PostgreSQL ends. */
  async function startUntilMigration(postgres: OwnPostgres) {
    sql(postgres.url, "SELECT pg_advisory_lock(7686832), pg_sleep(600)").catch(() => undefined);
    const isActive = (text: string) => async () =>
      (
        await sql(postgres.url, "SELECT FROM pg_stat_activity WHERE datname = current_database() AND query LIKE $1", [
          `SELECT ${text}%`,
        ])
      ).length > 0;
    await eventually(isActive("pg_advisory_lock"), 30_000, "the lock");
    const node = await start(postgres.url);
    await eventually(isActive("WHERE pg_try_advisory_lock"), 60_000, "the migration");
    return node;
  }

  it("waits if PostgreSQL restarts during its start, and then serves", async () => {
    const postgres = await servers.startPostgres();
    const node = await startUntilMigration(postgres);
    try {
      await postgres.crash();
      await postgres.restart();
      await eventually(() => /Stop with Ctrl-C|Rotunda cannot/.test(node.output()), 90_000, "the start");
      expect(node.output().match(/The database is not available \(.+\)\. Waiting/g)).toHaveLength(1);
      expect((await fetch(new URL("/readyz", node.url))).status).toBe(200);
    } finally {
      node.signal("SIGTERM");
    }
    expect(await node.exited).toBe(0);
  }, 180_000);

  it("ends with one sentence if its connections keep breaking", async () => {
    const hangsUp = createServer((socket) => socket.on("error", () => undefined).once("data", () => socket.end()));
    await once(hangsUp.listen(0, "127.0.0.1"), "listening");
    const node = await start(urlAt((hangsUp.address() as AddressInfo).port));
    expect(await node.exited).toBe(1);
    hangsUp.close();
    expect(node.output().trimEnd().split("\n")).toEqual([
      expect.stringMatching(/^The database is not available .* up to 10 seconds/),
      expect.stringMatching(/^Rotunda cannot reach the database of DATABASE_URL: Connection terminated/),
    ]);
  }, 90_000);
});

it("a server works on a host that refuses the functions of the WAL, as Amazon Aurora does", async () => {
  const postgres = await servers.startPostgres();
  await sql(
    postgres.url,
    `CREATE SEQUENCE attempts;
     ALTER FUNCTION pg_catalog.pg_current_wal_lsn() RENAME TO replaced;
     CREATE FUNCTION pg_catalog.pg_current_wal_lsn() RETURNS pg_lsn LANGUAGE plpgsql AS $$ BEGIN
       PERFORM nextval('attempts');
       RAISE object_not_in_prerequisite_state USING MESSAGE = 'wal_level must be set to ''logical''';
     END $$`,
  );
  const node = await servers.startNode(postgres.url);
  const conference = await buildConference(node);
  const roundTable = await openRoundTable(conference);
  const { ballotId } = await openSecretBallot(roundTable);
  await castSecretVotes(roundTable, ballotId, ["FOR", "AGAINST", "FOR"]);
  const closed = await roundTable.chair.mutate("closeBallot", { ballotId }, "ballot { decision { paperCount } }");
  expect(closed.ballot.decision.paperCount).toBe(3);
  expect((await verifiedTrail(node, conference.id)).findings).toEqual([]);
  // Clients still reload after a dump was loaded into another database.
  const events = await followRoundTable(roundTable.chair, roundTable.id);
  await roundTable.chair.execute("PostComment", { recommendationId: roundTable.recommendationId, body: "A remark" });
  await events.until(1);
  await node.sql("UPDATE live_incarnation SET identity = '1:00000001:1'");
  expect(await events.ended).toMatchObject([{ extensions: { code: "EPOCH_CHANGED" } }]);
  // The event log and the audit trail have each asked once.
  expect(await node.sql("SELECT last_value::int AS count FROM attempts")).toEqual([{ count: 2 }]);
});

/** Returns the path of a program. Returns null and logs a warning if there is none. */
function locate(name: string): string | null {
  const folders = [...(process.env["PATH"] ?? "").split(delimiter), "/usr/sbin"];
  return folders.map((folder) => join(folder, name)).find((path) => existsSync(path)) ?? missing(name);
}

function hasBackupPrograms(): boolean {
  try {
    return findPrograms(18).length > 0;
  } catch {
    return missing("pg_dump of PostgreSQL 18") ?? false;
  }
}

function missing(what: string): null {
  if (process.env["REQUIRE_SERVICES"] === "1") throw new Error(`There is no ${what}.`);
  console.warn(`SKIPPED: there is no ${what}. REQUIRE_SERVICES=1 makes this a failure.`);
  return null;
}
