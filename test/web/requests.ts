import type { Request } from "playwright-core";

/** A query or mutation that a page has sent. */
export interface SentOperation {
  readonly name: string;
  readonly isMutation: boolean;
  readonly variables: unknown;
}

/** Whether a request stands in for a WebSocket. Any page sends these when a busy machine delays its WebSocket. */
export const isStream = (request: Request): boolean => request.headers()["accept"] === "text/event-stream";

/** Returns the query or mutation of a request; null for streams, and for the time, which pages ask for now and then. */
export function operationOf(request: Request): SentOperation | null {
  if (!request.url().endsWith("/graphql") || isStream(request)) return null;
  const { query, variables } = request.postDataJSON() as { query: string; variables?: unknown };
  const [, kind, name = query] = /^(query|mutation) (\w+)/m.exec(query) ?? [];
  return name === "WebServerTime" ? null : { name, isMutation: kind === "mutation", variables };
}
