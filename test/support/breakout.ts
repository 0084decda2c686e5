import { expect } from "@jest/globals";
import type { Client } from "./client.js";

/** Sends a mutation that must succeed, and returns the id of the object in its result. */
async function idOf(client: Client, name: string, input: object, field: string): Promise<string> {
  const result = await client.mutate(name, input, `${field} { id }`);
  if (!result[field]) throw new Error(`${name}: ${JSON.stringify(result)}`);
  return result[field].id as string;
}

export const openBreakout = (chair: Client, agendaItemId: string, settings: object = {}): Promise<string> =>
  idOf(chair, "openBreakout", { agendaItemId, ...settings }, "breakout");

export const postIdea = (client: Client, breakoutId: string, body: string, more: object = {}): Promise<string> =>
  idOf(client, "postIdea", { breakoutId, kind: "CHALLENGE", body, locale: "EN", ...more }, "idea");

export const createTopic = (staff: Client, breakoutId: string, title: string, more: object = {}): Promise<string> =>
  idOf(staff, "createIdeaTopic", { breakoutId, title, locale: "EN", ...more }, "topic");

export const openRanking = (chair: Client, breakoutId: string, priorityCount?: number): Promise<string> =>
  idOf(chair, "openRanking", { breakoutId, priorityCount }, "ranking");

/** Ranks the topics, closes the ranking and reports it. `answers`: the topics that each of the heads names. */
export async function rankAndReport(
  chair: Client,
  heads: readonly Client[],
  breakoutId: string,
  answers: readonly (readonly string[])[],
): Promise<{ rankingId: string; reportId: string }> {
  const rankingId = await openRanking(chair, breakoutId);
  for (const [index, topicIds] of answers.entries())
    await idOf(heads[index]!, "namePriorities", { rankingId, topicIds }, "ranking");
  await idOf(chair, "closeRanking", { rankingId }, "ranking");
  return { rankingId, reportId: await idOf(chair, "reportPriorities", { rankingId }, "report") };
}

/** Returns fields of an object; null if the viewer cannot see it. */
export async function readNode(client: Client, id: string, type: string, fields: string): Promise<any> {
  const { data, errors } = await client.send(`query($id: ID!) { node(id: $id) { ... on ${type} { ${fields} } } }`, {
    id,
  });
  expect(errors).toBeUndefined();
  return data.node;
}

export async function agendaItemIds(client: Client, roundTableId: string): Promise<string[]> {
  const { agendaItems } = await readNode(client, roundTableId, "RoundTable", "agendaItems { id }");
  return agendaItems.map(({ id }: any) => id);
}
