import type { Client } from "../client.js";
import { webOperations } from "../operations.js";
import type { Repeater } from "../repeater.js";
import type { SeededRandom } from "../seeded-random.js";

/** A round table that a test walks through. */
export interface Walk {
  readonly id: string;
  readonly chair: Client;
  readonly heads: readonly Client[];
  readonly random: SeededRandom;
  /** If given, it sends the moves. */
  readonly repeater?: Repeater;
  /** The id of the private draft that is open on the chair's page. */
  draftId: string | null;
  /** What has happened so far, for the message of a failure. */
  readonly log: string[];
}

/** A mutation with its input, and what to select of its success. An input can depend on the success of the move before. */
export type Move = readonly [name: string, input: object | ((before: any) => object), selection?: string];

/** Sends a query of the web app, or its live text as a query. */
export async function pageQuery(client: Client, name: string, id: string): Promise<any> {
  const text = webOperations
    .get(name)!
    .replace("subscription", "query")
    .replace("liveRecommendation", "recommendation");
  const { data, errors } = await client.send(text, { id, locale: "EN" });
  if (errors) throw new Error(`${name}: ${JSON.stringify(errors)}`);
  return data;
}

/** Sends the moves one after the other. Returns why the server has refused one; null if it has accepted all. */
export async function attempt(
  { log, repeater }: Walk,
  client: Client,
  ...moves: readonly Move[]
): Promise<string | null> {
  let result: any;
  for (const [name, input, selection] of moves) {
    const values = typeof input === "function" ? input(result) : input;
    result = await (repeater?.mutate(client, name, values, selection) ?? client.mutate(name, values, selection));
    const refusal = result.code ? (result.reason ?? result.code) : null;
    log.push(refusal ? `${name} (${refusal})` : name);
    if (refusal) return refusal;
  }
  return null;
}

export function fail({ log }: Walk, message: string): never {
  throw new Error(`${message}\nAfter: ${log.slice(-25).join(", ")}`);
}
