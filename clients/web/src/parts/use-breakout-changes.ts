import { useEffect } from "react";
import { AgendaBreakoutsDocument } from "../api/generated/session.js";
import { useApp, useFeed } from "./app-context.js";
import { loadAfter } from "./reload-after-events.js";

/**
 * Loads which agenda items have a breakout or show the table of all regions, after that has changed. The main subscription has
 * only the type of these events.
 */
export function useBreakoutChanges(): void {
  const { urql } = useApp().api;
  const feed = useFeed();
  useEffect(() => {
    const load = async (): Promise<void> => {
      const variables = { id: feed.roundTableId };
      const { error } = await urql.query(AgendaBreakoutsDocument, variables, { requestPolicy: "network-only" });
      // The feed repeats its query until it has an answer.
      if (error) feed.restart();
    };
    return loadAfter(feed, ["BreakoutOpenedEvent", "BreakoutClosedEvent", "PriorityTableShownEvent"], load);
  }, [urql, feed]);
}
