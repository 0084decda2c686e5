import type { Page } from "playwright-core";

/**
 * What depends on when a page was opened: clocks, what was last said to screen readers, and the marks of what is new. A page
 * that opens counts what it shows as read, and one that lies on a desk does not. On "Now", the delegate's banner depends on
 * how far the page has scrolled. Only a page that was open says that priorities came from another device; the ticks are compared.
 */
const NOT_COMPARED =
  "[role=timer], [id^=say-], .news, .unread, .all-read, .drafting-lead-margin > button, .idea-new, .open-bar, .priorities [role=status]";

/** Returns the visible words of a page and the states of its controls, one line for each block. */
export function contentOf(page: Page): Promise<string> {
  return page.evaluate((notCompared) => {
    const read = (node: Node): string => {
      if (!(node instanceof Element)) return node instanceof Text ? node.data : "";
      const { display } = getComputedStyle(node);
      if (node.matches(notCompared) || (display !== "contents" && !node.checkVisibility())) return "";
      const states = [":disabled", ":checked", "[aria-disabled=true]", "[aria-pressed=true]"];
      const marks = [...states.filter((state) => node.matches(state)), node.getAttribute("data-mark")];
      const words = marks.map((mark) => (mark ? `<${mark}> ` : "")).join("") + [...node.childNodes].map(read).join("");
      return display.startsWith("inline") ? words : `\n${words}\n`;
    };
    return read(document.body)
      .replaceAll(location.host, "HOST") // each device has a port of its own
      .replace(/\s*\n\s*/g, "\n")
      .replace(/ +/g, " ");
  }, NOT_COMPARED);
}

/** Usable buttons with the words beside them, as titles and terms of `Sitting`. */
export interface Sighting {
  readonly buttons: "vote" | "position";
  readonly subject: string;
  readonly terms: readonly string[];
}

/** Reports each new sighting of a page, also after it has loaded itself again. */
export async function watchButtons(page: Page, report: (sighting: Sighting) => void): Promise<void> {
  await page.exposeFunction("reportSighting", report);
  await page.addInitScript(observe);
  await page.evaluate(observe);
}

declare function reportSighting(sighting: Sighting): void;

/** Runs in the page. It looks before each frame in which something has changed, so it sees all that a person could. */
function observe(): void {
  const seen = new Set<string>();
  const visible = (selector: string) => [...document.querySelectorAll(selector)].filter((one) => one.checkVisibility());
  const look = (): void => {
    // In brackets, the present term comes before the proposed one.
    const terms = visible("[data-words], [id^=words-], .ballot .passage").flatMap(
      ({ textContent }) => /term\d+/.exec(textContent)?.[0] ?? [],
    );
    for (const [buttons, selector] of [
      ["vote", ".ballot:has(.choice input:enabled) .passage"],
      ["position", ".drafting-change:has(button:enabled:not([aria-disabled=true])) b"],
    ] as const)
      for (const { textContent } of visible(selector)) {
        const sighting = { buttons, subject: textContent.match(/(term|title)\d+/g)?.at(-1) ?? textContent, terms };
        if (!seen.has(JSON.stringify(sighting))) reportSighting(sighting);
        seen.add(JSON.stringify(sighting));
      }
  };
  let frame = 0;
  new MutationObserver(() => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(look);
  }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
}
