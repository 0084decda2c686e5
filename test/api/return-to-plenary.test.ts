import { describe, expect, it } from "@jest/globals";
import { createTopic, openRanking, readNode } from "../support/breakout.js";
import { recordOf } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { useServer } from "../support/server.js";
import {
  bringBack,
  declare,
  openMeeting,
  presentAt,
  proposeText,
  rank,
  rowsOf,
  split,
  stateOf,
  voteFor,
} from "../support/split.js";
import { change, idsByCode, outcomeOf, read } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

async function splitMeeting(countries = "ZM KE FR DE") {
  const meeting = await openMeeting(server, countries);
  const { AFRICA: africa, EUROPE: europe } = await split(meeting.chair, meeting.agendaItemId);
  const idOf = await idsByCode(server, meeting.conferenceId);
  const move = (code, region) =>
    change(meeting.chair, "changeDelegation", { delegationId: idOf(code), regionId: idOf(region) });
  return { ...meeting, africa, europe, idOf, move };
}

const name = (head, { rankingId, topicIds }, more = {}) =>
  outcomeOf(head, "namePriorities", { rankingId, topicIds: topicIds.slice(0, 1), ...more });

describe("a delegation that changes its region", () => {
  /** Kenya counts in Africa's closed ranking, and has moved to Europe, whose ranking is open. */
  async function afterMove() {
    const meeting = await splitMeeting();
    const { chair, heads, africa, europe } = meeting;
    const first = await rank(chair, heads.KE, africa, ["Water", "Money"]);
    await name(heads.ZM, first);
    await change(chair, "closeRanking", { rankingId: first.rankingId });
    const second = await rank(chair, heads.FR, europe, ["Water", "Fuel"]);
    const recommendationId = await proposeText(heads.FR, europe, "Wells");
    const eventsOf = (work) => eventsDuring({ chair, id: europe.roundTableId, recommendationId }, work);
    expect(await eventsOf(() => meeting.move("KE", "EUROPE"))).toContainEqual({ __typename: "BreakoutChangedEvent" });
    const figures = () => readNode(chair, second.rankingId, "Ranking", "answerCount expectedCount countedElsewhereIds");
    return { ...meeting, first, second, figures, eventsOf };
  }

  it("is not awaited and cannot answer, also not aloud, so the table counts it once", async () => {
    const { chair, heads, roundTableId, agendaItemId, second, figures, idOf } = await afterMove();
    expect(await name(heads.DE, second)).toBe("OK");
    expect(await name(heads.KE, second)).toBe("COUNTED_IN_OTHER_REGION");
    expect(await name(chair, second, { onBehalfOfId: idOf("KE") })).toBe("COUNTED_IN_OTHER_REGION");
    expect(await figures()).toEqual({ answerCount: 2, expectedCount: 2, countedElsewhereIds: [idOf("KE")] });
    await bringBack(chair, agendaItemId);
    expect((await rowsOf(chair, agendaItemId))[0]).toEqual(["Water", 2, 2]);
    expect(await figures()).toEqual({ answerCount: 2, expectedCount: 2, countedElsewhereIds: [] });

    const nextId = (await change(chair, "addAgendaItem", { roundTableId, title: "Fraud" }, "agendaItem { id }"))
      .agendaItem.id;
    await rank(chair, heads.KE, (await split(chair, nextId)).EUROPE, ["Cards", "Cheques"]);
  });

  it("can answer once its former region has a newer result, and the plenary no report of the older one", async () => {
    const { chair, heads, agendaItemId, africa, first, second, figures, eventsOf } = await afterMove();
    await change(chair, "reportPriorities", { rankingId: first.rankingId });
    const rankingId = await openRanking(chair, africa.breakoutId);
    await name(heads.ZM, { ...first, rankingId });
    expect(await name(heads.KE, second)).toBe("COUNTED_IN_OTHER_REGION");
    await change(chair, "closeRanking", { rankingId });
    expect(await name(heads.KE, second)).toBe("COUNTED_IN_OTHER_REGION");
    const events = await eventsOf(() => change(chair, "reportPriorities", { rankingId }));
    expect(events).toEqual([{ __typename: "BreakoutChangedEvent" }]);
    expect(await figures()).toEqual({ answerCount: 1, expectedCount: 3, countedElsewhereIds: [] });
    expect(await name(heads.KE, second)).toBe("OK");
    await bringBack(chair, agendaItemId);
    expect((await rowsOf(chair, agendaItemId))[0]).toEqual(["Water", 1, 2]);
  });

  it("can answer again in its former region", async () => {
    const { chair, heads, agendaItemId, africa, first, second, move } = await afterMove();
    await change(chair, "closeRanking", { rankingId: second.rankingId });
    await move("KE", "AFRICA");
    expect(await name(heads.KE, { ...first, rankingId: await openRanking(chair, africa.breakoutId) })).toBe("OK");
    await bringBack(chair, agendaItemId);
    expect((await rowsOf(chair, agendaItemId))[0]).toEqual(["Water", 1, 1]);
  });
});

