import { Field, ID, ObjectType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Country } from "../conference/countries/country.types.js";
import type { Translations } from "../../platform/graphql/locale.js";

@ObjectType("Joining", { description: "How people without an access code can ask to join a conference." })
@guard(inherited)
@shareable
export class JoiningObject {
  @Field(() => Boolean, { description: "Whether people can ask now." })
  isOpen!: boolean;

  @Field(() => String, {
    nullable: true,
    description:
      "The six letters that people type; null unless it is open, and for people who only translate or have no function.",
  })
  code!: string | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The path of the link for a QR code, such as /join/HQWRPX-BCDFGHJKLM; null if `code` is. A meeting from one laptop puts a # before the last part.",
  })
  path!: string | null;

  @Field(() => String, {
    nullable: true,
    description:
      "Where phones reach the web app, such as https://example.org. Null if the server does not know: use the origin of the page then.",
  })
  origin!: string | null;

  @Field(() => Boolean, {
    description:
      "True in a meeting that was started with --unencrypted, where others on the network can take over sessions.",
  })
  isUnencrypted!: boolean;

  @Field(() => Date, { nullable: true, description: "When the code expires; null unless it is open." })
  expiresAt!: Date | null;

  @Field(() => Boolean, { description: "Whether countries without a delegation can ask while it is open." })
  allowsNewCountries!: boolean;
}

/** What both types for people who are not admitted have. A resolver adds the field `title`. */
export interface Titled {
  readonly title: string;
  readonly titleTranslations: Translations;
}

@ObjectType("JoiningInvitationSuccess", { description: "All that a joining code shows of its conference." })
@guard(inherited)
export class JoiningInvitation implements Titled {
  readonly title!: string;
  readonly titleTranslations!: Translations;

  @Field(() => ID, {
    description: "The id of the conference. By it, a device finds a request that it sent with an earlier code.",
  })
  conferenceId!: string;

  @Field(() => String, { description: "The long form of the code, which works also while others guess codes." })
  longCode!: string;

  @Field(() => [Country], { description: "The countries for which people can ask, sorted by code." })
  countries!: Country[];
}

@ObjectType({ description: "A request to join, as the device that has its secret sees it." })
@guard(inherited)
export class OwnJoinRequest implements Titled {
  readonly title!: string;
  readonly titleTranslations!: Translations;

  @Field(() => Boolean, { description: "Once this is true, the secret is an access code for `signIn`." })
  isAdmitted!: boolean;

  @Field(() => String, {
    nullable: true,
    description: "Four digits by which the secretariat recognises the request; null after admission.",
  })
  number!: string | null;

  @Field(() => String, { description: "The name of the person." })
  name!: string;

  @Field(() => Country, { nullable: true, description: "The country for which the person asks; null after admission." })
  country!: Country | null;

  @Field(() => String, {
    nullable: true,
    description: "The organisation for which the person asks; null after admission.",
  })
  organisation!: string | null;

  @Field(() => String, {
    nullable: true,
    description: "After admission: the code of the country that the person represents now.",
  })
  representedCountryCode!: string | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "After admission: the round table of the person if there is exactly one, or `Conference.myRoundTable` once an item was split by region.",
  })
  roundTableId!: string | null;
}

@ObjectType({ description: "A meeting with which the device that has its `starterSecret` can continue." })
@guard(inherited)
export class StartedMeeting {
  @Field(() => ID, { description: "The conference, for `startedConferenceId` of `signIn`." })
  conferenceId!: string;

  @Field(() => ID, { nullable: true, description: "Its plenary; null if it has none." })
  roundTableId!: string | null;

  @Field(() => String, { description: "The title of the conference." })
  title!: string;

  @Field(() => ID, { description: "The id that `viewer` has after the sign-in." })
  viewerId!: string;

  @Field(() => String, { description: "The name of that person." })
  chairName!: string;

  @Field(() => Boolean, {
    description: "Whether that person may send `startRoundTable` with the secret. Only `rotunda meeting` allows it.",
  })
  mayStartAnother!: boolean;
}
