import { Ctx, Field, FieldResolver, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { rowsBy } from "../../platform/graphql/row-loaders.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { participationById } from "../conference/conference.loaders.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { Participation } from "../conference/participation.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { Seat } from "../round-table/seats/seat.entity.js";
import { CallReason } from "../round-table/seats/seat.enums.js";

@ObjectType({ description: "A delegation calls the chair, or one of its people offers to lead." })
@guard(inherited)
@shareable
class ChairCall {
  @Field(() => CallReason, { description: "Why it calls." })
  reason!: CallReason;

  @Field(() => Participation, { description: "Who has called." })
  participation!: Participation;

  @Field(() => Delegation, { description: "The delegation." })
  delegation!: Delegation;
}

@Resolver(() => RoundTable)
export class ChairCallsResolver {
  @shareable
  @FieldResolver(() => [ChairCall], {
    description: "The calls of a region during a split, at most one for each seat, in the order of the delegations.",
  })
  async chairCalls(@Root() { id, splitItemId }: RoundTable, @Ctx() context: Context): Promise<ChairCall[]> {
    const seats = splitItemId === null ? [] : await context.load(callingSeatsOf, id);
    return Promise.all(
      seats.map(async ({ callReason, calledById, delegationId }) => ({
        reason: callReason!,
        participation: (await context.load(participationById, calledById!))!,
        delegation: (await context.load(delegationById, delegationId))!,
      })),
    );
  }
}

/** The call of a person who has left the delegation no longer counts. */
const callingSeatsOf = rowsBy(Seat, "roundTableId", {
  join: `JOIN delegation ON delegation.id = seat.delegation_id
    JOIN delegate ON delegate.participation_id = seat.called_by_id AND delegate.delegation_id = seat.delegation_id`,
  where: "seat.ended_at IS NULL AND delegate.withdrawn_at IS NULL",
  orderBy: "delegation.position",
});
