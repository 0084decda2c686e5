import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";

@InputType({ description: "Input for adding prose to a section of the summary record." })
export class SaveSummaryNoteInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;

  @Field(() => ID, { nullable: true, description: "The agenda item of the section. Omit it for the first section." })
  agendaItemId?: string | null;

  @Field(() => Locale, { description: "The language of the text. A section has one note in each language." })
  locale!: Locale;

  @Field(() => String, { description: "Plain text of at most 10,000 characters. An empty text removes the note." })
  text!: string;

  @Field(() => Int, {
    description:
      "`SummarySection.noteVersion` in this language as the client knows it. If the note has changed since, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;
}
