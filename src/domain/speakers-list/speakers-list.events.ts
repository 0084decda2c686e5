import { Ctx, Field, Int, ObjectType } from "type-graphql";
import type { NoPayload, Payload } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { actorForEveryone } from "../round-table/actor.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { AgendaItemEvent } from "../round-table/round-table.events.js";
import { Intervention } from "./intervention.entity.js";
import { interventionById } from "./speakers-list.loaders.js";

/** `secondsUsed`: the speaking time used up to the event. */
export type InterventionPayload = {
  interventionId: string;
  agendaItemId: string;
  delegationId: string;
  secondsUsed: number;
};

@eventInterface("An event about a request for the floor, a speech or a point of order.")
abstract class InterventionEvent<More extends Payload = NoPayload> extends RoundTableEvent<InterventionPayload & More> {
  @Field(() => Intervention, { description: "The intervention in its current state." })
  intervention(@Ctx() context: Context): Promise<Intervention> {
    return this.load(context, interventionById, this.payload.interventionId);
  }
}

@ObjectType()
abstract class SpeakingTimeEvent extends InterventionEvent {
  @Field(() => Int, { description: "Speaking time used up to this event, in seconds." })
  secondsUsed(): number {
    return this.payload.secondsUsed;
  }
}

@roundTableEvent(
  "SPEAKERS_LIST_OPENED",
  actorForEveryone,
  "The speakers' list of an agenda item was opened, or its time limit has changed. Delegations can request the floor.",
)
export class SpeakersListOpenedEvent extends AgendaItemEvent<{ seconds: number | null; interventionIds?: string[] }> {}

@roundTableEvent(
  "SPEAKERS_LIST_CLOSED",
  actorForEveryone,
  "The speakers' list of an agenda item was closed to further requests.",
)
export class SpeakersListClosedEvent extends AgendaItemEvent {}

@roundTableEvent("FLOOR_REQUESTED", actorForEveryone, "A delegation requested the floor.")
export class FloorRequestedEvent extends InterventionEvent {}

@roundTableEvent("FLOOR_REQUEST_WITHDRAWN", actorForEveryone, "A delegation withdrew its request for the floor.")
export class FloorRequestWithdrawnEvent extends InterventionEvent {}

@roundTableEvent("SPEAKER_CALLED", actorForEveryone, "The chair called a delegation to speak.")
export class SpeakerCalledEvent extends InterventionEvent {}

@roundTableEvent(
  "SPEAKER_SKIPPED",
  actorForEveryone,
  "The chair skipped a delegation on the speakers' list. If the delegation is absent, it keeps its place, and the state of the intervention is QUEUED.",
)
export class SpeakerSkippedEvent extends InterventionEvent {}

@roundTableEvent("SPEECH_STARTED", actorForEveryone, "A delegation started to speak. Its speaking time is running.")
export class SpeechStartedEvent extends InterventionEvent {}

@roundTableEvent("SPEECH_PAUSED", actorForEveryone, "The current speech was paused. Its speaking time is not running.")
export class SpeechPausedEvent extends SpeakingTimeEvent {}

@roundTableEvent("SPEECH_RESUMED", actorForEveryone, "A paused speech continues. Its speaking time is running again.")
export class SpeechResumedEvent extends SpeakingTimeEvent {}

@roundTableEvent("SPEECH_ENDED", actorForEveryone, "A delegation finished speaking.")
export class SpeechEndedEvent extends SpeakingTimeEvent {}

@roundTableEvent("SPEAKING_TIME_EXTENDED", actorForEveryone, "The speaking time of an intervention was extended.")
export class SpeakingTimeExtendedEvent extends InterventionEvent<{ seconds: number }> {
  @Field(() => Int, { description: "Seconds that were added." })
  secondsAdded(): number {
    return this.payload.seconds;
  }
}

@roundTableEvent(
  "POINT_OF_ORDER_RAISED",
  actorForEveryone,
  "A delegation raised a point of order. The current speech is paused until the chair rules on it.",
)
export class PointOfOrderRaisedEvent extends InterventionEvent<{ interruptedId: string | null }> {
  @Field(() => Intervention, {
    nullable: true,
    description: "The interrupted intervention in its current state; null if no delegation was speaking.",
  })
  interrupted(@Ctx() context: Context): Promise<Intervention | null> {
    return this.loadIfSet(context, interventionById, this.payload.interruptedId);
  }
}

@roundTableEvent("POINT_OF_ORDER_RULED", actorForEveryone, "The chair ruled on a point of order.", {
  freeText: ["ruling"],
})
export class PointOfOrderRuledEvent extends InterventionEvent<{ isUpheld: boolean; ruling: string }> {
  @Field(() => Boolean, { description: "Whether the chair upheld the point of order." })
  isUpheld(): boolean {
    return this.payload.isUpheld;
  }

  @Field(() => String, { description: "The text of the ruling." })
  ruling(): string {
    return this.payload.ruling;
  }
}

@roundTableEvent(
  "INTERVENTION_RESTORED",
  actorForEveryone,
  "The chair reopened an agenda item. An intervention that had ended with the item has its earlier state again, or is PAUSED if the delegation was speaking. `restoreIntervention` causes it too, possibly for a new intervention.",
)
export class InterventionRestoredEvent extends SpeakingTimeEvent {}
