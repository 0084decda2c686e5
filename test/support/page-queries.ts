import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { packageRoot } from "../../src/platform/package-root.js";

/** Returns the names of the operations in a file of the web app and in all that it imports, at once or later. */
export function operationsReachedFrom(entry: string, isLeftOut: (file: string) => boolean): Set<string> {
  const root = join(packageRoot(), "clients/web/src");
  const files = new Set([entry]);
  const names = new Set<string>();
  for (const file of files) {
    const source = readFileSync(join(root, file), "utf8").replaceAll(/^import type [^;]+;/gm, "");
    for (const [, name] of source.matchAll(/\b([A-Z]\w+)Document\b/g)) names.add(name!);
    for (const [, path] of source.matchAll(/(?:from |import\(\s*)"(\.[^"]+)\.js"/g))
      for (const next of [".ts", ".tsx"].map((ending) => join(dirname(file), path + ending)))
        if (!next.startsWith("api/generated/") && !isLeftOut(next) && existsSync(join(root, next))) files.add(next);
  }
  return names;
}
