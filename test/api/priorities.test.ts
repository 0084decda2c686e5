import { beforeAll, describe, expect, it } from "@jest/globals";
import {
  agendaItemIds,
  createTopic,
  openBreakout,
  openRanking,
  postIdea,
  rankAndReport,
  readNode,
} from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openConsultation, submitAnswer } from "../support/consultation.js";
import { eventsDuring } from "../support/events.js";
import { downloadRows } from "../support/files.js";
import { planAction, report } from "../support/follow-up.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, forward } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";
import { step } from "../support/step.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

async function breakoutWith(chair: Client, agendaItemId: string, titles: readonly string[], settings = {}) {
  const breakoutId = await openBreakout(chair, agendaItemId, settings);
  const ids: string[] = [];
  for (const title of titles) ids.push(await createTopic(chair, breakoutId, title));
  return { breakoutId, ids: ids as [string, string, string, string] };
}

describe("a ranking", () => {
  let conference: TestConference;
  let africa: OpenRoundTable;
  let heads: Client[];
  let itemIds: string[];
  beforeAll(async () => {
    conference = await buildConference(server, { furtherItems: 3, furtherDelegates: ["ADVISER", "ALTERNATE"] });
    africa = await openRoundTable(conference, "africa", conference.africanHeads.slice(0, 5));
    heads = [...africa.heads.values()];
    itemIds = await agendaItemIds(africa.chair, africa.id);
  });
  const RESULT = "isOpen answerCount expectedCount result { topic { title } rank count }";
  const resultOf = async (id: string) =>
    (await readNode(heads[0]!, id, "Ranking", RESULT)).result.map(({ topic, rank, count }: any) => [
      rank,
      topic.title,
      count,
    ]);

  it("shows only the number of answers until its close, counts each delegation once, and lets ties share a rank", async () => {
    const { chair } = africa;
    const { breakoutId, ids } = await breakoutWith(chair, itemIds.pop()!, ["A", "B", "C", "D"]);
    const [a, b, c, d] = ids;
    const rankingId = await openRanking(chair, breakoutId, 2);
    const name = (client: Client, ...topicIds: string[]) =>
      client.mutate("namePriorities", { rankingId, topicIds }, "ranking { ourPriorities { title } }");
    expect(await chair.mutate("openRanking", { breakoutId })).toMatchObject({ reason: "RANKING_OPEN" });
    expect(await name(heads[0]!, a, b, c)).toMatchObject({ reason: "VALUE_OUT_OF_RANGE" });
    expect(await name(heads[0]!)).toMatchObject({ reason: "VALUE_OUT_OF_RANGE" });
    expect(await name(heads[0]!, a, a)).toMatchObject({ reason: "VALUE_REPEATED" });
    expect(await name(heads[0]!, breakoutId)).toMatchObject({ reason: "VALUE_UNKNOWN" });
    for (const ref of ["adviser-zm", "facilitator-africa"])
      expect(await name(await conference.as(ref), a)).toMatchObject({ code: "NOT_ENTITLED" });

    await expectSuccess(name(heads[0]!, d));
    const replaced = await name(await conference.as("alternate1-zm"), c, a);
    expect(replaced.ranking.ourPriorities).toEqual([{ title: "A" }, { title: "C" }]);
    await Promise.all([name(heads[1]!, c, b), name(await conference.as("head-ug"), c)].map(expectSuccess));
    expect(await readNode(chair, rankingId, "Ranking", RESULT)).toEqual({
      isOpen: true,
      answerCount: 3,
      expectedCount: 6,
      result: null,
    });

    expect(await chair.mutate("reportPriorities", { rankingId })).toMatchObject({ reason: "RANKING_OPEN" });
    await expectSuccess(chair.mutate("closeRanking", { rankingId }));
    expect(await name(heads[2]!, d)).toMatchObject({ reason: "RANKING_CLOSED" });
    await expectSuccess(name(heads[1]!, b, c)); // the retry of an answer that was recorded
    await expectSuccess(chair.mutate("mergeIdeaTopics", { topicId: a, intoTopicId: b }));
    expect(await resultOf(rankingId)).toEqual([
      [1, "C", 3],
      [2, "A", 1],
      [2, "B", 1],
      [null, "D", 0],
    ]);
  });

  it("follows topics that are merged or deleted while it is open", async () => {
    const { chair } = africa;
    const { breakoutId, ids } = await breakoutWith(chair, itemIds.pop()!, ["A", "B", "C", "D"]);
    const [a, b, c, d] = ids;
    const rankingId = await openRanking(chair, breakoutId);
    const name = (index: number, ...topicIds: string[]) =>
      heads[index]!.mutate("namePriorities", { rankingId, topicIds });
    await expectSuccess(name(0, a, b, d));
    for (const [topicId, intoTopicId] of [
      [a, b],
      [b, c],
    ])
      await expectSuccess(chair.mutate("mergeIdeaTopics", { topicId, intoTopicId }));
    await expectSuccess(chair.mutate("deleteIdeaTopic", { topicId: d }));
    await expectSuccess(name(1, a));
    expect(await name(2, d)).toMatchObject({ reason: "TOPIC_REMOVED" });
    expect(await readNode(heads[0]!, rankingId, "Ranking", "ourPriorities { title }")).toEqual({
      ourPriorities: [{ title: "C" }],
    });
    await expectSuccess(chair.mutate("closeRanking", { rankingId }));
    expect(await resultOf(rankingId)).toEqual([[1, "C", 2]]);
    expect(await chair.mutate("openRanking", { breakoutId })).toMatchObject({ reason: "TOO_FEW_TOPICS" });
  });

  it("counts an answer that meets its close, or refuses it", async () => {
    const { breakoutId, ids } = await breakoutWith(africa.chair, itemIds.pop()!, ["A", "B"]);
    const rankingId = await openRanking(africa.chair, breakoutId);
    const answers = heads.map((head) => head.mutate("namePriorities", { rankingId, topicIds: [ids[0]] }));
    await expectSuccess(africa.chair.mutate("closeRanking", { rankingId }));
    const accepted = (await Promise.all(answers)).filter(({ reason }) => reason !== "RANKING_CLOSED");
    expect((await resultOf(rankingId))[0]).toEqual([accepted.length > 0 ? 1 : null, "A", accepted.length]);
  });
});

