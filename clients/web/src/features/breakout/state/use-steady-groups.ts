import { type RefObject, useEffect, useMemo, useRef, useState } from "react";
import type { Breakout } from "./breakout-state.js";
import { countIdeas, type Group, groupsOf, haveSamePlaces, keepPlaces, type Order } from "./idea-groups.js";

export interface SteadyGroups {
  readonly groups: readonly Group[];
  readonly shown: Breakout["shown"];
  /** What waits until the user leaves the ideas or asks for it: the chair's choice, a number of new ideas, or another order. */
  readonly waiting: "shown" | number | "order" | null;
  readonly showWaiting: () => void;
}

/** On a touch screen, `:hover` stays where the finger was last. A mouse leaves the focus on the button that it has pressed. */
const IN_USE = matchMedia("(hover: hover)").matches
  ? ".idea-feed:hover, .idea-feed :focus-visible, .idea-feed form, .idea-feed .notice"
  : ".idea-feed:focus-within > :focus-within, .idea-feed form";
/** After these, the ideas may no longer be in use. */
const LEAVING = ["pointerout", "focusin", "focusout", "scroll", "click"];
const STRIP_HEIGHT = 56;

/**
 * Keeps each idea at its place while the pointer or the focus is on the ideas, or a phone is scrolled. On a phone, the
 * order by topic changes only on request.
 */
export function useSteadyGroups(
  section: RefObject<HTMLElement | null>,
  breakout: Breakout,
  order: Order,
  isWide: boolean,
): SteadyGroups {
  const current = useMemo(() => groupsOf(breakout, order), [breakout, order]);
  const now = { groups: current, shown: breakout.shown, order };
  const last = useRef(now);
  const [, draw] = useState({});
  // Phones scroll a little by themselves when the keyboard opens, so it counts only if the top of the ideas is out of sight.
  const isScrolled = (): boolean =>
    !isWide && (section.current?.querySelector(".idea-groups")?.getBoundingClientRect().top ?? Infinity) < STRIP_HEIGHT;
  const isInUse = (): boolean =>
    isScrolled() || Boolean(section.current?.querySelector(!isWide && order !== "newest" ? ".idea-groups" : IN_USE));
  const kept = last.current.order === order && isInUse() ? keepPlaces(last.current.groups, breakout) : [];
  const groups = countIdeas(kept) > 0 ? kept : current;
  const shown = isScrolled() ? last.current.shown : breakout.shown;
  last.current = { groups, shown, order };
  const isShownOld = shown?.id !== breakout.shown?.id;
  const isOrderOld = groups !== current && !haveSamePlaces(groups, current);
  useEffect(() => {
    if (!isShownOld && !isOrderOld) return;
    // While the focus moves, it is nowhere.
    const check = (): void => void setTimeout(() => ((isShownOld && !isScrolled()) || !isInUse()) && draw({}));
    // The user may have left between the drawing and this effect.
    check();
    for (const type of LEAVING) addEventListener(type, check, { capture: true, passive: true });
    return () => LEAVING.forEach((type) => removeEventListener(type, check, { capture: true }));
  });
  return {
    groups,
    shown,
    waiting:
      isShownOld && breakout.shown ? "shown" : isOrderOld ? breakout.ideas.size - countIdeas(groups) || "order" : null,
    showWaiting: () => {
      last.current = now;
      draw({});
    },
  };
}
