import { Arg, Ctx, Query, Resolver } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { rejectArgument } from "../../platform/graphql/input.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { alpha3, COUNTRY_CODES, countryNames } from "../conference/countries/country-names.rules.js";
import { Country } from "../conference/countries/country.types.js";
import { isStarter } from "../identity/starter-secrets.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { ListedCountry } from "./conference-import.types.js";
import { MAX_LIST_LENGTH, MAX_LIST_PARTS } from "./read-country-list.rules.js";
import { readListByRegion } from "./read-list-by-region.rules.js";

/** What a person needs who writes a conference file. */
@Resolver()
export class ConferenceImportResolver {
  @guard(signedIn)
  @Query(() => [Country], {
    description: "All countries that a conference file can name, with their official short names, sorted by code.",
  })
  countries(): Country[] {
    return COUNTRY_CODES.map((code) => new Country(code, alpha3(code)!, countryNames(code), null));
  }

  @guard(signedIn)
  @Query(() => [ListedCountry], {
    nullable: true,
    description:
      "Reads a pasted list of countries: names in Arabic, English, French or Spanish, or ISO 3166-1 codes, in lines or with commas, with or without numbering. Returns every name in the order of the list, also unknown and ambiguous ones. Only for administrators of the server and chairs with a `starterSecret`; null for others.",
  })
  async readCountryList(
    @Arg("text", () => String, { description: "The list, with up to 40,000 characters and 2,000 names." }) text: string,
    @Arg("regionNames", () => [String], {
      nullable: true,
      description:
        "The names of the regions that you have already, up to 2,000. Headings such as “Africa:” and a column of regions are read as regions and are not returned as names.",
    })
    regionNames: string[] | null | undefined,
    @Ctx() context: Context,
  ): Promise<ListedCountry[] | null> {
    const { isAdmin, accountId } = viewerOf(context);
    if (!isAdmin && !(await context.reader.read((tx) => isStarter(tx, accountId)))) return null;
    if (regionNames && regionNames.length > MAX_LIST_PARTS)
      rejectArgument("regionNames", `send at most ${MAX_LIST_PARTS} names.`);
    const limits = `a list can have ${MAX_LIST_LENGTH} characters and ${MAX_LIST_PARTS} names.`;
    return readListByRegion(text, regionNames ?? []) ?? rejectArgument("text", limits);
  }
}
