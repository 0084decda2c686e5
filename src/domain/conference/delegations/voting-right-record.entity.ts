import { Field, ID, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Participation } from "../participation.entity.js";
import { Delegation } from "./delegation.entity.js";

@ObjectType({
  implements: Node,
  description: "A suspension or restoration of a delegation's voting rights. All records are kept.",
})
@guard(inherited)
@shareable
@Entity("voting_right_record")
@Unique(["delegationId", "number"])
@ForeignKey(() => Delegation, ["delegationId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey(() => Participation, ["decidedById", "conferenceId"], ["id", "conferenceId"])
export class VotingRightRecord {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  delegationId!: string;

  @Column({ type: "uuid" })
  conferenceId!: string;

  /** Number of the record within its delegation, from 1. Odd numbers are suspensions, even numbers restorations. */
  @Column({ type: "integer" })
  number!: number;

  @Field(() => Boolean, { description: "True if the voting rights were suspended, false if they were restored." })
  get isSuspension(): boolean {
    return this.number % 2 === 1;
  }

  @Field(() => String, { description: "The reason for the decision." })
  @Column({ type: "text" })
  reason!: string;

  @Index()
  @Column({ type: "uuid" })
  decidedById!: string;

  @Field(() => Date, { description: "When the decision was made." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  at!: Date;
}
