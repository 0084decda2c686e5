import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../domain/identity/viewer.policy.js";
import { ReopenAnswerInput, SaveAnswerPartInput, SubmitAnswerInput } from "./bureau-answer.inputs.js";
import type { BureauAnswerService } from "./bureau-answer.service.js";
import { Consultation } from "./consultation.entity.js";

/** A success returns the consultation, so that a client gets the new version of the answer and of its parts together. */
const CONSULTATION = { consultation: [Consultation, "The consultation, with the answer in `myAnswer`."] } as const;

const SaveAnswerPart = mutationResult(
  "saveAnswerPart",
  "The answer to the question is saved. Only the own delegation sees it.",
  CONSULTATION,
  [InvalidInput, InvalidState, StaleVersion],
);

const SubmitAnswer = mutationResult(
  "submitAnswer",
  "The answer is submitted. The secretariat sees it after the close.",
  CONSULTATION,
  [InvalidState, StaleVersion],
);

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
