// Covers: domain/breakout/ features/breakout/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { openRanking } from "../support/breakout.js";
import { BreakoutRoundTable } from "./breakout-round-table.js";
import { filledButton, showStep, takeStep } from "./chair-page.js";
import { AFRICAN_COUNTRIES } from "./demo-round-table.js";
import { describeInBrowser, expectValue, openEnvironment, type TestEnvironment } from "./environment.js";

describeInBrowser("the steps of the chair during a breakout", () => {
  let environment: TestEnvironment;
  let table: BreakoutRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    table = await BreakoutRoundTable.open(environment, AFRICAN_COUNTRIES.slice(0, 30));
  });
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
    expect(environment.errors).toEqual([]);
  });
});
