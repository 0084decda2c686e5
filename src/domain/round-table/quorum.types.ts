import { Field, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { QuorumBasis } from "../conference/rule-sets/rule-set.enums.js";
import { isMet, type QuorumCount, quorumMessage } from "../conference/rule-sets/quorum.rules.js";

@ObjectType({ description: "Whether enough delegations are present for a decision under the rules of the conference." })
@guard(inherited)
@shareable
export class QuorumState {
  @Field(() => QuorumBasis, { description: "The delegations from which the quorum is calculated." })
  basis: QuorumBasis;
  @Field(() => Int, { description: "Number of delegations from which the quorum is calculated." })
  baseCount: number;
  @Field(() => Int, { description: "Number of these delegations that must be present." })
  requiredCount: number;
  @Field(() => Int, { description: "Number of these delegations that are present and may vote." })
  presentCount: number;
  @Field(() => Int, {
    description:
      "Number of these delegations that are present, but whose credentials or voting rights do not let them vote. They count only for opening a round table.",
  })
  withoutVoteCount: number;
  @Field(() => Int, {
    description: "`presentCount` minus `requiredCount`. A negative number is the number of missing delegations.",
  })
  margin: number;
  @Field(() => Boolean, { description: "Whether the round table can take decisions." })
  isMet: boolean;
  @Field(() => String, { description: "The same information as an English sentence." })
  message: string;

  constructor(facts: QuorumCount) {
    this.basis = QuorumBasis[facts.basis];
    this.baseCount = facts.base;
    this.requiredCount = facts.required;
    this.presentCount = facts.present;
    this.withoutVoteCount = facts.withoutVote ?? 0;
    this.margin = facts.present - facts.required;
    this.isMet = isMet(facts);
    this.message = quorumMessage(facts);
  }
}
