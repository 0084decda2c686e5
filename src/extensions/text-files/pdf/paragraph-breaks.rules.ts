import {
  announcesDecisions,
  announcesReasons,
  announcesReference,
  endingOf,
  opensParagraph,
  startsInLowerCase,
} from "../../../domain/recommendation/reading/phrases.rules.js";
import { GAP } from "../visible-text.rules.js";
import { labelOf } from "./line-label.rules.js";
import type { Line } from "./page-lines.rules.js";
import { quantile, usual } from "./usual.rules.js";

/** As at the start of a preambular paragraph: "Encouraging the", "Haciendo referencia". */
const PARTICIPLE = /^(?:Se |S’|\p{Lu})\p{Ll}{4,}(?:ing|ant|ndo) \p{Ll}/u;

interface Layout {
  /** Where the longest lines end, by the number of the page. */
  readonly edges: ReadonlyMap<number, number>;
  readonly isJustified: boolean;
  /** The distance between the lines of a paragraph, as a multiple of their size. */
  readonly leading: number;
  /** Whether there is more room between paragraphs than between lines. */
  readonly isSpaced: boolean;
}

/** Groups the lines of the body into paragraphs. */
export function groupLines(pages: readonly (readonly Line[])[]): Line[][] {
  const layout = layoutOf(pages);
  const paragraphs: Line[][] = [];
  for (const line of pages.flat()) {
    if (paragraphs.length === 0 || begins(line, paragraphs.at(-1)!, layout)) paragraphs.push([]);
    paragraphs.at(-1)!.push(line);
  }
  return paragraphs;
}

/** Whether a line is a row of a table: it has a wide gap, and not only after its number. */
export function isRow({ cells }: Line): boolean {
  if (cells.length !== 2) return cells.length > 2;
  const first = cells[0]!.text.replace(/(?<=\p{L})(?:[*†‡]+|\ufff9[^\ufffb]*\ufffb)$/u, "");
  return !/^\S{0,9}(?: bis| ter| )?[^\p{L}\s]$|^\S$/u.test(first);
}

export function layoutOf(pages: readonly (readonly Line[])[]): Layout {
  const pairs = pages.flatMap((lines) => lines.slice(1).map((line, index) => ({ before: lines[index]!, line })));
  const stepOf = ({ before, line }: (typeof pairs)[number]): number => (line.y - before.y) / line.size;
  const even = pairs.filter(({ before, line }) => before.size === line.size && !isRow(before) && !isRow(line));
  const wrapped = even.filter(({ before, line }) => {
    const isOpen = endingOf(before.text) === null && before.text.length > 30 && !before.isBold;
    return isOpen && !/^[\p{Lu}\p{No}\ufff9*†‡]/u.test(line.text) && labelOf(line.text) === null;
  });
  const leading = quantile(wrapped.map(stepOf), 0.5) ?? Math.min(1.5, quantile(even.map(stepOf), 0) ?? 1.2);
  const ends = even.filter(
    ({ before, line }) => endingOf(before.text) && (labelOf(line.text) ?? opensParagraph(line.text)),
  );
  const rights = wrapped.map(({ before }) => before.right);
  const common = usual(rights, Math.round) ?? 0;
  const edge =
    quantile(rights, 0.9) ??
    quantile(
      pages.flat().map(({ right }) => right),
      0.999,
    ) ??
    0;
  // Left and right pages can have other margins.
  const edges = new Map(pages.flatMap((lines) => (lines[0] ? [[lines[0].page, edge]] : [])));
  for (const [page, own] of Map.groupBy(wrapped, ({ line }) => line.page))
    if (own.length >= 8)
      edges.set(
        page,
        quantile(
          own.map(({ before }) => before.right),
          0.8,
        )!,
      );
  return {
    edges,
    isJustified: rights.filter((right) => Math.abs(right - common) < 2).length > Math.max(3, 0.7 * rights.length),
    leading,
    isSpaced: ends.filter((pair) => stepOf(pair) > leading + 0.25).length > 0.6 * ends.length,
  };
}

