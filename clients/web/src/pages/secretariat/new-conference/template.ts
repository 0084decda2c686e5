import {
  type ConferenceDraft,
  type Delegation,
  type DraftRoundTable,
  type LanguageTag,
  type Names,
  type StaffNames,
  type SuggestedRegion,
} from "./conference-draft.js";
import { addDays } from "../../../parts/dates.js";

/** The codes of the round tables of the suggested regions. */
export const TABLE_CODES: Readonly<Record<string, string>> = {
  AFRICA: "AFR",
  AMERICAS: "AME",
  ASIA_SOUTH_PACIFIC: "ASP",
  EUROPE: "EUR",
  MIDDLE_EAST_NORTH_AFRICA: "MENA",
};

/** The template has the members that INTERPOL had in 2019: all countries of the suggested regions but these. */
const NOT_MEMBERS = ["FM", "KP", "PW", "TV"];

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
export function regionalTemplate(
  staff: StaffNames,
  today: string,
  timeZone: string,
  regions: readonly SuggestedRegion[],
): ConferenceDraft {
  const table = (code: string, names: Names): Omit<DraftRoundTable, "kind" | "day"> => {
    const { en: title = "", ...titles } = names;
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
    regions: regions.map(({ code, names }) => ({ code, names })),
    delegations: regions.flatMap(({ code, countryCodes }) =>
      countryCodes
        .filter((country) => !NOT_MEMBERS.includes(country))
        .map((country): Delegation => ({ ref: country.toLowerCase(), country, kind: "MEMBER", region: code })),
    ),
    secretariat: staff.secretariat,
    credentialsOfficer: staff.credentialsOfficer,
    roundTables: [
      ...regions.map(({ code, names }): DraftRoundTable => ({
        ...table(TABLE_CODES[code]!, names),
        kind: "REGIONAL",
        region: code,
        day: 1,
      })),
      { ...table("PLEN", PLENARY), kind: "PLENARY", day: 2 },
    ],
    setAside: null,
  };
}
