import { withoutInvisible } from "../../../platform/kernel/text.js";
import { ABJAD, ARABIC_HEADINGS, ARABIC_ORDINALS, LATIN, roman } from "../numbering.rules.js";
import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { isLongTitle, isTitle, opensOperative, startsInLowerCase, withoutDirection } from "./phrases.rules.js";
import { evenSpaces, typedLength } from "./spaces.rules.js";

const { PARAGRAPH, SUBPARAGRAPH, SUB_SUBPARAGRAPH, HEADING, ANNEX } = ParagraphLevel;

/** Its value on each level that a number can mean: "(i)" is the ninth letter or the first numeral. */
export type Ordinals = Readonly<Partial<Record<ParagraphLevel, number>>>;

/** What looks like a number at the start of a line. */
export interface TypedNumber {
  readonly typed: string;
  /** With the white space and the marks of direction around it. */
  readonly prefix: string;
  /** The text after it. */
  readonly rest: string;
  readonly ordinals: Ordinals;
  /** The same for numbers that are written alike, such as "(1)" and "(2)". */
  readonly style: string;
  /** False if it may be something else, as the "M." of a name. It then counts only as the first or next of its list. */
  readonly isClear: boolean;
  /** Whether only a draft has such a number, as "2 bis" and "[2.". In a stored paragraph, it is part of the words. */
  readonly isProvisional: boolean;
  /** The open bracket that was typed before the number. It is at the start of `rest`, and not in `prefix`. */
  readonly bracket?: string;
}

/** The style of "PP1", which numbers a preambular paragraph. */
export const PREAMBULAR_STYLE = "PP1";

export const DIGITS = "[0-9٠-٩۰-۹]";
const NUMBER = `(1000|${DIGITS}{1,3})`;
export const DASH = "[-–—ـ]";
const DIRECTION = String.raw`[\u200e\u200f\u061c]{0,3}`;
const SPACE = String.raw`(?=${DIRECTION}(?:\s|$))`;
const SPACE_OR_WORD = String.raw`(?=${DIRECTION}(?:\s|$|\[?\p{Lu}\p{Ll}|[ء-ي]))`;
/** What follows the number of a paragraph that was inserted: "2 bis". */
const BIS = String.raw`(?:bis|BIS|ter|quater|quinquies|sexies|septies|alt|مكرر\u064b?ا?\u064b?)`;
const INSERTED = String.raw`[ -]{0,3}(?:${BIS}|\((?:${BIS}|new|nouveau|nuevo|جديدة?)\))(?:[.:)]| ?${DASH})?${SPACE}`;
const NO_FIGURE = String.raw`(?!\s{0,3}\p{Nd})`;
const NO_AMOUNT = String.raw`(?!\s+(?:[\p{Nd}%]|[mbMB]ill[io]|per ?cent|pour cent|por ciento|في المائة|مليون))`;
const ARABIC_LETTERS = "([ء-ي]ـ?(?: [ء-ي]ـ?){0,40})";
const ARABIC_HEADING = ARABIC_HEADINGS.map((word) => `${word.slice(0, -1).replace("أ", "[أا]")}\u064b?ا\u064b?`).join(
  "|",
);
const NUMERALS = new Map(Array.from({ length: 1_000 }, (_, index) => [roman(index + 1), index + 1]));

type Parts = Pick<TypedNumber, "typed" | "prefix" | "rest">;
/** The first group of the pattern is the value of the number. */
export type Form = readonly [style: string, pattern: string, ordinals: (value: string) => Ordinals, isClear: boolean];
type CompiledForm = Pick<TypedNumber, "style" | "isClear"> & { readonly pattern: RegExp; readonly ordinals: Form[2] };

const paragraph = (value: string): Ordinals => ({ [PARAGRAPH]: valueOf(value) });
const latin = (value: string): Ordinals =>
  defined({ [SUBPARAGRAPH]: letterOf(LATIN, [...value]), [SUB_SUBPARAGRAPH]: NUMERALS.get(value) });
const arabic = (value: string): Ordinals =>
  defined({ [SUBPARAGRAPH]: letterOf(ABJAD, value.replace(/[اإ]/gu, "أ").replace(/هـ?/gu, "هـ").split(" ")) });
const numeral = (value: string): Ordinals => defined({ [HEADING]: NUMERALS.get(value.toLowerCase()) });

const capital = (value: string): Ordinals => ({ [HEADING]: LATIN.indexOf(value.toLowerCase()) + 1 });