describe("a return", () => {
  it("forwards no text with a proposed annulment, also if its region has closed", async () => {
    const { chair, heads, agendaItemId, africa } = await splitMeeting();
    const recommendationId = await proposeText(heads.ZM, africa, "Scanners");
    const ballotId = await voteFor(chair, [heads.ZM, heads.KE], recommendationId);
    await declare(chair, ballotId);
    await change(chair, "proposeAnnulment", { ballotId, reason: "Kenya misheard." });
    const forwarding = { recommendationId };
    expect(await outcomeOf(chair, "forwardRecommendation", forwarding)).toBe("ANNULMENT_PROPOSED");
    await change(chair, "closeRoundTable", { roundTableId: africa.roundTableId });
    expect(await outcomeOf(chair, "returnToPlenary", { agendaItemId })).toBe("ANNULMENT_PROPOSED");
    await change(chair, "withdrawAnnulment", { ballotId });
    await bringBack(chair, agendaItemId);
    expect(await read(chair, "recommendation", recommendationId, "state")).toEqual({ state: "FORWARDED" });
  });

  it("leaves the words of a deleted topic in its region, also those in an earlier report and its rows", async () => {
    const { chair, heads, conferenceId, roundTableId, agendaItemId, africa, europe } = await splitMeeting();
    const african = await rank(chair, heads.ZM, africa, [
      "Water",
      "Dismiss the treasurer",
      "Fraud",
      "Thieves",
      "Crooks",
    ]);
    const [, treasurer, fraud, thieves, crooks] = african.topicIds;
    await rank(chair, heads.FR, europe, ["Water", "Audits"]);
    await change(chair, "closeRanking", { rankingId: african.rankingId });
    await change(chair, "deleteIdeaTopic", { topicId: treasurer });
    await bringBack(chair, agendaItemId);
    const titles = async () => (await rowsOf(heads.FR, agendaItemId)).map(([title]) => title).sort();
    expect(await titles()).toEqual(["Audits", "Crooks", "Fraud", "Thieves", "Water"]);

    const { rows } = (await readNode(chair, agendaItemId, "AgendaItem", "priorityTable { rows { id title } }"))
      .priorityTable;
    for (const group of [["Fraud", "Audits"], ["Thieves"]]) {
      const topicIds = group.map((title) => rows.find((row) => row.title === title).id);
      await change(chair, "createPriorityRow", { roundTableId, title: group[0], topicIds });
    }
    await split(chair, agendaItemId);
    await change(chair, "mergeIdeaTopics", { topicId: crooks, intoTopicId: thieves });
    for (const topicId of [fraud, thieves]) await change(chair, "deleteIdeaTopic", { topicId });
    expect(await readNode(chair, african.rankingId, "Ranking", "isReportOutdated")).toEqual({ isReportOutdated: true });
    await bringBack(chair, agendaItemId);
    expect(await rowsOf(heads.FR, agendaItemId)).toEqual([
      ["Water", 1, 1],
      ["Audits", null, 0],
    ]);
    expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
  });

  it("explains in the records the rank of a deleted topic", async () => {
    const { chair, heads, roundTableId, agendaItemId, africa } = await splitMeeting();
    const { rankingId, topicIds } = await rank(chair, heads.ZM, africa, ["Tariffs", "Water"]);
    await change(heads.KE, "namePriorities", { rankingId, topicIds });
    await change(chair, "closeRanking", { rankingId });
    await change(chair, "deleteIdeaTopic", { topicId: topicIds[0] });
    await bringBack(chair, agendaItemId);
    const plenary = (await recordOf(chair, roundTableId)).join(" ");
    expect(plenary).toMatch(/A missing rank is that of a topic that was deleted afterwards\..*Africa: rank 2/);
    expect(plenary).not.toContain("Tariffs");
    expect((await recordOf(chair, africa.roundTableId)).join(" ")).toContain("Tariffs (deleted afterwards): rank 1");
  });

  it("succeeds if a region has deleted all its topics", async () => {
    const { chair, heads, agendaItemId, africa } = await splitMeeting();
    const { rankingId, topicIds } = await rank(chair, heads.ZM, africa, ["Water", "Money"]);
    await change(chair, "closeRanking", { rankingId });
    for (const topicId of topicIds) await change(chair, "deleteIdeaTopic", { topicId });
    await createTopic(chair, africa.breakoutId, "Fuel");
    await bringBack(chair, agendaItemId);
    expect(await rowsOf(heads.FR, agendaItemId)).toEqual([]);
  });

  it("leaves a plenary closed that release 0.4.0 has closed during the split", async () => {
    const meeting = await splitMeeting();
    const { chair, heads, roundTableId, agendaItemId, africa } = meeting;
    const recommendationId = await proposeText(heads.ZM, africa, "Scanners");
    await declare(chair, await voteFor(chair, [heads.ZM], recommendationId));
    await server.sql("UPDATE round_table SET state = 'OPEN' WHERE id = $1", [roundTableId]);
    await change(chair, "closeRoundTable", { roundTableId });
    await bringBack(chair, agendaItemId);
    expect(await read(chair, "roundTable", roundTableId, "state splitItem { id }")).toEqual({
      state: "CLOSED",
      splitItem: null,
    });
    expect(await stateOf(chair, africa)).toBe("SUSPENDED");
    expect(await read(chair, "recommendation", recommendationId, "state")).toEqual({ state: "ADOPTED" });
  });
});

