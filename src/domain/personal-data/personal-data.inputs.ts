import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for correcting a name." })
export class CorrectNameInput {
  @Field(() => ID, { description: "The person." })
  participationId!: string;

  @Field(() => String, { description: "The right name, up to 200 characters." })
  name!: string;
}

const KEPT = {
  nullable: true,
  description: "Those of `Conference.nameMentions` that mean somebody or something else, and stay as they are.",
};

@InputType({ description: "Input for anonymising a person." })
export class AnonymisePersonInput {
  @Field(() => ID, { description: "The person." })
  participationId!: string;

  @Field(() => [ID], KEPT)
  keptMentionIds?: string[] | null;
}

@InputType({ description: "Input for erasing a name where it was typed." })
export class EraseNameInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => String, { description: "The name, up to 200 characters. It is not stored." })
  name!: string;

  @Field(() => [ID], KEPT)
  keptMentionIds?: string[] | null;
}

@InputType({ description: "Input for erasing a text." })
export class EraseTextInput {
  @Field(() => ID, {
    description:
      "The id of a comment, a question from the floor, an idea, a recommendation, an amendment or a proposal.",
  })
  textId!: string;
}

@InputType({ description: "Input for setting or removing the external id of a participant." })
export class SetExternalIdInput {
  @Field(() => ID, { description: "The participation of the person." })
  participationId!: string;

  @Field(() => String, {
    nullable: true,
    description: "The person's id in another system, up to 255 characters. Null removes it. It must not be omitted.",
  })
  externalId?: string | null;
}
