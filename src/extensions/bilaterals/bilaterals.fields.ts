import { Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { participationIn } from "../../domain/conference/conference.loaders.js";
import { mayManage } from "../../domain/conference/conference.policy.js";
import { representedDelegation } from "../../domain/conference/delegations/delegation.policy.js";
import { Sitting } from "../../domain/programme/sitting.entity.js";
import { BilateralArrangement } from "./bilateral-arrangement.entity.js";
import * as load from "./bilaterals.loaders.js";
import { BilateralRequestObject } from "./bilaterals.types.js";
import { roundTablesInUse } from "./rounded-totals.rules.js";

@Resolver(() => Conference)
export class ConferenceBilateralsResolver {
  @FieldResolver(() => [BilateralRequestObject], {
    nullable: true,
    description:
      "The requests for bilateral meetings between the viewer's delegation and others. Null except for heads of delegation and alternates who do not belong to the secretariat. There are no events about them, so clients ask again from time to time. They are deleted 30 days after the conference.",
  })
  async bilateralRequests(
    @Root() { id }: Conference,
    @Ctx() context: Context,
  ): Promise<BilateralRequestObject[] | null> {
    const ownId = await representedDelegation(context, id);
    if (ownId === null) return null;
    return (await context.load(load.requestsOf, ownId)).map((request) => new BilateralRequestObject(request, ownId));
  }

  @FieldResolver(() => BilateralArrangement, {
    nullable: true,
    description:
      "The result of the last arrangement of bilateral meetings. Null except for the secretariat, and if there was none.",
  })
  async bilateralArrangement(
    @Root() { id }: Conference,
    @Ctx() context: Context,
  ): Promise<BilateralArrangement | null> {
    return mayManage(await participationIn(context, id)) ? context.load(load.arrangementOf, id) : null;
  }
}

@Resolver(() => Sitting)
export class SittingBilateralsResolver {
  @FieldResolver(() => Int, {
    nullable: true,
    description:
      "The number of tables with a bilateral meeting, rounded up to a multiple of 5, because an exact number could reveal who meets. Null except for the secretariat.",
  })
  async bilateralTablesInUse(
    @Root() { id, conferenceId, bilateralTables }: Sitting,
    @Ctx() context: Context,
  ): Promise<number | null> {
    if (!mayManage(await participationIn(context, conferenceId))) return null;
    return roundTablesInUse(await context.load(load.meetingsIn, id), bilateralTables);
  }
}
