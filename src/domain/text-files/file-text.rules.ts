import type { Locale } from "../../platform/graphql/locale.js";
import { normalizeText } from "../../platform/kernel/text.js";
import { ParagraphLevel } from "../recommendation/paragraph.enums.js";
import { MAX_PARAGRAPHS, MAX_TEXT_LENGTH } from "../recommendation/paragraphs.rules.js";
import { hasBullet } from "../recommendation/reading/lines.rules.js";
import { isTitle, opensParagraph } from "../recommendation/reading/phrases.rules.js";
import { type Correction, type Note, type ReadParagraph, readText } from "../recommendation/reading/read-text.rules.js";
import type { FileContent, FileNote, FileParagraph, SetApart } from "./file-content.js";
import { fileNote } from "./file-notes.rules.js";
import { findBody, NAME_OF_BODY } from "./find-body.rules.js";

const { PARAGRAPH, SUBPARAGRAPH, SUB_SUBPARAGRAPH, HEADING, ANNEX } = ParagraphLevel;

/** The answer of `POST /text-files`. */
export interface FileText {
  readonly title: string | null;
  readonly paragraphs: readonly ReadParagraph[];
  readonly setApart: readonly SetApart[];
  readonly notes: readonly (Note | (FileNote & { readonly line: null }))[];
  /** With `corrections`, what somebody would paste to get `paragraphs`. */
  readonly text: string;
  readonly corrections: readonly Correction[];
}

/** Reads the body of a file like a pasted text, and corrects the levels that the file knows better. */
export function fileText(content: FileContent, locale: `${Locale}`): FileText {
  const body = findBody(content.paragraphs.map((one) => ({ ...one, text: normalizeText(one.text) })));
  const typed = body.paragraphs.map(typedLines);
  // A manual line break stays within its paragraph. Two of them look like the end of one.
  const text = typed.map((lines) => lines.join("\u2028").replaceAll("\u2028\u2028", "\n\n")).join("\n\n");
  const byLine = new Map<number, FileParagraph>();
  let line = 1;
  for (const [index, lines] of typed.entries()) {
    byLine.set(line, body.paragraphs[index]!);
    line += lines.length + 1;
  }
  const first = readText(text, { locale });
  const corrections = correctionsOf(first.paragraphs, byLine);
  const { paragraphs, notes } = corrections.length === 0 ? first : readText(text, { locale, corrections });
  const fileNotes = [...content.notes];
  if (content.format === "PDF" && text.includes("\t")) fileNotes.push(fileNote("TABLE"));
  const isDoubtful = /[\ufffd\p{Co}]/u.test(text);
  if (isDoubtful && !fileNotes.some(({ kind }) => kind === "CHECK_WORDS")) fileNotes.push(fileNote("CHECK_WORDS"));
  if (paragraphs.length > MAX_PARAGRAPHS || text.length > MAX_TEXT_LENGTH) fileNotes.push(fileNote("TOO_LONG"));
  return {
    title: body.title,
    paragraphs,
    setApart: [...body.setApart, ...content.setApart.map(({ kind, text }) => ({ kind, text: normalizeText(text) }))],
    notes: [...fileNotes.map((note) => ({ ...note, line: null })), ...notes],
    text,
    corrections,
  };
}

/** An automatic number is typed so that it cannot be taken for a figure or an initial: "3" as "3.", "c." as "c)". */
function typedLines({ number, text }: FileParagraph): string[] {
  const label = normalizeText(number?.label ?? "")
    .replace(/^(?:\d+|[IVX]+|[A-Z])$/, "$&.")
    .replace(/^([a-z]+|[ء-ي]ـ?) ?[.-]?$/u, "$1)");
  return `${label} ${text}`.split("\n").map((line) => line.trim());
}

/** The style of a heading and the depth in an automatic list say more than a label does. */
function correctionsOf(paragraphs: readonly ReadParagraph[], byLine: ReadonlyMap<number, FileParagraph>): Correction[] {
  /** The level of the last item on each depth. */
  const open: (ParagraphLevel | undefined)[] = [];
  const bold = boldHeadings(paragraphs, byLine);
  return paragraphs.flatMap(({ line, level: read, text, label }) => {
    const { number, style = "" } = byLine.get(line) ?? {};
    const isItem = number !== undefined && !hasBullet(number.label);
    const parent = isItem ? open[number.depth - 1] : undefined;
    let level = read;
    if ((/^heading ?\d$/.test(style) || bold.has(line)) && read !== ANNEX && isTitle(text)) level = HEADING;
    else if (parent === PARAGRAPH) level = SUBPARAGRAPH;
    else if (parent === SUBPARAGRAPH) level = SUB_SUBPARAGRAPH;
    if (isItem) [open.length, open[number.depth]] = [number.depth, level];
    else if (label !== null) open.length = 0;
    return level === read ? [] : [{ line, level }];
  });
}

/** Returns the lines that only their type shows to be headings. */
function boldHeadings(paragraphs: readonly ReadParagraph[], byLine: ReadonlyMap<number, FileParagraph>): Set<number> {
  const prominent = paragraphs.slice(0, -1).filter(({ line }) => byLine.get(line)?.isProminent);
  const hasNoNumber = ({ line, text }: ReadParagraph): boolean =>
    byLine.get(line)?.text === text && !byLine.get(line)!.number;
  // In a text that is all bold, such a line is no heading. Beside numbered headings, it is one of a lower level.
  if (prominent.length > paragraphs.length / 2 || paragraphs.some((one) => one.level === HEADING && !hasNoNumber(one)))
    return new Set();
  const headings = prominent.filter(
    (one) => hasNoNumber(one) && !opensParagraph(one.text) && !NAME_OF_BODY.test(one.text),
  );
  return new Set(headings.map(({ line }) => line));
}
