import { createContext, use } from "react";
import type { Item } from "../../chair/round-table-context.js";
import { useDialogsOn } from "../../chair/use-opening.js";
import type { SendAnswer } from "../state/answer-tracker.js";
import type { Breakout, Change, Idea } from "../state/breakout-state.js";

export interface BoardState {
  /** That of the breakout. */
  readonly id: string;
  readonly breakout: Breakout;
  readonly change: (change: Change) => void;
  readonly sendAnswer: SendAnswer;
  readonly item: Item;
  /** The ideas of each topic, and under `null` those in none. */
  readonly groups: ReadonlyMap<string | null, readonly Idea[]>;
  readonly authorOf: (idea: Idea) => string | undefined;
  /** Whether ideas can be grouped: until the round table is over, so that the rapporteur can tidy up after the breakout. */
  readonly mayGroup: boolean;
  /** Whether the user can show ideas and topics, and set the timer. */
  readonly mayLead: boolean;
  /** The ideas that this user has moved or entered. They do not wait behind "2 new". */
  readonly placed: Set<string>;
}

/** Null without a breakout, and while it loads. */
export const BoardContext = createContext<BoardState | null>(null);

export function useBoard(): BoardState {
  const board = use(BoardContext);
  if (!board) throw new Error("useBoard() needs a loaded breakout.");
  return board;
}

export const useBoardDialogs = (): ReturnType<typeof useDialogsOn> => useDialogsOn(BoardContext);
