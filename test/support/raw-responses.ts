import { once } from "node:events";
import { WebSocket } from "ws";
import type { Client } from "./client.js";

/** Returns the status, headers and body of a response as text, without the two headers that always change. */
export async function rawResponse(
  client: Pick<Client, "url" | "token" | "address">,
  query: string,
  variables: object = {},
): Promise<string> {
  const response = await fetch(client.url, {
    method: "POST",
    headers: {
      "content-type": "application/json",
      ...(client.token ? { authorization: `Bearer ${client.token}` } : {}),
      ...(client.address ? { "x-forwarded-for": client.address } : {}),
    },
    body: JSON.stringify({ query, variables }),
  });
  const headers = [...response.headers]
    .filter(([name]) => !["date", "x-request-id"].includes(name))
    .map(([name, value]) => `${name}: ${value}`);
  return [String(response.status), ...headers, "", await response.text()].join("\n");
}

/**
 * Opens a WebSocket and sends `connection_init`. Returns the type of the reply or the close code. The caller closes the
 * socket.
 */
export async function openSocket(
  url: string,
  authorization?: string,
): Promise<{ socket: WebSocket; answer: string | number; closed: Promise<number> }> {
  const socket = new WebSocket(url.replace(/^http/, "ws"), "graphql-transport-ws");
  const closed = new Promise<number>((resolve) => socket.once("close", (code) => resolve(code)));
  await once(socket, "open");
  socket.send(
    JSON.stringify({ type: "connection_init", ...(authorization === undefined ? {} : { payload: { authorization } }) }),
  );
  const acknowledged = new Promise<string>((resolve) =>
    socket.once("message", (data) => resolve((JSON.parse(String(data)) as { type: string }).type)),
  );
  return { socket, answer: await Promise.race([acknowledged, closed]), closed };
}

/** Returns whether the server still replies on a WebSocket. Returns false once the server has closed it. */
export async function isOpen(socket: WebSocket): Promise<boolean> {
  if (socket.readyState !== WebSocket.OPEN) return false;
  const closed = once(socket, "close").then(() => false);
  const answered = once(socket, "message").then(() => true);
  socket.send(JSON.stringify({ type: "ping" }));
  return Promise.race([answered, closed]);
}
