import { Field, ID, InputType, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { CredentialsRuling } from "../conference/delegations/credential-decision.entity.js";
import { Delegate, DelegateFunction } from "../conference/delegations/delegate.entity.js";
import { Credentials, Delegation } from "../conference/delegations/delegation.entity.js";
import { EnrolmentHasProblems, HeadMissing } from "./accreditation.errors.js";
import { Participation } from "../conference/participation.entity.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import type { CredentialsOfficerService } from "./credentials-officer.service.js";
import type { CredentialsService } from "./credentials.service.js";
import type { DelegateService } from "./delegate.service.js";
import type { EnrolmentService } from "./enrolment.service.js";
import { DelegateRowInput, EnrolmentRow } from "./enrolment.types.js";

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
      "The credentials that the officer saw. If they have changed since, the mutation returns `InvalidState`. Omit it to skip this check.",
  })
  expectedCredentials?: Credentials | null;
}

const DecideCredentials = mutationResult(
  "decideCredentials",
  "The decision on the credentials was recorded.",
  { delegation: [Delegation, "The delegation, in its new state."] },
  [InvalidInput, InvalidState, HeadMissing],
);

@InputType({ description: "Input for suspending the voting rights of a delegation." })
class SuspendVotingRightsInput {
  @Field(() => ID, { description: "The delegation. It must be a member, not an observer." })
  delegationId!: string;

  @Field(() => String, { description: "The reason, up to 1,000 characters." })
  reason!: string;
}

const SuspendVotingRights = mutationResult(
  "suspendVotingRights",
  "The delegation's voting rights are suspended.",
  { delegation: [Delegation, "The delegation, in its new state."] },
  [InvalidInput, InvalidState],
);

@InputType({ description: "Input for restoring the voting rights of a delegation." })
class RestoreVotingRightsInput {
  @Field(() => ID, { description: "The delegation." })
  delegationId!: string;

  @Field(() => String, { description: "The reason, up to 1,000 characters." })
  reason!: string;
}

const RestoreVotingRights = mutationResult(
  "restoreVotingRights",
  "The delegation has voting rights.",
  { delegation: [Delegation, "The delegation, in its new state."] },
  [InvalidInput, InvalidState],
);

@InputType({ description: "Input for appointing a credentials officer." })
class AppointCredentialsOfficerInput {
  @Field(() => ID, { description: "The person's participation in the conference." })
  participationId!: string;
}

const AppointCredentialsOfficer = mutationResult(
  "appointCredentialsOfficer",
  "The person is a credentials officer.",
  { participation: [Participation, "The person."] },
  [InvalidState],
);

@InputType({ description: "Input for dismissing a credentials officer." })
class DismissCredentialsOfficerInput {
  @Field(() => ID, { description: "The person's participation in the conference." })
  participationId!: string;
}

const DismissCredentialsOfficer = mutationResult(
  "dismissCredentialsOfficer",
  "The person is not a credentials officer.",
  { participation: [Participation, "The person."] },
);

@InputType({
  description: "Input for adding a person to a delegation. Give either `participationId` or `name`.",
})
export class AddDelegateInput extends RetryableInput {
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

const AddDelegate = mutationResult(
  "addDelegate",
  "The person is in the delegation.",
  { delegate: [Delegate, "The delegate."] },
  [InvalidInput, InvalidState, IdempotencyConflict],
);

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

const EnrolDelegates = mutationResult(
  "enrolDelegates",
  "The list was checked and, unless this was a dry run, applied.",
  {
    rows: [[EnrolmentRow], "What each line changed, or would change in a dry run, in the order of the list."],
    dryRun: [Boolean, "Whether this was a dry run, which changes nothing."],
  },
  [InvalidInput, InvalidState, EnrolmentHasProblems],
);

@InputType({ description: "Input for changing the function of a delegate." })
class ChangeDelegateFunctionInput {
  @Field(() => ID, { description: "The delegate. It must not be the head; use `handOverHead` for that." })
  delegateId!: string;

  @Field(() => DelegateFunction, {
    description: "The new function. HEAD is possible only while the delegation has no head.",
  })
  function!: DelegateFunction;
}

const ChangeDelegateFunction = mutationResult(
  "changeDelegateFunction",
  "The delegate has the new function.",
  { delegate: [Delegate, "The delegate."] },
  [InvalidState],
);

@InputType({ description: "Input for choosing another head of a delegation." })
class HandOverHeadInput {
  @Field(() => ID, { description: "The delegate who becomes the head of the delegation." })
  toDelegateId!: string;
}

const HandOverHead = mutationResult("handOverHead", "The delegate is the head of the delegation.", {
  delegate: [Delegate, "The new head."],
});

/** Mutations of delegations: credentials, voting rights and delegates. */
@Resolver()
export class AccreditationMutations {
  constructor(
    private readonly credentials: CredentialsService,
    private readonly officers: CredentialsOfficerService,
    private readonly delegates: DelegateService,
    private readonly enrolments: EnrolmentService,
  ) {}

