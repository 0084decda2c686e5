import { afterAll, afterEach, beforeAll, expect, it, jest } from "@jest/globals";
import pg from "pg";
import { DataSource, type EntityManager } from "typeorm";
import { Database } from "../../src/platform/database/database.js";
import { poolOptions } from "../../src/platform/database/pool-options.js";
import { inOneRoundTrip, queryPrepared } from "../../src/platform/database/prepared-statements.js";
import { createTestDatabase, type TestDatabase } from "../support/database.mjs";
import { eventually } from "../support/eventually.js";

let database: TestDatabase;
/** Each has one connection. */
let source: DataSource, other: DataSource;
/** Sees each statement on its way to PostgreSQL, and may replace it. */
let intercept: ((statement: any) => object) | undefined;
beforeAll(async () => {
  const query = pg.Client.prototype.query as (...args: unknown[]) => never;
  jest.spyOn(pg.Client.prototype, "query").mockImplementation(function (this: pg.Client, statement, ...rest) {
    return query.call(this, intercept?.(statement) ?? statement, ...rest);
  });
  database = await createTestDatabase();
  const open = () => new DataSource({ type: "postgres", url: database.url, extra: poolOptions(1) }).initialize();
  [source, other] = [await open(), await open()];
  await source.query("CREATE TABLE note (body text)");
});
afterEach(async () => {
  intercept = undefined;
  await other.query("DELETE FROM note");
});
afterAll(async () => {
  await Promise.all([source.destroy(), other.destroy()]);
  await database.drop();
});

const SETTINGS = "SELECT current_setting('plan_cache_mode') || ' ' || current_setting('enable_seqscan') AS used";
const prepared = (tx: EntityManager, sql: string) => queryPrepared<any>(tx, sql.slice(0, 60), sql, []);

it("keeps plans only for prepared statements, also after others have failed", async () => {
  const check = async (tx: EntityManager): Promise<void> => {
    expect(await prepared(tx, SETTINGS)).toEqual([{ used: "force_generic_plan off" }]);
    expect(await tx.query(SETTINGS)).toEqual([{ used: "auto on" }]);
    expect(await prepared(tx, SETTINGS)).toEqual([{ used: "force_generic_plan off" }]);
  };
  const fail = (tx: EntityManager) => tx.query("SELECT 1 / 0");
  await expect(fail(source.manager)).rejects.toThrow("division by zero");
  await check(source.manager);
  await expect(source.transaction(fail)).rejects.toThrow("division by zero");
  await source.transaction(async (tx) => {
    await check(tx);
    await expect(tx.transaction(fail)).rejects.toThrow("division by zero"); // in a savepoint
    await check(tx);
  });
  await check(source.manager);
});

it("confirms no write whose transaction has failed while it restored the plans", async () => {
  const writing = source.transaction((tx) => {
    intercept = (statement) => (statement.text.startsWith("SET") ? { text: "SELECT 1 / 0" } : statement);
    return tx.query("INSERT INTO note VALUES ('lost')");
  });
  await expect(writing).rejects.toThrow("division by zero");
});

it("sends the reads of a snapshot together, with growing but bounded time limits, and ends it after the last", async () => {
  const snapshot = new Database(source, 4).snapshot();
  const count = () => snapshot.read((tx) => prepared(tx, "SELECT count(*)::int FROM note"));
  await count();
  await other.query("INSERT INTO note VALUES ('after the first read')");
  const limits: unknown[] = [];
  intercept = (statement) => (limits.push(statement.query_timeout ?? statement.text), statement);
  const counts = Promise.all(Array.from({ length: 7 }, count));
  await snapshot.release();
  expect((await counts).flat()).toEqual(Array(7).fill({ count: 0 }));
  const seconds = [10, 15, 20, 25, 30, 30];
  expect(limits).toEqual(["SELECT count(*)::int FROM note", ...seconds.map((limit) => limit * 1_000), "ROLLBACK"]);
});

it("has no statement on its way when the caller goes on", async () => {
  const runner = source.createQueryRunner();
  const client = await runner.connect();
  const states = new Set<boolean>();
  for (let round = 0; round < 200; round += 1)
    states.add(await client.query("SELECT 1").then(() => client.readyForQuery));
  await runner.release();
  expect(states).toEqual(new Set([true]));
});

it("shows a read what was committed while the lock before it waited in the same round trip", async () => {
  let reading!: Promise<unknown[]>;
  await other.transaction(async (tx) => {
    await tx.query("SELECT pg_advisory_xact_lock(1)");
    reading = source.transaction((own) =>
      inOneRoundTrip([
        prepared(own, "SELECT FROM pg_advisory_xact_lock(1)"),
        prepared(own, "DELETE FROM note RETURNING body"),
      ]),
    );
    const waiting = `SELECT FROM pg_locks
      WHERE NOT granted AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`;
    await eventually(async () => (await tx.query(waiting)).length > 0);
    await tx.query("INSERT INTO note VALUES ('meanwhile')");
  });
  expect((await reading)[1]).toEqual([{ body: "meanwhile" }]);
});

it("reports the first error of a round trip, and rolls back what its other steps write afterwards", async () => {
  const failing = (tx: EntityManager) => inOneRoundTrip([prepared(tx, "SELECT 1 / 0"), prepared(tx, "SELECT 2")]);
  await expect(source.transaction(failing)).rejects.toThrow("division by zero");
  expect(await prepared(source.manager, "SELECT 2")).toHaveLength(1);

  let writing!: Promise<unknown>;
  const refusing = (tx: EntityManager) => {
    writing = prepared(tx, "SELECT 2").then(() => prepared(tx, "INSERT INTO note VALUES ('late')"));
    return inOneRoundTrip([Promise.reject(new Error("refused")), writing]);
  };
  await expect(source.transaction(refusing)).rejects.toThrow("refused");
  await writing;
  expect(await source.query("SELECT FROM note")).toEqual([]);
});
