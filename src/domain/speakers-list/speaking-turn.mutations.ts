import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { AgendaItemNotUnderDiscussion, FloorTaken, RoundTableNotOpen } from "../round-table/round-table.errors.js";
import { Intervention } from "./intervention.entity.js";
import { PointOfOrderPending } from "./speakers-list.errors.js";
import {
  CallSpeakerInput,
  EndSpeechInput,
  ExtendTimeInput,
  PauseSpeakerInput,
  RestoreInterventionInput,
  ResumeSpeakerInput,
  RuleOnPointOfOrderInput,
  SkipSpeakerInput,
  StartSpeakingInput,
} from "./speaking-turn.inputs.js";
import type { SpeakingTurnService } from "./speaking-turn.service.js";

const CallSpeaker = mutationResult(
  "callSpeaker",
  "The delegation was called.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidInput, InvalidState, RoundTableNotOpen, AgendaItemNotUnderDiscussion, FloorTaken, PointOfOrderPending],
);

const StartSpeaking = mutationResult(
  "startSpeaking",
  "The delegation is speaking and its time is running.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidState, RoundTableNotOpen, PointOfOrderPending],
);

const PauseSpeaker = mutationResult(
  "pauseSpeaker",
  "The speaker and the speaking time are paused.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidState],
);

const ResumeSpeaker = mutationResult(
  "resumeSpeaker",
  "The speaker continues and the time is running again.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidState, RoundTableNotOpen, PointOfOrderPending],
);

const EndSpeech = mutationResult(
  "endSpeech",
  "The turn of the speaker has ended.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidState],
);

const SkipSpeaker = mutationResult(
  "skipSpeaker",
  "The delegation was skipped.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidState],
);

const RestoreIntervention = mutationResult(
  "restoreIntervention",
  "The intervention waits on the list again, or is paused.",
  { intervention: [Intervention, "The intervention. If it had ended, this is a new one that takes its place."] },
  [InvalidState, RoundTableNotOpen, AgendaItemNotUnderDiscussion, FloorTaken],
);

const ExtendTime = mutationResult(
  "extendTime",
  "The time limit was extended.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidInput, InvalidState],
);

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
    RestoreIntervention,
    "Undoes `callSpeaker`, `skipSpeaker` or `endSpeech`. A delegation that was called or skipped waits at its place on the list again. A speech that has ended is PAUSED with the time that it has used, if nobody else has the floor. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async restoreIntervention(
    @input(RestoreInterventionInput) { interventionId }: RestoreInterventionInput,
    @currentViewer viewer: Viewer,
  ) {
    return RestoreIntervention.success({ intervention: await this.turns.restore(viewer, interventionId) });
  }

  @mutation(
    ExtendTime,
    "Extends the time limit of an intervention. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async extendTime(
    @input(ExtendTimeInput) { interventionId, seconds }: ExtendTimeInput,
    @currentViewer viewer: Viewer,
  ) {
    return ExtendTime.success({ intervention: await this.turns.extend(viewer, interventionId, seconds) });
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
