import { addDays, dateIn, daysBetween, localTime, withOffset } from "../../../parts/dates.js";

export type LanguageTag = "ar" | "en" | "fr" | "es";
export type Names = Partial<Record<LanguageTag, string>>;

export interface AgendaItem {
  readonly title: string;
  readonly titles?: Names;
  readonly kind: "INFORMATION" | "DISCUSSION" | "DECISION";
  readonly minutes?: number;
  /** The symbols of the conclusions from which the item originates. */
  readonly earlierConclusions?: readonly string[];
}

export interface Region {
  readonly code: string;
  readonly names: Names;
}

/** One of the regions that a split suggests, with the countries that usually belong to it. */
export interface SuggestedRegion extends Region {
  readonly countryCodes: readonly string[];
}

/** A delegation, as in the conference file. Its people are enrolled later. */
export interface Delegation {
  readonly ref: string;
  readonly country?: string;
  readonly organisation?: string;
  readonly names?: Names;
  readonly kind: "MEMBER" | "OBSERVER";
  readonly region?: string | undefined;
  readonly bureau?: string;
}

interface RoundTable {
  readonly ref: string;
  readonly code: string;
  readonly kind: "REGIONAL" | "PLENARY" | "PANEL" | "DRAFTING_GROUP";
  readonly region?: string;
  readonly title: string;
  readonly titles?: Names;
  readonly room?: string;
  readonly agenda: readonly AgendaItem[];
}

/** A round table in the form. Its start follows the first day of the conference. */
export interface DraftRoundTable extends RoundTable {
  /** Days after the first day of the conference. */
  readonly day: number;
  /** Time of day at the conference, such as 09:30; empty if none is planned. */
  readonly time: string;
  readonly facilitator: string;
  /** If true, `facilitator` is not used. */
  readonly isChairedBySecretariat?: boolean;
  /** Refs of the members with a seat; null for all members, or all of the region. */
  readonly members: readonly string[] | null;
  /** Refs of the observer delegations with a seat. */
  readonly observers: readonly string[];
}

interface Conference {
  readonly number: number | null;
  readonly title: string;
  readonly titles?: Names;
  readonly city: string;
  readonly startsOn: string;
  readonly endsOn: string;
  readonly timeZone: string;
  readonly workingLanguages: readonly LanguageTag[];
  /** True if missing. */
  readonly requiresCredentials?: boolean;
}

/** The name of a rule set that comes with Rotunda, or a whole rule set. The form never changes its rules. */
export type RuleSet = string | { readonly code: string; readonly title: string };

interface Shared {
  readonly series: { readonly code: string; readonly title: string };
  readonly conference: Conference;
  readonly ruleSet: RuleSet;
  readonly regions: readonly Region[];
  readonly delegations: readonly Delegation[];
}

/** What `lastEditions` returns: a conference file for the next edition of a series. */
export interface Edition extends Omit<Shared, "conference"> {
  readonly conference: Omit<Conference, "city"> & { readonly number: number; readonly city?: string };
  readonly roundTables: readonly (RoundTable & { readonly startsAt?: string; readonly seats: readonly string[] })[];
}

/** The content of the form for a new conference. */
export interface ConferenceDraft extends Shared {
  /** Names on badges; empty for nobody. */
  readonly secretariat: string;
  readonly credentialsOfficer: string;
  readonly roundTables: readonly DraftRoundTable[];
  /** The agendas of the last edition by round table, if they are not taken over; otherwise null. */
  readonly setAside: Readonly<Record<string, readonly AgendaItem[]>> | null;
  readonly isTimeZoneChosen?: boolean;
  /** The time zone before the form suggested that of a city. */
  readonly firstTimeZone?: string;
  /** A list of countries that is not added yet. */
  readonly pastedList?: string;
  readonly unclearNames?: readonly UnclearName[];
}

/** A name in a pasted list about which the user must decide. */
export interface UnclearName {
  readonly text: string;
  /** The countries that it can mean. */
  readonly countryCodes: readonly string[];
  /** The region for which it was pasted; empty for none. */
  readonly region: string;
}

/** Names for the staff, in the language of the user, until the real ones are known. */
export interface StaffNames {
  readonly secretariat: string;
  readonly credentialsOfficer: string;
  readonly facilitator: string;
}

/** Returns the form for the next edition of a series. */
export function nextEdition(edition: Edition, staff: StaffNames): ConferenceDraft {
  const { conference, delegations, roundTables, series, ruleSet, regions } = edition;
  const { startsOn, timeZone } = conference;
  return {
    series,
    ruleSet,
    regions,
    delegations,
    conference: { city: "", ...conference },
    secretariat: staff.secretariat,
    credentialsOfficer: staff.credentialsOfficer,
    roundTables: roundTables.map(({ startsAt, seats, ...roundTable }) => {
      const start = startsAt === undefined ? null : localTime(startsAt, timeZone);
      const members = delegations.filter((one) => belongsTo(one, roundTable)).map(({ ref }) => ref);
      return {
        ...roundTable,
        day: start ? daysBetween(startsOn, start.date) : 0,
        time: start?.time ?? "",
        facilitator: staff.facilitator,
        members: members.every((ref) => seats.includes(ref)) ? null : seats.filter((ref) => members.includes(ref)),
        observers: seats.filter((ref) => !members.includes(ref)),
      };
    }),
    setAside: null,
  };
}

/** Whether a delegation is a member that can have a seat at a round table. */
export const belongsTo = (
  { kind, region }: Delegation,
  roundTable: { readonly kind: string; readonly region?: string | undefined },
): boolean => kind === "MEMBER" && (roundTable.kind !== "REGIONAL" || region === roundTable.region);

