import type { DomainModule } from "../domain-module.js";
import * as forwardingEvents from "./forwarding.events.js";
import { ForwardingTargetsResolver, MergeKeysResolver } from "./forwarding.fields.js";
import { ForwardingMutations } from "./forwarding.mutations.js";
import { ForwardingService } from "./forwarding.service.js";
import { ParagraphOrigin, RecommendationOrigin } from "./lineage.entity.js";
import { ParagraphLineageResolver, RecommendationLineageResolver } from "./lineage.fields.js";
import { MergeService } from "./merge.service.js";

/** A text of the plenary keeps the origin of each paragraph. */
export const forwardingModule: DomainModule = {
  entities: [RecommendationOrigin, ParagraphOrigin],
  events: [forwardingEvents],
  create: ({ transactions }) => ({
    resolvers: [
      new ForwardingMutations(new ForwardingService(transactions), new MergeService(transactions)),
      new RecommendationLineageResolver(),
      new ParagraphLineageResolver(),
      new ForwardingTargetsResolver(),
      new MergeKeysResolver(),
    ],
  }),
};
