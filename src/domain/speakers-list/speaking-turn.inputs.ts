import { Field, ID, InputType, Int } from "type-graphql";

@InputType({ description: "Input for calling a speaker." })
export class CallSpeakerInput {
  @Field(() => ID, { description: "The agenda item. It must be UNDER_DISCUSSION." })
  agendaItemId!: string;

  @Field(() => ID, {
    nullable: true,
    description:
      "The intervention to call. If omitted, the next one on the list is called whose delegation is present. With this id, the chair can also call an absent delegation, which may be in the meeting room without having checked in.",
  })
  interventionId?: string | null;
}

@InputType({ description: "Input for starting the speaking time of a delegation." })
export class StartSpeakingInput {
  @Field(() => ID, { description: "The intervention. It must be CALLED." })
  interventionId!: string;
}

@InputType({ description: "Input for pausing a speaker." })
export class PauseSpeakerInput {
  @Field(() => ID, { description: "The intervention. It must be SPEAKING." })
  interventionId!: string;
}

@InputType({ description: "Input for letting a paused speaker continue." })
export class ResumeSpeakerInput {
  @Field(() => ID, { description: "The intervention. It must be PAUSED." })
  interventionId!: string;
}

@InputType({ description: "Input for ending the turn of a speaker." })
export class EndSpeechInput {
  @Field(() => ID, { description: "The intervention. It must be SPEAKING or PAUSED." })
  interventionId!: string;
}

@InputType({ description: "Input for skipping a speaker." })
export class SkipSpeakerInput {
  @Field(() => ID, { description: "The intervention. It must be QUEUED or CALLED." })
  interventionId!: string;
}

@InputType({ description: "Input for restoring an intervention." })
export class RestoreInterventionInput {
  @Field(() => ID, { description: "The intervention. It must be CALLED, SKIPPED or DONE, and no point of order." })
  interventionId!: string;
}

@InputType({ description: "Input for extending the time limit of an intervention." })
export class ExtendTimeInput {
  @Field(() => ID, { description: "The intervention. It must have a time limit and must not have ended." })
  interventionId!: string;

  @Field(() => Int, { description: "Number of additional seconds, 1 to 3600." })
  seconds!: number;
}

@InputType({ description: "Input for ruling on a point of order." })
export class RuleOnPointOfOrderInput {
  @Field(() => ID, { description: "The point of order." })
  interventionId!: string;

  @Field(() => Boolean, { description: "Whether it is upheld." })
  isUpheld!: boolean;

  @Field(() => String, { description: "The ruling, up to 1,000 characters." })
  ruling!: string;
}
