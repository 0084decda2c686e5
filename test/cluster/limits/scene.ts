import type { Client } from "../../support/client.js";
import { buildConference, type TestConference } from "../../support/conference.js";
import { openRoundTable, type OpenRoundTable } from "../../support/open-round-table.js";
import { openPresentation } from "../../support/presentation.js";
import { bearer, post } from "../../support/raw-requests.js";
import type { TestServer } from "../../support/server.js";

/** What the cases send their input to. */
export interface Scene {
  readonly server: TestServer;
  readonly conference: TestConference;
  readonly roundTable: OpenRoundTable;
  readonly presentationId: string;
  readonly administrator: Client;
  readonly secretariat: Client;
  readonly head: Client;
}

/** Sends input of this size. Returns the refusal in the words of docs/reference/limits.md, or ACCEPTED. */
export type Attempt = (scene: Scene, size: number) => Promise<string>;

export interface Case {
  readonly attempt: Attempt;
  /** Sends input far past the limit, as costly as a request allows. */
  readonly farPast?: (scene: Scene) => Promise<string>;
}

export const ACCEPTED = "accepted";

export async function openScene(server: TestServer): Promise<Scene> {
  const conference = await buildConference(server, { africanDelegations: 5 });
  const roundTable = await openRoundTable(conference);
  return {
    server,
    conference,
    roundTable,
    presentationId: await openPresentation(roundTable.chair, roundTable.agendaItemId),
    administrator: await server.administrator(),
    secretariat: await conference.as("secretariat"),
    head: roundTable.heads.get("head-zm")!,
  };
}

/** Sends an operation and returns its refusal. */
export async function send(client: Client, query: string, variables: object = {}): Promise<string> {
  if (client.isRenewalDue) await client.renew();
  const headers = { ...bearer(client.token), "x-forwarded-for": client.address! };
  return refusalIn(await post(client, JSON.stringify({ query, variables }), headers));
}

/** Sends a mutation and returns its refusal. */
export function mutate(client: Client, name: string, input: object): Promise<string> {
  const type = `${name.charAt(0).toUpperCase()}${name.slice(1)}Input`;
  return send(client, `mutation ($input: ${type}!) { result: ${name}(input: $input) { ${RESULT} } }`, { input });
}

export const RESULT = "... on DomainError { code ... on InvalidInput { reason } }";

export function refusalIn({ status, text }: { readonly status: number; readonly text: string }): string {
  const { data, errors } = JSON.parse(text || "{}");
  const parts = [status >= 400 && `status ${status}`, errors?.[0].extensions.code, data?.result?.code];
  return [...parts, data?.result?.reason].filter(Boolean).join(", ") || ACCEPTED;
}

export const times = <T>(count: number, one: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => one(index));

/** Returns a letter with accents in the order that takes longest to normalise. Each needs two bytes. */
export const accents = (count: number): string =>
  `x${"\u0301".repeat(Math.ceil(count / 2))}${"\u0316".repeat(Math.floor(count / 2))}`;
