import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";

const FOLDERS = ["bench", "clients", "common", "migrations", "scripts", "src", "test"];
const IMPORT = /\b(?:from |import |import\()"((?:@[\w.-]+\/)?\w[\w.-]*)[/":]/g;

const read = (path: string): string => readFileSync(join(packageRoot(), path), "utf8");
const manifest = JSON.parse(read("package.json"));

it("no override holds a package back, because npm ignores overrides where it installs Rotunda", () => {
  expect(manifest.overrides).toBeUndefined();
});

it("each package that the server runs has an exact version, because npm ignores the lock file where it installs Rotunda", () => {
  const versions = Object.entries<string>({ ...manifest.dependencies, ...manifest.optionalDependencies });
  expect(versions.filter(([, version]) => !/^\d+\.\d+\.\d+(-[\w.]+)?$/.test(version))).toEqual([]);
});

it("CONTRIBUTING.md gives a reason for each package that no file imports, and for no other", () => {
  const files = [...codeIn(""), ...FOLDERS.flatMap((folder) => codeIn(folder, true))];
  const imported = new Set(files.flatMap((file) => [...read(file).matchAll(IMPORT)].map(([, name]) => name)));
  const packages = Object.keys({
    ...manifest.dependencies,
    ...manifest.devDependencies,
    ...manifest.optionalDependencies,
  });
  const unused = packages.filter((name) => !imported.has(name.replace(/^@types\//, "")));
  expect(explainedUnder("package that no file imports")).toEqual(unused.sort());
});

/** Returns the packages in the first column of the table with this heading, if the second has a reason. */
function explainedUnder(heading: string): string[] {
  const table = read("CONTRIBUTING.md")
    .split("\n\n")
    .find((block) => block.startsWith(`| ${heading} |`))!;
  return [...table.matchAll(/^\| `(.+?)` \| [^\s|]/gm)].flatMap(([, names]) => names!.split("`, `")).sort();
}

function codeIn(folder: string, withSubfolders = false): string[] {
  return readdirSync(join(packageRoot(), folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return withSubfolders && entry.name !== "node_modules" ? codeIn(path, true) : [];
    return /\.(tsx?|[cm]?js)$/.test(path) ? [path] : [];
  });
}
