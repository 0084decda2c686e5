import { AgendaItemState } from "../../round-table/agenda-items/agenda-item.entity.js";
import { type Recommendation, RecommendationState } from "../../recommendation/recommendation.entity.js";
import type { Wording } from "../wording.js";

interface ItemFacts {
  readonly state: AgendaItemState;
  readonly texts: readonly Recommendation[];
  /** Whether somebody spoke on the item, or the room was asked. */
  readonly wasDiscussed: boolean;
  readonly isRoundTableClosed: boolean;
}

/**
 * Returns the last sentence about an item. An item that the chair left without closing it has the state PENDING, whatever was
 * decided under it. So the sentence follows from what happened.
 */
export function itemStateSentence(wording: Wording, facts: ItemFacts): string {
  const { state, texts, wasDiscussed, isRoundTableClosed } = facts;
  const isRunning = state === AgendaItemState.UNDER_DISCUSSION && !isRoundTableClosed;
  if (isRunning || state === AgendaItemState.CLOSED || state === AgendaItemState.DEFERRED)
    return wording.text(`item.${state}`);
  if (texts.some((text) => DECIDED.includes(text.state))) {
    const open = texts.filter((text) => UNDECIDED.includes(text.state)).map(({ symbol }) => symbol);
    return wording.text(open.length > 0 ? "item.partlyDecided" : "item.decided", { symbols: wording.list(open) });
  }
  if (wasDiscussed || texts.some((text) => text.state === RecommendationState.UNDER_CONSIDERATION))
    return wording.text("item.discussed");
  return wording.text(isRoundTableClosed ? "item.noDecision" : "item.PENDING");
}

const { ADOPTED, FORWARDED, NOT_ADOPTED, DEFERRED, PROPOSED, UNDER_CONSIDERATION } = RecommendationState;
const DECIDED: readonly RecommendationState[] = [ADOPTED, FORWARDED, NOT_ADOPTED, DEFERRED];
const UNDECIDED: readonly RecommendationState[] = [PROPOSED, UNDER_CONSIDERATION];
