/**
 * Makes a server log every SQL statement that it sends, as a JSON line with "statement", "connection" and, if it is prepared, "name". For tests that count
 * statements: `useServer({ NODE_OPTIONS: LOG_STATEMENTS })`.
 */
import pg from "pg";

export const LOG_STATEMENTS = `--import=${import.meta.url}`;

if (process.env.NODE_OPTIONS?.includes(LOG_STATEMENTS)) {
  const { query } = pg.Client.prototype;
  pg.Client.prototype.query = function (...args) {
    const statement = typeof args[0] === "string" ? args[0] : args[0]?.text;
    process.stderr.write(`${JSON.stringify({ statement, name: args[0]?.name, connection: this.processID })}\n`);
    return query.apply(this, args);
  };
}
