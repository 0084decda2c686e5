import { useEffect, useRef } from "react";
import type { CombinedError } from "urql";
import { DelegateBallotDocument, DelegateOwnVoteDocument } from "../../api/generated/delegate.js";
import { ofBallot } from "../../live/event-subjects.js";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed } from "../../parts/app-context.js";
import { SHORT_SPREAD, useRoundTableQuery } from "../../parts/use-round-table-query.js";
import type { Ballot } from "./viewer.js";
import { useQuery } from "../../parts/use-query.js";

/** Minimum time between two queries for the delegation's own vote while others are voting, in milliseconds. */
const EVERY = 5_000;

/**
 * Returns a ballot. The cache updates it from events; it is queried again after events that do not contain the new
 * values.
 */
export function useBallot(id: string): {
  readonly ballot: Ballot | undefined;
  readonly error: CombinedError | undefined;
  readonly refetch: () => void;
} {
  const { data, error, refetch } = useRoundTableQuery(
    DelegateBallotDocument,
    { id, locale: locale() },
    {
      changedBy: ofBallot(id, /^(ConsensusObjected|AdmittedToBallot)/),
      spread: SHORT_SPREAD,
    },
  );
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

/**
 * Keeps the delegation's own vote up to date. Events do not say which delegation has voted, so a vote may be that of a
 * colleague. Once the delegation has voted, only changed votes matter.
 */
export function useOwnVote(id: string, hasVoted: boolean): void {
  const { api } = useApp();
  const feed = useFeed();
  const voted = useRef(hasVoted);
  voted.current = hasVoted;
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let checkedAt = -Infinity;
    const ask = (): void => {
      timer = undefined;
      checkedAt = performance.now();
      void api.urql.query(DelegateOwnVoteDocument, { id }, { requestPolicy: "network-only" }).toPromise();
    };
    const off = feed.onEvent((event) => {
      const isWorthIt =
        event.__typename === "VoteChangedEvent" ||
        ((event.__typename === "VoteCastEvent" || event.__typename === "TurnoutChangedEvent") && !voted.current);
      if (!isWorthIt || event.ballot.id !== id) return;
      // Spread over one second, so that the phones in a hall do not all send the query at once.
      timer ??= setTimeout(ask, Math.max(0, checkedAt + EVERY - performance.now()) + Math.random() * 1_000);
    });
    return () => {
      clearTimeout(timer);
      off();
    };
  }, [api, feed, id]);
}
