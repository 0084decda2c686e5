import { useEffect } from "react";
import type { CombinedError } from "urql";
import {
  DelegateBallotDocument,
  DelegateOwnEventsDocument,
  DelegateOwnVoteDocument,
} from "../../api/generated/delegate.js";
import { isTranslation, ofBallot } from "../../live/event-subjects.js";
import { LONG_SPREAD } from "../../live/round-table-feed.js";
import { ask, Store } from "../../live/stores.js";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed, useFeedState } from "../../parts/app-context.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import type { Ballot } from "./viewer.js";

/** Minimum time between two queries for the delegation's own secret vote while others are voting, in milliseconds. */
const EVERY = 5_000;

/** Returns a ballot. It is queried once, and events keep it up to date. */
export function useBallot(id: string | undefined): {
  readonly ballot: Ballot | undefined;
  readonly error: CombinedError | undefined;
  readonly refetch: () => void;
} {
  const variables = { id: id ?? "", locale: locale() };
  const { data, error, refetch } = useRoundTableQuery(DelegateBallotDocument, variables, {
    pause: !id,
    changedBy: (event) => isTranslation(event) || ofBallot(id ?? null, /^VoteIntention/)(event),
    spread: LONG_SPREAD,
  });
  return { ballot: data?.ballot ?? undefined, error, refetch };
}

/** Returns one of the current ballots, which the page loads anyway. Unlike `useBallot`, it asks nothing when the id changes. */
export function useWatchedBallot(id: string | undefined): Ballot | undefined {
  const variables = { id: id ?? "", locale: locale() };
  const [{ data }] = useQuery({ query: DelegateBallotDocument, variables, pause: !id, requestPolicy: "cache-only" });
  return id && data?.ballot?.id === id ? data.ballot : undefined;
}

/** Keeps the delegation's own votes up to date. The events of the round table do not say which delegation has voted. */
export function useOwnEvents(): void {
  const feed = useFeed();
  const { loadCount } = useFeedState();
  useEffect(() => feed.followAlso(DelegateOwnEventsDocument), [feed, loadCount]);
}

/**
 * Notices when a colleague votes in a secret ballot. An event for that would record when the delegation has voted. So a
 * page that still shows no vote asks when the published turnout has changed, and after the close.
 */
export function useOwnSecretVote(id: string, ballot: Ballot | undefined): void {
  const { api } = useApp();
  const feed = useFeed();
  const isWaiting = ballot?.mode === "SECRET" && ballot.hasVoted === false;
  useEffect(() => {
    if (!isWaiting) return;
    const store = new Store({
      initial: -Infinity,
      load: (signal) =>
        ask(api.urql, DelegateOwnVoteDocument, { id }, signal).then(() => ({ data: performance.now() })),
    });
    // Spread over one second, so that the phones in a hall do not all send the query at once.
    const pause = (): number => Math.max(0, store.getState().data! + EVERY - performance.now()) + Math.random() * 1_000;
    const mayHaveVoted = ofBallot(id, /^(TurnoutChanged|BallotClosed|BallotCancelled)/);
    const stops = [store.watch(), feed.onEvent((event) => mayHaveVoted(event) && store.invalidate(pause()))];
    return () => stops.forEach((stop) => stop());
  }, [api, feed, id, isWaiting]);
}
