import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";
import { NewRecommendationInput, RevisionInput } from "../text.inputs.js";

@InputType({ description: "Input for creating a private draft. Without `text` and `paragraphs`, it is empty." })
export class CreatePrivateDraftInput extends NewRecommendationInput {}

@InputType({
  description: "Input for saving a private draft. Without `text` and `paragraphs`, only the title changes.",
})
export class RevisePrivateDraftInput extends RevisionInput {
  @Field(() => ID, { description: "The draft." })
  draftId!: string;

  @Field(() => Int, {
    description:
      "The number of the version on which the edit is based. If it is not among the latest 100, the mutation returns `StaleVersion`.",
  })
  baseVersion!: number;

  @Field(() => Locale, { nullable: true, description: "The language of title and text; unchanged if omitted." })
  locale?: Locale | null;
}

@InputType({ description: "Input for proposing a private draft." })
export class ProposePrivateDraftInput {
  @Field(() => ID, { description: "The draft." })
  draftId!: string;

  @Field(() => Int, {
    description:
      "The version that the viewer has read. If it is no longer current, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "If true, the text becomes a DRAFT, which everybody at the round table can see and sponsor. The round table need not be open for that.",
  })
  asDraft?: boolean | null;
}

@InputType({ description: "Input for discarding a private draft." })
export class DiscardPrivateDraftInput {
  @Field(() => ID, { description: "The draft." })
  draftId!: string;

  @Field(() => Int, {
    description:
      "The version that the viewer has read. If it is no longer current, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;
}
