import type { Client } from "./client.js";
import { importConference, seriesCode } from "./conference.js";
import type { TestServer } from "./server.js";

/** Africa is large enough for figures of its own, Europe only together with others, and the Americas are a small group. */
export const REGIONS = {
  AFRICA: "ZM KE NG GH TZ UG RW SN CI ML NE TG BJ BF CM GA CG CD AO NA BW ZW MZ MG".split(" "),
  EUROPE: "FR DE ES IT PT BE NL LU DK".split(" "),
  AMERICAS: "CA US MX".split(" "),
};
export const COUNTRIES = Object.values(REGIONS).flat();
export const THEMES = ["Training", "Databases", "A rare wish"];

/** A submitted answer to the questions of `importConsultation()`, and the themes that the secretariat found in it. */
export interface Answer {
  readonly text: string;
  readonly choice: number;
  readonly rank: readonly number[];
  readonly scale: number;
  readonly themes: readonly string[];
}

/** By country. */
export type Answers = Readonly<Record<string, Answer | null>>;

export interface ImportedConsultation {
  readonly conferenceId: string;
  readonly consultationId: string;
  /** The code of its series. */
  readonly series: string;
  readonly codes: ReadonlyMap<string, string>;
  /** Signs in `secretariat`, `officer`, `head-org`, `head-zm` …, or the `facilitator-`, `rapporteur-` or `observer-` of a region. */
  readonly as: (ref: string) => Promise<Client>;
}

let editions = 0;

/** Imports a conference with a closed consultation. `keys` are further keys of the consultation in the file. */
export async function importConsultation(
  server: Pick<TestServer, "administrator" | "signIn" | "sql">,
  answers: Answers,
  keys: object = {},
): Promise<ImportedConsultation> {
  editions += 1;
  const prefix = `ASK${editions}`;
  const { id, codes } = await importConference(server, consultationFile(answers, keys, prefix));
  const [row] = await server.sql<{ id: string }>("SELECT id FROM consultation WHERE conference_id = $1", [id]);
  return {
    conferenceId: id,
    consultationId: row!.id,
    series: seriesCode(prefix),
    codes,
    as: (ref) => server.signIn(codes.get(ref)!),
  };
}

export function consultationFile(answers: Answers, keys: object, series: string): object {
  const regions = Object.keys(REGIONS);
  const head = (ref: string): object[] => [{ ref: `head-${ref}`, name: `Head of ${ref}`, function: "HEAD" }];
  const namesOf = (name: string): object => ({ ar: name, en: name, fr: name, es: name });
  const agenda = [{ title: "Priorities", kind: "DISCUSSION" }];
  return {
    format: "rotunda-conference/1",
    series: { code: seriesCode(series), title: "Test series" },
    conference: {
      number: 1,
      title: "Test conference",
      city: "Lyon",
      startsOn: "2019-04-09",
      endsOn: "2019-04-11",
      timeZone: "Europe/Paris",
      workingLanguages: ["ar", "en", "fr", "es"],
    },
    ruleSet: "ROTUNDA-GENERIC",
    state: "IN_SESSION",
    regions: regions.map((code) => ({ code, names: namesOf(code[0] + code.slice(1).toLowerCase()) })),
    delegations: [
      ...Object.entries(REGIONS).flatMap(([region, countries]) =>
        countries.map((country) => ({
          ref: country.toLowerCase(),
          country,
          region,
          delegates: head(country.toLowerCase()),
        })),
      ),
      { ref: "org", organisation: "An organisation", kind: "OBSERVER", delegates: head("org") },
    ],
    staff: [
      { ref: "secretariat", name: "Secretariat", roles: [{ role: "SECRETARIAT" }] },
      { ref: "officer", name: "Officer", roles: [{ role: "CREDENTIALS_OFFICER" }] },
      ...[...regions, "PLENARY"].flatMap((table) =>
        ["FACILITATOR", "RAPPORTEUR", "OBSERVER"].map((role) => ({
          ref: `${role}-${table}`.toLowerCase(),
          name: `${role} ${table}`,
          roles: [{ role, roundTable: table.toLowerCase() }],
        })),
      ),
    ],
    roundTables: [
      ...regions.map((region) => ({
        ref: region.toLowerCase(),
        code: region.slice(0, 3),
        kind: "REGIONAL",
        region,
        title: region,
        seats: "REGION",
        agenda,
      })),
      { ref: "plenary", code: "PL", kind: "PLENARY", title: "Plenary", seats: "ALL", agenda },
    ],
    consultations: [{ ...consultationOf(answers), ...keys }],
  };
}

function consultationOf(answers: Answers): object {
  const given = Object.entries(answers).flatMap(([country, answer]) =>
    answer ? [{ ...answer, delegation: country.toLowerCase() }] : [],
  );
  const options = (...texts: string[]): object[] => texts.map((en) => ({ en }));
  return {
    title: "Expectations",
    state: "CLOSED",
    closesAt: "2019-03-15T18:00:00+01:00",
    questions: [
      { kind: "TEXT", text: { en: "What do you expect?" } },
      { kind: "CHOICE", text: { en: "How often?" }, options: options("Yearly", "Monthly") },
      { kind: "RANK", text: { en: "What matters most?" }, options: options("Speed", "Trust", "Cost") },
      { kind: "SCALE", text: { en: "How useful?" }, options: options("Not at all", "Very") },
    ],
    answers: given.map(({ delegation, text, choice, rank, scale }) => ({
      delegation,
      parts: [
        { question: 1, text },
        { question: 2, choices: [choice] },
        { question: 3, choices: rank },
        { question: 4, choices: [scale] },
      ],
    })),
    themes: THEMES.map((title) => ({
      title,
      delegations: given.filter(({ themes }) => themes.includes(title)).map(({ delegation }) => delegation),
    })),
  };
}

/**
 * All but the last four of Africa answer. To the second question, Africa says 12 to 8, Europe 3 to 6 and the Americas 0 to 3.
 * Training is mentioned by 12 in Africa and 3 in Europe, the databases by 3 in Africa and 3 in the Americas.
 */
export const KNOWN_ANSWERS: Answers = Object.fromEntries(
  Object.entries(REGIONS).flatMap(([region, countries]) =>
    countries.slice(0, 20).map((country, index) => {
      const isFirst = index < ({ AFRICA: 12, EUROPE: 3 }[region] ?? 0);
      const themes = [
        ...(isFirst ? ["Training"] : []),
        ...(index < 3 && region !== "EUROPE" ? ["Databases"] : []),
        ...(country === "CA" ? ["A rare wish"] : []),
      ];
      const answer = {
        text: `Wishes of ${country}`,
        choice: isFirst ? 1 : 2,
        rank: [2, 1],
        scale: (index % 4) + 1,
        themes,
      };
      return [country, answer];
    }),
  ),
);
