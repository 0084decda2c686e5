import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for continuing as the secretariat of a conference." })
export class ContinueAsSecretariatInput {
  @Field(() => ID, { description: "A conference that the viewer has imported." })
  conferenceId!: string;
}
