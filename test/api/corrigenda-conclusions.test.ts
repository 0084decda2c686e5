import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { adoptWithSlip, issueCorrigendum, MONTHS, publishConclusions } from "../support/corrigenda.js";
import { recordOf } from "../support/drafting.js";
import { docxParagraphs } from "../support/file-contents.js";
import { download, downloadRows } from "../support/files.js";
import { planAction } from "../support/follow-up.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, forward } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable, plenary: OpenRoundTable;
let secretariat: Client, zambia: Client;
let textId: string;
/** What was read before the corrigenda. */
let published: unknown, sentences: string[];

const DOCUMENT =
  "hash paragraphsHash isIntact text(locale: FR) items { title titles { text } paragraphs(locale: FR) { text } }";

async function read(fields: string): Promise<any> {
  const { data, errors } = await zambia.send(`{ conference(id: "${conference.id}") { ${fields} } }`);
  expect(errors).toBeUndefined();
  return data.conference;
}

async function pagesOf(kind: string, id: string, language: string): Promise<string> {
  const response = await download(zambia, `/files/${kind}/${id}/${language}.docx`);
  expect(response.status).toBe(200);
  return (await docxParagraphs(new Uint8Array(await response.arrayBuffer()))).join("\n");
}

// The region corrects its text after everything is published and closed, and then the plenary corrects the title.
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 2 });
  africa = await openRoundTable(conference);
  plenary = await openRoundTable(conference, "plenary", [...conference.africanHeads, "head-ca"]);
  [secretariat, zambia] = [await conference.as("secretariat"), africa.heads.get("head-zm")!];
  const regionalId = await adoptWithSlip(conference, africa);
  textId = await forward({ plenaryId: plenary.id, plenaryChair: plenary.chair }, africa, regionalId);
  await adopt(plenary, textId);
  const ballotId = (await recommendationOf(plenary.chair, textId, "ballots { id }")).ballots[0].id;
  await expectSuccess(plenary.chair.mutate("declareDecision", { ballotId }));
  await publishConclusions(conference, [textId]);
  for (const { id, chair } of [africa, plenary])
    await expectSuccess(chair.mutate("closeRoundTable", { roundTableId: id }));
  await expectSuccess(secretariat.mutate("closeConference", { conferenceId: conference.id }));
  [published, sentences] = [await read(`conclusionsDocument { ${DOCUMENT} }`), await recordOf(zambia, plenary.id)];
  await issueCorrigendum(secretariat, africa.chair, regionalId, { ...MONTHS, reason: "Misread." });
  await issueCorrigendum(plenary.chair, secretariat, textId, { title: "Answers" });
});

it("leaves the published words, their hashes and the numbered sentences of the record as they are", async () => {
  expect(published).toMatchObject({ conclusionsDocument: { isIntact: true, hash: expect.any(String) } });
  expect(await read(`conclusionsDocument { ${DOCUMENT} }`)).toEqual(published);
  expect(await recordOf(zambia, plenary.id)).toEqual(sentences);
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
});

it("shows the corrected words in the conclusions and in the follow-up", async () => {
  const fields = "correctedTitle correctedParagraphs(locale: FR) { text } corrigenda { number }";
  const plain = "correctedTitle: title correctedParagraphs: paragraphs(locale: FR) { text } corrigenda { number }";
  const found = await read(`conclusionsDocument { items { ${fields} } } followUp { conclusions { ${plain} } }`);
  const expected = {
    correctedTitle: "Answers",
    correctedParagraphs: [{ text: expect.stringContaining("trois mois") }, {}],
    corrigenda: [{ number: 1 }, { number: 2 }],
  };
  expect(found).toMatchObject({ conclusionsDocument: { items: [expected] }, followUp: [{ conclusions: [expected] }] });
});

it.each(["conclusions", "summary-record", "negotiating-text"])(
  "the %s file has the words and each change",
  async (kind) => {
    const id = { conclusions: conference.id, "summary-record": plenary.id }[kind] ?? textId;
    const french = await pagesOf(kind, id, "fr");
    expect(french).toMatch(/Demande une réponse dans les trois mois.*\/Corr\.1, publié le .*Misread\..*\/Corr\.2/s);
    expect(french).not.toContain("réponse dans les six");
    const english = await pagesOf(kind, id, "en");
    expect(english).toMatch(/Answers.*Asks for a reply/s);
    expect(english).toContain("In paragraph 1, for “dans les six mois ;” read “dans les trois mois ;”.");
    expect(english).toContain("In the title, for “Replies” read “Answers”.");
  },
);

it("has them in the CSV files", async () => {
  const rows = await downloadRows(zambia, "conclusions", conference.id, "fr");
  expect(rows[0].text).toContain("trois mois");
  expect(rows.filter(({ kind }: any) => kind === "CORRIGENDUM").map(({ symbol }: any) => symbol.slice(-6))).toEqual([
    "Corr.1",
    "Corr.1",
    "Corr.2",
    "Corr.2",
  ]);
  const record = await downloadRows(zambia, "summary-record", africa.id);
  expect(record.find((row: any) => row.record === "CORRIGENDUM").text).toContain("corrects the French text");
  await planAction(zambia, textId, "Reply.");
  expect(await downloadRows(zambia, "internal-follow-up", conference.id)).toMatchObject([{ title: "Answers" }]);
});

it("finds the corrected words, and no longer those that they replace", async () => {
  const find = async (text: string): Promise<string[]> => {
    const hits = "hits { nodes { excerpt { text isMatch } } }";
    const { data } = await zambia.send(`{ search(conferenceId: "${conference.id}", text: "${text}") { ${hits} } }`);
    return data.search.hits.nodes.map(({ excerpt }: any) => excerpt.find(({ isMatch }: any) => isMatch).text);
  };
  expect([await find("trois"), await find("six"), await find("answers")]).toEqual([
    ["trois", "trois"],
    [],
    ["Answers"],
  ]);
  await issueCorrigendum(plenary.chair, secretariat, textId, { locale: "ES", title: "Contestaciones" });
  // Only the region's text still has the earlier title.
  expect([await find("contestaciones"), await find("respuestas")]).toEqual([["Contestaciones"], ["Respuestas"]]);
});
