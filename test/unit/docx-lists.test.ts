import { expect, it } from "@jest/globals";
import { adoptAll, compare, contentsOf, textOf } from "./amended-file.js";
import { paragraphBlock } from "../../src/domain/documents/contents/paragraph-block.rules.js";
import type { TextBlock } from "../../src/domain/documents/document.js";
import { renderDocx } from "../../src/domain/documents/formats/render-docx.js";
import { paragraphLabels } from "../../src/domain/recommendation/reading/printed-label.rules.js";
import { readDocx } from "../../src/extensions/text-files/docx/read-docx.js";
import { editFile, retype } from "../support/edited-files.js";
import { LOCALES, TextEditor, type TextRow } from "../support/edited-texts.js";
import { docxParagraphs } from "../support/file-contents.js";
import { random } from "../support/seed.js";

const masthead = { conferenceId: "", organisation: "", conference: "", symbol: "R.1", details: [], emblem: null };

const fileWith = (blocks: TextBlock[], locale = "EN"): Promise<Buffer> =>
  renderDocx({ language: locale.toLowerCase(), title: "Border posts", masthead, blocks, versionMark: "mark" });

function blocksOf(rows: readonly TextRow[], locale: any, indent = 0): TextBlock[] {
  const labels = paragraphLabels(rows as any, locale);
  return rows.map((row: any, index) => paragraphBlock({ ...row, label: labels[index] }, indent));
}

const cleanText = (rows: readonly TextRow[], locale: string): Promise<Buffer> =>
  fileWith([{ kind: "title", text: "Border posts" }, ...blocksOf(rows, locale)], locale);

const rowsOf = (level: string, count: number, text = "Asks for reports;", kind = "OPERATIVE"): TextRow[] =>
  Array.from({ length: count }, () => ({ kind, level, text }));

const LONG = [
  ...rowsOf("PARAGRAPH", 1, "Recalling:", "PREAMBULAR"),
  ...rowsOf("SUBPARAGRAPH", 2, "the treaty,", "PREAMBULAR"),
  ...[1, 2].flatMap(() => [
    ...rowsOf("HEADING", 1, "Ports"),
    ...rowsOf("PARAGRAPH", 2),
    ...rowsOf("SUBPARAGRAPH", 9),
    ...rowsOf("SUB_SUBPARAGRAPH", 11),
    ...rowsOf("SUBPARAGRAPH", 21),
  ]),
  ...rowsOf("ANNEX", 1, "Forms"),
  ...rowsOf("PARAGRAPH", 2),
];

async function expectLabels(blocks: TextBlock[], locale?: string): Promise<void> {
  const shown = (await docxParagraphs(await fileWith(blocks, locale))).slice(0, -1);
  expect(shown).toEqual(blocks.map(({ label, text }) => (label ? `${label}\t${text}` : text)));
}

it.each(LOCALES)("a Word file in %s shows the labels of its texts, also between numbered sentences", async (locale) => {
  const texts = [LONG, ...Array.from({ length: 30 }, () => new TextEditor(random, locale).text())];
  const blocks = texts.flatMap((rows, index): TextBlock[] => [
    { kind: "paragraph", label: `${index + 1}.`, text: "It was adopted." },
    ...blocksOf(rows, locale, 2),
  ]);
  await expectLabels(blocks, locale);
});

it.each(LOCALES)("in %s, only labels to which Word cannot count are typed", async (locale) => {
  const { paragraphs } = readDocx(await cleanText(LONG, locale));
  const typed = paragraphs.flatMap(({ text }) => (text.includes("\t") ? text.split("\t")[0] : []));
  if (locale === "AR") expect([typed.slice(0, 3), typed.length]).toEqual([["أولا -", "(هـ)", "(و)"], 2 * 27]);
  else expect(typed).toEqual([]);
});

it.each(LOCALES)("a clean text in %s is read back without a change, and with exactly its edits", async (locale) => {
  const editor = new TextEditor(random, locale);
  const beginnings = ["2. Asks", "(b) Asks", "I. Petrov asks", "1 Requests", "• Asks", "Asks:\n• ports", "• Asks"];
  const odd = ["PARAGRAPH", "SUBPARAGRAPH"].flatMap((level) =>
    beginnings.flatMap((words) => rowsOf(level, 1, `${words} for more;`)),
  );
  for (const rows of [LONG, odd])
    expect(compare(textOf(rows), readDocx(await cleanText(rows, locale)).paragraphs, { locale })).toEqual([]);
  for (let round = 0; round < 15; round += 1) {
    const rows = editor.text();
    const [text, wanted] = [textOf(rows), editor.edit(rows)];
    const changes = compare(text, readDocx(await cleanText(wanted, locale)).paragraphs, { locale });
    expect(contentsOf(adoptAll(text, changes))).toEqual(wanted);
  }
});

it("a paragraph that somebody adds with Enter gets the next number, and the others follow", async () => {
  const rows = [...rowsOf("PARAGRAPH", 1, "Asks for reports;"), ...rowsOf("PARAGRAPH", 1, "Thanks the host.")];
  const edited = await editFile(await cleanText(rows, "EN"), (xml) =>
    xml.replace(/<w:p>(?:(?!<w:p>).)*?Asks for reports;.*?<\/w:p>/, (own) => own + own.replace("Asks for", "Welcomes")),
  );
  expect((await docxParagraphs(edited)).slice(2, 4)).toEqual(["2.\tWelcomes reports;", "3.\tThanks the host."]);
  const text = textOf(rows);
  expect(contentsOf(adoptAll(text, compare(text, readDocx(edited).paragraphs)))).toEqual(
    rows.toSpliced(1, 0, ...rowsOf("PARAGRAPH", 1, "Welcomes reports;")),
  );
});

it("numbers that people type among the automatic ones are no words, and an emptied paragraph is deleted", async () => {
  const rows = ["Asks for reports;", "Invites donors;", "Thanks the host."].flatMap((text) =>
    rowsOf("PARAGRAPH", 1, text),
  );
  const edits = { "reports;": "reports;¶1 bis. Requests:¶(a) A list;", "Invites donors;": "", Thanks: "4. Thanks" };
  const edited = await retype(await cleanText(rows, "EN"), edits);
  const text = textOf(rows);
  expect(contentsOf(adoptAll(text, compare(text, readDocx(edited).paragraphs)))).toEqual(
    rows.toSpliced(1, 1, ...rowsOf("PARAGRAPH", 1, "Requests:"), ...rowsOf("SUBPARAGRAPH", 1, "A list;")),
  );
});

it("keeps its labels with more lists than a file may have", async () => {
  await expectLabels(Array.from({ length: 1_010 }, () => ({ kind: "paragraph", label: "1.", text: "Asks." })));
});

it("does not take words in braces for the name of a list", async () => {
  const file = await fileWith([{ kind: "paragraph", label: "1.", text: "Asks for {0-0} and {\ue0000-0}." }]);
  expect((await docxParagraphs(file))[0]).toBe("1.\tAsks for {0-0} and {[U+E000]0-0}.");
});
