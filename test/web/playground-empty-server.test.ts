// Covers: clients/playground/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Browser, Page } from "playwright-core";
import { runCommand } from "../support/command.js";
import { useServer } from "../support/server.js";
import { step } from "../support/step.js";
import { describeInBrowser, launchBrowser } from "./environment.js";
import { eventually, PlaygroundPage } from "./playground-page.js";

describeInBrowser("the playground of an empty server", () => {
  const server = useServer({ DEMO: "off" });
  let browser: Browser;
  let page: Page;
  let ide: PlaygroundPage;
  const errors: string[] = [];
  beforeAll(async () => {
    browser = await launchBrowser();
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("console", (line) => line.type() === "error" && errors.push(line.text()));
    ide = new PlaygroundPage(page, new URL(server.url).origin);
    await page.clock.install();
  });
  afterAll(() => browser?.close());

  /** Runs a tab as it is, and returns its response. */
  async function run(tab: string): Promise<string> {
    const answer = await ide.succeed(tab);
    const shown = (await ide.textOf("operation.graphql")) + (await ide.textOf("variables.json"));
    expect(shown).not.toMatch(/demo/i);
    return answer;
  }

  it("leads from the code of `admin create-admin` to a live comment and a live vote", async () => {
    let adminCode = "";
    const responses = new Map<string, string>();
    const runUpTo = async (last: string): Promise<void> => {
      const tabs = await ide.tabs();
      for (const tab of tabs.slice(responses.size, tabs.indexOf(last) + 1)) responses.set(tab, await run(tab));
    };

    await step("the first visit asks for the code, and mentions nothing of the demo", async () => {
      await page.goto(server.url);
      await page.getByText(/^Enter the access code of an administrator.*create-admin.*from left to right/).waitFor();
      await page.locator(".graphiql-query-editor .view-line").first().waitFor();
      expect(await page.locator("#bar .row > :not(#examples)").allTextContents()).not.toContainEqual(
        expect.stringMatching(/demo|Zambia|Africa/),
      );
      expect(await page.getByLabel("Access code").getAttribute("placeholder")).toBeNull();
      const { out } = await runCommand(server, "admin", ["create-admin", "--name", "Ada"]);
      adminCode = out.trim();
      await page.getByLabel("Access code").fill(adminCode);
      await page.getByRole("button", { name: "Sign in" }).click();
      await page.getByText("You are Ada").waitFor();
    });

    await step("the secretariat stays signed in while the person reads, also if the first renewal fails", async () => {
      await runUpTo("CreateConference");
      const first = await ide.token().inputValue();
      await page.route("**/graphql", (route) => route.fulfill({ json: { errors: [{ message: "Busy" }] } }), {
        times: 1,
      });
      await Promise.all([page.waitForResponse("**/graphql"), page.clock.fastForward("09:00")]);
      await eventually(async () => {
        await page.clock.fastForward("00:10");
        return (await ide.token().inputValue()) !== first;
      });
      await page.getByText("You are the secretariat").waitFor();
    });

    await step("the delegate sees the own comment, and another one as it is posted", async () => {
      await runUpTo("LiveComments");
      await page.getByText("You are Amina Otieno").waitFor();
      expect(responses.get("LiveComments")).toContain("who keeps the data");
      const chair = await server.signIn(
        JSON.parse(responses.get("CreateConference")!).data.createConference.accessCode,
      );
      const { id } = JSON.parse(responses.get("ProposeChairsText")!).data.proposeRecommendation.recommendation;
      await chair.execute("PostComment", { recommendationId: id, body: "The secretariat does." });
      await ide.answered("The secretariat does.");
    });

    await step("the vote arrives, and the last tab adopts the text", async () => {
      await runUpTo("DeclareDecision");
      expect([...responses.keys()]).toEqual(await ide.tabs());
      expect(responses.get("LiveVotes")).toMatch(/"Kenya".*"FOR".*"for": 1/s);
      expect(responses.get("CloseBallot")).toContain('"ADOPTED"');
      expect(responses.get("DeclareDecision")).toContain("DeclareDecisionSuccess");
    });

    await step("the region's live round table shows the beginning, and later the result", async () => {
      expect(responses.get("Regions")).toContain("Upper river");
      expect(responses.get("LiveRoundTable")).toMatch(/"SCHEDULED".*Flood warnings/s);
      await run("LiveRoundTable");
      await ide.answered('"ADOPTED"');
      expect(await ide.answer()).toContain("The secretariat does.");
    });

    await step("the tabs of “Split by region” lead into a region and back", async () => {
      await page.locator("#roles summary").click();
      await page.getByRole("button", { name: /^Split by region/ }).click();
      await page.getByText(/^Enter the access code of an administrator/).waitFor();
      await page.getByLabel("Access code").fill(adminCode);
      await page.getByRole("button", { name: "Sign in" }).click();
      await page.getByText("You are Ada").waitFor();
      for (const tab of ["StartRoundTable", "AskToJoin", "JoinRequests", "AdmitJoinRequests", "OpenRoundTable"])
        await run(tab);
      expect(await run("SplitByRegion")).toMatch(/"Africa".*"OPEN".*"presentCount": 1/s);
      expect(await run("LiveRoundTable")).toContain('"Africa"');
      expect(await run("ReturnToPlenary")).toMatch(/ReturnToPlenarySuccess.*"OPEN"/s);
    });

    await step("the editor underlines a missing field, but none that has a default value", async () => {
      const query = "mutation ($input: StartRoundTableInput!) { startRoundTable(input: $input) { __typename } }";
      await ide.write(query, '{ "input": {} }');
      await eventually(async () => (await ide.underlined()).includes('Missing property "title".'));
      expect(await ide.underlined()).toEqual(['Missing property "title".']);
    });
    expect(errors).toEqual([]);
  }, 180_000);
});
