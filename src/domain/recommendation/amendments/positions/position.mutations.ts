import { Ctx, Resolver } from "type-graphql";
import type { Context } from "../../../../platform/graphql/context.js";
import { InvalidInput, InvalidState } from "../../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../../identity/viewer.policy.js";
import { NotPresent } from "../../../round-table/round-table.errors.js";
import { Amendment } from "../amendment.entity.js";
import { TakePositionInput } from "./position.inputs.js";
import type { PositionService } from "./position.service.js";

const TakePosition = mutationResult(
  "takePosition",
  "The position was recorded.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidInput, InvalidState, NotPresent],
);

@Resolver()
export class PositionMutations {
  constructor(private readonly positions: PositionService) {}

  @mutation(
    TakePosition,
    "Supports or opposes an open amendment, in place of the delegation's earlier position. Everybody admitted sees it. Member delegations with a seat may do this, and staff for them.",
  )
  async takePosition(
    @input(TakePositionInput) input: TakePositionInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    const amendment = await this.positions.take(viewer, input);
    await context.shareLoaders(amendment);
    return TakePosition.success({ amendment });
  }
}
