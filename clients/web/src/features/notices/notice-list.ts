import type { OwnNoticeChangesSubscription } from "../../api/generated/types.js";

export type NoticeChanges = OwnNoticeChangesSubscription["myNotices"];
export type Notice = NoticeChanges["notices"][number];

/** What a page knows about the user's notices. A response can be older than a message, so the messages are kept apart. */
export interface NoticeList {
  /** Null until the first message. */
  readonly unreadCount: number | null;
  /** The notices from the messages, newest first. */
  readonly arrived: readonly Notice[];
  /** The notices from the query. */
  readonly loaded: readonly Notice[];
  readonly readIds: ReadonlySet<string>;
  readonly removedIds: ReadonlySet<string>;
}

export interface BallotTimes {
  readonly closedAt: string | null;
  readonly declaredAt: string | null;
}

export const EMPTY: NoticeList = {
  unreadCount: null,
  arrived: [],
  loaded: [],
  readIds: new Set(),
  removedIds: new Set(),
};

/** The first message forgets everything, because changes may have been missed before it. */
export function withChanges(list: NoticeList, changes: NoticeChanges): NoticeList {
  const { arrived, loaded, readIds, removedIds } = changes.isFirst ? EMPTY : list;
  const added = new Set(changes.notices.map(({ id }) => id));
  const stays = ({ id }: Notice): boolean => !added.has(id) && !changes.removedIds.includes(id);
  return {
    unreadCount: changes.unreadCount,
    arrived: [...changes.notices, ...arrived.filter(stays)],
    loaded: loaded.filter(stays),
    readIds: new Set([...readIds, ...changes.readIds]),
    removedIds: new Set([...removedIds, ...changes.removedIds].filter((id) => !added.has(id))),
  };
}

/** How long a result has the top of the page to itself, in milliseconds. */
const RESULT_TIME = 20_000;

/** Returns for how many more milliseconds the result of a ballot is new. */
export function timeOfResult(ballot: BallotTimes | undefined, now: number): number {
  const shownAt = ballot?.declaredAt ?? ballot?.closedAt;
  return shownAt ? Math.max(0, Date.parse(shownAt) + RESULT_TIME - now) : 0;
}

/** Returns the rows, newest first. */
export function rowsOf({ arrived, loaded, readIds, removedIds }: NoticeList): Notice[] {
  const byId = new Map([...arrived, ...loaded].map((notice) => [notice.id, notice]));
  return [...byId.values()]
    .filter(({ id }) => !removedIds.has(id))
    .map((notice) => (readIds.has(notice.id) ? { ...notice, isRead: true } : notice))
    .sort((a, b) => b.createdAt.localeCompare(a.createdAt) || b.id.localeCompare(a.id));
}
