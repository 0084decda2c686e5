import type { Context } from "../../../platform/graphql/context.js";
import { type Locale, textIn } from "../../../platform/graphql/locale.js";
import { loadCorrectedParagraphs, loadCorrectedTitle, loadCorrigenda } from "../../corrigenda/corrigendum.loaders.js";
import { labelOf } from "../../recommendation/numbering.rules.js";
import { Conformity } from "../../recommendation/recommendation-version.entity.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import {
  paragraphsOf,
  type PlacedParagraph,
  textsOf,
  versionsOf,
} from "../../recommendation/recommendation.loaders.js";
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

/** As in the conclusions, a translation counts only once it is checked. */
async function loadLanguage(context: Context, adopted: Recommendation, wanted: Locale) {
  const version = (await context.load(versionsOf, adopted.id)).find(({ number }) => number === adopted.currentVersion)!;
  const translation = (await context.load(textsOf, version.id)).find((one) => one.locale === wanted);
  const locale = translation && translation.conformity !== Conformity.DRAFT ? wanted : version.originalLocale;
  return { versionId: version.id, locale };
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
