import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** Returns the files and folders to which a Markdown page links. All paths are relative to `root`. */
export function linksOf(root: string, page: string): string[] {
  const prose = readFileSync(join(root, page), "utf8").replace(/^```\w*\n[\s\S]*?^```$/gm, "");
  return [...prose.matchAll(/\]\((?!https?:|#)([^)#\s]+)[^)]*\)/g)].map(([, target]) => join(dirname(page), target!));
}

/** Returns the pages that a hint, description or comment names, and the files that it passes to `packageFile()`. */
export function hintsOf(root: string, file: string): string[] {
  const text = readFileSync(join(root, file), "utf8");
  return text.match(/(?<=packageFile\(")[^"]+|\b(docs|deploy|data|releases)\/[\w/-]+\.md\b/g) ?? [];
}
