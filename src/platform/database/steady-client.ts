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
    this.query = ((...args: unknown[]) => {
      this.writeTogether();
      // With a callback, `query` returns nothing.
      return query(...args)?.catch((error: Error) => this.fail(error));
    }) as never;
  }

  /** Statements that are sent without waiting for each other share a packet. */
  private writeTogether(): void {
    const { stream } = this.connection;
    if (stream.writableCorked) return;
    stream.cork();
    process.nextTick(() => stream.uncork());
  }

  /**
   * After `query_timeout`, the statement may still run, and a ROLLBACK that times out behind it is never sent. The connection
   * must not return to the pool in an open transaction, or the next COMMIT on it would store half of a mutation. Closing it
   * rolls the transaction back and removes it from the pool.
   */
  private fail(error: Error): never {
    if (error.message === "Query read timeout" || isReadOnly(error)) {
      void this.end();
      this.connection.stream.destroy(); // a frozen server would not confirm the end
    }
    throw error;
  }
}
