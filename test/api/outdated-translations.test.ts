import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { agree, correctWords, delegationIdOf, replaceWords } from "../support/drafting.js";
import { adopt, forward, openRegions, propose, type Regions } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import { tasksOf } from "../support/translation-desk.js";

const server = useServer();
let regions: Regions;
let secretariat: Client;
let zambia: Client;
beforeAll(async () => {
  const conference = await buildConference(server, { africanDelegations: 3 });
  regions = await openRegions(conference);
  secretariat = await conference.as("secretariat");
  zambia = regions.africa.heads.get("head-zm")!;
});

const ENGLISH = "Urges States to reply within six months.\n\nRequests a report.";
const REPLY = "Exhorte les États à répondre sous six mois.";
const REPORT = "Demande un rapport.";

const versionOf = async (id: string): Promise<number> =>
  (await recommendationOf(secretariat, id, "currentVersion { number }")).currentVersion.number;

async function translate(recommendationId: string, title: string, text: string, locale = "FR"): Promise<void> {
  const input = { recommendationId, expectedVersion: await versionOf(recommendationId), locale, title, text };
  await expectSuccess(secretariat.mutateAsRead("fileTranslation", { ...input, isConformed: true }));
}

async function revise(recommendationId: string, title: string, text: string): Promise<void> {
  const input = { recommendationId, expectedVersion: await versionOf(recommendationId), title, text };
  await expectSuccess(zambia.mutate("reviseRecommendation", input));
}

/** Returns a text whose title and first paragraph have changed since they were translated into French. */
async function changedText(): Promise<string> {
  const id = await propose(regions.africa, "head-zm", { title: "Quick replies", text: ENGLISH });
  await translate(id, "Réponses rapides", `${REPLY}\n\n${REPORT}`);
  await revise(id, "Early replies", ENGLISH.replace("Urges", "Invites"));
  return id;
}

/** Returns the outdated translations, the title's first, each with its version and the changed words of the original. */
async function outdatedIn(id: string, locale = "FR", reader = secretariat): Promise<[string, number, string][]> {
  const fields = ["outdatedTitle", "outdated", "outdatedElsewhere"];
  const lists = fields.map((field) => `${field} { text version pieces { op text } }`).join(" ");
  const { currentVersion } = await recommendationOf(
    reader,
    id,
    `currentVersion { languages { locale isChecked ${lists} } }`,
  );
  const language = currentVersion.languages.find((one: any) => one.locale === locale);
  const all = fields.flatMap((field) => language[field] ?? []);
  if (reader === secretariat) expect(language.isChecked).toBe(all.length === 0);
  return all.map(({ text, version, pieces }) => {
    const changed = pieces.flatMap((piece: any) => (piece.op === "EQUAL" ? [] : piece.text.trim()));
    return [text, version, changed.join(" ")];
  });
}

it("stay through several changes of a title and a paragraph, until they are translated again", async () => {
  const id = await changedText();
  await revise(id, "Early answers", ENGLISH.replace("Urges", "Invites"));
  await agree(regions.africa.chair, await replaceWords(zambia, id, "six", "three"));
  expect(await outdatedIn(id)).toEqual([
    ["Réponses rapides", 1, "Quick replies Early answers"],
    [REPLY, 1, "Urges Invites six three"],
  ]);
  expect(await recommendationOf(zambia, id, "title(locale: FR) currentVersion { texts { locale } }")).toEqual({
    title: "Early answers",
    currentVersion: { texts: [{ locale: "EN" }] },
  });
  await translate(id, "Réponses précoces", `Invite les États à répondre sous trois mois.\n\n${REPORT}`);
  expect(await outdatedIn(id)).toEqual([]);
  const input = { recommendationId: id, expectedVersion: 4, title: "Late answers" };
  const { amendment } = await expectSuccess(zambia.mutate("proposeAmendment", input, "amendment { id }"));
  await agree(regions.africa.chair, amendment.id);
  expect(await outdatedIn(id)).toEqual([["Réponses précoces", 4, "Early Late"]]);
});

it("include those that an editorial correction has kept, until somebody rewords or checks them", async () => {
  const id = await propose(regions.africa, "head-zm", { title: "Replies", text: ENGLISH });
  await translate(id, "Réponses", `${REPLY}\n\n${REPORT}`);
  const correct = (before: string, after: string) =>
    expectSuccess(correctWords(regions.africa.chair, id, before, after));
  const kept = async (): Promise<string[]> => {
    const selection = "currentVersion { languages { keptAfterCorrection { pieces { op text } } } }";
    const { languages } = (await recommendationOf(zambia, id, selection)).currentVersion;
    const pieces = languages.flatMap((one: any) => one.keptAfterCorrection).flatMap((one: any) => one.pieces);
    return pieces.flatMap(({ op, text }: any) => (op === "INSERT" ? text : []));
  };
  await correct("months.", "months;");
  expect(await kept()).toEqual([]);
  await correct("six", "nine");
  await correct("Urges", "Asks");
  await correct("report", "reply");
  expect(await kept()).toEqual(["Asks", "nine", "reply"]);
  const text = `${REPLY}\n\nDemande une réponse.`;
  const draft = { recommendationId: id, expectedVersion: 5, locale: "FR", text, isConformed: false };
  await expectSuccess(secretariat.mutateAsRead("fileTranslation", draft));
  expect(await kept()).toEqual(["Asks", "nine"]);
  await translate(id, "Réponses", text);
  expect(await kept()).toEqual([]);
});

