import type { Context } from "../../platform/graphql/context.js";
import type { Locale } from "../../platform/graphql/locale.js";
import type { TranslationMark } from "../corrigenda/corrigendum.enums.js";
import { loadCorrectedParagraphs, loadCorrectedTitle, loadPrintedText } from "../corrigenda/shown-text.loaders.js";
import { Conformity, type RecommendationVersion } from "../recommendation/versions/recommendation-version.entity.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { type PlacedParagraph, textsOf, versionsOf } from "../recommendation/recommendation.loaders.js";

interface AdoptedLanguage {
  readonly version: RecommendationVersion;
  /** The wanted language, or the original one if none is wanted. */
  readonly locale: Locale;
  /** Whether it is the original, or a translation that was checked at the vote. */
  readonly isVoted: boolean;
  /** Also true if it was checked later. Conclusions and records show no other language. */
  readonly isPrinted: boolean;
  /** Empty unless it is printed. */
  readonly marks: readonly TranslationMark[];
}

export async function loadAdoptedLanguage(
  context: Context,
  text: Recommendation,
  wanted: Locale | null,
): Promise<AdoptedLanguage> {
  const version = (await context.load(versionsOf, text.id)).find(({ number }) => number === text.currentVersion)!;
  const locale = wanted ?? version.originalLocale;
  const language = (await context.load(textsOf, version.id)).find((one) => one.locale === locale);
  const isVoted = !!language && language.conformity !== Conformity.DRAFT;
  const { isPrinted = isVoted, marks = [] } = (await loadPrintedText(context, text))?.language(locale) ?? {};
  return { version, locale, isVoted, isPrinted, marks: isPrinted ? marks : [] };
}

/** Returns the corrected title of an adopted text in a language, or the original one if it is not translated. */
export function loadPrintedTitle(context: Context, text: Recommendation, locale: Locale | null): Promise<string> {
  return loadCorrectedTitle(context, text, locale, loadPrintedText);
}

/** Returns the paragraphs of the adopted version with the corrected words, in all languages. */
export function loadPrintedParagraphs(
  context: Context,
  text: Recommendation,
  versionId: string,
): Promise<PlacedParagraph[]> {
  return loadCorrectedParagraphs(context, text, versionId, loadPrintedText);
}
