// Covers: style/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Browser } from "playwright-core";
import { findViolations } from "./axe.js";
import { describeInBrowser, launchBrowser } from "./environment.js";

describeInBrowser("the check of accessibility", () => {
  let browser: Browser;
  beforeAll(async () => void (browser = await launchBrowser()));
  afterAll(() => browser?.close());

  /** Returns the violated rules of a page whose small checkboxes are partly under a button in a bar. */
  async function rulesWith(checkboxCount: number): Promise<string[]> {
    const page = await browser.newPage();
    const checkbox = `<input type="checkbox" aria-label="Paragraph" style="width: 20px; height: 20px; margin: 0">`;
    await page.setContent(`<!doctype html><html lang="en"><title>Texts</title><body style="margin: 0; height: 3000px">
      <header style="position: sticky; top: 0; z-index: 1"><button style="width: 200px; height: 50px">Menu</button></header>
      <main style="position: absolute; top: 1000px; display: flex">${checkbox.repeat(checkboxCount)}</main>`);
    await page.evaluate("scrollTo(0, 955)");
    const violations = await findViolations(page);
    expect(await page.evaluate("scrollY")).toBe(955);
    return violations.map(([rule]) => rule);
  }

  it("accepts a target that only scrolls under a bar", async () => {
    expect(await rulesWith(1)).toEqual([]);
  });

  it("reports targets that are too close to each other", async () => {
    expect(await rulesWith(2)).toEqual(["target-size"]);
  });
});
