import { describe, expect, it } from "@jest/globals";
import {
  followCorrection,
  quotedWords,
  withCorrectedEnd,
} from "../../src/domain/drafting/corrections/editorial-correction.rules.js";
import { hasSameWords } from "../../src/domain/recommendation/translations/same-words.rules.js";
import type { AmendmentChange } from "../../src/domain/recommendation/amendments/change.rules.js";
import { applyEdits, editsBetween } from "../../src/domain/recommendation/amendments/word-edits.rules.js";
import fc from "../support/fast-check.js";

const changeOf = (before: string, text: string) => ({ text, edits: editsBetween(before, text, 1) }) as AmendmentChange;

describe("what a correction quotes", () => {
  it.each([
    ["the acredited posts", "the accredited posts", "acredited", "accredited"],
    ["at its meeting;", "at its meeting.", "meeting;", "meeting."],
    ["at its meeting", "at its meeting.", "meeting", "meeting."],
    ["sa réunion\u00a0;", "sa réunion.", "réunion\u00a0;", "réunion."],
    ["asks to to share it", "asks to share it", "asks to to", "asks to"],
    ["asks share it", "asks to share it", "asks share", "asks to share"],
    ["one  space", "one space", "one  space", "one space"],
    ["a fisrt and much later a secnod", "a first and much later a second", "fisrt … secnod", "first … second"],
  ])("%s", (before, after, formerWords, words) => {
    expect(quotedWords(before, after)).toEqual({ formerWords, words });
  });
});

describe("an open amendment after a correction", () => {
  const BEFORE = "Urges acredited bureaus to act;";
  const AFTER = "Urges accredited bureaus to act.";
  it.each([
    ["Invites acredited bureaus to act;", "Invites accredited bureaus to act."],
    ["Urges fully acredited bureaus to act;", "Urges fully accredited bureaus to act."],
    ["Urges acredited bureaus to act now;", "Urges accredited bureaus to act now."],
    ["Urges all bureaus to act;", "Urges all bureaus to act."],
    ["Urges bureaus to act;", "Urges bureaus to act."],
  ])("%s", (proposed, followed) => {
    expect(followCorrection(changeOf(BEFORE, proposed), BEFORE, AFTER).text).toBe(followed);
  });

  it("has the words of its delegation, in edits that fit the corrected text", async () => {
    const step = fc.constantFrom("keep", "keep", "keep", "replace", "insert", "delete");
    const steps = fc.array(step, { minLength: 8, maxLength: 8 });
    const written = (how: readonly string[], by: string) =>
      how
        .flatMap((one, at) => ({ keep: [`w${at}`], replace: [by + at], insert: [by + at, `w${at}`], delete: [] })[one]!)
        .join(" ");
    const before = `Urges ${written(Array(8).fill("keep"), "")} now.`;
    await fc.assert(
      fc.property(steps, steps, (ofChair, ofDelegation) => {
        const [after, proposed] = [`Urges ${written(ofChair, "c")} now.`, `Urges ${written(ofDelegation, "d")} now.`];
        const { text, edits } = followCorrection(changeOf(before, proposed), before, after);
        expect(applyEdits(after, edits!)).toBe(text);
        expect(text!.match(/\bd\d\b/g)).toEqual(proposed.match(/\bd\d\b/g));
        expect(text).toMatch(/^Urges( [cdw]\d)* now\.$/);
        const deleted = ofDelegation.flatMap((one, at) => (one === "delete" || one === "replace" ? `w${at}` : []));
        expect(deleted.filter((word) => text!.includes(word))).toEqual([]);
      }),
      { numRuns: 2_000 },
    );
  });
});

describe("translations after a correction", () => {
  it.each([
    ["urges, $1.5 posts.", true],
    ["Urges $1.5 post;", false],
    ["Urges $15 posts;", false],
    ["Urges $1,5 posts;", false],
    ["Urges $-1.5 posts;", false],
    ["Urges €1.5 posts;", false],
    ["Urges $1.5% posts;", false],
  ])("stay checked only if punctuation and capitals are all that changes: %s", (corrected, stays) => {
    expect(hasSameWords("Urges $1.5 posts;", corrected)).toBe(stays);
  });

  it.each([
    ["FR", "sa réunion\u202f;", "a;", "a.", "sa réunion."],
    ["FR", "sa réunion.", "a.", "a:", "sa réunion\u00a0:"],
    ["AR", "اجتماعه؛", "a;", "a,", "اجتماعه،"],
    ["ES", "su reunión", "a", "a.", "su reunión."],
    ["ES", "su reunión, y", "a;", "a.", "su reunión, y"],
  ])("follow the last sign: %s %s", (locale, translation, before, after, followed) => {
    expect(withCorrectedEnd(translation, locale as never, before, after)).toBe(followed);
  });
});
