import { makeOperation, mapExchange, type Exchange } from "urql";
import { timeLimitAfter } from "../../../sdk/store-timing.js";

/** How long a mutation waits for its response, in milliseconds. An import or an arrangement of meetings can take long. */
const MUTATION_TIME_LIMIT = 120_000;
/** The same in a sitting, where the room is waiting. It is twice as long as a busy server waits for its database. */
const SITTING_TIME_LIMIT = 20_000;

/** For sending or fetching up to 50 MiB of slides. The server waits as long for them. */
export const SLIDES_TIME_LIMIT = 450_000;

/** Ends the requests that get no response. The context of a mutation says whether it `isInSitting`. Stores have their own limits. */
export const limitingTime: Exchange = (input) => {
  const timeouts = new Map<number, number>();
  return mapExchange({
    onOperation(operation) {
      const { kind, key, context } = operation;
      if (kind === "subscription" || context["isOfStore"]) return operation;
      const limited: typeof fetch = (url, { signal, ...init } = {}) => {
        const [attempt, count] = [new AbortController(), timeouts.get(key) ?? 0];
        const giveUp = (): void => {
          if (kind === "query") timeouts.set(key, count + 1);
          attempt.abort();
        };
        const ofMutation = context["isInSitting"] ? SITTING_TIME_LIMIT : MUTATION_TIME_LIMIT;
        const limit = kind === "query" ? timeLimitAfter(count) : ofMutation;
        // A large request, such as a list of delegates, gets one more second for each 10 KB.
        const timer = setTimeout(giveUp, limit + (init.body as string).length / 10);
        // urql also aborts a request that has ended.
        signal?.addEventListener("abort", () => (clearTimeout(timer), attempt.abort()));
        return send(url, { ...init, signal: attempt.signal });
      };
      // A repeated operation has passed here before.
      const send = (context["send"] ?? context.fetch) as typeof fetch;
      return makeOperation(kind, operation, { ...context, send, fetch: limited });
    },
    onResult: ({ operation, error }) => void (error || timeouts.delete(operation.key)),
  })(input);
};
