// Covers: domain/personal-data/
import { beforeAll, describe, expect, it } from "@jest/globals";
import { SECTIONS } from "../../src/domain/personal-data/own-data.js";
import { openBreakout, postIdea } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { agree, delegationIdOf, replaceWords } from "../support/drafting.js";
import { eventually } from "../support/eventually.js";
import { docxParagraphs } from "../support/file-contents.js";
import { download } from "../support/files.js";
import { type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { ask, expectSuccess, openPresentation } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { tablesWith } from "../support/stored-words.js";
import { proposeText } from "../support/texts.js";
import { verifiedTrail, waitForCompleteTrail } from "../support/verified-trail.js";

// A server of its own, because the tests read and change whole tables. Nobody signs in through the provider.
const server = useServer({
  OIDC_ISSUER: "http://127.0.0.1:9",
  OIDC_CLIENT_ID: "rotunda",
  OIDC_CLIENT_SECRET: "a secret of the test",
  OIDC_REDIRECT_URI: "http://127.0.0.1:9/",
});

let conference: TestConference;
let africa: OpenRoundTable;
let [secretariat, zambia, kenya]: Client[] = [];

async function begin(): Promise<void> {
  conference = await buildConference(server, { africanDelegations: 3 });
  africa = await openRoundTable(conference);
  secretariat = await conference.as("secretariat");
  [zambia, kenya] = [africa.heads.get("head-zm")!, africa.heads.get("head-ke")!];
}

const send = async (client: Client, mutation: string, input: object, field?: string): Promise<string> => {
  const result = await expectSuccess(client.mutate(mutation, input, field && `${field} { id }`));
  return field && result[field].id;
};
const erase = (textId: string) => send(secretariat!, "eraseText", { textId });
const findings = async (): Promise<readonly string[]> => (await verifiedTrail(server, conference.id)).findings;
const tamper = (sql: string) => server.sql(`BEGIN; SET LOCAL session_replication_role = replica; ${sql}; COMMIT`);

/** Writes a draft with the word in every place where a draft has words. */
async function draftWith(word: string): Promise<string> {
  const text = (number: number) => ({
    title: `${word} title ${number}`,
    text: `Urges ${word} ${number} to act.\n\nInvites all.`,
  });
  const proposal = { agendaItemId: africa.agendaItemId, ...text(1) };
  const draftId = await send(zambia!, "createPrivateDraft", proposal, "draft");
  const recommendationId = await send(
    zambia!,
    "proposePrivateDraft",
    { draftId, expectedVersion: 1 },
    "recommendation",
  );
  await send(zambia!, "reviseRecommendation", { recommendationId, expectedVersion: 1, ...text(2) });
  for (const [locale, isConformed] of [
    ["FR", true],
    ["ES", false],
  ])
    await send(secretariat!, "fileTranslation", {
      recommendationId,
      expectedVersion: 2,
      locale,
      isConformed,
      ...text(3),
    });
  const amendmentId = await replaceWords(kenya!, recommendationId, "to act", `to ${word}`);
  await send(secretariat!, "fileAmendmentTranslation", { amendmentId, locale: "FR", text: `Prie ${word}.` });
  const changes = {
    recommendationId,
    expectedVersion: 2,
    title: word,
    changes: [{ kind: "ADD", text: `Adds ${word}.` }],
  };
  await send(kenya!, "withdrawAmendment", {
    amendmentId: await send(kenya!, "proposeAmendment", changes, "amendment"),
  });
  const [{ paragraph_id: paragraphId }] = await server.sql("SELECT paragraph_id FROM amendment WHERE id = $1", [
    amendmentId,
  ]);
  await send(kenya!, "postComment", { recommendationId, body: `About ${word}`, paragraphId, quote: word });
  return recommendationId;
}

describe("after an erasure", () => {
  beforeAll(begin);

  it("a marked text is in no table, event, search result or file, and the trail and the recount are clean", async () => {
    const { recommendationId, agendaItemId, chair } = africa;
    const commentId = await send(kenya!, "postComment", { recommendationId, body: "Quagga one" }, "comment");
    await send(kenya!, "editComment", { commentId, body: "Quagga two" });
    const presentationId = await openPresentation(chair, agendaItemId);
    const [questionId, mergedId] = [
      await ask(kenya!, presentationId, "Quagga?"),
      await ask(zambia!, presentationId, "Why?"),
    ];
    await send(chair, "mergeQuestion", { questionId: mergedId, intoQuestionId: questionId });
    await send(chair, "showQuestion", { questionId });
    const ideaId = await postIdea(kenya!, await openBreakout(chair, agendaItemId), "Quagga idea");
    await send(kenya!, "editIdea", { ideaId, kind: "REQUEST", body: "Quagga request", locale: "EN" });
    const draftId = await draftWith("Quagga");
    const delegationIds = [await delegationIdOf(zambia!), await delegationIdOf(kenya!)];
    await send(chair, "formDraftingGroup", { recommendationId: draftId, delegationIds });
    expect(await secretariat!.mutate("eraseText", { textId: draftId })).toMatchObject({ code: "INVALID_STATE" });
    await send(chair, "returnFromDraftingGroup", { recommendationId: draftId });
    await agree(
      chair,
      await replaceWords(kenya!, (await proposeText(zambia!, agendaItemId)).id, "every year", "often"),
    );

    const shown = async (): Promise<boolean[]> => {
      const hits = `{ search(conferenceId: "${conference.id}", text: "quagga") { hits(first: 50) { totalCount } } }`;
      const record = await download(secretariat!, `/files/summary-record/${africa.id}/en.docx`);
      const own = await (await download(kenya!, "/personal-data.json")).text();
      return [
        (await secretariat!.send(hits)).data.search.hits.totalCount > 0,
        /quagga/i.test((await docxParagraphs(new Uint8Array(await record.arrayBuffer()))).join()),
        /quagga/i.test(own),
      ];
    };
    expect(await shown()).toEqual([true, true, true]);
    await waitForCompleteTrail(server, conference.id);
    expect(await tablesWith(server, "quagga")).toEqual(
      "agenda_item amendment amendment_text audience_question comment comment_edit idea_wording paragraph_text recommendation recommendation_text recommendation_version".split(
        " ",
      ),
    );

    for (const id of [commentId, questionId, ideaId, draftId]) await erase(id);

    expect(await findings()).toEqual([]);
    expect(await tablesWith(server, "quagga")).toEqual([]);
    expect(await shown()).toEqual([false, false, false]);
    expect(await server.sql("SELECT state FROM audience_question WHERE id = $1", [mergedId])).toEqual([
      { state: "OPEN" },
    ]);
    for (const command of [["audit", "verify"], ["recount"]] as const)
      expect(await runCommand(server, command[0], [...command.slice(1), conference.id])).toMatchObject({ code: 0 });
  });

  it("a client that resumes from before gets all events, without errors and without the text", async () => {
    const { data } = await kenya!.send(`{ roundTable(id: "${africa.id}") { liveCursor } }`);
    await erase(await draftWith("Aardwolf"));
    const fields = `__typename ... on RecommendationEvent { recommendation { title currentVersion { title text paragraphs { text } } } }
      ... on AmendmentEvent { amendment { text changes { text } } } ... on CommentEvent { comment { body quote } }`;
    const watch = kenya!.subscribe(
      `subscription { roundTableEvents(roundTableId: "${africa.id}", after: "${data.roundTable.liveCursor}") { ${fields} } }`,
    );
    await eventually(
      () => JSON.stringify(watch.messages).includes("RecommendationRemovedEvent"),
      10_000,
      "the removal",
    );
    watch.stop();
    expect(watch.messages.length).toBeGreaterThan(8);
    expect(watch.messages.filter(({ errors }) => errors)).toEqual([]);
    expect(JSON.stringify(watch.messages)).not.toMatch(/aardwolf/i);
  });

  it("of a person, the name and the addresses are in no table", async () => {
    const participationId = (await kenya!.send("{ viewer { participations { id } } }")).data.viewer.participations[0]
      .id;
    await send(secretariat!, "correctName", { participationId, name: "Caracal Serval" });
    await send(secretariat!, "linkIdentities", { links: [{ participationId, email: "caracal@example.org" }] });
    await send(secretariat!, "setContact", { participationId, address: "caracal@example.org" });
    expect(await tablesWith(server, "caracal")).toEqual(["access_code", "account", "contact", "participation"]);
    await send(secretariat!, "anonymisePerson", { participationId });
    expect(await findings()).toEqual([]);
    expect(await tablesWith(server, "caracal")).toEqual([]);
  });
});

describe("the triggers", () => {
  beforeAll(begin);

  it("accept a recorded erasure and nothing else", async () => {
    const id = await draftWith("Genet");
    const versions = `version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id = '${id}')`;
    const changes = (value: string) => [
      `UPDATE recommendation_version SET title = '${value}' WHERE recommendation_id = '${id}'`,
      `UPDATE recommendation_text SET text = '${value}' WHERE ${versions}`,
      `UPDATE paragraph_text SET text = '${value}' WHERE ${versions}`,
      `UPDATE amendment SET text = '${value}' WHERE recommendation_id = '${id}' AND text IS NOT NULL`,
    ];
    const refused = (sql: string) => expect(server.sql(sql)).rejects.toMatchObject({ code: "23000" });
    for (const sql of changes("[erased]")) await refused(sql);
    await refused(
      `CREATE TEMP TABLE personal_data_record AS SELECT '${id}'::uuid AS subject_id, 'DRAFT_ERASED' AS kind; ${changes("[erased]")[0]}`,
    );
    await erase(id);
    for (const sql of changes("Other words")) await refused(sql);
    await refused(`UPDATE recommendation_version SET hash = 'other' WHERE recommendation_id = '${id}'`);
    await refused(`UPDATE amendment SET number = number + 9 WHERE recommendation_id = '${id}'`);
    for (const table of ["recommendation_text", "paragraph_text"])
      await refused(`DELETE FROM ${table} WHERE ${versions}`);
    for (const table of ["recommendation_version", "personal_data_record"]) await refused(`DELETE FROM ${table}`);
  });

  it("refuse the erasure of a text that had a ballot, also with a record", async () => {
    const { id } = await proposeText(zambia!, africa.agendaItemId);
    await agree(africa.chair, await replaceWords(kenya!, id, "every year", "often"));
    const sql = `INSERT INTO personal_data_record (id, conference_id, kind, subject_id, recorded_by_id)
      SELECT gen_random_uuid(), conference_id, 'DRAFT_ERASED', '${id}', id FROM participation WHERE conference_id = '${conference.id}' LIMIT 1;
      UPDATE recommendation_version SET title = '[erased]' WHERE recommendation_id = '${id}'`;
    await expect(server.sql(sql)).rejects.toMatchObject({ code: "23000" });
  });
});

describe("the verifier", () => {
  const comment = (body: string) =>
    send(kenya!, "postComment", { recommendationId: africa.recommendationId, body }, "comment");

  it("reports an erasure without a record, a record without an entry, and other words in place of erased ones", async () => {
    await begin();
    const [unrecorded, forged, replaced] = [await comment("One"), await comment("Two"), await comment("Three")];
    await erase(replaced);
    await waitForCompleteTrail(server, conference.id);
    await tamper(`UPDATE comment SET body = '[erased]' WHERE id IN ('${unrecorded}', '${forged}');
      UPDATE comment SET body = 'Other words' WHERE id = '${replaced}';
      INSERT INTO personal_data_record SELECT gen_random_uuid(), conference_id, kind, '${forged}', recorded_by_id
        FROM personal_data_record WHERE subject_id = '${replaced}'`);
    expect(await findings()).toEqual([
      expect.stringContaining(`recorded comment ${unrecorded} with body a different text`),
      expect.stringContaining(`the erasure of the row ${replaced} is recorded, but its column body has a text`),
      expect.stringContaining("personal_data_record: the table has 1 rows that no entry recorded"),
    ]);
  });

  it("accepts the erasure of imported drafts, which excuses no earlier change of another one", async () => {
    await begin();
    const sql =
      "SELECT r.id FROM recommendation r JOIN round_table t ON t.id = round_table_id WHERE conference_id = $1";
    const [first, second, third] = (await server.sql(sql, [conference.id])).map(({ id }) => id);
    await waitForCompleteTrail(server, conference.id);
    await erase(first);
    expect(await findings()).toEqual([]);
    await tamper(`UPDATE recommendation_version SET title = 'Changed' WHERE recommendation_id = '${third}'`);
    await erase(second);
    expect(await findings()).toEqual([
      expect.stringMatching(/^recommendation_version: the row .* was changed/),
      expect.stringContaining("its title differs"),
    ]);
  });

  it("reports an imported text that was moved into an erased draft", async () => {
    await begin();
    const sql =
      "SELECT r.id FROM recommendation r JOIN round_table t ON t.id = round_table_id WHERE conference_id = $1";
    const [erased, hidden] = (await server.sql(sql, [conference.id])).map(({ id }) => id);
    await waitForCompleteTrail(server, conference.id);
    await erase(erased);
    await tamper(`UPDATE recommendation_text SET text = '[erased]'
        WHERE version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id = '${hidden}');
      UPDATE recommendation_version SET recommendation_id = '${erased}', number = 99, title = '[erased]'
        WHERE recommendation_id = '${hidden}'`);
    expect(await findings()).toContainEqual(expect.stringMatching(/^recommendation_version: .* more than an erasure/));
  });

  it("notes an erasure after the close of the audit trail", async () => {
    await begin();
    const [early, late] = [await comment("Early"), await comment("Late")];
    await erase(early);
    const [{ number }] = await server.sql("SELECT number FROM conference WHERE id = $1", [conference.id]);
    const closing = await runCommand(server, "admin", [
      "close-trail",
      "--conference",
      `${conference.series}/${number}`,
    ]);
    expect(closing.code).toBe(0);
    await erase(late);
    await erase(africa.recommendationId);
    const { findings, notes } = await verifiedTrail(server, conference.id);
    expect(findings).toEqual([]);
    expect(notes.filter((note) => note.includes("_ERASED of"))).toEqual([
      expect.stringContaining(`COMMENT_ERASED of ${late}`),
      expect.stringContaining(`DRAFT_ERASED of ${africa.recommendationId}`),
    ]);

    const others = `SELECT r.id FROM recommendation r JOIN round_table t ON t.id = round_table_id WHERE conference_id = '${conference.id}' AND removed_at IS NULL LIMIT 1`;
    await tamper(`UPDATE recommendation_version SET title = 'Changed' WHERE recommendation_id = (${others})`);
    expect((await verifiedTrail(server, conference.id)).findings).toEqual([
      expect.stringContaining("was changed"),
      expect.stringContaining("its title differs"),
    ]);
  });
});

it("the download of one's own data has every column that refers to a person", async () => {
  const references = await server.sql(
    `SELECT DISTINCT conrelid::regclass || '.' || attname AS name FROM pg_constraint
     JOIN pg_attribute ON attrelid = conrelid AND attnum = conkey[1]
     WHERE contype = 'f' AND confrelid::regclass::text IN ('account', 'participation', 'delegate')`,
  );
  const covered = SECTIONS.map(({ table, column }) => `${table}.${column}`);
  expect(references.length).toBeGreaterThan(40);
  expect(references.map(({ name }) => name).filter((name) => !covered.includes(name))).toEqual([]);
});
