import { requireId } from "../../platform/graphql/input.js";
import { reachable } from "../../platform/graphql/node.js";
import { manages } from "../conference/conference.policy.js";
import { corrigendumById } from "../corrigenda/corrigendum.loaders.js";
import { maySeeCorrigendum } from "../corrigenda/corrigendum.policy.js";
import type { DomainModule } from "../domain-module.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { ConclusionItem, ConclusionPreamble, Conclusions } from "./conclusions.entity.js";
import * as conclusionsEvents from "./conclusions.events.js";
import {
  AgendaItemConclusionsResolver,
  RecommendationConclusionsResolver,
  ConclusionsItemResolver,
  ConclusionsResolver,
  ConferenceConclusionsResolver,
} from "./conclusions.fields.js";
import { documentOf } from "./conclusions.loaders.js";
import { ConclusionsMutations } from "./conclusions.mutations.js";
import { ConclusionsService } from "./conclusions.service.js";
import { ConclusionsObject } from "./conclusions.types.js";
import { ConclusionResolver, CorrectedItemResolver } from "./corrigenda.fields.js";
import { isShownElsewhere } from "./corrigendum-readers.js";
import { ConclusionsHashesResolver } from "./hashes.fields.js";
import { ProvisionalConclusionsResolver } from "./provisional.fields.js";

/** Participants see the arranged conclusions only after they are published, and their texts also after the close. */
export const conclusionsModule: DomainModule = {
  entities: [Conclusions, ConclusionPreamble, ConclusionItem],
  events: [conclusionsEvents],
  nodes: {
    corrigendum: reachable(
      corrigendumById,
      async (context, corrigendum) =>
        maySeeCorrigendum(await viewerRoleIn(context, corrigendum.roundTableId), corrigendum) ||
        isShownElsewhere(context, corrigendum),
    ),
  },
  resultFields: {
    "ArrangeConclusionsSuccess.conclusions": async (context, input: { conferenceId: string }) => {
      const conferenceId = requireId(input.conferenceId);
      const document = await context.load(documentOf, conferenceId);
      return document && (await manages(context, { conferenceId })) ? new ConclusionsObject(document) : null;
    },
  },
  create: ({ transactions, hooks }) => ({
    resolvers: [
      new ConclusionsMutations(new ConclusionsService(transactions, hooks.onConferenceChange)),
      new ConclusionResolver(),
      new ConclusionsResolver(),
      new ConclusionsHashesResolver(),
      new ConclusionsItemResolver(),
      new CorrectedItemResolver(),
      new ConferenceConclusionsResolver(),
      new ProvisionalConclusionsResolver(),
      new AgendaItemConclusionsResolver(),
      new RecommendationConclusionsResolver(),
    ],
  }),
};
