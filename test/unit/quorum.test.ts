import { describe, expect, it } from "@jest/globals";
import { countQuorum, isMet, type Quorum, quorumMessage } from "../../src/domain/conference/rule-sets/quorum.rules.js";
import fc from "../support/fast-check.js";

const HALF: Quorum = { numerator: 1, denominator: 2, strict: true };
const attendance = (members: number, present: number) => ({
  members,
  present,
  accredited: members,
  accreditedPresent: present,
  entitledPresent: present,
});

describe("the message about a quorum", () => {
  it.each([
    [20, 12, "Quorum: 12 of 20 present, 11 required. If two more delegations leave, the round table cannot decide."],
    [20, 11, "Quorum: 11 of 20 present, 11 required. If one more delegation leaves, the round table cannot decide."],
    [20, 20, "Quorum: 20 of 20 present, 11 required. If ten more delegations leave, the round table cannot decide."],
    [24, 24, "Quorum: 24 of 24 present, 13 required. If 12 more delegations leave, the round table cannot decide."],
    [20, 10, "Quorum: 10 of 20 present, 11 required. One more delegation must check in."],
    [20, 8, "Quorum: 8 of 20 present, 11 required. Three more delegations must check in."],
    [24, 0, "Quorum: 0 of 24 present, 13 required. 13 more delegations must check in."],
    [0, 0, "Quorum: 0 of 0 present, 1 required. The round table has too few delegations to decide."],
  ])("%i members, %i present", (members, present, message) => {
    expect(quorumMessage(countQuorum(HALF, attendance(members, present)))).toBe(message);
  });

  it("requires no delegation if the rules require none", () => {
    const none: Quorum = { numerator: 1, denominator: 2, strict: false };
    expect(quorumMessage(countQuorum(none, attendance(0, 0)))).toBe(
      "Quorum: 0 of 0 present, 0 required. No quorum is needed.",
    );
  });

  it("takes its base from the rules, and counts as present only those who may vote", () => {
    const there = { members: 10, present: 6, accredited: 4, accreditedPresent: 3, entitledPresent: 2 };
    expect(countQuorum(HALF, there)).toEqual({ basis: "MEMBERS", base: 10, present: 2, required: 6, withoutVote: 4 });
    expect(countQuorum({ ...HALF, basis: "ACCREDITED" }, there)).toMatchObject({
      base: 4,
      present: 2,
      required: 3,
      withoutVote: 1,
    });
    expect(quorumMessage(countQuorum(HALF, there))).toBe(
      "Quorum: 2 of 10 present, 6 required. Present without the right to vote, and not counted: 4. Four more delegations must check in or get that right.",
    );
  });

  it("names exactly the number of delegations that must leave or check in to change whether the quorum is met", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 9 }), fc.integer({ min: 0, max: 9 }), (members, away) => {
        const present = Math.max(0, members - away);
        const facts = countQuorum(HALF, attendance(members, present));
        const [, ifLeaving, count] = /required\. (If )?(\w+) more delegation/.exec(quorumMessage(facts))!;
        const number = ["one", "two", "three", "four", "five"].indexOf(count!.toLowerCase()) + 1;
        const after = ifLeaving ? present - number : present + number;
        const short = ifLeaving ? after + 1 : after - 1;
        expect(isMet(countQuorum(HALF, attendance(members, after)))).toBe(!isMet(facts));
        expect(isMet(countQuorum(HALF, attendance(members, short)))).toBe(isMet(facts));
      }),
    );
  });
});
