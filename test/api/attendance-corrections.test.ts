import { randomUUID } from "node:crypto";
import { describe, expect, it } from "@jest/globals";
import { createTopic, openBreakout, openRanking, postIdea } from "../support/breakout.js";
import { recordOf } from "../support/drafting.js";
import { docxParagraphs } from "../support/file-contents.js";
import { download, downloadRows } from "../support/files.js";
import { startRoundTable } from "../support/joining.js";
import { recountAfter } from "../support/recount.js";
import { useServer } from "../support/server.js";
import { attendedAt, backdateCheckIns, bringBack, presentAt, proposeText, rank, split } from "../support/split.js";
import { change, idsByCode, outcomeOf, read, signInAs } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

/** A meeting that has not opened, and at which nobody has checked in. */
async function arrange(countries: string) {
  const meeting = await startRoundTable(server);
  const { chair, conferenceId, roundTableId } = meeting;
  const codes = countries.split(" ");
  const requests = [];
  for (const code of codes) requests.push(await meeting.ask(code));
  await meeting.admit(requests);
  const people = await Promise.all(requests.map(({ secret }) => server.signIn(secret)));
  const heads = Object.fromEntries(codes.map((code, index) => [code, people[index]]));
  const idOf = await idsByCode(server, conferenceId);
  const call = (list, entry) => ({
    roundTableId,
    entries: list.split(" ").map((code) => ({ delegationId: idOf(code), ...entry })),
  });
  const mistaken = (list) => call(list, { isPresent: false, correctsAttendance: true });
  return {
    ...meeting,
    heads,
    idOf,
    call,
    mistaken,
    mark: (list, isPresent) => change(chair, "callAttendance", call(list, { isPresent })),
    correct: (list) => outcomeOf(chair, "callAttendance", mistaken(list)),
    checkIn: (code) => change(heads[code], "checkIn", { roundTableId }),
    checkOut: (code) => change(heads[code], "checkOut", { roundTableId }),
    state: async () => ({ present: await presentAt(chair, meeting), attended: await attendedAt(chair, meeting) }),
    async open() {
      await change(chair, "openRoundTable", { roundTableId });
      await change(chair, "takeUpAgendaItem", { agendaItemId: meeting.agendaItemId });
      await change(chair, "openSpeakersList", { agendaItemId: meeting.agendaItemId, seconds: 60 });
    },
    async addColleague(code) {
      const input = { delegationId: idOf(code), name: "A colleague", function: "ALTERNATE" };
      const { delegate } = await change(chair, "addDelegate", input, "delegate { participation { id } }");
      return signInAs(server, chair, delegate.participation.id);
    },
  };
}