  @mutation(
    DecideCredentials,
    "Decides on the credentials of a delegation. Only a credentials officer who is not a member of this delegation may do this. Ballots that are already open are not affected.",
  )
  async decideCredentials(@input(DecideCredentialsInput) input: DecideCredentialsInput, @currentViewer viewer: Viewer) {
    return DecideCredentials.success({ delegation: await this.credentials.decide(viewer, input) });
  }

  @mutation(
    SuspendVotingRights,
    "Suspends the voting rights of a delegation. It keeps its seat and may still speak, but cannot vote in ballots that open later. Only the secretariat may do this.",
  )
  async suspendVotingRights(
    @input(SuspendVotingRightsInput) { delegationId, reason }: SuspendVotingRightsInput,
    @currentViewer viewer: Viewer,
  ) {
    return SuspendVotingRights.success({
      delegation: await this.credentials.suspendVoting(viewer, delegationId, reason),
    });
  }

  @mutation(
    RestoreVotingRights,
    "Restores the voting rights of a delegation for ballots that open later. Only the secretariat may do this.",
  )
  async restoreVotingRights(
    @input(RestoreVotingRightsInput) { delegationId, reason }: RestoreVotingRightsInput,
    @currentViewer viewer: Viewer,
  ) {
    return RestoreVotingRights.success({
      delegation: await this.credentials.restoreVoting(viewer, delegationId, reason),
    });
  }

  @mutation(
    AppointCredentialsOfficer,
    "Appoints a participant as credentials officer. Only the secretariat may do this.",
  )
  async appointCredentialsOfficer(
    @input(AppointCredentialsOfficerInput) { participationId }: AppointCredentialsOfficerInput,
    @currentViewer viewer: Viewer,
  ) {
    return AppointCredentialsOfficer.success({ participation: await this.officers.appoint(viewer, participationId) });
  }

  @mutation(DismissCredentialsOfficer, "Dismisses a credentials officer. Only the secretariat may do this.")
  async dismissCredentialsOfficer(
    @input(DismissCredentialsOfficerInput) { participationId }: DismissCredentialsOfficerInput,
    @currentViewer viewer: Viewer,
  ) {
    return DismissCredentialsOfficer.success({ participation: await this.officers.dismiss(viewer, participationId) });
  }

  @mutation(
    AddDelegate,
    "Adds a person to a delegation. Only the head of the delegation or the secretariat may do this. A person who is new to the conference needs an access code from `issueAccessCode` to sign in.",
  )
  async addDelegate(@input(AddDelegateInput) input: AddDelegateInput, @currentViewer viewer: Viewer) {
    return AddDelegate.success({ delegate: await this.delegates.add(viewer, input) });
  }

  @mutation(
    EnrolDelegates,
    "Enrols delegates from a list. People who are not in the delegation yet are added, and current delegates get the function given in the list. Nobody is removed. If one line has a problem, nothing is changed. Sending the same list again changes nothing. Only the secretariat may do this.",
  )
  async enrolDelegates(@input(EnrolDelegatesInput) input: EnrolDelegatesInput, @currentViewer viewer: Viewer) {
    return EnrolDelegates.success({ rows: await this.enrolments.enrol(viewer, input), dryRun: input.dryRun });
  }

  @mutation(ChangeDelegateFunction, "Changes the function of a delegate. Only the secretariat may do this.")
  async changeDelegateFunction(
    @input(ChangeDelegateFunctionInput) input: ChangeDelegateFunctionInput,
    @currentViewer viewer: Viewer,
  ) {
    return ChangeDelegateFunction.success({
      delegate: await this.delegates.changeFunction(viewer, input.delegateId, input.function),
    });
  }

  @mutation(
    HandOverHead,
    "Makes another delegate the head of the delegation. The previous head becomes an alternate. Only the head or the secretariat may do this.",
  )
  async handOverHead(@input(HandOverHeadInput) { toDelegateId }: HandOverHeadInput, @currentViewer viewer: Viewer) {
    return HandOverHead.success({ delegate: await this.delegates.handOverHead(viewer, toDelegateId) });
  }
}
