import { beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { followRoundTable, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";

const RULES = rulesWith({
  code: "SPEAKING",
  languageGate: false,
  speaking: { seconds: 180, replySeconds: 60, repliesPerItem: 1, policy: "FEWEST_FIRST", observersLast: true },
});
const INTERVENTION =
  "intervention { id kind state position reason secondsAllotted secondsUsed endsAt isUpheld ruling }";

const server = useServer();
let conference: TestConference;
/** The plenary, in which an organisation has a seat as an observer. */
let roundTable: OpenRoundTable;
/** Items that were not discussed yet. Each test takes up a new one, because a speakers' list belongs to an item. */
let freshItems: string[];
let currentItemId: string;
beforeAll(async () => {
  conference = await buildConference(server, {
    africanDelegations: 4,
    furtherDelegates: ["ALTERNATE", "ADVISER"],
    furtherItems: 20,
    organisation: "United Organisations",
    rules: RULES,
  });
  roundTable = await openRoundTable(conference, "plenary", [...conference.africanHeads, "head-ca", "head-org"]);
  const { data } = await roundTable.chair.run("Room", { roundTableId: roundTable.id });
  freshItems = data.roundTable.agendaItems.slice(1).map((item: any) => item.id);
});
beforeEach(async () => {
  // Closing an item also ends the list of speakers that a failed test has left open.
  if (currentItemId) await roundTable.chair.mutate("closeAgendaItem", { agendaItemId: currentItemId });
  currentItemId = freshItems.shift()!;
  await roundTable.chair.execute("TakeUpAgendaItem", { agendaItemId: currentItemId });
});

const head = (country: string): Client => roundTable.heads.get(`head-${country}`)!;
const openList = () => roundTable.chair.mutate("openSpeakersList", { agendaItemId: currentItemId });
const requestFloor = (country: string, kind = "STATEMENT", more: object = {}) =>
  head(country).mutate("requestFloor", { agendaItemId: currentItemId, kind, ...more }, INTERVENTION);
const callSpeaker = (interventionId?: string) =>
  roundTable.chair.mutate("callSpeaker", { agendaItemId: currentItemId, interventionId }, INTERVENTION);
const change = (client: Client, mutation: string, interventionId: string, more: object = {}) =>
  client.mutate(mutation, { interventionId, ...more }, INTERVENTION);

/** Requests the floor, is called and starts to speak. Returns the intervention's id. */
async function startSpeaking(country: string, kind = "STATEMENT", more: object = {}): Promise<string> {
  const { intervention } = await requestFloor(country, kind, more);
  await callSpeaker(intervention.id);
  await change(roundTable.chair, "startSpeaking", intervention.id);
  return intervention.id as string;
}
async function speak(country: string, kind = "STATEMENT", more: object = {}): Promise<void> {
  await change(roundTable.chair, "endSpeech", await startSpeaking(country, kind, more));
}

/** Reads the speakers' list of an item, with the names of the delegations. */
async function readList({ chair, id } = roundTable, agendaItemId = currentItemId): Promise<any> {
  const delegation = "delegation { organisation country { code } }";
  const query = `query Q($id: ID!) { roundTable(id: $id) { speaker { state ${delegation} }
    agendaItems { id speakersList { isOpen seconds policy speechCount queue { position reason kind ${delegation} } } } } }`;
  const { speaker, agendaItems } = (await chair.send(query, { id })).data.roundTable;
  const { speakersList } = agendaItems.find((item: any) => item.id === agendaItemId);
  const name = (one: any): string => one.delegation.country?.code ?? one.delegation.organisation;
  return {
    ...speakersList,
    queue: speakersList.queue.map(name),
    reasons: speakersList.queue.map((one: any) => one.reason),
    speaker: speaker && `${name(speaker)} ${speaker.state}`,
  };
}

async function proposeText(): Promise<string> {
  const input = { agendaItemId: currentItemId, title: "Text", text: "Text." };
  return (await head("zm").execute("ProposeRecommendation", input)).recommendation.id as string;
}

describe("the speakers' list of an agenda item", () => {
  it("is managed by the chair, accepts requests of delegations that are present, and cannot be found by outsiders", async () => {
    const input = { agendaItemId: currentItemId };
    const outsider = await conference.as("observer-africa");
    for (const mutation of ["openSpeakersList", "closeSpeakersList", "callSpeaker"]) {
      expect(await outsider.mutate(mutation, input)).toMatchObject({ code: "NOT_FOUND" });
      expect(await head("zm").mutate(mutation, input)).toMatchObject({ code: "NOT_ENTITLED" });
    }
    const request = { ...input, kind: "STATEMENT" };
    expect(await outsider.mutate("requestFloor", request)).toMatchObject({ code: "NOT_FOUND" });
    expect(await requestFloor("zm")).toMatchObject({ code: "SPEAKERS_LIST_CLOSED" });
    for (const [ref, code] of [
      ["adviser1-zm", "NOT_ENTITLED"],
      ["rapporteur-plenary", "NOT_ENTITLED"],
      ["observer-plenary", "NOT_ENTITLED"],
      ["secretariat", "NOT_ENTITLED"],
      ["alternate-zm", "NOT_PRESENT"],
    ] as const)
      expect(await (await conference.as(ref)).mutate("requestFloor", request)).toMatchObject({ code });
    expect(await callSpeaker()).toMatchObject({ code: "INVALID_STATE" });
  });

  it("counts the speeches that are over", async () => {
    await openList();
    await speak("zm");
    await change(roundTable.chair, "skipSpeaker", (await requestFloor("ca")).intervention.id);
    const point = (await requestFloor("ng", "POINT_OF_ORDER")).intervention;
    await change(roundTable.chair, "ruleOnPointOfOrder", point.id, { isUpheld: false, ruling: "We go on." });
    const id = await startSpeaking("ke");
    expect(await readList()).toMatchObject({ speechCount: 1, queue: [] });
    await change(roundTable.chair, "endSpeech", id);
    expect(await readList()).toMatchObject({ speechCount: 2 });
  });

  it("opens with the speaking time of the rules, and accepts each request once", async () => {
    const idempotencyKey = `request-${currentItemId}`;
    const openAndAsk = async () => {
      for (const _ of [1, 2]) await openList();
      expect(await readList()).toMatchObject({ isOpen: true, seconds: 180, policy: "FEWEST_FIRST", queue: [] });
      const results = await Promise.all([1, 2, 3].map(() => requestFloor("zm", "STATEMENT", { idempotencyKey })));
      expect(new Set(results.map((one) => one.intervention.id)).size).toBe(1);
      expect(results[0].intervention).toMatchObject({ state: "QUEUED", position: 1, secondsAllotted: 180 });
      expect(await requestFloor("zm", "QUESTION", { idempotencyKey })).toMatchObject({
        code: "IDEMPOTENCY_CONFLICT",
      });
      expect(await requestFloor("zm")).toMatchObject({ code: "INVALID_STATE" });
    };
    const selection =
      "... on SpeakersListOpenedEvent { agendaItem { speakersList { isOpen seconds } } } ... on FloorRequestedEvent { intervention { position } }";
    expect(await eventsDuring(roundTable, openAndAsk, selection, head("ke"))).toEqual([
      { __typename: "SpeakersListOpenedEvent", agendaItem: { speakersList: { isOpen: true, seconds: 180 } } },
      { __typename: "FloorRequestedEvent", intervention: { position: 1 } },
    ]);
  });

  it("puts delegations first that spoke less often, and observers last, but the chair may call another delegation", async () => {
    await openList();
    await speak("zm");
    for (const country of ["org", "zm", "ke"]) await requestFloor(country);
    const { intervention } = await requestFloor("ng");
    expect(await readList()).toMatchObject({
      queue: ["KE", "NG", "ZM", "United Organisations"],
      reasons: [
        expect.stringContaining("Has not spoken"),
        expect.stringContaining("Has not spoken"),
        expect.stringContaining("Has spoken once"),
        expect.stringContaining("Observers speak after members"),
      ],
    });
    expect(await callSpeaker(intervention.id)).toMatchObject({
      intervention: { id: intervention.id, state: "CALLED" },
    });
    for (const _ of [1, 2])
      expect(await change(roundTable.chair, "skipSpeaker", intervention.id)).toMatchObject({
        intervention: { state: "SKIPPED" },
      });
    expect((await callSpeaker()).intervention).toMatchObject({ kind: "STATEMENT", state: "CALLED" });
    expect(await readList()).toMatchObject({ speaker: "KE CALLED", queue: ["ZM", "United Organisations"] });
  });

  it("lets only the delegation itself withdraw its request", async () => {
    await openList();
    const { intervention } = await requestFloor("gh", "QUESTION");
    for (const client of [head("zm"), roundTable.chair])
      expect(await change(client, "withdrawRequest", intervention.id)).toMatchObject({ code: "NOT_ENTITLED" });
    const alternate = await conference.as("alternate-gh");
    for (const _ of [1, 2])
      expect(await change(alternate, "withdrawRequest", intervention.id)).toMatchObject({
        intervention: { state: "WITHDRAWN" },
      });
  });

  it.each(["closeAgendaItem", "deferAgendaItem"])("ends with the discussion of its item (%s)", async (mutation) => {
    await openList();
    await startSpeaking("zm");
    await requestFloor("ca", "QUESTION");
    const events = await eventsDuring(roundTable, () =>
      roundTable.chair.mutate(mutation, { agendaItemId: currentItemId }),
    );
    expect(events.map((event) => event.__typename)).toEqual([
      "SpeechEndedEvent",
      "SpeakerSkippedEvent",
      mutation === "closeAgendaItem" ? "AgendaItemClosedEvent" : "AgendaItemDeferredEvent",
    ]);
    expect(await readList()).toMatchObject({ speaker: null, queue: [] });
  });

  it("pauses while the sitting is suspended, and ends with it", async () => {
    const other = await buildConference(server, { number: 2, africanDelegations: 1, rules: RULES });
    const plenary = await openRoundTable(other, "plenary", ["head-zm", "head-ca", "head-us"]);
    const { chair, id: roundTableId, agendaItemId } = plenary;
    await chair.mutate("openSpeakersList", { agendaItemId });
    const request = (ref: string, kind: string) =>
      plenary.heads.get(ref)!.mutate("requestFloor", { agendaItemId, kind }, INTERVENTION);
    const { id: speaker } = (await request("head-zm", "STATEMENT")).intervention;
    await request("head-ca", "QUESTION");
    await chair.mutate("callSpeaker", { agendaItemId });
    await change(chair, "startSpeaking", speaker);
    const watch = await followRoundTable(chair, roundTableId);
    await chair.mutate("suspendRoundTable", { roundTableId });
    expect(await readList(plenary, agendaItemId)).toMatchObject({ speaker: "ZM PAUSED", queue: ["CA"] });
    expect(await change(chair, "resumeSpeaker", speaker)).toMatchObject({ code: "ROUND_TABLE_NOT_OPEN" });
    await chair.mutate("resumeRoundTable", { roundTableId });
    await change(chair, "resumeSpeaker", speaker);
    await request("head-us", "POINT_OF_ORDER");
    await chair.mutate("closeRoundTable", { roundTableId });
    expect(await readList(plenary, agendaItemId)).toMatchObject({ speaker: null, queue: [] });
    await watch.until(9);
    expect(watch.messages.map(({ data }) => data.roundTableEvents.__typename)).toEqual([
      "SpeechPausedEvent",
      "RoundTableSuspendedEvent",
      "RoundTableResumedEvent",
      "SpeechResumedEvent",
      "PointOfOrderRaisedEvent",
      "SpeechEndedEvent",
      "SpeakerSkippedEvent",
      "FloorRequestWithdrawnEvent",
      "RoundTableClosedEvent",
    ]);
    watch.stop();
  });
});

describe("the floor", () => {
  it("belongs to one speaker at a time; pauses do not count as speaking time, which can be extended", async () => {
    await openList();
    for (const country of ["zm", "ke"]) await requestFloor(country);
    const { intervention } = await callSpeaker();
    const speaker = intervention.id as string;
    expect(intervention).toMatchObject({ state: "CALLED", position: null, endsAt: null });
    expect(await callSpeaker(speaker)).toMatchObject({ intervention: { state: "CALLED" } });
    expect(await callSpeaker()).toMatchObject({ code: "FLOOR_TAKEN" });
    expect(await change(head("ke"), "startSpeaking", speaker)).toMatchObject({ code: "NOT_ENTITLED" });
    const started = await change(head("zm"), "startSpeaking", speaker);
    expect(started.intervention).toMatchObject({ state: "SPEAKING", endsAt: expect.any(String) });
    expect(await readList()).toMatchObject({ speaker: "ZM SPEAKING", queue: ["KE"] });

    // These steps are so long that the duration of the requests does not matter.
    await server.advanceClock(1_000);
    expect(await change(head("zm"), "pauseSpeaker", speaker)).toMatchObject({ code: "NOT_ENTITLED" });
    const paused = (await change(roundTable.chair, "pauseSpeaker", speaker)).intervention;
    expect(paused).toMatchObject({ state: "PAUSED", endsAt: null });
    expect(Math.floor(paused.secondsUsed / 1_000)).toBe(1);
    await server.advanceClock(5_000);
    const resumed = await change(roundTable.chair, "resumeSpeaker", speaker);
    expect(resumed.intervention).toMatchObject({ state: "SPEAKING", secondsUsed: paused.secondsUsed });
    await server.advanceClock(1_000);

    const extension = { seconds: 30, idempotencyKey: `extension-${speaker}` };
    for (const _ of [1, 2])
      expect(await change(roundTable.chair, "extendTime", speaker, extension)).toMatchObject({
        intervention: { secondsAllotted: 210 },
      });
    const ended = (await change(head("zm"), "endSpeech", speaker)).intervention;
    expect(ended.state).toBe("DONE");
    expect(Math.floor(ended.secondsUsed / 1_000)).toBe(2);
    expect(await change(head("zm"), "endSpeech", speaker)).toMatchObject({ intervention: ended });
    expect(await change(roundTable.chair, "extendTime", speaker, { seconds: 5 })).toMatchObject({
      code: "INVALID_STATE",
    });
    expect(await readList()).toMatchObject({ speaker: null, queue: ["KE"] });
  });

  it("is given once when the chair and the secretariat call speakers at the same moment, which the database ensures", async () => {
    await openList();
    const requests = await Promise.all(["zm", "ke", "ng", "gh"].map((country) => requestFloor(country)));
    const secretariat = await conference.as("secretariat");
    const called = await Promise.all(
      [roundTable.chair, secretariat, roundTable.chair, secretariat].map((client) =>
        client.mutate("callSpeaker", { agendaItemId: currentItemId }, INTERVENTION),
      ),
    );
    expect(called.map((one) => one.code ?? one.__typename).sort()).toEqual([
      "CallSpeakerSuccess",
      "FLOOR_TAKEN",
      "FLOOR_TAKEN",
      "FLOOR_TAKEN",
    ]);
    const speaker = called.find((one) => one.intervention).intervention.id;
    await change(roundTable.chair, "startSpeaking", speaker);
    const other = requests.find((one) => one.intervention.id !== speaker)!.intervention.id;
    await expect(
      server.sql("UPDATE intervention SET state = 'SPEAKING', running_since = now() WHERE id = $1", [other]),
    ).rejects.toMatchObject({ constraint: "intervention_one_speaking" });
    await change(roundTable.chair, "endSpeech", speaker);
    await expect(server.sql("UPDATE intervention SET used_ms = 1 WHERE id = $1", [speaker])).rejects.toMatchObject({
      code: "23000",
    });
  });

  it("is interrupted by a point of order, on which the chair must rule before anyone else speaks", async () => {
    await openList();
    const speaker = await startSpeaking("zm");
    await requestFloor("ke");
    expect(await requestFloor("org", "POINT_OF_ORDER")).toMatchObject({ code: "NOT_ENTITLED" });
    const ruling = { isUpheld: true, ruling: "The speaker keeps to the item." };
    const raiseAndRule = async () => {
      const point = (await requestFloor("ng", "POINT_OF_ORDER")).intervention;
      expect(point).toMatchObject({ state: "SPEAKING", secondsAllotted: null });
      expect(await readList()).toMatchObject({ speaker: "NG SPEAKING" });
      const pending = { code: "POINT_OF_ORDER_PENDING" };
      expect(await requestFloor("gh", "POINT_OF_ORDER")).toMatchObject(pending);
      expect(await change(roundTable.chair, "resumeSpeaker", speaker)).toMatchObject(pending);
      expect(await callSpeaker()).toMatchObject(pending);
      expect(await change(roundTable.chair, "endSpeech", point.id)).toMatchObject({ code: "INVALID_STATE" });
      expect(await change(head("ng"), "ruleOnPointOfOrder", point.id, ruling)).toMatchObject({ code: "NOT_ENTITLED" });
      for (const _ of [1, 2])
        expect(await change(roundTable.chair, "ruleOnPointOfOrder", point.id, ruling)).toMatchObject({
          intervention: { state: "DONE", ...ruling },
        });
      const reversed = { ...ruling, isUpheld: false };
      expect(await change(roundTable.chair, "ruleOnPointOfOrder", point.id, reversed)).toMatchObject({
        code: "INVALID_STATE",
      });
    };
    const selection =
      "... on PointOfOrderRaisedEvent { interrupted { id state } } ... on PointOfOrderRuledEvent { isUpheld ruling }";
    expect(await eventsDuring(roundTable, raiseAndRule, selection)).toEqual([
      { __typename: "PointOfOrderRaisedEvent", interrupted: { id: speaker, state: "PAUSED" } },
      { __typename: "PointOfOrderRuledEvent", ...ruling },
    ]);
    expect(await change(roundTable.chair, "resumeSpeaker", speaker)).toMatchObject({
      intervention: { state: "SPEAKING" },
    });
  });

  it("is given for replies after all statements, not to the last speaker, and as often as the rules allow", async () => {
    await openList();
    await speak("ke");
    const statement = (await requestFloor("zm")).intervention;
    expect(await requestFloor("org", "RIGHT_OF_REPLY")).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await requestFloor("ke", "RIGHT_OF_REPLY")).toMatchObject({ code: "INVALID_STATE" });
    const reply = (await requestFloor("gh", "RIGHT_OF_REPLY")).intervention;
    expect(reply).toMatchObject({ state: "QUEUED", secondsAllotted: 60 });
    expect(await callSpeaker(reply.id)).toMatchObject({
      code: "INVALID_STATE",
      message: expect.stringContaining("turn"),
    });
    await roundTable.chair.mutate("closeSpeakersList", { agendaItemId: currentItemId });
    expect(await requestFloor("ca")).toMatchObject({ code: "SPEAKERS_LIST_CLOSED" });
    for (const [country, id] of [
      ["zm", statement.id],
      ["gh", reply.id],
    ]) {
      expect((await callSpeaker()).intervention.id).toBe(id);
      await change(head(country), "startSpeaking", id);
      await change(head(country), "endSpeech", id);
    }
    await speak("zm", "RIGHT_OF_REPLY");
    expect(await requestFloor("gh", "RIGHT_OF_REPLY")).toMatchObject({
      code: "INVALID_STATE",
      message: expect.stringContaining("the rules allow 1"),
    });
  });
});

describe("an explanation of vote", () => {
  it("can be given once, before the ballot opens or after it closes, and never by a sponsor", async () => {
    const recommendationId = await proposeText();
    const before = { recommendationId };
    expect(await requestFloor("ke", "EXPLANATION_OF_VOTE_BEFORE")).toMatchObject({ reason: "VALUE_MISSING" });
    expect(await requestFloor("ke", "RIGHT_OF_REPLY", before)).toMatchObject({ reason: "VALUES_CONFLICT" });
    expect(await requestFloor("zm", "EXPLANATION_OF_VOTE_BEFORE", before)).toMatchObject({ code: "NOT_ENTITLED" });
    await speak("ke", "EXPLANATION_OF_VOTE_BEFORE", before);
    expect(await requestFloor("ke", "EXPLANATION_OF_VOTE_BEFORE", before)).toMatchObject({ code: "INVALID_STATE" });
    const ballotId = await openBallot({ ...roundTable, recommendationId });
    const after = { ballotId };
    expect(await requestFloor("ng", "EXPLANATION_OF_VOTE_BEFORE", before)).toMatchObject({
      reason: "TEXT_PUT_TO_VOTE",
    });
    expect(await requestFloor("ng", "EXPLANATION_OF_VOTE_AFTER", after)).toMatchObject({ code: "INVALID_STATE" });
    await roundTable.chair.execute("CloseBallot", { ballotId });
    expect(await requestFloor("zm", "EXPLANATION_OF_VOTE_AFTER", after)).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await requestFloor("ng", "EXPLANATION_OF_VOTE_BEFORE", before)).toMatchObject({ code: "INVALID_STATE" });
    await speak("ng", "EXPLANATION_OF_VOTE_AFTER", after);
    expect(await requestFloor("ng", "EXPLANATION_OF_VOTE_AFTER", after)).toMatchObject({ code: "INVALID_STATE" });
  });

  it("is rejected for a draft, on which there is no vote yet", async () => {
    const input = { agendaItemId: currentItemId, title: "Draft", text: "Text." };
    const { recommendation } = await head("zm").mutate("draftRecommendation", input, "recommendation { id }");
    expect(
      await requestFloor("ke", "EXPLANATION_OF_VOTE_BEFORE", { recommendationId: recommendation.id }),
    ).toMatchObject({
      code: "INVALID_STATE",
    });
  });
});

describe("an open ballot", () => {
  it("prevents the chair from calling speakers, and allows only points of order about the vote", async () => {
    await openList();
    const { intervention } = await requestFloor("ca");
    const ballotId = await openBallot({ ...roundTable, recommendationId: await proposeText() });
    expect(await callSpeaker(intervention.id)).toMatchObject({ reason: "POINTS_OF_ORDER_ONLY" });
    expect(await requestFloor("ke", "POINT_OF_ORDER")).toMatchObject({ reason: "POINTS_OF_ORDER_ONLY" });
    const { intervention: point } = await requestFloor("ke", "POINT_OF_ORDER", { ballotId });
    expect(point.state).toBe("SPEAKING");
    const ruling = { isUpheld: false, ruling: "The vote goes on." };
    await change(roundTable.chair, "ruleOnPointOfOrder", point.id, ruling);
    await roundTable.chair.execute("CloseBallot", { ballotId });
    expect(await requestFloor("ke", "POINT_OF_ORDER", { ballotId })).toMatchObject({ code: "INVALID_STATE" });
    expect(await callSpeaker(intervention.id)).toMatchObject({ intervention: { state: "CALLED" } });
  });
});
