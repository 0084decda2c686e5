import { type ClassType, Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, safeToRepeat } from "../../platform/graphql/mutation.js";
import { confidential } from "../../platform/monitoring/operation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { AudienceQuestion } from "./audience-question.entity.js";
import {
  AskQuestionInput,
  SupportQuestionInput,
  WithdrawQuestionInput,
  WithdrawQuestionSupportInput,
} from "./audience-question.inputs.js";
import type { AudienceQuestionService } from "./audience-question.service.js";

/** Declares the result of a mutation that returns the question. */
const questionResult = (name: string, description: string, errors: readonly ClassType[] = [InvalidState]) =>
  mutationResult(name, description, { question: [AudienceQuestion, "The question."] }, errors);

const AskQuestion = questionResult("askQuestion", "The question is on the list.", [InvalidInput, InvalidState]);

const SupportQuestion = questionResult("supportQuestion", "The viewer supports the question.");

const WithdrawQuestionSupport = questionResult(
  "withdrawQuestionSupport",
  "The viewer does not support the question any more.",
);

const WithdrawQuestion = questionResult(
  "withdrawQuestion",
  "The question was withdrawn. Only its author still sees it.",
);

/** What everybody at the round table can do with questions from the floor. */
@Resolver()
export class AudienceQuestionMutations {
  constructor(private readonly questions: AudienceQuestionService) {}

  @mutation(
    AskQuestion,
    "Asks the speakers of a presentation a question, which the viewer then also supports. A person can have 3 open questions in a presentation. Everybody admitted to the round table may do this.",
  )
  @confidential
  async askQuestion(@input(AskQuestionInput) input: AskQuestionInput, @currentViewer viewer: Viewer) {
    return AskQuestion.success({ question: await this.questions.ask(viewer, input) });
  }

  @mutation(
    SupportQuestion,
    "Supports a question, so that it moves up on the list. Each person counts once. `QuestionSupportChangedEvent` follows within a moment and names nobody. Everybody admitted to the round table may do this.",
  )
  @confidential
  async supportQuestion(
    @input(SupportQuestionInput) { questionId }: SupportQuestionInput,
    @currentViewer viewer: Viewer,
  ) {
    return SupportQuestion.success({ question: await this.questions.support(viewer, questionId, true) });
  }

  @mutation(
    WithdrawQuestionSupport,
    "Takes back the support of a question. `QuestionSupportChangedEvent` follows within a moment and names nobody. Everybody admitted to the round table may do this.",
  )
  @confidential
  async withdrawQuestionSupport(
    @input(WithdrawQuestionSupportInput) { questionId }: WithdrawQuestionSupportInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawQuestionSupport.success({ question: await this.questions.support(viewer, questionId, false) });
  }

  @safeToRepeat
  @mutation(
    WithdrawQuestion,
    "Withdraws a question. Other questions that were merged into it are open again. Only the author may do this.",
  )
  @confidential
  async withdrawQuestion(
    @input(WithdrawQuestionInput) { questionId }: WithdrawQuestionInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawQuestion.success({ question: await this.questions.withdraw(viewer, questionId) });
  }
}
