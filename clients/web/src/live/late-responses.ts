import type { Data, UpdateResolver } from "@urql/exchange-graphcache";
import {
  composeExchanges,
  type Exchange,
  makeOperation,
  mapExchange,
  type Operation,
  type OperationResult,
} from "urql";
import { queryServer } from "./repeated-queries.js";
import { onTeardown } from "./teardown.js";

/** A query or mutation that has no response yet. */
interface RunningRequest {
  readonly key: number;
  readonly isMutation: boolean;
  /** The events that have arrived since it was sent. For a mutation, also the responses to the queries that followed them. */
  readonly newerResults: OperationResult[];
  /** The mutations that an event had overtaken when this query was sent. */
  readonly overtaken: readonly RunningRequest[];
}

/**
 * Wraps Graphcache so that a late response never overwrites a newer event. Without this, a vote or a comment would
 * disappear from the page for good. Every root field needs the updater `writeNewerResults`.
 */
export const keepingNewerResults = (graphcache: Exchange): Exchange =>
  composeExchanges([graphcache, collectNewerResults]);

/** Writes what has arrived during a request again, as a part of its response. */
export const writeNewerResults: UpdateResolver = (response, _arguments, cache) => {
  for (const { operation, data } of (response["newerResults"] ?? []) as unknown as OperationResult[])
    cache.updateQuery({ query: operation.query, variables: operation.variables }, () => data as Data);
};

const collectNewerResults: Exchange = (input) => {
  const running = new Set<RunningRequest>();
  // Nobody knows whether such a query was read before or after the mutation, so the server has the last word.
  const askAgain = ({ query, variables }: Operation): void =>
    void setTimeout(() => void queryServer(input.client, query, variables, Infinity));
  onTeardown(input, (key) => running.forEach((request) => request.key === key && running.delete(request)));
  return mapExchange({
    onOperation(operation) {
      const { kind, key, context } = operation;
      if (kind !== "query" && kind !== "mutation") return operation;
      const isMutation = kind === "mutation";
      const overtaken = [...running].filter((one) => !isMutation && one.isMutation && one.newerResults.length > 0);
      const request: RunningRequest = { key, isMutation, newerResults: [], overtaken };
      running.add(request);
      return makeOperation(kind, operation, { ...context, request });
    },
    onResult(result) {
      const { operation, data } = result;
      if (operation.kind === "subscription" && data) for (const one of running) one.newerResults.push(result);
      const request = operation.context["request"] as RunningRequest | undefined;
      if (!request || !running.delete(request) || !data) return result;
      const { newerResults, overtaken } = request;
      const kept = { ...result, extensions: { ...result.extensions, response: data } };
      const whole = newerResults.length > 0 ? { ...kept, data: { ...data, newerResults } } : kept;
      // Graphcache puts the response to a mutation above those of all queries that were sent before it arrived.
      for (const mutation of overtaken)
        if (running.has(mutation)) mutation.newerResults.push(whole);
        else askAgain(operation);
      for (const newer of newerResults) if (newer.operation.kind === "query") askAgain(newer.operation);
      return whole;
    },
  })(input);
};
