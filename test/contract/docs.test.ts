import { describe, expect, it } from "@jest/globals";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { readGroups } from "../../clients/reference/modules.mjs";
import { readConfig, VARIABLE_NAMES } from "../../src/config.js";
import type { Infrastructure } from "../../src/server/infrastructure.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { startupBanner } from "../../src/server/startup-banner.js";
import { hintsOf, linksOf } from "../support/doc-links.js";
import { itForAll } from "../support/for-all.js";
import { exampleOperations } from "../support/operations.js";

const root = packageRoot();
const read = (path: string): string => readFileSync(join(root, path), "utf8");

function filesBelow(folder: string): string[] {
  const skipped = new Set(["node_modules", "dist", ".data", ".git", "coverage"]);
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (skipped.has(entry.name)) return [];
    return entry.isDirectory() ? [`${path}/`, ...filesBelow(path)] : [path];
  });
}

const FILES = filesBelow("");
const PAGES = FILES.filter((path) => path.endsWith(".md"));
const DOCS = FILES.filter((path) =>
  /^([A-Z]+\.md|(docs|src)\/.*\.md|clients\/web\/README\.md|data\/demo\/README\.md)$/.test(path),
);
const TRANSLATION = /\.(ar|es|fr)\.md$/;
/** Created at run time, or examples of files that do not exist here. */
const NOT_IN_THE_TREE = /^(dist|\.data|node_modules|traces)\b|^(watch\.mjs|\.env)$/;
/** Shell variables in examples. */
const SHELL_VARIABLES = ["TOKEN", "VITE_ROTUNDA_URL"];
/** Node, the scheduled backup and the shell of an operator read these, not the server. */
const OTHER_VARIABLES = [
  ...["NODE_USE_ENV_PROXY", "HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY", "OWNER_URL"],
  ...read("deploy/backup.env").match(/\w+(?==)/g)!,
];

interface Block {
  readonly language: string;
  readonly text: string;
}

const blocksOf = (doc: string): Block[] =>
  [...read(doc).matchAll(/^```(\w*)\n([\s\S]*?)^```$/gm)].map(([, language, text]) => ({
    language: language!,
    text: text!,
  }));
