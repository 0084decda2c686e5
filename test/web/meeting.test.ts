// Covers: server/meeting/ domain/joining/ features/joining/ pages/facilitator/people/ pages/hall/scenes/taking-part
// Covers: pages/join/ pages/start/
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Browser, BrowserContext, Locator, Page } from "playwright-core";
import { endMeetings, type Meeting, startMeeting } from "../support/meeting.js";
import { step } from "../support/step.js";
import { chooseAction, takeStep } from "./chair-page.js";
import { choose, send, waitForRecordedVote } from "./delegate-round-table.js";
import { describeInBrowser, expectAccessible, expectCount, expectText, launchBrowser } from "./environment.js";
import { qrOn } from "./qr-reader.js";

const COUNTRIES = ["AO", "BJ", "BW", "CM", "CI", "GH", "KE", "MW", "ML", "NG", "SN", "ZM"];
const TITLE = "Round table on stolen vehicles";

/** One device. It counts clicks and touches itself, so the test cannot leave one out. */
interface Device {
  readonly context: BrowserContext;
  readonly page: Page;
  touchCount: number;
}

describeInBrowser("a round table from one laptop", () => {
  const errors: string[] = [];
  let meeting: Meeting;
  let browser: Browser;
  beforeAll(async () => {
    [meeting, browser] = await Promise.all([
      startMeeting(),
      launchBrowser(["--host-resolver-rules=MAP laptop.test 127.0.0.1"]),
    ]);
  }, 180_000);
  afterAll(async () => {
    await browser?.close();
    await endMeetings();
  });

  async function open(url: string, options: Parameters<Browser["newContext"]>[0]): Promise<Device> {
    const context = await browser.newContext({ ...options, ignoreHTTPSErrors: true }); // encrypted-meeting.test.ts has the warning
    context.setDefaultTimeout(60_000);
    context.on("weberror", (event) => errors.push(event.error().stack ?? event.error().message));
    const device = { context, page: await context.newPage(), touchCount: 0 };
    await context.exposeFunction("countTouch", () => void (device.touchCount += 1));
    await context.addInitScript(`addEventListener("pointerdown", () => countTouch(), true)`);
    await device.page.goto(url);
    return device;
  }

  /** Picking from a list is two touches on a phone, which the browser's own menu takes. */
  async function askToJoin(link: string, country: string): Promise<Device> {
    const phone = await open(link, { viewport: { width: 390, height: 750 }, hasTouch: true, isMobile: true });
    await phone.page.getByRole("link", { name: "Continue", exact: true }).tap();
    await phone.page.getByLabel("Your country").selectOption(country);
    phone.touchCount += 2;
    await expectFocusInName(phone.page);
    await phone.page.keyboard.type(`Delegate of ${country}`);
    await phone.page.getByRole("button", { name: "Ask to join" }).tap();
    await phone.page.getByRole("heading", { name: "Waiting to be admitted" }).waitFor();
    return phone;
  }

  /** Unlike `fill()`, it clicks if the field lacks the focus, so that this click is counted. */
  async function typeInto(field: Locator, text: string): Promise<void> {
    await field.waitFor();
    if ((await field.and(field.page().locator(":focus")).count()) === 0) await field.click();
    await field.page().keyboard.type(text);
  }

  const expectFocusInName = (page: Page): Promise<void> => page.locator("input[autocomplete=name]:focus").waitFor();

  it("leads from the printed link to a vote of twelve phones, and to its conclusions", async () => {
    const laptop = await open(meeting.link, { viewport: { width: 1366, height: 768 } });
    const chair = laptop.page;
    const press = (name: string, within = chair.locator("body")) =>
      within.getByRole("button", { name, exact: true }).click();
    const phones: Device[] = [];
    let hall: Page;

    await step("the chair fills in one form", async () => {
      await typeInto(chair.getByLabel("Title"), TITLE);
      await chair.keyboard.press("Tab");
      await chair.keyboard.type("1. Checks at ports\n2. Returning a vehicle");
      await chair.keyboard.press("Tab");
      await chair.keyboard.type("Ada Banda");
      await chair.getByText("By simple majority").click();
      await expectAccessible(chair, "the form");
      await press("Start the round table");
      await chair.getByRole("heading", { name: "Scan to join" }).waitFor();
      await chair.locator("svg.qr").waitFor();
    });

    await step("the hall shows a QR code with the address for phones", async () => {
      [hall] = await Promise.all([laptop.context.waitForEvent("page"), press("Hall screen")]);
      await hall.locator(".hall-join svg.qr").waitFor();
      expect(await qrOn(hall)).toMatch(new RegExp(`^${meeting.origin}/join/#[A-Z]{6}-[A-Z]{10}$`));
      expect(await qrOn(chair)).toBe(await qrOn(hall));
    });

    await step("twelve phones ask, with four touches each", async () => {
      const link = await qrOn(hall);
      for (const country of COUNTRIES) phones.push(await askToJoin(link, country));
      for (const page of [chair, hall, phones[0]!.page]) expect(await page.evaluate("isSecureContext")).toBe(true);
      await chair.getByRole("heading", { name: "12 people are waiting" }).waitFor();
      const number = await phones[10]!.page.locator(".join-number").innerText();
      await expectText(chair.getByRole("listitem").filter({ hasText: "Senegal" }), number);
      await expectAccessible(chair, "the people who wait");
    });

    await step("one click admits them", async () => {
      await press("Admit 12");
      for (const { page } of phones) await page.waitForURL(/\/table\//);
      expect(phones.map(({ touchCount }) => touchCount)).toEqual(COUNTRIES.map(() => 4));
      await expectText(hall.locator(".hall-present"), /12 delegations are present[^]*Angola[^]*Zambia/);
      expect(await hall.locator("body").innerText()).not.toContain("Delegate of");
      await expectAccessible(hall, "the hall");
    });

    await step("the chair writes a text and opens the vote", async () => {
      await press("Open the meeting");
      await chair.getByRole("button", { name: "Start with a text" }).click();
      const field = chair.getByRole("textbox", { name: "Text", exact: true });
      await typeInto(field, "Urges members to check every vehicle at their ports.");
      await takeStep(chair, "Show the text to the room …");
      await press("Show the text to the room", chair.getByRole("dialog"));
      await takeStep(chair, "Agree on paragraph 1");
      await takeStep(chair, "Vote on the text");
    });

    await step("all phones vote, one after its tab was closed", async () => {
      const last = phones.at(-1)!;
      await last.page.close();
      const pages = [...phones.slice(0, -1).map(({ page }) => page), await last.context.newPage()];
      await pages.at(-1)!.goto(pages[0]!.url());
      await pages.at(-1)!.getByRole("button", { name: "Continue as Delegate of ZM" }).tap();
      for (const [index, page] of pages.entries()) {
        await choose(page, index < 9 ? "FOR" : "AGAINST");
        await send(page);
        await waitForRecordedVote(page, index < 9 ? "FOR" : "AGAINST");
      }
      await expectText(hall.locator(".hall-taking-part"), /laptop\.test:\d+\/join.* and type .?[A-Z]{3} [A-Z]{3}/);
      expect(laptop.touchCount).toBeLessThanOrEqual(12);
    });

    await step("the adopted text can be downloaded as the conclusions", async () => {
      // As long as the page misses a vote, it asks before it closes.
      await chair.getByText("12 of 12 have voted").first().waitFor();
      await press("Close the vote");
      await press("Announce the result");
      await expectText(hall.locator("main"), /Adopted/i);
      await chooseAction(chair, "Meeting", "Download");
      const [download] = await Promise.all([chair.waitForEvent("download"), press("Download as CSV: Conclusions")]);
      expect(readFileSync(await download.path(), "utf8")).toContain("Urges members to check every vehicle");
      await expectCount(chair.locator("main [role=alert]"), 0);
    });

    await step("the used link and a new tab of the chair offer the way back in", async () => {
      await expectText(chair.locator("header.strip"), "Ada Banda");
      // The browser remembers nothing at another origin.
      for (const [url, way] of [
        [meeting.link.replace("127.0.0.1", "localhost"), /npm run meeting -- --new-link/],
        [chair.url(), /Continue as .?Ada Banda/],
      ] as const) {
        const tab = await laptop.context.newPage();
        await tab.goto(url);
        await expectText(tab.locator("main"), way);
        await expectAccessible(tab, "the way back");
      }
    });
    expect(errors).toEqual([]);
  }, 420_000);
});
