import { describe, expect, it } from "@jest/globals";
import { canEnd } from "../../clients/web/src/features/region-step/ballot-end.js";
import { regionStep } from "../../clients/web/src/features/region-step/region-step.js";
import { sendStep } from "../../clients/web/src/features/region-step/send-step.js";
import { commonStep } from "../../clients/web/src/features/wall/common-step.js";
import { countedIn, openBallotsIn } from "../../clients/web/src/pages/facilitator/regions/ballot-fates.js";
import { afterText, ballot, change, inSeconds, NOW, ranking, region, text } from "../support/live-region.js";

/** Returns for example "agree, waiting: unopposed". */
function summaryOf(state: any): string {
  const { step, isWaiting, needsCare, notes } = regionStep(state, NOW);
  const head = [step?.kind ?? "nothing", isWaiting && "waiting", needsCare && "only here"].filter(Boolean).join(", ");
  return notes.length > 0 ? `${head}: ${notes.map(({ kind }) => kind).join(" ")}` : head;
}

const stepOf = (state: any): any => regionStep(state, NOW).step;
const declared = (mode: string, outcome: string) => ({
  state: "DECLARED",
  mode,
  amendment: null,
  decision: { outcome },
});
const inFrench = { waitingProposals: [{ id: "proposal" }] };

describe("the priorities of a region", () => {
  const open = (answerCount: number) => ({ step: "PRIORITIES", ranking: ranking(true, answerCount) });
  const byHand = { hasPlan: false, secondsLeft: null };

  it.each([
    ["can be asked for early, with or without supports", {}, "ask"],
    ["are left to the clock when the time is up", { secondsLeft: -1 }, "ask"],
    ["wait for ideas", { ideaCount: 0 }, "nothing: tooFewIdeas"],
    ["need two ideas", { ideaCount: 1 }, "nothing: tooFewIdeas"],
    ["need more than one topic with all ideas", { topics: [{ ideaCount: 5 }] }, "nothing: tooFewIdeas"],
    ["take a topic and an idea outside of it", { topics: [{ ideaCount: 4 }] }, "ask"],
    ["take topics without ideas", { ideaCount: 0, topics: [{ ideaCount: 0 }, { ideaCount: 0 }] }, "ask"],
    ["come before an early text", { texts: [text("a")] }, "ask"],
    ["give way to a text if there are no ideas", { ideaCount: 0, texts: [text("a")] }, "voteOnTexts: ready"],
    ["are asked for again in a second split", { ranking: ranking(false) }, "ask"],
    ["can be closed early", open(3), "closeRanking"],
    ["are closed by the clock when all have answered", open(49), "closeRanking"],
    ["wait for a chair who has stopped the clock", { ...open(49), secondsLeft: null }, "closeRanking, waiting"],
    ["do not wait while answers are missing", { ...open(48), secondsLeft: null }, "closeRanking"],
    ["can be asked for without a plan", byHand, "ask"],
    ["wait after a timer without a plan", { hasPlan: false, secondsLeft: -1 }, "ask, waiting"],
    ["wait without a plan when all have answered", { ...open(49), ...byHand }, "closeRanking, waiting"],
    ["are over without a plan once they are closed", { ...byHand, ranking: ranking(false) }, "nothing"],
    ["are skipped without a plan for a text", { ...byHand, texts: [text("a")] }, "voteOnTexts: ready"],
    ["cannot be asked for after the ideas were closed", { ...byHand, isOpen: false }, "nothing"],
    ["end a plan without a text", { step: null, textMinutes: null, ranking: ranking(false) }, "nothing"],
    ["can stay without an answer", { step: null, ranking: ranking(false, 0) }, "ask, only here: noAnswers"],
    [
      "are not asked for again after the end",
      { step: null, isOpen: false, ranking: ranking(false, 0) },
      "nothing: noAnswers",
    ],
    ["say that the clock will wait for ideas", { ideaCount: 0, secondsLeft: 120 }, "nothing: tooFewIdeas addsTime"],
  ])("%s", (_, facts, expected) => expect(summaryOf(region(facts))).toBe(expected));
});

