import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";

const AXE = readFileSync(new URL("../../node_modules/axe-core/axe.min.js", import.meta.url), "utf8");
const OPTIONS = {
  runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"],
  resultTypes: ["violations"], // describing all elements that pass takes long
  elementRef: true,
};

/**
 * Runs in the page. For axe, a target has too little space while it scrolls under a bar, and how far Playwright scrolls
 * for a click varies. So such a target is measured again in the middle of the window.
 */
const FIND_VIOLATIONS = `(async () => {
  const isTooSmall = async (element) => {
    const { scrollX: left, scrollY: top } = window;
    element.scrollIntoView({ block: "center", behavior: "instant" });
    const { violations } = await axe.run(element, { runOnly: ["target-size"] });
    scrollTo({ left, top, behavior: "instant" });
    return violations.length > 0;
  };
  const found = [];
  for (const { id, nodes } of (await axe.run(document, ${JSON.stringify(OPTIONS)})).violations) {
    const examples = [];
    for (const { element, html, failureSummary } of nodes)
      if (examples.length < 3 && (id !== "target-size" || (element.isConnected && (await isTooSmall(element)))))
        examples.push(html.slice(0, 200) + " | " + failureSummary);
    if (examples.length > 0) found.push([id, examples]);
  }
  return JSON.stringify(found);
})()`;

/** Returns the rules of WCAG 2.2 AA that a page violates, each with up to three elements. */
export async function findViolations(page: Page): Promise<[rule: string, examples: string[]][]> {
  // The Content-Security-Policy allows no other scripts, so axe runs through the debugging protocol.
  const session = await page.context().newCDPSession(page);
  if (!(await page.evaluate("'axe' in window"))) await session.send("Runtime.evaluate", { expression: AXE });
  const { result, exceptionDetails } = await session.send("Runtime.evaluate", {
    expression: FIND_VIOLATIONS,
    awaitPromise: true,
    returnByValue: true,
  });
  await session.detach();
  if (exceptionDetails) throw new Error(exceptionDetails.exception?.description ?? exceptionDetails.text);
  return JSON.parse(result.value as string);
}
