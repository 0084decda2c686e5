import type { AgendaItemState, BallotMode, BallotState, RoundTableState } from "../../api/generated/types.js";

/** Everything that decides which step comes next. */
export interface Situation {
  readonly sitting: RoundTableState;
  /** Whether nobody presides and the viewer may take the chair. */
  readonly mayTakeChair: boolean;
  /** The ballot that is open, or whose result is not announced yet. */
  readonly ballot: { readonly state: BallotState; readonly mode: BallotMode } | null;
  /** Whether people wait whom the viewer can admit together. */
  readonly mayAdmit?: boolean;
  /** Whether a roll-call vote has delegations left to call. */
  readonly isCalling: boolean;
  readonly hasStrawPoll?: boolean;
  /** Whether a poll of the item's presentation is open. */
  readonly hasPoll?: boolean;
  /** Whether the screens show the priorities of the regions. */
  readonly showsPriorities?: boolean | undefined;
  /** The state of the item that the page shows instead of the one under discussion. */
  readonly otherItem?: AgendaItemState | undefined;
  /** The open breakout of the item under discussion. "HIDDEN": the page shows something else than its board. */
  readonly breakout?: BreakoutSituation | "HIDDEN" | "LOADING" | undefined;
  /** A private draft of the staff for the item under discussion. "OPEN": the page shows it. */
  readonly draft?: "OPEN" | "WAITING" | undefined;
  /** What the round table can vote on now. "AGAIN": the last vote had no quorum or was a tie. */
  readonly question: "AGAIN" | "AMENDMENT" | "TEXT" | null;
  /** Whether the rules allow to agree amendments without a vote, and the text is not on the screens yet. */
  readonly mayGoThrough?: boolean;
  /** Whether the adopted text can go to the plenary. */
  readonly mayForward: boolean;
  /** Whether the item has another text that is not decided. */
  readonly hasNextText?: boolean;
  /** Whether nothing has begun under the item under discussion. */
  readonly isItemEmpty?: boolean;
  readonly hasCurrentItem: boolean;
  readonly hasNextItem: boolean;
}

export interface BreakoutSituation {
  readonly ideaCount: number;
  readonly topicCount: number;
  readonly ranking: { readonly isOpen: boolean; readonly isReported: boolean; readonly canBeReported: boolean } | null;
  /** Whether a topic has the first rank, and the item has no text yet. */
  readonly needsText?: boolean;
}

const BREAKOUT_PLACES = {
  waitForIdeas: 1,
  newTopic: 1,
  askForPriorities: 1,
  closeRanking: 2,
  reportPriorities: 3,
  draftFromPriority: 1,
  endBreakout: 2,
} as const;

/**
 * The place of each step in the bar: 1 begins something, 2 ends it, 3 announces it. So no button appears where one with
 * another meaning was a moment ago.
 */
export const PLACES = {
  takeChair: 1,
  admit: 1,
  openSitting: 1,
  resumeSitting: 1,
  askForIdeas: 1,
  callNext: 1,
  goThrough: 1,
  voteAgain: 1,
  voteOnAmendment: 1,
  voteOnText: 1,
  motion: 1,
  forward: 1,
  nextText: 1,
  goToItem: 1,
  backToItem: 1,
  finishItem: 1,
  nextItem: 1,
  backToBoard: 1,
  showText: 1,
  adoptByConsensus: 2,
  closeVote: 2,
  closeStrawPoll: 2,
  closePoll: 2,
  hidePriorities: 2,
  countdown: 2,
  closeSitting: 2,
  announce: 3,
  ...BREAKOUT_PLACES,
} as const;

export type Step = keyof typeof PLACES;
export type BreakoutStep = keyof typeof BREAKOUT_PLACES;

export const isBreakoutStep = (step: Step): step is BreakoutStep => step in BREAKOUT_PLACES;

