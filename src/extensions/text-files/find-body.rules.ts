import {
  FRONT_MATTER,
  isDesignation,
  isTitleLine,
  MAX_TITLE_LINES,
  type Opening,
  openingsOf,
} from "../../domain/recommendation/reading/openings.rules.js";
import { opensParagraph } from "../../domain/recommendation/reading/phrases.rules.js";
import { plainSpaces, withTypedSpaces } from "../../domain/recommendation/reading/spaces.rules.js";
import { startNumberOf } from "../../domain/recommendation/reading/start-number.rules.js";
import { closingLength, closingLines } from "./closing-lines.rules.js";
import type { FileNote, FileParagraph, SetApart } from "./file-content.js";
import { fileNote } from "./file-notes.rules.js";
import { isSentence, oneLine, titleBlockLength, titleIn } from "./title-block.rules.js";
import { withLabel } from "./visible-text.rules.js";

/** The first and the last paragraph of the text among those of its file, counted from 1. */
export interface Range {
  readonly first: number;
  readonly last: number;
}

export interface Body extends Range {
  readonly title: string | null;
  readonly paragraphs: readonly FileParagraph[];
  /** What stands before and after the text, and the lines that say when it was adopted. */
  readonly setApart: readonly SetApart[];
  readonly notes: readonly FileNote[];
}

/** Tells the text of a file from what stands before and after it. An end that the author has `chosen` is not searched. */
export function findBody(typed: readonly FileParagraph[], chosen: Partial<Range> = {}): Body {
  // All rules see plain spaces, and the result has those of the file.
  const all = typed.map((one) => ({ ...one, text: plainSpaces(one.text) }));
  const sources = new Map<FileParagraph, FileParagraph>(all.map((one, index) => [one, typed[index]!]));
  const isChosen = (index: number): boolean => index + 1 === chosen.first || index + 1 === chosen.last;
  const isContents = (index: number): boolean => /^(toc|contents) /.test(all[index]!.style ?? "") && !isChosen(index);
  const places = [...all.keys()].filter((index) => !isContents(index));
  const others = places.map((index) => all[index]!);
  const { title, start, end, isAfterText, notes } = boundsOf(others, {
    start: chosen.first === undefined ? undefined : places.indexOf(chosen.first - 1),
    end: chosen.last === undefined ? undefined : places.indexOf(chosen.last - 1) + 1,
  });
  const apart = (kind: SetApart["kind"], some: readonly FileParagraph[]): SetApart[] =>
    some.map((one) => ({ kind, text: withLabel(sources.get(one)!) }));
  const closing = closingLines(others.slice(start, end));
  const kept = places.slice(start, end).filter((index) => isChosen(index) || !closing.has(all[index]!));
  for (const index of kept) closing.delete(all[index]!);
  const block = others.slice(title, start);
  const words = titleIn(block);
  return {
    title: words && withTypedSpaces(words, block.map((one) => oneLine(sources.get(one)!)).join(" ")),
    paragraphs: kept.map((index) => typed[index]!),
    first: (kept[0] ?? 0) + 1,
    last: (kept.at(-1) ?? 0) + 1,
    setApart: [
      ...apart(isAfterText ? "OTHER_TEXT" : "TITLE_BLOCK", others.slice(0, title)),
      ...apart("TITLE_BLOCK", [...others.slice(title, start), ...all.filter((_, index) => isContents(index))]),
      ...apart("CLOSING", [...closing]),
      ...apart("OTHER_TEXT", others.slice(end)),
    ],
    notes,
  };
}

/** Indexes of paragraphs: the title block goes from `title` to before `start`, and the text from there to before `end`. */
interface Bounds {
  readonly title: number;
  readonly start: number;
  readonly end: number;
  /** Whether another text of the file comes before this one. */
  readonly isAfterText: boolean;
  readonly notes: readonly FileNote[];
}

