import type { EntityManager } from "typeorm";
import { languageTag, type Locale } from "../../platform/graphql/locale.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { RecommendationVersion } from "../recommendation/recommendation-version.entity.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { paragraphsOf } from "../recommendation/recommendation.loaders.js";
import { inForce, readCorrigenda } from "./corrigendum.loaders.js";
import { correctedTitles, correctedWords, type Titles } from "./corrigendum.rules.js";

/** The current version of a text as people read it: with its corrigenda. */
export interface ShownText extends Titles {
  readonly version: RecommendationVersion;
  /** The title, which is null, and the paragraphs in order. */
  readonly places: readonly (string | null)[];
  /** Undefined if the text lacks the paragraph or the title in this language. */
  readonly wordsAt: (paragraphId: string | null, locale: Locale) => string | undefined;
}

export async function readShownText(tx: EntityManager, text: Recommendation): Promise<ShownText> {
  const version = await tx.findOneByOrFail(RecommendationVersion, {
    recommendationId: text.id,
    number: text.currentVersion,
  });
  const paragraphs = await findIn(tx, paragraphsOf, version.id);
  const texts = new Map(paragraphs!.map((one) => [one.paragraphId, one.texts]));
  const corrigenda = inForce(await readCorrigenda(tx, text.id));
  const titles = correctedTitles(text, version.originalLocale, corrigenda);
  const wordsAt = (paragraphId: string | null, locale: Locale): string | undefined => {
    if (paragraphId === null)
      return locale === version.originalLocale ? titles.title : titles.titleTranslations[languageTag(locale)];
    const adopted = texts.get(paragraphId)?.find((one) => one.locale === locale)?.text;
    return correctedWords(corrigenda, locale, paragraphId) ?? adopted;
  };
  return { ...titles, version, places: [null, ...texts.keys()], wordsAt };
}
