import { cleanText, visibleText, withoutInvisible } from "../../../platform/kernel/text.js";
import { endingOf, opensParagraph, withoutDirection } from "./phrases.rules.js";
import { type TypedNumber, typedNumbersOf } from "./typed-number.rules.js";

/** A line with something to see. */
export interface Line {
  readonly text: string;
  /** Its place in the typed text, starting at 1. */
  readonly number: number;
  readonly after: Gap;
  readonly startsPage: boolean;
  readonly numbers: readonly TypedNumber[];
  /** Whether it belongs to a stored paragraph that came back unchanged. */
  readonly isStored: boolean;
}

/** What comes before a line. "break" is a line break within a paragraph, and "syllable" an optional hyphen. */
export type Gap = "blank" | "line" | "break" | "syllable";

const PAGE_NUMBER =
  /^(?:[-–] ?)?(?:(?:page|página|pág\.|الصفحة|صفحة) )?\p{Nd}{1,3}(?: ?(?:\/|of|sur|de|من) ?\p{Nd}{1,3})?(?: ?[-–])?$/iu;
const MIN_WIDTH = 25;
const MAX_WIDTH = 160;

/** Returns the lines of a text, cleaned. `stored`: the visible texts of the paragraphs that it replaces. */
export function linesOf(text: string, stored: ReadonlySet<string>): Line[] {
  const lines: Line[] = [];
  let after: Gap = "blank";
  let startsPage = false;
  let number = 0;
  for (const typed of text.split(/\r\n?|\n/)) {
    number += 1;
    const count = lines.length;
    for (const part of cleanText(typed).split(/([\n\f\u2028\u2029])/u)) {
      if (/^[\n\f\u2028\u2029]$/u.test(part)) number += 1;
      if (part === "\f") startsPage = true;
      else if (part === "\u2029") after = "blank";
      else if (part === "\u2028" && after === "line") after = "break";
      else if (withoutInvisible(part).trim() !== "") {
        const line = part.trim();
        lines.push({
          text: line,
          number,
          after,
          startsPage,
          numbers: typedNumbersOf(line),
          isStored: false,
        });
        [after, startsPage] = ["line", false];
      }
    }
    if (lines.length === count) after = "blank";
    else if (typed.endsWith("\u00ad")) after = "syllable";
  }
  return stored.size === 0 ? lines : groupsOf(lines).flatMap((group) => markStored(group, stored));
}

/** Returns the lines between blank lines. */
export function groupsOf(lines: readonly Line[]): Line[][] {
  const groups: Line[][] = [];
  for (const line of lines) {
    if (line.after === "blank") groups.push([]);
    groups.at(-1)!.push(line);
  }
  return groups;
}

function markStored(group: Line[], stored: ReadonlySet<string>): Line[] {
  if (!stored.has(visibleText(group.map(({ text }) => text).join("\n")))) return group;
  return group.map((line) => ({ ...line, isStored: true }));
}

/** Whether a line is an item with a bullet or a row of a table. */
export function isRow({ text, numbers }: Line): boolean {
  return hasBullet(text) || (numbers[0]?.rest ?? text).includes("\t");
}

export function hasBullet(text: string): boolean {
  return /^(?:[•◦▪▫■□●○‣⁃·➢►✓]|[-–—*]\s|o\t)/u.test(withoutDirection(text.slice(0, 5)));
}

/** Returns the usual length of the lines that end within a sentence; null if the text is not wrapped. */
export function widthOf(lines: readonly Line[]): number | null {
  const lengths = lines.flatMap((line, index) => {
    const [{ length }, next] = [line.text, lines[index + 1]];
    if (next?.after !== "line" || next.isStored || next.numbers.length > 0 || isRow(next)) return [];
    if (length < MIN_WIDTH || length > MAX_WIDTH || next.text.length > 1.5 * length) return [];
    if (endingOf(line.text) !== null || (isRow(line) && !hasBullet(line.text))) return [];
    return /^\p{Lu}/u.test(next.text) || opensParagraph(next.text) ? [] : [length];
  });
  return lengths.sort((one, other) => one - other)[Math.floor(lengths.length / 2)] ?? null;
}

/**
 * Returns the page numbers of a text from a PDF, and its running heads: the short lines that stand again and again beside a
 * page number or a page break.
 */
export function pageMarksOf(lines: readonly Line[], isWrapped: boolean): Set<Line> {
  const marks = new Set<Line>();
  if (!isWrapped && !lines.some(({ startsPage }) => startsPage)) return marks;
  const counts = new Map<string, number>();
  for (const { text } of lines) counts.set(text, (counts.get(text) ?? 0) + 1);
  const isHead = (line: Line | undefined): line is Line => {
    if (!line || marks.has(line) || line.isStored || line.text.length > 80 || line.numbers.length > 0) return false;
    const isSymbol = /^[A-Z]{1,10}(?:\/[\w.-]{1,12}){2,6}$/.test(line.text);
    return (
      isSymbol ||
      (counts.get(line.text)! > 1 &&
        endingOf(line.text) === null &&
        line.text.length < MIN_WIDTH * 2 &&
        !/^\p{Ll}/u.test(line.text))
    );
  };
  for (const [index, line] of lines.entries()) {
    const isNumber = !line.isStored && PAGE_NUMBER.test(withoutDirection(line.text));
    if (!isNumber && !line.startsPage) continue;
    if (isNumber || isHead(line)) marks.add(line);
    for (let at = index - 1; isHead(lines[at]); at -= 1) marks.add(lines[at]!);
    if (marks.has(line)) for (let at = index + 1; isHead(lines[at]); at += 1) marks.add(lines[at]!);
  }
  return marks;
}
