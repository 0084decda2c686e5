import { describe, expect, it } from "@jest/globals";
import { saveSittings } from "../support/bilaterals.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { delegationsOf } from "../support/delegations.js";
import { announce, followNotices, kindsOf, noticesOf, untilUnread } from "../support/notices.js";
import { openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";
import { step } from "../support/step.js";
import { proposeText } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

async function build(): Promise<{ conference: TestConference; secretariat: Client; kenya: Client; zambia: Client }> {
  const conference = await buildConference(server, {
    africanDelegations: 3,
    furtherDelegates: ["ALTERNATE", "ADVISER"],
  });
  const [secretariat, kenya, zambia] = await Promise.all(["secretariat", "head-ke", "head-zm"].map(conference.as));
  return { conference, secretariat: secretariat!, kenya: kenya!, zambia: zambia! };
}

const markRead = (client: Client, noticeId: string, includeOlder = false): Promise<any> =>
  client.mutate("markNoticesRead", { noticeId, includeOlder }, "viewer { unreadNoticeCount }");

const nodeOf = async (client: Client, id: string): Promise<unknown> =>
  (await client.send("query($id: ID!) { node(id: $id) { __typename } }", { id })).data.node;

/** The tables that a notice or a read mark must not change. */
async function storedAbout({ id }: TestConference): Promise<unknown> {
  return server.sql(
    `SELECT (SELECT json_agg(t ORDER BY topic_id) FROM live_topic t WHERE scope_id = $1) AS topics,
            (SELECT count(*) FROM rate_counter JOIN round_table t ON t.id = round_table_id WHERE conference_id = $1) AS counters`,
    [id],
  );
}

describe("notices", () => {
  it("bring announcements to those whom they concern, with read marks for all devices", async () => {
    const { conference, secretariat, kenya, zambia } = await build();
    const { id: conferenceId, roundTableIds } = conference;
    const roundTableId = roundTableIds.get("africa");
    const [phone, laptop] = [await followNotices(kenya), await followNotices(kenya, "stream")];
    const nothing = { isFirst: false, notices: [], readIds: [], removedIds: [] };
    expect(phone.messages).toEqual([{ data: { myNotices: { ...nothing, isFirst: true, unreadCount: 0 } } }]);
    await expectSuccess(secretariat.mutate("openHallScreen", { roundTableId }));
    const texts = [
      { locale: "EN", text: "Photo at noon." },
      { locale: "FR", text: "Photo à midi." },
    ];
    const forAll = await announce(secretariat, conferenceId, "", { texts, idempotencyKey: "photo" });

    await step("a retry sends nothing more, and the message has the text", async () => {
      expect(await announce(secretariat, conferenceId, "", { texts, idempotencyKey: "photo" })).toBe(forAll);
      const announcement = { id: forAll, text: "Photo à midi.", textLocale: "FR" };
      for (const device of [phone, laptop])
        expect(await untilUnread(device, 1)).toMatchObject({ notices: [{ kind: "ANNOUNCEMENT", announcement }] });
      const screens = "SELECT FROM notice JOIN hall_screen USING (participation_id) WHERE conference_id = $1";
      expect(await server.sql(screens, [conferenceId])).toEqual([]);
    });
    const forAfrica = await announce(secretariat, conferenceId, "Bring your headsets.", { roundTableId });
    await step("another region learns nothing", async () => {
      const [one, two] = [["ANNOUNCEMENT"], ["ANNOUNCEMENT", "ANNOUNCEMENT"]];
      const expected = { "adviser1-zm": two, "observer-africa": two, "head-ca": one, secretariat: [] };
      expect(await kindsOf(conference, Object.keys(expected))).toEqual(expected);
      const canada = await conference.as("head-ca");
      expect([await nodeOf(canada, forAfrica), await nodeOf(kenya, forAfrica)]).toEqual([
        null,
        { __typename: "Announcement" },
      ]);
      const withdraw = (client: Client) => client.mutate("withdrawAnnouncement", { announcementId: forAfrica });
      expect([(await withdraw(canada)).code, (await withdraw(kenya)).reason]).toEqual([
        "NOT_FOUND",
        "SECRETARIAT_ONLY",
      ]);
    });
    await announce(secretariat, conferenceId, "Buses leave at six.");
    const [third, second, first] = await noticesOf(kenya);
    expect(second.announcement).toEqual({ id: forAfrica, text: "Bring your headsets.", textLocale: "EN" });

    await step("pages follow each other", async () => {
      const query = `query($after: String) { viewer { notices(first: 2, after: $after) { nodes { id } pageInfo { endCursor hasNextPage } } } }`;
      const one = (await kenya.send(query)).data.viewer.notices;
      const two = (await kenya.send(query, { after: one.pageInfo.endCursor })).data.viewer.notices;
      expect([...one.nodes, ...two.nodes]).toEqual([third, second, first].map(({ id }) => ({ id })));
      expect([one.pageInfo.hasNextPage, two.pageInfo.hasNextPage]).toEqual([true, false]);
    });
    await step("read marks are private, and stay out of the event log", async () => {
      await untilUnread(laptop, 3);
      const before = await storedAbout(conference);
      expect(await markRead(zambia, first.id)).toMatchObject({ code: "NOT_FOUND" });
      expect([await nodeOf(secretariat, first.id), await nodeOf(kenya, first.id)]).toEqual([
        null,
        { __typename: "Notice" },
      ]);
      expect(await markRead(kenya, second.id)).toMatchObject({ viewer: { unreadNoticeCount: 2 } });
      expect(await untilUnread(laptop, 2)).toEqual({ ...nothing, unreadCount: 2, readIds: [second.id] });
      await Promise.all([1, 2, 3].map(() => expectSuccess(markRead(kenya, second.id, true))));
      expect((await noticesOf(kenya)).map(({ isRead }) => isRead)).toEqual([false, true, true]);
      expect((await noticesOf(zambia)).map(({ isRead }) => isRead)).toEqual([false, false, false]);
      expect(await storedAbout(conference)).toEqual(before);
    });
    await step("a withdrawn announcement leaves all lists", async () => {
      await untilUnread(phone, 1);
      const input = { announcementId: third.announcement.id };
      await expectSuccess(mutateTwice(secretariat, "withdrawAnnouncement", input));
      await expectSuccess(secretariat.mutate("withdrawAnnouncement", input)); // a repeat also succeeds without a key
      expect(await untilUnread(phone, 0)).toEqual({ ...nothing, unreadCount: 0, removedIds: [third.id] });
      expect(await nodeOf(kenya, input.announcementId)).toBeNull();
    });
    await step("the audit trail has the announcements, and no notice", async () => {
      expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
      const entries = await server.sql("SELECT kind, content FROM trail_entry WHERE scope_id = $1", [conferenceId]);
      expect(
        entries
          .map(({ kind }) => kind)
          .filter((kind) => /ANNOUNCEMENT|NOTICE/.test(kind))
          .sort(),
      ).toEqual([...Array(3).fill("ANNOUNCEMENT_MADE"), "ANNOUNCEMENT_WITHDRAWN"]);
      expect(JSON.stringify(entries)).not.toMatch(new RegExp([first.id, second.id, "headsets"].join("|")));
    });
    await step("a program needs the scope", async () => {
      const answerWith = async (scope: string): Promise<string> => {
        const input = { conferenceId, name: scope, scopes: [scope] };
        const { token } = await expectSuccess(secretariat.mutate("createApiToken", input, "token"));
        const query = "mutation($input: MakeAnnouncementInput!) { makeAnnouncement(input: $input) { __typename } }";
        return JSON.stringify(await server.client(token).send(query, { input: { conferenceId, texts } }));
      };
      expect(await answerWith("PROGRAMME")).not.toContain("MakeAnnouncementSuccess");
      expect(await answerWith("ANNOUNCEMENTS")).toContain("MakeAnnouncementSuccess");
    });
    await step("bad input is refused with its cause", async () => {
      const make = async (input: object, client = secretariat) =>
        (await client.mutate("makeAnnouncement", { conferenceId, texts, ...input })).reason;
      expect(await make({}, kenya)).toBe("SECRETARIAT_ONLY");
      expect(await make({ texts: [] })).toBe("VALUE_MISSING");
      expect(await make({ texts: [{ locale: "EN", text: "x".repeat(501) }] })).toBe("VALUE_INVALID");
    });
    laptop.stop();
  });

  it("tell about mentions and replies only those who may read the comment, until it is withdrawn", async () => {
    const { conference, secretariat, kenya, zambia } = await build();
    const { id: roundTableId, recommendationId } = await openRoundTable(conference);
    const post = async (client: Client, body: string, parentId?: string): Promise<string> =>
      (await expectSuccess(client.mutate("postComment", { recommendationId, body, parentId }, "comment { id }")))
        .comment.id;
    const rapporteur = await conference.as("rapporteur-africa");
    const question = await post(kenya, "Who has tried this?");
    const commentId = await post(zambia, "@Kenya: we have, @Zambia and @Canada.", question);
    const expected = { "head-ke": ["REPLY"], "adviser1-ke": ["MENTION"], "head-zm": [], "head-ng": [], "head-ca": [] };
    expect(await kindsOf(conference, Object.keys(expected))).toEqual(expected);
    expect(await noticesOf(kenya)).toMatchObject([{ comment: { id: commentId }, roundTable: { id: roundTableId } }]);
    await expectSuccess(zambia.mutate("withdrawComment", { commentId }));
    expect(await kindsOf(conference, ["head-ke", "adviser1-ke"])).toEqual({ "head-ke": [], "adviser1-ke": [] });

    await step("a rapporteur who becomes an observer loses the notice, and gets no further one", async () => {
      const own = await post(rapporteur, "Is this wording right?");
      await post(zambia, "Yes.", own);
      expect(await noticesOf(rapporteur)).toHaveLength(1);
      const [{ id: appointmentId, participation_id: participationId }] = await server.sql(
        "SELECT id, participation_id FROM appointment WHERE round_table_id = $1 AND role = 'RAPPORTEUR'",
        [roundTableId],
      );
      await expectSuccess(secretariat.mutate("appoint", { roundTableId, participationId, role: "OBSERVER" }));
      await expectSuccess(secretariat.mutate("endAppointment", { appointmentId }));
      await post(kenya, "No.", own);
      expect(await noticesOf(rapporteur)).toEqual([]);
      expect(await server.sql("SELECT FROM notice WHERE participation_id = $1", [participationId])).toHaveLength(1);
    });
  });

  it("tell the sponsors of a text about an amendment, as long as they may see it", async () => {
    const { conference, secretariat, kenya, zambia } = await build();
    const africa = await openRoundTable(conference);
    const text = await proposeText(zambia, africa.agendaItemId);
    await expectSuccess(kenya.mutate("sponsorRecommendation", { recommendationId: text.id }));
    const input = { recommendationId: text.id, expectedVersion: 1, kind: "DELETE", paragraphId: text.paragraphIds[0] };
    const nigeria = await conference.as("head-ng");
    const { amendment } = await expectSuccess(nigeria.mutate("proposeAmendment", input, "amendment { id }"));
    const expected = { "adviser1-zm": ["AMENDMENT"], "head-ke": ["AMENDMENT"], "alternate-ng": [], secretariat: [] };
    expect(await kindsOf(conference, Object.keys(expected))).toEqual(expected);
    expect(await noticesOf(zambia)).toMatchObject([{ amendment, roundTable: { id: africa.id } }]);

    await step("a person who joins another delegation at the same round table loses the notice", async () => {
      const ids = await delegationsOf(secretariat, conference);
      const { delegateId, participationId } = ids.get("zm")!.delegates.get("adviser")!;
      await expectSuccess(secretariat.mutate("withdrawDelegate", { delegateId }));
      const added = { delegationId: ids.get("ng")!.id, participationId, function: "ADVISER" };
      await expectSuccess(secretariat.mutate("addDelegate", added));
      const { accessCode } = await expectSuccess(
        secretariat.mutate("issueAccessCode", { participationId }, "accessCode"),
      );
      expect(await noticesOf(await server.signIn(accessCode))).toEqual([]);
    });
    await step("a removed text takes its notices with it, also on a connected phone", async () => {
      const phone = await followNotices(kenya);
      const [{ id }] = await noticesOf(kenya);
      await expectSuccess(africa.chair.mutate("removeRecommendation", { recommendationId: text.id }));
      expect(await noticesOf(kenya)).toEqual([]);
      expect(await nodeOf(kenya, id)).toBeNull();
      expect(await untilUnread(phone, 0)).toMatchObject({ removedIds: [id] });
    });
  });

  it("tell only heads and alternates about a bilateral request, and leave nothing behind", async () => {
    const { conference, secretariat, kenya, zambia } = await build();
    const ids = await delegationsOf(secretariat, conference);
    const input = { delegationId: ids.get("ke")!.id };
    const rows = () =>
      server.sql(
        "SELECT n.* FROM notice n JOIN participation p ON p.id = participation_id WHERE conference_id = $1 ORDER BY n.id",
        [conference.id],
      );
    await announce(secretariat, conference.id, "Welcome.", { roundTableId: conference.roundTableIds.get("americas") });
    const before = [await storedAbout(conference), await rows()];
    const phone = await followNotices(kenya);
    for (const priority of ["WISH", "MUST"])
      await expectSuccess(zambia.mutate("requestBilateralMeeting", { ...input, priority }));
    const { notices } = await untilUnread(phone, 1);
    expect(notices).toMatchObject([{ kind: "BILATERAL_REQUEST", requester: { country: { code: "ZM" } } }]);
    const expected = { "alternate-ke": ["BILATERAL_REQUEST"], "adviser1-ke": [], "alternate-zm": [] };
    expect(await kindsOf(conference, Object.keys(expected))).toEqual(expected);
    await expectSuccess(markRead(kenya, notices[0].id));
    await expectSuccess(zambia.mutate("withdrawBilateralRequest", input));
    expect([await storedAbout(conference), await rows()]).toEqual(before);

    await step("an alternate who becomes an adviser loses the notice", async () => {
      await expectSuccess(zambia.mutate("requestBilateralMeeting", input));
      const alternate = await conference.as("alternate-ke");
      expect(await noticesOf(alternate)).toHaveLength(1);
      const { delegateId } = ids.get("ke")!.delegates.get("alternate")!;
      await expectSuccess(secretariat.mutate("changeDelegateFunction", { delegateId, function: "ADVISER" }));
      expect(await noticesOf(alternate)).toEqual([]);
    });
  });

  it("tell each person once about moved sittings, and only about those that the person may see", async () => {
    const { conference, secretariat, kenya } = await build();
    const query = `query($id: ID!) { conference(id: $id) { sittings { id kind room startsAt endsAt title roundTable { id } } } }`;
    const { data } = await secretariat.send(query, { id: conference.id });
    const stored = data.conference.sittings.map(({ roundTable, ...rest }: any) => ({
      ...rest,
      roundTableId: roundTable?.id,
    }));
    const [ceremony, africa, americas] = ["Main hall", "Room 1", "Room 2"].map((room) =>
      stored.find((one: any) => one.room === room),
    );
    const save = (...sittings: object[]) => saveSittings(secretariat, conference, sittings);
    const roomsOf = async (client: Client) =>
      (await noticesOf(client)).map(({ sittings }) => sittings.map(({ room }: any) => room));
    await save({ ...africa, title: "Only a new title" });
    expect(await noticesOf(kenya)).toEqual([]);

    await save({ ...africa, room: "Room 7" }, { ...americas, room: "Room 8" });
    await save({ ...ceremony, startsAt: "2019-04-09T06:30:00Z" });
    const [canada, observer] = [await conference.as("head-ca"), await conference.as("observer-africa")];
    expect(await roomsOf(kenya)).toEqual([["Main hall", "Room 7"]]);
    expect(await roomsOf(canada)).toEqual([["Main hall", "Room 8"]]);

    await step("a cancelled round table cancels its sitting; a read notice stays", async () => {
      await expectSuccess(markRead(canada, (await noticesOf(canada))[0].id));
      await expectSuccess(
        secretariat.mutate("cancelRoundTable", { roundTableId: americas.roundTableId, reason: "Storm." }),
      );
      expect(await noticesOf(canada)).toMatchObject([
        { sittings: [{ room: "Room 8", isCancelled: true }] },
        { isRead: true },
      ]);
    });
    await step("a lost admission hides the sittings and the announcements of that round table", async () => {
      await announce(secretariat, conference.id, "For Africa.", { roundTableId: africa.roundTableId });
      const [{ id, participation_id: participationId }] = await server.sql(
        "SELECT id, participation_id FROM appointment WHERE round_table_id = $1 AND role = 'OBSERVER'",
        [africa.roundTableId],
      );
      const roundTableId = conference.roundTableIds.get("plenary");
      await expectSuccess(secretariat.mutate("appoint", { roundTableId, participationId, role: "OBSERVER" }));
      const phone = await followNotices(observer);
      await expectSuccess(secretariat.mutate("endAppointment", { appointmentId: id }));
      const left = [{ sittingCount: 1, sittings: [{ room: "Main hall" }] }];
      expect(await noticesOf(observer)).toMatchObject(left);
      expect(await untilUnread(phone, 1)).toMatchObject({ notices: left });
    });
    await step("a person keeps the last 50 of a kind, and these displace no other kind", async () => {
      await server.sql(
        `INSERT INTO notice (id, participation_id, kind, round_table_id, announcement_id, created_at)
         SELECT gen_random_uuid(), participation_id, kind, round_table_id, announcement_id, created_at - n * interval '1 second'
         FROM notice, generate_series(1, 49) n WHERE id = $1`,
        [(await noticesOf(kenya))[0].id],
      );
      const before = await noticesOf(kenya);
      const oldest = before.findLast(({ kind }) => kind === "ANNOUNCEMENT");
      const id = await announce(secretariat, conference.id, "One more.");
      const [newest, ...others] = await noticesOf(kenya);
      expect([before.length, newest.announcement.id]).toEqual([51, id]);
      expect(others).toEqual(before.filter((one) => one !== oldest));
    });
  });
});
