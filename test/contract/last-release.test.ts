/** What the manual of the last release shows still exists, or the changelog has its step. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import {
  KnownFragmentNamesRule,
  NoUnusedFragmentsRule,
  NoUnusedVariablesRule,
  parse,
  specifiedRules,
  validate,
} from "graphql";
import { program } from "../../src/cli/program.js";
import { VARIABLE_NAMES } from "../../src/config.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { publishedSchema } from "../support/published-schema.js";
import { commitOf, hasCommit, LAST_RELEASE } from "../support/releases.js";

const commit = commitOf(LAST_RELEASE);
const git = (...args) => execFileSync("git", args, { cwd: packageRoot(), encoding: "utf8", maxBuffer: Infinity });
const read = (path) => readFileSync(join(packageRoot(), path), "utf8");
const matchesOf = (text, pattern) => [...text.matchAll(pattern)].map(([, match]) => match);
const releasedFiles = (pattern) =>
  git("ls-tree", "-r", "--name-only", commit)
    .match(pattern)
    .map((path) => git("show", `${commit}:${path}`));
const steps = matchesOf(read("CHANGELOG.md").split(`## [${LAST_RELEASE}]`)[0], /`([^`]+)`/g)
  .join(" ")
  .split(/[ .]/);
const withoutStep = (names) => [...new Set(names)].filter((name) => !steps.includes(name));

(hasCommit(commit) ? describe : describe.skip)(`the manual of release ${LAST_RELEASE}`, () => {
  const manual = () => releasedFiles(/^(README|CONTRIBUTING|(docs|deploy|clients)\/(?!decisions).*)\.md$/gm).join("\n");

  it("has only GraphQL that is valid", () => {
    const examples = [
      ...matchesOf(manual(), /^```graphql\n(.*?)^```$/gms),
      ...releasedFiles(/^schema\/operations\/[^/]+\.graphql$/gm),
    ];
    expect(examples.length).toBeGreaterThan(10);
    const ofWholeDocuments = [KnownFragmentNamesRule, NoUnusedFragmentsRule, NoUnusedVariablesRule];
    const rules = specifiedRules.filter((rule) => !ofWholeDocuments.includes(rule));
    const errors = examples
      .flatMap((text) => validate(publishedSchema, parse(text), rules))
      .map(({ message }) => message);
    expect(errors.filter((message) => !steps.includes(matchesOf(message, /"(\w+)"/g)[0]))).toEqual([]);
  });

  it("names only npm scripts that exist", () => {
    const names = matchesOf(manual(), /\bnpm run (?:--silent )?([a-z][\w:-]*)/g);
    expect(names).toContain("walkthrough");
    expect(withoutStep(names.filter((name) => !(name in JSON.parse(read("package.json")).scripts)))).toEqual([]);
  });

  it("names only commands and flags that exist", () => {
    const lines = matchesOf(manual(), /(?:^|`)(?:as_)?rotunda ((?!help)[a-z][^`\n|#]*)/gm);
    expect(lines.length).toBeGreaterThan(30);
    const unknown = lines.flatMap((line) => {
      const words = line.trim().split(/ +/);
      let command = program;
      while (command.commands.length > 0 && /^(?!help)[a-z]/.test(words[0] ?? "")) {
        const name = words.shift();
        command = command.commands.find((one) => one.name() === name);
        if (!command) return name;
      }
      const flags = ["--help", ...command.options.map(({ long }) => long)];
      return words.filter((word) => /^--\w/.test(word) && !flags.includes(word));
    });
    expect(withoutStep(unknown)).toEqual([]);
  });

  it("names only settings that exist", () => {
    const names = matchesOf(releasedFiles(/^\.env\.example$/gm)[0], /^(?:# )?([A-Z_]+)=/gm);
    expect(names).toContain("DATABASE_URL");
    const current = read(".env.example");
    expect(
      withoutStep(names.filter((name) => !VARIABLE_NAMES.includes(name) && !current.includes(`${name}=`))),
    ).toEqual([]);
  });
});
