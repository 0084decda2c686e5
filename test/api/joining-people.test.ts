import { describe, expect, it } from "@jest/globals";
import { createTopic, openBreakout, openRanking, postIdea } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { newSecret, ownRequest, startRoundTable } from "../support/joining.js";
import { recountAfter } from "../support/recount.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";
import { bringBack, openMeeting, placeOf, presentAt, split } from "../support/split.js";
import { change, outcomeOf, read, seatsAt } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

type Meeting = Awaited<ReturnType<typeof startRoundTable>>;

const signsIn = async (accessCode: string): Promise<boolean> =>
  (await server.client().execute("SignIn", { accessCode })).__typename === "SignInSuccess";
const own = async (client: Client, fields: string): Promise<any> =>
  (await client.send(`{ viewer { participations { ${fields} } } }`)).data?.viewer.participations[0];
const idOf = async (client: Client): Promise<string> => (await own(client, "id")).id;
const admitting = (meeting: Meeting, requests: { id: string }[], more?: object): Promise<string> =>
  outcomeOf(meeting.chair, "admitJoinRequests", meeting.input(requests, more));

/** Returns the countries in the attendance; one that did not attend stands in brackets. */
async function attendanceOf({ chair, roundTableId }: Pick<Meeting, "chair" | "roundTableId">): Promise<string> {
  const fields = "attendanceRecord { seats { firstCheckedInAt delegation { country { code } } } }";
  const { seats } = (await read(chair, "roundTable", roundTableId, fields)).attendanceRecord;
  return seats
    .map(({ firstCheckedInAt, delegation: { country } }: any) =>
      firstCheckedInAt ? country.code : `(${country.code})`,
    )
    .join(" ");
}

/** Verifies trail and ballots, and returns the kinds of the entries that match. */
async function verifiedKinds({ conferenceId }: Meeting, pattern: string): Promise<string[]> {
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
  expect((await recountAfter(server, conferenceId)).findings).toEqual([]);
  const rows = await server.sql("SELECT kind FROM trail_entry WHERE scope_id = $1 AND kind ~ $2 ORDER BY number", [
    conferenceId,
    pattern,
  ]);
  return rows.map(({ kind }) => kind);
}

