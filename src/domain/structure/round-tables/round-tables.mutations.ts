import { Resolver } from "type-graphql";
import { InvalidInput } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { Conference } from "../../conference/conference.entity.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import { changeRoundTable, changeSeats, createRoundTable, removeRoundTable } from "./change-round-tables.js";
import { CONSEQUENCES } from "../consequences.types.js";
import { reopenRoundTable } from "../reopening/reopen.js";
import {
  ChangeRoundTableInput,
  ChangeSeatsInput,
  CreateRoundTableInput,
  RemoveRoundTableInput,
  ReopenRoundTableInput,
} from "./round-tables.inputs.js";
import { FOR_SECRETARIAT, REFUSALS } from "../structure-results.js";
import type { StructureService } from "../structure.service.js";

const CreateRoundTable = mutationResult(
  "createRoundTable",
  "The round table was created.",
  { roundTable: [RoundTable, "The new round table. It is SCHEDULED."] },
  REFUSALS,
);

const ChangeRoundTable = mutationResult(
  "changeRoundTable",
  "The round table was changed.",
  { roundTable: [RoundTable, "The round table."] },
  [InvalidInput],
);

const RemoveRoundTable = mutationResult(
  "removeRoundTable",
  "The round table was removed.",
  { conference: [Conference, "Its conference."] },
  REFUSALS,
);

const ReopenRoundTable = mutationResult(
  "reopenRoundTable",
  "The round table is SUSPENDED.",
  { roundTable: [RoundTable, "The round table, which resumeRoundTable opens again."] },
  REFUSALS,
);

const ChangeSeats = mutationResult(
  "changeSeats",
  "The seats were changed or, in a dry run, could be.",
  { roundTable: [RoundTable, "The round table."], consequences: CONSEQUENCES },
  REFUSALS,
);

/** Creating, changing, removing and reopening round tables, and their seats. */
@Resolver()
export class RoundTableStructureMutations {
  constructor(private readonly structure: StructureService) {}

  @mutation(
    CreateRoundTable,
    `Creates a round table with its seats. Add its items with addAgendaItem, and its sittings with changeProgramme. ${FOR_SECRETARIAT}`,
  )
  async createRoundTable(@input(CreateRoundTableInput) input: CreateRoundTableInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [Conference, input.conferenceId], async (change) =>
      CreateRoundTable.success({ roundTable: await createRoundTable(change, input) }),
    );
  }

  @mutation(
    ChangeRoundTable,
    `Changes the title or the code of a round table, also after its close. ${FOR_SECRETARIAT}`,
  )
  async changeRoundTable(@input(ChangeRoundTableInput) input: ChangeRoundTableInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [RoundTable, input.roundTableId], async (change) =>
      ChangeRoundTable.success({ roundTable: await changeRoundTable(change, input) }),
    );
  }

  @mutation(
    RemoveRoundTable,
    `Removes a round table that was never used, with its seats, agenda and sittings. Its subscriptions end. Use cancelRoundTable for others. ${FOR_SECRETARIAT}`,
  )
  async removeRoundTable(@input(RemoveRoundTableInput) input: RemoveRoundTableInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [RoundTable, input.roundTableId], async (change) => {
      await removeRoundTable(change, input);
      return RemoveRoundTable.success({ conference: change.conference });
    });
  }

  @mutation(
    ReopenRoundTable,
    `Undoes closeRoundTable or cancelRoundTable, unless the conclusions of the conference are published. Breakouts and polls that the close has ended stay closed, and cancelled sittings stay cancelled unless restoreSittingIds names them. Earlier cursors of a cancelled round table fail with EPOCH_CHANGED. ${FOR_SECRETARIAT}`,
  )
  async reopenRoundTable(@input(ReopenRoundTableInput) input: ReopenRoundTableInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [RoundTable, input.roundTableId], async (change) =>
      ReopenRoundTable.success({ roundTable: await reopenRoundTable(change, input) }),
    );
  }

  @mutation(
    ChangeSeats,
    `Gives delegations a seat at a round table, and ends the seats of others. Admission and subscriptions end with a seat; earlier ballots keep their voters. It is refused while the round table has an undeclared ballot. ${FOR_SECRETARIAT}`,
  )
  async changeSeats(@input(ChangeSeatsInput) input: ChangeSeatsInput, @currentViewer viewer: Viewer) {
    return this.structure.change(
      viewer,
      [RoundTable, input.roundTableId],
      async (change) =>
        ChangeSeats.success({ roundTable: await changeSeats(change, input), consequences: change.consequences }),
      input.dryRun,
    );
  }
}