describe("the texts of a region", () => {
  const amended = (...changes: object[]) => ({ texts: [text("a"), text("b", { changes })] });
  const objected = text("a", { ballots: [declared("CONSENSUS", "NO_CONSENSUS")] });
  const fresh = { ...change("x"), proposedAt: inSeconds(-59) };
  const afterChange = (outcome: string) => ({
    texts: [text("a", { ballots: [{ ...declared("RECORDED", outcome), amendment: { id: "x" } }] })],
  });
  const noSecret = { hasLead: true, rules: { mode: "SECRET" }, secretObstacle: "No certificate." };

  it.each([
    ["are awaited", { secondsLeft: 60 }, "nothing: noText"],
    ["are missing when the time is up", {}, "nothing, waiting: noText"],
    [
      "do not include those of an earlier return",
      { texts: [text("a", { state: "FORWARDED" })] },
      "nothing, waiting: noText",
    ],
    [
      "do not include one that failed before the newest ranking",
      { secondsLeft: 60, texts: [text("a", { state: "NOT_ADOPTED", ballots: [{ id: "b" }] })] },
      "nothing: noText",
    ],
    [
      "include one that failed after it",
      { secondsLeft: 60, texts: [text("a", { state: "NOT_ADOPTED", ballots: [{ id: "s" }] })] },
      "nothing",
    ],
    [
      "wait when the time of the split is up",
      { secondsLeft: 60, splitEndsAt: inSeconds(-1), texts: [text("a")] },
      "voteOnTexts, waiting: ready",
    ],
    [
      "are not put to a secret ballot that would be refused",
      { ...noSecret, texts: [text("a")] },
      "nothing, waiting: secret",
    ],
    [
      "have no change put to one",
      { ...noSecret, ...amended(change("x", ["peru"])) },
      "nothing, waiting: secret opposed",
    ],
    ["can be put early", { secondsLeft: 60, texts: [text("a")] }, "voteOnTexts: ready"],
    ["do not wait while the clock is stopped", { secondsLeft: null, texts: [text("a")] }, "voteOnTexts: ready"],
    ["wait when the time is up", { texts: [text("a")] }, "voteOnTexts, waiting: ready"],
    [
      "wait at once in a plan without a text",
      { step: null, secondsLeft: null, texts: [text("a")] },
      "voteOnTexts, waiting: ready",
    ],
    ["come after an unopposed change", amended(change("x")), "agree, waiting: unopposed"],
    ["give a new change its minute", amended(fresh), "agree, only here: fresh"],
    [
      "take a new change with a second supporter",
      amended({ ...fresh, supporterIds: ["fiji", "peru"] }),
      "agree, waiting: unopposed",
    ],
    ["follow a change that was adopted", afterChange("ADOPTED"), "voteOnTexts, waiting: changeAdopted ready"],
    ["follow a change that has failed", afterChange("NOT_ADOPTED"), "voteOnTexts, waiting: changeRejected ready"],
    ["come after an opposed change", amended(change("x", ["peru"])), "voteOnChange, waiting: opposed"],
    ["come after a change that cannot be agreed", amended(change("x", [], false)), "voteOnChange, waiting: contested"],
    ["wait for a change in another language", { texts: [text("a", inFrench)] }, "nothing, waiting: needsWording"],
    [
      "wait for their references",
      { texts: [text("a", { currentVersion: { number: 2, languages: [], shiftedReferences: [{}] } })] },
      "nothing, waiting: references",
    ],
    [
      "wait for enough who may vote",
      { present: 20, withoutVote: 9, texts: [text("a")] },
      "nothing, waiting: quorum withoutVote",
    ],
    ["go to a vote after an objection", { hasLead: true, texts: [objected] }, "voteOnTexts, waiting: undecided ready"],
    [
      "are not put again and again where only consensus is allowed",
      { rules: { modes: ["CONSENSUS"] }, texts: [objected] },
      "voteOnTexts, waiting, only here: undecided",
    ],
    ["need their sponsors", { minimumSponsors: 2, texts: [text("a")] }, "nothing, waiting: sponsors"],
    [
      "need the translations that the rules ask for",
      { rules: { hasLanguageGate: true }, texts: [text("a", { languages: [{ locale: "AR", conformity: "DRAFT" }] })] },
      "nothing, waiting: languages",
    ],
    [
      "are finished when each is decided",
      { texts: [text("a", { state: "ADOPTED" }), text("b", { state: "NOT_ADOPTED" })] },
      "nothing",
    ],
  ])("%s", (_, facts, expected) => expect(summaryOf(afterText(facts))).toBe(expected));

  it("take their changes in the voting order", () => {
    const step = stepOf(afterText(amended(change("x", ["peru"]), change("y"))));
    expect([step.kind, step.text.id, step.change.id]).toEqual(["voteOnChange", "b", "x"]);
  });

  it("are put together, except one with a change that needs wording", () => {
    const texts = ["a", "b", "c", "d", "e"].map((id) => text(id, id === "c" ? inFrench : {}));
    expect(stepOf(afterText({ texts })).questions.map((question) => question.text.id)).toEqual(["a", "b", "d", "e"]);
    expect(summaryOf(afterText({ texts }))).toBe("voteOnTexts, waiting: needsWording ready");
  });

  it.each([
    ["RECORDED", "without a lead", {}],
    ["RECORDED", "without a lead, instead of a secret ballot", { rules: { mode: "SECRET" } }],
    ["CONSENSUS", "with a lead", { hasLead: true }],
    ["CONSENSUS", "if the rules allow nothing else", { rules: { modes: ["CONSENSUS"] } }],
    ["RECORDED", "after an objection", { hasLead: true, texts: [objected] }],
    ["SECRET", "after a secret ballot", { texts: [text("a", { ballots: [declared("SECRET", "NO_QUORUM")] })] }],
  ])("are put in mode %s %s", (mode, _, facts) => {
    expect(stepOf(afterText({ texts: [text("a")], ...facts })).questions[0].terms.mode).toBe(mode);
  });

  it("do not ask for a consensus on a change that is opposed", () => {
    expect(stepOf(afterText({ hasLead: true, ...amended(change("x", ["peru"])) })).terms.mode).toBe("RECORDED");
  });
});