describe("correctsAttendance", () => {
  it("takes a slip out of the attendance, its list and the record, and the trail keeps both steps", async () => {
    const meeting = await arrange("ZM KE NG GH TZ");
    const { chair, roundTableId, agendaItemId, conferenceId, idOf } = meeting;
    await meeting.mark("ZM KE", true);
    await meeting.open();
    const request = { agendaItemId, kind: "STATEMENT", onBehalfOfId: idOf("NG") };
    const { intervention } = await change(chair, "requestFloor", request, "intervention { id }");
    await meeting.mark("GH", true);
    await change(chair, "withdrawRequest", { interventionId: intervention.id, onBehalfOfId: idOf("NG") });
    await meeting.mark("NG", false);
    expect(await meeting.state()).toEqual({ present: "GH KE ZM", attended: "GH KE NG ZM" });

    const fields = "attendanceCall { entries { correctsAttendance } }";
    const { attendanceCall } = await change(chair, "callAttendance", meeting.mistaken("NG GH TZ"), fields);
    expect(attendanceCall.entries.map(({ correctsAttendance }) => correctsAttendance)).toEqual([true, true, false]);
    expect(await meeting.state()).toEqual({ present: "KE ZM", attended: "KE ZM" });
    const { seats, attendanceCalls } = await read(
      chair,
      "roundTable",
      roundTableId,
      "seats { firstCheckedInAt } attendanceCalls { presentCount }",
    );
    expect(seats.filter(({ firstCheckedInAt }) => firstCheckedInAt)).toHaveLength(2);
    expect(attendanceCalls.map(({ presentCount }) => presentCount)).toEqual([2, 2, 2, 2]);
    for (const kind of ["attendance", "summary-record"]) {
      const file = await download(chair, `/files/${kind}/${roundTableId}/en.docx`);
      const text = (await docxParagraphs(new Uint8Array(await file.arrayBuffer()))).join("\n");
      expect(text).toContain("2 of 5 member delegations attended");
      expect(text).not.toMatch(/[34] of 5|Chair was appointed/);
      // Of the four calls, only the first was neither a tick nor a correction.
      if (kind === "attendance") expect(text.match(/At the attendance call/g)).toHaveLength(1);
    }
    const rows = await downloadRows(chair, "attendance", roundTableId);
    expect(rows.filter(({ attended }) => attended === "true").map((row) => row.country_code)).toEqual(["KE", "ZM"]);

    expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
    const steps = await server.sql(
      "SELECT kind FROM trail_entry WHERE scope_id = $1 AND kind IN ('DELEGATE_CHECKED_IN', 'ATTENDANCE_CORRECTED') ORDER BY number",
      [conferenceId],
    );
    expect(steps.map(({ kind }) => kind)).toEqual([
      "DELEGATE_CHECKED_IN",
      "ATTENDANCE_CORRECTED",
      "ATTENDANCE_CORRECTED",
    ]);
  });

  it("corrects only the last stay, also if it is repeated, and a later check-in counts", async () => {
    const meeting = await arrange("ZM KE");
    const { chair, heads, roundTableId, agendaItemId } = meeting;
    const colleague = await meeting.addColleague("KE");
    await meeting.open();
    await meeting.checkIn("ZM");
    await proposeText(heads.ZM, { agendaItemId }, "Ports");
    await meeting.checkOut("ZM");
    await meeting.mark("ZM", true);
    await meeting.checkIn("KE");
    await change(colleague, "checkIn", { roundTableId });
    await meeting.checkOut("KE");
    expect([await meeting.correct("ZM KE"), await meeting.correct("ZM KE")]).toEqual(["OK", "OK"]);
    expect(await meeting.state()).toEqual({ present: "", attended: "ZM" });
    await meeting.checkIn("KE");
    expect(await meeting.state()).toEqual({ present: "KE", attended: "KE ZM" });

    const idempotencyKey = randomUUID();
    await change(chair, "callAttendance", { ...meeting.call("KE", { isPresent: false }), idempotencyKey });
    expect(await outcomeOf(chair, "callAttendance", { ...meeting.mistaken("KE"), idempotencyKey })).toBe(
      "IDEMPOTENCY_CONFLICT",
    );
    const contradiction = meeting.call("KE", { isPresent: true, correctsAttendance: true });
    expect(await outcomeOf(chair, "callAttendance", contradiction)).toMatch(/^VALUES_CONFLICT/);
  });

  it("is refused after each thing that the delegation does itself, but not after what staff enter for it", async () => {
    const meeting = await arrange("ZM KE");
    const { chair, heads, roundTableId, agendaItemId, idOf } = meeting;
    const [kenya, colleague] = [heads.KE, await meeting.addColleague("KE")];
    await meeting.open();
    await meeting.checkIn("ZM");
    const breakoutId = await openBreakout(chair, agendaItemId);
    const ideaId = await postIdea(heads.ZM, breakoutId, "Our ports have no scanners.");
    const topicIds = [await createTopic(chair, breakoutId, "Ports"), await createTopic(chair, breakoutId, "Dogs")];
    const rankingId = await openRanking(chair, breakoutId, 2);
    const recommendationId = await proposeText(heads.ZM, { agendaItemId }, "Ports");
    const comment = { recommendationId, body: "Which ports?" };
    const commentId = (await change(heads.ZM, "postComment", comment, "comment { id }")).comment.id;
    const poll = { agendaItemId, question: "Go on?" };
    const strawPollId = (await change(chair, "openStrawPoll", poll, "strawPoll { id }")).strawPoll.id;
    const onBehalfOfId = idOf("KE");
    const after = async (acts) => {
      const outcomes = {};
      for (const [name, act] of Object.entries(acts)) {
        await meeting.mark("KE", true);
        await act();
        outcomes[name] = await meeting.correct("KE");
        await meeting.mark("KE", false);
      }
      return outcomes;
    };
    const entered = {
      idea: () => postIdea(chair, breakoutId, "We have no dogs.", { delegationId: onBehalfOfId }),
      priorities: () => change(chair, "namePriorities", { rankingId, topicIds, onBehalfOfId }),
      "its own check-out": () => meeting.checkOut("KE"),
    };
    expect(await after(entered)).toEqual({ idea: "OK", priorities: "OK", "its own check-out": "OK" });
    expect((await meeting.state()).attended).toBe("ZM");
    const own = {
      idea: () => postIdea(kenya, breakoutId, "We have no cranes."),
      support: () => change(kenya, "supportIdea", { ideaId, isSupported: true }),
      priorities: () => change(kenya, "namePriorities", { rankingId, topicIds }),
      answer: () => change(kenya, "answerStrawPoll", { strawPollId, option: 1 }),
      floor: () => change(kenya, "requestFloor", { agendaItemId, kind: "STATEMENT" }),
      text: () => proposeText(kenya, { agendaItemId }, "Cranes"),
      sponsoring: () => change(kenya, "sponsorRecommendation", { recommendationId }),
      comment: () => change(colleague, "postComment", comment),
      "support of a comment": () => change(kenya, "supportComment", { commentId, isSupported: true }),
      "check-in of a colleague": () => change(colleague, "checkIn", { roundTableId }),
    };
    expect(await after(own)).toEqual(
      Object.fromEntries(Object.keys(own).map((name) => [name, "DELEGATION_TOOK_PART"])),
    );

    // The audit trail still knows what the event log has deleted.
    await meeting.mark("KE", true);
    await postIdea(kenya, breakoutId, "We have no boats.");
    await postIdea(heads.ZM, breakoutId, "Nor do we.");
    await verifiedTrail(server, meeting.conferenceId);
    await server.sql(
      `WITH pruned AS (UPDATE live_topic SET low_seq = last_seq WHERE topic_id = $1 RETURNING low_seq)
       DELETE FROM live_event WHERE topic_id = $1 AND seq < (TABLE pruned)`,
      [roundTableId],
    );
    expect(await chair.mutate("callAttendance", meeting.mistaken("KE"))).toMatchObject({
      reason: "DELEGATION_TOOK_PART",
      objects: [{ id: idOf("KE") }],
    });
    expect((await meeting.state()).present).toBe("KE ZM");
  });

  it("is refused after a ballot in which the delegation was eligible, but not for an earlier one or one elsewhere", async () => {
    const meeting = await arrange("ZM KE TZ NG GH");
    const { chair, heads, agendaItemId, conferenceId } = meeting;
    await meeting.mark("ZM KE TZ", true);
    const ballotId = await meeting.openBallot();
    await meeting.mark("NG", true);
    expect([await meeting.correct("KE"), await meeting.correct("NG")]).toEqual(Array(2).fill("DELEGATION_TOOK_PART"));
    await meeting.decide(ballotId);
    expect(await meeting.correct("NG")).toBe("DELEGATION_TOOK_PART");
    await meeting.mark("GH", true);
    const { AFRICA: africa } = await split(chair, agendaItemId);
    await postIdea(heads.GH, africa.breakoutId, "We came late.");
    await bringBack(chair, agendaItemId);
    expect(await meeting.correct("GH")).toBe("OK");
    expect([await attendedAt(chair, meeting), await attendedAt(chair, africa)]).toEqual([
      "KE NG TZ ZM",
      "GH KE NG TZ ZM",
    ]);
    expect((await recountAfter(server, conferenceId)).findings).toEqual([]);
  });
});

