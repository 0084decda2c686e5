import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../domain/identity/viewer.policy.js";
import { AgendaItem } from "../../domain/round-table/agenda-items/agenda-item.entity.js";
import { SetAgendaItemSourcesInput } from "./agenda-sources.inputs.js";
import type { AgendaSourcesService } from "./agenda-sources.service.js";

const SetAgendaItemSources = mutationResult(
  "setAgendaItemSources",
  "The agenda item names its origin.",
  { agendaItem: [AgendaItem, "The agenda item."] },
  [InvalidInput, InvalidState, StaleVersion],
);

@Resolver()
export class AgendaSourcesMutations {
  constructor(private readonly sources: AgendaSourcesService) {}

  @mutation(
    SetAgendaItemSources,
    "Sets the themes of a consultation and the conclusions of earlier conferences from which an agenda item originates. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async setAgendaItemSources(
    @input(SetAgendaItemSourcesInput) input: SetAgendaItemSourcesInput,
    @currentViewer viewer: Viewer,
  ) {
    return SetAgendaItemSources.success({ agendaItem: await this.sources.set(viewer, input) });
  }
}
