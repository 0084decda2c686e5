import { reachable } from "../../platform/graphql/node.js";
import { participationById, ruleSetById, seriesById } from "../conference/conference.loaders.js";
import { delegateById } from "../conference/delegations/delegation.loaders.js";
import type { DomainModule } from "../domain-module.js";
import { DomainErrorResolver, NodeResolver } from "./node.fields.js";
import { mayReachDelegate, mayReachParticipation, mayReachRuleSet, mayReachSeries } from "./node.policy.js";
import { NodeService } from "./node.service.js";

/** An object is shown only to people who can reach it through another query. */
export const nodesModule: DomainModule = {
  nodes: {
    delegate: reachable(delegateById, mayReachDelegate),
    participation: reachable(participationById, mayReachParticipation),
    rule_set: reachable(ruleSetById, mayReachRuleSet),
    series: reachable(seriesById, mayReachSeries),
  },
  create: ({ modules }) => ({
    resolvers: [new NodeResolver(), new DomainErrorResolver()],
    services: [new NodeService(modules)],
  }),
};
