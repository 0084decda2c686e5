import { describe, expect, it } from "@jest/globals";
import {
  choicesOf,
  chosenFrom,
  commonLanguages,
  mergedParagraphs,
  paragraphsOf,
  type Source,
  swap,
  toggle,
} from "../../clients/web/src/pages/secretariat/texts/merge.js";
import { mergeKeys } from "../../src/domain/forwarding/merge-keys.rules.js";
import type { ParagraphContent } from "../../src/domain/recommendation/paragraphs.rules.js";
import { structured } from "../support/structured-text.js";

const source = (id: string, lines: readonly string[], checked: readonly string[] = []): Source =>
  ({
    id,
    currentVersion: {
      originalLocale: "EN",
      languages: ["AR", "EN", "FR"].map((locale) => ({
        locale,
        conformity: locale === "EN" ? "ORIGINAL" : checked.includes(locale) ? "CONFORMED" : "DRAFT",
        mergeKeys: mergeKeys(structured(...lines) as ParagraphContent[]),
      })),
      paragraphs: structured(...lines).map(({ text, ...structure }, index) => ({
        paragraphId: `${id}${index}`,
        ...structure,
        texts: [{ locale: "EN", text }],
      })),
    },
  }) as unknown as Source;

const a = source("a", ["The Heads,", "Train.", "Keep it."], ["AR", "FR"]);
const b = source("b", ["The  Heads,", "Aware,", "Share.", "Train."], ["FR"]);
const idsOf = (paragraphs: readonly { readonly id: string }[]): string => paragraphs.map(({ id }) => id).join(" ");

describe("merging texts", () => {
  const all = mergedParagraphs([a, b], "EN");

  it("shows identical paragraphs once, with the preamble first", () => {
    expect(idsOf(all)).toBe("a0 b1 a1 a2 b2");
    expect(all.filter(({ sources }) => sources.size > 1).map(({ id }) => id)).toEqual(["a0", "a1"]);
  });

  it("shows the paragraphs of each text in its own order", () => {
    expect(idsOf(paragraphsOf(b, all))).toBe("a0 b1 b2 a1");
  });

  it("keeps the order and what was left out when another text is added or the language changes", () => {
    const chosen = ["b1", "a0", "b2", "a1"].map((id) => all.find((one) => one.id === id)!);
    const choices = choicesOf(all, chosen);
    expect(idsOf(chosenFrom(all, choices))).toBe("b1 a0 b2 a1");
    const c = source("c", ["Mindful,", "Keep it.", "Report."]);
    expect(idsOf(chosenFrom(mergedParagraphs([c, a, b], "EN"), choices))).toBe("b1 a0 c0 b2 a1 c2");
  });

  it("always prints the preamble first", () => {
    expect(idsOf(chosenFrom(all, choicesOf(all, all.toReversed())))).toBe("b1 a0 b2 a2 a1");
  });

  it("removes a paragraph and adds it again after the others of its kind", () => {
    const without = toggle(all, all, all[0]!);
    expect(idsOf(without)).toBe("b1 a1 a2 b2");
    expect(idsOf(toggle(all, without, all[0]!))).toBe("b1 a0 a1 a2 b2");
  });

  it("moves, removes and adds a paragraph together with its parts", () => {
    const c = source("c", ["Asks:", "- yearly", "-- in May", "Ends.", "@ Plan", "Meet."]);
    const both = mergedParagraphs([c, source("d", ["Urges:", "- yearly"])], "EN");
    expect(idsOf(both)).toBe("c0 c1 c2 c3 d0 d1 c4 c5");
    expect(idsOf(swap(both, both[0]!, both[3]!))).toBe("c3 c0 c1 c2 d0 d1 c4 c5");
    const without = toggle(both, both, both[0]!);
    expect(idsOf(without)).toBe("c3 d0 d1 c4 c5");
    expect(idsOf(toggle(both, without, both[1]!))).toBe("c3 d0 d1 c0 c1 c2 c4 c5");
  });

  it("takes headings for identical only if their sections are", () => {
    const texts = [
      source("c", ["# Steps", "Train."]),
      source("d", ["# Steps", "Share."]),
      source("e", ["# Steps", "Train."]),
    ];
    expect(idsOf(mergedParagraphs(texts, "EN"))).toBe("c0 c1 d0 d1");
  });

  it("offers the languages in which all texts are checked, beginning with the original one", () => {
    expect(commonLanguages([a, b])).toEqual(["EN", "FR"]);
  });
});
