import { boardSituation } from "../../../clients/web/src/features/breakout/board/board-situation.js";
import { breakoutOf } from "../../../clients/web/src/features/breakout/state/breakout-state.js";
import { nextItem, nextStep, type Situation } from "../../../clients/web/src/features/chair/next-step.js";
import { possibleSteps, possibleWriting } from "../../../clients/web/src/features/chair/possible-steps.js";
import { isUndecided, isWithGroup } from "../../../clients/web/src/features/chair/questions.js";
import { currentItem, itemDraft, shownWithDraft, whatIsShown } from "../../../clients/web/src/features/chair/shown.js";
import { nextText, obstacleTo, situationOf } from "../../../clients/web/src/features/chair/situation.js";
import { stageOf, STAGES } from "../../../clients/web/src/features/chair/stage.js";
import { draftingOf } from "../../../clients/web/src/features/drafting/drafting-state.js";
import * as drafting from "../../../clients/web/src/features/drafting/drafting-step.js";
import { outlineOf } from "../../../clients/web/src/features/drafting/outline.js";
import { openAmendments } from "../../../clients/web/src/parts/text/voting-order.js";
import { PARAGRAPHS } from "../texts.js";
import { type Move, pageQuery, type Walk } from "./walk.js";

export type ChairsPage = Awaited<ReturnType<typeof readChairsPage>>;

/** A button of the page: the mutations that it sends, and what the page shows afterwards. */
export interface Offered {
  readonly name: string;
  readonly moves: readonly Move[];
  readonly chooses?: string | null;
  /** The private draft that it opens. Choosing anything else closes it. */
  readonly opens?: string;
  readonly obstacle?: string | null;
}

/** Loads what the facilitator page loads. `chosen` is the item or text that the chair has clicked. */
export async function readChairsPage({ chair, id, draftId }: Walk, chosen: string | null) {
  const { roundTable } = await pageQuery(chair, "FacilitatorRoundTable", id);
  const drafts: any[] = (await pageQuery(chair, "PrivateDrafts", id)).privateDrafts;
  const open = drafts.find((one) => one.id === draftId);
  const shown = open
    ? { ...whatIsShown(roundTable, null), ...shownWithDraft(roundTable, open) }
    : whatIsShown(roundTable, chosen);
  const item = currentItem(roundTable);
  const read = (name: string, of: string | null | undefined) => (of ? pageQuery(chair, name, of) : null);
  const [text, ballot, breakout, live, talk] = await Promise.all([
    read("FacilitatorText", shown.currentTextId),
    read("FacilitatorBallot", shown.liveBallotId),
    read("Breakout", item?.breakout?.id),
    read("LiveText", shown.draftedId),
    read("Presentation", item?.presentation?.id),
  ]);
  return {
    roundTable,
    shown,
    item,
    text: text?.recommendation ?? null,
    ballot: ballot?.ballot ?? null,
    breakout: breakout?.node ?? null,
    board:
      breakout &&
      breakoutOf(
        breakout.node,
        breakout.node.ideas.edges.map(({ node }: any) => node),
      ),
    drafts,
    openDraft: open,
    draftId: itemDraft(roundTable, drafts, open?.id ?? null),
    openPoll: talk?.presentation.polls.findLast(({ state }: any) => state === "OPEN"),
    outline: live ? outlineOf(draftingOf(live.text)) : null,
  };
}

/** Returns the filled button, and then what it offers when the chair presses another of the four steps. */
export function nextSteps(page: ChairsPage): Offered[] {
  const { roundTable, shown, item, text, ballot, board, outline, openPoll, openDraft, draftId } = page;
  const draft: Situation["draft"] = draftId ? (openDraft ? "OPEN" : "WAITING") : undefined;
  const breakout = board ? boardSituation(board) : undefined;
  const stage = stageOf({ item, breakout, text, isTextInFront: shown.isTextInFront, draft, ballot });
  const situation = { ...situationOf(roundTable, ballot, text, shown), hasPoll: !!openPoll, draft, breakout, stage };
  const steps = [undefined, ...STAGES.filter((other) => other !== stage)].map((otherStage) =>
    nextStep({ ...situation, otherStage }),
  );
  return [...new Set(steps)].flatMap((name) => {
    if (!name || name === "backToStage") return [];
    if (name === "drafting") return draftingButton(page, drafting.draftingStep(outline!));
    return { name, moves: [], ...BUTTONS[name]!(page), obstacle: obstacleTo(name, roundTable, text) };
  });
}

