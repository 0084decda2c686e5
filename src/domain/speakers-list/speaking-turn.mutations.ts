import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { AgendaItemNotUnderDiscussion, FloorTaken, RoundTableNotOpen } from "../round-table/round-table.errors.js";
import { Intervention } from "./intervention.entity.js";
import { PointOfOrderPending } from "./speakers-list.errors.js";
import type { SpeakingTurnService } from "./speaking-turn.service.js";

@InputType({ description: "Input for calling a speaker." })
export class CallSpeakerInput extends RetryableInput {
  @Field(() => ID, { description: "The agenda item. It must be UNDER_DISCUSSION." })
  agendaItemId!: string;

  @Field(() => ID, {
    nullable: true,
    description:
      "The intervention to call. If omitted, the next one on the list is called whose delegation is present. With this id, the chair can also call an absent delegation, which may be in the meeting room without having checked in.",
  })
  interventionId?: string | null;
}

const CallSpeaker = mutationResult(
  "callSpeaker",
  "The delegation was called.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [
    InvalidInput,
    InvalidState,
    RoundTableNotOpen,
    AgendaItemNotUnderDiscussion,
    FloorTaken,
    PointOfOrderPending,
    IdempotencyConflict,
  ],
);

@InputType({ description: "Input for starting the speaking time of a delegation." })
class StartSpeakingInput {
  @Field(() => ID, { description: "The intervention. It must be CALLED." })
  interventionId!: string;
}

const StartSpeaking = mutationResult(
  "startSpeaking",
  "The delegation is speaking and its time is running.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidState, RoundTableNotOpen, PointOfOrderPending],
);

@InputType({ description: "Input for pausing a speaker." })
class PauseSpeakerInput {
  @Field(() => ID, { description: "The intervention. It must be SPEAKING." })
  interventionId!: string;
}

const PauseSpeaker = mutationResult(
  "pauseSpeaker",
  "The speaker and the speaking time are paused.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidState],
);

@InputType({ description: "Input for letting a paused speaker continue." })
class ResumeSpeakerInput {
  @Field(() => ID, { description: "The intervention. It must be PAUSED." })
  interventionId!: string;
}

const ResumeSpeaker = mutationResult(
  "resumeSpeaker",
  "The speaker continues and the time is running again.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidState, RoundTableNotOpen, PointOfOrderPending],
);

@InputType({ description: "Input for ending the turn of a speaker." })
class EndSpeechInput {
  @Field(() => ID, { description: "The intervention. It must be SPEAKING or PAUSED." })
  interventionId!: string;
}

const EndSpeech = mutationResult(
  "endSpeech",
  "The turn of the speaker has ended.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidState],
);

@InputType({ description: "Input for skipping a speaker." })
class SkipSpeakerInput {
  @Field(() => ID, { description: "The intervention. It must be QUEUED or CALLED." })
  interventionId!: string;
}

const SkipSpeaker = mutationResult(
  "skipSpeaker",
  "The delegation was skipped.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidState],
);

@InputType({ description: "Input for extending the time limit of an intervention." })
class ExtendTimeInput extends RetryableInput {
  @Field(() => ID, { description: "The intervention. It must have a time limit and must not have ended." })
  interventionId!: string;

  @Field(() => Int, { description: "Number of additional seconds, 1 to 3600." })
  seconds!: number;
}

const ExtendTime = mutationResult(
  "extendTime",
  "The time limit was extended.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidInput, InvalidState, IdempotencyConflict],
);

@InputType({ description: "Input for ruling on a point of order." })
class RuleOnPointOfOrderInput {
  @Field(() => ID, { description: "The point of order." })
  interventionId!: string;

  @Field(() => Boolean, { description: "Whether it is upheld." })
  isUpheld!: boolean;

  @Field(() => String, { description: "The ruling, up to 1,000 characters." })
  ruling!: string;
}

const RuleOnPointOfOrder = mutationResult(
  "ruleOnPointOfOrder",
  "The ruling on the point of order was recorded.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidInput, InvalidState],
);

/** Calling speakers, their speaking time, and rulings on points of order. */
@Resolver()
export class SpeakingTurnMutations {
  constructor(private readonly turns: SpeakingTurnService) {}

  @mutation(
    CallSpeaker,
    "Calls the next speaker on the list, or the given one. Absent delegations are passed over and keep their place. If all are absent, the result is InvalidState with the state ALL_ABSENT. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async callSpeaker(@input(CallSpeakerInput) input: CallSpeakerInput, @currentViewer viewer: Viewer) {
    return CallSpeaker.success({ intervention: await this.turns.call(viewer, input) });
  }

  @mutation(
    StartSpeaking,
    "Starts the speaking time of the delegation that was called. Only this delegation, the facilitator, a vice-chair or the secretariat may do this.",
  )
  async startSpeaking(
    @input(StartSpeakingInput) { interventionId }: StartSpeakingInput,
    @currentViewer viewer: Viewer,
  ) {
    return StartSpeaking.success({ intervention: await this.turns.start(viewer, interventionId) });
  }

  @mutation(
    PauseSpeaker,
    "Pauses the current speaker and the speaking time. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async pauseSpeaker(@input(PauseSpeakerInput) { interventionId }: PauseSpeakerInput, @currentViewer viewer: Viewer) {
    return PauseSpeaker.success({ intervention: await this.turns.pause(viewer, interventionId) });
  }

  @mutation(
    ResumeSpeaker,
    "Lets a paused speaker continue. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async resumeSpeaker(
    @input(ResumeSpeakerInput) { interventionId }: ResumeSpeakerInput,
    @currentViewer viewer: Viewer,
  ) {
    return ResumeSpeaker.success({ intervention: await this.turns.resume(viewer, interventionId) });
  }

  @mutation(
    EndSpeech,
    "Ends the turn of a speaker. Only the speaker's delegation, the facilitator, a vice-chair or the secretariat may do this.",
  )
  async endSpeech(@input(EndSpeechInput) { interventionId }: EndSpeechInput, @currentViewer viewer: Viewer) {
    return EndSpeech.success({ intervention: await this.turns.end(viewer, interventionId) });
  }

  @mutation(
    SkipSpeaker,
    "Removes a delegation that is waiting or was called from the speakers' list. An absent delegation is not removed but keeps its place. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async skipSpeaker(@input(SkipSpeakerInput) { interventionId }: SkipSpeakerInput, @currentViewer viewer: Viewer) {
    return SkipSpeaker.success({ intervention: await this.turns.skip(viewer, interventionId) });
  }

  @mutation(
    ExtendTime,
    "Extends the time limit of an intervention. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async extendTime(
    @input(ExtendTimeInput) { interventionId, seconds, idempotencyKey }: ExtendTimeInput,
    @currentViewer viewer: Viewer,
  ) {
    return ExtendTime.success({
      intervention: await this.turns.extend(viewer, interventionId, seconds, idempotencyKey),
    });
  }

  @mutation(
    RuleOnPointOfOrder,
    "Records the ruling on a point of order. The interrupted speaker stays paused until `resumeSpeaker`. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async ruleOnPointOfOrder(
    @input(RuleOnPointOfOrderInput) { interventionId, isUpheld, ruling }: RuleOnPointOfOrderInput,
    @currentViewer viewer: Viewer,
  ) {
    return RuleOnPointOfOrder.success({
      intervention: await this.turns.rule(viewer, interventionId, isUpheld, ruling),
    });
  }
}
