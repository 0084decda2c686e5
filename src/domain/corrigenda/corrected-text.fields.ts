import { Arg, Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import { rejectArgument } from "../../platform/graphql/input.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { DraftingGroup } from "../drafting/groups/drafting-group.entity.js";
import { Paragraph } from "../recommendation/paragraphs/paragraph.types.js";
import { RecommendationVersion } from "../recommendation/versions/recommendation-version.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { recommendationById, versionsOf, textsOf } from "../recommendation/recommendation.loaders.js";
import { isAdopted } from "../recommendation/recommendation.rules.js";
import { admissionOf, mayPreside, viewerRoleIn } from "../round-table/admission.policy.js";
import { mayConfirm, officeOf, staffOf } from "../round-table/second-person.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import { corrigendaOf, loadCorrigenda } from "./corrigendum.loaders.js";
import { Corrigendum, OriginCorrigendum } from "./corrigendum.types.js";
import { loadOriginCorrigenda } from "./origin-corrigenda.js";
import { loadChangedText, loadCorrectedParagraphs, loadCorrectedTitle, takesLateWords } from "./shown-text.loaders.js";

const LANGUAGE = { nullable: true, description: "The language; the original language if omitted." } as const;

const groupAt = rowBy(DraftingGroup, "roundTableId");

@Resolver(() => Recommendation)
export class RecommendationCorrigendaResolver {
  @shareable
  @FieldResolver(() => String, {
    description:
      "The title in the given language, or in its original language if there is no translation. It has the corrigenda and the later translations of an adopted text.",
  })
  title(
    @Root() text: Recommendation,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<string> | string {
    return isAdopted(text)
      ? loadCorrectedTitle(context, text, locale)
      : textIn(locale, text.title, text.titleTranslations);
  }

  @shareable
  @FieldResolver(() => String, {
    description:
      "The text in the given language, or in its original language if there is no complete translation. It has the corrigenda and the later translations of an adopted text; `currentVersion` keeps the words that were voted on.",
  })
  async text(
    @Root() text: Recommendation,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<string> {
    const shown = await loadChangedText(context, text);
    if (shown) return (locale && shown.textIn(locale)) ?? shown.textIn(shown.version.originalLocale)!;
    const { id, originalLocale } = (await context.load(versionsOf, text.id)).find(
      ({ number }) => number === text.currentVersion,
    )!;
    const texts = await context.load(textsOf, id);
    return (texts.find((one) => one.locale === locale) ?? texts.find((one) => one.locale === originalLocale)!).text;
  }

  @shareable
  @FieldResolver(() => [Corrigendum], {
    description:
      "The corrigenda to the adopted version in all languages, by number. If the adoption is annulled, their words become a new version, and they leave this list.",
  })
  corrigenda(@Root() text: Recommendation, @Ctx() context: Context): Promise<Corrigendum[]> {
    return loadCorrigenda(context, text);
  }

  @shareable
  @FieldResolver(() => [Corrigendum], {
    description: "The corrigenda that wait for a second person, at most one for each language. Empty except for staff.",
  })
  async proposedCorrigenda(@Root() text: Recommendation, @Ctx() context: Context): Promise<Corrigendum[]> {
    if (!isAdopted(text) || (await viewerRoleIn(context, text.roundTableId)) !== "STAFF") return [];
    return (await context.load(corrigendaOf, text.id)).filter(({ state }) => state === CorrigendumState.PROPOSED);
  }

  @shareable
  @FieldResolver(() => [OriginCorrigendum], {
    description:
      "The corrigenda to the texts from which this one was forwarded or merged, unless `corrigenda` repeats them. Those that are not missing need no step.",
  })
  originCorrigenda(@Root() text: Recommendation, @Ctx() context: Context): Promise<OriginCorrigendum[]> {
    return loadOriginCorrigenda(context, text);
  }

  @FieldResolver(() => Boolean, {
    description:
      "Whether the text is adopted, and the languages that were not checked at the vote can still be translated. This ends when the conclusions are published.",
  })
  async takesLateTranslations(@Root() text: Recommendation, @Ctx() context: Context): Promise<boolean> {
    return isAdopted(text) && context.load(takesLateWords, text.id);
  }

  @FieldResolver(() => Boolean, {
    description: "Whether the text is adopted, and the viewer may propose and withdraw corrigenda to it.",
  })
  async mayProposeCorrigendum(@Root() text: Recommendation, @Ctx() context: Context): Promise<boolean> {
    const admission = isAdopted(text) && (await admissionOf(context, text.roundTableId));
    return !!admission && mayPreside(admission) && !(await context.load(groupAt, text.roundTableId));
  }

  @FieldResolver(() => Boolean, {
    description:
      "Whether nobody could confirm a corrigendum that the viewer proposes; false unless `mayProposeCorrigendum`. The secretariat can add a person with `addStaff`.",
  })
  async lacksSecondPerson(@Root() text: Recommendation, @Ctx() context: Context): Promise<boolean> {
    if (!(await this.mayProposeCorrigendum(text, context))) return false;
    const admission = (await admissionOf(context, text.roundTableId))!;
    const proposal = { proposedById: admission.participationId, proposedAs: officeOf(admission) };
    return !(await context.load(staffOf, text.roundTableId)).some((person) => mayConfirm(person, proposal));
  }
}

@Resolver(() => RecommendationVersion)
export class CorrectedVersionResolver {
  @shareable
  @FieldResolver(() => [Paragraph], {
    description: "As `paragraphs`, with the corrigenda and the later translations if this version is adopted.",
  })
  async correctedParagraphs(
    @Root() { id, recommendationId, originalLocale }: RecommendationVersion,
    @Arg("locale", () => Locale, LANGUAGE) wanted: Locale | null,
    @Arg("paragraphLimit", () => Int, {
      nullable: true,
      description: "Returns only so many paragraphs from the beginning; all if omitted.",
    })
    paragraphLimit: number | null,
    @Ctx() context: Context,
  ): Promise<Paragraph[]> {
    const limit = paragraphLimit ?? Infinity;
    if (limit < 1) rejectArgument("paragraphLimit", "this must be at least 1.");
    const locale = wanted ?? originalLocale;
    const text = (await context.load(recommendationById, recommendationId))!;
    const paragraphs = await loadCorrectedParagraphs(context, text, id);
    return paragraphs.slice(0, limit).map((one) => ({
      ...one,
      locale,
      text: one.texts.find((words) => words.locale === locale)?.text ?? null,
    }));
  }
}
