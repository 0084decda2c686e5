import { dayOf } from "./clock-times.rules.js";
import type { Sentence } from "../../platform/kernel/sentence.js";
import { FORM } from "./checks/value-sentences.rules.js";

/** The limits and formats of a conference's structure. They are the same in a conference file and in the API. */
export const MOST = {
  regions: 50,
  delegations: 400,
  staff: 500,
  roundTables: 60,
  agendaItems: 100,
  sittings: 500,
  number: 9999,
} as const;

/** The most characters of each text. */
export const LENGTHS = { title: 300, city: 100, region: 100, name: 200 } as const;

/** The format of a code, with its description for messages. */
export interface CodeFormat {
  readonly pattern: RegExp;
  readonly shape: Sentence;
}

export const SERIES_CODE: CodeFormat = {
  pattern: /^[A-Z][A-Z0-9]{1,11}$/,
  shape: FORM.seriesCode,
};

export const REGION_CODE: CodeFormat = {
  pattern: /^[A-Z][A-Z0-9_]{1,39}$/,
  shape: FORM.regionCode,
};

export const ROUND_TABLE_CODE: CodeFormat = { pattern: /^[A-Z]{2,6}$/, shape: FORM.roundTableCode };

export function isTimeZone(value: string): boolean {
  try {
    return /^(?!SystemV)[a-z][\w/+-]*$/i.test(value) && dayOf(new Date(0), value) !== "";
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** Two organisations with the same key cannot both have a delegation. */
export const organisationKey = (name: string): string => name.trim().toLowerCase();

/**
 * A member may sit only at the regional round table of its own region, and without a region (null) at none. Observers may
 * sit at any. A region that a file has wrong (undefined) is reported elsewhere.
 */
export function isFromOtherRegion(
  delegation: { readonly kind?: string | undefined; readonly region?: string | null | undefined },
  regionOfRoundTable: string | null | undefined,
): boolean {
  const { kind, region } = delegation;
  return kind !== "OBSERVER" && region !== undefined && regionOfRoundTable != null && region !== regionOfRoundTable;
}
