import type { LiveEvent } from "../../event-log/live-event.js";
import type { EventFilter } from "../../event-log/subscription.types.js";
import { VOTE_KINDS } from "./feed.service.js";

/** The least time between two totals, unless another event comes between them. */
const INTERVAL_MS = 350;

/**
 * Narrows a filter for clients that show only the totals of a ballot. The event of a vote has the totals after it, so it
 * replaces the earlier ones. A vote is left out only for a later one that is sent, so the last totals always arrive.
 */
export function withLatestVotes(filter: EventFilter | undefined): EventFilter {
  return {
    key: `latest votes ${filter?.key ?? ""}`,
    condition: filter?.condition ?? { sql: "true", values: [] },
    intervalMs: INTERVAL_MS,
    select: async (events, attributes) => withoutReplacedVotes((await filter?.select(events, attributes)) ?? events),
  };
}

function withoutReplacedVotes(events: readonly LiveEvent[]): LiveEvent[] {
  const isVote = ({ kind }: LiveEvent): boolean => VOTE_KINDS.has(kind);
  const latest = new Map(events.filter(isVote).map((vote) => [vote.payload["ballotId"], vote]));
  return events.filter((event) => !isVote(event) || latest.get(event.payload["ballotId"]) === event);
}
