import { describe, expect, it } from "@jest/globals";
import {
  applyTransition,
  queueOf,
  type QueueRules,
  replyProblem,
  type Transition,
  TRANSITIONS,
  type WaitingIntervention,
} from "../../src/domain/speakers-list/speakers-list.rules.js";
import {
  InterventionKind,
  InterventionState,
  SpeakingPolicy,
} from "../../src/domain/speakers-list/speakers-list.enums.js";
import fc from "../support/fast-check.js";
import { itForAll } from "../support/for-all.js";

const { STATEMENT, QUESTION, RIGHT_OF_REPLY, EXPLANATION_OF_VOTE_BEFORE } = InterventionKind;
const FIRST: QueueRules = { policy: SpeakingPolicy.FIRST_COME, observersLast: true };
const FEWEST: QueueRules = { policy: SpeakingPolicy.FEWEST_FIRST, observersLast: true };

const waiting = (delegationId: string, number: number, kind = STATEMENT, isObserver = false): WaitingIntervention => {
  return { id: `${delegationId}${number}`, delegationId, kind, isObserver, number };
};
const order = (list: readonly WaitingIntervention[], spoken: Record<string, number>, rules: QueueRules): string[] =>
  queueOf(list, new Map(Object.entries(spoken)), rules).map((one) => one.id);

describe("the speakers' list", () => {
  const list = [waiting("a", 1), waiting("b", 2), waiting("c", 3, QUESTION)];

  it.each([
    ["calls delegations in the order of their requests", list, {}, FIRST, ["a1", "b2", "c3"]],
    ["ignores how often delegations have spoken under FIRST_COME", list, { a: 3 }, FIRST, ["a1", "b2", "c3"]],
    [
      "calls delegations that have spoken less often first under FEWEST_FIRST",
      list,
      { a: 2, b: 1 },
      FEWEST,
      ["c3", "b2", "a1"],
    ],
    [
      "uses the order of requests if delegations have spoken equally often",
      list,
      { a: 1, b: 1, c: 1 },
      FEWEST,
      ["a1", "b2", "c3"],
    ],
    ["calls observers after members", [waiting("o", 1, STATEMENT, true), waiting("a", 2)], {}, FIRST, ["a2", "o1"]],
    [
      "calls observers last even if they have not spoken",
      [waiting("o", 1, STATEMENT, true), waiting("a", 2)],
      { a: 9 },
      FEWEST,
      ["a2", "o1"],
    ],
    [
      "calls observers among members if the rules allow it",
      [waiting("o", 1, STATEMENT, true), waiting("a", 2)],
      {},
      { ...FIRST, observersLast: false },
      ["o1", "a2"],
    ],
    [
      "calls replies after the list, and explanations of vote after replies",
      [waiting("a", 1, EXPLANATION_OF_VOTE_BEFORE), waiting("b", 2, RIGHT_OF_REPLY), waiting("c", 3)],
      {},
      FIRST,
      ["c3", "b2", "a1"],
    ],
  ] as const)("%s", (_, requests, spoken, rules, expected) => {
    expect(order(requests, spoken, rules)).toEqual(expected);
  });

  it("explains each position", () => {
    const spoken = new Map([["a", 2]]);
    const places = queueOf([waiting("a", 1), waiting("b", 2), waiting("o", 3, QUESTION, true)], spoken, FEWEST);
    expect(places).toEqual([
      {
        id: "b2",
        position: 1,
        reason: "Has not spoken on this item. Delegations that have spoken less often come first. Request 2.",
      },
      {
        id: "a1",
        position: 2,
        reason: "Has spoken 2 times on this item. Delegations that have spoken less often come first. Request 1.",
      },
      {
        id: "o3",
        position: 3,
        reason:
          "Observers speak after members. Has not spoken on this item. Delegations that have spoken less often come first. Request 3.",
      },
    ]);
  });
});

const anyRules = fc.record({
  policy: fc.constantFrom(...Object.values(SpeakingPolicy)),
  observersLast: fc.boolean(),
});
const anyList = fc
  .array(
    fc.record({
      delegationId: fc.constantFrom("a", "b", "c", "d", "e", "f"),
      kind: fc.constantFrom(STATEMENT, QUESTION, RIGHT_OF_REPLY, EXPLANATION_OF_VOTE_BEFORE),
      isObserver: fc.boolean(),
    }),
    { maxLength: 12 },
  )
  .map((list) => list.map((one, index) => ({ ...one, id: String(index), number: index + 1 })));
const anySpoken = fc.dictionary(fc.constantFrom("a", "b", "c", "d", "e", "f"), fc.nat({ max: 4 }));

