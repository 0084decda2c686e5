import { useEffect, useRef } from "react";
import { useLocationProperty } from "wouter/use-browser-location";

/** The heading of a section to which `#id` leads. The browser looks for it only before the page has its data. */
export function AnchorHeading({ id, children }: { readonly id: string; readonly children: string }) {
  const heading = useRef<HTMLHeadingElement>(null);
  const isTarget = useLocationProperty(() => location.hash) === `#${id}`;
  useEffect(() => {
    if (!isTarget) return;
    heading.current?.focus({ preventScroll: true });
    heading.current?.scrollIntoView();
  }, [isTarget]);
  return (
    <h2 id={id} ref={heading} tabIndex={-1}>
      {children}
    </h2>
  );
}
