import { readFileSync } from "node:fs";
import { join } from "node:path";
import { BREAK, parse, print, visit } from "graphql";
import { packageRoot } from "../../src/platform/package-root.js";

/** The fields that the example app selects of its round table. */
export const EXAMPLE_FIELDS = readExampleFields();

/** The same with the quorum and the names of all seats, in the language `$locale`. */
export const WITH_SEATS = `quorum { isMet } seats { id isPresent delegation { name(locale: $locale) } } ${EXAMPLE_FIELDS}`;

function readExampleFields(): string {
  const document = parse(readFileSync(join(packageRoot(), "clients", "examples", "app", "breakout.graphql"), "utf8"));
  let fields = "";
  visit(document, {
    Field({ name, selectionSet }) {
      if (name.value !== "roundTable") return undefined;
      fields = selectionSet!.selections.map(print).join("\n");
      return BREAK;
    },
  });
  return fields;
}
