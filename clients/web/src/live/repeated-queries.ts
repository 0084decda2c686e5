import { type Exchange, makeOperation, mapExchange } from "urql";
import { problemOf, recoveryFor } from "../../../sdk/error-handling.js";
import { pauseAfter, timeLimitAfter } from "../../../sdk/store-timing.js";
import { noteOutdated } from "./outdated.js";
import { onTeardown } from "./teardown.js";

/**
 * Gives the queries that no store sends the same time limit and pauses, and repeats them for as long as a component shows them.
 * Mutations are never repeated, because a vote must not arrive long after its click.
 */
export const repeatingQueries: Exchange = (input) => {
  const failed = new Map<number, { readonly count: number; readonly timer: ReturnType<typeof setTimeout> }>();
  const timeouts = new Map<number, number>();
  const forget = (key: number): void => {
    clearTimeout(failed.get(key)?.timer);
    failed.delete(key);
    noteOutdated(key, false);
  };
  onTeardown(input, forget);
  return mapExchange({
    onOperation(operation) {
      const { kind, key, context } = operation;
      if (kind !== "query" || context["isOfStore"]) return operation;
      const send = (context["send"] ?? context.fetch) as typeof fetch;
      const limited: typeof fetch = (url, { signal, ...init } = {}) => {
        const [attempt, count] = [new AbortController(), timeouts.get(key) ?? 0];
        const giveUp = (): void => {
          timeouts.set(key, count + 1);
          attempt.abort();
        };
        // A large request, such as a list of delegates, gets one more second for each 10 KB.
        const timer = setTimeout(giveUp, timeLimitAfter(count) + (init.body as string).length / 10);
        // urql also aborts a request that has ended.
        signal?.addEventListener("abort", () => (clearTimeout(timer), attempt.abort()));
        return send(url, { ...init, signal: attempt.signal });
      };
      return makeOperation(kind, operation, { ...context, send, fetch: limited });
    },
    onResult({ operation, error }) {
      const { kind, key, context } = operation;
      if (kind !== "query" || context["isOfStore"]) return;
      const problem = error && problemOf(error);
      if (!problem) timeouts.delete(key);
      if (!problem || !recoveryFor(problem).startsWith("retry")) return forget(key);
      const { count = 0, timer } = failed.get(key) ?? {};
      const again = (): void =>
        input.client.reexecuteOperation(makeOperation(kind, operation, { ...context, requestPolicy: "network-only" }));
      clearTimeout(timer);
      failed.set(key, { count: count + 1, timer: setTimeout(again, pauseAfter(count + 1, problem)) });
      noteOutdated(key, true);
    },
  })(input);
};
