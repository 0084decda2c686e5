import { isHearingRegions } from "../../parts/round-table/rests-on-cards.js";
import { openAmendments } from "../../parts/text/voting-order.js";
import type { BreakoutSituation, Situation } from "./next-step.js";
import { isUndecided } from "./questions.js";
import type { Ballot, Item, TextDetails } from "./types.js";

export const STAGES = ["ideas", "priorities", "text", "vote"] as const;

/** One of the four steps of an item. It is a view of what exists, and is not stored. */
export type Stage = (typeof STAGES)[number];

/** What exists under the item that the page shows. */
export interface ItemWork {
  readonly item: Item | undefined;
  /** Undefined also while it loads. */
  readonly breakout: BreakoutSituation | undefined;
  /** The text that the page shows. */
  readonly text: TextDetails | null;
  /** Whether the user has chosen that text, or the room goes through it. */
  readonly isTextInFront: boolean;
  readonly draft: Situation["draft"];
  /** The ballot that is open, or whose result is not announced yet. */
  readonly ballot: Pick<Ballot, "amendment"> | null;
  readonly endorsement?: Situation["endorsement"];
}

/** Returns the step at which an item is. */
export function stageOf({ item, breakout, text, isTextInFront, draft, ballot, endorsement }: ItemWork): Stage {
  if (endorsement === "RUNNING") return "vote";
  if (ballot) return ballot.amendment ? "text" : "vote";
  if (draft === "OPEN") return "text";
  const ofText = text && lastBallotOnWhole(text) && amendmentsToDecide(text).length === 0 ? "vote" : "text";
  const ofIdeas = breakout?.ranking ? "priorities" : "ideas";
  if (isTextInFront) return ofText;
  if (item?.showsPriorityTable || isHearingRegions(item)) return "priorities";
  if (item?.breakout?.isOpen && item.state === "UNDER_DISCUSSION") return ofIdeas;
  if (endorsement === "WAITING" || endorsement === "DECIDED") return "vote";
  return item?.recommendations.length || draft ? ofText : ofIdeas;
}

/** Returns the steps that have a result. One that was skipped has none. */
export function finishedStages(work: ItemWork): Stage[] {
  const { breakout, text, ballot } = work;
  const stage = stageOf(work);
  const isFinished: Record<Stage, boolean> = {
    ideas: stage !== "ideas" && Boolean(breakout?.ideaCount),
    priorities: breakout?.ranking?.isOpen === false,
    text: stage === "vote",
    vote: stage === "vote" && !ballot && work.endorsement !== "RUNNING" && text !== null && !isUndecided(text),
  };
  return STAGES.filter((candidate) => isFinished[candidate]);
}

/** A text that was set aside keeps its open amendments, but nobody votes on them. */
export const amendmentsToDecide = (text: TextDetails): TextDetails["amendments"] =>
  isUndecided(text) ? openAmendments(text) : [];

/** A motion counts only if it has ended the work on the text. */
export const lastBallotOnWhole = (text: TextDetails): TextDetails["ballots"][number] | undefined =>
  text.ballots.findLast(
    ({ amendment, motion, state }) => !amendment && state !== "CANCELLED" && !(motion && isUndecided(text)),
  );
