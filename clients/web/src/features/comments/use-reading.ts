import { useState } from "react";
import { CommentsMarkReadDocument } from "../../api/generated/comments.js";
import { useApp } from "../../parts/app-context.js";
import { useUnread } from "../unread/unread-store.js";
import { useMarkRead } from "../unread/use-mark-read.js";

/** What the user has not read of the comments on a text. */
export interface Reading {
  /** Oldest first. */
  readonly unread: readonly string[];
  /** The comments that were unread at some time since the text was opened. They keep their mark. */
  readonly fresh: ReadonlySet<string>;
  /** Watches whether the element of an unread comment comes into view. Returns a function that stops it. */
  readonly watch: (id: string, element: Element) => () => void;
}

/** Marks the comments on a text as read that were on the screen. */
export function useReading(textId: string): Reading {
  const { urql } = useApp().api;
  const store = useUnread();
  const [{ fresh, seen, watch }] = useState(createWatcher);
  const unread = store.idsOf(textId);
  for (const id of unread) fresh.add(id);
  useMarkRead(
    textId,
    () => seen,
    (commentId) => urql.mutation(CommentsMarkReadDocument, { input: { commentId } }).toPromise(),
  );
  return { unread, fresh, watch };
}

function createWatcher(): Pick<Reading, "watch"> & { readonly fresh: Set<string>; readonly seen: Set<string> } {
  const seen = new Set<string>();
  const watch: Reading["watch"] = (id, element) => {
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) seen.add(id);
    });
    observer.observe(element);
    return () => observer.disconnect();
  };
  return { fresh: new Set(), seen, watch };
}
