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
    const roundTableId = (await facilitator.run("Me")).data.viewer.facilitates[0].id as string;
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

  it("signs in to a role from a link with a demo code, and fills in the ids of its tabs, and shows live comments and votes", async () => {
    await page.goto(new URL("/reference/", server.url).href); // another page, so that GraphiQL stores nothing again
    await page.evaluate("localStorage.clear()");
    await page.goto(`${server.url}#role=facilitator`);
    await page.getByText(/^You are Facilitator, Africa\. 9 tabs are ready/).waitFor();
    const ide = new PlaygroundPage(page, new URL(server.url).origin);
    const run = async (tab: string, part: string): Promise<void> => {
      await page
        .getByRole("tab", { name: new RegExp(`^${tab}\\b`) })
        .last()
        .click();
      // GraphiQL reads the operation of a tab a moment after it is shown
      await page.waitForTimeout(400);
      await ide.run();
      await ide.answered(part);
    };
    await run("Me", '"facilitatedRoundTables"');
    await run("Room", '"liveCursor"');
    expect(await ide.textOf("variables.json")).toMatch(/"roundTableId": "[0-9a-f-]{36}"/);
    const { id: roundTableId } = JSON.parse(await ide.answer()).data.roundTable;
    const countries = "zm ke ng gh tz ug rw sn ci ml ne tg bj bf cm ga cg cd ao na bw zw mz mg mu".split(" ");
    const heads = await Promise.all(countries.map((code) => server.signIn(`demo-delegate-${code}`)));
    for (const head of heads) await head.execute("CheckIn", { roundTableId });
    await run("TakeUpAgendaItem", '"TakeUpAgendaItemSuccess"');
    await run("OpenBallot", '"OpenBallotSuccess"');
    const ballotId = JSON.parse(await ide.answer()).data.openBallot.ballot.id;
    const { recommendationId } = JSON.parse(await ide.textOf("variables.json")).input;

    // The tab also shows what happened before it was run.
    await heads[0]!.execute("PostComment", { recommendationId, body: "Who keeps the data?" });
    await run("LiveComments", "Who keeps the data?");
    await heads[0]!.execute("CastVote", { ballotId, choice: "FOR" });
    await run("LiveVotes", '"voted": 1');
    await heads[1]!.execute("CastVote", { ballotId, choice: "AGAINST" });
    await ide.answered('"voted": 2');
    expect(await ide.answer()).toMatch(/"voted": 2.*"voted": 1/s);
    expect(errors).toEqual([]);
  });
});
