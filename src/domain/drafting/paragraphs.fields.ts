import { Ctx, FieldResolver, ID, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { recommendationById } from "../recommendation/recommendation.loaders.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { ParagraphFocus } from "./paragraphs.entity.js";
import { focusOf, loadAgreedParagraphIds } from "./paragraphs.loaders.js";

@Resolver(() => RoundTable)
export class RoundTableFocusResolver {
  @shareable
  @FieldResolver(() => ParagraphFocus, {
    nullable: true,
    description:
      "What the chair has put on all screens; null if there is nothing. It is also null, without a `FocusEndedEvent`, while that text is decided or withdrawn, or its item is not under discussion.",
  })
  focus(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<ParagraphFocus | null> {
    return context.load(focusOf, id);
  }
}

@Resolver(() => ParagraphFocus)
export class ParagraphFocusResolver {
  @shareable
  @FieldResolver(() => Recommendation, { description: "The text." })
  async recommendation(@Root() focus: ParagraphFocus, @Ctx() context: Context): Promise<Recommendation> {
    return (await context.load(recommendationById, focus.recommendationId))!;
  }
}

@Resolver(() => Recommendation)
export class AgreedParagraphsResolver {
  @shareable
  @FieldResolver(() => [ID], {
    description:
      "The `paragraphId` of each paragraph that the chair has marked as agreed, in the order of the text. A paragraph is left out when its wording has changed, and while an amendment to it is open.",
  })
  agreedParagraphIds(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<string[]> {
    return loadAgreedParagraphIds(context, id);
  }
}
