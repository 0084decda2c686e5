import type { DomainModule } from "../domain-module.js";
import * as forwardingEvents from "./forwarding.events.js";
import { ForwardingTargetsResolver, MergeKeysResolver } from "./forwarding.fields.js";
import { ForwardingMutations } from "./forwarding.mutations.js";
import { ForwardingService } from "./forwarding.service.js";
import { ParagraphOrigin, RecommendationOrigin } from "./lineage.entity.js";
import { LineageStepResolver, ParagraphLineageResolver, RecommendationLineageResolver } from "./lineage.fields.js";
import { MergeDifferenceResolver, RecommendationOriginResolver } from "./merge.fields.js";
import { MergeService } from "./merge.service.js";
import { RecommendationMove } from "./move.entity.js";
import { MoveService } from "./move.service.js";

/** A text of the plenary keeps the origin of each paragraph. */
export const forwardingModule: DomainModule = {
  entities: [RecommendationOrigin, ParagraphOrigin, RecommendationMove],
  events: [forwardingEvents],
  create: ({ transactions, hooks }) => ({
    resolvers: [
      new ForwardingMutations(
        new ForwardingService(transactions),
        new MergeService(transactions),
        new MoveService(transactions, hooks.onTextMove),
      ),
      new RecommendationLineageResolver(),
      new LineageStepResolver(),
      new ParagraphLineageResolver(),
      new ForwardingTargetsResolver(),
      new MergeKeysResolver(),
      new RecommendationOriginResolver(),
      new MergeDifferenceResolver(),
    ],
  }),
};
