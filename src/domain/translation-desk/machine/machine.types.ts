import { Field, ID, InputType, Int, ObjectType, registerEnumType } from "type-graphql";
import { guard, inherited } from "../../../platform/graphql/policy.js";

export enum MachineTranslationProblem {
  UNAVAILABLE = "UNAVAILABLE",
  MISCONFIGURED = "MISCONFIGURED",
  UNUSABLE_ANSWER = "UNUSABLE_ANSWER",
}
registerEnumType(MachineTranslationProblem, {
  name: "MachineTranslationProblem",
  description: "Why the engine gave no translation. The operator's command `doctor` names the cause.",
  valuesConfig: {
    UNAVAILABLE: { description: "It cannot be reached, is busy, or is too slow. The server tries again." },
    MISCONFIGURED: {
      description: "Its address, certificate, key or model is wrong, or its quota is used up. The server tries again.",
    },
    UNUSABLE_ANSWER: {
      description:
        "It refused the words, or its answer was no translation or had other figures. They stay at the desk, and the server tries again later.",
    },
  },
});

@ObjectType({ description: "Whether the words of a conference are sent to the server's translation engine." })
@guard(inherited)
export class MachineTranslation {
  @Field(() => Boolean, { description: "Whether the secretariat has turned it on for the present `destination`." })
  isOn!: boolean;

  @Field(() => String, {
    nullable: true,
    description:
      "The origin of the engine, to which the words go; null if the operator has set no TRANSLATION_URL, and unless the viewer belongs to the secretariat.",
  })
  destination!: string | null;

  @Field(() => MachineTranslationProblem, {
    nullable: true,
    description: "What went wrong with the latest request; null if nothing did, or if it is off.",
  })
  problem!: MachineTranslationProblem | null;

  @Field(() => Int, {
    nullable: true,
    description: "How many translations wait for the engine; null unless the viewer belongs to the secretariat.",
  })
  waitingCount!: number | null;
}

@InputType({ description: "Input for turning machine translation on or off." })
export class SetMachineTranslationInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "`MachineTranslation.destination` as the user has read it, to turn it on. If omitted, it is turned off, and the translations stay.",
  })
  destination?: string | null;
}
