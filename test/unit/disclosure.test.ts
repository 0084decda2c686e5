import { describe, expect, it } from "@jest/globals";
import { Outcome } from "../../src/domain/ballot/ballot.enums.js";
import { decide, type DecisionInput, withoutCounts } from "../../src/domain/ballot/decisions/decision.rules.js";
import { coarseTurnout, TURNOUT_STEP } from "../../src/domain/ballot/turnout.rules.js";
import { type DisclosureRule, QUORUM_MEASURES } from "../../src/domain/conference/rule-sets/rule-set.rules.js";
import {
  connectedWith,
  countDifferingVoters,
  describeDisclosure,
  mayDisclose,
} from "../../src/domain/ballot/secret/disclosure.rules.js";
import fc from "../support/fast-check.js";
import { anyMajority, standard } from "../support/majorities.js";

const RULE: DisclosureRule = { papers: 10, hideUnanimity: true, outside: 3, repeats: 4 };
const tally = (yes: number, no: number, abstain: number) => ({ for: yes, against: no, abstain });
type Tally = ReturnType<typeof tally>;

/** Returns every possible tally of this many papers. */
const talliesOf = (papers: number): Tally[] =>
  Array.from({ length: papers + 1 }, (_, yes) =>
    Array.from({ length: papers - yes + 1 }, (__, no) => tally(yes, no, papers - yes - no)),
  ).flat();

describe("publishing the tally of a secret ballot", () => {
  it.each([
    ["ten papers with three dissenters", tally(7, 3, 0), [], true],
    ["nine papers", tally(5, 4, 0), [], false],
    ["one voter", tally(1, 0, 0), [], false],
    ["no voters", tally(0, 0, 0), [], false],
    ["a unanimous ballot", tally(40, 0, 0), [], false],
    ["a unanimous abstention", tally(0, 0, 40), [], false],
    ["all but one", tally(39, 1, 0), [], false],
    ["all but two", tally(38, 2, 0), [], false],
    ["all but two, who chose differently", tally(38, 1, 1), [], false],
    ["all but three", tally(37, 2, 1), [], true],
    ["a repeat by the same voters", tally(20, 20, 0), [0], false],
    ["a repeat with four others", tally(20, 20, 0), [4], false],
    ["a repeat with five others", tally(20, 20, 0), [5], true],
    ["a third ballot with any voters", tally(20, 20, 0), [40, 40], false],
  ])("%s", (_title, counts, differing, isAllowed) => {
    expect(mayDisclose(RULE, counts, differing)).toBe(isAllowed);
  });

  it("is allowed only if it does not reveal a single voter's choice", () => {
    for (let papers = 0; papers <= 40; papers += 1)
      for (const counts of talliesOf(papers)) {
        if (!mayDisclose(RULE, counts, [])) continue;
        const kinds = Object.values(counts).filter((count) => count > 0);
        expect(kinds.length).toBeGreaterThan(1);
        // A voter who is alone with a choice must not learn that all others chose the same.
        expect(papers - Math.max(...kinds)).toBeGreaterThan(1);
      }
  });

  it("does not reveal a choice by being withheld, not even to a voter who is alone with a choice", () => {
    for (let papers = 10; papers <= 40; papers += 1) {
      const withheld = talliesOf(papers).filter((counts) => !mayDisclose(RULE, counts, []));
      for (const adopted of [true, false]) {
        const possible = withheld.filter((counts) => counts.for > counts.against === adopted);
        for (const own of ["for", "against", "abstain"] as const) {
          // The possible choices of the others, for a voter who knows the own choice, the outcome and the number of papers.
          const others = possible
            .filter((counts) => counts[own] > 0)
            .map((counts) => ({ ...counts, [own]: counts[own] - 1 }));
          const kinds = new Set(others.map((counts) => Object.values(counts).join()));
          const isOpen =
            others.length === 0 || others.some((counts) => Object.values(counts).every((n) => n < papers - 1));
          expect([papers, adopted, own, isOpen, others.length === 0 || kinds.size > 1]).toEqual([
            papers,
            adopted,
            own,
            true,
            true,
          ]);
        }
      }
    }
  });

  it("depends only on the counts, not on which choice has them", async () => {
    await fc.assert(
      fc.property(fc.nat(60), fc.nat(60), fc.nat(60), fc.array(fc.nat(10), { maxLength: 3 }), (a, b, c, differing) => {
        const results = [tally(a, b, c), tally(b, c, a), tally(c, a, b)].map((one) =>
          mayDisclose(RULE, one, differing),
        );
        expect(new Set(results).size).toBe(1);
      }),
    );
  });

  it("is allowed for a second ballot only if enough voters are different", async () => {
    const people = fc.uniqueArray(fc.integer({ min: 0, max: 30 }).map(String));
    await fc.assert(
      fc.property(people, people, (some, others) => {
        const differing = countDifferingVoters(new Set(some), new Set(others));
        expect(differing).toBe(
          [...some, ...others].filter((one) => some.includes(one) !== others.includes(one)).length,
        );
        if (mayDisclose(RULE, tally(20, 20, 0), [differing])) expect(differing).toBeGreaterThanOrEqual(5);
      }),
    );
  });

  it("considers only ballots that are connected with the voters, because the others cannot reveal their choices", () => {
    const [africa, europe, asia] = [new Set(["zm", "ke"]), new Set(["de", "fr"]), new Set(["jp", "in"])];
    const bridge = new Set(["zm", "de"]);
    expect(connectedWith(africa, [europe, asia])).toEqual([]);
    // The difference between the ballots of Europe and `bridge` reveals something about Africa.
    expect(connectedWith(africa, [europe, asia, bridge])).toEqual([bridge, europe]);
  });

  it("has a description with all numbers of the rule", async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 2, max: 99 }),
        fc.integer({ min: 1, max: 9 }),
        fc.integer({ min: 0, max: 9 }),
        (papers, outside, repeats) => {
          const words = describeDisclosure({ papers, outside, repeats, hideUnanimity: true });
          for (const number of [`${papers} papers`, `at least ${outside} of`, `${repeats} voters or fewer`])
            expect(words).toContain(number);
        },
      ),
    );
    expect(describeDisclosure({ ...RULE, hideUnanimity: false, repeats: -1 })).not.toMatch(/at least|earlier/);
  });
});

