import { focusedText } from "../../parts/text/focus.js";
import { openAmendments } from "../../parts/text/voting-order.js";
import { alternativeStep, nextItem, nextStep, type Situation, type Step } from "./next-step.js";
import {
  allowsConsensus,
  isUndecided,
  isWithGroup,
  type Obstacle,
  obstacleToBallot,
  questionOn,
  takesMotions,
} from "./questions.js";
import { currentItem } from "./shown.js";
import type { Item, RoundTable, Text, TextDetails } from "./types.js";

/** What the bar offers the chair. */
export interface Offer {
  readonly step: Step | null;
  /** If there is one, the bar names it instead of showing the button. */
  readonly obstacle: Obstacle | null;
  readonly alternative: Step | null;
}

/** Returns the part of the situation that the round table, its ballot and its current text tell. */
export function situationOf(
  roundTable: RoundTable,
  ballot: Situation["ballot"],
  text: TextDetails | null,
  otherItem: Item | undefined,
): Situation {
  const item = currentItem(roundTable);
  return {
    sitting: roundTable.state,
    mayTakeChair: roundTable.presidingOfficer === null && roundTable.myAdmission.mayTakeChair,
    ballot,
    isCalling: false,
    hasStrawPoll: roundTable.openStrawPoll !== null,
    showsPriorities: item?.showsPriorityTable,
    otherItem: otherItem?.state,
    question: text && questionOn(text),
    mayGoThrough:
      !!text && allowsConsensus(roundTable) && !isWithGroup(text) && focusedText(roundTable)?.id !== text.id,
    mayForward: roundTable.kind === "REGIONAL" && text?.state === "ADOPTED" && Boolean(text.forwardingTargets?.length),
    hasNextText: nextText(roundTable, text) !== undefined,
    isItemEmpty: isItemEmpty(roundTable),
    hasCurrentItem: item !== undefined,
    hasNextItem: nextItem(roundTable.agendaItems) !== undefined,
  };
}

export function isItemEmpty(roundTable: RoundTable): boolean {
  const item = currentItem(roundTable);
  if (!item) return false;
  const { recommendations, breakout, presentation, showsPriorityTable, speakersList } = item;
  const hasDebate = roundTable.speaker !== null || speakersList.isOpen || speakersList.queue.length > 0;
  return recommendations.length === 0 && !breakout && !presentation && !showsPriorityTable && !hasDebate;
}

export function offerIn(situation: Situation, roundTable: RoundTable, text: TextDetails | null): Offer {
  const step = nextStep(situation);
  const obstacle = step && obstacleTo(step, roundTable, text);
  const usual = alternativeStep(situation);
  if (usual && !obstacleTo(usual, roundTable, text) && (usual !== "motion" || takesMotions(text!)))
    return { step, obstacle, alternative: usual };
  // Another text need not wait for this one.
  return { step, obstacle, alternative: obstacle === "draftingGroup" && situation.hasNextText ? "nextText" : null };
}

export function obstacleTo(step: Step, roundTable: RoundTable, text: TextDetails | null): Obstacle | null {
  const { conference, quorum } = roundTable;
  if ((step === "openSitting" || step === "resumeSitting") && conference.state !== "IN_SESSION") return "conference";
  if (step === "openSitting")
    return conference.ruleSet.quorum.at.includes("OPEN_SITTING") && !quorum.isMet ? "quorum" : null;
  if (!text) return null;
  if (step === "motion") return obstacleToBallot(roundTable, text, "MOTION");
  if (!step.startsWith("vote")) return null;
  return obstacleToBallot(roundTable, text, openAmendments(text).length > 0 ? "AMENDMENT" : "TEXT");
}

/** Returns another text of the item under discussion that is not decided. */
export const nextText = (roundTable: RoundTable, text: TextDetails | null): Text | undefined =>
  currentItem(roundTable)?.recommendations.find((one) => one.id !== text?.id && isUndecided(one));
