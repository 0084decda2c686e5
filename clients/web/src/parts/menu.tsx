import { type ReactNode, useEffect, useRef } from "react";
import { Icon } from "./icon.js";

interface MenuProps {
  readonly label: ReactNode;
  readonly children: ReactNode;
  readonly onOpen?: () => void;
}

/** A button that shows more choices. It closes after a choice, on Escape and on a click outside. */
export function Menu({ label, children, onOpen }: MenuProps) {
  const element = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    const close = (isLeaving: boolean): void => {
      const menu = element.current;
      if (!menu?.open) return;
      menu.open = false;
      if (!isLeaving) menu.querySelector("summary")?.focus();
    };
    const onPointer = ({ target }: Event): void => {
      if (!element.current?.contains(target as Node)) close(true);
    };
    const onKey = ({ key }: KeyboardEvent): void => {
      if (key === "Escape") close(false);
    };
    document.addEventListener("pointerdown", onPointer);
    document.addEventListener("keydown", onKey);
    return () => {
      document.removeEventListener("pointerdown", onPointer);
      document.removeEventListener("keydown", onKey);
    };
  }, []);
  return (
    <details ref={element} className="menu" onToggle={() => element.current?.open && onOpen?.()}>
      <summary>
        <bdi>{label}</bdi>
        <Icon name="down" />
      </summary>
      <div
        className="menu-card"
        onClick={({ target }) => {
          if ((target as Element).closest("button, a") && element.current) element.current.open = false;
        }}
      >
        {children}
      </div>
    </details>
  );
}
