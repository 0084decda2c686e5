/**
 * `npm run pictures:readme`: starts a server with fresh demo data, watches its live meeting in Chromium, and takes the pictures
 * of the README. It also prints how long a visitor waits for the first vote.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { chromium } from "playwright-core";

/** Each picture is taken as soon as the hall screen has this many of these elements. */
const PICTURES = [
  { name: "live-breakout", selector: ".hall-topics > li", count: 3 },
  { name: "live-brackets", selector: ".hall", hasText: /1[3-9]\s*oppose/, count: 1 },
  { name: "live-vote", selector: '.hall li [data-mark="FOR"]', count: 22 },
];

const directory = mkdtempSync(join(tmpdir(), "rotunda-pictures-"));
const server = spawn(process.execPath, ["scripts/rotunda.mjs", "start"], {
  env: { PATH: process.env.PATH, HOME: process.env.HOME, PORT: "0", DATA_DIR: join(directory, "data") },
  stdio: ["ignore", "pipe", "inherit"],
});
const exited = once(server, "exit");
try {
  await takePictures(await addressOf(server));
} finally {
  server.kill();
  await exited;
  rmSync(directory, { recursive: true, force: true });
}

async function addressOf({ stdout }) {
  for await (const line of createInterface({ input: stdout })) {
    const [, address] = /Web app +(\S+)/.exec(line) ?? [];
    if (address) return address;
  }
  throw new Error("The server did not start.");
}

async function takePictures(address) {
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
    args: ["--no-sandbox", "--headless", "--disable-gpu", "--disable-background-networking"],
  });
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 760 } });
    page.setDefaultTimeout(180_000);
    await page.goto(`${address}en`);
    await page.getByRole("button", { name: "Watch a round table live" }).click();
    const clickedAt = performance.now();
    await page.locator('.hall li [data-mark="FOR"]').first().waitFor();
    console.log(`From the click to the first vote: ${((performance.now() - clickedAt) / 1000).toFixed(1)} s`);
    // The meeting begins with the last vote of its first item. The second item is played from its start.
    await page.locator(".hall").getByText("Online fraud").first().waitFor();
    for (const { name, selector, hasText, count } of PICTURES) {
      while ((await page.locator(selector, { hasText }).count()) < count) {
        if (performance.now() - clickedAt > 180_000) throw new Error(`The scene of ${name} did not appear.`);
        await page.waitForTimeout(100);
      }
      await page.screenshot({ path: `docs/pictures/${name}.png` });
      console.log(name);
    }
  } finally {
    await browser.close();
  }
}
