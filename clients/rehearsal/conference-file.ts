import { agendaTitle } from "./phrases.js";
import { PRIORITIES_ITEM } from "./script-breakout.js";
import { PRESENTATION } from "./script-presentation.js";
import { REGIONS } from "./regions.js";
import type { RoundTableScript, Script } from "./script-types.js";

export const SERIES = { code: "REHEARSAL", title: "Rehearsals" } as const;
const DAY = 86_400_000;
const MODES = ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"];
const MAJORITIES = ["CONSENSUS", "SIMPLE", "TWO_THIRDS", "ABSOLUTE_OF_MEMBERS", "TWO_THIRDS_OF_MEMBERS", "UNANIMITY"];

const rules = (languageGate: boolean): object => ({
  mode: "RECORDED",
  majority: "SIMPLE",
  tallyVisibility: "LIVE",
  languageGate,
  modes: MODES,
  majorities: MAJORITIES,
});

/** When delegations can have bilateral meetings: the day, the start and the end. Nothing else takes place at these times. */
const MEETING_TIMES = [
  [0, "17:30", "18:00"],
  [0, "18:00", "18:30"],
  [1, "08:00", "08:30"],
  [1, "08:30", "09:00"],
] as const;

const PRESENTATION_ITEM = {
  title: PRESENTATION.title,
  kind: "INFORMATION",
  minutes: 30,
  presentation: { form: "INTERACTIVE", abstract: PRESENTATION.abstract, speakers: [PRESENTATION.speaker] },
};

/** Returns the conference file of a script (format: docs/reference/conference-file.md). The conference takes place today and tomorrow. */
export function conferenceFile(script: Script, number: number, now: Date) {
  const day = (after: number): string => new Date(now.getTime() + after * DAY).toISOString().slice(0, 10);
  return {
    format: "rotunda-conference/1",
    note: "Made by npm run rehearse. Everything in it is invented.",
    series: SERIES,
    conference: {
      number,
      title: `Rehearsal ${number}`,
      city: "Lyon",
      startsOn: day(0),
      endsOn: day(1),
      timeZone: "UTC",
      workingLanguages: ["ar", "en", "fr", "es"],
    },
    ruleSet: {
      code: "REHEARSAL",
      title: "Rules for rehearsals",
      citation: "Rotunda's own, so that every mode can be played; nobody's official rules.",
      quorum: { numerator: 1, denominator: 3, strict: false, at: ["OPEN_SITTING", "OPEN_BALLOT"] },
      bodies: { REGIONAL: rules(false), PLENARY: rules(true) },
      allowVoteChange: true,
    },
    regions: REGIONS.map(({ code, names }) => ({ code, names })),
    delegations: script.delegations.map(({ ref, country, region }) => ({
      ref,
      country,
      region,
      credentials: script.pending.includes(ref) ? "PENDING" : "ACCEPTED",
      delegates: [{ ref: `head-${ref}`, name: `Head of delegation, ${country}`, function: "HEAD" }],
    })),
    staff: [
      { ref: "secretariat", name: "Secretariat", roles: [{ role: "SECRETARIAT" }] },
      { ref: "credentials-officer", name: "Credentials officer", roles: [{ role: "CREDENTIALS_OFFICER" }] },
      ...[...script.tables, script.plenary].map(({ ref, code }) => ({
        ref: `facilitator-${ref}`,
        name: `Facilitator, ${code}`,
        roles: [{ role: "FACILITATOR", roundTable: ref }],
      })),
    ],
    roundTables: roundTablesOf(script),
    sittings: sittingsOf(script, day),
  };
}

function roundTablesOf(script: Script) {
  return [
    ...script.tables.map((roundTable, at) => ({
      ref: roundTable.ref,
      code: roundTable.code,
      kind: "REGIONAL",
      region: REGIONS[at]!.code,
      title: `Regional round table: ${REGIONS[at]!.names.en}`,
      seats: "REGION",
      agenda: agendaOf(roundTable),
    })),
    {
      ref: "plenary",
      code: script.plenary.code,
      kind: "PLENARY",
      title: "Plenary",
      seats: "ALL",
      agenda: [
        PRESENTATION_ITEM,
        { title: PRIORITIES_ITEM, kind: "DISCUSSION", minutes: 10 },
        ...agendaOf(script.plenary),
      ],
    },
  ];
}

function sittingsOf(script: Script, day: (after: number) => string) {
  return [
    ...MEETING_TIMES.map(([on, from, until]) => ({
      title: "Bilateral meetings",
      room: "Gallery",
      bilateralTables: Math.ceil(script.delegations.length / 8),
      startsAt: `${day(on)}T${from}:00Z`,
      endsAt: `${day(on)}T${until}:00Z`,
    })),
    ...script.tables.map(({ ref }, at) => ({
      roundTable: ref,
      room: `Room ${at + 1}`,
      startsAt: `${day(0)}T09:00:00Z`,
      endsAt: `${day(0)}T17:00:00Z`,
    })),
    { kind: "BREAK", title: "Lunch", startsAt: `${day(0)}T12:30:00Z`, endsAt: `${day(0)}T14:00:00Z` },
    {
      roundTable: "plenary",
      room: "Main hall",
      interpretation: ["ar", "en", "fr", "es"],
      startsAt: `${day(1)}T09:00:00Z`,
      endsAt: `${day(1)}T17:00:00Z`,
    },
  ];
}

/** Returns the smallest valid file of the series. It is enough to check whether a number is free. */
export function emptyConferenceFile(number: number, now: Date): string {
  const today = now.toISOString().slice(0, 10);
  const dates = { startsOn: today, endsOn: today, timeZone: "UTC", workingLanguages: ["en"] };
  return JSON.stringify({
    format: "rotunda-conference/1",
    series: SERIES,
    conference: { number, title: "?", city: "?", ...dates },
    regions: [],
    delegations: [],
    staff: [],
    roundTables: [],
  });
}

function agendaOf({ items }: RoundTableScript): object[] {
  return items.map((item) => ({ title: agendaTitle(item.subject), kind: "DECISION", minutes: 30 }));
}
