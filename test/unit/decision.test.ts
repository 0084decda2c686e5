import { describe, expect, it } from "@jest/globals";
import { Outcome } from "../../src/domain/ballot/ballot.enums.js";
import { decide, type DecisionInput } from "../../src/domain/ballot/decisions/decision.rules.js";
import { isAdopted, type VoteCounts, votesNeeded } from "../../src/domain/ballot/majority.rules.js";
import { hasQuorum, requiredPresence } from "../../src/domain/conference/rule-sets/quorum.rules.js";
import type { MajorityRule } from "../../src/domain/conference/rule-sets/rule-set.rules.js";
import fc from "../support/fast-check.js";
import { anyMajority, defined, standard } from "../support/majorities.js";

const [SIMPLE, TWO_THIRDS, UNANIMITY, CONSENSUS] = ["SIMPLE", "TWO_THIRDS", "UNANIMITY", "CONSENSUS"].map(standard) as [
  MajorityRule,
  MajorityRule,
  MajorityRule,
  MajorityRule,
];
const ABSOLUTE_OF_MEMBERS = standard("ABSOLUTE_OF_MEMBERS");
const TWO_THIRDS_OF_MEMBERS = standard("TWO_THIRDS_OF_MEMBERS");

describe("majorities", () => {
  it.each<[string, MajorityRule, votes: [y: number, n: number, a: number], members: number, needed: number, boolean]>([
    ["UNESCO 2015, admission of Kosovo", TWO_THIRDS, [92, 50, 29], 195, 95, false],
    ["INTERPOL 2017, admission of Palestine", TWO_THIRDS, [75, 24, 34], 190, 66, true],
    ["more for than against", SIMPLE, [2, 1, 0], 6, 2, true],
    ["a tie", SIMPLE, [1, 1, 0], 6, 2, false],
    ["no votes", SIMPLE, [0, 0, 0], 6, 1, false],
    ["all abstained", SIMPLE, [0, 0, 6], 6, 1, false],
    ["abstainers are not voting", SIMPLE, [1, 0, 189], 190, 1, true],
    ["exactly two thirds", TWO_THIRDS, [4, 2, 100], 190, 4, true],
    ["127 of 190: 381 ≥ 380", TWO_THIRDS, [127, 63, 0], 190, 127, true],
    ["126 of 190: 378 < 380", TWO_THIRDS, [126, 64, 0], 190, 127, false],
    ["two thirds of nothing", TWO_THIRDS, [0, 0, 9], 9, 1, false],
    ["half of the members is not more than half", ABSOLUTE_OF_MEMBERS, [95, 0, 0], 190, 96, false],
    ["more than half of the members", ABSOLUTE_OF_MEMBERS, [96, 0, 0], 190, 96, true],
    ["exactly two thirds of the members", TWO_THIRDS_OF_MEMBERS, [4, 2, 0], 6, 4, true],
    ["a round table without members", TWO_THIRDS_OF_MEMBERS, [0, 0, 0], 0, 1, false],
    ["an abstention does not prevent unanimity", UNANIMITY, [1, 0, 189], 190, 1, true],
    ["one vote against does", UNANIMITY, [189, 1, 0], 190, 190, false],
    ["an old consensus with a vote against", CONSENSUS, [5, 1, 0], 6, 6, false],
    ["three fifths", defined(3, 5, "CAST"), [6, 4, 9], 20, 6, true],
    ["three quarters of all votes", defined(3, 4, "CAST_WITH_ABSTENTIONS"), [14, 2, 4], 20, 15, false],
    ["more than half of those present", defined(1, 2, "PRESENT", true), [8, 1, 0], 20, 9, false],
    ["a third of the members, if more are for than against", defined(1, 3, "MEMBERS"), [7, 6, 0], 20, 7, true],
    ["a third of the members, with more against", defined(1, 3, "MEMBERS"), [7, 8, 0], 20, 8, false],
    ["at least half of the votes, with a tie", defined(1, 2, "CAST"), [5, 5, 0], 20, 6, false],
  ])("%s", (_title, majority, [y, n, a], members, needed, adopted) => {
    const counts = { tally: { for: y, against: n, abstain: a }, members, present: 16 };
    expect(votesNeeded(majority, counts)).toBe(needed);
    expect(isAdopted(majority, counts)).toBe(adopted);
  });

  const ballots: fc.Arbitrary<VoteCounts> = fc
    .record({ y: fc.nat(200), n: fc.nat(200), a: fc.nat(200), silent: fc.nat(50), absent: fc.nat(50) })
    .map(({ y, n, a, silent, absent }) => {
      const present = y + n + a + silent;
      return { tally: { for: y, against: n, abstain: a }, present, members: present + absent };
    });

  it("never adopt without a vote for, with a tie, or with more votes against", async () => {
    await fc.assert(
      fc.property(ballots, anyMajority, (counts, majority) => {
        fc.pre(counts.tally.for <= counts.tally.against);
        expect(isAdopted(majority, counts)).toBe(false);
      }),
    );
  });

  it("never change to the opposite result if a delegation that was silent votes for or against", async () => {
    await fc.assert(
      fc.property(ballots, anyMajority, (counts, majority) => {
        const { tally } = counts;
        fc.pre(tally.for + tally.against + tally.abstain < counts.present);
        const more = { ...counts, tally: { ...tally, for: tally.for + 1 } };
        const fewer = { ...counts, tally: { ...tally, against: tally.against + 1 } };
        if (isAdopted(majority, counts)) expect(isAdopted(majority, more)).toBe(true);
        else expect(isAdopted(majority, fewer)).toBe(false);
      }),
    );
  });

  it("give the same results as lists of single votes that are counted one by one", async () => {
    await fc.assert(
      fc.property(ballots, anyMajority, (counts, majority) => {
        const { tally, members, present } = counts;
        const votes = [
          ...Array<string>(tally.for).fill("FOR"),
          ...Array<string>(tally.against).fill("AGAINST"),
          ...Array<string>(tally.abstain).fill("ABSTAIN"),
        ];
        const bases = {
          CAST: votes.filter((vote) => vote !== "ABSTAIN"),
          CAST_WITH_ABSTENTIONS: votes,
          PRESENT: Array<string>(present).fill("PRESENT"),
          MEMBERS: Array<string>(members).fill("MEMBER"),
        };
        // Each member of the base asks for `numerator` points; each vote for brings `denominator` points.
        const asked = bases[majority.base].reduce((sum) => sum + majority.numerator, 0);
        const points = votes.reduce((sum, vote) => sum + (vote === "FOR" ? majority.denominator : 0), 0);
        const reached = majority.strict ? points > asked : points >= asked;
        expect(isAdopted(majority, counts)).toBe(reached && tally.for > tally.against);
      }),
    );
  });
});