function begins(line: Line, paragraph: readonly Line[], { edges, isJustified, leading, isSpaced }: Layout): boolean {
  const before = paragraph.at(-1)!;
  const [last, text] = [before.text.replaceAll(GAP, ""), line.text.replaceAll(GAP, "").trimStart()];
  if (Math.abs(line.size - before.size) > 1 || isRow(line) || isRow(before)) return true;
  const [ending, label, { size }] = [endingOf(last), labelOf(text), line];
  const isNewPage = line.page !== before.page;
  const room = edges.get(before.page)! - before.right;
  const isShort = room > (isJustified ? 0 : line.firstWordWidth) + 0.5 * size;
  const goesOn = label === null && startsInLowerCase(text);
  const extra = isNewPage ? 0 : (line.y - before.y) / size - leading;
  // A high mark or a letter of another font can make a line higher.
  const isPushedDown = line.hasHighMark && extra < 0.8 && label === null && (ending === null || goesOn);
  if (extra > 0.25 && !isPushedDown)
    return isShort || ending !== null || extra > 1 || label !== null || /^\p{Lu}/u.test(text);
  if (paragraph.length === 1 && (labelOf(last) === last || /^(?:[IVXL]+|[A-Z])$/.test(last))) return true;
  const isLeadLine = (one: Line): boolean => isLead(one, edges.get(one.page)!);
  if ((ending !== null && isLeadLine(line)) || (paragraph.length === 1 && isLeadLine(before))) return true;
  const isSetOff = (line.secondWord?.left ?? 0) - line.left - line.firstWordWidth > 1.5 * size;
  // A number without a sign stands before a tab, and the mark of a note is raised.
  if ((/^\p{Nd}{1,3}\s/u.test(text) && isSetOff) || (ending === "." && /^[ᵃ-ᵛᶜᶠᶻʰ-ʸˡ-ˣⁱⁿ] /u.test(text))) return true;
  if (goesOn && (ending === null || ending === "," || !isShort)) return false;
  const isIndented = line.left > before.left + size && (paragraph.length > 1 || labelOf(last) === null);
  const isClose = isSpaced && !isNewPage;
  if (label !== null) {
    if (line.cells.length > 1 || /^[•◦▪]/.test(label) || (isShort && !before.isBold)) return true;
    if (announcesReference(last)) return false;
    const rest = text.slice(label.length).trimStart();
    const isMoved = isIndented || (paragraph.length > 1 && line.left < before.left - size);
    if (isMoved || (ending !== null && (opensParagraph(rest) || (!isClose && !isFlush(line, paragraph))))) return true;
  }
  // The lines of a title end where its author likes.
  if (line.isBold && before.isBold && (ending === null || isClose))
    return isNewPage || (label !== null && isShort) || (!isClose && endingOf(text) === ",");
  if (isShort)
    return (
      ending !== null ||
      line.isBold !== before.isBold ||
      (!isClose && !/^\p{Nd}/u.test(text)) ||
      room > line.firstWordWidth + 6 * size
    );
  if (isClose) return false;
  if (line.isBold !== before.isBold && (ending !== null || before.isBold)) return true;
  const opens = opensParagraph(text) || (ending === "," && PARTICIPLE.test(text));
  return ending !== null && (isIndented || (opens && !isFlush(line, paragraph)));
}

/** Whether a short line in lower case only announces what follows, as "considering" does. `edge`: where full lines end. */
function isLead({ text, left, right }: Line, edge: number): boolean {
  if (!startsInLowerCase(text) || endingOf(text) !== null || right - left > 0.6 * (edge - left)) return false;
  return announcesReasons(text) || announcesDecisions(text);
}

/** Whether a line begins where a paragraph goes on, if its first line begins elsewhere. */
function isFlush({ left, size }: Line, [first, second]: readonly Line[]): boolean {
  return (
    second !== undefined &&
    Math.abs(first!.left - second.left) > size &&
    Math.abs(left - second.left) < 2 &&
    left < first!.left
  );
}
