import { afterAll, beforeAll } from "@jest/globals";
import { randomBytes } from "node:crypto";
import { escapeIdentifier } from "pg";
import { runCommand } from "./command.js";
import { createTestDatabase } from "./database.mjs";
import { query } from "./embedded-servers.js";

/** A migrated database for the tests of one file, and a role without rights whose name needs quotes in SQL and in a shell. */
export function useRestrictedRole() {
  const name = `App "${randomBytes(4).toString("hex")}"; --`;
  const quoted = escapeIdentifier(name);
  let database: Awaited<ReturnType<typeof createTestDatabase>>;
  const asOwner = (sql: string) => query<any>(database.url, sql);
  beforeAll(async () => {
    database = await createTestDatabase();
    await asOwner(`CREATE ROLE ${quoted} LOGIN PASSWORD 'test';
      GRANT USAGE ON SCHEMA test_clock TO ${quoted}; GRANT SELECT ON test_clock.state TO ${quoted}`);
  });
  afterAll(async () => {
    await asOwner(`DROP OWNED BY ${quoted}; DROP ROLE ${quoted}`);
    await database.drop();
  });
  return {
    name,
    quoted,
    asOwner,
    ownerName: (): string => new URL(database.url).username,
    url: (): string =>
      Object.assign(new URL(database.url), { username: encodeURIComponent(name), password: "test" }).href,
    grant: (role = name, databaseUrl = database.url) =>
      runCommand({ databaseUrl, keyDir: "/nowhere" }, "admin", ["grant", role]),
  };
}
