import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client, Watch } from "../support/client.js";
import { eventually } from "../support/eventually.js";
import { keepAccess } from "../support/keep-access.js";
import { metricOf } from "../support/metrics.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { endCodesOf, people, signInViewers, type Viewers } from "../support/viewers.js";

const FIELDS = `__typename seq roundTable { id } actor { id } ... on CommentEvent { comment { body } }
  ... on VoteEvent { tally { for } eligibleDelegation { id vote { choice } } }`;
const CONFERENCE = `subscription C($id: ID!, $after: [String!], $filterBy: RoundTableEventFilter) {
  events: conferenceEvents(conferenceId: $id, after: $after, filterBy: $filterBy) { ${FIELDS} } }`;
const ROUND_TABLE = `subscription R($id: ID!, $after: String) { events: roundTableEvents(roundTableId: $id, after: $after) { ${FIELDS} } }`;
const COMMENTS = { kinds: ["COMMENT_POSTED"] };

describe("the events of a conference", () => {
  const server = useServer();
  let viewers: Viewers;
  let africa: OpenRoundTable;
  let americas: OpenRoundTable;
  let secretariat: Client;
  beforeAll(async () => {
    viewers = await signInViewers(server);
    africa = await openRoundTable(viewers.conference);
    americas = await openRoundTable(viewers.conference, "americas", []);
    secretariat = viewers.as.secretariat;
  });

  const snapshotOf = async (client: Client): Promise<{ liveCursors: string[]; roundTables: any[] } | null> => {
    const query = "query($id: ID!) { conference(id: $id) { liveCursors roundTables { id liveCursor } } }";
    return (await client.send(query, { id: viewers.conference.id })).data.conference;
  };
  const cursorsOf = async (client: Client) => (await snapshotOf(client))!.liveCursors;
  const follow = (client: Client, after: string[] | null, filterBy?: object): Watch =>
    client.subscribe(CONFERENCE, { id: viewers.conference.id, after, filterBy });
  const comment = ({ chair, recommendationId }: OpenRoundTable, body: string) =>
    chair.execute("PostComment", { recommendationId, body });
  const from = ({ messages }: Watch, id: string) => messages.filter(({ data }) => data.events.roundTable.id === id);
  const bodiesFrom = (watch: Watch, { id }: OpenRoundTable) =>
    from(watch, id).map(({ data }) => data.events.comment?.body ?? data.events.__typename);
  const appoint = async (client: Client, { id }: OpenRoundTable): Promise<string> => {
    const { data } = await client.send("{ viewer { participations { id } } }");
    const input = { roundTableId: id, participationId: data.viewer.participations[0].id, role: "VICE_CHAIR" };
    return (await secretariat.mutate("appoint", input, "appointment { id }")).appointment.id;
  };
  const untilActive = (count: number) =>
    eventually(async () => (await metricOf(server, "subscriptions_active")) === count);

  it("show each person, on both transports, exactly what the round tables' own subscriptions show", async () => {
    const snapshots = await Promise.all(people.map((person) => snapshotOf(viewers.as[person])));
    const everyCursor = await cursorsOf(secretariat);
    await comment(africa, "in Africa");
    await comment(americas, "in the Americas");
    const ballotId = await openBallot(africa, { tallyVisibility: "HIDDEN" });
    await africa.heads.get("head-ke")!.execute("CastVote", { ballotId, choice: "FOR" });
    const seqOf = (cursor: string) => Number(Buffer.from(cursor, "base64url").toString().split(".")[1]);
    for (const [index, person] of people.entries()) {
      const [client, snapshot] = [viewers.as[person], snapshots[index]];
      const variables = { id: viewers.conference.id, after: everyCursor };
      const watches = [client.subscribe(CONFERENCE, variables), client.stream(CONFERENCE, variables)];
      if (!snapshot) {
        for (const watch of watches) expect([person, await endCodesOf(watch)]).toEqual([person, ["NOT_FOUND"]]);
        continue;
      }
      expect(snapshot.liveCursors).toEqual(snapshot.roundTables.map(({ liveCursor }) => liveCursor));
      const now = await cursorsOf(client);
      const counts = now.map((cursor, place) => seqOf(cursor) - seqOf(snapshot.liveCursors[place]!));
      const total = counts.reduce((sum, count) => sum + count);
      for (const [place, { id, liveCursor }] of snapshot.roundTables.entries()) {
        const own = client.subscribe(ROUND_TABLE, { id, after: liveCursor });
        await Promise.all([own.until(counts[place]!), ...watches.map((watch) => watch.until(total))]);
        own.stop();
        for (const watch of watches) expect([person, from(watch, id)]).toEqual([person, own.messages]);
      }
      for (const watch of watches) {
        watch.stop();
        expect([person, watch.messages.length]).toEqual([person, total]);
      }
    }
    await untilActive(0);
  });

  it("resume each round table from its own cursor, and start one without a cursor at its next event", async () => {
    const first = follow(secretariat, await cursorsOf(secretariat), COMMENTS);
    for (const body of ["1", "2"]) for (const roundTable of [africa, americas]) await comment(roundTable, body);
    await first.until(4);
    first.stop();
    await untilActive(0);
    const cursorOf = ({ id }: OpenRoundTable, index: number) => from(first, id)[index].extensions.live.cursor;
    const both = follow(secretariat, [cursorOf(americas, 1), cursorOf(africa, 0)], COMMENTS);
    const one = follow(secretariat, [cursorOf(africa, 0)], COMMENTS);
    await untilActive(6);
    await comment(americas, "3");
    for (const watch of [both, one]) {
      await watch.until(2);
      watch.stop();
      expect([bodiesFrom(watch, africa), bodiesFrom(watch, americas)]).toEqual([["2"], ["3"]]);
    }
  });

  it("include a round table from the admission to its end, each time, while the others go on", async () => {
    const guest = viewers.as["facilitator of another region"];
    const watch = follow(guest, await cursorsOf(guest));
    await comment(americas, "started");
    await watch.until(1);
    for (const round of [1, 2]) {
      await comment(africa, "not for the guest");
      const appointmentId = await appoint(guest, africa);
      await comment(africa, `visit ${round}`);
      await eventually(() => bodiesFrom(watch, africa).includes(`visit ${round}`));
      await secretariat.mutate("endAppointment", { appointmentId });
    }
    await comment(africa, "not for the guest");
    await comment(americas, "still here");
    await eventually(() => bodiesFrom(watch, americas).includes("still here"));
    watch.stop();
    expect(bodiesFrom(watch, africa)).toEqual(["AdmissionGrantedEvent", "visit 1", "AdmissionGrantedEvent", "visit 2"]);
    await untilActive(0);
  });

  it("keep a round table when one of two admissions to it ends, without a gap", async () => {
    const appointmentId = await appoint(secretariat, africa);
    const after = await cursorsOf(secretariat);
    const watch = follow(secretariat, after);
    await comment(africa, "in two roles");
    await watch.until(1);
    await secretariat.mutate("endAppointment", { appointmentId });
    await comment(africa, "in one role");
    await watch.until(3);
    watch.stop();
    expect(bodiesFrom(watch, africa)).toEqual(["in two roles", "AdmissionEndedEvent", "in one role"]);
    const [first, second] = watch.messages.map(({ extensions }) => extensions.live);
    expect(second.previous).toBe(first.cursor);
  });

  it("include a round table that has admitted the viewer while the client was away", async () => {
    const guest = viewers.as["delegate of another region"];
    const after = await cursorsOf(guest);
    await comment(africa, "not for the guest");
    await appoint(guest, africa);
    await comment(africa, "while away");
    const watch = follow(guest, after);
    await watch.until(2);
    watch.stop();
    expect(bodiesFrom(watch, africa)).toEqual(["AdmissionGrantedEvent", "while away"]);
  });

  it("end with REVOKED when the last admission ends", async () => {
    const { observer } = viewers.as;
    await keepAccess(server, observer);
    const watch = follow(observer, await cursorsOf(observer));
    await comment(africa, "started");
    await watch.until(1);
    const { data } = await secretariat.send("query($id: ID!) { roundTable(id: $id) { appointments { id role } } }", {
      id: africa.id,
    });
    const appointmentId = data.roundTable.appointments.find(({ role }: any) => role === "OBSERVER").id;
    await secretariat.mutate("endAppointment", { appointmentId });
    expect([await endCodesOf(watch), watch.messages.length]).toEqual([["REVOKED"], 1]);
    expect(await endCodesOf(follow(observer, null))).toEqual(["NOT_FOUND"]);
  });

  it("refuse wrong cursors and unknown conferences", async () => {
    const [cursor] = (await cursorsOf(secretariat)) as [string];
    const ahead = Buffer.from(
      Buffer.from(cursor, "base64url")
        .toString()
        .replace(/\.\d+\./, ".999999."),
    ).toString("base64url");
    const codes = [["wrong"], [cursor, cursor], Array(101).fill(cursor), [ahead]].map((after) =>
      endCodesOf(follow(secretariat, after)),
    );
    const unknown = [randomUUID(), "x"].map((id) => endCodesOf(secretariat.subscribe(CONFERENCE, { id })));
    expect((await Promise.all([...codes, ...unknown])).flat()).toEqual([
      "BAD_USER_INPUT",
      "BAD_USER_INPUT",
      "LIMIT_EXCEEDED",
      "CURSOR_AHEAD",
      "NOT_FOUND",
      "NOT_FOUND",
    ]);
  });

  it("go on after one round table is cancelled", async () => {
    const watch = follow(secretariat, await cursorsOf(secretariat));
    const roundTableId = viewers.conference.roundTableIds.get("plenary")!;
    await secretariat.mutate("cancelRoundTable", { roundTableId, reason: "Storm." });
    await eventually(() => from(watch, roundTableId).at(-1)?.data.events.__typename === "RoundTableCancelledEvent");
    const later = follow(secretariat, await cursorsOf(secretariat));
    await comment(africa, "afterwards");
    for (const one of [watch, later]) await eventually(() => bodiesFrom(one, africa).includes("afterwards"));
  });
});
