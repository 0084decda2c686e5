import { describe, expect, it } from "@jest/globals";
import { callingOrder } from "../../src/domain/ballot/opening/calling-order.rules.js";
import { nextToCall } from "../../src/domain/ballot/procedure/roll-call-vote.rules.js";
import fc from "../support/fast-check.js";

describe("a roll-call vote", () => {
  it("calls delegations in their order, starting with the one that was drawn", () => {
    const all = ["brazil", "kenya", "zambia"];
    expect(callingOrder(all, null)).toEqual(["brazil", "kenya", "zambia"]);
    expect(callingOrder(all, "kenya")).toEqual(["kenya", "zambia", "brazil"]);
    expect(callingOrder([], null)).toEqual([]);
  });

  it("calls all delegations once, and those that did not vote a second time", async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(2), { maxLength: 12 }), (votingCalls) => {
        // Each value is the call at which a delegation votes: 0, 1, or 2 for never.
        const roll = votingCalls.map((at, id) => ({ id, at, calls: 0, hasAnswered: false, isPresent: true }));
        const called: number[] = [];
        for (let { next } = nextToCall(roll); next; { next } = nextToCall(roll)) {
          called.push(next.id);
          next.hasAnswered = next.calls === next.at;
          next.calls += 1;
        }
        const again = roll.filter(({ at }) => at > 0).map(({ id }) => id);
        expect(called).toEqual([...roll.map(({ id }) => id), ...again]);
      }),
    );
  });

  it("passes over absent delegations once, calls those that return after the first round, and ends with the others", async () => {
    // Each value is the number of calls after which a delegation checks in: 0 for present from the beginning.
    await fc.assert(
      fc.property(fc.array(fc.nat(12), { maxLength: 12 }), (arrivals) => {
        const roll = arrivals.map((after, id) => ({ id, after, calls: 0, hasAnswered: false, isPresent: after === 0 }));
        const [passedOver, called]: [number[], number[]] = [[], []];
        for (;;) {
          for (const one of roll) one.isPresent = one.after <= called.length;
          const { absent, next } = nextToCall(roll);
          for (const one of absent) one.calls += 1;
          passedOver.push(...absent.map(({ id }) => id));
          if (!next) break;
          called.push(next.id);
          next.calls += 1;
          next.hasAnswered = true;
        }
        expect(new Set(passedOver).size).toBe(passedOver.length);
        expect(called.filter((id) => !passedOver.includes(id))).toEqual(
          roll.map(({ id }) => id).filter((id) => !passedOver.includes(id)),
        );
        // Only delegations that are still absent were not called.
        expect(roll.filter(({ id }) => !called.includes(id)).every(({ isPresent }) => !isPresent)).toBe(true);
        expect(new Set(called).size).toBe(called.length);
      }),
    );
  });
});
