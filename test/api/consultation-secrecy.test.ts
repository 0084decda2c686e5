import { describe, expect, it } from "@jest/globals";
import {
  getNamedType,
  type GraphQLField,
  type GraphQLObjectType,
  isEnumType,
  isLeafType,
  isObjectType,
  isRequiredArgument,
} from "graphql";
import type { Client } from "../support/client.js";
import { type Answer, type Answers, COUNTRIES, importConsultation, REGIONS } from "../support/consultation-world.js";
import { download } from "../support/files.js";
import { expectSuccess } from "../support/presentation.js";
import { publishedSchema as schema } from "../support/published-schema.js";
import { random } from "../support/seed.js";
import { useServer } from "../support/server.js";

const typeOf = (name: string): GraphQLObjectType => schema.getType(name) as GraphQLObjectType;

/** The types of other modules to which a consultation leads. Their own values are read, and no further objects. */
const NEIGHBOURS = ["AgendaItem", "Delegation", "DocumentFile", "Idea", "Region"];
/** The delegations of the readers, who know their own answers. */
const OWN = ["ZM", "FR", "CA"];
const READERS = [
  ...OWN.map((country) => `head-${country.toLowerCase()}`),
  "head-org",
  "officer",
  "facilitator-africa",
  "facilitator-americas",
  "facilitator-plenary",
  "rapporteur-europe",
  "observer-americas",
  "API token",
];

/**
 * `test/unit/consultation-secrecy.test.ts` shows for all answers that the published figures reveal nobody. This shows that readers
 * get nothing beyond these figures: two conferences in which delegations have exchanged their answers look the same.
 */
