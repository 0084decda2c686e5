import type { AgendaItemState, BallotMode, BallotState, RoundTableState } from "../../api/generated/types.js";

/** Everything that decides which step comes next. */
export interface Situation {
  readonly sitting: RoundTableState;
  /** While the regions meet: whether this is the plenary, or a region that takes part. */
  readonly split?: "PLENARY" | "REGION" | undefined;
  /** Whether this is a region that waits for the next split, and the viewer is admitted to the plenary. */
  readonly isBetweenSplits?: boolean;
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
  /** Whether regions have come back to the item under discussion. */
  readonly hasRegionsMet?: boolean;
  /** Whether the screens show their cards, which have priorities, and no text has had a ballot. */
  readonly mayShowTable?: boolean;
  /** The state of the item that the page shows instead of the one under discussion. */
  readonly otherItem?: AgendaItemState | undefined;
  /** Whether that is the item of the split. The return brings back only the work on this one. */
  readonly isOtherItemSplit?: boolean;
  /** The step at which the item is. */
  readonly stage: "ideas" | "priorities" | "text" | "vote";
  /** Another step, if the chair looks at that. */
  readonly otherStage?: Situation["stage"] | undefined;
  /** The breakout of the item under discussion. */
  readonly breakout?: BreakoutSituation | "LOADING" | undefined;
  /** A private draft of the staff for the item under discussion. "OPEN": the page shows it. */
  readonly draft?: "OPEN" | "WAITING" | undefined;
  /** What the round table can vote on now. "AGAIN": the last vote had no quorum or was a tie. */
  readonly question: "AGAIN" | "AMENDMENT" | "TEXT" | null;
  /** Whether the text waits: it is not on the screens, and nobody has voted on any of it. */
  readonly isTextWaiting?: boolean;
  /** What has become of the text after an objection to it. */
  readonly objection?: "UNCHANGED" | "CHANGED" | undefined;
  /** The texts that the plenary endorses together. "RUNNING": they have ballots. "WAITING": one is not decided. */
  readonly endorsement?: "LOADING" | "RUNNING" | "WAITING" | "DECIDED" | undefined;
  /** Whether the page shows the list of those texts. */
  readonly showsList?: boolean;
  /** Whether the room goes through the text paragraph by paragraph. */
  readonly isDrafting?: boolean;
  /** Whether two undecided texts of the item under discussion are twins, and not kept apart. */
  readonly hasTwins?: boolean;
  /** Whether the page shows two texts side by side. */
  readonly isComparing?: boolean;
  /** Whether the page shows another text than the one that the round table works on. */
  readonly showsOtherText?: boolean;
  /** Whether the item has a text that is not withdrawn. */
  readonly hasText?: boolean;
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
  readonly isOpen: boolean;
  readonly ideaCount: number;
  /** How many topics and ideas in no topic there are. */
  readonly choiceCount: number;
  readonly ranking: { readonly isOpen: boolean; readonly isReported: boolean; readonly canBeReported: boolean } | null;
}

export type SittingStep =
  | "takeChair"
  | "openSitting"
  | "resumeSitting"
  | "closePoll"
  | "hidePriorities"
  | "goToItem"
  | "backToItem"
  | "backToStage"
  | "nextItem"
  | "closeSitting";
export type BallotStep = "callNext" | "adoptByConsensus" | "closeVote" | "countdown" | "announce";
export type BreakoutStep = "waitForIdeas" | "askForPriorities" | "closeRanking" | "reportPriorities";
export type TextStep = "toText" | "openDraft" | "discuss" | "forward" | "nextText";
export type PlenaryStep = "showTable" | "compare" | "merge" | "endorse" | "toList";

/** "drafting": the paragraph on the screens decides, in `draftingStep()`. */
export type Step =
  | SittingStep
  | BallotStep
  | BreakoutStep
  | TextStep
  | PlenaryStep
  | "changeText"
  | "admit"
  | "bringBack"
  | "awaitReturn"
  | "toPlenary"
  | "closeStrawPoll"
  | "askForIdeas"
  | "writeText"
  | "showText"
  | "drafting"
  | "vote"
  | "download";

/** Returns the meaning of the filled button; null for a cancelled round table, and while the ideas load. */
export function nextStep(situation: Situation): Step | null {
  const { sitting, ballot } = situation;
  if (sitting === "CANCELLED") return null;
  if (sitting === "CLOSED") return "download";
  if (situation.split === "PLENARY") return "bringBack";
  if (situation.isBetweenSplits) return "toPlenary";
  // The chair cannot change while a ballot is open. A region needs none, and a delegate who presided could not vote.
  if (situation.mayTakeChair && !situation.split && !isVoting(situation)) return "takeChair";
  if (sitting === "SCHEDULED") return situation.mayAdmit ? "admit" : "openSitting";
  if (sitting === "SUSPENDED") return "resumeSitting";
  if (situation.endorsement === "RUNNING" && situation.showsList) return "endorse";
  if (situation.endorsement === "RUNNING" && !ballot) return "toList";
  if (ballot) return situation.otherStage ? "backToStage" : ballotStep(ballot, situation.isCalling);
  if (situation.hasStrawPoll) return "closeStrawPoll";
  return situation.hasPoll ? "closePoll" : inSight(workStep(situation), situation);
}

