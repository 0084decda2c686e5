import { afterEach, beforeAll, beforeEach, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { agree, amendmentOf, delegationIdOf, replaceWords } from "../support/drafting.js";
import { followRoundTable, type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { paragraphTextsOf, proposeText, type TestText } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable;
let secretariat: Client, zambia: Client, kenya: Client;
let text: TestText;

beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 2 });
  africa = await openRoundTable(conference);
  secretariat = await conference.as("secretariat");
  [zambia, kenya] = [africa.heads.get("head-zm")!, africa.heads.get("head-ke")!];
});
beforeEach(async () => void (text = await proposeText(zambia, africa.agendaItemId)));
afterEach(async () => expect((await verifiedTrail(server, conference.id)).findings).toEqual([]));

const send = (client: Client, mutation: string, input: object, fields?: string) =>
  expectSuccess(client.mutateAsRead(mutation, input, fields));
const erase = (textId: string) => secretariat.mutate("eraseText", { textId }, "record { kind subjectId }");
const propose = async (client: Client, input: object): Promise<string> =>
  (
    await send(
      client,
      "proposeAmendment",
      { recommendationId: text.id, expectedVersion: 1, ...input },
      "amendment { id }",
    )
  ).amendment.id;

async function rowsWith(word: string): Promise<number> {
  const sql =
    "SELECT FROM amendment x WHERE x::text LIKE $1 UNION ALL SELECT FROM amendment_text x WHERE x::text LIKE $1";
  return (await server.sql(sql, [`%${word}%`])).length;
}

async function erasable(filter: string): Promise<unknown[]> {
  const query = `{ conference(id: "${conference.id}") { erasableTexts(${filter}) { textId kind } } }`;
  return (await secretariat.send(query)).data.conference.erasableTexts;
}

async function accept(client: Client, amendmentId: string): Promise<void> {
  await send(africa.chair, "ruleOnAmendment", { amendmentId, isInOrder: true });
  await send(client, "acceptAmendment", { amendmentId });
}

it("finds and erases a withdrawn amendment to a text that had a ballot", async () => {
  await agree(africa.chair, await replaceWords(kenya, text.id, "every year", "every month"));
  const words = await paragraphTextsOf(zambia, text.id);
  const id = await replaceWords(kenya, text.id, "a report", "a report by Quillfeather");
  await send(kenya, "withdrawAmendment", { amendmentId: id });
  expect(await erasable('text: "Quillfeather"')).toEqual([{ textId: id, kind: "AMENDMENT" }]);
  expect(await kenya.mutate("eraseText", { textId: id })).toMatchObject({ __typename: "NotEntitled" });

  const watch = await followRoundTable(zambia, africa.id, "... on AmendmentErasedEvent { amendment { text } }");
  const record = { kind: "AMENDMENT_ERASED", subjectId: id };
  expect([await erase(id), await erase(id)]).toMatchObject([{ record }, { record }]);
  await watch.until(1);
  expect(JSON.stringify(watch.messages)).toContain('{"text":"[erased]"}');
  expect(await amendmentOf(zambia, id, "pieces { op text }")).toEqual({ pieces: [{ op: "INSERT", text: "[erased]" }] });
  expect(await rowsWith("Quillfeather")).toBe(0);
  expect(await erasable("text: null")).not.toContainEqual(expect.objectContaining({ kind: "AMENDMENT" }));
  expect(await paragraphTextsOf(zambia, text.id)).toEqual(words);
});

it("withdraws an open one, and erases its translations and the amendments to it", async () => {
  const id = await propose(kenya, { kind: "ADD", paragraphKind: "OPERATIVE", text: "Thanks Marrowgate." });
  await accept(kenya, await propose(zambia, { kind: "REPLACE", parentId: id, text: "Thanks Marrowgate warmly." }));
  const subId = await propose(zambia, { kind: "REPLACE", parentId: id, text: "Greets Marrowgate warmly." });
  await send(secretariat, "fileAmendmentTranslation", { amendmentId: id, locale: "FR", text: "Remercie Marrowgate." });
  expect(await rowsWith("Marrowgate")).toBe(4);
  await expectSuccess(erase(id));
  expect(await rowsWith("Marrowgate")).toBe(0);
  expect(await amendmentOf(zambia, id, "state")).toEqual({ state: "WITHDRAWN" });
  expect(await amendmentOf(zambia, subId, "state")).toEqual({ state: "LAPSED" });
});

it("leaves one that changed the title and several paragraphs readable", async () => {
  const id = await propose(kenya, {
    title: "Thornquist",
    changes: [{ kind: "DELETE", paragraphId: text.paragraphIds[3] }],
  });
  await expectSuccess(erase(id));
  expect(
    await amendmentOf(zambia, id, "text pieces { op text } changes { kind isOfTitle pieces { text } }"),
  ).toMatchObject({ text: "[erased]" });
  expect(await rowsWith("Thornquist")).toBe(0);
});

it("does not bring one back when the adoption that ended it is undone", async () => {
  const id = await replaceWords(kenya, text.id, "every year", "with Ashgrove");
  const deletionId = await propose(zambia, { kind: "DELETE", paragraphId: text.paragraphIds[3] });
  const ballotId = await agree(africa.chair, deletionId);
  expect(await rowsWith("Ashgrove")).toBe(2);
  await expectSuccess(erase(id));
  await send(africa.chair, "undoAgreement", { ballotId });
  expect(await rowsWith("Ashgrove")).toBe(0);
  expect(await amendmentOf(zambia, id, "state")).toEqual({ state: "LAPSED" });
});

it("erases the copy in a drafting group", async () => {
  const id = await replaceWords(kenya, text.id, "every year", "with Pellworth");
  const delegationIds = [await delegationIdOf(zambia), await delegationIdOf(kenya)];
  await send(africa.chair, "formDraftingGroup", { recommendationId: text.id, delegationIds });
  expect(await rowsWith("Pellworth")).toBe(2);
  await expectSuccess(erase(id));
  expect(await rowsWith("Pellworth")).toBe(0);
});

it("refuses what had a ballot or changed a text or another amendment, also in the database", async () => {
  const parentId = await propose(kenya, { kind: "ADD", paragraphKind: "OPERATIVE", text: "Thanks all." });
  const subId = await propose(zambia, { kind: "REPLACE", parentId, text: "Thanks all members." });
  await accept(kenya, subId);
  const acceptedId = await replaceWords(kenya, text.id, "a report", "a note");
  await accept(zambia, acceptedId);
  const agreedId = await replaceWords(kenya, text.id, "every year", "every month");
  await agree(africa.chair, agreedId);
  for (const id of [subId, acceptedId, agreedId]) {
    expect(await erase(id)).toMatchObject({
      __typename: "InvalidState",
      message: expect.stringContaining("stay in the record"),
    });
    const forged = `INSERT INTO personal_data_record SELECT gen_random_uuid(), conference_id, 'AMENDMENT_ERASED', '${id}', id
        FROM participation WHERE conference_id = '${conference.id}' LIMIT 1;
      UPDATE amendment SET text = '[erased]', amended_text = NULL, edits = NULL, changes = NULL, cited = NULL, reason = NULL WHERE id = '${id}'`;
    await expect(server.sql(forged)).rejects.toMatchObject({ code: "23000" });
  }
});
