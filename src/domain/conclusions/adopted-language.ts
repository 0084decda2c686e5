import type { Context } from "../../platform/graphql/context.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { Conformity, type RecommendationVersion } from "../recommendation/recommendation-version.entity.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { textsOf, versionsOf } from "../recommendation/recommendation.loaders.js";

interface AdoptedLanguage {
  readonly version: RecommendationVersion;
  /** The wanted language, or the original one if none is wanted. */
  readonly locale: Locale;
  /** Whether it is the original or a checked translation. Conclusions and records show no other. */
  readonly isConformed: boolean;
}

export async function loadAdoptedLanguage(
  context: Context,
  text: Recommendation,
  wanted: Locale | null,
): Promise<AdoptedLanguage> {
  const version = (await context.load(versionsOf, text.id)).find(({ number }) => number === text.currentVersion)!;
  const locale = wanted ?? version.originalLocale;
  const language = (await context.load(textsOf, version.id)).find((one) => one.locale === locale);
  return { version, locale, isConformed: !!language && language.conformity !== Conformity.DRAFT };
}
