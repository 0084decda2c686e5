// Covers: domain/breakout/ features/breakout/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { openRanking } from "../support/breakout.js";
import { BreakoutRoundTable } from "./breakout-round-table.js";
import { AFRICAN_COUNTRIES } from "./demo-round-table.js";
import { describeInBrowser, expectText, openEnvironment, type TestEnvironment } from "./environment.js";

describeInBrowser("the steps of the chair during a breakout", () => {
  let environment: TestEnvironment;
  let table: BreakoutRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    table = await BreakoutRoundTable.open(environment, AFRICAN_COUNTRIES.slice(0, 30));
  });
  afterAll(() => environment?.close());

  it("lead from a text back to the board, and from the report over the end to the vote", async () => {
    await table.nextItem();
    await table.demo.propose(table.itemId, "ke", "Connect the posts");
    await table.openBreakout();
    const topicIds = [await table.createTopic("Borders"), await table.createTopic("Training")].slice(0, 1);
    const rankingId = await openRanking(table.demo.chair, table.breakoutId);
    await table.asDelegate("ke", "namePriorities", { rankingId, topicIds });
    await table.asChair("closeRanking", { rankingId });
    const { page } = await table.visit("demo-facilitator-africa", { width: 1440, height: 900 });
    const step = page.locator(".track [data-now]");
    await step.getByRole("button", { name: "Send to the plenary" }).click();
    await page.getByRole("button", { name: "Send the report" }).click();
    await expectText(step, "Stop taking ideas");
    await page.getByRole("main").getByRole("button", { name: "Connect the posts" }).click();
    await expectText(step, "Back to the board");
    await page.getByText("Other steps").click();
    await page.getByRole("button", { name: "Vote on the text" }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Cancel" }).click();
    await step.getByRole("button", { name: "Back to the board" }).click();
    await step.getByRole("button", { name: "Stop taking ideas" }).click();
    await expectText(step, "Vote on the text");
    expect(await table.read("isOpen")).toEqual({ isOpen: false });
    expect(environment.errors).toEqual([]);
  });
});
