import type { Locale } from "../../../platform/graphql/locale.js";
import { ABJAD, ARABIC_HEADINGS, ARABIC_ORDINALS, LATIN, letters, roman } from "../numbering.rules.js";
import { REFERENCE_WORDS, type Words } from "./reference-words.rules.js";

/** A place where a text cites one of its own parts by number, such as "2 (a)" in "paragraph 2 (a) above". */
export interface Reference {
  readonly kind: "PARAGRAPH" | "ANNEX" | "SECTION";
  readonly start: number;
  readonly end: number;
  readonly numerals: readonly Numeral[];
  /** Where the numerals begin: 0 at the paragraph, 1 at (a), 2 at (i). */
  readonly depth: number;
  /** The reference that says what this one leaves out: "2 (a)" for "(b)" after it, or the annex of a paragraph. */
  readonly context: Reference | null;
  /** The part of the text that its words name: the main text or the annex. Null means the part in which it stands. */
  readonly part: "MAIN" | "ANNEX" | null;
}

export interface Numeral {
  readonly start: number;
  readonly end: number;
  readonly ordinal: number;
  /** Writes another ordinal in the same way. */
  readonly write: (ordinal: number) => string;
}

/** Returns the references in the order of the text. Those to other documents are left out. */
export function findReferences(text: string, locale: `${Locale}`): Reference[] {
  const language = LANGUAGES[locale];
  const lists = [...text.matchAll(language.keyword)].flatMap((match) => {
    const kind = match.groups!["annex"] ? "ANNEX" : match.groups!["section"] ? "SECTION" : "PARAGRAPH";
    const items = readList(text, match.index + match[0].length, kind, language);
    return items.length > 0 ? { at: match.index, items } : [];
  });
  const found: Reference[][] = [];
  /** The list after this one, which may say to what this one belongs: "(a) of paragraph 2 of annex I". */
  let next: { readonly at: number; readonly first: Reference | null; readonly links: number } | null = null;
  for (const { at, items } of lists.toReversed()) {
    const end = items.at(-1)!.end;
    const [head, tail] = [text.slice(Math.max(0, at - 60), at), text.slice(end, end + 60)];
    const isLinked: boolean =
      next !== null && next.links < MAX_LINKS && next.at - end < 20 && language.link.test(text.slice(end, next.at));
    const part = language.main.test(tail) ? "MAIN" : language.annex.test(tail) ? "ANNEX" : null;
    const isOfOther = (items[0]!.kind === "ANNEX" ? language.annexOf : language.of).test(tail);
    const isForeign: boolean = isLinked ? next!.first === null : part === null && isOfOther;
    const references: Reference[] = [];
    for (const item of isForeign || language.foreignBefore.test(head) ? [] : items) {
      const context = item.depth > 0 && references.length > 0 ? references.at(-1)! : isLinked ? next!.first : null;
      references.push({ ...item, context, part });
    }
    found.push(references);
    next = { at, first: references[0] ?? null, links: isLinked ? next!.links + 1 : 0 };
  }
  return found.toReversed().flat();
}

type Item = Omit<Reference, "context" | "part">;

/** Longer lists are tables, not sentences. */
const MAX_LIST = 30;
/** "(i) of subparagraph (a) of paragraph 2 of annex I" has three. */
const MAX_LINKS = 3;

function readList(text: string, start: number, kind: Reference["kind"], language: Language): Item[] {
  const items: Item[] = [];
  for (let at: number | null = start; at !== null && items.length < MAX_LIST;) {
    const item: Item | null = kind === "PARAGRAPH" ? readParagraph(text, at, items.at(-1)) : readPart(text, at, kind);
    if (!item || (items.length > 0 && language.unit.test(text.slice(item.end, item.end + 20)))) break;
    items.push(item);
    const separator = matchAt(language.separator, text, item.end);
    at = separator && item.end + separator[0].length;
  }
  return items;
}

const NUMBER = /([0-9٠-٩]{1,4})(?![\p{L}\p{N}/%]|[.,][0-9٠-٩])/duy;
const LETTER = /\s?\(?([a-z]{1,7}|هـ|[ء-ي])\)/duy;
const ARABIC_NUMERAL = /\s?['‘’]([0-9٠-٩]{1,3})['‘’]/duy;
const PART = /([IVXL]{1,7}|[0-9٠-٩]{1,2}|[ء-ي]{4,6})\p{M}?(?![\p{L}\p{N}/])/duy;

