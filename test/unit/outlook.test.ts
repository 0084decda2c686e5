import { describe, expect, it } from "@jest/globals";
import { Outlook } from "../../src/domain/ballot/ballot.enums.js";
import { isAdopted, type Tally, type VoteCounts } from "../../src/domain/ballot/majority.rules.js";
import { outlookOf } from "../../src/domain/ballot/votes/outlook.rules.js";
import type { MajorityRule } from "../../src/domain/conference/rule-sets/rule-set.rules.js";
import fc from "../support/fast-check.js";
import { anyMajority, defined, standard } from "../support/majorities.js";

const { OPEN, DECIDED, IMPOSSIBLE } = Outlook;

/** The rules of a random ballot. `roll` is the number of eligible delegations. */
interface BallotRules {
  readonly majority: MajorityRule;
  readonly members: number;
  readonly roll: number;
  readonly lateAdmission: boolean;
  readonly changeable: boolean;
}

type Step = { readonly admit: true } | { readonly who: number; readonly choice: keyof Tally };

const ballotRules = fc.record({
  majority: anyMajority,
  members: fc.integer({ min: 0, max: 12 }),
  roll: fc.integer({ min: 0, max: 12 }),
  lateAdmission: fc.boolean(),
  changeable: fc.boolean(),
});
const steps = fc.array(
  fc.oneof(
    fc.constant<Step>({ admit: true }),
    fc.record({ who: fc.nat(12), choice: fc.constantFrom<keyof Tally>("for", "against", "abstain") }),
  ),
  { maxLength: 40 },
);

class Votes {
  private readonly cast = new Map<number, keyof Tally>();
  private eligible: number;

  constructor(private readonly rules: BallotRules) {
    this.eligible = Math.min(rules.roll, rules.members);
  }

  apply(step: Step): void {
    if ("admit" in step) {
      if (this.rules.lateAdmission && this.eligible < this.rules.members) this.eligible += 1;
    } else if (step.who < this.eligible && (this.rules.changeable || !this.cast.has(step.who)))
      this.cast.set(step.who, step.choice);
  }

  /** The counts at the close, when only the delegations that voted are present. */
  get counts(): VoteCounts {
    return { tally: this.tally, members: this.rules.members, present: this.cast.size };
  }

  get tally(): Tally {
    const tally = { for: 0, against: 0, abstain: 0 };
    for (const choice of this.cast.values()) tally[choice] += 1;
    return tally;
  }

  outlook(isSeen: boolean): Outlook {
    const { majority, members, lateAdmission, changeable } = this.rules;
    const admissible = lateAdmission ? members - this.eligible : 0;
    const tally = isSeen ? this.tally : null;
    return outlookOf({ majority, members, tally, eligible: this.eligible, admissible, changeable });
  }
}

