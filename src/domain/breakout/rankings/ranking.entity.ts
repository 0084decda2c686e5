import { Field, ID, Int, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { Breakout } from "../breakout.entity.js";

@ObjectType({ description: "A topic in the result of a ranking." })
@guard(inherited)
@smallRows
@shareable
export class RankedTopic {
  topicId!: string;

  /** Also a topic that nobody named has one here, and in events and the audit trail. */
  rank!: number;

  @Field(() => Int, { description: "The number of delegations that named the topic." })
  count!: number;
}

@ObjectType({
  implements: Node,
  description:
    "The question which topics matter most. It is not a ballot: it needs no quorum, has no proof and decides nothing.",
})
@guard(inherited)
@shareable
@Entity("ranking")
@Unique(["breakoutId", "number"])
@ForeignKey(() => Breakout, ["breakoutId", "roundTableId"], ["id", "roundTableId"])
export class Ranking {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  breakoutId!: string;

  /** Counts the rankings of a breakout. Only the last one can be open. */
  @Column({ type: "integer" })
  number!: number;

  @Field(() => Int, { description: "How many topics each delegation can name." })
  @Column({ type: "integer" })
  priorityCount!: number;

  /** Null while the ranking is open. */
  @Column({ type: "jsonb", nullable: true })
  result!: RankedTopic[] | null;

  /** Null while the ranking is open. */
  @Column({ type: "integer", nullable: true })
  expectedAtClose!: number | null;
}

/** The priorities of a delegation. */
@Entity("ranking_answer")
export class RankingAnswer {
  @ForeignKey(() => Ranking)
  @PrimaryColumn({ type: "uuid" })
  rankingId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;

  /**
   * As they were named. The topics may have been merged or deleted since. Empty if all were deleted while the ranking was
   * open: the delegation then counts as one that has not answered.
   */
  @Column({ type: "uuid", array: true })
  topicIds!: string[];
}
