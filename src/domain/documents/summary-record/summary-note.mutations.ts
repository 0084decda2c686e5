import { Resolver } from "type-graphql";
import { InvalidInput, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import { SaveSummaryNoteInput } from "./summary-note.inputs.js";
import type { SummaryNoteService } from "./summary-note.service.js";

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
