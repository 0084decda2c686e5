import { describe, expect, it } from "@jest/globals";
import { nextItem, nextStep, type Situation } from "../../clients/web/src/features/chair/next-step.js";
import { situationOf } from "../../clients/web/src/features/chair/situation.js";
import { finishedStages, stageOf } from "../../clients/web/src/features/chair/stage.js";
import { usualTerms } from "../../clients/web/src/features/chair/usual-terms.js";

/** An open sitting with nothing left to do. */
const open: Situation = {
  sitting: "OPEN",
  mayTakeChair: false,
  ballot: null,
  isCalling: false,
  question: null,
  mayForward: false,
  stage: "text",
  hasCurrentItem: true,
  hasNextItem: false,
};
const ballot = (state: "OPEN" | "LOCKING" | "CLOSED", mode: "RECORDED" | "CONSENSUS" | "ROLL_CALL" = "RECORDED") => ({
  ballot: { state, mode },
});
const breakout = (ideaCount: number, choiceCount: number, ranking: "OPEN" | "CLOSED" | "REPORTED" | null = null) => ({
  stage: ranking ? ("priorities" as const) : ("ideas" as const),
  breakout: {
    isOpen: true,
    ideaCount,
    choiceCount,
    ranking: ranking && { isOpen: ranking === "OPEN", isReported: ranking === "REPORTED", canBeReported: true },
  },
});

it.each([
  ["the first one before the sitting", ["PENDING", "PENDING"], 0],
  ["the one after the current item, although a later one is closed", ["UNDER_DISCUSSION", "PENDING", "CLOSED"], 1],
  ["the one after the last closed item", ["PENDING", "CLOSED", "PENDING"], 2],
  ["one that was passed over, at the end", ["CLOSED", "PENDING", "UNDER_DISCUSSION"], 1],
  ["none when all are closed", ["CLOSED", "DEFERRED"], undefined],
] as const)("the next item is %s", (_, states, index) => {
  const items = states.map((state) => ({ state }));
  expect(nextItem(items)).toBe(index === undefined ? undefined : items[index]);
});

const WAITING_TEXT = { question: "AMENDMENT", isTextWaiting: true, hasText: true } as const;
const EMPTY = { stage: "ideas", isItemEmpty: true } as const;
const stopped = (ideaCount: number, choiceCount = 2) => ({
  ...EMPTY,
  breakout: { ...breakout(ideaCount, choiceCount).breakout, isOpen: false },
});

const RETURNED = {
  ...WAITING_TEXT,
  stage: "priorities",
  showsPriorities: true,
  endorsement: "WAITING",
  showsList: true,
} as const;

