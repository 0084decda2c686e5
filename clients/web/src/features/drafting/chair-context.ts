import { createContext, use } from "react";
import type { TextStore } from "./use-drafting.js";
import type { Outline } from "./outline.js";

/** What the parts and the dialogs of the chair's drafting screen share. */
export interface Desk {
  /** That of the text. */
  readonly id: string;
  readonly outline: Outline;
  readonly store: TextStore;
}

export const DeskContext = createContext<Desk | null>(null);

export function useDesk(): Desk {
  const desk = use(DeskContext);
  if (!desk) throw new Error("useDesk() needs a loaded text.");
  return desk;
}
