import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { SCHEMA_ADDRESSES } from "../schema-file.js";

export const MANUAL_PATH = "/docs/";
export const SEARCH_PATH = `${MANUAL_PATH}search`;
export const FIRST_PAGE = "docs/README.md";

/** What the manual consists of. Files are named by their paths in the package, and folders end with a slash. */
export interface Contents {
  readonly root: string;
  /** The file of each address. */
  readonly files: ReadonlyMap<string, string>;
  /** The address of each file to which a page may link. */
  readonly addresses: ReadonlyMap<string, string>;
}

/** Finds all that links lead to from the first page. No other file of the package is served. */
export function readContents(root: string, introspection: boolean): Contents {
  const files = new Map<string, string>();
  const addresses = new Map<string, string>(introspection ? SCHEMA_ADDRESSES : []);
  const linked = new Set([FIRST_PAGE]);
  for (const file of linked) {
    if (SCHEMA_ADDRESSES.has(file) || file.startsWith("../") || !existsSync(join(root, file))) continue;
    const path = file.startsWith("docs/") ? `/${file}` : `${MANUAL_PATH}package/${file}`;
    const address = path.replace(/(README)?\.md$/, "");
    addresses.set(file, address);
    for (const spelling of [address, address.replace(/\/$/, ""), path]) files.set(spelling, file);
    if (!isPage(file)) continue;
    for (const target of linksIn(file, markdownOf(root, file))) linked.add(target);
  }
  return { root, files, addresses };
}

export const isPage = (file: string): boolean => /(\.md|\/)$/.test(file);

/** Returns the file that a relative link on a page means. */
export const targetOf = (page: string, link: string): string => posix.join(page.replace(/[^/]*$/, ""), link);

/** Returns the files to which a part of a page links, in its order. */
export const linksIn = (page: string, markdown: string): string[] =>
  [...markdown.matchAll(/\]\(([\w./-]+)[#)]/g)].map(([, link]) => targetOf(page, link!));

/** The page of a folder lists the pages in it. */
export function markdownOf(root: string, page: string): string {
  if (!page.endsWith("/")) return readFileSync(join(root, page), "utf8");
  const names = readdirSync(join(root, page)).filter((name) => /^[\w-]+\.md$/.test(name));
  const links = names.toSorted().map((name) => `- [${titleOf(markdownOf(root, page + name))}](${name})`);
  return [`# ${posix.basename(page).replace(/^./, (letter) => letter.toUpperCase())}`, ...links].join("\n");
}

export const titleOf = (markdown: string): string => /^# (.+)/m.exec(markdown)?.[1]!.replaceAll("`", "") ?? "";
