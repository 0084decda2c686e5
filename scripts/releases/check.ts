/** Part of `npm run check`: compares the code with each release in releases/, and exits with 1 if it breaks one. */
import "reflect-metadata";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { buildSchema } from "graphql";
import { EVENTS } from "../../src/server/modules.js";
import { CLOSE } from "../../src/platform/http/limits.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { breakingChanges, type PublicInterface } from "./breaking-changes.js";
import { changedCloseCodes, closeCodesOf } from "./close-codes.js";
import { currentInterface } from "./current-interface.js";
import { changedFreeText, freeTextKeysOf } from "./free-text.js";
import { removedExports, sdkExportsIn } from "./sdk-exports.js";

const folder = join(packageRoot(), "releases");
const current = currentInterface();
const sdkExports = sdkExportsIn(join(packageRoot(), "clients/sdk"));
const problems = readdirSync(folder)
  .filter((name) => /^\d+\.\d+\.\d+$/.test(name))
  .flatMap((version) => problemsOf(version).map((problem) => `${version}: ${problem}`));
if (problems.length > 0) {
  console.error(problems.join("\n"));
  console.error(
    "\nPrograms that were written against a release must keep working. releases/README.md says how to rename.",
  );
  process.exitCode = 1;
}

function problemsOf(version: string): string[] {
  const read = (name: string): string => readFileSync(join(folder, version, name), "utf8");
  const names = JSON.parse(read("interface.json")) as PublicInterface;
  /** Reads a file that all releases from `first` on must have. */
  const readSince = <Value>(first: string, name: string): Record<string, Value> =>
    version.localeCompare(first, "en", { numeric: true }) < 0 ? {} : (JSON.parse(read(name)) as Record<string, Value>);
  const changes = [
    ...breakingChanges({ schema: buildSchema(read("schema.graphql")), names }, current),
    ...changedCloseCodes(readSince("0.0.1", "close-codes.json"), closeCodesOf(CLOSE)),
    ...removedExports(readSince("0.1.0", "sdk-exports.json"), sdkExports),
    ...changedFreeText(readSince("0.3.0", "free-text.json"), freeTextKeysOf(EVENTS)),
  ];
  const hasExceptions = existsSync(join(folder, version, "exceptions.txt"));
  const exceptions = hasExceptions
    ? read("exceptions.txt")
        .split(/\r?\n/)
        .filter((line) => /^[^#]/.test(line))
    : [];
  return [
    ...changes.filter((change) => !exceptions.includes(change)),
    ...exceptions.filter((one) => !changes.includes(one)).map((one) => `exceptions.txt lists what is not so: ${one}`),
  ];
}
