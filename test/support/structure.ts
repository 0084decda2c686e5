import type { Client } from "./client.js";
import { buildConference, type ConferenceOptions } from "./conference.js";
import { delegationsOf } from "./delegations.js";
import { expectSuccess } from "./presentation.js";
import type { TestServer } from "./server.js";

/** Sends a mutation that must succeed. */
export function change(client: Client, mutation: string, input: object, fields?: string): Promise<any> {
  return expectSuccess(client.mutate(mutation, input, fields));
}

/** Returns the reason of a refusal, with the field if it names one; "OK" if the mutation succeeds. */
export async function outcomeOf(client: Client, mutation: string, input: object): Promise<string> {
  const type = mutation.charAt(0).toUpperCase() + mutation.slice(1);
  const { data, errors } = await client.send(
    `mutation M($input: ${type}Input!) { ${mutation}(input: $input) { ... on DomainError { reason ... on InvalidInput { field } } } }`,
    { input },
  );
  if (errors) throw new Error(`${mutation}: ${JSON.stringify(errors)}`);
  const { reason = "OK", field } = data[mutation];
  return field ? `${reason} ${field}` : reason;
}

/** Returns fields of the object with this id: a `conference`, a `roundTable`, a `ballot` … */
export async function read(client: Client, root: string, id: string, fields: string): Promise<any> {
  const { data, errors } = await client.send(`query R($id: ID!) { ${root}(id: $id) { ${fields} } }`, { id });
  if (errors) throw new Error(JSON.stringify(errors));
  return data[root];
}

/** Returns the countries and organisations with a seat, in their order. */
export async function seatsAt(client: Client, roundTableId: string): Promise<string[]> {
  const { seats } = await read(
    client,
    "roundTable",
    roundTableId,
    "seats { delegation { organisation country { code } } }",
  );
  return seats.map(({ delegation }: any) => delegation.country?.code ?? delegation.organisation);
}

/** Adds a head to a delegation, and signs in as this person. */
export async function addHead(
  server: Pick<TestServer, "signIn">,
  secretariat: Client,
  delegationId: string,
): Promise<Client> {
  const input = { delegationId, name: "New head", function: "HEAD" };
  const { delegate } = await change(secretariat, "addDelegate", input, "delegate { participation { id } }");
  return signInAs(server, secretariat, delegate.participation.id);
}

export async function signInAs(
  server: Pick<TestServer, "signIn">,
  secretariat: Client,
  participationId: string,
): Promise<Client> {
  return server.signIn((await change(secretariat, "issueAccessCode", { participationId }, "accessCode")).accessCode);
}

/** The usual test conference with three African delegations, its secretariat, and the ids of its structure. */
export async function buildStructure(server: TestServer, options: ConferenceOptions = {}) {
  const conference = await buildConference(server, { africanDelegations: 3, ...options });
  const secretariat = await conference.as("secretariat");
  const delegations = await delegationsOf(secretariat, conference);
  const { regions } = await read(secretariat, "conference", conference.id, "regions { id }");
  return {
    conference,
    conferenceId: conference.id,
    secretariat,
    delegations,
    idOf: (country: string): string => delegations.get(country)!.id,
    regions: { africa: regions[0].id as string, americas: regions[1].id as string },
    tables: Object.fromEntries(conference.roundTableIds) as Record<"africa" | "americas" | "plenary", string>,
  };
}

/** Returns a function that gives the id of a delegation or region of the conference by its code, such as ZM or AFRICA. */
export async function idsByCode(server: TestServer, conferenceId: string): Promise<(code: string) => string> {
  const rows = await server.sql<{ id: string; code: string }>(
    `SELECT id, country_code AS code FROM delegation WHERE conference_id = $1
     UNION SELECT id, code FROM region WHERE conference_id = $1`,
    [conferenceId],
  );
  return (code) => rows.find((row) => row.code === code)!.id;
}
