import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { itForAll } from "../support/for-all.js";

const read = (path: string): string => readFileSync(join(packageRoot(), path), "utf8");

const GUIDES = ["docs/using/chair-a-sitting.md", "docs/using/take-part.md", "docs/using/set-up.md"];
const MESSAGES = new Set(
  Object.values<string>(JSON.parse(read("clients/web/messages/en.json"))).map((message) =>
    message.replace(/\{\w+\}/g, "{}"),
  ),
);
/** What the guides put in the placeholder of a message. A wildcard would let "{a}: {b}" match wrong labels. */
const EXAMPLE = /(Angola|A\.1|\d+)$|\d+(?= of )/g;
/** Such as openBallot, RoundTable, GraphQL, ROLL_CALL and API. Names of one word, such as "ballot", are also English. */
const API_NAME = /\w*[a-z][A-Z]\w*|\b[A-Z][A-Z_]{2,}\b/g;
const LINK_TARGET = /\]\([^)]+\)/g;
const BOLD = /\*\*([^*]+)\*\*/g;

describe.each(GUIDES)("%s", (guide) => {
  const text = read(guide).replace(/\s+/g, " ");

  it("has only labels of the web app in bold", () => {
    const labels = [...text.matchAll(BOLD)].map(([, label]) => label!);
    expect(labels.length).toBeGreaterThan(10);
    // A button that opens a dialog can add the dots itself.
    const isKnown = (label: string): boolean => MESSAGES.has(label) || MESSAGES.has(label.replace(/ …$/, ""));
    expect(labels.filter((label) => !MESSAGES.has(label) && !isKnown(label.replace(EXAMPLE, "{}")))).toEqual([]);
  });

  it("contains no code and no name of the API", () => {
    expect(text.match(/`[^`]*`|<code/g)).toBeNull();
    expect(text.replace(BOLD, "").replace(LINK_TARGET, "").match(API_NAME)).toBeNull();
  });
});

const WITH_BOLD_LABELS = [
  "breakout",
  "change-a-conference",
  "delegate-lists",
  "drafting",
  "e-mail",
  "files",
  "one-laptop",
  "plenary",
  "quick-round-table",
  "regions",
  "slips",
  "texts",
  "word-and-pdf",
];

it.each([...GUIDES, ...WITH_BOLD_LABELS.map((name) => `docs/using/${name}.md`), "docs/demo.md"])(
  "%s has no label of the web app in quotation marks",
  (guide) => {
    const quoted = [
      ...read(guide)
        .replace(/\s+/g, " ")
        .matchAll(/"([^"]+)"/g),
    ].map(([, words]) => words!);
    expect(quoted.filter((words) => MESSAGES.has(words.replace(/ …$/, "")))).toEqual([]);
  },
);

it.each(GUIDES)("%s has pictures", (guide) => {
  expect(read(guide)).toMatch(/!\[[^\]]+\]\(\.\.\/pictures\/[\w-]+\.png\)/);
});

const TRANSLATIONS = readdirSync(join(packageRoot(), "docs/using")).filter((name) => /\.(ar|es|fr)\.md$/.test(name));

itForAll("translations have only labels of the web app in bold, in their language", TRANSLATIONS, String, (name) => {
  const plain = (words: string): string => words.replace(/\s+/g, " ").replace(/\{\w+\}|Angola|أنغولا|\d+/g, "{}");
  const messages = Object.values<string>(JSON.parse(read(`clients/web/messages/${name.split(".")[1]}.json`)));
  const known = new Set(messages.map(plain));
  const labels = [...read(`docs/using/${name}`).matchAll(BOLD)].map(([, label]) => plain(label!));
  expect(labels.filter((label) => !known.has(label))).toEqual([]);
});
