import type { CombinedError } from "urql";
import type { Sink } from "../../../../sdk/live.js";
import type { Api } from "../../live/client.js";
import { OwnNoticeChangesDocument, OwnNoticesDocument } from "../../api/generated/notices.js";
import type { OwnNoticeChangesSubscription } from "../../api/generated/types.js";
import { ask, Store } from "../../live/stores.js";
import { locale } from "../../messages/messages.js";
import { announce } from "../../parts/announcer.js";
import { useApp } from "../../parts/app-context.js";
import { sharedStore, useStore } from "../../parts/use-store.js";
import { EMPTY, type NoticeChanges, type NoticeList, withChanges } from "./notice-list.js";
import { headlineOf } from "./notice-row.js";

export interface NoticeState extends NoticeList {
  /** Where the next page begins; null if there is none, and undefined until the first page has loaded. */
  readonly next?: string | null;
  readonly error?: CombinedError | undefined;
}

/** Returns the notices of the user. All components of a page share one subscription, which ends with the last of them. */
export function useNoticeFeed(): readonly [NoticeState, NoticeFeed] {
  const { api } = useApp();
  const feed = sharedStore(api, "notices", () => new NoticeFeed(api));
  useStore(feed.messages);
  const { data = EMPTY, error } = useStore(feed.list);
  return [{ ...data, error }, feed];
}

export class NoticeFeed {
  readonly list: Store<NoticeState>;
  /** Keeps the subscription, whose messages change `list`. */
  readonly messages: Store<OwnNoticeChangesSubscription>;
  private isOpen = false;
  private needsUnread = false;
  /** Whether notices were unread when the subscription began. No message brings those. */
  private beganWithUnread = false;
  /** Where the page begins that is loaded next. */
  private after: string | null = null;

  constructor({ urql, subscribe }: Api) {
    this.list = new Store<NoticeState>({
      initial: EMPTY,
      load: async (signal) => {
        const { viewer } = await ask(urql, OwnNoticesDocument, { locale: locale(), after: this.after }, signal);
        const { nodes, pageInfo } = viewer.notices;
        const loaded = this.after ? [...this.state.loaded, ...nodes] : nodes;
        return { data: { ...this.state, loaded, next: pageInfo.hasNextPage ? pageInfo.endCursor : null } };
      },
    });
    this.messages = new Store({
      subscription: {
        subscribe: (payload, sink) => subscribe(payload, this.sinkFor(sink)),
        query: OwnNoticeChangesDocument,
        variables: { locale: locale() },
      },
    });
  }

  get state(): NoticeState {
    return this.list.getState().data!;
  }

  /** Loads the list, and again after each lost connection, until the returned function is called. */
  open(): () => void {
    this.isOpen = true;
    this.load();
    return () => void (this.isOpen = false);
  }

  /** Like `open`, but loads the list only if it has unread notices that no message has brought. */
  keepUnread(): () => void {
    this.needsUnread = true;
    if (this.beganWithUnread && this.state.next === undefined) this.load();
    return () => void (this.needsUnread = false);
  }

  /** Loads the first page, or adds the one after a cursor. */
  load(after: string | null = null): void {
    this.after = after;
    this.list.reload();
  }

  /** Shows read marks that the server has confirmed. The count follows with the next message. */
  showAsRead(ids: readonly string[]): void {
    this.list.change((list) => ({ ...list, readIds: new Set([...list.readIds, ...ids]) }));
  }

  /** The SDK does not get the content of the messages, because it would skip some and expects cursors. */
  private sinkFor(sink: Sink): Sink {
    return {
      next: ({ data }) => {
        if (data) this.apply((data as OwnNoticeChangesSubscription).myNotices);
        sink.next({ data: data && {}, extensions: { live: { cursor: "" } } });
        return false;
      },
      error: (error) => sink.error(error),
      complete: () => sink.complete(),
      opened: () => sink.opened(),
      lost: (event) => sink.lost(event),
    };
  }

  private apply(changes: NoticeChanges): void {
    this.list.change((list) => ({ ...(changes.isFirst ? {} : list), ...withChanges(list, changes) }));
    if (changes.isFirst) {
      this.beganWithUnread = changes.unreadCount > 0;
      if (this.isOpen || (this.needsUnread && this.beganWithUnread)) this.load();
    }
    const newest = changes.notices.find(({ isRead }) => !isRead);
    if (newest) announce("say-politely", [headlineOf(newest), newest.announcement?.text].filter(Boolean).join(": "));
  }
}
