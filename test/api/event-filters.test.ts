import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client, Watch } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { keepAccess } from "../support/keep-access.js";
import { metricOf } from "../support/metrics.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { propose } from "../support/plenary.js";
import { ask, openPresentation } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { endCodesOf } from "../support/viewers.js";

const EVENTS = `subscription E($id: ID!, $after: String, $filterBy: RoundTableEventFilter) {
  roundTableEvents(roundTableId: $id, after: $after, filterBy: $filterBy) {
    __typename seq ... on CommentEvent { comment { body } } } }`;

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;

const cursorNow = async (): Promise<string> =>
  (await roundTable.chair.send("query($id: ID!) { roundTable(id: $id) { liveCursor } }", { id: roundTable.id })).data
    .roundTable.liveCursor;
const follow = (client: Client, after: string, filterBy: object | null): Watch =>
  client.subscribe(EVENTS, { id: roundTable.id, after, filterBy });
const comment = (recommendationId: string, body: string, audience?: string) =>
  roundTable.chair.execute("PostComment", { recommendationId, body, audience });
/** The body of each comment, and the type of every other event. */
const summaryOf = ({ messages }: Watch): string[] =>
  messages.map(({ data: { roundTableEvents: event } }) => event.comment?.body ?? event.__typename);

function expectNoGap({ messages }: Watch, after: string): void {
  const positions = messages.map(({ extensions }) => extensions.live);
  expect(positions.map(({ previous }) => previous)).toEqual(
    [after, ...positions.map(({ cursor }) => cursor)].slice(0, -1),
  );
}

async function open(): Promise<void> {
  conference = await buildConference(server, { africanDelegations: 3 });
  roundTable = await openRoundTable(conference);
}

describe("a filter of events", () => {
  const BALLOT = ["BallotOpenedEvent", "VoteCastEvent", "BallotClosedEvent"];
  const ON_THE_ITEM = [
    "SpeakersListOpenedEvent",
    "FloorRequestedEvent",
    "PresentationChangedEvent",
    "PresentationChangedEvent",
    "AudienceQuestionAskedEvent",
  ];
  const ids: Record<string, string> = {};
  const CASES: [string, string, () => object, string[]][] = [
    [
      "kinds",
      "head-ke",
      () => ({ kinds: ["VOTE_CAST", "COMMENT_POSTED"] }),
      ["private", "public", "other", "VoteCastEvent"],
    ],
    [
      "kinds to leave out",
      "head-ke",
      () => ({ exceptKinds: ["ANY_COMMENT", "RECOMMENDATION_PROPOSED"] }),
      [...ON_THE_ITEM, ...BALLOT],
    ],
    ["an interface", "head-ke", () => ({ kinds: ["ANY_BALLOT"] }), BALLOT],
    ["a text", "head-ke", () => ({ recommendationIds: [ids.text!.toUpperCase()] }), ["private", "public", ...BALLOT]],
    ["a text and a kind", "head-ke", () => ({ recommendationIds: [ids.other], kinds: ["ANY_COMMENT"] }), ["other"]],
    [
      "an agenda item",
      "head-ke",
      () => ({ agendaItemIds: [ids.item] }),
      ["private", "public", "other", ...ON_THE_ITEM, ...BALLOT],
    ],
    ["another agenda item", "head-ke", () => ({ agendaItemIds: [ids.nextItem] }), ["RecommendationProposedEvent"]],
    [
      "a text, without comments that the viewer may not read",
      "observer-africa",
      () => ({ recommendationIds: [ids.text] }),
      ["public", ...BALLOT],
    ],
    [
      "an agenda item, without such comments",
      "observer-africa",
      () => ({ agendaItemIds: [ids.item], kinds: ["ANY_COMMENT"] }),
      ["public"],
    ],
    ["an unknown id", "head-ke", () => ({ recommendationIds: [randomUUID()] }), []],
    ["an empty list", "head-ke", () => ({ kinds: [] }), []],
  ];
  const live = new Map<string, Watch>();
  const clients = new Map<string, Client>();
  let start: string;

  beforeAll(async () => {
    await open();
    const { chair, heads, agendaItemId, recommendationId, id } = roundTable;
    const head = heads.get("head-ke")!;
    const { data } = await chair.run("Room", { roundTableId: id });
    const other = await propose(roundTable, "head-ng", { title: "Another text", text: "Text." });
    Object.assign(ids, {
      text: recommendationId,
      other,
      item: agendaItemId,
      nextItem: data.roundTable.agendaItems[1].id,
    });
    for (const ref of ["head-ke", "observer-africa"]) clients.set(ref, await conference.as(ref));
    start = await cursorNow();
    for (const [title, ref, filterBy] of CASES) live.set(title, follow(clients.get(ref)!, start, filterBy()));
    await eventually(async () => (await metricOf(server, "subscriptions_active")) === CASES.length);
    await comment(recommendationId, "private");
    await comment(recommendationId, "public", "PUBLIC");
    await comment(other, "other");
    await propose({ ...roundTable, agendaItemId: ids.nextItem! }, "head-ng", { title: "Later", text: "Text." });
    await chair.mutate("openSpeakersList", { agendaItemId });
    await head.mutate("requestFloor", { agendaItemId, kind: "STATEMENT" });
    await ask(head, await openPresentation(chair, agendaItemId), "Why?");
    const ballotId = await openBallot(roundTable);
    await head.execute("CastVote", { ballotId, choice: "FOR" });
    await chair.mutate("closeBallot", { ballotId });
    // A subscription that starts from now on completes after the last event, so that a test sees all that it sends.
    await server.sql("UPDATE live_topic SET ended = true WHERE topic_id = $1", [id]);
  });

  it.each(CASES)("selects by %s, live and from the database, without a gap", async (title, ref, filterBy, expected) => {
    const resumed = follow(clients.get(ref)!, start, filterBy());
    expect(await resumed.ended).toBeNull();
    expect(summaryOf(resumed)).toEqual(expected);
    await live.get(title)!.until(expected.length);
    live.get(title)!.stop();
    expect(live.get(title)!.messages).toEqual(resumed.messages);
    expectNoGap(resumed, start);
  });

  it.each([
    ["BAD_USER_INPUT", { recommendationIds: ["first"] }],
    ["BAD_USER_INPUT", { kinds: ["VoteCastEvent"] }],
    ["LIMIT_EXCEEDED", { agendaItemIds: Array.from({ length: 101 }, () => randomUUID()) }],
  ])("is refused with %s", async (code, filterBy) => {
    expect(await endCodesOf(follow(roundTable.chair, start, filterBy))).toEqual([code]);
  });
});

