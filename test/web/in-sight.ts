import type { Locator, Page } from "playwright-core";

/** Counts the controls and the words that the window shows, header included. */
export function countInSight(page: Page): Promise<{ controls: number; words: number }> {
  return page.evaluate(`{
    const isInSight = (element) => {
      const { top, bottom, width } = element.getBoundingClientRect();
      return element.checkVisibility() && !element.closest(".unseen") && width > 1 && bottom > 0 && top < innerHeight;
    };
    const texts = [...document.querySelectorAll("#app *")].filter(isInSight).flatMap((element) =>
      [...element.childNodes].flatMap((node) => (node.nodeType === Node.TEXT_NODE ? node.data : [])));
    ({
      controls: [...document.querySelectorAll("a[href], button, input, select, textarea, summary")].filter(isInSight).length,
      words: texts.join(" ").split(/\\s+/).filter((word) => /[\\p{L}\\p{N}]/u.test(word)).length,
    })
  }`);
}

/** Returns whether nothing covers or cuts the top and the bottom of an element. */
export const isWhollyInSight = (locator: Locator): Promise<boolean> =>
  locator.evaluate((element: any) => {
    const { top, bottom, left, width } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) =>
      element.contains(element.ownerDocument.elementFromPoint(left + width / 2, y)),
    );
  });
