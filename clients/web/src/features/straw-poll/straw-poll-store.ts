import type { Api } from "../../live/client.js";
import { StrawPollDocument } from "../../api/generated/straw-polls.js";
import type { Locale, StrawPollQuery } from "../../api/generated/types.js";
import type { RoundTableEvent } from "../../live/event-subjects.js";
import type { RoundTableFeed } from "../../live/round-table-feed.js";
import { ask, Store } from "../../live/stores.js";
import { UPDATE_INTERVAL } from "../../live/throttle.js";

type LoadedPoll = Extract<StrawPollQuery["node"], { readonly answers: unknown }>;

export interface StrawPoll extends Omit<LoadedPoll, "answers" | "closedAt"> {
  /** The number of the option, starting at 1, by the id of the delegation. */
  readonly answers: ReadonlyMap<string, number>;
  readonly isOpen: boolean;
}

/** Loads a straw poll once and applies the events of the main subscription, at most four times a second. */
export class StrawPollStore extends Store<StrawPoll, RoundTableEvent> {
  constructor(urql: Api["urql"], parent: RoundTableFeed, variables: { id: string; locale: Locale }) {
    super({
      parent,
      load: async (signal) => {
        const { node } = await ask(urql, StrawPollDocument, variables, signal);
        if (!node || !("answers" in node)) return null;
        const answers = new Map(node.answers.map(({ delegation, option }) => [delegation.id, option]));
        return { data: { ...node, answers, isOpen: node.closedAt === null } };
      },
      apply: (poll, events) => events.reduce(withEvent, poll),
      interval: UPDATE_INTERVAL,
    });
    this.onEvent((event) => {
      const needsLoad =
        event.__typename === "StrawPollAnswerWithdrawnEvent" || event.__typename === "StrawPollCorrectedEvent";
      if (needsLoad && event.strawPollId === variables.id) this.invalidate();
    });
  }

  /**
   * Shows the user's own answer as soon as `send` reports that it is recorded. If an event of the delegation was faster, the
   * events decide, because a colleague may have answered later.
   */
  async answer(delegationId: string, option: number, send: () => Promise<boolean>): Promise<void> {
    let isOvertaken = false;
    const off = this.onEvent((event) => (isOvertaken ||= "option" in event && event.delegation.id === delegationId));
    if ((await send().finally(off)) && !isOvertaken) this.change((poll) => withAnswer(poll, delegationId, option));
  }
}

function withEvent(poll: StrawPoll, event: RoundTableEvent): StrawPoll {
  if (!("strawPollId" in event) || event.strawPollId !== poll.id) return poll;
  if (event.__typename === "StrawPollAnsweredEvent") return withAnswer(poll, event.delegation.id, event.option);
  if (event.__typename === "StrawPollDiscardedEvent") return { ...poll, isDiscarded: true };
  return event.__typename === "StrawPollClosedEvent" ? { ...poll, isOpen: false } : poll;
}

function withAnswer(poll: StrawPoll, delegationId: string, option: number): StrawPoll {
  return { ...poll, answers: new Map(poll.answers).set(delegationId, option) };
}

/** Returns the number of delegations for each option. */
export function countsOf({ options, answers }: StrawPoll): readonly number[] {
  const counts = options.map(() => 0);
  for (const option of answers.values()) counts[option - 1]! += 1;
  return counts;
}
