/**
 * Takes pictures in Chromium.
 * - `npm run screens -- DIR`: every screen of the web app, from a running server with fresh demo data.
 * - `npm run screens -- --docs` and `npm run screens -- --readme`: those in docs/pictures/, from a server of their own.
 *   `--docs --organiser` takes only those of the organiser's guide.
 */
import { parseArgs } from "node:util";
import { chromium } from "playwright-core";
import { withDemoServer } from "../dist/scripts/demo-server.js";
import { Camera } from "./screens/camera.mjs";
import { DOCS_PICTURES, takeLiveDemo } from "./screens/docs.mjs";
import { takeOrganiser } from "./screens/organiser.mjs";
import { takeScreens } from "./screens/sitting.mjs";

const options = { docs: { type: "boolean" }, readme: { type: "boolean" }, organiser: { type: "boolean" } };
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const isForDocs = values.docs || values.readme;
const directory = isForDocs ? "docs/pictures" : positionals[0];
if (!directory) throw new Error("Name the folder for the pictures: npm run screens -- DIR");
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox", "--headless", "--disable-gpu", "--disable-background-networking"],
});
try {
  if (isForDocs) await withDemoServer((origin) => takePictures(`${origin}/graphql`));
  else await takePictures(process.env.ROTUNDA_URL ?? "http://127.0.0.1:4000/graphql");
} finally {
  await browser.close();
}

/** @type {(url: string) => Promise<void>} */
function takePictures(url) {
  const camera = new Camera(browser, new URL(url).origin, directory, isForDocs ? DOCS_PICTURES : undefined);
  if (values.organiser) return takeOrganiser(camera, url);
  return values.readme ? takeLiveDemo(camera) : takeScreens(camera, url);
}
