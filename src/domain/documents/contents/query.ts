import type { DocumentNode } from "graphql";
import { type Block, type DataRow, type Masthead, optionalBlock, type Pages, textsOf } from "../document.js";
import { isolate } from "../text-direction.rules.js";
import type { Wording } from "../wording.js";

/**
 * Runs a GraphQL query as the viewer, in one snapshot, and returns its only root field. Throws `NotFound` if that is null. The
 * variables `$id` and `$locale` come from the address of the file.
 */
export type Query = <Root>(document: DocumentNode, variables?: object) => Promise<Root>;

export const CONFERENCE =
  "id number title(locale: $locale) originalTitle: title city startsOn endsOn timeZone organisationName(locale: $locale) seriesTitle series { code }";

export interface ConferenceData {
  readonly id: string;
  readonly number: number;
  readonly title: string;
  readonly originalTitle: string;
  readonly city: string;
  readonly startsOn: string;
  readonly endsOn: string;
  readonly timeZone: string;
  readonly organisationName: string | null;
  readonly seriesTitle: string;
  readonly series: { readonly code: string };
}

export const VENUE = "{ city startsOn endsOn timeZone }";

export type VenueData = Pick<ConferenceData, "city" | "startsOn" | "endsOn" | "timeZone">;

export const ROUND_TABLE = `code state title(locale: $locale) conference { ${CONFERENCE} }`;

export interface RoundTableData {
  readonly code: string;
  readonly state: string;
  readonly title: string;
  readonly conference: ConferenceData;
}

export const DELEGATION_NAME = "kind organisation country { code name(locale: $locale) }";

export const DELEGATION = `delegation { ${DELEGATION_NAME} }`;

export interface WithDelegation {
  readonly delegation: {
    readonly kind: string;
    readonly organisation: string | null;
    readonly country: { readonly code: string; readonly name: string } | null;
  };
}

export const nameOf = ({ delegation }: WithDelegation): string => delegation.country?.name ?? delegation.organisation!;

export const delegationCells = (row: WithDelegation): DataRow => ({
  country_code: row.delegation.country?.code,
  delegation: nameOf(row),
});

export function sortByName<Row extends WithDelegation>(rows: readonly Row[], { language }: Wording): Row[] {
  const collator = new Intl.Collator(language);
  return rows.toSorted((a, b) => collator.compare(nameOf(a), nameOf(b)));
}

export const referenceOf = ({ series, number }: ConferenceData): string => `${series.code}/${number}`;

export const roundTableReferenceOf = ({ conference, code }: RoundTableData): string =>
  `${referenceOf(conference)}/${code}`;

/** Puts the masthead, the name of the round table if it has one of its own, and the title above the blocks. */
export function pagesOf(
  wording: Wording,
  { title, symbol }: { readonly title: string; readonly symbol: string },
  { conference, title: roundTable }: { readonly conference: ConferenceData; readonly title?: string },
  blocks: readonly Block[],
): Pages {
  const { language } = wording;
  const { id, originalTitle, city, startsOn, endsOn, timeZone, organisationName, seriesTitle } = conference;
  const isInMasthead = (name: string): boolean => name === conference.title || name === originalTitle;
  const statesTime = blocks.flatMap(textsOf).some((text) => DAY_WITH_TIME.test(text));
  const masthead: Masthead = {
    conferenceId: id,
    organisation: organisationName ?? (isInMasthead(seriesTitle) ? "" : seriesTitle),
    conference: conference.title,
    symbol,
    details: [city, wording.days(startsOn, endsOn), statesTime ? wording.text("timeZone", { timeZone }) : ""].filter(
      (line) => line !== "",
    ),
    emblem: null,
  };
  const body = optionalBlock("strong", roundTable && !isInMasthead(roundTable) && isolate(roundTable, language));
  return { language, title, masthead, blocks: [...body, { kind: "title", text: title }, ...blocks] };
}

/** A year and the time after it, in any language. The sentences of a record come from the API, so only their words tell. */
const DAY_WITH_TIME = /\d{4}\D{1,10}\d{1,2}:\d{2}/;
