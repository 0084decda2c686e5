const FIELDS = "input, select, textarea";

/**
 * Keeps the focused field at its place on the screen when live updates add or remove something above it, by scrolling by
 * the same distance. Browsers do this only in some cases, and Safari never does. Returns a function that stops it.
 */
export function keepFieldsInPlace(): () => void {
  let field: Element | null = null;
  /** The distance from the top of the window to the field, in pixels. Only the user may change it. */
  let top = 0;
  const remember = (): void => {
    field = document.activeElement?.matches(FIELDS) ? document.activeElement : null;
    if (field) top = field.getBoundingClientRect().top;
  };
  const restore = (): void => {
    if (!field?.isConnected) return;
    const moved = field.getBoundingClientRect().top - top;
    const wasVisible = top > 0 && top < innerHeight;
    if (Math.abs(moved) >= 1 && wasVisible) scrollBy(field, moved);
    remember();
  };
  const observer = new MutationObserver(restore);
  observer.observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
  const listening = { capture: true, passive: true };
  const events = ["focusin", "focusout", "scroll", "resize"];
  for (const event of events) addEventListener(event, remember, listening);
  return () => {
    observer.disconnect();
    for (const event of events) removeEventListener(event, remember, listening);
  };
}

/** Scrolls the parts of the page that contain a field, the innermost first, until the field has moved by the distance. */
function scrollBy(field: Element, distance: number): void {
  let left = distance;
  let isInPanel = false;
  for (let element = field.parentElement; element && Math.abs(left) >= 1; element = element.parentElement) {
    const { overflowY, position } = getComputedStyle(element);
    if (overflowY === "auto" || overflowY === "scroll" || element === document.scrollingElement) {
      const before = element.scrollTop;
      element.scrollTop += left;
      left -= element.scrollTop - before;
      isInPanel ||= element !== document.scrollingElement;
    }
    // The rest of the page does not scroll what is in a dialog or in another part with a fixed position.
    if (position === "fixed" || position === "sticky") return;
  }
  // A panel that scrolls by itself can become shorter, for example while the user searches in it. The page stays in place.
  if (left >= 1 && !isInPanel) lengthenPage(left);
}

/** A page that was shorter than the window cannot scroll far enough. */
function lengthenPage(distance: number): void {
  const padding = parseFloat(getComputedStyle(document.body).paddingBottom);
  document.body.style.paddingBottom = `${padding + distance}px`;
  document.scrollingElement!.scrollTop += distance;
}
