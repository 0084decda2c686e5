import { createServer, type Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { Socket } from "node:net";
import type { SecureContextOptions, TLSSocket } from "node:tls";
import { HttpConnections } from "../platform/http/http-connections.js";
import { type CONNECTION_INTERVALS, CONNECTION_LIMITS } from "../platform/http/limits.js";
import { networkOf } from "../platform/http/network.js";

export type TlsIdentity = Required<Pick<SecureContextOptions, "cert" | "key">>;

/**
 * Creates the server with its limits on connections and on slow and large requests. It has no handlers yet. With `tls`, it
 * takes HTTPS and plain HTTP on the same port.
 */
export function createHttpServer(
  intervals: typeof CONNECTION_INTERVALS,
  maxConnections: number,
  tls: TlsIdentity | null,
): { server: Server; connections: HttpConnections } {
  const { headersTimeout, requestTimeout, keepAliveTimeout, checkRequests } = intervals;
  const options = {
    headersTimeout,
    requestTimeout,
    keepAliveTimeout,
    connectionsCheckingInterval: checkRequests,
    maxHeaderSize: CONNECTION_LIMITS.headerBytes,
  };
  const server = tls
    ? createTlsServer({ ...options, cert: tls.cert, key: tls.key, handshakeTimeout: headersTimeout })
    : createServer(options);
  if (tls) alsoAcceptPlainHttp(server, headersTimeout);
  const connections = new HttpConnections(server, maxConnections);
  if (tls) followHandshakes(server, connections);
  return { server, connections };
}

/** The first byte of a TLS handshake. No request of HTTP begins with it. */
const HANDSHAKE = 22;

/** Chooses between the two listeners of a new HTTPS server by the first byte of each connection. */
function alsoAcceptPlainHttp(server: Server, timeout: number): void {
  const [beginTls] = server.listeners("connection") as [(socket: Socket) => void];
  const [beginHttp] = server.listeners("secureConnection") as [(socket: Socket) => void];
  server.off("connection", beginTls).on("connection", (socket: Socket) => {
    const timer = setTimeout(() => socket.destroy(), timeout);
    socket.on("error", () => socket.destroy()).once("close", () => clearTimeout(timer));
    socket.once("data", (start: Buffer) => {
      clearTimeout(timer);
      socket.pause().unshift(start);
      if (start[0] === HANDSHAKE) return beginTls.call(server, socket);
      beginHttp.call(server, socket);
      socket.resume();
    });
  });
}

/**
 * With TLS, a connection has two sockets, and requests know only the second. The table gets the first, so that unfinished
 * handshakes count too, and the second in its place afterwards. Otherwise nobody would count as signed in, and the
 * graceful stop would take running requests for idle connections.
 */
function followHandshakes(server: Server, connections: HttpConnections): void {
  const tcpSockets = new Map<string, Socket>();
  const keyOf = (socket: Socket): string => `${socket.localAddress} ${socket.remoteAddress} ${socket.remotePort}`;
  server.on("connection", (socket: Socket) => {
    const key = keyOf(socket);
    tcpSockets.set(key, socket);
    socket.once("close", () => tcpSockets.get(key) === socket && tcpSockets.delete(key));
  });
  server.prependListener("secureConnection", (socket: TLSSocket) => {
    const tcpSocket = tcpSockets.get(keyOf(socket));
    if (!tcpSocket) return void socket.destroy(); // the client has gone
    connections.remove(tcpSocket);
    connections.addAnonymous(socket, networkOf(socket.remoteAddress ?? "unknown"));
    socket.once("close", () => connections.remove(socket));
  });
  // Otherwise the connection would stay open for an HTTP response that cannot be sent without the handshake.
  server.prependListener("tlsClientError", (_error: Error, socket: TLSSocket) => socket.destroy());
}
