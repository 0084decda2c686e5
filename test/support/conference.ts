import { randomBytes } from "node:crypto";
import type { Client } from "./client.js";
import type { TestServer } from "./server.js";

/** Files share a server, so each file imports conferences into its own series. */
const FILE = randomBytes(4).readUInt32LE().toString(36).slice(-5).toUpperCase().padEnd(5, "0");

/** Returns the code of a series that no other file uses. `prefix` has up to 7 letters. */
export function seriesCode(prefix: string): string {
  return `${prefix}${FILE}`;
}

type Importer = Pick<TestServer, "administrator" | "signIn" | "sql">;

/** Conferences that this file has imported, such as TEST/1. */
const editions = new Set<string>();

/** Returns the first number that no conference of this series has. */
function nextNumber(series: string): number {
  let number = 1;
  while (editions.has(`${series}/${number}`)) number += 1;
  return number;
}

const COUNTRIES: readonly string[] =
  "ZM KE NG GH TZ UG RW SN CI ML NE TG BJ BF CM GA CG CD AO NA BW ZW MZ MG MU SC ET ER DJ SO CA US MX BR AR PY UY CL PE BO EC CO PA CR GT HN NI SV CU DO HT JM BS BB TT GY SR BZ JP KR CN MN TH VN LA KH MY SG ID PH BN AU NZ FJ PG WS TO NR KI IN PK BD LK NP BT MV FR DE ES IT PT BE NL LU GB IE DK SE NO FI IS PL CZ SK HU AT CH LI SI HR BA RS ME MK AL GR BG RO MD UA BY RU LT LV EE GE AM AZ CY MT AD MC SM JO EG SA AE QA KW BH OM YE IQ SY LB LY TN DZ MA SD MR IR TR IL KZ KG TJ TM UZ AF MM TL MH PW AW AG DM GD KN LC VC GM GN GW LR SL CV ST GQ BI KM LS SZ MW PS SS VA KP FM TV GL FO AI BM KY VU".split(
    " ",
  );

export interface ConferenceOptions {
  /** Number of delegations in the African round table. The other round tables have two. */
  readonly africanDelegations?: number;
  /** Number of the conference in its series. By default the next free one. */
  readonly number?: number;
  /** Up to 7 letters; the file's own suffix is added. */
  readonly series?: string;
  readonly rules?: object;
  /** State of the conference, such as "CLOSED". */
  readonly state?: string;
  /** A word in every text of the African round table. People outside of it must never receive it. */
  readonly canary?: string;
  /** Adds a credentials officer with the ref `officer`. */
  readonly credentialsOfficer?: boolean;
  /** Adds an organisation with this name as an observer in the plenary. Its head is `head-org`. */
  readonly organisation?: string;
  /** Agenda items of each round table beyond the usual two. They have no texts. */
  readonly furtherItems?: number;
  /** Functions of further delegates in each delegation. */
  readonly furtherDelegates?: readonly string[];
}

/** A conference of a test, with the access codes of all people by ref. */
export interface TestConference {
  readonly id: string;
  /** The code of its series. */
  readonly series: string;
  readonly codes: ReadonlyMap<string, string>;
  /** Refs of the heads of the African delegations: `head-zm` … */
  readonly africanHeads: readonly string[];
  /** Ids of the round tables by ref: `africa`, `americas`, `plenary`. */
  readonly roundTableIds: ReadonlyMap<string, string>;
  /**
   * Signs in by ref: `secretariat`, `facilitator-africa`, `rapporteur-africa`, `observer-africa`, `head-zm`, `head-ca`,
   * `facilitator-plenary` …
   */
  as(ref: string): Promise<Client>;
}

