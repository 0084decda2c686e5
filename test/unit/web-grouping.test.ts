import { describe, expect, it } from "@jest/globals";
import { ideasToRank } from "../../clients/web/src/features/breakout/board/ideas-to-rank.js";
import { orderBySimilarity } from "../../clients/web/src/parts/languages/similarity.js";
import { mostSupported } from "../../src/domain/breakout/reports/most-supported.rules.js";
import fc from "../support/fast-check.js";

it("foresees which ideas the server makes topics of", async () => {
  const idea = fc.record({ author: fc.nat(14), supportCount: fc.nat(2), isGrouped: fc.boolean() });
  const room = fc.array(idea, { maxLength: 60, size: "max" });
  await fc.assert(
    fc.property(room, fc.boolean(), fc.nat(50), (drawn, hidesNames, topicCount) => {
      const ideas = drawn.map(({ author, supportCount, isGrouped }, index) => ({
        id: `${100 + index}`,
        supportCount,
        delegation: { id: `${author}` },
        topic: isGrouped ? { id: "topic" } : null,
      }));
      const candidates = ideas
        .filter(({ topic }) => !topic)
        .map(({ id, delegation, supportCount }) => ({
          ideaId: id,
          delegationId: delegation.id,
          support: supportCount + 1,
        }));
      const breakout: any = {
        hidesNames,
        topics: Array(topicCount),
        ideas: new Map(ideas.map((one) => [one.id, one])),
      };
      expect(ideasToRank(breakout).chosen.map(({ id }) => id)).toEqual(
        mostSupported(candidates, Math.min(12, 50 - topicCount), hidesNames).map(({ ideaId }) => ideaId),
      );
    }),
  );
});

describe("the order by similarity", () => {
  const order = (texts: string[], example: string, question = "") =>
    orderBySimilarity(texts, (text) => text, [example], question);

  it.each([
    ["other forms of a word", "Training", ["Posts are offline", "Trainers leave"]],
    ["capitals and accents", "ENQUETE", ["Il manque des voitures", "L’enquête dure"]],
    ["Arabic with vowel signs and stretched letters", "تَدْرِيب", ["نحتاج إلى مختبر", "التـدريـب قليل"]],
  ])("sees through %s", (_, example, texts) => {
    expect(order(texts, example)).toEqual(texts.toReversed());
  });

  it("ignores what is repeated from the question", () => {
    const texts = ["Cybercrime requests need money", "Slow courts"];
    expect(order(texts, "Cybercrime requests are slow", "What stops cybercrime requests?")[0]).toBe("Slow courts");
  });

  it("keeps the order if there is nothing to compare", () => {
    expect(order(["b", "…", "a"], "")).toEqual(["b", "…", "a"]);
  });
});
