import { readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import { buildSchema, extendSchema, type GraphQLSchema, parse } from "graphql";
import { readExamples } from "../../clients/playground/examples.mjs";
import { readModules } from "../../clients/reference/modules.mjs";
import { renderReference } from "../../clients/reference/pages.mjs";
import { CORE_OPERATIONS as coreOperations } from "../../src/server/core-list.js";
import { rootFields } from "../support/published-schema.js";

const schema = buildSchema(readFileSync("schema/schema.graphql", "utf8"));
const coreSchema = buildSchema(readFileSync("schema/core.graphql", "utf8"));
const introduction = readFileSync("clients/reference/introduction.html", "utf8");
const examples = readExamples();

function render(schema: GraphQLSchema) {
  const modules = readModules(schema, "src");
  return { modules, ...renderReference({ schema, coreSchema, coreOperations, modules, examples, introduction }) };
}

describe("the API reference", () => {
  const { modules, navigation, pages, names, core } = render(schema);
  const namesIn = (wanted: string): string[] =>
    modules.find(({ id }) => id === wanted)?.operations.map(({ field }) => field.name) ?? [];

  it("lists each operation under its module, which has a title in clients/reference/modules.mjs", () => {
    expect(namesIn("other")).toEqual([]);
    expect(namesIn("ballot")).toEqual(expect.arrayContaining(["ballot", "castVote", "castSecretVote"]));
    expect(namesIn("feed")).toContain("roundTableEvents");
    expect(namesIn("comments")).toContain("postComment");
  });

  it("shows the groups of src/server/modules.ts in its menu and its introduction", () => {
    const groups = [
      "People and rooms",
      "Preparation",
      "Texts",
      "The sitting",
      "Results",
      "Ways in and out",
      "Extensions",
    ];
    expect(navigation.match(/(?<=<strong>)[^<]+/g)).toEqual(groups);
    expect(pages[""]!.split("Operations by topic")[1]!.match(/(?<=<h3>)[^<]+/g)).toEqual(groups);
    const texts = navigation.split("<strong>")[3]!.match(/(?<=module\/)[\w-]+/g);
    expect(texts).toEqual(["recommendation", "comments", "corrigenda", "forwarding", "conclusions"]);
  });

  it("opens with the operations of the core, which are also the core's menu", () => {
    const pathsIn = (html: string) => html.match(/(?<=href="#\/)(query|mutation|subscription)\/\w+/g)!;
    const paths = pathsIn(core.pages[""]!.split("<h2>")[1]!);
    expect(paths.toSorted()).toEqual(
      rootFields(coreSchema)
        .map(({ kind, name }) => `${kind}/${name}`)
        .sort(),
    );
    expect(paths.slice(0, 3)).toEqual(["mutation/signIn", "query/viewer", "subscription/liveMyRoundTable"]);
    expect(pathsIn(pages[""]!.split("<h2>")[1]!)).toEqual(paths);
    expect(pathsIn(core.navigation)).toEqual(paths);
    expect(paths).toContain("mutation/castVote");
  });

  it("has an example from schema/operations for each operation", () => {
    const paths = modules.flatMap(({ operations }) => operations.map(({ kind, field }) => `${kind}/${field.name}`));
    expect(paths.filter((path) => !pages[path]!.includes("<h2>Example</h2>"))).toEqual([]);
  });

  it("has no link to a page or field that does not exist", () => {
    const known = new Set([...Object.keys(pages), ...names.map(({ path }) => path)]);
    const html = navigation + core.navigation + [pages, core.pages].flatMap(Object.values).join();
    const linked = new Set([...html.matchAll(/href="#\/([^"]*)"/g)].map(([, path]) => path!));
    expect(linked.size).toBeGreaterThan(1_000);
    expect([...linked].filter((path) => !known.has(path))).toEqual([]);
  });

  it("shows a new operation even if its module is unknown, and its description as text", () => {
    const more = parse('extend type Mutation { "Rings <b>`twice`</b>." ring(times: Int = 2): Boolean }');
    const { pages } = render(extendSchema(schema, more));
    expect(pages["module/other"]).toContain('href="#/mutation/ring"');
    expect(pages["mutation/ring"]).toContain("Rings &#60;b&#62;<code>twice</code>");
    expect(pages["mutation/ring"]).toContain("= <code>2</code>");
  });
});
