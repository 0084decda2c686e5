import { ARABIC_ORDINALS } from "../numbering.rules.js";
import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import type { Block } from "./block-text.rules.js";
import type { Line } from "./lines.rules.js";
import {
  announcesDecisions,
  endingOf,
  isLongTitle,
  isTitle,
  opensParagraph,
  startsWithMonth,
} from "./phrases.rules.js";
import {
  compiled,
  DASH,
  DIGITS,
  type Form,
  numbersIn,
  type Ordinals,
  ordinalOf,
  type TypedNumber,
  typedNumbersOf,
} from "./typed-number.rules.js";

const SPANISH_ORDINALS = "primero segundo tercero cuarto quinto sexto séptimo octavo noveno décimo".split(" ");
const ENGLISH_ORDINALS = "first second third fourth fifth sixth seventh eighth ninth tenth".split(" ");
const ORDINALS = [...SPANISH_ORDINALS, ...ENGLISH_ORDINALS];
const eitherCase = (words: readonly string[]): string =>
  words.flatMap((word) => [word.toUpperCase(), word[0]!.toUpperCase() + word.slice(1)]).join("|");
const NAMES = "article art\\. clause rule recommendation règle recommandation artículo cláusula regla recomendación";
const NAME = `(?:${eitherCase(NAMES.split(" "))}|(?:ال)?(?:مادة|قاعدة|توصية))`;
const VALUE = String.raw`${DIGITS}{1,3}|[IVXL]{1,7}|1er|premier|${eitherCase(SPANISH_ORDINALS)}|الأولى|${ARABIC_ORDINALS.join("ة|")}ة`;
const CARDINALS = eitherCase("one two three four five six seven eight nine ten".split(" "));
const SIGN = String.raw`[°ºᵒ]?\s?(?:[.:]\s?${DASH}?|${DASH})`;
const BEFORE_CAPITAL = String.raw`(?=\s+[\p{Lu}ء-ي])`;
/** What follows a word such as "Article": " 4", " (4)", " No. 4" or " n° 4". */
const afterName = (value: string): string => String.raw`(?:\s(?:No\.?|[Nn]\.?[°ºᵒ]|núm\.|رقم)\s?|\s)\(?${value}\)?`;

const paragraph = (value: string): Ordinals => ({
  [ParagraphLevel.PARAGRAPH]: /^(?:1er|premier|الأولى)$/u.test(value)
    ? 1
    : (ORDINALS.indexOf(value.toLowerCase()) % 10) + 1 || ordinalOf(value.replace(/ة$/u, "")),
});

