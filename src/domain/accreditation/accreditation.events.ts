import { Ctx, Field, ID, ObjectType } from "type-graphql";
import { DeclaredEvent, eventKind, type NoPayload, type Payload } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { CredentialsRuling } from "../conference/delegations/credential-decision.entity.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { DelegateFunction } from "../conference/delegations/delegate.enums.js";
import { Credentials, Delegation } from "../conference/delegations/delegation.entity.js";
import { delegateById, delegationById } from "../conference/delegations/delegation.loaders.js";
import { actorForNobody, actorForStaff } from "../round-table/actor.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { ParticipationEvent } from "../round-table/round-table.events.js";

// These events are published in the topic of the conference and in each round table in which the delegation has a seat.
// Events about a credentials officer are published in all round tables.

@eventInterface(
  "An event about a delegation with a seat in the round table: its credentials, its voting rights or its people.",
)
abstract class DelegationEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { delegationId: string } & More
> {
  @Field(() => Delegation, { description: "The delegation in its current state." })
  delegation(@Ctx() context: Context): Promise<Delegation> {
    return this.load(context, delegationById, this.payload.delegationId);
  }
}

@ObjectType()
abstract class DelegateEvent<More extends Payload = NoPayload> extends DelegationEvent<{ delegateId: string } & More> {
  @Field(() => Delegate, { description: "The delegate in its current state." })
  delegate(@Ctx() context: Context): Promise<Delegate> {
    return this.load(context, delegateById, this.payload.delegateId);
  }
}

@roundTableEvent(
  "CREDENTIALS_DECIDED",
  actorForNobody,
  "The credentials of a delegation with a seat in this round table were decided.",
  { isSigned: true },
)
export class CredentialsDecidedEvent extends DelegationEvent<{ before: Credentials; decision: CredentialsRuling }> {
  @Field(() => Credentials, { description: "The credentials before the decision." })
  credentialsBefore(): Credentials {
    return this.payload.before;
  }

  @Field(() => CredentialsRuling, { description: "The decision." })
  credentialsRuling(): CredentialsRuling {
    return this.payload.decision;
  }
}

@roundTableEvent(
  "VOTING_RIGHTS_SUSPENDED",
  actorForNobody,
  "The voting rights of a delegation with a seat in this round table were suspended. It cannot vote in ballots that open from now on.",
)
export class VotingRightsSuspendedEvent extends DelegationEvent {}

@roundTableEvent(
  "VOTING_RIGHTS_RESTORED",
  actorForNobody,
  "The voting rights of a delegation with a seat in this round table were restored.",
)
export class VotingRightsRestoredEvent extends DelegationEvent {}

@roundTableEvent("DELEGATE_ADDED", actorForStaff, "A person joined a delegation with a seat in this round table.")
export class DelegateAddedEvent extends DelegateEvent {}

@roundTableEvent(
  "DELEGATE_FUNCTION_CHANGED",
  actorForStaff,
  "The function of a person changed in a delegation with a seat in this round table.",
)
export class DelegateFunctionChangedEvent extends DelegateEvent<{
  before: DelegateFunction;
  function: DelegateFunction;
}> {
  @Field(() => DelegateFunction, { description: "The function before the change." })
  functionBefore(): DelegateFunction {
    return this.payload.before;
  }

  @Field(() => DelegateFunction, { description: "The function after the change." })
  function(): DelegateFunction {
    return this.payload.function;
  }
}

@roundTableEvent("HEAD_HANDED_OVER", actorForStaff, "A delegation with a seat in this round table has a new head.")
export class HeadHandedOverEvent extends DelegationEvent<{ delegateId: string; previousId: string | null }> {
  @Field(() => Delegate, { description: "The new head in its current state." })
  delegate(@Ctx() context: Context): Promise<Delegate> {
    return this.load(context, delegateById, this.payload.delegateId);
  }

  @Field(() => Delegate, {
    nullable: true,
    description: "The previous head, with their current function; null if there was none.",
  })
  previousHead(@Ctx() context: Context): Promise<Delegate | null> {
    return this.loadIfSet(context, delegateById, this.payload.previousId);
  }
}

@roundTableEvent(
  "CREDENTIALS_OFFICER_APPOINTED",
  actorForStaff,
  "A person was appointed credentials officer of this conference.",
)
export class CredentialsOfficerAppointedEvent extends ParticipationEvent {}

@roundTableEvent(
  "CREDENTIALS_OFFICER_DISMISSED",
  actorForStaff,
  "A person is no longer credentials officer of this conference.",
)
export class CredentialsOfficerDismissedEvent extends ParticipationEvent {}

/** It has only the id, because names can be erased and events cannot. */
@roundTableEvent(
  "PERSON_RENAMED",
  actorForNobody,
  "The name of a person who can be seen at this round table was corrected or erased. Query it again.",
)
export class PersonRenamedEvent extends RoundTableEvent<{ participationId: string }> {
  @Field(() => ID, { description: "The id of the person's participation." })
  participationId(): string {
    return this.payload.participationId;
  }
}

/** Only in the topic of the conference, for the audit trail. */
@eventKind("NAME_CORRECTED")
export class NameCorrectedEvent extends DeclaredEvent<{ recordId: string; subjectId: string }> {}
