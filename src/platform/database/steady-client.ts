import pg from "pg";
import { isReadOnly } from "./errors.js";

/**
 * A database connection that cannot crash the process. It is never used again after a query has timed out, or after its server
 * has refused a write as read-only: a new connection may reach the new primary.
 */
export class SteadyClient extends pg.Client {
  constructor(config?: string | pg.ClientConfig) {
    super(config);
    // The pool of `pg` handles "error" events only of idle connections. If PostgreSQL closed a connection between two
    // queries of a transaction, the event would be unhandled. It is ignored, and the next query reports the error.
    this.on("error", () => undefined);
    const query = this.query.bind(this) as (...args: unknown[]) => Promise<unknown> | undefined;
    // With a callback, `query` returns nothing.
    this.query = ((...args: unknown[]) => query(...args)?.catch((error: Error) => this.fail(error))) as never;
  }

  /**
   * After `query_timeout`, `pg` only stops waiting. The statement may still run, and a ROLLBACK that times out behind it is
   * never sent. The connection would return to the pool in an open transaction, and the next COMMIT on it would store half of a
   * mutation. Closing it rolls the transaction back and removes it from the pool.
   */
  private fail(error: Error): never {
    if (error.message === "Query read timeout" || isReadOnly(error)) {
      void this.end();
      this.connection.stream.destroy(); // a frozen server would not confirm the end
    }
    throw error;
  }
}
