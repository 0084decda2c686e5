import { describe, expect, it } from "@jest/globals";
import { inputOf, NO_CHOICES, planMerge, toggleAlternative } from "../../clients/web/src/features/twins/merge-plan.js";
import {
  commonLanguages,
  inOrder,
  mergedParagraphs,
  paragraphsOf,
  type Source,
  swap,
} from "../../clients/web/src/features/twins/merge.js";
import { wordingsOf } from "../../clients/web/src/parts/text/merge-difference.js";
import { AMENDMENT_QUOTAS } from "../../src/domain/quotas.rules.js";
import { mergeKeys } from "../../src/domain/forwarding/merge-keys.rules.js";
import type { ParagraphContent } from "../../src/domain/recommendation/paragraphs.rules.js";
import { editsBetween, piecesOf } from "../../src/domain/recommendation/amendments/word-edits.rules.js";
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

  it("keeps the order when another text is added", () => {
    const order = ["b1", "a0", "b2", "a1", "a2"];
    expect(idsOf(inOrder(all, order))).toBe("b1 a0 b2 a1 a2");
    const c = source("c", ["Mindful,", "Keep it.", "Report."]);
    expect(idsOf(inOrder(mergedParagraphs([c, a, b], "EN"), order))).toBe("b1 a0 c0 b2 a1 c1 c2");
  });

  it("always prints the preamble first", () => {
    expect(idsOf(inOrder(all, ["b2", "a2", "a1", "b1", "a0"]))).toBe("b1 a0 b2 a2 a1");
  });

  it("moves a paragraph together with its parts", () => {
    const c = source("c", ["Asks:", "- yearly", "-- in May", "Ends.", "@ Plan", "Meet."]);
    const both = mergedParagraphs([c, source("d", ["Urges:", "- yearly"])], "EN");
    expect(idsOf(both)).toBe("c0 c1 c2 c3 d0 d1 c4 c5");
    expect(idsOf(swap(both, both[0]!, both[3]!))).toBe("c3 c0 c1 c2 d0 d1 c4 c5");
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

describe("the plan of a merge", () => {
  const within = (hours: number, end = "."): string => `Urges bureaus to answer requests within ${hours} hours${end}`;
  const sent = (...lines: string[][]) =>
    inputOf(
      planMerge(
        lines.map((own, index) => source("abc"[index]!, own)),
        "EN",
      ),
    );

  it("takes the wording of the first text, offers a similar paragraph instead, and adds the others", () => {
    expect(sent(["Aware,", within(48)], ["Aware,", "Train.", within(72)], [within(72)])).toMatchObject({
      paragraphIds: ["a0", "b0", "a1", "b1"],
      alternatives: ["b2", "c0"].map((paragraphId) => ({ paragraphId, insteadOfId: "a1" })),
    });
  });

  it("keeps both if one has sub-paragraphs, if they are of different kinds, or if one text has both", () => {
    const plans = [
      sent([within(48)], [within(72, ":"), "- by mail."]),
      sent([within(48)], [within(72, ",")]),
      sent([within(48)], [within(48), within(72)]),
    ];
    expect(plans.map(({ alternatives }) => alternatives)).toEqual([[], [], []]);
  });

  it("gives a paragraph only its most similar partner", () => {
    const far = "Urges bureaus to answer requests within a week.";
    expect(sent([within(48)], [far, within(72)]).alternatives).toEqual([{ paragraphId: "b1", insteadOfId: "a0" }]);
  });

  it("keeps both on request, until that is taken back", () => {
    const sources = [source("a", [within(48)]), source("b", [within(72)])];
    const other = planMerge(sources, "EN").all[1]!;
    const both = toggleAlternative(NO_CHOICES, other);
    const kept = [both, toggleAlternative(both, other)].map((choices) => idsOf(planMerge(sources, "EN", choices).kept));
    expect(kept).toEqual(["a0 b0", "a0"]);
  });

  it("makes no more amendments than the chair may have, and keeps the other paragraphs", () => {
    const lines = (hours: number) => Array.from({ length: 120 }, (_, n) => `a${n} b${n} c${n} d${n} e${n} ${hours}.`);
    const { paragraphIds, alternatives } = sent(lines(48), lines(72));
    expect([paragraphIds!.length, alternatives!.length]).toEqual([140, AMENDMENT_QUOTAS.amendments.own]);
  });
});

it.each([
  ["Answer within 48 hours.", "Answer within 72 hours.", "48 hours", "72 hours"],
  ["Keep them for 6 weeks.", "Keep them for 6 months.", "6 weeks", "6 months"],
  ["Cut losses by 30 per cent in cities.", "Cut losses by 15 per cent in cities.", "30 per cent", "15 per cent"],
  ["Cut 30 per cent by 2030.", "Cut 15 per cent by 2035.", "30 per cent by 2030", "15 per cent by 2035"],
  ["Members shall pay it.", "Members shall not pay it.", "shall pay", "shall not pay"],
  ["Send one form to all of them in 2 days.", "Send a form to all of them in 5 days.", "one … 2 days", "a … 5 days"],
])("a ballot tells “%s” from “%s” in few words", (before, after, kept, proposed) => {
  expect(wordingsOf(piecesOf(before, editsBetween(before, after, 1)))).toEqual({ kept, proposed });
});
