import { type KeyboardEvent as KeyEvent, type ReactNode, type RefObject, useEffect, useRef, useState } from "react";
import { Icon } from "./icon.js";

interface MenuProps {
  readonly label: ReactNode;
  /** A function is called only while the menu is open. Its card then floats, so that no scrolling area cuts it. */
  readonly children: ReactNode | (() => ReactNode);
  readonly className?: string;
  readonly onOpen?: () => void;
}

/** A button that shows more choices. It closes after a choice, on Escape, and when a click or the focus goes elsewhere. */
export function Menu({ label, children, className = "", onOpen }: MenuProps) {
  const element = useRef<HTMLDetailsElement>(null);
  const [isOpen, setOpen] = useState(false);
  useClosing(element);
  const onToggle = (): void => {
    setOpen(element.current?.open ?? false);
    if (element.current?.open) onOpen?.();
  };
  // Before the choice acts, so that it can move the focus, and its dialog returns the focus to something visible.
  const onChoice = ({ target }: { readonly target: EventTarget }): void => {
    const choice = (target as Element).closest(".menu-card :is(button, a)");
    // The browser says what is wrong at the field, so that must stay in view.
    if (choice && !choice.matches("form:invalid [type=submit]")) close(element.current);
  };
  return (
    <details
      ref={element}
      className={`menu ${className}`}
      onToggle={onToggle}
      onClickCapture={onChoice}
      onKeyDown={moveFocus}
    >
      <summary>
        <bdi>{label}</bdi>
        <Icon name="down" />
      </summary>
      {typeof children === "function" ? (
        isOpen && (
          <div className="menu-card is-floating" ref={keepBesideButton}>
            {children()}
          </div>
        )
      ) : (
        <div className="menu-card">{children}</div>
      )}
    </details>
  );
}

function close(menu: HTMLDetailsElement | null): void {
  if (!menu?.open) return;
  menu.open = false;
  menu.querySelector("summary")?.focus({ preventScroll: true });
}

function useClosing(element: RefObject<HTMLDetailsElement | null>): void {
  useEffect(() => {
    const onElsewhere = ({ target, type }: Event): void => {
      const menu = element.current;
      if (!menu?.open || menu.contains(target as Node)) return;
      // Safari gives the focus of a pressed button to the area around it.
      if (type === "pointerdown" || !(target as Node).contains(menu)) menu.open = false;
    };
    const onKey = ({ key }: KeyboardEvent): void => void (key === "Escape" && close(element.current));
    const mounted = new AbortController();
    const { signal } = mounted;
    document.addEventListener("pointerdown", onElsewhere, { signal });
    document.addEventListener("focusin", onElsewhere, { signal });
    document.addEventListener("keydown", onKey, { signal });
    return () => mounted.abort();
  }, [element]);
}

function moveFocus(event: KeyEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>("summary, button, a")];
  const place = stops.indexOf(event.target as HTMLElement);
  if (!step || place < 0 || !event.currentTarget.hasAttribute("open")) return;
  stops.at((place + step) % stops.length)!.focus();
  event.preventDefault();
}

/** The distance of a floating card from its button and from the edges of the window, in pixels. */
const GAP = 4;

/** Puts a card below its button, or above it if there is more room. Returns a function that stops following the button. */
function keepBesideButton(card: HTMLDivElement): () => void {
  const place = (): void => {
    const { left, right, top, bottom } = card.parentElement!.getBoundingClientRect();
    const [above, below] = [top - 2 * GAP, innerHeight - bottom - 2 * GAP];
    const isBelow = card.scrollHeight <= below || below >= above;
    const wanted = left + right < innerWidth ? left : right - card.offsetWidth;
    card.style.left = `${Math.max(GAP, Math.min(wanted, innerWidth - card.offsetWidth - GAP))}px`;
    card.style.insetBlock = isBelow ? `${bottom + GAP}px auto` : `auto ${innerHeight - top + GAP}px`;
    card.style.maxBlockSize = `${isBelow ? below : above}px`;
  };
  const shown = new AbortController();
  for (const type of ["scroll", "resize"]) addEventListener(type, place, { capture: true, signal: shown.signal });
  place();
  return () => shown.abort();
}
