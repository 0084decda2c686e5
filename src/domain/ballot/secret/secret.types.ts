import { Field, ID, Int, ObjectType } from "type-graphql";
import { SealFault, VoteChoice } from "../ballot.enums.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { SealState } from "./secret.enums.js";

@ObjectType({ description: "An option that a delegation can choose in a secret ballot." })
@guard(inherited)
@shareable
export class BallotOption {
  @Field(() => ID, { description: "The id to send with castSecretVote. The ids of all options have the same length." })
  id!: string;
  @Field(() => VoteChoice, { description: "The choice that the id stands for." })
  choice!: VoteChoice;
}

@ObjectType({ description: "The box that contains the sealed votes of a secret ballot." })
@guard(inherited)
@shareable
export class SealedBox {
  @Field(() => SealState, { description: "The state of the box." })
  state!: SealState;
  @Field(() => SealFault, {
    nullable: true,
    description: "Why the ballot cannot be counted; null if no fault is known.",
  })
  fault!: SealFault | null;
  @Field(() => String, {
    description:
      "The public key that seals the votes (X25519, 32 bytes, hexadecimal). The private key is never in the database.",
  })
  publicKey!: string;
}

@ObjectType({
  description:
    "The rule that decides whether the counts of a secret ballot are published. Show it to delegates before they vote.",
})
@guard(inherited)
@shareable
export class Disclosure {
  @Field(() => Int, {
    name: "minimumPapers",
    description: "The counts are published only if at least this many delegations voted.",
  })
  papers!: number;
  @Field(() => Int, {
    name: "minimumDissent",
    description:
      "The counts are published only if at least this many votes differ from the most frequent choice. With 0, a unanimous result is published too.",
  })
  outside!: number;
  @Field(() => Int, {
    name: "repeatDifference",
    description:
      "The counts are withheld if at most this many voters differ from an earlier secret ballot on the same question whose counts were published. With -1, this rule does not apply.",
  })
  repeats!: number;
  @Field(() => String, { description: "An explanation of the rule (English)." })
  notice!: string;
}