describe("a slip that splits have copied", () => {
  it("leaves all regions with its correction in the plenary, and does not come back with the return", async () => {
    const meeting = await arrange("ZM KE FR");
    const { chair, agendaItemId, idOf, conferenceId } = meeting;
    await meeting.mark("ZM KE FR", true);
    await meeting.open();
    await split(chair, agendaItemId);
    await bringBack(chair, agendaItemId);
    const { AFRICA: africa, EUROPE: europe } = await split(chair, agendaItemId);
    const regionId = (await idsByCode(server, conferenceId))("EUROPE");
    await change(chair, "changeDelegation", { delegationId: idOf("KE"), regionId });
    expect(await meeting.correct("KE")).toBe("OK");
    expect(await presentAt(chair, europe)).toBe("FR");
    await bringBack(chair, agendaItemId);
    expect(await meeting.state()).toEqual({ present: "FR ZM", attended: "FR ZM" });
    expect([await attendedAt(chair, africa), await attendedAt(chair, europe)]).toEqual(["ZM", "FR"]);
  });

  it("can be corrected at a region alone, also after the delegation has moved", async () => {
    const meeting = await arrange("ZM KE FR");
    const { chair, agendaItemId, idOf, conferenceId } = meeting;
    await meeting.mark("ZM KE FR", true);
    await meeting.open();
    const { AFRICA: africa, EUROPE: europe } = await split(chair, agendaItemId);
    const regionId = (await idsByCode(server, conferenceId))("EUROPE");
    await change(chair, "changeDelegation", { delegationId: idOf("KE"), regionId });
    const inAfrica = (input) => outcomeOf(chair, "callAttendance", { ...input, roundTableId: africa.roundTableId });
    expect(await inAfrica(meeting.call("KE", { isPresent: false }))).toBe("NOT_FOUND");
    expect([await inAfrica(meeting.mistaken("FR")), await inAfrica(meeting.mistaken("KE"))]).toEqual([
      "NOT_FOUND",
      "OK",
    ]);
    const attended = await Promise.all([africa, europe, meeting].map((place) => attendedAt(chair, place)));
    expect(attended).toEqual(["ZM", "FR KE", "FR KE ZM"]);
  });
});

