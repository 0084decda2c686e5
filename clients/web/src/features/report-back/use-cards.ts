import type { CombinedError, TypedDocumentNode } from "urql";
import type { Locale } from "../../api/generated/types.js";
import { ofType } from "../../live/event-subjects.js";
import { locale } from "../../messages/messages.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";

export const changesCards = ofType(
  /^(PriorityTableChanged|(Split|Region)Changed|Recommendation(Received|Removed|Moved)|TranslationFiled)/,
);

export type ItemIn<Data extends { readonly node: unknown }> = Extract<Data["node"], { __typename: "AgendaItem" }>;

interface FollowedItem<Item> {
  /** Undefined while it loads. */
  readonly item: Item | undefined;
  readonly error: CombinedError | undefined;
  readonly refetch: () => void;
}

/** Follows one of the queries for the cards of an item. */
export function useCards<Data extends { readonly node: { readonly __typename: string } | null }>(
  query: TypedDocumentNode<Data, { id: string; locale: Locale }>,
  id: string,
): FollowedItem<ItemIn<Data>> {
  const { data, error, refetch } = useRoundTableQuery(query, { id, locale: locale() }, { changedBy: changesCards });
  return { item: itemIn(data), error, refetch };
}

export function itemIn<Data extends { readonly node: { readonly __typename: string } | null }>(
  data: Data | undefined,
): ItemIn<Data> | undefined {
  return data?.node?.__typename === "AgendaItem" ? (data.node as ItemIn<Data>) : undefined;
}
