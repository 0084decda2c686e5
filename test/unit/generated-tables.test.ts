import { expect, it } from "@jest/globals";
import { markdownTable, withTables } from "../../scripts/docs/markdown.js";
import { jsonSchemaText, valuesAt } from "../../src/domain/conference-import/file/json-schema.rules.js";

const PAGE = "Before\n<!-- generated: a -->\n| edited |\n<!-- /generated -->\nAfter";

it("replaces an edited table, and keeps the rest of the page", () => {
  const page = withTables(PAGE, { a: markdownTable(["what", "limit"], [["x | y", 1000]]) });
  const table = "| what | limit |\n| --- | --- |\n| x \\| y | 1,000 |";
  expect(page).toBe(`Before\n<!-- generated: a -->\n\n${table}\n\n<!-- /generated -->\nAfter`);
});

it("refuses a table without a place, and a place without a table", () => {
  expect(() => withTables(PAGE, { a: "", b: "" })).toThrow("no place for these tables: b");
  expect(() => withTables(PAGE, {})).toThrow('"a" is unknown');
});

it("describes each key of a conference file by itself, also where keys share their format", () => {
  const schema = JSON.parse(jsonSchemaText());
  const descriptionAt = (path: string): unknown => valuesAt(schema, path)[0]!.description;
  expect([descriptionAt("conference.startsOn"), descriptionAt("conference.endsOn")]).toEqual([
    "The first day.",
    "The last day.",
  ]);
  expect(schema.properties.roundTables.items.required).toContain("seats");
  expect(() => valuesAt(schema, "conference.citty")).toThrow("has no key conference.citty");
});
