import { Field, ID, ObjectType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { VoteChoice } from "../ballot/ballot.enums.js";
import { RoundTable } from "../round-table/round-table.entity.js";

@ObjectType({ description: "How the viewer's own delegation has voted in a ballot that is not secret." })
@guard(inherited)
export class MyVote {
  @Field(() => ID, { description: "The ballot." })
  ballotId!: string;

  @Field(() => VoteChoice, { description: "The choice, whichever member of the delegation has cast it." })
  choice!: VoteChoice;
}

@ObjectType({ description: "Where the viewer is now, and how the viewer's delegation has voted there." })
@guard(inherited)
export class MyRoundTable {
  @Field(() => RoundTable, {
    nullable: true,
    description:
      "During a split, `Conference.myRoundTable`. Otherwise the open or suspended round table of the viewer's latest check-in that still stands, or else the plenary; null without admission to it. It takes the same fields as `liveRoundTable`.",
  })
  roundTable!: RoundTable | null;

  @Field(() => [MyVote], {
    description:
      "The delegation's votes in the ballots of this round table that are open, or closed and not declared yet, also on motions; the oldest ballot first. Empty without a seat. Secret ballots never appear: query `Ballot.hasVoted`.",
  })
  myVotes!: readonly MyVote[];
}