/** What is as often a figure or a word as the number of a paragraph. */
const LOOSE_FORMS = (
  [
    ["1.", String.raw`(${DIGITS}{1,3})(?=\s+\[?\p{L}[^\t]*$)`, paragraph, false],
    ["1.", String.raw`(${DIGITS}{1,3})(?: ?[:/](?=\s+\p{L})|\.(?=\p{L}{2}))`, paragraph, false],
    ["1.", String.raw`(?:§|Para\.?) ?(${DIGITS}{1,3})[.:]?${BEFORE_CAPITAL}`, paragraph, false],
    ["1.", String.raw`${NAME}${afterName(`(${VALUE})`)}${SIGN}${BEFORE_CAPITAL}`, paragraph, false],
    ["1.", String.raw`(${eitherCase(ORDINALS)})${SIGN}${BEFORE_CAPITAL}`, paragraph, false],
  ] satisfies Form[]
).map(compiled);
/** "4", "Four", "A.1", "6-1", "1a" and "4 bis". */
const TITLE_VALUE = String.raw`(?:${VALUE}|${CARDINALS}|[A-Z](?=[.-]\d|\s?[:–—]|$))(?:[.-](?:${DIGITS}{1,3}|[A-Z]|[IVX]{2,4})){0,4}(?: ?(?:bis|ter)|(?<=\d)[a-z])?`;
/** "Article 4", and any other word with a number, alone or before a title. */
const NAMED_TITLE = new RegExp(
  String.raw`^[\p{Lu}ء-ي][\p{L}.]{2,20}${afterName(TITLE_VALUE)}(?:${SIGN}(?=\s|$)|$|${BEFORE_CAPITAL})`,
  "u",
);
/** "II Harbours", "C – Harbours" and "A.1 Harbours". Before a title, "A" and "I" may be its first word. */
const LETTERED_TITLE = new RegExp(
  String.raw`^(?:(?:[IVX]{2,5}|[A-Z](?:\.\d{1,3}){1,4})(?:${SIGN})?|[A-Z]${SIGN})${BEFORE_CAPITAL}`,
  "u",
);
/** "Principle 1:", "R1.", "[1]", "A.1" and "2.1" before a sentence, which can begin with a quotation mark. */
const COUNTED = new RegExp(
  String.raw`^(?:[\p{Lu}ء-ي]\p{L}{0,19}\.?(?:\d{1,3}|${afterName("\\d{1,3}")})(?:${SIGN}|(?=\t))|\[\d{1,3}\]|(?:[A-Z]|\d{1,3})(?:\.\d{1,3}){1,4}\.?)(?=\s+[\p{Lu}ء-ي“"«[])`,
  "u",
);
/** In "20 Requests were received", the word that could open a paragraph is a noun. */
const COUNTED_NOUN = /^\p{L}+ (?:of|are|were|have|had|will|shall|must|should|can|may)\s/u;
const NAMED_ARTICLE = new RegExp(`^${NAME}\\s`, "u");

/**
 * Returns the number with which a paragraph begins, whatever the numbers around it are: its shape, a tab or the words after
 * it leave no doubt. Pasted texts and edited files are both read with it. `numbers`: the possible ones, if they are known.
 */
