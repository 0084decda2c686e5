import { Field, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import { BallotEligibility } from "../votes/vote.entity.js";

/** Append-only. Of the rows of a delegation, the one with the highest number counts. */
@ObjectType({
  description:
    "What a delegation states for the record about a consensus that it did not block. It does not change the decision.",
})
@guard(inherited)
@shareable
@Entity("consensus_reservation")
@Unique(["ballotId", "delegationId", "number"])
@ForeignKey(() => BallotEligibility, ["ballotId", "delegationId"], ["ballotId", "delegationId"])
@ForeignKey(() => Delegate, ["delegateId", "delegationId"], ["id", "delegationId"])
export class ConsensusReservation {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  ballotId!: string;

  @Column({ type: "uuid" })
  delegationId!: string;

  @Column({ type: "integer" })
  number!: number;

  @Index()
  @Column({ type: "uuid" })
  delegateId!: string;

  /** Null in a row that takes the reservation back. The API shows no such row. */
  @Field(() => String, { description: "The words of the reservation." })
  @Column({ type: "text", nullable: true })
  statement!: string | null;

  @Field(() => Date, { description: "When it was recorded." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  recordedAt!: Date;
}
