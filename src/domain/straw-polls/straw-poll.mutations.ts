import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { Locale } from "../../platform/graphql/locale.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { RoundTableNotOpen } from "../round-table/round-table.errors.js";
import { StrawPoll } from "./straw-poll.entity.js";
import type { StrawPollService } from "./straw-poll.service.js";

@InputType({ description: "The paragraph that a straw poll is about." })
export class StrawPollParagraphInput {
  @Field(() => ID, { description: "A text under the agenda item." })
  recommendationId!: string;

  @Field(() => Int, { description: "The number of the version that the chair sees. It must be the current one." })
  expectedVersion!: number;

  @Field(() => ID, { description: "The paragraph." })
  paragraphId!: string;
}

@InputType({ description: "Input for asking the room." })
export class OpenStrawPollInput extends RetryableInput {
  @Field(() => ID, {
    description: "The agenda item. It must not be CLOSED or DEFERRED, and the round table must be open.",
  })
  agendaItemId!: string;

  @Field(() => StrawPollParagraphInput, {
    nullable: true,
    description: "The paragraph; omit it to ask about the item.",
  })
  paragraph?: StrawPollParagraphInput | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The question, up to 300 characters. If omitted, each reader is asked in their language who can live with the wording or proposal.",
  })
  question?: string | null;

  @Field(() => [String], {
    nullable: true,
    description:
      "2 to 6 options of up to 100 characters. If omitted, they are Yes, No and Undecided, in each language.",
  })
  options?: string[] | null;

  @Field(() => Locale, { nullable: true, description: "The language of `question` and `options`; EN if omitted." })
  locale?: Locale | null;
}

const OpenStrawPoll = mutationResult(
  "openStrawPoll",
  "Delegations can answer.",
  { strawPoll: [StrawPoll, "The straw poll."] },
  [IdempotencyConflict, InvalidInput, InvalidState, RoundTableNotOpen, StaleVersion],
);

@InputType({ description: "Input for answering a straw poll." })
class AnswerStrawPollInput {
  @Field(() => ID, { description: "The straw poll. It must be open." })
  strawPollId!: string;

  @Field(() => Int, { description: "The number of the option, starting at 1." })
  option!: number;
}

const AnswerStrawPoll = mutationResult(
  "answerStrawPoll",
  "The answer was recorded.",
  { strawPoll: [StrawPoll, "The straw poll."] },
  [InvalidInput, InvalidState],
);

@InputType({ description: "Input for closing a straw poll." })
class CloseStrawPollInput {
  @Field(() => ID, { description: "The straw poll." })
  strawPollId!: string;
}

const CloseStrawPoll = mutationResult(
  "closeStrawPoll",
  "The straw poll takes no more answers.",
  { strawPoll: [StrawPoll, "The straw poll."] },
  [],
);

/** Asking the room. */
@Resolver()
export class StrawPollMutations {
  constructor(private readonly polls: StrawPollService) {}

  @mutation(
    OpenStrawPoll,
    "Asks the room about an agenda item or a paragraph. A straw poll that is still open is closed. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async openStrawPoll(@input(OpenStrawPollInput) input: OpenStrawPollInput, @currentViewer viewer: Viewer) {
    return OpenStrawPoll.success({ strawPoll: await this.polls.open(viewer, input) });
  }

  @mutation(
    AnswerStrawPoll,
    "Answers for the viewer's delegation, and replaces its earlier answer. Everybody admitted sees it. Repeating it changes nothing. The people of a member delegation with a seat may do this, except advisers.",
  )
  async answerStrawPoll(@input(AnswerStrawPollInput) input: AnswerStrawPollInput, @currentViewer viewer: Viewer) {
    return AnswerStrawPoll.success({ strawPoll: await this.polls.answer(viewer, input.strawPollId, input.option) });
  }

  @mutation(
    CloseStrawPoll,
    "Closes a straw poll. It also closes when its agenda item or the sitting ends. Repeating it changes nothing. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async closeStrawPoll(@input(CloseStrawPollInput) input: CloseStrawPollInput, @currentViewer viewer: Viewer) {
    return CloseStrawPoll.success({ strawPoll: await this.polls.close(viewer, input.strawPollId) });
  }
}
