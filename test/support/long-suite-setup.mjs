import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bundlePrograms } from "./bundle.mjs";
import globalSetup from "./global-setup.mjs";
import { isQuick } from "./quick.mjs";

export default async function longSuiteSetup(config) {
  if (isQuick) {
    const folder = mkdtempSync(join(tmpdir(), "rotunda-bundles-"));
    process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
    await bundlePrograms(folder);
    process.env.ROTUNDA_TEST_BUNDLES = folder; // workers inherit it
  }
  await globalSetup(config);
}
