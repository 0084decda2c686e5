import type { DomainModule } from "../domain-module.js";
import { StructureService } from "../structure/structure.service.js";
import { ChairCallsResolver } from "./chair-call.fields.js";
import { ChairCallService, clearOffers } from "./chair-call.service.js";
import { closeRegionsOfSplits } from "./close-regions-of-splits.js";
import { leaveSplit } from "./leave-split.js";
import { unseatObservers } from "./observer-seats.js";
import { SplitProgressResolver } from "./split-progress.fields.js";
import * as splitEvents from "./split.events.js";
import {
  AgendaItemSplitResolver,
  ConferenceSplitResolver,
  RegionSplitResolver,
  RoundTableSplitResolver,
  SuggestedRegionsResolver,
} from "./split.fields.js";
import { SplitMutations } from "./split.mutations.js";

/** A split and a return consist of the usual steps with their events, and happen completely or not at all. */
export const splitModule: DomainModule = {
  events: [splitEvents],
  hooks: {
    onConferenceClose: closeRegionsOfSplits,
    onSittingEnd: leaveSplit,
    onAppointment: clearOffers,
    onNewItem: unseatObservers,
  },
  create: ({ transactions, codes, hooks }) => ({
    resolvers: [
      new SplitMutations(new StructureService(transactions, codes, hooks), new ChairCallService(transactions)),
      new ChairCallsResolver(),
      new SuggestedRegionsResolver(),
      new ConferenceSplitResolver(),
      new RegionSplitResolver(),
      new RoundTableSplitResolver(),
      new SplitProgressResolver(),
      new AgendaItemSplitResolver(),
    ],
  }),
};