it("the plenary gets a table of the regions' reports, and nothing else of their work", async () => {
  const conference = await buildConference(server, { africanDelegations: 3, canary: "CANARY" });
  const africa = await openRoundTable(conference);
  const americas = await openRoundTable(conference, "americas", ["head-ca", "head-us"]);
  const plenary = await openRoundTable(conference, "plenary", []);
  const [secretariat, canada, heads] = [
    await conference.as("secretariat"),
    americas.heads.get("head-ca")!,
    [...africa.heads.values()],
  ];
  const african = await breakoutWith(africa.chair, africa.agendaItemId, ["Borders", "Cyber", "Training"], {
    question: "What holds us back?",
  });
  const american = await breakoutWith(americas.chair, americas.agendaItemId, ["Cybercrime", "Assets"]);
  const [borders, cyber] = african.ids;
  const ideaId = await postIdea(heads[0]!, african.breakoutId, "CANARY");
  await expectSuccess(africa.chair.mutate("moveIdea", { ideaId, topicId: borders }));
  const TABLE = `priorityTable { answerCount reports { id name(locale: FR) question answerCount topics { id title } }
    rows { id title isArranged total cells { rank count } } }`;
  const table = async () => (await readNode(canada, plenary.id, "RoundTable", TABLE)).priorityTable;
  const rows = async () =>
    (await table()).rows.map(({ title, total, cells }: any) => [
      title,
      total,
      cells.map((cell: any) => cell?.rank ?? null),
    ]);
  const reported = async (title: string) =>
    (await table()).reports.flatMap(({ topics }: any) => topics).find((topic: any) => topic.title === title).id;

  await step("the regions report", async () => {
    let first = { rankingId: "", reportId: "" };
    const work = async () => {
      first = await rankAndReport(africa.chair, heads, african.breakoutId, [[borders, cyber], [borders], [borders]]);
      const again = await africa.chair.mutate("reportPriorities", { rankingId: first.rankingId }, "report { id }");
      expect(again.report.id).toBe(first.reportId);
    };
    const events = await eventsDuring(
      plenary,
      work,
      `actor { id } ... on PriorityTableChangedEvent { ${TABLE} }`,
      canada,
    );
    expect(events).toMatchObject([
      { __typename: "PriorityTableChangedEvent", actor: null, priorityTable: { answerCount: 3 } },
    ]);
    expect(JSON.stringify(events)).not.toMatch(new RegExp(`CANARY|${african.ids.join("|")}`));
    for (const id of [african.breakoutId, ideaId, borders, first.rankingId])
      expect(await readNode(canada, id, "Node", "id")).toBeNull();
    await rankAndReport(americas.chair, [...americas.heads.values()], american.breakoutId, [
      [american.ids[0]],
      [american.ids[0]],
    ]);
    await expectSuccess(africa.chair.mutate("renameIdeaTopic", { topicId: borders, title: "CANARY", locale: "EN" }));
    expect((await table()).reports).toMatchObject([
      { name: "Afrique", question: "What holds us back?", answerCount: 3 },
      { name: "Amériques", question: "Americas: databases at borders", answerCount: 2 },
    ]);
    expect(await readNode(canada, americas.id, "RoundTable", "priorityTable { answerCount }")).toEqual({
      priorityTable: null,
    });
  });

  let rowId = "";
  await step("the secretariat puts topics of different regions into one row", async () => {
    const input = { roundTableId: plenary.id, title: "Cyber units", topicIds: [await reported("Cyber")] };
    expect(await plenary.chair.mutate("createPriorityRow", input)).toMatchObject({ reason: "SECRETARIAT_ONLY" });
    await expectSuccess(secretariat.mutate("createPriorityRow", input));
    const { id } = (await table()).rows.find(({ isArranged }: any) => isArranged);
    const place = async (title: string) =>
      secretariat.mutate("placeReportedTopic", { topicId: await reported(title), rowId: id });
    await expectSuccess(place("Cybercrime"));
    expect(await place("Training")).toMatchObject({ reason: "ROW_HAS_REGION" });
    await expectSuccess(
      secretariat.mutate("renamePriorityRow", { rowId: id, title: "Cybercrime units", locale: "EN" }),
    );
    expect(await rows()).toEqual([
      ["Cybercrime units", 3, [2, 1]],
      ["Borders", 3, [1, null]],
      ["Training", 0, [null, null]],
      ["Assets", 0, [null, null]],
    ]);
    rowId = id;
  });

  await step("the summary records and a file contain the priorities", async () => {
    const record = async (client: Client, id: string) =>
      (
        await readNode(client, id, "RoundTable", "summaryRecord { sections { sentences { text source { id } } } }")
      ).summaryRecord.sections.map(({ sentences }: any) => sentences.map(({ text }: any) => text));
    expect((await record(heads[0]!, africa.id))[1].slice(0, 3)).toEqual([
      "The chair asked for ideas on “What holds us back?”. Ideas: 1. Topics: 3.",
      "Delegations that named their priorities, up to 3 each: 3 of 3. CANARY: rank 1, named by 3. Cyber: rank 2, named by 1. Training: named by no delegation.",
      expect.stringContaining("reported to the plenary"),
    ]);
    expect((await record(canada, plenary.id))[0].slice(-4)).toEqual([
      "Africa reported its priorities on “What holds us back?”. Delegations that answered: 3.",
      "Americas reported its priorities on “Americas: databases at borders”. Delegations that answered: 2.",
      "Delegations that named “Cybercrime units” as a priority: 3. Africa: rank 2, named by 1. Americas: rank 1, named by 2.",
      "Delegations that named “Borders” as a priority: 3. Africa: rank 1, named by 3.",
    ]);
    const file = await downloadRows(canada, "priorities", plenary.id, "fr");
    expect(file.slice(0, 3).map((row: object) => Object.values(row).join("|"))).toEqual([
      "Cybercrime units|3|Afrique|What holds us back?|Cyber|2|1|3||",
      "Cybercrime units|3|Amériques|Bases de données aux frontières|Cybercrime|1|2|2||",
      "Borders|3|Afrique|What holds us back?|Borders|1|3|3||",
    ]);
    expect((await readNode(canada, plenary.id, "RoundTable", "files { kind }")).files).toContainEqual({
      kind: "PRIORITIES",
    });
    expect(await downloadRows(canada, "priorities", americas.id)).toBeNull();
  });

  await step("a second report replaces the first and keeps its rows", async () => {
    const stale = await reported("Training");
    await expectSuccess(africa.chair.mutate("renameIdeaTopic", { topicId: borders, title: "Borders", locale: "EN" }));
    await rankAndReport(africa.chair, heads, african.breakoutId, [[cyber], [cyber]]);
    expect((await rows()).slice(0, 2)).toEqual([
      ["Cybercrime units", 4, [1, 1]],
      ["Borders", 0, [null, null]],
    ]);
    expect(await secretariat.mutate("placeReportedTopic", { topicId: stale, rowId })).toMatchObject({
      reason: "STALE_VERSION",
    });
    await expectSuccess(secretariat.mutate("deletePriorityRow", { rowId }));
    expect((await rows()).slice(0, 2)).toEqual([
      ["Cyber", 2, [1, null]],
      ["Cybercrime", 2, [null, 1]],
    ]);
  });

  await step("the chair of the plenary shows it", async () => {
    const show = (chair: Client, agendaItemId: string) =>
      chair.mutate("showPriorityTable", { agendaItemId, isShown: true }, "agendaItem { showsPriorityTable }");
    expect(await show(africa.chair, africa.agendaItemId)).toMatchObject({ reason: "PLENARY_ONLY" });
    expect(await show(canada, plenary.agendaItemId)).toMatchObject({ reason: "CHAIR_ONLY" });
    expect((await show(plenary.chair, plenary.agendaItemId)).agendaItem).toEqual({ showsPriorityTable: true });
  });
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
});