describe("filtered subscriptions", () => {
  beforeAll(open);

  it("share one execution, although each was last sent another event", async () => {
    const filterBy = { recommendationIds: [roundTable.recommendationId] };
    const followers: [Watch, string][] = [];
    for (const head of roundTable.heads.values()) {
      await propose(roundTable, "head-ng", { title: "Skipped", text: "Text." });
      const after = await cursorNow();
      followers.push([follow(head, after, filterBy), after]);
    }
    await eventually(async () => (await metricOf(server, "subscriptions_active")) === followers.length);
    const executions = await metricOf(server, "live_executions_total");
    await comment(roundTable.recommendationId, "for all");
    for (const [watch, after] of followers) {
      await watch.until(1);
      watch.stop();
      expectNoGap(watch, after);
    }
    expect(await metricOf(server, "live_executions_total")).toBe(executions + 1);
    await eventually(async () => (await metricOf(server, "subscriptions_active")) === 0);
  });

  it("resume past 25,000 other events with two statements and without executing them", async () => {
    const after = await cursorNow();
    // Events without marks, as an old release stored them. The audit trail is told that it has them.
    await server.sql(
      `WITH t AS (UPDATE live_topic SET last_seq = last_seq + 25000, mark = 0 WHERE topic_id = $1 RETURNING *),
            taken AS (INSERT INTO live_taken (topic_id, seq) SELECT topic_id, last_seq FROM t ON CONFLICT (topic_id) DO UPDATE SET seq = excluded.seq)
       INSERT INTO live_event (scope_id, topic_id, seq, mark, prior, kind, body)
       SELECT scope_id, topic_id, last_seq - n, 0, 0, 'TURNOUT_CHANGED', jsonb_build_object('ballotId', topic_id) FROM t, generate_series(0, 24999) n`,
      [roundTable.id],
    );
    await comment(roundTable.recommendationId, "at last");
    for (const filterBy of [{ kinds: ["ANY_COMMENT"] }, { agendaItemIds: [roundTable.agendaItemId] }]) {
      const counts = () =>
        Promise.all(["live_page_reads_total", "live_executions_total"].map((name) => metricOf(server, name)));
      const before = await counts();
      const watch = follow(roundTable.chair, after, filterBy);
      await watch.until(1);
      watch.stop();
      await eventually(async () => (await metricOf(server, "subscriptions_active")) === 0);
      expect(summaryOf(watch)).toEqual(["at last"]);
      expectNoGap(watch, after);
      expect((await counts()).map((count, index) => count - before[index]!)).toEqual([2, 1]);
    }
  });

  it("end with the admission, although the filter leaves out that event", async () => {
    const [secretariat, observer] = [await conference.as("secretariat"), await conference.as("observer-africa")];
    const watch = follow(observer, await cursorNow(), { kinds: ["COMMENT_POSTED"] });
    await comment(roundTable.recommendationId, "before", "PUBLIC");
    await watch.until(1);
    const { data } = await secretariat.send("query($id: ID!) { roundTable(id: $id) { appointments { id role } } }", {
      id: roundTable.id,
    });
    const appointmentId = data.roundTable.appointments.find(({ role }: any) => role === "OBSERVER").id;
    await keepAccess(server, observer);
    await secretariat.mutate("endAppointment", { appointmentId });
    expect([await endCodesOf(watch), watch.messages.length]).toEqual([["REVOKED"], 1]);
  });
});