/** "1.1" has one dot, and "1.1.1" two. */
const decimalForm = (dots: number): Form => [
  `1${".1".repeat(dots)}`,
  String.raw`(?:${DIGITS}{1,3}\.){${dots}}${NUMBER}[.)]?${SPACE}${NO_AMOUNT}`,
  (value) => ({ [dots === 1 ? SUBPARAGRAPH : SUB_SUBPARAGRAPH]: valueOf(value) }),
  false,
];

const FORMS = (
  [
    ...[1, 2, 3, 4, 5, 6, 7, 8].map(decimalForm),
    [
      "1.",
      String.raw`${NUMBER}(?: ?(?:bis|ter|quater|مكررا))?${DIRECTION} ?\.${DASH}?${SPACE_OR_WORD}`,
      paragraph,
      true,
    ],
    ["1.", String.raw`${NUMBER}${DIRECTION} ?${DASH}${SPACE_OR_WORD}(?:(?=\t)|${NO_FIGURE})`, paragraph, true],
    ["1.", String.raw`${NUMBER}${DIRECTION} ?${DASH}${SPACE}`, paragraph, false],
    ["1.", String.raw`OP ?${NUMBER}[.:]?${SPACE}`, paragraph, true],
    ["1.", String.raw`${NUMBER}(?=\t\p{L}[^\t]{15,}$)`, paragraph, false],
    ["1)", String.raw`${NUMBER}(?:\.?[°ºᵒ]?\)|\.?[°ºᵒ]\.?${DASH}?${SPACE})${SPACE_OR_WORD}`, paragraph, true],
    ["(1)", String.raw`\(${NUMBER}\)${SPACE_OR_WORD}`, paragraph, true],
    ["’1‘", String.raw`[’‘'"“”]${NUMBER}[’‘'"“”]${SPACE}`, (value) => ({ [SUB_SUBPARAGRAPH]: valueOf(value) }), true],
    ["(a)", String.raw`\(?([a-z]{1,40})\)${SPACE_OR_WORD}`, latin, true],
    ["(a)", String.raw`\(?([A-Z]{1,4})\)${SPACE}`, (value) => latin(value.toLowerCase()), false],
    ["(a)", String.raw`([a-z]{1,7})\.${DASH}?${SPACE}`, latin, false],
    ["(a)", String.raw`\(? ?${ARABIC_LETTERS} ?\)${SPACE_OR_WORD}`, arabic, true],
    ["(a)", String.raw`([ء-ي]ـ?) ?[-–.]${SPACE}`, arabic, false],
    ["I.", String.raw`([IVX]|[IVXLC]{2,9})(?:\.${DASH}?| ?${DASH})${SPACE}`, numeral, true],
    ["I.", String.raw`([LCDM][IVXLCDM]{0,12})\.${SPACE}`, numeral, false],
    ["A.", String.raw`([A-Z])\.${SPACE}`, capital, false],
    ["I.", String.raw`(${ARABIC_HEADING}) ?[-–—ـ:.]`, (value) => ({ [HEADING]: arabicHeading(value) }), true],
    ["I.", String.raw`القسم ${NUMBER} ?${DASH}`, (value) => ({ [HEADING]: valueOf(value) }), true],
  ] satisfies Form[]
).map(compiled);

const PROVISIONAL_FORMS = (
  [
    ["1.", String.raw`(?:OP ?)?${NUMBER}[.)]?${INSERTED}`, paragraph, true],
    [
      "1.",
      String.raw`(?:OP ?)?${NUMBER}[a-hA-H](?:[.)](?=\s+[\p{Lu}ء-ي])|[.)]?(?=\t\p{L}))(?!\s*\S[^\t]*\t)`,
      paragraph,
      true,
    ],
    ["(a)", String.raw`\(?([a-z]{1,4})(?:\)${INSERTED}|(?:[ -]${BIS}|\.?\d)\)${SPACE})`, latin, true],
    ["(a)", String.raw`\(${ARABIC_LETTERS}(?:\)${INSERTED}| ${BIS}\)${SPACE})`, arabic, true],
    ["(a)", String.raw`${DIGITS}{1,3} ?\(([a-z])\)(?=\t|\s\p{Lu}\p{Ll})`, latin, true],
    ["(a)", String.raw`\(([a-r]|[ivx]{2,4})\)(?=\p{Ll}{2})`, latin, false],
    [PREAMBULAR_STYLE, String.raw`PP ?${NUMBER}(?:\.?${INSERTED}|[.:]?${SPACE})`, paragraph, true],
  ] satisfies Form[]
).map(compiled);
/** The bracket around a paragraph that is not agreed, or the word that marks a new one. */
const BEFORE_NUMBER = atStart(String.raw`(?:(\[{1,3}) ?|(?:New|NEW|Nouveau|NOUVEAU|Nuevo|NUEVO) )`);

