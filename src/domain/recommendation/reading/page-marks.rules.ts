import { footnotesOf } from "./footnotes.rules.js";
import type { Line } from "./lines.rules.js";
import { endingOf, opensParagraph, startsInLowerCase } from "./phrases.rules.js";
import { plainSpaces } from "./spaces.rules.js";

const PAGE = String.raw`(?:[-–] ?)?(?:(?:page|página|pág\.|الصفحة|صفحة) )?\p{Nd}{1,3}(?: ?(?:\/|of|sur|de|من) ?\p{Nd}{1,3})?(?: ?[-–])?`;
/** The number of a print job, or its bar code. */
const JOB = String.raw`(?:\d\d-\d{5}(?: ?\([A-Z]\))?(?:\s+\d{6}){0,2}|\*\d{7}\*)`;
const SYMBOL = String.raw`(?:[A-Z]{1,10}(?:\/[\w.-]{1,12}){2,6}|[A-Z]{2,5}-\d{4}(?:-[A-Z\d]{1,5}){2,4})`;
const PAGE_NUMBER = new RegExp(String.raw`^(?:${PAGE}(?:\s+${JOB})?|${JOB}(?:\s+(?:${PAGE}|${JOB}))?)$`, "iu");
const PAGE_IN_HEAD = /\s(?:Page|Página|الصفحة) \p{Nd}{1,3}(?: ?(?:\/|of|sur|de|من) ?\p{Nd}{1,3})?$/u;
const SYMBOL_AT_EDGE = new RegExp(String.raw`^${SYMBOL}(?=\s|$)|(?<=\s)${SYMBOL}$`, "u");
const MAX_HEAD_LENGTH = 140;
const MAX_SHORT_HEAD_LENGTH = 50;
const MAX_HEAD_LINES = 4;
const MAX_TITLE_BLOCK_LINES = 40;

/** Returns the page numbers, running heads and footnotes of a text from a PDF, each with its lines, in their order. */
export function pageMarksOf(lines: readonly Line[], isWrapped: boolean): Line[][] {
  const typed = new Map(lines.map((line) => [{ ...line, text: plainSpaces(line.text) }, line]));
  return marksAmong([...typed.keys()], isWrapped).map((mark) => mark.map((line) => typed.get(line)!));
}

function marksAmong(lines: readonly Line[], isWrapped: boolean): Line[][] {
  const hasPages = isWrapped || lines.some(({ startsPage }) => startsPage);
  const numbers = new Set(lines.filter(isPageNumber));
  const footnotes = footnotesOf(lines, hasPages, (line) => numbers.has(line));
  if (!hasPages && footnotes.length === 0) return [];
  const inFootnotes = new Set(footnotes.flat());
  const marks = new Set([...numbers, ...inFootnotes]);
  const edges = lines.flatMap((line, index) => (marks.has(line) || line.startsPage ? [index] : []));
  const isHead = headTest(lines, edges, marks);
  for (const edge of edges) {
    if (isHead(edge)) marks.add(lines[edge]!);
    for (let at = edge - 1; isHead(at); at -= 1) marks.add(lines[at]!);
    if (marks.has(lines[edge]!)) for (let at = edge + 1; isHead(at); at += 1) marks.add(lines[at]!);
  }
  const others = [...marks].filter((line) => !inFootnotes.has(line)).map((line) => [line]);
  return [...footnotes, ...others].sort(([one], [other]) => one!.number - other!.number);
}

function isPageNumber({ text, isStored, numbers }: Line): boolean {
  // "1 -" is the number of an Arabic paragraph.
  if (isStored || text.length > MAX_HEAD_LENGTH || numbers.length > 0) return false;
  if (PAGE_NUMBER.test(text)) return true;
  return PAGE_IN_HEAD.test(text) && SYMBOL_AT_EDGE.test(text.replace(PAGE_IN_HEAD, "").trim());
}

/** A line at the edge of a page is a running head if it comes again, repeats the title, or has the symbol of the document. */
function headTest(lines: readonly Line[], edges: readonly number[], marks: ReadonlySet<Line>): (at: number) => boolean {
  const near = new Set(edges.flatMap((edge) => lines.slice(Math.max(edge - 1, 0), edge + MAX_HEAD_LINES)));
  const counts = countsOf(lines.map(({ text }) => text));
  const countsNear = countsOf([...near].map(({ text }) => withoutSymbol(text)));
  const symbols = countsOf(lines.flatMap(({ text }) => SYMBOL_AT_EDGE.exec(text)?.[0] ?? []));
  const firstLines = lines.slice(0, MAX_TITLE_BLOCK_LINES).map(({ text }) => text.slice(0, MAX_HEAD_LENGTH));
  const bodyStart = Math.max(firstLines.findIndex(opensParagraph), 0);
  const titleBlock = firstLines.slice(0, bodyStart).join(" ");
  return (at) => {
    const line = lines[at];
    if (!line || marks.has(line) || line.isStored || line.numbers.length > 0) return false;
    const { text } = line;
    if (text.length > MAX_HEAD_LENGTH) return false;
    const [symbol, words] = [SYMBOL_AT_EDGE.exec(text)?.[0], withoutSymbol(text)];
    if (words === "") return true;
    const isAtTop = line.startsPage || marks.has(lines[at - 1]!);
    const repeatsTitle = at > bodyStart && words.length > 15 && titleBlock.includes(words);
    if (repeatsTitle && (isAtTop || symbol || counts.get(text)! > 1)) return true;
    if (endingOf(text) !== null || opensParagraph(text)) return false;
    if (startsInLowerCase(words)) return isAtTop && (countsNear.get(words) ?? 0) > 2;
    if (symbol && isAtTop && (symbols.get(symbol)! > 1 || line.startsPage || marks.has(lines[at + 1]!))) return true;
    return (text.length < MAX_SHORT_HEAD_LENGTH ? counts.get(text)! : (countsNear.get(words) ?? 0)) > 1;
  };
}

const withoutSymbol = (text: string): string => text.replace(SYMBOL_AT_EDGE, "").trim();

function countsOf(texts: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  return counts;
}
