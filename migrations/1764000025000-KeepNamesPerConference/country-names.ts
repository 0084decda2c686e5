// A frozen copy for the migration of this folder. Never change it (docs/decisions/0035-releases-and-upgrades.md).
import { COUNTRY_LIST } from "./country-list.js";

/** The names of a country by language tag. */
export type NamesByTag = Readonly<Record<string, string>>;

/** Returns the official short names of a country. A country that is not in the list is named by its code. */
export function countryNames(code: string): NamesByTag {
  const [, en = code, fr = code, es = code, ar = code] = columnsOf(code);
  return { ar, en, fr, es };
}

/** Returns the alpha-3 code for an alpha-2 code; undefined if there is no such country. */
export function alpha3(code: string): string | undefined {
  return columnsOf(code)[0]?.split(" ")[1];
}

function columnsOf(code: string): string[] {
  const line = COUNTRY_LIST.split("\n").find((one) => one.startsWith(`${code} `));
  return line?.split("|") ?? [];
}
