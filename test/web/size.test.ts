// Covers: clients/web/
import { statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Request, Route } from "playwright-core";
import { packageRoot } from "../../src/platform/package-root.js";
import { startRoundTable } from "../support/joining.js";
import { read } from "../support/structure.js";
import { openDelegateRoundTable } from "./delegate-round-table.js";
import { HALL, LAPTOP, PHONE } from "./drafting-round-table.js";
import { describeInBrowser, eventually, openEnvironment, type TestEnvironment, type Visit } from "./environment.js";
import { operationOf } from "./requests.js";

/** Requests and gzipped KB, up to a fifth above the figures in docs/reference/performance.md. */
const LIMITS = {
  "sign-in": { "scripts and messages": [8, 98], "styles, fonts and pictures": [5, 7] },
  delegate: { "scripts and messages": [16, 214], "styles, fonts and pictures": [8, 20] },
  facilitator: { "scripts and messages": [22, 365], "styles, fonts and pictures": [16, 175] },
  hall: { "scripts and messages": [30, 194], "styles, fonts and pictures": [12, 162] },
  secretariat: { "scripts and messages": [44, 420], "styles, fonts and pictures": [22, 176] },
};

describeInBrowser("what pages download", () => {
  let environment: TestEnvironment;
  let roundTable: Awaited<ReturnType<typeof openDelegateRoundTable>>;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
  });
  afterAll(() => environment?.close());

  /** Opens a page in Arabic, whose messages are the largest, and returns the built files that it fetches. */
  async function filesOf(code: string, path: string, size: Visit, usable: string): Promise<string[]> {
    const paths = new Set<string>();
    const onRequest = (request: Request) => paths.add(new URL(request.url()).pathname);
    const { page, context } = await environment.visit(code, path, { ...size, language: "ar", onRequest });
    await page.locator(usable).first().waitFor();
    await sleep(6_000);
    await context.close();
    return [...paths].filter((file) => file.startsWith("/web/"));
  }

  it("stays within the limits without a click, until six seconds after a page is usable", async () => {
    const { id, path, chair } = roundTable;
    const { accessCode } = await chair.mutate("openHallScreen", { roundTableId: id }, "accessCode");
    const { conference } = await read(chair, "roundTable", id, "conference { id }");
    const pages: Record<keyof typeof LIMITS, Parameters<typeof filesOf>> = {
      "sign-in": ["", path, PHONE, "form.code-form"],
      delegate: ["demo-delegate-zm", path, PHONE, ".asked .button"],
      facilitator: ["demo-facilitator-africa", path, LAPTOP, ".next-step .is-main"],
      hall: [accessCode, `/hall/${id}`, HALL, ".hall-stage > *"],
      secretariat: ["demo-secretariat", `/conference/${conference.id}`, LAPTOP, ".desk-main h1"],
    };
    const rows = [];
    for (const [page, limits] of Object.entries(LIMITS)) {
      const all = await filesOf(...pages[page]);
      for (const [kind, [maxRequests, maxKilobytes]] of Object.entries(limits)) {
        const files = all.filter((file) => /\.js(on)?$/.test(file) === kind.startsWith("scripts"));
        rows.push({ page, kind, requests: files.length, maxRequests, kilobytes: kilobytesOf(files), maxKilobytes });
      }
    }
    console.info(
      rows.map((row) => `${row.page}, ${row.kind}: ${row.requests} requests, ${row.kilobytes} KB`).join("\n"),
    );
    expect(rows.filter(({ requests }) => requests === 0)).toEqual([]);
    expect(rows.filter((row) => row.requests > row.maxRequests || row.kilobytes > row.maxKilobytes)).toEqual([]);
  });

  it("is fetched for a link to a round table during the sign-in, and for a badge behind the home page", async () => {
    const { path } = roundTable;
    const { page } = await environment.visit("", "/programme", PHONE);
    const delegatePage = page.locator("link[href*='/delegate-']");
    await page.route("**/graphql", () => undefined);
    await page.goto(`${environment.origin}/en${path}#code=demo-delegate-zm`);
    await delegatePage.first().waitFor({ state: "attached" });

    await page.unrouteAll({ behavior: "ignoreErrors" });
    await page.goto(`${environment.origin}/en/#code=demo-delegate-zm`);
    await page.locator(".lobby-head").waitFor();
    await delegatePage.first().waitFor({ state: "attached" });
  });

  it("is there before a phone is admitted, which then has its page after four round trips", async () => {
    const table = await startRoundTable(environment.server);
    const { page } = await environment.visit("", "/programme", PHONE);
    await page.goto(`${environment.origin}/en/join/${table.code}`);
    await page.getByLabel("Your country").selectOption("KE");
    await page.getByLabel("Your name").fill("Wanjiru");
    await page.getByRole("button", { name: "Ask to join" }).click();
    const resources = () => page.evaluate<string[]>(`performance.getEntriesByType("resource").map(({ name }) => name)`);
    await page.locator("link[href*='/delegate-']").waitFor({ state: "attached" });
    await page.getByRole("heading", { name: "Waiting to be admitted" }).waitFor();
    const known = new Set(await resources());

    // All requests that wait are answered together, as one round trip.
    const held: Route[] = [];
    await page.route("**/graphql", (route) => (operationOf(route.request()) ? held.push(route) : route.continue()));
    await eventually("the next question of the phone", async () => held.length > 0);
    await table.admit(await table.waiting());
    const isUsable = () => page.locator(".delegate .room-now").isVisible();
    const roundTrips: string[] = [];
    while (!(await isUsable())) {
      const routes = held.splice(0);
      roundTrips.push(routes.map((route) => operationOf(route.request())!.name).join());
      await Promise.all(routes.map((route) => route.continue()));
      await Promise.all(routes.map((route) => route.request().response()));
      await eventually("a request or the page", async () => held.length > 0 || (await isUsable()));
    }
    // The news of the admission, the sign-in, the role and the round table.
    expect(roundTrips).toHaveLength(4);
    expect((await resources()).filter((url) => /\.(js|css)$/.test(url) && !known.has(url))).toEqual([]);
  });
});

const kilobytesOf = (files: readonly string[]): number =>
  Math.round(
    files.reduce((sum, file) => sum + statSync(join(packageRoot(), "dist/clients", `${file}.gz`)).size, 0) / 1000,
  );
