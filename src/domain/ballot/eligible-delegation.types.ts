import { Ctx, Field, ID, Int, ObjectType } from "type-graphql";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { derivedId } from "../../platform/kernel/ids.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { Ballot } from "./ballot.entity.js";
import { ballotById, voteByDelegation } from "./ballot.loaders.js";
import { maySeeHasVoted, maySeeVotes, roleForVotesIn } from "./ballot.policy.js";
import { type BallotEligibility, Vote } from "./votes/vote.entity.js";

@ObjectType({ description: "A delegation that may vote in a ballot." })
@guard(inherited)
@shareable
export class EligibleDelegation {
  @Field(() => Boolean, { description: "Whether the delegation was present when the ballot was opened." })
  wasPresentAtOpen: boolean;
  @Field(() => Boolean, {
    nullable: true,
    description: "Whether the delegation was present at the close; null before the close.",
  })
  wasPresentAtClose: boolean | null;
  @Field(() => Int, {
    nullable: true,
    description: "Position in the calling order of a roll-call vote, from 1; null in other modes.",
  })
  callOrder: number | null;
  @Field(() => Date, {
    nullable: true,
    description:
      "When a roll-call vote passed over the delegation, because it was absent; null if it was not. If it checks in, it is called after the first round.",
  })
  absentAt: Date | null;
  @Field(() => Date, {
    nullable: true,
    description: "When the chair added the delegation to the open ballot; null if it was on the list from the opening.",
  })
  admittedAt: Date | null;
  private readonly ballotId: string;
  private readonly delegationId: string;
  constructor(row: BallotEligibility) {
    this.wasPresentAtOpen = row.presentAtOpen;
    this.wasPresentAtClose = row.presentAtClose;
    this.callOrder = row.callOrder;
    this.absentAt = row.absentAt;
    this.admittedAt = row.admittedAt;
    this.ballotId = row.ballotId;
    this.delegationId = row.delegationId;
  }

  @Field(() => ID, { description: "Identifies the entry, for client caches." })
  id(): string {
    return derivedId("EligibleDelegation", this.ballotId, this.delegationId);
  }

  @Field(() => Ballot, { description: "The ballot." })
  async ballot(@Ctx() context: Context): Promise<Ballot> {
    return (await context.load(ballotById, this.ballotId))!;
  }

  @Field(() => Delegation, { description: "The delegation." })
  async delegation(@Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, this.delegationId))!;
  }

  @Field(() => Boolean, {
    nullable: true,
    description:
      "Whether the delegation has voted. The secretariat, the facilitator, vice-chairs and the rapporteur see it at any time, others as soon as they may see the votes, or if the visibility is TURNOUT. Otherwise null; always null in a secret ballot.",
  })
  async hasVoted(@Ctx() context: Context): Promise<boolean | null> {
    const ballot = await this.ballot(context);
    const mayKnow = maySeeHasVoted(await roleForVotesIn(context, ballot.roundTableId), ballot);
    return mayKnow ? (await this.recorded(context)) !== null : null;
  }

  @Field(() => Vote, {
    nullable: true,
    description: "The vote of the delegation; null if it has not voted or while the viewer may not see the votes.",
  })
  async vote(@Ctx() context: Context): Promise<Vote | null> {
    const ballot = await this.ballot(context);
    return maySeeVotes(await roleForVotesIn(context, ballot.roundTableId), ballot) ? this.recorded(context) : null;
  }

  private recorded(context: Context): Promise<Vote | null> {
    return context.load(voteByDelegation, joinKey(this.ballotId, this.delegationId));
  }
}
