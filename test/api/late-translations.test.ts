import { expect, it } from "@jest/globals";
import { readNode } from "../support/breakout.js";
import {
  adoptWithSlip,
  FRENCH,
  issueCorrigendum,
  proposeCorrigendum,
  proposeWithSlip,
  publishConclusions,
  wordsOf,
} from "../support/corrigenda.js";
import { agree, correctWords, replaceWords } from "../support/drafting.js";
import { docxParagraphs } from "../support/file-contents.js";
import { download, downloadRows } from "../support/files.js";
import { buildConference } from "../support/conference.js";
import { openRoundTable } from "../support/open-round-table.js";
import { adopt } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import {
  addTranslator,
  saveTask,
  taskFor,
  tasksOf,
  translateAt,
  translationToken,
} from "../support/translation-desk.js";
import { findingsAfter, verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
const MONTHLY = ["Decides to meet every month.", "Décide de se réunir chaque mois."] as const;

/** A plenary without a language gate, with a translator. */
async function openPlenary() {
  const rules = rulesWith({ code: "LATE", languageGate: false });
  const conference = await buildConference(server, { africanDelegations: 3, rules });
  const plenary = await openRoundTable(conference, "plenary", [...conference.africanHeads, "head-ca"]);
  const secretariat = await conference.as("secretariat");
  const { client: translator } = await addTranslator(server, secretariat, conference.id, plenary.id, "Camille");
  const kenya = plenary.heads.get("head-ke")!;
  const file = async (recommendationId: string, more: object = {}) => {
    const { number } = (await recommendationOf(secretariat, recommendationId, "currentVersion { number }"))
      .currentVersion;
    const input = { recommendationId, expectedVersion: number, locale: "FR", isConformed: true, ...more };
    return secretariat.mutateAsRead("fileTranslation", "text" in more ? input : { paragraphs: [], ...input });
  };
  const french = async (id: string) => {
    const fields = "conformity correctedConformity isChecked marks keptAfterCorrection { text } outdatedTitle { text }";
    return (await recommendationOf(kenya, id, `currentVersion { languages { ${fields} } }`)).currentVersion
      .languages[2];
  };
  const conclusion = async () =>
    (await downloadRows(secretariat, "conclusions", conference.id, "fr")).map(({ text }: any) => text);
  return { ...plenary, conference, secretariat, translator, kenya, file, french, conclusion };
}

type Plenary = Awaited<ReturnType<typeof openPlenary>>;

/** Adopts a translated text after an amendment that nobody has translated. */
async function adoptAmended(room: Plenary): Promise<string> {
  const id = await proposeWithSlip(room.conference, room);
  await agree(room.chair, await replaceWords(room.kenya, id, "year", "month"));
  await adopt(room, id);
  return id;
}

it("lets the desk and the secretariat finish a language after the adoption and the close, beside the version", async () => {
  const room = await openPlenary();
  const { secretariat, conference, kenya } = room;
  const id = await adoptAmended(room);
  await expectSuccess(room.chair.mutate("closeRoundTable", { roundTableId: room.id }));
  const tasks = await tasksOf(room.translator, room.id);
  expect(tasks).toMatchObject([{ original: MONTHLY[0], state: "OUTDATED", earlierText: FRENCH[1] }]);
  await saveTask(await translationToken(server, room as any, ["MACHINE_TRANSLATION"]), tasks[0], "Par la machine.");
  expect(await wordsOf(kenya, id, "FR")).toEqual([FRENCH[0], null]);
  await translateAt(room, MONTHLY[0], `2. ${MONTHLY[1]}`);
  expect(await room.french(id)).toMatchObject({
    conformity: null,
    correctedConformity: "DRAFT",
    marks: ["AFTER_ADOPTION"],
  });
  const printed = async () =>
    (await recommendationOf(kenya, id, "correctedText(locale: FR) { locale marks }")).correctedText;
  expect(await printed()).toEqual({ locale: "EN", marks: [] });

  for (const attempt of [1, 2]) expect([attempt, (await room.file(id)).code]).toEqual([attempt, undefined]);
  expect(await room.french(id)).toMatchObject({ conformity: null, correctedConformity: "CONFORMED", isChecked: true });
  expect(await printed()).toEqual({ locale: "FR", marks: ["AFTER_ADOPTION"] });
  expect(await wordsOf(kenya, id, "FR", "paragraphs")).toEqual([FRENCH[0], null]);
  expect(await tasksOf(room.translator, room.id)).toEqual([]);
  const other = { text: "Demande.\n\nDécide." };
  expect(await room.file(id, other)).toMatchObject({ reason: "TRANSLATION_CONFORMED" });

  await publishConclusions(conference, [id]);
  expect(await room.conclusion()).toEqual([FRENCH[0], MONTHLY[1], expect.stringContaining("Traduit après l’adoption")]);
  const found = await kenya.send(
    `{ search(conferenceId: "${conference.id}", text: "réunir chaque mois") { hits { nodes { kind } } } }`,
  );
  expect(found.data.search.hits.nodes).toEqual([{ kind: "TEXT" }]);
  expect(await tasksOf(room.translator, room.id, "ES")).toEqual([]);
  for (const more of [{ locale: "ES" }, { isConformed: false, replacesConformed: true }])
    expect(await room.file(id, { ...other, ...more })).toMatchObject({ message: expect.stringContaining("published") });
  await issueCorrigendum(secretariat, room.chair, id, { locale: "FR", words: ["chaque mois", "tous les mois"] });
  expect((await room.conclusion())[1]).toBe("Décide de se réunir tous les mois.");

  expect(
    (await readNode(kenya, conference.id, "Conference", "conclusionsDocument { isIntact }")).conclusionsDocument
      .isIntact,
  ).toBe(true);
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
  expect((await recountAfter(server, conference.id)).findings).toEqual([]);
  const forge = `UPDATE late_translation SET words = replace(words::text, 'mois', 'jour')::jsonb
    WHERE version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id = '${id}')`;
  expect(await findingsAfter(server, conference.id, forge)).toContain("late_translation");
});

it("changes a language that was voted on only by corrigendum, and marks it while the original has other words", async () => {
  const room = await openPlenary();
  const correct = (correction: object) => issueCorrigendum(room.secretariat, room.chair, id, correction);
  const id = await adoptWithSlip(room.conference, room);
  const refusal = { reason: "RECOMMENDATION_STATE", message: expect.stringContaining("only a corrigendum") };
  for (const more of [{ text: "Un.\n\nDeux." }, { title: "Autre" }, { isConformed: false }, { locale: "EN" }])
    expect(await room.file(id, more)).toMatchObject(refusal);
  await publishConclusions(room.conference, [id]);

  await correct({ words: ["every year.", "Every Year!"] });
  expect(await room.french(id)).toMatchObject({ isChecked: true, marks: [] });
  const early = await proposeCorrigendum(room.secretariat, id, { locale: "FR", words: ["Décide", "Convient"] });
  await correct({ words: ["Year", "Month"], title: "Answers" });
  await expectSuccess(room.chair.mutate("confirmCorrigendum", { corrigendumId: early }));
  expect(await room.french(id)).toEqual({
    conformity: "CONFORMED",
    correctedConformity: "DRAFT",
    isChecked: false,
    marks: ["OUTDATED"],
    keptAfterCorrection: [{ text: "Convient de se réunir chaque année." }],
    outdatedTitle: { text: "Réponses" },
  });
  expect((await room.conclusion())[2]).toContain("L’original fait foi");
  await correct({ locale: "FR", words: ["année", "mois"] });
  expect(await room.french(id)).toMatchObject({ correctedConformity: "CONFORMED", isChecked: false });
  expect(await room.file(id, { expectedCorrigendumCount: 1 })).toMatchObject({ code: "STALE_VERSION" });
  await expectSuccess(room.file(id, { expectedCorrigendumCount: 4 }));
  expect(await room.french(id)).toMatchObject({ isChecked: true, marks: [], outdatedTitle: null });
  expect((await verifiedTrail(server, room.conference.id)).findings).toEqual([]);
});

it("keeps the words that a waiting corrigendum quotes, and puts late words into the version after an annulment", async () => {
  const room = await openPlenary();
  const id = await adoptAmended(room);
  const text = [FRENCH[0], MONTHLY[1]].join("\n\n");
  await expectSuccess(room.file(id, { text, isConformed: false }));
  const corrigendumId = await proposeCorrigendum(room.chair, id, { locale: "FR", words: ["six", "trois"] });
  expect(await room.file(id, { text: "Un.\n\nDeux." })).toMatchObject({ reason: "CORRIGENDUM_PROPOSED" });
  await expectSuccess(room.secretariat.mutate("confirmCorrigendum", { corrigendumId }));
  await expectSuccess(room.file(id));
  const ballotId = (await recommendationOf(room.chair, id, "ballots { id }")).ballots.at(-1).id;
  await expectSuccess(room.chair.mutate("proposeAnnulment", { ballotId, reason: "Miscounted" }));
  await expectSuccess(room.secretariat.mutate("confirmAnnulment", { ballotId }));
  expect(await wordsOf(room.kenya, id, "FR", "paragraphs")).toEqual([FRENCH[0]!.replace("six", "trois"), MONTHLY[1]]);
  expect(await room.french(id)).toMatchObject({ conformity: "CONFORMED", marks: [] });
  expect((await recountAfter(server, room.conference.id)).findings).toEqual([]);
});

it("prints the late words of a text in its own file, and says when a corrigendum has outdated them", async () => {
  const room = await openPlenary();
  const id = await adoptAmended(room);
  const printed = async (): Promise<string> => {
    const response = await download(room.kenya, `/files/negotiating-text/${id}/fr.docx`);
    return (await docxParagraphs(Buffer.from(await response.arrayBuffer()))).join("\n");
  };
  expect(await printed()).toContain(MONTHLY[0]);
  const words = { title: "Ripostes", text: `Demande un rapport.\n\n${MONTHLY[1]}` };
  await expectSuccess(room.file(id, words));
  const late = await printed();
  for (const part of ["Ripostes", "Demande un rapport.", MONTHLY[1], "Traduit après l’adoption"])
    expect(late).toContain(part);
  for (const part of [FRENCH[0], MONTHLY[0], "langue originale", "L’original fait foi"])
    expect(late).not.toContain(part);
  await issueCorrigendum(room.secretariat, room.chair, id, { words: ["month.", "week."] });
  expect(await printed()).toContain("L’original fait foi");
});

it("brings a paragraph and a title back to the desk after an editorial correction, where the same words can stay", async () => {
  const room = await openPlenary();
  const id = await proposeWithSlip(room.conference, room);
  await expectSuccess(correctWords(room.chair, id, "every", "each"));
  await expectSuccess(room.chair.mutate("correctText", { recommendationId: id, expectedVersion: 2, title: "Answers" }));
  expect(await room.french(id)).toMatchObject({ keptAfterCorrection: [{}], outdatedTitle: { text: "Réponses" } });
  for (const [original, earlierText] of [
    ["Decides to meet each year.", FRENCH[1]!],
    ["Answers", "Réponses"],
  ] as const) {
    expect(await taskFor(room.translator, room.id, original)).toMatchObject({ state: "OUTDATED", earlierText });
    await translateAt(room, original, earlierText);
  }
  expect(await room.french(id)).toMatchObject({ conformity: "DRAFT", keptAfterCorrection: [], outdatedTitle: null });
});
