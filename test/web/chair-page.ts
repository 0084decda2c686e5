/** The parts of the chair's page, in English. */
import type { Locator, Page } from "playwright-core";

type Name = string | RegExp;

/** Messages isolate the values in them with invisible characters, which a name in a test leaves out. */
export function named(name: Name): { name: RegExp } {
  if (name instanceof RegExp) return { name };
  const characters = [...name].map((character) => character.replace(/[$()*+.?[\\\]^{|}]/, "\\$&").replace(/\s/, "\\s"));
  return { name: new RegExp(["^", ...characters, "$"].join("[\\u2068\\u2069]*")) };
}

export const filledButton = (page: Page, name: Name = /./): Locator =>
  page.locator(".next-step").getByRole("button", named(name));

/** Waits until the filled button has this meaning, and presses it. */
export const takeStep = (page: Page, name: Name): Promise<void> => filledButton(page, name).click();

/** Opens the dialog of the return. Its button is the filled one only when the regions have no other step. */
export const askToReturn = (page: Page): Promise<void> =>
  page.locator(".steps").getByRole("button", named("Bring everybody back …")).click();

export const showStep = (page: Page, name: "Ideas" | "Priorities" | "Text" | "Vote"): Promise<void> =>
  page.locator(".stages").getByRole("button", { name }).click();

export const showTab = (page: Page, tab: "people" | "speakers" | "comments"): Promise<void> =>
  page.locator(`#tab-${tab}`).click();

/** Opens the "…" of "Meeting", "Item", "Question", "Text", "Paragraph 1", "A.1 (Kenya)", a topic and so on, and returns its card. */
export function openMenu(page: Page, subject: Name): Promise<Locator> {
  const hasText = subject instanceof RegExp ? subject : named(`Actions: ${subject}`).name;
  return open(page.locator(".menu.dots > summary").filter({ hasText }).locator(".."));
}

export async function chooseAction(page: Page, subject: Name, name: Name): Promise<void> {
  await (await openMenu(page, subject)).getByRole("button", named(name)).click();
}

/** Takes an action through "Find an action". */
export async function findAction(page: Page, label: string): Promise<void> {
  await page.locator(".finder-button").click();
  await page.getByRole("dialog").getByRole("combobox").fill(label);
  await page.getByRole("option", { name: label, disabled: false }).first().click();
}

/** Returns the fields that stand beside the filled button. */
export const openSettings = (page: Page): Promise<Locator> => open(page.locator(".step-settings"));

export const openAgenda = (page: Page): Promise<Locator> => open(page.locator(".item-menu"));

/** Returns the item's texts and drafts, with "New text …". */
export const openTexts = (page: Page): Promise<Locator> => open(page.locator(".text-choice"));

export async function openNotices(page: Page): Promise<void> {
  const menu = await open(page.locator(".strip .menu").last());
  await menu.getByRole("button", { name: "What is new" }).click();
}

export const undo = (page: Page): Promise<void> => page.locator(".steps .last-change button").click();

async function open(menu: Locator): Promise<Locator> {
  if ((await menu.getAttribute("open")) === null) await menu.locator("> summary").click();
  await menu.locator(".menu-card").waitFor();
  return menu.locator(".menu-card");
}
