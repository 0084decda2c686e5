import { describe, expect, it } from "@jest/globals";
import { type Facts, whatIsAsked } from "../../clients/web/src/features/delegation/asked.js";
import {
  breakoutFacts,
  unansweredChangeIds,
  unansweredPollIds,
} from "../../clients/web/src/features/delegation/asked-facts.js";

/** The head of a member delegation that is present, in a sitting in which nothing happens. */
const quiet: Facts = {
  roundTableId: "table",
  isOver: false,
  mustCheckIn: false,
  isMember: true,
  isAdviser: false,
  speechId: undefined,
  isVoting: false,
  draftedId: undefined,
};
const ballot = (more = {}) => ({
  isVoting: true,
  ballots: [{ id: "ballot", isConsensus: false, mayVote: true, hasVoted: false, ...more }],
});
const strawPoll = (more = {}) => ({
  strawPoll: { id: "straw", isOpen: true, hasAnswered: false, hasChanged: false, ...more },
});
const breakout = (more = {}) => ({
  breakout: { id: "ideas", isOpen: true, hasPosted: false, ranking: null, ...more },
});
const ranking = (more = {}) => breakout({ ranking: { id: "ranking", isOpen: true, hasAnswered: false, ...more } });
const drafting = { draftedId: "text", changeIds: ["change"] };
const everything = { speechId: "speech", mustCheckIn: true, pollIds: ["poll"], ...strawPoll(), ...ranking() };

describe("what is asked of a delegation", () => {
  it.each<[string, Partial<Facts>, string]>([
    ["nothing", {}, ""],
    ["everything", everything, "FLOOR CHECK_IN STRAW_POLL POLL PRIORITIES"],
    ["drafting covers the breakout", { ...ranking(), ...drafting }, "POSITION DRAFTING"],
    ["a ballot covers the screens", { ...everything, ...drafting, ...ballot() }, "VOTE FLOOR CHECK_IN POLL"],
    ["the sitting is over", { ...everything, isOver: true }, ""],
    ["a consensus", ballot({ isConsensus: true }), "CONSENSUS"],
    ["it has voted", ballot({ hasVoted: true }), ""],
    ["it cannot vote", { ...ballot({ mayVote: false }), mustCheckIn: true }, "CHECK_IN"],
    ["it has answered a straw poll", strawPoll({ hasAnswered: true }), ""],
    ["a straw poll is closed", strawPoll({ isOpen: false, hasChanged: true }), ""],
    ["what it answered has changed", strawPoll({ hasAnswered: true, hasChanged: true }), "STRAW_POLL_CHANGED"],
    ["it has seen the drafting", { ...drafting, seenIds: ["text"] }, "POSITION"],
    ["ideas", breakout(), "IDEAS BREAKOUT"],
    ["it has posted, and has not looked since", breakout({ hasPosted: true }), "BREAKOUT"],
    ["it has looked", { ...breakout({ hasPosted: true }), seenIds: ["ideas"] }, ""],
    ["the chair shows an idea", { ...breakout({ hasPosted: true, shownId: "idea" }), seenIds: ["ideas"] }, "BREAKOUT"],
    ["the breakout has ended", breakout({ isOpen: false }), ""],
    ["it has named priorities", ranking({ hasAnswered: true }), ""],
    ["the ranking is closed", ranking({ isOpen: false }), "BREAKOUT"],
    ["an adviser posts ideas", { ...breakout(), ...strawPoll(), isAdviser: true }, "IDEAS BREAKOUT"],
    ["an adviser names no priorities", { ...ranking(), isAdviser: true }, ""],
    ["an adviser only follows the drafting", { ...drafting, isAdviser: true }, "DRAFTING"],
    ["an observer", { ...everything, ...breakout(), isMember: false }, "FLOOR CHECK_IN POLL BREAKOUT"],
  ])("%s", (_, facts, expected) => {
    const kinds = whatIsAsked({ ...quiet, ...facts }).map(({ kind }) => kind);
    expect(kinds.join(" ")).toBe(expected);
  });

  it("counts only open polls without an answer, and changes without a position", () => {
    const poll = (id: string, state: string, myAnswer: object | null) => ({ id, state, myAnswer });
    const polls = [poll("a", "OPEN", null), poll("b", "OPEN", {}), poll("c", "CLOSED", null)];
    expect(unansweredPollIds({ polls })).toEqual(["a"]);
    const change = (id: string, supporter: string, opponent: string) => ({
      amendment: { id, supporterIds: [supporter], opponentIds: [opponent] },
    });
    const changes = [change("a", "zm", "ke"), change("b", "ke", "zm"), change("c", "ke", "gh")];
    expect(unansweredChangeIds(changes, "zm")).toEqual(["c"]);
  });

  it("does not count a withdrawn idea, or an answer that is empty or to an earlier ranking", () => {
    const known = { id: "b", isOpen: true, ideas: new Map(), ours: new Set(["gone"]), answer: null };
    const ranking = { id: "new", isOpen: true, countedElsewhereIds: ["ke"] };
    expect(breakoutFacts({ ...known, ranking }, "ke").ranking!.hasAnswered).toBe(true);
    expect(breakoutFacts({ ...known, ranking })).toMatchObject({ hasPosted: false, ranking: { hasAnswered: false } });
    const counts = (rankingId: string, topicIds: string[] | null) =>
      breakoutFacts({ ...known, ranking, answer: { rankingId, topicIds } }).ranking!.hasAnswered;
    expect([counts("new", ["a"]), counts("new", null), counts("new", []), counts("old", ["a"])]).toEqual([
      true,
      true,
      false,
      false,
    ]);
  });
});