describe("same person, new phone", () => {
  it("somebody who types a present delegate's name gains nothing without the secretariat's explicit choice", async () => {
    const meeting = await openMeeting(server, "KE ZM");
    const { chair, heads } = meeting;
    const participationId = await idOf(heads["ZM"]!);
    const [copy, other] = [await meeting.ask("ZM", "person of  zm"), await meeting.ask("SN")];
    expect(await read(chair, "node", copy.id, "... on JoinRequest { namesake { id } }")).toEqual({
      namesake: { id: participationId },
    });
    expect(await admitting(meeting, [copy, other], { participationId })).toBe("VALUES_CONFLICT participationId");
    expect(await admitting(meeting, [copy], { participationId, function: "HEAD" })).toBe(
      "VALUES_CONFLICT participationId",
    );
    expect(await meeting.admit([copy, other])).toEqual(["SN"]);
    expect(await admitting(meeting, [copy])).toBe("FUNCTION_NEEDED");
    expect(await admitting({ ...meeting, chair: heads["ZM"]! }, [copy], { participationId })).toBe("SECRETARIAT_ONLY");
    for (const stranger of [heads["KE"]!, chair])
      expect(await admitting(meeting, [copy], { participationId: await idOf(stranger) })).toBe(
        "NOT_SAME_PERSON participationId",
      );
    expect(await signsIn(copy.secret)).toBe(false);
    await meeting.admit([copy], { function: "ADVISER" });
    expect(await idOf(await server.signIn(copy.secret))).not.toBe(participationId);
    expect(await admitting(meeting, [copy], { participationId })).toBe("JOIN_REQUEST_GONE");
    expect(await idOf(heads["ZM"]!)).toBe(participationId);
  });

  it("never makes a phone the secretariat, even of a person who is a delegate too", async () => {
    const meeting = await openMeeting(server, "ZM");
    const participationId = await idOf(meeting.heads["ZM"]!);
    await change(meeting.chair, "changeStaff", { participationId, isSecretariat: true });
    expect(await admitting(meeting, [await meeting.ask("ZM")], { participationId })).toBe(
      "NOT_SAME_PERSON participationId",
    );
  });

  it.each([
    ["RECORDED", "the plenary"],
    ["SECRET", "the plenary"],
    ["RECORDED", "a region"],
    ["SECRET", "a region"],
  ])("a delegation keeps its one vote in an open %s ballot of %s", async (mode, place) => {
    const meeting = await openMeeting(server, "KE SN ZM");
    const { chair, heads } = meeting;
    const at = place === "a region" ? Object.values(await split(chair, meeting.agendaItemId))[0]! : meeting;
    const ballotId = await meeting.openBallot({ mode }, at);
    const cast = mode === "SECRET" ? "castSecretVote" : "castVote";
    const { options } = await read(chair, "ballot", ballotId, "options { id choice }");
    const vote =
      mode === "SECRET"
        ? { ballotId, optionId: options.find(({ choice }: any) => choice === "FOR").id }
        : { ballotId, choice: "FOR" };
    const newPhone = async (country: string): Promise<Client> => {
      const [request, participationId] = [await meeting.ask(country), await idOf(heads[country]!)];
      await meeting.admit([request], { participationId, checkInAt: meeting.roundTableId });
      expect(await own(heads[country]!, "id")).toBeUndefined();
      expect((await ownRequest(meeting.phone, request.secret)).roundTableId).toBe(at.roundTableId);
      return server.signIn(request.secret);
    };
    await change(heads["KE"]!, cast, vote);
    await (await newPhone("KE")).mutate(cast, vote);
    await change(await newPhone("ZM"), cast, vote);
    await change(heads["SN"]!, cast, vote);
    await meeting.decide(ballotId);
    expect(
      await server.sql("SELECT eligible, coalesce(papers, votes_for) AS votes FROM decision WHERE ballot_id = $1", [
        ballotId,
      ]),
    ).toEqual([{ eligible: 3, votes: 3 }]);
    expect(await verifiedKinds(meeting, "NEW_DEVICE|REISSUED")).toHaveLength(4);
  });

  it("tells the old phone why, survives a retry, and an undo leaves the person in the delegation", async () => {
    const meeting = await startRoundTable(server);
    const { chair, phone, roundTableId: checkInAt } = meeting;
    const old = await meeting.ask("ZM", "Mutale");
    await meeting.admit([old], { checkInAt });
    const { refreshToken } = await change(server.client(), "signIn", { accessCode: old.secret }, "refreshToken");
    const participationId = await idOf(await server.signIn(old.secret));
    const request = await meeting.ask("ZM", "M. Specimen");
    await Promise.all([1, 2].map(() => meeting.admit([request], { participationId })));
    const isReplaced = async ({ secret }: { secret: string }) =>
      (await phone.send(`{ isReplacedDevice(secret: "${secret}") }`)).data.isReplacedDevice;
    expect([await isReplaced(old), await isReplaced(request), await signsIn(old.secret)]).toEqual([true, false, false]);
    const { data } = await phone.send(
      `mutation { refreshSession(input: { refreshToken: "${refreshToken}" }) { ... on RefreshTokenRejected { endReason } } }`,
    );
    expect(data.refreshSession.endReason).toBe("NEW_DEVICE");
    expect(await outcomeOf(chair, "undoJoinAdmissions", meeting.input([old]))).toBe("JOIN_REQUEST_GONE");
    await change(chair, "undoJoinAdmissions", meeting.input([request]));
    expect([await signsIn(request.secret), await presentAt(chair, meeting)]).toEqual([false, "ZM"]);
    expect(await read(chair, "conference", meeting.conferenceId, "joinRequests { name }")).toEqual({
      joinRequests: [],
    });
    const again = await meeting.ask("ZM", "M. Specimen");
    await meeting.admit([again], { participationId });
    expect(await own(await server.signIn(again.secret), "id displayName")).toEqual({
      id: participationId,
      displayName: "Mutale",
    });
  });

  it("a head without a device is present, also in a split, and gets a phone later", async () => {
    const meeting = await openMeeting(server, "KE FR");
    const { chair, conferenceId, roundTableId: checkInAt } = meeting;
    await split(chair, meeting.agendaItemId);
    const africa = { roundTableId: (await placeOf(meeting.heads["KE"]!, conferenceId))! };
    const input = { conferenceId, countryCode: "ZM", name: "Mutale", checkInAt };
    expect(await outcomeOf(meeting.heads["KE"]!, "admitWithoutDevice", input)).toBe("SECRETARIAT_ONLY");
    expect(await outcomeOf(chair, "admitWithoutDevice", { ...input, name: " " })).toBe("VALUE_MISSING name");
    const { delegate } = await mutateTwice(
      chair,
      "admitWithoutDevice",
      input,
      "delegate { function participation { id } }",
    );
    expect([delegate.function, await presentAt(chair, africa)]).toEqual(["HEAD", "KE ZM"]);
    expect(await outcomeOf(chair, "admitWithoutDevice", input)).toBe("DELEGATION_HAS_HEAD");
    const request = await meeting.ask("ZM", "Mutale");
    expect(await admitting(meeting, [request])).toBe("FUNCTION_NEEDED");
    await meeting.admit([request], { participationId: delegate.participation.id });
    expect(await placeOf(await server.signIn(request.secret), conferenceId)).toBe(africa.roundTableId);
    expect(await verifiedKinds(meeting, "NEW_DEVICE")).toHaveLength(1);
  });
});

