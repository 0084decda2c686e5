import { expect, it } from "@jest/globals";
import { trackOpenings } from "../../clients/web/src/pages/facilitator/ballot/track-openings.js";

const inputOf = (mode: string, attempt: number) => ({ mode, closesAt: `${attempt}`, idempotencyKey: `${attempt}` });

it.each([
  [["RECORDED"], "RECORDED", "BALLOT_ALREADY_OPEN", true],
  [["RECORDED"], "SECRET", "BALLOT_ALREADY_OPEN", false],
  [["RECORDED", "SECRET"], "SECRET", "BALLOT_ALREADY_OPEN", false],
  [["RECORDED"], "RECORDED", "QUORUM_NOT_MET", false],
  [[], "RECORDED", "BALLOT_ALREADY_OPEN", false],
])("after no response to %j, a %s ballot refused with %s counts as open: %s", (lost, mode, reason, isOpen) => {
  const hasOpened = trackOpenings();
  for (const [attempt, one] of lost.entries())
    expect(hasOpened(inputOf(one, attempt), { kind: "unanswered", message: "" })).toBe(false);
  expect(hasOpened(inputOf(mode, lost.length), { kind: "refused", reason, message: "" })).toBe(isOpen);
});
