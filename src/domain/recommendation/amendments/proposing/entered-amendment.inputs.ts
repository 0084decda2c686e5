import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for disowning an amendment." })
export class DisownAmendmentInput {
  @Field(() => ID, { description: "An amendment that staff entered for the viewer's delegation." })
  amendmentId!: string;
}
