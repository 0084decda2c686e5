import { language } from "../../../messages/messages.js";
import type { Delegation } from "./conference-draft.js";

/** Returns the name of a delegation of the form in the current language. `countries` has the names by code. */
export function delegationName(delegation: Delegation, countries: ReadonlyMap<string, string>): string {
  const { names, country, organisation } = delegation;
  return names?.[language()] ?? countries.get(country ?? "") ?? organisation ?? country ?? "";
}
