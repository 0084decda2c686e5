// Covers: live/ parts/ style/ features/frame/ pages/result-sheet/
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { Client } from "../support/client.js";
import { createTestDatabase, type TestDatabase } from "../support/database.mjs";
import { freePort, type ServerProcess, startServer } from "../support/server-process.js";
import { step } from "../support/step.js";
import { chooseAction, takeStep } from "./chair-page.js";
import { AFRICAN_COUNTRIES } from "./demo-round-table.js";
import {
  type Browsers,
  describeInBrowser,
  eventually,
  expectValue,
  openBrowsers,
  type BrowserSession,
} from "./environment.js";
import { openNetwork, type Network } from "./network.js";

const PRESENT = AFRICAN_COUNTRIES.slice(0, 34);

/** A server in a separate process, which can be restarted on another port with the same database. */
class TestSetup {
  server!: ServerProcess;
  network!: Network;
  private readonly dataDir = mkdtempSync(join(tmpdir(), "rotunda-together-"));
  private readonly clients = new Map<string, Promise<Client>>();
  private constructor(private readonly database: TestDatabase) {}

  static async open(): Promise<TestSetup> {
    const setup = new TestSetup(await createTestDatabase());
    await setup.start();
    setup.network = await openNetwork(Number(new URL(setup.server.url).port));
    return setup;
  }

  private async start(): Promise<void> {
    this.server = await startServer({
      DATABASE_URL: this.database.url,
      DATA_DIR: this.dataDir,
      PORT: String(await freePort()),
      DEMO: "on",
      NODE_ENV: "development",
      LOG_LEVEL: "error",
    });
    this.clients.clear();
  }

  /** Stops the server gracefully and starts it again on another port. */
  async restart(): Promise<void> {
    this.server.signal("SIGTERM");
    await this.server.exited;
    await this.start();
    this.network.setTarget(Number(new URL(this.server.url).port));
  }

  /** Returns an API client that is signed in with an access code and does not use `network`. */
  client(code: string): Promise<Client> {
    const known =
      this.clients.get(code) ??
      new Client(this.server.url).accessToken(code).then((token) => new Client(this.server.url, token));
    this.clients.set(code, known);
    return known;
  }

  async castVotes(ballotId: string, countries: readonly string[], choice: string): Promise<number> {
    const answers = await Promise.all(
      countries.map(async (country) =>
        (await this.client(`demo-delegate-${country}`)).mutate("castVote", { ballotId, choice }),
      ),
    );
    return answers.filter(({ __typename }) => __typename === "CastVoteSuccess").length;
  }

  async close(): Promise<void> {
    await this.network.close();
    this.server.signal("SIGTERM");
    await this.server.exited;
    await this.database.drop();
    rmSync(this.dataDir, { recursive: true, force: true });
  }
}

async function tallyOf(page: Page): Promise<Record<string, number>> {
  const rows = await page.locator(".facilitator-main > .ballot-panel .tally tr").all();
  const read = rows.map(async (row) => [
    await row.getAttribute("data-mark"),
    Number(await row.locator("td.number").innerText()),
  ]);
  return Object.fromEntries(await Promise.all(read)) as Record<string, number>;
}

