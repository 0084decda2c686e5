import { Ctx, Resolver } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { loadTableWith } from "./priority-table.loaders.js";
import {
  CreatePriorityRowInput,
  DeletePriorityRowInput,
  PlaceReportedTopicInput,
  RenamePriorityRowInput,
  ShowPriorityTableInput,
} from "./priority-table.inputs.js";
import type { PriorityTableService } from "./priority-table.service.js";
import { PriorityTable } from "./priority-table.types.js";

const CreatePriorityRow = mutationResult(
  "createPriorityRow",
  "The row was created.",
  { priorityTable: [PriorityTable, "The table."] },
  [InvalidInput, InvalidState],
);

const RenamePriorityRow = mutationResult(
  "renamePriorityRow",
  "The row has this title.",
  { priorityTable: [PriorityTable, "The table."] },
  [InvalidInput, InvalidState],
);

const DeletePriorityRow = mutationResult(
  "deletePriorityRow",
  "The row was deleted.",
  { priorityTable: [PriorityTable, "The table."] },
  [InvalidState],
);

const PlaceReportedTopic = mutationResult(
  "placeReportedTopic",
  "The topic is in this row.",
  { priorityTable: [PriorityTable, "The table."] },
  [InvalidState],
);

const ShowPriorityTable = mutationResult(
  "showPriorityTable",
  "The screens follow.",
  { agendaItem: [AgendaItem, "The agenda item."] },
  [InvalidState],
);

/** How the plenary's table of all regions is arranged and shown. */
@Resolver()
export class PriorityTableMutations {
  constructor(private readonly table: PriorityTableService) {}

  @mutation(
    CreatePriorityRow,
    "Creates a row in which topics of different regions stand side by side. Only the secretariat may do this.",
  )
  async createPriorityRow(
    @input(CreatePriorityRowInput) input: CreatePriorityRowInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    return CreatePriorityRow.success({
      priorityTable: await loadTableWith(context, await this.table.createRow(viewer, input)),
    });
  }

  @mutation(RenamePriorityRow, "Writes the title of a row in one language. Only the secretariat may do this.")
  async renamePriorityRow(
    @input(RenamePriorityRowInput) input: RenamePriorityRowInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    return RenamePriorityRow.success({
      priorityTable: await loadTableWith(context, await this.table.renameRow(viewer, input)),
    });
  }

  @mutation(
    DeletePriorityRow,
    "Deletes a row. Each of its topics gets a row of its own. Only the secretariat may do this.",
  )
  async deletePriorityRow(
    @input(DeletePriorityRowInput) input: DeletePriorityRowInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    return DeletePriorityRow.success({
      priorityTable: await loadTableWith(context, await this.table.deleteRow(viewer, input.rowId)),
    });
  }

  @mutation(
    PlaceReportedTopic,
    "Puts a reported topic into a row, which can take one topic of each report. Only the secretariat may do this.",
  )
  async placeReportedTopic(
    @input(PlaceReportedTopicInput) input: PlaceReportedTopicInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    return PlaceReportedTopic.success({
      priorityTable: await loadTableWith(
        context,
        await this.table.placeTopic(viewer, input.topicId, input.rowId ?? null),
      ),
    });
  }

  @mutation(
    ShowPriorityTable,
    "Puts the table of all regions on the screens while an agenda item is under discussion. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async showPriorityTable(@input(ShowPriorityTableInput) input: ShowPriorityTableInput, @currentViewer viewer: Viewer) {
    return ShowPriorityTable.success({ agendaItem: await this.table.show(viewer, input.agendaItemId, input.isShown) });
  }
}
