import { Ctx, Field, ID, ObjectType } from "type-graphql";
import { DeclaredEvent, eventKind, type NoPayload, type Payload } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { Conference } from "../conference/conference.entity.js";
import { conferenceById, regionById } from "../conference/conference.loaders.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { Region } from "../conference/regions/region.entity.js";
import { actorForEveryone, actorForNobody, actorForStaff } from "../round-table/actor.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { QuorumEvent, SittingEvent } from "../round-table/round-table.events.js";

// Payloads have only ids. What has changed is in the audit trail as a hash; see the `.audit.ts` files.

@eventInterface(
  "An event that changed the structure of the conference: its details, rules, regions, delegations, round tables or staff. Every round table receives it.",
)
export abstract class StructureEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { conferenceId: string } & More
> {
  @Field(() => Conference, { description: "The conference in its current state." })
  conference(@Ctx() context: Context): Promise<Conference> {
    return this.load(context, conferenceById, this.payload.conferenceId);
  }
}

@ObjectType()
abstract class RegionEvent extends StructureEvent<{ regionId: string }> {
  @Field(() => ID, { description: "The id of the region." })
  regionId(): string {
    return this.payload.regionId;
  }

  @Field(() => Region, { nullable: true, description: "The region in its current state; null if it was removed." })
  region(@Ctx() context: Context): Promise<Region | null> {
    return context.load(regionById, this.payload.regionId);
  }
}

@ObjectType()
abstract class MembershipEvent<More extends Payload = NoPayload> extends StructureEvent<
  { delegationIds: string[] } & More
> {
  @Field(() => [ID], { description: "The ids of the delegations." })
  delegationIds(): string[] {
    return this.payload.delegationIds;
  }

  @Field(() => [Delegation], {
    description: "The delegations in their current state, without those that were removed.",
  })
  async delegations(@Ctx() context: Context): Promise<Delegation[]> {
    const found = await Promise.all(this.payload.delegationIds.map((id) => context.load(delegationById, id)));
    return found.filter((delegation) => delegation !== null);
  }
}

@roundTableEvent(
  "CONFERENCE_CHANGED",
  actorForStaff,
  "The title, theme, city, dates, time zone, languages, series, organisation or emblem of the conference were changed, it was opened or closed, or its conclusions were published.",
)
export class ConferenceChangedEvent extends StructureEvent {}

@roundTableEvent("CONFERENCE_REOPENED", actorForEveryone, "The conference is IN_SESSION again.", {
  freeText: ["reason"],
  isSigned: true,
})
export class ConferenceReopenedEvent extends StructureEvent<{ reason: string }> {
  @Field(() => String, { description: "The reason." })
  reason(): string {
    return this.payload.reason;
  }
}

@roundTableEvent("RULES_CHANGED", actorForStaff, "The conference has new rules, which apply to later questions.", {
  isSigned: true,
})
export class RulesChangedEvent extends StructureEvent<{ ruleSetId: string }> {}

@roundTableEvent("REGION_CREATED", actorForStaff, "The conference has a new region.")
export class RegionCreatedEvent extends RegionEvent {}

@roundTableEvent("REGION_CHANGED", actorForStaff, "The names or the code of a region were changed.")
export class RegionChangedEvent extends RegionEvent {}

@roundTableEvent("REGION_REMOVED", actorForStaff, "A region that was never used was removed.")
export class RegionRemovedEvent extends RegionEvent {}

@roundTableEvent("DELEGATIONS_ADDED", actorForStaff, "Delegations have joined the conference.", { isSigned: true })
export class DelegationsAddedEvent extends MembershipEvent {}

@roundTableEvent("DELEGATION_CHANGED", actorForStaff, "The region or the names of a delegation were changed.")
export class DelegationChangedEvent extends MembershipEvent<{ regionId: string | null }> {}

@roundTableEvent("DELEGATION_WITHDRAWN", actorForStaff, "A delegation has left the conference.", { isSigned: true })
export class DelegationWithdrawnEvent extends MembershipEvent {}

@roundTableEvent(
  "ROUND_TABLES_CHANGED",
  actorForNobody,
  "A round table of the conference was created or removed, or has other seats. It does not say which. Query `Conference.roundTables` again.",
)
export class RoundTablesChangedEvent extends StructureEvent {}

@roundTableEvent("STAFF_ADDED", actorForStaff, "A person has joined the staff of the conference.")
export class StaffAddedEvent extends StructureEvent<{ participationId: string; isSecretariat: boolean }> {}

@roundTableEvent("STAFF_CHANGED", actorForStaff, "A person has joined or left the secretariat.")
export class StaffChangedEvent extends StructureEvent<{ participationId: string; isSecretariat: boolean }> {}

@roundTableEvent("STAFF_REMOVED", actorForStaff, "A person has left the staff of the conference.")
export class StaffRemovedEvent extends StructureEvent<{ participationId: string }> {}

// Only the round table concerned receives the next four.

@roundTableEvent("ROUND_TABLE_CREATED", actorForStaff, "The round table was created. This is its first event.")
export class RoundTableCreatedEvent extends SittingEvent {}

@roundTableEvent("ROUND_TABLE_CHANGED", actorForStaff, "The title or the code of the round table was changed.")
export class RoundTableChangedEvent extends SittingEvent {}

@roundTableEvent(
  "ROUND_TABLE_REOPENED",
  actorForEveryone,
  "The round table was reopened. A closed one is now SUSPENDED, and a cancelled one SCHEDULED.",
  {
    freeText: ["reason"],
  },
)
export class RoundTableReopenedEvent extends SittingEvent<{ reason: string }> {
  @Field(() => String, { description: "The reason." })
  reason(): string {
    return this.payload.reason;
  }
}

@roundTableEvent(
  "SEATS_CHANGED",
  actorForStaff,
  "Delegations have received or lost a seat at this round table. The subscriptions of people who are no longer admitted end with this event.",
)
export class SeatsChangedEvent extends QuorumEvent<{ seatedIds: string[]; unseatedIds: string[] }> {
  @Field(() => [ID], { description: "The ids of the delegations that have received a seat." })
  seatedDelegationIds(): string[] {
    return this.payload.seatedIds;
  }

  @Field(() => [ID], { description: "The ids of the delegations whose seat has ended." })
  unseatedDelegationIds(): string[] {
    return this.payload.unseatedIds;
  }
}

/** The last event of its topic. It revokes all subscriptions, and no subscriber receives it. */
@eventKind("ROUND_TABLE_REMOVED")
export class RoundTableRemovedEvent extends DeclaredEvent {}
