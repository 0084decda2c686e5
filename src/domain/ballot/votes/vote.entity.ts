import { Field, ID, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { derivedId } from "../../../platform/kernel/ids.js";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { Participation } from "../../conference/participation.entity.js";
import { Ballot } from "../ballot.entity.js";
import { VoteChoice, VoteSource } from "../ballot.enums.js";

/** A delegation that may vote on a ballot. The list is frozen at the opening; only late admissions add rows. */
@Entity("ballot_eligibility")
@Index("ballot_eligibility_called_in_order", ["ballotId", "callOrder"], {
  unique: true,
  where: "call_order IS NOT NULL",
})
@Check("ballot_eligibility_marked", "has_voted = (marked_by_id IS NOT NULL) AND (has_voted OR mark_key IS NULL)")
@Check("ballot_eligibility_admitted", "(admitted_at IS NULL) = (admitted_by_id IS NULL)")
export class BallotEligibility {
  @ForeignKey(() => Ballot)
  @PrimaryColumn({ type: "uuid" })
  ballotId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;

  @Column({ type: "boolean" })
  presentAtOpen!: boolean;

  @Column({ type: "boolean", nullable: true })
  presentAtClose!: boolean | null;

  /** Position in the calling order of a roll-call vote, from 1; null in other modes. */
  @Column({ type: "integer", nullable: true })
  callOrder!: number | null;

  /** When a roll-call vote reached the delegation and passed over it, because it was absent; null otherwise. */
  @Column({ type: "timestamptz", nullable: true })
  absentAt!: Date | null;

  /** When the chair added the delegation to the open ballot; null for delegations on the list since the opening. */
  @Column({ type: "timestamptz", nullable: true })
  admittedAt!: Date | null;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  admittedById!: string | null;

  /** Whether the delegation has voted in a secret ballot; always false in other modes. Never reset to false. */
  @Column({ type: "boolean", default: false })
  hasVoted!: boolean;

  /** The person who cast the secret vote. */
  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  markedById!: string | null;

  /** Keyed hash of the idempotency key of that request. It does not contain the choice. */
  @Column({ type: "bytea", nullable: true })
  markKey!: Buffer | null;
}

@ObjectType({ description: "The recorded vote of a delegation on a ballot." })
@guard(inherited)
@shareable
@Entity("vote")
@ForeignKey(() => BallotEligibility, ["ballotId", "delegationId"], ["ballotId", "delegationId"])
@ForeignKey(() => Delegate, ["delegateId", "delegationId"], ["id", "delegationId"])
@Check("vote_choice", "choice IN ('FOR', 'AGAINST', 'ABSTAIN')")
@Check("vote_source", "source IN ('DEVICE', 'READ_IN')")
export class Vote {
  @PrimaryColumn({ type: "uuid" })
  ballotId!: string;

  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;

  @Field(() => VoteChoice, { description: "The choice." })
  @Column({ type: "text" })
  choice!: VoteChoice;

  @Field(() => Date, { description: "When the vote was recorded, by the database clock." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  castAt!: Date;

  /** The delegate who sent the vote or said it aloud. */
  @Index()
  @Column({ type: "uuid" })
  delegateId!: string;

  @Field(() => VoteSource, { description: "How the vote was submitted." })
  @Column({ type: "text", default: "DEVICE" })
  source!: VoteSource;

  @Field(() => ID, { description: "Identifies the vote, for client caches. It stays the same if the vote is changed." })
  id(): string {
    return derivedId("Vote", this.ballotId, this.delegationId);
  }
}

/** Every recorded vote of a delegation, including those that were replaced later. Append-only. */
@Entity("vote_record")
@Index("vote_record_key", ["ballotId", "participationId", "clientMutationId"], {
  unique: true,
  where: "client_mutation_id IS NOT NULL",
})
@ForeignKey(() => BallotEligibility, ["ballotId", "delegationId"], ["ballotId", "delegationId"])
@Check("vote_record_source", "source IN ('DEVICE', 'READ_IN')")
export class VoteRecord {
  @PrimaryColumn({ type: "uuid" })
  ballotId!: string;

  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;

  /** 1 for the first vote of the delegation, 2 and higher for changes. */
  @PrimaryColumn({ type: "integer" })
  number!: number;

  @Column({ type: "text" })
  choice!: VoteChoice;

  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  at!: Date;

  /** The person who sent the vote, or who confirmed a read-in vote. */
  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  participationId!: string;

  @Column({ type: "text", default: "DEVICE" })
  source!: VoteSource;

  /** The idempotency key, if one was sent. A retry finds its vote by it, even after a later change. */
  @Column({ type: "text", nullable: true })
  clientMutationId!: string | null;
}