describe("changing the country", () => {
  const move = async ({ chair }: Meeting, person: Client, countryCode: string, more: object = {}): Promise<boolean> =>
    (
      await change(
        chair,
        "changeCountry",
        { participationId: await idOf(person), countryCode, ...more },
        "isAttendanceCorrected",
      )
    ).isAttendanceCorrected;

  it("undoes the admission and admits anew, also after the undo has expired, and the wrong country leaves the records", async () => {
    const meeting = await openMeeting(server, "GM KE");
    const { chair, roundTableId, heads } = meeting;
    await server.sql("DELETE FROM join_request WHERE conference_id = $1", [meeting.conferenceId]);
    expect([await move(meeting, heads["GM"]!, "ZM"), await move(meeting, heads["GM"]!, "ZM")]).toEqual([true, false]);
    expect([await attendanceOf(meeting), await presentAt(chair, meeting)]).toEqual(["KE ZM", "KE ZM"]);
    const ballotId = await meeting.openBallot();
    await change(heads["GM"]!, "castVote", { ballotId, choice: "FOR" });
    await meeting.decide(ballotId);
    const record = JSON.stringify(
      await read(chair, "roundTable", roundTableId, "summaryRecord { sections { sentences { text } } }"),
    );
    expect(record).toContain("2 of 2");
    expect(record).not.toContain("Gambia");
    expect((await verifiedKinds(meeting, "^JOIN_|ATTENDANCE_CORRECTED")).slice(2)).toEqual([
      "JOIN_ADMISSION_UNDONE",
      "JOIN_REQUEST_ADMITTED",
      "ATTENDANCE_CORRECTED",
    ]);
    await meeting.join("GM");
    expect(await attendanceOf(meeting)).toBe("GM KE ZM");
  });

  it("keeps a country that was eligible in a ballot, and not one that came after it", async () => {
    const meeting = await openMeeting(server, "GM KE");
    await meeting.decide(await meeting.openBallot());
    const [late] = await meeting.join("NE");
    expect([await move(meeting, meeting.heads["GM"]!, "ZM"), await move(meeting, late!, "NG")]).toEqual([false, true]);
    expect(await attendanceOf(meeting)).toBe("GM KE NG ZM");
    expect(await seatsAt(meeting.chair, meeting.roundTableId)).toEqual(["KE", "NG", "ZM"]);
    expect(await verifiedKinds(meeting, "ATTENDANCE_CORRECTED")).toHaveLength(1);
  });

  it("in a split, moves the person to the right region, and keeps a country that has acted", async () => {
    const meeting = await openMeeting(server, "AT GM JP KE FR");
    const { chair, conferenceId, heads } = meeting;
    const regions = Object.values(await split(chair, meeting.agendaItemId));
    const regionOf = async (country: string) => {
      const id = await placeOf(heads[country]!, conferenceId);
      return { chair, ...regions.find(({ roundTableId }) => roundTableId === id)! };
    };
    await postIdea(heads["GM"]!, (await regionOf("GM")).breakoutId, "Check the ports");
    expect([await move(meeting, heads["AT"]!, "AU"), await move(meeting, heads["GM"]!, "ZM")]).toEqual([true, false]);
    expect(await presentAt(chair, await regionOf("AT"))).toBe("AU JP");
    expect([await attendanceOf(await regionOf("FR")), await attendanceOf(await regionOf("KE"))]).toEqual([
      "FR",
      "GM KE ZM",
    ]);
    await bringBack(chair, meeting.agendaItemId);
    expect(await presentAt(chair, meeting)).toBe("AU FR JP KE ZM");
    expect(await verifiedKinds(meeting, "UNDONE")).toHaveLength(2);
  });

  it("a listed country keeps its seat as absent, and a country with people needs a function", async () => {
    const meeting = await openMeeting(server, "GM KE", { countryCodes: ["GM", "KE"] });
    const { chair, heads } = meeting;
    const input = { participationId: await idOf(heads["GM"]!), countryCode: "KE" };
    expect(await outcomeOf(heads["GM"]!, "changeCountry", input)).toBe("SECRETARIAT_ONLY");
    expect(await outcomeOf(chair, "changeCountry", input)).toBe("FUNCTION_NEEDED");
    expect(await outcomeOf(chair, "changeCountry", { ...input, function: "HEAD" })).toBe("DELEGATION_HAS_HEAD");
    expect(await outcomeOf(chair, "changeCountry", { ...input, countryCode: "ZZ" })).toBe("VALUE_UNKNOWN countryCode");
    expect(await outcomeOf(chair, "changeCountry", { ...input, participationId: await idOf(chair) })).toBe(
      "VALUE_UNKNOWN participationId",
    );
    expect(await attendanceOf(meeting)).toBe("GM KE");
    await move(meeting, heads["GM"]!, "KE", { function: "ADVISER" });
    expect(await attendanceOf(meeting)).toBe("(GM) KE");
  });

  it("lets nobody count twice in an open ranking or straw poll", async () => {
    const meeting = await openMeeting(server, "GM KE", { countryCodes: ["GM", "KE", "ZM"] });
    const { chair, heads, agendaItemId } = meeting;
    const breakoutId = await openBreakout(chair, agendaItemId);
    const topicIds = [await createTopic(chair, breakoutId, "Ports"), await createTopic(chair, breakoutId, "Data")];
    const rankingId = await openRanking(chair, breakoutId);
    const strawPollId = (await change(chair, "openStrawPoll", { agendaItemId }, "strawPoll { id }")).strawPoll.id;
    const answer = async () => [
      (await change(heads["GM"]!, "namePriorities", { rankingId, topicIds }, "ranking { answerCount }")).ranking
        .answerCount,
      (await change(heads["GM"]!, "answerStrawPoll", { strawPollId, option: 1 }, "strawPoll { counts }")).strawPoll
        .counts[0],
    ];
    await answer();
    await move(meeting, heads["GM"]!, "ZM");
    expect(await answer()).toEqual([1, 1]);
  });

  it("takes neither an entry that staff took back nor a comment for another country as an act", async () => {
    const meeting = await openMeeting(server, "KE ZM");
    const { chair, heads, agendaItemId } = meeting;
    await change(chair, "takeUpAgendaItem", { agendaItemId });
    const text = { agendaItemId, title: "Ports", text: "Urges members to check cars." };
    const recommendationId = (await change(heads["KE"]!, "proposeRecommendation", text, "recommendation { id }"))
      .recommendation.id;
    await change(heads["ZM"]!, "postComment", { recommendationId, body: "Agreed." });
    expect(await move(meeting, heads["ZM"]!, "GM")).toBe(false);
    const onBehalfOfId = (await own(heads["ZM"]!, "delegate { delegation { id } }")).delegate.delegation.id;
    for (const step of ["sponsorRecommendation", "withdrawSponsorship"])
      await change(chair, step, { recommendationId, onBehalfOfId });
    const { intervention } = await change(
      chair,
      "requestFloor",
      { agendaItemId, kind: "POINT_OF_ORDER", onBehalfOfId },
      "intervention { id }",
    );
    await change(chair, "withdrawRequest", { interventionId: intervention.id, onBehalfOfId });
    expect(await move(meeting, heads["ZM"]!, "ZM")).toBe(true);
    expect(await attendanceOf(meeting)).toBe("KE ZM");
  });

  it("waits for the result of a ballot, also if no seat would change", async () => {
    const meeting = await openMeeting(server, "GM KE", { countryCodes: ["GM", "KE", "ZM"] });
    await meeting.openBallot();
    const input = { participationId: await idOf(meeting.heads["GM"]!), countryCode: "ZM" };
    expect(await outcomeOf(meeting.chair, "changeCountry", input)).toBe("BALLOT_OPEN");
  });

  it("an undone admission leaves the attendance", async () => {
    const meeting = await startRoundTable(server);
    const [gambia, niger] = [await meeting.ask("GM"), await meeting.ask("NE")];
    await meeting.admit([gambia, niger], { checkInAt: meeting.roundTableId });
    await change(meeting.chair, "openRoundTable", { roundTableId: meeting.roundTableId });
    await change(meeting.chair, "undoJoinAdmissions", meeting.input([gambia]));
    expect(await attendanceOf(meeting)).toBe("NE");
  });
});

