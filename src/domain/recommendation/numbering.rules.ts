import type { Locale } from "../../platform/graphql/locale.js";
import { ParagraphKind, ParagraphLevel } from "./paragraphs/paragraph.enums.js";
import type { Structured } from "./structure.rules.js";

/** How a paragraph is counted, in no particular language. */
export interface Count {
  readonly level: ParagraphLevel;
  /** Starts at 1 on each level; null if nothing is printed before the paragraph. */
  readonly ordinal: number | null;
  /** Unique in the text, such as "2", "2 (a) (i)", or "I/2" in the first annex; null if it cannot be cited by number. */
  readonly number: string | null;
  /** Whether this is the title of the only annex, which has no number. */
  readonly isOnlyAnnex: boolean;
}

export function countParagraphs(paragraphs: readonly Structured[]): Count[] {
  const annexes = paragraphs.filter(({ level }) => level === ParagraphLevel.ANNEX).length;
  let [annex, heading, paragraph, letter, numeral] = [0, 0, 0, 0, 0];
  /** The numbers of the paragraph and the sub-paragraph to which the next ones belong. */
  let [first, second]: (string | null)[] = [null, null];
  return paragraphs.map(({ kind, level }) => {
    const count = (ordinal: number | null, number: string | null = null): Count => {
      return { level, ordinal, number, isOnlyAnnex: level === ParagraphLevel.ANNEX && annexes === 1 };
    };
    if (level === ParagraphLevel.SUB_SUBPARAGRAPH)
      return count((numeral += 1), second ? `${second} (${roman(numeral)})` : null);
    numeral = 0;
    if (level === ParagraphLevel.SUBPARAGRAPH) {
      letter += 1;
      second = first ? `${first} (${letters(LATIN, letter)})` : null;
      return count(letter, second);
    }
    [letter, first, second] = [0, null, null];
    if (level === ParagraphLevel.HEADING) return count((heading += 1));
    if (level === ParagraphLevel.ANNEX) {
      [heading, paragraph] = [0, 0];
      return count((annex += 1));
    }
    if (level === ParagraphLevel.UNNUMBERED || kind === ParagraphKind.PREAMBULAR) return count(null);
    paragraph += 1;
    first = annex === 0 ? String(paragraph) : `${roman(annex).toUpperCase()}/${paragraph}`;
    return count(paragraph, first);
  });
}

/** Returns `Count.number` of each paragraph. */
export function paragraphNumbers(paragraphs: readonly Structured[]): (string | null)[] {
  return countParagraphs(paragraphs).map(({ number }) => number);
}

export function labelOf({ level, ordinal, isOnlyAnnex }: Count, locale: `${Locale}`): string | null {
  if (ordinal === null) return null;
  const style = STYLES[locale];
  switch (level) {
    case ParagraphLevel.SUBPARAGRAPH:
      return style.letter(ordinal);
    case ParagraphLevel.SUB_SUBPARAGRAPH:
      return style.numeral(ordinal);
    case ParagraphLevel.HEADING:
      return style.heading(ordinal);
    case ParagraphLevel.ANNEX:
      return isOnlyAnnex ? style.annex : `${style.annex} ${style.annexNumber(ordinal)}`;
    default:
      return style.paragraph(ordinal);
  }
}

export const LATIN = [..."abcdefghijklmnopqrstuvwxyz"];
/** Arabic lists use the old order of the alphabet. The fifth letter has a stroke, or it would look like the digit five. */
export const ABJAD = "أ ب ج د هـ و ز ح ط ي ك ل م ن س ع ف ص ق ر ش ت ث خ ذ ض ظ غ".split(" ");
/** "First" to "tenth", as they stand before headings and after the word for an annex. Higher ones are digits. */
export const ARABIC_HEADINGS = "أولا ثانيا ثالثا رابعا خامسا سادسا سابعا ثامنا تاسعا عاشرا".split(" ");
export const ARABIC_ORDINALS = "الأول الثاني الثالث الرابع الخامس السادس السابع الثامن التاسع العاشر".split(" ");

/** Returns a, b … z, aa, bb …, as resolutions count. */
export function letters(alphabet: readonly string[], ordinal: number): string {
  const letter = alphabet[(ordinal - 1) % alphabet.length]!;
  return new Array<string>(Math.ceil(ordinal / alphabet.length)).fill(letter).join(alphabet === LATIN ? "" : " ");
}

// prettier-ignore
const NUMERALS = [[1000, "m"], [900, "cm"], [500, "d"], [400, "cd"], [100, "c"], [90, "xc"], [50, "l"], [40, "xl"], [10, "x"], [9, "ix"], [5, "v"], [4, "iv"], [1, "i"]] as const;

/** Returns a Roman numeral in lower case. */
export function roman(ordinal: number): string {
  let [rest, result] = [ordinal, ""];
  for (const [value, numeral] of NUMERALS) for (; rest >= value; rest -= value) result += numeral;
  return result;
}

type Format = (ordinal: number) => string;

interface Style {
  readonly paragraph: Format;
  readonly letter: Format;
  readonly numeral: Format;
  readonly heading: Format;
  readonly annex: string;
  readonly annexNumber: Format;
}

function latinStyle(opening: string, annex: string): Style {
  return {
    paragraph: (ordinal) => `${ordinal}.`,
    letter: (ordinal) => `${opening}${letters(LATIN, ordinal)})`,
    numeral: (ordinal) => `${opening}${roman(ordinal)})`,
    heading: (ordinal) => `${roman(ordinal).toUpperCase()}.`,
    annex,
    annexNumber: (ordinal) => roman(ordinal).toUpperCase(),
  };
}

const STYLES: Readonly<Record<`${Locale}`, Style>> = {
  EN: latinStyle("(", "Annex"),
  FR: latinStyle("", "Annexe"),
  ES: latinStyle("", "Anexo"),
  AR: {
    paragraph: (ordinal) => `${ordinal} -`,
    letter: (ordinal) => `(${letters(ABJAD, ordinal)})`,
    numeral: (ordinal) => `’${ordinal}‘`,
    heading: (ordinal) => `${ARABIC_HEADINGS[ordinal - 1] ?? `القسم ${ordinal}`} -`,
    annex: "المرفق",
    annexNumber: (ordinal) => ARABIC_ORDINALS[ordinal - 1] ?? String(ordinal),
  },
};
