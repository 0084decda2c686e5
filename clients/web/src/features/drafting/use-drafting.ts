import { useMemo, useSyncExternalStore } from "react";
import type { CombinedError } from "urql";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed } from "../../parts/app-context.js";
import { DraftingFeed } from "./drafting-feed.js";
import { type Outline, outlineOf } from "./outline.js";

export interface LiveText {
  /** Undefined until the text has loaded. */
  readonly outline: Outline | undefined;
  readonly error: CombinedError | undefined;
  readonly feed: DraftingFeed;
}

/** Returns a text with its brackets and positions, and keeps it current. */
export function useDrafting(id: string, spread = 0): LiveText {
  const { api, session } = useApp();
  const { roundTableId } = useFeed();
  const language = locale();
  const feed = useMemo(
    () => new DraftingFeed(api, session, { id, roundTableId, locale: language, spread }),
    [api, session, id, roundTableId, language, spread],
  );
  const { drafting, error } = useSyncExternalStore(feed.subscribe, feed.getState);
  const outline = useMemo(() => drafting && outlineOf(drafting), [drafting]);
  return { outline, error, feed };
}
