import { expect, it } from "@jest/globals";
import { downloadRows } from "../support/files.js";
import { voteAndDeclare } from "../support/motions.js";
import { followRoundTable, openBallot, openRoundTable } from "../support/open-round-table.js";
import { propose } from "../support/plenary.js";
import { recountAfter } from "../support/recount.js";
import { useServer } from "../support/server.js";
import { addHead, buildStructure, change, outcomeOf, read, seatsAt } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

const REVOKED = [{ extensions: { code: "REVOKED" } }];
const BALLOT = `turnout { voted eligible present } tally { for against } eligibleDelegations { delegation { id } vote { choice } }
  decision { explanation proof { document isIntact } recount { isConsistent } }`;
const CONSEQUENCES = `consequences { signedOutPersonCount endedAppointmentCount roundTables { roundTable { code } decisionCount
  memberCountBefore memberCount quorumBefore { requiredCount } quorum { requiredCount }
  seatedDelegations { country { code } } unseatedDelegations { country { code } } } }`;

async function expectVerified(conferenceId: string): Promise<void> {
  const { findings, notes } = await recountAfter(server, conferenceId);
  expect(findings).toEqual([]);
  expect(JSON.stringify(notes)).not.toContain("presence was not checked");
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
}

it("a ballot keeps its voters and numbers when countries join, move and leave, and the next has the new ones", async () => {
  const { conference, conferenceId, secretariat, regions, idOf, tables } = await buildStructure(server, {
    africanDelegations: 4,
  });
  const africa = await openRoundTable(conference);
  const ballotId = await openBallot(africa);
  await voteAndDeclare(africa, ballotId, ["FOR", "FOR", "AGAINST", "FOR"]);
  const results = async () => [
    await read(africa.chair, "ballot", ballotId, BALLOT),
    await downloadRows(secretariat, "ballot-result", ballotId),
  ];
  const before = await results();

  const late = [
    { countryCode: "BW", regionId: regions.africa },
    { countryCode: "ML", regionId: regions.africa },
  ];
  const { delegations } = await change(
    secretariat,
    "addDelegations",
    { conferenceId, delegations: late },
    "delegations { id }",
  );
  await change(secretariat, "changeDelegation", { delegationId: idOf("ke"), regionId: regions.americas });
  await change(secretariat, "withdrawDelegation", { delegationId: idOf("ng") });
  expect(await seatsAt(secretariat, tables.africa)).toEqual(["BW", "GH", "ML", "ZM"]);
  expect(await seatsAt(secretariat, tables.americas)).toEqual(["CA", "KE", "US"]);
  expect(await seatsAt(secretariat, tables.plenary)).toEqual(["BW", "CA", "GH", "KE", "ML", "US", "ZM"]);
  expect(await results()).toEqual(before);
  expect(await read(secretariat, "roundTable", tables.africa, "quorum { baseCount presentCount isMet }")).toEqual({
    quorum: { baseCount: 4, presentCount: 2, isMet: false },
  });

  const botswana = await addHead(server, secretariat, delegations[0].id);
  await change(secretariat, "acceptCredentials", { delegationIds: [delegations[0].id], reason: "In order" });
  await change(botswana, "checkIn", { roundTableId: tables.africa });
  const recommendationId = await propose(africa, "head-zm", { title: "Second", text: "Urges." });
  const secondId = await openBallot({ ...africa, recommendationId });
  expect(await outcomeOf(africa.heads.get("head-ke")!, "castVote", { ballotId: secondId, choice: "FOR" })).toBe(
    "NOT_FOUND",
  );
  await change(botswana, "castVote", { ballotId: secondId, choice: "FOR" });
  await voteAndDeclare(africa, secondId, ["FOR"]);
  expect((await read(secretariat, "ballot", secondId, BALLOT)).turnout).toEqual({ voted: 2, eligible: 3, present: 3 });

  // Kenya returns to a new seat, where it must check in again.
  await change(secretariat, "changeDelegation", { delegationId: idOf("ke"), regionId: regions.africa });
  expect((await read(secretariat, "roundTable", tables.africa, "presentCount")).presentCount).toBe(3);
  await change(africa.heads.get("head-ke")!, "checkIn", { roundTableId: tables.africa });
  expect(await results()).toEqual(before);
  await expectVerified(conferenceId);
});

