import type { FileContent, FileNote, SetApart } from "../file-content.js";
import { MAX_PAGES } from "../file-limits.js";
import { fileNote } from "../file-notes.rules.js";
import { FileRefused } from "../file-refused.js";
import { closeGaps, withLabel } from "../visible-text.rules.js";
import { ListNumbers } from "./list-numbers.js";
import { ParagraphReader } from "./paragraph-reader.js";
import { RunReader } from "./run-reader.js";
import { Styles } from "./styles.js";
import { type WordParts, wordParts } from "./word-parts.js";
import { child, children, descendants, type Element, isOn } from "./xml.js";

/** Reads a .docx file as if all its tracked changes were accepted. Throws `FileRefused`, or any error if it is damaged. */
export function readDocx(bytes: Buffer): FileContent {
  const parts = wordParts(bytes);
  const body = bodyOf(parts);
  const styles = new Styles(parts.ofType("styles")[0]);
  const runs = new RunReader(styles);
  const reader = new ParagraphReader(styles, new ListNumbers(parts.ofType("numbering")[0], styles), runs);
  const paragraphs = reader.read(body);
  const { hasPictures } = runs; // before the page heads, whose emblem needs no note
  const setApart = besideBody(parts, runs, (container) => reader.read(container).map(withLabel).join("\n"));
  const [struck, hidden] = [wordsIn(runs.struck), wordsIn(runs.hidden)];
  const notes: FileNote[] = [];
  if (runs.hasTrackedChanges) notes.push(fileNote("TRACKED_CHANGES"));
  if (struck.length > 0) notes.push(fileNote("STRUCK_WORDS", struck));
  if (hidden.length > 0) notes.push(fileNote("HIDDEN_TEXT", hidden));
  if (hasPictures) notes.push(fileNote("PICTURES"));
  return {
    format: "DOCX",
    paragraphs,
    setApart: [...setApart, ...struck.map((text): SetApart => ({ kind: "STRUCK", text }))],
    notes,
    properties: propertiesOf(parts),
  };
}

/** A Word file has no fixed pages. It has as many as its program has counted, and at least one for each page break. */
function bodyOf(parts: WordParts): Element {
  const requireFew = (pages: number): void => {
    if (pages > MAX_PAGES) throw new FileRefused("TEXT_FILE_TOO_MANY_PAGES", `It has ${pages}.`);
  };
  requireFew(Number(child(parts.ofType("extendedproperties")[0], "Pages")?.text));
  const body = child(parts.document(), "body");
  if (!body) throw new FileRefused("TEXT_FILE_OTHER_FORMAT");
  requireFew(1 + descendants(body, "br").filter(({ attributes }) => attributes["type"] === "page").length);
  requireFew(descendants(body, "pageBreakBefore").filter(isOn).length);
  return body;
}

function besideBody(parts: WordParts, runs: RunReader, textOf: (container: Element) => string): SetApart[] {
  const found: SetApart[] = [];
  const textBoxes = (): string[] => {
    const texts: string[] = [];
    for (const box of runs.textBoxes) texts.push(textOf(box)); // a box within a box makes the list longer
    runs.textBoxes.length = 0;
    return texts;
  };
  for (const text of textBoxes()) found.push({ kind: "TEXT_BOX", text });
  for (const type of ["footnote", "endnote"]) {
    const notes = children(parts.ofType(`${type}s`)[0], type);
    const byKey = new Map(notes.map((note) => [`${type} ${note.attributes["id"]}`, note]));
    let count = 0;
    for (const [key, ownMark] of runs.references) {
      if (!byKey.has(key)) continue;
      const text = textOf(byKey.get(key)!);
      const isMarked = ownMark !== "" && text.startsWith(ownMark);
      found.push({ kind: "FOOTNOTE", text: isMarked ? text : `${ownMark || (count += 1)} ${text}` });
    }
  }
  for (const comment of children(parts.ofType("comments")[0], "comment"))
    found.push({ kind: "COMMENT", text: textOf(comment) });
  const heads = [...parts.ofType("header"), ...parts.ofType("footer")].map(textOf);
  for (const text of new Set([...heads, ...textBoxes()])) found.push({ kind: "PAGE_HEAD", text });
  return found.filter(({ text }) => text !== "");
}

/** They reach the server, so they are cut to the 255 characters that Word allows, and to more than any file needs. */
function propertiesOf(parts: WordParts): Map<string, string> {
  const properties = children(parts.ofType("customproperties")[0], "property").slice(0, 1_000);
  const cut = (text = ""): string => text.slice(0, 255);
  return new Map(properties.map((one) => [cut(one.attributes["name"]), cut(one.children[0]?.text)]));
}

function wordsIn(texts: readonly string[]): string[] {
  return texts.map((text) => closeGaps(text).trim()).filter((text) => text !== "");
}
