// Covers: data/ extensions/rehearsal/demo/ clients/rehearsal/ parts/demo-visit.ts features/chair/ pages/demo/
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Browser, Page } from "playwright-core";
import { useProductionServer } from "../support/production-server.js";
import { freePort, type ServerProcess, startServer } from "../support/server-process.js";
import { step } from "../support/step.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  launchBrowser,
} from "./environment.js";
import { PlaygroundPage } from "./playground-page.js";

/** The regions need about two minutes, and the plenary three. */
const PATIENCE = 240_000;
const errors: string[] = [];
let browser: Browser;

async function open(url: string, width = 1440): Promise<Page> {
  const page = await browser.newPage({ viewport: { width, height: 900 } });
  page.setDefaultTimeout(PATIENCE);
  page.on("pageerror", (error) => errors.push(error.stack ?? error.message));
  await page.goto(url);
  return page;
}

/** Starts a server without settings for the tests of a group. */
function useDemoServer(): { server: ServerProcess; origin: string } {
  const directory = mkdtempSync(join(tmpdir(), "rotunda-demo-"));
  const demo = {} as { server: ServerProcess; origin: string };
  beforeAll(async () => {
    demo.server = await startServer({ PORT: String(await freePort()), DATA_DIR: join(directory, "data") });
    demo.origin = new URL(demo.server.url).origin;
  }, 120_000);
  afterAll(async () => {
    demo.server?.signal("SIGTERM");
    await demo.server?.exited;
    rmSync(directory, { recursive: true, force: true });
  });
  return demo;
}

/** Presses the next step, and the filled button of its dialog. Like a chair, it first lets the room answer. */
async function pressFilledButton(page: Page, before: readonly string[]): Promise<string> {
  // The delegation that has taken a text out proposes its change itself.
  const button = page.locator('.next-step .is-main[aria-disabled="false"]', { hasNotText: "Change the text" });
  const dialog = page.locator("dialog[open]");
  const problem = page.locator(".problem:not(:empty)");
  const label = await button.innerText();
  if (/^(Close|Adopt)/.test(label)) await page.waitForTimeout(12_000);
  try {
    await button.filter({ hasText: label }).click({ timeout: 5_000 });
  } catch {
    // The room has moved on meanwhile.
    return pressFilledButton(page, before);
  }
  await eventually(
    `an effect of "${label}" after ${before.join(", ")}`,
    async () => {
      if ((await problem.count()) > 0) return true;
      if ((await dialog.count()) === 0) return (await page.locator(".next-step .is-main").allInnerTexts())[0] !== label;
      await dialog
        .locator(".is-main")
        .click({ timeout: 1_000 })
        .catch(() => undefined);
      return false;
    },
    60_000,
  );
  expect(await problem.allInnerTexts()).toEqual([]);
  return label;
}