describe("the outlook of an open ballot", () => {
  it("never changes after it was DECIDED or IMPOSSIBLE, and matches the result", async () => {
    await fc.assert(
      fc.property(ballotRules, steps, fc.boolean(), (rules, moves, isSeen) => {
        const votes = new Votes(rules);
        let shown: Outlook = OPEN;
        for (const move of moves) {
          const now = votes.outlook(isSeen);
          if (shown !== OPEN) expect(now).toBe(shown);
          shown = now;
          votes.apply(move);
        }
        const adopted = isAdopted(rules.majority, votes.counts);
        if (shown === DECIDED) expect(adopted).toBe(true);
        if (shown === IMPOSSIBLE) expect(adopted).toBe(false);
      }),
      { numRuns: 600 },
    );
  });

  it("is OPEN only if both results are still possible", async () => {
    await fc.assert(
      fc.property(ballotRules, steps, (rules, moves) => {
        const votes = new Votes(rules);
        for (const move of moves) votes.apply(move);
        if (votes.outlook(true) !== OPEN) return;
        const ends = (["for", "against"] as const).map((choice) => {
          const end = new Votes(rules);
          for (const move of moves) end.apply(move);
          for (let i = 0; i <= rules.members; i += 1) end.apply({ admit: true });
          for (let who = 0; who <= rules.members; who += 1) end.apply({ who, choice });
          return isAdopted(rules.majority, end.counts);
        });
        expect(ends).toEqual([true, false]);
      }),
      { numRuns: 600 },
    );
  });

  it("does not depend on the votes if the viewer may not see them", async () => {
    await fc.assert(
      fc.property(ballotRules, steps, steps, (rules, some, others) => {
        const admissions = (moves: readonly Step[]) => moves.filter((move) => "admit" in move).length;
        fc.pre(!rules.lateAdmission || admissions(some) === admissions(others));
        const [one, other] = [new Votes(rules), new Votes(rules)];
        for (const move of some) one.apply(move);
        for (const move of others) other.apply(move);
        expect(one.outlook(false)).toBe(other.outlook(false));
      }),
    );
  });

  const CASES: readonly [MajorityRule, [number, number, number], number, number, number, boolean, Outlook, string][] = [
    [standard("SIMPLE"), [0, 0, 0], 5, 5, 0, false, OPEN, "there are no votes"],
    [standard("SIMPLE"), [3, 0, 0], 5, 5, 0, false, DECIDED, "more for than can still be against"],
    [standard("SIMPLE"), [3, 0, 0], 5, 6, 0, false, OPEN, "a tie is possible"],
    [standard("SIMPLE"), [0, 3, 0], 6, 6, 0, false, IMPOSSIBLE, "at best a tie, which does not adopt"],
    [standard("SIMPLE"), [3, 0, 0], 6, 5, 1, false, OPEN, "one more may be admitted and tie"],
    [standard("SIMPLE"), [3, 0, 0], 5, 5, 0, true, OPEN, "votes may be changed"],
    [standard("TWO_THIRDS"), [4, 1, 1], 7, 7, 0, false, DECIDED, "4 of 6 is exactly two-thirds"],
    [standard("TWO_THIRDS"), [4, 1, 0], 7, 7, 0, false, OPEN, "4 of 7 would not do"],
    [standard("ABSOLUTE_OF_MEMBERS"), [0, 0, 3], 6, 6, 0, false, IMPOSSIBLE, "3 of 6 is not more than half"],
    [
      standard("ABSOLUTE_OF_MEMBERS"),
      [0, 0, 0],
      10,
      5,
      0,
      true,
      IMPOSSIBLE,
      "there are too few eligible delegations, which is public",
    ],
    [standard("TWO_THIRDS_OF_MEMBERS"), [4, 2, 0], 6, 6, 0, false, DECIDED, "4 of 6"],
    [standard("UNANIMITY"), [1, 0, 4], 5, 5, 0, false, DECIDED, "all have voted"],
    [standard("UNANIMITY"), [0, 1, 0], 5, 5, 0, false, IMPOSSIBLE, "one is against"],
    [defined(3, 4, "PRESENT"), [3, 0, 0], 4, 4, 0, false, DECIDED, "3 of 4, even if the fourth is present"],
    [defined(3, 4, "PRESENT"), [3, 0, 0], 5, 5, 0, false, OPEN, "3 of 5 would not do"],
    [defined(1, 2, "CAST_WITH_ABSTENTIONS"), [0, 0, 3], 5, 5, 0, false, IMPOSSIBLE, "at best 2 of 5"],
    [standard("SIMPLE"), [0, 0, 5], 5, 5, 0, false, IMPOSSIBLE, "all abstained"],
    [standard("SIMPLE"), [0, 0, 0], 0, 0, 0, false, IMPOSSIBLE, "there are no eligible delegations"],
  ];
  it.each(CASES)(
    "%j %j, %i members, %i eligible, %i more, changeable %s: %s, because %s",
    (majority, [y, n, a], members, eligible, admissible, changeable, outlook) => {
      const tally = { for: y, against: n, abstain: a };
      expect(outlookOf({ majority, members, tally, eligible, admissible, changeable })).toBe(outlook);
    },
  );
});