const ANNEX_WORD = "Annexe?|ANNEXE?|Anexo|ANEXO|Appendix|APPENDIX|Appendice|Apéndice|(?:ال)?مرفق|(?:ال)?ملحق";
const ANNEX_NUMBER = String.raw`[IVXLC]{1,9}|${DIGITS}{1,3}|[A-H](?!\s+\p{Ll})|${ARABIC_ORDINALS.join("|")}`;
const ANNEX_TITLE = atStart(String.raw`(?:${ANNEX_WORD})(?:\s(${ANNEX_NUMBER}))?(?: ?[-–—:.])?${SPACE}`);

const SECTION_WORD =
  "Section|SECTION|Sección|SECCIÓN|Part(?:ie|e)?|PART(?:IE|E)?|Chapter|CHAPTER|Chapitre|CHAPITRE|Capítulo|CAPÍTULO|القسم|الجزء|الفرع|الفصل";
const SECTION_NUMBER = `[IVXL]{1,7}|[A-Z]|${ARABIC_HEADING}|${DIGITS}{1,2}|${ARABIC_ORDINALS.join("|")}|premier`;
const SECTION = atStart(String.raw`(?:(${SECTION_WORD})\s)?(${SECTION_NUMBER})(?:\s?[-–—:.])?${SPACE}`);
/** The names of the letters, which Arabic has where other languages have "A" and "B". */
const ARABIC_CAPITALS = "ألف باء جيم دال هاء واو زاي حاء طاء ياء".split(" ");
const ARABIC_SECTION = atStart(`(${ARABIC_CAPITALS.join("|")})(?: ?${DASH}${SPACE}|$)`);

/** Returns the possible numbers of a heading such as "II", "B", "II Airports" or "Section 2: Airports". */
export function sectionNumbersOf(line: string): TypedNumber[] {
  const letter = ARABIC_SECTION.exec(evenSpaces(line));
  const found = letter ?? SECTION.exec(evenSpaces(line));
  if (!found) return [];
  const parts = split(line, found);
  if (parts.rest !== "" && !isLongTitle(parts.rest)) return [];
  const number = (style: string, ordinal: number | undefined): TypedNumber[] =>
    ordinal ? [typedNumber(parts, style, { [HEADING]: ordinal }, true)] : [];
  if (letter) return number("A.", ARABIC_CAPITALS.indexOf(letter[1]!) + 1);
  const [word, value] = [found[1], found[2]!];
  if (word) return number(word.toLowerCase(), value === "premier" ? 1 : arabicHeading(value) || ordinalOf(value));
  // Before a title, "A" may be its first word.
  const isLetter = parts.rest === "" || parts.typed !== value;
  return [
    ...number("I.", NUMERALS.get(value.toLowerCase()) ?? (/^[A-Z]/.test(value) ? 0 : arabicHeading(value))),
    ...number("A.", isLetter ? capital(value).HEADING : undefined),
  ];
}

/** Returns the possible numbers at the start of a line, the likeliest first. */
export function typedNumbersOf(line: string): TypedNumber[] {
  const annex = ANNEX_TITLE.exec(evenSpaces(line));
  if (annex) {
    const number = typedNumber(split(line, annex), "Annex", { [ANNEX]: ordinalOf(annex[1]) }, true);
    return number.rest === "" || isTitle(number.rest) ? [number] : [];
  }
  const before = BEFORE_NUMBER.exec(line);
  return before ? numbersAfter(line.slice(before[0].length), before) : plainNumbersOf(line);
}

function plainNumbersOf(line: string): TypedNumber[] {
  const [usual, [provisional]] = [numbersIn(line, FORMS), numbersIn(line, PROVISIONAL_FORMS)];
  // The longer one counts: "2. bis" is not "2." and a word.
  const isLonger = provisional && usual.every(({ typed }) => typed.length < provisional.typed.length);
  return isLonger && !isFigureInSentence(provisional) ? [{ ...provisional, isProvisional: true }] : usual;
}

