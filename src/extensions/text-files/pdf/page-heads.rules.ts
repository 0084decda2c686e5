import {
  announcesReference,
  endingOf,
  opensParagraph,
  startsInLowerCase,
} from "../../../domain/recommendation/reading/phrases.rules.js";
import { plainSpaces } from "../../../domain/recommendation/reading/spaces.rules.js";
import { startsFootnote } from "./footnotes.rules.js";
import { labelOf } from "./line-label.rules.js";
import type { Line, Page } from "./page-lines.rules.js";

const MAX_LINES = 6;
/** In points from the upper or lower edge: where heads can stand, and where little else does. */
const [MARGIN, OUTER_MARGIN] = [125, 58];
const PAGE_NUMBER =
  /^[-–\s]*(?:(?:page|p\.|página|(?:ال)?صفحة) )?\p{Nd}{1,3}(?: ?(?:\/|of|sur|de|من) ?\p{Nd}{1,3})?[-–\s]*$/iu;

/** Returns the lines at the head and the foot of the pages. `size`: that of the body's type. */
export function pageHeadsOf(pages: readonly Page[], size: number): Set<Line> {
  const edges = pages.flatMap((page) => [
    { page, lines: page.lines.slice(0, MAX_LINES + 1), edge: 0 },
    { page, lines: page.lines.slice(-MAX_LINES - 1).reverse(), edge: page.height },
  ]);
  const counts = countRepeats(
    [...new Set(edges.flatMap(({ lines, edge }) => lines.filter(({ y }) => Math.abs(y - edge) <= MARGIN)))],
    pages.flatMap(({ lines, height }) => lines.filter(({ y }) => y > MARGIN && y < height - MARGIN)),
  );
  const repeats = (line: Line): number => counts.get(line)!;
  return new Set(
    edges.flatMap(({ page, lines, edge }) => {
      /** `gap`: from the innermost line of the head to the next one. */
      const isHead = (line: Line, gap: number): boolean => {
        const distance = Math.abs(line.y - edge);
        if (distance > MARGIN || (edge > 0 && startsFootnote(line, page))) return false;
        if (line.isArtifact || (PAGE_NUMBER.test(plainSpaces(line.text)) && (distance < 80 || gap >= 1.3 * line.size)))
          return true;
        if (gap < 1.3 * line.size) return repeats(line) > Math.max(1, pages.length / 2) && !isLikeBody(line);
        const isSmall = line.size < 0.93 * size;
        if (isLikeBody(line) && !isSmall) return isNotice(line) && repeats(line) >= Math.max(2, pages.length - 1);
        if (repeats(line) > Math.max(1, pages.length / 20)) return true;
        if (edge > 0) return gap > 1.8 * size && distance < (gap > 3 * size ? 80 : OUTER_MARGIN);
        return gap > 1.8 * size && line.size <= size && distance < (isSmall ? 75 : OUTER_MARGIN);
      };
      for (let count = Math.min(MAX_LINES, lines.length); count > 0; count -= 1) {
        const gap = Math.abs((lines[count]?.y ?? Infinity) - lines[count - 1]!.y);
        if (lines.slice(0, count).every((line) => isHead(line, gap))) return lines.slice(0, count);
      }
      return [];
    }),
  );
}

/**
 * Counts how often each line in the margins stands at its height. Only the number of the page may differ: headings such
 * as "Article 2" and the rows of a table are no repeats.
 */
function countRepeats(outer: readonly Line[], inner: readonly Line[]): Map<Line, number> {
  const innerShapes = new Set(inner.filter(({ text }) => /\p{Nd}/u.test(text)).map(shapeOf));
  const counts = new Map<Line, number>();
  for (const [shape, lines] of Map.groupBy(outer, shapeOf)) {
    const mayCountPages = !innerShapes.has(shape) && !(/^# \S+$/.test(shape) && announcesReference(shape));
    const alike = lines.map((line) => ({ line, numbers: numbersIn(line) }));
    for (const { line, numbers } of alike) {
      const repeats = alike.filter((other) => {
        if (Math.abs(other.line.y - line.y) >= 3) return false;
        const step = mayCountPages ? other.line.page - line.page : 0;
        return [...numbers].every((one) => other.numbers.has(one) || other.numbers.has(one + step));
      });
      counts.set(line, repeats.length);
    }
  }
  return counts;
}

/** The last four bits of a Western or Arabic digit are its value. */
function numbersIn({ text }: Line): Set<number> {
  const western = text.replace(/\p{Nd}/gu, (digit) => String(digit.charCodeAt(0) % 16));
  return new Set(western.match(/\d+/g)?.map(Number));
}

/** The same for the heads of left and right pages, which have their parts in opposite order. */
function shapeOf({ text }: Line): string {
  return text
    .replace(/\p{Nd}+/gu, "#")
    .split(/\s/)
    .sort()
    .join(" ");
}

function isLikeBody(line: Line): boolean {
  return endingOf(line.text) !== null || beginsLikeBody(line);
}

/** A whole sentence, such as "For official use only." */
function isNotice(line: Line): boolean {
  return endingOf(line.text) === "." && /^\p{Lu}/u.test(line.text) && !beginsLikeBody(line);
}

function beginsLikeBody({ text }: Line): boolean {
  return labelOf(text) !== null || opensParagraph(text) || (startsInLowerCase(text) && /^\p{L}+,? /u.test(text));
}
