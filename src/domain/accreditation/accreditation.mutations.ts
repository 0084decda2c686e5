import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { EnrolmentHasProblems, HeadMissing } from "./accreditation.errors.js";
import { Participation } from "../conference/participation.entity.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import {
  AddDelegateInput,
  AppointCredentialsOfficerInput,
  ChangeDelegateFunctionInput,
  DecideCredentialsInput,
  DismissCredentialsOfficerInput,
  EnrolDelegatesInput,
  HandOverHeadInput,
  RestoreVotingRightsInput,
  SuspendVotingRightsInput,
} from "./accreditation.inputs.js";
import type { CredentialsOfficerService } from "./credentials-officer.service.js";
import type { CredentialsService } from "./credentials.service.js";
import type { DelegateService } from "./delegate.service.js";
import type { EnrolmentService } from "./enrolment.service.js";
import { EnrolmentRow } from "./enrolment.types.js";

const DecideCredentials = mutationResult(
  "decideCredentials",
  "The decision on the credentials was recorded.",
  { delegation: [Delegation, "The delegation, in its new state."] },
  [InvalidInput, InvalidState, HeadMissing],
);

const SuspendVotingRights = mutationResult(
  "suspendVotingRights",
  "The delegation's voting rights are suspended.",
  { delegation: [Delegation, "The delegation, in its new state."] },
  [InvalidInput, InvalidState],
);

const RestoreVotingRights = mutationResult(
  "restoreVotingRights",
  "The delegation has voting rights.",
  { delegation: [Delegation, "The delegation, in its new state."] },
  [InvalidInput, InvalidState],
);

const AppointCredentialsOfficer = mutationResult(
  "appointCredentialsOfficer",
  "The person is a credentials officer.",
  { participation: [Participation, "The person."] },
  [InvalidState],
);

const DismissCredentialsOfficer = mutationResult(
  "dismissCredentialsOfficer",
  "The person is not a credentials officer.",
  { participation: [Participation, "The person."] },
);

const AddDelegate = mutationResult(
  "addDelegate",
  "The person is in the delegation.",
  { delegate: [Delegate, "The delegate."] },
  [InvalidInput, InvalidState],
);

const EnrolDelegates = mutationResult(
  "enrolDelegates",
  "The list was checked and, unless this was a dry run, applied.",
  {
    rows: [[EnrolmentRow], "What each line changed, or would change in a dry run, in the order of the list."],
    dryRun: [Boolean, "Whether this was a dry run, which changes nothing."],
  },
  [InvalidInput, InvalidState, EnrolmentHasProblems],
);

const ChangeDelegateFunction = mutationResult(
  "changeDelegateFunction",
  "The delegate has the new function.",
  { delegate: [Delegate, "The delegate."] },
  [InvalidState],
);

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
    "Enrols delegates from a list. People who are not in the delegation yet are added, and current delegates get the function given in the list. A line with `externalId` also corrects the name. Nobody is removed. If one line has a problem, nothing is changed. Sending the same list again changes nothing. Only the secretariat may do this.",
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
