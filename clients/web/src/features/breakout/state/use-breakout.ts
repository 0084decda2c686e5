import type { CombinedError } from "urql";
import { useApp, useFeed } from "../../../parts/app-context.js";
import { useReturn } from "../../../parts/use-return.js";
import { sharedStore, useStore } from "../../../parts/use-store.js";
import type { SendAnswer } from "./answer-tracker.js";
import type { Breakout, Change } from "./breakout-state.js";
import { BreakoutStore } from "./breakout-store.js";
import { useOwnSupport } from "./use-own-support.js";
import type { TitledItem } from "./written.js";

export interface LiveBreakout {
  readonly breakout: Breakout | undefined;
  readonly error: CombinedError | undefined;
  readonly reload: () => void;
  /** Notes what the user has done and no event tells: the own idea or support. */
  readonly change: (change: Change) => void;
  readonly sendAnswer: SendAnswer;
  /** Loads the delegation's priorities, unless events keep them current. */
  readonly checkAnswer: () => void;
}

/** An agenda item as the main query of each page selects it. */
export interface BreakoutItem extends TitledItem {
  readonly position: number;
  readonly breakout: { readonly id: string } | null;
}

/** Returns the breakout of an agenda item, if it has one, and keeps it current. `delegationId`: that of the viewer. */
export function useBreakout(item: Pick<BreakoutItem, "id" | "breakout">, delegationId: string | null): LiveBreakout {
  const { api } = useApp();
  const { roundTableId } = useFeed();
  const subject = { id: item.breakout?.id ?? "", agendaItemId: item.id, roundTableId, delegationId };
  const store = sharedStore(api, `breakout ${subject.id} ${delegationId}`, () => new BreakoutStore(api, subject));
  useReturn(item.breakout && delegationId ? store.answer.noteReturn : null);
  const { data, error } = useStore(item.breakout && store);
  useOwnSupport(data, delegationId, store.change);
  return {
    breakout: data,
    error,
    reload: store.reload,
    change: store.change,
    sendAnswer: store.answer.send,
    checkAnswer: store.answer.noteReturn,
  };
}
