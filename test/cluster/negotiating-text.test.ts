// Covers: domain/documents/ domain/drafting/
import { beforeAll, expect, it } from "@jest/globals";
import JSZip from "jszip";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { pdfWords } from "../support/file-contents.js";
import { download } from "../support/files.js";
import { negotiatingRowsOf } from "../support/negotiating-text.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";

const EN = [
  "Recalling the earlier resolutions,",
  "Urges bureaus to connect their busiest posts to I-24/7 within six months;",
  "Welcomes the mobile kits, and asks donors to pay for more of them;",
  "Requests a report #panic() </w:t>;",
  "Decides to meet again.",
];
const AR = [
  "إذ يشير إلى القرارات السابقة،",
  "يحث المكاتب على ربط أكثر مراكزها نشاطا بمنظومة I-24/7 في غضون ستة أشهر؛",
  "يرحب بالأجهزة المتنقلة، ويطلب إلى المانحين تمويل المزيد منها؛",
  "يطلب تقديم تقرير؛",
  "يقرر الاجتماع مرة أخرى.",
];

const server = useServer({});
let table: OpenRoundTable;
let [secretariat, zambia, kenya, canada]: Client[] = [];
let text: { id: string; paragraphIds: string[] };

async function propose(paragraphs: readonly string[]): Promise<typeof text> {
  const input = { agendaItemId: table.agendaItemId, title: "Access at the borders", text: paragraphs.join("\n\n") };
  const fields = "recommendation { id currentVersion { paragraphs { paragraphId } } }";
  const { id, currentVersion } = (await zambia!.mutate("proposeRecommendation", input, fields)).recommendation;
  return { id, paragraphIds: currentVersion.paragraphs.map((one: any) => one.paragraphId) };
}

async function amend(head: Client, change: object, arabic?: string, recommendationId = text.id): Promise<string> {
  const input = { recommendationId, expectedVersion: 1, ...change };
  const amendmentId = (await head.mutate("proposeAmendment", input, "amendment { id }")).amendment.id;
  if (arabic)
    await expectSuccess(secretariat!.mutate("fileAmendmentTranslation", { amendmentId, locale: "AR", text: arabic }));
  return amendmentId;
}

/** A change has the form "old words > new words". */
function reword(head: Client, index: number, english: string, arabic?: string): Promise<string> {
  const changed = (before: string, change: string) => before.replace(...(change.split(" > ") as [string, string]));
  const change = { kind: "REPLACE", paragraphId: text.paragraphIds[index], text: changed(EN[index]!, english) };
  return amend(head, change, arabic && changed(AR[index]!, arabic));
}

beforeAll(async () => {
  const conference = await buildConference(server, { africanDelegations: 2 });
  table = await openRoundTable(conference, "plenary", ["head-zm", "head-ke", "head-ca"]);
  secretariat = await conference.as("secretariat");
  [zambia, kenya, canada] = ["head-zm", "head-ke", "head-ca"].map((ref) => table.heads.get(ref)!);
  text = await propose(EN);
  const [first, , third, fourth, fifth] = text.paragraphIds;
  const current = { recommendationId: text.id, expectedVersion: 1 };
  const translation = { locale: "AR", title: "الوصول عند الحدود", text: AR.join("\n\n"), isConformed: false };
  await expectSuccess(secretariat.mutate("fileTranslation", { ...current, ...translation }));
  await expectSuccess(table.chair.mutate("markParagraph", { ...current, paragraphId: first, isAgreed: true }));
  for (const head of [kenya!, canada!]) await reword(head, 1, "Urges > Invites", "يحث > يدعو");
  await reword(kenya!, 1, "six > three", "ستة > ثلاثة");
  await reword(canada!, 1, "months > weeks", "أشهر > أسابيع");
  await reword(canada!, 1, "busiest  > ");
  await reword(kenya!, 1, "I-24/7 > SLTD", "I-24/7 > SLTD");
  await reword(kenya!, 2, ", and asks > ;\n\nAsks", "، ويطلب > ؛\n\nيطلب");
  const added = { kind: "ADD", afterParagraphId: third, text: "Offers training for two years;" };
  const parentId = await amend(kenya!, added, "يعرض التدريب لمدة سنتين؛");
  await amend(canada!, { kind: "REPLACE", parentId, text: "Offers training for five years;" });
  await amend(canada!, { kind: "DELETE", paragraphId: fourth });
  await amend(kenya!, { kind: "MOVE", paragraphId: fifth });
  await reword(canada!, 4, "Decides to meet again > Remains seized of the matter");
  await amend(kenya!, { title: "Access at all borders" });
  await amend(canada!, { kind: "ADD", afterParagraphId: fifth, text: "Thanks the host." });
});

async function fileOf(name: string, id = text.id): Promise<Buffer> {
  const response = await download(zambia!, `/files/negotiating-text/${id}/${name}`);
  expect(response.status).toBe(200);
  return Buffer.from(await response.arrayBuffer());
}

const xmlOf = async (name: string): Promise<string> =>
  (await JSZip.loadAsync(await fileOf(name))).file("word/document.xml")!.async("string");

