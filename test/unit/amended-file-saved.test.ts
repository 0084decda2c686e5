import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { adoptAll, compare, contentsOf, TEXT_ID, textOf } from "./amended-file.js";
import { requireDownloadedVersion } from "../../src/extensions/text-files/amendments/downloaded-version.js";
import { readDocx } from "../../src/extensions/text-files/docx/read-docx.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { LOCALES } from "../support/edited-texts.js";

const input = (name: string): Buffer => readFileSync(join(packageRoot(), "test/inputs/amended-files", name));
const LEVELS = ["PARAGRAPH", "HEADING", "PARAGRAPH", "SUBPARAGRAPH", "PARAGRAPH", "ANNEX", "UNNUMBERED"];
const TEXT = { id: TEXT_ID, currentVersion: 3 };

describe.each(LOCALES)("a clean text in %s that LibreOffice has saved", (locale) => {
  it.each(["plain", "tracked"])("keeps its version twice, and gives exactly its %s edits", (way) => {
    const words = JSON.parse(input("texts.json").toString())[locale];
    const rows = LEVELS.map((level, at) => ({
      kind: at ? "OPERATIVE" : "PREAMBULAR",
      level,
      text: words.paragraphs[at],
    }));
    const content = readDocx(input(`${way}-${locale.toLowerCase()}.docx`));
    expect(content.notes.some(({ kind }) => kind === "TRACKED_CHANGES")).toBe(way === "tracked");
    expect(content.setApart).toContainEqual({ kind: "COMMENT", text: "Ask the capital" });
    for (const dropped of [{ properties: new Map() }, { setApart: [] }])
      expect(requireDownloadedVersion({ ...content, ...dropped }, TEXT)).toBe(2);
    const text = textOf(rows, words.title);
    const changes = compare(text, content.paragraphs, { locale });
    expect(changes).toHaveLength(2);
    rows[2]!.text = rows[2]!.text.replace(words.old, words.new);
    expect(contentsOf(adoptAll(text, changes))).toEqual(rows.toSpliced(4, 0, { ...rows[4]!, text: words.added }));
  });
});

it("refuses a version that the text does not have", () => {
  expect(() => requireDownloadedVersion(readDocx(input("plain-en.docx")), { ...TEXT, currentVersion: 1 })).toThrow(
    "no version",
  );
});

it.each([1, 3])("refuses a file of version 2 that also names version %i", (version) => {
  const properties = new Map([["mark", `rotunda:${TEXT_ID}:v${version}`]]);
  expect(() => requireDownloadedVersion({ ...readDocx(input("plain-en.docx")), properties }, TEXT)).toThrow(
    "more than one version",
  );
});

it("knows the negotiating text of release 0.3.0, also without its last line or pasted into a clean text", () => {
  const content = readDocx(input("negotiating-0.3.0.docx"));
  const { properties } = readDocx(input("plain-en.docx"));
  for (const edit of [{}, { paragraphs: content.paragraphs.slice(0, -1) }, { properties }])
    expect(() => requireDownloadedVersion({ ...content, ...edit }, TEXT)).toThrow("negotiating text");
});