describe("the filled button", () => {
  it.each<[string, Partial<Situation>, string | null]>([
    ["the meeting has ended", { sitting: "CLOSED", mayTakeChair: true }, "download"],
    ["it was cancelled", { sitting: "CANCELLED", mayTakeChair: true }, null],
    ["nobody presides", { mayTakeChair: true, sitting: "SCHEDULED" }, "takeChair"],
    ["nobody presides during a vote", { mayTakeChair: true, ...ballot("OPEN") }, "closeVote"],
    ["people wait", { sitting: "SCHEDULED", mayAdmit: true }, "admit"],
    ["the meeting has not begun", { sitting: "SCHEDULED" }, "openSitting"],
    ["it has a break", { sitting: "SUSPENDED", stage: "ideas", breakout: "LOADING" }, "resumeSitting"],
    ["a consensus is asked for", ballot("OPEN", "CONSENSUS"), "adoptByConsensus"],
    ["a vote is open", { ...breakout(9, 2, "OPEN"), ...ballot("OPEN"), hasStrawPoll: true }, "closeVote"],
    ["the chair looks elsewhere meanwhile", { ...ballot("OPEN"), otherStage: "ideas" }, "backToStage"],
    ["another text is shown", { question: "TEXT", otherStage: "vote", showsOtherText: true }, "toText"],
    [
      "a ranking covers a half-voted text",
      { ...breakout(9, 2, "REPORTED"), question: "TEXT", hasText: true },
      "toText",
    ],
    ["the ideas have stopped at one topic", stopped(9, 1), "writeText"],
    ["a roll call has delegations left", { ...ballot("OPEN", "ROLL_CALL"), isCalling: true }, "callNext"],
    ["everybody has been called", ballot("OPEN", "ROLL_CALL"), "closeVote"],
    ["the countdown is running", ballot("LOCKING"), "countdown"],
    ["a result waits", ballot("CLOSED", "CONSENSUS"), "announce"],
    ["a quick poll is open", { hasStrawPoll: true, ...breakout(9, 2, "OPEN") }, "closeStrawPoll"],
    ["a poll of the presentation is open", { hasPoll: true, isDrafting: true }, "closePoll"],
    ["a later item is shown", { otherItem: "PENDING", question: "TEXT" }, "goToItem"],
    ["a finished one is shown", { otherItem: "CLOSED", question: "TEXT" }, "backToItem"],
    ["the item is empty", EMPTY, "askForIdeas"],
    ["its question was taken back", stopped(0), "askForIdeas"],
    ["the ideas load", { stage: "ideas", breakout: "LOADING" }, null],
    ["they load behind a text", { breakout: "LOADING", question: "TEXT" }, "vote"],
    ["there is no idea yet", { ...breakout(0, 2), ...WAITING_TEXT }, "waitForIdeas"],
    ["there is only one thing to choose", breakout(1, 1), "waitForIdeas"],
    ["there is no ranking yet", breakout(9, 2), "askForPriorities"],
    ["ideas are no longer taken", stopped(9), "askForPriorities"],
    ["the ranking is open", { ...breakout(0, 2, "OPEN"), draft: "WAITING" }, "closeRanking"],
    ["a region has ranked", breakout(9, 1, "CLOSED"), "reportPriorities"],
    ["it has reported", breakout(9, 2, "REPORTED"), "writeText"],
    ["a draft waits then", { ...breakout(9, 2, "REPORTED"), draft: "WAITING" }, "openDraft"],
    ["a text waits then", { ...breakout(9, 2, "REPORTED"), ...WAITING_TEXT }, "discuss"],
    ["a draft waits beside a text", { question: "TEXT", draft: "WAITING" }, "vote"],
    ["the draft is open", { question: "TEXT", draft: "OPEN" }, "showText"],
    ["the regions' priorities cover a text", { showsPriorities: true, question: "TEXT" }, "hidePriorities"],
    ["the regions' cards are shown", { ...WAITING_TEXT, stage: "priorities", mayShowTable: true }, "showTable"],
    ["the table comes before the twins", { stage: "priorities", mayShowTable: true, hasTwins: true }, "showTable"],
    ["twins wait below the table", { ...RETURNED, hasTwins: true }, "compare"],
    ["the chair presses Vote all the same", { ...RETURNED, hasTwins: true, otherStage: "vote" }, "endorse"],
    ["the chair presses Vote on one of them", { ...RETURNED, showsList: false, otherStage: "vote" }, "vote"],
    ["their ballots run, and the chair looks elsewhere", { endorsement: "RUNNING", otherStage: "ideas" }, "toList"],
    ["a delegation has objected", { question: "TEXT", stage: "vote", objection: "UNCHANGED" }, "changeText"],
    ["the text has changed since", { question: "TEXT", isDrafting: true, objection: "CHANGED" }, "vote"],
    ["the regions have brought nothing", { ...EMPTY, stage: "priorities", hasRegionsMet: true }, "closeSitting"],
    ["they cover nothing", { ...EMPTY, stage: "priorities", showsPriorities: true }, "closeSitting"],
    ["a text is on the screens", { ...WAITING_TEXT, isDrafting: true }, "drafting"],
    ["its vote had no quorum or was a tie", { question: "AGAIN", isDrafting: true }, "vote"],
    ["the voting has begun without the screens", { question: "AMENDMENT" }, "vote"],
    ["a region has adopted the text", { mayForward: true, hasNextItem: true }, "forward"],
    ["the item has another text", { hasNextText: true, hasNextItem: true }, "nextText"],
    ["nothing is left to decide", { hasNextItem: true }, "nextItem"],
    ["no item is open", { hasCurrentItem: false, hasNextItem: true, otherStage: "ideas" }, "nextItem"],
    ["nothing is left in the last item", {}, "closeSitting"],
    ["the chair skips to a new text", { ...EMPTY, otherStage: "text" }, "writeText"],
    ["the chair skips to a waiting one", { ...breakout(9, 1), ...WAITING_TEXT, otherStage: "text" }, "discuss"],
    ["the chair skips to the vote", { ...WAITING_TEXT, isDrafting: true, otherStage: "vote" }, "vote"],
    ["there is nothing to vote on", { ...EMPTY, otherStage: "vote" }, "backToStage"],
    [
      "there is only a draft to vote on",
      { ...breakout(9, 2, "CLOSED"), draft: "WAITING", otherStage: "vote" },
      "openDraft",
    ],
    ["there is nothing to rank", { ...breakout(9, 1), otherStage: "priorities" }, "backToStage"],
    ["the chair wants ideas after all", { ...WAITING_TEXT, otherStage: "ideas" }, "askForIdeas"],
    ["the chair looks back at them", { ...breakout(9, 2, "CLOSED"), otherStage: "ideas" }, "backToStage"],
  ])("if %s", (_, change, step) => {
    expect(nextStep({ ...open, ...change })).toBe(step);
  });

  it.each([
    [{}, null, "askForIdeas"],
    [{}, {}, "closeSitting"],
    [{ presentation: {} }, null, "closeSitting"],
    [{ speakersList: { isOpen: true, queue: [], speechCount: 0 } }, null, "closeSitting"],
    [{ speakersList: { isOpen: false, queue: [{}], speechCount: 0 } }, null, "closeSitting"],
    [{ speakersList: { isOpen: false, queue: [], speechCount: 1 } }, null, "closeSitting"],
  ])("on an item with %j and the speaker %j", (ofItem, speaker, step) => {
    const item = {
      state: "UNDER_DISCUSSION",
      regionsThatMet: [],
      recommendations: [],
      speakersList: { isOpen: false, queue: [], speechCount: 0 },
      ...ofItem,
    };
    const roundTable: any = { state: "OPEN", openStrawPoll: null, speaker, agendaItems: [item] };
    expect(nextStep({ ...situationOf(roundTable, null, null, {} as any), stage: "ideas" })).toBe(step);
  });
});

