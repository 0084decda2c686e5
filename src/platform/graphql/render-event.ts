import { setTimeout as sleep } from "node:timers/promises";
import {
  execute,
  type ExecutionArgs,
  type ExecutionResult,
  type GraphQLError,
  type GraphQLFormattedError,
} from "graphql";
import { isTemporary } from "../database/errors.js";
import type { Context, Loaders } from "./context.js";
import { RequestError } from "./errors.js";
import { NotShareable } from "./sharing.js";

/** How long the viewers of an event share the rows that were loaded for it. */
const SHARED_FOR_MS = 500;
const sharedRows = new WeakMap<object, { rows: Loaders; since: number; isUrgent: boolean }>();
/** Events whose rendering starts together share their loaders. All of them were committed before the first load. */
let rowsOfBatch: Loaders | null = null;

/** How often an event is rendered again after a database error, with pauses of 100, 200, 300 … ms. */
const ATTEMPTS = 8;
const PAUSE_MS = 100;

export interface RenderOptions {
  /** Creates the context for an event. `rows`: loaders that all its viewers share. */
  readonly contextFor: (rows: Loaders) => Context;
  readonly maskErrors: (errors: readonly GraphQLError[]) => GraphQLFormattedError[];
  /** See `Context.isUrgent`. */
  readonly isUrgent?: boolean;
}

/**
 * Executes the document of a subscription for one event and returns the result as JSON. Retries while the database does
 * not respond. Throws `REVOKED` or `UNAVAILABLE` if the subscription must end. Throws `NotShareable` if the execution
 * is shared by several viewers and a field depends on the viewer.
 */
export async function renderEvent(
  operation: Omit<ExecutionArgs, "contextValue" | "rootValue">,
  event: object,
  { contextFor, maskErrors, isUrgent = false }: RenderOptions,
): Promise<string> {
  for (let attempt = 1; attempt <= ATTEMPTS; attempt += 1) {
    const contextValue = contextFor(sharedRowsOf(event, isUrgent));
    contextValue.isUrgent = isUrgent;
    const result = await execute({ ...operation, rootValue: event, contextValue });
    const errors = result.errors ?? [];
    if (errors.some((error) => error.originalError instanceof NotShareable))
      throw new NotShareable("A field that is marked as shareable depends on the viewer.");
    const revoked = errors.find((error) => error.extensions["code"] === "REVOKED");
    if (revoked) throw new RequestError("REVOKED", revoked.message);
    if (!errors.some((error) => isTemporary(error.originalError))) return encode(result, maskErrors);
    await sleep(PAUSE_MS * attempt);
  }
  // Skipping the event would leave a gap that the client cannot notice. It can resume from the last event instead.
  throw new RequestError("UNAVAILABLE", "The server could not load an event. Subscribe again from your last cursor.");
}

function encode({ data, errors }: ExecutionResult, mask: RenderOptions["maskErrors"]): string {
  return JSON.stringify({ data: data ?? null, ...(errors ? { errors: mask(errors) } : {}) });
}

/**
 * Returns the shared loaders of an event. Rows that depend on a viewer have the account in their key. An urgent rendering does
 * not use the loaders of an ordinary one, because their reads may still be waiting for a connection.
 */
function sharedRowsOf(event: object, isUrgent: boolean): Loaders {
  const known = sharedRows.get(event);
  if (known && (known.isUrgent || !isUrgent) && performance.now() - known.since < SHARED_FOR_MS) return known.rows;
  if (!rowsOfBatch) queueMicrotask(() => (rowsOfBatch = null));
  const rows: Loaders = (rowsOfBatch ??= new Map());
  sharedRows.set(event, { rows, since: performance.now(), isUrgent });
  // The event may stay in memory much longer than its rows should.
  setTimeout(() => {
    if (sharedRows.get(event)?.rows === rows) sharedRows.delete(event);
  }, SHARED_FOR_MS).unref();
  return rows;
}