const isVoting = ({ ballot, endorsement }: Situation): boolean =>
  ballot ? ballot.state !== "CLOSED" : endorsement === "RUNNING";

/** The button never acts on a text that the chair does not see. "Discuss" shows it. */
function inSight(step: Step | null, { stage, otherStage = stage, showsOtherText }: Situation): Step | null {
  const isHidden = otherStage === "ideas" || otherStage === "priorities";
  const actsOnText = step === "vote" || step === "changeText" || step === "drafting" || step === "forward";
  return (actsOnText && isHidden) || (showsOtherText && (actsOnText || step === "discuss")) ? "toText" : step;
}

function ballotStep({ state, mode }: NonNullable<Situation["ballot"]>, isCalling: boolean): BallotStep {
  if (state === "LOCKING") return "countdown";
  if (state === "CLOSED") return "announce";
  if (mode === "CONSENSUS") return "adoptByConsensus";
  return isCalling ? "callNext" : "closeVote";
}

/** The step when nobody votes. */
function workStep(situation: Situation): Step | null {
  const { otherItem, otherStage, stage } = situation;
  const breakout = situation.breakout === "LOADING" ? undefined : situation.breakout;
  if (otherItem === "PENDING" && (!situation.split || situation.isOtherItemSplit)) return "goToItem";
  if (!situation.hasCurrentItem) return followingStep(situation);
  if (otherItem) return "backToItem";
  if (breakout?.ranking?.isOpen) return "closeRanking";
  if (situation.draft === "OPEN") return "showText";
  const afterRegions = plenaryStep(situation);
  if (afterRegions !== undefined) return afterRegions;
  const shownStage = otherStage ?? stage;
  const isHidden = situation.showsPriorities && shownStage !== "vote" && situation.endorsement !== "WAITING";
  if (isHidden && (breakout?.isOpen || situation.question)) return "hidePriorities";
  if (situation.breakout === "LOADING" && shownStage === "ideas") return null;
  if (otherStage) return stepThatBegins(otherStage, situation, breakout) ?? "backToStage";
  const ofIdeas = stage === "ideas" || stage === "priorities" ? breakoutStep(situation, breakout) : null;
  return ofIdeas ?? textStep(situation) ?? followingStep(situation);
}

/** From the regions' cards to the joint table, the twins and the endorsement. Undefined if none of these is next. */
function plenaryStep(situation: Situation): PlenaryStep | null | undefined {
  const { stage, otherStage, endorsement } = situation;
  if (situation.isComparing) return "merge";
  if (situation.mayShowTable && (otherStage ?? stage) === "priorities") return "showTable";
  // A text with open changes cannot be merged, so those on the screens are settled first.
  const isSettling = situation.isDrafting && situation.question !== "TEXT";
  if (situation.hasTwins && !isSettling && !otherStage && stage !== "ideas") return "compare";
  if (endorsement === "LOADING") return null;
  return endorsement === "WAITING" && situation.showsList ? "endorse" : undefined;
}

/** This is how the chair skips a step. Null if it has begun already, or cannot begin. */
function stepThatBegins(
  stage: Situation["stage"],
  situation: Situation,
  breakout: BreakoutSituation | undefined,
): Step | null {
  switch (stage) {
    case "ideas":
      return breakout?.isOpen || breakout?.ideaCount || breakout?.ranking ? null : "askForIdeas";
    case "priorities":
      return breakout && !breakout.ranking && breakout.choiceCount >= 2 ? "askForPriorities" : null;
    case "text":
      if (situation.stage !== "vote") return textStep(situation) ?? "writeText";
      if (situation.objection) return textStep(situation);
      return situation.question && situation.question !== "AGAIN" ? "discuss" : null;
    case "vote":
      return situation.question ? "vote" : situation.draft && !situation.hasText ? "openDraft" : null;
  }
}

function breakoutStep(situation: Situation, breakout: BreakoutSituation | undefined): Step | null {
  const { ranking, isOpen, ideaCount = 0, choiceCount = 0 } = breakout ?? {};
  if (ranking?.canBeReported && !ranking.isReported && !situation.split) return "reportPriorities";
  if (ranking) return situation.hasText || situation.draft ? null : "writeText";
  if (situation.showsPriorities || (situation.hasRegionsMet && !isOpen)) return null;
  if (ideaCount > 0 && choiceCount >= 2) return "askForPriorities";
  if (isOpen) return "waitForIdeas";
  if (ideaCount > 0) return "writeText";
  return situation.isItemEmpty ? "askForIdeas" : null;
}

function textStep(situation: Situation): Step | null {
  const { question, objection, isDrafting, isTextWaiting, mayForward, draft, split } = situation;
  if (objection === "UNCHANGED") return "changeText";
  if (question === "AGAIN" || objection) return "vote";
  if (isDrafting) return "drafting";
  if (question) return isTextWaiting ? "discuss" : "vote";
  if (mayForward && !split) return "forward";
  return draft ? "openDraft" : null;
}

/** Going on to the next item, or ending the meeting, also finishes the item under discussion. */
export function followingStep({ hasNextText, hasNextItem, split, endorsement }: Situation): Step {
  if (endorsement === "WAITING") return "toList";
  if (hasNextText) return "nextText";
  // The return sends the region's priorities and texts, and finishes its item.
  if (split) return "awaitReturn";
  return hasNextItem ? "nextItem" : "closeSitting";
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
