import { useEffect } from "react";
import type { TypedDocumentNode } from "urql";
import { AgendaBreakoutsDocument, FocusedTextDocument } from "../api/generated/session.js";
import { useApp, useFeed } from "./app-context.js";
import { loadAfter } from "./reload-after-events.js";

const BREAKOUT_EVENTS = ["BreakoutOpenedEvent", "BreakoutClosedEvent", "PriorityTableShownEvent"];
const FOCUS_EVENTS = [
  "ParagraphFocusedEvent",
  "FocusEndedEvent",
  "AgendaItemTakenUpEvent",
  "AgendaItemReopenedEvent",
  "BallotAnnulledEvent",
];

/**
 * Loads which agenda items have a breakout or show the table of all regions, after that has changed. The main subscription has
 * only the type of these events.
 */
export const useBreakoutChanges = (): void => useQueryAfter(BREAKOUT_EVENTS, AgendaBreakoutsDocument);

/** The same for the text that the room goes through paragraph by paragraph. */
export const useFocusChanges = (): void => useQueryAfter(FOCUS_EVENTS, FocusedTextDocument);

function useQueryAfter(types: readonly string[], query: TypedDocumentNode<unknown, { id: string }>): void {
  const { urql } = useApp().api;
  const feed = useFeed();
  useEffect(() => {
    const load = async (): Promise<void> => {
      const variables = { id: feed.roundTableId };
      const { error } = await urql.query(query, variables, { requestPolicy: "network-only" });
      // The feed repeats its query until it has an answer.
      if (error) feed.restart();
    };
    return loadAfter(feed, types, load);
  }, [urql, feed, types, query]);
}
