/**
 * Makes a server log every SQL statement that it sends, as a JSON line with "statement", "connection" and, if it is prepared, "name". For tests that count
 * statements: `useServer({ NODE_OPTIONS: LOG_STATEMENTS })`.
 */
import pg from "pg";

export const LOG_STATEMENTS = `--import=${import.meta.url}`;

if (process.env.NODE_OPTIONS?.includes(LOG_STATEMENTS)) {
  const { query } = pg.Client.prototype;
  let hasLoggedClock = false;
  pg.Client.prototype.query = function (...args) {
    // The clock of the plans reads many tables at each tick, and would fall into any count. So it is logged only once.
    const isClock = args[0]?.name?.startsWith("due_plans");
    if (isClock && hasLoggedClock) return query.apply(this, args);
    hasLoggedClock ||= isClock;
    const statement = typeof args[0] === "string" ? args[0] : args[0]?.text;
    process.stderr.write(`${JSON.stringify({ statement, name: args[0]?.name, connection: this.processID })}\n`);
    return query.apply(this, args);
  };
}
