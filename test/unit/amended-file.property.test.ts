import { describe, expect, it } from "@jest/globals";
import { LOCALES, TextEditor } from "../support/edited-texts.js";
import { random } from "../support/seed.js";
import { adoptAll, compare, contentsOf, fileOf, propose, textOf } from "./amended-file.js";

describe.each(LOCALES)("random texts in %s", (locale) => {
  const editor = new TextEditor(random, locale);
  const cases = Array.from({ length: 40 }, () => {
    const rows = editor.text();
    const edited = editor.edit(rows);
    return { text: textOf(rows), edited, file: fileOf(textOf(edited), locale, random.maybe()) };
  });

  it("gives no amendment for an unchanged download, whatever was agreed since", () => {
    for (const { text, edited } of cases)
      expect(compare(text, fileOf(text, locale, random.maybe()), { locale, current: textOf(edited) })).toEqual([]);
  });

  it("gives the text of the file if all changes are adopted, singly or together, and offers none twice", () => {
    for (const { text, edited, file } of cases) {
      const changes = compare(text, file, { locale });
      const together =
        changes.length === 0 ? [] : [{ input: { changes: changes.flatMap(({ input }) => input!.changes) } }];
      for (const amendments of [changes, changes.toReversed(), together])
        expect(contentsOf(adoptAll(text, amendments))).toEqual(edited);
      for (const since of [{ proposed: propose(text, changes) }, { current: adoptAll(text, changes) }])
        expect(compare(text, file, { locale, ...since }).filter(({ input }) => input)).toEqual([]);
    }
  });

  it("neither removes a word that was agreed since, nor brings back one that was deleted", () => {
    for (const { text } of cases) {
      const at = random.int(0, text.length - 2);
      const words = text[at]!.text.split(" ");
      const place = random.int(1, words.length - 1);
      const saying = (word: string) => text.with(at, { ...text[at]!, text: words.toSpliced(place, 0, word).join(" ") });
      const [downloaded, current] = [saying("former"), saying("agreed")];
      const edited = editor.edit(contentsOf(downloaded), 1);
      const result = adoptAll(current, compare(downloaded, fileOf(textOf(edited), locale), { locale, current }));
      const count = (rows: object, word: string): number => JSON.stringify(rows).split(word).length - 1;
      expect(count(result, "agreed")).toBe(1);
      // A copy of the paragraph is a new one, with the words that its author chose.
      if (count(edited, "former") < 2) expect(count(result, "former")).toBe(0);
    }
  });
});
