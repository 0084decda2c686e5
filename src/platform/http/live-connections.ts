import type { Principal } from "../graphql/context.js";
import { ConnectionTable } from "./connection-table.js";
import { CLOSE, CONNECTION_LIMITS, type CONNECTION_INTERVALS } from "./limits.js";

/** A WebSocket or a stream of server-sent events. Codes and reasons are those of `CLOSE`. */
export interface LiveConnection {
  readonly principal: Principal | null;
  readonly clientAddress: string;
  /** In milliseconds of `performance.now()`, which does not jump when the clock is set. */
  readonly openedAt: number;
  /** Called every few seconds. Closes the connection if the client reads too slowly or is gone. */
  heartbeat(intervals: typeof CONNECTION_INTERVALS): "fine" | "stalled" | "gone";
  close(code: number, reason: string): void;
  /** Closes the connection at once, without waiting for the client. */
  drop(code: number, reason: string): void;
  /** Calls back once, when the connection is closed. */
  whenClosed(callback: () => void): void;
}

export interface LiveConnectionsOptions {
  readonly maximum: number;
  readonly intervals: typeof CONNECTION_INTERVALS;
  /** Returns those of the sessions that have ended. */
  readonly endedSessions: (sessionIds: readonly string[]) => Promise<string[]>;
  readonly log: (message: string, error: unknown) => void;
}

/** All connections that carry subscriptions. They share one limit, and end with the session of their viewer. */
export class LiveConnections extends ConnectionTable<LiveConnection> {
  /** Number of connections that were closed because the client read too slowly. */
  closedSlow = 0;
  private isClosing = false;
  private readonly timer: NodeJS.Timeout;

  constructor(private readonly options: LiveConnectionsOptions) {
    super(options.maximum, CONNECTION_LIMITS.socketsPerIdentity, (connection) => connection.drop(...CLOSE.full));
    const { intervals } = options;
    // One timer for all connections, because thousands of timers would be expensive.
    this.timer = setInterval(() => {
      for (const connection of this) {
        if (connection.heartbeat(intervals) === "stalled") this.closedSlow += 1;
        if (!connection.principal && performance.now() - connection.openedAt > intervals.signInWait)
          connection.close(...CLOSE.notSignedIn);
      }
      void this.checkSessions();
    }, intervals.checkSockets).unref();
  }

  /** Also returns false when the server stops. */
  override makeRoom(): boolean {
    return !this.isClosing && super.makeRoom();
  }

  /**
   * Adds the connection to a group, and closes the oldest ones above the limit. A device that lost its connection can
   * therefore return at once, although the server does not know yet that its previous connection is dead.
   */
  replaceOldest(connection: LiveConnection, group: string, limit: number, why: readonly [number, string]): void {
    for (const oldest of this.assign(connection, group, limit)) {
      oldest.close(...why);
      this.addAnonymous(oldest, oldest.clientAddress); // gives way if the client does not react
    }
  }

  /** Closes the connections of sign-in sessions that have ended. */
  endSessions(sessionIds: readonly string[]): void {
    const ended = new Set(sessionIds);
    for (const connection of this)
      if (connection.principal && ended.has(connection.principal.sessionId)) connection.close(...CLOSE.sessionEnded);
  }

  /** Closes all connections over a period of time, so that their clients do not all reconnect at once. */
  async close(spreadMilliseconds: number): Promise<void> {
    this.isClosing = true;
    clearInterval(this.timer);
    const all = [...this];
    await Promise.all(
      all.map((connection, index) => closeAfter(connection, (spreadMilliseconds * index) / all.length)),
    );
  }

  private async checkSessions(): Promise<void> {
    const ids = [...new Set([...this].flatMap((connection) => connection.principal?.sessionId ?? []))];
    if (ids.length === 0) return;
    try {
      this.endSessions(await this.options.endedSessions(ids));
    } catch (error) {
      this.options.log("could not check the sessions of open sockets; trying again", error);
    }
  }
}

function closeAfter(connection: LiveConnection, milliseconds: number): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => connection.close(...CLOSE.restart), milliseconds);
    connection.whenClosed(() => {
      clearTimeout(timer);
      resolve();
    });
  });
}
