import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { GraphQLInt } from "graphql";
import { DataSource, EntityNotFoundError } from "typeorm";
import { createLog } from "../../src/platform/monitoring/log.js";
import { createTestDatabase } from "../support/database.mjs";

const SECRET = "AGAINST";

function lineOf(error: unknown): string {
  const lines: string[] = [];
  createLog("error", { write: (line) => void lines.push(line) }).error({ err: error }, "failed");
  return lines.join();
}

let database: Awaited<ReturnType<typeof createTestDatabase>>;
let source: DataSource;
beforeAll(async () => {
  database = await createTestDatabase();
  source = await new DataSource({ type: "postgres", url: database.url }).initialize();
  await source.query("CREATE TABLE choices (choice text CONSTRAINT only_for CHECK (choice = 'FOR'))");
});
afterAll(async () => {
  await source.destroy();
  await database.drop();
});

describe.each<[string, () => unknown, string]>([
  ["a violated constraint", () => source.query("INSERT INTO choices VALUES ($1)", [SECRET]), '"constraint":"only_for"'],
  ["a value that PostgreSQL rejects", () => source.query("SELECT $1::uuid", [`\n  at ${SECRET}`]), "SELECT $1::uuid"],
  ["a row that is missing", () => new EntityNotFoundError("Vote", { choice: SECRET }), "Vote"],
  [
    "a lost connection, to which the pool attaches its client",
    () => Object.assign(new Error("lost"), { code: "57P01", client: { secretKey: SECRET } }),
    '"code":"57P01"',
  ],
  ["broken JSON", () => JSON.parse(`{"a":${SECRET}}`), "is not valid JSON"],
  ["an argument that Node rejects", () => Buffer.alloc(SECRET as never), "ERR_INVALID_ARG_TYPE"],
  ["an invalid URL", () => new URL(`redis://:${SECRET}@`), "Invalid URL"],
  ["a result of the wrong type", () => GraphQLInt.serialize(SECRET), "Int cannot represent"],
  ["an object that is no error", () => ({ code: "ODD", choice: SECRET }), '"code":"ODD"'],
])("the log line about %s", (_title, fail, expected) => {
  it("says what failed but has no values, also if the error is inside of others", async () => {
    const error = await (async () => fail())().catch((thrown: unknown) => thrown);
    const nested = new AggregateError([new Error("first"), new Error("second", { cause: error })], "both");
    for (const line of [error, nested, new Error("outer", { cause: nested })].map(lineOf)) {
      expect(line).toContain(expected);
      expect(line).not.toContain(SECRET);
    }
  });
});

it("logs the stack of an error, even if its causes form a circle", () => {
  const error = new Error("circle");
  error.cause = error;
  expect(JSON.parse(lineOf(error)).err.stack).toMatch(/^Error: circle\n +at .*log-errors\.test\.ts/);
});
