import type { SnapshotReader } from "../../platform/database/database.js";
import type { Hub } from "../hub.js";
import { readEventsAfter } from "../journal.js";
import { follows, type LiveEvent, type TopicHead } from "../live-event.js";

/** After more events than these, a read executes everything. */
const MAX_EVENTS = 500;

/** Where the last read of a live document stood in the topics that can change it. It reports their later events. */
export class TopicPositions {
  private heads: readonly TopicHead[] = [];
  private stops: (() => void)[] = [];

  constructor(
    private readonly hub: Hub,
    /** Null: the event is not known. */
    private readonly onEvent: (event: LiveEvent | null) => void,
  ) {}

  /** Returns the events since the last read; null if anything may have changed. */
  async eventsUntil(heads: readonly TopicHead[], snapshot: SnapshotReader): Promise<LiveEvent[] | null> {
    const moved: TopicHead[] = [];
    for (const { topicId, epoch, head, mark } of heads) {
      const last = this.heads.find((known) => known.topicId === topicId);
      if (last?.epoch !== epoch || head - last.head > MAX_EVENTS) return null;
      if (head !== last.head || mark !== last.mark) moved.push(last);
    }
    if (moved.length === 0) return [];
    const after = new Map(moved.map(({ topicId, head }) => [topicId, head]));
    const events = await snapshot.read((tx) => readEventsAfter(tx, after, MAX_EVENTS));
    const continues = ({ topicId, head, mark }: TopicHead): boolean =>
      events.some((event) => event.topicId === topicId && follows(event, head, mark));
    return moved.every(continues) ? events : null;
  }

  /** Without heads, it reports nothing more, and the next read executes everything. */
  moveTo(heads: readonly TopicHead[]): void {
    const earlier = this.stops;
    this.heads = heads;
    // The new observers come first, so that the hub keeps watching a topic that stays.
    this.stops = heads.map((head) => this.hub.observe(head, this.onEvent));
    for (const stop of earlier) stop();
  }
}