describe("a ballot of a region", () => {
  const among = (voted: number, eligible: number, present: number) => ({ turnout: { voted, eligible, present } });
  const consensus = { mode: "CONSENSUS" };
  const objected = ballot("b", 0, 1, { ...consensus, state: "CLOSED", decision: { outcome: "NO_CONSENSUS" } });

  it.each([
    [true, "when all have voted", ballot("b", 49, 1)],
    [true, "when all present have voted", ballot("b", 0, 1, among(30, 49, 30))],
    [true, "without a delegation that came after the opening", ballot("b", 0, 1, among(30, 30, 31))],
    [false, "while one vote is missing", ballot("b", 48, 119)],
    [true, "with more than half after two minutes", ballot("b", 25, 120)],
    [false, "with exactly half", ballot("b", 0, 600, among(24, 48, 48))],
    [false, "with one vote of 49", ballot("b", 1, 3600)],
    [false, "in an empty room", ballot("b", 0, 600, among(0, 49, 0))],
    [false, "as a consensus of less than a minute", ballot("b", 0, 59, consensus)],
    [true, "as a consensus of a minute", ballot("b", 0, 60, consensus)],
    [true, "once an objection has closed it", ballot("b", 0, 1, { ...consensus, state: "CLOSED" })],
  ])("can end: %s %s", (expected, _, running) => expect(canEnd(running, NOW)).toBe(expected));

  it.each([
    ["waits when it can end", [ballot("b", 49, 1)], "end, waiting: canEnd"],
    ["waits for its declaration", [ballot("b", 3, 1, { state: "CLOSED" })], "end, waiting"],
    ["says that somebody has objected", [objected], "end, waiting: objected"],
    ["ends early only from its card", [ballot("b", 1, 600)], "end, only here"],
    ["gives a consensus its minute", [ballot("b", 0, 30, consensus)], "nothing: objectionTime"],
    ["says where a roll is called", [ballot("b", 0, 1, { mode: "ROLL_CALL" })], "end, only here: rollCall"],
  ])("%s", (_, ballots, expected) => expect(summaryOf(afterText({ texts: [text("a")], ballots }))).toBe(expected));

  it("is marked if it would end early, so that its button asks first", () => {
    const isEarly = (voted: number) => stepOf(afterText({ ballots: [ballot("b", voted, 1)] })).isEarly;
    expect([isEarly(1), isEarly(49)]).toEqual([true, undefined]);
  });

  it("keeps the fate that the return has given it, which covers no other", () => {
    const old = ballot("old", 0, 61, consensus);
    const among = (...ballots: object[]) =>
      openBallotsIn([{ name: "", roundTable: afterText({ ballots }) }], NOW, { old: "cancel", most: "close" });
    const open = among(old, ballot("most", 48, 1), ballot("new", 1, 1), ballot("all", 49, 1), objected);
    expect(open.map(({ fate }) => fate)).toEqual(["cancel", "close", null, "close", "close"]);
    expect(countedIn(open)).toEqual(["most", "all"]);
    expect(among({ ...old, state: "CLOSED" })[0]!.fate).toBe("close");
  });

  it("ends without the others that cannot", () => {
    const { ballots } = stepOf(afterText({ ballots: [ballot("few", 2, 1), ballot("all", 49, 1)] }));
    expect(ballots.map(({ id }) => id)).toEqual(["all"]);
  });
});

