import { LENGTHS } from "../conference/structure.rules.js";
import { hasLetter, type Line, linesOf, type Mark } from "./list-lines.rules.js";
import { type ListedCountry, readCountryList } from "./read-country-list.rules.js";
import {
  type NamedRegion,
  regionFinder,
  regionKey,
  resemblesCountry,
  saysCountries,
  saysObservers,
  saysRegion,
} from "./region-names.rules.js";

export interface CountryInRegion extends ListedCountry {
  readonly regionName: string | null;
  readonly suggestedRegionCode: string | null;
}

/**
 * Returns the names in a pasted list of countries, each with the region of its heading, row or column; null if the list is
 * too long. A line that may as well be a misspelt country stays an unknown name.
 */
export function readListByRegion(text: string, regionNames: readonly string[]): CountryInRegion[] | null {
  if (readCountryList(text) === null) return null;
  const findRegion = regionFinder(regionNames);
  const lines = linesOf(text);
  const spellings = new Map<string, string>();
  return (readTable(lines, findRegion) ?? readHeadings(lines, findRegion)).flatMap(({ heading, names }) => {
    const known = findRegion(heading);
    const areObservers = !known && saysObservers(heading);
    const isRegion = known || (hasLetter(heading) && !areObservers && !saysCountries(heading));
    const key = known?.suggestedCode ?? regionKey(heading);
    if (!spellings.has(key)) spellings.set(key, known?.name ?? heading);
    return names.map((name) => ({
      ...name,
      isClear: name.isClear && !areObservers,
      regionName: isRegion ? spellings.get(key)! : null,
      suggestedRegionCode: known?.suggestedCode ?? null,
    }));
  });
}

type FindRegion = (text: string) => NamedRegion | undefined;

interface Group {
  /** Empty for none. */
  readonly heading: string;
  readonly names: readonly ListedCountry[];
}

const namesIn = (text: string): ListedCountry[] => readCountryList(text) ?? [];
const countriesIn = (text: string): number => namesIn(text).filter((name) => name.countryCodes.length > 0).length;

/** Reads a table with a column for each region, or with a column that names the region. Null for other lists. */
function readTable(lines: readonly Line[], findRegion: FindRegion): Group[] | null {
  const rows = lines.map(({ cells }) => cells);
  const isRegion = (cell: string): boolean => findRegion(cell) !== undefined && countriesIn(cell) === 0;
  const top = rows.findIndex((cells) => cells.filter(hasLetter).length > 1);
  if (top < 0) return null;
  const [head, body] = [rows[top]!, rows.slice(top + 1)];
  const above = readHeadings(lines.slice(0, top), findRegion);
  if (countriesIn(head.join("\n")) === 0 && head.filter(isRegion).length > 1) {
    const groups = body.flatMap((cells) =>
      cells.map((cell, at) => ({ heading: head[at] ?? "", names: namesIn(cell) })),
    );
    return [...above, ...groups];
  }
  const hasHead = head.some((cell) => saysRegion(cell) || saysCountries(cell));
  const besideCountry = rows.find((cells) => cells.some(isRegion) && countriesIn(cells.join("\n")) > 0);
  const regionAt = head.some(saysRegion) ? head.findIndex(saysRegion) : (besideCountry?.findIndex(isRegion) ?? -1);
  // "Africa; Kenya; Uganda" in one line is no table.
  if (regionAt < 0 || (body.length === 0 && head.length > 3)) return null;
  const data = hasHead ? body : [head, ...body];
  const countryAt = head.findIndex((cell, at) => saysCountries(cell) && data.some((row) => countriesIn(row[at] ?? "")));
  let heading = "";
  const groups = data.map((cells) => {
    const own = cells.length > 1 || isRegion(cells[0]!) ? cells[regionAt] : undefined;
    // A cell that is merged over several rows is pasted with the first of them, and stands before the countries.
    if (own || cells.slice(0, regionAt).some(hasLetter)) heading = own ?? "";
    const others = own === undefined ? cells : cells.toSpliced(regionAt, 1);
    return { heading, names: namesIn((countryAt >= 0 && cells[countryAt]) || others.join("\n")) };
  });
  return [...above, ...groups];
}

function readHeadings(lines: readonly Line[], findRegion: FindRegion): Group[] {
  const hasCountry = lines.map(({ text }) => countriesIn(text) > 0);
  const isKnown = lines.map(({ text }) => findRegion(text) !== undefined);
  const marksOfCountries = new Set(lines.flatMap(({ marks }, at) => (hasCountry[at] && !isKnown[at] ? marks : [])));
  const ownMarks = ({ marks }: Line): Mark[] => marks.filter((mark) => !marksOfCountries.has(mark));
  const blockCount = lines.filter(({ marks }) => marks.includes("firstOfBlock")).length;
  const isMarked = (line: Line): boolean => ownMarks(line).some((mark) => mark === "colon" || mark === "emphasis");
  /** Capitals alone can also be an organisation, and the first line of a list can be its title. */
  const standsOut = (line: Line): boolean =>
    ownMarks(line).some((mark) => {
      if (mark === "firstOfBlock") return blockCount > 1;
      if (mark !== "capitals") return true;
      return line.marks.includes("firstOfBlock") || (blockCount === 1 && lines[0]!.marks.includes("capitals"));
    });
  const hasKnownHeading = isKnown.some((known, at) => known && !hasCountry[at]);
  let heading = "";
  const isHeading = (line: Line, at: number): boolean => {
    const { text } = line;
    // "America" is a region or a country.
    if (isKnown[at] && hasCountry[at])
      return findRegion(text)!.suggestedCode === null
        ? isMarked(line)
        : findRegion(heading)?.suggestedCode !== findRegion(text)!.suggestedCode && (isMarked(line) || hasKnownHeading);
    if (isKnown[at] || saysCountries(text) || isObserversTitle(text)) return true;
    if (hasCountry[at] || text.length > LENGTHS.region || at === lines.length - 1) return false;
    if (isMarked(line)) return true;
    return (
      standsOut(line) &&
      (hasCountry[at + 1]! || hasCountry[at + 2] === true) &&
      !isKnown[at + 1] &&
      !resemblesCountry(text)
    );
  };
  return lines.flatMap((line, at) => {
    if (isHeading(line, at)) {
      heading = line.text;
      return [];
    }
    const inline = splitAtColon(line.text, findRegion);
    heading = inline?.heading ?? heading;
    return { heading, names: namesIn(inline?.rest ?? line.text) };
  });
}

const isObserversTitle = (text: string): boolean => !text.includes(" ") && saysObservers(text);

/** Reads "Africa: Kenya, Uganda". One country after an unknown word, as in "Chair: Kenya", makes no region. */
function splitAtColon(text: string, findRegion: FindRegion): { heading: string; rest: string } | null {
  const colon = text.search(/[:：]/);
  if (colon < 0 || colon > LENGTHS.region) return null;
  const [heading = "", rest] = [linesOf(text.slice(0, colon))[0]?.text, text.slice(colon + 1).replace(/^[*_]+/, "")];
  const isHeading = findRegion(heading) !== undefined || (countriesIn(heading) === 0 && countriesIn(rest) > 1);
  return isHeading ? { heading, rest } : null;
}