/** Returns the entries of the menus. */
export function otherSteps(page: ChairsPage): Offered[] {
  const { roundTable, ballot, text, outline, openPoll, drafts } = page;
  const may = {
    ...plainActions(page),
    ...possibleSteps(roundTable, ballot, text),
    ...(!ballot && possibleWriting(text)),
  };
  const entries = Object.entries(may).flatMap(([name, isPossible]) =>
    isPossible && BUTTONS[name] ? { name, moves: [], ...BUTTONS[name](page) } : [],
  );
  const changes =
    openPoll || roundTable.openStrawPoll || page.item?.showsPriorityTable ? [] : (outline?.focus?.changes ?? []);
  const onRows = changes.flatMap((change) => [
    ...(drafting.mayAgree(change) ? [draftingButton(page, { kind: "agree", change })] : []),
    draftingButton(page, { kind: "vote", change }),
  ]);
  const ofDrafts = ballot ? [] : drafts.map(({ id }) => ({ name: "openDraft", moves: [], opens: id }));
  return [...entries, ...ofDrafts, ...onRows.filter(({ obstacle }) => !obstacle)];
}

/** Actions whose few conditions stand in the hooks of their menus. They lead the walk into more states. */
function plainActions({ roundTable, item, ballot, text }: ChairsPage): Record<string, boolean> {
  const isFree = roundTable.state === "OPEN" && !ballot;
  const hasItem = isFree && item !== undefined;
  const hasText = isFree && text && isUndecided(text) && !isWithGroup(text);
  return {
    askForIdeas: hasItem && !item.breakout?.isOpen,
    endBreakout: item?.breakout?.isOpen === true,
    showPriorities: hasItem && roundTable.kind === "PLENARY",
    goThrough: hasText,
    formGroup: hasText && !text.copyFor,
    endItem: hasItem,
    endSitting: isFree,
  };
}

function draftingButton({ roundTable, text }: ChairsPage, step: drafting.DraftingStep): Offered {
  const ofText = { recommendationId: text.id };
  const expectedVersion = text.currentVersion.number;
  const amendment = "change" in step ? step.change.amendment : undefined;
  const paragraphId = "passage" in step ? step.passage.id : undefined;
  const moves: Record<typeof step.kind, Move> = {
    translate: ["declineProposal", { proposalId: "proposal" in step && step.proposal.id }],
    takeUp: ["focusParagraph", { ...ofText, paragraphId }],
    mark: ["markParagraph", { ...ofText, paragraphId, expectedVersion, isAgreed: true }],
    agree: ["agreeAmendment", { amendmentId: amendment?.id, wordingHash: amendment?.wordingHash, expectedVersion }],
    vote: ["openBallot", { ...ofText, amendmentId: amendment?.id, expectedVersion }],
    voteOnText: ["openBallot", { ...ofText, expectedVersion }],
  };
  const obstacle = drafting.obstacleToDrafting(step, roundTable, text);
  return { name: `drafting: ${step.kind}`, moves: [moves[step.kind]], obstacle };
}

/** A private draft of the staff, with the words that they would type. */
export const DRAFT = { title: "Access", isChairsText: true, paragraphs: PARAGRAPHS };

type Button = (page: ChairsPage) => Partial<Offered>;

const sends =
  (name: string, input: (page: ChairsPage) => object): Button =>
  (page) => ({ moves: [[name, input(page)]] });
const ofTable = ({ roundTable }: ChairsPage) => ({ roundTableId: roundTable.id });
const ofItem = ({ item }: ChairsPage) => ({ agendaItemId: item!.id });
const ofText = ({ text }: ChairsPage) => ({ recommendationId: text.id });
const ofBallot = ({ ballot }: ChairsPage) => ({ ballotId: ballot.id });
const ofRanking = ({ breakout }: ChairsPage) => ({ rankingId: breakout.ranking.id });
const vote = sends("openBallot", (page) => ({ ...ofText(page), amendmentId: openAmendments(page.text)[0]?.id }));
const takingUp = (item: { id: string; state: string } | undefined): Move[] =>
  item ? [[item.state === "PENDING" ? "takeUpAgendaItem" : "reopenAgendaItem", { agendaItemId: item.id }]] : [];
const following = ({ roundTable }: ChairsPage) => takingUp(nextItem<any>(roundTable.agendaItems));

const finishing = (page: ChairsPage): Move[] => (page.item ? [["closeAgendaItem", ofItem(page)]] : []);
const stoppingIdeas = ({ breakout }: ChairsPage): Move[] =>
  breakout?.isOpen && !breakout.ranking?.isOpen ? [["closeBreakout", { breakoutId: breakout.id }]] : [];