describe("quorum", () => {
  it.each([
    [{ numerator: 1, denominator: 2, strict: true }, 6, 4],
    [{ numerator: 1, denominator: 2, strict: true }, 7, 4],
    [{ numerator: 1, denominator: 2, strict: false }, 6, 3],
    [{ numerator: 1, denominator: 2, strict: false }, 7, 4],
    [{ numerator: 1, denominator: 3, strict: false }, 190, 64],
    [{ numerator: 2, denominator: 3, strict: true }, 6, 5],
    [{ numerator: 2, denominator: 3, strict: false }, 6, 4],
    [{ numerator: 1, denominator: 2, strict: true }, 0, 1],
    [{ numerator: 1, denominator: 2, strict: true, number: 40 }, 190, 40],
  ])("%j of %i members is %i", (quorum, members, needed) => {
    expect(requiredPresence(quorum, members)).toBe(needed);
    expect(hasQuorum(quorum, members, needed)).toBe(true);
    expect(hasQuorum(quorum, members, needed - 1)).toBe(false);
  });

  it("is the smallest number that reaches the fraction", async () => {
    const fractions = fc.record({
      numerator: fc.integer({ min: 1, max: 20 }),
      denominator: fc.integer({ min: 1, max: 20 }),
      strict: fc.boolean(),
    });
    await fc.assert(
      fc.property(fractions, fc.nat(400), (quorum, members) => {
        const reaches = (present: number) =>
          quorum.strict
            ? present * quorum.denominator > members * quorum.numerator
            : present * quorum.denominator >= members * quorum.numerator;
        const needed = requiredPresence(quorum, members);
        expect(reaches(needed)).toBe(true);
        expect(needed === 0 || !reaches(needed - 1)).toBe(true);
      }),
    );
  });
});

