import { randomUUID } from "node:crypto";
import { describe, expect, it } from "@jest/globals";
import { createTopic, openBreakout, postIdea, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { docxParagraphs } from "../support/file-contents.js";
import { download } from "../support/files.js";
import { useServer } from "../support/server.js";
import { openMeeting, rowsOf, split } from "../support/split.js";
import { tablesWith } from "../support/stored-words.js";
import { change, outcomeOf, read } from "../support/structure.js";
import { translateAt } from "../support/translation-desk.js";

const server = useServer();
const BILINGUAL = { workingLanguages: ["EN", "FR"] };

async function loneRoundTable(settings: object = {}) {
  const meeting = await openMeeting(server, "ZM KE NG", BILINGUAL);
  return { ...meeting, breakoutId: await openBreakout(meeting.chair, meeting.agendaItemId, settings) };
}

async function rankIdeas(chair: Client, breakoutId: string) {
  const fields = "ranking { id breakout { topics { id title ideaId } } }";
  const { ranking } = await change(chair, "openRanking", { breakoutId, includesIdeas: true }, fields);
  return { rankingId: ranking.id as string, topics: ranking.breakout.topics as any[] };
}

const titlesOf = async (client: Client, breakoutId: string, locale = "EN"): Promise<string[]> =>
  (await read(client, "breakout", breakoutId, `topics { title(locale: ${locale}) }`)).topics.map(
    ({ title }: any) => title,
  );

async function fileText(client: Client, kind: string, id: string): Promise<string> {
  const response = await download(client, `/files/${kind}/${id}/en.docx`);
  expect(response.status).toBe(200);
  return (await docxParagraphs(new Uint8Array(await response.arrayBuffer()))).join("\n");
}

describe("a ranking that includes ideas", () => {
  it("offers the twelve most supported ones beside the topics, in a lone round table", async () => {
    const { chair, heads, breakoutId } = await loneRoundTable();
    const ids: string[] = [];
    for (let number = 0; number < 15; number += 1)
      ids.push(await postIdea(number < 9 ? heads.ZM! : heads.KE!, breakoutId, `Idea ${number}`));
    await change(heads.NG!, "supportIdea", { ideaId: ids[14], isSupported: true });
    await createTopic(chair, breakoutId, "Grouped", { ideaIds: [ids[0]] });

    const { topics } = await rankIdeas(chair, breakoutId);
    expect(topics.map(({ title }) => title)).toEqual([
      "Grouped",
      ...[14, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11].map((n) => `Idea ${n}`),
    ]);
    expect(topics.slice(0, 2).map(({ ideaId }) => ideaId)).toEqual([null, ids[14]]);
  });

  it("is refused without the input, and with one idea, and then makes no topic", async () => {
    const { chair, heads, breakoutId } = await loneRoundTable();
    await postIdea(heads.ZM!, breakoutId, "Ports");
    expect(await outcomeOf(chair, "openRanking", { breakoutId, includesIdeas: true })).toBe("TOO_FEW_TOPICS");
    await postIdea(heads.ZM!, breakoutId, "Fuel");
    expect(await outcomeOf(chair, "openRanking", { breakoutId })).toBe("TOO_FEW_TOPICS");
    expect(await titlesOf(chair, breakoutId)).toEqual([]);
  });

  it("copies all words with their translation, and ignores a later edit and the author's withdrawal", async () => {
    const { chair, heads, roundTableId, breakoutId } = await loneRoundTable();
    const body = "Ports ".repeat(84).slice(0, 500);
    const ideaId = await postIdea(heads.ZM!, breakoutId, body);
    await postIdea(heads.KE!, breakoutId, "Fuel");
    await translateAt({ id: roundTableId, translator: chair }, body, "Les ports");
    const { topics } = await rankIdeas(chair, breakoutId);
    await change(heads.ZM!, "editIdea", { ideaId, kind: "REQUEST", body: "Something else", locale: "EN" });
    await change(heads.ZM!, "withdrawIdea", { ideaId });
    expect(await titlesOf(heads.NG!, breakoutId)).toEqual([body, "Fuel"]);
    expect(await titlesOf(heads.NG!, breakoutId, "FR")).toEqual(["Les ports", "Fuel"]);
    const renaming = { topicId: topics[0].id, locale: "EN" };
    expect(await outcomeOf(chair, "renameIdeaTopic", { ...renaming, title: "a".repeat(500) })).toBe("OK");
    expect(await outcomeOf(chair, "renameIdeaTopic", { ...renaming, title: "a".repeat(501) })).toBe(
      "VALUE_INVALID title",
    );

    await change(chair, "withdrawIdea", { ideaId });
    expect(await titlesOf(heads.NG!, breakoutId)).toEqual(["Fuel"]);
  });

  it("keeps hidden names hidden", async () => {
    const { chair, heads, breakoutId } = await loneRoundTable({ hidesNames: true });
    for (const body of ["One", "Two"]) await postIdea(heads.ZM!, breakoutId, body);
    await postIdea(heads.KE!, breakoutId, "Three");
    await rankIdeas(chair, breakoutId);
    const { topics } = await read(
      heads.NG!,
      "breakout",
      breakoutId,
      "topics { title ideas(first: 1) { nodes { delegation { id } } } }",
    );
    expect(topics).toEqual(
      ["One", "Two", "Three"].map((title) => ({ title, ideas: { nodes: [{ delegation: null }] } })),
    );
  });
});

describe("a topic that takes the words of an idea", () => {
  it("is made once, takes further ideas along, and follows the idea to another delegation", async () => {
    const { chair, heads, conferenceId, breakoutId } = await loneRoundTable();
    const [zambia, kenya] = (await read(chair, "conference", conferenceId, "delegations { id }")).delegations;
    const ideaId = await postIdea(chair, breakoutId, "Ports", { delegationId: zambia.id });
    const input = { ideaId, ideaIds: [await postIdea(heads.NG!, breakoutId, "Harbours")] };
    const { topic } = await change(chair, "createTopicFromIdea", input, "topic { id title ideaCount }");
    expect(topic).toMatchObject({ title: "Ports", ideaCount: 2 });
    expect(await outcomeOf(chair, "createTopicFromIdea", input)).toBe("IDEA_MOVED");

    const wording = { ideaId, kind: "CHALLENGE", body: "Ports", locale: "EN", delegationId: kenya.id };
    const { idea } = await change(chair, "editIdea", wording, "idea { id }");
    expect(await readNode(chair, topic.id, "IdeaTopic", "title ideaId")).toEqual({ title: "Ports", ideaId: idea.id });
    await change(chair, "eraseText", { textId: ideaId });
    expect(await readNode(chair, topic.id, "IdeaTopic", "title isRemoved")).toEqual({ title: "", isRemoved: true });
  });

  it("is made only by the staff of its round table, and once for one key", async () => {
    const [{ chair, heads, breakoutId }, other] = [await loneRoundTable(), await loneRoundTable()];
    const input = { ideaId: await postIdea(heads.ZM!, breakoutId, "Ports"), idempotencyKey: "ports" };
    expect(await outcomeOf(other.chair, "createTopicFromIdea", input)).toBe("NOT_FOUND");
    expect((await heads.ZM!.mutate("createTopicFromIdea", input)).code).toBe("NOT_ENTITLED");
    const create = () => change(chair, "createTopicFromIdea", input, "topic { id }");
    expect(await create()).toEqual(await create());
  });
});

describe("a return that brings ideas", () => {
  const REPORTS = "priorityTable { answerCount reports { id name isBySupport topics { title rank count } } }";
  const reportsOf = async (client: Client, id: string) =>
    (await readNode(client, id, "AgendaItem", REPORTS)).priorityTable.reports;

  it("reports the three most supported ideas or topics of a region without an answer", async () => {
    const { chair, heads, roundTableId, agendaItemId } = await openMeeting(server, "ZM KE NG FR JP BR");
    const { AFRICA: africa, EUROPE: europe, AMERICAS: americas } = await split(chair, agendaItemId);
    const ids: string[] = [];
    for (const body of ["Laws", "Fuel", "Ports", "Radios"])
      ids.push(await postIdea(heads.ZM!, africa!.breakoutId, body));
    for (const head of [heads.KE!, heads.NG!]) await change(head, "supportIdea", { ideaId: ids[2], isSupported: true });
    const training = await postIdea(heads.KE!, africa!.breakoutId, "Courses");
    await createTopic(chair, africa!.breakoutId, "Training", { ideaIds: [ids[3], training] });
    for (const body of ["Ports", "Visas"]) await postIdea(heads.FR!, europe!.breakoutId, body);
    const { rankingId, topics } = await rankIdeas(chair, europe!.breakoutId);
    await change(heads.FR!, "namePriorities", { rankingId, topicIds: [topics[0].id] });
    for (const body of ["Rivers", "Gold"]) await postIdea(heads.BR!, americas!.breakoutId, body);
    await rankIdeas(chair, americas!.breakoutId);

    await change(chair, "returnToPlenary", { agendaItemId, bringsIdeas: true });
    const reports = await reportsOf(heads.JP!, agendaItemId);
    const placesOf = ({ topics }: any) =>
      topics.map(({ title, rank, count }: any) => `${rank} ${title} ${count}`).join(", ");
    expect(reports.map((report: any) => [report.name, report.isBySupport, placesOf(report)])).toEqual([
      ["Africa", true, "1 Ports 0, 2 Training 0, 3 Laws 0"],
      ["Americas", true, "1 Rivers 0, 1 Gold 0"],
      ["Europe", false, "1 Ports 1"],
    ]);
    expect((await rowsOf(chair, agendaItemId))[0]).toEqual(["Ports", 0, null, 1]);
    const record = await fileText(chair, "summary-record", roundTableId);
    expect(record).toMatch(/Africa named no priorities on .* Rank 1: “Ports”. Rank 2: “Training”/);
    expect(record).not.toContain("named by no delegation");
    for (const [kind, id] of [
      ["summary-record", africa!.roundTableId],
      ["breakout-report", africa!.breakoutId],
    ] as const) {
      const text = await fileText(chair, kind, id);
      expect([text.includes("No delegation named priorities. The most supported"), text.includes("0 of 0")]).toEqual([
        true,
        false,
      ]);
    }
    expect(await read(heads.JP!, "breakout", africa!.breakoutId, "id")).toBeNull();

    await split(chair, agendaItemId);
    await change(chair, "returnToPlenary", { agendaItemId, bringsIdeas: true });
    expect(await reportsOf(chair, agendaItemId)).toEqual(reports);
  });

  it("leaves out an idea whose topic staff have deleted", async () => {
    const { chair, heads, agendaItemId } = await openMeeting(server, "ZM FR");
    const { breakoutId } = (await split(chair, agendaItemId)).AFRICA!;
    for (const body of ["Rude", "Fuel", "Ports"]) await postIdea(heads.ZM!, breakoutId, body);
    await change(chair, "deleteIdeaTopic", { topicId: (await rankIdeas(chair, breakoutId)).topics[0].id });
    await change(chair, "returnToPlenary", { agendaItemId, bringsIdeas: true });
    expect((await rowsOf(chair, agendaItemId)).map(([title]) => title)).toEqual(["Fuel", "Ports"]);
  });

  it("keeps its ideas from a lead once the plenary has ended, and from all but an erasure once the trail is closed", async () => {
    const { chair, heads, conferenceId, roundTableId, agendaItemId } = await openMeeting(server, "ZM KE");
    const africa = (await split(chair, agendaItemId)).AFRICA!;
    const ids: string[] = [];
    for (const body of ["Laws", "Fuel", "Ports"]) ids.push(await postIdea(heads.ZM!, africa.breakoutId, body));
    const { series, number, myParticipation } = await read(
      heads.KE!,
      "conference",
      conferenceId,
      "series { code } number myParticipation { id }",
    );
    await change(chair, "appoint", {
      roundTableId: africa.roundTableId,
      participationId: myParticipation.id,
      role: "VICE_CHAIR",
    });
    await change(chair, "returnToPlenary", { agendaItemId, bringsIdeas: true });
    await change(chair, "closeRoundTable", { roundTableId });
    expect(await outcomeOf(heads.KE!, "withdrawIdea", { ideaId: ids[0] })).toBe("SECRETARIAT_ONLY");
    await change(chair, "withdrawIdea", { ideaId: ids[0] });
    expect(
      await runCommand(server, "admin", ["close-trail", "--conference", `${series.code}/${number}`]),
    ).toMatchObject({
      code: 0,
    });
    expect(await outcomeOf(chair, "withdrawIdea", { ideaId: ids[1] })).toBe("TRAIL_CLOSED");
    await change(heads.ZM!, "withdrawIdea", { ideaId: ids[1] });
    await change(chair, "eraseText", { textId: ids[2] });
    expect(await rowsOf(chair, agendaItemId)).toEqual([["Fuel", 0]]);
  });

  it("loses an idea that staff withdraw or erase, also from rows, files and translations, and no event has its words", async () => {
    const { chair, heads, roundTableId, agendaItemId } = await openMeeting(server, "ZM FR", BILINGUAL);
    const { AFRICA: africa, EUROPE: europe } = await split(chair, agendaItemId);
    const word = `Quagga${randomUUID().slice(0, 8)}`;
    const ideaId = await postIdea(heads.ZM!, africa!.breakoutId, `${word} at ports`);
    await postIdea(heads.ZM!, africa!.breakoutId, "Fuel");
    await postIdea(heads.FR!, europe!.breakoutId, "Harbours");
    const { rankingId, topics } = await rankIdeas(chair, africa!.breakoutId);
    await change(heads.ZM!, "namePriorities", { rankingId, topicIds: topics.map(({ id }) => id) });
    await change(chair, "renameIdeaTopic", { topicId: topics[0].id, title: `${word} in harbours`, locale: "EN" });
    await translateAt({ id: africa!.roundTableId, translator: chair }, `${word} in harbours`, `${word} aux ports`);
    await change(chair, "returnToPlenary", { agendaItemId, bringsIdeas: true });
    const { reports } = (
      await readNode(chair, agendaItemId, "AgendaItem", "priorityTable { reports { topics { id } } }")
    ).priorityTable;
    const topicIds = reports.map((report: any) => report.topics[0].id);
    const row = { roundTableId, title: `${word} in harbours`, topicIds };
    const { priorityTable } = await change(chair, "createPriorityRow", row, "priorityTable { rows { id isArranged } }");
    const rowId = priorityTable.rows.find(({ isArranged }: any) => isArranged).id;
    await change(chair, "renamePriorityRow", { rowId, locale: "FR", title: `${word} ${"là ".repeat(200)}` });
    await change(chair, "placeReportedTopic", { topicId: topicIds[0], rowId: null });
    expect(await tablesWith(server, word)).toEqual(
      "arranged_row idea_topic idea_wording reported_topic translation".split(" "),
    );

    await change(chair, "withdrawIdea", { ideaId });
    expect(await rowsOf(heads.FR!, agendaItemId)).toEqual([
      ["Fuel", 1, null],
      ["Harbours", null, 0],
    ]);
    expect(await readNode(chair, topicIds[0], "ReportedTopic", "title")).toBeNull();
    expect(await readNode(chair, rankingId, "Ranking", "isReportOutdated result { topic { title } }")).toEqual({
      isReportOutdated: false,
      result: [{ topic: { title: "Fuel" } }],
    });
    const files = [
      ["report", roundTableId],
      ["summary-record", roundTableId],
      ["summary-record", africa!.roundTableId],
      ["breakout-report", africa!.breakoutId],
    ] as const;
    for (const [kind, id] of files) expect(await fileText(chair, kind, id)).not.toContain(word);
    expect(await tablesWith(server, word)).toEqual(["idea_wording", "reported_topic"]);
    await change(chair, "eraseText", { textId: ideaId });
    expect(await tablesWith(server, word)).toEqual([]);
  });
});
