import { afterEach, describe, expect, it, jest } from "@jest/globals";
import type { AcceptedRequest, ArrangementProblem, Slot } from "../../src/extensions/bilaterals/arrangement.rules.js";
import { roundTablesInUse, roundTotals } from "../../src/extensions/bilaterals/rounded-totals.rules.js";
import { type Arrangement, solveArrangement } from "../../src/extensions/bilaterals/solve-arrangement.js";
import fc from "../support/fast-check.js";

const DELEGATIONS = ["ar", "br", "ca", "dk", "eg"];

const slot = (id: number, [startsAt, length]: readonly [number, number], tables: number): Slot => ({
  id: `slot ${id}`,
  tables,
  startsAt,
  endsAt: startsAt + length,
});
const request = (id: number, pair: readonly string[], isMust: boolean): AcceptedRequest => ({
  id: `request ${id}`,
  delegationIds: [pair[0]!, pair[1]!],
  isMust,
  slotId: null,
  table: null,
});

/** Problems with up to 5 requests and 3 slots, which can overlap. */
const problems: fc.Arbitrary<ArrangementProblem> = fc.record({
  slots: fc
    .array(fc.tuple(fc.tuple(fc.nat(3), fc.integer({ min: 1, max: 2 })), fc.integer({ min: 1, max: 2 })), {
      maxLength: 3,
    })
    .map((all) => all.map(([time, tables], id) => slot(id, time, tables))),
  requests: fc
    .uniqueArray(fc.tuple(fc.subarray(DELEGATIONS, { minLength: 2, maxLength: 2 }), fc.boolean()), {
      maxLength: 5,
      selector: ([pair]) => pair.join(),
    })
    .map((all) => all.map(([pair, isMust], id) => request(id, pair, isMust))),
  busy: fc.dictionary(fc.constantFrom(...DELEGATIONS), fc.subarray(["slot 0", "slot 1", "slot 2"], { maxLength: 2 })),
});

type Choice = readonly (readonly [AcceptedRequest, Slot])[];

/** Whether nobody is in two places, and each slot has enough tables. This repeats the rules in other words than the model. */
function isPossible(choice: Choice, { busy }: ArrangementProblem): boolean {
  return choice.every(([{ delegationIds }, one], index) => {
    const others = choice.filter((_, other) => other !== index);
    const atOnce = others.filter(([, other]) => other.startsAt < one.endsAt && one.startsAt < other.endsAt);
    return (
      delegationIds.every((id) => !busy[id]?.includes(one.id)) &&
      !atOnce.some(([other]) => other.delegationIds.some((id) => delegationIds.includes(id))) &&
      others.filter(([, other]) => other === one).length < one.tables
    );
  });
}

/** Counts the meetings that must take place, and all. */
const countOf = (choice: Choice): [number, number] => [choice.filter(([{ isMust }]) => isMust).length, choice.length];

/** Tries every arrangement, and returns the counts of the best one. */
function tryAll(problem: ArrangementProblem): [number, number] {
  let choices: Choice[] = [[]];
  for (const one of problem.requests)
    choices = choices.flatMap((choice) => [
      choice,
      ...problem.slots.map((at): Choice => [...choice, [one, at]]).filter((next) => isPossible(next, problem)),
    ]);
  return choices.map(countOf).reduce((a, b) => (b[0] > a[0] || (b[0] === a[0] && b[1] > a[1]) ? b : a));
}

function choiceOf({ meetings }: Arrangement, { requests, slots }: ArrangementProblem): Choice {
  return meetings.map(({ requestId, slotId }) => [
    requests.find(({ id }) => id === requestId)!,
    slots.find(({ id }) => id === slotId)!,
  ]);
}

