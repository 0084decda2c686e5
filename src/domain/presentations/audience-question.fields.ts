import { Args, ArgsType, Ctx, Field, FieldResolver, ID, InputType, Int, Resolver, Root } from "type-graphql";
import { connectionOf, loadPage, type Page, PageArgs } from "../../platform/graphql/connection.js";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { participationById } from "../conference/conference.loaders.js";
import { Participation } from "../conference/participation.entity.js";
import { admissionOf, viewerRoleIn } from "../round-table/admission.policy.js";
import { AudienceQuestion, AudienceQuestionState } from "./audience-question.entity.js";
import { Presentation } from "./presentation.entity.js";
import * as load from "./presentation.loaders.js";
import { mayReadQuestion, visibleStates } from "./presentation.policy.js";

@InputType({ description: "Selects questions of a list." })
class AudienceQuestionFilter {
  @Field(() => [AudienceQuestionState], { nullable: true, description: "Only questions in one of these states." })
  state?: AudienceQuestionState[] | null;
}

@ArgsType()
class AudienceQuestionPageArgs extends PageArgs {
  @Field(() => AudienceQuestionFilter, { nullable: true, description: "Which questions to return; all if omitted." })
  filterBy?: AudienceQuestionFilter | null;
}

const AudienceQuestionConnection = connectionOf(AudienceQuestion, "AudienceQuestion");

/** No question has more support. Sorting by the difference puts the best supported questions first. */
const MOST_SUPPORT = 1_000_000;

@Resolver(() => Presentation)
export class PresentationQuestionsResolver {
  @shareable
  @FieldResolver(() => AudienceQuestionConnection, {
    description:
      "The questions from the floor: those with the most support first, then in the order in which they were asked. Questions that were set aside are only on the list of the staff of the round table. `QuestionSupportChangedEvent` tells of changes of support. A question whose support changes while you load pages can be missing or occur twice.",
  })
  async questions(
    @Root() { id, roundTableId }: Presentation,
    @Args(() => AudienceQuestionPageArgs) { filterBy, ...args }: AudienceQuestionPageArgs,
    @Ctx() context: Context,
  ): Promise<Page<AudienceQuestion>> {
    const visible = visibleStates(await viewerRoleIn(context, roundTableId));
    const states = filterBy?.state ? visible.filter((state) => filterBy.state!.includes(state)) : visible;
    return loadPage(context, args, {
      name: "Presentation.questions",
      from: "(SELECT * FROM audience_question q WHERE presentation_id = $1 AND state = ANY($2)) item",
      parameters: [id, states],
      orderBy: `${MOST_SUPPORT} - ${load.SUPPORT_COUNT.replaceAll("q.id", "item.id")}`,
      byId: load.questionById,
    });
  }

  @shareable
  @FieldResolver(() => AudienceQuestion, {
    nullable: true,
    description: "The question that the hall screen shows now; null if it shows none.",
  })
  shownQuestion(@Root() presentation: Presentation, @Ctx() context: Context): Promise<AudienceQuestion | null> {
    return context.load(load.shownQuestionOf, presentation.id);
  }

  @FieldResolver(() => [AudienceQuestion], {
    description:
      "The viewer's own questions in the order in which they were asked, also those that were set aside or withdrawn.",
  })
  async myQuestions(@Root() presentation: Presentation, @Ctx() context: Context): Promise<AudienceQuestion[]> {
    return context.load(load.ownQuestions, await keyOf(context, presentation));
  }

  @FieldResolver(() => [ID], {
    description:
      "The ids of the questions that the viewer supports. For a merged question, it is the id of the question into which it was merged.",
  })
  async supportedQuestionIds(@Root() presentation: Presentation, @Ctx() context: Context): Promise<string[]> {
    return context.load(load.supportedQuestions, await keyOf(context, presentation));
  }
}

/** The key of the viewer in a presentation. Only people who are admitted can reach a presentation. */
async function keyOf(context: Context, { id, roundTableId }: Presentation): Promise<string> {
  return joinKey((await admissionOf(context, roundTableId))!.participationId, id);
}

@Resolver(() => AudienceQuestion)
export class AudienceQuestionResolver {
  @shareable
  @FieldResolver(() => Participation, {
    nullable: true,
    description: "The author; null if the author is not named. This is the same for everybody, also for the author.",
  })
  author(@Root() question: AudienceQuestion, @Ctx() context: Context): Promise<Participation | null> | null {
    return question.isNamed ? context.load(participationById, question.authorId) : null;
  }

  @shareable
  @FieldResolver(() => Int, {
    description:
      "The number of people who support the question, or one that was merged into it. Authors support their own questions, and count once for each of them.",
  })
  supportCount(@Root() question: AudienceQuestion, @Ctx() context: Context): Promise<number> {
    return context.load(load.supportCounts, question.id);
  }

  @FieldResolver(() => AudienceQuestion, {
    nullable: true,
    description: "The question into which this one was merged; null if there is none or if the viewer cannot see it.",
  })
  async mergedInto(@Root() question: AudienceQuestion, @Ctx() context: Context): Promise<AudienceQuestion | null> {
    const into = question.mergedIntoId === null ? null : await context.load(load.questionById, question.mergedIntoId);
    return into && (await mayReadQuestion(context, into)) ? into : null;
  }
}
