import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { agendaItemIds, createTopic, openBreakout, openRanking, postIdea, readNode } from "../support/breakout.js";
import type { Client, Watch } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable;
let chair: Client, zambia: Client, kenya: Client;
let itemIds: string[];

async function openConference(): Promise<void> {
  conference = await buildConference(server, { africanDelegations: 2, furtherItems: 8 });
  africa = await openRoundTable(conference);
  chair = africa.chair;
  [zambia, kenya] = [...africa.heads.values()] as [Client, Client];
  itemIds = (await agendaItemIds(chair, africa.id)).filter((id) => id !== africa.agendaItemId);
}

const expectProof = async (): Promise<void> =>
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);

async function newBreakout(settings: object = {}) {
  const agendaItemId = itemIds.pop()!;
  const breakoutId = await openBreakout(chair, agendaItemId, settings);
  const ideaId = await postIdea(zambia, breakoutId, "The line to our border posts fails.");
  const [topicId, otherId] = [await createTopic(chair, breakoutId, "A"), await createTopic(chair, breakoutId, "B")];
  const send = (mutation: string, input: object = {}, by: Client = chair) =>
    by.mutate(mutation, { breakoutId, ...input }, "breakout { timerEndsAt }");
  const read = () => readNode(kenya, breakoutId, "Breakout", "shownIdea { id } shownTopic { id } timerEndsAt");
  return { agendaItemId, breakoutId, ideaId, topicId, otherId, send, read };
}

const NOTHING = { shownIdea: null, shownTopic: null, timerEndsAt: null };

/** Returns what the events tell a delegate about the screens. */
async function told(work: () => Promise<unknown>): Promise<object[]> {
  const fields = `... on ShownInBreakoutEvent { shownIdeaId shownTopicId actor { id } }
    ... on BreakoutTimerChangedEvent { timerEndsAt }`;
  const events = await eventsDuring(africa, work, fields, kenya);
  return events.flatMap(({ __typename, ...rest }) => (/^(ShownIn|BreakoutTimer)/.test(__typename) ? [rest] : []));
}
const shown = (shownIdeaId: string | null, shownTopicId: string | null = null) => ({
  shownIdeaId,
  shownTopicId,
  actor: null,
});