function boundsOf(all: readonly FileParagraph[], chosen: Record<"start" | "end", number | undefined>): Bounds {
  const texts = all.map(withLabel);
  // The parts A and B of a resolution each have the formula, but belong together.
  const isPart = ({ title, body }: Opening): boolean =>
    texts.slice(title, body).some((one) => /^(?:[B-Z]|[IVX]+|باء|جيم)(?:$|\n)/u.test(one));
  const openings = openingsOf(texts).filter((one, nth) => nth === 0 || !isPart(one));
  const upper = all.slice(0, chosen.end);
  const first = chosen.start === undefined ? undefined : belowDesignation(texts, openings, chosen.start);
  const title = first === undefined ? frontMatterLength(upper, openings[0]) : titleStart(texts, first);
  const found = first ?? title + titleBlockLength(upper.slice(title));
  const start = chosen.end === undefined ? found : Math.min(found, chosen.end - 1);
  const later = openings.slice(1).filter((one) => one.title > start);
  const notes: FileNote[] = [];
  const before = chosen.start === undefined ? all.slice(0, start) : [];
  const sentence = before.find((one) => isSentence(one) && /\p{L}\.$/u.test(one.text));
  if (sentence) notes.push(fileNote("FRONT_MATTER", [oneLine(sentence)]));
  if (later.length > 0 && chosen.end === undefined) {
    const nameOf = (one: Opening): string => texts.slice(one.title, one.body).find(isDesignation) ?? texts[one.title]!;
    notes.push(
      fileNote(
        "SEVERAL_TEXTS",
        later.map((one) => oneLine({ text: nameOf(one) })),
      ),
    );
  }
  const end = chosen.end ?? (later[0] ? afterClosing(all, later[0]) : all.length);
  return { title, start, end, isAfterText: (openings[0]?.body ?? Infinity) < title, notes };
}

/** Whoever chooses "Resolution 2" as the first paragraph means the text below this title. */
function belowDesignation(texts: readonly string[], openings: readonly Opening[], start: number): number {
  const named = openings.find(({ title, body }) => title <= start && start < body);
  return named && isDesignation(texts[start]!) ? named.body : start;
}

/** The lines between two texts begin with those that close the first. */
function afterClosing(all: readonly FileParagraph[], { title, body }: Opening): number {
  return title + closingLength(all.slice(title, body));
}

function titleStart(texts: readonly string[], start: number): number {
  let title = start;
  while (title > Math.max(0, start - MAX_TITLE_LINES) && isTitleLine(texts[title - 1]!)) title -= 1;
  return title;
}

/**
 * Returns how many paragraphs are a cover, a foreword and the like. They end at the title above the opening of a resolution
 * or, after a heading such as "Foreword", at the title above the first number or the next sentence.
 */
function frontMatterLength(all: readonly FileParagraph[], opening: Opening | undefined): number {
  const texts = all.map(withLabel);
  const isFirstNumber = (text: string): boolean =>
    !/[\t.]\s?\d+$/u.test(text) &&
    (/^1 \p{Lu}\D+$/u.test(text) || Object.values(startNumberOf(text)?.ordinals ?? {}).includes(1));
  const decision = texts.findIndex(
    (text) => isFirstNumber(text) || (opensParagraph(text) && !isTitleLine(text) && !/^NOTE/u.test(text)),
  );
  const limit = Math.min(opening?.body ?? Infinity, decision === -1 ? all.length : decision);
  const mark = texts.slice(0, limit).findLastIndex((text) => FRONT_MATTER.test(text));
  const isNamed = (one: FileParagraph): boolean => one.isProminent === true || isDesignation(one.text);
  const hasTitle = opening && all.slice(opening.title, opening.body).some((one) => mark !== -1 || isNamed(one));
  let body = hasTitle && (mark === -1 || opening.body <= limit + MAX_TITLE_LINES) ? opening.body : -1;
  if (body === -1 && mark !== -1) {
    const isAfterTitle = (one: FileParagraph, index: number): boolean =>
      index > mark + 1 && isSentence(one) && isNamed(all[index - 1]!) && !isSentence(all[index - 1]!);
    body = decision === -1 ? all.findIndex(isAfterTitle) : limit;
  }
  if (body === -1 || body >= all.length) return 0;
  const title = Math.max(titleStart(texts, body), mark + 1);
  return titleBlockLength(all) < title ? title : 0;
}