it("one query leads from an answer over idea, topic, text and conclusion to a progress report", async () => {
  const rules = rulesWith({ code: "CHAIN", languageGate: false });
  const conference = await buildConference(server, { africanDelegations: 3, rules });
  const secretariat = await conference.as("secretariat");
  const africa = await openRoundTable(conference);
  const plenary = await openRoundTable(conference, "plenary");
  const [zambia, kenya] = [...africa.heads.values()] as [Client, Client];
  const consultationId = await openConsultation(secretariat, conference.id);
  await submitAnswer(zambia, consultationId, "We lack training.");
  const { myAnswer } = await readNode(zambia, consultationId, "Consultation", "myAnswer { parts { id } }");
  const answerPartId = myAnswer.parts[0].id;

  const breakoutId = await openBreakout(africa.chair, africa.agendaItemId);
  const foreign = { breakoutId, kind: "REQUEST", body: "Ours", locale: "EN", answerPartId };
  expect(await kenya.mutate("postIdea", foreign)).toMatchObject({ reason: "VALUE_UNKNOWN" });
  const ideaId = await postIdea(zambia, breakoutId, "Train officers.", { answerPartId });
  for (const other of [kenya, africa.chair])
    expect(await readNode(other, ideaId, "Idea", "answerPart { id }")).toEqual({ answerPart: null });
  const topicId = await createTopic(africa.chair, breakoutId, "Courses", { ideaIds: [ideaId] });
  const text = { title: "Training", text: "Urges training.", topicId };
  expect(await kenya.mutate("proposeRecommendation", { ...text, agendaItemId: plenary.agendaItemId })).toMatchObject({
    code: "NOT_FOUND",
  });
  const { recommendation } = await kenya.mutate(
    "proposeRecommendation",
    { ...text, agendaItemId: africa.agendaItemId },
    "recommendation { id }",
  );
  const intoTopicId = await createTopic(africa.chair, breakoutId, "Training");
  await expectSuccess(africa.chair.mutate("mergeIdeaTopics", { topicId, intoTopicId }));

  await adopt(africa, recommendation.id);
  const conclusionId = await forward({ plenaryId: plenary.id, plenaryChair: plenary.chair }, africa, recommendation.id);
  expect(await readNode(zambia, conclusionId, "Recommendation", "topic { id }")).toEqual({ topic: null });
  for (const locale of ["AR", "ES", "FR"]) {
    const translation = { locale, title: "Training", text: "Urges.", isConformed: true, expectedVersion: 1 };
    await expectSuccess(secretariat.mutate("fileTranslation", { recommendationId: conclusionId, ...translation }));
  }
  const ballotId = await openBallot({ ...plenary, recommendationId: conclusionId });
  await expectSuccess(zambia.mutate("castVote", { ballotId, choice: "FOR" }));
  for (const name of ["closeBallot", "declareDecision"]) await expectSuccess(plenary.chair.mutate(name, { ballotId }));
  const preamble = ["AR", "EN", "ES", "FR"].map((locale) => ({ locale, text: "The conference," }));
  const arrangement = { conferenceId: conference.id, recommendationIds: [conclusionId], preamble, expectedVersion: 0 };
  await expectSuccess(secretariat.mutate("arrangeConclusions", arrangement));
  await expectSuccess(secretariat.mutate("publishConclusions", { conferenceId: conference.id }));
  await report(
    zambia,
    await planAction(zambia, conclusionId, "Hold a course."),
    "SECRETARIAT",
    "Twenty officers came.",
  );

  const chain =
    "text ideas { body topic { title recommendations { topic { title } conclusions { myActions { reports { text } } } } } }";
  const conclusions = [{ myActions: [{ reports: [{ text: "Twenty officers came." }] }] }];
  expect(await readNode(zambia, answerPartId, "AnswerPart", chain)).toEqual({
    text: "We lack training.",
    ideas: [
      {
        body: "Train officers.",
        topic: { title: "Training", recommendations: [{ topic: { title: "Training" }, conclusions }] },
      },
    ],
  });
});
