import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import {
  IdempotencyConflict,
  InvalidInput,
  InvalidState,
  StaleVersion,
} from "../../../platform/graphql/domain-errors.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { input, mutation, mutationResult, RetryableInput } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { Recommendation } from "../recommendation.entity.js";
import type { ForwardingService } from "./forwarding.service.js";
import type { MergeService } from "./merge.service.js";

@InputType({ description: "Input for forwarding a recommendation to the plenary." })
export class ForwardRecommendationInput extends RetryableInput {
  @Field(() => ID, { description: "The recommendation. A round table other than the plenary must have adopted it." })
  recommendationId!: string;

  @Field(() => ID, {
    nullable: true,
    description:
      "The agenda item of the plenary for the copy, one of `Recommendation.forwardingTargets`. If omitted, whatever the subject of the text, the server takes the first DECISION item that is not closed or deferred or, if there is none, the first other such item.",
  })
  agendaItemId?: string | null;
}

const ForwardRecommendation = mutationResult(
  "forwardRecommendation",
  "The recommendation was forwarded to the plenary.",
  {
    recommendation: [Recommendation, "The recommendation that was forwarded."],
    forwarded: [
      Recommendation,
      "The copy in the plenary; null if the viewer is not admitted to the plenary.",
      "nullable",
    ],
  },
  [InvalidInput, InvalidState, IdempotencyConflict],
);

@InputType({ description: "Input for merging recommendations of the plenary." })
export class MergeRecommendationsInput extends RetryableInput {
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

  @Field(() => Locale, {
    nullable: true,
    description:
      "The original language of the new text. All merged texts must be ORIGINAL or CONFORMED in it. If omitted, it is the original language of the first recommendation.",
  })
  locale?: Locale | null;
}

const MergeRecommendations = mutationResult(
  "mergeRecommendations",
  "The recommendations were merged.",
  { recommendation: [Recommendation, "The new recommendation. Its `origins` are the merged recommendations."] },
  [InvalidInput, InvalidState, StaleVersion, IdempotencyConflict],
);

/** Mutations that forward recommendations to the plenary and merge them there. */
@Resolver()
export class ForwardingMutations {
  constructor(
    private readonly forwarding: ForwardingService,
    private readonly merges: MergeService,
  ) {}

  @mutation(
    ForwardRecommendation,
    "Forwards an adopted recommendation to the plenary, as a copy with the same sponsors and translations. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async forwardRecommendation(
    @input(ForwardRecommendationInput) input: ForwardRecommendationInput,
    @currentViewer viewer: Viewer,
  ) {
    return ForwardRecommendation.success(await this.forwarding.forward(viewer, input));
  }

  @mutation(
    MergeRecommendations,
    "Merges several recommendations of the plenary into a new one. The origin of each paragraph stays visible. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async mergeRecommendations(
    @input(MergeRecommendationsInput) input: MergeRecommendationsInput,
    @currentViewer viewer: Viewer,
  ) {
    return MergeRecommendations.success({ recommendation: await this.merges.merge(viewer, input) });
  }
}