/** Returns the one step that comes next; null after the end of the sitting, and while the board loads. */
export function nextStep(situation: Situation): Step | null {
  const { sitting, ballot } = situation;
  if (sitting === "CLOSED" || sitting === "CANCELLED") return null;
  // The chair cannot change while a ballot is open.
  if (situation.mayTakeChair && (!ballot || ballot.state === "CLOSED")) return "takeChair";
  if (sitting === "SCHEDULED") return situation.mayAdmit ? "admit" : "openSitting";
  if (sitting === "SUSPENDED") return "resumeSitting";
  if (ballot?.state === "LOCKING") return "countdown";
  if (ballot?.state === "CLOSED") return "announce";
  if (ballot?.mode === "CONSENSUS") return "adoptByConsensus";
  if (ballot) return situation.isCalling ? "callNext" : "closeVote";
  if (situation.hasStrawPoll) return "closeStrawPoll";
  return situation.hasPoll ? "closePoll" : workStep(situation);
}

/** The step when nobody is asked anything. It never concerns what the page or the room does not see. */
function workStep(situation: Situation): Step | null {
  const { breakout, draft, otherItem } = situation;
  if (otherItem === "PENDING") return "goToItem";
  if (otherItem && situation.hasCurrentItem) return "backToItem";
  if (draft === "OPEN") return "showText";
  if (situation.showsPriorities && (breakout || situation.question)) return "hidePriorities";
  if (breakout === "LOADING") return null;
  if (breakout) return breakout === "HIDDEN" ? "backToBoard" : breakoutStep(breakout, draft !== undefined);
  return textStep(situation) ?? stepWithoutText(situation);
}

function stepWithoutText(situation: Situation): Step {
  if (situation.draft) return "showText";
  return situation.isItemEmpty ? "askForIdeas" : (followingStep(situation) ?? "closeSitting");
}

/** Finishing an item takes up the next one. The last item is finished too, because the end of the sitting leaves it pending. */
function followingStep({ hasNextText, hasCurrentItem, hasNextItem }: Situation): Step | null {
  if (hasNextText) return "nextText";
  return hasCurrentItem ? "finishItem" : hasNextItem ? "nextItem" : null;
}

/** Returns what can be done with the text. During a breakout, it is one of the other steps. */
export function textStep({ question, mayGoThrough, mayForward }: Situation): Step | null {
  if (question === "AGAIN") return "voteAgain";
  if (question === "AMENDMENT") return mayGoThrough ? "goThrough" : "voteOnAmendment";
  if (question) return "voteOnText";
  return mayForward ? "forward" : null;
}

/** The ranking decides first, because the chair can skip the steps before it. */
function breakoutStep({ ideaCount, topicCount, ranking, needsText }: BreakoutSituation, hasDraft: boolean): Step {
  if (ranking?.isOpen) return "closeRanking";
  if (ranking?.canBeReported && !ranking.isReported) return "reportPriorities";
  if (ranking) return hasDraft ? "showText" : needsText ? "draftFromPriority" : "endBreakout";
  if (ideaCount === 0) return "waitForIdeas";
  return topicCount < 2 ? "newTopic" : "askForPriorities";
}

/**
 * Returns a step that the chair can take instead of the next one. A text does not have to go to the plenary before the next item
 * begins, an item does not need ideas, and a motion takes precedence over the vote on a text or an amendment.
 */
export function alternativeStep(situation: Situation): Step | null {
  const next = nextStep(situation);
  if (next === "voteOnText" || next === "voteOnAmendment") return "motion";
  if (next === "goThrough") return "voteOnAmendment";
  if (next === "goToItem") return situation.hasCurrentItem ? "backToItem" : null;
  if (situation.otherItem && (next === "backToItem" || next === "nextItem" || next === "closeSitting"))
    return "goToItem";
  return next === "forward" || next === "askForIdeas" ? followingStep(situation) : null;
}

/**
 * Returns the next pending item after the current one or, if there is none, after the last one that was taken up or deferred.
 * Items that were passed over come at the end.
 */
export function nextItem<Item extends { readonly state: AgendaItemState }>(items: readonly Item[]): Item | undefined {
  const current = items.findIndex(({ state }) => state === "UNDER_DISCUSSION");
  const last = current >= 0 ? current : items.findLastIndex(({ state }) => state !== "PENDING");
  const isPending = ({ state }: Item): boolean => state === "PENDING";
  return items.slice(last + 1).find(isPending) ?? items.find(isPending);
}
