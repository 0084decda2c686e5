import type { Context } from "../../../platform/graphql/context.js";
import { type Locale, textIn } from "../../../platform/graphql/locale.js";
import { loadAdoptedLanguage } from "../../conclusions/adopted-language.js";
import { loadCorrectedParagraphs, loadCorrectedTitle, loadCorrigenda } from "../../corrigenda/corrigendum.loaders.js";
import { labelOf } from "../../recommendation/numbering.rules.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { paragraphsOf, type PlacedParagraph } from "../../recommendation/recommendation.loaders.js";
import { marksOf } from "../contents/corrigenda.js";
import type { AdoptedText } from "./summary-record.types.js";

/** Returns the wording of an adopted text. */
export async function loadAdoptedText(context: Context, adopted: Recommendation, wanted: Locale): Promise<AdoptedText> {
  const { versionId, locale } = await loadLanguage(context, adopted, wanted);
  const title = textIn(locale, adopted.title, adopted.titleTranslations);
  return adoptedText(locale, title, await context.load(paragraphsOf, versionId));
}

/** Returns the same with its corrigenda, which the title names. */
export async function loadCorrectedText(context: Context, text: Recommendation, wanted: Locale): Promise<AdoptedText> {
  const { versionId, locale } = await loadLanguage(context, text, wanted);
  const corrigenda = await loadCorrigenda(context, text);
  const marks = marksOf(corrigenda);
  const title = await loadCorrectedTitle(context, text, corrigenda, locale);
  const paragraphs = await loadCorrectedParagraphs(context, versionId, corrigenda);
  return adoptedText(locale, marks.length > 0 ? `${title} (${marks.join(", ")})` : title, paragraphs);
}

/** A translation that is not checked gives way to the original. */
async function loadLanguage(
  context: Context,
  text: Recommendation,
  wanted: Locale,
): Promise<{ versionId: string; locale: Locale }> {
  const { version, isConformed } = await loadAdoptedLanguage(context, text, wanted);
  return { versionId: version.id, locale: isConformed ? wanted : version.originalLocale };
}

function adoptedText(locale: Locale, title: string, paragraphs: readonly PlacedParagraph[]): AdoptedText {
  return {
    locale,
    title,
    paragraphs: paragraphs.map(({ level, count, texts }) => ({
      level,
      label: labelOf(count, locale),
      text: texts.find((one) => one.locale === locale)!.text,
    })),
  };
}
