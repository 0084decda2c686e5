import type { DocumentNode } from "graphql";
import { useEffect, useState } from "react";
import type { Subscribe } from "../../../sdk/live.js";
import { type RoundTableDocument, RoundTableFeed, type VoteDetails } from "../live/round-table-feed.js";
import { useApp } from "./app-context.js";
import { reloadTitles } from "./reload-after-events.js";

/** Follows a round table while the component is mounted. Returns null on the first render. */
export function useRoundTableFeed(
  document: RoundTableDocument,
  roundTableId: string,
  { withOutlook = false, withVoters = false }: VoteDetails = {},
  transport?: Subscribe<DocumentNode>,
): RoundTableFeed | null {
  const { api } = useApp();
  const [feed, setFeed] = useState<RoundTableFeed | null>(null);
  useEffect(() => {
    const made = new RoundTableFeed(api, document, roundTableId, { withOutlook, withVoters }, transport);
    setFeed(made);
    const stopReloads = reloadTitles(api, made);
    return () => {
      stopReloads();
      made.stop();
    };
  }, [api, document, roundTableId, withOutlook, withVoters, transport]);
  return feed;
}
