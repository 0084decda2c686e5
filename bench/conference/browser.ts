import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { type Browser, chromium } from "playwright-core";
import { chromiumPath } from "../settings.js";
import { median } from "../statistics.js";
import type { Room } from "./room.js";
import type { Venue } from "./venue.js";

const VOTES_FOR = '.tally tr[data-mark="FOR"] .number';
/** Notes when each number of votes is drawn. A task that an animation frame starts runs after that frame is painted. */
const NOTE_DRAWING = `{
  window.drawnAt = {};
  new MutationObserver(() => {
    const count = document.querySelector('${VOTES_FOR}')?.textContent;
    requestAnimationFrame(() => setTimeout(() => (drawnAt[count] ??= Date.now())));
  }).observe(document.body, { subtree: true, childList: true, characterData: true });
}`;
const SLOW_NETWORK = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 };
const SLOW_CPU = { rate: 4 };

/**
 * Measures in Chromium how soon a slow phone shows an open ballot, and the chair's page each of its votes. A vote
 * counts until the frame that shows its number on the chair's page has been painted. The link is opened five times, and
 * counts until the choices of the ballot are there.
 */
export async function measureBrowser(venue: Venue): Promise<void> {
  const executablePath = chromiumPath();
  if (!existsSync(executablePath)) throw new Error(`There is no Chromium at ${executablePath}. Set CHROMIUM.`);
  const room = (await venue.regions())[0]!;
  const textId = await room.proposeText();
  const ballotId = await room.openBallot(textId);
  const browser = await chromium.launch({ executablePath, args: ["--disable-gpu"] });
  try {
    const loads: number[] = [];
    for (const { ref } of room.seating.people.slice(0, venue.plan.links))
      loads.push(await timeOfLink(browser, linkOf(room, ref)));
    const table = "In Chromium, in ms";
    const votes = await timesOfDrawing(browser, venue, room, ballotId);
    venue.measurements.push(
      { table, labels: { step: "a lone vote until the chair's page has drawn it" }, values: { p50: median(votes) } },
      { table, labels: { step: "a link until a slow phone shows the ballot" }, values: { p50: median(loads) } },
    );
  } finally {
    await browser.close();
  }
  await room.decide(ballotId, textId);
}

function linkOf({ chair, place }: Room, ref: string): string {
  return `http://127.0.0.1:${chair.device.port}/en/table/${place.roundTableId}#code=demo-${ref}`;
}

async function timeOfLink(browser: Browser, link: string): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 360, height: 740 }, bypassCSP: true });
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", SLOW_NETWORK);
  await session.send("Emulation.setCPUThrottlingRate", SLOW_CPU);
  await page.goto(link, { waitUntil: "commit" });
  const shown = await page.waitForFunction(`document.querySelector('.slip [data-mark="FOR"]') && performance.now()`);
  const milliseconds = (await shown.jsonValue()) as number;
  await page.close();
  return milliseconds;
}

async function timesOfDrawing(browser: Browser, venue: Venue, room: Room, ballotId: string): Promise<number[]> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, bypassCSP: true });
  await page.goto(linkOf(room, `${room.seating.ref}-chair`));
  await page.locator(VOTES_FOR).waitFor();
  await page.evaluate(NOTE_DRAWING);
  await venue.cluster.settle();
  const sentAt: number[] = [];
  for (const phone of room.heads) {
    sentAt.push(Date.now());
    const input = { ballotId, choice: "FOR", expectedMode: "RECORDED" };
    await Promise.all([phone.mutate("DelegateCastVote", input), sleep(venue.plan.loneVotes.milliseconds)]);
  }
  await page.waitForFunction(`drawnAt[${sentAt.length}]`);
  const drawnAt = await page.evaluate<Record<string, number>>("drawnAt");
  // A vote is also shown by a higher number.
  const shownAt = (vote: number): number => drawnAt[vote] ?? shownAt(vote + 1);
  return sentAt.map((at, index) => shownAt(index + 1) - at);
}
