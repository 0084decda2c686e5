import type { Client } from "../client.js";
import { webOperations } from "../operations.js";
import type { SeededRandom } from "../seeded-random.js";

/** A round table that a test walks through. */
export interface Walk {
  readonly id: string;
  readonly chair: Client;
  readonly heads: readonly Client[];
  readonly random: SeededRandom;
  /** What has happened so far, for the message of a failure. */
  readonly log: string[];
}

/** A mutation with its input. */
export type Move = readonly [name: string, input: object];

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

/** Returns why the server has refused a move; null if it has accepted it. */
export async function attempt({ log }: Walk, client: Client, [name, input]: Move): Promise<string | null> {
  const { code, reason } = await client.mutate(name, input);
  const refusal = code ? (reason ?? code) : null;
  log.push(refusal ? `${name} (${refusal})` : name);
  return refusal;
}

export function fail({ log }: Walk, message: string): never {
  throw new Error(`${message}\nAfter: ${log.slice(-25).join(", ")}`);
}