describeInBrowser("the demo", () => {
  beforeAll(async () => void (browser = await launchBrowser()));
  afterEach(async () => {
    for (const context of browser.contexts()) await context.close();
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(() => browser?.close());

  describeInBrowser("on a server that was started without settings", () => {
    const demo = useDemoServer();

    it(
      "shows five regions after one click, and lets the visitor take every role in the same meeting",
      async () => {
        const { origin, server } = demo;
        const page = await open(origin);
        const become = async (role: string) => {
          await page.locator(".strip summary", { hasText: "Demo" }).click();
          await page.locator(".menu-card").getByRole("button", { name: role }).click();
        };
        let plenaryUrl = "";
        let roundTableId = "";

        await step("one click", async () => {
          await page.getByRole("button", { name: "Watch five regions live" }).click();
          await page.waitForURL(/\/en\/table\//);
          plenaryUrl = page.url();
          await page.locator(Array(5).fill('[data-card="ideas"]').join(" + ")).waitFor();
          await page.getByRole("status").getByText("The regions meet without a lead").waitFor();
          await page.getByText("The chair conducts it").waitFor();
          expect(await page.locator(".facilitator :is(.split-wall, .steps) button").allInnerTexts()).toEqual([]);
          const link = await page
            .getByRole("region", { name: "Africa", exact: true })
            .getByRole("link")
            .getAttribute("href");
          roundTableId = link!.split("/").at(-1)!;
          await expectAccessible(page, "the wall");
        });

        await step("the visitor takes the seat of Zambia", async () => {
          await become("Delegate");
          await page.waitForURL(`${origin}/en/table/${roundTableId}`);
          await page.locator(".strip summary", { hasText: "Zambia" }).waitFor();
        });

        await step("the facilitator has a next step, and the secretariat sees five regions", async () => {
          await become("Chair");
          await page.getByText("You chair now").waitFor();
          await page.getByRole("button", { name: "Bring everybody back" }).waitFor();
          await become("Secretariat");
          for (const region of [
            "Africa",
            "Americas",
            "Asia and South Pacific",
            "Europe",
            "Middle East and North Africa",
          ])
            await page.getByText(region).first().waitFor();
        });

        await step("the hall screen leads back to the start page", async () => {
          await become("Hall screen");
          await page.waitForURL(plenaryUrl.replace("/table/", "/hall/"));
          await page.locator(".hall").getByText("Africa").first().waitFor();
          await page.goto(`${origin}/en`);
          await page.getByRole("button", { name: "Watch five regions live" }).click();
          await page.waitForURL(plenaryUrl);
        });

        await step("the playground subscribes to the same meeting", async () => {
          const playground = await open(`${origin}/en`);
          const sent: unknown[] = [];
          playground.on("websocket", (socket) => socket.on("framesent", ({ payload }) => void sent.push(payload)));
          await playground.getByRole("link", { name: /playground/ }).click();
          await playground.getByText(/7 tabs are ready/).waitFor();
          const ide = new PlaygroundPage(playground, origin);
          await playground.waitForTimeout(400); // GraphiQL reads the operation of a tab a moment after it is shown
          await ide.run();
          await eventually("a result", async () => (await ide.answer()).includes('"agendaItems"'), PATIENCE);
          expect(sent.join()).toContain(roundTableId);
        });

        await step("the caption says when the server has gone on to another meeting", async () => {
          await page.route("**/demo/meeting", (route) => route.fulfill({ json: { plenaryId: null } }));
          await page.getByText("no longer being simulated").waitFor();
          await page.getByRole("button", { name: "Start again" }).waitFor();
        });
        expect(server.output()).not.toContain("live meeting of the demo had errors");
      },
      2 * PATIENCE,
    );

    it.each(["en", "ar"])(
      "has a start page in %s that fits a phone, and says when the server does not answer",
      async (language) => {
        const page = await open(`${demo.origin}/${language}`, 360);
        await expectCount(page.locator(".start-roles button"), 4);
        await page.route("**/demo/**", (route) => route.abort());
        await page.locator(".start .is-main").click();
        await page.locator(".start .problem").waitFor();
        await expectAccessible(page, "the start page");
        await expectNoSidewaysScroll(page, "the start page");
      },
    );
  });

  describeInBrowser("in a meeting that has just begun", () => {
    const demo = useDemoServer();

    it(
      "lets a visitor take over after the return, and leads with the filled button to what was agreed",
      async () => {
        const page = await open(`${demo.origin}/en`, 1366);
        await page.getByRole("button", { name: "Watch five regions live" }).click();
        await page.getByRole("status").getByText("Everybody is back").waitFor();
        await page.getByRole("button", { name: "Take over as chair" }).click();
        await page.getByText("You chair now").waitFor();
        const route = [
          /^Compare/,
          /^Merge/,
          /^Let the room choose/,
          /^Endorse \d texts/,
          /^Adopt \d texts/,
          /^End the meeting/,
        ];
        const pressed: string[] = [];
        for (const goal of route)
          do pressed.push(await pressFilledButton(page, pressed));
          while (!goal.test(pressed.at(-1)!));
        await page.getByRole("heading", { name: "What we agreed" }).waitFor();
        await page.getByText("shared databases within two years").first().waitFor();
        const ended = page.url();
        await page.getByRole("button", { name: "Start again" }).click();
        await page.waitForURL((url) => url.href !== ended);
        await page.locator('[data-card="ideas"]').first().waitFor();
      },
      3 * PATIENCE,
    );
  });

  describeInBrowser("on a production server", () => {
    const server = useProductionServer({ PLAYGROUND: "on" });

    it("has no entrance in the web app or the playground", async () => {
      const { origin } = new URL(server.url);
      const page = await open(origin);
      await page.locator("form").getByLabel("Access code").waitFor();
      expect(await page.locator("body").innerText()).not.toMatch(/demo|watch|one click/i);
      expect(await page.getByRole("button").allInnerTexts()).toEqual(["Sign in"]);
      await page.goto(`${server.url}#role=live`);
      await page.getByText("This server has no simulated meeting").waitFor();
      expect(await page.locator("#role-list").textContent()).not.toContain("Live meeting");
    });
  });
});
