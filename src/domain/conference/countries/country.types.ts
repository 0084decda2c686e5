import { Field, ObjectType } from "type-graphql";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { alpha3 } from "./country-names.rules.js";
import type { Delegation } from "../delegations/delegation.entity.js";
import { otherNamesOf } from "./find-countries.rules.js";

@ObjectType({
  description: "A country at one conference. Another conference may have another name or bureau for the same country.",
})
@guard(inherited)
@shareable
export class Country {
  @Field(() => String, { description: "ISO 3166-1 alpha-2 code, for example ZM." })
  readonly code: string;

  @Field(() => String, { description: "ISO 3166-1 alpha-3 code, for example ZMB." })
  readonly alpha3: string;

  @Field(() => String, {
    nullable: true,
    description: "National Central Bureau of the country, for example NCB Lusaka; null if not recorded.",
  })
  readonly bureau: string | null;

  @Field(() => [String], {
    description: "Its names in all languages, also the formal, common and abbreviated ones that a mention can use.",
  })
  get knownNames(): string[] {
    return [...new Set([...Object.values(this.namesByTag), ...otherNamesOf(this.code)])];
  }

  /** Names by language tag: ar, en, fr, es. */
  readonly namesByTag: Readonly<Record<string, string>>;

  constructor(code: string, alpha3: string, namesByTag: Readonly<Record<string, string>>, bureau: string | null) {
    this.code = code;
    this.alpha3 = alpha3;
    this.namesByTag = namesByTag;
    this.bureau = bureau;
  }
}

/** Returns the country that a delegation represents; null for an organisation. */
export function countryOf({
  countryCode,
  countryNames,
  bureau,
}: Pick<Delegation, "countryCode" | "countryNames" | "bureau">): Country | null {
  return countryCode && countryNames ? new Country(countryCode, alpha3(countryCode)!, countryNames, bureau) : null;
}
