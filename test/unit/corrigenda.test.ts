import { expect, it } from "@jest/globals";
import { mayHaveMistake } from "../../src/domain/corrigenda/corrigendum.rules.js";
import { changedPhrases } from "../../src/domain/documents/contents/changed-phrases.rules.js";

it.each([
  ["a b c six d e f", "a b c three d e f", ["b c six d e > b c three d e"]],
  ["six d e f", "three d e f", ["six d e > three d e"]],
  ["a b c d;", "a b c d.", ["b c d; > b c d."]],
  ["a b c d e f g", "a b c not d e f g", ["b c d e f > b c not d e f"]],
  ["one a b two", "uno a b dos", ["one a b two > uno a b dos"]],
  ["one a b c d e two", "uno a b c d e dos", ["one a b > uno a b", "d e two > d e dos"]],
  ["a b", "a\u00a0b", ["a b > a\u00a0b"]],
])("quotes the change from “%s” to “%s” with the words around it", (before, after, expected) => {
  expect(changedPhrases(before, after).map((one) => `${one.before} > ${one.after}`)).toEqual(expected);
});

it.each([
  ["within six months", "within three months", "in six months at most", true],
  ["within six months", "within three months", "within a year", false],
  ["within six months", "within three months", undefined, true],
  ["shall reply", "shall not reply", "shall reply soon", true],
  ["shall reply", "shall not reply", "shall not reply soon", false],
])("after “%s” was corrected to “%s”, “%s” may have the mistake: %s", (before, after, words, expected) => {
  expect(mayHaveMistake(words, { paragraphId: null, before, after })).toBe(expected);
});