describe("solveArrangement", () => {
  it("arranges as many meetings as the best of all possible arrangements, and proves it", async () => {
    await fc.assert(
      fc.property(problems, (problem) => {
        const arrangement = solveArrangement(problem, 30);
        const choice = choiceOf(arrangement, problem);
        expect(isPossible(choice, problem)).toBe(true);
        expect([arrangement.isOptimal, ...countOf(choice)]).toEqual([true, ...tryAll(problem)]);
        const tables = arrangement.meetings.map(({ slotId, table }) => `${slotId} ${table}`);
        expect(new Set(tables).size).toBe(tables.length);
      }),
      { numRuns: 200 },
    );
  });

  it("keeps the time and the table of a meeting if this costs no other one", () => {
    const slots = [0, 1, 2].map((id) => slot(id, [id, 1], 3));
    const kept = { ...request(0, ["ar", "br"], false), slotId: "slot 1", table: 2 };
    const others = [request(1, ["ar", "ca"], true), request(2, ["ar", "dk"], false)];
    const { meetings } = solveArrangement({ slots, requests: [kept, ...others], busy: {} }, 30);
    expect(meetings).toHaveLength(3);
    expect(meetings).toContainEqual({ requestId: kept.id, slotId: "slot 1", table: 2 });

    const busy = { ca: ["slot 0", "slot 2"] };
    const moved = solveArrangement({ slots, requests: [kept, ...others], busy }, 30);
    expect(moved.meetings).toHaveLength(3);
    expect(moved.meetings).toContainEqual(expect.objectContaining({ requestId: "request 1", slotId: "slot 1" }));
  });
});

describe("the time limit of solveArrangement", () => {
  afterEach(() => void jest.restoreAllMocks());

  /** Always the same problem, for which the solver runs three times. */
  function crowdedProblem(): ArrangementProblem {
    let seed = 1;
    const below = (limit: number): number => (seed = (seed * 48_271) % 2_147_483_647) % limit;
    const slots = [0, 1, 2, 3, 4].map((id) => slot(id, [id, 1], 5));
    const pairs = new Set<string>();
    while (pairs.size < 36) {
      const [one, other] = [below(12), below(12)];
      if (one < other) pairs.add(`${one} ${other}`);
    }
    const busy = Array.from({ length: 12 }, () => slots.filter(() => below(3) === 0).map(({ id }) => id));
    const requests = [...pairs].map((pair, id) => ({
      ...request(id, pair.split(" "), id % 2 === 0),
      slotId: `slot ${below(5)}`,
    }));
    return { slots, requests, busy: Object.fromEntries(busy.entries()) };
  }

  /** Time is the number of readings of the clock, so that the speed of the machine does not matter. */
  function solveWithin(milliseconds: number): Arrangement & { readonly used: number } {
    let used = 0;
    jest.spyOn(performance, "now").mockImplementation(() => (used += 1));
    return { ...solveArrangement(crowdedProblem(), milliseconds / 1000), used };
  }

  it.each([0, 0.4, 0.6])("holds for all runs together if they get %d of the time that they need", (share) => {
    const needed = solveWithin(1e9).used;
    const result = solveWithin(share * needed);
    expect(result.used).toBeLessThan((share + 0.1) * needed);
    expect(result.meetings.length).toBeGreaterThan(10);
    expect(isPossible(choiceOf(result, crowdedProblem()), crowdedProblem())).toBe(true);
  });
});

describe("the totals that the secretariat sees", () => {
  it("are the same whether two delegations meet or not, if the programme leaves time only for them or for all but them", () => {
    for (let requested = 1; requested <= 100; requested += 1)
      for (const arranged of [1, requested])
        expect(roundTotals({ arranged, requested })).toEqual(roundTotals({ arranged: arranged - 1, requested }));
    expect(roundTablesInUse(1, 8)).toBe(roundTablesInUse(0, 8));
  });

  it("are multiples of 5 that are close to the exact numbers", () => {
    expect(roundTotals({ arranged: 656, requested: 664 })).toEqual({ arranged: 655, requested: 665 });
    expect([4, 6, 8].map((meetings) => roundTablesInUse(meetings, 8))).toEqual([5, 8, 8]);
  });
});
