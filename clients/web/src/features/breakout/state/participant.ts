import type { ReactNode } from "react";
import type { nameOf } from "../../../parts/names.js";
import type { SendAnswer } from "./answer-tracker.js";
import type { Breakout, Change } from "./breakout-state.js";
import type { BreakoutItem } from "./use-breakout.js";

export interface Seat {
  readonly isPresent: boolean;
  readonly delegation: Parameters<typeof nameOf>[0] & { readonly id: string; readonly kind: string };
}

/** A person who takes part in a breakout for a delegation. */
export interface Participant {
  readonly breakout: Breakout;
  readonly change: (change: Change) => void;
  readonly sendAnswer: SendAnswer;
  readonly item: BreakoutItem;
  readonly seats: readonly Seat[];
  /** The name of the delegation. */
  readonly name: string;
  /** Whether the person may post, change and support ideas now. */
  readonly mayPost: boolean;
  readonly mayRank: boolean;
  /** Whether the priorities of the delegation count in another region already. */
  readonly isCountedElsewhere?: boolean;
  readonly region?: RegionWork | undefined;
}

/** What the page adds to the breakout of a region during a split. */
export interface RegionWork {
  readonly name: string;
  /** Whether the item has a text, which ends the invitation to write one. */
  readonly hasText: boolean;
  /** Takes the place of the result. */
  readonly texts: ReactNode;
  /** Stays below the result. */
  readonly foot: ReactNode;
}
