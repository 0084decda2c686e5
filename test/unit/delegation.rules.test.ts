import { describe, expect, it } from "@jest/globals";
import { rulingsAfter } from "../../src/domain/accreditation/credentials.rules.js";
import { Credentials, DelegationKind } from "../../src/domain/conference/delegations/delegation.entity.js";
import { mayVote } from "../../src/domain/conference/delegations/delegation.policy.js";
import { presenceChanges } from "../../src/domain/round-table/attendance/attendance-call.rules.js";
import { itForAll } from "../support/for-all.js";

describe("credentials", () => {
  it.each([
    ["PENDING", ["ACCEPTED", "PROVISIONAL", "REJECTED"]],
    ["PROVISIONAL", ["ACCEPTED", "REJECTED"]],
    ["ACCEPTED", ["PROVISIONAL", "REJECTED"]],
    ["REJECTED", []],
  ])("that are %s may become %j", (before, next) => {
    expect(rulingsAfter(before)).toEqual(next);
  });
});

describe("a delegation may vote", () => {
  const cases = Object.values(DelegationKind).flatMap((kind) =>
    Object.values(Credentials).flatMap((credentials) =>
      [true, false].map((votingSuspended) => ({ kind, credentials, votingSuspended })),
    ),
  );
  const nameOf = ({ kind, credentials, votingSuspended }) => `${kind} ${credentials} ${votingSuspended}`;
  const yes = ["MEMBER ACCEPTED false", "MEMBER PROVISIONAL false"];

  itForAll("only as a member with credentials that is not suspended", cases, nameOf, (one) => {
    expect(mayVote(one)).toBe(yes.includes(nameOf(one)));
  });
});

describe("an attendance call", () => {
  const person = (delegateId: string, place: string, newest = 0, delegationId = "a") => {
    return { delegationId, delegateId, function: place, newest };
  };
  const changedDelegates = (isPresent: boolean, ...roster: ReturnType<typeof person>[]) =>
    presenceChanges([{ delegationId: "a", isPresent }], roster).map((one) => one.delegateId);

  it.each([
    ["checks in the head", true, [person("d", "DELEGATE"), person("h", "HEAD")], ["h"]],
    ["checks in an alternate rather than a delegate", true, [person("d", "DELEGATE"), person("b", "ALTERNATE")], ["b"]],
    ["checks in the first of several delegates", true, [person("d", "DELEGATE"), person("e", "DELEGATE")], ["d"]],
    ["checks in an adviser if there is no other person", true, [person("x", "ADVISER")], ["x"]],
    ["changes nothing if an adviser is already present", true, [person("h", "HEAD"), person("x", "ADVISER", 3)], []],
    ["changes nothing for a delegation without delegates", true, [], []],
    [
      "checks out all delegates",
      false,
      [person("h", "HEAD", 1), person("d", "DELEGATE", 3), person("e", "DELEGATE", 2)],
      ["h", "d"],
    ],
    ["changes nothing for an absent delegate", false, [person("h", "HEAD", 2)], []],
    ["changes nothing for another delegation", false, [person("h", "HEAD", 1, "b")], []],
  ] as const)("%s", (_, isPresent, roster, expected) => {
    expect(changedDelegates(isPresent, ...roster)).toEqual(expected);
  });
});
