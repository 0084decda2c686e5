import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { Conference } from "../conference/conference.entity.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import type { AgendaChangeService } from "./agenda-change.service.js";
import { SittingsClash } from "./programme.errors.js";
import {
  AddAgendaItemInput,
  ChangeAgendaInput,
  ChangeAgendaItemInput,
  ChangeProgrammeInput,
  RemoveAgendaItemInput,
} from "./programme.inputs.js";
import type { ProgrammeService } from "./programme.service.js";
import { SittingClashObject } from "./programme.types.js";
import { Sitting } from "./sitting.entity.js";

const ChangeProgramme = mutationResult(
  "changeProgramme",
  "The programme was changed. With `dryRun`, it could be.",
  {
    conference: [Conference, "The conference."],
    sittings: [[Sitting], "The sittings of the input, in the same order."],
    clashes: [[SittingClashObject], "The clashes of these sittings."],
  },
  [InvalidInput, InvalidState, StaleVersion, SittingsClash],
);

const ChangeAgenda = mutationResult(
  "changeAgenda",
  "The agenda was changed.",
  { roundTable: [RoundTable, "The round table with its new agenda."] },
  [InvalidInput, InvalidState, StaleVersion],
);

const AddAgendaItem = mutationResult(
  "addAgendaItem",
  "The item is on the agenda.",
  { agendaItem: [AgendaItem, "The new item."] },
  [InvalidInput, InvalidState],
);

const ChangeAgendaItem = mutationResult(
  "changeAgendaItem",
  "The item was changed.",
  { agendaItem: [AgendaItem, "The item."] },
  [InvalidInput, InvalidState],
);

const RemoveAgendaItem = mutationResult(
  "removeAgendaItem",
  "The item was removed.",
  { roundTable: [RoundTable, "The round table with its new agenda."] },
  [InvalidInput, InvalidState],
);

const FOR_CHAIRS = "Only the facilitator, a vice-chair or the secretariat may do this.";
const ENDS_SEATS = "A new item in a region ends the seats that splits have given to observers there.";

/** Mutations of the programme: when and where round tables meet, and what is on their agendas. */
@Resolver()
export class ProgrammeMutations {
  constructor(
    private readonly programme: ProgrammeService,
    private readonly agendas: AgendaChangeService,
  ) {}

  @mutation(
    ChangeProgramme,
    "Adds, moves and cancels sittings, all in one step: two sittings can swap their rooms. Only the secretariat may do this.",
  )
  async changeProgramme(@input(ChangeProgrammeInput) input: ChangeProgrammeInput, @currentViewer viewer: Viewer) {
    const { conference, sittings, clashes } = await this.programme.change(viewer, input);
    return ChangeProgramme.success({
      conference,
      sittings,
      clashes: clashes.map((one) => new SittingClashObject(one)),
    });
  }

  @mutation(
    ChangeAgenda,
    `Replaces the agenda of a round table: adds, changes, moves and removes items in one step. The states of the items stay. ${ENDS_SEATS} ${FOR_CHAIRS}`,
  )
  async changeAgenda(@input(ChangeAgendaInput) input: ChangeAgendaInput, @currentViewer viewer: Viewer) {
    return ChangeAgenda.success({ roundTable: await this.agendas.change(viewer, input) });
  }

  @mutation(AddAgendaItem, `Adds one item to the agenda of a round table. ${ENDS_SEATS} ${FOR_CHAIRS}`)
  async addAgendaItem(@input(AddAgendaItemInput) input: AddAgendaItemInput, @currentViewer viewer: Viewer) {
    return AddAgendaItem.success({ agendaItem: await this.agendas.addItem(viewer, input) });
  }

  @mutation(
    ChangeAgendaItem,
    `Changes or moves one agenda item. The copies that a split has made follow its title, unless they were renamed. ${FOR_CHAIRS}`,
  )
  async changeAgendaItem(@input(ChangeAgendaItemInput) input: ChangeAgendaItemInput, @currentViewer viewer: Viewer) {
    return ChangeAgendaItem.success({ agendaItem: await this.agendas.changeItem(viewer, input) });
  }

  @mutation(RemoveAgendaItem, `Removes an agenda item that was never used. ${FOR_CHAIRS}`)
  async removeAgendaItem(@input(RemoveAgendaItemInput) input: RemoveAgendaItemInput, @currentViewer viewer: Viewer) {
    return RemoveAgendaItem.success({ roundTable: await this.agendas.removeItem(viewer, input) });
  }
}
