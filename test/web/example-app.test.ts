// Covers: clients/examples/ clients/sdk/
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Browser } from "playwright-core";
import { packageRoot } from "../../src/platform/package-root.js";
import { Client } from "../support/client.js";
import { createTestDatabase, type TestDatabase } from "../support/database.mjs";
import { freePort, type ServerProcess, startServer } from "../support/server-process.js";
import { type DelegateRoundTable, openDelegateRoundTable } from "./delegate-round-table.js";
import { describeInBrowser, eventually, expectText, expectTexts, launchBrowser } from "./environment.js";
import { type Network, openNetwork } from "./network.js";

it("the example app has at most 60 lines", () => {
  const folder = join(packageRoot(), "clients/examples/app");
  const text = readdirSync(folder).map((file) => readFileSync(join(folder, file), "utf8"));
  expect(text.join("").trimEnd().split("\n").length).toBeLessThanOrEqual(60);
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
  let roundTable: DelegateRoundTable;

  const start = async (): Promise<void> => {
    const settings = { DATABASE_URL: database.url, DATA_DIR: dataDir, PORT: String(port), LOG_LEVEL: "error" };
    server = await startServer({ ...settings, DEMO: "on", NODE_ENV: "development" });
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

  it.each([
    ["a WebSocket", false],
    ["WebSockets blocked", true],
  ])("with %s, it votes, and shows tally and comments without a gap after a restart", async (name, isBlocked) => {
    const restoreNetwork = (): void => {
      network.restore();
      if (isBlocked) network.blockWebSockets("refuse");
    };
    const comment = (body: string) =>
      roundTable.chair.mutate("postComment", { recommendationId: roundTable.textId, body: `${name}: ${body}` });
    restoreNetwork();
    const page = await browser.newPage();
    const [errors, requests]: [Error[], string[]] = [[], []];
    page.on("pageerror", (error) => errors.push(error));
    page.on("request", (request) => requests.push(request.postData() ?? ""));
    await page.goto(appUrl);
    await page.locator("#state", { hasText: "live" }).waitFor({ timeout: 60_000 });
    const earlier = requests.length;

    const ballotId = await roundTable.openBallot({ tallyVisibility: "LIVE" });
    await expectText(page.locator("#tally"), "OPEN: 0 voted");
    await page.getByRole("button", { name: "FOR" }).click();
    await expectText(page.locator("#result"), "Voted.");
    await expectText(page.locator("#tally"), "1 voted, 1 for, 0 against");
    await comment("<b>before</b>");

    await stop();
    await expectText(page.locator("#state"), "connecting");
    await page.getByRole("button", { name: "AGAINST" }).click();
    await expectText(page.locator("#result"), "Error");
    network.disconnect(); // so that the next events happen before the page is back
    await start();
    await comment("meanwhile");
    await roundTable.castVote("ke", ballotId, "AGAINST");
    restoreNetwork();
    await page.locator("#state", { hasText: "live" }).waitFor();
    await comment("after");
    const bodies = ["<b>before</b>", "meanwhile", "after"].map((body) => `${name}: ${body}`);
    await expectTexts(page.locator("#comments li", { hasText: name }), bodies);
    await expectText(page.locator("#tally"), "2 voted, 1 for, 1 against");
    expect(requests.slice(earlier).filter((body) => body.includes("liveCursor"))).toEqual([]);
    if (isBlocked) expect(requests.some((body) => body.includes("subscription"))).toBe(true);
    expect(errors).toEqual([]);
    await page.close();
    await roundTable.cancelBallot(ballotId);
  });
});