const QUORUM = { numerator: 1, denominator: 2, strict: true, number: null, measure: "PRESENCE" } as const;

describe("a decision whose counts are withheld", () => {
  const counts = fc.record({ for: fc.nat(50), against: fc.nat(50), abstain: fc.nat(50) });

  it("is the same for every tally with the same outcome and number of papers", async () => {
    await fc.assert(
      fc.property(anyMajority, counts, counts, fc.boolean(), fc.constantFrom(...QUORUM_MEASURES), (...given) => {
        const [rule, one, other, present, measure] = given;
        const papers = one.for + one.against + one.abstain;
        const same = { ...other, abstain: papers - other.for - other.against };
        fc.pre(same.abstain >= 0);
        const [first, second] = [one, same].map((given) => {
          const input: DecisionInput = {
            majority: rule,
            tally: given,
            objections: null,
            members: 150,
            quorumBase: 150,
            eligible: 150,
            presentAtOpen: 150,
            presentAtClose: present ? 150 : 3,
            quorum: { ...QUORUM, measure },
            eligiblePresent: 150,
          };
          return { input, decision: decide(input) };
        });
        fc.pre(first!.decision.outcome === second!.decision.outcome);
        expect(withoutCounts(first!.input, first!.decision)).toEqual(withoutCounts(second!.input, second!.decision));
      }),
    );
  });

  it("contains the outcome and the number of votes", () => {
    const input: DecisionInput = {
      majority: standard("SIMPLE"),
      tally: tally(7, 0, 0),
      objections: null,
      members: 12,
      quorumBase: 12,
      eligible: 11,
      presentAtOpen: 10,
      presentAtClose: 9,
      eligiblePresent: 9,
      quorum: QUORUM,
    };
    const decision = withoutCounts(input, decide(input));
    expect(decision.outcome).toBe(Outcome.ADOPTED);
    expect(decision.explanation).toBe(
      "Adopted: 7 of 11 delegations voted. The rules do not allow the counts to be published, so they were not stored. 9 of 12 delegations were present; the quorum is 7.",
    );
  });
});

describe("the turnout of an open secret ballot", () => {
  it("increases in steps, and is exact when all have voted", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 200 }), (eligible) => {
        const shown = Array.from({ length: eligible + 1 }, (_, voted) => coarseTurnout(voted, eligible));
        expect(shown.at(-1)).toBe(eligible);
        expect(shown).toEqual(shown.toSorted((a, b) => a - b));
        for (const [voted, turnout] of shown.entries()) {
          expect(turnout).toBeLessThanOrEqual(voted);
          if (voted < eligible) expect(turnout % TURNOUT_STEP).toBe(0);
        }
      }),
    );
  });
});
