import { reachable } from "../../platform/graphql/node.js";
import type { DomainModule } from "../domain-module.js";
import { isAdmitted } from "../round-table/admission.policy.js";
import { RoundTableState } from "../round-table/round-table.entity.js";
import { clearFloorOfItem, clearFloorOfSitting, restoreFloorOfItem } from "./clear-floor.js";
import { FloorRequestService } from "./floor-request.service.js";
import { Intervention } from "./intervention.entity.js";
import { SpeakersList } from "./speakers-list.entity.js";
import {
  AgendaItemSpeakersListResolver,
  InterventionResolver,
  RoundTableSpeakerResolver,
  SpeakersListResolver,
} from "./speakers-list.fields.js";
import { interventionById } from "./speakers-list.loaders.js";
import { SpeakersListMutations } from "./speakers-list.mutations.js";
import { SpeakersListService } from "./speakers-list.service.js";
import { SpeakingTurnMutations } from "./speaking-turn.mutations.js";
import { SpeakingTurnService } from "./speaking-turn.service.js";
import * as speakersListEvents from "./speakers-list.events.js";

/** The chair gives the floor to one delegation at a time; only a point of order interrupts it. */
export const speakersListModule: DomainModule = {
  entities: [SpeakersList, Intervention],
  events: [speakersListEvents],
  hooks: {
    onSittingEnd: (tx, roundTableId, state) =>
      clearFloorOfSitting(tx, roundTableId, state !== RoundTableState.SUSPENDED),
    onItemEnd: clearFloorOfItem,
    onItemReopen: restoreFloorOfItem,
  },
  nodes: { intervention: reachable(interventionById, isAdmitted) },
  create: ({ transactions }) => ({
    resolvers: [
      new SpeakersListMutations(new SpeakersListService(transactions), new FloorRequestService(transactions)),
      new SpeakingTurnMutations(new SpeakingTurnService(transactions)),
      new InterventionResolver(),
      new SpeakersListResolver(),
      new AgendaItemSpeakersListResolver(),
      new RoundTableSpeakerResolver(),
    ],
  }),
};
