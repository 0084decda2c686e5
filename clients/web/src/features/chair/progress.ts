import { createContext, use } from "react";
import type { CombinedError } from "urql";
import type { Intent, Row } from "./endorsement.js";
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
  readonly list: EndorsementList;
}

/** The texts that the plenary endorses together. */
export interface EndorsementList {
  /** Empty while they load, and outside of the plenary. */
  readonly rows: readonly Row[];
  /** False while an event has changed what the rows say. */
  readonly isCurrent: boolean;
  readonly error: CombinedError | undefined;
  readonly refetch: () => void;
  readonly intent: Intent;
  readonly setIntent: (intent: Intent | null) => void;
  /** Why the server has not opened a ballot, by the id of the text. */
  readonly refusals: Readonly<Record<string, string>>;
  readonly setRefusals: (refusals: Readonly<Record<string, string>>) => void;
}

export const ProgressContext = createContext<Progress | null>(null);

export function useProgress(): Progress {
  const progress = use(ProgressContext);
  if (!progress) throw new Error("useProgress() needs a ProgressProvider.");
  return progress;
}