describe("the decision", () => {
  const input: DecisionInput = {
    majority: SIMPLE,
    quorum: { numerator: 1, denominator: 2, strict: true, number: null, measure: "PRESENCE" },
    tally: { for: 10, against: 4, abstain: 1 },
    objections: null,
    members: 18,
    quorumBase: 18,
    eligible: 18,
    presentAtOpen: 16,
    presentAtClose: 15,
    eligiblePresent: 15,
  };

  it("contains the outcome and an explanation with all numbers", () => {
    expect(decide(input)).toEqual({
      outcome: Outcome.ADOPTED,
      quorum: 10,
      threshold: 8,
      margin: 2,
      explanation:
        "Adopted: 10 for, 4 against, 1 abstention, 3 of 18 entitled did not vote. More than 1/2 of the votes for and against: 10 of 14, 8 needed. 15 of 18 delegations were present; the quorum is 10.",
    });
  });

  it("has the outcome NO_QUORUM if there is no quorum at the close", () => {
    expect(decide({ ...input, presentAtClose: 9 })).toMatchObject({
      outcome: Outcome.NO_QUORUM,
      explanation: "No decision: 9 of 18 delegations were present; the quorum is 10. The ballot may be run again.",
    });
  });

  it.each([
    [SIMPLE, { for: 4, against: 4, abstain: 0 }, "4 of 8, 5 needed. A tie is not adopted."],
    [SIMPLE, { for: 0, against: 0, abstain: 8 }, "Nobody voted for or against"],
    [TWO_THIRDS, { for: 5, against: 3, abstain: 0 }, "At least 2/3 of the votes for and against: 5 of 8, 6 needed."],
    [ABSOLUTE_OF_MEMBERS, { for: 9, against: 0, abstain: 0 }, "More than 1/2 of all members: 9 of 18, 10 needed."],
    [UNANIMITY, { for: 12, against: 2, abstain: 0 }, "All of the votes for and against: 12 of 14, 14 needed."],
    [
      defined(3, 4, "PRESENT"),
      { for: 12, against: 0, abstain: 0 },
      "At least 3/4 of the eligible delegations that were present: 12 of 15, 12 needed.",
    ],
  ])("explains %j with %j", (majority, tally, words) => {
    expect(decide({ ...input, majority, tally }).explanation).toContain(words);
  });

  it.each([
    ["CAST", 10, Outcome.NO_QUORUM, "9 votes for and against count for the quorum of 10."],
    ["CAST", 9, Outcome.ADOPTED, "9 votes for and against count for the quorum of 9."],
    ["CAST_WITH_ABSTENTIONS", 10, Outcome.ADOPTED, "12 votes count for the quorum of 10."],
    ["CAST_WITH_ABSTENTIONS", 13, Outcome.NO_QUORUM, "12 votes count for the quorum of 13."],
    ["PRESENCE", 13, Outcome.ADOPTED, "15 of 18 delegations were present; the quorum is 13."],
  ] as const)("measures a quorum by %s, %i needed: %s", (measure, number, outcome, words) => {
    const tally = { for: 6, against: 3, abstain: 3 };
    const decision = decide({ ...input, tally, quorum: { ...input.quorum, number, measure } });
    expect(decision).toMatchObject({ outcome, quorum: number });
    expect(decision.explanation).toContain(words);
  });

  it.each([
    [0, 10, Outcome.ADOPTED, 0, "Adopted by consensus: Nobody objected."],
    [1, 10, Outcome.NOT_ADOPTED, -1, "Not adopted: 1 objection recorded; a vote may be asked for."],
    [3, 18, Outcome.NOT_ADOPTED, -3, "Not adopted: 3 objections recorded; a vote may be asked for."],
    [0, 9, Outcome.NO_QUORUM, 0, "No decision: 9 of 18 delegations were present; the quorum is 10."],
    [1, 9, Outcome.NO_QUORUM, -1, "No decision:"],
    [0, 18, Outcome.ADOPTED, 0, "18 of 18 delegations were present; the quorum is 10."],
  ])(
    "by consensus with %i objections and %i present has the outcome %s",
    (objections, presentAtClose, outcome, margin, words) => {
      const tally = { for: 0, against: 0, abstain: 0 };
      const decision = decide({ ...input, majority: CONSENSUS, tally, objections, presentAtClose });
      expect(decision).toMatchObject({ outcome, margin, threshold: 0 });
      expect(decision.explanation).toContain(words);
    },
  );

  it("uses the quorum base for the quorum, and all members for majorities of members", () => {
    const accredited = { ...input, quorumBase: 9, presentAtClose: 5, majority: ABSOLUTE_OF_MEMBERS };
    expect(decide({ ...accredited, tally: { for: 9, against: 0, abstain: 0 } })).toMatchObject({
      outcome: Outcome.NOT_ADOPTED,
      quorum: 5,
      threshold: 10,
    });
    expect(decide({ ...accredited, presentAtClose: 4 }).outcome).toBe(Outcome.NO_QUORUM);
  });

  it("has an explanation that matches the outcome", async () => {
    const any = fc.record({ y: fc.nat(60), n: fc.nat(60), a: fc.nat(60), silent: fc.nat(60), away: fc.nat(60) });
    await fc.assert(
      fc.property(any, anyMajority, ({ y, n, a, silent, away }, majority) => {
        const eligible = y + n + a + silent;
        const tally = { for: y, against: n, abstain: a };
        const members = eligible + away;
        const present = { presentAtClose: eligible, eligiblePresent: eligible };
        const decision = decide({ ...input, majority, tally, members, eligible, ...present });
        const starts = { ADOPTED: "Adopted:", NOT_ADOPTED: "Not adopted:", NO_QUORUM: "No decision:", ANNULLED: "-" }[
          decision.outcome
        ];
        expect(decision.explanation.startsWith(starts)).toBe(true);
        expect(decision.margin >= 0).toBe(isAdopted(majority, { tally, members, present: eligible }));
      }),
    );
  });
});
