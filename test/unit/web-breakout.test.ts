import { describe, expect, it } from "@jest/globals";
import { AnswerTracker } from "../../clients/web/src/features/breakout/state/answer-tracker.js";
import { titleIn } from "../../clients/web/src/parts/round-table/topic-title.js";
import {
  type Breakout,
  breakoutOf,
  expectedAnswers,
  followMerges,
  ideasByTopic,
  withEvents,
  withOwnAnswer,
  withOwnIdea,
  withOwnSupport,
} from "../../clients/web/src/features/breakout/state/breakout-state.js";
import { keepOrder } from "../../clients/web/src/features/breakout/state/steady-list.js";

const idea = (id: string, topicId: string | null = null, more: object = {}): any => ({
  id,
  body: `Idea ${id}`,
  supportCount: 0,
  topic: topicId && { id: topicId },
  delegation: { id: "ke" },
  ...more,
});
const topic = (id: string, title = id): any => ({ id, titles: [{ locale: "EN", title }] });
const ranking = (id: string, more: object = {}): any => ({
  id,
  isOpen: true,
  answerCount: 0,
  countedElsewhereIds: [],
  result: null,
  ...more,
});
const settings = { isOpen: true, hidesNames: false, AR: null, EN: null, ES: null, FR: null };

const own = { ourIdeaIds: ["1"], supportedIdeaIds: ["2"] };
const loaded = breakoutOf({ id: "b", ...settings, ...own, topics: [topic("A"), topic("B")], ranking: null } as any, [
  idea("1", "A"),
  idea("2", "A"),
  idea("3", "B"),
  idea("4"),
]);

const event = (type: string, fields: object): any => ({ __typename: `${type}Event`, ...fields });
const ideaEvent = (type: string, one: any): any => event(`Idea${type}`, { ideaId: one.id, idea: one });
const after = (breakout: Breakout, ...events: any[]): Breakout =>
  withEvents(breakout, events, { delegationId: "zm", now: 7 });
const groupsOf = (breakout: Breakout): Record<string, string> =>
  Object.fromEntries(
    [...ideasByTopic(breakout)].map(([id, ideas]) => [id ?? "none", ideas.map((one) => one.id).join("")]),
  );

describe("what the chair has put on the screens", () => {
  it("is what was loaded, and then what the last event says", () => {
    const timerEndsAt = "2026-05-04T10:00:00.000Z";
    const first = breakoutOf({ ...settings, ...own, topics: [], shownIdea: { id: "1" }, timerEndsAt } as any, []);
    expect(first).toMatchObject({ shown: { kind: "IDEA", id: "1" }, timerEndsAt });
    const show = (shownTopicId: string | null) => event("ShownInBreakout", { shownIdeaId: null, shownTopicId });
    expect(after(first, show("A"))).toMatchObject({ shown: { kind: "TOPIC", id: "A" }, timerEndsAt });
    const stop = event("BreakoutTimerChanged", { timerEndsAt: null });
    expect(after(first, show("A"), show(null), stop)).toMatchObject({ shown: null, timerEndsAt: null });
  });
});

describe("the ideas of a breakout", () => {
  it("are ours or supported by us as the query says", () => {
    expect([[...loaded.ours], [...loaded.supported]]).toEqual([["1"], ["2"]]);
  });

  it("arrive once, keep their place when they change, and go when they are withdrawn", () => {
    const posted = ideaEvent("Posted", idea("5"));
    const edited = ideaEvent("Edited", idea("1", "A", { body: "Better" }));
    const { ideas } = after(loaded, posted, posted, edited, event("IdeaWithdrawn", { ideaId: "2", idea: null }));
    expect([...ideas.values()].map(({ body, arrivedAt }) => [body, arrivedAt])).toEqual([
      ["Better", undefined],
      ["Idea 3", undefined],
      ["Idea 4", undefined],
      ["Idea 5", 7],
    ]);
    expect([...loaded.ideas.keys()]).toEqual(["1", "2", "3", "4"]);
  });

  it("are ours if a colleague has posted them, and with hidden names only if this device has", () => {
    const named = ideaEvent("Posted", idea("5", null, { delegation: { id: "zm" } }));
    const hidden = (id: string) => ideaEvent("Posted", idea(id, null, { delegation: null }));
    expect([...after(withOwnIdea("6")(loaded), named, hidden("6"), hidden("7")).ours]).toEqual(["1", "6", "5"]);
    expect([...withEvents(loaded, [hidden("7")], { delegationId: null, now: 0 }).ours]).toEqual(["1"]);
  });

  it("count support, and stay the same objects if it is not theirs", () => {
    const changes = [
      { ideaId: "3", delegationId: "zm", isSupported: true },
      { ideaId: "2", delegationId: "zm", isSupported: false },
      { ideaId: "4", delegationId: "ke", isSupported: true },
    ];
    const ideas = [
      { id: "2", supportCount: 4 },
      { id: "gone", supportCount: 1 },
    ];
    const next = after(loaded, event("IdeaSupportChanged", { ideas, changes }));
    expect([...next.supported]).toEqual(["3"]);
    expect(groupsOf(next)).toEqual({ A: "21", B: "3", none: "4" });
    expect(next.ideas.get("1")).toBe(loaded.ideas.get("1"));
  });

  it("keep the support of this device while names are hidden", () => {
    const support = event("IdeaSupportChanged", { ideas: [{ id: "4", supportCount: 1 }], changes: null });
    expect([...after(withOwnSupport("4", true)(loaded), support).supported]).toEqual(["2", "4"]);
  });
});

