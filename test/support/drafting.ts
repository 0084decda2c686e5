import type { Client } from "./client.js";
import { expectSuccess } from "./presentation.js";
import { recommendationOf } from "./texts.js";

/** Proposes to replace some words in the paragraph that has them. Returns the id of the amendment. */
export async function replaceWords(
  client: Client,
  recommendationId: string,
  before: string,
  after: string,
  more: object = {},
): Promise<string> {
  const fields = "currentVersion { number paragraphs { paragraphId text } }";
  const { number, paragraphs } = (await recommendationOf(client, recommendationId, fields)).currentVersion;
  const { paragraphId, text } = paragraphs.find((one: any) => one.text.includes(before));
  const change = { kind: "REPLACE", paragraphId, text: text.replace(before, after) };
  const input = { recommendationId, expectedVersion: number, ...change, ...more };
  return (await expectSuccess(client.mutate("proposeAmendment", input, "amendment { id }"))).amendment.id;
}

/** Corrects some words of an amendment, in the change that has them. Returns the result, with the id of the new amendment. */
export async function reword(
  client: Client,
  amendmentId: string,
  before: string,
  after: string,
  more = {},
): Promise<any> {
  const { baseVersion, changes } = await amendmentOf(client, amendmentId, "baseVersion changes { changeId text }");
  const { changeId, text } = changes.find((one: any) => one.text?.includes(before));
  const wordings = [{ changeId, text: text.replace(before, after) }];
  const input = { amendmentId, expectedVersion: baseVersion, wordings, ...more };
  return client.mutate("correctAmendment", input, "amendment { id }");
}

/** Makes an editorial correction in the paragraph that has some words. Returns the result. */
export async function correctWords(
  client: Client,
  recommendationId: string,
  before: string,
  after: string,
): Promise<any> {
  const fields = "currentVersion { number paragraphs { paragraphId text } }";
  const { number, paragraphs } = (await recommendationOf(client, recommendationId, fields)).currentVersion;
  const { paragraphId, text } = paragraphs.find((one: any) => one.text.includes(before));
  const input = { recommendationId, expectedVersion: number, paragraphId, text: text.replace(before, after) };
  return client.mutate("correctText", input);
}

export async function amendmentOf(client: Client, id: string, fields: string): Promise<any> {
  const { data, errors } = await client.send(`query A($id: ID!) { amendment(id: $id) { ${fields} } }`, { id });
  if (errors) throw new Error(JSON.stringify(errors));
  return data.amendment;
}

/** Returns the id of the ballot that records the agreement. */
export async function agree(chair: Client, amendmentId: string): Promise<string> {
  return (await expectSuccess(chair.mutateAsRead("agreeAmendment", { amendmentId }, "ballot { id }"))).ballot.id;
}

export async function delegationIdOf(head: Client): Promise<string> {
  const { data } = await head.send("{ viewer { participations { delegate { delegation { id } } } } }");
  return data.viewer.participations[0].delegate.delegation.id;
}

/** Returns the English sentences of the summary record. */
export async function recordOf(client: Client, roundTableId: string): Promise<string[]> {
  const query = `{ roundTable(id: "${roundTableId}") { summaryRecord(locale: EN) { sections { sentences { text } } } } }`;
  const { sections } = (await client.send(query)).data.roundTable.summaryRecord;
  return sections.flatMap(({ sentences }: any) => sentences.map((one: any) => one.text));
}
