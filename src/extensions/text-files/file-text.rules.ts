import type { Locale } from "../../platform/graphql/locale.js";
import { normalizeText } from "../../platform/kernel/text.js";
import { ParagraphLevel } from "../../domain/recommendation/paragraphs/paragraph.enums.js";
import { MAX_PARAGRAPHS, MAX_TEXT_LENGTH } from "../../domain/recommendation/paragraphs.rules.js";
import { hasBullet } from "../../domain/recommendation/reading/lines.rules.js";
import { isTitle, opensParagraph } from "../../domain/recommendation/reading/phrases.rules.js";
import {
  type Correction,
  type Note,
  type ReadParagraph,
  readText,
} from "../../domain/recommendation/reading/read-text.rules.js";
import { ownNumberOf, startNumberOf } from "../../domain/recommendation/reading/start-number.rules.js";
import type { FileContent, FileNote, FileParagraph, SetApart } from "./file-content.js";
import { fileNote } from "./file-notes.rules.js";
import { findBody, type Range } from "./find-body.rules.js";
import { NAME_OF_BODY, oneLine } from "./title-block.rules.js";
import { withLabel } from "./visible-text.rules.js";

const { PARAGRAPH, SUBPARAGRAPH, SUB_SUBPARAGRAPH, UNNUMBERED, HEADING, ANNEX } = ParagraphLevel;
const MAX_START_LENGTH = 80;

/** The answer of `POST /text-files`. */
export interface FileText extends Range {
  readonly title: string | null;
  readonly paragraphs: readonly ReadParagraph[];
  readonly setApart: readonly SetApart[];
  readonly notes: readonly (Note | (FileNote & { readonly line: null }))[];
  /** With `corrections`, what somebody would paste to get `paragraphs`. */
  readonly text: string;
  readonly corrections: readonly Correction[];
  /** How each paragraph of the file begins. `first` and `last` count them. */
  readonly outline: readonly string[];
}

/** Reads the body of a file like a pasted text, and corrects the levels that the file knows better. */
export function fileText(content: FileContent, locale: `${Locale}`, chosen: Partial<Range> = {}): FileText {
  const all = content.paragraphs.map((one) => ({ ...one, text: normalizeText(one.text) }));
  const body = findBody(all, chosen);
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
  const fileNotes = [...body.notes, ...content.notes];
  const isNumberedAnew = ({ line, level, label, text }: ReadParagraph): boolean =>
    level === PARAGRAPH && label !== null && hasNoNumber(byLine.get(line), text);
  if (paragraphs.filter(isNumberedAnew).length > 1) fileNotes.push(fileNote("NUMBERS_ADDED"));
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
    first: body.first,
    last: body.last,
    outline: all.map((one) => startOf(oneLine({ text: withLabel(one) }))),
  };
}

const startOf = (text: string): string =>
  text.length > MAX_START_LENGTH ? `${text.slice(0, MAX_START_LENGTH).replace(/\p{Cs}$/u, "")}…` : text;

/** `text`: the words that were read from the paragraph. */
const hasNoNumber = (paragraph: FileParagraph | undefined, text: string): boolean =>
  paragraph !== undefined && !paragraph.number && text.startsWith(paragraph.text.split("\n", 1)[0]!.trim());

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
  const hasOwnNumerals = paragraphs.some(
    ({ line, level, text }) =>
      (level === HEADING || hasHeadingStyle(byLine.get(line))) &&
      level !== ANNEX &&
      !hasNoNumber(byLine.get(line), text),
  );
  return paragraphs.flatMap(({ line, level: read, text, label }, index) => {
    const { number } = byLine.get(line) ?? {};
    const isItem = number !== undefined && !hasBullet(number.label);
    const parent = isItem ? open[number.depth - 1] : undefined;
    let level = read;
    if ((hasHeadingStyle(byLine.get(line)) || bold.has(line)) && read !== ANNEX && isTitle(text))
      level = headingLevel(byLine.get(line)!, paragraphs[index]!, paragraphs[index - 1], hasOwnNumerals);
    else if (parent === PARAGRAPH) level = SUBPARAGRAPH;
    else if (parent === SUBPARAGRAPH) level = SUB_SUBPARAGRAPH;
    if (isItem) [open.length, open[number.depth]] = [number.depth, level];
    else if (label !== null) open.length = 0;
    return level === read ? [] : [{ line, level }];
  });
}

const hasHeadingStyle = (paragraph: FileParagraph | undefined): boolean => /^heading ?\d$/.test(paragraph?.style ?? "");

/** Headings have one level. One below it, or with a number such as "Article 4", stays as the file has it. */
function headingLevel(
  source: FileParagraph,
  { level, text }: ReadParagraph,
  before: ReadParagraph | undefined,
  hasOwnNumerals: boolean,
): ParagraphLevel {
  if (level === HEADING) return HEADING;
  const number = startNumberOf(withLabel(source));
  if (number?.style.startsWith("1.1")) return UNNUMBERED;
  if (!hasNoNumber(source, text)) return number?.style === "1." || !hasOwnNumerals ? HEADING : UNNUMBERED;
  const isTitleOfArticle = before !== undefined && ownNumberOf(before.text, true)?.rest === "";
  return hasOwnNumerals || isTitleOfArticle || number || ownNumberOf(text, true) ? UNNUMBERED : HEADING;
}

/** Returns the lines that only their type shows to be headings. */
function boldHeadings(paragraphs: readonly ReadParagraph[], byLine: ReadonlyMap<number, FileParagraph>): Set<number> {
  const prominent = paragraphs.slice(0, -1).filter(({ line }) => byLine.get(line)?.isProminent);
  const isPlain = ({ line, text }: ReadParagraph): boolean => hasNoNumber(byLine.get(line), text);
  // In a text that is all bold, such a line is no heading. Beside numbered headings, it is one of a lower level.
  if (prominent.length > paragraphs.length / 2 || paragraphs.some((one) => one.level === HEADING && !isPlain(one)))
    return new Set();
  const headings = prominent.filter((one) => isPlain(one) && !opensParagraph(one.text) && !NAME_OF_BODY.test(one.text));
  return new Set(headings.map(({ line }) => line));
}
