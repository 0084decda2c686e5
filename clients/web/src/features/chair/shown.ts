import type { BallotState } from "../../api/generated/types.js";
import { isRunning, type JointBallot, jointBallots } from "../../parts/ballot/joint-ballots.js";
import { focusedText } from "../../parts/text/focus.js";
import type { Item, RoundTable, Text } from "./types.js";

/** What the facilitator page shows. */
export interface Shown {
  /** The ballot that is open, or else the one whose result is not announced yet. Of joint ones, only that of the chosen text. */
  readonly liveBallotId: string | null;
  /** The ballots that the plenary decides together, or has decided last. */
  readonly joint: readonly JointBallot[];
  /** Whether a ballot is open, so that no other can be opened. */
  readonly isVoting: boolean;
  /** The text that the round table works on. The chair can choose another text of the item under discussion. */
  readonly currentTextId: string | null;
  /** The text that is shown: the current one, unless the user has chosen something else. */
  readonly textId: string | null;
  /** Whether the user has chosen that text, or the room goes through it. */
  readonly isTextInFront: boolean;
  /** The text that the room goes through paragraph by paragraph, unless a ballot or something that the user has chosen is shown. */
  readonly draftedId: string | undefined;
  /** The item that the user has chosen, also through its text or its breakout, unless it is under discussion. */
  readonly otherItem: Item | undefined;
}

const takesVotes = ({ state }: { readonly state: BallotState }): boolean => state === "OPEN" || state === "LOCKING";

/** `chosen` is the id of the text, breakout or item that the user has chosen. */
export function whatIsShown(roundTable: RoundTable, chosen: string | null): Shown {
  const { agendaItems } = roundTable;
  const texts = agendaItems.flatMap(({ recommendations }) => recommendations);
  const ballots = texts
    .flatMap((text) => text.ballots.map((ballot) => ({ ...ballot, textId: text.id })))
    .toSorted((a, b) => (a.openedAt < b.openedAt ? -1 : 1));
  const item = currentItem(roundTable);
  const joint = roundTable.kind === "PLENARY" ? jointBallots(item) : [];
  const single = ballots.filter(({ id, textId }) => textId === chosen || joint.every((other) => other.id !== id));
  const live = single.find(takesVotes) ?? single.findLast(({ state }) => state === "CLOSED");
  const chosenHere = item?.recommendations.find(({ id, state }) => id === chosen && state !== "DRAFT");
  const focused = joint.some(isRunning) ? undefined : focusedText(roundTable);
  const currentTextId = live?.textId ?? (chosenHere ?? focused ?? (item && textToDecide(item, roundTable)))?.id ?? null;
  const chosenText = texts.find(({ id }) => id === chosen);
  const chosenBoard = agendaItems.find(({ breakout }) => breakout?.id === chosen);
  const otherItem = agendaItems.find(
    (one) => one !== item && (one.id === chosen || one === chosenBoard || one.id === chosenText?.agendaItem.id),
  );
  const isElsewhere = live ?? otherItem ?? (chosenText !== focused && chosenText);
  const usualText = otherItem && !live ? firstText(otherItem) : (currentTextId ?? firstText(item));
  return {
    liveBallotId: live?.id ?? null,
    joint,
    isVoting: ballots.some(takesVotes),
    currentTextId,
    textId: chosenText?.id ?? usualText,
    isTextInFront: chosenText !== undefined || (focused !== undefined && !otherItem && !item?.showsPriorityTable),
    draftedId: isElsewhere ? undefined : focused?.id,
    otherItem,
  };
}

/**
 * What stands in the place of the item under discussion. A region that lacks the quorum to open collects ideas on the item of its
 * split. A drafting group that has given its one text back shows that, with the way to its round table.
 */
export function usualChoice({ state, kind, splitItem, agendaItems }: RoundTable): string | null {
  if (state === "SCHEDULED") return splitItem?.id ?? null;
  if (state !== "CLOSED" || kind !== "DRAFTING_GROUP") return null;
  const [text, other] = agendaItems.flatMap(({ recommendations }) => recommendations);
  return text && !other ? text.id : null;
}

const firstText = (item: Item | undefined): string | null =>
  (item?.recommendations.find(({ state }) => state !== "WITHDRAWN") ?? item?.recommendations[0])?.id ?? null;

interface StaffDraft {
  readonly id: string;
  readonly agendaItemId: string;
}

/** Returns what changes while a private draft is open: it takes the place of the text. */
export function shownWithDraft({ agendaItems }: RoundTable, draft: StaffDraft | undefined): Partial<Shown> {
  const otherItem = agendaItems.find(({ id, state }) => id === draft?.agendaItemId && state !== "UNDER_DISCUSSION");
  return { draftedId: undefined, otherItem };
}

/** Returns the id of the staff's draft for the item under discussion: the one that is open, or else the oldest. */
export function itemDraft(
  roundTable: RoundTable,
  drafts: readonly StaffDraft[],
  openId: string | null,
): string | undefined {
  const itemId = currentItem(roundTable)?.id;
  return drafts.find(({ id, agendaItemId }) => agendaItemId === itemId && (!openId || id === openId))?.id;
}

export const currentItem = ({ agendaItems }: RoundTable): Item | undefined =>
  agendaItems.find(({ state }) => state === "UNDER_DISCUSSION");

/** The first text that is not decided, or else one that can still go to the plenary or have another round. */
function textToDecide({ recommendations }: Item, { kind }: RoundTable): Text | undefined {
  return (
    recommendations.find(({ state }) => state === "UNDER_CONSIDERATION") ??
    recommendations.find(({ state }) => state === "PROPOSED") ??
    (kind === "REGIONAL" ? recommendations.find(({ state }) => state === "ADOPTED") : undefined) ??
    recommendations.find(({ state }) => state === "NOT_ADOPTED")
  );
}
