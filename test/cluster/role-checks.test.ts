// Covers: server/database-role/ cli/doctor/role.ts cli/grant.ts
import { afterEach, beforeAll, expect, it } from "@jest/globals";
import { randomBytes } from "node:crypto";
import { withConnection } from "../../src/cli/command.js";
import { checkRole } from "../../src/cli/doctor/role.js";
import { backupObstacle } from "../../src/server/database-role/check-role.js";
import { runCommand } from "../support/command.js";
import { emptyDatabase } from "../support/database.mjs";
import { query } from "../support/embedded-servers.js";
import { useRestrictedRole } from "../support/restricted-role.js";

const role = useRestrictedRole();
const APP = role.quoted;
// Roles belong to the whole server, which other tests share.
const [HIGH, MIDDLE] = ["high", "middle"].map((name) => `${name}_${randomBytes(4).toString("hex")}`);
const check = (url = role.url()) => withConnection(url, checkRole);
const obstacle = () => withConnection(role.url(), (client) => backupObstacle(client));
const only = (level: string, message: RegExp | string) => [
  { level, subject: "role", message: expect.stringMatching(message) },
];

let undo = "";
const change = (sql: string, reverse: string) => ((undo = reverse), role.asOwner(sql));
beforeAll(async () => expect(await role.grant()).toMatchObject({ code: 0 }));
afterEach(async () => {
  await role.asOwner(undo);
  undo = "";
});

it.each([
  ["SELECT", "used_key", false],
  ["INSERT", "trail_head", true],
  ["DELETE", "live_event", true],
  ["SELECT", "migration", false],
])("names a missing %s on %s, and the command", async (right, table, isUsable) => {
  await change(`REVOKE ${right} ON ${table} FROM ${APP}`, `GRANT ${right} ON ${table} TO ${APP}`);
  const message = `lacks ${right} on ${table}\\. Run .*grant '${role.name}'\` with the owner's`;
  expect(await check()).toEqual({ isUsable, findings: only("error", message) });
});

it("does not take a schema that the role may not use for an empty database", async () => {
  await change(`REVOKE USAGE ON SCHEMA public FROM PUBLIC, ${APP}`, "GRANT USAGE ON SCHEMA public TO PUBLIC");
  const message = /^The tables are in the schema public, but the role .* lacks USAGE/;
  expect(await check()).toEqual({ isUsable: false, findings: only("error", message) });
  const backup = await runCommand({ databaseUrl: role.url(), keyDir: "/nowhere" }, "backup", ["-"]);
  expect(backup.err.split("\n").at(-2)).toMatch(message);
  await role.grant();
  expect((await check()).findings).toEqual(only("ok", /has the rights that a server needs/));
});

it.each([
  [
    "all rights",
    `GRANT ALL ON trail_head TO ${APP}`,
    `REVOKE UPDATE, DELETE, TRUNCATE, TRIGGER ON trail_head FROM ${APP}`,
    /has UPDATE, DELETE, TRUNCATE, TRIGGER on trail_head\./,
  ],
  [
    "a column",
    `GRANT UPDATE (kind) ON trail_entry TO ${APP}`,
    `REVOKE UPDATE ON trail_entry FROM ${APP}`,
    /has UPDATE on trail_entry\./,
  ],
  [
    "another role",
    `GRANT pg_write_all_data TO ${APP}`,
    `REVOKE pg_write_all_data FROM ${APP}`,
    /UPDATE, DELETE on trail_entry, trail_head/,
  ],
  [
    "a superuser, without INHERIT and through another role",
    `CREATE ROLE ${HIGH} SUPERUSER; CREATE ROLE ${MIDDLE} NOINHERIT IN ROLE ${HIGH} ROLE ${APP}`,
    `DROP ROLE ${MIDDLE}, ${HIGH}`,
    /It is a member of high_\w+, which is a superuser\.$/,
  ],
  [
    "rights that it does not inherit",
    `CREATE ROLE ${MIDDLE} NOINHERIT IN ROLE pg_write_all_data ROLE ${APP}`,
    `DROP ROLE ${MIDDLE}`,
    /UPDATE, DELETE on trail_entry, trail_head/,
  ],
  [
    "programs of the server",
    `GRANT pg_execute_server_program TO ${APP}`,
    `REVOKE pg_execute_server_program FROM ${APP}`,
    /It is a member of pg_execute_server_program, which can use files or programs/,
  ],
  ["REPLICATION", `ALTER ROLE ${APP} REPLICATION`, `ALTER ROLE ${APP} NOREPLICATION`, /It has REPLICATION\./],
  [
    "a setting",
    `GRANT SET ON PARAMETER session_replication_role TO ${APP}`,
    `REVOKE SET ON PARAMETER session_replication_role FROM ${APP}`,
    /It can switch off triggers/,
  ],
  ["a trigger", `GRANT TRIGGER ON vote TO ${APP}`, `REVOKE TRIGGER ON vote FROM ${APP}`, /It has TRIGGER on vote\./],
  [
    "CREATE",
    "GRANT CREATE ON SCHEMA public TO PUBLIC",
    "REVOKE CREATE ON SCHEMA public FROM PUBLIC",
    /It has CREATE on the schema\./,
  ],
  [
    "the schema",
    `ALTER SCHEMA public OWNER TO ${APP}`,
    "ALTER SCHEMA public OWNER TO pg_database_owner",
    /It owns the database or its schema/,
  ],
])("warns about a role that can do too much through %s", async (_title, sql, reverse, message) => {
  await change(sql, reverse);
  expect(await check()).toEqual({ isUsable: true, findings: only("warning", message) });
});

