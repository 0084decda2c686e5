import { TEXT } from "./text-sentences.js";
import type { Sentence } from "./sentence.js";

/** Why a text is not allowed. */
export interface TextFault {
  /** A sentence for the sender. */
  readonly sentence: Sentence;
  /** The greatest length, if the text is longer. */
  readonly characterLimit?: number;
  /** The character that is not allowed, such as "U+0007", and its place. Lines and columns start at 1. */
  readonly character?: string;
  readonly line?: number;
  readonly column?: number;
}

// Control characters that `cleanText()` has no meaning for, halves of surrogate pairs, and the overrides, which display a text
// in another order than it is stored (CVE-2021-42574).
// eslint-disable-next-line no-control-regex
const FORBIDDEN = /[\u0000-\u0008\u000e-\u001d\u007f\p{Cs}\u202d\u202e]/u;
// Normalising sorts the marks on a letter in quadratic time: a megabyte of them takes minutes. The two sound marks of
// half-width katakana become marks in the forms NFKC and NFKD.
const TOO_MANY_MARKS = /(?<![\p{M}\uff9e\uff9f])[\p{M}\uff9e\uff9f]{101}/u;
// Optional hyphens, spaces without width, and the brackets of direction that office programs put around Arabic lines. The
// joiners (U+200C, U+200D) and the marks of direction (U+200E, U+200F, U+061C) stay: Arabic and emoji need them.
// eslint-disable-next-line no-control-regex
const HARMLESS = /[\u00ad\u001f](?:\n(?=\p{Ll}))?|[\u200b\u2060-\u2064\ufeff\u202a-\u202c\u2066-\u2069]/gu;
/** Word copies the bullets of the fonts Symbol and Wingdings as characters for private use. */
const BULLET = /\uf0b7|(?<=^[ \t]{0,20})[\uf021-\uf0ff](?=[ \t])/gmu;
/** Ligatures and the shapes of Arabic letters, which PDFs have instead of the letters. */
const GLYPH = /[\ufb00-\ufb06\ufb50-\ufbb1\ufe80-\ufefc]/gu;
const PLAIN_WORD = /^[!-~\u00c0-\u017f\u0621-\u064a]*$/;
const INVISIBLE = /[\p{Default_Ignorable_Code_Point}\u0080-\u009f]/gu;
const LINE_END = /\r\n?|[\n\v\f\u0085\u2028\u2029]/u;

/** Returns why a text is not allowed, as a sentence for the sender; null if it is allowed. */
export function textProblem(value: string, maximum: number): string | null {
  return textFault(value, maximum)?.sentence.en ?? null;
}

/**
 * Returns why a text is not allowed; null if it is. `maximum` counts code points. `typed`: the text before it was normalised,
 * in which the sender will look for a character.
 */
export function textFault(value: string, maximum: number, typed = value): TextFault | null {
  const forbidden = FORBIDDEN.exec(typed);
  if (forbidden) return characterFault(typed, FORBIDDEN, nameOf(forbidden[0]));
  if (withoutInvisible(value).trim() === "") return { sentence: TEXT.empty };
  const marks = TOO_MANY_MARKS.exec(typed) ?? TOO_MANY_MARKS.exec(value);
  if (marks) return characterFault(marks.input, TOO_MANY_MARKS, TEXT.marks);
  if (value.length > maximum && [...value].length > maximum)
    return { sentence: TEXT.tooLong({ maximum }), characterLimit: maximum };
  return null;
}

/**
 * Returns the text as it is stored and hashed: cleaned, with LF line ends, and without white space at the start and end.
 */
export function normalizeText(value: string): string {
  return cleanText(value)
    .replace(/[\f\u2028]/gu, "\n")
    .replaceAll("\u2029", "\n\n")
    .trim();
}

/**
 * Returns the text in Unicode NFC, without the harmless leftovers of office programs. It still tells the end of a line (LF) from
 * that of a page (FF), that of a paragraph (U+2029) and a line break within a paragraph (U+2028). A text with too many marks is
 * not brought into NFC, and `textFault()` refuses it.
 */
export function cleanText(value: string): string {
  const text = value
    .replace(/\r\n?|\u0085/gu, "\n")
    .replaceAll("\v", "\u2028")
    .replaceAll("\u001e", "\u2011")
    .replace(HARMLESS, "")
    .replace(BULLET, "•")
    .replace(GLYPH, (glyph) => glyph.normalize("NFKC"));
  return toNfc(text);
}

/** Returns the text in Unicode NFC, unless it has so many marks that this could take minutes. */
export function toNfc(text: string): string {
  return TOO_MANY_MARKS.test(text) ? text : text.normalize("NFC");
}

/**
 * Returns what a reader sees of a text. Texts that look the same give the same result, also if one was stored before it would
 * have been cleaned. Only for comparisons: it removes characters that Arabic and emoji need.
 */
export function visibleText(value: string): string {
  if (PLAIN_WORD.test(value)) return value;
  return withoutInvisible(normalizeText(value))
    .replaceAll("\u2011", "-")
    .replace(/\s+/gu, (space) => ["\n", "\t"].find((one) => space.includes(one)) ?? " ")
    .trim();
}

/** Names the first character that matches, with its place: "U+0007 in line 2, column 5". */
export function placeOf(text: string, pattern: RegExp): Sentence {
  return TEXT.place(locate(pattern.exec(text)!));
}

export function withoutInvisible(value: string): string {
  return value.replace(INVISIBLE, "");
}

function nameOf(character: string): Sentence {
  if (!character.isWellFormed()) return TEXT.surrogate;
  if (character < "\u0080") return TEXT.control;
  return TEXT.override;
}

function characterFault(text: string, pattern: RegExp, what: Sentence): TextFault {
  const place = locate(pattern.exec(text)!);
  return { sentence: TEXT.contains({ what, place: TEXT.place(place) }), ...place };
}

function locate({ 0: found, input, index }: RegExpExecArray): { character: string; line: number; column: number } {
  const lines = input.slice(0, index).split(LINE_END);
  const character = `U+${found.codePointAt(0)!.toString(16).toUpperCase().padStart(4, "0")}`;
  return { character, line: lines.length, column: [...lines.at(-1)!].length + 1 };
}
