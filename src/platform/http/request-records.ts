import type { IncomingMessage, ServerResponse } from "node:http";
import type { SubscribePayload } from "graphql-ws";
import { isLikeApiToken } from "../auth/api-tokens.js";
import { type RequestObserver, RequestRecord } from "../monitoring/request-record.js";
import { whenEnded } from "./response-end.js";
import type { Socket } from "./socket.js";

/** Node accepts about 25 more. The semantic conventions of OpenTelemetry call them `_OTHER`. */
const METHODS = new Set(["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"]);

const records = new WeakMap<IncomingMessage, RequestRecord>();

/** Starts the record of an HTTP request. It ignores an X-Request-Id of the client, which could link it to the log of a proxy. */
export function startRecord(observers: readonly RequestObserver[], request: IncomingMessage): RequestRecord {
  const record = new RequestRecord(observers, METHODS.has(request.method!) ? request.method : "_OTHER");
  record.traceparent = request.headers["traceparent"] as string | undefined;
  records.set(request, record);
  return record;
}

/** Returns the record that `startRecord` has created. */
export function recordOf(request: IncomingMessage): RequestRecord {
  return records.get(request)!;
}

/** Sends the id of the record with the response, and finishes the record when the response has ended. */
export function finishWithResponse(record: RequestRecord, response: ServerResponse): void {
  response.setHeader("X-Request-Id", record.id);
  whenEnded(response, () => {
    // After some errors the server closes the connection itself.
    if (response.writableFinished || response.statusCode >= 400) record.finish(response.statusCode);
    else record.abandon();
  });
}

/** Counts a rejected API token as a failed sign-in. Access tokens do not count, because they expire every ten minutes. */
export function noteRejectedToken(record: RequestRecord, token: string | null | undefined, address: string): void {
  if (token && isLikeApiToken(token)) record.noteFailedSignIn("api_token", address);
}

/** The records of operations over WebSocket that have no result yet. graphql-ws passes the same payload to all its hooks. */
export class PendingOperations {
  private readonly pending = new WeakMap<SubscribePayload, { record: RequestRecord; release: () => void }>();

  constructor(private readonly observers: readonly RequestObserver[]) {}

  start(payload: SubscribePayload, { ws }: Socket): RequestRecord {
    const record = new RequestRecord(this.observers);
    const abandon = (): void => this.take(payload)?.abandon();
    ws.on("close", abandon);
    this.pending.set(payload, { record, release: () => ws.off("close", abandon) });
    return record;
  }

  /** Returns the record, which the caller must finish; undefined if it was taken before. */
  take(payload: SubscribePayload): RequestRecord | undefined {
    const { record, release } = this.pending.get(payload) ?? {};
    this.pending.delete(payload);
    release?.();
    return record;
  }
}
