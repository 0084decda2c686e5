// Covers: domain/documents/
import { expect, it } from "@jest/globals";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Finding } from "../../src/cli/doctor/finding.js";
import type * as Fonts from "../../src/cli/doctor/fonts.js";
import { packageRoot } from "../../src/platform/package-root.js";

const hasFonts = ["truetype/noto", "opentype/noto"].every((folder) => existsSync(join("/usr/share/fonts", folder)));
if (!hasFonts) console.warn("SKIPPED: fonts-noto-core and fonts-noto-cjk are not installed.");
const withFonts = hasFonts || process.env["REQUIRE_SERVICES"] === "1" ? it : it.skip;

/** The check starts a compiled file next to itself. */
async function findings(names?: Record<string, string>): Promise<Finding[]> {
  const compiled = pathToFileURL(join(packageRoot(), "dist/src/cli/doctor/fonts.js"));
  const { checkFonts } = (await import(compiled.href)) as typeof Fonts;
  const found: Finding[] = [];
  for await (const finding of checkFonts(names)) found.push(finding);
  return found;
}

it("warns about each script for which PDF files have no font", async () => {
  // Unicode has not assigned the second character, so no machine has a font for it.
  const message = expect.stringMatching(/^PDF files show codes .* for names in Unknown\. .*fonts-noto-core/);
  expect(await findings({ Arabic: "محمد", Unknown: "a\u{50000}" })).toEqual([
    { level: "warning", subject: "fonts", message },
  ]);
});

withFonts("finds all scripts in the packages that the image installs", async () => {
  const message = expect.stringMatching(/Chinese.*Korean, Thai, Amharic/);
  expect(await findings()).toEqual([{ level: "ok", subject: "fonts", message }]);
});