describe("what the chair shows", () => {
  beforeAll(openConference);
  afterAll(expectProof);

  it("is one idea or one topic, and a repetition causes no event", async () => {
    const { ideaId, topicId, send, read } = await newBreakout();
    const steps = [
      [{ ideaId }, { shownIdea: { id: ideaId } }],
      [{ topicId }, { shownTopic: { id: topicId } }],
      [{}, {}],
    ];
    const events = await told(async () => {
      for (const [input, state] of steps.flatMap((step) => [step, step])) {
        await expectSuccess(send("showInBreakout", input));
        expect(await read()).toEqual({ ...NOTHING, ...state });
      }
    });
    expect(events).toEqual([shown(ideaId), shown(null, topicId), shown(null)]);
  });

  it("must be a part of this open breakout, and only the chair chooses it", async () => {
    const [{ ideaId, topicId, otherId, send }, foreign] = [await newBreakout(), await newBreakout()];
    expect(await send("showInBreakout", { ideaId }, zambia)).toMatchObject({ reason: "CHAIR_ONLY" });
    expect(await send("showInBreakout", { ideaId, topicId })).toMatchObject({ reason: "VALUES_CONFLICT" });
    await expectSuccess(zambia.mutate("withdrawIdea", { ideaId }));
    for (const input of [{ ideaId }, { ideaId: foreign.ideaId }, { topicId: foreign.topicId }, { ideaId: "one" }])
      expect(await send("showInBreakout", input)).toMatchObject({ code: "NOT_FOUND" });
    await expectSuccess(chair.mutate("deleteIdeaTopic", { topicId }));
    expect(await send("showInBreakout", { topicId })).toMatchObject({ reason: "TOPIC_REMOVED" });
    await expectSuccess(send("closeBreakout"));
    expect(await send("showInBreakout", { topicId: otherId })).toMatchObject({ reason: "BREAKOUT_CLOSED" });
    await expectSuccess(send("showInBreakout"));
  });

  it("goes when the idea is withdrawn or erased, and does not give away a hidden name", async () => {
    const { breakoutId, ideaId, send, read } = await newBreakout({ hidesNames: true });
    await expectSuccess(send("showInBreakout", { ideaId }));
    const { shownIdea } = await readNode(kenya, breakoutId, "Breakout", "shownIdea { delegation { id } }");
    expect(shownIdea).toEqual({ delegation: null });
    expect(await told(() => zambia.mutate("withdrawIdea", { ideaId }))).toEqual([shown(null)]);
    const textId = await postIdea(kenya, breakoutId, "A name that must go");
    await expectSuccess(send("showInBreakout", { ideaId: textId }));
    const secretariat = await conference.as("secretariat");
    expect(await told(() => expectSuccess(secretariat.mutate("eraseText", { textId })))).toEqual([shown(null)]);
    expect(await read()).toEqual(NOTHING);
  });

  it("follows an idea to another delegation and a topic into a merge, and goes with a deleted topic", async () => {
    const { breakoutId, topicId, otherId, send, read } = await newBreakout();
    const idOf = async (head: Client): Promise<string> =>
      (await readNode(head, africa.id, "RoundTable", "myAdmission { delegation { id } }")).myAdmission.delegation.id;
    const ideaId = await postIdea(chair, breakoutId, "Said aloud", { delegationId: await idOf(zambia) });
    await expectSuccess(send("showInBreakout", { ideaId }));
    const edit = { ideaId, kind: "CHALLENGE", body: "Said aloud", locale: "EN", delegationId: await idOf(kenya) };
    const { idea } = await chair.mutate("editIdea", edit, "idea { id }");
    expect(await read()).toEqual({ ...NOTHING, shownIdea: idea });

    await expectSuccess(send("showInBreakout", { topicId }));
    const merge = () => chair.mutate("mergeIdeaTopics", { topicId, intoTopicId: otherId });
    expect(await told(merge)).toEqual([shown(null, otherId)]);
    expect(await told(() => expectSuccess(send("showInBreakout", { topicId })))).toEqual([]);
    expect(await told(() => chair.mutate("deleteIdeaTopic", { topicId: otherId }))).toEqual([shown(null)]);
  });
});

describe("with hidden names, the support of a delegation", () => {
  beforeAll(openConference);

  it("reaches its own people, and nobody else", async () => {
    const { breakoutId, ideaId: ofZambia } = await newBreakout({ hidesNames: true });
    const ofKenya = await postIdea(kenya, breakoutId, "Training");
    const { liveCursor: after } = await readNode(chair, africa.id, "RoundTable", "liveCursor");
    const query = `subscription ($id: ID!, $after: String) {
      myIdeaSupport(roundTableId: $id, after: $after) { changes { ideaId isSupported } } }`;
    const follow = (client: Client) => client.subscribe(query, { id: africa.id, after });
    const support = (by: Client, ideaId: string, isSupported: boolean) =>
      expectSuccess(by.mutate("supportIdea", { ideaId, isSupported }));
    const expectOwn = async (watch: Watch): Promise<void> => {
      await watch.until(2);
      watch.stop();
      expect(watch.messages.map(({ data }) => data.myIdeaSupport.changes)).toEqual(
        [true, false].map((isSupported) => [{ ideaId: ofKenya, isSupported }]),
      );
    };
    const live = follow(zambia);
    await Promise.all([support(kenya, ofZambia, true), support(zambia, ofKenya, true)]); // usually one event
    await support(kenya, ofZambia, false);
    await support(zambia, ofKenya, false);
    await expectOwn(live);
    await expectOwn(follow(zambia)); // from the database
    const staff = follow(await conference.as("secretariat"));
    await staff.until(1);
    expect(JSON.stringify(staff.messages)).toContain("NOT_FOUND");
  });
});

