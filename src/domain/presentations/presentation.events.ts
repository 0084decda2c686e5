import { Ctx, Field, ObjectType } from "type-graphql";
import type { NoPayload, Payload } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { actorForEveryone, actorForNobody } from "../round-table/actor.policy.js";
import { RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { AudienceQuestion } from "./audience-question.entity.js";
import { Poll } from "./poll.entity.js";
import { Presentation } from "./presentation.entity.js";
import { pollById, presentationById, questionById } from "./presentation.loaders.js";
import { isVisibleQuestion } from "./presentation.policy.js";

// Support of questions and answers to polls publish no events, because hundreds of people send them at the same moment.

@ObjectType()
abstract class PresentationEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { presentationId: string } & More
> {
  @Field(() => Presentation, { description: "The presentation in its current state." })
  presentation(@Ctx() context: Context): Promise<Presentation> {
    return this.load(context, presentationById, this.payload.presentationId);
  }
}

@ObjectType()
abstract class AudienceQuestionEvent extends PresentationEvent<{ questionId: string }> {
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

@ObjectType()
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
  "A question from the floor was shown or hidden on the hall screen, answered, merged, set aside, withdrawn or opened again. Support publishes no events.",
)
export class AudienceQuestionChangedEvent extends AudienceQuestionEvent {}

@roundTableEvent("POLL_OPENED", actorForEveryone, "A poll was opened. People can answer. Answers publish no events.")
export class PollOpenedEvent extends PollEvent {}

@roundTableEvent("POLL_CLOSED", actorForEveryone, "A poll was closed. Nobody sees its results yet.")
export class PollClosedEvent extends PollEvent {}

@roundTableEvent("POLL_RESULTS_SHOWN", actorForEveryone, "The results of a poll are visible to everybody.")
export class PollResultsShownEvent extends PollEvent {}