/** Returns the conference file that the form describes. Fields are at the same paths as in the form, except for staff. */
export function toConferenceFile(form: ConferenceDraft) {
  const { titles = {}, ...details } = form.conference;
  const typed = Object.entries(titles).filter(
    ([tag, title]) => details.workingLanguages.includes(tag as LanguageTag) && title.trim() !== "",
  );
  const conference = {
    ...details,
    ...(typed.length > 0 && { titles: Object.fromEntries(typed) }),
    startsOn: dateIn(details.startsOn),
    endsOn: dateIn(details.endsOn),
  };
  const draft = { ...form, conference };
  const { series, ruleSet, regions, delegations, roundTables } = draft;
  return {
    format: "rotunda-conference/1",
    // A new series has the title of its first conference. Only one field reports that this is missing.
    series: { ...series, title: series.title || conference.title || "?" },
    conference,
    ruleSet,
    regions: regions.map(({ code, names }) => ({ code, names: inAllLanguages(names, conference) })),
    delegations: delegations.map((one) => ({ ...one, delegates: [] })),
    staff: staffOf(draft),
    roundTables: roundTables.map((one) => roundTableOf(one, draft)),
  };
}

/** The file needs a name in each working language, so those without one get the name that exists. */
function inAllLanguages(names: Names, { workingLanguages }: Conference): Names {
  const source = names[sourceLanguage(names)] ?? "";
  return Object.fromEntries([...workingLanguages.map((tag) => [tag, source] as const), ...typedNames(names)]);
}

/** Returns the language whose name stands in for the missing ones. */
const sourceLanguage = (names: Names): LanguageTag =>
  names.en?.trim() ? "en" : ((typedNames(names)[0]?.[0] ?? Object.keys(names)[0] ?? "en") as LanguageTag);

const typedNames = (names: Names): [string, string][] => Object.entries(names).filter(([, name]) => name.trim() !== "");

function staffOf({ conference, secretariat, credentialsOfficer, roundTables }: ConferenceDraft) {
  const chairOf = (roundTable: string) => ({ role: "FACILITATOR", roundTable });
  const chairs = roundTables.filter((one) => one.isChairedBySecretariat).map(({ ref }) => chairOf(ref));
  return [
    { ref: "secretariat", name: secretariat, roles: [{ role: "SECRETARIAT" }, ...chairs] },
    ...(credentialsOfficer === "" || conference.requiresCredentials === false
      ? []
      : [{ ref: "credentials-officer", name: credentialsOfficer, roles: [{ role: "CREDENTIALS_OFFICER" }] }]),
    ...roundTables.flatMap(({ ref, facilitator, isChairedBySecretariat }) =>
      facilitator === "" || isChairedBySecretariat
        ? []
        : [{ ref: `facilitator-${ref}`, name: facilitator, roles: [chairOf(ref)] }],
    ),
  ];
}

function roundTableOf(roundTable: DraftRoundTable, { conference, delegations }: ConferenceDraft) {
  const { ref, code, kind, region, title, titles, room, day, time, members, observers, agenda } = roundTable;
  const { startsOn, timeZone, workingLanguages } = conference;
  // Translations must be in working languages.
  const inLanguages = (names: Names = {}): Names =>
    Object.fromEntries(typedNames(names).filter(([tag]) => workingLanguages.includes(tag as LanguageTag)));
  const seated = members ?? delegations.filter((one) => belongsTo(one, roundTable)).map(({ ref }) => ref);
  const all = kind === "REGIONAL" ? "REGION" : "ALL";
  return {
    ref,
    code,
    kind,
    region,
    title,
    titles: inLanguages(titles),
    ...(room && { room }),
    ...(time !== "" && startsOn !== "" && { startsAt: withOffset(addDays(startsOn, day), time, timeZone) }),
    seats: members === null && observers.length === 0 ? all : [...seated, ...observers],
    agenda: agenda.map((item) => ({ ...item, titles: inLanguages(item.titles) })),
  };
}

export const STEPS = ["conference", "delegations", "roundTables", "rules", "check"] as const;
export type Step = (typeof STEPS)[number];

/** A problem that the server found in the file, at the step and field of the form that cause it. */
export interface Problem {
  readonly step: Step;
  /** The path of the field in the form, such as `/conference/city`. */
  readonly path: string;
  readonly message: string;
}

/** Returns where in the form the problems of its file are. */
export function placeProblems(
  draft: ConferenceDraft,
  problems: readonly { readonly path: string; readonly message: string }[],
): Problem[] {
  const staff = staffOf(draft);
  const placed = problems.map(({ path, message }): Problem => {
    const [, part, index, key, tag] = path.split("/");
    const names = part === "regions" && key === "names" && draft.regions[Number(index)]?.names;
    if (names && !names[tag as LanguageTag]?.trim())
      return { message, step: "delegations", path: `/regions/${index}/names/${sourceLanguage(names)}` };
    if (part !== "staff") return { message, step: STEP_OF[part ?? ""] ?? "check", path };
    const ref = staff[Number(index)]?.ref;
    const place = draft.roundTables.findIndex((one) => ref === `facilitator-${one.ref}`);
    if (place >= 0) return { message, step: "roundTables", path: `/roundTables/${place}/facilitator` };
    const field = ref === "credentials-officer" ? "/credentialsOfficer" : "/secretariat";
    return { message, step: "delegations", path: field };
  });
  return [...new Map(placed.map((problem) => [problem.path + problem.message, problem])).values()];
}

const STEP_OF: Readonly<Record<string, Step>> = {
  series: "conference",
  conference: "conference",
  regions: "delegations",
  delegations: "delegations",
  roundTables: "roundTables",
  ruleSet: "rules",
};