function readParagraph(text: string, start: number, previous: Item | undefined): Item | null {
  const numerals: Numeral[] = [];
  let end = start;
  const take = (pattern: RegExp, read: (token: string) => Written | null): boolean => {
    const match = matchAt(pattern, text, end);
    const written = match && read(match[1]!);
    if (!written) return false;
    numerals.push({ ...written, start: match.indices![1]![0], end: match.indices![1]![1] });
    end += match[0].length;
    return true;
  };
  const hasNumber = take(NUMBER, readDigits);
  // Alone, (i) is a Roman numeral, unless it continues a list of letters.
  const continuesLetters = previous !== undefined && previous.depth + previous.numerals.length === 2;
  const isLetter = (token: string): boolean => hasNumber || continuesLetters || !/^[ivx]+$/.test(token);
  const hasLetter = take(LETTER, (token) => (isLetter(token) ? readLetter(token) : null));
  if ((hasLetter || !hasNumber) && !take(LETTER, readRoman)) take(ARABIC_NUMERAL, readDigits);
  if (numerals.length === 0) return null;
  return { kind: "PARAGRAPH", start, end, numerals, depth: hasNumber ? 0 : hasLetter ? 1 : 2 };
}

function readPart(text: string, start: number, kind: Reference["kind"]): Item | null {
  const token = matchAt(PART, text, start)?.[1];
  if (!token) return null;
  const written =
    readDigits(token) ?? readRoman(token) ?? readWord(token, ARABIC_ORDINALS) ?? readWord(token, ARABIC_HEADINGS);
  const end = start + token.length;
  return written && { kind, start, end, numerals: [{ ...written, start, end }], depth: 0 };
}

type Written = Pick<Numeral, "ordinal" | "write">;

const ARABIC_DIGITS = "٠١٢٣٤٥٦٧٨٩";

function readDigits(token: string): Written | null {
  if (/^\d+$/.test(token)) return { ordinal: Number(token), write: String };
  if (!/^[٠-٩]+$/.test(token)) return null;
  const ordinal = Number(token.replace(/./g, (digit) => String(ARABIC_DIGITS.indexOf(digit))));
  return { ordinal, write: (other) => String(other).replace(/./g, (digit) => ARABIC_DIGITS[Number(digit)]!) };
}

function readLetter(token: string): Written | null {
  const alphabet = /^[a-z]/.test(token) ? LATIN : ABJAD;
  const index = alphabet.findIndex((letter) => letter[0] === token[0]);
  const ordinal = index + 1 + (alphabet === LATIN ? (token.length - 1) * LATIN.length : 0);
  const isLetter = index !== -1 && (alphabet === ABJAD || letters(LATIN, ordinal) === token);
  return isLetter ? { ordinal, write: (other) => letters(alphabet, other) } : null;
}

const ROMAN = Array.from({ length: 89 }, (_, index) => roman(index + 1));

function readRoman(token: string): Written | null {
  const ordinal = ROMAN.indexOf(token.toLowerCase()) + 1;
  const isUpper = token !== token.toLowerCase();
  return ordinal === 0 ? null : { ordinal, write: (other) => (isUpper ? roman(other).toUpperCase() : roman(other)) };
}

function readWord(token: string, words: readonly string[]): Written | null {
  const ordinal = words.indexOf(token) + 1;
  return ordinal === 0 ? null : { ordinal, write: (other) => words[other - 1] ?? String(other) };
}

export function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

type Language = ReturnType<typeof compile>;

function compile({ paragraph, annex, section, and, unit, of, to, present, foreign }: Words) {
  const atStart = (source: string): RegExp => new RegExp(String.raw`^\s*(?:${source})`, "iu");
  const keyword = String.raw`(?:${paragraph}|(?<annex>${annex})|(?<section>${section}))\s{1,3}`;
  return {
    keyword: new RegExp(String.raw`(?<![\p{sc=Latin}-])${keyword}`, "giu"),
    separator: new RegExp(String.raw`[,،]?\s{0,3}(?:${and})\s{0,3}|[,،]\s{0,3}|\s?[-–]\s?`, "iuy"),
    unit: atStart(unit),
    link: atStart(String.raw`(?:${of})\s*(?:ال)?$`),
    of: atStart(of),
    annexOf: atStart(`${of}|${to}`),
    main: atStart(String.raw`(?:${of}|${to})\s*(?:${present})(?!\s*(?:${annex}))`),
    annex: atStart(String.raw`(?:${of})\s*(?:the |its |ال)?(?:${annex})(?!\s*(?:${of}|${to})(?!\s*(?:${present})))`),
    foreignBefore: new RegExp(String.raw`(?<!\p{L})(?:${foreign})\s*(?:[وبفل]?ال)?$`, "iu"),
  };
}

const LANGUAGES: Readonly<Record<`${Locale}`, Language>> = {
  EN: compile(REFERENCE_WORDS.EN),
  FR: compile(REFERENCE_WORDS.FR),
  ES: compile(REFERENCE_WORDS.ES),
  AR: compile(REFERENCE_WORDS.AR),
};
