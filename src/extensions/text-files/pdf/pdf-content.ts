import type { FileContent, FileNote, FileParagraph, SetApart } from "../file-content.js";
import { fileNote } from "../file-notes.rules.js";
import { FileRefused } from "../file-refused.js";
import { closeGaps, RAISED } from "../visible-text.rules.js";
import { hasMirroredBrackets, isGarbledArabic, mirrorBrackets } from "./arabic.rules.js";
import { isTextInColumns, linesInColumns } from "./columns.rules.js";
import { withoutMarks } from "./footnote-marks.rules.js";
import { splitFootnotes } from "./footnotes.rules.js";
import { LineJoiner } from "./line-joiner.js";
import { labelOf, withoutFormerLabel } from "./line-label.rules.js";
import { splitLineNumbers } from "./line-numbers.rules.js";
import { withPlainLetters } from "./marks.rules.js";
import { pageFeetOf } from "./page-feet.rules.js";
import { pageHeadsOf } from "./page-heads.rules.js";
import type { Cell, Line, Page } from "./page-lines.rules.js";
import { groupLines, isRow } from "./paragraph-breaks.rules.js";
import { withEmptyCells } from "./table-rows.rules.js";
import { usualSize } from "./usual.rules.js";

/** Finds the paragraphs on the pages of a PDF, and what stands beside them. Throws `FileRefused`. */
export function pdfContent(drawn: readonly Page[]): Pick<FileContent, "paragraphs" | "setApart" | "notes"> {
  const { pages: plain, numbers } = splitLineNumbers(withPlainLetters(drawn));
  const pages = withTrueBrackets(plain.map((page) => ({ ...page, lines: withEmptyCells(page.lines) })));
  const lines = pages.flatMap((page) => page.lines);
  const size = bodySize(lines);
  const heads = pageHeadsOf(pages, size);
  const inner = pages.map((page) => ({ ...page, lines: page.lines.filter((line) => !heads.has(line)) }));
  const { body: upper, footnotes: small } = splitFootnotes(inner, size);
  const columns = upper
    .map((own, index) => linesInColumns(own, pages[index]!.width, index === pages.length - 1))
    .filter((own) => own.length > 0);
  requireTrusted(upper.flat(), new Set(columns.flat()));
  const feet = pageFeetOf(pages, without(upper, columns), new Set(small.map(({ mark }) => mark)));
  const footnotes = [...feet.filter(({ isApart }) => isApart), ...small];
  const body = without(upper, [...columns, ...footnotes.map((one) => one.lines)]);
  const unmarked = withoutMarks(body.flat(), footnotes);
  const joiner = new LineJoiner(lines.map(({ text }) => text));
  let before: Line | undefined;
  const cleaned = (line: Line): Line =>
    (before = { ...line, text: withoutFormerLabel(unmarked.texts.get(line)!, before) });
  const groups = groupLines(body.map((own) => own.map(cleaned)));
  const paragraphs = groups.map((group) => paragraphOf(group, joiner, size)).filter(({ text }) => text !== "");
  const struck = lines.flatMap((line) => line.struck);
  const empty = pages.flatMap(({ number }, index) => (inner[index]!.lines.length === 0 ? [String(number)] : []));
  const notes: FileNote[] = [];
  if (struck.length > 0) notes.push(fileNote("STRUCK_WORDS", struck));
  if (empty.length > 0) notes.push(fileNote("PAGES_WITHOUT_TEXT", empty));
  if (joiner.doubtful.length > 0) notes.push(fileNote("CHECK_HYPHENS", joiner.doubtful));
  const textOf = (own: readonly Cell[]): string =>
    closeGaps(joiner.join(own.map(({ text }) => text.replace(RAISED, " $1 "))))
      .replace(/\s+/g, " ")
      .trim();
  if (columns.length > 0)
    notes.push(
      fileNote(
        "COLUMNS",
        columns.map(([first]) => String(first!.page)),
      ),
    );
  const toCheck = new Set([...unmarked.doubtful.map(closeGaps), ...feet.map((foot) => textOf(foot.lines))]);
  if (toCheck.size > 0) notes.push(fileNote("CHECK_FOOTNOTES", [...toCheck]));
  const rowOf = (line: Line): string => line.cells.map((cell) => textOf([cell])).join("\t");
  const setApart = [
    ...columns.map((own): SetApart => ({ kind: "COLUMNS", text: own.map(rowOf).join("\n") })),
    ...footnotes.map((one): SetApart => ({
      kind: "FOOTNOTE",
      text: textOf(one.lines).replace(/^\p{Nd}+(?=\p{L})/u, "$& "),
    })),
    ...lines.filter((line) => heads.has(line)).map((line): SetApart => ({ kind: "PAGE_HEAD", text: textOf([line]) })),
    ...numbers.map((text): SetApart => ({ kind: "PAGE_HEAD", text })),
    ...struck.map((text): SetApart => ({ kind: "STRUCK", text })),
  ];
  return { paragraphs, setApart, notes };
}

/** Footnotes or tables can have more letters than the body, but their type is smaller. */
function bodySize(lines: readonly Line[]): number {
  const size = usualSize(lines);
  const larger = lines.filter((line) => line.size > size + 0.5 && !line.isBold && line.text.length > 40);
  return larger.length > 0.15 * lines.length ? usualSize(larger) : size;
}

function withTrueBrackets(pages: readonly Page[]): readonly Page[] {
  const arabic = pages.flatMap((page) => (page.isRightToLeft ? page.lines.map(({ text }) => text) : []));
  if (!hasMirroredBrackets(arabic.join("\n"))) return pages;
  const mirror = (line: Line): Line => ({ ...line, text: mirrorBrackets(line.text) });
  return pages.map((page) => (page.isRightToLeft ? { ...page, lines: page.lines.map(mirror) } : page));
}

function without(pages: readonly (readonly Line[])[], parts: readonly (readonly Line[])[]): Line[][] {
  const taken = new Set(parts.flat());
  return pages.map((lines) => lines.filter((line) => !taken.has(line)));
}

function requireTrusted(body: readonly Line[], inColumns: ReadonlySet<Line>): void {
  const text = body.map((line) => line.text).join("\n");
  if (text === "") throw new FileRefused("TEXT_FILE_IS_SCAN");
  if (isGarbledArabic(text)) throw new FileRefused("TEXT_FILE_WORD_ORDER");
  if ((text.match(/[\ufffd\p{Co}]/gu)?.length ?? 0) > 0.02 * text.length)
    throw new FileRefused("TEXT_FILE_UNKNOWN_LETTERS");
  if (isTextInColumns(body, inColumns))
    throw new FileRefused("TEXT_FILE_HAS_COLUMNS", `They begin on page ${[...inColumns][0]!.page}.`);
}

function paragraphOf(lines: readonly Line[], joiner: LineJoiner, size: number): FileParagraph {
  const joined = joiner.join(lines.map((line) => (isRow(line) ? line.text : line.text.replace("\t", " "))));
  const text = closeGaps(joined).trim();
  // The automatic number of a struck paragraph is often not struck.
  const isStruck = lines[0]!.struck.length > 0 && labelOf(text) === text;
  return {
    text: isStruck ? "" : text,
    style: `size ${lines[0]!.size}`,
    isProminent: lines.every((line) => line.isBold || line.size > 1.1 * size),
  };
}
