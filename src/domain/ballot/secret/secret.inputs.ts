import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "The input of castSecretVote." })
export class CastSecretVoteInput {
  @Field(() => ID, { description: "The ballot. Its mode must be SECRET." })
  ballotId!: string;

  @Field(() => ID, {
    description:
      "The id of one of Ballot.options. All ids have the same length, so that the length of a request does not reveal the choice.",
  })
  optionId!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "Random idempotency key. A retry with the same key returns the same receipt, even if the option differs. Never put the choice into the key.",
  })
  idempotencyKey?: string | null;
}
