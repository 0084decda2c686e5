import { Ctx, Field, Int, ObjectType } from "type-graphql";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Delegation } from "../../domain/conference/delegations/delegation.entity.js";
import { delegationById } from "../../domain/conference/delegations/delegation.loaders.js";
import { sittingById } from "../../domain/programme/programme.loaders.js";
import { Sitting } from "../../domain/programme/sitting.entity.js";
import { BilateralPriority, type BilateralRequest, BilateralRequestState } from "./bilateral-request.entity.js";
import { meetingOf } from "./bilaterals.loaders.js";

/** A request as one of its two delegations sees it. It has no id, because nobody else may find it. */
@ObjectType("BilateralRequest", {
  description:
    "A request for a bilateral meeting between the viewer's delegation and another one. Only the heads and alternates of the two can see it.",
})
@guard(inherited)
export class BilateralRequestObject {
  constructor(
    private readonly request: BilateralRequest,
    private readonly ownId: string,
  ) {}

  @Field(() => Delegation, { description: "The other delegation." })
  async delegation(@Ctx() context: Context): Promise<Delegation> {
    const { firstDelegationId, secondDelegationId } = this.request;
    const otherId = firstDelegationId === this.ownId ? secondDelegationId : firstDelegationId;
    return (await context.load(delegationById, otherId))!;
  }

  @Field(() => Boolean, { description: "Whether the viewer's delegation has asked. Otherwise the other one has." })
  get isOwn(): boolean {
    return this.request.requesterId === this.ownId;
  }

  @Field(() => BilateralPriority, {
    nullable: true,
    description: "The priority. Only the delegation that has asked sees it; null for the other one.",
  })
  get priority(): BilateralPriority | null {
    return this.isOwn ? this.request.priority : null;
  }

  @Field(() => BilateralRequestState, { description: "What became of the request." })
  get state(): BilateralRequestState {
    return this.request.state;
  }

  @Field(() => Sitting, {
    nullable: true,
    description: "When and where the two delegations meet; null until it is arranged.",
  })
  async sitting(@Ctx() context: Context): Promise<Sitting | null> {
    const meeting = await context.load(meetingOf, joinKey(this.ownId, this.request.id));
    return meeting && context.load(sittingById, meeting.sittingId);
  }

  @Field(() => Int, { nullable: true, description: "The number of the table; null until it is arranged." })
  async table(@Ctx() context: Context): Promise<number | null> {
    return (await context.load(meetingOf, joinKey(this.ownId, this.request.id)))?.tableNumber ?? null;
  }
}