const proseOf = (doc: string): string => read(doc).replace(/^```\w*\n[\s\S]*?^```$/gm, "");
const spansOf = (doc: string): string[] => [...proseOf(doc).matchAll(/`([^`\n]+)`/g)].map(([, span]) => span!);
const codeOf = (doc: string): string => [...spansOf(doc), ...blocksOf(doc).map(({ text }) => text)].join("\n");
const anchorsOf = (doc: string): string[] =>
  [...proseOf(doc).matchAll(/^#+ (.+)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\w -]/g, "")
      .replaceAll(" ", "-"),
  );
const isInTree = (path: string): boolean => FILES.some((file) => file === path || file.endsWith(`/${path}`));

/** npm adds the last two to every package. */
const PACKAGED = [...(JSON.parse(read("package.json")) as { files: string[] }).files, "README.md", "LICENSE"];
const isPackaged = (path: string): boolean =>
  existsSync(join(root, path)) && PACKAGED.some((entry) => `${path}/`.startsWith(`${entry}/`));

describe("each page", () => {
  itForAll("links only to files that exist, also in the npm package", PAGES, String, (doc) => {
    expect(linksOf(root, doc).filter((path) => !isPackaged(path))).toEqual([]);
  });

  itForAll("links only to existing headings", PAGES, String, (doc) => {
    const links = [...proseOf(doc).matchAll(/\]\((?!https?:)([^)#\s]*)#([^)\s]+)\)/g)];
    const broken = links.filter(
      ([, file, anchor]) => !anchorsOf(file ? join(dirname(doc), file) : doc).includes(anchor!),
    );
    expect(broken.map(([link]) => link)).toEqual([]);
  });
});

// Released migrations never change, so their comments keep the paths of their time.
it("hints, descriptions and comments name only pages that the npm package has", () => {
  const sources = FILES.filter((path) =>
    /^((src|clients|scripts|schema|deploy|bench)\/.*[^/]|compose\.yaml|\.env\.example)$/.test(path),
  );
  const named = sources.flatMap((file) => hintsOf(root, file));
  expect(named).toContain("docs/using/set-up.md");
  expect(named.filter((path) => !isPackaged(path))).toEqual([]);
});

it("docs/README.md links to every page of the manual", () => {
  const linked = linksOf(root, "docs/README.md");
  const pages = PAGES.filter((path) => /^docs\/(?!decisions\/|README)/.test(path) && !TRANSLATION.test(path));
  expect(pages.filter((path) => !linked.includes(path))).toEqual([]);
});

it("a translated page has the headings, links and pictures of the English one", () => {
  const outlineOf = (doc: string) => [proseOf(doc).match(/^#+ /gm), linksOf(root, doc).toSorted()];
  for (const doc of PAGES.filter((path) => TRANSLATION.test(path)))
    expect([doc, outlineOf(doc)]).toEqual([doc, outlineOf(doc.replace(TRANSLATION, ".md"))]);
});

const programs = FILES.filter((path) => /^(scripts|test)\/.*\.(ts|mjs)$/.test(path)).map(read);
const ofScripts = [...programs.join("\n").matchAll(/(?:process\.env(?:\.|\["?)|variable(?::| =) ")(\w+)/g)].map(
  ([, name]) => name!,
);
const known = new Set([...VARIABLE_NAMES, ...ofScripts, ...SHELL_VARIABLES, ...OTHER_VARIABLES]);
const source = FILES.filter((path) => /^(src|scripts|schema|clients\/sdk)\/.*\.(ts|graphql)$/.test(path))
  .map(read)
  .join("\n");
const wordsOfSource = new Set(source.match(/\b[A-Z][A-Z_]{2,}\b/g));

describe("each document", () => {
  itForAll("mentions only existing npm commands", DOCS, String, (doc) => {
    const { scripts } = JSON.parse(read("package.json")) as { scripts: Record<string, string> };
    const commands = [...codeOf(doc).matchAll(/\bnpm (?:run (?:--silent )?)?([a-z][\w:-]*)/g)].map(([, name]) => name!);
    expect(commands.filter((name) => !(name in scripts) && !["run", "ci", "pack", "install"].includes(name))).toEqual(
      [],
    );
  });

  itForAll("mentions only existing files and folders", DOCS, String, (doc) => {
    const names = spansOf(doc).filter((span) =>
      /^[\w-]?[\w./-]*(\/|\.(ts|mjs|cjs|js|md|json|graphql|css))$/.test(span),
    );
    const wrong = names.filter((name) => !/^(\.[a-z]+\.ts|\/.*)$/.test(name) && !isInTree(name));
    expect(wrong.filter((name) => !NOT_IN_THE_TREE.test(name))).toEqual([]);
  });

  itForAll("mentions only existing environment variables, codes and states", DOCS, String, (doc) => {
    const assigned = [...codeOf(doc).matchAll(/(?<![\w.-])([A-Z][A-Z_]{2,})=/g)].map(([, name]) => name!);
    expect(assigned.filter((name) => !known.has(name))).toEqual([]);
    // Other words in capitals are states or codes. They must exist in the source.
    const words = spansOf(doc).filter((span) => /^[A-Z][A-Z_]{2,}$/.test(span) && !known.has(span));
    expect(words.filter((word) => !wordsOfSource.has(word))).toEqual([]);
  });

  itForAll("contains no local paths or registries", DOCS, String, (doc) => {
    expect(read(doc)).not.toMatch(/\/(work|root|tmp|var\/tmp)\/|registry\.|localhost:(?!4040)\d/);
  });
});

it("docs/testing.md quotes test/api/example.test.ts exactly", () => {
  const [example] = blocksOf("docs/testing.md").filter(({ language }) => language === "ts");
  expect(example!.text).toBe(read("test/api/example.test.ts"));
});

describe("README.md and the start of docs/demo.md", () => {
  it("name the addresses and access codes that npm start prints", async () => {
    const signIns = { signIn: async () => ({ accessToken: "eyJhbGciOi…" }) };
    const banner = await startupBanner({
      config: readConfig({}),
      infrastructure: { signIns } as unknown as Infrastructure,
      address: "http://127.0.0.1:4000",
      demo: true,
      milliseconds: 1_900,
    });
    const [start] = read("docs/demo.md").split("## The live meeting");
    const named = (read("README.md") + start).match(/demo-[\w-]+|http:\/\/127[^>]+/g)!;
    expect(named.length).toBeGreaterThan(4);
    expect(named.filter((name) => !banner.includes(name))).toEqual([]);
  });
});

describe("docs/api/playground.md", () => {
  it("mentions only existing examples", () => {
    const named = [...read("docs/api/playground.md").matchAll(/`([A-Z][A-Za-z]+)`/g)].map(([, name]) => name!);
    const known = new Set(exampleOperations.map(({ name }) => name));
    expect(named.length).toBeGreaterThan(20);
    expect(named.filter((name) => !known.has(name))).toEqual([]);
  });
});

describe("ARCHITECTURE.md", () => {
  it("has the groups and the order of src/server/modules.ts", () => {
    const groups = [...read("ARCHITECTURE.md").matchAll(/^### (.+)\n([^#]+)/gm)];
    const listed = groups.flatMap(([, group, list]) => list!.match(/(?<=^- `)[\w-]+/gm)!.map((id) => [id, group]));
    expect(groups).toHaveLength(7);
    expect(listed).toEqual([...readGroups(join(root, "src"))]);
  });

  it("lists as extensions exactly the folders of src/extensions/", () => {
    const listed = [...readGroups(join(root, "src"))].flatMap(([id, group]) => (group === "Extensions" ? id : []));
    const folders = FILES.filter((path) => path.endsWith("/") && dirname(path) === "src/extensions");
    expect(listed.sort()).toEqual(folders.map((path) => basename(path)).sort());
  });

  it("describes every module", () => {
    const foldersIn = (folder: string): string[] =>
      FILES.filter((path) => path.endsWith("/") && dirname(path) === folder);
    const modules = [
      ...foldersIn("src"),
      ...["src/domain", "src/extensions", "src/platform"].flatMap(foldersIn).map((path) => `${basename(path)}/`),
    ];
    expect(modules.length).toBeGreaterThan(20);
    const text = read("ARCHITECTURE.md");
    expect(modules.filter((name) => !text.includes(`\`${name}\``))).toEqual([]);
  });
});
