import type { CombinedError } from "urql";
import type { Api } from "../../live/client.js";
import { StrawPollDocument } from "../../api/generated/straw-polls.js";
import type { Locale, StrawPollQuery } from "../../api/generated/types.js";
import type { RoundTableEvent } from "../../live/event-subjects.js";
import { responseOf } from "../../live/late-responses.js";
import type { RoundTableFeed } from "../../live/round-table-feed.js";
import { UPDATE_INTERVAL } from "../../live/throttle.js";

type LoadedPoll = Extract<StrawPollQuery["node"], { readonly answers: unknown }>;

export interface StrawPoll extends Omit<LoadedPoll, "answers" | "closedAt"> {
  /** The number of the option, starting at 1, by the id of the delegation. */
  readonly answers: ReadonlyMap<string, number>;
  readonly isOpen: boolean;
}

export interface StrawPollState {
  readonly poll?: StrawPoll | undefined;
  /** Why the last attempt to load has failed. */
  readonly error?: CombinedError | undefined;
}

export interface StrawPollVariables {
  readonly id: string;
  readonly locale: Locale;
}

/** When a failed query is repeated, in milliseconds. Nobody stands at the hall screen to do it. */
const RETRY_AFTER = 5_000;

/**
 * Loads a straw poll once and applies the events of the main subscription, at most four times a second. The events that
 * have arrived since the query was sent lie above its response: if they are older than it, newer ones follow.
 */
export class StrawPollFeed {
  private state: StrawPollState = {};
  private loaded: LoadedPoll | undefined;
  private readonly newerAnswers = new Map<string, { readonly option: number }>();
  private isClosed = false;
  private requestCount = 0;
  private showTimer: ReturnType<typeof setTimeout> | undefined;
  private retryTimer: ReturnType<typeof setTimeout> | undefined;
  private readonly listeners = new Set<() => void>();

  constructor(
    private readonly urql: Api["urql"],
    feed: Pick<RoundTableFeed, "onEvent" | "subscribe" | "getState">,
    private readonly variables: StrawPollVariables,
  ) {
    let { loadCount } = feed.getState();
    feed.onEvent((event) => this.apply(event));
    // When the round table was loaded again, events may have been skipped.
    feed.subscribe(() => {
      if (loadCount === feed.getState().loadCount) return;
      ({ loadCount } = feed.getState());
      if (this.state.poll?.isOpen !== false) void this.load();
    });
    void this.load();
  }

  /** For `useSyncExternalStore`. */
  readonly getState = (): StrawPollState => this.state;
  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    if (this.state.error) void this.load();
    return () => this.listeners.delete(listener);
  };

  readonly load = async (): Promise<void> => {
    const request = (this.requestCount += 1);
    clearTimeout(this.retryTimer);
    const older = new Map(this.newerAnswers);
    const result = await this.urql.query(StrawPollDocument, this.variables, { requestPolicy: "network-only" });
    if (request !== this.requestCount) return;
    const node = result.data && responseOf(result).node;
    if (!node || !("answers" in node)) {
      if (this.listeners.size > 0) this.retryTimer = setTimeout(() => void this.load(), RETRY_AFTER);
      return this.show(result.error);
    }
    for (const [id, answer] of older) if (this.newerAnswers.get(id) === answer) this.newerAnswers.delete(id);
    this.loaded = node;
    this.show();
  };

  /**
   * Shows the user's own answer as soon as `send` reports that it is recorded. If an event of the delegation was faster, the
   * events decide, because a colleague may have answered later.
   */
  async answer(delegationId: string, option: number, send: () => Promise<boolean>): Promise<void> {
    const before = this.newerAnswers.get(delegationId);
    if (!(await send())) return;
    if (this.newerAnswers.get(delegationId) === before) this.newerAnswers.set(delegationId, { option });
    this.show();
  }

  private apply(event: RoundTableEvent): void {
    if (!("strawPollId" in event) || event.strawPollId !== this.variables.id) return;
    if (event.__typename === "StrawPollAnsweredEvent") {
      this.newerAnswers.set(event.delegation.id, { option: event.option });
      this.showTimer ??= setTimeout(() => this.show(), UPDATE_INTERVAL);
    } else if (event.__typename === "StrawPollClosedEvent") {
      this.isClosed = true;
      this.show();
    }
  }

  private show(error?: CombinedError): void {
    clearTimeout(this.showTimer);
    this.showTimer = undefined;
    const { loaded } = this;
    const answers = new Map(loaded?.answers.map(({ delegation, option }) => [delegation.id, option]));
    for (const [delegationId, { option }] of this.newerAnswers) answers.set(delegationId, option);
    const poll = loaded && { ...loaded, answers, isOpen: loaded.closedAt === null && !this.isClosed };
    this.state = { poll, error };
    for (const listener of this.listeners) listener();
  }
}

/** Returns the number of delegations for each option. */
export function countsOf({ options, answers }: StrawPoll): readonly number[] {
  const counts = options.map(() => 0);
  for (const option of answers.values()) counts[option - 1]! += 1;
  return counts;
}
