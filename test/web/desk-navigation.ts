import type { Page } from "playwright-core";

/** Opens a page of the secretariat through its navigation, by the English names of the group and the page. */
export async function openDeskPage(page: Page, group: string, name: string): Promise<void> {
  const groups = page.getByRole("navigation", { name: "Pages of the secretariat" });
  await groups.getByRole("link", { name: group, exact: true }).click();
  await page.getByRole("navigation", { name: group, exact: true }).getByRole("link", { name, exact: true }).click();
}
