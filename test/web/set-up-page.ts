import type { Locator, Page } from "playwright-core";
import { type Browsers, expectAccessible, expectText } from "./environment.js";

/** What the secretariat does under "Set-up", in English. */
export class SetUpPage {
  readonly dialog: Locator;

  constructor(readonly page: Page) {
    this.dialog = page.getByRole("dialog");
  }

  static async open(browsers: Browsers, code: string, conferenceId: string, width = 1366): Promise<SetUpPage> {
    return new SetUpPage((await browsers.visit(code, `/conference/${conferenceId}/set-up`, { width })).page);
  }

  /** Presses a button of the open dialog, or else of the page. */
  async press(name: string | RegExp): Promise<void> {
    const scope = (await this.dialog.count()) > 0 ? this.dialog : this.page;
    await scope.getByRole("button", { name, exact: true }).click();
  }

  field(label: string): Locator {
    return this.dialog.getByLabel(label, { exact: true });
  }

  row(name: string): Locator {
    return this.page.getByRole("row").filter({ has: this.page.getByRole("rowheader", { name }) });
  }

  /** Chooses from the menu "Move to" or "More for" of a delegation. */
  async choose(name: string, menu: "Move to" | "More for", item: string): Promise<void> {
    await this.row(name).locator("summary", { hasText: menu }).click();
    await this.row(name).getByRole("button", { name: item }).click();
  }

  /** Expects these words in the dialog, presses its last button and waits until it has closed. */
  async confirm(label: string, ...words: readonly (string | RegExp)[]): Promise<void> {
    for (const text of words) await expectText(this.dialog, text);
    await expectAccessible(this.page, label);
    await this.press(label);
    await this.dialog.waitFor({ state: "detached" });
  }

  /** Expects that a field has the focus and is described by a refusal. */
  async expectRefusal(label: string, message: string): Promise<void> {
    const field = this.field(label).and(this.page.locator("[aria-invalid=true]:focus"));
    await expectText(this.page.locator(`[id="${await field.getAttribute("aria-describedby")}"]`), message);
  }
}