describe("the topics of a breakout", () => {
  const created = event("IdeaTopicCreated", { topic: topic("C"), ideaIds: ["1", "4"] });
  const merged = event("IdeaTopicMerged", { topic: topic("A"), into: { id: "B" }, breakout: { ranking: null } });
  const deleted = event("IdeaTopicDeleted", { topic: topic("B"), breakout: { ranking: null } });

  it("are split, merged and deleted", () => {
    expect(groupsOf(after(loaded, created))).toEqual({ A: "2", B: "3", C: "14", none: "" });
    expect(groupsOf(after(loaded, merged))).toEqual({ B: "123", none: "4" });
    expect(groupsOf(after(loaded, deleted))).toEqual({ A: "12", none: "43" });
  });

  it("are the same after events that the query had seen already", () => {
    const events = [created, merged, ideaEvent("Moved", idea("1")), deleted];
    const once = after(loaded, ...events);
    expect(groupsOf(once)).toEqual({ C: "4", none: "321" });
    expect(groupsOf(after(once, ...events))).toEqual(groupsOf(once));
  });

  it("do not lose an idea that names a topic before it has arrived", () => {
    expect(groupsOf(after(loaded, ideaEvent("Moved", idea("3", "later"))))).toEqual({ A: "12", B: "", none: "43" });
  });

  it("keep their order when they are renamed, and have the new title in the result", () => {
    const closed = event("RankingClosed", { ranking: ranking("r", { result: [{ topic: topic("A"), rank: 1 }] }) });
    const next = after(loaded, closed, event("IdeaTopicRenamed", { topic: topic("A", "Borders") }));
    expect(next.topics.map((one) => titleIn(one, "FR").title)).toEqual(["Borders", "B"]);
    expect(titleIn(next.ranking!.result![0]!.topic, "EN").title).toBe("Borders");
  });

  it("take our priorities with them", () => {
    const answered = withOwnAnswer("r", ["A", "B"])(loaded);
    expect(after(answered, merged).answer?.topicIds).toEqual(["B"]);
    expect(after(answered, deleted).answer?.topicIds).toEqual(["A"]);
  });

  it("take an answer with them that is confirmed after the merge, and tell of a deletion", () => {
    const confirm = withOwnAnswer("r", ["A"]);
    expect(confirm(after(loaded, merged)).answer).toEqual({ rankingId: "r", topicIds: ["B"] });
    const lost = { rankingId: "r", topicIds: [], hasLostTopic: true };
    expect(confirm(after(loaded, merged, deleted)).answer).toEqual(lost);
    expect(after(confirm(loaded), merged, deleted).answer).toEqual(lost);
  });

  it("take ticks with them through several merges", () => {
    const again = { ...merged, topic: topic("B"), into: { id: "C" } };
    expect(followMerges(after(loaded, created, merged, again), ["A", "D", "B"])).toEqual(["C", "D"]);
  });
});

