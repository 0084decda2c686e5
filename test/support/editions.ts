import { importConference, seriesCode, type TestConference } from "./conference.js";
import type { TestServer } from "./server.js";

const LANGUAGES = ["ar", "en", "fr", "es"];
const COUNTRIES = ["CN", "CI", "CZ", "DE", "EG", "MD", "PE", "PY", "TR", "ZA"];
type Importer = Pick<TestServer, "administrator" | "signIn" | "sql">;

let editions = 0;

interface EditionDelegation {
  readonly country?: string;
  readonly organisation?: string;
  readonly kind?: string;
  readonly names?: object;
  readonly bureau?: string;
}

export interface Edition {
  readonly delegations?: readonly EditionDelegation[];
  readonly workingLanguages?: readonly string[];
  readonly regionNames?: object;
  /** The language that the rule set names. */
  readonly alphabeticalOrder?: string;
}

const body = {
  mode: "RECORDED",
  majority: "SIMPLE",
  tallyVisibility: "LIVE",
  languageGate: false,
  modes: ["RECORDED", "ROLL_CALL"],
  majorities: ["SIMPLE"],
};

/**
 * Imports the next conference of one series. It has one round table with the ref `table`, in which every delegation has a
 * seat, and a facilitator. The first delegation must be a member.
 */
export async function importEdition(
  server: Importer,
  {
    delegations = COUNTRIES.map((country) => ({ country })),
    workingLanguages = LANGUAGES,
    regionNames = { ar: "أوروبا", en: "Europe", fr: "Europe", es: "Europa" },
    alphabeticalOrder,
  }: Edition,
): Promise<TestConference> {
  const refs = delegations.map((_, index) => `d${index}`);
  const { id, codes } = await importConference(server, {
    format: "rotunda-conference/1",
    state: "IN_SESSION",
    series: { code: seriesCode("NAMES"), title: "Conferences that call countries by name" },
    conference: {
      number: (editions += 1),
      title: "Conference",
      city: "Lyon",
      timeZone: "Europe/Paris",
      startsOn: "2019-04-09",
      endsOn: "2019-04-11",
      workingLanguages,
    },
    ruleSet: {
      code: "NAMES",
      title: "Rules",
      citation: "Made for a test",
      allowVoteChange: true,
      quorum: { numerator: 1, denominator: 100, strict: false },
      bodies: { REGIONAL: body, PLENARY: body },
      ...(alphabeticalOrder ? { alphabeticalOrder } : {}),
    },
    regions: [{ code: "EUROPE", names: regionNames }],
    delegations: delegations.map((one, index) => ({
      ...one,
      ref: refs[index],
      region: "EUROPE",
      credentials: "ACCEPTED",
      delegates: [{ ref: `head-${refs[index]}`, name: `Head ${index}`, function: "HEAD" }],
    })),
    staff: [
      { ref: "secretariat", name: "Secretariat", roles: [{ role: "SECRETARIAT" }] },
      { ref: "facilitator-table", name: "Chair", roles: [{ role: "FACILITATOR", roundTable: "table" }] },
    ],
    roundTables: [
      {
        ref: "table",
        code: "EUR",
        kind: "REGIONAL",
        region: "EUROPE",
        title: "Europe",
        seats: refs,
        agenda: [
          {
            title: "Names",
            kind: "DECISION",
            recommendations: [{ title: "Text", texts: { [workingLanguages[0]!]: "Text." }, proposedBy: refs[0] }],
          },
        ],
      },
    ],
  });
  const [roundTable] = await server.sql<{ id: string }>("SELECT id FROM round_table WHERE conference_id = $1", [id]);
  return {
    id,
    codes,
    series: seriesCode("NAMES"),
    africanHeads: ["head-d0"],
    roundTableIds: new Map([["table", roundTable!.id]]),
    as: (ref) => server.signIn(codes.get(ref)!),
  };
}
