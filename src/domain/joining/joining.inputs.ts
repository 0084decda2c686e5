import { Field, ID, InputType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { DelegateFunction } from "../conference/delegations/delegate.enums.js";
import { DecisionMethod } from "./joining.enums.js";

export const CODE = "The joining code: its six letters, or the last part of its link. Case and spaces do not matter.";

@InputType({ description: "Input for starting a round table." })
export class StartRoundTableInput {
  @Field(() => String, { description: "The title, up to 300 characters." })
  title!: string;

  @Field(() => [String], {
    nullable: true,
    description: "The titles of up to 100 agenda items. By default there is one item, with the title.",
  })
  agenda?: string[] | null;

  @Field(() => Locale, {
    nullable: true,
    description: "The language of the agenda's titles. By default it is assumed.",
  })
  titleLocale?: Locale | null;

  @Field(() => [Locale], { nullable: true, description: "The languages of its texts. By default English." })
  workingLanguages?: Locale[] | null;

  @Field(() => [String], {
    nullable: true,
    description:
      "The ISO 3166-1 alpha-2 codes of the countries that have a seat and can ask to join. By default any country can ask, and gets its seat when it is admitted.",
  })
  countryCodes?: string[] | null;

  @Field(() => DecisionMethod, { defaultValue: DecisionMethod.SIMPLE_MAJORITY, description: "How it decides." })
  decisionMethod!: DecisionMethod;

  @Field(() => String, { defaultValue: "UTC", description: "The IANA time zone, for example Africa/Nairobi." })
  timeZone!: string;

  @Field(() => String, { defaultValue: "Chair", description: "The name of the chair, up to 200 characters." })
  chairName!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "32 random bytes as 64 hexadecimal digits in lower case, which the device keeps for `startedMeetings`. They sign in as the chair until `removeStarterSecret` gets them or the chair's access code ends. One secret can serve several meetings.",
  })
  starterSecret?: string | null;
}

@InputType({ description: "Input for ending the secret of a device that has started meetings." })
export class RemoveStarterSecretInput {
  @Field(() => String, { description: "The secret of `startRoundTable`." })
  starterSecret!: string;
}

@InputType({ description: "Input for closing joining." })
export class CloseJoiningInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;
}

@InputType({ description: "Input for opening joining." })
export class OpenJoiningInput extends CloseJoiningInput {
  @Field(() => Boolean, {
    nullable: true,
    description:
      "Whether countries without a delegation can ask. If the conference has regional round tables, a new country gets the region with the code that `suggestedRegions` has for it, or none. By default it keeps its value, which is false at first.",
  })
  allowsNewCountries?: boolean | null;

  @Field(() => Date, { nullable: true, description: "When the code expires, within 366 days. By default in 24 hours." })
  expiresAt?: Date | null;

  @Field(() => Boolean, {
    defaultValue: false,
    description: "Whether to replace the code, which drops the waiting requests. An expired code is always replaced.",
  })
  replacesCode!: boolean;
}

@InputType({ description: "Input for asking to join a conference." })
export class AskToJoinInput {
  @Field(() => String, { description: CODE })
  code!: string;

  @Field(() => String, {
    description:
      "The ISO 3166-1 alpha-2 code of a country of `joiningInvitation`. With `organisation` or `isTranslator`, send ZZ.",
  })
  countryCode!: string;

  @Field(() => String, { nullable: true, description: "An organisation that wants to observe, up to 200 characters." })
  organisation?: string | null;

  @Field(() => Boolean, { nullable: true, description: "Whether the person asks to translate." })
  isTranslator?: boolean | null;

  @Field(() => String, { description: "The name of the person, up to 200 characters." })
  name!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "32 random bytes as 64 hexadecimal digits in lower case. By default the server makes them. Make them on the device, so that a retry does not ask twice. With the secret of a waiting request, this replaces that request.",
  })
  secret?: string | null;
}

@InputType()
export abstract class JoinRequestsInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => [ID], { description: "1 to 1,000 requests. Those that no longer exist are skipped." })
  joinRequestIds!: string[];
}

@InputType({ description: "Input for refusing requests to join." })
export class RefuseJoinRequestsInput extends JoinRequestsInput {}

@InputType({ description: "Input for undoing the admission of people who asked to join." })
export class UndoJoinAdmissionsInput extends JoinRequestsInput {}

@InputType({ description: "Input for admitting people who ask to join." })
export class AdmitJoinRequestsInput extends JoinRequestsInput {
  @Field(() => DelegateFunction, {
    nullable: true,
    description:
      "The function of the person, if there is only one request. Without it, only people who are alone for their country are admitted, as heads.",
  })
  function?: DelegateFunction | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "Same person, new phone: gives the only request to this one of its `people`. As with `reissueAccessCode`, all other access of the person ends. Function and votes stay.",
  })
  participationId?: string | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "Admits the only request, which is a translator's, to the desk of `checkInAt`, by default of the plenary. That of the plenary includes the regions into which it was split.",
  })
  asTranslator?: boolean | null;

  @Field(() => ID, {
    nullable: true,
    description: "A round table at which to check in those of the people who have a seat there.",
  })
  checkInAt?: string | null;
}

@InputType({ description: "Input for admitting a head of delegation who has no device." })
export class AdmitWithoutDeviceInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => String, { description: "The ISO 3166-1 alpha-2 code of a country that has no head." })
  countryCode!: string;

  @Field(() => String, { description: "The name of the person, up to 200 characters." })
  name!: string;

  @Field(() => ID, { nullable: true, description: "A round table at which to check the person in." })
  checkInAt?: string | null;
}

@InputType({ description: "Input for correcting the country for which somebody was admitted." })
export class ChangeCountryInput {
  @Field(() => ID, { description: "A person who is in a delegation." })
  participationId!: string;

  @Field(() => String, { description: "The ISO 3166-1 alpha-2 code of the right country." })
  countryCode!: string;

  @Field(() => DelegateFunction, {
    nullable: true,
    description: "The function there. It is needed if the country has people; by default the first is its head.",
  })
  function?: DelegateFunction | null;
}
