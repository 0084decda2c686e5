import { useEffect, useRef, useState } from "react";
import type { CombinedError } from "urql";
import { useApp, useFeed, useFeedState } from "../../parts/app-context.js";
import type { Change, Presentation } from "./presentation-changes.js";
import { PresentationFeed, type PresentationState } from "./presentation-feed.js";

export type { Poll, Presentation, Question } from "./presentation-changes.js";

export interface LivePresentation {
  readonly presentation: Presentation | undefined;
  readonly error: CombinedError | undefined;
  readonly refetch: () => void;
  /** Notes what the user has done and no event tells: the own support or answer. */
  readonly change: (change: Change) => void;
}

/**
 * Returns a presentation with its questions and polls, and keeps it current. `spread`: the time in milliseconds over which
 * clients spread their requests after the few events that need one.
 */
export function usePresentation(id: string, spread = 0): LivePresentation {
  const { api } = useApp();
  const { roundTableId } = useFeed();
  const { loadCount } = useFeedState();
  const [state, setState] = useState<PresentationState>({});
  const feed = useRef<PresentationFeed | null>(null);
  // The round table is loaded again when its agenda has changed, and with it the title.
  useEffect(() => {
    const made = new PresentationFeed(api, { id, roundTableId, spread }, (part) =>
      setState((earlier) => ({ ...earlier, ...part })),
    );
    feed.current = made;
    return () => made.stop();
  }, [api, id, roundTableId, spread, loadCount]);
  return {
    presentation: state.presentation?.id === id ? state.presentation : undefined,
    error: state.error,
    refetch: () => feed.current?.reload(),
    change: (change) => feed.current?.change(change),
  };
}
