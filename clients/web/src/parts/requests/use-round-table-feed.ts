import type { DocumentNode } from "graphql";
import { useEffect, useLayoutEffect, useState } from "react";
import type { Subscribe } from "../../../../sdk/live.js";
import { TextTitlesDocument } from "../../api/generated/events.js";
import {
  AgendaBreakoutsDocument,
  AgendaPresentationsDocument,
  FocusedTextDocument,
} from "../../api/generated/session.js";
import { ofType, type RoundTableEvent } from "../../live/event-subjects.js";
import { type RoundTableDocument, RoundTableFeed, type VoteDetails } from "../../live/round-table-feed.js";
import { locale } from "../../messages/messages.js";
import { useApp } from "../app-context.js";

/** Events do not contain translated titles, because they are the same for all languages. */
const changesTitles = (event: RoundTableEvent): boolean =>
  "hasNewTitle" in event
    ? event.hasNewTitle
    : /^(RecommendationReceived|TranslationFiled|CorrigendumIssued)Event/.test(event.__typename);
/** The plenary resumes when the regions return. */
const changesBreakouts = ofType(/^(Breakout(Opened|Closed)|PriorityTableShown|RoundTableResumed)Event/);
const changesFocus = ofType(/^(FocusEnded|AgendaItem(TakenUp|Reopened)|BallotAnnulled)Event/);
const changesStructure = ofType(
  /^(Conference|Rules|Region|Delegation|Seats|RoundTable|Staff|Split)ChangedEvent|^PersonRenamed|^TranslationSwitched/,
);

interface FeedOptions extends VoteDetails {
  /** For a page that hundreds have open. It must itself query what a change of the structure concerns. */
  readonly queriesStructure?: boolean;
}

/** Follows a round table while the component is mounted. Returns null on the first render. */
export function useRoundTableFeed(
  document: RoundTableDocument,
  id: string,
  { withOutlook = false, withVoters = false, queriesStructure }: FeedOptions = {},
  transport?: Subscribe<DocumentNode>,
): RoundTableFeed | null {
  const { api } = useApp();
  const [feed, setFeed] = useState<RoundTableFeed | null>(null);
  useEffect(() => {
    const made = new RoundTableFeed(api, document, id, { withOutlook, withVoters }, transport);
    made.queryAfter(changesTitles, TextTitlesDocument, { id, locale: locale() });
    if (!queriesStructure) made.reloadAfter(changesStructure);
    setFeed(made);
    return () => made.stop();
  }, [api, document, id, withOutlook, withVoters, queriesStructure, transport]);
  return feed;
}

/** The same for the screens in the room, which also follow which breakout, text or presentation is shown. */
export function useRoomFeed(document: RoundTableDocument, id: string, options?: FeedOptions): RoundTableFeed | null {
  const { urql } = useApp().api;
  const feed = useRoundTableFeed(document, id, options);
  // An ordinary effect could run after the first event.
  useLayoutEffect(() => {
    if (!feed) return;
    const variables = { id: feed.roundTableId };
    const addsPresentation = (event: RoundTableEvent): boolean =>
      "presentation" in event &&
      !urql
        .readQuery(AgendaPresentationsDocument, variables, { requestPolicy: "cache-only" })
        ?.data?.roundTable?.agendaItems.some(({ presentation }) => presentation?.id === event.presentation.id);
    feed.queryAfter(changesBreakouts, AgendaBreakoutsDocument, variables);
    feed.queryAfter(changesFocus, FocusedTextDocument, variables);
    feed.queryAfter(addsPresentation, AgendaPresentationsDocument, variables);
  }, [urql, feed]);
  return feed;
}
