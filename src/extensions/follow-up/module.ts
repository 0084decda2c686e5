import type { DomainModule } from "../../domain/domain-module.js";
import { reachable } from "../../platform/graphql/node.js";
import { Action, ProgressReport } from "./action.entity.js";
import { AgendaConclusion } from "./agenda-conclusion.entity.js";
import { AgendaItemSourcesResolver, EarlierConclusionsResolver } from "./agenda-sources.fields.js";
import { AgendaSourcesMutations } from "./agenda-sources.mutations.js";
import { AgendaSourcesService } from "./agenda-sources.service.js";
import {
  ActionResolver,
  ConclusionActionsResolver,
  ConferenceFollowUpResolver,
  FollowUpEditionResolver,
} from "./follow-up.fields.js";
import { actionById } from "./follow-up.loaders.js";
import { FollowUpMutations } from "./follow-up.mutations.js";
import { mayReadAction } from "./follow-up.policy.js";
import { FollowUpService } from "./follow-up.service.js";

/**
 * Lists and numbers contain only actions that the viewer may read.
 *
 * From common totals, a viewer could infer the status of a hidden action, and leaving out small groups would leave most
 * conclusions without numbers. So one SQL condition, `mayRead`, applies to lists, `node` and totals. Actions and
 * reports have no events and are not in the audit trail.
 */
export const followUpModule: DomainModule = {
  entities: [Action, AgendaConclusion, ProgressReport],
  nodes: { action: reachable(actionById, mayReadAction) },
  create: ({ transactions }) => ({
    resolvers: [
      new FollowUpMutations(new FollowUpService(transactions)),
      new AgendaSourcesMutations(new AgendaSourcesService(transactions)),
      new AgendaItemSourcesResolver(),
      new EarlierConclusionsResolver(),
      new ConferenceFollowUpResolver(),
      new FollowUpEditionResolver(),
      new ConclusionActionsResolver(),
      new ActionResolver(),
    ],
  }),
};