/** Returns the paragraphs as they read once all changes are rejected. */
function rejected(xml: string): string[] {
  const paragraphs = xml.split("</w:p>").map((one) => {
    const kept = one.replace(/<w:ins [^>]*[^/]>.*?<\/w:ins>/g, "").replaceAll("<w:tab/>", "<w:t> </w:t>");
    const words = [...kept.matchAll(/<w:(?:t|delText)(?: [^>]*)?>([^<]*)/g)].map(([, part]) => part).join("");
    return words + (/<w:ins [^>]*\/>/.test(one) ? "" : "\n");
  });
  return paragraphs.join("").replaceAll("&lt;", "<").replaceAll("&gt;", ">").split("\n");
}

it("is offered as PDF and DOCX in all languages, and only to those who can read the text", async () => {
  for (const locale of ["AR", "EN", "FR", "ES"]) {
    const { files } = await recommendationOf(zambia!, text.id, `files(locale: ${locale}) { format path }`);
    expect(files.map(({ format }: any) => format)).toEqual(["PDF", "DOCX"]);
    for (const { path } of files) expect((await download(zambia!, path)).status).toBe(200);
  }
  const stranger = await (await buildConference(server)).as("secretariat");
  expect((await download(stranger, `/files/negotiating-text/${text.id}/en.pdf`)).status).toBe(404);
  expect((await download(zambia!, `/files/negotiating-text/${text.id}/en.csv`)).status).toBe(400);
});

it("has brackets with the names of the delegations in the PDF", async () => {
  const squeezed = (words: string): string => words.replace(/\s/g, "");
  const printed = squeezed(
    pdfWords(await fileOf("en.pdf"))
      .map((word) => word.text)
      .join(""),
  );
  for (const line of [
    "Paragraphs agreed: 1 of 5.",
    "Access at [the][all (Kenya)] borders",
    "Recalling the earlier resolutions, (agreed)",
    "[Decides to meet again. (move paragraph 4 here: Kenya)]",
    "[Urges][Invites (Kenya, Canada)] bureaus to connect their [busiest (delete: Canada)] posts",
    "[six months][three months (Kenya)][six weeks (Canada)];",
    "[, and asks][; ¶ Asks (Kenya)]",
    "[Offers training for [two][five (Canada)] years; (add: Kenya)]",
    "[Requests a report #panic() </w:t>; (delete: Canada)]",
    "[Remains seized of the matter. (alternative: Canada)]",
  ])
    expect(printed).toContain(squeezed(line));
});

it("tracks the changes by delegation in the DOCX, and rejecting them gives the present text", async () => {
  const xml = await xmlOf("en.docx");
  const changes = [...xml.matchAll(/<w:(ins|del) [^>]*w:author="(.*?)"[^>]*><w:r>.*?<\/w:r>/g)].map(
    ([whole, kind, author]) => `${kind} ${author}: ${whole.replace(/<.*?>/g, "")}`,
  );
  expect(changes).toEqual(
    expect.arrayContaining([
      "del Kenya, Canada: Urges",
      "ins Kenya, Canada: Invites",
      "ins Kenya: three months",
      "ins Canada: six weeks",
      "ins Canada: Thanks the host.",
    ]),
  );
  // Competing wordings have a space between them that stays neither if changes are accepted nor if they are rejected.
  expect(xml).toMatch(
    />three months<\/w:t><\/w:r><\/w:ins><w:ins [^>]*>(<w:r\/>)?<w:del [^>]*><w:r>(?:(?!<\/w:r>).)*> <\/w:delText>/,
  );
  const ids = xml.match(/ w:id="\d+"/g)!;
  expect(new Set(ids).size).toBe(ids.length);
  const numbered = EN.slice(1).map((one, index) => `${index + 1}. ${one}`);
  expect(rejected(xml).slice(8, 14)).toEqual(["Access at the borders", `${EN[0]} (agreed)`, ...numbered]);
});

it("is in the reader's language where it is translated, and names the amendments that are not", async () => {
  const xml = await xmlOf("ar.docx");
  expect(xml).toMatch(/<w:ins [^>]*w:author="كينيا"[^>]*><w:r><w:rPr><w:rtl\/><\/w:rPr><w:t [^>]*>ثلاثة أشهر</);
  const paragraphs = rejected(xml);
  const index = paragraphs.indexOf(`1 - ${AR[1]}`);
  expect(paragraphs[index - 1]).toMatch(/لعدم وجود ترجمة.*\/A\.5/);
});

it("stays within the limit of rows with 1,000 paragraphs and 200 amendments", async () => {
  const sentence = (index: number): string => `Urges bureau ${index} to connect its border posts within six months;`;
  const { id, paragraphIds } = await propose(Array.from({ length: 1_000 }, (_, index) => sentence(index)));
  for (let index = 0; index < 200; index += 1) {
    const [paragraphId, words] = [paragraphIds[index * 4], sentence(index * 4).replace("six", "three")];
    const changes = [
      { kind: "REPLACE", paragraphId, text: words.replace("Urges", "Invites") },
      { kind: "ADD", afterParagraphId: paragraphId, text: `Adds paragraph number ${index};` },
    ];
    await amend(index % 2 ? kenya! : canada!, { changes }, undefined, id);
  }
  expect(await negotiatingRowsOf(zambia!, id, "FR")).toHaveLength(1_201);
  expect(pdfWords(await fileOf("en.pdf", id)).filter((word) => word.text === "(add:")).toHaveLength(200);
});
