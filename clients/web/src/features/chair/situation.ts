import { mayOpenWith } from "../../parts/round-table/quorum.js";
import { isHearingRegions } from "../../parts/round-table/rests-on-cards.js";
import { openAmendments } from "../../parts/text/voting-order.js";
import { afterObjection } from "./disagreement.js";
import { nextItem, type Situation, type Step } from "./next-step.js";
import { isUndecided, isWithGroup, type Obstacle, obstacleToBallot, questionOn } from "./questions.js";
import { currentItem, type Shown } from "./shown.js";
import type { Item, RoundTable, Text, TextDetails } from "./types.js";

/** Returns the part of the situation that the round table, its ballot and its current text tell. */
export function situationOf(
  roundTable: RoundTable,
  ballot: Situation["ballot"],
  text: TextDetails | null,
  { otherItem, draftedId, textId, currentTextId }: Shown,
): Omit<Situation, "stage"> {
  const item = currentItem(roundTable);
  return {
    sitting: roundTable.state,
    split: splitOf(roundTable),
    isBetweenSplits:
      roundTable.meetsOnlyInSplits &&
      roundTable.state !== "OPEN" &&
      !roundTable.splitItem &&
      roundTable.conference.myRoundTable !== null,
    mayTakeChair: roundTable.presidingOfficer === null && roundTable.myAdmission.mayTakeChair,
    ballot,
    isCalling: false,
    hasStrawPoll: roundTable.openStrawPoll !== null,
    showsPriorities: item?.showsPriorityTable,
    hasRegionsMet: Boolean(item?.regionsThatMet.length),
    mayShowTable: isHearingRegions(item) && draftedId === undefined && Boolean(item?.priorityTable?.reports.length),
    otherItem: otherItem?.state,
    isOtherItemSplit: otherItem !== undefined && otherItem.id === roundTable.splitItem?.id,
    question: text && questionOn(text),
    showsOtherText: textId !== currentTextId,
    isDrafting: draftedId !== undefined,
    isTextWaiting: !!text && !isWithGroup(text) && text.ballots.every(({ isAgreement }) => isAgreement),
    objection: text && !isWithGroup(text) ? afterObjection(text) : undefined,
    hasText: item?.recommendations.some(({ state }) => state !== "WITHDRAWN") ?? false,
    mayForward: roundTable.kind === "REGIONAL" && text?.state === "ADOPTED" && Boolean(text.forwardingTargets?.length),
    hasNextText: nextText(roundTable, text) !== undefined,
    isItemEmpty:
      item !== undefined && !item.presentation && !isDebating(roundTable, item) && item.speakersList.speechCount === 0,
    hasCurrentItem: item !== undefined,
    hasNextItem: nextItem(roundTable.agendaItems) !== undefined,
  };
}

export const splitOf = ({ splitItem, kind }: RoundTable): Situation["split"] =>
  splitItem ? (kind === "PLENARY" ? "PLENARY" : "REGION") : undefined;

export const isDebating = ({ speaker }: RoundTable, { speakersList }: Item): boolean =>
  speaker !== null || speakersList.isOpen || speakersList.queue.length > 0;

/** Returns why the server would refuse a step, although it is the next one. */
export function obstacleTo(step: Step, roundTable: RoundTable, text: TextDetails | null): Obstacle | null {
  const { conference, quorum } = roundTable;
  if ((step === "openSitting" || step === "resumeSitting") && conference.state !== "IN_SESSION") return "conference";
  if (step === "openSitting")
    return conference.ruleSet.quorum.at.includes("OPEN_SITTING") && !mayOpenWith(quorum) ? "quorum" : null;
  if (!text || step !== "vote") return null;
  return obstacleToBallot(roundTable, text, openAmendments(text).length > 0 ? "AMENDMENT" : "TEXT");
}

/** Returns another text of the item under discussion that is not decided. */
export const nextText = (roundTable: RoundTable, text: TextDetails | null): Text | undefined =>
  currentItem(roundTable)?.recommendations.find((other) => other.id !== text?.id && isUndecided(other));
