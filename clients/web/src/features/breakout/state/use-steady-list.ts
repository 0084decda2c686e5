import { type RefObject, useEffect, useRef, useState } from "react";
import type { Idea } from "./breakout-state.js";
import { keepOrder } from "./steady-list.js";

export interface SteadyList {
  readonly ideas: readonly Idea[];
  /** How many ideas wait until the user leaves the list or asks for them. */
  readonly waitingCount: number;
  readonly showWaiting: () => void;
}

/** On a touch screen, `:hover` stays where the finger was last. */
const IN_USE = matchMedia("(hover: hover)").matches ? ":hover, :focus-within" : ":focus-within";
/** After these, the list may no longer be in use. */
const LEAVING = ["pointerout", "focusin", "focusout", "scroll", "close"];

/**
 * Keeps the order of a list, and lets new ideas wait, while the pointer or the focus is in it or `isBusy` says so. An idea that
 * `isExpected`, because the user has put it there, ends the waiting.
 */
export function useSteadyList(
  list: RefObject<HTMLElement | null>,
  current: readonly Idea[],
  isExpected: (id: string) => boolean,
  isBusy: (list: HTMLElement) => boolean,
): SteadyList {
  const shown = useRef(current);
  const [, draw] = useState({});
  const isInUse = (): boolean => list.current !== null && (list.current.matches(IN_USE) || isBusy(list.current));
  const { kept, waiting } = isInUse() ? keepOrder(shown.current, current) : { kept: [], waiting: [] };
  const isHeld = kept.length > 0 && !waiting.some(({ id }) => isExpected(id));
  shown.current = isHeld ? kept : current;
  useEffect(() => {
    if (!isHeld) return;
    // While the focus moves, it is nowhere.
    const check = (): void => void setTimeout(() => isInUse() || draw({}));
    // The user may have left between the drawing and this effect.
    check();
    for (const type of LEAVING) addEventListener(type, check, { capture: true, passive: true });
    return () => LEAVING.forEach((type) => removeEventListener(type, check, { capture: true }));
  });
  return {
    ideas: shown.current,
    waitingCount: isHeld ? waiting.length : 0,
    showWaiting: () => {
      shown.current = current;
      draw({});
    },
  };
}
