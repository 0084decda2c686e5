import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";

@InputType({ description: "Input for forwarding a recommendation to the plenary." })
export class ForwardRecommendationInput {
  @Field(() => ID, { description: "The recommendation. A round table other than the plenary must have adopted it." })
  recommendationId!: string;

  @Field(() => ID, {
    nullable: true,
    description:
      "The agenda item of the plenary for the copy, one of `Recommendation.forwardingTargets`. If omitted, whatever the subject of the text, the server takes the first DECISION item that is not closed or deferred or, if there is none, the first other such item.",
  })
  agendaItemId?: string | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "If true, the text is not forwarded while the annulment of a ballot on it is proposed. Send it: afterwards, the annulment cannot be confirmed.",
  })
  unlessAnnulmentProposed?: boolean | null;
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
      "The number of the version of each recommendation that the user has seen, in the order of `recommendationIds`. If one is no longer current, the mutation returns `StaleVersion`. If omitted, the current versions are merged.",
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
      "Other wordings of the paragraphs that are kept. Each distinct one becomes a REPLACE amendment of the chair to the new text, with its translations. If this is sent, even empty, nothing may be left out: each paragraph of the merged texts must be in `paragraphIds`, identical to one of them, or listed here.",
  })
  alternatives?: MergeAlternativeInput[] | null;

  @Field(() => Locale, {
    nullable: true,
    description:
      "The original language of the new text. All merged texts must be ORIGINAL or CONFORMED in it. If omitted, it is the original language of the first recommendation.",
  })
  locale?: Locale | null;
}
