import type { Context } from "../../../platform/graphql/context.js";
import { type Locale, textIn } from "../../../platform/graphql/locale.js";
import { labelOf } from "../../recommendation/numbering.rules.js";
import { Conformity } from "../../recommendation/recommendation-version.entity.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { paragraphsOf, textsOf, versionsOf } from "../../recommendation/recommendation.loaders.js";
import type { AdoptedText } from "./summary-record.types.js";

/** Returns the wording of an adopted text. As in the conclusions, a translation counts only once it is checked. */
export async function loadAdoptedText(context: Context, adopted: Recommendation, wanted: Locale): Promise<AdoptedText> {
  const version = (await context.load(versionsOf, adopted.id)).find(({ number }) => number === adopted.currentVersion)!;
  const translation = (await context.load(textsOf, version.id)).find((one) => one.locale === wanted);
  const locale = translation && translation.conformity !== Conformity.DRAFT ? wanted : version.originalLocale;
  const paragraphs = await context.load(paragraphsOf, version.id);
  return {
    locale,
    title: textIn(locale, adopted.title, adopted.titleTranslations),
    paragraphs: paragraphs.map(({ level, count, texts }) => ({
      level,
      label: labelOf(count, locale),
      text: texts.find((one) => one.locale === locale)!.text,
    })),
  };
}
