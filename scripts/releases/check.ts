/** Part of `npm run check`: compares the code with each release in releases/, and exits with 1 if it breaks one. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { buildSchema } from "graphql";
import { packageRoot } from "../../src/platform/package-root.js";
import { breakingChanges, type PublicInterface } from "./breaking-changes.js";
import { currentInterface } from "./current-interface.js";

const folder = join(packageRoot(), "releases");
const current = currentInterface();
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
  const changes = breakingChanges({ schema: buildSchema(read("schema.graphql")), names }, current);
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
