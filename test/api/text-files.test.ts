import { readFileSync } from "node:fs";
import { beforeAll, expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import { postTextFile, savedFile } from "../support/text-files.js";
import { type DeskRoundTable, openDesk, translationToken } from "../support/translation-desk.js";

const server = useServer();
let desk: DeskRoundTable;
beforeAll(async () => {
  desk = await openDesk(server, { africanDelegations: 2 });
});

async function refusalOf(client, file, query = "") {
  const { status, text } = await postTextFile(client, file, query);
  const { reason, code } = JSON.parse(text).errors[0].extensions;
  return `${status} ${reason ?? code}`;
}

it.each(["docx", "pdf"])("answers a %s file with a text that can be proposed as it was read", async (format) => {
  const answer = await postTextFile(desk.zambia, savedFile(`resolution-fr.${format}`), "?locale=fr");
  const { title, text, corrections, paragraphs, setApart, notes } = JSON.parse(answer.text);
  expect(paragraphs[5]).toMatchObject({
    kind: "OPERATIVE",
    level: "SUB_SUBPARAGRAPH",
    label: "i)",
    text: "Les bateaux volés ;",
  });
  expect(setApart).toContainEqual({ kind: "FOOTNOTE", text: "1 Actes de la quatrième session, annexe II." });
  expect(notes.at(-1)).toMatchObject({ kind: "STRUCK_WORDS", typed: "six · ne pas", line: null });
  const { recommendation } = await desk.zambia.mutate(
    "proposeRecommendation",
    { agendaItemId: desk.agendaItemId, title, text, corrections, locale: "FR" },
    "recommendation { title currentVersion { paragraphs { kind level text } } }",
  );
  expect(recommendation.title).toBe("Bateaux et moteurs volés");
  expect(paragraphs).toMatchObject(recommendation.currentVersion.paragraphs);
});

it("reads the part of a file that the author chooses", async () => {
  const file = readFileSync("test/inputs/other-bodies/two-resolutions.docx");
  const { outline, notes } = JSON.parse((await postTextFile(desk.zambia, file)).text);
  expect(notes).toMatchObject([{ kind: "SEVERAL_TEXTS", line: null }]);
  const first = outline.lastIndexOf("The Meeting,") + 1;
  expect(JSON.parse((await postTextFile(desk.zambia, file, `?first=${first}&last=${first + 1}`)).text)).toMatchObject({
    title: "Resolution 2",
    text: "The Meeting,\n\nNoting the survey of stolen engines,",
  });
  for (const query of ["?first=0", "?last=x", "?first=3&last=2"])
    expect(await refusalOf(desk.zambia, file, query)).toBe("400 BAD_REQUEST");
  expect(await refusalOf(desk.zambia, file, "?first=9")).toBe("400 TEXT_FILE_LACKS_PARAGRAPH");
});

it("reads files only for those who may write or translate", async () => {
  const file = savedFile("word-97.doc");
  for (const client of [desk.chair, desk.translator, await translationToken(server, desk)])
    expect(await refusalOf(client, file)).toBe("400 TEXT_FILE_IS_DOC");
  expect(await refusalOf(await desk.conference.as("observer-africa"), file)).toBe("403 WRITERS_ONLY");
  expect(await refusalOf(await translationToken(server, desk, ["COMMENTS"]), file)).toBe("403 FORBIDDEN");
  expect(await refusalOf(server.client(), file)).toMatch(/^401 /);
});

it("refuses an unknown language and a file above 20 MiB", async () => {
  expect(await refusalOf(desk.zambia, savedFile("resolution-en.docx"), "?locale=de")).toBe("400 BAD_REQUEST");
  expect(await refusalOf(desk.zambia, Buffer.alloc(20 * 2 ** 20 + 1))).toBe("413 TEXT_FILE_TOO_LARGE");
});
