import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { LAST_RELEASE } from "../support/releases.js";

const root = packageRoot();
const read = (path: string): string => readFileSync(join(root, path), "utf8");
const isFile = (path: string): boolean => existsSync(join(root, path)) && statSync(join(root, path)).isFile();
const isBelow = (entries: string[], path: string): boolean =>
  entries.some((entry) => `${path}/`.startsWith(`${entry}/`));

const GUIDES = [
  "deploy/README.md",
  ...readdirSync(join(root, "docs/operating")).map((name) => `docs/operating/${name}`),
];
/** These are of use only in a clone. Operators also write passwords into compose.yaml, which must not reach an image. */
const ONLY_IN_A_CLONE = /^(compose\.yaml|test\/releases\/[\d.]+\/commit|.*\.ts)$/;

/** Returns the files that a page names in its text or its commands, by a path from the root, from the page or in deploy/. */
function filesNamedBy(page: string): string[] {
  const words = read(page).match(/[\w./-]*\w/g)!;
  return words.flatMap((word) => ["", dirname(page), "deploy"].map((folder) => join(folder, word)).filter(isFile));
}

it("the package and the image have every file that the operator's guides name", () => {
  const named = [...new Set(GUIDES.flatMap(filesNamedBy))].filter((path) => !ONLY_IN_A_CLONE.test(path));
  expect(named).toEqual(expect.arrayContaining(["deploy/Caddyfile", "deploy/rotunda.service", "deploy/backup.sh"]));
  // npm adds the last three to every package.
  const { files, bin } = JSON.parse(read("package.json"));
  expect(named.filter((path) => !isBelow([...files, "README.md", "package.json", bin.rotunda], path))).toEqual([]);
  expect(named.filter((path) => !isBelow(read(".dockerignore").match(/(?<=^!).+/gm)!, path))).toEqual([]);
});

it("the guides name only files in deploy/ that exist", () => {
  const named = GUIDES.flatMap((page) => read(page).match(/\bdeploy\/[\w.-]*\w/g) ?? []);
  expect(named.filter((path) => !isFile(path))).toEqual([]);
});

it("the guides check out the last release, for an installation and for an upgrade", () => {
  for (const page of ["deploy/README.md", "docs/operating/upgrading.md"])
    expect([page, ...new Set(read(page).match(/test\/releases\/[\d.]+\/commit/g))]).toEqual([
      page,
      `test/releases/${LAST_RELEASE}/commit`,
    ]);
});
