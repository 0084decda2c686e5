import { COUNTRY_CODES } from "../../src/domain/conference/countries/country-names.rules.js";
import { sum } from "../statistics.js";
import type { Plan } from "./plan.js";

/** Who sits at a round table. */
export interface Seating {
  readonly ref: string;
  readonly countries: readonly string[];
  /** The heads come first, in the order of `countries`. */
  readonly people: readonly { readonly ref: string; readonly country: string }[];
}

/** The round tables of all conferences. */
export interface Seatings {
  readonly regions: readonly Seating[];
  /** Conferences like that of `regions`, which play at the same time. */
  readonly crowd: readonly (readonly Seating[])[];
  /** A room that is larger than any region. */
  readonly plenary: Seating;
  /** A room that new countries can join. */
  readonly joinable: Seating;
  /** A room in which most delegations have nobody yet. */
  readonly awaiting: Seating;
  /** As many people as in `regions`, whose conference has only a plenary until it is split. */
  readonly split: { readonly plenary: Seating; readonly regions: readonly Seating[] };
}

export function seatingsOf({ countries, phones, conferences, bursts, joining }: Plan): Seatings {
  const countriesBefore = (room: number): number => sum(countries.slice(0, room));
  const phonesBefore = (room: number): number => Math.round((countriesBefore(room) * phones) / sum(countries));
  const seatRegions = (prefix: string): Seating[] =>
    countries.map((_, room) =>
      seat(
        `${prefix}${room + 1}`,
        COUNTRY_CODES.slice(countriesBefore(room), countriesBefore(room + 1)),
        phonesBefore(room + 1) - phonesBefore(room),
      ),
    );
  const parts = seatRegions("split");
  const whole = {
    ref: "split",
    countries: parts.flatMap((part) => part.countries),
    people: parts.flatMap((part) => part.people),
  };
  return {
    regions: seatRegions("region"),
    crowd: Array.from({ length: Math.max(0, ...conferences) }, (_, index) => seatRegions(`c${index + 1}r`)),
    split: { plenary: whole, regions: parts },
    plenary: seat("plenary", COUNTRY_CODES.slice(0, bursts.delegations)),
    joinable: seat("joinable", COUNTRY_CODES.slice(-1)),
    awaiting: seat(
      "awaiting",
      [...COUNTRY_CODES.slice(-joining.voters), ...COUNTRY_CODES.slice(0, joining.people)],
      joining.voters,
    ),
  };
}

export function conferenceFilesOf({ regions, crowd, plenary, joinable, awaiting, split }: Seatings): object[] {
  const files = [regions, [plenary], [joinable], [awaiting], ...crowd].map(conferenceFile);
  return [...files, fileToSplit(split, files.length)];
}

function seat(ref: string, countries: readonly string[], length = countries.length): Seating {
  const people = Array.from({ length }, (_, index) => ({
    ref: `${ref}-${index}`,
    country: countries[index % countries.length]!,
  }));
  return { ref, countries, people };
}

const RULES = {
  mode: "RECORDED",
  majority: "SIMPLE",
  tallyVisibility: "LIVE",
  languageGate: false,
  modes: ["RECORDED", "CONSENSUS"],
  majorities: ["SIMPLE"],
};
const RULE_SET = {
  code: "BENCH",
  title: "Rules for benchmarks",
  citation: "Nobody's official rules.",
  quorum: { numerator: 1, denominator: 10, strict: false, at: ["OPEN_BALLOT"] },
  bodies: { REGIONAL: RULES, PLENARY: RULES },
  allowVoteChange: true,
};

export const SENTENCE =
  "Many of our land posts cannot query the databases. They telephone the bureau, and travellers wait.";
export const TEXT = Array(8).fill(SENTENCE).join("\n\n");

function conferenceFile(rooms: readonly Seating[], index: number): object {
  const today = new Date().toISOString().slice(0, 10);
  return {
    format: "rotunda-conference/1",
    series: { code: `BENCH${index}`, title: "Benchmarks" },
    conference: {
      number: 1,
      title: "A measured conference",
      city: "Lyon",
      startsOn: today,
      endsOn: today,
      timeZone: "UTC",
      workingLanguages: ["ar", "en", "fr", "es"],
    },
    state: "IN_SESSION",
    ruleSet: RULE_SET,
    regions: rooms.map(({ ref }) => ({ code: ref.toUpperCase(), names: { ar: ref, en: ref, fr: ref, es: ref } })),
    delegations: rooms.flatMap(delegationsOf),
    staff: [
      { ref: `${rooms[0]!.ref}-secretariat`, name: "Secretariat", roles: [{ role: "SECRETARIAT" }] },
      ...rooms.map(({ ref }) => ({
        ref: `${ref}-chair`,
        name: "Chair",
        roles: [{ role: "FACILITATOR", roundTable: ref }],
      })),
    ],
    roundTables: rooms.map((room) => ({
      ...roundTableOf(room),
      ...(rooms.length > 1
        ? { kind: "REGIONAL", region: room.ref.toUpperCase(), seats: "REGION" }
        : { kind: "PLENARY", seats: "ALL" }),
    })),
  };
}

/** The chair of the plenary belongs to the secretariat. Those of the regions wait for their appointments. */
function fileToSplit({ plenary, regions }: Seatings["split"], index: number): object {
  const chairOf = ({ ref }: Seating, role: string, ...more: object[]): object => ({
    ref: `${ref}-chair`,
    name: "Chair",
    roles: [{ role, roundTable: plenary.ref }, ...more],
  });
  return {
    ...conferenceFile(regions, index),
    staff: [
      chairOf(plenary, "FACILITATOR", { role: "SECRETARIAT" }),
      ...regions.map((region) => chairOf(region, "OBSERVER")),
    ],
    roundTables: [{ ...roundTableOf(plenary), kind: "PLENARY", seats: "ALL" }],
  };
}

function roundTableOf({ ref, countries }: Seating): object {
  return {
    ref,
    code: `RT${countries[0]}`,
    title: `Round table ${ref}`,
    agenda: Array.from({ length: 6 }, (_, item) => ({
      title: `Item ${item + 1}`,
      kind: "DECISION",
      recommendations: [{ title: "A text", texts: { en: TEXT }, proposedBy: countries[0]!.toLowerCase() }],
    })),
  };
}

function delegationsOf(room: Seating): object[] {
  return room.countries.map((country) => ({
    ref: country.toLowerCase(),
    country,
    region: room.ref.toUpperCase(),
    credentials: "ACCEPTED",
    delegates: room.people
      .filter((person) => person.country === country)
      .map(({ ref }, index) => ({ ref, name: `Delegate ${ref}`, function: index === 0 ? "HEAD" : "DELEGATE" })),
  }));
}
