import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import type { BureauAnswerService } from "./bureau-answer.service.js";
import { Consultation } from "./consultation.entity.js";

/** A success returns the consultation, so that a client gets the new version of the answer and of its parts together. */
const CONSULTATION = { consultation: [Consultation, "The consultation, with the answer in `myAnswer`."] } as const;

@InputType({ description: "Input for saving the answer to one question of a consultation." })
export class SaveAnswerPartInput {
  @Field(() => ID, { description: "The consultation. It must be OPEN." })
  consultationId!: string;

  @Field(() => Int, { description: "The number of the question." })
  questionNumber!: number;

  @Field(() => Int, {
    description:
      "`AnswerPart.version` as the user has seen it, or 0 if there was no answer to the question. If a colleague has changed it since, the mutation returns `StaleVersion`, and `objects` contains the present answer.",
  })
  expectedVersion!: number;

  @Field(() => String, {
    nullable: true,
    description: "For TEXT, the answer, up to 5,000 characters. If empty or omitted, the answer is removed.",
  })
  text?: string | null;

  @Field(() => [Int], {
    nullable: true,
    description:
      "For CHOICE, the number of the option, starting at 1. For RANK, the numbers of the options, the most important one first. For SCALE, a number from 1 to 5. If empty or omitted, the answer is removed.",
  })
  choices?: number[] | null;
}

const SaveAnswerPart = mutationResult(
  "saveAnswerPart",
  "The answer to the question is saved. Only the own delegation sees it.",
  CONSULTATION,
  [InvalidInput, InvalidState, StaleVersion],
);

@InputType({ description: "Input for submitting the answer of a bureau." })
class SubmitAnswerInput {
  @Field(() => ID, { description: "The consultation. It must be OPEN." })
  consultationId!: string;

  @Field(() => Int, {
    description:
      "`BureauAnswer.version` as the user has seen it. If a colleague has changed the answer since, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;
}

const SubmitAnswer = mutationResult(
  "submitAnswer",
  "The answer is submitted. The secretariat sees it after the close.",
  CONSULTATION,
  [InvalidState, StaleVersion],
);

@InputType({ description: "Input for making a submitted answer a draft again." })
class ReopenAnswerInput {
  @Field(() => ID, { description: "The consultation. It must be OPEN." })
  consultationId!: string;
}

const ReopenAnswer = mutationResult(
  "reopenAnswer",
  "The answer is a draft again. What was submitted counts until a newer answer is submitted.",
  CONSULTATION,
  [InvalidState],
);

/** Mutations on the answer of the viewer's own bureau. */
@Resolver()
export class BureauAnswerMutations {
  constructor(private readonly answers: BureauAnswerService) {}

  @mutation(
    SaveAnswerPart,
    "Saves the answer of the viewer's bureau to one question. All people of a member delegation may do this, also at the same time.",
  )
  async saveAnswerPart(@input(SaveAnswerPartInput) input: SaveAnswerPartInput, @currentViewer viewer: Viewer) {
    return SaveAnswerPart.success({ consultation: await this.answers.savePart(viewer, input) });
  }

  @mutation(
    SubmitAnswer,
    "Submits the answer of the viewer's bureau. Only the head of the delegation or an alternate may do this.",
  )
  async submitAnswer(
    @input(SubmitAnswerInput) { consultationId, expectedVersion }: SubmitAnswerInput,
    @currentViewer viewer: Viewer,
  ) {
    const consultation = await this.answers.submit(viewer, consultationId, expectedVersion);
    return SubmitAnswer.success({ consultation });
  }

  @mutation(
    ReopenAnswer,
    "Makes the submitted answer of the viewer's bureau a draft again. What was submitted counts until a newer answer is submitted. Only the head of the delegation or an alternate may do this, before the close.",
  )
  async reopenAnswer(@input(ReopenAnswerInput) { consultationId }: ReopenAnswerInput, @currentViewer viewer: Viewer) {
    return ReopenAnswer.success({ consultation: await this.answers.reopen(viewer, consultationId) });
  }
}
