import { exampleInput } from "../../clients/playground/inputs.mjs";
import { publishedSchema, SOME_UUID } from "./published-schema.js";

export type Values = Record<string, unknown>;

const PLACEHOLDER = /"<(\w+)>"/g;

/** Returns the example input of a mutation with these ids, and never as a dry run. Other ids are those of nothing. */
export function validInput(mutation: string, ids: Readonly<Values>): Values {
  const input = exampleInput(publishedSchema, mutation);
  if ("dryRun" in input) input["dryRun"] = false;
  return JSON.parse(JSON.stringify(input).replace(PLACEHOLDER, (_, name) => JSON.stringify(ids[name] ?? SOME_UUID)));
}

/** Returns the names of the ids in the example input of a mutation. */
export function idsNeededBy(mutation: string): string[] {
  const matches = JSON.stringify(exampleInput(publishedSchema, mutation)).matchAll(PLACEHOLDER);
  return [...matches].map(([, name]) => name!);
}
