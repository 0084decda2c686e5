import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";

@InputType({ description: "Input for forwarding a recommendation to the plenary." })
export class ForwardRecommendationInput {
  @Field(() => ID, { description: "The recommendation. A round table other than the plenary must have adopted it." })
  recommendationId!: string;

  @Field(() => ID, {
    nullable: true,
    description:
      "The agenda item of the plenary for the copy, one of `Recommendation.forwardingTargets`. It can be omitted if only one is open, or if one has the title of the text's own item.",
  })
  agendaItemId?: string | null;
}

@InputType({ description: "Input for moving a recommendation to another agenda item." })
export class MoveRecommendationInput {
  @Field(() => ID, { description: "The recommendation. It must be DRAFT, PROPOSED or UNDER_CONSIDERATION." })
  recommendationId!: string;

  @Field(() => ID, { description: "An agenda item of the same round table that is not closed or deferred." })
  agendaItemId!: string;
}

@InputType({ description: "A paragraph of a merged text that is another wording of one that is kept." })
export class MergeAlternativeInput {
  @Field(() => ID, { description: "The `paragraphId` of the other wording. It must not be in `paragraphIds`." })
  paragraphId!: string;

  @Field(() => ID, { description: "The paragraph that it would replace: one of `paragraphIds`, of the same kind." })
  insteadOfId!: string;
}

@InputType({ description: "Input for merging recommendations of the plenary." })
export class MergeRecommendationsInput {
  @Field(() => ID, { description: "The agenda item of the plenary for the new recommendation." })
  agendaItemId!: string;

  @Field(() => [ID], {
    description: "The recommendations to merge, 2 to 20. Their order determines the order of the paragraphs.",
  })
  recommendationIds!: string[];

  @Field(() => [Int], {
    nullable: true,
    description:
      "The number of the version of each recommendation that the sender has read, in the order of `recommendationIds`; those with the first wording if omitted. Another one gives `StaleVersion`.",
  })
  expectedVersions?: number[] | null;

  @Field(() => String, {
    description:
      "The title of the new recommendation, up to 300 characters. Unless one of the merged texts has this title, it needs translations: see `VersionLanguage.isChecked`.",
  })
  title!: string;

  @Field(() => [ID], {
    nullable: true,
    description:
      "The `paragraphId` of each paragraph of the new text, in order, with the preambular paragraphs first and annexes last. Sub-paragraphs and the content of an annex must follow their parent. If omitted, all paragraphs are used. Identical paragraphs become one (`VersionLanguage.mergeKeys`).",
  })
  paragraphIds?: string[] | null;

  @Field(() => [MergeAlternativeInput], {
    nullable: true,
    description:
      "Other wordings of the paragraphs that are kept; none if omitted. Each distinct one, at most 100, becomes a REPLACE amendment of the chair to the new text, with its translations. Nothing may be lost: each paragraph of the merged texts must be in `paragraphIds`, identical to one of them, or listed here.",
  })
  alternatives?: MergeAlternativeInput[] | null;

  @Field(() => Locale, {
    nullable: true,
    description:
      "The original language of the new text. All merged texts must be ORIGINAL or CONFORMED in it. If omitted, it is the original language of the first recommendation.",
  })
  locale?: Locale | null;
}
