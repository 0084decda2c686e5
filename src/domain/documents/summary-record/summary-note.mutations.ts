import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import { InvalidInput, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import type { SummaryNoteService } from "./summary-note.service.js";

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

const SaveSummaryNote = mutationResult(
  "saveSummaryNote",
  "The note is part of the summary record.",
  { roundTable: [RoundTable, "The round table."] },
  [InvalidInput, StaleVersion],
);

@Resolver()
export class SummaryNoteMutations {
  constructor(private readonly notes: SummaryNoteService) {}

  @mutation(
    SaveSummaryNote,
    "Saves the prose of a section of the summary record. Everybody admitted to the round table can read it at once. The generated sentences cannot be changed. Only the rapporteur or the secretariat may do this.",
  )
  async saveSummaryNote(@input(SaveSummaryNoteInput) input: SaveSummaryNoteInput, @currentViewer viewer: Viewer) {
    return SaveSummaryNote.success({ roundTable: await this.notes.save(viewer, input) });
  }
}