describe("the answer of the delegation", () => {
  function track(hidesNames = false) {
    const page = { breakout: { ...loaded, hidesNames, ranking: ranking("r") } as Breakout };
    const queries: ((ranking: any) => void)[] = [];
    const tracker = new AnswerTracker({
      breakout: () => page.breakout,
      change: (change) => (page.breakout = change(page.breakout)),
      load: () => new Promise((resolve) => queries.push(resolve)),
    });
    /** Answers a query with these topics, or lets it fail. */
    const respond = async (index: number, ids: string[] | null): Promise<void> => {
      queries[index]!(ids && { id: "r", ourPriorities: ids.map((id) => ({ id })) });
      await new Promise(setImmediate);
    };
    /** `events` arrive before the response. */
    const send = (ids: string[], { events = 0, isDone = true } = {}): Promise<boolean> =>
      tracker.send("r", ids, async () => {
        for (let count = 0; count < events; count += 1) tracker.noteEvent("r");
        return isDone;
      });
    return { tracker, queries, respond, send, answer: () => page.breakout.answer };
  }
  const colleagues = { rankingId: "r", topicIds: ["B"], isColleagues: true };

  it("is loaded after the event of a colleague, and not after those of this device", async () => {
    const { tracker, queries, respond, send, answer } = track();
    await send(["B"], { events: 1 });
    await send(["A"]);
    tracker.noteEvent("r");
    await send(["A"]);
    tracker.noteReturn();
    expect(queries).toHaveLength(0);
    tracker.noteEvent("r");
    await respond(0, ["B"]);
    expect(answer()).toEqual(colleagues);
  });

  it("is loaded after the response if a colleague answers at the same time", async () => {
    const { respond, send, answer } = track();
    await send(["A"], { events: 2 });
    await respond(0, ["B"]);
    expect(answer()).toEqual(colleagues);
  });

  it("is not overwritten by an older query", async () => {
    const { tracker, respond, send, answer } = track();
    tracker.noteEvent("r");
    await send(["A"]);
    await respond(0, ["B"]);
    expect(answer()).toEqual({ rankingId: "r", topicIds: ["A"] });
  });

  it("is this device's if only its response was lost", async () => {
    const { tracker, queries, respond, send, answer } = track();
    await send(["A"], { isDone: false });
    await respond(0, ["A"]);
    expect(answer()).toEqual({ rankingId: "r", topicIds: ["A"], isColleagues: false });
    tracker.noteEvent("r");
    expect(queries).toHaveLength(2);
  });

  it("is unknown if it cannot be loaded, until the tab is visible again", async () => {
    const { tracker, respond, send, answer } = track();
    await send(["A"], { events: 2 });
    await respond(0, null);
    expect(answer()).toEqual({ rankingId: "r", topicIds: null });
    tracker.noteReturn();
    await respond(1, ["B"]);
    expect(answer()).toEqual(colleagues);
  });
});

describe("the ranking", () => {
  const answered = (id: string): any => event("RankingAnswered", { ranking: ranking("r"), answeredBy: { id } });

  it("knows that a colleague has answered, and keeps the answer of this device", () => {
    expect(after(loaded, answered("ke")).answer).toBeNull();
    expect(after(loaded, answered("zm")).answer).toEqual({ rankingId: "r", topicIds: null });
    expect(after(withOwnAnswer("r", ["A"])(loaded), answered("zm")).answer?.topicIds).toEqual(["A"]);
  });

  it("offers the last answer in the next ranking, and lets it follow merged and deleted topics", () => {
    const opened = (id: string): any => event("RankingOpened", { ranking: ranking(id) });
    const again = after(withOwnAnswer("r", ["A", "B"])(loaded), opened("second"), opened("third"));
    expect([again.answer, again.earlier?.topicIds]).toEqual([null, ["A", "B"]]);
    const change = { topic: topic("A"), breakout: { ranking: null } };
    expect(after(again, event("IdeaTopicMerged", { ...change, into: { id: "B" } })).earlier?.topicIds).toEqual(["B"]);
    expect(after(again, event("IdeaTopicDeleted", change)).earlier).toMatchObject({
      topicIds: ["B"],
      hasLostTopic: true,
    });
  });

  it("knows who has answered, until a deleted topic takes an answer away", () => {
    const both = after(loaded, answered("ke"), answered("zm"), answered("ke"));
    expect(both.answered).toEqual({ rankingId: "r", ids: ["ke", "zm"] });
    const breakout = { ranking: ranking("r", { answeredDelegationIds: ["zm"] }) };
    expect(after(both, event("IdeaTopicDeleted", { topic: topic("A"), breakout })).answered?.ids).toEqual(["zm"]);
  });

  it("closes with the breakout", () => {
    const breakout = { isOpen: false, ranking: ranking("r", { isOpen: false }) };
    expect(after(loaded, event("BreakoutClosed", { breakout }))).toMatchObject({
      isOpen: false,
      ranking: { isOpen: false },
    });
  });

  it("expects members that check in while it is open, unless they count in another region", () => {
    const seats = ["MEMBER", "MEMBER", "OBSERVER"].map((kind, index) => ({
      isPresent: true,
      delegation: { id: `${index}`, kind },
    }));
    expect(expectedAnswers(ranking("r", { expectedCount: 1, countedElsewhereIds: ["0"] }), seats)).toBe(1);
    expect(expectedAnswers(ranking("r", { expectedCount: 1 }), seats)).toBe(2);
    expect(expectedAnswers(ranking("r", { expectedCount: 1, isOpen: false }), seats)).toBe(1);
  });
});

it("a list in use keeps its order, shows its items as they are now, and lets new ones wait", () => {
  const [first, changed, added] = [idea("1"), idea("3", "B"), idea("4")];
  expect(keepOrder([first, idea("2"), idea("3")], [added, changed, first])).toEqual({
    kept: [first, changed],
    waiting: [added],
  });
});
