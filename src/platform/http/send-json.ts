import type { ServerResponse } from "node:http";
import { retryAfterSeconds, UNAVAILABLE_MESSAGE } from "../graphql/errors.js";

export function sendJson(response: ServerResponse, status: number, body: unknown): void {
  response
    .writeHead(status, { "Content-Type": "application/json; charset=utf-8", "Cache-Control": "no-store" })
    .end(JSON.stringify(body));
}

/** Asks the client to send its request again. */
export function sendUnavailable(response: ServerResponse): void {
  const extensions = { code: "UNAVAILABLE", retryAfterSeconds: retryAfterSeconds() };
  sendJson(response, 503, { errors: [{ message: UNAVAILABLE_MESSAGE, extensions }] });
}