const uncovering = (page: ChairsPage): Move[] => (page.outline ? [["endFocus", ofTable(page)]] : []);
const discuss: Button = (page) => ({
  moves: [["focusParagraph", ofText(page)], ...stoppingIdeas(page)],
  chooses: null,
});

const BUTTONS: Record<string, Button> = {
  takeChair: sends("takeChair", ofTable),
  openSitting: (page) => ({ moves: [["openRoundTable", ofTable(page)], ...following(page)], chooses: null }),
  resumeSitting: sends("resumeRoundTable", ofTable),
  closeSitting: (page) => ({ moves: [...finishing(page), ["closeRoundTable", ofTable(page)]] }),
  nextItem: (page) => ({ moves: [...finishing(page), ...following(page)], chooses: null }),
  goToItem: ({ shown }) => ({ moves: takingUp(shown.otherItem), chooses: null }),
  backToItem: () => ({ chooses: null }),
  toText: ({ text }) => ({ chooses: text.id }),
  openDraft: ({ draftId }) => ({ opens: draftId! }),
  nextText: ({ roundTable, text }) => ({ chooses: nextText(roundTable, text)!.id }),
  goThrough: discuss,
  discuss,
  vote,
  changeText: (page) => {
    const { number, paragraphs } = page.text.currentVersion;
    const change = {
      kind: "REPLACE",
      paragraphId: paragraphs.at(-1).paragraphId,
      text: `Urges again, in round ${number}.`,
    };
    return {
      moves: [["proposeAmendment", { ...ofText(page), expectedVersion: number, isChairsProposal: true, ...change }]],
    };
  },
  motion: sends("openMotion", (page) => ({ ...ofText(page), kind: "NO_ACTION" })),
  closeVote: (page) => ({ moves: ["lockBallot", "closeBallot"].map((name) => [name, ofBallot(page)]) }),
  adoptByConsensus: sends("closeBallot", ofBallot),
  announce: (page) => ({
    moves: [["declareDecision", ofBallot(page)]],
    chooses: page.text.id,
  }),
  forward: sends("forwardRecommendation", (page) => ({ ...ofText(page), ...page.text.forwardingTargets[0] })),
  closeStrawPoll: sends("closeStrawPoll", ({ roundTable }) => ({ strawPollId: roundTable.openStrawPoll.id })),
  closePoll: sends("closePoll", ({ openPoll }) => ({ pollId: openPoll.id })),
  showText: (page) => ({
    moves: [
      ["proposePrivateDraft", { draftId: page.draftId, expectedVersion: 1 }, "recommendation { id }"],
      ["focusParagraph", ({ recommendation }) => ({ recommendationId: recommendation.id })],
      ...stoppingIdeas(page),
    ],
    chooses: null,
  }),
  writeText: sends("createPrivateDraft", (page) => ({
    ...ofItem(page),
    ...DRAFT,
    topicId: page.board?.topics[0]?.id,
  })),
  hidePriorities: sends("showPriorityTable", (page) => ({ ...ofItem(page), isShown: false })),
  waitForIdeas: () => ({}),
  askForPriorities: (page) => ({
    moves: [
      ...(page.breakout.isOpen ? [] : [["openBreakout", ofItem(page)] as const]),
      ["openRanking", { breakoutId: page.breakout.id, priorityCount: 1, includesIdeas: true }],
      ...uncovering(page),
    ],
    chooses: null,
  }),
  closeRanking: sends("closeRanking", ofRanking),
  reportPriorities: sends("reportPriorities", ofRanking),
  endBreakout: sends("closeBreakout", ({ item }) => ({ breakoutId: item!.breakout!.id })),

  cancelVote: sends("cancelBallot", (page) => ({ ...ofBallot(page), reason: "A slip." })),
  askForIdeas: (page) => ({ moves: [["openBreakout", ofItem(page)], ...uncovering(page)], chooses: null }),
  showPriorities: sends("showPriorityTable", (page) => ({ ...ofItem(page), isShown: true })),
  consensus: sends("openBallot", (page) => ({ ...ofText(page), mode: "CONSENSUS" })),
  formGroup: sends("formDraftingGroup", (page) => ({
    ...ofText(page),
    delegationIds: page.roundTable.seats.slice(0, 2).map(({ delegation }: any) => delegation.id),
  })),
  endItem: sends("deferAgendaItem", ofItem),
  endSitting: sends("suspendRoundTable", ofTable),
  withdraw: sends("withdrawRecommendation", ofText),
  revise: sends("reviseRecommendation", (page) => ({
    ...ofText(page),
    expectedVersion: page.text.currentVersion.number,
    title: `Version ${page.text.currentVersion.number + 1}`,
    paragraphs: PARAGRAPHS,
  })),
};
