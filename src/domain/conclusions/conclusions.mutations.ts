import { Ctx, Resolver } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, safeToRepeat } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { ArrangeConclusionsInput, PublishConclusionsInput } from "./conclusions.inputs.js";
import { undecidedOf } from "./conclusions.loaders.js";
import type { ConclusionsService } from "./conclusions.service.js";
import { ConclusionsObject, UNDECIDED } from "./conclusions.types.js";

const ArrangeConclusions = mutationResult(
  "arrangeConclusions",
  "The draft of the conclusions was saved.",
  { conclusions: [ConclusionsObject, "The draft."] },
  [InvalidInput, InvalidState, StaleVersion],
);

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

  @safeToRepeat
  @mutation(
    PublishConclusions,
    "Publishes the conclusions to all participants. They cannot be changed afterwards, but a text can get a corrigendum. The draft must contain all endorsed recommendations. Undecided ones do not prevent it: read `Conference.undecidedRecommendations` first. Only the secretariat may do this.",
  )
  async publishConclusions(
    @input(PublishConclusionsInput) input: PublishConclusionsInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    const document = await this.conclusions.publish(viewer, input);
    return PublishConclusions.success({
      conclusions: new ConclusionsObject(document),
      undecidedRecommendations: await context.load(undecidedOf, input.conferenceId.toLowerCase()),
    });
  }
}