/** "12 bis rue de la Paix" and "2 (new) boats" have neither the sign, the tab nor the verb of a paragraph. */
function isFigureInSentence({ prefix, rest }: TypedNumber): boolean {
  return /^\p{Nd}+ (?:\p{L}+|\(\p{L}+\)) $/u.test(prefix) && startsInLowerCase(rest) && !opensOperative(rest);
}

/** A bracket stays with the words, unless it closes right after the number: "[2.] Decides". */
function numbersAfter(line: string, [before, bracket]: RegExpExecArray): TypedNumber[] {
  const closed = bracket ? line.replace(/^([^\s\]]{1,9}(?: [^\s\]]{1,9})?)\]+(?=\s)/u, "$1") : line;
  return plainNumbersOf(closed).flatMap((one) => {
    if (!one.isClear || one.rest === "") return [];
    const prefix = before + line.slice(0, line.length - one.rest.length);
    const isOpen = bracket !== undefined && !prefix.includes("]");
    const parts = isOpen ? { bracket, rest: bracket + one.rest } : { prefix, typed: prefix.trim() };
    return { ...one, ...parts, isProvisional: true };
  });
}

/** Returns the numbers that these forms find at the start of a line. */
export function numbersIn(line: string, forms: readonly CompiledForm[]): TypedNumber[] {
  const numbers: TypedNumber[] = [];
  const even = evenSpaces(line);
  for (const { style, pattern, ordinals, isClear } of forms) {
    const found = pattern.exec(even);
    const number = found && typedNumber(split(line, found), style, ordinals(found[1]!), isClear);
    if (number && levelsOf(number).length > 0) numbers.push(number);
  }
  return numbers;
}

export function compiled([style, pattern, ordinals, isClear]: Form): CompiledForm {
  return { style, ordinals, isClear, pattern: atStart(pattern) };
}

/** The levels that a number can mean, by its value on them: "(i)" is rather the first numeral than the ninth letter. */
export function levelsOf({ ordinals }: TypedNumber): ParagraphLevel[] {
  return (Object.keys(ordinals) as ParagraphLevel[]).sort((one, other) => ordinals[one]! - ordinals[other]!);
}

function atStart(pattern: string): RegExp {
  return new RegExp(`^${DIRECTION}${pattern}`, "u");
}

/** Lists the properties, because an object that adds some after a spread is several times slower to make and to read. */
function typedNumber({ typed, prefix, rest }: Parts, style: string, ordinals: Ordinals, isClear: boolean): TypedNumber {
  return { typed, prefix, rest, style, ordinals, isClear, isProvisional: false };
}

/** `found` is a match in `evenSpaces(line)`. */
function split(line: string, [found]: RegExpExecArray): Parts {
  const after = line.slice(typedLength(line, found.length)).replace(/^[\u200e\u200f\u061c]*(?:\s+|$)/u, "");
  const rest = withoutInvisible(after).trim() === "" ? "" : after;
  return { typed: withoutDirection(found).trim(), prefix: line.slice(0, line.length - rest.length), rest };
}

/** The three sets of digits begin at multiples of 16. */
function valueOf(digits: string): number {
  return [...digits].reduce((value, digit) => value * 10 + (digit.charCodeAt(0) % 16), 0);
}

/** After the last letter come doubled ones: "aa" is 27. */
function letterOf(alphabet: readonly string[], letters: readonly string[]): number | undefined {
  const index = alphabet.indexOf(letters[0]!);
  if (index === -1 || letters.some((one) => one !== letters[0])) return undefined;
  return index + 1 + alphabet.length * (letters.length - 1);
}

function arabicHeading(word: string): number {
  return ARABIC_HEADINGS.indexOf(word.replaceAll("\u064b", "").replace(/^ا/u, "أ")) + 1;
}

export function ordinalOf(number: string | undefined): number {
  if (number === undefined) return 1;
  if (/^\p{Nd}/u.test(number)) return valueOf(number);
  if (/^[A-H]$/.test(number)) return LATIN.indexOf(number.toLowerCase()) + 1;
  return NUMERALS.get(number.toLowerCase()) ?? ARABIC_ORDINALS.indexOf(number) + 1;
}

function defined(ordinals: Partial<Record<ParagraphLevel, number | undefined>>): Ordinals {
  return Object.fromEntries(Object.entries(ordinals).filter(([, value]) => value !== undefined));
}
