import { beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { type DelegationIds, delegationsOf, eventTypes, participationOf } from "../support/delegations.js";
import { eventsDuring } from "../support/events.js";
import { keepAccess } from "../support/keep-access.js";
import { followRoundTable, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";

const CALL =
  "attendanceCall { id number memberCount presentCount calledBy { displayName } entries { isPresent note delegation { id } } }";

describe("an attendance call", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let delegations: Map<string, DelegationIds>;
  beforeAll(async () => {
    conference = await buildConference(server, { furtherDelegates: ["ALTERNATE"] });
    roundTable = await openRoundTable(conference, "africa", ["head-zm", "head-ke"]);
    delegations = await delegationsOf(roundTable.chair, conference);
  });

  /** Returns the entries of an attendance call: for each country whether its delegation is present. */
  const entries = (present: Record<string, boolean>, at = delegations) =>
    Object.entries(present).map(([country, isPresent]) => ({ delegationId: at.get(country)!.id, isPresent }));
  const call = (client: Client, present: Record<string, boolean>, more: object = {}) =>
    client.mutate("callAttendance", { roundTableId: roundTable.id, entries: entries(present), ...more }, CALL);
  const presence = async ({ chair, id } = roundTable): Promise<Record<string, boolean>> => {
    const query = "query Q($id: ID!) { roundTable(id: $id) { seats { isPresent delegation { country { code } } } } }";
    const { data } = await chair.send(query, { id });
    return Object.fromEntries(
      data.roundTable.seats.map((one: any) => [one.delegation.country.code.toLowerCase(), one.isPresent]),
    );
  };

  it("can be taken only by the chair and the secretariat; outsiders get NOT_FOUND", async () => {
    const before = await presence();
    const refs = ["head-ca", "facilitator-americas", "head-zm", "rapporteur-africa", "observer-africa"];
    const results = await Promise.all(
      refs.map(async (ref) => (await call(await conference.as(ref), { tz: true })).code),
    );
    expect(results).toEqual(["NOT_FOUND", "NOT_FOUND", "NOT_ENTITLED", "NOT_ENTITLED", "NOT_ENTITLED"]);
    expect(await presence()).toEqual(before);
    expect(await call(await conference.as("secretariat"), { tz: false })).toMatchObject({
      __typename: "CallAttendanceSuccess",
    });
  });

  it("checks in the heads of present delegations, checks out absent ones, leaves the others, and publishes the numbers once", async () => {
    const other = await buildConference(server, { series: "ROLL", furtherDelegates: ["ALTERNATE"] });
    const otherRoundTable = await openRoundTable(other, "africa", ["head-zm", "head-ke"]);
    const seated = await delegationsOf(otherRoundTable.chair, other);
    const absent = { delegationId: seated.get("ke")!.id, isPresent: false, note: "Excused" };
    const events = await eventsDuring(
      otherRoundTable,
      async () => {
        const called = [...entries({ zm: true, ng: true, gh: true, tz: true }, seated), absent];
        const result = await otherRoundTable.chair.mutate(
          "callAttendance",
          { roundTableId: otherRoundTable.id, entries: called },
          CALL,
        );
        expect(result.attendanceCall).toMatchObject({
          number: 1,
          memberCount: 6,
          presentCount: 4,
          calledBy: { displayName: "Facilitator africa" },
        });
        expect(result.attendanceCall.entries).toHaveLength(5);
      },
      "... on AttendanceCalledEvent { quorum { presentCount requiredCount isMet } attendanceCall { number } } ... on QuorumReachedEvent { quorum { message } }",
    );
    expect(events).toEqual([
      {
        __typename: "AttendanceCalledEvent",
        quorum: { presentCount: 4, requiredCount: 4, isMet: true },
        attendanceCall: { number: 1 },
      },
      {
        __typename: "QuorumReachedEvent",
        quorum: {
          message: "Quorum: 4 of 6 present, 4 required. If one more delegation leaves, the round table cannot decide.",
        },
      },
    ]);
    expect(await presence(otherRoundTable)).toEqual({ zm: true, ke: false, ng: true, gh: true, tz: true, ug: false });
    const records = await server.sql(
      `SELECT g.function, p.number, p.source, p.note FROM presence_record p JOIN delegate g ON g.id = p.delegate_id
       WHERE p.delegation_id = ANY($1) ORDER BY p.delegation_id = $2, p.number`,
      [[seated.get("ng")!.id, absent.delegationId], absent.delegationId],
    );
    expect(records).toEqual([
      { function: "HEAD", number: 1, source: "ROLL_CALL", note: null },
      { function: "HEAD", number: 1, source: "SELF", note: null },
      { function: "HEAD", number: 2, source: "ROLL_CALL", note: "Excused" },
    ]);
  });

  it("is recorded once per idempotency key, which cannot be used again with another input", async () => {
    const attendanceCalls = async (): Promise<{ number: number; presentCount: number }[]> => {
      const query = "query Q($id: ID!) { roundTable(id: $id) { attendanceCalls { number presentCount } } }";
      return (await roundTable.chair.send(query, { id: roundTable.id })).data.roundTable.attendanceCalls;
    };
    const before = await attendanceCalls();
    const more = { idempotencyKey: "r-1" };
    const results = await Promise.all([1, 2, 3].map(() => call(roundTable.chair, { gh: true }, more)));
    expect(new Set(results.map((one) => one.attendanceCall.id)).size).toBe(1);
    expect(await call(roundTable.chair, { gh: false }, more)).toMatchObject({ code: "IDEMPOTENCY_CONFLICT" });
    const { number, presentCount } = results[0].attendanceCall;
    expect(number).toBe(before.length + 1);
    expect(await attendanceCalls()).toEqual([{ number, presentCount }, ...before]); // the latest first
  });

  it("accepts only delegations with a seat, each once, and marks none as present that has no delegates", async () => {
    expect(await call(roundTable.chair, { ca: true })).toMatchObject({ code: "NOT_FOUND" });
    expect(await call(roundTable.chair, {})).toMatchObject({ code: "INVALID_INPUT" });
    const twice = { roundTableId: roundTable.id, entries: [...entries({ zm: true }), ...entries({ zm: false })] };
    expect(await roundTable.chair.mutate("callAttendance", twice)).toMatchObject({ code: "INVALID_INPUT" });
    const secretariat = await conference.as("secretariat");
    for (const one of delegations.get("ug")!.delegates.values())
      await secretariat.mutate("withdrawDelegate", { delegateId: one.delegateId });
    expect(await call(roundTable.chair, { ug: true })).toMatchObject({ code: "INVALID_INPUT" });
    expect(await call(roundTable.chair, { ug: false })).toMatchObject({ __typename: "CallAttendanceSuccess" });
  });

  it("leaves consistent records while delegates check in and out at the same time", async () => {
    const clients = await Promise.all(["head-zm", "alternate-zm", "head-ng", "alternate-ng"].map(conference.as));
    const checkOutAndIn = async (client: Client) => {
      for (let turn = 0; turn < 3; turn += 1) {
        await client.mutate("checkOut", { roundTableId: roundTable.id });
        await client.execute("CheckIn", { roundTableId: roundTable.id });
      }
    };
    const callAll = async () => {
      for (const isPresent of [false, true, false]) await call(roundTable.chair, { zm: isPresent, ng: isPresent });
    };
    await Promise.all([...clients.map(checkOutAndIn), callAll()]);
    // The records of a delegate at a seat are numbered without gaps.
    const gaps = await server.sql(
      `SELECT p.delegate_id FROM presence_record p JOIN seat s ON s.id = p.seat_id WHERE s.round_table_id = $1
       GROUP BY p.seat_id, p.delegate_id HAVING count(*) <> max(p.number)`,
      [roundTable.id],
    );
    expect(gaps).toEqual([]);
    const [last] = await server.sql<{ present: number }>(
      "SELECT (body->'quorum'->>'present')::int AS present FROM live_event WHERE topic_id = $1 AND body ? 'quorum' ORDER BY seq DESC LIMIT 1",
      [roundTable.id],
    );
    expect(Object.values(await presence()).filter(Boolean)).toHaveLength(last!.present);
  });

  it("cannot be changed or deleted, and closing the round table checks out no delegation", async () => {
    const otherRoundTable = await openRoundTable(conference, "americas", ["head-ca"]);
    const callAttendance = (called: object[]) =>
      otherRoundTable.chair.mutate(
        "callAttendance",
        { roundTableId: otherRoundTable.id, entries: called },
        "attendanceCall { id }",
      );
    const { attendanceCall } = await callAttendance(entries({ ca: true, us: true }));
    for (const query of [
      "UPDATE roll_call SET present = 0 WHERE id = $1",
      "DELETE FROM roll_call_answer WHERE roll_call_id = $1",
    ])
      await expect(server.sql(query, [attendanceCall.id])).rejects.toMatchObject({ code: "23000" });
    await otherRoundTable.chair.mutate("closeRoundTable", { roundTableId: otherRoundTable.id });
    expect(await presence(otherRoundTable)).toEqual({ ca: true, us: true });
    expect(await callAttendance(entries({ ca: false }))).toMatchObject({ code: "INVALID_STATE" });
  });
});

let number = 0;

describe("the chair", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let secretariat: Client;
  /** The head of Zambia, who is the vice-chair. */
  let vice: Client;
  let viceAppointment: string;
  beforeEach(async () => {
    const options = { series: "CHAIR", number: (number += 1), africanDelegations: 2, furtherDelegates: ["ALTERNATE"] };
    conference = await buildConference(server, options);
    roundTable = await openRoundTable(conference);
    secretariat = await conference.as("secretariat");
    vice = roundTable.heads.get("head-zm")!;
    viceAppointment = (await appoint(vice, "VICE_CHAIR")).appointment.id;
  });

  const CHAIR = "roundTable { presidingOfficer { displayName } myAdmission { isPresiding mayPreside } }";
  const HANDED_OVER =
    "... on ChairHandedOverEvent { presidingOfficer { displayName } previousOfficer { displayName } }";
  const appoint = async (client: Client, role: string) => {
    const input = { roundTableId: roundTable.id, participationId: await participationOf(client), role };
    return secretariat.mutate("appoint", input, "appointment { id }");
  };
  const takeChair = (client: Client) => client.mutate("takeChair", { roundTableId: roundTable.id }, CHAIR);
  const handOverChair = (client: Client, appointmentId: string) =>
    client.mutate("handOverChair", { roundTableId: roundTable.id, appointmentId }, CHAIR);
  const appointmentOf = async (role: string): Promise<string> => {
    const query = "query Q($id: ID!) { roundTable(id: $id) { appointments { id role } } }";
    const { data } = await roundTable.chair.send(query, { id: roundTable.id });
    return data.roundTable.appointments.find((one: any) => one.role === role).id;
  };
  /** Returns the people who presided, one row per change. */
  const records = (): Promise<{ number: number; by: string | null }[]> =>
    server.sql(
      `SELECT r.number, p.display_name AS by FROM chair_record r LEFT JOIN participation p ON p.id = r.participation_id
       WHERE r.round_table_id = $1 ORDER BY r.number`,
      [roundTable.id],
    );

  it("can be taken only by people who may preside, and handed over by them and the secretariat; outsiders get NOT_FOUND", async () => {
    const [outsider, rapporteur] = [await conference.as("head-ca"), await conference.as("rapporteur-africa")];
    expect(await takeChair(outsider)).toMatchObject({ code: "NOT_FOUND" });
    expect(await handOverChair(outsider, viceAppointment)).toMatchObject({ code: "NOT_FOUND" });
    for (const client of [roundTable.heads.get("head-ke")!, rapporteur, secretariat])
      expect(await takeChair(client)).toMatchObject({ code: "NOT_ENTITLED", reason: "NOT_A_CHAIR" });
    expect(await handOverChair(roundTable.heads.get("head-ke")!, viceAppointment)).toMatchObject({
      code: "NOT_ENTITLED",
    });
    expect(await handOverChair(secretariat, await appointmentOf("RAPPORTEUR"))).toMatchObject({
      code: "INVALID_STATE",
    });
  });

  it("keeps a vice-chair from voting while presiding, and each change is recorded and published once", async () => {
    // While the facilitator presides, the vice-chair votes for the delegation and cannot take the chair.
    const first = await openBallot(roundTable);
    expect(await vice.execute("CastVote", { ballotId: first, choice: "FOR" })).toMatchObject({
      __typename: "CastVoteSuccess",
    });
    expect(await takeChair(vice)).toMatchObject({ code: "INVALID_STATE", message: expect.stringContaining("ballot") });
    await roundTable.chair.execute("CloseBallot", { ballotId: first });

    for (const _ of [1, 2])
      expect((await takeChair(vice)).roundTable).toMatchObject({
        presidingOfficer: { displayName: "Head of ZM" },
        myAdmission: { isPresiding: true, mayPreside: true },
      });

    // While the vice-chair presides, the alternate votes for the delegation.
    const propose = { agendaItemId: roundTable.agendaItemId, title: "While the vice-chair presides", text: "Text." };
    const { recommendation } = await roundTable.heads.get("head-ke")!.execute("ProposeRecommendation", propose);
    const second = await openBallot({ ...roundTable, recommendationId: recommendation.id });
    expect(await vice.execute("CastVote", { ballotId: second, choice: "FOR" })).toMatchObject({ code: "NOT_ENTITLED" });
    const alternate = await conference.as("alternate-zm");
    await alternate.execute("CheckIn", { roundTableId: roundTable.id });
    expect(await alternate.execute("CastVote", { ballotId: second, choice: "FOR" })).toMatchObject({
      __typename: "CastVoteSuccess",
    });
    await roundTable.chair.execute("CloseBallot", { ballotId: second });

    const facilitator = await appointmentOf("FACILITATOR");
    for (const _ of [1, 2])
      expect((await handOverChair(vice, facilitator)).roundTable).toMatchObject({
        presidingOfficer: { displayName: "Facilitator africa" },
        myAdmission: { isPresiding: false, mayPreside: true },
      });
    const events = await server.sql(
      "SELECT kind FROM live_event WHERE topic_id = $1 AND kind LIKE 'CHAIR%' ORDER BY seq",
      [roundTable.id],
    );
    expect(events).toEqual([{ kind: "CHAIR_TAKEN" }, { kind: "CHAIR_HANDED_OVER" }]);
    expect(await records()).toEqual([
      { number: 1, by: "Head of ZM" },
      { number: 2, by: "Facilitator africa" },
    ]);
  });

  it("returns to the facilitator when the appointment of a presiding vice-chair ends", async () => {
    await handOverChair(secretariat, viceAppointment);
    const end = () => secretariat.mutate("endAppointment", { appointmentId: viceAppointment });
    const events = await eventsDuring(roundTable, end, HANDED_OVER);
    expect(events).toEqual([
      {
        __typename: "ChairHandedOverEvent",
        presidingOfficer: { displayName: "Facilitator africa" },
        previousOfficer: { displayName: "Head of ZM" },
      },
      { __typename: "AdmissionEndedEvent" },
    ]);
    expect(await takeChair(vice)).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await handOverChair(secretariat, viceAppointment)).toMatchObject({ code: "NOT_FOUND" });
  });

  it("is vacant after the facilitator's appointment has ended, and cannot be filled during a ballot", async () => {
    const facilitator = await appointmentOf("FACILITATOR");
    const ballotId = await openBallot(roundTable);
    const watch = await followRoundTable(secretariat, roundTable.id, `__typename ${HANDED_OVER}`);
    await keepAccess(server, roundTable.chair);
    await secretariat.mutate("endAppointment", { appointmentId: facilitator });
    expect(await appoint(roundTable.chair, "FACILITATOR")).toMatchObject({ code: "INVALID_STATE" });
    await secretariat.execute("CloseBallot", { ballotId });
    expect(await appoint(roundTable.chair, "FACILITATOR")).toMatchObject({ __typename: "AppointSuccess" });
    await watch.until(5);
    expect(eventTypes(watch.messages)).toEqual([
      "ChairHandedOverEvent",
      "AdmissionEndedEvent",
      "BallotClosedEvent",
      "AdmissionGrantedEvent",
      "ChairHandedOverEvent",
    ]);
    const name = { displayName: "Facilitator africa" };
    expect([watch.messages[0], watch.messages[4]].map((one) => one.data.roundTableEvents)).toMatchObject([
      { presidingOfficer: null, previousOfficer: name },
      { presidingOfficer: name, previousOfficer: null },
    ]);
    expect((await records()).slice(-2).map(({ by }) => by)).toEqual([null, "Facilitator africa"]);
  });

  it("belongs to one person even if several take it at the same moment", async () => {
    await Promise.all([1, 2, 3].flatMap(() => [takeChair(vice), takeChair(roundTable.chair)]));
    const query = "query Q($id: ID!) { roundTable(id: $id) { myAdmission { isPresiding } } }";
    const shown = await Promise.all(
      [vice, roundTable.chair].map(async (client) => {
        const { data } = await client.send(query, { id: roundTable.id });
        return data.roundTable.myAdmission.isPresiding as boolean;
      }),
    );
    expect(shown.filter(Boolean)).toHaveLength(1);
  });
});
