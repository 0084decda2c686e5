import { setImmediate as nextTurn } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { compareVersionsCached } from "../../src/domain/recommendation/versions/version-diff.js";
import { ParagraphKind } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";

const textOf = (words: string) => [{ id: "p", kind: ParagraphKind.OPERATIVE, text: words, place: [1] }];

describe("comparing versions of texts", () => {
  it("compares the same pair of versions once", async () => {
    const first = await compareVersionsCached("same", textOf("One."), textOf("Two."));
    expect(await compareVersionsCached("same", textOf("One."), textOf("Two."))).toBe(first);
    expect(await compareVersionsCached("other", textOf("One."), textOf("Two."))).not.toBe(first);
  });

  it("lets the server do other work between two comparisons", async () => {
    const steps: string[] = [];
    const comparisons = ["a", "b", "c"].map((key) =>
      compareVersionsCached(key, textOf("One."), textOf("Two.")).then(() => steps.push("comparison")),
    );
    let isDone = false;
    const finished = Promise.all(comparisons).then(() => (isDone = true));
    while (!isDone) {
      steps.push("other work");
      await nextTurn();
    }
    await finished;
    expect(steps.join(", ")).not.toContain("comparison, comparison");
  });
});