it.each([
  [
    "a sequence",
    `REVOKE SELECT ON migration_id_seq FROM ${APP}`,
    `GRANT SELECT ON migration_id_seq TO ${APP}`,
    /cannot read migration_id_seq\. With the owner's/,
  ],
  [
    "the operator's own table",
    "CREATE TABLE notes ()",
    "DROP TABLE notes",
    /cannot read notes\. This version of Rotunda does not use notes/,
  ],
  [
    "another schema",
    "CREATE SCHEMA x; CREATE TABLE x.y (); GRANT SELECT ON x.y TO PUBLIC",
    "DROP SCHEMA x CASCADE",
    /cannot read x\.y\./,
  ],
  [
    "hidden rows",
    "CREATE TABLE z (); GRANT SELECT ON z TO PUBLIC; ALTER TABLE z ENABLE ROW LEVEL SECURITY",
    "DROP TABLE z",
    /cannot read z\./,
  ],
  ["a large object", "SELECT lo_create(7)", "SELECT lo_unlink(7)", /cannot read large objects\./],
])("lets a server start, but finds that a backup would fail at %s", async (_title, sql, reverse, message) => {
  expect(await obstacle()).toBeNull();
  await change(sql, reverse);
  expect(await obstacle()).toMatch(message);
  expect(await check()).toMatchObject({ isUsable: true, findings: [{ level: "ok" }] });
});

it("does not say in the grant that a member of a superuser cannot change the audit trail", async () => {
  await change(`CREATE ROLE ${HIGH} SUPERUSER ROLE ${APP}`, `DROP ROLE ${HIGH}`);
  const { out } = await role.grant();
  expect(out).toContain("which is a superuser");
  expect(out).not.toContain("cannot change the audit trail");
});

it("leads out of mistakes with owners, and not in a circle", async () => {
  const database = await emptyDatabase();
  const { pathname } = new URL(database.url);
  const url = Object.assign(new URL(role.url()), { pathname }).href;
  const admin = (sql: string) => query(database.url, sql);
  try {
    await admin("GRANT CREATE ON SCHEMA public TO PUBLIC");
    expect((await check(url)).findings).toEqual(only("warning", /would own the tables, so it is not restricted/));
    await admin(`CREATE TABLE migration (); CREATE TABLE vote (); ALTER TABLE migration OWNER TO ${APP}`);
    const mixed = /Another role than .* owns vote\. .*ALTER TABLE/;
    expect((await check(url)).findings).toEqual(only("error", mixed));
    expect((await role.grant("pg_monitor", url)).err).toMatch(mixed);
    await admin("DROP TABLE vote");
    expect((await check(url)).findings).toEqual(
      only("warning", /owns the tables, so it is not restricted.*REASSIGN OWNED/),
    );
    await admin(`DROP TABLE migration; ALTER DATABASE ${pathname.slice(1)} OWNER TO ${APP};
      ALTER SCHEMA public OWNER TO CURRENT_USER; REVOKE CREATE ON SCHEMA public FROM PUBLIC`);
    const create = /owns the database, but lacks CREATE on the schema/;
    expect((await check(url)).findings).toEqual(only("error", create));
    expect((await role.grant("pg_monitor", url)).err).toMatch(create);
  } finally {
    await database.drop();
  }
});
