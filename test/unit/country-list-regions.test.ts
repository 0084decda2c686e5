import { describe, expect, it } from "@jest/globals";
import { COUNTRY_CODES, countryName, LANGUAGES } from "../../src/domain/conference/countries/country-names.rules.js";
import { SUGGESTED_REGIONS } from "../../src/domain/conference/regions/suggested-regions.rules.js";
import { readCountryList } from "../../src/domain/conference-import/read-country-list.rules.js";
import { readListByRegion } from "../../src/domain/conference-import/read-list-by-region.rules.js";

/** Returns the code of each clear name and each other one with a question mark, and in brackets each change of the region. */
function read(text: string, regionNames: string[] = []): string {
  let last: string | null = null;
  return readListByRegion(text, regionNames)!
    .flatMap(({ text: name, countryCodes, isClear, regionName, suggestedRegionCode }) => {
      const region = suggestedRegionCode ?? regionName;
      const heading = region === last ? [] : [`[${region ?? ""}]`];
      last = region;
      return [...heading, isClear ? countryCodes[0] : `${name}?`];
    })
    .join(" ");
}

describe("a pasted list of countries with regions", () => {
  it.each([
    "Africa:\nKenya\nUganda\nEurope:\nFrance",
    "AFRICA\r\nKENYA\r\nUGANDA\r\n\r\nEUROPE\r\nFRANCE\r\n",
    "## Africa\n\n- Kenya\n- Uganda\n\n## Europe\n\n* France",
    "**Africa (2):**\n1. Kenya\n2. Uganda\n\nEurope\n------\n1. France",
    "Africa (2 countries)\nKenya, Uganda\nEurope – 1\nFrance",
    "Afrique\u00a0:\n•\tKenya\n•\tOuganda\nRégion Europe :\n\uf0b7\tFrance",
    "\u200fإفريقيا:\n١. كينيا\n٢. أوغندا\nمنطقة أوروبا\n٣. فرنسا",
    "List of member states\n\nI.\tAfrica\no\tKenya\no\tUganda\nII.\tEurope\na)\tFrance",
    "Annual Meeting 2027:\nA. Africa\n1.1 Kenya\n1.2 Uganda\nB. Europe\n2.1 France",
    "África: Kenya y Uganda\n**Europa:** Francia",
    "Africa: Kenya; Uganda\nEurope: France",
    '"Country","Region"\n"Kenya","Africa"\n"Uganda","Africa"\n"France","Europe"',
    "Kenya\tAfrica\r\nUganda\tAfrica\r\nFrance\tEurope\r\n",
    "No.\tRegion\tCountry\tHead\n1\tAfrica\tKenya\tW. Kamau\n2\t\tUganda\tA. Okello\n3\tEurope\tFrance\tM. Roy",
    "Africa\t\n\tKenya\n\tUganda\nEurope\t\n\tFrance",
    "Pays;Région\nKenya;Afrique\nOuganda;Afrique\nFrance;Europe",
    "Kenya,Africa\nUganda,Africa\nFrance,Europe",
    "| Country | Region |\n| --- | --- |\n| Kenya | Africa |\n| Uganda | Africa |\n| France | Europe |",
  ])("reads %j like a clean one", (text) => expect(read(text)).toBe("[AFRICA] KE UG [EUROPE] FR"));

  it.each([
    "Upstream:\nAustria\nDownstream:\nHungary",
    "# Upstream\nAustria\n# Downstream\nHungary",
    "Upstream (1)\nAustria\nDownstream (1)\nHungary",
    "Upstream\n• Austria\nDownstream\n• Hungary",
    "Upstream\nAustria\n\nDownstream\nHungary",
    "Country\tRegion\nAustria\tUpstream\nHungary\tDownstream",
  ])("makes new regions of the headings of %j", (text) => expect(read(text)).toBe("[Upstream] AT [Downstream] HU"));

  it.each([
    ["Africa\tEurope\nKenya\tFrance\n\tSpain", "[AFRICA] KE [EUROPE] FR ES"],
    ["NORTH\nNorway\nSOUTH\nSpain\nNorth:\nSweden", "[NORTH] NO [SOUTH] ES [NORTH] SE"],
    ["Asia\nJapan\nOceania\nFiji\nAsia-Pacific\nSamoa", "[Asia] JP [Oceania] FJ [ASIA_SOUTH_PACIFIC] WS"],
    ["Europa\nEspaña\nAmérica\nPerú\nAmerica", "[EUROPE] ES [AMERICAS] PE US"],
    ["Peru\nAmerica\nChile", "PE US CL"],
    ["Source: list\nCountry,Region\nKenya,Africa\nSpain,Europe", "Source: list? [AFRICA] KE [EUROPE] ES"],
    ["Kenya\tAfrica\nPeru\t\nSpain\tEurope", "[AFRICA] KE [] PE [EUROPE] ES"],
    ["Europe:\nSpain\nObservers:\nSwitzerland\nEuropol", "[EUROPE] ES [] Switzerland? Europol?"],
  ])("reads %j", (text, expected) => expect(read(text)).toBe(expected));

  it.each([
    ["Africa:\nKenya\nTansania\nUganda", "[AFRICA] KE Tansania? UG"],
    ["AFRICA\nKENYA\nTANSANIA\nUGANDA", "[AFRICA] KE TANSANIA? UG"],
    ["AFRICA\nKenya\nTANSANIA\nUganda", "[AFRICA] KE TANSANIA? UG"],
    ["Kenya (2)\nAtlantis (3)\nUganda (1)", "KE Atlantis? UG"],
    ["Kenya\nTansania (3)\nUganda", "KE Tansania? UG"],
    ["Austira\nKenya\n\nGermny\nPeru", "Austira? KE Germny? PE"],
    ["Atlantis\nKenya\nINTERPOL\nPeru", "Atlantis? KE INTERPOL? PE"],
    ["Peru\nS. Africa\nKenya", "PE S. Africa? KE"],
    ["Chair: Kenya\nPeru\nTansania:", "Chair: Kenya? PE Tansania?"],
  ])("makes no region of a name that may be a country: %j", (text, expected) => expect(read(text)).toBe(expected));

  it("knows the regions of the conference without any mark", () => {
    expect(read("GREAT LAKES\nRWANDA\ncoast\nKENYA", ["Great Lakes", "Coast"])).toBe("[Great Lakes] RW [Coast] KE");
  });

  it.each(LANGUAGES)("knows the suggested regions in %s, and takes no country for one", (language) => {
    const headed = SUGGESTED_REGIONS.map(({ names }) => `${names[language]} (1)\nKE`).join("\n");
    expect(read(headed)).toBe(SUGGESTED_REGIONS.map(({ code }) => `[${code}] KE`).join(" "));
    for (const separator of ["\n", "\n\n", ", ", "\t"]) {
      const all = COUNTRY_CODES.map((code) => countryName(code, language)).join(separator);
      const names = readCountryList(all)!.map((name) => ({ ...name, regionName: null, suggestedRegionCode: null }));
      expect(readListByRegion(all, [])).toEqual(names);
    }
  });

  it("has the limits of a list without regions", () => {
    expect(readListByRegion("AT DE\n".repeat(1_001), [])).toBeNull();
  });
});
