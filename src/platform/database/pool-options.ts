import type { ClientBase, PoolConfig } from "pg";
import { StandbyRefused } from "./errors.js";
import { CONNECTION_NAME } from "./other-releases.js";
import { KEEP_PLANS, PlanKeepingClient } from "./plan-keeping-client.js";
import { SteadyClient } from "./steady-client.js";

/** After these times, in milliseconds, PostgreSQL cancels statements, waits for locks and idle transactions. */
export const TIMEOUTS = { statement_timeout: 3_000, lock_timeout: 2_000, idle_in_transaction_session_timeout: 10_000 };

/** Throws if a new connection must not be used. */
export type ConnectionCheck = (client: ClientBase) => Promise<void>;

/** Returns the options of the server's connection pool. */
export function poolOptions(size: number, check?: ConnectionCheck): PoolConfig {
  return {
    max: size,
    query_timeout: 5_000,
    // A new connection must plan every statement again, so those of one vote stay for the next.
    idleTimeoutMillis: 5 * 60_000,
    // Finds idle connections whose server has vanished, and keeps them known to firewalls.
    keepAlive: true,
    keepAliveInitialDelayMillis: 5_000,
    // With KEEP_PLANS, a scan without an index looks so costly that PostgreSQL would compile it (JIT).
    ...sessionsWith({ ...TIMEOUTS, ...KEEP_PLANS, jit: "off" }, check),
    Client: PlanKeepingClient,
  };
}

/**
 * Returns the options of a pool that gives each new connection these settings. A statement sets them, because PgBouncer
 * rejects or drops the startup parameter `options`, and `options` in the URL would replace it. The same holds for the name.
 *
 * The pool refuses a standby. Its data can be behind, so confirmed votes, sessions and entries of the audit trail would seem
 * to be gone. One check is enough, because a primary becomes a standby only through a restart.
 */
export function sessionsWith(settings: Readonly<Record<string, number | string>>, check?: ConnectionCheck): PoolConfig {
  const calls = Object.entries({ ...settings, application_name: CONNECTION_NAME }).map(
    ([name, value]) => `set_config('${name}', '${value}', false)`,
  );
  const onConnect = async (client: ClientBase): Promise<void> => {
    const sql = `SELECT pg_is_in_recovery() AS "isStandby", ${calls.join(", ")}`;
    if ((await client.query<{ isStandby: boolean }>(sql)).rows[0]!.isStandby) throw new StandbyRefused();
    await check?.(client);
  };
  // eslint-disable-next-line @typescript-eslint/no-misused-promises -- The pool waits for `onConnect`, although its type does not say so.
  return { connectionTimeoutMillis: 2_000, Client: SteadyClient, onConnect };
}
