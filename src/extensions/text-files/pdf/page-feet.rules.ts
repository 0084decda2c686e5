import {
  endingOf,
  opensParagraph,
  startsInLowerCase,
  startsWithMonth,
} from "../../../domain/recommendation/reading/phrases.rules.js";
import { isBelowRule } from "./footnotes.rules.js";
import { labelOf } from "./line-label.rules.js";
import type { Line, Page } from "./page-lines.rules.js";
import { isRow } from "./paragraph-breaks.rules.js";

const MAX_LINES = 8;
/** The share of a page above its foot. */
const UPPER_PART = 0.7;
const PLAIN_MARK = /^[[(]?(\p{Nd}{1,2}|[*†‡]+)[\])/]?\s?(?=[\p{Lu}ء-ي])/u;

/** Lines at the end of a page that have the type of the body, but may be a footnote or a page foot. */
export interface PageFoot {
  readonly lines: readonly Line[];
  /** Whether a sentence breaks off above them and goes on on the next page, so that they cannot belong to it. */
  readonly interrupts: boolean;
}

/** `body`: the lines of each page, without those that their type or their repeats show to be heads and footnotes. */
export function pageFeetOf(pages: readonly Page[], body: readonly (readonly Line[])[]): PageFoot[] {
  return body.flatMap((lines, index): PageFoot[] => {
    const page = pages[index]!;
    const next = body[index + 1]?.[0]?.text;
    const goesOn = next !== undefined && labelOf(next) === null && !opensParagraph(next) && !/^\p{Lu}/u.test(next);
    let doubtful: PageFoot | undefined;
    for (let start = lines.length - 1; start >= Math.max(1, lines.length - MAX_LINES); start -= 1) {
      const [above, { text, y, size, isBold }] = [lines[start - 1]!, lines[start]!];
      const isMarked = hasMarkAbove(lines, start);
      if (y < UPPER_PART * page.height || (!isMarked && (isBold || beginsParagraph(text)))) break;
      const isApart = isMarked || y - above.y > 3.5 * size || (!isRow(above) && isBelowRule({ ...page, lines }, start));
      const isOpen = endingOf(above.text) === null && !above.isBold && above.text.length > 30;
      const foot = lines.slice(start);
      const isWhole = !startsInLowerCase(text) && (isApart || endingOf(foot.at(-1)!.text) === ".");
      if (isOpen && goesOn && isWhole && (isApart || y - above.y > 1.7 * size))
        return [{ lines: foot, interrupts: true }];
      if (isApart && !isRow(lines[start]!) && lines[start]!.left < page.width / 2)
        doubtful = { lines: foot, interrupts: false };
    }
    return doubtful ? [doubtful] : [];
  });
}

const beginsParagraph = (text: string): boolean => labelOf(text) !== null || opensParagraph(text);

/** Whether a line begins with a mark that follows a word further up, as in "plan,1" and "plan (1)". */
function hasMarkAbove(lines: readonly Line[], index: number): boolean {
  const [typed, mark] = PLAIN_MARK.exec(lines[index]!.text) ?? [];
  const rest = lines[index]!.text.slice(typed?.length);
  if (!typed || opensParagraph(rest) || startsWithMonth(rest)) return false;
  const marksIn = ({ text }: Line): string[] =>
    text.match(/(?<=[\p{Ll}ء-ي][,;.”»)،؛]{0,2}(?: ?[[(]|\ufff9)?)(?:\p{Nd}+|[*†‡]+)/gu) ?? [];
  return lines.slice(0, index).some((line) => marksIn(line).includes(mark!));
}
