import { useEffect, useRef } from "react";
import { UnreadMarkIdeasDocument } from "../../api/generated/unread.js";
import { useApp } from "../../parts/app-context.js";
import { useUnread } from "./unread-store.js";

/** How long after a sign of attention things count as read, in milliseconds. It also combines requests. */
const READING_TIME = 2_000;
const SIGNS_OF_ATTENTION = ["pointerdown", "pointermove", "keydown", "wheel"];

/**
 * Marks what a component has shown as read: soon after it appears, and after the user has done something. So a page that lies
 * open on a desk reads nothing and sends nothing. `send` tells the server the id up to which everything is read.
 */
export function useMarkRead(subjectId: string, shown: () => Iterable<string>, send: (id: string) => unknown): void {
  const store = useUnread();
  const latest = useRef({ shown, send });
  latest.current = { shown, send };
  const { isLoaded } = store;
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const save = (): void => {
      clearTimeout(timer);
      timer = undefined;
      const id = store.markRead(subjectId, latest.current.shown());
      if (id) latest.current.send(id);
    };
    const attend = (): void => {
      if (!document.hidden && store.idsOf(subjectId).length > 0) timer ??= setTimeout(save, READING_TIME);
    };
    attend();
    for (const type of SIGNS_OF_ATTENTION) addEventListener(type, attend, { passive: true });
    return () => {
      for (const type of SIGNS_OF_ATTENTION) removeEventListener(type, attend);
      if (timer !== undefined) save();
    };
  }, [store, isLoaded, subjectId]);
}

/** The same for the ideas of the breakout on an agenda item: all that its screen has, by id. */
export function useMarkIdeasRead(agendaItemId: string, ideas: ReadonlyMap<string, unknown> | undefined): void {
  const { urql } = useApp().api;
  useMarkRead(
    agendaItemId,
    () => ideas?.keys() ?? [],
    (ideaId) => urql.mutation(UnreadMarkIdeasDocument, { input: { ideaId } }).toPromise(),
  );
}
