import { Ctx, Field, ID } from "type-graphql";
import type { Context } from "../../../../platform/graphql/context.js";
import { Delegation } from "../../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../../conference/delegations/delegation.loaders.js";
import type { ActorPolicy } from "../../../round-table/actor.policy.js";
import { RoundTableEvent, roundTableEvent } from "../../../round-table/round-table-event.js";
import { Stance } from "./position.enums.js";

/** Who of a delegation is at the table stays hidden, as with its other taps. */
const actorIfStaff: ActorPolicy<{ isNotedByStaff: boolean }> = (_context, { payload }) => payload.isNotedByStaff;

@roundTableEvent(
  "POSITION_TAKEN",
  actorIfStaff,
  "A delegation supports or opposes an amendment, or has taken its position back. A proposal counts as support, and an objection to a consensus as opposition, without this event.",
)
export class PositionTakenEvent extends RoundTableEvent<{
  recommendationId: string;
  amendmentIds: string[];
  delegationId: string;
  stance: Stance | null;
  isNotedByStaff: boolean;
}> {
  @Field(() => [ID], { description: "The amendment, and the open ones that make the same change." })
  amendmentIds(): string[] {
    return this.payload.amendmentIds;
  }

  @Field(() => Delegation, { description: "The delegation." })
  delegation(@Ctx() context: Context): Promise<Delegation> {
    return this.load(context, delegationById, this.payload.delegationId);
  }

  @Field(() => Stance, { nullable: true, description: "Its position; null if it has none any more." })
  stance(): Stance | null {
    return this.payload.stance;
  }

  @Field(() => Boolean, { description: "Whether staff noted it for the delegation. Then `actor` says who." })
  isNotedByStaff(): boolean {
    return this.payload.isNotedByStaff;
  }
}
