import { Args, ArgsType, Ctx, Field, FieldResolver, Int, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { rejectArgument } from "../../../platform/graphql/input.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Recommendation } from "../../recommendation/recommendation.entity.js";
import { isAdopted } from "../../recommendation/recommendation.rules.js";
import { loadCorrectedText } from "./adopted-text.js";
import { AdoptedText } from "./summary-record.types.js";

@ArgsType()
class CorrectedTextArgs {
  @Field(() => Locale, { defaultValue: Locale.EN, description: "The reader's language." })
  locale!: Locale;

  @Field(() => Int, { nullable: true, description: "How many paragraphs to return, at least 1; all if omitted." })
  paragraphLimit?: number | null;
}

@Resolver(() => Recommendation)
export class RecommendationAdoptedTextResolver {
  @shareable
  @FieldResolver(() => AdoptedText, {
    nullable: true,
    description:
      'The adopted wording with its later translations and its corrigenda, whose numbers follow the title, such as "(Corr.1)". Null unless the text is adopted.',
  })
  async correctedText(
    @Root() text: Recommendation,
    @Args(() => CorrectedTextArgs) { locale, paragraphLimit }: CorrectedTextArgs,
    @Ctx() context: Context,
  ): Promise<AdoptedText | null> {
    const limit = paragraphLimit ?? Infinity;
    if (limit < 1) rejectArgument("paragraphLimit", "this must be at least 1.");
    if (!isAdopted(text)) return null;
    const whole = await loadCorrectedText(context, text, locale);
    return { ...whole, paragraphs: whole.paragraphs.slice(0, limit) };
  }
}