it("a delegation that names priorities at its region has attended, also in the plenary's record", async () => {
  const meeting = await arrange("ZM KE NG");
  const { chair, heads, roundTableId, agendaItemId } = meeting;
  await meeting.checkIn("ZM");
  await meeting.open();
  const { AFRICA: africa } = await split(chair, agendaItemId);
  const { rankingId, topicIds } = await rank(chair, heads.ZM, africa, ["Water", "Money"]);
  await change(heads.KE, "namePriorities", { rankingId, topicIds });
  await bringBack(chair, agendaItemId);
  for (const id of [roundTableId, africa.roundTableId])
    expect((await recordOf(chair, id)).join(" ")).toMatch(/2 of 3 member delegations attended\.(?! Further)/);
});

describe("check-ins of earlier days", () => {
  const earlyAt = async (client, roundTableId) => {
    const fields = "earlyCheckIns { delegation { country { code } } }";
    const { earlyCheckIns } = await read(client, "roundTable", roundTableId, fields);
    return earlyCheckIns?.map(({ delegation }) => delegation.country.code).join(" ") ?? null;
  };

  it("are shown to staff and cleared in one call before the opening; those of today stay", async () => {
    const meeting = await arrange("GH KE NG TZ UG ZM");
    const { chair, heads, roundTableId, agendaItemId } = meeting;
    const colleague = await meeting.addColleague("NG");
    for (const code of ["GH", "KE", "NG", "TZ", "ZM"]) await meeting.checkIn(code);
    for (const code of ["KE", "TZ"]) await meeting.checkOut(code);
    await meeting.checkIn("KE");
    await backdateCheckIns(server, roundTableId);
    await postIdea(heads.ZM, await openBreakout(chair, agendaItemId), "Our ports have no scanners.");
    await meeting.checkIn("UG");
    await change(colleague, "checkIn", { roundTableId });
    expect([await earlyAt(chair, roundTableId), await earlyAt(heads.UG, roundTableId)]).toEqual(["GH KE NG ZM", null]);

    const clearing = { roundTableId, entries: [] };
    await change(chair, "callAttendance", clearing);
    expect(await meeting.state()).toEqual({ present: "NG UG", attended: "" });
    await meeting.checkIn("ZM");
    expect(await earlyAt(chair, roundTableId)).toBe("");
    const { seats } = await read(chair, "roundTable", roundTableId, "seats { firstCheckedInAt }");
    expect(Date.now() - Date.parse(seats[2].firstCheckedInAt)).toBeLessThan(80 * 86_400_000);

    await meeting.open();
    await backdateCheckIns(server, roundTableId, 1);
    expect(await earlyAt(chair, roundTableId)).toBe("");
    expect(await meeting.state()).toEqual({ present: "NG UG ZM", attended: "NG UG ZM" });
  });

  it("do not come into the plenary through a region that a split opens and clears", async () => {
    const meeting = await arrange("ZM KE");
    const { chair, heads, conferenceId, agendaItemId, idOf } = meeting;
    const regionId = (await change(chair, "createRegion", { conferenceId, name: "Africa" }, "region { id }")).region.id;
    for (const code of ["ZM", "KE"]) await change(chair, "changeDelegation", { delegationId: idOf(code), regionId });
    const regional = { conferenceId, regionId, title: "Africa" };
    const roundTableId = (await change(chair, "createRoundTable", regional, "roundTable { id }")).roundTable.id;
    for (const code of ["ZM", "KE"]) await change(heads[code], "checkIn", { roundTableId });
    await backdateCheckIns(server, roundTableId);
    await meeting.checkIn("ZM");
    await meeting.open();
    await split(chair, agendaItemId);
    expect([await presentAt(chair, { roundTableId }), await attendedAt(chair, { roundTableId })]).toEqual(["ZM", "ZM"]);
    await bringBack(chair, agendaItemId);
    expect(await meeting.state()).toEqual({ present: "ZM", attended: "ZM" });

    // As a region that lacked the quorum to open, on the next day.
    await server.sql("UPDATE round_table SET state = 'SCHEDULED' WHERE id = $1", [roundTableId]);
    await backdateCheckIns(server, roundTableId, 1);
    expect(await earlyAt(chair, roundTableId)).toBe("");
  });
});
