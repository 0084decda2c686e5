import { Field, InputType } from "type-graphql";
import { RetryableInput } from "../../platform/graphql/mutation.js";

@InputType({ description: "Input for importing a conference file." })
export class ImportConferenceInput extends RetryableInput {
  @Field(() => String, { description: "The text of a conference file: JSON in the format rotunda-conference/1." })
  file!: string;

  @Field(() => Boolean, {
    defaultValue: false,
    description: "If true, the import is tried and rolled back. The result then has only a preview.",
  })
  dryRun!: boolean;
}
