import type { Locale } from "../phrases.js";

/** Our own choice among the four working languages, by ISO 3166-1 code. All other delegations work in English. */
const COUNTRIES: Readonly<Record<Exclude<Locale, "EN">, string>> = {
  FR: "BE BF BI BJ CD CF CG CH CI CM CV DJ FR GA GN GW HT KH LA LB LU MC MG ML NE SN ST TD TG TN VU",
  ES: "AD AR BO CL CO CR CU DO EC ES GQ GT HN MX NI PA PE PY SV UY VE",
  AR: "AE BH DZ EG ER IQ JO KM KW LY MA MR OM PS QA SA SD SO SY YE",
};

/** Returns the language in which the simulated delegation of a country writes and reads. */
export function languageOf(country: string): Locale {
  return (["FR", "ES", "AR"] as const).find((one) => COUNTRIES[one].split(" ").includes(country.toUpperCase())) ?? "EN";
}