/** Imports a conference with the regional round tables Africa and Americas and a plenary, through the API. */
export async function buildConference(server: Importer, options: ConferenceOptions = {}): Promise<TestConference> {
  const file = conferenceFile(options);
  const { id, codes } = await importConference(server, file);
  const rows = await server.sql<{ id: string; code: string }>(
    "SELECT id, code FROM round_table WHERE conference_id = $1",
    [id],
  );
  const refs: Record<string, string> = { AFR: "africa", AME: "americas", PL: "plenary" };
  return {
    id,
    series: file.series.code,
    codes,
    africanHeads: COUNTRIES.filter((code) => code !== "CA" && code !== "US")
      .slice(0, options.africanDelegations ?? 6)
      .map((code) => `head-${code.toLowerCase()}`),
    roundTableIds: new Map(rows.map(({ id, code }) => [refs[code]!, id])),
    as: (ref) => server.signIn(codes.get(ref) ?? `no code for ${ref}`),
  };
}

/** A conference file, as far as the tests read it. */
interface ConferenceFile {
  readonly delegations: readonly { readonly delegates: readonly { readonly ref?: string }[] }[];
  readonly staff: readonly { readonly ref: string }[];
}

/**
 * Imports a conference file as an administrator. The secretariat, which the file must contain, then issues codes to all
 * others. Returns the conference's id and the access codes by ref.
 */
export async function importConference(
  server: Importer,
  file: object,
): Promise<{ id: string; codes: ReadonlyMap<string, string> }> {
  const administrator = await server.administrator();
  const fields = "conference { id } access { ref accessCode }";
  const imported = await administrator.mutate("importConference", { file: JSON.stringify(file) }, fields);
  if (!imported.conference) throw new Error(JSON.stringify(imported));
  const id = imported.conference.id as string;
  const own = imported.access.find((one: any) => one.ref === "secretariat");
  const secretariat = await server.signIn(own.accessCode as string);
  // Ids grow with time, so they are in the order of the file: delegates, then staff.
  const participants = await server.sql<{ id: string }>(
    "SELECT id FROM participation WHERE conference_id = $1 ORDER BY id",
    [id],
  );
  const { delegations, staff } = file as ConferenceFile;
  const people = [...delegations.flatMap(({ delegates }) => delegates), ...staff];
  const refs = new Map(people.map(({ ref }, place) => [participants[place]!.id, ref]));
  const codes = new Map([["secretariat", own.accessCode as string]]);
  const others = [...refs].flatMap(([participationId, ref]) => (ref && !codes.has(ref) ? [participationId] : []));
  for (let start = 0; start < others.length; start += 200) {
    const input = { participationIds: others.slice(start, start + 200) };
    const issued = await secretariat.mutate("issueAccessCodes", input, "codes { participation { id } accessCode }");
    for (const { participation, accessCode } of issued.codes) codes.set(refs.get(participation.id)!, accessCode);
  }
  return { id, codes };
}

