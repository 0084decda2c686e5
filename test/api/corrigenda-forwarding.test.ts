import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import {
  adoptWithSlip,
  FRENCH,
  issueCorrigendum,
  MONTHS,
  proposeCorrigendum,
  proposeWithSlip,
  wordsOf,
} from "../support/corrigenda.js";
import { agree, amendmentOf, replaceWords } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, forward } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable, plenary: OpenRoundTable;
let secretariat: Client, canada: Client;
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3 });
  africa = await openRoundTable(conference);
  plenary = await openRoundTable(conference, "plenary", [...conference.africanHeads, "head-ca"]);
  [secretariat, canada] = [await conference.as("secretariat"), plenary.heads.get("head-ca")!];
});

const MENDED = [FRENCH[0]!.replace("six", "trois"), FRENCH[1]];
const toPlenary = (id: string) => forward({ plenaryId: plenary.id, plenaryChair: plenary.chair }, africa, id);
const correct = (id: string, correction: object = MONTHS) =>
  issueCorrigendum(secretariat, africa.chair, id, correction);

async function forwarded(): Promise<{ id: string; copyId: string }> {
  const id = await adoptWithSlip(conference, africa);
  return { id, copyId: await toPlenary(id) };
}

/** Returns for each corrigendum of the origins whether it is missing. */
async function missingIn(id: string): Promise<boolean[]> {
  const { originCorrigenda } = await recommendationOf(canada, id, "originCorrigenda { isMissing }");
  return originCorrigenda.map(({ isMissing }: any) => isMissing);
}

async function isTold(client: Client, id: string, kind = "CORRIGENDUM_NOT_CARRIED"): Promise<boolean> {
  const { data } = await client.send("{ viewer { notices(first: 100) { nodes { kind recommendation { id } } } } }");
  const { nodes } = data.viewer.notices;
  return nodes.some((one: any) => one.kind === kind && one.recommendation.id === id);
}

it("forwards the corrected words and titles", async () => {
  const id = await adoptWithSlip(conference, africa);
  const { id: corrigendumId, symbol } = await correct(id, { title: "Answers" });
  await correct(id, { ...MONTHS, title: "Les réponses" });
  const copyId = await toPlenary(id);
  expect(await wordsOf(canada, copyId, "FR", "paragraphs")).toEqual(MENDED);
  const fields =
    "title fr: title(locale: FR) originCorrigenda { isMissing corrigendum { symbol recommendation { id } } }";
  expect(await recommendationOf(canada, copyId, fields)).toMatchObject({
    title: "Answers",
    fr: "Les réponses",
    originCorrigenda: [{ isMissing: false, corrigendum: { symbol, recommendation: null } }, {}],
  });
  expect((await canada.send(`{ node(id: "${corrigendumId}") { id } }`)).data.node).toEqual({ id: corrigendumId });
  expect(await wordsOf(africa.chair, id, "FR")).toEqual(MENDED);
  await adopt(plenary, copyId);
});

it("gives an undecided copy a new version, which keeps its amendments and stays checked while the original has its words", async () => {
  const { id, copyId } = await forwarded();
  const amendmentId = await replaceWords(canada, copyId, "Decides", "Agrees");
  const events = await eventsDuring(plenary, () => correct(id));
  expect(events.map(({ __typename }) => __typename).join()).toBe(
    "RecommendationRevisedEvent,TranslationFiledEvent,CorrigendumOfOriginIssuedEvent",
  );
  await correct(id, { words: ["every year.", "Every Year!"], title: "REPLIES" });
  expect(
    await recommendationOf(
      canada,
      copyId,
      "title fr: title(locale: FR) currentVersion { number languages { isChecked } }",
    ),
  ).toEqual({
    title: "REPLIES",
    fr: "Réponses",
    currentVersion: { number: 3, languages: Array(4).fill({ isChecked: true }) },
  });
  expect(await wordsOf(canada, copyId, "FR", "paragraphs")).toEqual(MENDED);
  expect(await amendmentOf(canada, amendmentId, "state text")).toEqual({
    state: "PROPOSED",
    text: "Agrees to meet Every Year!",
  });
  expect([await missingIn(copyId), await isTold(plenary.chair, copyId)]).toEqual([[false, false], false]);
  expect(await isTold(plenary.chair, copyId, "CORRIGENDUM_CARRIED")).toBe(true);
});

