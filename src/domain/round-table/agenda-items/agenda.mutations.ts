import { Resolver } from "type-graphql";
import { InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { AgendaItem } from "./agenda-item.entity.js";
import {
  CloseAgendaItemInput,
  DeferAgendaItemInput,
  ReopenAgendaItemInput,
  SuspendAgendaItemInput,
  TakeUpAgendaItemInput,
} from "./agenda.inputs.js";
import type { AgendaService } from "./agenda.service.js";
import { FloorTaken, RoundTableNotOpen } from "../round-table.errors.js";

const TakeUpAgendaItem = mutationResult(
  "takeUpAgendaItem",
  "The agenda item is under discussion.",
  { agendaItem: [AgendaItem, "The agenda item, in its new state."] },
  [RoundTableNotOpen, InvalidState],
);

const CloseAgendaItem = mutationResult(
  "closeAgendaItem",
  "The agenda item is closed.",
  { agendaItem: [AgendaItem, "The agenda item, in its new state."] },
  [RoundTableNotOpen, InvalidState],
);

const DeferAgendaItem = mutationResult(
  "deferAgendaItem",
  "The agenda item is deferred.",
  { agendaItem: [AgendaItem, "The agenda item, in its new state."] },
  [RoundTableNotOpen, InvalidState],
);

const SuspendAgendaItem = mutationResult(
  "suspendAgendaItem",
  "The agenda item is PENDING. No item is under discussion.",
  { agendaItem: [AgendaItem, "The agenda item, in its new state."] },
  [RoundTableNotOpen, InvalidState],
);

const ReopenAgendaItem = mutationResult(
  "reopenAgendaItem",
  "The agenda item is under discussion again.",
  { agendaItem: [AgendaItem, "The agenda item, in its new state."] },
  [RoundTableNotOpen, InvalidState, FloorTaken],
);

/** Mutations of the agenda. */
@Resolver()
export class AgendaMutations {
  constructor(private readonly agenda: AgendaService) {}

  @mutation(
    TakeUpAgendaItem,
    "Starts the discussion of an agenda item. The item under discussion before becomes PENDING again. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async takeUpAgendaItem(
    @input(TakeUpAgendaItemInput) { agendaItemId }: TakeUpAgendaItemInput,
    @currentViewer viewer: Viewer,
  ) {
    return TakeUpAgendaItem.success({ agendaItem: await this.agenda.takeUp(viewer, agendaItemId) });
  }

  @mutation(
    CloseAgendaItem,
    "Closes the agenda item under discussion. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async closeAgendaItem(
    @input(CloseAgendaItemInput) { agendaItemId }: CloseAgendaItemInput,
    @currentViewer viewer: Viewer,
  ) {
    return CloseAgendaItem.success({ agendaItem: await this.agenda.close(viewer, agendaItemId) });
  }

  @mutation(
    DeferAgendaItem,
    "Defers the agenda item under discussion. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async deferAgendaItem(
    @input(DeferAgendaItemInput) { agendaItemId }: DeferAgendaItemInput,
    @currentViewer viewer: Viewer,
  ) {
    return DeferAgendaItem.success({ agendaItem: await this.agenda.defer(viewer, agendaItemId) });
  }

  @mutation(
    SuspendAgendaItem,
    "Undoes takeUpAgendaItem if no item was under discussion before: the item becomes PENDING again. If there was one, use takeUpAgendaItem or reopenAgendaItem for that item instead. Only the facilitator, a vice-chair or the secretariat may do this, and only while no ballot is open.",
  )
  async suspendAgendaItem(
    @input(SuspendAgendaItemInput) { agendaItemId }: SuspendAgendaItemInput,
    @currentViewer viewer: Viewer,
  ) {
    return SuspendAgendaItem.success({ agendaItem: await this.agenda.suspend(viewer, agendaItemId) });
  }

  @mutation(
    ReopenAgendaItem,
    "Undoes closeAgendaItem and deferAgendaItem. The item is under discussion again, and each intervention that ended with it has its earlier state and speaking time. A delegation that was speaking is PAUSED. The item that was under discussion becomes PENDING. This is possible until the round table closes or the conclusions of the conference are published, but not while a ballot is open, or while another delegation has the floor that a delegation had on this item. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async reopenAgendaItem(
    @input(ReopenAgendaItemInput) { agendaItemId }: ReopenAgendaItemInput,
    @currentViewer viewer: Viewer,
  ) {
    return ReopenAgendaItem.success({ agendaItem: await this.agenda.reopen(viewer, agendaItemId) });
  }
}
