/**
 * Makes a server log the SQL statements that it sends, each as a JSON line with "statement", "connection" and, if it is
 * prepared, "name". "isPipelined" says that a prepared one did not wait for the one before it. For tests that count statements: `useServer({ NODE_OPTIONS: LOG_STATEMENTS })`.
 *
 * The query of the job `advancePlans` is logged only once. It runs every 50 ms and names many tables, so it would
 * change the counts by chance. Those with which `PlanKeepingClient` switches its settings are left out.
 */
import pg from "pg";

export const LOG_STATEMENTS = `--import=${import.meta.url}`;

if (process.env.NODE_OPTIONS?.includes(LOG_STATEMENTS)) {
  const { query } = pg.Client.prototype;
  let hasLoggedClock = false;
  pg.Client.prototype.query = function (...args) {
    const isClock = args[0]?.name?.startsWith("due_plans");
    if (isClock && hasLoggedClock) return query.apply(this, args);
    hasLoggedClock ||= isClock;
    const statement = typeof args[0] === "string" ? args[0] : args[0]?.text;
    if (/^(RESET|SET) plan_cache_mode/.test(statement)) return query.apply(this, args);
    const line = {
      statement,
      name: args[0]?.name,
      connection: this.processID,
      isPipelined: Boolean(args[0]?.name) && !this.readyForQuery,
    };
    process.stderr.write(`${JSON.stringify(line)}\n`);
    return query.apply(this, args);
  };
}
