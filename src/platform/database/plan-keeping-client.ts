import type pg from "pg";
import { inOneRoundTrip } from "./prepared-statements.js";
import { SteadyClient } from "./steady-client.js";

/**
 * By default, PostgreSQL plans a prepared statement again for each of its first five executions on a connection, which takes
 * longer than recording a small batch of votes. The one plan must use indexes even if the tables are still empty, because the
 * connection keeps it.
 */
export const KEEP_PLANS = { plan_cache_mode: "force_generic_plan", enable_seqscan: "off" };

const settings = Object.entries(KEEP_PLANS);
const PLAN_AS_USUAL = settings.map(([name]) => `RESET ${name}`).join("; ");
const KEEP_PLANS_AGAIN = settings.map(([name, value]) => `SET ${name} = ${value}`).join("; ");
const HAS_NO_PLAN = /^(START|BEGIN|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET)\b/;
/** Without a bound, a server that freezes in the middle of a long pipeline would hold the connection for minutes. */
const MAX_TIMEOUT_FACTOR = 6;

/** Returns nothing if it gets a callback. Only the pool passes one, for a statement that is alone on its connection. */
type Send = (statement: pg.QueryConfig, ...rest: unknown[]) => Promise<unknown> | undefined;

/**
 * A pipelined connection whose session has `KEEP_PLANS`, but only for prepared statements. Any other needs a plan for its
 * values: with a generic one, a page after a cursor would read all rows before it. So it travels between two statements that
 * switch the settings, in the same round trip. If it fails in a transaction, the rollback restores them.
 */
export class PlanKeepingClient extends SteadyClient {
  /** How many statements of callers have no result yet. */
  private running = 0;

  constructor(config: pg.ClientConfig = {}) {
    super({ ...config, pipeline: true });
    const query = this.query.bind(this) as Send;
    this.query = ((statement: string | pg.QueryConfig, ...rest: unknown[]) => {
      const own: pg.QueryConfig = typeof statement === "string" ? { text: statement } : statement;
      // The time limit of `pg` runs from the sending, so a statement also gets the time of those before it.
      const factor = Math.min(this.running + 1, MAX_TIMEOUT_FACTOR);
      const limit = factor > 1 && { query_timeout: (config.query_timeout ?? 0) * factor };
      const send: Send = (request, ...more) => query(limit ? { ...request, ...limit } : request, ...more);
      const result = own.name || HAS_NO_PLAN.test(own.text) ? send(own, ...rest) : planAsUsual(send, own, rest);
      if (!result) return undefined;
      this.running += 1;
      return result.finally(() => (this.running -= 1));
    }) as never;
  }
}

function planAsUsual(send: Send, statement: pg.QueryConfig, rest: readonly unknown[]): Promise<unknown> | undefined {
  // If the reset fails in a transaction, the statement fails too. Elsewhere, the statement only gets a generic plan.
  send({ text: PLAN_AS_USUAL })!.catch(() => undefined);
  const result = send(statement, ...rest);
  const restored = send({ text: KEEP_PLANS_AGAIN })!;
  if (!result) return void restored.catch(() => undefined);
  // The caller must learn if restoring fails, because its COMMIT would then roll back without an error. And if it went on earlier
  // and blocked the event loop, that statement would time out and end the connection.
  return inOneRoundTrip([result, restored]).then(([rows]) => rows);
}
