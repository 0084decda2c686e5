// Covers: clients/playground/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Browser, Page } from "playwright-core";
import { useServer } from "../support/server.js";
import { contractOperation } from "../support/contract.js";
import { describeInBrowser, launchBrowser } from "./environment.js";
import { PlaygroundPage } from "./playground-page.js";

describeInBrowser("the built playground with the real server", () => {
  const server = useServer({ DEMO: "on" });
  let browser: Browser;
  let page: Page;
  const errors: string[] = [];
  beforeAll(async () => {
    browser = await launchBrowser();
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("console", (line) => line.type() === "error" && errors.push(line.text()));
    page.on("request", (request) => {
      const { protocol, origin } = new URL(request.url());
      if (protocol !== "data:" && origin !== new URL(server.url).origin) errors.push(`asked for ${request.url()}`);
    });
  });
  afterAll(() => browser?.close());

  it("runs a query and a live subscription for a new user who opened the link", async () => {
    const facilitator = await server.signIn("demo-facilitator-africa");
    const roundTableId = (await facilitator.run("Me")).data.viewer.facilitatedRoundTables[0].id as string;
    await page.goto(`${server.url}#token=${facilitator.token}`);
    await page.locator(".graphiql-query-editor .view-line").first().waitFor();
    const ide = new PlaygroundPage(page, new URL(server.url).origin);
    for (const [tab, part] of Object.entries({ Regions: '"Africa"', LiveRoundTable: '"presentCount": 0' })) {
      await page.getByRole("tab", { name: new RegExp(`^${tab}\\b`) }).click();
      await page.waitForTimeout(400); // GraphiQL reads the operation of a tab a moment after it is shown
      await ide.run();
      await ide.answered(part);
    }
    await ide.write(contractOperation("Conferences"), '{ "first": 2 }');
    await ide.run();
    await ide.answered('"number": 15');
    await ide.answered('"code": "AFRICA"');

    const { data } = await facilitator.send("query($id: ID!) { roundTable(id: $id) { liveCursor } }", {
      id: roundTableId,
    });
    await ide.write(
      contractOperation("RoomEvents"),
      JSON.stringify({ roundTableId, after: data.roundTable.liveCursor }),
    );
    await ide.run();
    await facilitator.execute("OpenRoundTable", { roundTableId });
    await ide.answered('"__typename": "RoundTableOpenedEvent"');
    const zambia = await server.signIn("demo-delegate-zm");
    await zambia.execute("CheckIn", { roundTableId });
    await ide.answered('"__typename": "DelegateCheckedInEvent"');
    expect(await ide.answer()).toContain('"cursor"');
    expect(errors).toEqual([]);
  });

  it("explains an empty event tab and a missing ballot, and shows the words of a comment as text", async () => {
    const ide = new PlaygroundPage(page, new URL(server.url).origin);
    await page.goto(new URL("/reference/", server.url).href); // another page, so that GraphiQL stores nothing again
    await page.evaluate("localStorage.clear()");
    await page.goto(`${server.url}#role=delegate`);
    await page.getByText(/^You are Head of delegation, Canada \(rehearsal\)\. 7 tabs are ready/).waitFor();
    await ide.show("CastVote");
    await ide.run();
    await ide.answered("No ballot is open");
    await ide.succeed("RoundTables");
    const { recommendation } = JSON.parse(await ide.succeed("ProposeRecommendation")).data.proposeRecommendation;
    await page.evaluate("location.hash = 'example=LiveComments'");
    await ide.show("LiveComments");
    await ide.run();
    await ide.answered('"waiting": "Nothing has arrived yet.');
    const body = '<img src="x" alt="picture"> <b>مرحبا</b> &amp;';
    const mexico = await server.signIn("demo-rehearsal-mx");
    await mexico.execute("PostComment", { recommendationId: recommendation.id, body });
    await ide.change(body).waitFor();
    expect(await page.locator("#changes p *").count()).toBe(0);
    expect(await ide.answer()).not.toContain("waiting");
    expect(errors).toEqual([]);
  });
});
