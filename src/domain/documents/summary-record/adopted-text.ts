import type { Context } from "../../../platform/graphql/context.js";
import { type Locale, textIn } from "../../../platform/graphql/locale.js";
import { loadAdoptedLanguage, loadPrintedParagraphs, loadPrintedTitle } from "../../conclusions/adopted-language.js";
import { loadCorrigenda } from "../../corrigenda/corrigendum.loaders.js";
import { printedLabel } from "../../recommendation/reading/printed-label.rules.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { paragraphsOf, type PlacedParagraph } from "../../recommendation/recommendation.loaders.js";
import { marksOf } from "../contents/corrigenda.js";
import type { AdoptedText } from "./summary-record.types.js";

/** Returns the wording that was voted on. A translation that was not checked then gives way to the original. */
export async function loadAdoptedText(context: Context, adopted: Recommendation, wanted: Locale): Promise<AdoptedText> {
  const { version, isVoted } = await loadAdoptedLanguage(context, adopted, wanted);
  const locale = isVoted ? wanted : version.originalLocale;
  const title = textIn(locale, adopted.title, adopted.titleTranslations);
  return adoptedText(locale, title, await context.load(paragraphsOf, version.id));
}

/** Returns the same with later translations, and with its corrigenda, which the title names. */
export async function loadCorrectedText(context: Context, text: Recommendation, wanted: Locale): Promise<AdoptedText> {
  const { version, isPrinted, marks } = await loadAdoptedLanguage(context, text, wanted);
  const locale = isPrinted ? wanted : version.originalLocale;
  const numbers = marksOf(await loadCorrigenda(context, text));
  const title = await loadPrintedTitle(context, text, locale);
  const paragraphs = await loadPrintedParagraphs(context, text, version.id);
  return { ...adoptedText(locale, numbers.length > 0 ? `${title} (${numbers.join(", ")})` : title, paragraphs), marks };
}

function adoptedText(locale: Locale, title: string, paragraphs: readonly PlacedParagraph[]): AdoptedText {
  return {
    locale,
    title,
    marks: [],
    paragraphs: paragraphs.map(({ level, count, texts }) => {
      const { text } = texts.find((one) => one.locale === locale)!;
      return { level, label: printedLabel(count, locale, text), text };
    }),
  };
}
