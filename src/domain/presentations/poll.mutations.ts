import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { confidential } from "../../platform/monitoring/operation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import type { PollAnswerService } from "./poll-answer.service.js";
import { Poll } from "./poll.entity.js";
import {
  AnswerPollInput,
  ClosePollInput,
  DeletePollInput,
  OpenPollInput,
  PreparePollInput,
  ShowPollResultsInput,
} from "./poll.inputs.js";
import type { PollService } from "./poll.service.js";
import { PollAnswerObject } from "./poll.types.js";
import { Presentation } from "./presentation.entity.js";

const RUNNERS = "Only the speakers of the presentation, the facilitator, a vice-chair or the secretariat may do this.";

const PreparePoll = mutationResult(
  "preparePoll",
  "The poll is prepared. Only the people who may run it see it until it is opened.",
  { poll: [Poll, "The poll."] },
  [InvalidInput, InvalidState],
);

const DeletePoll = mutationResult(
  "deletePoll",
  "The poll was deleted.",
  { presentation: [Presentation, "The presentation, without the poll."] },
  [InvalidState],
);

const OpenPoll = mutationResult("openPoll", "The poll is open, and people can answer.", { poll: [Poll, "The poll."] }, [
  InvalidState,
]);

const ClosePoll = mutationResult(
  "closePoll",
  "The poll is closed. Nobody sees the results until they are shown.",
  { poll: [Poll, "The poll."] },
  [InvalidState],
);

const ShowPollResults = mutationResult(
  "showPollResults",
  "Everybody at the round table sees the results.",
  { poll: [Poll, "The poll."] },
  [InvalidState],
);

const AnswerPoll = mutationResult(
  "answerPoll",
  "The answer is recorded.",
  { poll: [Poll, "The poll."], answer: [PollAnswerObject, "The answer as it was recorded."] },
  [InvalidInput, InvalidState],
);

/** Mutations on polls. A poll is not a ballot: it decides nothing. */
@Resolver()
export class PollMutations {
  constructor(
    private readonly polls: PollService,
    private readonly answers: PollAnswerService,
  ) {}

  @mutation(PreparePoll, `Prepares a poll, also before the sitting. ${RUNNERS}`)
  async preparePoll(@input(PreparePollInput) input: PreparePollInput, @currentViewer viewer: Viewer) {
    return PreparePoll.success({ poll: await this.polls.prepare(viewer, input) });
  }

  @mutation(
    DeletePoll,
    `Deletes a poll that was never opened, for example to prepare it again without a mistake. ${RUNNERS}`,
  )
  async deletePoll(@input(DeletePollInput) { pollId }: DeletePollInput, @currentViewer viewer: Viewer) {
    return DeletePoll.success({ presentation: await this.polls.delete(viewer, pollId) });
  }

  @mutation(OpenPoll, `Opens a poll, so that everybody at the round table can answer. ${RUNNERS}`)
  async openPoll(@input(OpenPollInput) { pollId }: OpenPollInput, @currentViewer viewer: Viewer) {
    return OpenPoll.success({ poll: await this.polls.open(viewer, pollId) });
  }

  @mutation(
    ClosePoll,
    `Closes a poll for good. The server keeps only the totals and deletes the single answers, so a closed poll cannot be opened again. With fewer answers than \`Poll.requiredAnswerCount\`, it never has results. ${RUNNERS}`,
  )
  async closePoll(@input(ClosePollInput) { pollId }: ClosePollInput, @currentViewer viewer: Viewer) {
    return ClosePoll.success({ poll: await this.polls.close(viewer, pollId) });
  }

  @mutation(
    ShowPollResults,
    `Shows the results of a closed poll to everybody at the round table, including the hall screen. If fewer than 5 people answered, the results stay hidden, because they could reveal single answers. ${RUNNERS}`,
  )
  async showPollResults(@input(ShowPollResultsInput) { pollId }: ShowPollResultsInput, @currentViewer viewer: Viewer) {
    return ShowPollResults.success({ poll: await this.polls.showResults(viewer, pollId) });
  }

  @mutation(
    AnswerPoll,
    "Answers a poll, or replaces the viewer's earlier answer while the poll is open. Each person has one answer. Everybody admitted to the round table may do this. A poll is not a ballot: it decides nothing.",
  )
  @confidential
  async answerPoll(@input(AnswerPollInput) input: AnswerPollInput, @currentViewer viewer: Viewer) {
    const { poll, answer } = await this.answers.answer(viewer, input);
    return AnswerPoll.success({ poll, answer: new PollAnswerObject(answer) });
  }
}