it.each(["before", "after"])(
  "closes the language gate if the original gets other words %s the forwarding",
  async (when) => {
    const id = await adoptWithSlip(conference, africa);
    const yearly = { words: ["every year", "every month"] };
    if (when === "before") await correct(id, yearly);
    const copyId = await toPlenary(id);
    if (when === "after") await correct(id, yearly);
    expect(await wordsOf(canada, copyId, "FR")).toEqual([FRENCH[0], null]);
    expect(await plenary.chair.mutateAsRead("openBallot", { recommendationId: copyId })).toMatchObject({
      code: "LANGUAGE_GATE_CLOSED",
    });
    const fields = "currentVersion { languages { conformity outdated { text } outdatedElsewhere { text } } }";
    const french = async () => (await recommendationOf(secretariat, copyId, fields)).currentVersion.languages[2];
    expect((await french())[when === "after" ? "outdated" : "outdatedElsewhere"]).toEqual([{ text: FRENCH[1] }]);
    await correct(id, { locale: "FR", words: ["année", "mois"] });
    expect([(await wordsOf(canada, copyId, "FR"))[1], (await french()).conformity]).toEqual([
      "Décide de se réunir chaque mois.",
      "DRAFT",
    ]);
  },
);

it("follows a copy through a merge, and becomes a corrigendum of what the plenary has adopted", async () => {
  const { id, copyId } = await forwarded();
  const recommendationIds = [await proposeWithSlip(conference, plenary), copyId];
  const merge = { agendaItemId: plenary.agendaItemId, recommendationIds, title: "Both" };
  const { recommendation } = await expectSuccess(
    plenary.chair.mutate("mergeRecommendations", merge, "recommendation { id }"),
  );
  await adopt(plenary, recommendation.id);
  await correct(id, { ...MONTHS, title: "Les réponses", reason: "Misread" });
  expect(await wordsOf(canada, recommendation.id, "FR")).toEqual(MENDED);
  expect(await wordsOf(canada, recommendation.id, "FR", "paragraphs")).toEqual(FRENCH);
  expect(await recommendationOf(canada, recommendation.id, "title(locale: FR) corrigenda { number reason }")).toEqual({
    title: "Both",
    corrigenda: [{ number: 1, reason: "Misread" }],
  });
  expect([await missingIn(recommendation.id), await isTold(plenary.chair, recommendation.id)]).toEqual([[], false]);
});

it("leaves a paragraph that the plenary has amended, where the old words may have become right, and says so", async () => {
  const { id, copyId } = await forwarded();
  await agree(plenary.chair, await replaceWords(canada, copyId, "three", "six"));
  const french = { recommendationId: copyId, expectedVersion: 2, locale: "FR", text: FRENCH.join("\n\n") };
  await expectSuccess(secretariat.mutate("fileTranslation", { ...french, isConformed: true }));
  await correct(id);
  expect(await wordsOf(canada, copyId, "FR")).toEqual(FRENCH);
  expect(await missingIn(copyId)).toEqual([true]);
  const told = await Promise.all([plenary.chair, secretariat, africa.chair, canada].map((one) => isTold(one, copyId)));
  expect(told).toEqual([true, true, false, false]);
});

it("changes nothing under an open ballot, and is missing until staff have corrected the copy", async () => {
  const { id, copyId } = await forwarded();
  const ballotId = await openBallot({ ...plenary, recommendationId: copyId }, { tallyVisibility: "LIVE" });
  await correct(id);
  expect(await wordsOf(canada, copyId, "FR")).toEqual(FRENCH);
  expect([await missingIn(copyId), await isTold(plenary.chair, copyId)]).toEqual([[true], true]);
  await expectSuccess(canada.mutate("castVote", { ballotId, choice: "FOR" }));
  await expectSuccess(plenary.chair.mutate("closeBallot", { ballotId }));
  await issueCorrigendum(secretariat, plenary.chair, copyId, MONTHS);
  expect(await missingIn(copyId)).toEqual([false]);
});

it("does not change the words on which a proposal in the plenary rests", async () => {
  const { id, copyId } = await forwarded();
  await adopt(plenary, copyId);
  const corrigendumId = await proposeCorrigendum(plenary.chair, copyId, { locale: "FR", words: ["Demande", "Prie"] });
  await correct(id);
  await expectSuccess(secretariat.mutate("confirmCorrigendum", { corrigendumId }));
  expect((await wordsOf(canada, copyId, "FR"))[0]).toBe(FRENCH[0]!.replace("Demande", "Prie"));
  expect([await missingIn(copyId), await isTold(plenary.chair, copyId)]).toEqual([[true], true]);
});

it("reaches the copy in a race with the forwarding", async () => {
  const id = await adoptWithSlip(conference, africa);
  const corrigendumId = await proposeCorrigendum(africa.chair, id, MONTHS);
  const [copyId] = await Promise.all([
    toPlenary(id),
    expectSuccess(secretariat.mutate("confirmCorrigendum", { corrigendumId })),
  ]);
  expect(await wordsOf(canada, copyId, "FR", "paragraphs")).toEqual(MENDED);
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
  expect((await recountAfter(server, conference.id)).findings).toEqual([]);
});