describeInBrowser("the facilitator page, the delegate page and the hall screen together", () => {
  let setup: TestSetup;
  let browsers: Browsers;
  let chair: BrowserSession;
  let delegate: BrowserSession;
  let hallScreen: BrowserSession;
  let roundTableId: string;
  let itemId: string;
  let ballotId: string;

  const chairClient = (): Promise<Client> => setup.client("demo-facilitator-africa");
  const getBallot = async (): Promise<any> => {
    const query = `query($id: ID!) { ballot(id: $id) { state turnout { voted } tally { for against abstain } decision { outcome recount { isConsistent } } } }`;
    return (await (await chairClient()).send(query, { id: ballotId })).data.ballot;
  };
  const open = async (title: string, tallyVisibility: string): Promise<void> => {
    const proposer = await setup.client("demo-delegate-ke");
    const input = { agendaItemId: itemId, title, text: `Recommends what “${title}” says.` };
    const { recommendation } = await proposer.mutate("proposeRecommendation", input, "recommendation { id }");
    const answer = await (
      await chairClient()
    ).mutateAsRead("openBallot", { recommendationId: recommendation.id, tallyVisibility }, "ballot { id }");
    ballotId = answer.ballot.id as string;
  };

  beforeAll(async () => {
    setup = await TestSetup.open();
    browsers = await openBrowsers(setup.network.origin);
    const client = await chairClient();
    const { data } = await client.send(
      "{ viewer { facilitatedRoundTables { id agendaItems { id recommendations { id } } } } }",
    );
    const [table] = data.viewer.facilitatedRoundTables;
    roundTableId = table.id as string;
    itemId = table.agendaItems.find((one: any) => one.recommendations.length > 0).id as string;
    for (const country of PRESENT)
      await (await setup.client(`demo-delegate-${country}`)).mutate("checkIn", { roundTableId });
    await (await setup.client("demo-delegate-zm")).mutate("checkIn", { roundTableId });
    await client.mutate("openRoundTable", { roundTableId });
    await client.mutate("takeUpAgendaItem", { agendaItemId: itemId });
    chair = await browsers.visit("demo-facilitator-africa", `/table/${roundTableId}`);
    await chair.page.locator(".facilitator-main").waitFor();
    // The hall screen signs in with a link that the chair creates.
    await chooseAction(chair.page, "Meeting", "Hall screen …");
    await chair.page.getByRole("dialog").getByRole("button", { name: "Make a link" }).click();
    const link = new URL(await chair.page.locator(".link-row code").innerText());
    const code = new URLSearchParams(link.hash.slice(1)).get("code")!;
    await chair.page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    hallScreen = await browsers.visit(code, `/hall/${roundTableId}`, { width: 1920, height: 1080 });
    delegate = await browsers.visit("demo-delegate-zm", `/table/${roundTableId}`, { width: 360, height: 640 });
  });
  afterAll(() => browsers?.close());
  afterAll(() => setup?.close());

  it("show the same figures after interruptions and a restart of the server, and do not reveal a hidden tally", async () => {
    await step("a vote on the phone appears on the facilitator page and on the hall screen", async () => {
      await open("Together", "LIVE");
      await delegate.page.getByRole("radio", { name: "Yes" }).check();
      await delegate.page.getByRole("button", { name: /Send vote/ }).click();
      await delegate.page
        .getByText(/Recorded/)
        .first()
        .waitFor();
      await eventually("the chair sees it", async () => (await tallyOf(chair.page))["FOR"] === 1);
      await eventually("the hall screen counts it", async () =>
        /\b1 of 35 have voted/.test(await hallScreen.page.locator("main").innerText()),
      );
    });

    await step("all figures are correct after interrupted connections and a stall of 20 seconds", async () => {
      let counted = 1;
      for (let round = 0; round < 4; round += 1) {
        counted += await setup.castVotes(ballotId, PRESENT.slice(round * 3, round * 3 + 3), "FOR");
        setup.network.cut();
        await sleep(700);
      }
      setup.network.stall();
      counted += await setup.castVotes(ballotId, PRESENT.slice(12, 20), "AGAINST");
      await sleep(20_000);
      setup.network.restore();
      counted += await setup.castVotes(ballotId, PRESENT.slice(20, 24), "ABSTAIN");
      expect(counted).toBe(25);
      await eventually(
        "the facilitator page shows the correct tally",
        async () => (await tallyOf(chair.page))["none"] === 10,
        30_000,
      );
      await expectValue(() => tallyOf(chair.page), { FOR: 13, AGAINST: 8, ABSTAIN: 4, none: 10 });
      expect(await getBallot()).toMatchObject({ turnout: { voted: 25 }, tally: { for: 13, against: 8, abstain: 4 } });
      await eventually(
        "the hall screen counts them",
        async () => /\b25 of 35 have voted/.test(await hallScreen.page.locator("main").innerText()),
        30_000,
      );
      await delegate.page
        .getByText(/Recorded/)
        .first()
        .waitFor();
    });

    await step(
      "all figures are correct after the server restarted during the ballot, and all pages show the same result",
      async () => {
        const restarted = setup.restart();
        await restarted;
        const counted = await setup.castVotes(ballotId, PRESENT.slice(24, 30), "FOR");
        expect(counted).toBe(6);
        await eventually(
          "the facilitator page shows the correct tally",
          async () => (await tallyOf(chair.page))["none"] === 4,
          40_000,
        );
        await expectValue(() => tallyOf(chair.page), { FOR: 19, AGAINST: 8, ABSTAIN: 4, none: 4 });
        await takeStep(chair.page, "Close the vote");
        await chair.page.getByRole("dialog").getByRole("button", { name: "Close the vote" }).click();
        await chair.page.locator(".verdict").waitFor();
        await chair.page.getByRole("button", { name: "Announce the result" }).click();
        for (const { page } of [chair, delegate, hallScreen])
          await eventually(
            "the same figures everywhere",
            async () => {
              const text = await page.locator("main").innerText();
              return /Adopted/i.test(text) && ["19", "8", "4"].every((one) => new RegExp(`\\b${one}\\b`).test(text));
            },
            40_000,
          );
        expect((await getBallot()).decision).toMatchObject({ outcome: "ADOPTED", recount: { isConsistent: true } });
        // The next step looks for leaks in all frames that follow, so the last event of this ballot must have arrived.
        for (const { frames } of [delegate, hallScreen])
          await eventually("the decision is declared", async () => frames.join().includes("DecisionDeclaredEvent"));
      },
    );

    await step(
      "no message reveals a hidden tally to the phone or the hall screen before the announcement",
      async () => {
        for (const screen of [delegate, hallScreen]) screen.frames.length = 0;
        await open("Not before it is announced", "TURNOUT");
        await setup.castVotes(ballotId, PRESENT.slice(0, 9), "FOR");
        await setup.castVotes(ballotId, PRESENT.slice(9, 14), "AGAINST");
        await eventually("the chair counts them", async () =>
          (await chair.page.locator("#delegations-title").innerText()).includes("14 of 35"),
        );
        await takeStep(chair.page, "Close the vote");
        await chair.page.getByRole("dialog").getByRole("button", { name: "Close the vote" }).click();
        await chair.page.locator(".verdict").waitFor();
        for (const { frames } of [delegate, hallScreen])
          await eventually("the ballot is closed", async () => frames.join().includes("BallotClosedEvent"));
        await sleep(1_000); // for whatever follows that event
        for (const { frames, page } of [delegate, hallScreen]) {
          const received = frames.join("\n");
          expect(received).toContain("BallotOpenedEvent");
          expect(received.match(/"tally":\{|"outcome":"|"choice":"/g)).toBeNull();
          expect(await page.locator("main").innerText()).not.toMatch(/Adopted|9 for/);
        }
        await chair.page.getByRole("button", { name: "Announce the result" }).click();
        for (const { page } of [delegate, hallScreen])
          await eventually("the result is there", async () => /Adopted/i.test(await page.locator("main").innerText()));
      },
    );
  }, 240_000);
});