it("a dry run tells the consequences of a move and changes nothing; the move ends admission and subscriptions", async () => {
  const { conference, secretariat, regions, idOf, tables } = await buildStructure(server, { africanDelegations: 4 });
  const africa = await openRoundTable(conference, "africa", ["head-zm", "head-ke", "head-ng"]);
  await voteAndDeclare(africa, await openBallot(africa), ["FOR"]);
  const kenya = africa.heads.get("head-ke")!;
  const own = await followRoundTable(kenya, tables.africa);
  const seats =
    "... on SeatsChangedEvent { seatedDelegationIds unseatedDelegationIds quorum { baseCount presentCount } }";
  const chair = await followRoundTable(africa.chair, tables.africa, `__typename ${seats}`);
  const input = { delegationId: idOf("ke"), regionId: regions.americas };
  const tried = await change(secretariat, "changeDelegation", { ...input, dryRun: true }, CONSEQUENCES);
  const kenyas = [{ country: { code: "KE" } }];
  expect(tried.consequences.roundTables).toEqual([
    {
      roundTable: { code: "AFR" },
      decisionCount: 1,
      memberCountBefore: 4,
      memberCount: 3,
      quorumBefore: { requiredCount: 3 },
      quorum: { requiredCount: 2 },
      seatedDelegations: [],
      unseatedDelegations: kenyas,
    },
    {
      roundTable: { code: "AME" },
      decisionCount: 0,
      memberCountBefore: 2,
      memberCount: 3,
      quorumBefore: { requiredCount: 2 },
      quorum: { requiredCount: 2 },
      seatedDelegations: kenyas,
      unseatedDelegations: [],
    },
  ]);
  expect(await seatsAt(kenya, tables.africa)).toContain("KE");

  expect(await change(secretariat, "changeDelegation", input, CONSEQUENCES)).toEqual(tried);
  expect(await own.ended).toMatchObject(REVOKED);
  expect(own.messages).toEqual([]);
  expect(await read(kenya, "roundTable", tables.africa, "id")).toBeNull();
  expect(await seatsAt(kenya, tables.americas)).toContain("KE");
  await change(secretariat, "changeSeats", { roundTableId: tables.africa, unseatDelegationIds: [idOf("ng")] });
  await change(secretariat, "changeSeats", { roundTableId: tables.africa, seatDelegationIds: [idOf("ng")] });
  await chair.until(6);
  const events = chair.messages.map(({ data }) => data.roundTableEvents);
  expect(events[0]).toMatchObject({
    seatedDelegationIds: [],
    unseatedDelegationIds: [idOf("ke")],
    quorum: { baseCount: 3, presentCount: 2 },
  });
  expect(events.slice(1, 5).map(({ __typename }) => __typename)).toEqual([
    "DelegationChangedEvent",
    "SeatsChangedEvent",
    "QuorumLostEvent",
    "RoundTablesChangedEvent",
  ]);
});

it("withdrawing a delegation ends its people's functions, codes and calendars; it can come back without them", async () => {
  const { conference, conferenceId, secretariat, delegations, regions, idOf, tables } = await buildStructure(server, {
    furtherDelegates: ["ADVISER"],
  });
  const { participationId } = delegations.get("ke")!.delegates.get("head")!;
  await change(secretariat, "appoint", { roundTableId: tables.americas, participationId, role: "VICE_CHAIR" });
  await change(secretariat, "withdrawDelegate", {
    delegateId: delegations.get("ke")!.delegates.get("adviser")!.delegateId,
  });
  const head = await conference.as("head-ke");
  const { path } = await change(head, "createCalendar", { conferenceId, locale: "EN" }, "path");
  const calendarStatus = async () => (await fetch(new URL(path, server.url))).status;
  const watches = await Promise.all(Object.values(tables).map((id) => followRoundTable(head, id)));
  expect(await calendarStatus()).toBe(200);

  const result = await change(
    secretariat,
    "withdrawDelegation",
    { delegationId: idOf("ke") },
    `delegation { withdrawnAt delegates { id } } ${CONSEQUENCES}`,
  );
  expect(result).toMatchObject({
    delegation: { withdrawnAt: expect.any(String), delegates: [] },
    consequences: { signedOutPersonCount: 2, endedAppointmentCount: 1 },
  });
  await Promise.all(watches.map(({ ended }) => ended));
  expect(watches.flatMap(({ messages }) => messages)).toEqual([]);
  expect(await calendarStatus()).toBe(404);
  for (const ref of ["head-ke", "adviser-ke"]) await expect(conference.as(ref)).rejects.toThrow("ACCESS_CODE_REJECTED");
  expect((await read(secretariat, "region", regions.africa, "delegations { id }")).delegations).toHaveLength(2);
  expect(await outcomeOf(secretariat, "addDelegate", { delegationId: idOf("ke"), name: "New", function: "HEAD" })).toBe(
    "NOT_FOUND",
  );

  const input = { conferenceId, delegations: [{ countryCode: "KE", regionId: regions.americas }] };
  expect(
    (await change(secretariat, "addDelegations", input, "delegations { id withdrawnAt delegates { id } }")).delegations,
  ).toEqual([{ id: idOf("ke"), withdrawnAt: null, delegates: [] }]);
  await expect(conference.as("head-ke")).rejects.toThrow("ACCESS_CODE_REJECTED");
  await expectVerified(conferenceId);
});

