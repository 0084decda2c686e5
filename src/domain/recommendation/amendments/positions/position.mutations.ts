import { Field, ID, InputType, Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../../identity/viewer.policy.js";
import { Amendment } from "../amendment.entity.js";
import { Stance } from "./position.enums.js";
import type { PositionService } from "./position.service.js";

@InputType({ description: "Input for taking a position on an amendment." })
export class TakePositionInput {
  @Field(() => ID, { description: "The amendment. It must be PROPOSED or IN_ORDER." })
  amendmentId!: string;

  @Field(() => Stance, { nullable: true, description: "The position. Omit it to take the earlier one back." })
  stance?: Stance | null;

  @Field(() => ID, { nullable: true, description: "For staff: the delegation that said this in the room." })
  onBehalfOfId?: string | null;

  @Field(() => String, {
    nullable: true,
    description: "The `wordingHash` that the viewer saw. If the wording has changed since, the position is refused.",
  })
  wordingHash?: string | null;
}

const TakePosition = mutationResult(
  "takePosition",
  "The position was recorded.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidInput, InvalidState],
);

@Resolver()
export class PositionMutations {
  constructor(private readonly positions: PositionService) {}

  @mutation(
    TakePosition,
    "Supports or opposes an open amendment, in place of the delegation's earlier position. Everybody admitted sees it. Repeating it changes nothing. Member delegations with a seat may do this, and staff for them.",
  )
  async takePosition(@input(TakePositionInput) input: TakePositionInput, @currentViewer viewer: Viewer) {
    return TakePosition.success({ amendment: await this.positions.take(viewer, input) });
  }
}
