import { expect } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { step } from "../../support/step.js";
import type { DraftingRoundTable } from "../drafting-round-table.js";
import type { TestEnvironment } from "../environment.js";

/** What each part of the sitting gets. It begins with `room.table.nextItem()` or `room.nextText()`. */
export interface Sitting {
  readonly environment: TestEnvironment;
  readonly room: DraftingRoundTable;
}

const MAX_CLICKS = 3;

/** Runs the mending of one slip as a named step. The page counts the clicks itself, so the test cannot leave one out. */
export function mend(name: string, page: Page, work: () => Promise<unknown>, maxClicks = MAX_CLICKS): Promise<void> {
  return step(name, async () => {
    await page.evaluate(`
      window.clickCount = 0;
      window.countClick ??= () => void (window.clickCount += 1);
      addEventListener("pointerdown", window.countClick, true)`);
    await work();
    expect(await page.evaluate("window.clickCount")).toBeLessThanOrEqual(maxClicks);
  });
}

/** Replaces the words of a field. Unlike `fill()`, it clicks if the field lacks the focus, so that this click is counted. */
export async function typeInto(field: Locator, text: string): Promise<void> {
  await field.waitFor();
  if ((await field.and(field.page().locator(":focus")).count()) === 0) await field.click();
  await field.page().keyboard.press("ControlOrMeta+a");
  await field.page().keyboard.insertText(text);
}

/** Chooses from a list. That is a click, although the browser's own menu takes it. */
export async function choose(list: Locator, label: string): Promise<void> {
  await list.selectOption({ label });
  await list.page().evaluate("window.clickCount += 1");
}
