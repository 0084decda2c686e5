import { type RefObject, useEffect, useRef } from "react";

/**
 * For a list of fieldsets that ends with the button that adds one. The focus goes to the first field of a new fieldset, and to that
 * button when one was removed. The returned function must be called when the user does either.
 */
export function useListFocus(length: number): [RefObject<HTMLDivElement | null>, () => void] {
  const list = useRef<HTMLDivElement>(null);
  const before = useRef<number | null>(null);
  useEffect(() => {
    if (before.current === null) return;
    const selector = length > before.current ? "fieldset:last-of-type :is(input, textarea)" : ":scope > button";
    list.current?.querySelector<HTMLElement>(selector)?.focus();
    before.current = null;
  }, [length]);
  return [list, () => void (before.current = length)];
}