it("a meeting that was ended and reopened splits again, without the region that its chair had closed", async () => {
  const meeting = await splitMeeting("ZM FR JP");
  const { chair, conferenceId, roundTableId, agendaItemId, africa, europe } = meeting;
  await change(chair, "closeRoundTable", { roundTableId: europe.roundTableId });
  await bringBack(chair, agendaItemId);
  await change(chair, "closeRoundTable", { roundTableId });
  const reason = "Ended by mistake.";
  for (let round = 0; round < 2; round++) {
    await change(chair, "closeConference", { conferenceId });
    expect(await stateOf(chair, africa)).toBe("CLOSED");
    await change(chair, "reopenConference", { conferenceId, reason });
  }
  expect(await stateOf(chair, meeting)).toBe("CLOSED");
  await change(chair, "reopenRoundTable", { roundTableId, reason });
  await change(chair, "resumeRoundTable", { roundTableId });
  const regions = await split(chair, agendaItemId);
  const states = await Promise.all(Object.values(regions).map((region) => stateOf(chair, region)));
  expect(Object.fromEntries(Object.keys(regions).map((code, index) => [code, states[index]]))).toEqual({
    AFRICA: "OPEN",
    ASIA_SOUTH_PACIFIC: "OPEN",
    EUROPE: "CLOSED",
  });
  expect(await presentAt(chair, africa)).toBe("ZM");
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
});
