import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildSchema, parse, visit } from "graphql";
import { variablesOf } from "./variables.mjs";

/** The groups of the examples menu by file, in the order of the menu. Other files come last, under their own names. */
const GROUPS = {
  live: "Start here",
  split: "Splitting by region",
  contract: "The main job",
  joining: "Starting and joining",
  more: "More of the main job",
  sitting: "Chairing a sitting",
  ballots: "Ballots in every mode",
  secret: "Secret ballots",
  motions: "Motions",
  breakout: "Ideas and priorities",
  "straw-polls": "Straw polls",
  texts: "Texts and amendments",
  corrections: "Checking and withdrawing texts",
  drafting: "Drafting on the screen",
  comments: "Comments",
  translation: "Translation",
  search: "Search",
  delegations: "Delegations and quorum",
  speaking: "Speakers",
  presentations: "Questions and polls",
  programme: "Programme and agenda",
  consultation: "Consultations",
  bilaterals: "Bilateral meetings",
  notices: "Notices and announcements",
  plenary: "To the plenary",
  corrigenda: "Corrigenda",
  files: "Files and records",
  "follow-up": "After the conference",
  webhooks: "Webhooks",
  structure: "Regions, delegations and round tables",
  administration: "Setting up",
  access: "Sessions, codes and invitations",
  "api-tokens": "API tokens",
  "personal-data": "Personal data",
  trail: "Audit trail",
};

const OPERATIONS = fileURLToPath(new URL("../../schema/operations", import.meta.url));

/**
 * Returns every operation of `schema/operations/*.graphql` as a complete document: its text with the comments above it, then the
 * fragments that it uses. `field` is the first root field that it selects.
 *
 * @returns {{ name: string, group: string, about: string, kind: string, field: string, query: string, variables: string }[]}
 */
export function readExamples() {
  const schema = buildSchema(readFileSync(join(OPERATIONS, "../schema.graphql"), "utf8"), { assumeValid: true });
  const files = readdirSync(OPERATIONS).filter((file) => file.endsWith(".graphql"));
  const order = Object.keys(GROUPS);
  const placeOf = (file) => (order.indexOf(nameOf(file)) + order.length + 1) % (order.length + 1);
  files.sort((a, b) => placeOf(a) - placeOf(b) || (a < b ? -1 : 1));
  return files.flatMap((file) => {
    const source = readFileSync(join(OPERATIONS, file), "utf8");
    const definitions = parse(source).definitions;
    const fragments = new Map(definitions.filter(isFragment).map((fragment) => [fragment.name.value, fragment]));
    const operations = definitions.filter((definition) => definition.kind === "OperationDefinition" && definition.name);
    return operations.map((operation) => ({
      group: GROUPS[nameOf(file)] ?? nameOf(file),
      ...toExample(operation, fragments, source, schema),
    }));
  });
}

const nameOf = (file) => file.replace(/\.graphql$/, "");
const isFragment = (definition) => definition.kind === "FragmentDefinition";

function toExample(operation, fragments, source, schema) {
  const name = operation.name.value;
  const needed = [...neededFragments(operation, fragments)].map((fragment) => textOf(fragment, source));
  const about = commentAbove(operation, source);
  return {
    name,
    about: about.replace(/^# ?/gm, ""),
    kind: operation.operation,
    field: operation.selectionSet.selections[0].name?.value,
    query: [about + (about && "\n") + textOf(operation, source), ...needed].join("\n\n") + "\n",
    variables: JSON.stringify(variablesOf(schema, operation), null, 2),
  };
}

function neededFragments(node, fragments, found = new Set()) {
  visit(node, {
    FragmentSpread(spread) {
      const fragment = fragments.get(spread.name.value);
      if (!fragment) throw new Error(`The fragment ${spread.name.value} is not in the same file.`);
      if (found.has(fragment)) return;
      found.add(fragment);
      neededFragments(fragment, fragments, found);
    },
  });
  return found;
}

const textOf = (node, source) => source.slice(node.loc.start, node.loc.end);

/** Returns the comment lines directly above a definition. A comment followed by an empty line belongs to the file. */
function commentAbove(node, source) {
  const lines = source.slice(0, node.loc.start).replace(/\n$/, "").split("\n");
  const comments = [];
  while (lines.at(-1)?.startsWith("#")) comments.unshift(lines.pop());
  return comments.join("\n");
}