it("removes a delegation that was never used, also while its round table meets", async () => {
  const { conference, conferenceId, secretariat, regions, tables } = await buildStructure(server);
  const africa = await openRoundTable(conference);
  await voteAndDeclare(africa, await openBallot(africa), ["FOR"]);
  const slips = ["NE", "ML"].map((countryCode) => ({ countryCode, regionId: regions.africa }));
  const { delegations } = await change(
    secretariat,
    "addDelegations",
    { conferenceId, delegations: slips },
    "delegations { id }",
  );
  await change(africa.chair, "postComment", { recommendationId: africa.recommendationId, body: "Welcome, @Mali" });
  const withdraw = async ({ id }: any) =>
    (await change(secretariat, "withdrawDelegation", { delegationId: id, idempotencyKey: id }, "delegation { id }"))
      .delegation;
  expect([await withdraw(delegations[0]), await withdraw(delegations[0]), await withdraw(delegations[1])]).toEqual([
    null,
    null,
    delegations[1],
  ]);
  expect(await server.sql("SELECT FROM seat WHERE round_table_id = $1", [tables.africa])).toHaveLength(3);
  await expectVerified(conferenceId);
});

it("refuses changes of seats and rules from the opening of a ballot until its declaration, but only where they matter", async () => {
  const { conference, conferenceId, secretariat, regions, idOf } = await buildStructure(server);
  const africa = await openRoundTable(conference);
  const attempts = async () => [
    await outcomeOf(secretariat, "addDelegations", {
      conferenceId,
      delegations: [{ countryCode: "BW", regionId: regions.africa }],
      dryRun: true,
    }),
    await outcomeOf(secretariat, "changeDelegation", {
      delegationId: idOf("ca"),
      regionId: regions.africa,
      dryRun: true,
    }),
    await outcomeOf(secretariat, "withdrawDelegation", { delegationId: idOf("ke"), dryRun: true }),
    await outcomeOf(secretariat, "changeRules", { conferenceId, lockSeconds: 20, dryRun: true }),
  ];
  const ballotId = await openBallot(africa);
  expect(await attempts()).toEqual(Array(4).fill("BALLOT_OPEN"));
  await change(secretariat, "addDelegations", {
    conferenceId,
    delegations: [{ countryCode: "BR", regionId: regions.americas }],
  });
  await change(secretariat, "changeDelegation", {
    delegationId: idOf("zm"),
    names: [{ locale: "EN", text: "Aambia" }],
  });
  await change(africa.heads.get("head-zm")!, "castVote", { ballotId, choice: "FOR" });
  await change(africa.chair, "closeBallot", { ballotId });
  await change(africa.chair, "closeRoundTable", { roundTableId: africa.id });
  expect(await attempts()).toEqual(Array(4).fill("DECISION_NOT_DECLARED"));
  await change(secretariat, "declareDecision", { ballotId });
  expect(await attempts()).toEqual(Array(4).fill("OK"));
  expect(await seatsAt(secretariat, africa.id)).toEqual(["ZM", "KE", "NG"]);
  await expectVerified(conferenceId);
});