function conferenceFile(options: ConferenceOptions) {
  const { series = "TEST", number = nextNumber(series) } = options;
  editions.add(`${series}/${number}`);
  const africans = options.africanDelegations ?? 6;
  const americans: readonly string[] = ["CA", "US"];
  const members = [
    ...COUNTRIES.filter((code) => !americans.includes(code))
      .slice(0, africans)
      .map((code) => [code, "AFRICA"] as const),
    ...americans.map((code) => [code, "AMERICAS"] as const),
  ];
  const canary = options.canary ? ` ${options.canary}` : "";
  const agenda = (first: string, extra: string, text: string): object[] => [
    {
      title: `${text}: databases at borders${extra}`,
      titles: { fr: `Bases de données aux frontières${extra}` },
      kind: "DECISION",
      minutes: 30,
      recommendations: [
        {
          title: `${text} access${extra}`,
          texts: { en: `Grant frontline officers access.${extra}` },
          proposedBy: first,
        },
      ],
    },
    { title: `${text}: partnerships${extra}`, kind: "DISCUSSION" },
    ...Array.from({ length: options.furtherItems ?? 0 }, (_, index) => ({
      title: `${text}: further item ${index + 1}${extra}`,
      kind: "DISCUSSION",
    })),
  ];
  return {
    format: "rotunda-conference/1",
    series: { code: seriesCode(series), title: "Test series" },
    conference: {
      number,
      title: `Test conference ${number}`,
      city: "Lyon",
      startsOn: "2019-04-09",
      endsOn: "2019-04-11",
      timeZone: "Europe/Paris",
      workingLanguages: ["ar", "en", "fr", "es"],
    },
    ruleSet: options.rules ?? "ROTUNDA-GENERIC",
    regions: [
      { code: "AFRICA", names: { ar: "أفريقيا", en: "Africa", fr: "Afrique", es: "África" } },
      { code: "AMERICAS", names: { ar: "الأمريكتان", en: "Americas", fr: "Amériques", es: "Américas" } },
    ],
    delegations: [
      ...members.map(([country, region]) => {
        const ref = country.toLowerCase();
        const colleagues = (options.furtherDelegates ?? []).map((one, index) => ({
          ref: `${one.toLowerCase()}${index || ""}-${ref}`,
          name: `${one} of ${country}`,
          function: one,
        }));
        return {
          ref,
          country,
          region,
          credentials: "ACCEPTED",
          delegates: [{ ref: `head-${ref}`, name: `Head of ${country}`, function: "HEAD" }, ...colleagues],
        };
      }),
      ...observers(options),
    ],
    staff: [
      { ref: "secretariat", name: "Secretariat", roles: [{ role: "SECRETARIAT" }] },
      ...(options.credentialsOfficer
        ? [{ ref: "officer", name: "Officer", roles: [{ role: "CREDENTIALS_OFFICER" }] }]
        : []),
      ...["africa", "americas", "plenary"].flatMap((roundTable) => [
        {
          ref: `facilitator-${roundTable}`,
          name: `Facilitator ${roundTable}${roundTable === "africa" ? canary : ""}`,
          roles: [{ role: "FACILITATOR", roundTable }],
        },
        {
          ref: `rapporteur-${roundTable}`,
          name: `Rapporteur ${roundTable}`,
          roles: [{ role: "RAPPORTEUR", roundTable }],
        },
        { ref: `observer-${roundTable}`, name: `Observer ${roundTable}`, roles: [{ role: "OBSERVER", roundTable }] },
      ]),
    ],
    roundTables: [
      {
        ref: "africa",
        code: "AFR",
        kind: "REGIONAL",
        region: "AFRICA",
        title: `Africa${canary}`,
        titles: { ar: `أفريقيا${canary}`, fr: `Afrique${canary}` },
        seats: "REGION",
        agenda: agenda(members[0]![0].toLowerCase(), canary, "Africa"),
      },
      {
        ref: "americas",
        code: "AME",
        kind: "REGIONAL",
        region: "AMERICAS",
        title: "Americas",
        seats: "REGION",
        agenda: agenda("ca", "", "Americas"),
      },
      {
        ref: "plenary",
        code: "PL",
        kind: "PLENARY",
        title: "Plenary",
        seats: options.organisation ? [...members.map(([country]) => country.toLowerCase()), "org"] : "ALL",
        agenda: agenda("ca", "", "Plenary"),
      },
    ],
    sittings: [
      {
        title: "Opening ceremony",
        kind: "CEREMONY",
        room: "Main hall",
        startsAt: time("09:00"),
        endsAt: time("10:00"),
      },
      { roundTable: "africa", room: `Room 1${canary}`, startsAt: time("10:00"), endsAt: time("12:00") },
      { roundTable: "americas", room: "Room 2", startsAt: time("10:00"), endsAt: time("12:00") },
      { roundTable: "plenary", room: "Main hall", startsAt: time("14:00"), endsAt: time("17:00") },
    ],
    state: options.state ?? "IN_SESSION",
  };
}

const time = (hour: string): string => `2019-04-09T${hour}:00+02:00`;

function observers({ organisation }: ConferenceOptions): object[] {
  const delegates = [{ ref: "head-org", name: "Head of the organisation", function: "HEAD" }];
  return organisation ? [{ ref: "org", organisation, kind: "OBSERVER", delegates }] : [];
}
