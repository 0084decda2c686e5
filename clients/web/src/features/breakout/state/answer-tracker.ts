import {
  type Breakout,
  type Change,
  isSameChoice,
  type OurChoice,
  withLoadedAnswer,
  withLoadedEarlier,
  withOwnAnswer,
} from "./breakout-state.js";

/** Sends priorities with `mutate`, which returns whether the server has confirmed them. */
export type SendAnswer = (
  rankingId: string,
  topicIds: readonly string[],
  mutate: () => Promise<boolean>,
) => Promise<boolean>;

interface Source {
  readonly breakout: () => Breakout | undefined;
  readonly change: (change: Change) => void;
  /** Returns the latest ranking with the answer of the delegation, or null if the query has failed. */
  readonly load: () => Promise<(OurChoice & { readonly id: string }) | null>;
}

/**
 * Keeps the priorities of the delegation current. An event says neither what was answered nor on which device, so the
 * answer is loaded when the delegation has more events than this device has caused.
 */
export class AnswerTracker {
  /** How many events of this device's answers have not arrived yet. */
  private awaited = 0;
  private isSending = false;
  /** Whether the server may have another answer than the page. */
  private isStale = false;
  /** The ranking that an event says a colleague has answered, until that answer is loaded. */
  private replacedIn: string | null = null;
  private sent: { readonly rankingId: string; readonly topicIds: readonly string[] } | null = null;
  /** Grows with everything that outdates a query under way. */
  private version = 0;

  constructor(private readonly source: Source) {}

  readonly send: SendAnswer = async (rankingId, topicIds, mutate) => {
    if (this.isSending) return false;
    const { answer, hidesNames } = this.source.breakout()!;
    const known = answer?.rankingId === rankingId ? answer.topicIds : [];
    // The same answer again causes no event. To await one that never comes would hide the next one of a colleague.
    if (!hidesNames && !this.isStale && known && !isSameChoice(known, topicIds)) this.awaited += 1;
    this.sent = { rankingId, topicIds };
    this.version += 1;
    this.isSending = true;
    const isDone = await mutate().finally(() => (this.isSending = false));
    if (isDone) this.source.change(withOwnAnswer(rankingId, topicIds));
    else this.awaited = 0;
    if (!isDone || this.isStale) void this.refresh();
    return isDone;
  };

  /** Must be called for each event of an answer of the delegation. */
  noteEvent(rankingId: string): void {
    if (this.awaited > 0) return void (this.awaited -= 1);
    this.replacedIn = rankingId;
    void this.refresh();
  }

  /** Must be called when the chair asks again. This device may not know the last answer of the delegation. */
  noteNewRanking(): void {
    void this.refresh();
  }

  /** Must be called when the tab becomes visible. With hidden names, no event tells of a colleague's answer. */
  readonly noteReturn = (): void => {
    const breakout = this.source.breakout();
    if (breakout?.ranking?.isOpen && (breakout.hidesNames || this.isStale)) void this.refresh();
  };

  /** Must be called when the whole breakout is loaded, because that skips events. */
  reset(): void {
    this.awaited = 0;
    this.version += 1;
  }

  private async refresh(): Promise<void> {
    this.isStale = true;
    // The response to the mutation would overwrite the result, so `send` loads it afterwards.
    if (this.isSending) return;
    const version = (this.version += 1);
    const ranking = await this.source.load();
    if (version !== this.version) return;
    const { replacedIn, sent } = this;
    this.replacedIn = null;
    this.isStale = !ranking;
    if (ranking) this.source.change(withLoadedEarlier(ranking));
    if (ranking?.ourPriorities) {
      const topicIds = ranking.ourPriorities.map(({ id }) => id);
      this.source.change(withLoadedAnswer(ranking.id, topicIds, sent?.rankingId === ranking.id ? sent.topicIds : null));
    } else if (ranking && this.source.breakout()?.answer?.rankingId === ranking.id)
      // Staff had entered it, and have taken it back.
      this.source.change((breakout) => ({ ...breakout, answer: null }));
    else if (!ranking && replacedIn)
      this.source.change((breakout) => ({ ...breakout, answer: { rankingId: replacedIn, topicIds: null } }));
  }
}
