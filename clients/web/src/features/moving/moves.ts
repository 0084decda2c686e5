import { useSyncExternalStore } from "react";
import type { Drafts } from "../../api/drafts.js";
import { tryToStore } from "../../api/try-to-store.js";

/** What a tab remembers of the moves between plenary and region. It outlasts a reload. */
export interface Moves {
  /** The user's own round table, as last seen. */
  readonly ownId: string | null;
  /** Where the last change led, until the user has read that there. */
  readonly arrivedAt: string | null;
  /** The drafts that the user was writing at a move. */
  readonly left: readonly { readonly name: string; readonly roundTableId: string }[];
}

const NONE: Moves = { ownId: null, arrivedAt: null, left: [] };

const keyOf = (conferenceId: string): string => `rotunda.moves.${conferenceId}`;

const listeners = new Set<() => void>();

const storedMoves = (conferenceId: string): string => sessionStorage.getItem(keyOf(conferenceId)) ?? "{}";

export function readMoves(conferenceId: string): Moves {
  try {
    return { ...NONE, ...(JSON.parse(storedMoves(conferenceId)) as Partial<Moves>) };
  } catch {
    return NONE;
  }
}

export function changeMoves(conferenceId: string, change: Partial<Moves>): void {
  tryToStore(sessionStorage, keyOf(conferenceId), JSON.stringify({ ...readMoves(conferenceId), ...change }));
  for (const listener of listeners) listener();
}

export function useMoves(conferenceId: string): Moves {
  useSyncExternalStore(subscribe, () => storedMoves(conferenceId));
  return readMoves(conferenceId);
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/**
 * Returns the names of the drafts with words for a round table: the fields in which the user has typed on this page, and
 * ideas, comments and texts on its objects, because the page may have been loaded since.
 */
export function draftsOn(drafts: Drafts, typed: ReadonlySet<string>, objectIds: readonly string[]): string[] {
  const ids = new Set(objectIds);
  return drafts
    .names()
    .split("\n")
    .filter((name) => {
      const [kind = "", id = "", part] = name.split(" ");
      const isOnObject = ["idea", "comment", "text"].includes(kind) && ids.has(id) && part !== "quote";
      return (isOnObject || typed.has(name)) && drafts.get(name)?.text.trim();
    });
}
