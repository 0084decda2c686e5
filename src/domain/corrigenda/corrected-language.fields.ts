import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { keptTranslationsOf } from "../recommendation/translations/kept-translations.loaders.js";
import { OutdatedTranslation, VersionLanguage } from "../recommendation/paragraphs/paragraph.types.js";
import { Conformity } from "../recommendation/versions/recommendation-version.entity.js";
import { recommendationById, versionById } from "../recommendation/recommendation.loaders.js";
import { outdatedTextsOf } from "../recommendation/translations/outdated-translations.loaders.js";
import { TranslationMark } from "./corrigendum.enums.js";
import { loadChangedText } from "./shown-text.loaders.js";
import type { Place, ShownText } from "./shown-text.js";

/** The fields of a language that also depend on what stands beside an adopted version. */
@Resolver(() => VersionLanguage)
export class CorrectedLanguageResolver {
  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description: "As `title`, with the corrigenda and what was translated after the adoption.",
  })
  async correctedTitle(@Root() language: VersionLanguage, @Ctx() context: Context): Promise<string | null> {
    return (await loadShown(context, language))?.wordsAt(null, language.locale) ?? language.title;
  }

  @shareable
  @FieldResolver(() => Conformity, {
    nullable: true,
    description:
      "As `conformity`, for `correctedParagraphs`. After the adoption, `conformity` says what was voted on. This becomes DRAFT when a corrigendum changes words of the original, and CONFORMED with a later check.",
  })
  async correctedConformity(@Root() language: VersionLanguage, @Ctx() context: Context): Promise<Conformity | null> {
    return ((await loadShown(context, language))?.language(language.locale) ?? language).conformity;
  }

  @shareable
  @FieldResolver(() => [TranslationMark], {
    description: "What has happened to this language since the adoption. Empty for a version that is not adopted.",
  })
  async marks(@Root() language: VersionLanguage, @Ctx() context: Context): Promise<readonly TranslationMark[]> {
    return (await loadShown(context, language))?.language(language.locale).marks ?? [];
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether nothing is left to translate: `correctedConformity` is ORIGINAL or CONFORMED, and `correctedTitle` exists and is not outdated. A missing title does not prevent a ballot.",
  })
  async isChecked(@Root() language: VersionLanguage, @Ctx() context: Context): Promise<boolean> {
    const shown = await loadShown(context, language);
    const title = shown ? shown.currentWordsAt(null, language.locale) : language.title;
    const { conformity } = shown?.language(language.locale) ?? language;
    return title != null && conformity !== null && conformity !== Conformity.DRAFT;
  }

  @shareable
  @FieldResolver(() => [OutdatedTranslation], {
    description:
      "The earlier translations of those `missingParagraphs` whose original has changed since, unless they were translated after the adoption. A client can show them, marked as outdated.",
  })
  async outdated(@Root() language: VersionLanguage, @Ctx() context: Context): Promise<OutdatedTranslation[]> {
    return (await loadEarlier(context, language)).filter(({ index }) => index !== null);
  }

  @shareable
  @FieldResolver(() => [OutdatedTranslation], {
    description:
      "The translations that have stayed although an editorial correction or a corrigendum changed words of their paragraph. They are outdated until somebody translates the paragraph again or checks the language.",
  })
  async keptAfterCorrection(
    @Root() language: VersionLanguage,
    @Ctx() context: Context,
  ): Promise<OutdatedTranslation[]> {
    return (await loadKept(context, language)).filter(({ index }) => index !== null);
  }

  @shareable
  @FieldResolver(() => OutdatedTranslation, {
    nullable: true,
    description:
      "The translation of an earlier title; null if there is none, or if the present title was translated since.",
  })
  async outdatedTitle(@Root() language: VersionLanguage, @Ctx() context: Context): Promise<OutdatedTranslation | null> {
    const all = await Promise.all([loadKept(context, language), loadEarlier(context, language)]);
    return all.flat().find(({ index }) => index === null) ?? null;
  }
}

async function loadShown(context: Context, { versionId }: VersionLanguage): Promise<ShownText | null> {
  const { recommendationId } = (await context.load(versionById, versionId))!;
  const shown = await loadChangedText(context, (await context.load(recommendationById, recommendationId))!);
  return shown?.version.id === versionId ? shown : null;
}

/** Returns the translations that this language has, and that a correction of the original has outdated. */
async function loadKept(context: Context, language: VersionLanguage): Promise<OutdatedTranslation[]> {
  const { versionId, locale } = language;
  const shown = await loadShown(context, language);
  if (shown) return shown.language(locale).outdated.map((place) => outdatedAt(shown, place, language));
  return (await context.load(keptTranslationsOf, versionId)).filter((kept) => kept.locale === locale);
}

/** Returns the translations that earlier versions had of what this language lacks. */
async function loadEarlier(context: Context, language: VersionLanguage): Promise<OutdatedTranslation[]> {
  const [all, shown] = await Promise.all([
    context.load(outdatedTextsOf, language.versionId),
    loadShown(context, language),
  ]);
  return all.filter(
    ({ locale, paragraphId, index }) =>
      locale === language.locale && shown?.wordsAt(index === null ? null : paragraphId, locale) === undefined,
  );
}

function outdatedAt(shown: ShownText, place: Place, { versionId, locale }: VersionLanguage): OutdatedTranslation {
  const { recommendationId, number: version, originalLocale } = shown.version;
  return {
    ...shown.wordingAt(place, locale)!,
    paragraphId: place ?? recommendationId,
    index: place === null ? null : shown.places.indexOf(place) - 1,
    presentOriginal: shown.originalAt(place),
    version,
    versionId,
    locale,
    originalLocale,
  };
}
