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
import { CorrectedConclusionResolver, CorrectedItemResolver } from "./corrigenda.fields.js";
import { ConclusionsHashesResolver } from "./hashes.fields.js";
import { ProvisionalConclusionsResolver } from "./provisional.fields.js";

/** Participants see the arranged conclusions only after they are published, and their texts also after the close. */
export const conclusionsModule: DomainModule = {
  entities: [Conclusions, ConclusionPreamble, ConclusionItem],
  events: [conclusionsEvents],
  create: ({ transactions, hooks }) => ({
    resolvers: [
      new ConclusionsMutations(new ConclusionsService(transactions, hooks.onConferenceChange)),
      new ConclusionResolver(),
      new ConclusionsResolver(),
      new ConclusionsHashesResolver(),
      new ConclusionsItemResolver(),
      new CorrectedConclusionResolver(),
      new CorrectedItemResolver(),
      new ConferenceConclusionsResolver(),
      new ProvisionalConclusionsResolver(),
      new AgendaItemConclusionsResolver(),
      new RecommendationConclusionsResolver(),
    ],
  }),
};
