import type { TypedDocumentNode } from "urql";
import type { RoundTableVariables } from "../../live/round-table-feed.js";
import { locale } from "../../messages/messages.js";
import { useFeed, useFeedState } from "../app-context.js";
import { useQuery } from "./use-query.js";

/** Returns the result of the main query of the feed from the cache, where the events keep it up to date. */
export function useRoundTableData<Data>(
  query: TypedDocumentNode<Data, RoundTableVariables>,
  requestPolicy: "cache-only" | "cache-first" = "cache-only",
): Data | undefined {
  const { roundTableId: id } = useFeed();
  const { isLoaded, texts } = useFeedState();
  const variables = { id, locale: locale(), ...(texts && { texts }) };
  return useQuery({ query, variables, requestPolicy, pause: !isLoaded })[0].data;
}
