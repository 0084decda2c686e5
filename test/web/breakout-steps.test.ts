// Covers: domain/breakout/ features/breakout/ features/chair/ pages/facilitator/use-following.ts
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import { openRanking } from "../support/breakout.js";
import { BreakoutRoundTable } from "./breakout-round-table.js";
import { filledButton, openSettings, showStep, takeStep, undo } from "./chair-page.js";
import { AFRICAN_COUNTRIES } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectCount,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the steps of the chair during a breakout", () => {
  let environment: TestEnvironment;
  let table: BreakoutRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    table = await BreakoutRoundTable.open(environment, AFRICAN_COUNTRIES.slice(0, 30));
  });
  afterEach(() => expect(environment.errors).toEqual([]));
  afterAll(() => environment?.close());

  it("lead from a text back to the priorities, and from the report to the text, which ends the ideas", async () => {
    await table.nextItem();
    await table.demo.propose(table.itemId, "ke", "Connect the posts");
    await table.openBreakout();
    const topicIds = [await table.createTopic("Borders"), await table.createTopic("Training")].slice(0, 1);
    const rankingId = await openRanking(table.demo.chair, table.breakoutId);
    await table.asDelegate("ke", "namePriorities", { rankingId, topicIds });
    await table.asChair("closeRanking", { rankingId });
    const { page } = await table.visit("demo-facilitator-africa", { width: 1440, height: 900 });
    await showStep(page, "Text");
    await page.getByRole("heading", { name: "Connect the posts" }).waitFor();
    await showStep(page, "Vote");
    await filledButton(page, "Vote on the text").waitFor();
    await showStep(page, "Ideas");
    await takeStep(page, "Back to “Priorities”");
    await takeStep(page, "Send to the plenary …");
    await page.getByRole("button", { name: "Send the report" }).click();
    await takeStep(page, "Discuss “Connect the posts”");
    await filledButton(page, "Agree on paragraph 1").waitFor();
    await expectValue(() => table.read("isOpen"), { isOpen: false });
  });

  it("keep the minutes over Undo", async () => {
    await table.nextItem();
    const { page } = await table.visit("demo-facilitator-africa", { width: 1440, height: 900 });
    await (await openSettings(page)).getByRole("combobox").selectOption("15");
    await takeStep(page, "Ask for ideas");
    await page.locator(".board-timer").waitFor();
    await undo(page);
    await filledButton(page, "Ask for ideas").waitFor();
    await expectText(page.locator(".step-settings > summary"), "15");
  });

  it("follow a colleague who leads the room on", async () => {
    await table.nextItem();
    await table.openBreakout();
    for (const title of ["Borders", "Training"]) await table.createTopic(title);
    const { page } = await table.visit("demo-facilitator-africa", { width: 1440, height: 900 });
    const shown = page.locator(".stages [aria-current=step]");
    await page.getByRole("heading", { name: "Borders" }).waitFor();
    await showStep(page, "Vote");
    await expectText(shown, "Vote");
    const rankingId = await openRanking(table.demo.chair, table.breakoutId);
    await expectText(shown, "Priorities");
    await table.asChair("closeRanking", { rankingId });
  });

  it("lead from a plain debate to the next item, and name who still waits to speak", async () => {
    await table.nextItem();
    const item = { agendaItemId: table.itemId };
    const { page } = await table.visit("demo-facilitator-africa", { width: 1440, height: 900 });
    await page.getByRole("button", { name: "Just discuss" }).dblclick({ delay: 200 });
    await filledButton(page, /^Next: item/).waitFor();
    await table.asDelegate("ke", "requestFloor", { ...item, kind: "STATEMENT" });
    const warning = page.locator(".step-note .is-warning");
    await expectText(warning, /waiting to speak.*Kenya/);
    for (const name of ["Close the list", "Give the floor to Kenya", "Start the clock", "End the speech"])
      await page.getByRole("button", { name }).click();
    await expectCount(warning, 0);
    await expectText(filledButton(page), "Next: item");
    await page.reload();
    await expectText(filledButton(page), "Next: item");
  });
});
