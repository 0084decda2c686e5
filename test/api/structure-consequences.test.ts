import { randomUUID } from "node:crypto";
import { describe, expect, it } from "@jest/globals";
import { createTopic, openBreakout, openRanking, rankAndReport, readNode } from "../support/breakout.js";
import { runCommand } from "../support/command.js";
import { buildConference } from "../support/conference.js";
import { agree, amendmentOf, replaceWords } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { followRoundTable, openBallot, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { participationOf } from "../support/delegations.js";
import { change, idsByCode } from "../support/structure.js";
import { recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

/** An open round table at which Zambia has proposed a text. */
async function arrange() {
  const conference = await buildConference(server);
  const secretariat = await conference.as("secretariat");
  const africa = await openRoundTable(conference);
  const idOf = await idsByCode(server, conference.id);
  const head = (code: string) => africa.heads.get(`head-${code.toLowerCase()}`)!;
  return {
    conference,
    secretariat,
    africa,
    idOf,
    head,
    unseat: (code: string) =>
      change(secretariat, "changeSeats", { roundTableId: africa.id, unseatDelegationIds: [idOf(code)] }),
    /** Ghana proposes an amendment, which is in order. */
    async amend(words = "customs") {
      const amendmentId = await replaceWords(head("GH"), africa.recommendationId, "frontline", words);
      await change(africa.chair, "ruleOnAmendment", { amendmentId, isInOrder: true });
      return amendmentId;
    },
    oppose: (amendmentId: string) => change(head("KE"), "takePosition", { amendmentId, stance: "OPPOSE" }),
  };
}

describe("with a seat", () => {
  it("end its speech, requests, answer and positions, in events that its people do not receive", async () => {
    const { conference, africa, head, unseat, amend, oppose } = await arrange();
    const { agendaItemId, chair } = africa;
    await change(chair, "openSpeakersList", { agendaItemId });
    const request = async (code: string, kind: string): Promise<string> =>
      (await change(head(code), "requestFloor", { agendaItemId, kind }, "intervention { id }")).intervention.id;
    const interventionId = await request("KE", "STATEMENT");
    await change(chair, "callSpeaker", { agendaItemId, interventionId });
    await change(head("KE"), "startSpeaking", { interventionId });
    await request("KE", "QUESTION");
    await request("NG", "STATEMENT");
    const { strawPoll } = await change(chair, "openStrawPoll", { agendaItemId }, "strawPoll { id }");
    for (const code of ["KE", "NG"])
      await change(head(code), "answerStrawPoll", { strawPollId: strawPoll.id, option: 1 });
    const amendmentId = await amend();
    await oppose(amendmentId);
    const own = await followRoundTable(head("KE"), africa.id);

    const events = await eventsDuring(africa, () => unseat("KE"));
    expect(events.map(({ __typename }) => __typename).slice(0, 5)).toEqual([
      "SeatsChangedEvent",
      "SpeechEndedEvent",
      "FloorRequestWithdrawnEvent",
      "StrawPollAnswerWithdrawnEvent",
      "PositionTakenEvent",
    ]);
    await own.ended;
    expect(JSON.stringify(own.messages)).not.toMatch(/Speech|Floor|Straw|Position/);
    const { data } = await chair.send(`{ strawPoll(id: "${strawPoll.id}") { counts } }`);
    expect(data.strawPoll.counts[0]).toBe(1);
    await change(chair, "callSpeaker", { agendaItemId });
    await agree(chair, amendmentId);
    expect(await verifiedTrail(server, conference.id)).toMatchObject({ findings: [] });
  });

  it("ends a request that reopening its item would restore, but no answer to a closed straw poll", async () => {
    const { africa, head, unseat } = await arrange();
    const { agendaItemId, chair } = africa;
    await change(chair, "openSpeakersList", { agendaItemId });
    await change(head("KE"), "requestFloor", { agendaItemId, kind: "STATEMENT" });
    const { strawPoll } = await change(chair, "openStrawPoll", { agendaItemId }, "strawPoll { id }");
    await change(head("KE"), "answerStrawPoll", { strawPollId: strawPoll.id, option: 1 });
    await change(chair, "deferAgendaItem", { agendaItemId });
    await unseat("KE");
    const events = await eventsDuring(africa, () => change(chair, "reopenAgendaItem", { agendaItemId }));
    expect(events).not.toContainEqual({ __typename: "InterventionRestoredEvent" });
    expect((await chair.send(`{ strawPoll(id: "${strawPoll.id}") { counts } }`)).data.strawPoll.counts[0]).toBe(1);
  });

  it("ends its answer to an open ranking, so that a delegation that moves counts in one region", async () => {
    const { conference, secretariat, africa, idOf, head } = await arrange();
    const breakoutId = await openBreakout(africa.chair, africa.agendaItemId);
    const topicIds = [await createTopic(africa.chair, breakoutId, "Training")];
    await createTopic(africa.chair, breakoutId, "Equipment");
    const heads = [head("KE"), head("ZM")];
    const closed = await rankAndReport(africa.chair, heads, breakoutId, [topicIds, topicIds]);
    const rankingId = await openRanking(africa.chair, breakoutId);
    for (const client of heads) await change(client, "namePriorities", { rankingId, topicIds });

    const move = { delegationId: idOf("KE"), regionId: idOf("AMERICAS") };
    const events = await eventsDuring(africa, () => change(secretariat, "changeDelegation", move));
    expect(events).toContainEqual({ __typename: "RankingAnsweredEvent" });
    await change(africa.chair, "closeRanking", { rankingId });
    const countsOf = (id: string) => readNode(africa.chair, id, "Ranking", "answerCount result { count }");
    expect(await countsOf(rankingId)).toEqual({ answerCount: 1, result: [{ count: 1 }, { count: 0 }] });
    expect(await countsOf(closed.rankingId)).toEqual({ answerCount: 2, result: [{ count: 2 }, { count: 0 }] });
    expect(await verifiedTrail(server, conference.id)).toMatchObject({ findings: [] });
  });

  it("ends an opposition that a new amendment would inherit", async () => {
    const { africa, idOf, head, unseat, amend, oppose } = await arrange();
    const amendmentId = await amend();
    await oppose(amendmentId);
    await change(head("GH"), "withdrawAmendment", { amendmentId });
    await unseat("KE");
    expect(await amendmentOf(africa.chair, amendmentId, "opponentIds")).toEqual({ opponentIds: [idOf("KE")] });
    await agree(africa.chair, await amend());
  });

  it.each(["FOR", "AGAINST"])("ends an opposition that returns when a vote %s is annulled", async (choice) => {
    const { secretariat, africa, head, unseat, amend, oppose } = await arrange();
    const amendmentId = await amend();
    await oppose(amendmentId);
    const ballotId = await openBallot(africa, { amendmentId });
    await change(head("GH"), "castVote", { ballotId, choice });
    for (const name of ["closeBallot", "declareDecision"]) await change(africa.chair, name, { ballotId });
    await unseat("KE");
    await change(africa.chair, "proposeAnnulment", { ballotId, reason: "A mistake" });
    await change(secretariat, "confirmAnnulment", { ballotId });
    await agree(africa.chair, amendmentId);
  });

  it("ends nothing at a closed round table until it is reopened", async () => {
    const { secretariat, africa, idOf, unseat, amend, oppose } = await arrange();
    const amendmentId = await amend();
    await oppose(amendmentId);
    await change(africa.chair, "closeRoundTable", { roundTableId: africa.id });
    await unseat("KE");
    expect(await amendmentOf(africa.chair, amendmentId, "opponentIds")).toEqual({ opponentIds: [idOf("KE")] });
    await change(secretariat, "reopenRoundTable", { roundTableId: africa.id, reason: "Too early" });
    expect(await amendmentOf(africa.chair, amendmentId, "opponentIds")).toEqual({ opponentIds: [] });
  });

  it.each([
    ["goes to another sponsor", true, "NG"],
    ["stays without another sponsor, and a later one can accept amendments", false, "ZM"],
  ])("its text %s", async (_title, isSponsored, proposer) => {
    const { conference, africa, idOf, head, unseat, amend } = await arrange();
    const { recommendationId, chair } = africa;
    if (isSponsored) await change(head("NG"), "sponsorRecommendation", { recommendationId });
    await unseat("ZM");
    await change(head("NG"), "sponsorRecommendation", { recommendationId });
    expect(await recommendationOf(chair, recommendationId, "proposedBy { id }")).toEqual({
      proposedBy: { id: idOf(proposer) },
    });
    const { amendment } = await change(
      head("NG"),
      "acceptAmendment",
      { amendmentId: await amend() },
      "amendment { state }",
    );
    expect(amendment.state).toBe("ACCEPTED_BY_SPONSORS");
    expect(await verifiedTrail(server, conference.id)).toMatchObject({ findings: [] });
  });
});

describe("with a delegation", () => {
  it("end its bilateral requests, which do not keep it from being removed", async () => {
    const { conference, secretariat, idOf, head } = await arrange();
    const input = { conferenceId: conference.id, delegations: [{ countryCode: "AO", regionId: idOf("AFRICA") }] };
    const [{ id }] = (await change(secretariat, "addDelegations", input, "delegations { id }")).delegations;
    for (const delegationId of [id, idOf("KE"), idOf("NG")])
      await change(head("ZM"), "requestBilateralMeeting", { delegationId });
    const { delegation } = await change(secretariat, "withdrawDelegation", { delegationId: id }, "delegation { id }");
    expect(delegation).toBeNull();
    await change(secretariat, "withdrawDelegation", { delegationId: idOf("KE") });
    expect(await server.sql("SELECT id FROM bilateral_request WHERE conference_id = $1", [conference.id])).toHaveLength(
      1,
    );
  });
});

describe("a corrected name", () => {
  it("is announced by its id, only where the person can be seen", async () => {
    const conference = await buildConference(server);
    const secretariat = await conference.as("secretariat");
    const africa = await openRoundTable(conference, "africa", ["head-zm"]);
    const participationId = await participationOf(await conference.as("head-ke"));
    const otherId = await participationOf(await conference.as("head-ca"));
    const rename = async (): Promise<void> => {
      for (const id of [otherId, participationId, participationId])
        await change(secretariat, "correctName", { participationId: id, name: "Amani Otieno" });
    };
    const selection = "... on PersonRenamedEvent { participationId actor { id } }";
    expect(await eventsDuring(africa, rename, selection, africa.heads.get("head-zm"))).toEqual([
      { __typename: "PersonRenamedEvent", participationId, actor: null },
    ]);
    expect(await verifiedTrail(server, conference.id)).toMatchObject({ findings: [] });
  });

  it("is announced after the audit trail is closed", async () => {
    const conference = await buildConference(server, { series: "SHUT", state: "CLOSED" });
    const secretariat = await conference.as("secretariat");
    const participationId = await participationOf(secretariat);
    expect(await runCommand(server, "admin", ["close-trail", "--conference", `${conference.series}/1`])).toMatchObject({
      code: 0,
    });
    const watch = await followRoundTable(secretariat, conference.roundTableIds.get("africa")!);
    await change(secretariat, "correctName", { participationId, name: "Amani Otieno" });
    await watch.until(1);
    watch.stop();
    expect(watch.messages[0].data.roundTableEvents).toEqual({ __typename: "PersonRenamedEvent" });
    expect(await runCommand(server, "audit", ["verify", `${conference.series}/1`])).toMatchObject({
      code: 0,
    });
  });
});

describe("a refusal", () => {
  it("tells staff how to propose a text, and how to vote", async () => {
    const conference = await buildConference(server);
    const secretariat = await conference.as("secretariat");
    const africa = await openRoundTable(conference);
    const text = { agendaItemId: africa.agendaItemId, title: "Borders", text: "Share the data.", locale: "EN" };
    expect(await secretariat.mutate("proposeRecommendation", text)).toMatchObject({
      reason: "DELEGATIONS_ONLY",
      message: expect.stringContaining("isChairsText"),
    });
    expect(await secretariat.mutate("castVote", { ballotId: await openBallot(africa), choice: "FOR" })).toMatchObject({
      reason: "MAY_NOT_VOTE",
      message: expect.stringContaining("access code of a delegate"),
    });
  });

  it("tells only an administrator about continueAsSecretariat, whether the id exists or not", async () => {
    const conference = await buildConference(server);
    const administrator = await server.administrator();
    const known = await administrator.mutate("openConference", { conferenceId: conference.id });
    expect(known).toMatchObject({ code: "NOT_FOUND", message: expect.stringContaining("continueAsSecretariat") });
    const unknown = { conferenceId: randomUUID(), name: "Alps" };
    expect(await administrator.mutate("createRegion", unknown)).toEqual(known);
    const { message } = await (await conference.as("secretariat")).mutate("createRegion", unknown);
    expect(message).not.toContain("continueAsSecretariat");
  });
});