describe("the step of an item, and its ticks", () => {
  const item = (isOpen: boolean, ...recommendations: object[]) => ({
    regionsThatMet: [],
    state: "UNDER_DISCUSSION",
    breakout: { isOpen },
    recommendations,
  });
  const text = (state: string, ...ballots: object[]) => ({
    item: item(false, {}),
    text: { state, ballots, amendments: [], votingOrder: [] },
  });
  const ranked = breakout(9, 2, "CLOSED");

  it.each([
    ["nothing", {}, "ideas", []],
    ["an open ranking", breakout(9, 2, "OPEN"), "priorities", ["ideas"]],
    ["a draft", { ...ranked, draft: "OPEN" }, "text", ["ideas", "priorities"]],
    ["only a text", text("PROPOSED"), "text", []],
    ["a question after the text", { ...text("PROPOSED"), item: item(true, {}) }, "ideas", []],
    ["a vote on a change", { ...text("PROPOSED"), ballot: { amendment: {} } }, "text", []],
    ["a cancelled vote", text("PROPOSED", { state: "CANCELLED" }), "text", []],
    ["a failed motion", text("PROPOSED", { state: "DECLARED", motion: {} }), "text", []],
    ["a result that is not announced", { ...text("ADOPTED"), ballot: {} }, "vote", ["text"]],
    ["an adopted text", text("ADOPTED", { state: "DECLARED" }), "vote", ["text", "vote"]],
  ])("with %s", (_, change, stage, finished) => {
    const work: any = { item: item(false), text: null, ...change };
    expect([stageOf(work), finishedStages(work)]).toEqual([stage, finished]);
  });
});

it.each([
  ["a vote on an amendment", { mode: "SECRET", amendment: { id: "other" } }, { mode: "CONSENSUS" }],
  ["an objection", { mode: "CONSENSUS", state: "DECLARED" }, { mode: "RECORDED", tallyVisibility: "LIVE" }],
  ["a cancelled secret ballot", { mode: "SECRET", state: "CANCELLED" }, { mode: "SECRET" }],
  [
    "a vote on other terms",
    { mode: "RECORDED", tallyVisibility: "HIDDEN", majorityRule: { name: "TWO_THIRDS" } },
    { majority: "TWO_THIRDS", tallyVisibility: "HIDDEN" },
  ],
])("the terms of a vote on the text after %s", (_, last, terms) => {
  const rules: any = {
    mode: "CONSENSUS",
    modes: ["CONSENSUS", "RECORDED", "SECRET"],
    majorities: ["SIMPLE", "TWO_THIRDS"],
    tallyVisibility: "LIVE",
  };
  expect(usualTerms({ ballots: [last], currentVersion: { number: 1 } } as any, null, rules)).toMatchObject(terms);
});
