import { expect, it } from "@jest/globals";
import { mostSupported } from "../../src/domain/breakout/reports/most-supported.rules.js";

/** "1a3": the first idea, of the delegation a, with a support of 3. */
function choose(ideas: string, count: number, hidesNames = false): string {
  const candidates = ideas
    .split(" ")
    .map((idea) => ({ ideaId: idea[0]!, delegationId: idea[1]!, support: Number(idea[2]) }));
  return mostSupported(candidates, count, hidesNames)
    .map(({ ideaId }) => ideaId)
    .join("");
}

it("takes the most supported ideas, whoever has posted them", () => {
  expect(choose("1b1 2a2 3a3 4a4", 3)).toBe("432");
  expect(choose("1a1 2b1", 12)).toBe("12");
  expect(choose("1a1 2b1", 0)).toBe("");
});

it("gives a tie to a delegation without a chosen idea, and then to the earlier idea", () => {
  expect(choose("4c1 3b1 2a1 1a1", 4)).toBe("1342");
  expect(choose("1a1 2b1 3a5", 2)).toBe("32");
});

it("ignores the authors if names are hidden", () => {
  expect(choose("4c1 3b1 2a1 1a1", 3, true)).toBe("123");
});
