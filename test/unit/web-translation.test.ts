import { describe, expect, it } from "@jest/globals";
import type { Locale } from "../../clients/web/src/api/generated/types.js";
import {
  filledFrom,
  lostTexts,
  nextRow,
  rowsOf as rowsWhere,
  type Text,
  type TypedTranslation,
} from "../../clients/web/src/pages/secretariat/texts/translation.js";

const FRENCH = "Les chefs,";
const TITLED = [{ locale: "FR", conformity: null, title: "Calendrier", outdated: [] }];
const rowsOf = (text: Text, from: Locale, to: Locale, typed: TypedTranslation, isEditable = true) =>
  rowsWhere(text, from, to, typed, () => isEditable);

/** A text with two paragraphs, the first of which has a French translation. */
function textWith(second = "Recommend one calendar;", languages: object[] = TITLED): Text {
  return {
    id: "text",
    state: "PROPOSED",
    currentVersion: {
      id: "version",
      number: 1,
      title: "Calendar",
      originalLocale: "EN",
      languages,
      paragraphs: [
        {
          paragraphId: "a",
          kind: "PREAMBULAR",
          number: null,
          texts: [
            { locale: "EN", text: "The Heads," },
            { locale: "FR", text: FRENCH },
          ],
        },
        { paragraphId: "b", kind: "OPERATIVE", number: "1", texts: [{ locale: "EN", text: second }] },
      ],
    },
  } as unknown as Text;
}

const typedFor = (original: string, text: string): TypedTranslation => ({
  b: { text, original, seen: "", isDone: true },
});

describe("a translation", () => {
  it("contains what is filed, and what was typed", () => {
    const typed = typedFor("Recommend one calendar;", "Recommandent un calendrier ;");
    const rows = rowsOf(textWith(), "EN", "FR", typed);
    expect(rows.map(({ translation, isDone }) => [translation, isDone])).toEqual([
      ["Calendrier", true],
      [FRENCH, true],
      ["Recommandent un calendrier ;", true],
    ]);
    expect(nextRow(rows, null)).toBeNull();
  });

  it("leaves a paragraph from a file open if its original was revised after the file was read", () => {
    const originals = rowsOf(textWith(), "EN", "FR", {}).map(({ original }) => original);
    const revised = textWith("Recommend no calendar;");
    const typed = filledFrom(rowsOf(revised, "EN", "FR", {}), ["", "Les cheffes,", "Recommandent"], originals, true);
    expect(rowsOf(revised, "EN", "FR", typed).slice(1)).toMatchObject([
      { translation: "Les cheffes,", isDone: true },
      { translation: "Recommandent", translatedFrom: "Recommend one calendar;", isDone: false },
    ]);
  });

  it("has a title once one is filed, even if it reads the same as the original", () => {
    const languages = [
      { locale: "ES", conformity: null, title: null, outdated: [] },
      { locale: "FR", conformity: null, title: "Calendar", outdated: [] },
    ];
    const titleOf = (to: Locale) => rowsOf(textWith(undefined, languages), "EN", to, {})[0];
    expect(titleOf("ES")).toMatchObject({ translation: "", isDone: false });
    expect(titleOf("FR")).toMatchObject({ translation: "Calendar", isDone: true });
  });

  it("shows only what is filed once it is final, and keeps the words that are not", () => {
    const typed: TypedTranslation = { a: { text: "Les cheffes,", original: "The Heads,", seen: FRENCH, isDone: true } };
    const rows = rowsOf(textWith(), "EN", "FR", typed, false);
    expect(rows[1]).toMatchObject({ translation: FRENCH });
    expect(lostTexts(rows, typed)).toEqual(["Les cheffes,"]);
  });

  it("is not done while somebody else has filed other words, until the user has chosen", () => {
    const rowFor = (seen: string, text = "Les cheffes,") =>
      rowsOf(textWith(), "EN", "FR", { a: { text, original: "The Heads,", seen, isDone: true } })[1];
    expect(rowFor("")).toMatchObject({ translation: "Les cheffes,", other: FRENCH, isDone: false });
    expect(rowFor(FRENCH)).toMatchObject({ translation: "Les cheffes,", other: null, isDone: true });
    expect(rowFor("", FRENCH)).toMatchObject({ other: null, isDone: true });
  });

  it("keeps what was typed when the original changes, marks the change, and is not done", () => {
    const typed = typedFor("Recommend one calendar;", "Recommandent un calendrier ;");
    const row = rowsOf(textWith("Recommend two calendars;"), "EN", "FR", typed)[2]!;
    expect(row).toMatchObject({ translation: "Recommandent un calendrier ;", isDone: false });
    expect(row.changes!.filter(({ op }) => op === "INSERT").map(({ text }) => text)).toEqual(["two", "calendars"]);
    expect(row.translatedFrom).toBe("Recommend one calendar;");
  });

  it("offers the filed translation of an earlier original", () => {
    const pieces = [
      { op: "EQUAL", text: "Recommend " },
      { op: "DELETE", text: "one" },
      { op: "INSERT", text: "two" },
    ];
    const languages = [{ locale: "FR", conformity: null, outdated: [{ paragraphId: "b", text: "Un", pieces }] }];
    const row = rowsOf(textWith("Recommend two", languages), "EN", "FR", {})[2]!;
    expect(row).toMatchObject({ translation: "Un", isDone: false, changes: pieces, translatedFrom: "Recommend one" });
  });

  it("offers the translation of an earlier title, which is not done", () => {
    const outdatedTitle = { text: "Ordre du jour", pieces: [{ op: "DELETE", text: "Agenda" }] };
    const languages = [{ locale: "FR", conformity: null, title: null, outdated: [], outdatedTitle }];
    const [row] = rowsOf(textWith("Recommend", languages), "EN", "FR", {});
    expect(row).toMatchObject({ translation: "Ordre du jour", filed: "", isDone: false, translatedFrom: "Agenda" });
  });

  it("keeps what was typed for a paragraph that a revision has removed", () => {
    const typed: TypedTranslation = { gone: { text: "Parti", original: "Gone", seen: "", isDone: true } };
    const rows = rowsOf(textWith(), "EN", "FR", typed);
    expect(lostTexts(rows, typed)).toEqual(["Parti"]);
  });

  it("goes on with the next paragraph that is not done, and then with those before it", () => {
    const rows = rowsOf(textWith(), "EN", "AR", {});
    expect(nextRow(rows, null)?.key).toBe("title");
    expect(nextRow(rows, "a")?.key).toBe("b");
    expect(nextRow(rows, "b")?.key).toBe("title");
  });
});
