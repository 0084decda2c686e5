import type { DocumentNode } from "graphql";
import { problem } from "./error-handling.js";

/** Its code is one that `load` already knows as a reason. */
export const MISSING_AFTER = problem(
  "CURSOR_EXPIRED",
  "The subscription has no $after, so it cannot get the events that it misses, and loads again instead. Declare $after and pass it to the argument `after`.",
);

/** False for anything that is no document, such as the id of a stored one for a program's own transport. */
export function lacksAfter(query: unknown): boolean {
  if (typeof query === "string" || query instanceof String)
    return query.includes("{") && !/\$\s*after\b/.test(query.replace(/"(?:\\.|[^"\\\n])*"|#.*/g, ""));
  const variables = (query as Partial<DocumentNode> | null)?.definitions?.flatMap((definition) =>
    "operation" in definition ? (definition.variableDefinitions ?? []) : [],
  );
  return variables?.every(({ variable }) => variable.name.value !== "after") ?? false;
}
