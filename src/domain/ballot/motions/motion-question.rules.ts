import type { Translations } from "../../../platform/graphql/locale.js";
import { paragraphNumbers } from "../../recommendation/numbering.rules.js";
import { ParagraphKind, ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import { parentIndexes, type Structured } from "../../recommendation/structure.rules.js";
import type { Question } from "../opening/question.rules.js";

type Language = "ar" | "en" | "es" | "fr";
type Row = Structured & { readonly id: string; readonly text: string };

/** Returns the question of a motion to take no action. A title without a translation stays in its own language. */
export function questionOnNoAction(symbol: string, title: string, translations: Translations): Question {
  const { en = title, ar = title, fr = title, es = title } = translations;
  return {
    question: `Shall no action be taken on ${symbol}, “${en}”?`,
    questionTranslations: {
      ar: `هل يُقرَّر عدم اتخاذ إجراء بشأن النص ${symbol} المعنون «${ar}»؟`,
      fr: `Faut-il renoncer à se prononcer sur le texte ${symbol}, «\u00a0${fr}\u00a0»\u202f?`,
      es: `¿Se decide no adoptar medidas sobre el texto ${symbol}, «${es}»?`,
    },
  };
}

/** Returns the question of a separate vote. It names only the outermost of the separated paragraphs. */
export function questionOnParagraphs(symbol: string, paragraphs: readonly Row[], separated: readonly Row[]): Question {
  const citations = citationsOf(paragraphs, new Set(separated));
  const named = (language: Language): string =>
    new Intl.ListFormat(language === "en" ? "en-GB" : language).format(
      citations.map(({ form, value }) => NAMES[language][form](value)),
    );
  return {
    question: `Shall ${named("en")} of ${symbol} be retained?`,
    questionTranslations: {
      ar: `هل يُبقى على ${named("ar")} في النص ${symbol}؟`,
      fr: `Faut-il maintenir ${named("fr")} dans le texte ${symbol}\u202f?`,
      es: `¿Se decide mantener ${named("es")} en el texto ${symbol}?`,
    },
  };
}

/** How a paragraph is named: by its number, by its position in the preamble, or by its first words. */
interface Citation {
  readonly form: "number" | "preamble" | "annex" | "words";
  readonly value: string;
}

function citationsOf(paragraphs: readonly Row[], separated: ReadonlySet<Row>): Citation[] {
  const [numbers, parents] = [paragraphNumbers(paragraphs), parentIndexes(paragraphs)];
  let position = 0;
  return paragraphs.flatMap((paragraph, index): Citation[] => {
    const { kind, level, text } = paragraph;
    const isOfPreamble = kind === ParagraphKind.PREAMBULAR && level === ParagraphLevel.PARAGRAPH;
    if (isOfPreamble) position += 1;
    const [number, parent] = [numbers[index], paragraphs[parents[index] ?? -1]];
    if (!separated.has(paragraph) || (parent && separated.has(parent))) return [];
    if (number) return [{ form: "number", value: number }];
    if (isOfPreamble) return [{ form: "preamble", value: String(position) }];
    return [{ form: level === ParagraphLevel.ANNEX ? "annex" : "words", value: beginningOf(text) }];
  });
}

const QUOTED_CHARACTERS = 40;

function beginningOf(text: string): string {
  const characters = [...text.replaceAll(/\s+/g, " ")];
  const beginning = characters.slice(0, QUOTED_CHARACTERS).join("");
  return characters.length > QUOTED_CHARACTERS ? `${beginning.trimEnd()}…` : beginning;
}

const NAMES: Record<Language, Record<Citation["form"], (value: string) => string>> = {
  en: {
    number: (number) => `paragraph ${number}`,
    preamble: (position) => `preambular paragraph ${position}`,
    annex: (title) => `the annex “${title}”`,
    words: (words) => `the passage “${words}”`,
  },
  ar: {
    // The isolate keeps the brackets of "2 (a)" in their order.
    number: (number) => `الفقرة \u2066${number}\u2069`,
    preamble: (position) => `الفقرة ${position} من الديباجة`,
    annex: (title) => `المرفق «${title}»`,
    words: (words) => `المقطع «${words}»`,
  },
  fr: {
    number: (number) => `le paragraphe ${number}`,
    preamble: (position) => `l’alinéa ${position} du préambule`,
    annex: (title) => `l’annexe «\u00a0${title}\u00a0»`,
    words: (words) => `le passage «\u00a0${words}\u00a0»`,
  },
  es: {
    number: (number) => `el párrafo ${number}`,
    preamble: (position) => `el párrafo ${position} del preámbulo`,
    annex: (title) => `el anexo «${title}»`,
    words: (words) => `el pasaje «${words}»`,
  },
};
