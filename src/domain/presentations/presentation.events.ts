import { Ctx, Field, ID, Int } from "type-graphql";
import { DeclaredEvent, eventKind, type NoPayload, type Payload } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { actorForEveryone, actorForNobody } from "../round-table/actor.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { AudienceQuestion } from "./audience-question.entity.js";
import { Poll } from "./poll.entity.js";
import { Presentation } from "./presentation.entity.js";
import { pollById, presentationById, questionById } from "./presentation.loaders.js";
import { isVisibleQuestion } from "./presentation.policy.js";

@eventInterface("An event about a presentation, its questions from the floor or its polls.")
abstract class PresentationEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { presentationId: string } & More
> {
  @Field(() => Presentation, { description: "The presentation in its current state." })
  presentation(@Ctx() context: Context): Promise<Presentation> {
    return this.load(context, presentationById, this.payload.presentationId);
  }
}

@eventInterface("An event about one question from the floor.")
abstract class AudienceQuestionEvent extends PresentationEvent<{ questionId: string }> {
  @Field(() => ID, { description: "The id of the question. If `question` is null, remove it from your list." })
  questionId(): string {
    return this.payload.questionId;
  }

  @Field(() => AudienceQuestion, {
    nullable: true,
    description:
      "The question in its current state; null if it was withdrawn, and for people who are not staff of the round table if it was set aside. The author finds it in `Presentation.myQuestions`.",
  })
  async question(@Ctx() context: Context): Promise<AudienceQuestion | null> {
    const question = await this.load(context, questionById, this.payload.questionId);
    return (await isVisibleQuestion(context, question)) ? question : null;
  }
}

@eventInterface("An event about one poll.")
abstract class PollEvent extends PresentationEvent<{ pollId: string }> {
  @Field(() => Poll, { description: "The poll in its current state." })
  poll(@Ctx() context: Context): Promise<Poll> {
    return this.load(context, pollById, this.payload.pollId);
  }
}

@roundTableEvent(
  "PRESENTATION_CHANGED",
  actorForEveryone,
  "An agenda item became a presentation, or its content or slides changed, or its list of questions was opened or closed.",
)
export class PresentationChangedEvent extends PresentationEvent {}

// The actor is never shown: a question can be set aside later, and then its author must not be visible.
@roundTableEvent("AUDIENCE_QUESTION_ASKED", actorForNobody, "A question was asked from the floor.")
export class AudienceQuestionAskedEvent extends AudienceQuestionEvent {}

@roundTableEvent(
  "AUDIENCE_QUESTION_CHANGED",
  actorForNobody,
  "A question from the floor was shown or hidden on the hall screen, answered, merged, set aside, withdrawn or opened again.",
)
export class AudienceQuestionChangedEvent extends AudienceQuestionEvent {}

@roundTableEvent(
  "QUESTION_SUPPORT_CHANGED",
  actorForNobody,
  "The support of questions from the floor changed. One event stands for all changes since the last one, and a presentation has at most three in a second.",
)
export class QuestionSupportChangedEvent extends PresentationEvent<{ questionIds: readonly string[] }> {
  @Field(() => [AudienceQuestion], {
    description: "The questions in their current state, without those that `Presentation.questions` hides.",
  })
  async questions(@Ctx() context: Context): Promise<AudienceQuestion[]> {
    const questions = await Promise.all(this.payload.questionIds.map((id) => this.load(context, questionById, id)));
    const areVisible = await Promise.all(questions.map((question) => isVisibleQuestion(context, question)));
    return questions.filter((_question, index) => areVisible[index]);
  }
}

@roundTableEvent(
  "POLL_OPENED",
  actorForEveryone,
  "A poll was opened. People can answer. The subscription `openPolls` tells how many have.",
)
export class PollOpenedEvent extends PollEvent {}

@roundTableEvent("POLL_CLOSED", actorForEveryone, "A poll was closed. Nobody sees its results yet.")
export class PollClosedEvent extends PollEvent {}

@roundTableEvent("POLL_RESULTS_SHOWN", actorForEveryone, "The results of a poll are visible to everybody.")
export class PollResultsShownEvent extends PollEvent {
  @Field(() => Int, { description: "The number of people who answered." })
  async answerCount(@Ctx() context: Context): Promise<number> {
    return (await this.poll(context)).answerCount!;
  }
}

/** Only for the topic of `presentationPolls` and `openPolls`, which send a state and not the event. */
@eventKind("POLLS_CHANGED")
export class PollsChangedEvent extends DeclaredEvent {}
