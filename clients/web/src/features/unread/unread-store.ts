import type { Api } from "../../live/client.js";
import type { UnreadOfRoundTableQuery } from "../../api/generated/types.js";
import { UnreadOfRoundTableDocument } from "../../api/generated/unread.js";
import type { RoundTableEvent } from "../../live/event-subjects.js";
import type { RoundTableFeed } from "../../live/round-table-feed.js";
import { ask, Store } from "../../live/stores.js";
import { useApp, useFeed } from "../../parts/app-context.js";
import { useReturn } from "../../parts/use-return.js";
import { sharedStore, useStore } from "../../parts/use-store.js";

type RoundTable = NonNullable<UnreadOfRoundTableQuery["roundTable"]>;
type Unread = RoundTable & { readonly ids: ReadonlyMap<string, ReadonlySet<string>> };

/** Returns what the user has not read at this round table, and renders again when it changes. */
export function useUnread(): UnreadStore {
  const { urql } = useApp().api;
  const feed = useFeed();
  const store = sharedStore(feed, "unread", () => new UnreadStore(urql, feed));
  useStore(store);
  useReturn(store.refresh);
  return store;
}

/**
 * The ids of unread things by subject: of comments by their text, and of ideas by their agenda item. They are loaded once and
 * then follow the events. Unlike a count, a set stays right if an event tells what the response already had.
 */
export class UnreadStore extends Store<Unread, RoundTableEvent> {
  /** What was read on this page, by subject. The server only knows up to where everything is read. */
  private readonly read = new Map<string, Set<string>>();

  constructor(urql: Api["urql"], parent: RoundTableFeed) {
    super({
      parent,
      load: async (signal) => {
        const { roundTable } = await ask(urql, UnreadOfRoundTableDocument, { id: parent.roundTableId }, signal);
        return roundTable && { data: { ...roundTable, ids: unreadIn(roundTable) } };
      },
      apply: (unread, events) => events.reduce(withEvent, unread),
    });
  }

  get isLoaded(): boolean {
    return this.getState().data !== undefined;
  }

  readonly refresh = (): void => this.invalidate(0);

  /** Returns the unread ids of a subject, oldest first. */
  idsOf(subjectId: string): string[] {
    const read = this.read.get(subjectId);
    return [...(this.getState().data?.ids.get(subjectId) ?? [])].filter((id) => !read?.has(id)).sort();
  }

  /** Returns the id up to which everything is read now, for the server; null if that place has not moved. */
  markRead(subjectId: string, ids: Iterable<string>): string | null {
    const before = this.idsOf(subjectId);
    const read = new Set([...(this.read.get(subjectId) ?? []), ...ids]);
    this.read.set(subjectId, read);
    const left = this.idsOf(subjectId);
    if (left.length < before.length) this.change((unread) => ({ ...unread }));
    if (left[0] === before[0]) return null;
    return [...read].sort().findLast((id) => left[0] === undefined || id < left[0])!;
  }
}

function withEvent(unread: Unread, event: RoundTableEvent): Unread {
  const changed = (how: "add" | "delete", subjectId: string, id: string): Unread => {
    const ids = new Set(unread.ids.get(subjectId));
    ids[how](id);
    return { ...unread, ids: new Map(unread.ids).set(subjectId, ids) };
  };
  if ("comment" in event && event.comment) {
    const { id, recommendationId, author, body } = event.comment;
    if (body === null) return changed("delete", recommendationId, id);
    const isNew = event.__typename === "CommentPostedEvent" && author.id !== unread.conference.myParticipation?.id;
    return isNew ? changed("add", recommendationId, id) : unread;
  }
  if (event.__typename === "IdeaWithdrawnEvent") return changed("delete", event.agendaItemId, event.ideaId);
  if (event.__typename !== "IdeaPostedEvent") return unread;
  // With hidden names, the idea of a colleague counts until it is shown or the ids are loaded again.
  const isOurs = event.delegationId !== null && event.delegationId === unread.myAdmission.delegation?.id;
  return isOurs ? unread : changed("add", event.agendaItemId, event.ideaId);
}

function unreadIn({ agendaItems }: RoundTable): Map<string, Set<string>> {
  const unread = new Map<string, Set<string>>();
  for (const item of agendaItems) {
    unread.set(item.id, new Set(item.breakout?.unreadIdeaIds));
    for (const text of item.recommendations) unread.set(text.id, new Set(text.unreadCommentIds));
  }
  return unread;
}
