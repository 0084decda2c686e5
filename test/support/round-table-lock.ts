import pg from "pg";
import { eventually } from "./eventually.js";
import type { TestServer } from "./server.js";

/** Waits until `count` statements, by default one, are waiting for the lock. Returns the process ids of their connections. */
export type Waits = (count?: number) => Promise<number[]>;

/**
 * Locks a round table like the server does, for as long as `work` runs. `work` receives a function that waits until
 * `count` mutations, by default one, are waiting for the lock. They continue in the order in which they arrived. The
 * server stops waiting for a lock after two seconds, so do only what is necessary in `work`.
 */
export function withRoundTableLocked(
  server: TestServer,
  roundTableId: string,
  work: (mutationWaits: Waits) => Promise<void>,
): Promise<void> {
  return withLock(server, "SELECT pg_advisory_xact_lock(hashtextextended($1, 0))", [roundTableId], work);
}

/** Runs the statement `lock` and keeps its locks for as long as `work` runs; see `withRoundTableLocked`. */
export async function withLock(
  server: TestServer,
  lock: string,
  values: readonly unknown[],
  work: (statementWaits: Waits) => Promise<void>,
): Promise<void> {
  const connection = new pg.Client({ connectionString: server.databaseUrl });
  await connection.connect();
  try {
    const { rows } = await connection.query<{ pid: number }>("SELECT pg_backend_pid() AS pid");
    await connection.query("BEGIN");
    await connection.query(lock, [...values]);
    await work(async (count = 1) => {
      const blocked = "SELECT pid FROM pg_stat_activity WHERE $1 = ANY (pg_blocking_pids(pid))";
      let waiting: { pid: number }[] = [];
      const areWaiting = async (): Promise<boolean> =>
        (waiting = await server.sql(blocked, [rows[0]!.pid])).length >= count;
      await eventually(areWaiting, 10_000, `${count} waiting for the lock`);
      return waiting.map(({ pid }) => pid);
    });
  } finally {
    await connection.end(); // releases the lock
  }
}

/** Sends requests so that they wait for the round table together, and get it in this order. Returns their results. */
export async function inTurnAtRoundTable(
  server: TestServer,
  roundTableId: string,
  requests: readonly (() => Promise<any>)[],
): Promise<any[]> {
  const sent: Promise<any>[] = [];
  await withRoundTableLocked(server, roundTableId, async (waits) => {
    for (const send of requests) await waits(sent.push(send()));
  });
  return Promise.all(sent);
}
