import { isUuid } from "../kernel/ids.js";
import { RequestError } from "./errors.js";
import { rejectArgument } from "./input.js";

/** The most ids in each list of a filter. */
export const MAX_FILTER_IDS = 100;

/** Checks the list `name` of an argument `filterBy`, and returns its ids in lower case; null if it is not given. */
export function readFilterIds(name: string, ids: readonly string[] | null | undefined): ReadonlySet<string> | null {
  if (!ids) return null;
  if (ids.length > MAX_FILTER_IDS)
    throw new RequestError("LIMIT_EXCEEDED", `filterBy.${name}: send at most ${MAX_FILTER_IDS} ids.`, {
      limit: MAX_FILTER_IDS,
    });
  if (!ids.every(isUuid)) rejectArgument(`filterBy.${name}`, "each value must be the id of an object.");
  return new Set(ids.map((id) => id.toLowerCase()));
}
