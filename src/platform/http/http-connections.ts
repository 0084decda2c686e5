import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import type { Socket } from "node:net";
import { ConnectionTable } from "./connection-table.js";
import { CONNECTION_LIMITS } from "./limits.js";
import { networkOf } from "./network.js";

/**
 * Limits the HTTP connections of a server. New ones are always accepted, because a slow or idle one gives way. Node's own
 * limit would reject the new ones. WebSockets do not count; they have a limit of their own.
 */
export class HttpConnections extends ConnectionTable<Duplex> {
  /** Connections whose current request may take longer than the server's `requestTimeout`. */
  private readonly slow = new WeakSet<Duplex>();
  /** The connections of signed-in people that have no request, the longest unused first. */
  private readonly idle = new Set<Duplex>();

  constructor(server: Server, maximum: number) {
    super(maximum, CONNECTION_LIMITS.httpPerIdentity, (one) => one.destroy());
    server.on("connection", (connection: Socket) => {
      // A browser keeps up to six. If these fill the table, the anonymous ones are no flood, but the newest requests.
      if (this.size >= maximum && this.idle.size > maximum / 2) this.closeLongestIdle();
      else if (!this.makeRoom()) server.closeIdleConnections();
      this.addAnonymous(connection, networkOf(connection.remoteAddress ?? "unknown"));
      connection.once("close", () => this.remove(connection));
    });
    server.on("request", ({ socket }, response) => {
      this.idle.delete(socket);
      response.once("finish", () => void (this.isWithinLimit(socket) && this.idle.add(socket)));
    });
    server.on("upgrade", (_request, connection) => this.remove(connection));
    server.on("clientError", (error: NodeJS.ErrnoException, connection) => {
      if (error.code !== "ERR_HTTP_REQUEST_TIMEOUT" || !this.slow.has(connection)) rejectRequest(error, connection);
    });
  }

  /**
   * Lets a request take this long, for example an upload. Node has only one timeout for all requests, and reports each request
   * that exceeds it once.
   */
  allowSlowRequest(request: IncomingMessage, milliseconds: number): void {
    const { socket } = request;
    this.slow.add(socket);
    const timer = setTimeout(() => socket.destroy(), milliseconds);
    request.once("close", () => {
      clearTimeout(timer);
      this.slow.delete(socket);
    });
  }

  override remove(connection: Duplex): void {
    super.remove(connection);
    this.idle.delete(connection);
  }

  private closeLongestIdle(): void {
    const [connection] = this.idle;
    this.remove(connection!);
    connection!.destroy();
  }
}

const STATUS_LINES: Readonly<Record<string, string>> = {
  ERR_HTTP_REQUEST_TIMEOUT: "408 Request Timeout",
  HPE_CHUNK_EXTENSIONS_OVERFLOW: "413 Payload Too Large",
  HPE_HEADER_OVERFLOW: "431 Request Header Fields Too Large",
};

/** Does what Node does without a listener: responds, unless a response has begun, and closes the connection. */
function rejectRequest({ code = "" }: NodeJS.ErrnoException, connection: Duplex): void {
  const { _httpMessage: response } = connection as { _httpMessage?: ServerResponse | null };
  if (connection.writable && !response?.headersSent)
    connection.write(`HTTP/1.1 ${STATUS_LINES[code] ?? "400 Bad Request"}\r\nConnection: close\r\n\r\n`);
  (connection as Socket).destroySoon();
}
