import {
  announcesDecisions,
  announcesReasons,
  endingOf,
  isFormula,
  opensOperative,
  opensParagraph,
} from "./phrases.rules.js";
import { plainSpaces } from "./spaces.rules.js";
import { startNumberOf } from "./start-number.rules.js";
import { sectionNumbersOf } from "./typed-number.rules.js";

/** "Resolution 7", "Draft decision 2/CP.4", "Résolution n° 3": the line that names one text among several. */
const DESIGNATION =
  /^(?:draft |projet de |proyecto de |مشروع )?(?:r[eé]soluti?on|resolución|d[eé]cisi[oó]n|(?:ال)?قرار|(?:ال)?مقرر)\s(?:n[o°ºᵒ]?\.?\s?[°º]?\s?|رقم )?(?:\S{0,20}\p{Nd}|[IVX]+(?!\S))/iu;
/** The heading or the notice by which the first pages of a publication are known. */
export const FRONT_MATTER =
  /^(?:foreword|preface|(?:table of )?contents|avant-propos|préface|table des matières|sommaire|prefacio|prólogo|índice|تمهيـ*د|تصدير|المحتويات|جدول المحتويات)$|^(?:copyright )?©/iu;
export const MAX_TITLE_LINES = 12;
const MAX_TITLE_LENGTH = 400;

/** Where one of the texts of a document begins. */
export interface Opening {
  /** The index of the first line of its title; that of `body` if it has none. */
  readonly title: number;
  readonly body: number;
}

/**
 * Returns where texts begin among paragraphs with their typed numbers. Each has a formula such as "The Conference,", or a
 * title such as "Resolution 7". What a text quotes or has in its annex is no text of its own.
 */
export function openingsOf(typed: readonly string[]): Opening[] {
  const paragraphs = typed.map(plainSpaces);
  const openings: Opening[] = [];
  let [title, hasDecided, isInAnnex, isNamed, hasReasonFirst] = [0, false, false, false, false];
  /** The first words of the first formula. */
  let speaker: string | undefined;
  const isInCount = withinCount(paragraphs);
  for (const [index, text] of paragraphs.entries()) {
    const hasFormula = isOpeningFormula(text, paragraphs.slice(index + 1, index + 5));
    if (!hasFormula && isTitleLine(text)) continue;
    const titles = paragraphs.slice(Math.max(title, index - MAX_TITLE_LINES), index);
    const annex = titles.findLastIndex((one) => startNumberOf(one)?.ordinals.ANNEX !== undefined);
    // A cover names the text too.
    const isNamedHere = titles.findLastIndex(isDesignation) > titles.findLastIndex((one) => FRONT_MATTER.test(one));
    const ending = endingOf(paragraphs[title - 1] ?? ".");
    hasReasonFirst ||= title === 0 && isReason(text);
    const isFirst = !hasDecided && !isInAnnex && (hasFormula || hasReasonFirst || (isNamedHere && ending === "."));
    // Sections of a text have reasons too, but they have numbers, or the text has a formula.
    const hasNewReasons = hasReasonFirst && isReason(text) && titles.length > 0 && !titles.some(isSection);
    const startsAgain = hasFormula ? !isInAnnex || speakerOf(text) === speaker : hasNewReasons && !isInAnnex;
    const isLater =
      (titles.length > 0 ? ending !== ":" : ending === ".") &&
      ((isNamed && isNamedHere) || (hasDecided && startsAgain && !isInCount[index]));
    const begins = annex === -1 && (openings.length === 0 ? isFirst : isLater);
    if (begins) {
      openings.push({ title: index - titles.length, body: index });
      [hasDecided, isInAnnex] = [false, false];
      isNamed ||= isNamedHere;
    }
    if (hasFormula) speaker ??= speakerOf(text);
    isInAnnex ||= annex !== -1;
    hasDecided ||= opensOperative(wordsOf(text)) || announcesDecisions(text);
    title = index + 1;
  }
  return openings;
}

/** Returns for each paragraph whether the numbers go on across it, as they do only within one text. */
function withinCount(paragraphs: readonly string[]): boolean[] {
  const within = paragraphs.map(() => false);
  let last: { readonly index: number; readonly ordinal: number } | undefined;
  for (const [index, text] of paragraphs.entries()) {
    const ordinal = startNumberOf(text)?.ordinals.PARAGRAPH;
    if (ordinal === undefined) continue;
    if (last?.ordinal === ordinal - 1) within.fill(true, last.index, index);
    last = { index, ordinal };
  }
  return within;
}

export const isDesignation = (text: string): boolean => DESIGNATION.test(text) && isTitleLine(text);

/** Whether a paragraph can stand in a title block: it is neither a sentence nor an item. */
export function isTitleLine(text: string): boolean {
  if (text.length > MAX_TITLE_LENGTH || announcesReasons(text) || announcesDecisions(text)) return false;
  const number = startNumberOf(text);
  if (number && (number.ordinals.HEADING ?? number.ordinals.ANNEX) === undefined) return false;
  return endingOf(text) === null || (DESIGNATION.test(text) && /^[^,;]{0,40}\p{Nd}\S?\s?[:.]?$/u.test(text));
}

/** Whether a paragraph names who speaks, and what they say follows, perhaps below a heading. */
function isOpeningFormula(text: string, following: readonly string[]): boolean {
  if (text.length > MAX_TITLE_LENGTH) return false;
  const isName = /^(?:(?:the|we,|les?|la|nous,|el|l[ao]s|nosotros,|إن|نحن) |l[’'])[^.:;]{3,160}$/iu.test(text);
  if (!isFormula(text) && !(isName && endingOf(text) === ",")) return false;
  const next = following.find((one) => endingOf(text) !== "," || !isTitleLine(one)) ?? "";
  if (!opensParagraph(wordsOf(next)) && !announcesReasons(next) && !announcesDecisions(next)) return false;
  return !opensParagraph(text);
}

const isSection = (text: string): boolean => startNumberOf(text) !== null || sectionNumbersOf(text).length > 0;

const isReason = (text: string): boolean => announcesReasons(text) || (opensParagraph(text) && !opensOperative(text));

/** Takes off the number of a paragraph, but not that of an item: its verb may only go on with a sentence. */
function wordsOf(text: string): string {
  const number = startNumberOf(text);
  return number?.ordinals.PARAGRAPH === undefined ? text : number.rest;
}

const speakerOf = (text: string): string =>
  text
    .toLowerCase()
    .split(/[\s,،]+/u, 2)
    .join(" ");
