import { useEffect } from "react";
import type { CombinedError } from "urql";
import {
  DelegateBallotDocument,
  DelegateOwnEventsDocument,
  DelegateOwnVoteDocument,
} from "../../api/generated/delegate.js";
import { ofBallot } from "../../live/event-subjects.js";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed, useFeedState } from "../../parts/app-context.js";
import { useRoundTableQuery } from "../../parts/use-round-table-query.js";
import type { Ballot } from "./viewer.js";
import { useQuery } from "../../parts/use-query.js";

/** Minimum time between two queries for the delegation's own secret vote while others are voting, in milliseconds. */
const EVERY = 5_000;

/** Returns a ballot. It is queried once, and events keep it up to date. */
export function useBallot(id: string): {
  readonly ballot: Ballot | undefined;
  readonly error: CombinedError | undefined;
  readonly refetch: () => void;
} {
  const { data, error, refetch } = useRoundTableQuery(DelegateBallotDocument, { id, locale: locale() });
  return { ballot: data?.ballot ?? undefined, error, refetch };
}

/** Returns a ballot from the cache, for parts of the page outside of its card. */
export function useCachedBallot(id: string | undefined): Ballot | undefined {
  const [{ data }] = useQuery({
    query: DelegateBallotDocument,
    variables: { id: id ?? "", locale: locale() },
    pause: id === undefined,
    requestPolicy: "cache-first",
  });
  return data?.ballot ?? undefined;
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
  const isWaiting = ballot?.hasVoted === false;
  useEffect(() => {
    if (!isWaiting) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let checkedAt = -Infinity;
    const ask = (): void => {
      timer = undefined;
      checkedAt = performance.now();
      void api.urql.query(DelegateOwnVoteDocument, { id }, { requestPolicy: "network-only" }).toPromise();
    };
    const mayHaveVoted = ofBallot(id, /^(TurnoutChanged|BallotClosed|BallotCancelled)/);
    const off = feed.onEvent((event) => {
      if (!mayHaveVoted(event)) return;
      // Spread over one second, so that the phones in a hall do not all send the query at once.
      timer ??= setTimeout(ask, Math.max(0, checkedAt + EVERY - performance.now()) + Math.random() * 1_000);
    });
    return () => {
      clearTimeout(timer);
      off();
    };
  }, [api, feed, id, isWaiting]);
}
