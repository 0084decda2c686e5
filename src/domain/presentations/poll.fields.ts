import { Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { admissionOf } from "../round-table/admission.policy.js";
import { MIN_ANSWERS } from "./count-answers.js";
import { Poll, PollState } from "./poll.entity.js";
import { PollAnswerObject, PollResult } from "./poll.types.js";
import { Presentation } from "./presentation.entity.js";
import * as load from "./presentation.loaders.js";
import { viewerMayRun } from "./presentation.policy.js";

@Resolver(() => Presentation)
export class PresentationPollsResolver {
  @shareable
  @FieldResolver(() => [Poll], { description: "The polls that were opened, in the order in which they were prepared." })
  async polls(@Root() presentation: Presentation, @Ctx() context: Context): Promise<Poll[]> {
    const polls = await context.load(load.pollsOf, presentation.id);
    return polls.filter(({ state }) => state !== PollState.PREPARED);
  }

  @FieldResolver(() => [Poll], {
    description: "The polls that are prepared and not opened yet. Empty for people who may not run polls.",
  })
  async preparedPolls(@Root() presentation: Presentation, @Ctx() context: Context): Promise<Poll[]> {
    if (!(await viewerMayRun(context, presentation))) return [];
    const polls = await context.load(load.pollsOf, presentation.id);
    return polls.filter(({ state }) => state === PollState.PREPARED);
  }
}

@Resolver(() => Poll)
export class PollResolver {
  @shareable
  @FieldResolver(() => Presentation, { description: "The presentation." })
  async presentation(@Root() poll: Poll, @Ctx() context: Context): Promise<Presentation> {
    return (await context.load(load.presentationById, poll.presentationId))!;
  }

  @shareable
  @FieldResolver(() => [PollResult], {
    nullable: true,
    description:
      "The results in the order of the options or of the scale, or the words that at least two people wrote, most frequent first. The usual spellings of a word count together. Null until they are shown, for everybody. Polls with fewer than 5 answers never have results, because these could reveal single answers.",
  })
  results(@Root() { state, results }: Poll): PollResult[] | null {
    return state === PollState.SHOWN ? results!.map((one) => new PollResult(one)) : null;
  }

  @shareable
  @FieldResolver(() => Int, {
    nullable: true,
    description: "The number of people who answered. The subscription `openPolls` follows it.",
  })
  async answerCount(@Root() { id, answerCount }: Poll, @Ctx() context: Context): Promise<number | null> {
    return answerCount ?? context.load(load.answerCounts, id);
  }

  @shareable
  @FieldResolver(() => Int, {
    description:
      "The number of answers that the poll needs to have results. Warn before `closePoll` and `closeRoundTable` while `answerCount` is lower: the results would stay hidden for good.",
  })
  requiredAnswerCount(): number {
    return MIN_ANSWERS;
  }

  @FieldResolver(() => PollAnswerObject, {
    nullable: true,
    description:
      "The viewer's own answer; null if there is none, and after the close, because the server then deletes the single answers.",
  })
  async myAnswer(@Root() { id, roundTableId }: Poll, @Ctx() context: Context): Promise<PollAnswerObject | null> {
    const { participationId } = (await admissionOf(context, roundTableId))!;
    const answer = await context.load(load.ownAnswer, joinKey(participationId, id));
    return answer && new PollAnswerObject(answer);
  }
}
