import { Field, ID, InputType } from "type-graphql";
import { TranslationInput } from "../../../platform/graphql/translations.js";
import { DelegationKind } from "../../conference/delegations/delegation.entity.js";
import { DRY_RUN } from "../consequences.types.js";

const BUREAU = "The National Central Bureau of the country, up to 200 characters.";

@InputType({ description: "A new delegation: of a country, or of an organisation that observes." })
export class NewDelegationInput {
  @Field(() => String, { nullable: true, description: "The ISO 3166-1 alpha-2 code of the country, for example ME." })
  countryCode?: string | null;

  @Field(() => String, { nullable: true, description: "Instead of a country: the organisation, up to 200 characters." })
  organisation?: string | null;

  @Field(() => DelegationKind, {
    nullable: true,
    description: "By default MEMBER for a country. An organisation is always an OBSERVER.",
  })
  kind?: DelegationKind | null;

  @Field(() => ID, {
    nullable: true,
    description: "The region. A member needs one if the conference has regional round tables.",
  })
  regionId?: string | null;

  @Field(() => [TranslationInput], {
    nullable: true,
    description: "Names of the country that replace its official short names, each up to 200 characters.",
  })
  names?: TranslationInput[] | null;

  @Field(() => String, { nullable: true, description: BUREAU })
  bureau?: string | null;

  @Field(() => [ID], {
    nullable: true,
    description: "Where it gets a seat. By default in the plenary and at the round table of its region.",
  })
  roundTableIds?: string[] | null;
}

@InputType({ description: "Input for adding delegations to a conference. Either all are added or none." })
export class AddDelegationsInput {
  @Field(() => ID, { description: "The conference. It can have 400 delegations, with those that have left." })
  conferenceId!: string;

  @Field(() => [NewDelegationInput], {
    description:
      "The delegations. One that was withdrawn comes back with its id and credentials, but without its people.",
  })
  delegations!: NewDelegationInput[];

  @Field(() => Boolean, DRY_RUN)
  dryRun!: boolean;
}

@InputType({ description: "Input for changing a delegation. A field that is omitted keeps its value." })
export class ChangeDelegationInput {
  @Field(() => ID, { description: "The delegation. Its country never changes." })
  delegationId!: string;

  @Field(() => ID, {
    nullable: true,
    description:
      "The new region; null for none. The seat at the round table of the present region ends, and one at that of the new region begins.",
  })
  regionId?: string | null;

  @Field(() => [TranslationInput], {
    nullable: true,
    description: "New names of the country in these languages, each up to 200 characters. The others stay.",
  })
  names?: TranslationInput[] | null;

  @Field(() => String, { nullable: true, description: "The name of the organisation, up to 200 characters." })
  organisation?: string | null;

  @Field(() => String, { nullable: true, description: `${BUREAU} Null removes it.` })
  bureau?: string | null;

  @Field(() => Boolean, DRY_RUN)
  dryRun!: boolean;
}

@InputType({ description: "Input for withdrawing a delegation from a conference." })
export class WithdrawDelegationInput {
  @Field(() => ID, { description: "The delegation." })
  delegationId!: string;

  @Field(() => Boolean, DRY_RUN)
  dryRun!: boolean;
}