export function startNumberOf(
  line: string,
  numbers: readonly TypedNumber[] = typedNumbersOf(line),
): TypedNumber | null {
  const isEvident = ({ prefix, rest, style }: TypedNumber): boolean => {
    if (!/^\[?\p{L}[^\t]*$/u.test(rest)) return rest === "" && prefix.includes("\t");
    if (prefix.includes("\t") || style === "(a)") return true;
    if (opensParagraph(rest)) return !COUNTED_NOUN.test(rest);
    return style.startsWith("1.1") && /^(?:\p{Lu}[\p{Ll}\s’']|\p{Lu}{5})/u.test(rest);
  };
  return (
    numbers.find(({ isClear }) => isClear) ?? [...numbers, ...numbersIn(line, LOOSE_FORMS)].find(isEvident) ?? null
  );
}

/**
 * Finds numbers without a full stop or with a word, as in "1 Scope", "2 that …" and "Article 3: …". They count only in
 * their order from the first, between sentences, and not after ordinary ones, unless those were of the reasons.
 */
export function withLooseNumbers(lines: readonly Line[]): Line[] {
  let isPossible = true;
  const found = new Map<number, TypedNumber>();
  /** The numbers that count up from 1, with the indexes of their lines. */
  let run: [number, TypedNumber][] = [];
  for (const [index, line] of lines.entries()) {
    if (line.numbers.some(({ isClear, style }) => isClear && style === "1.")) isPossible = found.size > 0;
    else if (!isPossible && line.numbers.length === 0) isPossible = announcesDecisions(line.text);
    if (!isPossible) continue;
    const [number] =
      line.isStored || !isBetweenSentences(line, lines[index - 1]) ? [] : numbersIn(line.text, LOOSE_FORMS);
    if (number && mayBeNumber(number)) {
      if (number.ordinals.PARAGRAPH === 1) run = [];
      if (number.ordinals.PARAGRAPH === run.length + 1) run.push([index, number]);
    }
    const isConfirmed = run.length > 1 || (run.length === 1 && line.numbers[0]?.style === "1.1");
    if (isConfirmed) for (const [at, one] of run.slice(-2)) found.set(at, { ...one, isClear: true });
  }
  return lines.map((line, index) => (found.has(index) ? { ...line, numbers: [found.get(index)!] } : line));
}

export function isBetweenSentences({ after }: Line, before: Line | undefined): boolean {
  return !before || after === "blank" || endingOf(before.text) !== null || before.text.length < 50;
}

/** "2 boats" is an amount, "1 March" a date, and "Article 1: Scope" a title that keeps its number. */
function mayBeNumber({ typed, prefix, rest }: TypedNumber): boolean {
  if (!/^\p{Nd}+$/u.test(typed)) return !isTitle(rest) || !/\p{L}/u.test(typed) || opensParagraph(rest);
  if (startsWithMonth(rest)) return false;
  return prefix.includes("\t") || /^(?:\[?[\p{Lu}ء-ي]|(?:that|to|que?|de?|à|a|al)[ ’'])/u.test(rest);
}

/**
 * Returns a number among the words at the start of a paragraph, such as "Article 4" or "2.1". Rotunda prints none of its
 * own beside it. `isHeading`: before a title, more shapes are numbers than before a sentence.
 */
export function ownNumberOf(text: string, isHeading: boolean): Pick<TypedNumber, "typed" | "rest"> | null {
  const [line] = text.split("\n", 1) as [string];
  const named = isLongTitle(line) && (isHeading || NAMED_ARTICLE.test(line)) ? NAMED_TITLE.exec(line) : null;
  const [typed] = named ?? (isHeading ? LETTERED_TITLE.exec(line) : null) ?? [];
  if (typed) return { typed, rest: text.slice(typed.length).trimStart() };
  const number =
    [...typedNumbersOf(line), ...numbersIn(line, LOOSE_FORMS)].find(({ typed: digits, prefix, rest, style }) => {
      if (style.startsWith("1.1")) return /^[\p{Lu}ء-ي]/u.test(rest) && (isHeading || endingOf(rest) !== null);
      const isBeforeTitle = isHeading || (prefix.includes("\t") && isTitle(rest));
      return style === "1." && rest !== "" && (/^\p{L}{3}/u.test(digits) || (isBeforeTitle && !startsWithMonth(rest)));
    }) ?? null;
  return number && { typed: number.typed, rest: number.rest + text.slice(line.length) };
}

/**
 * Returns the blocks that count themselves in a way that no label can replace, such as "Principle 1:" or "A.1". One alone
 * may be a name or an amount, so two of a shape must follow each other in their count.
 */
export function selfNumbered(blocks: readonly Block[]): Set<Block> {
  const found = blocks.flatMap((block) => {
    const [typed] = (block.number ? null : COUNTED.exec(block.text)) ?? [];
    if (!typed) return [];
    const shape = typed.replace(/^[A-Z](?=\.)/u, "A").replace(/\d+/gu, "1");
    return { block, shape, value: Number(typed.match(/\d+/gu)!.at(-1)) };
  });
  const last = new Map<string, number>();
  const counting = new Set<string>();
  for (const { shape, value } of found) {
    if (last.get(shape) === value - 1) counting.add(shape);
    last.set(shape, value);
  }
  return new Set(found.flatMap(({ block, shape }) => (counting.has(shape) ? block : [])));
}

/** Takes its own number off the words of a paragraph to which the author gives a level, so that a label can replace it. */
export function withOwnNumber<Found extends Block>(block: Found): Found {
  const own = block.number || block.isStored ? null : ownNumberOf(block.text, isLongTitle(block.text));
  if (!own || own.rest === "") return block;
  const prefix = block.text.slice(0, block.text.length - own.rest.length);
  const number = { ...own, prefix, ordinals: {}, style: "", isClear: false, isProvisional: false };
  return { ...block, number, text: own.rest };
}
