import { createContext, use } from "react";
import type { Situation } from "./next-step.js";
import type { Stage } from "./stage.js";
import type { Ballot, TextDetails } from "./types.js";

/** How far the work is, and which step of it the page shows. */
export interface Progress {
  readonly situation: Situation;
  /** The step that the page shows. */
  readonly stage: Stage;
  readonly finished: readonly Stage[];
  readonly showStage: (stage: Stage) => void;
  /** The ballot that is open, or whose result is not announced yet. */
  readonly ballot: Ballot | null;
  /** The text that the round table works on. */
  readonly text: TextDetails | null;
  readonly shownText: TextDetails | null;
}

export const ProgressContext = createContext<Progress | null>(null);

export function useProgress(): Progress {
  const progress = use(ProgressContext);
  if (!progress) throw new Error("useProgress() needs a ProgressProvider.");
  return progress;
}