describe("what a reader outside the secretariat gets of a consultation", () => {
  const server = useServer();

  it("is reached only through fields that this test reads", () => {
    const inside = typesFrom("Consultation");
    const ways = Object.values(schema.getTypeMap())
      .filter(isObjectType)
      .filter(({ name }) => !inside.has(name) && !name.endsWith("Success"))
      .flatMap((type) =>
        fieldsOf(type).flatMap((field) =>
          inside.has(getNamedType(field.type).name) ? `${type.name}.${field.name}` : [],
        ),
      );
    // `Idea.answerPart` has no figures, and is null for other delegations (`test/api/priorities.test.ts`).
    expect(ways.sort()).toEqual([
      "AgendaItem.sources",
      "Conference.consultations",
      "Idea.answerPart",
      "PriorityRow.theme",
    ]);
  });

  const everybody = COUNTRIES.filter((country) => !OWN.includes(country));
  const outsideAfrica = everybody.filter((country) => !REGIONS.AFRICA.includes(country));
  it.each([
    ["TOTALS", "all regions", everybody],
    ["REGIONS", "a small region and another", outsideAfrica],
  ])(
    "is the same with %s if %s exchange answers",
    async (figures, _who, exchanging) => {
      const answers = randomAnswers();
      // Each takes the answer of a later one, so the small group, which is last, takes those of another region.
      const step = random.int(2, exchanging.length - 2);
      const moved = exchanging.map((country, index) => [
        country,
        answers[exchanging[(index + step) % exchanging.length]!],
      ]);
      const one = await play(answers, figures);
      const other = await play({ ...answers, ...Object.fromEntries(moved) }, figures);
      expect(other.secretariat).not.toEqual(one.secretariat);
      for (const ref of READERS) expect({ [ref]: other[ref] }).toEqual({ [ref]: one[ref] });
      expect(JSON.stringify(one["head-ca"])).toMatch(/"sources":\[\{.*Training.*"theme":\{.*Training/);
    },
    60_000,
  );

  /** Returns what each person reads after the close, and after the themes were published and used. */
  async function play(answers: Answers, figures: string) {
    const { conferenceId, consultationId, as } = await importConsultation(server, answers);
    const refs = ["secretariat", ...READERS];
    const secretariat = await as("secretariat");
    const { token } = await secretariat.mutate("createApiToken", { conferenceId, name: "Results board" }, "token");
    const clients = await Promise.all(refs.map(async (ref) => (ref === "API token" ? server.client(token) : as(ref))));
    const readAll = (): Promise<unknown[]> =>
      Promise.all(clients.map((client) => readEverything(client, conferenceId)));
    const closed = await readAll();
    const input = { consultationId, expectedVersion: 1, figures };
    const { consultation } = await expectSuccess(
      secretariat.mutate("publishThemes", input, "consultation { themes { id } }"),
    );
    const themeId = consultation.themes[0].id;
    const { data } = await secretariat.send(
      `{ conference(id: "${conferenceId}") { roundTables { id kind agendaVersion agendaItems { id } } } }`,
    );
    const {
      id: roundTableId,
      agendaVersion: expectedVersion,
      agendaItems,
    } = data.conference.roundTables.find(({ kind }: any) => kind === "PLENARY");
    await expectSuccess(
      secretariat.mutate("setAgendaItemSources", {
        agendaItemId: agendaItems[0].id,
        expectedVersion,
        themeIds: [themeId],
      }),
    );
    await expectSuccess(secretariat.mutate("createPriorityRow", { roundTableId, themeId }));
    const published = await readAll();
    return Object.fromEntries(refs.map((ref, index) => [ref, withoutIds([closed[index], published[index]])]));
  }
});

async function readEverything(client: Client, conferenceId: string): Promise<unknown> {
  const read = async (fields: string): Promise<any> => {
    const { data, errors } = await client.send(`{ conference(id: "${conferenceId}") { ${fields} } }`);
    expect(errors).toBeUndefined();
    return data.conference;
  };
  // One operation for each field, because of the limits of the API.
  const fields = fieldsOf(typeOf("Consultation")).flatMap((field) => selectionsOf(field, ["Consultation"]));
  const values = await Promise.all(fields.map((field) => read(`consultations { ${field} }`)));
  const theme = selectAll("Theme", []);
  const uses = await read(`roundTables { agendaItems { sources ${theme} } priorityTable { rows { theme ${theme} } } }`);
  const { consultations } = await read("consultations { id }");
  const files = await Promise.all(
    ["consultation", "internal-consultation"].map(async (kind) => {
      const response = await download(client, `/files/${kind}/${consultations[0].id}/en.csv`);
      expect(response.status).toBe(200);
      return response.text();
    }),
  );
  const { data, errors } = await client.send(
    `{ search(text: "Wishes", conferenceId: "${conferenceId}") { counts { count } } }`,
  );
  expect(errors).toBeUndefined();
  return { values, uses, files, found: data };
}

const fieldsOf = (type: GraphQLObjectType): GraphQLField<unknown, unknown>[] => Object.values(type.getFields());

function typesFrom(name: string, found = new Set<string>()): Set<string> {
  if (found.has(name) || NEIGHBOURS.includes(name) || isLeafType(schema.getType(name))) return found;
  found.add(name);
  for (const field of fieldsOf(typeOf(name))) typesFrom(getNamedType(field.type).name, found);
  return found;
}

function selectAll(name: string, above: readonly string[]): string {
  const fields = fieldsOf(typeOf(name)).filter(
    ({ type, args }) =>
      !NEIGHBOURS.includes(name) || (isLeafType(getNamedType(type)) && !args.some(isRequiredArgument)),
  );
  return `{ ${fields.flatMap((field) => selectionsOf(field, [...above, name])).join(" ")} }`;
}

/** Selects a field without arguments, and once with each value of each enum that it takes, except languages. */
function selectionsOf({ name, type, args }: GraphQLField<unknown, unknown>, above: readonly string[]): string[] {
  const named = getNamedType(type);
  if (above.includes(named.name)) return [];
  const inner = isLeafType(named) ? "" : selectAll(named.name, above);
  const variants = args.flatMap((argument) => {
    const values = getNamedType(argument.type);
    if (!isEnumType(values) || values.name === "Locale") return [];
    return values.getValues().map((value) => `${name}${value.name}: ${name}(${argument.name}: ${value.name})`);
  });
  return [name, ...variants].map((field) => `${field} ${inner}`);
}

/** Two conferences differ in their ids and in the time of their import. */
function withoutIds(value: unknown): unknown {
  const text = JSON.stringify(value).replaceAll(/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, "ID");
  return JSON.parse(text.replaceAll(/20[2-9]\d-\d\d-\d\dT[\d:.]+Z/g, "NOW"));
}

/** Half of Africa mentions the first theme, so that it is published in every way. */
function randomAnswers(): Answers {
  const answerOf = (country: string, isTraining: boolean): Answer => ({
    text: `Wishes of ${country}`,
    choice: random.int(1, 2),
    rank: random.pick([[1, 2, 3], [2, 1], [3], [1, 3]]),
    scale: random.int(1, 5),
    themes: [
      ...(isTraining ? ["Training"] : []),
      ...(random.maybe(0.4) ? ["Databases"] : []),
      ...(random.maybe(0.05) ? ["A rare wish"] : []),
    ],
  });
  return Object.fromEntries(
    COUNTRIES.map((country, index) => {
      if (index < 12) return [country, answerOf(country, true)];
      const hasAnswered = REGIONS.AMERICAS.includes(country) || random.maybe(0.8);
      return [country, hasAnswered ? answerOf(country, !REGIONS.AFRICA.includes(country) && random.maybe()) : null];
    }),
  );
}
