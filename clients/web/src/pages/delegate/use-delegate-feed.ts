import { useEffect, useLayoutEffect } from "react";
import {
  DelegateChairCallsDocument,
  DelegateDetailsDocument,
  DelegateRoundTableDocument,
  DelegateSeatsDocument,
} from "../../api/generated/delegate.js";
import { OwnDelegationDocument, OwnRoundTableDocument } from "../../api/generated/session.js";
import type { Viewer } from "../../features/delegation/viewer.js";
import { ofType, renamesOneOf } from "../../live/event-subjects.js";
import { queryServer } from "../../live/repeated-queries.js";
import type { RoundTableFeed } from "../../live/round-table-feed.js";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed, useFeedState } from "../../parts/app-context.js";
import { useRoomFeed } from "../../parts/requests/use-round-table-feed.js";

const changesSeats = ofType(/^(Seats|Delegation)ChangedEvent/);
const changesPlace = ofType(/^SplitChangedEvent/);
const changesCalls = ofType(/^ChairCallChangedEvent/);
const changesDetails = ofType(/^(Conference|Programme|Rules|RoundTable)ChangedEvent|^TranslationSwitched/);
const changesFunctions = ofType(/^(DelegateFunctionChanged|HeadHandedOver)Event/);

/** Follows a round table for a phone. After a change of the structure, it sends one small query that all phones share. */
export function useDelegateFeed(id: string): RoundTableFeed | null {
  const feed = useRoomFeed(DelegateRoundTableDocument, id, { queriesStructure: true });
  // An ordinary effect could run after the first event.
  useLayoutEffect(() => {
    if (!feed) return;
    const variables = { id: feed.roundTableId, locale: locale() };
    feed.queryAfter(changesSeats, DelegateSeatsDocument, variables);
    feed.queryAfter(changesDetails, DelegateDetailsDocument, variables);
    feed.queryAfter(changesCalls, DelegateChairCallsDocument, { id: feed.roundTableId });
    feed.queryAfter(changesPlace, OwnRoundTableDocument, { locale: locale() });
  }, [feed]);
  return feed;
}

/**
 * Loads the page again when a name or function in the own delegation changes, or the user is appointed. Whoever
 * waits in a split plenary can also get a region.
 */
export function useOwnChanges(viewer: Viewer | null | undefined): void {
  const feed = useFeed();
  const [delegates, ownId] = [viewer?.delegation.delegates, viewer?.participationId];
  const delegationId = viewer?.delegation.id;
  const isWaiting = viewer?.roundTable.kind === "PLENARY" && viewer.roundTable.splitItem !== null;
  useLayoutEffect(() => {
    const people = delegates?.map(({ participation }) => participation) ?? [];
    return feed.onEvent((event) => {
      const isAppointed = event.__typename === "AdmissionGrantedEvent" && event.participation.id === ownId;
      // Only a phone that has slept through a change of its country gets this.
      const isReadmitted = event.__typename === "AdmissionEndedEvent" && event.participation.id === ownId;
      const mayMove = isWaiting && event.__typename === "DelegationChangedEvent";
      const hasNewFunctions = changesFunctions(event) && "delegation" in event && event.delegation.id === delegationId;
      if (isAppointed || isReadmitted || mayMove || hasNewFunctions || renamesOneOf(event, people)) feed.restart();
    });
  }, [feed, delegates, delegationId, ownId, isWaiting]);
}

/** Opens the page anew when the secretariat has corrected the user's country. That ends the feed. */
export function useCountryChange(viewer: Viewer | null | undefined): void {
  const { api, session } = useApp();
  const { ended } = useFeedState();
  const delegationId = viewer?.delegation.id;
  useEffect(() => {
    if (!ended || !delegationId) return;
    void queryServer(api.urql, OwnDelegationDocument, {}, Infinity).then(({ data }) => {
      const own = data?.viewer.participations[0]?.delegation;
      if (own && own.id !== delegationId) session.reopen();
    });
  }, [api, session, ended, delegationId]);
}
