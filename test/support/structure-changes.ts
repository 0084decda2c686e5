import type { Client } from "./client.js";
import type { TestServer } from "./server.js";

/** Runs a mutation, and throws if it is refused. */
export async function succeed(client: Client, name: string, input: object, fields?: string): Promise<any> {
  const result = await client.mutate(name, input, fields);
  if (result.code) throw new Error(`${name}: ${JSON.stringify(result)}`);
  return result;
}

export async function participationIdOf(client: Client): Promise<string> {
  return (await client.send("{ viewer { participations { id } } }")).data.viewer.participations[0].id as string;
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
