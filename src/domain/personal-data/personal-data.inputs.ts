import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for correcting a name." })
export class CorrectNameInput {
  @Field(() => ID, { description: "The person." })
  participationId!: string;

  @Field(() => String, { description: "The right name, up to 200 characters." })
  name!: string;
}

@InputType({ description: "Input for anonymising a person." })
export class AnonymisePersonInput {
  @Field(() => ID, { description: "The person." })
  participationId!: string;
}

@InputType({ description: "Input for erasing a text." })
export class EraseTextInput {
  @Field(() => ID, { description: "The id of a comment, a question from the floor, an idea or a recommendation." })
  textId!: string;
}

@InputType({ description: "Input for setting or removing the external id of a participant." })
export class SetExternalIdInput {
  @Field(() => ID, { description: "The participation of the person." })
  participationId!: string;

  @Field(() => String, {
    nullable: true,
    description: "The person's id in another system, up to 255 characters. Without a value, the id is removed.",
  })
  externalId?: string | null;
}
