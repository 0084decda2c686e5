import {
  breaksOff,
  endingOf,
  opensParagraph,
  startsInLowerCase,
  startsWithMonth,
} from "../../../domain/recommendation/reading/phrases.rules.js";
import { type Footnote, isBelowRule } from "./footnotes.rules.js";
import { labelOf } from "./line-label.rules.js";
import { citedMarks, firstMarkOf, shownText } from "./marks.rules.js";
import type { Line, Page } from "./page-lines.rules.js";
import { isRow, layoutOf } from "./paragraph-breaks.rules.js";

/** Of a foot without a raised mark, and of one footnote with it. */
const [MAX_LINES, MAX_NOTE_LINES] = [8, 15];
/** The share of a page above its foot, and above its footer. */
const [UPPER_PART, ABOVE_FOOTER] = [0.7, 0.85];
/** A wider step between two lines, as a multiple of their size, is no room between paragraphs. */
const WIDE_STEP = 3.5;
const PLAIN_MARK = /^[[(]?(\p{Nd}{1,2}|[*†‡]+)[\])/]?\s?(?=[\p{Lu}ء-ي])/u;

/** Lines at the end of a page that have the type of the body, but may be a footnote or a page foot. */
export interface PageFoot extends Footnote {
  /** Whether its mark, its place or the sentence that it interrupts shows that it is no part of the text. */
  readonly isApart: boolean;
}

/** The lines of a page, and what else tells its foot from its body. */
interface PageEnd extends Page {
  /** Whether the next page begins within a sentence. */
  readonly goesOn: boolean;
  /** The marks that follow a word, on this page or before, and have no footnote in small type. */
  readonly cited: ReadonlySet<string>;
  /** The step between the lines of a paragraph, as a multiple of their size. */
  readonly leading: number;
}

/**
 * `body`: the lines of each page, without those that their type or their repeats show to be heads and footnotes.
 * `taken`: the marks of those footnotes.
 */
export function pageFeetOf(
  pages: readonly Page[],
  body: readonly (readonly Line[])[],
  taken: ReadonlySet<string>,
): PageFoot[] {
  const { leading } = layoutOf(body);
  const cited = new Set<string>();
  return body.flatMap((lines, index): PageFoot[] => {
    cited.delete("*"); // On a later page, it is rather a bullet.
    for (const { text } of lines) for (const mark of citedMarks(text)) if (!taken.has(mark)) cited.add(mark);
    const next = body[index + 1]?.[0]?.text;
    const goesOn = next !== undefined && !beginsParagraph(next) && !/^\p{Lu}/u.test(next);
    const page = { ...pages[index]!, lines, goesOn, cited, leading };
    const notes = markedNotes(page);
    const above = { ...page, lines: lines.slice(0, lines.length - notes.flatMap((note) => note.lines).length) };
    const foot = plainFoot(above);
    const inFoot = new Set(foot?.lines);
    return [...doubtfulNotes(above).filter((note) => !inFoot.has(note.lines[0]!)), ...(foot ? [foot] : []), ...notes];
  });
}

/** Returns the footnotes with which a page ends, if the first has a raised mark or an asterisk. */
function markedNotes(page: PageEnd): PageFoot[] {
  const { lines } = page;
  let start = lines.length;
  for (let at = lines.length - 1; at >= Math.max(0, start - MAX_NOTE_LINES); at -= 1) {
    if (firstMarkOf(lines[at]!.text)) start = beginsNotes(page, at) ? at : start;
    else if (at === 0 || !(continuesNote(page, at) || (start === lines.length && isFooter(page, at)))) break;
  }
  const notes: PageFoot[] = [];
  for (let at = start; at < lines.length; at += 1) {
    const mark = firstMarkOf(lines[at]!.text)?.mark;
    if (mark || hasRoomAbove(page, at)) notes.push({ mark: mark ?? "", lines: [], isApart: true });
    notes.at(-1)!.lines.push(lines[at]!);
  }
  return notes;
}

/** A raised figure can also number a paragraph or begin a word, as in "¹⁴C", and an asterisk can be a bullet. */
function beginsNotes(page: PageEnd, at: number): boolean {
  const { mark, isBeforeSentence } = firstMarkOf(page.lines[at]!.text)!;
  if (isBullet(page.lines, at)) return false;
  if (at === 0) return page.cited.has(mark) && page.lines[0]!.y > UPPER_PART * page.height;
  if (page.cited.has(mark)) return isBeforeSentence || hasRoomAbove(page, at);
  const { text, isBold } = page.lines[at - 1]!;
  const interrupts = breaksOffAbove(page, at) && (page.goesOn || breaksOff(text));
  const isFarBelow = stepAbove(page, at) > WIDE_STEP && !isBold && endingOf(shownText(text)) !== ":";
  return isBeforeSentence && hasRoomAbove(page, at) && (interrupts || isFarBelow);
}

