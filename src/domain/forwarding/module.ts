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

/**
 * A text of the plenary keeps the origin of each paragraph.
 *
 * Forwarding makes a copy, at most once, because moving the text would take its comments and votes along. A link that
 * everybody could follow would reveal the region, so a policy decides each step of the lineage for each viewer, and
 * these fields are not `@shareable`. Sponsors cannot revise or withdraw a text that has origins, because one delegation
 * could undo the work of a region.
 */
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
