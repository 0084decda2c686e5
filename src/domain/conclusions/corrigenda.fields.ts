import { Arg, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale } from "../../platform/graphql/locale.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { TranslationMark } from "../corrigenda/corrigendum.enums.js";
import { Corrigendum } from "../corrigenda/corrigendum.types.js";
import { joinText } from "../recommendation/paragraphs.rules.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { recommendationById } from "../recommendation/recommendation.loaders.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { loadAdoptedLanguage, loadPrintedParagraphs, loadPrintedTitle } from "./adopted-language.js";
import { Conclusion, paragraphsIn } from "./conclusions.fields.js";
import { ConclusionsItem, ConclusionsParagraph } from "./conclusions.types.js";
import { loadConformedCorrigenda } from "./corrigendum-readers.js";

const LANGUAGE = { nullable: true, description: "The language; the original language if omitted." } as const;
const TITLE = {
  description: "As `title`, with the corrigenda and the translations that were checked after the adoption.",
};
const PARAGRAPHS = {
  description: "As `paragraphs`, with the corrigenda and the translations that were checked after the adoption.",
};
const CORRECTED = "With the corrigenda, and the translations that were checked after the adoption.";
const MARKS = { description: "What readers of the corrected words in this language must know." };
const CORRIGENDA = {
  description: "The corrigenda to the original and the conformed translations, by number. No hash covers them.",
};

@Resolver(() => Conclusion)
export class ConclusionResolver {
  @shareable
  @FieldResolver(() => String, {
    description: `The title in one language, or the original title if there is no checked translation. ${CORRECTED}`,
  })
  title(
    @Root() { id }: Conclusion,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<string> {
    return correctedTitle(context, id, locale);
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description: `The text in one language; null if there is no checked translation. ${CORRECTED}`,
  })
  async text(
    @Root() { id }: Conclusion,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<string | null> {
    const texts = (await correctedParagraphs(context, id, locale)).map(({ text }) => text);
    return texts.every((text) => text !== null) ? joinText(texts) : null;
  }

  @shareable
  @FieldResolver(() => [ConclusionsParagraph], { description: `The paragraphs, in order. ${CORRECTED}` })
  paragraphs(
    @Root() { id }: Conclusion,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<ConclusionsParagraph[]> {
    return correctedParagraphs(context, id, locale);
  }

  @shareable
  @FieldResolver(() => [TranslationMark], MARKS)
  async marks(
    @Root() { id }: Conclusion,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<readonly TranslationMark[]> {
    return (await loadAdoptedLanguage(context, await loadText(context, id), locale)).marks;
  }

  @shareable
  @FieldResolver(() => [Corrigendum], CORRIGENDA)
  async corrigenda(@Root() { id }: Conclusion, @Ctx() context: Context): Promise<Corrigendum[]> {
    return loadConformedCorrigenda(context, await loadText(context, id));
  }
}

@Resolver(() => ConclusionsItem)
export class CorrectedItemResolver {
  @shareable
  @FieldResolver(() => String, TITLE)
  correctedTitle(
    @Root() { recommendationId }: ConclusionsItem,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<string> {
    return correctedTitle(context, recommendationId, locale);
  }

  @shareable
  @FieldResolver(() => [ConclusionsParagraph], PARAGRAPHS)
  correctedParagraphs(
    @Root() { recommendationId }: ConclusionsItem,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<ConclusionsParagraph[]> {
    return correctedParagraphs(context, recommendationId, locale);
  }

  @shareable
  @FieldResolver(() => [TranslationMark], MARKS)
  async marks(
    @Root() { recommendationId }: ConclusionsItem,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<readonly TranslationMark[]> {
    return (await loadAdoptedLanguage(context, await loadText(context, recommendationId), locale)).marks;
  }

  @shareable
  @FieldResolver(() => [Corrigendum], CORRIGENDA)
  async corrigenda(@Root() { recommendationId }: ConclusionsItem, @Ctx() context: Context): Promise<Corrigendum[]> {
    return loadConformedCorrigenda(context, await loadText(context, recommendationId));
  }

  @FieldResolver(() => Recommendation, {
    nullable: true,
    description: "The recommendation; null if the viewer is not admitted to the plenary.",
  })
  async recommendation(@Root() item: ConclusionsItem, @Ctx() context: Context): Promise<Recommendation | null> {
    const text = await loadText(context, item.recommendationId);
    return (await viewerRoleIn(context, text.roundTableId)) ? text : null;
  }
}

const loadText = async (context: Context, id: string): Promise<Recommendation> =>
  (await context.load(recommendationById, id))!;

async function correctedTitle(context: Context, id: string, wanted: Locale | null): Promise<string> {
  const text = await loadText(context, id);
  const { locale, isPrinted } = await loadAdoptedLanguage(context, text, wanted);
  return loadPrintedTitle(context, text, isPrinted ? locale : null);
}

async function correctedParagraphs(
  context: Context,
  id: string,
  wanted: Locale | null,
): Promise<ConclusionsParagraph[]> {
  const text = await loadText(context, id);
  const { version, locale, isPrinted } = await loadAdoptedLanguage(context, text, wanted);
  return paragraphsIn(await loadPrintedParagraphs(context, text, version.id), locale, isPrinted);
}
