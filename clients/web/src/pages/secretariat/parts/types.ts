import type {
  DelegateFunction,
  EnrolmentRowFieldsFragment,
  Locale,
  ReadDelegateListInput,
  SecretariatConferenceQuery,
  SecretariatDelegationsQuery,
  SecretariatReadDelegateListQuery,
} from "../../../api/generated/types.js";

export type Conference = NonNullable<SecretariatConferenceQuery["conference"]>;
export type Delegation = NonNullable<SecretariatDelegationsQuery["conference"]>["delegations"][number];

/** A list of delegates as the server understands it, with open questions. */
export type DelegateList = Extract<
  SecretariatReadDelegateListQuery["readDelegateList"],
  { __typename: "ReadDelegateListSuccess" }
>["list"];
/** The delegations of the conference, to choose from. */
export type DelegationNames = NonNullable<SecretariatReadDelegateListQuery["conference"]>["delegations"];
/** The user's answers to the questions about a list. */
export type ListAnswers = Pick<
  ReadDelegateListInput,
  "sheets" | "columns" | "functions" | "languages" | "countries" | "countryFromAbove"
>;

/** The text of a CSV file, or a workbook in Base64. */
export type ListFile = { readonly file: string } | { readonly workbook: string };

/** A line of the list, with its result from the server. */
export interface Line {
  readonly number: number;
  readonly sheet: string | null;
  /** The code of the country, or the name of the organisation. */
  readonly country: string;
  /** The name of the delegation in the language of the page. */
  readonly delegation: string;
  readonly name: string;
  readonly isNameConfirmed: boolean;
  readonly function: DelegateFunction;
  readonly email: string | null;
  readonly language: Locale | null;
  readonly result: EnrolmentRowFieldsFragment | null;
}
