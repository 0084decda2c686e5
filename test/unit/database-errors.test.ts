import { describe, expect, it } from "@jest/globals";
import pg from "pg";
import { isTemporary } from "../../src/platform/database/errors.js";
import { createTestDatabase } from "../support/database.mjs";

describe("isTemporary", () => {
  it("recognises the timeout error of pg", async () => {
    const database = await createTestDatabase();
    const client = new pg.Client({ connectionString: database.url, query_timeout: 50 });
    await client.connect();
    const error = await client.query("SELECT pg_sleep(0.3)").catch((reason: unknown) => reason);
    await client.end();
    await database.drop();
    expect([String(error), isTemporary(error)]).toEqual(["Error: Query read timeout", true]);
  });

  it("is false for an unknown error", () => {
    expect(isTemporary(new Error("something else"))).toBe(false);
  });
});
