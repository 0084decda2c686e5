import { useMemo, useSyncExternalStore } from "react";
import type { CombinedError } from "urql";
import { followState, type Live, type Sink } from "../../../../sdk/live.js";
import { overUrql } from "../../../../sdk/urql.js";
import type { Api } from "../../live/client.js";
import { OwnNoticeChangesDocument, OwnNoticesDocument } from "../../api/generated/notices.js";
import type { OwnNoticeChangesSubscription } from "../../api/generated/types.js";
import { locale } from "../../messages/messages.js";
import { announce } from "../../parts/announcer.js";
import { useApp } from "../../parts/app-context.js";
import { EMPTY, type NoticeChanges, type NoticeList, withChanges } from "./notice-list.js";
import { headlineOf } from "./notice-row.js";

export interface NoticeState extends NoticeList {
  /** Where the next page begins; null if there is none, and undefined until the first page has loaded. */
  readonly next?: string | null;
  readonly error?: CombinedError | undefined;
}

const feeds = new WeakMap<Api, NoticeFeed>();

/** Returns the notices of the user. All components of a page share one subscription, which ends with the last of them. */
export function useNoticeFeed(): readonly [NoticeState, NoticeFeed] {
  const { api } = useApp();
  const feed = useMemo(() => {
    if (feeds.get(api)?.locale !== locale()) feeds.set(api, new NoticeFeed(api));
    return feeds.get(api)!;
  }, [api]);
  return [useSyncExternalStore(feed.subscribe, () => feed.state), feed];
}

export class NoticeFeed {
  readonly locale = locale();
  state: NoticeState = EMPTY;
  private readonly watchers = new Set<() => void>();
  private live: Live | undefined;
  private isOpen = false;
  private needsUnread = false;
  /** Whether notices were unread when the subscription began. No message brings those. */
  private beganWithUnread = false;
  /** Counts the requests, so that only the response to the last one is shown. */
  private requests = 0;

  constructor(private readonly api: Api) {}

  readonly subscribe = (watcher: () => void): (() => void) => {
    this.watchers.add(watcher);
    this.live ??= this.follow();
    return () => {
      this.watchers.delete(watcher);
      if (this.watchers.size > 0) return;
      this.live?.stop();
      this.live = undefined;
    };
  };

  /** Loads the list, and again after each lost connection, until the returned function is called. */
  open(): () => void {
    this.isOpen = true;
    void this.load();
    return () => void (this.isOpen = false);
  }

  /** Like `open`, but loads the list only if it has unread notices that no message has brought. */
  keepUnread(): () => void {
    this.needsUnread = true;
    if (this.beganWithUnread && this.state.next === undefined) void this.load();
    return () => void (this.needsUnread = false);
  }

  /** Loads the first page, or adds the one after a cursor. */
  async load(after: string | null = null): Promise<void> {
    const request = (this.requests += 1);
    const { data, error } = await this.api.urql
      .query(OwnNoticesDocument, { locale: this.locale, after }, { requestPolicy: "network-only" })
      .toPromise();
    if (request !== this.requests) return;
    if (error || !data) return this.show({ ...this.state, error });
    const { nodes, pageInfo } = data.viewer.notices;
    const loaded = after ? [...this.state.loaded, ...nodes] : nodes;
    this.show({ ...this.state, loaded, next: pageInfo.hasNextPage ? pageInfo.endCursor : null, error: undefined });
  }

  /** Shows read marks that the server has confirmed. The count follows with the next message. */
  showAsRead(ids: readonly string[]): void {
    this.show({ ...this.state, readIds: new Set([...this.state.readIds, ...ids]) });
  }

  private follow(): Live {
    const subscribe = overUrql(this.api.urql, this.api.sockets);
    // The SDK subscribes again after errors. It does not get the messages, because it would skip some and expects cursors.
    const sinkFor = (sink: Sink): Sink => ({
      next: ({ data }) => {
        if (data) this.apply((data as OwnNoticeChangesSubscription).myNotices);
        sink.next({ extensions: { live: { cursor: "" } } });
        return false;
      },
      error: (error) => sink.error(error),
      complete: () => sink.complete(),
      opened: () => sink.opened(),
      lost: (event) => sink.lost(event),
    });
    return followState<unknown, typeof OwnNoticeChangesDocument>({
      subscribe: (payload, sink) => subscribe(payload, sinkFor(sink)),
      query: OwnNoticeChangesDocument,
      variables: { locale: this.locale },
      onEvent: () => undefined,
    });
  }

  private apply(changes: NoticeChanges): void {
    this.show({ ...(changes.isFirst ? {} : this.state), ...withChanges(this.state, changes) });
    if (changes.isFirst) {
      this.beganWithUnread = changes.unreadCount > 0;
      if (this.isOpen || (this.needsUnread && this.beganWithUnread)) void this.load();
    }
    const newest = changes.notices.find(({ isRead }) => !isRead);
    if (newest) announce("say-politely", [headlineOf(newest), newest.announcement?.text].filter(Boolean).join(": "));
  }

  private show(state: NoticeState): void {
    this.state = state;
    for (const watcher of this.watchers) watcher();
  }
}