describe("people without a country", () => {
  it("a translator is admitted alone, gets the desks of a split and no seat, and can get a new phone", async () => {
    const meeting = await openMeeting(server, "KE FR");
    const { chair, conferenceId } = meeting;
    await split(chair, meeting.agendaItemId);
    const ask = () => meeting.ask("ZZ", "Tala", newSecret(), { isTranslator: true });
    const request = await ask();
    expect(await read(chair, "conference", conferenceId, "joinRequests { name }")).toEqual({
      joinRequests: [{ name: "Tala" }],
    });
    expect(await admitting(meeting, [request])).toBe("FUNCTION_NEEDED");
    expect(await admitting(meeting, [request], { function: "HEAD" })).toBe("VALUES_CONFLICT asTranslator");
    expect(await admitting(meeting, [await meeting.ask("SN")], { asTranslator: true })).toBe(
      "VALUES_CONFLICT asTranslator",
    );
    await meeting.admit([request], { asTranslator: true });
    await change(chair, "undoJoinAdmissions", meeting.input([request]));
    expect(await signsIn(request.secret)).toBe(false);
    await meeting.admit([request], { asTranslator: true });
    const person = await own(
      await server.signIn(request.secret),
      "id translatedRoundTableIds conference { roundTables { id } }",
    );
    expect([person.translatedRoundTableIds.length, person.conference.roundTables]).toEqual([3, []]);
    const joiningFor = async (client: Client) =>
      (await read(client, "conference", conferenceId, "joining { isOpen code path }")).joining;
    expect(await joiningFor(await server.signIn(request.secret))).toEqual({ isOpen: true, code: null, path: null });
    const again = await ask();
    await meeting.admit([again], { participationId: person.id });
    expect(await idOf(await server.signIn(again.secret))).toBe(person.id);
    await change(chair, "appoint", {
      roundTableId: meeting.roundTableId,
      participationId: person.id,
      role: "VICE_CHAIR",
    });
    expect(await joiningFor(await server.signIn(again.secret))).toMatchObject({ code: expect.any(String) });
    expect(await admitting(meeting, [await ask()], { participationId: person.id })).toBe(
      "NOT_SAME_PERSON participationId",
    );
    expect(await verifiedKinds(meeting, "TRANSLATOR_ADMITTED")).toHaveLength(2);
  });

  it("an organisation is admitted alone as an observer, and only a new one waits for a ballot", async () => {
    const meeting = await openMeeting(server, "KE", { countryCodes: ["KE"] });
    const ask = (organisation: string) => meeting.ask("ZZ", "Olu", newSecret(), { organisation });
    const first = await ask("Ports Union");
    expect(await admitting(meeting, [first])).toBe("FUNCTION_NEEDED");
    await meeting.admit([first], { function: "HEAD", checkInAt: meeting.roundTableId });
    const ballotId = await meeting.openBallot();
    expect(await outcomeOf(await server.signIn(first.secret), "castVote", { ballotId, choice: "FOR" })).toBe(
      "MAY_NOT_VOTE",
    );
    expect(await admitting(meeting, [await ask("ports union")], { function: "ADVISER" })).toBe("OK");
    expect(await admitting(meeting, [await ask("Car Makers")], { function: "HEAD" })).toBe("NEW_COUNTRY_WAITS");
    expect(await seatsAt(meeting.chair, meeting.roundTableId)).toEqual(["KE", "Ports Union"]);
  });

  it("names what is wrong with a request, and a corrected one replaces it", async () => {
    const { phone, code, ask } = await startRoundTable(server);
    const asking = (more: object) => outcomeOf(phone, "askToJoin", { code, name: "Olu", countryCode: "ZZ", ...more });
    expect(await asking({})).toBe("VALUE_UNKNOWN countryCode");
    expect(await asking({ organisation: " " })).toBe("VALUE_MISSING organisation");
    expect(await asking({ organisation: "Union", isTranslator: true })).toBe("VALUES_CONFLICT organisation");
    expect(await asking({ countryCode: "KE", isTranslator: true })).toBe("VALUES_CONFLICT countryCode");
    const first = await ask("ZZ", "Olu", newSecret(), { organisation: "Onion" });
    expect((await ask("ZZ", "Olu", first.secret, { organisation: "Union" })).id).not.toBe(first.id);
  });
});
