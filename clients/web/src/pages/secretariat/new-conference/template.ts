import {
  type ConferenceDraft,
  type Delegation,
  type DraftRoundTable,
  type LanguageTag,
  type Names,
  type StaffNames,
} from "./conference-draft.js";
import { addDays } from "../../../parts/dates.js";

interface TemplateRegion {
  readonly code: string;
  /** Code of the regional round table. */
  readonly table: string;
  readonly names: Names & { readonly en: string };
  readonly countries: string;
}

/** The regions and members of the demo conference of 2019: the member countries of INTERPOL, in a grouping of our own. */
const REGIONS: readonly TemplateRegion[] = [
  {
    code: "AFRICA",
    table: "AFR",
    names: { ar: "أفريقيا", en: "Africa", fr: "Afrique", es: "África" },
    countries:
      "AO BF BI BJ BW CD CF CG CI CM CV DJ ER ET GA GH GM GN GQ GW KE KM LR LS MG ML MR MU MW MZ NA NE NG RW SC SD SL SN SO SS ST SZ TD TG TZ UG ZA ZM ZW",
  },
  {
    code: "AMERICAS",
    table: "AME",
    names: { ar: "الأمريكتان", en: "Americas", fr: "Amériques", es: "Américas" },
    countries:
      "AG AR AW BB BO BR BS BZ CA CL CO CR CU CW DM DO EC GD GT GY HN HT JM KN LC MX NI PA PE PY SR SV SX TT US UY VC VE",
  },
  {
    code: "ASIA_SOUTH_PACIFIC",
    table: "ASP",
    names: {
      ar: "آسيا وجنوب المحيط الهادئ",
      en: "Asia and South Pacific",
      fr: "Asie et Pacifique Sud",
      es: "Asia y Pacífico Sur",
    },
    countries:
      "AF AU BD BN BT CN FJ ID IN IR JP KG KH KI KR KZ LA LK MH MM MN MV MY NP NR NZ PG PH PK SB SG TH TJ TL TM TO UZ VN VU WS",
  },
  {
    code: "EUROPE",
    table: "EUR",
    names: { ar: "أوروبا", en: "Europe", fr: "Europe", es: "Europa" },
    countries:
      "AD AL AM AT AZ BA BE BG BY CH CY CZ DE DK EE ES FI FR GB GE GR HR HU IE IL IS IT LI LT LU LV MC MD ME MK MT NL NO PL PT RO RS RU SE SI SK SM TR UA VA",
  },
  {
    code: "MIDDLE_EAST_NORTH_AFRICA",
    table: "MENA",
    names: {
      ar: "الشرق الأوسط وشمال أفريقيا",
      en: "Middle East and North Africa",
      fr: "Moyen-Orient et Afrique du Nord",
      es: "Oriente Medio y África del Norte",
    },
    countries: "AE BH DZ EG IQ JO KW LB LY MA OM PS QA SA SY TN YE",
  },
];

const PLENARY = { ar: "الجلسة العامة", en: "Plenary", fr: "Séance plénière", es: "Sesión plenaria" };

/**
 * Returns the form for a conference of one day in the user's language. It has only a plenary, which the secretariat chairs, and does
 * without credentials.
 */
export function emptyStart(staff: StaffNames, today: string, timeZone: string, language: LanguageTag): ConferenceDraft {
  const startsOn = addDays(today, 90);
  const plenary: DraftRoundTable = {
    ref: "plen",
    code: "PLEN",
    kind: "PLENARY",
    title: PLENARY[language],
    titles: PLENARY,
    day: 0,
    time: "",
    facilitator: staff.facilitator,
    isChairedBySecretariat: true,
    members: null,
    observers: [],
    agenda: [],
  };
  return {
    series: { code: "", title: "" },
    conference: {
      number: 1,
      title: "",
      city: "",
      startsOn,
      endsOn: startsOn,
      timeZone,
      workingLanguages: [language],
      requiresCredentials: false,
    },
    ruleSet: "ROTUNDA-GENERIC",
    regions: [],
    delegations: [],
    secretariat: staff.secretariat,
    credentialsOfficer: "",
    roundTables: [plenary],
    setAside: null,
  };
}

/**
 * Returns the form for a conference of three days with regional round tables and a plenary. It needs no earlier conference.
 * The user fills in its title, city and code.
 */
export function regionalTemplate(staff: StaffNames, today: string, timeZone: string): ConferenceDraft {
  const table = (code: string, names: Names & { readonly en: string }): Omit<DraftRoundTable, "kind" | "day"> => {
    const { en: title, ...titles } = names;
    return {
      ref: code.toLowerCase(),
      code,
      title,
      titles,
      time: "09:30",
      facilitator: staff.facilitator,
      members: null,
      observers: [],
      agenda: [],
    };
  };
  const startsOn = addDays(today, 90);
  return {
    series: { code: "", title: "" },
    conference: {
      number: 1,
      title: "",
      city: "",
      startsOn,
      endsOn: addDays(startsOn, 2),
      timeZone,
      workingLanguages: ["ar", "en", "fr", "es"],
    },
    ruleSet: "ROTUNDA-GENERIC",
    regions: REGIONS.map(({ code, names }) => ({ code, names })),
    delegations: REGIONS.flatMap(({ code, countries }) =>
      countries
        .split(" ")
        .map((country): Delegation => ({ ref: country.toLowerCase(), country, kind: "MEMBER", region: code })),
    ),
    secretariat: staff.secretariat,
    credentialsOfficer: staff.credentialsOfficer,
    roundTables: [
      ...REGIONS.map(({ code, table: short, names }): DraftRoundTable => ({
        ...table(short, names),
        kind: "REGIONAL",
        region: code,
        day: 1,
      })),
      { ...table("PLEN", PLENARY), kind: "PLENARY", day: 2 },
    ],
    setAside: null,
  };
}
