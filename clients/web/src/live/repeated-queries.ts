import {
  type AnyVariables,
  type Client,
  type CombinedError,
  type Exchange,
  makeOperation,
  mapExchange,
  type OperationResult,
  type TypedDocumentNode,
} from "urql";
import { problemOf, recoveryFor } from "../../../sdk/error-handling.js";
import { pauseAfter } from "../../../sdk/store-timing.js";
import { freshRequest } from "./fresh-request.js";
import { noteOutdated } from "./outdated.js";
import { onTeardown } from "./teardown.js";

/** How long a query after a click is repeated, in milliseconds from its first failure. It outlasts a short cut. */
const PATIENCE = 4_000;

/**
 * Repeats the queries that no store sends, with the pauses of a store, while somebody waits for them and the client is
 * not disposed. Mutations are never repeated, because a vote must not arrive long after its click.
 */
export const repeatingQueries =
  (disposed: AbortSignal): Exchange =>
  (input) => {
    const failed = new Map<number, { readonly count: number; readonly timer: ReturnType<typeof setTimeout> }>();
    const forget = (key: number): void => {
      clearTimeout(failed.get(key)?.timer);
      failed.delete(key);
      noteOutdated(key, false);
    };
    onTeardown(input, forget);
    disposed.addEventListener("abort", () => [...failed.keys()].forEach(forget));
    return mapExchange({
      onResult({ operation, error }) {
        const { kind, key, context } = operation;
        if (kind !== "query" || context["isOfStore"]) return;
        if (disposed.aborted || !isRepeated(error)) return forget(key);
        const { count = 0, timer } = failed.get(key) ?? {};
        const again = (): void =>
          input.client.reexecuteOperation(
            makeOperation(kind, operation, { ...context, requestPolicy: "network-only" }),
          );
        clearTimeout(timer);
        failed.set(key, { count: count + 1, timer: setTimeout(again, pauseAfter(count + 1, problemOf(error))) });
        noteOutdated(key, true);
      },
    })(input);
  };

/** Sends a query that no component shows, and waits while it is repeated. Returns the response, or the last failure. */
export function queryServer<Data, Variables extends AnyVariables>(
  client: Client,
  query: TypedDocumentNode<Data, Variables>,
  variables: NoInfer<Variables>,
  patience = PATIENCE,
): Promise<OperationResult<Data, Variables>> {
  let failedAt: number | undefined;
  return new Promise((resolve) => {
    const running = client
      .executeQuery(freshRequest(query, variables), { requestPolicy: "network-only" })
      .subscribe((result) => {
        if (result.stale) return;
        if (isRepeated(result.error) && performance.now() - (failedAt ??= performance.now()) < patience) return;
        queueMicrotask(() => running.unsubscribe());
        resolve(result);
      });
  });
}

/** A proxy refuses a large request without an error code. */
const isRepeated = (error: CombinedError | undefined): boolean =>
  error !== undefined &&
  (error.response as Response | undefined)?.status !== 413 &&
  recoveryFor(problemOf(error)).startsWith("retry");
