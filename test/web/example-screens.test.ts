// Covers: clients/examples/ clients/sdk/
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Browser } from "playwright-core";
import { openServer, type OpenServer } from "../support/server.js";
import { describeInBrowser, launchBrowser } from "./environment.js";
import { followSplitAndReturn } from "./moving-delegate.js";
import { type Network, openNetwork } from "./network.js";

describeInBrowser("the short screens of the guide, on another origin", () => {
  const folder = mkdtempSync(join(tmpdir(), "rotunda-screens-"));
  let script: string;
  const pages = createServer(({ url }, response) =>
    url === "/screen.js"
      ? response.setHeader("content-type", "text/javascript").end(script)
      : response.setHeader("content-type", "text/html").end('<!doctype html><meta charset="utf-8"><div></div>'),
  );
  let origin: string;
  let server: OpenServer;
  let network: Network;
  let browser: Browser;

  beforeAll(async () => {
    execFileSync(process.execPath, ["clients/sdk/build.mjs", folder]);
    await once(pages.listen(0, "127.0.0.1"), "listening");
    origin = `http://127.0.0.1:${(pages.address() as AddressInfo).port}`;
    server = await openServer({ ALLOWED_ORIGINS: origin });
    network = await openNetwork(Number(new URL(server.url).port));
    browser = await launchBrowser();
  });
  afterAll(async () => {
    await browser?.close();
    await network?.close();
    await server?.close();
    pages.close();
    rmSync(folder, { recursive: true, force: true });
  });

  it.each([
    ["Apollo's hooks", "apollo-hooks.jsx"],
    ["plain graphql-ws", "graphql-ws.js"],
  ])(
    "with %s, a screen follows a split, an expired token and a return while it is offline",
    async (_name, file) => {
      script = execFileSync(process.execPath, ["test/web/bundle-screen.mjs", file, folder], {
        maxBuffer: 2 ** 25,
      }).toString();
      const page = await browser.newPage();
      const problems: string[] = [];
      page.on("pageerror", (error) => problems.push(error.message));
      page.on("console", (message) => void (message.type() === "warning" && problems.push(message.text())));
      await followSplitAndReturn(server, network, {
        open: async (accessCode, conferenceId) => {
          await page.goto(origin);
          const settings = JSON.stringify({ url: `${network.origin}/graphql`, accessCode, conferenceId });
          const content = `import { start } from "/screen.js"; start(document.querySelector("div"), ${settings});`;
          await page.addScriptTag({ type: "module", content });
          return page;
        },
        voteYes: () => page.getByRole("button", { name: "Vote yes" }).click(),
        recorded: "FOR",
      });
      // Chromium itself warns of a WebSocket that is cut while it opens.
      expect(problems.filter((text) => !text.startsWith("WebSocket connection"))).toEqual([]);
      await page.close();
    },
    180_000,
  );
});
