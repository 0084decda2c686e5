import type { EventClass } from "../../event-log/declared-event.js";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { InvalidState, NotFound } from "../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId, requireText } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { ErrorReason } from "../error-reason.enums.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput, refuseState } from "../refusals.js";
import { lockRow, requireNotOver, type RoundTableAccess } from "../round-table/access.js";
import { countAnswers, MIN_ANSWERS } from "./count-answers.js";
import { Poll, PollAnswer, PollKind, PollState } from "./poll.entity.js";
import type { PreparePollInput } from "./poll.inputs.js";
import { Presentation, PresentationSpeaker } from "./presentation.entity.js";
import { PollClosedEvent, PollOpenedEvent, PollResultsShownEvent } from "./presentation.events.js";
import { mayRun, requireMayRun } from "./presentation.policy.js";
import { tellPresenters } from "./presenter-topic.js";

const { PREPARED, OPEN, CLOSED, SHOWN } = PollState;
export const MAX_POLLS = 50;

/** Prepares, opens and closes polls and shows their results. Repeating a step changes nothing. */
export class PollService {
  constructor(private readonly transactions: Transactions) {}

  async prepare(viewer: Viewer, input: PreparePollInput): Promise<Poll> {
    const presentationId = requireId(input.presentationId);
    const question = requireText("question", input.question, 300);
    const { kind } = input;
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRow(tx, viewer, Presentation, presentationId);
      requireMayRun(admission, await tx.findBy(PresentationSpeaker, { presentationId }));
      const options = requireOptions(input);
      const allowsSeveral = kind === PollKind.CHOICE && input.allowsSeveral === true;
      requireNotOver(roundTable);
      if ((await tx.countBy(Poll, { presentationId })) >= MAX_POLLS)
        refuseState("TOO_MANY_POLLS", "FULL", `A presentation has at most ${MAX_POLLS} polls.`);
      const id = uuidv7();
      await tx.insert(Poll, {
        id,
        presentationId,
        roundTableId: roundTable.id,
        kind,
        question,
        options,
        allowsSeveral,
        locale: input.locale ?? null,
        state: PREPARED,
      });
      await tellPresenters(tx, presentationId);
      return tx.findOneByOrFail(Poll, { id });
    });
  }

  /** Deletes a poll that was never opened. Returns its presentation. */
  delete(viewer: Viewer, pollId: string): Promise<Presentation> {
    return this.withLockedPoll(viewer, pollId, async (tx, poll) => {
      if (poll.state !== PREPARED) refuse(pollState(poll), [poll]);
      await tx.delete(Poll, { id: poll.id });
      await tellPresenters(tx, poll.presentationId);
      return tx.findOneByOrFail(Presentation, { id: poll.presentationId });
    });
  }

  open(viewer: Viewer, pollId: string): Promise<Poll> {
    return this.withLockedPoll(viewer, pollId, async (tx, poll, { roundTable }) => {
      if (poll.state === OPEN) return poll;
      if (poll.state !== PREPARED) refuse(pollState(poll), [poll]);
      requireNotOver(roundTable);
      return change(tx, poll, { state: OPEN }, PollOpenedEvent);
    });
  }

  /**
   * Closes a poll, stores the totals and deletes the answers. Answers that are being recorded are counted, because they lock
   * the poll.
   */
  close(viewer: Viewer, pollId: string): Promise<Poll> {
    return this.withLockedPoll(viewer, pollId, async (tx, poll) => {
      if (poll.state === CLOSED || poll.state === SHOWN) return poll;
      if (poll.state !== OPEN) refuse(pollState(poll), [poll]);
      return closePoll(tx, poll);
    });
  }

  /** Shows the results of a closed poll to everybody at the round table. */
  showResults(viewer: Viewer, pollId: string): Promise<Poll> {
    return this.withLockedPoll(viewer, pollId, async (tx, poll) => {
      if (poll.state === SHOWN) return poll;
      if (poll.state !== CLOSED) refuse(pollState(poll), [poll]);
      if (!poll.results)
        refuseState(
          "TOO_FEW_ANSWERS",
          poll,
          `Fewer than ${MIN_ANSWERS} people answered. The results stay hidden, because they could reveal single answers.`,
        );
      return change(tx, poll, { state: SHOWN }, PollResultsShownEvent);
    });
  }

  /** Locks a poll. For people who may not run it, a poll that was never opened does not exist. */
  private async withLockedPoll<T>(
    viewer: Viewer,
    pollId: string,
    work: (tx: Transaction, poll: Poll, access: RoundTableAccess) => Promise<T>,
  ): Promise<T> {
    const id = requireId(pollId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: poll, ...access } = await lockRow(tx, viewer, Poll, id);
      const speakers = await tx.findBy(PresentationSpeaker, { presentationId: poll.presentationId });
      if (poll.state === PREPARED && !mayRun(access.admission, speakers)) refuse(new NotFound());
      requireMayRun(access.admission, speakers);
      return work(tx, poll, access);
    });
  }
}

/** Closes the open polls of a round table that is being closed or cancelled. The caller has locked it for writing. */
export async function closePollsOf(tx: Transaction, roundTableId: string): Promise<void> {
  for (const poll of await tx.findBy(Poll, { roundTableId, state: OPEN })) await closePoll(tx, poll);
}

async function closePoll(tx: Transaction, poll: Poll): Promise<Poll> {
  const totals = await countAnswers(tx, poll);
  await tx.delete(PollAnswer, { pollId: poll.id });
  return change(tx, poll, { ...totals, state: CLOSED }, PollClosedEvent);
}

async function change(
  tx: Transaction,
  { id, roundTableId, presentationId }: Poll,
  values: Partial<Poll>,
  kind: EventClass<{ pollId: string; presentationId: string }>,
): Promise<Poll> {
  await tx.update(Poll, { id }, values);
  tx.publish(kind, roundTableId, { pollId: id, presentationId });
  await tellPresenters(tx, presentationId);
  return tx.findOneByOrFail(Poll, { id });
}

export function pollState({ state }: Poll): InvalidState {
  return new InvalidState(ErrorReason.POLL_STATE, state, `The poll is ${state}, which does not allow this.`);
}

/** Returns the options as they are stored. Throws `InvalidInput` if the number of them does not fit the kind. */
function requireOptions({ kind, options: sent }: PreparePollInput): string[] {
  const options = (sent ?? []).map((option) => requireText("options", option, 100));
  requireDistinct("options", options, "The poll has an option twice.");
  const [minimum, maximum] = { CHOICE: [2, 10], SCALE: [2, 2], WORDS: [0, 0] }[kind] as [number, number];
  if (options.length >= minimum && options.length <= maximum) return options;
  const expected = {
    CHOICE: "A poll of the kind CHOICE needs 2 to 10 options.",
    SCALE: "A poll of the kind SCALE needs two options: the labels of 1 and 5.",
    WORDS: "A poll of the kind WORDS has no options.",
  };
  return refuseInput("VALUE_OUT_OF_RANGE", "options", expected[kind]);
}
