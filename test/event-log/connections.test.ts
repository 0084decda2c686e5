import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { DataSource, type EntityManager } from "typeorm";
import { poolOptions } from "../../src/platform/database/pool-options.js";
import { inOneRoundTrip, queryPrepared } from "../../src/platform/database/prepared-statements.js";
import { createTestDatabase, type TestDatabase } from "../support/database.mjs";
import { eventually } from "../support/eventually.js";

let database: TestDatabase;
/** Each has one connection. */
let source: DataSource, other: DataSource;
beforeAll(async () => {
  database = await createTestDatabase();
  const open = () => new DataSource({ type: "postgres", url: database.url, extra: poolOptions(1) }).initialize();
  [source, other] = [await open(), await open()];
  await source.query("CREATE TABLE note (body text)");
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
