import { useSyncExternalStore } from "react";
import type { Api } from "../../live/client.js";
import type { UnreadOfRoundTableQuery } from "../../api/generated/types.js";
import { UnreadOfRoundTableDocument } from "../../api/generated/unread.js";
import type { RoundTableEvent } from "../../live/event-subjects.js";
import { responseOf } from "../../live/late-responses.js";
import type { RoundTableFeed } from "../../live/round-table-feed.js";
import { useApp, useFeed } from "../../parts/app-context.js";

const stores = new WeakMap<RoundTableFeed, UnreadStore>();

/** Returns what the user has not read at this round table, and renders again when it changes. */
export function useUnread(): UnreadStore {
  const { urql } = useApp().api;
  const feed = useFeed();
  const store = stores.get(feed) ?? new UnreadStore(urql, feed);
  stores.set(feed, store);
  useSyncExternalStore(store.subscribe, store.getVersion);
  return store;
}

/**
 * The ids of unread things by subject: of comments by their text, and of ideas by their agenda item. They are loaded once and
 * then follow the events. Unlike a count, a set stays right if an event tells what the response already had.
 */
export class UnreadStore {
  private roundTable: UnreadOfRoundTableQuery["roundTable"] = null;
  private unread = new Map<string, Set<string>>();
  /** What was read on this page, by subject. The server only knows up to where everything is read. */
  private readonly read = new Map<string, Set<string>>();
  /** The events that have arrived during the running request; null if there is none. */
  private waiting: RoundTableEvent[] | null = null;
  private isWanted = false;
  private hasFailed = false;
  private version = 0;
  private readonly listeners = new Set<() => void>();

  constructor(
    private readonly urql: Api["urql"],
    private readonly feed: RoundTableFeed,
  ) {
    let last = feed.getState();
    feed.subscribe(() => {
      const [before, now] = [last, (last = feed.getState())];
      const isBack = now.phase === "live" && before.phase !== "live";
      if (now.loadCount !== before.loadCount || (this.hasFailed && isBack)) void this.load();
    });
    feed.onEvent((event) => {
      this.waiting?.push(event);
      if (this.apply(event)) this.changed();
    });
    void this.load();
  }

  get isLoaded(): boolean {
    return this.roundTable !== null;
  }

  /** For `useSyncExternalStore`. */
  readonly getVersion = (): number => this.version;
  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    document.addEventListener("visibilitychange", this.loadIfVisible);
    return () => {
      this.listeners.delete(listener);
      if (this.listeners.size === 0) document.removeEventListener("visibilitychange", this.loadIfVisible);
    };
  };

  /** Returns the unread ids of a subject, oldest first. */
  idsOf(subjectId: string): string[] {
    const read = this.read.get(subjectId);
    return [...(this.unread.get(subjectId) ?? [])].filter((id) => !read?.has(id)).sort();
  }

  /** Returns the id up to which everything is read now, for the server; null if that place has not moved. */
  markRead(subjectId: string, ids: Iterable<string>): string | null {
    const before = this.idsOf(subjectId);
    const read = new Set([...(this.read.get(subjectId) ?? []), ...ids]);
    this.read.set(subjectId, read);
    const left = this.idsOf(subjectId);
    if (left.length < before.length) this.changed();
    if (left[0] === before[0]) return null;
    return [...read].sort().findLast((id) => left[0] === undefined || id < left[0])!;
  }

  /** The user may have read on another device meanwhile, of which no event tells. */
  private readonly loadIfVisible = (): void => {
    if (!document.hidden) void this.load();
  };

  private async load(): Promise<void> {
    this.isWanted = this.waiting !== null;
    if (this.isWanted) return;
    const events: RoundTableEvent[] = (this.waiting = []);
    const variables = { id: this.feed.roundTableId };
    const result = await this.urql.query(UnreadOfRoundTableDocument, variables, { requestPolicy: "network-only" });
    const roundTable = result.data && !result.error ? responseOf(result).roundTable : null;
    this.waiting = null;
    this.hasFailed = !roundTable;
    if (roundTable) {
      this.roundTable = roundTable;
      this.unread = unreadIn(roundTable);
      for (const event of events) this.apply(event);
      this.changed();
    }
    if (this.isWanted) await this.load();
  }

  /** Returns whether the event concerns unread things. */
  private apply(event: RoundTableEvent): boolean {
    if (!this.roundTable) return false;
    const { conference, myAdmission } = this.roundTable;
    if ("comment" in event && event.comment) {
      const { id, recommendationId, author, body } = event.comment;
      if (body === null) return this.unread.get(recommendationId)?.delete(id) ?? false;
      const isNew = event.__typename === "CommentPostedEvent" && author.id !== conference.myParticipation?.id;
      return isNew && this.add(recommendationId, id);
    }
    if (event.__typename === "IdeaWithdrawnEvent")
      return this.unread.get(event.agendaItemId)?.delete(event.ideaId) ?? false;
    if (event.__typename !== "IdeaPostedEvent") return false;
    // With hidden names, the idea of a colleague counts until it is shown or the ids are loaded again.
    const isOurs = event.delegationId !== null && event.delegationId === myAdmission.delegation?.id;
    return !isOurs && this.add(event.agendaItemId, event.ideaId);
  }

  private add(subjectId: string, id: string): true {
    this.unread.set(subjectId, (this.unread.get(subjectId) ?? new Set<string>()).add(id));
    return true;
  }

  private changed(): void {
    this.version += 1;
    for (const listener of this.listeners) listener();
  }
}

function unreadIn({ agendaItems }: NonNullable<UnreadOfRoundTableQuery["roundTable"]>): Map<string, Set<string>> {
  const unread = new Map<string, Set<string>>();
  for (const item of agendaItems) {
    unread.set(item.id, new Set(item.breakout?.unreadIdeaIds));
    for (const text of item.recommendations) unread.set(text.id, new Set(text.unreadCommentIds));
  }
  return unread;
}