/** Whether a line begins with an asterisk in a list: after a colon, or like another line, as no two footnotes do. */
function isBullet(lines: readonly Line[], at: number): boolean {
  const hasStar = ({ text }: Line): boolean => /^\*(?!\*)/u.test(text);
  if (!hasStar(lines[at]!)) return false;
  return endingOf(shownText(lines[at - 1]?.text ?? "")) === ":" || lines.filter(hasStar).length > 1;
}

function continuesNote(page: PageEnd, at: number): boolean {
  if (hasRoomAbove(page, at)) return false;
  const { text } = page.lines[at]!;
  const label = labelOf(text);
  if (label === null) return !opensParagraph(text);
  return startsInLowerCase(text.slice(label.length).trimStart()) && endingOf(page.lines[at - 1]!.text) !== ".";
}

function isFooter(page: PageEnd, at: number): boolean {
  const { text, y } = page.lines[at]!;
  if (y < ABOVE_FOOTER * page.height || beginsParagraph(text)) return false;
  return !startsInLowerCase(text) || stepAbove(page, at) > WIDE_STEP;
}

/** Returns the last lines of a page that begin like a footnote, and yet stay in the text. */
function doubtfulNotes({ lines, cited }: PageEnd): PageFoot[] {
  return lines.slice(-MAX_NOTE_LINES).flatMap((line) => {
    const first = firstMarkOf(line.text);
    const isDoubtful = first?.isBeforeSentence && (first.mark !== "*" || cited.has("*"));
    return isDoubtful ? { mark: "", lines: [line], isApart: false } : [];
  });
}

/** Finds a foot by the room or the rule above it, or by a mark that is not raised. */
function plainFoot(page: PageEnd): PageFoot | undefined {
  const { lines } = page;
  let found: PageFoot | undefined;
  let lastMarked = lines.length;
  for (let start = lines.length - 1; start >= Math.max(1, lastMarked - MAX_LINES); start -= 1) {
    const [above, line] = [lines[start - 1]!, lines[start]!];
    const isMarked = hasMarkAbove(lines, start);
    if (isBullet(lines, start) || (!isMarked && (line.isBold || beginsParagraph(line.text)))) break;
    // On a last page, footnotes can follow the text at once.
    const isLow = line.y >= UPPER_PART * page.height;
    if (isMarked ? !isLow && labelOf(line.text) !== null : !isLow || found?.isApart) continue;
    if (isMarked) lastMarked = Math.max(start, lines.length - 3 * MAX_LINES);
    const step = stepAbove(page, start);
    const isSetOff = isMarked || step > WIDE_STEP || (!isRow(above) && isBelowRule(page, start));
    const foot = lines.slice(start);
    const isWhole = !startsInLowerCase(line.text) && (isSetOff || endingOf(foot.at(-1)!.text) === ".");
    if (breaksOffAbove(page, start) && page.goesOn && isWhole && (isSetOff || step > 1.7))
      found = { mark: "", lines: foot, isApart: true };
    else if (isSetOff && !isRow(line) && line.left < page.width / 2) found = { mark: "", lines: foot, isApart: false };
  }
  return found;
}

const beginsParagraph = (text: string): boolean => labelOf(text) !== null || opensParagraph(text);

const stepAbove = ({ lines }: Page, at: number): number => (lines[at]!.y - (lines[at - 1]?.y ?? 0)) / lines[at]!.size;

const hasRoomAbove = (page: PageEnd, at: number): boolean => stepAbove(page, at) > page.leading + 0.25;

function breaksOffAbove({ lines }: Page, at: number): boolean {
  const { text, isBold } = lines[at - 1]!;
  return endingOf(shownText(text)) === null && !isBold && text.length > 30;
}

/** Whether a line begins with a mark that follows a word further up, as in "plan,1" and "plan (1)". */
function hasMarkAbove(lines: readonly Line[], index: number): boolean {
  const [typed, mark] = PLAIN_MARK.exec(lines[index]!.text) ?? [];
  const rest = lines[index]!.text.slice(typed?.length);
  if (!typed || opensParagraph(rest) || startsWithMonth(rest)) return false;
  const marksIn = ({ text }: Line): string[] => [
    ...(text.match(/(?<=[\p{Ll}ء-ي][,;:.”»)،؛]{0,2}(?: ?[[(])?)\p{Nd}+/gu) ?? []),
    ...citedMarks(text),
  ];
  return lines.slice(0, index).some((line) => marksIn(line).includes(mark!));
}
