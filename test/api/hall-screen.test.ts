import { beforeAll, describe, expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import { endCodesOf, outsiders, people, type Person, signInViewers, type Viewers } from "../support/viewers.js";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { openSocket } from "../support/raw-responses.js";
import { followRoundTable, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { columnsContaining } from "../support/sql.js";

const FIELDS = "accessCode expiresAt roundTable { id title }";

describe("hall screens", () => {
  const server = useServer();
  let viewers: Viewers;
  let roundTable: OpenRoundTable;
  beforeAll(async () => {
    viewers = await signInViewers(server);
    roundTable = await openRoundTable(viewers.conference);
  });

  const open = (by: Client, input: object = {}): Promise<any> =>
    by.mutate("openHallScreen", { roundTableId: roundTable.id, ...input }, FIELDS);
  /** Opens a hall screen and signs it in. */
  const screen = async (by: Client = viewers.as.facilitator, input: object = {}): Promise<Client> => {
    const { accessCode } = await open(by, input);
    return server.signIn(accessCode as string);
  };
  const participationOf = async (client: Client): Promise<string> =>
    (await client.send("{ viewer { participations { id } } }")).data.viewer.participations[0].id;
  const signsIn = async (accessCode: string): Promise<string> =>
    (await server.client().execute("SignIn", { accessCode })).__typename;

  it("can be opened by people who may preside and by the secretariat; outsiders get NotFound", async () => {
    const answers = await Promise.all(
      people.map(async (person) => [person, (await open(viewers.as[person])).__typename]),
    );
    const expected = (person: Person): string => {
      if (outsiders.includes(person)) return "NotFound";
      return ["facilitator", "vice-chair", "secretariat"].includes(person) ? "OpenHallScreenSuccess" : "NotEntitled";
    };
    expect(answers).toEqual(people.map((person) => [person, expected(person)]));
  });

  it("sign in with a code that is not stored in plain text and expires before the next morning", async () => {
    const answer = await open(viewers.as.facilitator);
    expect(answer.roundTable).toEqual({ id: roundTable.id, title: "Africa" });
    const hours = (Date.parse(answer.expiresAt as string) - Date.now()) / 3_600_000;
    expect(hours).toBeGreaterThan(12); // as long as a session lasts
    expect(hours).toBeLessThanOrEqual(16);
    expect(await signsIn(answer.accessCode as string)).toBe("SignInSuccess");
    const secret = answer.accessCode as string;
    expect(await columnsContaining(server, [secret, secret.replaceAll("-", "")])).toEqual([]);
    expect(server.logged.join("\n")).not.toContain(secret);
  });

  it("are admitted to their round table as an observer, and to no other round table", async () => {
    const client = await screen();
    const { data } = await client.send(
      `query($id: ID!, $other: ID!, $conference: ID!) { viewer { displayName isAdmin facilitatedRoundTables { id } }
        roundTable(id: $id) { myAdmission { standing mayPreside isPresiding delegation { id } } } other: roundTable(id: $other) { id }
        conference(id: $conference) { roundTables { title } myParticipation { displayName isSecretariat isCredentialsOfficer delegation { id } } } }`,
      { id: roundTable.id, other: viewers.conference.roundTableIds.get("plenary"), conference: viewers.conference.id },
    );
    expect(data).toEqual({
      viewer: { displayName: "Hall screen", isAdmin: false, facilitatedRoundTables: [] },
      roundTable: {
        myAdmission: { standing: "OBSERVER", mayPreside: false, isPresiding: false, delegation: null },
      },
      other: null,
      conference: {
        roundTables: [{ title: "Africa" }],
        myParticipation: {
          displayName: "Hall screen",
          isSecretariat: false,
          isCredentialsOfficer: false,
          delegation: null,
        },
      },
    });
  });

  it.each([
    ["TURNOUT", "RECORDED", [false, false, false, false, false, true]],
    ["HIDDEN", "RECORDED", null],
    ["TURNOUT", "SECRET", null],
    ["LIVE", "SECRET", null],
  ])("see who has not voted yet with the visibility %s in a %s vote: %j", async (tallyVisibility, mode, expected) => {
    const client = await screen();
    const ballotId = await openBallot(roundTable, { tallyVisibility, mode });
    if (mode === "RECORDED")
      await roundTable.heads.get("head-ke")!.execute("CastVote", { ballotId, choice: "AGAINST" });
    const shown = `query($id: ID!) { ballot(id: $id) { tally { for } eligibleDelegations { hasVoted vote { choice } } } }`;
    const { ballot } = (await client.send(shown, { id: ballotId })).data;
    const voters = ballot.eligibleDelegations as { hasVoted: boolean | null; vote: object | null }[];
    expect(voters.map(({ hasVoted }) => hasVoted).sort()).toEqual(expected ?? voters.map(() => null));
    expect(voters.filter(({ vote }) => vote !== null)).toEqual([]);
    expect(ballot.tally).toBeNull();
    await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "The test is over." });
  });

  it("see who votes how while the tally is live, which an observer with the same documents does not", async () => {
    const clients = [await screen(), viewers.as.observer];
    const ballotId = await openBallot(roundTable, { tallyVisibility: "LIVE" });
    const selection = "... on VoteCastEvent { actor { id } tally { against } eligibleDelegation { vote { choice } } }";
    const watches = await Promise.all(clients.map((client) => followRoundTable(client, roundTable.id, selection)));
    await roundTable.heads.get("head-ke")!.execute("CastVote", { ballotId, choice: "AGAINST" });
    const vote = { choice: "AGAINST" };
    await Promise.all(watches.map((watch) => watch.until(1)));
    expect(watches.map(({ messages }) => messages[0].data.roundTableEvents)).toEqual([
      { actor: null, tally: { against: 1 }, eligibleDelegation: { vote } },
      { actor: null, tally: { against: 1 }, eligibleDelegation: null },
    ]);
    const shown = `query($id: ID!) { ballot(id: $id) { votes { choice } eligibleDelegations { hasVoted vote { choice } } } }`;
    const [hall, observer] = await Promise.all(
      clients.map(async (client) => (await client.send(shown, { id: ballotId })).data.ballot),
    );
    expect(hall.votes).toEqual([vote]);
    expect(hall.eligibleDelegations).toContainEqual({ hasVoted: true, vote });
    expect(observer).toEqual({ votes: null, eligibleDelegations: Array(6).fill({ hasVoted: null, vote: null }) });
    await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "The test is over." });
  });

  it("cannot change anything", async () => {
    const client = await screen();
    const ballotId = await openBallot(roundTable, { tallyVisibility: "LIVE" });
    await roundTable.heads.get("head-ke")!.execute("CastVote", { ballotId, choice: "FOR" });
    const comment = { recommendationId: roundTable.recommendationId, body: "From the wall" };
    const answers = [
      await client.execute("CastVote", { ballotId, choice: "FOR" }),
      await client.execute("PostComment", comment),
      await client.execute("CheckIn", { roundTableId: roundTable.id }),
      await client.mutate("closeBallot", { ballotId }),
      await client.mutate("suspendRoundTable", { roundTableId: roundTable.id }),
      await open(client),
    ];
    expect(answers.map((answer) => answer.code)).toEqual(answers.map(() => "NOT_ENTITLED"));
    await roundTable.chair.execute("CloseBallot", { ballotId });
  });

  it("can be several in one hall; replacing them ends the sessions and WebSockets of all earlier ones", async () => {
    const [first, second] = [await screen(), await screen(viewers.as.secretariat)];
    expect(await participationOf(second)).toBe(await participationOf(first));
    const { closed } = await openSocket(server.url, `Bearer ${first.token}`);
    const third = await screen(viewers.as.facilitator, { replace: true });
    expect((await first.run("Me")).status).toBe(401);
    expect((await second.run("Me")).status).toBe(401);
    expect(await closed).toBe(4401);
    expect((await third.run("Me")).status).toBe(200);
  });

  it("share one participation per hall, even if several are opened for the first time at once", async () => {
    const conference = await buildConference(server, { series: "HALLS" });
    const roundTableId = conference.roundTableIds.get("americas");
    const chair = await conference.as("facilitator-americas");
    const answers = await Promise.all([1, 2, 3].map(() => open(chair, { roundTableId })));
    const clients = await Promise.all(answers.map((answer) => server.signIn(answer.accessCode as string)));
    const ids = new Set(await Promise.all(clients.map(participationOf)));
    expect(ids.size).toBe(1);
    const elsewhere = await open(await conference.as("secretariat"), {
      roundTableId: conference.roundTableIds.get("africa"),
    });
    expect(ids.has(await participationOf(await server.signIn(elsewhere.accessCode as string)))).toBe(false);
    const rows = await server.sql("SELECT FROM appointment WHERE participation_id = $1", [[...ids][0]]);
    expect(rows).toHaveLength(1);
  });

  it("do not count as people: they are neither present nor seated, and cannot get a function", async () => {
    const counts = `query($id: ID!) { roundTable(id: $id) { presentCount quorum { presentCount baseCount } seats { id } } }`;
    const before = (await roundTable.chair.send(counts, { id: roundTable.id })).data;
    const participationId = await participationOf(await screen());
    expect((await roundTable.chair.send(counts, { id: roundTable.id })).data).toEqual(before);
    const { secretariat } = viewers.as;
    for (const role of ["FACILITATOR", "VICE_CHAIR", "RAPPORTEUR", "OBSERVER"])
      for (const roundTableId of [roundTable.id, viewers.conference.roundTableIds.get("plenary")])
        expect(await secretariat.mutate("appoint", { roundTableId, participationId, role })).toMatchObject({
          code: "INVALID_STATE",
        });
    expect(await secretariat.mutate("appointCredentialsOfficer", { participationId })).toMatchObject({
      code: "INVALID_STATE",
    });
    const { data } = await secretariat.send("query($id: ID!) { conference(id: $id) { delegations { id } } }", {
      id: viewers.conference.id,
    });
    const joins = { delegationId: data.conference.delegations[0].id, participationId, function: "ADVISER" };
    expect(await secretariat.mutate("addDelegate", joins)).toMatchObject({ code: "INVALID_STATE" });
  });

  it("lose access when the secretariat ends their appointment, and get it back when a hall screen is opened again", async () => {
    const client = await screen();
    const watch = await followRoundTable(client, roundTable.id);
    const { data } = await roundTable.chair.send(
      "query($id: ID!) { roundTable(id: $id) { appointments { id participation { id } } } }",
      { id: roundTable.id },
    );
    const id = await participationOf(client);
    const own = data.roundTable.appointments.find((one: any) => one.participation.id === id);
    await viewers.as.secretariat.mutate("endAppointment", { appointmentId: own.id });
    await watch.ended; // by the event, or with the sign-in if the server checks that first
    expect(watch.messages).toEqual([]);
    const readRoundTable = async (): Promise<unknown> =>
      (await client.send("query($id: ID!) { roundTable(id: $id) { id } }", { id: roundTable.id })).data?.roundTable;
    expect(await readRoundTable()).toBeUndefined();
    await screen();
    expect(await readRoundTable()).toEqual({ id: roundTable.id });
  });

  it("lose access when the chair who opened them is dismissed, while those opened by others keep working", async () => {
    const conference = await buildConference(server, { series: "CHAIRS" });
    const roundTableId = conference.roundTableIds.get("americas");
    const [chair, secretariat] = [await conference.as("facilitator-americas"), await conference.as("secretariat")];
    const codeOf = async (by: Client): Promise<string> => (await open(by, { roundTableId })).accessCode as string;
    const [chairCode, secretariatCode] = [await codeOf(chair), await codeOf(secretariat)];
    const [chairScreen, secretariatScreen] = [await server.signIn(chairCode), await server.signIn(secretariatCode)];
    const { closed } = await openSocket(server.url, `Bearer ${chairScreen.token}`);
    const { data } = await secretariat.send(
      "query($id: ID!) { roundTable(id: $id) { appointments { id role participation { id } } } }",
      { id: roundTableId },
    );
    const own = data.roundTable.appointments.find((one: any) => one.role === "FACILITATOR");
    const dismiss = (appointmentId: string): Promise<any> => secretariat.mutate("endAppointment", { appointmentId });
    const appoint = (role: string): Promise<any> =>
      secretariat.mutate(
        "appoint",
        { roundTableId, participationId: own.participation.id, role },
        "appointment { id }",
      );

    // A chair who becomes vice-chair may still preside.
    const vice = (await appoint("VICE_CHAIR")).appointment.id as string;
    expect(await dismiss(own.id as string)).toEqual({ __typename: "EndAppointmentSuccess" });
    expect((await chairScreen.run("Me")).status).toBe(200);
    expect(await dismiss(vice)).toEqual({ __typename: "EndAppointmentSuccess" });
    expect((await chairScreen.run("Me")).status).toBe(401);
    expect(await closed).toBe(4401);
    expect(await signsIn(chairCode)).toBe("AccessCodeRejected");
    expect((await secretariatScreen.run("Me")).status).toBe(200);

    await appoint("FACILITATOR");
    expect(await open(chair, { roundTableId })).toMatchObject({ __typename: "OpenHallScreenSuccess" });
  });

  it.each([
    ["belongs to the secretariat", "UPDATE participation SET is_secretariat = $2 WHERE id = $1"],
    ["decides on credentials", "UPDATE participation SET is_credentials_officer = $2 WHERE id = $1"],
  ])("get no new code from the chair while their account %s", async (_title, statement) => {
    const id = await participationOf(await screen());
    await server.sql(statement, [id, true]);
    expect(await open(viewers.as.facilitator)).toMatchObject({ code: "INVALID_STATE" });
    await server.sql(statement, [id, false]);
    expect(await open(viewers.as.facilitator)).toMatchObject({ __typename: "OpenHallScreenSuccess" });
  });

  it("publish an event when they are admitted, and record whether their codes were issued or reissued", async () => {
    const conference = await buildConference(server, { series: "EVENTS" });
    const roundTableId = conference.roundTableIds.get("africa");
    const secretariat = await conference.as("secretariat");
    const kinds = async (topicId: string, like: string): Promise<string[]> => {
      const rows = await server.sql<{ kind: string }>(
        "SELECT kind FROM live_event WHERE topic_id = $1 AND kind LIKE $2 ORDER BY seq",
        [topicId, like],
      );
      return rows.map(({ kind }) => kind);
    };
    const admissions = (): Promise<unknown[]> =>
      server.sql(
        `SELECT FROM live_event e JOIN hall_screen h ON h.participation_id::text = e.body->>'participationId'
         WHERE e.topic_id = $1 AND e.kind = 'ADMISSION_GRANTED'`,
        [roundTableId],
      );
    const before = (await kinds(conference.id, "ACCESS_CODE%")).length;
    const first = await open(secretariat, { roundTableId });
    await open(secretariat, { roundTableId, replace: true });
    expect((await kinds(conference.id, "ACCESS_CODE%")).slice(before)).toEqual([
      "ACCESS_CODE_ISSUED",
      "ACCESS_CODES_REISSUED",
    ]);
    expect(await admissions()).toHaveLength(1);

    // Opening a hall screen again after its appointment was ended admits it again.
    const [appointment] = await server.sql<{ id: string }>(
      "SELECT a.id FROM appointment a JOIN hall_screen h USING (participation_id) WHERE a.round_table_id = $1",
      [first.roundTable.id],
    );
    await secretariat.mutate("endAppointment", { appointmentId: appointment!.id });
    await open(secretariat, { roundTableId });
    expect(await admissions()).toHaveLength(2);
  });

  it("cannot be opened for a round table that is over", async () => {
    const conference = await buildConference(server, { series: "OVER" });
    const roundTableId = conference.roundTableIds.get("plenary");
    const secretariat = await conference.as("secretariat");
    const input = { roundTableId, reason: "Not this year" };
    expect(await secretariat.mutate("cancelRoundTable", input)).toMatchObject({
      __typename: "CancelRoundTableSuccess",
    });
    expect(await open(secretariat, { roundTableId })).toMatchObject({ code: "INVALID_STATE" });
  });
});
