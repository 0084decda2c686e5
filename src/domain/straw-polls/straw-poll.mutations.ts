import { Ctx, Resolver } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { NotPresent, RoundTableNotOpen } from "../round-table/round-table.errors.js";
import { StrawPoll } from "./straw-poll.entity.js";
import {
  AnswerStrawPollInput,
  CloseStrawPollInput,
  CorrectStrawPollInput,
  DiscardStrawPollInput,
  OpenStrawPollInput,
} from "./straw-poll.inputs.js";
import { replacedWordsOf } from "./straw-poll.rules.js";
import type { StrawPollService } from "./straw-poll.service.js";

const OpenStrawPoll = mutationResult(
  "openStrawPoll",
  "Delegations can answer.",
  { strawPoll: [StrawPoll, "The straw poll."] },
  [InvalidInput, InvalidState, RoundTableNotOpen, StaleVersion],
);

const AnswerStrawPoll = mutationResult(
  "answerStrawPoll",
  "The answer was recorded.",
  { strawPoll: [StrawPoll, "The straw poll."] },
  [InvalidInput, InvalidState, NotPresent],
);

const CloseStrawPoll = mutationResult(
  "closeStrawPoll",
  "The straw poll takes no more answers.",
  { strawPoll: [StrawPoll, "The straw poll."] },
  [],
);

const CorrectStrawPoll = mutationResult(
  "correctStrawPoll",
  "The straw poll has these words.",
  {
    strawPoll: [StrawPoll, "The straw poll; a new one if it was open."],
    warnings: [
      [String],
      "One for each word whose letters now differ from those that the delegations answered (English).",
    ],
  },
  [InvalidInput, InvalidState],
);

const DiscardStrawPoll = mutationResult(
  "discardStrawPoll",
  "The straw poll no longer counts.",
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
    "Answers for the viewer's delegation, and replaces its earlier answer. Everybody admitted sees it. The people of a member delegation with a seat may do this, except advisers, and staff for one that has not answered itself.",
  )
  async answerStrawPoll(
    @input(AnswerStrawPollInput) input: AnswerStrawPollInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    const strawPoll = await this.polls.answer(viewer, input);
    await context.shareLoaders(strawPoll);
    return AnswerStrawPoll.success({ strawPoll });
  }

  @mutation(
    CloseStrawPoll,
    "Closes a straw poll. It also closes when its agenda item or the sitting ends. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async closeStrawPoll(@input(CloseStrawPollInput) input: CloseStrawPollInput, @currentViewer viewer: Viewer) {
    return CloseStrawPoll.success({ strawPoll: await this.polls.close(viewer, input.strawPollId) });
  }

  @mutation(
    CorrectStrawPoll,
    "Corrects the words of a straw poll. An open one is discarded and asked anew, so everybody answers again. A closed one keeps its answers, so only its spelling can change, and `asAsked` keeps what the room saw. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async correctStrawPoll(@input(CorrectStrawPollInput) input: CorrectStrawPollInput, @currentViewer viewer: Viewer) {
    const strawPoll = await this.polls.correct(viewer, input);
    const warnings = replacedWordsOf(strawPoll).map(
      ({ asked, corrected }) =>
        `The answers to “${asked}” now stand under “${corrected}”. If that means something else, discard the straw poll and ask again.`,
    );
    return CorrectStrawPoll.success({ strawPoll, warnings });
  }

  @mutation(
    DiscardStrawPoll,
    "Closes a straw poll, and takes it out of `AgendaItem.strawPolls` and the summary record for good. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async discardStrawPoll(@input(DiscardStrawPollInput) input: DiscardStrawPollInput, @currentViewer viewer: Viewer) {
    return DiscardStrawPoll.success({ strawPoll: await this.polls.discard(viewer, input.strawPollId) });
  }
}
