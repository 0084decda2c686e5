/** @import { Camera } from "./camera.mjs" */

/** @type {Record<string, number[]>} The screens that the documentation shows, with their width and height. */
export const DOCS_PICTURES = {
  "chair-1-ideas": [1366, 768],
  "chair-2-text": [1366, 768],
  "chair-3-vote": [1366, 768],
  "chair-4-end": [1366, 768],
  "delegate-1-now": [360, 720],
  "delegate-2-vote": [360, 720],
  "breakout-2-idea": [416, 900],
  "breakout-3-priorities": [416, 900],
  "breakout-4-ranking": [1440, 810],
  "breakout-5-regions": [1440, 810],
};

/** @type {(camera: Camera) => Promise<void>} Also prints how long a visitor waits for the five steps. */
export async function takeLiveDemo(camera) {
  const page = await camera.open("/en", [1440, 810]);
  page.setDefaultTimeout(180_000);
  await page.getByRole("button", { name: "Watch five regions live" }).click();
  const clickedAt = performance.now();
  const cards = ["ideas", "ranking", "change", "vote", "result"].map((kind) => `[data-card="${kind}"]`);
  await page.locator(cards.join(" + ")).waitFor();
  console.log(`From the click to five different steps: ${((performance.now() - clickedAt) / 1000).toFixed(1)} s`);
  // Most countries have voted by then.
  await page.waitForTimeout(15_000);
  await page.locator(cards.join(" + ")).waitFor();
  await camera.save(page, "live-wall");
}

/** @type {(camera: Camera, castVotes: () => Promise<void>) => Promise<void>} */
export async function takePlayground(camera, castVotes) {
  const page = await camera.open("/graphql#role=facilitator", [1280, 800]);
  await page.getByText("tabs are ready").waitFor();
  for (const [tab, response] of Object.entries({ Me: "viewer", Room: "liveCursor", LiveVotes: "VoteCastEvent" })) {
    await page.getByRole("tab", { name: new RegExp(`^${tab}\\b`) }).click();
    await page.waitForTimeout(1_000); // GraphiQL reads the operation of a tab a moment after it is shown
    await page.getByRole("button", { name: /^Execute query/ }).click();
    if (tab === "LiveVotes") await castVotes();
    await page.locator(".result-window", { hasText: response }).waitFor();
  }
  await camera.save(page, "playground");
  await page.close();
}
