import { Field, ID, InputType, Int } from "type-graphql";
import { NewRecommendationInput } from "./text.inputs.js";

/** Describes a field that `openingGuard()` checks. */
export const OPENED_VERSION =
  "The number of the version that the sender has read. If omitted, the first one, with the round table's decisions and the sender's own changes. Another one gives NEW_VERSION.";

@InputType({ description: "Input for withdrawing a recommendation." })
export class WithdrawRecommendationInput {
  @Field(() => ID, { description: "The recommendation." })
  recommendationId!: string;
}

@InputType({ description: "Input for creating a draft of a recommendation." })
export class DraftRecommendationInput extends NewRecommendationInput {}

@InputType({ description: "Input for proposing a draft." })
export class ProposeDraftInput {
  @Field(() => ID, { description: "The draft." })
  recommendationId!: string;

  @Field(() => Int, { nullable: true, description: OPENED_VERSION })
  expectedVersion?: number | null;
}

@InputType({ description: "Input for proposing a withdrawn recommendation again." })
export class TakeUpRecommendationInput {
  @Field(() => ID, { description: "The recommendation." })
  recommendationId!: string;

  @Field(() => Int, { nullable: true, description: OPENED_VERSION })
  expectedVersion?: number | null;
}

@InputType({ description: "Input for sponsoring a recommendation." })
export class SponsorRecommendationInput {
  @Field(() => ID, { description: "The recommendation." })
  recommendationId!: string;

  @Field(() => Int, {
    nullable: true,
    description:
      "The number of the version that the delegation has read; one with the first wording if omitted. Another one gives NEW_VERSION.",
  })
  expectedVersion?: number | null;

  @Field(() => ID, {
    nullable: true,
    description: "For staff: the delegation that said this in the room. It must not have left the sponsors itself.",
  })
  onBehalfOfId?: string | null;
}

@InputType({ description: "Input for no longer sponsoring a recommendation." })
export class WithdrawSponsorshipInput {
  @Field(() => ID, { description: "The recommendation." })
  recommendationId!: string;

  @Field(() => ID, { nullable: true, description: "For staff: a sponsor that staff have entered, and now take back." })
  onBehalfOfId?: string | null;
}
