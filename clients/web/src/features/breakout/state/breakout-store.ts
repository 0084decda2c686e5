import type { Loaded } from "../../../../../sdk/store.js";
import {
  BreakoutDocument,
  BreakoutEventsDocument,
  BreakoutIdeasDocument,
  BreakoutOurPrioritiesDocument,
} from "../../../api/generated/breakout.js";
import type { BreakoutEventsSubscription } from "../../../api/generated/types.js";
import type { Api } from "../../../live/client.js";
import { ask, Store } from "../../../live/stores.js";
import { uncachedSubscribe } from "../../../live/uncached-subscribe.js";
import { AnswerTracker } from "./answer-tracker.js";
import { type Breakout, breakoutOf, withEvents } from "./breakout-state.js";

interface Subject {
  readonly id: string;
  readonly agendaItemId: string;
  readonly roundTableId: string;
  /** The delegation of the viewer. */
  readonly delegationId: string | null;
}

/**
 * Loads a breakout once and applies its events, at most ten times a second. Thousands of ideas would slow down the cache, so
 * neither passes through it. Responses to mutations add only what is the user's own, so they cannot overwrite an event.
 */
export class BreakoutStore extends Store<Breakout, BreakoutEventsSubscription> {
  readonly answer: AnswerTracker;

  constructor(api: Api, { id, delegationId, ...variables }: Subject) {
    const { urql } = api.uncached;
    super({
      load: (signal, extend) => {
        this.answer.reset();
        return loadBreakout(urql, id, signal, extend);
      },
      subscription: { subscribe: uncachedSubscribe(api), query: BreakoutEventsDocument, variables },
      apply: (breakout, messages) => {
        const events = messages.map(({ roundTableEvents }) => roundTableEvents);
        return withEvents(breakout, events, { delegationId, now: performance.now() });
      },
      // With hidden names, no event says whose the new idea is, and who supports it.
      needsLoad: ({ roundTableEvents: event }, breakout) =>
        Boolean(delegationId && breakout?.hidesNames && "replacedIdeaId" in event && event.replacedIdeaId),
      spread: 2_000,
      interval: 100,
    });
    this.answer = new AnswerTracker({
      breakout: () => this.getState().data,
      change: this.change,
      load: async () => {
        const { data, error } = await urql.query(BreakoutOurPrioritiesDocument, { id });
        // The whole breakout has the answer too, and the store asks until it arrives.
        if (error) this.invalidate();
        return !error && data?.node && "ranking" in data.node ? data.node.ranking : null;
      },
    });
    this.onEvent(({ roundTableEvents: event }) => {
      if (event.__typename === "RankingAnsweredEvent" && event.answeredBy?.id === delegationId)
        this.answer.noteEvent(event.ranking.id);
      if (event.__typename === "RankingOpenedEvent" && delegationId && this.getState().data?.ranking)
        this.answer.noteNewRanking();
    });
  }
}

/** Later pages are newer than the cursor. That does no harm, because events can be applied twice. */
async function loadBreakout(
  urql: Api["urql"],
  id: string,
  signal: AbortSignal,
  extend: () => void,
): Promise<Loaded<Breakout> | null> {
  const { node: loaded } = await ask(urql, BreakoutDocument, { id }, signal);
  if (!loaded || !("topics" in loaded)) return null;
  let page = loaded.ideas;
  const edges = [...page.edges];
  while (page.pageInfo.hasNextPage) {
    extend();
    const { node: more } = await ask(urql, BreakoutIdeasDocument, { id, after: page.pageInfo.endCursor }, signal);
    if (!more || !("ideas" in more)) return null;
    page = more.ideas;
    edges.push(...page.edges);
  }
  const ideas = edges.map(({ node }) => node);
  return { data: breakoutOf(loaded, ideas), cursor: loaded.agendaItem.roundTable.liveCursor };
}
