import { describe, expect, it } from "@jest/globals";
import { ParagraphKind, ParagraphLevel } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";
import { mergeEdits, type Wording } from "../../src/domain/recommendation/writing/merge-edits.rules.js";
import fc from "../support/fast-check.js";

/** "- " begins a sub-paragraph, and a comma ends a preambular paragraph. */
const wording = (texts: readonly string[], title = "Title"): Wording => ({
  title,
  paragraphs: texts.map((text) => ({
    kind: text.endsWith(",") ? ParagraphKind.PREAMBULAR : ParagraphKind.OPERATIVE,
    level: text.startsWith("- ") ? ParagraphLevel.SUBPARAGRAPH : ParagraphLevel.PARAGRAPH,
    text,
  })),
});
const textsOf = ({ paragraphs }: Wording): string[] => paragraphs.map(({ text }) => text);

const A = "Urges bureaus to connect their posts within six months";
const B = "Invites members to share their experience every year";
const C = "Requests a report at the next conference";
const [A1, A2] = [A.replace("six", "three"), A.replace("months", "weeks")];
const B1 = B.replace("year", "month");
const [X, Y] = ["Thanks Kenya", "Welcomes Ghana"];
const BASE = wording([A, B, C]);

describe("merging two edits", () => {
  it.each([
    ["changes of different paragraphs", [A1, B, C], [A, B1, C], [A1, B1, C]],
    ["the same change twice", [A1, B, C], [A1, B, C], [A1, B, C]],
    ["additions in different places", [X, A, B, C], [A, B, Y, C], [X, A, B, Y, C]],
    ["additions in one place, the saved one first", [A, X, B, C], [A, Y, B, C], [A, X, Y, B, C]],
    ["the same addition once", [A, X, B, C], [A, X, B, C], [A, X, B, C]],
    ["equal sub-paragraphs of two paragraphs", [A, "- now", B, C], [A, B, "- now", C], [A, "- now", B, "- now", C]],
    ["a deletion and a change", [A, C], [A1, B, C], [A1, C]],
    ["two deletions", [A, C], [A, B], [A]],
    ["an addition after a deleted paragraph", [A, C], [A, B, X, C], [A, X, C]],
    ["a saved move and a change of the moved paragraph", [B, C, A], [A1, B, C], [B, C, A1]],
    ["a sent move and a change of the moved paragraph", [A1, B, C], [B, C, A], [B, C, A1]],
    ["a move of a deleted paragraph", [B, C], [B, C, A], [B, C]],
    ["a sub-paragraph that stays with its paragraph", [A, X, B, C], [A, "- now", B, C], [A, "- now", X, B, C]],
    ["a preamble before what the other added first", [X, A, B, C], ["Noting it,", A, B, C], ["Noting it,", X, A, B, C]],
  ])("applies %s", (_, saved, sent, expected) => {
    expect(mergeEdits(BASE, wording(saved), wording(sent))).toEqual({ ...wording(expected), conflicts: [] });
  });

  it.each([
    ["two changes", [A1, B, C], [A2, B, C], A1, A2],
    ["two wholly new wordings", [X, B, C], [Y, B, C], X, Y],
    ["a change of a deleted paragraph", [B, C], [A2, B, C], null, A2],
    ["the deletion of a changed paragraph", [A1, B, C], [B, C], A1, null],
  ])("reports %s as a conflict, and then takes the chosen side", (_, first, second, saved, sent) => {
    const merge = (choices?: Map<string, boolean>) => mergeEdits(BASE, wording(first), wording(second), choices);
    const { conflicts } = merge();
    expect(conflicts).toEqual([{ key: expect.any(String), isTitle: false, base: A, saved, sent }]);
    expect(merge(new Map([[conflicts[0]!.key, true]]))).toEqual({ ...wording(first), conflicts: [] });
    expect(merge(new Map([[conflicts[0]!.key, false]]))).toEqual({ ...wording(second), conflicts: [] });
  });

  it("asks again if the saved wording has changed since the choice", () => {
    const sent = wording([A2, B, C]);
    const choices = new Map([[mergeEdits(BASE, wording([A1, B, C]), sent).conflicts[0]!.key, false]]);
    expect(mergeEdits(BASE, wording([`${A1} at most`, B, C]), sent, choices).conflicts).toHaveLength(1);
  });

  it("merges the title like a paragraph", () => {
    expect(mergeEdits(BASE, wording([A, B, C], "New"), wording([A1, B, C]))).toMatchObject(wording([A1, B, C], "New"));
    expect(mergeEdits(BASE, wording([A, B, C], "New"), wording([A, B, C], "Other")).conflicts).toMatchObject([
      { isTitle: true, saved: "New", sent: "Other" },
    ]);
  });

  it("raises a sub-paragraph whose paragraph was deleted", () => {
    const { paragraphs } = mergeEdits(BASE, wording([B, C]), wording([A, "- now", B, C]));
    expect(paragraphs[0]).toMatchObject({ text: "- now", level: "PARAGRAPH" });
    const later = mergeEdits(BASE, wording([A, B, "- now", C]), wording([A, C])).paragraphs;
    expect(later[1]).toMatchObject({ text: "- now", level: "PARAGRAPH" });
  });

  it("loses no new wording, and returns an edit as it is if the other changed nothing or the same", async () => {
    const edit = (own: readonly string[]) => fc.shuffledSubarray([A, B, C, ...own]).map((texts) => wording(texts));
    await fc.assert(
      fc.property(edit([A1, X]), edit([A2, B1, Y]), (saved, sent) => {
        const merged = mergeEdits(BASE, saved, sent);
        const shown = [...textsOf(merged), ...merged.conflicts.map((one) => one.saved)];
        const written = [...textsOf(saved), ...textsOf(sent)].filter((text) => ![A, B, C].includes(text));
        expect(shown).toEqual(expect.arrayContaining(written));
        for (const [first, second] of [
          [BASE, sent],
          [sent, BASE],
          [sent, sent],
        ])
          expect(mergeEdits(BASE, first!, second!)).toEqual({ ...sent, conflicts: [] });
      }),
      { numRuns: 500 },
    );
  });
});
