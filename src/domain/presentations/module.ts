import { reachable } from "../../platform/graphql/node.js";
import type { DomainModule } from "../domain-module.js";
import { isAdmitted } from "../round-table/admission.policy.js";
import { RoundTableState } from "../round-table/round-table.entity.js";
import { AnswerCountsResolver } from "./answer-counts.resolver.js";
import { AudienceQuestion, QuestionSupport } from "./audience-question.entity.js";
import { AudienceQuestionResolver, PresentationQuestionsResolver } from "./audience-question.fields.js";
import { AudienceQuestionMutations } from "./audience-question.mutations.js";
import { AudienceQuestionService } from "./audience-question.service.js";
import { CountPublisher } from "./count-publisher.service.js";
import { answerOf, PollAnswerService } from "./poll-answer.service.js";
import { PollFeed } from "./poll-feed.service.js";
import { Poll, PollAnswer } from "./poll.entity.js";
import { PollResolver, PresentationPollsResolver } from "./poll.fields.js";
import type { AnswerPollInput } from "./poll.inputs.js";
import { PollMutations } from "./poll.mutations.js";
import { closePollsOf, PollService } from "./poll.service.js";
import { PollAnswerObject } from "./poll.types.js";
import { ChangedCount, PresentationFeed } from "./presentation-feed.entity.js";
import { Presentation, PresentationSpeaker, Slides } from "./presentation.entity.js";
import {
  AgendaItemPresentationResolver,
  PresentationResolver,
  PresentationSpeakerResolver,
  RoundTablePresentationsResolver,
  SlidesResolver,
} from "./presentation.fields.js";
import { pollById, presentationById, questionById } from "./presentation.loaders.js";
import { PresentationMutations } from "./presentation.mutations.js";
import { mayReadPoll, mayReadQuestion } from "./presentation.policy.js";
import { PresentationService } from "./presentation.service.js";
import { PresenterFeedResolver } from "./presenter-feed.resolver.js";
import { QuestionListMutations } from "./question-list.mutations.js";
import { QuestionListService } from "./question-list.service.js";
import * as presentationEvents from "./presentation.events.js";
import { SlidesService } from "./slides.service.js";

/**
 * Nobody learns who asked a question without a name, or who answered what in a poll.
 *
 * A running total would reveal the newest answer, so results exist only after the close, which deletes the single
 * answers. Only the number of answers decides whether results are withheld, because hiding those that look dangerous
 * would itself reveal them. Live counts name no person. The database stores the author of an unnamed question, who may
 * withdraw it.
 */
export const presentationsModule: DomainModule = {
  entities: [
    Presentation,
    PresentationSpeaker,
    Slides,
    AudienceQuestion,
    QuestionSupport,
    Poll,
    PollAnswer,
    PresentationFeed,
    ChangedCount,
  ],
  events: [presentationEvents],
  hooks: {
    onSittingEnd: async (tx, roundTableId, state) => {
      if (state !== RoundTableState.SUSPENDED) await closePollsOf(tx, roundTableId);
    },
  },
  nodes: {
    audience_question: reachable(questionById, mayReadQuestion),
    poll: reachable(pollById, mayReadPoll),
    presentation: reachable(presentationById, isAdmitted),
  },
  resultFields: { "AnswerPollSuccess.answer": (_, input: AnswerPollInput) => new PollAnswerObject(answerOf(input)) },
  create({ transactions, log }) {
    const counts = new CountPublisher(transactions, log);
    return {
      resolvers: [
        new PresentationMutations(new PresentationService(transactions)),
        new AudienceQuestionMutations(new AudienceQuestionService(transactions, counts)),
        new QuestionListMutations(new QuestionListService(transactions, counts)),
        new PollMutations(new PollService(transactions), new PollAnswerService(transactions, counts)),
        new RoundTablePresentationsResolver(),
        new AgendaItemPresentationResolver(),
        new PresentationResolver(),
        new PresentationSpeakerResolver(),
        new SlidesResolver(),
        new PresentationQuestionsResolver(),
        new AudienceQuestionResolver(),
        new PresentationPollsResolver(),
        new PollResolver(),
        new PresenterFeedResolver(),
        new AnswerCountsResolver(),
      ],
      services: [new PollFeed(transactions)],
      routes: () => new SlidesService(transactions).routes,
      jobs: [{ name: "publishCounts", interval: 5_000, run: () => counts.look(), stop: () => counts.stop() }],
    };
  },
};
