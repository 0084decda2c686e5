import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, seriesCode, type TestConference } from "../support/conference.js";
import { delegationsOf } from "../support/delegations.js";
import { type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { openSecretBallot, optionsOf } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
let head: Client;
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3 });
  roundTable = await openRoundTable(conference);
  head = roundTable.heads.get("head-zm")!;
});

/** Sends a mutation and returns the field that its InvalidInput names, or the type of any other result. */
async function outcomeOf(client: Client, name: string, input: object): Promise<string> {
  const type = `${name[0]!.toUpperCase()}${name.slice(1)}Input!`;
  const query = `mutation ($input: ${type}) { ${name}(input: $input) { __typename ... on InvalidInput { field reason } } }`;
  const { field, reason, __typename } = (await client.send(query, { input })).data[name];
  return field ? `${field}: ${reason}` : __typename;
}

describe("clientMutationId", () => {
  it("is the same key as idempotencyKey, which wins if both are sent", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    const { FOR: optionId } = await optionsOf(head, ballotId);
    const cast = (keys: object) => outcomeOf(head, "castSecretVote", { ballotId, optionId, ...keys });
    expect(await cast({ clientMutationId: "first" })).toBe("CastSecretVoteSuccess");
    expect(await cast({ idempotencyKey: "first" })).toBe("CastSecretVoteSuccess");
    expect(await cast({ clientMutationId: "first", idempotencyKey: null })).toBe("CastSecretVoteSuccess");
    expect(await cast({ clientMutationId: "first", idempotencyKey: "second" })).toBe("AlreadyVoted");
    await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "The test is over." });
  });

  it("is named in the error if its value is invalid", async () => {
    const input = { recommendationId: roundTable.recommendationId, body: "Yes.", clientMutationId: "k".repeat(101) };
    expect(await outcomeOf(head, "postComment", input)).toBe("clientMutationId: VALUE_INVALID");
  });
});

describe("a required input field with two names", () => {
  it("needs exactly one of them, and false counts as a value", async () => {
    const { id, paragraphIds } = await proposeText(head, roundTable.agendaItemId);
    const change = { recommendationId: id, expectedVersion: 1, kind: "DELETE", paragraphId: paragraphIds[3] };
    const { amendment } = await roundTable.heads.get("head-ke")!.mutate("proposeAmendment", change, "amendment { id }");
    const input = { amendmentId: amendment.id, reason: "It has nothing to do with the item." };
    const rule = (more: object) => outcomeOf(roundTable.chair, "ruleOnAmendment", { ...input, ...more });
    expect(await rule({})).toBe("isInOrder: VALUE_MISSING");
    expect(await rule({ inOrder: null, isInOrder: null })).toBe("isInOrder: VALUE_MISSING");
    expect(await rule({ inOrder: true, isInOrder: false })).toBe("isInOrder: VALUES_CONFLICT");
    const ruled = await roundTable.chair.mutate("ruleOnAmendment", { ...input, inOrder: false }, "amendment { state }");
    expect(ruled.amendment.state).toBe("OUT_OF_ORDER");
  });
});

describe("callTheRoll", () => {
  const call = async (client: Client): Promise<any> => {
    const delegationId = (await delegationsOf(roundTable.chair, conference)).get("zm")!.id;
    const { data, errors } = await client.send(
      `mutation ($id: ID!, $entries: [RollCallEntryInput!]!) {
        callTheRoll(input: { roundTableId: $id, entries: $entries, clientMutationId: "call" }) {
          __typename ... on CallTheRollSuccess { rollCall { number members present answers { isPresent } } }
        }
      }`,
      { id: roundTable.id, entries: [{ delegationId, isPresent: true }] },
    );
    return errors?.[0]!.extensions.code ?? data.callTheRoll;
  };

  it("calls the attendance once, however often it is sent", async () => {
    const rollCall = { number: 1, members: 3, present: 3, answers: [{ isPresent: true }] };
    const expected = { __typename: "CallTheRollSuccess", rollCall };
    expect([await call(roundTable.chair), await call(roundTable.chair)]).toEqual([expected, expected]);
  });

  it("is refused to the same people as callAttendance", async () => {
    expect(await call(head)).toEqual({ __typename: "NotEntitled" });
    expect(await call(await conference.as("head-ca"))).toEqual({ __typename: "NotFound" });
    expect(await call(server.client())).toBe("UNAUTHENTICATED");
  });
});

describe("previewConferenceImport", () => {
  const example = JSON.parse(readFileSync(new URL("../../data/example-conference.json", import.meta.url), "utf8"));
  const code = seriesCode("FORMER");
  const file = JSON.stringify({ ...example, series: { ...example.series, code } });
  const PREVIEW = `previewConferenceImport(input: $input) {
    __typename ... on PreviewConferenceImportSuccess { preview { seriesExists delegations roundTables } }
  }`;
  const preview = async (client: Client, text: string, fields = PREVIEW): Promise<any> =>
    (await client.send(`query ($input: PreviewConferenceImportInput!) { ${fields} }`, { input: { file: text } })).data;

  it("describes the conference and imports nothing, also twice in one query", async () => {
    const counts = { delegations: example.delegations.length, roundTables: example.roundTables.length };
    const expected = { __typename: "PreviewConferenceImportSuccess", preview: { seriesExists: false, ...counts } };
    expect(await preview(await server.administrator(), file, `a: ${PREVIEW} b: ${PREVIEW}`)).toEqual({
      a: expected,
      b: expected,
    });
    expect(await server.sql("SELECT FROM series WHERE code = $1", [code])).toEqual([]);
  });

  it("refuses an invalid file, and everybody but administrators", async () => {
    const typeOf = async (client: Client, text: string) =>
      (await preview(client, text)).previewConferenceImport.__typename;
    expect(await typeOf(await server.administrator(), "{}")).toBe("ConferenceFileRejected");
    expect(await typeOf(await conference.as("secretariat"), file)).toBe("NotEntitled");
  });
});
