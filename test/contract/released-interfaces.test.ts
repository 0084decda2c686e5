import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import {
  buildSchema,
  concatAST,
  type DocumentNode,
  parse,
  print,
  separateOperations,
  specifiedRules,
  stripIgnoredCharacters,
  validate,
} from "graphql";
import { breakingChanges, type PublicInterface } from "../../scripts/releases/breaking-changes.js";
import { limitRules, LIMITS } from "../../src/platform/graphql/limits.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { builtSchema } from "../support/built-schema.js";
import { hasCommit, readReleaseFile, releasePath, RELEASES } from "../support/releases.js";

const git = (...args: string[]): string => execFileSync("git", args, { cwd: packageRoot(), encoding: "utf8" });

/** Returns the operations of a commit. Files of examples stand alone, and those in a folder share their fragments. */
function operationsOf(commit: string): [string, DocumentNode][] {
  const groups = new Map<string, DocumentNode[]>();
  for (const path of git("ls-tree", "-r", "--name-only", commit, "schema/operations/").match(/.+\.graphql$/gm)!) {
    const group = dirname(path) === "schema/operations" ? path : dirname(path);
    groups.set(group, [...(groups.get(group) ?? []), parse(git("show", `${commit}:${path}`))]);
  }
  return [...groups.values()].flatMap((documents) => Object.entries(separateOperations(concatAST(documents))));
}

describe.each(RELEASES)("release %s", (version) => {
  it("has only operations that are valid today and within the limits", () => {
    const commit = readReleaseFile(version, "commit").trim();
    if (!hasCommit(commit)) return;
    const operations = operationsOf(commit);
    expect(operations.length).toBeGreaterThan(100);
    const rules = [...specifiedRules, ...limitRules(false)];
    const errors = operations.flatMap(([name, document]) => {
      const sent = parse(stripIgnoredCharacters(print(document)), { maxTokens: LIMITS.tokens });
      return validate(builtSchema, sent, rules).map(({ message }) => `${name}: ${message}`);
    });
    expect(errors).toEqual([]);
  });

  it("has no exception that the changelog does not name", () => {
    const path = releasePath(version, "exceptions.txt");
    const names = (existsSync(path) && readFileSync(path, "utf8").match(/^[\w.]+/gm)) || [];
    const pages = ["CHANGELOG.md", "releases/CHANGELOG.md"];
    const changelog = pages.map((page) => readFileSync(join(packageRoot(), page), "utf8")).join("\n");
    expect(names.filter((name) => !changelog.includes(`\`${name}\``))).toEqual([]);
  });
});

describe("breakingChanges", () => {
  const schema = buildSchema("type Query { a: Int }");
  const released: PublicInterface = {
    programs: ["npm run admin"],
    commands: ["admin list", "admin list --days <value>"],
    required: [],
    variables: ["WEB", "WEB=off"],
    routes: ["GET /files/{id}"],
  };
  const changesOf = (names: Partial<PublicInterface>): string[] =>
    breakingChanges({ schema, names: released }, { schema, names: { ...released, ...names } });

  it("accepts additions, what a new command requires, and another name for a parameter of a route", () => {
    const commands = [...released.commands, "admin list --all", "admin show", "admin show <argument 1>"];
    expect(changesOf({ commands, required: ["admin show <argument 1>"], routes: ["GET /files/{fileId}"] })).toEqual([]);
  });

  it.each([
    ["size: Int", "on: Boolean! = false", []],
    ["size: Int!", "on: Boolean! = false", ["Query.list(size:) has become required."]],
    ["size: Int! = 20", "on: Boolean!", ["Filter.on has become required."]],
    ["size: Int! = 20", "on: Boolean! = true", ["Filter.on changed its default from false to true."]],
  ])("compares the defaults of %s and %s", (argument, field, changes) => {
    const version = (size: string, on: string) => ({
      schema: buildSchema(`type Query { list(${size}, filter: Filter): Int } input Filter { ${on} }`),
      names: released,
    });
    expect(breakingChanges(version("size: Int! = 20", "on: Boolean! = false"), version(argument, field))).toEqual(
      changes,
    );
  });

  it.each<[Partial<PublicInterface>, string]>([
    [{ programs: [] }, "The program `npm run admin` was removed."],
    [{ commands: ["admin list", "admin list --days"] }, "The command `admin list --days <value>` was removed."],
    [{ required: ["admin list --days <value>"] }, "`admin list --days <value>` has become required."],
    [{ variables: ["WEB"] }, "The variable `WEB=off` was removed."],
    [{ routes: ["POST /files/{id}"] }, "The route `GET /files/{id}` was removed."],
  ])("reports %j", (names, message) => {
    expect(changesOf(names)).toEqual([message]);
  });
});
