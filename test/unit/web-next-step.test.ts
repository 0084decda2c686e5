import { describe, expect, it } from "@jest/globals";
import {
  alternativeStep,
  nextItem,
  nextStep,
  PLACES,
  type Situation,
} from "../../clients/web/src/features/chair/next-step.js";
import { offerIn, situationOf } from "../../clients/web/src/features/chair/situation.js";

/** An open sitting with nothing left to do. */
const open: Situation = {
  sitting: "OPEN",
  mayTakeChair: false,
  ballot: null,
  isCalling: false,
  question: null,
  mayForward: false,
  hasCurrentItem: false,
  hasNextItem: false,
};
const ballot = (state: "OPEN" | "LOCKING" | "CLOSED", mode: "RECORDED" | "CONSENSUS" | "ROLL_CALL" = "RECORDED") => ({
  ballot: { state, mode },
});
const breakout = (ideaCount: number, topicCount: number, ranking: "OPEN" | "CLOSED" | "REPORTED" | null = null) => ({
  question: "AMENDMENT" as const,
  breakout: {
    ideaCount,
    topicCount,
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

describe("the next step of the facilitator", () => {
  // The first row that fits decides. `1`, `2` and `3` are the places that begin, end and announce something.
  it.each([
    ["nobody presides", { mayTakeChair: true, sitting: "SCHEDULED" }, "takeChair", 1],
    ["nobody presides during a vote", { mayTakeChair: true, ...ballot("OPEN") }, "closeVote", 2],
    ["the sitting has not begun", { sitting: "SCHEDULED", hasNextItem: true }, "openSitting", 1],
    ["the sitting is suspended", { sitting: "SUSPENDED", question: "TEXT" }, "resumeSitting", 1],
    ["a consensus is asked for", { ...ballot("OPEN", "CONSENSUS"), question: "TEXT" }, "adoptByConsensus", 2],
    ["a vote is open", { ...ballot("OPEN"), question: "TEXT", hasNextItem: true }, "closeVote", 2],
    ["a roll-call vote has delegations left", { ...ballot("OPEN", "ROLL_CALL"), isCalling: true }, "callNext", 1],
    ["everybody has been called", ballot("OPEN", "ROLL_CALL"), "closeVote", 2],
    ["the countdown is running", ballot("LOCKING"), "countdown", 2],
    ["a result waits", { ...ballot("CLOSED", "CONSENSUS"), question: "TEXT" }, "announce", 3],
    ["a vote is open during a breakout", { ...breakout(9, 2, "OPEN"), ...ballot("OPEN") }, "closeVote", 2],
    ["a result waits during a breakout", { ...breakout(9, 2), ...ballot("CLOSED") }, "announce", 3],
    ["the sitting is suspended during a breakout", { ...breakout(9, 2), sitting: "SUSPENDED" }, "resumeSitting", 1],
    ["a breakout has no idea yet", breakout(0, 2), "waitForIdeas", 1],
    ["it has fewer than two topics", breakout(9, 1), "newTopic", 1],
    ["it has no ranking yet", breakout(9, 2), "askForPriorities", 1],
    ["its ranking is open", breakout(9, 2, "OPEN"), "closeRanking", 2],
    ["the chair has asked for priorities without ideas", breakout(0, 2, "OPEN"), "closeRanking", 2],
    ["its ranking is closed", breakout(9, 1, "CLOSED"), "reportPriorities", 3],
    ["its ranking is reported", breakout(9, 2, "REPORTED"), "endBreakout", 2],
    [
      "its first priority has no text",
      { breakout: { ...breakout(9, 2, "REPORTED").breakout, needsText: true } },
      "draftFromPriority",
      1,
    ],
    ["the staff have a draft after the report", { ...breakout(9, 2, "REPORTED"), draft: "WAITING" }, "showText", 1],
    ["they have one before it", { ...breakout(9, 2, "OPEN"), draft: "WAITING" }, "closeRanking", 2],
    ["they have one beside a proposed text", { question: "TEXT", draft: "WAITING" }, "voteOnText", 1],
    ["the chair has opened it", { question: "TEXT", breakout: "HIDDEN", draft: "OPEN" }, "showText", 1],
    ["a text is shown instead of its board", { breakout: "HIDDEN", question: "TEXT" }, "backToBoard", 1],
    ["that text is decided", { breakout: "HIDDEN", hasNextItem: true }, "backToBoard", 1],
    ["that text is voted on", { breakout: "HIDDEN", ...ballot("OPEN") }, "closeVote", 2],
    ["a straw poll is open", { hasStrawPoll: true, ...breakout(9, 2, "OPEN") }, "closeStrawPoll", 2],
    ["a vote covers it", { hasStrawPoll: true, ...ballot("OPEN") }, "closeVote", 2],
    ["a poll of the presentation is open", { hasPoll: true, hasCurrentItem: true }, "closePoll", 2],
    ["the priorities cover a text", { showsPriorities: true, question: "TEXT" }, "hidePriorities", 2],
    ["they cover nothing", { showsPriorities: true, hasCurrentItem: true }, "finishItem", 1],
    ["a later item is shown", { otherItem: "PENDING", question: "TEXT", hasCurrentItem: true }, "goToItem", 1],
    ["a finished one is shown", { otherItem: "CLOSED", question: "TEXT", hasCurrentItem: true }, "backToItem", 1],
    [
      "no plenary can take the report",
      {
        breakout: { ideaCount: 9, topicCount: 2, ranking: { isOpen: false, isReported: false, canBeReported: false } },
      },
      "endBreakout",
      2,
    ],
    ["amendments can be agreed", { question: "AMENDMENT", mayGoThrough: true }, "goThrough", 1],
    ["there are none to agree", { question: "TEXT", mayGoThrough: true }, "voteOnText", 1],
    ["the item has another text", { hasNextText: true, hasCurrentItem: true }, "nextText", 1],
    ["the vote had no quorum or was a tie", { question: "AGAIN" }, "voteAgain", 1],
    ["amendments are left", { question: "AMENDMENT" }, "voteOnAmendment", 1],
    ["no amendments are left", { question: "TEXT", hasNextItem: true }, "voteOnText", 1],
    ["the text is adopted", { mayForward: true, hasNextItem: true }, "forward", 1],
    ["nothing is left to decide", { hasCurrentItem: true, hasNextItem: true }, "finishItem", 1],
    ["nothing is left to decide in the last item", { hasCurrentItem: true }, "finishItem", 1],
    ["the item is finished", { hasNextItem: true }, "nextItem", 1],
    ["the last item is finished", {}, "closeSitting", 2],
  ] as const)("if %s", (_, change, step, place) => {
    expect(nextStep({ ...open, ...change })).toBe(step);
    expect(PLACES[step]).toBe(place);
  });

  it("can be left out if it sends an adopted text to the plenary", () => {
    expect(alternativeStep({ ...open, mayForward: true, hasNextItem: true })).toBe("nextItem");
    expect(alternativeStep({ ...open, mayForward: true, hasCurrentItem: true })).toBe("finishItem");
    expect(alternativeStep({ ...open, mayForward: true })).toBeNull();
  });

  it("has a motion beside it before the vote on a text or an amendment, but not before another round", () => {
    expect(alternativeStep({ ...open, question: "TEXT", hasNextItem: true })).toBe("motion");
    expect(alternativeStep({ ...open, question: "AMENDMENT" })).toBe("motion");
    expect(alternativeStep({ ...open, question: "AGAIN" })).toBeNull();
  });

  it("is nothing while the board loads, unless the sitting needs the chair", () => {
    expect(nextStep({ ...open, breakout: "LOADING", question: "TEXT" })).toBeNull();
    expect(nextStep({ ...open, breakout: "LOADING", sitting: "SUSPENDED" })).toBe("resumeSitting");
  });

  it("is nothing after the end of the sitting", () => {
    expect(nextStep({ ...open, sitting: "CLOSED", question: "TEXT" })).toBeNull();
    expect(nextStep({ ...open, sitting: "CANCELLED", mayTakeChair: true })).toBeNull();
  });
});

describe("an item without a text to decide", () => {
  function offerFor(ofItem: object, speaker: object | null = null, ofPage: object = {}) {
    const speakersList = { isOpen: false, queue: [] };
    const item = { state: "UNDER_DISCUSSION", recommendations: [], speakersList, ...ofItem };
    const roundTable: any = { state: "OPEN", openStrawPoll: null, speaker, agendaItems: [item] };
    return offerIn({ ...situationOf(roundTable, null, null, undefined), ...ofPage }, roundTable, null);
  }

  it("begins with ideas, and can be finished without them", () => {
    expect(offerFor({})).toEqual({ step: "askForIdeas", alternative: "finishItem", obstacle: null });
  });

  it.each([
    { breakout: { isOpen: false } },
    { recommendations: [{ id: "text", state: "ADOPTED" }] },
    { presentation: {} },
    { showsPriorityTable: true },
    { speakersList: { isOpen: true, queue: [] } },
    { speakersList: { isOpen: false, queue: [{}] } },
  ])("is finished next if it has %j", (item) => {
    expect(offerFor(item).step).toBe("finishItem");
  });

  it("asks for no ideas while somebody speaks or a draft waits", () => {
    expect([offerFor({}, {}).step, offerFor({}, null, { draft: "WAITING" }).step]).toEqual(["finishItem", "showText"]);
  });
});
