import { Ctx, Field, Int, ObjectType } from "type-graphql";
import { DeclaredEvent, eventKind, type NoPayload, type Payload } from "../../event-log/declared-event.js";
import type { EventOptions } from "../../event-log/journal.js";
import type { Transaction } from "../../event-log/transactions.js";
import type { Context } from "../../platform/graphql/context.js";
import { participationById } from "../conference/conference.loaders.js";
import { Participation } from "../conference/participation.entity.js";
import { isMet, type QuorumCount } from "../conference/rule-sets/quorum.rules.js";
import { actorForEveryone, actorForNobody, actorForStaff } from "./actor.policy.js";
import { AgendaItem } from "./agenda-items/agenda-item.entity.js";
import { AttendanceCall } from "./attendance/attendance-call.entity.js";
import { attendanceCallById } from "./attendance-call.loaders.js";
import { QuorumState } from "./quorum.types.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "./round-table-event.js";
import { agendaItemById, seatById } from "./round-table.loaders.js";
import { Seat } from "./seats/seat.entity.js";

@eventInterface("An event that changed the state, the agenda or the programme of the round table.")
export abstract class SittingEvent<More extends Payload = NoPayload> extends RoundTableEvent<More> {}

@eventInterface("An event about an agenda item or about whether its speakers' list is open.")
export abstract class AgendaItemEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { agendaItemId: string } & More
> {
  @Field(() => AgendaItem, { description: "The agenda item in its current state." })
  agendaItem(@Ctx() context: Context): Promise<AgendaItem> {
    return this.load(context, agendaItemById, this.payload.agendaItemId);
  }
}

@ObjectType()
export abstract class ParticipationEvent extends RoundTableEvent<{ participationId: string }> {
  @Field(() => Participation, { description: "The person's participation in the conference." })
  participation(@Ctx() context: Context): Promise<Participation> {
    return this.load(context, participationById, this.payload.participationId);
  }
}

@eventInterface("An event that has the quorum after it.")
export abstract class QuorumEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { quorum: QuorumCount } & More
> {
  // Nullable in all event types, because clients can select a field from several types in one query only if its type
  // is the same.
  @Field(() => QuorumState, {
    nullable: true,
    description: "The quorum after this event; null in old events that were recorded without it.",
  })
  quorum(): QuorumState | null {
    const count: QuorumCount | undefined = this.payload.quorum;
    return count ? new QuorumState(count) : null;
  }
}

@eventInterface("A check-in or a check-out.")
abstract class PresenceEvent extends QuorumEvent<{ seatId: string; isPresent: boolean; present: number }> {
  @Field(() => Seat, { description: "The delegation's seat in its current state." })
  seat(@Ctx() context: Context): Promise<Seat> {
    return this.load(context, seatById, this.payload.seatId);
  }

  @Field(() => Boolean, { description: "Whether the delegation is present after this event." })
  isPresent(): boolean {
    return this.payload.isPresent;
  }

  @Field(() => Int, { description: "Number of delegations present in the round table after this event." })
  presentCount(): number {
    return this.payload.present;
  }
}

@eventInterface("An event that changed who presides.")
abstract class ChairEvent extends RoundTableEvent<{ participationId: string | null; previousId: string | null }> {
  @Field(() => Participation, {
    nullable: true,
    description: "The presiding officer after this event; null if there is none.",
  })
  presidingOfficer(@Ctx() context: Context): Promise<Participation | null> {
    return this.loadIfSet(context, participationById, this.payload.participationId);
  }

  @Field(() => Participation, {
    nullable: true,
    description: "The presiding officer before this event; null if there was none.",
  })
  previousOfficer(@Ctx() context: Context): Promise<Participation | null> {
    return this.loadIfSet(context, participationById, this.payload.previousId);
  }
}

@roundTableEvent("ROUND_TABLE_OPENED", actorForEveryone, "The round table was opened.")
export class RoundTableOpenedEvent extends SittingEvent {}

@roundTableEvent(
  "ROUND_TABLE_OPENING_UNDONE",
  actorForEveryone,
  "The opening of the round table was undone. The round table is SCHEDULED again, and no agenda item is under discussion.",
)
export class RoundTableOpeningUndoneEvent extends SittingEvent {}

@roundTableEvent("ROUND_TABLE_SUSPENDED", actorForEveryone, "The round table was suspended.")
export class RoundTableSuspendedEvent extends SittingEvent {}

@roundTableEvent("ROUND_TABLE_RESUMED", actorForEveryone, "The round table was resumed.")
export class RoundTableResumedEvent extends SittingEvent {}

