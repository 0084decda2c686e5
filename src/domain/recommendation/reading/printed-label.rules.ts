import type { Locale } from "../../../platform/graphql/locale.js";
import { type Count, countParagraphs, labelOf } from "../numbering.rules.js";
import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import type { Structured } from "../structure.rules.js";
import { sectionNumbersOf, typedNumbersOf } from "./typed-number.rules.js";

/** Returns what is printed before some words. A heading or an annex without a title has its typed number as its words, and no second one. */
export function printedLabel(count: Count, locale: `${Locale}`, words: string | null): string | null {
  const { level } = count;
  const canBeBare =
    (level === ParagraphLevel.HEADING || level === ParagraphLevel.ANNEX) && words?.includes("\n") === false;
  const numbers = canBeBare ? [...typedNumbersOf(words), ...sectionNumbersOf(words)] : [];
  return numbers.some(({ rest, ordinals }) => rest === "" && level in ordinals) ? null : labelOf(count, locale);
}

/** The same for each paragraph of a text. */
export function paragraphLabels(
  paragraphs: readonly (Structured & { readonly text?: string })[],
  locale: `${Locale}`,
): (string | null)[] {
  return countParagraphs(paragraphs).map((count, index) =>
    printedLabel(count, locale, paragraphs[index]!.text ?? null),
  );
}
