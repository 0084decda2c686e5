import { once } from "node:events";
import http, { type IncomingMessage } from "node:http";
import https from "node:https";
import { isIP, type LookupFunction } from "node:net";
import type { Destinations } from "./destinations.js";
import type { AttemptResult } from "./retry.rules.js";
import { WebhookFailure } from "./webhook.enums.js";

interface JsonRequest {
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Sends one request, and never throws. Follows no redirect and reads no response body. `signal` ends it as TIMED_OUT. */
export async function postJson(
  destinations: Destinations,
  request: JsonRequest,
  signal: AbortSignal,
): Promise<AttemptResult> {
  try {
    signal.throwIfAborted();
    const addresses = await Promise.race([destinations.resolve(request.url), once(signal, "abort").then(() => [])]);
    signal.throwIfAborted();
    if (addresses.length === 0) return { failure: WebhookFailure.ADDRESS_REFUSED };
    const { statusCode, headers } = await send(request, addresses, signal);
    return { status: statusCode!, retryAfterSeconds: Number(headers["retry-after"]) || 0 };
  } catch {
    return { failure: signal.aborted ? WebhookFailure.TIMED_OUT : WebhookFailure.CONNECTION_FAILED };
  }
}

function send({ url, headers, body }: JsonRequest, addresses: string[], signal: AbortSignal): Promise<IncomingMessage> {
  const found = addresses.map((address) => ({ address, family: isIP(address) }));
  // The callback must not run at once, because the socket has no listener for errors yet.
  const lookup: LookupFunction = (_host, _options, callback) => void setImmediate(() => callback(null, found));
  const options = {
    method: "POST",
    headers: { ...headers, "content-type": "application/json", "user-agent": "Rotunda" },
    agent: false, // a new connection, so that it goes to an address that was just checked
    autoSelectFamily: true,
    lookup,
    signal,
  };
  return new Promise((resolve, reject) => {
    const request = (url.protocol === "https:" ? https : http).request(url, options, (response) => {
      resolve(response);
      response.destroy();
    });
    request.on("error", reject);
    // After the status 101, Node closes the connection without a response and without an error.
    request.on("close", () => reject(new Error("The connection was closed.")));
    request.end(body);
  });
}
