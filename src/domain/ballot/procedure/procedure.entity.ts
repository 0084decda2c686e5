import { Field, ID, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Participation } from "../../conference/participation.entity.js";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import { Ballot } from "../ballot.entity.js";
import { VoteChoice } from "../ballot.enums.js";
import { AnnullingOffice } from "./procedure.enums.js";
import { BallotEligibility } from "../votes/vote.entity.js";

const CHOICES = "choice IN ('FOR', 'AGAINST', 'ABSTAIN')";

/**
 * A call of a delegation in a roll-call vote, numbered 1, 2, 3 … in each ballot. Only the delegation with the highest
 * number may vote; others get NOT_CALLED. Append-only.
 */
@Entity("ballot_call")
@ForeignKey(() => BallotEligibility, ["ballotId", "delegationId"], ["ballotId", "delegationId"])
@Check("ballot_call_number", "number > 0")
export class BallotCall {
  @PrimaryColumn({ type: "uuid" })
  ballotId!: string;

  @PrimaryColumn({ type: "integer" })
  number!: number;

  @Column({ type: "uuid" })
  delegationId!: string;

  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  calledAt!: Date;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  calledById!: string;
}

@ObjectType({
  description: "The objection of a delegation to a consensus. It ended the ballot. A recorded ballot may follow.",
})
@guard(inherited)
@shareable
@Entity("consensus_objection")
@ForeignKey(() => BallotEligibility, ["ballotId", "delegationId"], ["ballotId", "delegationId"])
@ForeignKey(() => Delegate, ["delegateId", "delegationId"], ["id", "delegationId"])
@Check("consensus_objection_reason", "length(reason) BETWEEN 1 AND 2000")
export class ConsensusObjection {
  @PrimaryColumn({ type: "uuid" })
  ballotId!: string;

  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;

  @Index()
  @Column({ type: "uuid" })
  delegateId!: string;

  @Field(() => String, { nullable: true, description: "The reason; null if the delegation gave none." })
  @Column({ type: "text", nullable: true })
  reason!: string | null;

  @Field(() => Date, { description: "When the objection was recorded, by the database clock." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  recordedAt!: Date;
}

@ObjectType({
  implements: Node,
  description:
    "A read-in vote: a delegate said the vote aloud because the device failed. One person enters it and another confirms it. It is counted after the confirmation.",
})
@guard(inherited)
@shareable
@Entity("read_in")
@ForeignKey(() => BallotEligibility, ["ballotId", "delegationId"], ["ballotId", "delegationId"])
@ForeignKey(() => Delegate, ["delegateId", "delegationId"], ["id", "delegationId"])
@Index("read_in_one_pending", ["ballotId", "delegationId"], {
  unique: true,
  where: "confirmed_at IS NULL AND rejected_at IS NULL",
})
@Check("read_in_choice", CHOICES)
@Check("read_in_two_persons", "confirmed_by_id <> proposed_by_id")
@Check(
  "read_in_settled_once",
  "(confirmed_by_id IS NULL) = (confirmed_at IS NULL) AND (confirmed_at IS NULL OR rejected_at IS NULL)",
)
export class ReadIn {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @Column({ type: "uuid" })
  ballotId!: string;

  @Column({ type: "uuid" })
  delegationId!: string;

  /** The delegate who said the vote aloud. */
  @Index()
  @Column({ type: "uuid" })
  delegateId!: string;

  @Field(() => VoteChoice, { description: "The choice that the delegate said." })
  @Column({ type: "text" })
  choice!: VoteChoice;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  proposedById!: string;

  @Field(() => Date, { description: "When the vote was entered." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  proposedAt!: Date;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  confirmedById!: string | null;

  @Field(() => Date, {
    nullable: true,
    description: "When a second person confirmed the vote; null if it is not confirmed.",
  })
  @Column({ type: "timestamptz", nullable: true })
  confirmedAt!: Date | null;

  @Field(() => Date, { nullable: true, description: "When the vote was rejected; null if it was not rejected." })
  @Column({ type: "timestamptz", nullable: true })
  rejectedAt!: Date | null;
}

@ObjectType({
  description:
    "How a delegation intended to vote, stated after the close. The intention is shown next to the votes and is never counted.",
})
@guard(inherited)
@shareable
@Entity("vote_intention")
@ForeignKey(() => BallotEligibility, ["ballotId", "delegationId"], ["ballotId", "delegationId"])
@ForeignKey(() => Delegate, ["delegateId", "delegationId"], ["id", "delegationId"])
@Check("vote_intention_choice", CHOICES)
@Check("vote_intention_statement", "length(statement) BETWEEN 1 AND 2000")
export class VoteIntention {
  @PrimaryColumn({ type: "uuid" })
  ballotId!: string;

  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;

  @Index()
  @Column({ type: "uuid" })
  delegateId!: string;

  @Field(() => VoteChoice, { description: "How the delegation intended to vote." })
  @Column({ type: "text" })
  choice!: VoteChoice;

  @Field(() => String, { nullable: true, description: "A statement of the delegation; null if it gave none." })
  @Column({ type: "text", nullable: true })
  statement!: string | null;

  @Field(() => Date, { description: "When the intention was recorded." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  recordedAt!: Date;
}

@ObjectType({
  description:
    "The annulment of a ballot, or a proposal to annul it. It needs the chair and the secretariat: one proposes, the other confirms.",
})
@guard(inherited)
@shareable
@Entity("annulment")
@Check("annulment_reason", "length(reason) BETWEEN 1 AND 500")
@Check("annulment_two_persons", "confirmed_by_id <> proposed_by_id OR undoes_agreement")
@Index("annulment_one_standing", ["ballotId"], { unique: true, where: "withdrawn_at IS NULL" })
@Check("annulment_number", "number > 0")
@Check("annulment_proposed_as", "proposed_as IN ('CHAIR', 'SECRETARIAT')")
@Check("annulment_settled_once", "confirmed_at IS NULL OR withdrawn_at IS NULL")
@Check("annulment_confirmed", "(confirmed_by_id IS NULL) = (confirmed_at IS NULL)")
export class Annulment {
  @ForeignKey(() => Ballot)
  @PrimaryColumn({ type: "uuid" })
  ballotId!: string;

  /** Number of the proposal to annul this ballot, from 1. At most one of them is not withdrawn. */
  @PrimaryColumn({ type: "integer" })
  number!: number;

  @Field(() => String, { description: "The reason." })
  @Column({ type: "text" })
  reason!: string;

  @Field(() => AnnullingOffice, {
    description: "The office of the person who proposed it. A person in the other office must confirm it.",
  })
  @Column({ type: "text" })
  proposedAs!: AnnullingOffice;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  proposedById!: string;

  @Field(() => Date, { description: "When the annulment was proposed." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  proposedAt!: Date;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  confirmedById!: string | null;

  @Field(() => Date, {
    nullable: true,
    description: "When the annulment was confirmed; null while it is only proposed.",
  })
  @Column({ type: "timestamptz", nullable: true })
  confirmedAt!: Date | null;

  @Column({ type: "timestamptz", nullable: true })
  withdrawnAt!: Date | null;

  @Field(() => Boolean, { description: "Whether one person proposed and confirmed it with `undoAgreement`." })
  @Column({ type: "boolean", default: false })
  undoesAgreement!: boolean;
}
