import { addDelegation, addRegion, addRoundTable, changeRegion } from "./changes.js";
import type { ConferenceDraft, LanguageTag, Region, SuggestedRegion, UnclearName } from "./conference-draft.js";

/** What is needed to put countries into regions. */
export interface Placing {
  readonly suggested: readonly SuggestedRegion[];
  /** The language of the page, for the names of new regions and round tables. */
  readonly language: LanguageTag;
  /** The name on the badge of a chair, until the real one is known. */
  readonly facilitator: string;
}

/** A name in a pasted list, as the server has read it. */
export interface ListedName extends Omit<UnclearName, "region"> {
  readonly isClear: boolean;
  readonly regionName?: string | null;
  readonly suggestedRegionCode?: string | null;
}

/**
 * Adds the countries that a pasted list certainly means, and keeps its other names as questions. A country goes to the region
 * of its heading, or else to the `chosen` one. A list from the whole world without headings gets the suggested regions.
 */
export function addList(
  before: ConferenceDraft,
  names: readonly ListedName[],
  chosen: string,
  placing: Placing,
): ConferenceDraft {
  const isUngrouped = before.regions.length === 0 && names.every(({ regionName }) => !regionName);
  let draft = isUngrouped && isWorldwide(names, placing) ? addSuggestedRegions(before, placing) : before;
  // A heading above names that are no countries, such as organisations, makes no region.
  for (const name of names) if (name.countryCodes.length > 0) draft = addRegionOf(draft, name, placing);
  const unclear = new Map(draft.unclearNames?.map((name) => [name.text, name]));
  for (const name of names) {
    const { text, countryCodes, isClear } = name;
    const region = regionOf(draft, name)?.code ?? chosen;
    if (isClear) draft = addCountry(draft, countryCodes[0]!, region, placing);
    else unclear.set(text, { text, countryCodes, region });
  }
  return { ...draft, unclearNames: [...unclear.values()] };
}

/** Counts what a list has done to the countries that it certainly means. */
export function countChanges(before: ConferenceDraft, after: ConferenceDraft, names: readonly ListedName[]) {
  const listed = new Set(names.flatMap(({ isClear, countryCodes }) => (isClear ? countryCodes : [])));
  const regionNow = new Map(after.delegations.map(({ ref, region }) => [ref, region]));
  const earlier = before.delegations.filter(({ country = "" }) => listed.has(country));
  const moved = earlier.filter(({ ref, region }) => regionNow.get(ref) !== region).length;
  return {
    added: listed.size - earlier.length,
    moved,
    known: earlier.length - moved,
    unclear: new Set(names.flatMap(({ isClear, text }) => (isClear ? [] : text))).size,
  };
}

/** Adds the suggested regions to a conference without regions, and puts each member into its usual one. */
export function addSuggestedRegions(draft: ConferenceDraft, placing: Placing): ConferenceDraft {
  const regions = placing.suggested.map(({ code, names }) => ({ code, names }));
  const grouped = { ...draft, regions };
  return draft.delegations.reduce<ConferenceDraft>(
    (changed, { country }) => (country ? addCountry(changed, country, "", placing) : changed),
    grouped,
  );
}

/**
 * Adds a country as a member of a region, or moves it there. Without `wanted`, it keeps its region or gets its usual one, if
 * the conference has that. With its first member, a region gets a round table.
 */
export function addCountry(draft: ConferenceDraft, country: string, wanted: string, placing: Placing): ConferenceDraft {
  const index = draft.delegations.findIndex((one) => one.country === country);
  const known = draft.delegations[index];
  const usual = placing.suggested.find(({ countryCodes }) => countryCodes.includes(country));
  const [region] = [wanted, known?.region, usual?.code].flatMap((code) =>
    draft.regions.filter((one) => one.code === code),
  );
  if (known && (!region || known.kind !== "MEMBER" || known.region === region.code)) return draft;
  const code = region?.code ?? "";
  const changed = known
    ? withoutDesertedTable(changeRegion(draft, index, code), known.region)
    : addDelegation(draft, { country, region: code });
  const isInUse = [...draft.delegations, ...draft.roundTables].some((one) => one.region === code);
  return region && !isInUse ? addRegionalTable(changed, region, placing) : changed;
}

/** A region that has lost its last member loses its round table too, unless something is planned there. */
function withoutDesertedTable(draft: ConferenceDraft, code: string | undefined): ConferenceDraft {
  if (code === undefined || draft.delegations.some(({ region }) => region === code)) return draft;
  const roundTables = draft.roundTables.filter(
    ({ region, agenda, time, room, observers }) =>
      region !== code || agenda.length + observers.length > 0 || time || room,
  );
  return { ...draft, roundTables };
}

/** Adds the round table of a region. The regional ones stay in the order of their regions. */
export function addRegionalTable(draft: ConferenceDraft, region: Region, placing: Placing): ConferenceDraft {
  const title = region.names[placing.language] || (Object.values(region.names).find(Boolean) ?? "");
  const added = addRoundTable(draft, "REGIONAL", { title, facilitator: placing.facilitator, region });
  const later = draft.regions.slice(draft.regions.indexOf(region) + 1).map(({ code }) => code);
  const place = draft.roundTables.findIndex((one) => later.includes(one.region ?? ""));
  return place < 0
    ? added
    : { ...added, roundTables: draft.roundTables.toSpliced(place, 0, added.roundTables.at(-1)!) };
}

/** Fewer countries than this in a region would not fill its round table. */
const FEWEST_IN_REGION = 3;

function isWorldwide(names: readonly ListedName[], { suggested }: Placing): boolean {
  const listed = new Set(names.flatMap(({ countryCodes }) => countryCodes));
  return suggested.every(
    ({ countryCodes }) => countryCodes.filter((one) => listed.has(one)).length >= FEWEST_IN_REGION,
  );
}

const regionOf = ({ regions }: ConferenceDraft, { regionName, suggestedRegionCode }: ListedName): Region | undefined =>
  regions.find(({ names }) => regionName && Object.values(names).includes(regionName)) ??
  regions.find(({ code }) => code === suggestedRegionCode);

function addRegionOf(draft: ConferenceDraft, name: ListedName, { suggested, language }: Placing): ConferenceDraft {
  if (!name.regionName || regionOf(draft, name)) return draft;
  const usual = suggested.find(({ code }) => code === name.suggestedRegionCode);
  if (!usual) return addRegion(draft, { [language]: name.regionName });
  return { ...draft, regions: [...draft.regions, { code: usual.code, names: usual.names }] };
}
