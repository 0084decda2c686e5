import type pg from "pg";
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

/**
 * A pipelined connection whose session has `KEEP_PLANS`, but only for prepared statements. Any other needs a plan for its
 * values: with a generic one, a page after a cursor would read all rows before it. So it travels between two statements that
 * switch the settings, in the same round trip. If it fails in a transaction, the rollback restores them.
 */
export class PlanKeepingClient extends SteadyClient {
  constructor(config?: pg.ClientConfig) {
    super({ ...config, pipeline: true });
    const query = this.query.bind(this) as (statement: string | pg.QueryConfig, ...rest: unknown[]) => Promise<unknown>;
    // Whatever makes these fail also fails the statement between them, or the next one.
    const send = (sql: string): Promise<unknown> => query(sql).catch(() => undefined);
    this.query = ((statement: string | pg.QueryConfig, ...rest: unknown[]) => {
      const { name, text } = typeof statement === "string" ? { name: undefined, text: statement } : statement;
      if (name || HAS_NO_PLAN.test(text)) return query(statement, ...rest);
      void send(PLAN_AS_USUAL);
      // With a callback, `query` returns nothing.
      const result = query(statement, ...rest) as Promise<unknown> | undefined;
      const restored = send(KEEP_PLANS_AGAIN);
      // If the caller went on earlier and blocked the event loop, the last statement would time out and end the connection.
      // eslint-disable-next-line @typescript-eslint/no-misused-promises -- `finally` waits for it, although its type does not say so.
      return result?.finally(() => restored);
    }) as never;
  }
}
