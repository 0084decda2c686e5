import { randomUUID } from "node:crypto";
import { request } from "node:http";
import { beforeAll, expect, it } from "@jest/globals";
import JSZip from "jszip";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { agree, delegationIdOf, replaceWords } from "../support/drafting.js";
import { editFile, retype } from "../support/edited-files.js";
import { TextEditor } from "../support/edited-texts.js";
import { download } from "../support/files.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { random } from "../support/seed.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";

const server = useServer();
let table: OpenRoundTable;
let zambia: Client, kenya: Client, stranger: Client;

beforeAll(async () => {
  const conference = await buildConference(server, { africanDelegations: 2 });
  table = await openRoundTable(conference);
  [zambia, kenya, stranger] = [
    table.heads.get("head-zm")!,
    table.heads.get("head-ke")!,
    await conference.as("head-ca"),
  ];
});

const bytesOf = async (path: string): Promise<Buffer> => Buffer.from(await (await download(kenya, path)).arrayBuffer());

async function newText(content: object): Promise<{ id: string; file: Buffer }> {
  const input = { agendaItemId: table.agendaItemId, title: "Border posts", ...content };
  const { recommendation } = await expectSuccess(
    zambia.mutate("proposeRecommendation", input, "recommendation { id cleanTextFiles { path } }"),
  );
  return { id: recommendation.id, file: await bytesOf(recommendation.cleanTextFiles[0].path) };
}

async function upload({ url, token }: Client, id: string, file: Buffer): Promise<any> {
  const options = { method: "POST", headers: { authorization: `Bearer ${token}` }, body: new Uint8Array(file) };
  return (await fetch(new URL(`/text-files/amendments/${id}`, url), options)).json();
}

const propose = (client: Client, recommendationId: string, expectedVersion: number, input: object): Promise<any> =>
  client.mutate(
    "proposeAmendment",
    { recommendationId, expectedVersion, refuseDuplicates: true, ...input },
    "amendment { id }",
  );

it.each(["FR", "AR"] as const)("turns a random text in %s into that of the edited file", async (locale) => {
  const editor = new TextEditor(random, locale);
  const paragraphs = editor.text();
  const wanted = { title: "Remote posts", paragraphs: editor.edit(paragraphs, 6) };
  const [{ id, file }, other] = [await newText({ locale, paragraphs }), await newText({ locale, ...wanted })];
  if (locale === "AR") expect(await upload(kenya, id, file)).toMatchObject({ changes: [], notes: [], locale });
  const [edited, source] = [await JSZip.loadAsync(file), await JSZip.loadAsync(other.file)];
  for (const part of source.file(/(document|numbering)\.xml$/)) edited.file(part.name, await part.async("string"));
  const { changes } = await upload(kenya, id, await edited.generateAsync({ type: "nodebuffer" }));
  expect(await recommendationOf(kenya, id, "amendments { id }")).toEqual({ amendments: [] });
  const ids: string[] = [];
  for (const { input } of changes) ids.push((await expectSuccess(propose(kenya, id, 1, input))).amendment.id);
  for (const amendmentId of ids) await agree(table.chair, amendmentId);
  expect(await recommendationOf(kenya, id, "currentVersion { title paragraphs { kind level text } }")).toEqual({
    currentVersion: wanted,
  });
});

it("keeps what was agreed since, and takes a change once, from the delegation or from staff", async () => {
  const { id, file } = await newText({ text: "Urges bureaus to connect their posts within six months." });
  await agree(table.chair, await replaceWords(zambia, id, "six", "ten"));
  const edited = await retype(file, { Urges: "Invites", six: "two" });
  const { changes, ...versions } = await upload(kenya, id, edited);
  expect(versions).toMatchObject({ downloadedVersion: 1, currentVersion: 2 });
  const text = "Invites bureaus to connect their posts within ten months.";
  expect(changes).toMatchObject([{ state: "OVERTAKEN", input: null }, { input: { changes: [{ text }] } }]);
  const [{ input }, onBehalfOfId] = [changes[1], await delegationIdOf(kenya)];
  const both = await Promise.all([
    propose(kenya, id, 2, input),
    propose(table.chair, id, 2, { ...input, onBehalfOfId }),
  ]);
  expect(both.filter((one) => !one.amendment)).toMatchObject([{ reason: "CHANGE_ALREADY_PROPOSED" }]);
  expect((await upload(table.chair, `${id}?onBehalfOfId=${onBehalfOfId}`, edited)).changes[1].state).toBe("PROPOSED");
  await expectSuccess(propose(zambia, id, 2, input));
});

it("says why it does not take a file", async () => {
  const id = table.recommendationId;
  const { file } = await newText({ text: "Thanks our host." });
  const { files } = await recommendationOf(kenya, id, "files { kind format path }");
  expect(files.filter(({ kind }: any) => kind !== "NEGOTIATING_TEXT")).toEqual([]);
  const wrong = {
    AMENDED_FILE_IS_NEGOTIATING_TEXT: await bytesOf(files.find(({ format }: any) => format === "DOCX").path),
    AMENDED_FILE_OF_OTHER_TEXT: file,
    AMENDED_FILE_WITHOUT_VERSION: await editFile(file, (xml) => xml.replace("rotunda:", ""), /(custom|footer\d)\.xml$/),
    AMENDED_FILE_IS_PDF: Buffer.from("%PDF-1.7"),
  };
  for (const [reason, bytes] of Object.entries(wrong))
    expect((await upload(kenya, id, bytes)).errors[0].extensions).toEqual({ code: "BAD_REQUEST", reason });
});

it("checks the admission before it reads the file", async () => {
  const statusBeforeBody = ({ url, token }: Client, id: string): Promise<number | undefined> =>
    new Promise((resolve, reject) => {
      const headers = { authorization: `Bearer ${token}`, "content-length": 1_000 };
      const sent = request(new URL(`/text-files/amendments/${id}`, url), { method: "POST", headers }, (response) => {
        resolve(response.statusCode);
        sent.destroy();
      });
      sent.on("error", reject).flushHeaders();
    });
  const id = table.recommendationId;
  expect(await statusBeforeBody(stranger, id)).toBe(404);
  expect(await statusBeforeBody(kenya, randomUUID())).toBe(404);
  expect(await statusBeforeBody(kenya, `${id}?onBehalfOfId=${await delegationIdOf(zambia)}`)).toBe(403);
  expect((await download(stranger, `/files/clean-text/${id}/en.docx`)).status).toBe(404);
});
