import { Field, ID, InputType } from "type-graphql";
import { CredentialsRuling } from "../conference/delegations/credential-decision.entity.js";
import { DelegateFunction } from "../conference/delegations/delegate.entity.js";
import { Credentials } from "../conference/delegations/delegation.entity.js";
import { DelegateRowInput } from "./enrolment.types.js";

@InputType({ description: "Input for deciding on the credentials of a delegation." })
export class DecideCredentialsInput {
  @Field(() => ID, { description: "The delegation." })
  delegationId!: string;

  @Field(() => CredentialsRuling, { description: "The decision." })
  decision!: CredentialsRuling;

  @Field(() => String, { description: "The reason, up to 1,000 characters." })
  reason!: string;

  @Field(() => Credentials, {
    nullable: true,
    description:
      "The credentials that the officer saw; those before the first decision if omitted. Others give CREDENTIALS_CHANGED.",
  })
  expectedCredentials?: Credentials | null;
}

@InputType({ description: "Input for suspending the voting rights of a delegation." })
export class SuspendVotingRightsInput {
  @Field(() => ID, { description: "The delegation. It must be a member, not an observer." })
  delegationId!: string;

  @Field(() => String, { description: "The reason, up to 1,000 characters." })
  reason!: string;
}

@InputType({ description: "Input for restoring the voting rights of a delegation." })
export class RestoreVotingRightsInput {
  @Field(() => ID, { description: "The delegation." })
  delegationId!: string;

  @Field(() => String, { description: "The reason, up to 1,000 characters." })
  reason!: string;
}

@InputType({ description: "Input for appointing a credentials officer." })
export class AppointCredentialsOfficerInput {
  @Field(() => ID, { description: "The person's participation in the conference." })
  participationId!: string;
}

@InputType({ description: "Input for dismissing a credentials officer." })
export class DismissCredentialsOfficerInput {
  @Field(() => ID, { description: "The person's participation in the conference." })
  participationId!: string;
}

@InputType({
  description: "Input for adding a person to a delegation. Give either `participationId` or `name`.",
})
export class AddDelegateInput {
  @Field(() => ID, { description: "The delegation." })
  delegationId!: string;

  @Field(() => ID, {
    nullable: true,
    description: "The participation of a person who already takes part in the conference.",
  })
  participationId?: string | null;

  @Field(() => String, {
    nullable: true,
    description: "The name of a person who is new to the conference, up to 200 characters.",
  })
  name?: string | null;

  @Field(() => DelegateFunction, {
    description: "The function in the delegation. HEAD is possible only while the delegation has no head.",
  })
  function!: DelegateFunction;
}

@InputType({ description: "Input for enrolling delegates from a list." })
export class EnrolDelegatesInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => [DelegateRowInput], {
    description: "The list, 1 to 5,000 lines. Delegates who are not on it do not change.",
  })
  rows!: DelegateRowInput[];

  @Field(() => Boolean, { description: "True: only return what the list would change. False: apply the list." })
  dryRun!: boolean;
}

@InputType({ description: "Input for changing the function of a delegate." })
export class ChangeDelegateFunctionInput {
  @Field(() => ID, { description: "The delegate. It must not be the head; use `handOverHead` for that." })
  delegateId!: string;

  @Field(() => DelegateFunction, {
    description: "The new function. HEAD is possible only while the delegation has no head.",
  })
  function!: DelegateFunction;
}

@InputType({ description: "Input for choosing another head of a delegation." })
export class HandOverHeadInput {
  @Field(() => ID, { description: "The delegate who becomes the head of the delegation." })
  toDelegateId!: string;
}
