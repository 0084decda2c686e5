/**
 * Makes a server log the locks of each transaction of a request, as a JSON line with "locks": for each statement that took any, their
 * names. For tests of the lock order: `useServer({ NODE_OPTIONS: LOG_LOCKS })`.
 */
import pg from "pg";

export const LOG_LOCKS = `--import=${import.meta.url}`;

/**
 * The names are "structure", "structure, shared", "round table ID", "advisory KEY" and "rows of TABLE". PostgreSQL lists no
 * locks of single rows, but who locks or writes a row has one of these two modes on its table. The advisory lock with two
 * keys belongs to the connection.
 */
const HELD = `
  WITH own AS MATERIALIZED (SELECT *, classid::bigint << 32 | objid::bigint AS key FROM pg_locks WHERE pid = pg_backend_pid())
  SELECT coalesce(
    (SELECT 'structure' || CASE mode WHEN 'ShareLock' THEN ', shared' ELSE '' END
     FROM conference WHERE hashtextextended('structure ' || id, 0) = key),
    (SELECT 'round table ' || id FROM round_table WHERE hashtextextended(id::text, 0) = key),
    'advisory ' || key) AS name
  FROM own WHERE locktype = 'advisory' AND objsubid = 1
  UNION SELECT 'rows of ' || relname FROM own JOIN pg_class c ON c.oid = relation
  WHERE relkind IN ('r', 'p') AND mode IN ('RowShareLock', 'RowExclusiveLock')`;

if (process.env.NODE_OPTIONS?.includes(LOG_LOCKS)) {
  const { query } = pg.Client.prototype;
  const transactions = new WeakMap();
  const ofRequests = new WeakSet();
  const { Transactions } = await import("../../dist/src/event-log/transactions.js");
  const { run } = Transactions.prototype;
  Transactions.prototype.run = function (actor, work, kind) {
    const marked = async (tx) => {
      // A batch of requests has no actor, but names its kind. Jobs have neither.
      if (actor || kind) ofRequests.add(transactions.get(await tx.queryRunner.connect()));
      return work(tx);
    };
    return run.call(this, actor, marked, kind);
  };
  pg.Client.prototype.query = function (...args) {
    const statement = typeof args[0] === "string" ? args[0] : args[0]?.text;
    if (statement === "START TRANSACTION") transactions.set(this, []);
    const locks = transactions.get(this);
    if (statement === "COMMIT" || statement === "ROLLBACK") {
      transactions.delete(this);
      if (locks?.length > 0 && ofRequests.has(locks)) process.stderr.write(`${JSON.stringify({ locks })}\n`);
    }
    const answer = query.apply(this, args);
    if (!transactions.has(this)) return answer;
    return answer.then(async (result) => {
      const { rows } = await query.call(this, { name: "held locks", text: HELD });
      const added = rows.map(({ name }) => name).filter((name) => !locks.some((earlier) => earlier.includes(name)));
      if (added.length > 0) locks.push(added.sort());
      return result;
    });
  };
}
