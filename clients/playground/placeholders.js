import { fillIn, SOURCE_OF } from "./known-ids.js";
import { readable } from "./transport.js";

/**
 * Replaces placeholders in the variables with ids from earlier responses. The editor keeps the placeholders, so that the next run
 * gets newer ids. `filled` names the replacements, without the values of codes and tokens. Throws if an id is not known yet.
 *
 * @type {(original: object | undefined) => { variables: object | undefined, filled: string[] }}
 */
export function fillPlaceholders(original) {
  const { variables, filled, missing } = fillIn(original);
  if (missing.length > 0) throw readable(missing.map(missingMessage).join("\n"));
  return { variables, filled: [...filled].map(([name, value]) => (name.endsWith("Id") ? `${name} ${value}` : name)) };
}

/** @type {(name: string) => string} */
function missingMessage(name) {
  if (name === "ballotId")
    return `No ballot is open, or this page has not seen it yet. When the chair has run OpenBallot, ${SOURCE_OF[name]} finds its id.`;
  return `${name} is still a placeholder. Run ${SOURCE_OF[name] ?? "a query that returns one"} first and run this again: it is filled in then.`;
}
