import {
  type DocumentNode,
  getOperationAST,
  Kind,
  OperationTypeNode,
  parse,
  type SelectionSetNode,
  valueFromASTUntyped,
} from "graphql";
import type { SubscribePayload } from "graphql-ws";
import { isEventStream } from "./channel.js";
import { isObject, problemOf } from "./error-handling.js";
import { SAFE_MUTATIONS } from "./safe-mutations.js";
import { CancellableDelay, jitter } from "./timers.js";

export interface RetrySettings {
  /** How often a request is sent at most. Default: 5. */
  readonly attempts?: number;
  /** How long each attempt waits for the whole response, in milliseconds. Default: 30,000. */
  readonly timeout?: number;
  /** The random delay between two attempts, in milliseconds (see `jitter`). Default: 500 to 10,000. */
  readonly backoff?: { readonly from: number; readonly to: number };
  /** Also repeats the mutations that take no key because the schema marks them as "Safe to repeat". Default: false. */
  readonly repeatSafeMutations?: boolean;
}

/**
 * What a proxy or the server answers while the server cannot work. 408 is for a request that came too slowly, or on a
 * connection that `fetch` had opened in advance and left unused for too long.
 */
const TEMPORARY_STATUSES = [408, 502, 503, 504];

/**
 * Whether a GraphQL request does no harm if it arrives twice: it is a query, or each of its mutations has an `idempotencyKey`
 * or, with `repeatSafeMutations`, needs none. Anything that cannot be read counts as harmful.
 */
export function isRepeatable(
  { method = "GET", body }: RequestInit,
  { repeatSafeMutations }: RetrySettings = {},
): boolean {
  if (method.toUpperCase() === "GET") return true;
  try {
    const request = JSON.parse(body as string) as {
      query: string;
      operationName?: string;
      variables?: Record<string, unknown>;
    };
    const operation = getOperationAST(parse(request.query), request.operationName);
    if (operation?.operation !== OperationTypeNode.MUTATION) return operation?.operation === OperationTypeNode.QUERY;
    return operation.selectionSet.selections.every((field) => {
      if (field.kind !== Kind.FIELD) return false;
      if (repeatSafeMutations && SAFE_MUTATIONS.includes(field.name.value)) return true;
      const argument = field.arguments?.find(({ name }) => name.value === "input");
      const input = argument && valueFromASTUntyped(argument.value, request.variables);
      return field.name.value === "__typename" || (isObject(input) && Boolean(input["idempotencyKey"]));
    });
  } catch {
    return false;
  }
}

/** Only a live query can simply start again. With its first variables, a subscription to events would repeat or miss some. */
export function isLiveQuery({ query, operationName }: SubscribePayload): boolean {
  try {
    const document = parse(query);
    const operation = getOperationAST(document, operationName);
    return (
      operation?.operation === OperationTypeNode.SUBSCRIPTION && selectsLiveField(operation.selectionSet, document)
    );
  } catch {
    return false;
  }
}

function selectsLiveField(selectionSet: SelectionSetNode | undefined, document: DocumentNode): boolean {
  const fragments = document.definitions.filter((definition) => definition.kind === Kind.FRAGMENT_DEFINITION);
  return (selectionSet?.selections ?? []).some((selection) => {
    if (selection.kind === Kind.FIELD) return /^live[A-Z]/.test(selection.name.value);
    if (selection.kind === Kind.INLINE_FRAGMENT) return selectsLiveField(selection.selectionSet, document);
    return selectsLiveField(fragments.find(({ name }) => name.value === selection.name.value)?.selectionSet, document);
  });
}

/**
 * Sends a request until a whole response arrives that is not a temporary failure. After the last attempt, returns its
 * response or throws its error. `mayRepeat` is asked only after a failure.
 */
export async function sendWithRetries(
  send: (signal: AbortSignal) => Promise<Response>,
  mayRepeat: () => boolean,
  { attempts = 5, timeout = 30_000, backoff = { from: 500, to: 10_000 } }: RetrySettings,
  signals: readonly AbortSignal[],
): Promise<Response> {
  const delay = new CancellableDelay();
  let running = new AbortController();
  let isStreaming = false;
  const stopListening = (): void => {
    for (const signal of signals) signal.removeEventListener("abort", abort);
  };
  const abort = (): void => {
    stopListening();
    running.abort(signals.find(({ aborted }) => aborted)?.reason);
    delay.cancel();
  };
  for (const signal of signals) signal.addEventListener("abort", abort);
  try {
    for (let attempt = 1; ; attempt += 1) {
      for (const signal of signals) signal.throwIfAborted();
      running = new AbortController();
      const timer = setTimeout(() => running.abort(new Error(`No response within ${timeout} ms.`)), timeout);
      let wait: number | null = 0;
      try {
        const response = await send(running.signal);
        // A stream of events has no end to wait for, and the caller's signal must still be able to abort it.
        isStreaming = isEventStream(response);
        if (isStreaming) return response;
        wait = waitAfter(response.status, await response.clone().text());
        if (wait === null || attempt >= attempts || !mayRepeat()) return response;
      } catch (error) {
        if (attempt >= attempts || !mayRepeat()) throw error;
      } finally {
        clearTimeout(timer);
      }
      await delay.wait((wait ?? 0) + jitter(backoff, attempt));
    }
  } finally {
    if (!isStreaming) stopListening();
  }
}

/** Returns how long the server asks to wait after a temporary failure, in milliseconds; null for any other response. */
function waitAfter(status: number, body: string): number | null {
  try {
    const problem = body.includes('"UNAVAILABLE"') ? problemOf(JSON.parse(body)) : null;
    if (problem?.code === "UNAVAILABLE") return problem.retryAfter;
  } catch {
    // A proxy has answered, and not with JSON.
  }
  return TEMPORARY_STATUSES.includes(status) ? 0 : null;
}
