import { readFileSync } from "node:fs";
import { setupI18n } from "@lingui/core";
import { compileMessage } from "@lingui/message-utils/compileMessage";
import { expect } from "@jest/globals";
import type { Browser, Locator, Page } from "playwright-core";
import { Client } from "../../support/client.js";
import { type Meeting, startMeeting } from "../../support/meeting.js";
import { filledButton, named } from "../chair-page.js";
import { expectAccessible, expectNoSidewaysScroll, expectValue } from "../environment.js";
import { isWhollyInSight } from "../in-sight.js";

export interface Way {
  readonly language: "en" | "ar";
  readonly viewport: { width: number; height: number };
  readonly isByKeyboard: boolean;
}

/** In Arabic, the word for a sitting is also part of that for the chair. Only the offer to split may speak of regions. */
const JARGON = /plenary|(?<!by |each )region|sitting|breakout|(?<!رئاسة )الجلسة|إقليم|(?<!حسب )المناطق/i;

const COUNTING = `
  window.counts = { clicks: 0, dialogs: 0 };
  addEventListener("pointerdown", () => (counts.clicks += 1), true);
  window.presses = 0;
  addEventListener("click", (event) => (presses += event.isTrusted), true);
  new MutationObserver((changes) => (counts.dialogs += changes.filter(({ target }) => target.matches(".dialog[open]")).length))
    .observe(document, { subtree: true, attributeFilter: ["open"] });`;

/** An empty `rotunda meeting` with its chair. The page counts clicks and dialogs itself, so a test cannot leave one out. */
export class Room {
  readonly errors: string[] = [];
  readonly phones: Page[] = [];
  /** The same people as on the phones, through the API. */
  readonly delegates: Client[] = [];
  /** Where the filled button was, each time that it was pressed. */
  readonly places = new Set<string>();
  chair!: Page;
  meeting!: Meeting;
  private code: string | undefined;
  private readonly messages;

  constructor(
    private readonly browser: Browser,
    private readonly way: Way,
  ) {
    const file = new URL(`../../../clients/web/messages/${way.language}.json`, import.meta.url);
    const locale = `${way.language}-u-nu-latn`;
    this.messages = setupI18n({
      locale,
      messages: { [locale]: JSON.parse(readFileSync(file, "utf8")) },
    }).setMessagesCompiler(compileMessage);
  }

  readonly t = (key: string, values: Record<string, unknown> = {}): string => this.messages._(key, values);

  async start(): Promise<Page> {
    this.meeting = await startMeeting();
    return (this.chair = await this.open(this.meeting.link, this.way.viewport));
  }

  async join(country: string): Promise<void> {
    this.code ??= (await this.chair.locator(".joining-code").first().textContent())!.replace(" ", "");
    const phone = await this.open(new URL(`/join/${this.code}`, this.meeting.link).href, { width: 390, height: 750 });
    const delegate = new Client(this.meeting.url);
    phone.on(
      "request",
      (request) => (delegate.token = request.headers()["authorization"]?.slice("Bearer ".length) ?? delegate.token),
    );
    await phone.locator("main select").selectOption(country);
    await phone.locator("input[autocomplete=name]").fill(`Delegate of ${country}`);
    await phone.keyboard.press("Enter");
    this.phones.push(phone);
    this.delegates.push(delegate);
  }

  /** Reads the first item. */
  async item(fields: string): Promise<any> {
    const id = /\/table\/([\w-]+)/.exec(this.chair.url())![1];
    const { data, errors } = await this.delegates[0]!.send(`{ roundTable(id: "${id}") { agendaItems { ${fields} } } }`);
    expect(errors).toBeUndefined();
    return data.roundTable.agendaItems[0];
  }

  async asDelegate(index: number, mutation: string, input: object): Promise<void> {
    expect(await this.delegates[index]!.mutateAsRead(mutation, input)).toMatchObject({
      __typename: expect.stringMatching(/Success$/),
    });
  }

  /** Clicks, or goes there with Tab, or back with Shift+Tab, and presses Enter. */
  async press(control: Locator, mayGoBack = false): Promise<void> {
    if (!this.way.isByKeyboard) return control.click();
    await control.and(this.chair.locator(':not([aria-disabled="true"])')).waitFor();
    for (let tabs = 0; (await control.and(this.chair.locator(":focus")).count()) === 0; tabs += 1) {
      expect(tabs).toBeLessThan(50);
      const isAhead = await control.evaluate(
        (target: any) => target.compareDocumentPosition(target.ownerDocument.activeElement) & 2,
      );
      await this.chair.keyboard.press(isAhead || !mayGoBack ? "Tab" : "Shift+Tab");
    }
    await this.chair.keyboard.press("Enter");
  }

  async takeStep(label: string): Promise<void> {
    const button = filledButton(this.chair, label);
    await button.and(this.chair.locator('[aria-disabled="false"]')).waitFor();
    this.places.add(
      Object.values((await button.boundingBox())!)
        .map(Math.round)
        .join(),
    );
    expect(await isWhollyInSight(button)).toBe(true);
    await this.press(button);
  }

  showStep(name: string): Promise<void> {
    return this.press(this.chair.locator(".stages").getByRole("button", { name: this.t(`stage.${name}`) }));
  }

  /** For a detour that the item does not need. */
  async withoutCounting(detour: () => Promise<void>): Promise<void> {
    const counts = await this.chair.evaluate<string>("JSON.stringify(counts)");
    await detour();
    await this.chair.evaluate(`counts = ${counts}`);
  }

  confirm(label: string): Promise<void> {
    return this.press(this.chair.getByRole("dialog").getByRole("button", named(label)));
  }

  /** Expects that "Help" leads to this heading of the chair's guide, in the language of the page. */
  async expectHelp(anchor: string): Promise<void> {
    const menu = this.chair.locator(".menu", {
      has: this.chair.locator("> summary", { hasText: this.t("page.guide") }),
    });
    // The menu closes when the page moves the focus.
    const readLink = () => menu.evaluate((details: any) => ((details.open = true), details.querySelector("a")?.href));
    let address = "";
    await expectValue(async () => (address = (await readLink()) ?? "").split("#")[1], anchor);
    await menu.evaluate((details: any) => (details.open = false));
    const guide = await (await fetch(address)).text();
    expect(guide).toMatch(new RegExp(`<main [^>]*lang="${this.way.language}"[^]*<h2 id="${anchor}"`));
  }

  /** Checks the screen with axe, and each of its menus. The clicks of a script are not counted. */
  async inspect(where: string): Promise<void> {
    await expectAccessible(this.chair, where);
    await expectNoSidewaysScroll(this.chair, where);
    for (const menu of await this.chair.locator(".menu:visible").all()) {
      await menu.evaluate((details: any) => (details.open = true));
      await menu.locator(".menu-card").waitFor();
      expect(await menu.locator(".menu-card :is(button, a, summary):visible").count()).toBeLessThanOrEqual(8);
      expect(await menu.innerText()).not.toMatch(JARGON);
      await menu.evaluate((details: any) => (details.open = false));
    }
    for (const page of [this.chair, ...this.phones]) expect(await page.locator("body").innerText()).not.toMatch(JARGON);
  }

  async open(url: string, viewport: Way["viewport"]): Promise<Page> {
    const context = await this.browser.newContext({ viewport, locale: this.way.language });
    context.on("weberror", (event) => this.errors.push(event.error().stack ?? event.error().message));
    await context.addInitScript(COUNTING);
    const page = await context.newPage();
    await page.goto(url);
    return page;
  }
}
