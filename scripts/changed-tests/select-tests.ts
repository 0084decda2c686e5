import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { IMAGE, TESTS_OF_PATHS } from "./table.js";

/** A helper with more users than this would select most of a full run. */
const MAX_USERS = 20;

/** The code in test/, each file with the paths that it imports. The imported paths have no extension. */
export type TestFiles = ReadonlyMap<string, readonly string[]>;

export interface Selection {
  readonly files: readonly string[];
  /** Changed helpers that select nothing, because too many files use them. */
  readonly sharedPaths: readonly string[];
}

/** Selects the long files that have changed, that import a changed helper, or that the table names for a changed path. */
export function selectTests(changed: readonly string[], testFiles: TestFiles): Selection {
  const rows = Object.entries(TESTS_OF_PATHS).filter(([start]) => changed.some((path) => path.startsWith(start)));
  const files = rows.flatMap(([, names]) => names.split(" ")).flatMap((name) => filesNamed(name, testFiles));
  const sharedPaths: string[] = [];
  for (const path of changed.filter((one) => one.startsWith("test/"))) {
    const users = usersOf(path, testFiles).filter((file) => testFiles.has(file) && suiteOf(file));
    if (users.length > MAX_USERS) sharedPaths.push(path);
    else files.push(...users);
  }
  return { files: [...new Set(files)].sort(), sharedPaths };
}

/** Returns the suite of a long test file; null for any other path. */
export function suiteOf(path: string): string | null {
  const [, folder = null] = /^test\/(web|cluster|verification|soak)\/.*\.test\.ts$/.exec(path) ?? [];
  return folder === "verification" ? "cluster" : folder;
}

/** Returns the files that a name in the table stands for. */
export function filesNamed(name: string, testFiles: TestFiles): string[] {
  if (name === IMAGE) return [IMAGE];
  return [...testFiles.keys()].filter((file) => suiteOf(file) && file.includes(`/${name}`));
}

export function readTestFiles(root: string): TestFiles {
  const paths = readdirSync(join(root, "test"), { recursive: true, encoding: "utf8" }).map((path) => `test/${path}`);
  const importsOf = (path: string): string[] =>
    [...readFileSync(join(root, path), "utf8").matchAll(/"(\.\.?\/[^"]+|test\/[^"]+)\.[cm]?js"/g)].map(([, target]) =>
      target!.startsWith(".") ? join(dirname(path), target!) : target!,
    );
  return new Map(paths.filter((path) => /\.(ts|[cm]js)$/.test(path)).map((path) => [path, importsOf(path)]));
}

/** Returns a file, and all files that import it directly or through others. */
function usersOf(path: string, testFiles: TestFiles): string[] {
  const users = new Set([path]);
  for (const used of users) {
    const name = used.replace(/\.\w+$/, "");
    for (const [file, imports] of testFiles) if (imports.includes(name)) users.add(file);
  }
  return [...users];
}
