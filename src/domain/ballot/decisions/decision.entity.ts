import { Field, Int, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, PrimaryColumn } from "typeorm";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Ballot } from "../ballot.entity.js";
import type { Outcome } from "../ballot.enums.js";
import { Majority } from "../ballot.enums.js";

@ObjectType({
  description: "The decision of a ballot, with all numbers that led to it. It is written once, when the ballot closes.",
})
@guard(inherited)
@shareable
@Entity("decision")
@Check(
  "decision_counts",
  "votes_for >= 0 AND votes_against >= 0 AND abstentions >= 0 AND votes_for + votes_against + abstentions <= eligible",
)
@Check("decision_papers", "papers BETWEEN 0 AND eligible AND votes_for + votes_against + abstentions = papers")
@Check(
  "decision_withheld",
  "num_nulls(votes_for, votes_against, abstentions, threshold, margin) IN (0, 5) AND (votes_for IS NOT NULL OR papers IS NOT NULL)",
)
@Check("decision_objections", "objections >= 0 AND objections <= eligible")
@Check("decision_outcome", "outcome IN ('ADOPTED', 'NOT_ADOPTED', 'NO_QUORUM', 'ANNULLED')")
export class Decision {
  @ForeignKey(() => Ballot)
  @PrimaryColumn({ type: "uuid" })
  ballotId!: string;

  /** The outcome of the count. It stays the same after an annulment; the API then returns ANNULLED instead. */
  @Column({ type: "text" })
  outcome!: Outcome;

  @Field(() => Majority, { description: "The majority that applied." })
  @Column({ type: "text" })
  majority!: Majority;

  /** The three counts are null if those of a secret ballot are withheld. The API returns them as `tally`. */
  @Column({ type: "integer", nullable: true })
  votesFor!: number | null;

  @Column({ type: "integer", nullable: true })
  votesAgainst!: number | null;

  @Column({ type: "integer", nullable: true })
  abstentions!: number | null;

  @Field(() => Int, {
    name: "paperCount",
    nullable: true,
    description: "The number of votes in a secret ballot; null in other modes.",
  })
  @Column({ type: "integer", nullable: true })
  papers!: number | null;

  @Field(() => Int, {
    name: "objectionCount",
    description: "The number of objections to a consensus; 0 in other modes.",
  })
  @Column({ type: "integer", default: 0 })
  objections!: number;

  @Field(() => Int, { name: "memberCount", description: "Members of the round table when the ballot was opened." })
  @Column({ type: "integer" })
  members!: number;

  @Field(() => Int, { name: "eligibleCount", description: "Delegations that were entitled to vote." })
  @Column({ type: "integer" })
  eligible!: number;

  /** The number of delegations from which the quorum was calculated; null in old decisions: use `members`. */
  @Column({ type: "integer", nullable: true })
  quorumBase!: number | null;

  @Field(() => Int, { name: "presentCountAtOpen", description: "Delegations present when the ballot was opened." })
  @Column({ type: "integer" })
  presentAtOpen!: number;

  @Field(() => Int, {
    name: "presentCountAtClose",
    description:
      "Delegations that count as present at the close: they were checked in, or took part in the ballot and left.",
  })
  @Column({ type: "integer" })
  presentAtClose!: number;

  @Field(() => Int, {
    description: "Delegations that had to be present, or votes that had to be cast, for a quorum.",
  })
  @Column({ type: "integer" })
  quorum!: number;

  @Field(() => Int, {
    nullable: true,
    description:
      "How many votes for were needed: the smallest number that reaches the majority, with the votes as they were cast. 92 for and 50 against are 142 votes, and two thirds of them are 95. Null if the counts of a secret ballot are withheld.",
  })
  @Column({ type: "integer", nullable: true })
  threshold!: number | null;

  @Field(() => Int, {
    nullable: true,
    description:
      "Votes for minus the threshold, or minus the number of objections to a consensus. Negative if the majority was not reached; null if the counts of a secret ballot are withheld.",
  })
  @Column({ type: "integer", nullable: true })
  margin!: number | null;

  @Column({ type: "text" })
  explanation!: string;

  @Field(() => String, { description: "The rules that applied, with their sources." })
  @Column({ type: "text" })
  citation!: string;

  /**
   * 1: only delegations that were checked in at the close counted as present, and the threshold was calculated from the
   * votes against. 2: delegations that were not eligible counted as present too. 3: the current rules.
   */
  @Column({ type: "smallint", default: 2 })
  countingVersion!: number;

  /** SHA-256 of the proof in canonical JSON, as it was at the close; null in old decisions. */
  @Column({ type: "text", nullable: true })
  proofHash!: string | null;

  /** The same for the list of eligible delegations with their votes. */
  @Column({ type: "text", nullable: true })
  rollHash!: string | null;

  @Field(() => Date, {
    description:
      "When the votes were counted. If the ballot closed automatically, this is later than its closedAt; votes after closedAt are not counted.",
  })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  decidedAt!: Date;
}
