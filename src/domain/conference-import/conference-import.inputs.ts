import { Field, InputType } from "type-graphql";

@InputType({ description: "Input for importing a conference file." })
export class ImportConferenceInput {
  @Field(() => String, { description: "The text of a conference file: JSON in the format rotunda-conference/1." })
  file!: string;

  @Field(() => Boolean, {
    defaultValue: false,
    description: "If true, the import is tried and rolled back. The result then has only a preview.",
  })
  dryRun!: boolean;

  @Field(() => Boolean, {
    defaultValue: false,
    description:
      "If true, the conference gets a new series of its own, and its title begins with “Practice copy”. This can be repeated, and never changes the series of the file. Agenda items lose their earlier conclusions, and a CLOSED conference is IN_SESSION.",
  })
  asPracticeCopy!: boolean;
}
