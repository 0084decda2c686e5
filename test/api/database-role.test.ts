import { afterAll, beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import { randomBytes } from "node:crypto";
import { withConnection } from "../../src/cli/command.js";
import { checkRole } from "../../src/cli/doctor/role.js";
import { backupObstacle } from "../../src/server/database-role/check-role.js";
import { SEQUENCES, tablesOfRotunda } from "../../src/server/database-role/rights.js";
import { runCommand } from "../support/command.js";
import { createTestDatabase } from "../support/database.mjs";
import { query } from "../support/embedded-servers.js";

const suffix = randomBytes(4).toString("hex");
/** A name that is no SQL identifier without quotes. */
const ROLE = `App "${suffix}"; --`;
const QUOTED = `"App ""${suffix}""; --"`;

let database: Awaited<ReturnType<typeof createTestDatabase>>;
let restricted: string;

const asOwner = (sql: string) => query<any>(database.url, sql);
const grant = (role = ROLE, databaseUrl = database.url) =>
  runCommand({ databaseUrl, keyDir: "/nowhere" }, "admin", ["grant", role]);
const check = () => withConnection(restricted, checkRole);
const obstacle = () => withConnection(restricted, (client) => backupObstacle(client));

beforeAll(async () => {
  database = await createTestDatabase();
  await asOwner(`CREATE ROLE ${QUOTED} LOGIN PASSWORD 'test'`);
  await asOwner(`GRANT USAGE ON SCHEMA test_clock TO ${QUOTED}; GRANT SELECT ON test_clock.state TO ${QUOTED}`);
  restricted = Object.assign(new URL(database.url), { username: encodeURIComponent(ROLE), password: "test" }).href;
});
afterAll(async () => {
  await asOwner(`DROP OWNED BY ${QUOTED}; DROP ROLE ${QUOTED}`);
  await database.drop();
});

it("knows every table and sequence that the migrations create", async () => {
  const rows = await asOwner(
    "SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind NOT IN ('i', 'c')",
  );
  expect([...(await tablesOfRotunda()), ...SEQUENCES].sort()).toEqual(rows.map(({ relname }) => relname).sort());
});

describe("rotunda admin grant", () => {
  it("refuses a missing role, the owner's, and a connection that is not the owner's", async () => {
    const results = await Promise.all([
      grant("nobody_here"),
      grant(new URL(database.url).username),
      grant(ROLE, restricted),
    ]);
    expect(results).toEqual(
      [/^There is no role nobody_here/, /cannot be restricted/, /only the owner of the tables/].map((err) => ({
        code: 1,
        out: "",
        err: expect.stringMatching(err),
      })),
    );
    expect((await check()).findings[0]!.message).toMatch(
      /lacks SELECT, INSERT, UPDATE, DELETE on access_code, .* and \d+ more/,
    );
  });

  it("replaces too many rights, so that the role can neither change the audit trail nor disable its protection", async () => {
    await asOwner(`GRANT ALL ON ALL TABLES IN SCHEMA public TO ${QUOTED}`);
    expect((await check()).findings).toMatchObject([
      {
        level: "warning",
        message: expect.stringContaining("UPDATE, DELETE, TRUNCATE, TRIGGER on trail_entry, trail_head"),
      },
    ]);
    for (const result of await Promise.all([grant(), grant()]))
      expect(result).toEqual({
        code: 0,
        err: "",
        out: expect.stringContaining("It cannot change the audit trail.\nIt can make backups."),
      });
    expect(await check()).toMatchObject({ isUsable: true, findings: [{ level: "ok" }] });
    await query(restricted, "SELECT FROM trail_entry; DELETE FROM comment");
    for (const statement of [
      "UPDATE trail_entry SET kind = 'X'",
      "DELETE FROM trail_entry",
      "TRUNCATE trail_entry CASCADE",
      "UPDATE trail_head SET signed = 'X'",
      "DELETE FROM trail_head",
      "DELETE FROM migration",
      "INSERT INTO deleted_conference DEFAULT VALUES",
      "DROP TRIGGER trail_entry_append_only ON trail_entry",
      "ALTER TABLE trail_entry DISABLE TRIGGER ALL",
      "SET session_replication_role = replica",
    ])
      await expect(query(restricted, statement)).rejects.toThrow(/permission denied|must be owner/);
  });
});

describe("the check of a restricted role", () => {
  beforeAll(() => grant());
  let undo = "";
  const change = (sql: string, reverse: string) => ((undo = reverse), asOwner(sql));
  beforeEach(() => asOwner(undo));
  afterAll(() => asOwner(undo));

  it.each([
    ["SELECT", "used_key", false],
    ["INSERT", "trail_head", true],
    ["DELETE", "live_event", true],
    ["SELECT", "migration", false],
  ])("names a missing %s on %s, and the command", async (right, table, isUsable) => {
    await change(`REVOKE ${right} ON ${table} FROM ${QUOTED}`, `GRANT ${right} ON ${table} TO ${QUOTED}`);
    const message = expect.stringMatching(`lacks ${right} on ${table}\\. Run .*grant '${ROLE}'\` with the owner's`);
    expect(await check()).toEqual({ isUsable, findings: [{ level: "error", subject: "role", message }] });
  });

  it("warns about rights that come from another role", async () => {
    await change(`GRANT pg_write_all_data TO ${QUOTED}`, `REVOKE pg_write_all_data FROM ${QUOTED}`);
    const warning = /more rights than a server needs.* UPDATE, DELETE on trail_entry, trail_head/;
    expect((await check()).findings).toMatchObject([{ level: "warning", message: expect.stringMatching(warning) }]);
    expect((await grant()).out).toMatch(warning);
  });

  it("warns if the role owns the schema, whose tables it could drop", async () => {
    await change(`ALTER SCHEMA public OWNER TO ${QUOTED}`, `ALTER SCHEMA public OWNER TO pg_database_owner`);
    expect((await check()).findings[0]!.message).toContain("It owns the database or its schema.");
  });

  it.each([
    [
      "a sequence",
      `REVOKE SELECT ON migration_id_seq FROM ${QUOTED}`,
      `GRANT SELECT ON migration_id_seq TO ${QUOTED}`,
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
  ])("lets a server start, but finds that a backup would fail at %s", async (_title, sql, reverse, message) => {
    expect(await obstacle()).toBeNull();
    await change(sql, reverse);
    expect(await obstacle()).toMatch(message);
    expect(await check()).toMatchObject({ isUsable: true, findings: [{ level: "ok" }] });
  });
});
