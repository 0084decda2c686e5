import type { Request } from "playwright-core";

/** A query or mutation that a page has sent. */
export interface SentOperation {
  readonly name: string;
  readonly isMutation: boolean;
  readonly variables: unknown;
}

/** Pages ask for these from time to time, whatever happens: the time, and private drafts, which have no events. */
const TIMED = ["WebServerTime", "PrivateDrafts"];

/** Whether a request stands in for a WebSocket. Any page sends these when a busy machine delays its WebSocket. */
export const isStream = (request: Request): boolean => request.headers()["accept"] === "text/event-stream";

/** Returns the operation of a request if the user or an event has caused it, and null for every other request. */
export function operationOf(request: Request): SentOperation | null {
  if (!request.url().endsWith("/graphql") || isStream(request)) return null;
  const { query, variables } = request.postDataJSON() as { query: string; variables?: unknown };
  const [, kind, name = query] = /^(query|mutation) (\w+)/m.exec(query) ?? [];
  return TIMED.includes(name) ? null : { name, isMutation: kind === "mutation", variables };
}
