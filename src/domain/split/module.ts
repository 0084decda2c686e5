import type { DomainModule } from "../domain-module.js";
import { StructureService } from "../structure/structure.service.js";
import { closeRegionsOfSplits } from "./close-regions-of-splits.js";
import { leaveSplit } from "./leave-split.js";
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
  hooks: { onConferenceClose: closeRegionsOfSplits, onSittingEnd: leaveSplit },
  create: ({ transactions, codes, hooks }) => ({
    resolvers: [
      new SplitMutations(new StructureService(transactions, codes, hooks)),
      new SuggestedRegionsResolver(),
      new ConferenceSplitResolver(),
      new RegionSplitResolver(),
      new RoundTableSplitResolver(),
      new AgendaItemSplitResolver(),
    ],
  }),
};
