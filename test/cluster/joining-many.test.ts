// Covers: domain/joining/ domain/structure/ domain/personal-data/ domain/round-table/attendance/withdraw-delegates.ts
import { expect, it } from "@jest/globals";
import { participationOf } from "../support/delegations.js";
import { invitationOf, newSecret, startRoundTable } from "../support/joining.js";
import { LOG_STATEMENTS } from "../support/log-statements.mjs";
import { inTurnAtRoundTable } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";
import { change, idsByCode, outcomeOf, read } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer({ NODE_OPTIONS: LOG_STATEMENTS });

/**
 * A plenary and four panels, one of them with an open ballot. People of `count` countries wait. Every second country has a
 * delegation with four seats, and the others are new.
 */
async function arrange(count: number) {
  const table = await startRoundTable(server);
  const { chair, conferenceId, phone, code } = table;
  const [voter] = await table.join("ZM");
  const offered: string[] = (await invitationOf(phone, code)).countries.map((country: any) => country.code);
  const countries = offered.filter((country) => country !== "ZM").slice(0, count);
  const listed = countries.filter((_, index) => index % 2 === 0);
  await change(chair, "addDelegations", { conferenceId, delegations: listed.map((countryCode) => ({ countryCode })) });
  const idOf = await idsByCode(server, conferenceId);
  let panelId = "";
  for (const title of ["Cars", "Drugs", "Fraud", "Ports"]) {
    const input = { conferenceId, title, delegationIds: (title === "Ports" ? ["ZM"] : listed).map(idOf) };
    panelId = (await change(chair, "createRoundTable", input, "roundTable { id }")).roundTable.id;
  }
  const atPanel = { roundTableId: panelId };
  const { agendaItem } = await change(chair, "addAgendaItem", { ...atPanel, title: "Ports" }, "agendaItem { id }");
  await change(voter!, "checkIn", atPanel);
  const ballotId = await table.openBallot({}, { ...atPanel, agendaItemId: agendaItem.id });
  const secrets = new Map(countries.map((country) => [country, newSecret()]));
  for (const [countryCode, secret] of secrets)
    await change(phone, "askToJoin", { code, countryCode, name: "Awa", secret });
  const requests = await table.waiting();
  return {
    ...table,
    voter: voter!,
    panelId,
    ballotId,
    requests,
    signInAll: () => Promise.all([...secrets.values()].map((secret) => server.signIn(secret))),
    admitAll: () => table.admit(requests, { checkInAt: table.roundTableId, idempotencyKey: newSecret() }),
    undo: (some = requests) => outcomeOf(chair, "undoJoinAdmissions", table.input(some)),
  };
}
type Meeting = Awaited<ReturnType<typeof arrange>>;

/** Each new country sponsors a text of the first, asks for the floor and answers a straw poll. */
async function takePart({ chair, roundTableId, agendaItemId, signInAll }: Meeting): Promise<string> {
  await change(chair, "openRoundTable", { roundTableId });
  await chair.mutate("takeUpAgendaItem", { agendaItemId });
  await change(chair, "openSpeakersList", { agendaItemId });
  const { strawPoll } = await change(chair, "openStrawPoll", { agendaItemId }, "strawPoll { id }");
  const people = (await signInAll()).filter((_, index) => index % 2 === 1);
  const text = { agendaItemId, title: "Ports", text: "Urges members to check cars at ports." };
  const { recommendation } = await change(people[0]!, "proposeRecommendation", text, "recommendation { id }");
  for (const person of people) {
    await change(person, "sponsorRecommendation", { recommendationId: recommendation.id });
    await change(person, "requestFloor", { agendaItemId, kind: "STATEMENT" });
    await change(person, "answerStrawPoll", { strawPollId: strawPoll.id, option: 1 });
  }
  return recommendation.id;
}

/** Counts the statements of the one change of the structure that `send` causes, with its start and commit. */
async function countStatements(send: () => Promise<unknown>): Promise<number> {
  const from = server.logged.length;
  await send();
  const lines = server.logged.slice(from).map((line) => JSON.parse(line));
  const locks = lines.filter(({ statement }) => statement?.includes("xact_lock(hashtextextended('structure"));
  expect(locks).toHaveLength(1);
  const own = lines.flatMap(({ connection, statement }) => (connection === locks[0].connection ? statement : []));
  const lock = own.indexOf(locks[0].statement);
  return own.indexOf("COMMIT", lock) - own.lastIndexOf("START TRANSACTION", lock) + 1;
}

it("admits 200 people and undoes it with as many statements as 4", async () => {
  const counts = [];
  for (const size of [4, 200]) {
    const { admitAll, undo, waiting, conferenceId } = await arrange(size);
    const admitting = await countStatements(async () => expect(await admitAll()).toHaveLength(size));
    const undoing = await countStatements(undo);
    expect(await waiting()).toHaveLength(size);
    counts.push({ admitting, undoing, admittingAgain: await countStatements(admitAll) });
    expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
  }
  expect(counts[1]).toEqual(counts[0]);
  // Of 80 for the whole request, this leaves 8 for the session and the fields of the result.
  expect(Math.max(counts[0]!.admitting, counts[0]!.admittingAgain)).toBeLessThanOrEqual(72);
}, 120_000);