it("go with a text that is forwarded and then merged, but only for those who could read them before", async () => {
  const other = await propose(regions.africa, "head-zm", { title: "A desk", text: "Opens a desk." });
  await translate(other, "Un bureau", "Ouvre un bureau.");
  const recommendationIds: string[] = [];
  for (const id of [await changedText(), other]) {
    await adopt(regions.africa, id);
    recommendationIds.push(await forward(regions, regions.africa, id));
  }
  const expected = [
    ["Réponses rapides", 0, "Quick Early"],
    [REPLY, 0, "Urges Invites"],
  ];
  expect(await outdatedIn(recommendationIds[0]!)).toEqual(expected);
  const { agendaItem } = await recommendationOf(secretariat, recommendationIds[0]!, "agendaItem { id }");
  const input = { recommendationIds, agendaItemId: agendaItem.id, title: "Early replies" };
  const merged = await expectSuccess(
    regions.plenaryChair.mutate("mergeRecommendations", input, "recommendation { id }"),
  );
  expect(await outdatedIn(merged.recommendation.id)).toEqual(expected);
  for (const id of [recommendationIds[0]!, merged.recommendation.id]) {
    expect(await outdatedIn(id, "FR", regions.plenaryChair)).toEqual([]);
    const brackets = "negotiatingText(locale: FR) { title { outdated { text } } paragraphs { outdated { text } } }";
    expect(JSON.stringify(await recommendationOf(zambia, id, brackets))).not.toContain("Exhorte");
  }
  const { roundTable } = (
    await recommendationOf(secretariat, merged.recommendation.id, "agendaItem { roundTable { id } }")
  ).agendaItem;
  const tasks = await tasksOf(regions.plenaryChair, roundTable.id);
  expect(tasks.map(({ original }) => original)).toContain("Invites States to reply within six months.");
  expect(JSON.stringify(tasks)).not.toMatch(/Urges|Exhorte|rapides/);
});

it("go to a drafting group, and the newer ones of the group come back", async () => {
  const { chair, heads } = regions.africa;
  const recommendationId = await changedText();
  const delegationIds = [await delegationIdOf(zambia), await delegationIdOf(heads.get("head-ke")!)];
  const fields = "draftingGroup { roundTable { id } copy { id } }";
  const formed = await expectSuccess(chair.mutate("formDraftingGroup", { recommendationId, delegationIds }, fields));
  const { roundTable, copy } = formed.draftingGroup;
  expect(await outdatedIn(copy.id)).toEqual([
    ["Réponses rapides", 0, "Quick Early"],
    [REPLY, 0, "Urges Invites"],
  ]);
  const shared = "currentVersion { languages { outdated { text } } }";
  expect(JSON.stringify(await recommendationOf(zambia, copy.id, shared))).toContain(REPLY);
  for (const head of [zambia, heads.get("head-ke")!]) await head.mutate("checkIn", { roundTableId: roundTable.id });
  await expectSuccess(chair.mutate("openRoundTable", { roundTableId: roundTable.id }));
  const newer = REPLY.replace("Exhorte", "Invite");
  await translate(copy.id, "Réponses précoces", `${newer}\n\n${REPORT}`);
  await translate(copy.id, "Respuestas", "Invita a responder.\n\nPide un informe.", "ES");
  await revise(copy.id, "Early answers", ENGLISH.replace("Urges", "Invites").replace("six", "three"));
  await expectSuccess(chair.mutate("returnFromDraftingGroup", { recommendationId }));
  expect(await outdatedIn(recommendationId)).toEqual([
    ["Réponses précoces", 2, "replies answers"],
    [newer, 2, "six three"],
  ]);
  const outsider = [...heads].find(([name]) => name !== "head-zm" && name !== "head-ke")![1];
  expect(await outdatedIn(recommendationId, "FR", outsider)).toEqual([]);
  // The group's translation of the unchanged paragraph is current.
  expect((await outdatedIn(recommendationId, "ES")).map(([text]) => text)).toEqual([
    "Respuestas",
    "Invita a responder.",
  ]);
});
