// Covers: package scripts/prepare scripts/postgresql/ scripts/rotunda.mjs features/delegation/ pages/delegate/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { Client } from "../support/client.js";
import { FreshClone } from "../support/fresh-clone.js";
import { step } from "../support/step.js";
import { openDelegateRoundTable, waitForRecordedVote } from "./delegate-round-table.js";
import {
  type Browsers,
  demoRoundTableId,
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  openBrowsers,
} from "./environment.js";

const DELEGATES = [
  { width: 390, height: 844, country: "CA", table: "AME", region: "Americas" },
  { width: 1366, height: 768, country: "FR", table: "EUR", region: "Europe" },
];
const COMMENTS = "query($id: ID!) { recommendation(id: $id) { comments(last: 1) { nodes { body } } } }";

describeInBrowser("npm start in a fresh clone", () => {
  let clone: FreshClone;
  let url: string;
  let browsers: Browsers;
  beforeAll(async () => {
    clone = new FreshClone();
    url = await clone.start();
    browsers = await openBrowsers(new URL(url).origin);
  }, 900_000);
  afterAll(() => browsers?.close());
  afterAll(() => clone?.remove());

  const client = async (code: string) => new Client(url, await new Client(url).accessToken(code));
  const roundTableId = async (code: string) => demoRoundTableId(await client("demo-secretariat"), code);

  it("plays the walkthrough", async () => {
    expect(await clone.run("walkthrough", "--url", url, "--pace", "0")).toContain("ballot closed: ADOPTED");
  });

  it.each(DELEGATES)("leads a delegate to a counted vote at $width pixels", async (delegate) => {
    const { width, height, country, table, region } = delegate;
    const chairCode = `demo-facilitator-${region.toLowerCase()}`;
    const roundTable = await openDelegateRoundTable({ client, roundTableId }, table, chairCode);
    await roundTable.recordPresence(country, false);
    const { page, context } = await browsers.visit("", "", { width, height });
    const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
    const isPhone = width < 1024;

    await step("sign in", async () => {
      await page.getByLabel("Access code").fill(`demo-delegate-${country.toLowerCase()}`);
      await page.keyboard.press("Enter");
      await page.locator(`a[href$="${roundTable.path}"]`).first().click();
    });
    await step("check in", async () => {
      await page.getByRole("heading", { name: "Check in to vote and speak" }).waitFor();
      await expectAccessible(page, "check-in");
      await press("Check in");
      await page.getByText("As soon as a vote opens, it appears here.").waitFor();
    });
    await step("comment", async () => {
      const body = "We can support this text.";
      if (isPhone) await press("Read the text");
      await page.locator("textarea").fill(body);
      await press("Post the comment");
      await page.locator(".thread").getByText(body).waitFor();
      const { data } = await roundTable.chair.send(COMMENTS, { id: roundTable.textId });
      expect(data.recommendation.comments.nodes).toEqual([{ body }]);
      await expectValue(() => page.locator("textarea").inputValue(), "");
    });
    const ballotId = await roundTable.openBallot();
    await step("vote", async () => {
      if (isPhone) await page.locator(".open-bar").click();
      await page.locator(".choice[data-mark=FOR]").click();
      await expectAccessible(page, "vote");
      await expectNoSidewaysScroll(page, "vote");
      await press("Send vote: YES");
      await waitForRecordedVote(page, "FOR");
    });
    await step("see the vote counted", async () => {
      await roundTable.closeBallot(ballotId);
      await roundTable.chair.mutate("declareDecision", { ballotId });
      expect((await roundTable.ballot(ballotId)).tally).toEqual({ for: 1, against: 0, abstain: 0 });
      await expectText(page.locator(".result-sentence"), "Adopted: 1 for, 0 against");
    });
    await context.close();
  });
});
