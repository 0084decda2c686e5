import { setTimeout as sleep } from "node:timers/promises";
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

/** Longer than any delay with which a page repeats a query after an event. */
const AFTER_ALL_DELAYS = 2_500;

/** The requests of a page. Give it each one from the first on. */
export class RequestLog {
  private readonly names: string[] = [];
  private readonly responses: Promise<unknown>[] = [];

  readonly record = (request: Request): void => {
    const operation = operationOf(request);
    if (operation) this.names.push(operation.name);
    // A script that is still on its way may send a query.
    if (operation || request.url().includes("/assets/")) this.responses.push(request.response().catch(() => null));
  };

  /**
   * Waits until the page has all its responses and asks for nothing more. Returns the names of its operations since the
   * last call.
   */
  async take(): Promise<string[]> {
    for (let round = 0; round < 10; round += 1) {
      await Promise.all(this.responses.splice(0));
      await sleep(AFTER_ALL_DELAYS);
      if (this.responses.length === 0) return this.names.splice(0);
    }
    throw new Error(`The page keeps asking: ${this.names.join(", ")}`);
  }
}
