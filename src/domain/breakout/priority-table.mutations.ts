import { Ctx, Field, ID, InputType, Resolver } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { Locale } from "../../platform/graphql/locale.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { AgendaItem } from "../round-table/agenda-item.entity.js";
import { loadPriorityTable } from "./breakout.loaders.js";
import type { PriorityTableService } from "./priority-table.service.js";
import { PriorityTable } from "./priority-table.types.js";

@InputType({ description: "Input for creating a row of the table of all regions." })
export class CreatePriorityRowInput extends RetryableInput {
  @Field(() => ID, { description: "The plenary." })
  roundTableId!: string;

  @Field(() => String, {
    nullable: true,
    description: "The title, up to 200 characters; that of the theme if omitted.",
  })
  title?: string | null;

  @Field(() => Locale, { nullable: true, description: "The language of the title; EN if omitted." })
  locale?: Locale | null;

  @Field(() => ID, { nullable: true, description: "The published theme of a consultation for which the row stands." })
  themeId?: string | null;

  @Field(() => [ID], { nullable: true, description: "The reported topics for the row, at most one of each report." })
  topicIds?: string[] | null;
}

const CreatePriorityRow = mutationResult(
  "createPriorityRow",
  "The row was created.",
  { priorityTable: [PriorityTable, "The table."] },
  [IdempotencyConflict, InvalidInput, InvalidState],
);

@InputType({ description: "Input for writing the title of a row in one language." })
export class RenamePriorityRowInput {
  @Field(() => ID, { description: "A row that is arranged." })
  rowId!: string;

  @Field(() => String, { description: "The title, up to 200 characters." })
  title!: string;

  @Field(() => Locale, { description: "The language of the title." })
  locale!: Locale;
}

const RenamePriorityRow = mutationResult(
  "renamePriorityRow",
  "The row has this title.",
  { priorityTable: [PriorityTable, "The table."] },
  [InvalidInput, InvalidState],
);

@InputType({ description: "Input for deleting a row." })
class DeletePriorityRowInput {
  @Field(() => ID, { description: "A row that is arranged." })
  rowId!: string;
}

const DeletePriorityRow = mutationResult(
  "deletePriorityRow",
  "The row was deleted.",
  { priorityTable: [PriorityTable, "The table."] },
  [InvalidState],
);

@InputType({ description: "Input for putting a reported topic into a row." })
class PlaceReportedTopicInput {
  @Field(() => ID, { description: "The reported topic." })
  topicId!: string;

  @Field(() => ID, { nullable: true, description: "A row that is arranged; null gives the topic a row of its own." })
  rowId?: string | null;
}

const PlaceReportedTopic = mutationResult(
  "placeReportedTopic",
  "The topic is in this row.",
  { priorityTable: [PriorityTable, "The table."] },
  [InvalidState],
);

@InputType({ description: "Input for showing the table of all regions." })
class ShowPriorityTableInput {
  @Field(() => ID, { description: "An agenda item of the plenary." })
  agendaItemId!: string;

  @Field(() => Boolean, { description: "False takes the table off the screens." })
  isShown!: boolean;
}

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
      priorityTable: await loadPriorityTable(context, await this.table.createRow(viewer, input)),
    });
  }

  @mutation(
    RenamePriorityRow,
    "Writes the title of a row in one language. Repeating it changes nothing. Only the secretariat may do this.",
  )
  async renamePriorityRow(
    @input(RenamePriorityRowInput) input: RenamePriorityRowInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    return RenamePriorityRow.success({
      priorityTable: await loadPriorityTable(context, await this.table.renameRow(viewer, input)),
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
      priorityTable: await loadPriorityTable(context, await this.table.deleteRow(viewer, input.rowId)),
    });
  }

  @mutation(
    PlaceReportedTopic,
    "Puts a reported topic into a row, which can take one topic of each report. Repeating it changes nothing. Only the secretariat may do this.",
  )
  async placeReportedTopic(
    @input(PlaceReportedTopicInput) input: PlaceReportedTopicInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    return PlaceReportedTopic.success({
      priorityTable: await loadPriorityTable(
        context,
        await this.table.placeTopic(viewer, input.topicId, input.rowId ?? null),
      ),
    });
  }

  @mutation(
    ShowPriorityTable,
    "Puts the table of all regions on the screens while an agenda item is under discussion. Repeating it changes nothing. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async showPriorityTable(@input(ShowPriorityTableInput) input: ShowPriorityTableInput, @currentViewer viewer: Viewer) {
    return ShowPriorityTable.success({ agendaItem: await this.table.show(viewer, input.agendaItemId, input.isShown) });
  }
}