it("a drafting group gains a member of its round table, and loses one that leaves the region", async () => {
  const { conference, conferenceId, secretariat, regions, idOf, delegations } = await buildStructure(server);
  const africa = await openRoundTable(conference);
  const input = {
    recommendationId: africa.recommendationId,
    delegationIds: [idOf("zm"), idOf("ke")],
    chairId: delegations.get("ke")!.delegates.get("head")!.participationId,
  };
  const roundTableId = (await change(secretariat, "formDraftingGroup", input, "draftingGroup { roundTable { id } }"))
    .draftingGroup.roundTable.id;
  const seat = (country: string) =>
    outcomeOf(secretariat, "changeSeats", { roundTableId, seatDelegationIds: [idOf(country)] });
  expect([await seat("ca"), await seat("ng")]).toEqual(["VALUE_UNKNOWN seatDelegationIds", "OK"]);
  await change(secretariat, "changeDelegation", { delegationId: idOf("ke"), regionId: regions.americas });
  expect(await seatsAt(africa.heads.get("head-ng")!, roundTableId)).toEqual(["NG", "ZM"]);
  expect(await read(africa.heads.get("head-ke")!, "roundTable", roundTableId, "id")).toBeNull();
  await change(secretariat, "returnFromDraftingGroup", { recommendationId: africa.recommendationId });
  expect(await seat("zm")).toBe("ROUND_TABLE_STATE");
  expect(await outcomeOf(secretariat, "reopenRoundTable", { roundTableId, reason: "Again" })).toBe("NO_DRAFTING_GROUP");
  await expectVerified(conferenceId);
});

it("a further round that lacks the quorum of the first names that round, whose annulment helps", async () => {
  const { conference, conferenceId, secretariat, idOf } = await buildStructure(server);
  const rounds = { maximum: 3, after: ["TIE"] };
  await change(secretariat, "changeRules", { conferenceId, rounds, quorum: { number: 3 } });
  const africa = await openRoundTable(conference);
  const ballotIds: string[] = [];
  for (const _round of [1, 2]) {
    ballotIds.push(await openBallot(africa));
    await voteAndDeclare(africa, ballotIds.at(-1)!, ["FOR", "AGAINST"]);
  }
  await change(secretariat, "withdrawDelegation", { delegationId: idOf("ng") });
  const refusal = async (): Promise<unknown> => {
    const { data } = await africa.chair.send(
      `mutation O($id: ID!) { openBallot(input: { recommendationId: $id }) {
        ... on QuorumNotMet { reason message requiredCount isQuorumOfFirstRound objects { id } } } }`,
      { id: africa.recommendationId },
    );
    return data.openBallot;
  };
  expect(await refusal()).toMatchObject({ isQuorumOfFirstRound: false, objects: [] });

  await change(secretariat, "changeRules", { conferenceId, quorum: { number: 2 } });
  expect(await refusal()).toEqual({
    reason: "QUORUM_NOT_MET",
    message: expect.stringContaining("A further round keeps the quorum of the first round."),
    requiredCount: 3,
    isQuorumOfFirstRound: true,
    objects: [{ id: ballotIds[0] }],
  });
  for (const ballotId of ballotIds.toReversed()) {
    await change(africa.chair, "proposeAnnulment", { ballotId, reason: "New rules" });
    await change(secretariat, "confirmAnnulment", { ballotId });
  }
  expect(await read(secretariat, "ballot", await openBallot(africa), "round")).toEqual({ round: 1 });
});

it("the record names a country that attended and left before the first ballot", async () => {
  const { conference, secretariat, regions, idOf } = await buildStructure(server);
  const africa = await openRoundTable(conference);
  await change(secretariat, "changeDelegation", { delegationId: idOf("ke"), regionId: regions.americas });
  await voteAndDeclare(africa, await openBallot(africa), ["FOR"]);
  const fields = "attendanceRecord { memberCount seats { isCounted endedAt firstCheckedInAt } }";
  const { attendanceRecord } = await read(secretariat, "roundTable", africa.id, fields);
  expect(attendanceRecord.memberCount).toBe(2);
  expect(attendanceRecord.seats[0]).toEqual({
    isCounted: false,
    endedAt: expect.any(String),
    firstCheckedInAt: expect.any(String),
  });
});
