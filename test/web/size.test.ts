import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";

const DIST = join(packageRoot(), "dist/clients/web");
const files = readdirSync(join(DIST, "assets")).map((name) => `assets/${name}`);
const gzippedBytes = (name: string): number => statSync(join(DIST, `${name}.gz`)).size;

/** Returns the built script or file of messages whose name starts with `start`. */
function findScript(start: string): string {
  const found = files.filter((name) => name.startsWith(`assets/${start}-`) && /\.js(on)?$/.test(name));
  // The entry point is called "index", like the entries of some packages. It is the largest of them.
  return found.sort((a, b) => gzippedBytes(b) - gzippedBytes(a))[0]!;
}

/** Returns the given files with all their imports. */
function withImports(names: readonly string[]): Set<string> {
  const all = new Set<string>();
  const add = (name: string): void => {
    if (all.has(name)) return;
    all.add(name);
    const text = readFileSync(join(DIST, name), "utf8");
    for (const [, imported] of text.matchAll(/(?:from|import)\s*["']\.\/([^"']+\.js)["']/g)) add(`assets/${imported}`);
  };
  names.forEach(add);
  return all;
}

const gzippedKilobytes = (names: Iterable<string>): number =>
  [...names].reduce((sum, name) => sum + gzippedBytes(name), 0) / 1000;

it.each([
  ["facilitator", 120],
  ["delegate", 110],
  ["hall", 90],
  ["secretariat", 110],
])("the %s page needs at most %i KB of gzipped scripts", (page, limit) => {
  const all = withImports([
    findScript("index"),
    findScript("signed-in"),
    findScript("round-table-page"),
    findScript(page),
    findScript("messages.shell.ar"),
    findScript(`messages.${page}.ar`),
  ]);
  const size = gzippedKilobytes(all);
  console.info(`${page}: ${size.toFixed(1)} KB in ${all.size} files`);
  expect(size).toBeLessThanOrEqual(limit);
  // Guards against an empty list of files.
  expect(size).toBeGreaterThan(60);
});

it("the sign-in page needs at most 35 KB of gzipped scripts", () => {
  const size = gzippedKilobytes(withImports([findScript("index"), findScript("messages.shell.ar")]));
  console.info(`sign-in: ${size.toFixed(1)} KB`);
  expect(size).toBeLessThanOrEqual(35);
});

it("the delegate page does not load the code of other pages", () => {
  const phone = withImports([
    findScript("index"),
    findScript("signed-in"),
    findScript("round-table-page"),
    findScript("delegate"),
  ]);
  expect([...phone].filter((name) => /facilitator|secretariat|hall/.test(name))).toEqual([]);
});
