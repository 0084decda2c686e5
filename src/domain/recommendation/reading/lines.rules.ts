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
  /** Whether it begins with the number of a heading that has no full stop. */
  readonly isSection: boolean;
  /** Whether it is a name or the title of a section that a colon announces. */
  readonly isCited: boolean;
  /** Whether its number stood elsewhere, in a run of numbers. */
  readonly hasMovedNumber: boolean;
}

/** What comes before a line. "break" is a line break within a paragraph, and "syllable" an optional hyphen. */
export type Gap = "blank" | "line" | "break" | "syllable";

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
          isSection: false,
          isCited: false,
          hasMovedNumber: false,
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

/**
 * Keeps the lines of a stored paragraph together when only some of their words have changed. Otherwise an edit would turn
 * the items that it holds into paragraphs.
 */
export function withEditedParagraphs(lines: readonly Line[], earlier: readonly string[]): Line[] {
  const numbersOf = (group: readonly Line[]): string =>
    group.map(({ numbers }, at) => (at > 0 ? numbers[0]?.typed : "")).join();
  const known = new Map<string, Set<string>>();
  for (const group of earlier.filter((text) => text.includes("\n")).map((text) => linesOf(text, new Set()))) {
    const texts = known.get(numbersOf(group)) ?? new Set();
    for (const { text } of group) texts.add(text);
    known.set(numbersOf(group), texts);
  }
  if (known.size === 0) return [...lines];
  return groupsOf(lines).flatMap((group) => {
    const texts = known.get(numbersOf(group));
    if (!group.some(({ text }) => texts?.has(text))) return group;
    return group.map((line, at) => (at === 0 ? line : { ...line, isStored: true }));
  });
}

/** Whether a line is an item with a bullet or a row of a table. */
export function isRow({ text, numbers }: Line): boolean {
  return hasBullet(text) || (numbers[0]?.rest ?? text).includes("\t");
}

export function hasBullet(text: string): boolean {
  return /^(?:[•◦▪▫■□●○‣⁃·➢►✓✗☐☑☒◆❖]|[-–—*]\s|o\t)/u.test(withoutDirection(text.slice(0, 5)));
}

/**
 * Returns how long each line was on its page. Some programs break a line after the raised mark of a footnote: its first part
 * then counts as full, and its second as both together.
 */
export function printedLengths(lines: readonly Line[], width: number): Map<Line, number> {
  const lengths = new Map<Line, number>();
  let carried = 0;
  for (const [index, line] of lines.entries()) {
    const length = carried + line.text.length;
    const hasMark = /(?:\p{Ll}[,”)]{0,2}|[\d)],|\d{4})\d{1,2}$/u.test(line.text.slice(-8));
    const isBroken = hasMark && !opensParagraph(lines[index + 1]?.text ?? "");
    lengths.set(line, isBroken ? width : length);
    carried = isBroken ? length : 0;
  }
  return lengths;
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
