import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** The only long file that is no test of Jest. */
export const IMAGE = ".ci/image";

/** The paths in the line "Covers:" of a long file begin at one of these folders. */
export const ROOTS: readonly string[] = ["", "src/", "clients/web/src/"];

/** A helper with more users than this would select most of a full run. */
const MAX_USERS = 20;

/** The code of the tests, by path. */
export type TestFiles = ReadonlyMap<string, TestFile>;

interface TestFile {
  /** Paths without their extension. */
  readonly imports: readonly string[];
  /** The file tests every path that begins with one of these. */
  readonly covers: readonly string[];
}

export interface Selection {
  readonly files: readonly string[];
  /** Changed helpers that select nothing, because too many files use them. */
  readonly sharedPaths: readonly string[];
}

/** Selects the long files that have changed, that import a changed helper, or that cover a changed path. */
export function selectTests(changed: readonly string[], testFiles: TestFiles): Selection {
  const isChanged = (start: string): boolean => changed.some((path) => isCovered(path, start));
  const files = [...testFiles].flatMap(([file, { covers }]) => (covers.some(isChanged) ? file : []));
  const sharedPaths: string[] = [];
  for (const path of changed.filter((one) => one.startsWith("test/"))) {
    const users = usersOf(path, testFiles).filter((file) => testFiles.has(file) && suiteOf(file));
    if (users.length > MAX_USERS) sharedPaths.push(path);
    else files.push(...users);
  }
  return { files: [...new Set(files)].sort(), sharedPaths };
}

/** Whether a path begins with an entry of a line "Covers:", in which `*` stands for any one folder. */
function isCovered(path: string, start: string): boolean {
  return ROOTS.some((root) => {
    const parts = (root + start).split("/");
    const folders = path.split("/");
    return path.startsWith(parts.map((part, index) => (part === "*" ? folders[index] : part)).join("/"));
  });
}

/** Returns the suite of a long test file; null for any other path. */
export function suiteOf(path: string): string | null {
  const [, folder = null] = /^test\/(web|cluster|verification|soak)\/.*\.test\.ts$/.exec(path) ?? [];
  return folder === "verification" ? "cluster" : folder;
}

export function readTestFiles(root: string): TestFiles {
  const paths = readdirSync(join(root, "test"), { recursive: true, encoding: "utf8" }).map((path) => `test/${path}`);
  const code = [IMAGE, ...paths.filter((path) => /\.(ts|[cm]js)$/.test(path))];
  return new Map(code.map((path) => [path, parse(path, readFileSync(join(root, path), "utf8"))]));
}

function parse(path: string, text: string): TestFile {
  const targets = [...text.matchAll(/"(\.\.?\/[^"]+|test\/[^"]+)\.[cm]?js"/g)].map(([, target]) => target!);
  return {
    imports: targets.map((target) => (target.startsWith(".") ? join(dirname(path), target) : target)),
    covers: [...text.matchAll(/^(?:\/\/|#) Covers: (.*)/gm)].flatMap(([, paths]) => paths!.match(/\S+/g) ?? []),
  };
}

/** Returns a file, and all files that import it directly or through others. */
function usersOf(path: string, testFiles: TestFiles): string[] {
  const users = new Set([path]);
  for (const used of users) {
    const name = used.replace(/\.\w+$/, "");
    for (const [file, { imports }] of testFiles) if (imports.includes(name)) users.add(file);
  }
  return [...users];
}
