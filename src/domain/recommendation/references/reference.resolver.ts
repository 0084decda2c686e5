import type { GraphQLResolveInfo } from "graphql";
import { Ctx, FieldResolver, Info, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput, InvalidState, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RecommendationVersion } from "../versions/recommendation-version.entity.js";
import { Recommendation } from "../recommendation.entity.js";
import { CorrectReferencesInput } from "./reference.inputs.js";
import type { ReferenceService } from "./reference.service.js";
import { EditorialChange, ShiftedReferenceObject } from "./reference.types.js";
import { REFERENCE_ROWS, shiftedIn } from "./shifted-references.js";

const CorrectReferences = mutationResult(
  "correctReferences",
  "The recommendation has a new version with the corrected numbers.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidInput, InvalidState, StaleVersion],
);

@Resolver(() => RecommendationVersion)
export class ReferenceResolver {
  constructor(private readonly references: ReferenceService) {}

  @shareable
  @FieldResolver(() => [ShiftedReferenceObject], {
    description: `The references that earlier changes have shifted or broken, and that the chair has not corrected. If there are any, this counts as ${REFERENCE_ROWS} rows.`,
  })
  shiftedReferences(
    @Root() version: RecommendationVersion,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): Promise<ShiftedReferenceObject[]> {
    if (version.meantTargets) context.rows.charge(REFERENCE_ROWS, info);
    return shiftedIn(context, version);
  }

  @shareable
  @FieldResolver(() => [EditorialChange], {
    description: "The corrections of the chair that created this version; empty for all other versions.",
  })
  editorialChanges(@Root() version: RecommendationVersion): readonly EditorialChange[] {
    return version.corrections ?? [];
  }

  @mutation(
    CorrectReferences,
    "Corrects the numbers of shifted references in all languages, as an editorial change without a vote. No word changes. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async correctReferences(@input(CorrectReferencesInput) input: CorrectReferencesInput, @currentViewer viewer: Viewer) {
    return CorrectReferences.success({ recommendation: await this.references.correct(viewer, input) });
  }
}