describe("the order of any speakers' list", () => {
  it("contains each request once, and does not depend on the order of the rows", async () => {
    await fc.assert(
      fc.property(
        anyList,
        anySpoken,
        anyRules,
        fc.iterator(fc.nat(), { minLength: Infinity }),
        (list, spoken, rules, dice) => {
          const places = queueOf(list, new Map(Object.entries(spoken)), rules);
          expect(places.map((one) => one.id).sort()).toEqual(list.map((one) => one.id).sort());
          expect(places.map((one) => one.position)).toEqual(list.map((_, index) => index + 1));
          const shuffled = [...list].map((one) => [dice.next().value as number, one] as const);
          const other = shuffled.sort(([one], [two]) => one - two).map(([, one]) => one);
          expect(queueOf(other, new Map(Object.entries(spoken)), rules)).toEqual(places);
        },
      ),
    );
  });

  it("puts members that have spoken less often first under FEWEST_FIRST", async () => {
    await fc.assert(
      fc.property(anyList, anySpoken, fc.boolean(), (list, spoken, observersLast) => {
        const rules = { policy: SpeakingPolicy.FEWEST_FIRST, observersLast };
        const members = list.filter((one) => one.kind === STATEMENT && !one.isObserver);
        const times = order(members, spoken, rules).map(
          (id) => spoken[members.find((one) => one.id === id)!.delegationId] ?? 0,
        );
        expect(times).toEqual([...times].sort((one, two) => one - two));
      }),
    );
  });

  it("limits the waiting time of each delegation, even if all request the floor again at once", async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(FIRST, FEWEST),
        fc.integer({ min: 2, max: 6 }),
        fc.nat({ max: 3 }),
        (rules, delegations, head) => {
          const spoken = new Map<string, number>([["d0", head]]);
          let number = 0;
          const ask = (id: string): WaitingIntervention => waiting(id, (number += 1));
          let list = Array.from({ length: delegations }, (_, index) => ask(`d${index}`));
          const since = new Map(list.map((one) => [one.delegationId, 0]));
          for (let turn = 1; turn <= 40; turn += 1) {
            const [next] = queueOf(list, spoken, rules);
            const { delegationId } = list.find((one) => one.id === next!.id)!;
            // At most, the others first speak as often as this delegation, plus one more round.
            expect(turn - since.get(delegationId)!).toBeLessThanOrEqual(delegations * (head + 2));
            since.set(delegationId, turn);
            spoken.set(delegationId, (spoken.get(delegationId) ?? 0) + 1);
            list = [...list.filter((one) => one.id !== next!.id), ask(delegationId)];
          }
          expect([...since.values()].every((turn) => turn > 0)).toBe(true);
        },
      ),
    );
  });
});

describe("the transitions of an intervention", () => {
  const TABLE: Record<Transition, Partial<Record<InterventionState, string>>> = {
    call: { QUEUED: "CALLED", CALLED: "=" },
    start: { CALLED: "SPEAKING", SPEAKING: "=" },
    pause: { SPEAKING: "PAUSED", PAUSED: "=" },
    resume: { PAUSED: "SPEAKING", SPEAKING: "=" },
    end: { SPEAKING: "DONE", PAUSED: "DONE", DONE: "=" },
    skip: { QUEUED: "SKIPPED", CALLED: "SKIPPED", SKIPPED: "=" },
    passOver: { CALLED: "QUEUED", QUEUED: "=" },
    withdraw: { QUEUED: "WITHDRAWN", CALLED: "WITHDRAWN", WITHDRAWN: "=" },
  };
  const cases = (Object.keys(TRANSITIONS) as Transition[]).flatMap((move) =>
    Object.values(InterventionState).map((state) => [move, state, TABLE[move][state] ?? "refused"] as const),
  );

  itForAll(
    "lead from each state where the table says",
    cases,
    ([move, state]) => `${move} of one that is ${state}`,
    ([move, state, expected]) => {
      const step = applyTransition(state, move);
      expect("to" in step ? step.to : "stays" in step ? "=" : "refused").toBe(expected);
    },
  );
});

describe("the right of reply", () => {
  it.each([
    ["no delegation has spoken", null, 0, 2, "nothing to reply to"],
    ["the delegation spoke last", "a", 0, 2, "spoke last"],
    ["another delegation spoke last", "b", 1, 2, null],
    ["its replies are used up", "b", 2, 2, "the rules allow 2"],
    ["the rules allow none", "b", 0, 0, "the rules allow 0"],
  ] as const)("when %s", (_, last, replies, limit, problem) => {
    const found = replyProblem(last, "a", replies, limit);
    if (problem === null) expect(found).toBeNull();
    else expect(found).toContain(problem);
  });
});
