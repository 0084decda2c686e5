import { composeExchanges, type Exchange, mapExchange, type OperationResult } from "urql";
import { makeSubject, merge } from "wonka";
import { onTeardown } from "./teardown.js";

/**
 * Wraps Graphcache so that every query ends. To prevent loops, Graphcache neither answers nor sends a query that the response
 * to another query has made incomplete. urql would take it for running for ever, and refuse to repeat it. Such a query gets
 * its last result again here, so that it can be sent again.
 */
export const endingDroppedQueries =
  (graphcache: Exchange): Exchange =>
  (input) => {
    const [unanswered, running] = [new Set<number>(), new Set<number>()];
    const lastResults = new Map<number, OperationResult>();
    const endings = makeSubject<OperationResult>();
    onTeardown(input, (key) => [lastResults, unanswered, running].forEach((keys) => keys.delete(key)));
    const before = mapExchange({
      onOperation(operation) {
        const { kind, key } = operation;
        if (kind !== "query") return void unanswered.delete(key);
        unanswered.add(key);
        // Graphcache answers or sends a query at once.
        queueMicrotask(() => {
          if (unanswered.delete(key) && !running.has(key))
            endings.next({ data: null, ...lastResults.get(key), operation, stale: false, hasNext: false });
        });
      },
      onResult(result) {
        const { kind, key } = result.operation;
        unanswered.delete(key);
        if (kind === "query") lastResults.set(key, result);
      },
    });
    const after = mapExchange({
      onOperation: ({ kind, key }) => void (kind === "query" ? running.add(key) : running.delete(key)),
      onResult: ({ operation }) => void running.delete(operation.key),
    });
    const exchange = composeExchanges([before, graphcache, after])(input);
    return (operations) => merge([endings.source, exchange(operations)]);
  };
