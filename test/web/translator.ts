import type { Page } from "playwright-core";
import { button } from "./drafting-round-table.js";
import { expectCount } from "./environment.js";

const LANGUAGES = { ar: "Arabic", en: "English", fr: "French" };

/** The same words in the languages of the room. */
export type Wordings = Record<keyof typeof LANGUAGES, string>;

/** Takes a task from the queue of an English desk, and saves its translation. */
export async function translateAtDesk(desk: Page, original: string, into: keyof Wordings, text: string): Promise<void> {
  const open = desk.locator('.translating-queue ol:not([aria-label="Translated last"])').getByRole("button");
  const row = open
    .filter({ has: desk.getByText(original, { exact: true }) })
    .filter({ hasText: `Into ${LANGUAGES[into]}` });
  await row.click();
  await desk.locator(".translating-original").waitFor();
  await desk.getByLabel(`Into ${LANGUAGES[into]}`).fill(text);
  await button(desk, /^Save and next/).click();
  await expectCount(row, 0);
}

/** Translates words from one language of the room into the other two. */
export async function translateAll(desk: Page, words: Wordings, from: keyof Wordings): Promise<void> {
  for (const into of Object.keys(LANGUAGES) as (keyof Wordings)[])
    if (into !== from) await translateAtDesk(desk, words[from], into, words[into]);
}
