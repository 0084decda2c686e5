import type { Server, ServerResponse } from "node:http";
import { Server as TcpServer, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { CONNECTION_INTERVALS } from "./limits.js";
import { whenEnded } from "./response-end.js";
import { sendUnavailable } from "./send-json.js";

type StopIntervals = Pick<typeof CONNECTION_INTERVALS, "idleAtStop" | "finishRequests">;

/** Ends the HTTP connections of a server so that each request gets a response. */
export class GracefulStop {
  /** Responses that are not completely sent. */
  private readonly unfinished = new Set<ServerResponse>();
  private keepsAlive = true;

  /** `connections` are the open connections of the server, without its WebSockets. */
  constructor(
    private readonly server: Server,
    private readonly connections: Iterable<Duplex>,
  ) {
    server.prependListener("request", (_request, response) => {
      if (!this.keepsAlive) response.setHeader("Connection", "close");
      this.unfinished.add(response);
      whenEnded(response, () => this.unfinished.delete(response));
    });
  }

  /** From now on, each response closes its connection and tells the client so. The client then cannot lose a request on it. */
  endKeepAlive(): void {
    this.keepsAlive = false;
    for (const response of this.unfinished) if (!response.headersSent) response.setHeader("Connection", "close");
  }

  /** Accepts no more connections, and resolves when all have ended. Requests must be served until then. */
  async stop({ idleAtStop, finishRequests }: StopIntervals): Promise<void> {
    if (!this.server.listening) return;
    this.endKeepAlive();
    const closeIdle = this.idleConnectionCloser();
    // After a pause of the process, timers run before the requests that have arrived meanwhile are read.
    const idleTimer = setInterval(() => setImmediate(closeIdle), idleAtStop);
    const deadline = setTimeout(() => this.giveUp(), finishRequests);
    // The method of the HTTP server would also cut off downloads, and connections on which a request is just on its way.
    await new Promise((resolve) => TcpServer.prototype.close.call(this.server, resolve));
    clearInterval(idleTimer);
    clearTimeout(deadline);
    this.server.close(); // ends its check for slow requests
  }

  /** Returns a function that closes the connections on which nothing has happened since its last call. */
  private idleConnectionCloser(): () => void {
    let before = this.bytesOfIdleConnections();
    return () => {
      const now = this.bytesOfIdleConnections();
      for (const [connection, bytes] of now) if (before.get(connection) === bytes) connection.destroy();
      before = now;
    };
  }

  private bytesOfIdleConnections(): Map<Duplex, number> {
    const idle = new Map([...this.connections].map((one) => [one, (one as Socket).bytesRead]));
    for (const { req } of this.unfinished) idle.delete(req.socket);
    return idle;
  }

  private giveUp(): void {
    for (const response of this.unfinished) if (!response.headersSent) sendUnavailable(response);
    setImmediate(() => this.server.closeAllConnections());
  }
}
