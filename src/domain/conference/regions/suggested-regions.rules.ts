/** A region that a meeting without regions of its own can start from. */
export interface RegionSuggestion {
  readonly code: string;
  readonly names: Readonly<Record<"ar" | "en" | "es" | "fr", string>>;
  readonly countryCodes: readonly string[];
}

const codes = (list: string): string[] => list.trim().split(/\s+/);

/**
 * The members of the United Nations and of INTERPOL in five regions. A language model made this list. It is nobody's official
 * one, and says nothing about the status of a territory. data/demo/README.md describes the borders.
 */
export const SUGGESTED_REGIONS: readonly RegionSuggestion[] = [
  {
    code: "AFRICA",
    names: { ar: "أفريقيا", en: "Africa", fr: "Afrique", es: "África" },
    countryCodes: codes(`
      AO BF BI BJ BW CD CF CG CI CM CV DJ ER ET GA GH GM GN GQ GW KE KM LR LS MG ML MR MU MW MZ NA NE NG RW SC SD
      SL SN SO SS ST SZ TD TG TZ UG ZA ZM ZW`),
  },
  {
    code: "AMERICAS",
    names: { ar: "الأمريكتان", en: "Americas", fr: "Amériques", es: "Américas" },
    countryCodes: codes(`
      AG AR AW BB BO BR BS BZ CA CL CO CR CU CW DM DO EC GD GT GY HN HT JM KN LC MX NI PA PE PY SR SV SX TT US UY
      VC VE`),
  },
  {
    code: "ASIA_SOUTH_PACIFIC",
    names: {
      ar: "آسيا وجنوب المحيط الهادئ",
      en: "Asia and South Pacific",
      fr: "Asie et Pacifique Sud",
      es: "Asia y Pacífico Sur",
    },
    countryCodes: codes(`
      AF AU BD BN BT CN FJ FM ID IN IR JP KG KH KI KP KR KZ LA LK MH MM MN MV MY NP NR NZ PG PH PK PW SB SG TH TJ
      TL TM TO TV UZ VN VU WS`),
  },
  {
    code: "EUROPE",
    names: { ar: "أوروبا", en: "Europe", fr: "Europe", es: "Europa" },
    countryCodes: codes(`
      AD AL AM AT AZ BA BE BG BY CH CY CZ DE DK EE ES FI FR GB GE GR HR HU IE IL IS IT LI LT LU LV MC MD ME MK MT
      NL NO PL PT RO RS RU SE SI SK SM TR UA VA`),
  },
  {
    code: "MIDDLE_EAST_NORTH_AFRICA",
    names: {
      ar: "الشرق الأوسط وشمال أفريقيا",
      en: "Middle East and North Africa",
      fr: "Moyen-Orient et Afrique du Nord",
      es: "Oriente Medio y África del Norte",
    },
    countryCodes: codes(`
      AE BH DZ EG IQ JO KW LB LY MA OM PS QA SA SY TN YE`),
  },
];

const REGION_OF_COUNTRY = new Map(
  SUGGESTED_REGIONS.flatMap(({ code, countryCodes }) => countryCodes.map((country) => [country, code] as const)),
);

/** Undefined for organisations, and for territories that the list lacks. */
export function suggestedRegionCode(countryCode: string | null): string | undefined {
  return countryCode === null ? undefined : REGION_OF_COUNTRY.get(countryCode);
}
