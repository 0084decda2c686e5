import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { type ObjectTypeDefinitionNode, parse } from "graphql";
import { packageRoot } from "../../src/platform/package-root.js";
import { readReleaseFile, RELEASES } from "../support/releases.js";

/** Plain data has `create`, `add`, `change` and `remove`. Released names with these synonyms stay; new names do not use them. */
const SYNONYMS = ["delete", "discard", "edit", "make", "rename", "revise", "save", "set"];

/** Add a verb here only for a step of the procedure that no released verb describes. */
const NEW_VERBS: readonly string[] = [];

const released = mutationsIn(readReleaseFile(RELEASES.at(-1)!, "schema.graphql"));
const verbs = [...released.map(verbOf).filter((verb) => !SYNONYMS.includes(verb)), ...NEW_VERBS];

it("begins each new mutation with create, add, change, remove or a known verb of the procedure", () => {
  const current = mutationsIn(readFileSync(join(packageRoot(), "schema", "schema.graphql"), "utf8"));
  expect(current).toContain("castVote");
  expect(current.filter(isMisnamed)).toEqual([]);
});

it("refuses synonyms and unknown verbs only in new names", () => {
  const names = ["deleteWebhook", "changeWebhook", "openRoom", "deleteRegion", "updateRegion"];
  expect(names.filter(isMisnamed)).toEqual(["deleteRegion", "updateRegion"]);
});

function isMisnamed(name: string): boolean {
  return !released.includes(name) && !verbs.includes(verbOf(name));
}

function verbOf(name: string): string {
  return /^[a-z]*/.exec(name)![0];
}

/** Parses only this type, because the whole schema is large. */
function mutationsIn(schema: string): string[] {
  const [type] = parse(/^type Mutation \{$.*?^\}$/ms.exec(schema)![0]).definitions;
  return (type as ObjectTypeDefinitionNode).fields!.map(({ name }) => name.value);
}