@roundTableEvent("ROUND_TABLE_CLOSED", actorForEveryone, "The round table was closed.")
export class RoundTableClosedEvent extends SittingEvent {}

@roundTableEvent(
  "ROUND_TABLE_CANCELLED",
  actorForEveryone,
  "The round table was cancelled. The subscription completes after this event.",
  { freeText: ["reason"] },
)
export class RoundTableCancelledEvent extends SittingEvent<{ reason: string }> {
  @Field(() => String, { description: "The reason." })
  reason(): string {
    return this.payload.reason;
  }
}

@roundTableEvent(
  "AGENDA_ITEM_TAKEN_UP",
  actorForEveryone,
  "An agenda item is now under discussion. The item that was under discussion before is PENDING again.",
)
export class AgendaItemTakenUpEvent extends AgendaItemEvent<{ previousId?: string | null }> {}

@roundTableEvent("AGENDA_ITEM_CLOSED", actorForEveryone, "An agenda item was closed.")
export class AgendaItemClosedEvent extends AgendaItemEvent {}

@roundTableEvent("AGENDA_ITEM_DEFERRED", actorForEveryone, "An agenda item was deferred.")
export class AgendaItemDeferredEvent extends AgendaItemEvent {}

@roundTableEvent(
  "AGENDA_ITEM_SUSPENDED",
  actorForEveryone,
  "The agenda item under discussion is PENDING again. No item is under discussion.",
)
export class AgendaItemSuspendedEvent extends AgendaItemEvent {}

@roundTableEvent(
  "AGENDA_ITEM_REOPENED",
  actorForEveryone,
  "An agenda item that was closed or deferred is open again. It is UNDER_DISCUSSION if the chair reopened it; the item that was under discussion before is then PENDING. It is PENDING if a ballot on one of its recommendations was annulled.",
)
export class AgendaItemReopenedEvent extends AgendaItemEvent<{ previousId?: string | null }> {}

@roundTableEvent("DELEGATE_CHECKED_IN", actorForNobody, "A member of a delegation checked in.")
export class DelegateCheckedInEvent extends PresenceEvent {}

@roundTableEvent("DELEGATE_CHECKED_OUT", actorForNobody, "A member of a delegation checked out.")
export class DelegateCheckedOutEvent extends PresenceEvent {}

@roundTableEvent("QUORUM_REACHED", actorForNobody, "The quorum is reached. The round table can decide.")
export class QuorumReachedEvent extends QuorumEvent {}

@roundTableEvent("QUORUM_LOST", actorForNobody, "The quorum is lost. The round table cannot decide.")
export class QuorumLostEvent extends QuorumEvent {}

// Stored events and audit trails have this name.
@roundTableEvent(
  "ROLL_CALLED",
  actorForEveryone,
  "The chair called delegations by name and recorded which of them are present.",
)
export class AttendanceCalledEvent extends QuorumEvent<{
  rollCallId: string;
  number: number;
  members: number;
  present: number;
}> {
  @Field(() => AttendanceCall, { description: "The attendance call." })
  attendanceCall(@Ctx() context: Context): Promise<AttendanceCall> {
    return this.load(context, attendanceCallById, this.payload.rollCallId);
  }
}

/** The attendance leaves out one check-in of this delegate or, without the optional keys, all of them for this delegation. */
@eventKind("ATTENDANCE_CORRECTED")
export class AttendanceCorrectedEvent extends DeclaredEvent<{
  delegationId: string;
  delegateId: string;
  roundTableId?: string;
  checkedInAt?: string;
}> {}

@roundTableEvent("CHAIR_TAKEN", actorForEveryone, "A person took the chair.")
export class ChairTakenEvent extends ChairEvent {}

@roundTableEvent("CHAIR_HANDED_OVER", actorForEveryone, "The chair was handed over to another person.")
export class ChairHandedOverEvent extends ChairEvent {}

@roundTableEvent("ADMISSION_GRANTED", actorForStaff, "A person was appointed to a function in this round table.")
export class AdmissionGrantedEvent extends ParticipationEvent {}

@roundTableEvent(
  "ADMISSION_ENDED",
  actorForStaff,
  "A person lost a function in this round table or is no longer admitted. The person's own subscriptions to this round table end with this event.",
)
export class AdmissionEndedEvent extends ParticipationEvent {}

/** Publishes an event if a mutation has changed whether the quorum is met. */
export function publishQuorumChange(
  tx: Transaction,
  roundTableId: string,
  before: QuorumCount,
  after: QuorumCount,
  options: EventOptions = {},
): void {
  if (isMet(before) === isMet(after)) return;
  tx.publish(isMet(after) ? QuorumReachedEvent : QuorumLostEvent, roundTableId, { quorum: after }, options);
}
