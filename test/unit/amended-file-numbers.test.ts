import { describe, expect, it } from "@jest/globals";
import { readText, readWording } from "../../src/domain/recommendation/reading/read-text.rules.js";
import { adoptAll, compare, fileOf, textOf } from "./amended-file.js";

const TYPED = [
  "The Meeting,",
  "Recalling the plan,",
  "1. Urges the bureaus:",
  "(a) To name an officer;",
  "(b) To compare the registers;",
  "2. Decides to create a fund;",
  "3. Requests a report.",
  "This is urgent.",
];
const TEXT = textOf(readText(TYPED.join("\n\n"), { locale: "EN" }).paragraphs);

/** "¶" stands between paragraphs. */
const written = (text: readonly (typeof TEXT)[number][], locale = "EN"): string =>
  fileOf(text, locale)
    .map((one) => one.text)
    .join("¶");

/** Returns the changes of an edit, and the text after their adoption. */
function amend(before: string | RegExp, after: string, locale = "EN") {
  const file = written(TEXT, locale).replace(before, after).split("¶");
  const changes = compare(
    TEXT,
    file.map((text) => ({ text })),
    { locale },
  );
  return [changes.flatMap(({ parts }) => parts.map(({ kind }) => kind)).join(), written(adoptAll(TEXT, changes))];
}
const expected = (kinds: string, before: string | RegExp, after: string) => [
  kinds,
  written(TEXT).replace(before, after),
];

describe.each([
  ["EN", "(b)", "2."],
  ["FR", "b)", "2."],
  ["AR", "(ب)", "2 -"],
])("the numbers of a clean text in %s", (locale, letter, figure) => {
  const [item, decision] = ["To compare the registers;", "Decides to create a fund;"];

  it("stay outside of brackets", () => {
    expect(amend(`${figure}\t${decision}`, `[${figure}\t${decision}]`, locale)).toEqual(
      expected("REPLACE", decision, `[${decision}]`),
    );
    expect(amend(`${letter}\t${item}`, `[${letter}\t${item}]`, locale)).toEqual(expected("REPLACE", item, `[${item}]`));
    expect(amend(`${figure}\t`, `[${figure}]\t`, locale)).toEqual(["", written(TEXT)]);
  });

  it("stay outside of words that are put before them", () => {
    expect(amend(`${figure}\t${decision}`, `[Kenya: ${figure}\t${decision}]`, locale)).toEqual(
      expected("REPLACE", decision, `[Kenya: ${decision}]`),
    );
  });

  it("can be left over from a deleted paragraph", () => {
    const withoutItem = expected("DELETE", `(b)\t${item}¶`, "");
    expect(amend(`${item}¶`, "", locale)).toEqual(withoutItem);
    expect(amend(`\t${item}¶`, "", locale)).toEqual(withoutItem);
    expect(amend(`¶${letter}\t${item}`, `${letter}\t`, locale)).toEqual(withoutItem);
    expect(amend("Requests a report.¶", "", locale)).toEqual(expected("DELETE", "3.\tRequests a report.¶", ""));
    expect(amend(/To compare.*?¶(.*?\t)Decides.*?¶/, "$1", locale)).toEqual(
      expected("DELETE,DELETE", /\(b\).*3\./, "2."),
    );
  });
});

// prettier-ignore
it.each([
  "2 bis", "2bis.", "2. bis", "2.bis", "2-bis", "2 BIS", "2 (bis)", "2 (new)", "2 alt.", "2a.", "2A.", "3", "3)", "3/", "3:", "3 -",
  "OP3", "OP 2 bis.", "New 3.", "NEW OP3", "[3.]", "§ 3", "Para. 3", "Article 3.", "٢ مكررا",
])("takes %s for the number of a new paragraph, in a file as in a form", (number) => {
  for (const gap of [" ", "\t"]) {
    expect(amend("¶3.", `¶${number}${gap}Welcomes guests;¶3.`)).toEqual(expected("ADD", "¶3.", "¶3.\tWelcomes guests;¶4."));
    expect(readWording(`${number}${gap}Welcomes guests;`)).toEqual([{ level: "PARAGRAPH", text: "Welcomes guests;" }]);
  }
});

it.each([
  "(c) ",
  "c) ",
  "c. ",
  "(c)",
  "(C) ",
  "(b bis) ",
  "(b) bis ",
  "b)bis\t",
  "(b-bis) ",
  "(b1) ",
  "[(c)] ",
  "(ج) ",
  "(ب مكررا) ",
])("takes %j for the number of a new item, in a file as in a form", (number) => {
  expect(amend("¶2.", `¶${number}to train pilots;¶2.`)).toEqual(expected("ADD", "¶2.", "¶(c)\tto train pilots;¶2."));
  expect(readWording(`${number}to train pilots;`)).toEqual([{ level: "SUBPARAGRAPH", text: "to train pilots;" }]);
});

it.each([
  ["¶3.", "¶X. Welcomes guests;¶3.", "¶3.\tWelcomes guests;¶4."],
  ["¶3.", "¶[2 bis. Welcomes guests;]¶3.", "¶3.\t[Welcomes guests;]¶4."],
  ["¶3.", "\n3. Welcomes guests;¶3.", "¶3.\tWelcomes guests;¶4."],
  ["¶3.", "¶2.5 million is its limit;¶3.", "¶3.\t2.5 million is its limit;¶4."],
  ["¶2.", "¶1.3\tto train pilots;¶2.", "¶(c)\tto train pilots;¶2."],
  ["¶2.", "¶1 (c) To train pilots;¶2.", "¶(c)\tTo train pilots;¶2."],
  ["¶3.", "¶3. Notes:¶(1) delays;¶(2) costs;¶4.", "¶3.\tNotes:¶(a)\tdelays;¶(b)\tcosts;¶4."],
  ["¶1.", "¶PP2 bis Aware of risks,¶1.", "¶Aware of risks,¶1."],
])("adds before %j the words %j", (place, typed, printed) => {
  expect(amend(place, typed)).toEqual(expected("ADD", place, printed));
});

it.each(["I", "I.\tI"])("finds no change in a heading without a title that a download has as %j", (heading) => {
  const text = textOf(readText("I\n\n1. Urges care.", { locale: "EN" }).paragraphs);
  expect(
    compare(
      text,
      ["Border posts", heading, "1.\tUrges care."].map((words) => ({ text: words })),
      { locale: "EN" },
    ),
  ).toEqual([]);
});
