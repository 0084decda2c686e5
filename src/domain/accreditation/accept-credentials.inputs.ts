import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for accepting the credentials of several delegations." })
export class AcceptCredentialsInput {
  @Field(() => [ID], { description: "1 to 400 delegations. Those that are accepted already do not change." })
  delegationIds!: string[];

  @Field(() => String, { description: "The reason, up to 1,000 characters. Each decision records it." })
  reason!: string;
}
