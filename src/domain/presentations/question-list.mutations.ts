import { type ClassType, Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { AudienceQuestion } from "./audience-question.entity.js";
import {
  HideQuestionInput,
  MarkQuestionAnsweredInput,
  MergeQuestionInput,
  ReopenQuestionInput,
  SetQuestionAsideInput,
  ShowQuestionInput,
} from "./question-list.inputs.js";
import type { QuestionListService } from "./question-list.service.js";

const CHAIR = "Only the facilitator, a vice-chair or the secretariat may do this.";

/** Declares the result of a mutation that returns the question. */
const questionResult = (name: string, description: string, errors: readonly ClassType[] = [InvalidState]) =>
  mutationResult(name, description, { question: [AudienceQuestion, "The question."] }, errors);

const ShowQuestion = questionResult("showQuestion", "The hall screen shows the question.");

const HideQuestion = questionResult("hideQuestion", "The hall screen does not show the question any more.", []);

const MarkQuestionAnswered = questionResult("markQuestionAnswered", "The question is ANSWERED.");

const MergeQuestion = questionResult("mergeQuestion", "The question is MERGED.", [InvalidInput, InvalidState]);

const SetQuestionAside = questionResult(
  "setQuestionAside",
  "The question is SET_ASIDE. Only its author and the staff of the round table see it.",
  [InvalidInput, InvalidState],
);

const ReopenQuestion = questionResult("reopenQuestion", "The question is OPEN again.");

/** What the chair and the secretariat do with questions from the floor. */
@Resolver()
export class QuestionListMutations {
  constructor(private readonly list: QuestionListService) {}

  @mutation(ShowQuestion, `Shows a question on the hall screen, instead of the one that is shown now. ${CHAIR}`)
  async showQuestion(@input(ShowQuestionInput) { questionId }: ShowQuestionInput, @currentViewer viewer: Viewer) {
    return ShowQuestion.success({ question: await this.list.show(viewer, questionId) });
  }

  @mutation(HideQuestion, `Removes a question from the hall screen. It stays on the list. ${CHAIR}`)
  async hideQuestion(@input(HideQuestionInput) { questionId }: HideQuestionInput, @currentViewer viewer: Viewer) {
    return HideQuestion.success({ question: await this.list.hide(viewer, questionId) });
  }

  @mutation(MarkQuestionAnswered, `Marks a question as answered. reopenQuestion undoes it. ${CHAIR}`)
  async markQuestionAnswered(
    @input(MarkQuestionAnsweredInput) { questionId }: MarkQuestionAnsweredInput,
    @currentViewer viewer: Viewer,
  ) {
    return MarkQuestionAnswered.success({ question: await this.list.markAnswered(viewer, questionId) });
  }

  @mutation(
    MergeQuestion,
    `Merges a question into another one of the same presentation. The support of both is added together; a person who supports both counts once. reopenQuestion undoes it. ${CHAIR}`,
  )
  async mergeQuestion(
    @input(MergeQuestionInput) { questionId, intoQuestionId }: MergeQuestionInput,
    @currentViewer viewer: Viewer,
  ) {
    return MergeQuestion.success({ question: await this.list.merge(viewer, questionId, intoQuestionId) });
  }

  @mutation(
    SetQuestionAside,
    `Sets a question aside with a reason, or changes the reason. reopenQuestion undoes it. ${CHAIR}`,
  )
  async setQuestionAside(
    @input(SetQuestionAsideInput) { questionId, reason }: SetQuestionAsideInput,
    @currentViewer viewer: Viewer,
  ) {
    return SetQuestionAside.success({ question: await this.list.setAside(viewer, questionId, reason) });
  }

  @mutation(ReopenQuestion, `Puts a question back on the list that was answered, merged or set aside. ${CHAIR}`)
  async reopenQuestion(@input(ReopenQuestionInput) { questionId }: ReopenQuestionInput, @currentViewer viewer: Viewer) {
    return ReopenQuestion.success({ question: await this.list.reopen(viewer, questionId) });
  }
}