describe("a region that is not in session", () => {
  const scheduled = { state: "SCHEDULED", quorumAt: ["OPEN_SITTING"] };

  it.each([
    ["ranks without its quorum", region({ ...scheduled, present: 20 }), "ask: quorum"],
    [
      "decides nothing without it",
      afterText({ ...scheduled, present: 20, texts: [text("a")] }),
      "nothing, waiting: quorum",
    ],
    [
      "agrees nothing after losing it",
      afterText({ present: 20, texts: [text("a", { changes: [change("x")] })] }),
      "nothing, waiting: quorum",
    ],
    ["opens with it", region(scheduled), "open, waiting"],
    ["opens without it if the rules ask for none", region({ state: "SCHEDULED", present: 20 }), "open, waiting"],
    ["is resumed only from its card", region({ state: "SUSPENDED" }), "resume, only here"],
    ["goes back from another item", region({ itemState: "PENDING" }), "takeUp, only here"],
    ["has finished its item early", afterText({ itemState: "CLOSED", texts: [text("a")] }), "nothing: ended"],
    ["is closed", afterText({ state: "CLOSED", texts: [text("a")] }), "nothing"],
  ])("%s", (_, state, expected) => expect(summaryOf(state)).toBe(expected));

  it("says how many delegations are missing", () => {
    expect(regionStep(region({ present: 20 }), NOW).notes).toEqual([{ kind: "quorum", count: 5 }]);
  });
});

describe("the filled button of the wall", () => {
  const [asking, ranked, empty] = [region(), region({ ranking: ranking(true) }), region({ ideaCount: 0 })];
  const [agreeing, ready] = [[change("x")], []].map((changes) => afterText({ texts: [text("a", { changes })] }));
  const [voted, voting] = [49, 1].map((count) => afterText({ ballots: [ballot("b", count, 1)] }));
  const finished = afterText({ texts: [text("a", { state: "ADOPTED" })] });
  const meaningOf = (states: any[], refused?: object): string => {
    const common: any = commonStep(
      states.map((state) => ({ guidance: regionStep(state, NOW), attempt: { isRefused: state === refused } })),
    );
    return [common.kind, common.regions?.length ?? common.awaited].filter(Boolean).join(" ");
  };

  it.each([
    ["takes the earliest waiting step", [ready, ready, ready, agreeing, voted], "agree 1"],
    ["prefers one that waits to many early ones", [asking, asking, voted], "end 1"],
    ["leaves out regions that are early", [ready, afterText({ secondsLeft: 9, texts: [text("a")] })], "voteOnTexts 1"],
    ["offers the commonest step early", [asking, ranked, ranked], "closeRanking 2"],
    ["offers the earlier of two that are as common", [ranked, asking], "ask 1"],
    ["skips a text whose change needs wording", [afterText({ texts: [text("a", inFrench)] }), ready], "voteOnTexts 1"],
    ["waits for a vote with too few voters", [voting, finished], "await votes"],
    ["waits for texts", [afterText({ secondsLeft: 9 }), finished], "await texts"],
    ["waits for the first ideas", [empty, empty], "await ideas"],
    ["returns although a region has no ideas, or no text", [empty, afterText(), finished], "return"],
  ])("%s", (_, states, expected) => expect(meaningOf(states)).toBe(expected));

  it("goes on without a region whose step was refused", () => {
    expect(meaningOf([agreeing, voted], agreeing)).toBe("end 1");
  });
});

describe("ending a ballot that somebody else has ended meanwhile", () => {
  const done = { kind: "done", success: {} };
  const refused = (details: object) => ({ kind: "refused", reason: "BALLOT_STATE", message: "", details });
  const closed = refused({ closedAt: "2027-01-01T10:00:00Z" });

  it.each([
    ["declares one that is closed", [closed, done], "done"],
    ["reports no error for one that is declared", [closed, refused({ state: "DECLARED" })], "done"],
    ["reports one that is annulled", [closed, refused({ state: "ANNULLED" })], "refused"],
    ["reports one that is cancelled", [refused({})], "refused"],
  ])("%s", async (_, responses, kind) => {
    const left = [...responses];
    const step: any = { kind: "end", ballots: [{ id: "ballot", state: "OPEN" }] };
    expect((await sendStep((async () => left.shift()) as any, step)).kind).toBe(kind);
    expect(left).toEqual([]);
  });
});