describe("the timer", () => {
  beforeAll(openConference);
  afterAll(expectProof);

  const serverTime = async (): Promise<number> => Date.parse((await chair.send("{ serverTime }")).data.serverTime);
  /** Expects that a mutation makes the timer end so many seconds after the database has executed it. */
  async function expectEndIn(seconds: number, mutate: () => Promise<any>): Promise<string> {
    const [before, { breakout }, after] = [await serverTime(), await mutate(), await serverTime()];
    const start = Date.parse(breakout.timerEndsAt) - 1000 * seconds;
    expect([before <= start, start <= after]).toEqual([true, true]);
    return breakout.timerEndsAt;
  }

  it("is set and extended once, however often a request is sent", async () => {
    const { send, read } = await newBreakout();
    const [set, extend] = [300, 60].map((seconds) => ({ seconds, idempotencyKey: randomUUID() }));
    let [first, later] = ["", ""];
    const events = await told(async () => {
      first = await expectEndIn(300, () => send("setBreakoutTimer", set));
      later = new Date(Date.parse(first) + 60_000).toISOString();
      await Promise.all([1, 2, 3].map(() => expectSuccess(send("extendBreakoutTimer", extend))));
      await expectSuccess(send("setBreakoutTimer", set));
      expect((await read()).timerEndsAt).toBe(later);
      for (const _ of [1, 2]) await expectSuccess(send("stopBreakoutTimer"));
    });
    expect(events).toEqual([first, later, null].map((timerEndsAt) => ({ timerEndsAt })));
  });

  it("closes nothing, and after its end one more minute counts from now", async () => {
    const { breakoutId, topicId, send } = await newBreakout();
    const rankingId = await openRanking(chair, breakoutId);
    await expectSuccess(send("setBreakoutTimer", { seconds: 30 }));
    await server.advanceClock(120);
    await postIdea(kenya, breakoutId, "A late idea");
    await expectSuccess(kenya.mutate("namePriorities", { rankingId, topicIds: [topicId] }));
    await expectEndIn(60, () => send("extendBreakoutTimer", { seconds: 60 }));
  });

  it("is only for the chair of an open breakout, and for up to an hour at a time", async () => {
    const { send } = await newBreakout();
    const minute = { seconds: 60 };
    expect(await send("extendBreakoutTimer", minute)).toMatchObject({ reason: "NO_TIMER" });
    await expectSuccess(send("setBreakoutTimer", { seconds: 3600 }));
    expect(await send("stopBreakoutTimer", {}, zambia)).toMatchObject({ reason: "CHAIR_ONLY" });
    for (const mutation of ["setBreakoutTimer", "extendBreakoutTimer"]) {
      expect(await send(mutation, minute, zambia)).toMatchObject({ reason: "CHAIR_ONLY" });
      for (const seconds of [0, 3601])
        expect(await send(mutation, { seconds })).toMatchObject({ reason: "VALUE_OUT_OF_RANGE" });
    }
    await expectSuccess(send("closeBreakout"));
    expect(await send("setBreakoutTimer", minute)).toMatchObject({ reason: "BREAKOUT_CLOSED" });
  });

  it("ends with its step of the breakout, like what is shown", async () => {
    const { agendaItemId, breakoutId, ideaId, send, read } = await newBreakout();
    let rankingId = "";
    const steps = [
      async () => (rankingId = await openRanking(chair, breakoutId)),
      () => expectSuccess(chair.mutate("closeRanking", { rankingId })),
      () => expectSuccess(send("closeBreakout")),
      async () => {
        await expectSuccess(chair.mutate("takeUpAgendaItem", { agendaItemId }));
        await expectSuccess(chair.mutate("deferAgendaItem", { agendaItemId }));
      },
    ];
    for (const step of steps) {
      await openBreakout(chair, agendaItemId);
      await expectSuccess(send("showInBreakout", { ideaId }));
      await expectSuccess(send("setBreakoutTimer", { seconds: 300 }));
      expect(await told(step)).toEqual([shown(null), { timerEndsAt: null }]);
      expect(await read()).toEqual(NOTHING);
    }
  });
});
