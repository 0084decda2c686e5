import type { Locale } from "../../platform/graphql/locale.js";
import type { RowProblem } from "./enrolment-problems.rules.js";
import type { Nameable } from "./find-delegations.rules.js";

/** One line of a list of delegates as the client sent it. */
export interface ListedRow {
  /** The line number that messages use. By default the position in the list, from 1. */
  readonly line?: number | null;
  readonly sheet?: string | null;
  readonly country: string;
  readonly name: string;
  readonly externalId?: string | null;
  readonly isNameConfirmed?: boolean | null;
  readonly function: string;
  /** Empty: remove the address. Without a value, the address or language stays. */
  readonly email?: string | null;
  readonly language?: Locale | null;
}

/** A person who is in a delegation now. */
export interface CurrentDelegate extends FormerDelegate {
  readonly delegateId: string;
  readonly function: string;
}

/** A person who left a delegation and is in no other. If the list has this name again, it means the same person. */
export interface FormerDelegate {
  readonly participationId: string;
  readonly name: string;
  readonly externalId?: string | null;
  readonly isAnonymised?: boolean;
  /** True if the person has been in a delegation again since leaving this time. */
  readonly hasLaterPlace?: boolean;
}

/** A delegation with its people. */
export interface DelegationRoster extends Nameable {
  readonly id: string;
  readonly members: readonly CurrentDelegate[];
  readonly formerMembers: readonly FormerDelegate[];
}

/** What one line changes. */
export interface PlannedRow {
  readonly number: number;
  readonly sheet: string | null;
  readonly action:
    "ADD" | "CHANGE_FUNCTION" | "CHANGE_NAME" | "SET_EXTERNAL_ID" | "CHANGE_CONTACT" | "UNCHANGED" | "PROBLEM";
  readonly delegation: DelegationRoster | null;
  /** The normalised name that will be stored. */
  readonly name: string;
  /** Normalised; absent if the line has none. */
  readonly externalId?: string;
  readonly function: string;
  readonly member: CurrentDelegate | null;
  readonly former: FormerDelegate | null;
  readonly contact?: ContactChange;
  readonly problem: RowProblem | null;
}

export interface Contact {
  readonly address: string | null;
  readonly language: Locale | null;
}

/** What a line changes in the address and language of its person. */
export interface ContactChange {
  readonly before: Contact;
  readonly after: Contact;
}
