/**
 * `npm run measure-web -- --minutes 30`: measures the facilitator page while simulated conferences with 196 delegations
 * run at 50 times the normal speed. Starts a server of its own, opens the plenary and one regional round table in
 * Chromium, and prints long tasks, frames per second and memory. Also prints file sizes and loading times on a slow
 * phone.
 */
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { setTimeout as sleep } from "node:timers/promises";
import { type Browser, type CDPSession, chromium, type Page } from "playwright-core";
import { play, type Progress } from "../clients/rehearsal/play.js";
import { packageRoot } from "../src/platform/package-root.js";
import { withDemoServer } from "./demo-server.js";

const { values } = parseArgs({
  options: {
    minutes: { type: "string", default: "5" },
    delegations: { type: "string", default: "196" },
    speed: { type: "string", default: "50" },
  },
});
const minutes = Number(values.minutes);
const end = Date.now() + minutes * 60_000;

/** A script that counts long tasks and frames in a page. */
const COUNTING = `
  window.rotunda = { long: [], frames: 0 };
  new PerformanceObserver((list) => { for (const { duration } of list.getEntries()) window.rotunda.long.push(duration); }).observe({ type: "longtask" });
  const frame = () => { window.rotunda.frames += 1; requestAnimationFrame(frame); };
  requestAnimationFrame(frame);
`;

interface Counts {
  readonly long: number[];
  readonly frames: number;
}

/** Returns the size of the JavaScript heap after garbage collection, in bytes. */
async function heapOf(session: CDPSession): Promise<number> {
  await session.send("HeapProfiler.collectGarbage");
  const { usedSize } = await session.send("Runtime.getHeapUsage");
  return usedSize;
}

async function nodesOf(session: CDPSession): Promise<number> {
  const { nodes } = await session.send("Memory.getDOMCounters");
  return nodes;
}

/** Opens a facilitator page and starts to count. */
async function open(
  browser: Browser,
  origin: string,
  code: string,
  roundTableId: string,
): Promise<{ page: Page; session: CDPSession }> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  await page.addInitScript(COUNTING);
  await page.goto(`${origin}/en/table/${roundTableId}#code=${encodeURIComponent(code)}`);
  await page.locator(".facilitator-main").waitFor({ timeout: 60_000 });
  await sleep(3_000);
  const opening = (await page.evaluate("window.rotunda.long")) as number[];
  console.log(
    `${roundTableId}: long tasks while the page opened: ${opening.map((one) => `${one.toFixed(0)} ms`).join(", ") || "none"}`,
  );
  await page.evaluate("window.rotunda = { long: [], frames: 0 }");
  return { page, session: await context.newCDPSession(page) };
}

/** Runs a simulated conference and measures two pages until it ends. */
async function measureConference(browser: Browser, origin: string, seed: number): Promise<void> {
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), Math.max(0, end - Date.now()));
  let known: (progress: Progress) => void = () => undefined;
  const first = new Promise<Progress>((resolve) => (known = resolve));
  const playing = play({
    url: `${origin}/graphql`,
    delegations: Number(values.delegations),
    speed: Number(values.speed),
    seed,
    rounds: 8,
    only: "all",
    administratorCode: "demo-admin",
    signal: stop.signal,
    onProgress: (progress) => known(progress),
  });
  const { roundTables, access } = await first;
  const watched = await Promise.all(
    ["PLEN", Object.keys(roundTables).find((one) => one !== "PLEN")!].map(async (code) => {
      const { accessCode } = access.find(({ role }) => /facilitator|chair/i.test(role) && role.includes(code))!;
      return { code, ...(await open(browser, origin, accessCode, roundTables[code]!)) };
    }),
  );
  const began = Date.now();
  let isOver = false;
  void playing.finally(() => (isOver = true));
  while (!isOver) {
    await Promise.race([sleep(30_000), playing]);
    for (const { code, page, session } of watched) {
      const seconds = (Date.now() - began) / 1000;
      const counts = (await page.evaluate("structuredClone(window.rotunda)")) as Counts;
      const heap = await heapOf(session);
      console.log(
        `seed ${seed} ${code.padEnd(5)} ${seconds.toFixed(0).padStart(4)} s  heap ${(heap / 1e6).toFixed(1)} MB  nodes ${await nodesOf(session)}  frames/s ${(counts.frames / seconds).toFixed(1)}  long tasks ${counts.long.length}, worst ${Math.max(0, ...counts.long).toFixed(0)} ms, over 100 ms ${counts.long.filter((one) => one > 100).length}`,
      );
    }
  }
  clearTimeout(timer);
  const { state, summary } = await playing;
  console.log(
    `seed ${seed}: ${state}, ${summary.mutations} mutations, ${summary.votes} votes in ${summary.ballots} ballots, errors ${JSON.stringify(summary.errors)}`,
  );
  for (const { page } of watched) await page.context().close();
}

/** Measures how fast the sign-in page loads on a mid-range phone: CPU 4 times slower, 1.6 Mbit/s, latency 150 ms. */
async function paint(browser: Browser, origin: string): Promise<void> {
  const context = await browser.newContext({ viewport: { width: 360, height: 640 } });
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: 150,
    downloadThroughput: 200_000,
    uploadThroughput: 93_750,
  });
  for (const visit of ["first", "second"]) {
    const began = performance.now();
    await page.goto(`${origin}/en`, { waitUntil: "commit" });
    await page.getByLabel("Access code").waitFor();
    const useful = performance.now() - began;
    await page.locator("form").waitFor();
    const works = performance.now() - began;
    const fcp = (await page.evaluate(
      "performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0",
    )) as number;
    console.log(
      `phone, ${visit} visit: first contentful paint ${fcp.toFixed(0)} ms, sign-in field ready after ${useful.toFixed(0)} ms, page works after ${works.toFixed(0)} ms`,
    );
  }
  await context.close();
}

function sizes(): void {
  const assets = join(packageRoot(), "dist/clients/web/assets");
  const sizeOf = (name: string): number => statSync(join(assets, name)).size;
  const files = readdirSync(assets)
    .filter((file) => !/\.(br|gz)$/.test(file))
    .map((file) => ({ file, gzip: sizeOf(`${file}.gz`), br: sizeOf(`${file}.br`) }))
    .toSorted((a, b) => b.gzip - a.gzip);
  for (const { file, gzip, br } of files.slice(0, 14)) console.log(`${file.padEnd(44)} gzip ${gzip}  br ${br}`);
}

const browser = await chromium.launch({
  executablePath: process.env["CHROMIUM"] ?? "/usr/bin/chromium",
  args: ["--no-sandbox", "--headless", "--disable-gpu", "--enable-precise-memory-info"],
});
try {
  sizes();
  await withDemoServer(async (origin) => {
    await paint(browser, origin);
    for (let seed = 1; Date.now() < end; seed += 1) await measureConference(browser, origin, seed);
  });
} finally {
  await browser.close();
}
