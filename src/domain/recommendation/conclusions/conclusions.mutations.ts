import { Ctx, Field, ID, InputType, Int, Resolver } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput, InvalidState, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { Recommendation } from "../recommendation.entity.js";
import { undecidedOf } from "./conclusions.loaders.js";
import type { ConclusionsService } from "./conclusions.service.js";
import { ConclusionsObject, UNDECIDED } from "./conclusions.types.js";

@InputType({ description: "The preamble of the conclusions in one language." })
class PreambleInput {
  @Field(() => Locale, { description: "The language. It must be a working language of the conference." })
  locale!: Locale;

  @Field(() => String, { description: "The text, up to 20,000 characters." })
  text!: string;
}

@InputType({ description: "Input for creating or replacing the draft of the conclusions." })
export class ArrangeConclusionsInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => [ID], { description: "The endorsed recommendations in the order of the document, at most 500." })
  recommendationIds!: string[];

  @Field(() => [PreambleInput], {
    description: "The preamble, with at most one text for each language. The list may be empty.",
  })
  preamble!: PreambleInput[];

  @Field(() => Int, {
    description:
      "The version of the draft that is replaced, or 0 if there is no draft yet. If it is not the current version, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;
}

const ArrangeConclusions = mutationResult(
  "arrangeConclusions",
  "The draft of the conclusions was saved.",
  { conclusions: [ConclusionsObject, "The draft."] },
  [InvalidInput, InvalidState, StaleVersion],
);

@InputType({ description: "Input for publishing the conclusions of a conference." })
export class PublishConclusionsInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => Int, {
    nullable: true,
    description:
      "The version of the draft that the user has seen. If it is not the current version, the mutation returns `StaleVersion`. If omitted, the current draft is published.",
  })
  expectedVersion?: number | null;
}

const PublishConclusions = mutationResult(
  "publishConclusions",
  "The conclusions were published.",
  {
    conclusions: [ConclusionsObject, "The published document."],
    undecidedRecommendations: [[Recommendation], UNDECIDED],
  },
  [InvalidState, StaleVersion],
);

/** Mutations on the conclusions, the final document of a conference. */
@Resolver()
export class ConclusionsMutations {
  constructor(private readonly conclusions: ConclusionsService) {}

  @mutation(
    ArrangeConclusions,
    "Creates or replaces the draft of the conclusions: the endorsed recommendations in order, with a preamble. Only the secretariat may do this, and only until the conclusions are published.",
  )
  async arrangeConclusions(
    @input(ArrangeConclusionsInput) input: ArrangeConclusionsInput,
    @currentViewer viewer: Viewer,
  ) {
    return ArrangeConclusions.success({
      conclusions: new ConclusionsObject(await this.conclusions.arrange(viewer, input)),
    });
  }

  @mutation(
    PublishConclusions,
    "Publishes the conclusions to all participants. They cannot be changed afterwards. The draft must contain all endorsed recommendations. Undecided ones do not prevent it: read `Conference.undecidedRecommendations` first. Only the secretariat may do this. Safe to repeat.",
  )
  async publishConclusions(
    @input(PublishConclusionsInput) input: PublishConclusionsInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    const document = await this.conclusions.publish(viewer, input);
    return PublishConclusions.success({
      conclusions: new ConclusionsObject(document),
      undecidedRecommendations: await context.load(undecidedOf, document.conclusions.conferenceId),
    });
  }
}
