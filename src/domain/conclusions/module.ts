import type { DomainModule } from "../domain-module.js";
import { ConclusionItem, ConclusionPreamble, Conclusions } from "./conclusions.entity.js";
import * as conclusionsEvents from "./conclusions.events.js";
import {
  AgendaItemConclusionsResolver,
  RecommendationConclusionsResolver,
  ConclusionResolver,
  ConclusionsItemResolver,
  ConclusionsResolver,
  ConferenceConclusionsResolver,
} from "./conclusions.fields.js";
import { ConclusionsMutations } from "./conclusions.mutations.js";
import { ConclusionsService } from "./conclusions.service.js";
import { ConclusionsHashesResolver } from "./hashes.fields.js";

/** Participants see the conclusions only after they are published or the conference is closed. */
export const conclusionsModule: DomainModule = {
  entities: [Conclusions, ConclusionPreamble, ConclusionItem],
  events: [conclusionsEvents],
  create: ({ transactions }) => ({
    resolvers: [
      new ConclusionsMutations(new ConclusionsService(transactions)),
      new ConclusionResolver(),
      new ConclusionsResolver(),
      new ConclusionsHashesResolver(),
      new ConclusionsItemResolver(),
      new ConferenceConclusionsResolver(),
      new AgendaItemConclusionsResolver(),
      new RecommendationConclusionsResolver(),
    ],
  }),
};