it("needs no further statements for each person who has taken part meanwhile", async () => {
  const counts = [];
  for (const size of [4, 12]) {
    const meeting = await arrange(size);
    await meeting.admitAll();
    await takePart(meeting);
    counts.push(await countStatements(async () => expect(await meeting.undo()).toBe("OK")));
  }
  expect(counts[1]).toBe(counts[0]);
});

/** The stored events of a conference without their ids, in order for each kind and topic. */
async function eventsOf({ conferenceId }: Meeting): Promise<string[]> {
  const rows = await server.sql(
    `SELECT concat_ws(' ', t.title, e.kind, e.body, 'revokes', e.cuts, 'rechecks', e.renews) AS line
     FROM live_event e LEFT JOIN round_table t ON t.id = e.topic_id
     WHERE $1 IN (e.topic_id, t.conference_id) AND e.at > (
       SELECT max(at) FROM live_event WHERE scope_id = $1 AND kind = 'STRAW_POLL_OPENED') ORDER BY t.title, e.kind, e.seq`,
    [conferenceId],
  );
  return rows.map(({ line }) => line.replaceAll(/[0-9a-f-]{36}/g, "id"));
}

it("undoing together has the events and results of undoing one after the other", async () => {
  const results = [];
  for (const isTogether of [false, true]) {
    const meeting = await arrange(6);
    await meeting.admitAll();
    const textId = await takePart(meeting);
    const second = await meeting.ask(meeting.requests[1].country.code);
    await meeting.admit([second], { function: "ALTERNATE", checkInAt: meeting.roundTableId });
    const [a, b, c, d, e, f] = meeting.requests;
    const all = [a, c, e, second, b, d, f];
    for (const some of isTogether ? [all] : all.map((request) => [request]))
      expect(await meeting.undo(some)).toBe("OK");
    const text = await read(meeting.chair, "recommendation", textId, "proposedBy { country { code } }");
    results.push({ text, events: await eventsOf(meeting) });
  }
  expect(results[0]!.events.filter((line) => line.includes("SEATS_CHANGED"))).toHaveLength(3);
  expect(results[1]).toEqual(results[0]);
});

const stateOf = ({ conferenceId }: Meeting): Promise<unknown> =>
  server.sql(
    ["join_request", "participation", "delegate", "delegation"]
      .map((table) => `SELECT x::text FROM ${table} x WHERE conference_id = $1`)
      .join(" UNION ALL ") + " UNION ALL SELECT count(*)::text FROM live_event WHERE scope_id = $1 ORDER BY 1",
    [conferenceId],
  );

it("admits nobody if the last step fails", async () => {
  const meeting = await arrange(4);
  const before = await stateOf(meeting);
  await server.sql("ALTER TABLE presence_record ADD CONSTRAINT fault CHECK (false) NOT VALID");
  await expect(meeting.admitAll()).rejects.toThrow();
  await server.sql("ALTER TABLE presence_record DROP CONSTRAINT fault");
  expect(await stateOf(meeting)).toEqual(before);
});

it("undoes nothing if one of the people must stay", async () => {
  const meeting = await arrange(4);
  await meeting.admitAll();
  const people = await meeting.signInAll();
  const expectRefusal = async (reason: string): Promise<void> => {
    const before = await stateOf(meeting);
    expect(await meeting.undo()).toBe(reason);
    expect(await stateOf(meeting)).toEqual(before);
    for (const person of people) expect((await person.send("{ viewer { id } }")).status).toBe(200);
  };
  await meeting.openBallot();
  await expectRefusal("BALLOT_OPEN");
  await change(meeting.chair, "changeStaff", {
    participationId: await participationOf(people[2]!),
    isSecretariat: true,
  });
  await expectRefusal("JOIN_REQUEST_GONE");
});

it("records a vote that waits behind an undo", async () => {
  const { admitAll, undo, voter, panelId, ballotId } = await arrange(20);
  await admitAll();
  const vote = () => outcomeOf(voter, "castVote", { ballotId, choice: "FOR" });
  expect(await inTurnAtRoundTable(server, panelId, [undo, vote])).toEqual(["OK", "OK"]);
});

it("takes no lock in the last seconds of a countdown, when a vote that waited would be too late", async () => {
  const { admitAll, chair, conferenceId, ballotId } = await arrange(4);
  await change(chair, "lockBallot", { ballotId, seconds: 10 });
  await server.advanceClock(7.5);
  expect(await admitAll()).toHaveLength(4);
  const admittedAfterwards = await server.sql(
    `SELECT FROM live_event e, ballot b
     WHERE e.topic_id = $1 AND e.kind = 'JOIN_REQUEST_ADMITTED' AND b.id = $2 AND e.at >= b.closes_at`,
    [conferenceId, ballotId],
  );
  expect(admittedAfterwards).toHaveLength(4);
});
