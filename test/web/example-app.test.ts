// Covers: clients/examples/ clients/sdk/
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Browser, Locator, Page } from "playwright-core";
import { packageRoot } from "../../src/platform/package-root.js";
import { Client } from "../support/client.js";
import { createTestDatabase, type TestDatabase } from "../support/database.mjs";
import { freePort, type ServerProcess, startServer } from "../support/server-process.js";
import { openServer } from "../support/server.js";
import { type DelegateRoundTable, openDelegateRoundTable, voteOf } from "./delegate-round-table.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectNoSidewaysScroll,
  expectText,
  expectTexts,
  launchBrowser,
} from "./environment.js";
import { followSplitAndReturn } from "./moving-delegate.js";
import { type Network, openNetwork } from "./network.js";

it("the example app has at most 20 lines for its data, and names no event", () => {
  const folder = join(packageRoot(), "clients/examples/app");
  const read = (file: string): string => readFileSync(join(folder, file), "utf8");
  expect(read("data.js").trimEnd().split("\n").length).toBeLessThanOrEqual(20);
  expect(readdirSync(folder).filter((file) => /\wEvents?\b|liveCursor/.test(read(file)))).toEqual([]);
});

describeInBrowser("the example app, on another origin and with the built package of the SDK", () => {
  const dataDir = mkdtempSync(join(tmpdir(), "rotunda-example-"));
  let database: TestDatabase;
  let port: number;
  let server: ServerProcess;
  let network: Network;
  let vite: ChildProcess;
  let appUrl: string;
  let browser: Browser;
  let page: Page;
  const errors: Error[] = [];
  let roundTable: DelegateRoundTable;

  const start = async (): Promise<void> => {
    const settings = { DATABASE_URL: database.url, DATA_DIR: dataDir, PORT: String(port), LOG_LEVEL: "error" };
    server = await startServer({ ...settings, DEMO: "on", NODE_ENV: "test" });
  };
  const stop = async (): Promise<void> => {
    server.signal("SIGTERM");
    await server.exited;
  };
  const client = async (code: string) => new Client(server.url, await new Client(server.url).accessToken(code));
  const roundTableId = async (): Promise<string> => {
    const { data } = await (
      await client("demo-facilitator-africa")
    ).send("{ viewer { facilitatedRoundTables { id } } }");
    return data.viewer.facilitatedRoundTables[0].id as string;
  };

  beforeAll(async () => {
    [database, port] = [await createTestDatabase(), await freePort()];
    await start();
    network = await openNetwork(port);
    const appPort = String(await freePort());
    appUrl = `http://127.0.0.1:${appPort}/`;
    // The steps of `npm run example`.
    const options = { cwd: packageRoot(), env: { ...process.env, VITE_ROTUNDA_URL: `${network.origin}/graphql` } };
    execFileSync(process.execPath, ["clients/sdk/build.mjs"], options);
    const command = [
      "node_modules/vite/bin/vite.js",
      "--config",
      "clients/examples/vite.config.mjs",
      "--port",
      appPort,
    ];
    vite = spawn(process.execPath, command, { ...options, stdio: "ignore" });
    roundTable = await openDelegateRoundTable({ client, roundTableId });
    await (await client("demo-delegate-zm")).mutate("checkIn", { roundTableId: roundTable.id });
    browser = await launchBrowser();
    await eventually("the app is served", async () => (await fetch(appUrl)).ok, 60_000);
  });
  afterAll(async () => {
    vite?.kill();
    await browser?.close();
    await network?.close();
    await stop();
    await database.drop();
    rmSync(dataDir, { recursive: true, force: true });
  });

  afterEach(async () => {
    await page.close();
    network.restore();
    const { data } = await roundTable.chair.send(`{ roundTable(id: "${roundTable.id}") { openBallots { id } } }`);
    for (const { id } of data.roundTable.openBallots) await roundTable.cancelBallot(id);
    expect(errors.splice(0)).toEqual([]);
  });

  async function enter(width: number, code = "demo-delegate-zm"): Promise<void> {
    page = await browser.newPage({ viewport: { width, height: 900 } });
    page.on("pageerror", (error) => errors.push(error));
    await page.goto(appUrl);
    await page.getByLabel("Access code").fill(code);
    await page.getByRole("button", { name: "Enter" }).click();
  }
  const button = (within: Locator, name: string): Locator => within.getByRole("button", { name, exact: true });
  async function vote(ballot: Locator, choice: string): Promise<void> {
    await button(ballot, choice).click();
    await button(ballot, "Send").click();
  }
  /** Finds the form of a ballot by its question. */
  async function formOf(id: string): Promise<Locator> {
    const { data } = await roundTable.chair.send(`{ ballot(id: "${id}") { question } }`);
    return page.getByRole("form", { name: data.ballot.question, exact: true });
  }
  async function propose(title: string): Promise<string> {
    const input = { agendaItemId: roundTable.itemId, isChairsText: true, title, text: "Recommends joint training." };
    return (await roundTable.chair.mutate("proposeRecommendation", input, "recommendation { id }")).recommendation.id;
  }

  it("says why it cannot sign in", async () => {
    await enter(360, "wrong");
    await expectText(page.getByRole("status"), /access code/);
  });

  it.each([
    ["a WebSocket", false, 1280],
    ["WebSockets blocked", true, 360],
  ])(
    "with %s, it keeps typed words and the chosen ballot of two through a cut and a restart",
    async (name, isBlocked, width) => {
      const restoreNetwork = (): void => {
        network.restore();
        if (isBlocked) network.blockWebSockets("refuse");
      };
      restoreNetwork();
      await roundTable.recordPresence("ZM", false);
      await enter(width);
      await expectText(page.locator("h1"), "Plenary");
      await page.getByRole("combobox").selectOption(roundTable.id);
      await button(page.locator("header"), "Check in").click();
      await expectText(page.locator("header"), /Africa.*You are .+ \(Zambia\).*is checked in/s);
      expect(await button(page.locator("header"), "Check in").count()).toBe(0);
      await button(page.locator("header"), "Check out").click();
      await expectText(page.locator("h1"), "Plenary");
      await page.getByRole("combobox").selectOption(roundTable.id);
      await button(page.locator("header"), "Check in").click();
      await expectText(page.locator("h1"), "Africa");
      const recommendationId = await propose(name);
      const comment = (body: string) => roundTable.chair.mutate("postComment", { recommendationId, body });
      const text = page.locator("article", { hasText: name });
      await expectText(text, "Recommends joint training.");
      await text.getByRole("textbox").fill("Zambia ");
      await comment("<b>before</b>");
      await expectText(text, "<b>before</b>");
      await page.keyboard.type("agrees.");

      const olderId = await roundTable.openBallot({ tallyVisibility: "LIVE" });
      const newerId = await roundTable.openBallot({ tallyVisibility: "LIVE", recommendationId });
      const [older, newer] = [await formOf(olderId), await formOf(newerId)];
      await button(newer, "Yes").click();
      network.disconnect();
      await expectText(page.locator("#connection"), "Connecting");
      expect(await button(newer, "Send").isDisabled()).toBe(true);
      await stop();
      await start();
      await comment("meanwhile");
      await roundTable.castVote("ke", olderId, "AGAINST");
      restoreNetwork();
      await page.locator("#connection.live").waitFor();
      await expectText(older, "0 for, 1 against");

      await button(newer, "Send").click();
      await expectText(newer, /has voted \(Yes\).*1 for, 0 against/s);
      expect([await voteOf(roundTable, olderId), await voteOf(roundTable, newerId)]).toEqual([null, "FOR"]);
      await button(text, "Post").click();
      await expectTexts(text.locator("li p"), ["<b>before</b>", "meanwhile", "Zambia agrees."]);
      await expectNoSidewaysScroll(page, name);
      await expectAccessible(page, name);
    },
  );

  it("follows a split, an expired token and a return while it is offline", async () => {
    const ownServer = await openServer({ ALLOWED_ORIGINS: new URL(appUrl).origin });
    network.setTarget(Number(new URL(ownServer.url).port));
    try {
      await followSplitAndReturn(ownServer, network, {
        open: (accessCode) => enter(360, accessCode).then(() => page),
        voteYes: () => vote(page.locator("#ballots"), "Yes"),
        recorded: "has voted (Yes)",
      });
    } finally {
      network.setTarget(port);
      await ownServer.close();
    }
  }, 180_000);

  it("offers no Send in a ballot that takes the place of the chosen one", async () => {
    await enter(360);
    const olderId = await roundTable.openBallot();
    const newerId = await roundTable.openBallot({ recommendationId: await propose("Second text") });
    const [older, newer] = [await formOf(olderId), await formOf(newerId)];
    await button(newer, "No").click();
    await button(older, "Yes").click();
    await roundTable.cancelBallot(olderId);
    await older.waitFor({ state: "detached" });
    expect(await button(newer, "Send").isDisabled()).toBe(true);
  });

  it("says that a second or late vote was not counted, and shows the result with the text", async () => {
    await enter(360);
    const ballotId = await roundTable.openBallot({ recommendationId: await propose("Decided text") });
    const ballot = await formOf(ballotId);
    await button(ballot, "No").click();
    await page.route("**/graphql", async (route) => {
      if (route.request().postData()?.includes("castVote")) await roundTable.castVote("zm", ballotId, "FOR");
      await route.continue();
    });
    await button(ballot, "Send").click();
    await expectText(ballot, /This vote was not counted.*has voted \(Yes\)/s);
    await roundTable.closeBallot(ballotId);
    await expectText(page.locator("article", { hasText: "Decided text" }), /Result:\s+adopted\s+1 for, 0 against/);

    const lateId = await roundTable.openBallot({ recommendationId: await propose("Late text") });
    const late = await formOf(lateId);
    const question = await late.getByRole("heading").innerText();
    await page.route("**/graphql", async (route) => {
      if (route.request().postData()?.includes("castVote")) await roundTable.closeBallot(lateId);
      await route.continue();
    });
    await vote(late, "Yes");
    await expectText(page.locator("#ballots"), `“${question}” was not counted`);
  });

  it("shows the paragraph of a separate vote, and a vote from another device without a query", async () => {
    await enter(360);
    const recommendationId = roundTable.textId;
    const { data } = await roundTable.chair.send(
      `{ recommendation(id: "${recommendationId}") { currentVersion { paragraphs { paragraphId text } } } }`,
    );
    const { paragraphId, text } = data.recommendation.currentVersion.paragraphs.at(-1);
    await page.locator("#connection.live").waitFor();
    const requests: unknown[] = [];
    page.on(
      "request",
      (request) => void (request.postData()?.includes("ballot(") && requests.push(request.postData())),
    );
    const input = { recommendationId, kind: "SEPARATE_VOTE", paragraphIds: [paragraphId], mode: "RECORDED" };
    const { motion } = await roundTable.chair.mutate("openMotion", input, "motion { ballot { id } }");
    await expectText(page.locator("#ballots"), text);
    await roundTable.castVote("zm", motion.ballot.id, "ABSTAIN");
    await expectText(page.locator("#ballots"), "has voted (Abstain)");
    expect(requests).toEqual([]);
  });

  it("votes on a motion and in a secret ballot, shows a refusal, and objects to a consensus", async () => {
    await enter(360);
    const input = { recommendationId: roundTable.textId, kind: "NO_ACTION", mode: "RECORDED" };
    const { ballot } = (await roundTable.chair.mutate("openMotion", input, "motion { ballot { id meaningOfYes } }"))
      .motion;
    const secretId = await roundTable.openBallot({ mode: "SECRET", recommendationId: await propose("Secret text") });
    const [motion, secret] = [await formOf(ballot.id), await formOf(secretId)];
    await expectText(motion, ballot.meaningOfYes);
    await vote(motion, "No");
    await expectText(motion, "has voted (No)");
    expect(await voteOf(roundTable, ballot.id)).toBe("AGAINST");

    const { data } = await roundTable.chair.send(
      `{ ballot(id: "${secretId}") { options { id choice } disclosure { notice } } }`,
    );
    const sent = page.waitForRequest((request) => request.postData()?.includes("castSecretVote") ?? false);
    await vote(secret, "Abstain");
    expect(data.ballot.options).toContainEqual({
      id: (await sent).postDataJSON().variables.input.optionId,
      choice: "ABSTAIN",
    });
    await expectText(secret, "has voted (secret)");
    await expectText(secret, "steps of five: at least 0 of");
    expect(await secret.innerText()).not.toContain(data.ballot.disclosure.notice);
    await secret.getByText("What will be published").click();
    expect(await secret.innerText()).toContain(data.ballot.disclosure.notice);
    for (const id of [ballot.id, secretId]) await roundTable.cancelBallot(id);

    const rollCallId = await roundTable.openBallot({ mode: "ROLL_CALL" });
    const rollCall = await formOf(rollCallId);
    await vote(rollCall, "Yes");
    await expectText(rollCall.getByRole("alert"), /not counted.*call/);
    await roundTable.cancelBallot(rollCallId);

    const consensusId = await roundTable.openBallot({ mode: "CONSENSUS" });
    await vote(await formOf(consensusId), "Object");
    await expectText(page.locator("#ballots"), "No ballot is open.");
  });
});
