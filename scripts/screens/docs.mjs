/** @import { Page } from "playwright-core" */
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
  "organiser-1-checklist": [1366, 768],
  "organiser-2-programme": [1366, 768],
  "organiser-3-home": [360, 720],
  "organiser-4-results": [1024, 900],
  "organiser-5-after": [1366, 640],
};

/** @type {(camera: Camera) => Promise<void>} The wall of the live demo, when some regions vote and others have a result, and the plenary after the return. */
export async function takeLiveDemo(camera) {
  const page = await camera.open("/en", [1440, 810]);
  page.setDefaultTimeout(180_000);
  await page.getByRole("button", { name: "Watch five regions live" }).click();
  await page.locator(`[data-card="result"] + [data-card="result"]`).waitFor();
  await page.locator(`[data-card="vote"]`).first().waitFor();
  await camera.save(page, "live-wall");
  await page.setViewportSize({ width: 1440, height: 960 });
  await takeAsChair(camera, page, "cards", ".brought-card", "back-1-cards");
  await page.getByRole("button", { name: "Show the table" }).click();
  await page.getByRole("button", { name: "Compare similar texts" }).click();
  await page.locator(".comparison").waitFor();
  await camera.save(page, "back-2-twins");
  await page.getByRole("button", { name: "Hand the chair back" }).click();
  await takeAsChair(camera, page, "takenOut", ".text-row[data-out] .standing", "back-3-endorse");
}

/** @type {(camera: Camera, page: Page, caption: string, ready: string, name: string) => Promise<void>} Takes over when the demo has this caption. */
async function takeAsChair(camera, page, caption, ready, name) {
  await page.locator(`[data-caption="${caption}"]`).getByRole("button").click();
  await page.locator(`[data-caption="chairing"]`).waitFor();
  await page.locator(ready).first().waitFor();
  await page.waitForTimeout(1_500); // the words of the texts load after their rows
  await camera.save(page, name);
}

/** @type {(camera: Camera) => Promise<void>} The delegate's tabs, after the vote. */
export async function takePlayground(camera) {
  const page = await camera.open("/graphql#role=delegate", [1440, 810]);
  await page.getByText("tabs are ready").waitFor();
  const responses = {
    RoundTables: "liveCursor",
    CheckIn: "Success",
    LiveMyRoundTable: "myVotes",
    ProposeRecommendation: "Success",
    PostComment: "Success",
    CastVote: "Success",
  };
  for (const [tab, response] of Object.entries(responses)) {
    await page.getByRole("tab", { name: new RegExp(`^${tab}\\b`) }).click();
    await page.waitForTimeout(1_000); // GraphiQL reads the operation of a tab a moment after it is shown
    await page.getByRole("button", { name: /^Execute query/ }).click();
    await page.locator(".result-window", { hasText: response }).waitFor();
  }
  await page.getByText("+ myVotes: FOR").waitFor();
  await page.mouse.move(0, 0);
  await camera.save(page, "playground");
  await page.close();
}
