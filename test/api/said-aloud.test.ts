import { describe, expect, it } from "@jest/globals";
import { createTopic, openBreakout, openRanking, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { replaceWords } from "../support/drafting.js";
import { downloadRows } from "../support/files.js";
import { startRoundTable } from "../support/joining.js";
import { useServer } from "../support/server.js";
import { change, idsByCode, outcomeOf, read, signInAs } from "../support/structure.js";
import { findingsAfter, verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

const RESERVING = { choice: "FOR", isReservation: true };

/** Zambia and Kenya have phones. Peru is present without one, Chile is absent, and Fiji has sent nobody. */
async function openRoom() {
  const started = await startRoundTable(server, { chairName: "Ada" });
  const { chair, conferenceId, roundTableId, agendaItemId } = started;
  const [zambia, kenya] = (await started.join("ZM", "KE")) as [Client, Client];
  const delegations = ["PE", "CL", "FJ"].map((countryCode) => ({ countryCode }));
  await change(chair, "addDelegations", { conferenceId, delegations });
  const idOf = await idsByCode(server, conferenceId);
  const addHead = async (delegationId: string) =>
    (await change(chair, "addDelegate", { delegationId, name: "Head", function: "HEAD" }, "delegate { id }")).delegate
      .id;
  const [headOfPeru] = [await addHead(idOf("PE")), await addHead(idOf("CL"))];
  await change(chair, "openRoundTable", { roundTableId });
  await change(chair, "takeUpAgendaItem", { agendaItemId });
  const mark = (code: string, isPresent: boolean) =>
    change(chair, "callAttendance", { roundTableId, entries: [{ delegationId: idOf(code), isPresent }] });
  await mark("PE", true);
  const text = { agendaItemId, title: "Ports", text: "Urges members to check cars at ports." };
  const recommendationId = (await change(zambia, "proposeRecommendation", text, "recommendation { id }")).recommendation
    .id;
  return {
    ...started,
    zambia,
    kenya,
    idOf,
    headOfPeru,
    addHead,
    mark,
    recommendationId,
    /** Returns "OK", or the reason of the refusal. */
    enter: (mutation: string, code: string, input: object, by = chair) =>
      outcomeOf(by, mutation, { ...input, onBehalfOfId: idOf(code) }),
    async addStaff(role: string) {
      const { participation } = await change(
        chair,
        "addStaff",
        { conferenceId, name: role, appointments: [{ roundTableId, role }] },
        "participation { id }",
      );
      return signInAs(server, chair, participation.id);
    },
    ask: async (terms: object = {}): Promise<string> =>
      (await change(chair, "openBallot", { recommendationId, mode: "CONSENSUS", ...terms }, "ballot { id }")).ballot.id,
    async rank(settings: object = {}) {
      const breakoutId = await openBreakout(chair, agendaItemId, settings);
      const [ports, data] = [
        await createTopic(chair, breakoutId, "Ports"),
        await createTopic(chair, breakoutId, "Data"),
      ];
      return { ports, data, rankingId: await openRanking(chair, breakoutId) };
    },
    poll: async (): Promise<string> =>
      (await change(chair, "openStrawPoll", { agendaItemId }, "strawPoll { id }")).strawPoll.id,
    floor: async (by: Client, input: object = {}): Promise<string> =>
      (await change(by, "requestFloor", { agendaItemId, kind: "STATEMENT", ...input }, "intervention { id }"))
        .intervention.id,
    async speak(interventionId: string) {
      await change(chair, "callSpeaker", { agendaItemId, interventionId });
      for (const step of ["startSpeaking", "endSpeech"]) await change(chair, step, { interventionId });
    },
    async record(locale = "EN"): Promise<string> {
      const fields = `summaryRecord(locale: ${locale}) { sections { sentences { text } } }`;
      const { sections } = (await read(zambia, "roundTable", roundTableId, fields)).summaryRecord;
      return sections[1].sentences.map((sentence: any) => sentence.text).join("\n");
    },
    expectProved: async () => expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]),
  };
}

async function noticesOf(client: Client): Promise<string[]> {
  const { data } = await client.send(
    "{ viewer { notices(first: 20) { nodes { kind spokenEntry { kind state enteredBy recommendation { title } } } } } }",
  );
  return data.viewer.notices.nodes
    .filter(({ kind }: any) => kind === "ENTERED_BY_STAFF")
    .map(({ spokenEntry: entry }: any) =>
      `${entry.kind} ${entry.state} ${entry.enteredBy} ${entry.recommendation?.title ?? ""}`.trim(),
    );
}

it("lets a delegation without a device speak, sponsor, rank, answer, object and vote, and proves it", async () => {
  const room = await openRoom();
  const { chair, enter, agendaItemId, recommendationId } = room;
  const second = await room.addStaff("VICE_CHAIR");
  await change(chair, "openSpeakersList", { agendaItemId });
  await room.speak(await room.floor(chair, { onBehalfOfId: room.idOf("PE") }));
  expect(await enter("sponsorRecommendation", "PE", { recommendationId })).toBe("OK");
  const { rankingId, data } = await room.rank();
  expect(await enter("namePriorities", "PE", { rankingId, topicIds: [data] })).toBe("OK");
  await change(chair, "closeRanking", { rankingId });
  const strawPollId = await room.poll();
  expect(await enter("answerStrawPoll", "PE", { strawPollId, option: 2 })).toBe("OK");
  await change(chair, "closeStrawPoll", { strawPollId });
  const consensusId = await room.ask();
  for (const _attempt of [1, 2]) expect(await enter("objectToConsensus", "PE", { ballotId: consensusId })).toBe("OK");
  await change(chair, "declareDecision", { ballotId: consensusId });
  const ballotId = await room.ask({ mode: "RECORDED" });
  const { readIn } = await change(
    chair,
    "proposeReadIn",
    { ballotId, delegateId: room.headOfPeru, choice: "AGAINST" },
    "readIn { id }",
  );
  expect(await outcomeOf(chair, "confirmReadIn", { readInId: readIn.id })).toBe("SECOND_PERSON_NEEDED");
  await change(second, "confirmReadIn", { readInId: readIn.id });
  await room.decide(ballotId);

  expect((await read(chair, "ballot", ballotId, "tally { against }")).tally.against).toBe(1);
  const record = await room.record();
  expect(record).toContain("Peru made a statement. Ada entered the request for the delegation.");
  expect(record).toMatch(/Peru joined the sponsors of \S+; Ada entered this\./);
  expect(record).toMatch(/Data: rank 1, named by 1\..* Number of answers given aloud and entered by Ada: 1\./);
  expect(record).toMatch(/No: 1\..* Answers given aloud and entered by Ada: Peru\./);
  expect(record).toContain("Objections: 1. Peru objected aloud; Ada entered this.");
  for (const locale of ["FR", "ES", "AR"]) expect((await room.record(locale)).match(/Ada/g)).toHaveLength(5);
  expect(await read(chair, "ballot", consensusId, "decision { recount { isConsistent } }")).toEqual({
    decision: { recount: { isConsistent: true } },
  });
  await room.expectProved();
  const hiding = `UPDATE spoken_entry SET state = 'REPLACED' WHERE subject_id = '${consensusId}'`;
  expect(await findingsAfter(server, room.conferenceId, hiding)).toMatch(/spoken_entry .* with state "CURRENT"/);
});

it("lets no delegation act for another, and takes its own id as its own request", async () => {
  const room = await openRoom();
  const { agendaItemId, recommendationId, enter } = room;
  await change(room.chair, "openSpeakersList", { agendaItemId });
  const { rankingId, ports } = await room.rank();
  const requests: [string, object][] = [
    ["requestFloor", { agendaItemId, kind: "STATEMENT" }],
    ["sponsorRecommendation", { recommendationId }],
    ["withdrawSponsorship", { recommendationId }],
    ["namePriorities", { rankingId, topicIds: [ports] }],
    ["answerStrawPoll", { strawPollId: await room.poll(), option: 1 }],
  ];
  for (const [mutation, input] of requests) {
    const unseated = await outcomeOf(room.chair, mutation, { ...input, onBehalfOfId: rankingId });
    const outcomes = [
      unseated,
      await enter(mutation, "KE", input, room.zambia),
      await enter(mutation, "KE", input, room.kenya),
    ];
    expect([mutation, ...outcomes]).toEqual([mutation, "VALUE_UNKNOWN onBehalfOfId", "STAFF_ONLY", "OK"]);
  }
  expect(await readNode(room.chair, rankingId, "Ranking", "answerCount enteredDelegationIds")).toEqual({
    answerCount: 1,
    enteredDelegationIds: [],
  });
  expect(await noticesOf(room.kenya)).toEqual([]);
});

describe("the floor", () => {
  it("follows the rules of a delegation's own request, and only a chair checks an absent one in", async () => {
    const room = await openRoom();
    const { chair, enter, agendaItemId, conferenceId } = room;
    const statement = { agendaItemId, kind: "STATEMENT" };
    const rapporteur = await room.addStaff("RAPPORTEUR");
    expect(await enter("requestFloor", "CL", statement)).toBe("SPEAKERS_LIST_CLOSED");
    await change(chair, "openSpeakersList", { agendaItemId });
    expect(await enter("requestFloor", "CL", statement, rapporteur)).toBe("NOT_PRESENT");
    expect(await enter("requestFloor", "FJ", statement)).toBe("NOBODY_SPEAKS_FOR_DELEGATION");
    const keyed = { ...statement, idempotencyKey: "nameplate-1" };
    for (const _attempt of [1, 2]) expect(await enter("requestFloor", "CL", keyed)).toBe("OK");
    expect(await enter("requestFloor", "KE", keyed)).toBe("IDEMPOTENCY_CONFLICT");
    expect(await enter("requestFloor", "CL", statement)).toBe("FLOOR_ALREADY_REQUESTED");
    expect(await enter("requestFloor", "KE", statement, rapporteur)).toBe("OK");
    const { speakersList } = await readNode(
      room.zambia,
      agendaItemId,
      "AgendaItem",
      "speakersList { queue { isPresent enteredBy } }",
    );
    expect(speakersList.queue).toEqual([
      { isPresent: true, enteredBy: "Ada" },
      { isPresent: true, enteredBy: "RAPPORTEUR" },
    ]);
    expect(await noticesOf(room.kenya)).toEqual(["FLOOR_REQUEST CURRENT RAPPORTEUR"]);
    expect(await noticesOf(room.zambia)).toEqual([]);

    const observers = [{ kind: "OBSERVER", organisation: "Europol", roundTableIds: [room.roundTableId] }];
    const { delegations } = await change(
      chair,
      "addDelegations",
      { conferenceId, delegations: observers },
      "delegations { id }",
    );
    const onBehalfOfId = delegations[0].id;
    await room.addHead(onBehalfOfId);
    expect(await outcomeOf(chair, "requestFloor", { ...statement, onBehalfOfId })).toBe("OK");
    expect(await outcomeOf(chair, "requestFloor", { agendaItemId, kind: "POINT_OF_ORDER", onBehalfOfId })).toBe(
      "MAY_NOT_REQUEST_FLOOR",
    );
  });

  it("lets staff take back only what they entered, and keeps the mark on a restored request", async () => {
    const room = await openRoom();
    const { chair, enter, agendaItemId } = room;
    await change(chair, "openSpeakersList", { agendaItemId });
    expect(await enter("withdrawRequest", "ZM", { interventionId: await room.floor(room.zambia) })).toBe(
      "ANSWERED_BY_DELEGATION",
    );
    const slip = { interventionId: await room.floor(chair, { kind: "POINT_OF_ORDER", onBehalfOfId: room.idOf("KE") }) };
    expect(await outcomeOf(chair, "withdrawRequest", slip)).toBe("PROPOSER_ONLY");
    expect(await enter("withdrawRequest", "KE", slip, room.zambia)).toBe("PROPOSER_ONLY");
    for (const _attempt of [1, 2]) expect(await enter("withdrawRequest", "KE", slip)).toBe("OK");
    expect(await room.record()).not.toContain("point of order");
    expect(await noticesOf(room.kenya)).toEqual(["FLOOR_REQUEST TAKEN_BACK Ada"]);

    const noticed = {
      interventionId: await room.floor(chair, { kind: "POINT_OF_ORDER", onBehalfOfId: room.idOf("KE") }),
    };
    await change(room.kenya, "withdrawRequest", noticed);
    expect(await enter("withdrawRequest", "KE", noticed)).toBe("OK");
    expect(await room.record()).not.toContain("point of order");

    const skipped = { interventionId: await room.floor(chair, { onBehalfOfId: room.idOf("PE") }) };
    await change(chair, "skipSpeaker", skipped);
    expect(
      (await change(chair, "restoreIntervention", skipped, "intervention { enteredBy }")).intervention.enteredBy,
    ).toBe("Ada");

    await room.expectProved();
  });

  it("keeps the record of a closed item until it is reopened, and of a closed sitting for good", async () => {
    const room = await openRoom();
    const { chair, enter, agendaItemId, roundTableId } = room;
    const raise = async (code: string) => ({
      interventionId: await room.floor(chair, { kind: "POINT_OF_ORDER", onBehalfOfId: room.idOf(code) }),
    });
    const withdrawn = await raise("KE");
    await change(room.kenya, "withdrawRequest", withdrawn);
    const cut = await raise("PE");
    await change(chair, "closeAgendaItem", { agendaItemId });
    expect(await enter("withdrawRequest", "KE", withdrawn)).toBe("AGENDA_ITEM_STATE");
    expect(await enter("withdrawRequest", "PE", cut)).toBe("AGENDA_ITEM_STATE");
    expect(await room.record()).toMatch(/Kenya raised a point of order[^]*Peru raised a point of order/);

    await change(chair, "reopenAgendaItem", { agendaItemId });
    expect(await enter("withdrawRequest", "PE", cut)).toBe("OK");
    await change(chair, "closeRoundTable", { roundTableId });
    expect(await enter("withdrawRequest", "KE", withdrawn)).toBe("ROUND_TABLE_STATE");
    expect(await enter("withdrawRequest", "PE", cut)).toBe("OK");
    expect((await room.record()).match(/\w+(?= raised a point of order)/g)).toEqual(["Kenya"]);
    await room.expectProved();
  });

  it("gives a new time to those who wait only on request, and neither to the speaker nor to a reply", async () => {
    const room = await openRoom();
    const { chair, agendaItemId } = room;
    await change(chair, "openSpeakersList", { agendaItemId, seconds: 120 });
    const interventionId = await room.floor(room.zambia);
    await room.floor(room.kenya);
    await change(chair, "callSpeaker", { agendaItemId });
    await change(chair, "startSpeaking", { interventionId });
    await room.floor(room.kenya, { kind: "RIGHT_OF_REPLY" });
    const limitsAfter = async (input: object) => {
      const { agendaItem } = await change(
        chair,
        "openSpeakersList",
        { agendaItemId, ...input },
        "agendaItem { speakersList { interventions { secondsAllotted } } }",
      );
      return agendaItem.speakersList.interventions.map(({ secondsAllotted }: any) => secondsAllotted);
    };
    const reply = (await limitsAfter({}))[2];
    expect(await limitsAfter({ seconds: 45 })).toEqual([120, 120, reply]);
    expect(await limitsAfter({ seconds: 45, appliesToWaiting: true })).toEqual([120, 45, reply]);
  });

  it("has each ruling in the record, and the last one on the list", async () => {
    const room = await openRoom();
    for (const [isUpheld, ruling] of [
      [true, "Keep to the item."],
      [false, "There is a quorum."],
    ]) {
      const interventionId = await room.floor(room.kenya, { kind: "POINT_OF_ORDER" });
      await change(room.chair, "ruleOnPointOfOrder", { interventionId, isUpheld, ruling });
    }
    await room.floor(room.kenya, { kind: "POINT_OF_ORDER" });
    expect(await room.record()).toContain(
      "Kenya raised a point of order. The chair upheld it, and ruled: “Keep to the item.”\n" +
        "Kenya raised a point of order. The chair did not uphold it, and ruled: “There is a quorum.”\n",
    );
    const { speakersList } = await readNode(
      room.zambia,
      room.agendaItemId,
      "AgendaItem",
      "speakersList { lastRuling { ruling } }",
    );
    expect(speakersList.lastRuling).toEqual({ ruling: "There is a quorum." });
  });
});

describe("priorities", () => {
  it("answer a right and a wrong guess alike, also after the close", async () => {
    const room = await openRoom();
    const { rankingId, ports, data } = await room.rank({ hidesNames: true });
    await change(room.kenya, "namePriorities", { rankingId, topicIds: [ports] });
    await room.enter("namePriorities", "PE", { rankingId, topicIds: [ports] }, await room.addStaff("RAPPORTEUR"));
    const guess = (code: string) =>
      Promise.all([[ports], [data], []].map((topicIds) => room.enter("namePriorities", code, { rankingId, topicIds })));
    expect(await guess("KE")).toEqual(Array(3).fill("ANSWERED_BY_DELEGATION"));
    await change(room.chair, "closeRanking", { rankingId });
    expect(await guess("KE")).toEqual(Array(3).fill("ANSWERED_BY_DELEGATION"));
    expect(await guess("PE")).toEqual(Array(3).fill("RANKING_CLOSED"));
    expect(await readNode(room.zambia, rankingId, "Ranking", "enteredDelegationIds")).toEqual({
      enteredDelegationIds: null,
    });
    expect(await room.record()).toContain("Ports: rank 1, named by 2.");
    expect(await room.record()).not.toContain("Peru");
  });

  it("are shown to the person who entered them and to nobody else, and name what they replace", async () => {
    const room = await openRoom();
    const { rankingId, ports, data } = await room.rank();
    await change(room.kenya, "namePriorities", { rankingId, topicIds: [ports] });
    const first = { rankingId, topicIds: [ports], expectedTopicIds: [] };
    await room.enter("namePriorities", "PE", first);
    const shownTo = async (client, code) => {
      const field = `myEnteredPriorities(delegationId: "${room.idOf(code)}") { id }`;
      return (await readNode(client, rankingId, "Ranking", field)).myEnteredPriorities;
    };
    expect(await shownTo(room.chair, "PE")).toEqual([{ id: ports }]);
    expect(await shownTo(room.chair, "KE")).toBeNull();
    for (const other of [room.zambia, await room.addStaff("RAPPORTEUR")]) expect(await shownTo(other, "PE")).toBeNull();

    const second = { rankingId, topicIds: [data], expectedTopicIds: [ports] };
    expect(await room.enter("namePriorities", "PE", second)).toBe("OK");
    expect(await room.enter("namePriorities", "PE", first)).toBe("ANSWER_CHANGED");
  });

  it("can be entered again when their only topic was deleted", async () => {
    const room = await openRoom();
    const { rankingId, ports, data } = await room.rank();
    await room.enter("namePriorities", "PE", { rankingId, topicIds: [ports] });
    await change(room.chair, "deleteIdeaTopic", { topicId: ports });
    expect(await readNode(room.chair, rankingId, "Ranking", "enteredDelegationIds")).toEqual({
      enteredDelegationIds: [],
    });
    expect(await room.enter("namePriorities", "PE", { rankingId, topicIds: [data] })).toBe("OK");
    await room.expectProved();
  });
});

type Room = Awaited<ReturnType<typeof openRoom>>;

/** `inputs` has no answer, a first and a second one. `stored` returns the index of Kenya's. */
const ANSWERS = {
  async PRIORITIES(room: Room) {
    const { rankingId, ports, data } = await room.rank();
    const stored = async () =>
      [undefined, ports, data].indexOf(
        (await readNode(room.kenya, rankingId, "Ranking", "ourPriorities { id }")).ourPriorities?.[0].id,
      );
    return {
      mutation: "namePriorities",
      inputs: [[], [ports], [data]].map((topicIds) => ({ rankingId, topicIds })),
      stored,
    };
  },
  async STRAW_POLL_ANSWER(room: Room) {
    const strawPollId = await room.poll();
    const stored = async () => (await read(room.kenya, "strawPoll", strawPollId, "ourAnswer")).ourAnswer ?? 0;
    return { mutation: "answerStrawPoll", inputs: [0, 1, 2].map((option) => ({ strawPollId, option })), stored };
  },
  async RESERVATION(room: Room) {
    const ballotId = await room.ask();
    await room.decide(ballotId);
    const stored = async () =>
      Number(
        (await read(room.zambia, "ballot", ballotId, "reservations { statement }")).reservations
          .map(({ statement }: any) => statement)
          .join(),
      );
    return {
      mutation: "recordVoteIntention",
      inputs: [null, "1", "2"].map((statement) => ({ ballotId, ...RESERVING, statement })),
      stored,
    };
  },
};

describe.each(Object.entries(ANSWERS))("an entry of the kind %s", (kind, prepare) => {
  it("can be corrected and taken back, until the delegation makes it its own", async () => {
    const room = await openRoom();
    const { mutation, inputs, stored } = await prepare(room);
    for (const index of [1, 1, 2, 0, 0, 1]) {
      expect([await room.enter(mutation, "KE", inputs[index]!), await stored()]).toEqual(["OK", index]);
      expect((await noticesOf(room.kenya))[0]).toContain(`${kind} ${index === 0 ? "TAKEN_BACK" : "CURRENT"} Ada`);
    }
    expect(await noticesOf(room.kenya)).toHaveLength(2);
    expect(await outcomeOf(room.kenya, mutation, inputs[0]!)).toMatch(/ (topicIds|option|statement)$/);
    await change(room.kenya, mutation, inputs[1]!);
    for (const input of inputs) expect(await room.enter(mutation, "KE", input)).toBe("ANSWERED_BY_DELEGATION");
    expect(await stored()).toBe(1);
    await room.expectProved();
  });

  it("never wins a race against the delegation", async () => {
    const room = await openRoom();
    const { mutation, inputs, stored } = await prepare(room);
    const enter = () => room.enter(mutation, "KE", inputs[1]!);
    await Promise.all([enter(), change(room.kenya, mutation, inputs[2]!), enter(), enter()]);
    expect([await stored(), await enter()]).toEqual([2, "ANSWERED_BY_DELEGATION"]);
  });
});

it("lets staff take back only a sponsor that they entered, and not bring back one that has left", async () => {
  const room = await openRoom();
  const { enter, recommendationId, kenya } = room;
  const input = { recommendationId };
  const sponsors = async () =>
    (await read(kenya, "recommendation", recommendationId, "sponsors { enteredBy }")).sponsors.map(
      ({ enteredBy }: any) => enteredBy,
    );
  for (const mutation of [
    "sponsorRecommendation",
    "withdrawSponsorship",
    "sponsorRecommendation",
    "sponsorRecommendation",
  ])
    expect(await enter(mutation, "KE", input)).toBe("OK");
  expect(await enter("sponsorRecommendation", "ZM", input)).toBe("OK");
  expect(await sponsors()).toEqual([null, "Ada"]);
  expect(await noticesOf(kenya)).toEqual(["SPONSORSHIP CURRENT Ada Ports", "SPONSORSHIP TAKEN_BACK Ada Ports"]);
  await change(kenya, "sponsorRecommendation", input);
  expect(await sponsors()).toEqual([null, null]);
  expect(await enter("withdrawSponsorship", "KE", input)).toBe("ANSWERED_BY_DELEGATION");
  await change(kenya, "withdrawSponsorship", input);
  expect(await enter("sponsorRecommendation", "KE", input)).toBe("ANSWERED_BY_DELEGATION");
  await room.expectProved();
});

it("takes a sponsor again that had lost its seat, and does not say that a proposer without a device has answered", async () => {
  const room = await openRoom();
  const { chair, enter, roundTableId, agendaItemId } = room;
  const input = { recommendationId: room.recommendationId };
  expect(await enter("sponsorRecommendation", "PE", input)).toBe("OK");
  await change(chair, "changeSeats", { roundTableId, unseatDelegationIds: [room.idOf("PE")] });
  await change(chair, "changeSeats", { roundTableId, seatDelegationIds: [room.idOf("PE")] });
  expect(await enter("sponsorRecommendation", "PE", input)).toBe("OK");

  const text = { agendaItemId, title: "Rivers", text: "Urges members to check boats.", onBehalfOfId: room.idOf("PE") };
  const { recommendation } = await change(chair, "proposeRecommendation", text, "recommendation { id }");
  await change(room.kenya, "sponsorRecommendation", { recommendationId: recommendation.id });
  expect(await enter("withdrawSponsorship", "PE", { recommendationId: recommendation.id })).toBe("PROPOSER_ONLY");
});

it("keeps the mark of an entered sponsor on a text that goes from a split region to the plenary", async () => {
  const { chair, zambia, enter, conferenceId, ...room } = await openRoom();
  await change(chair, "splitByRegion", { agendaItemId: room.agendaItemId });
  const { myRoundTable } = await read(zambia, "conference", conferenceId, "myRoundTable { splitItem { id } }");
  const text = { agendaItemId: myRoundTable.splitItem.id, title: "Lakes", text: "Urges members to check boats." };
  const recommendationId = (await change(zambia, "proposeRecommendation", text, "recommendation { id }")).recommendation
    .id;
  expect(await enter("sponsorRecommendation", "KE", { recommendationId })).toBe("OK");
  await room.decide(await room.ask({ recommendationId }));
  await change(chair, "returnToPlenary", { agendaItemId: room.agendaItemId });
  const { recommendations } = await readNode(
    chair,
    room.agendaItemId,
    "AgendaItem",
    "recommendations { id sponsors { enteredBy } }",
  );
  expect(recommendations[1].sponsors).toEqual([{ enteredBy: null }, { enteredBy: "Ada" }]);
  expect(await enter("withdrawSponsorship", "KE", { recommendationId: recommendations[1].id })).toBe("OK");
  await room.expectProved();
});

describe("a consensus", () => {
  it("takes a spoken objection only from who may close it, for an eligible delegation that is present", async () => {
    const room = await openRoom();
    const rapporteur = await room.addStaff("RAPPORTEUR");
    await change(room.chair, "suspendVotingRights", { delegationId: room.idOf("ZM"), reason: "Arrears." });
    await room.mark("CL", true);
    const input = { ballotId: await room.ask() };
    await room.mark("PE", false);
    for (const by of [rapporteur, room.zambia])
      expect(await room.enter("objectToConsensus", "KE", input, by)).toBe("CHAIR_ONLY");
    expect(await room.enter("objectToConsensus", "ZM", input)).toBe("NOT_ON_BALLOT_LIST");
    expect(await room.enter("objectToConsensus", "PE", input)).toBe("NOT_PRESENT");
    expect(await room.enter("objectToConsensus", "KE", { ...input, reason: "Too soon." })).toBe("OK");
    expect(await read(room.zambia, "ballot", input.ballotId, "state objections { reason enteredBy }")).toEqual({
      state: "CLOSED",
      objections: [{ reason: "Too soon.", enteredBy: "Ada" }],
    });
    expect(await outcomeOf(room.kenya, "objectToConsensus", { ...input, reason: "Our words." })).toBe("BALLOT_CLOSED");
    expect(await noticesOf(room.kenya)).toEqual(["OBJECTION CURRENT Ada Ports"]);
    expect(await room.enter("recordVoteIntention", "KE", { ...input, ...RESERVING, statement: "No." })).toBe(
      "NO_CONSENSUS",
    );
  });

  it("counts a spoken objection to an amendment as opposition, also to the same words, until the delegation relents", async () => {
    const room = await openRoom();
    const { chair, zambia, kenya, recommendationId } = room;
    const first = await replaceWords(zambia, recommendationId, "cars", "boats");
    await change(kenya, "takePosition", { amendmentId: first, stance: "SUPPORT" });
    const ballotId = await room.ask({ amendmentId: first });
    expect(await room.enter("objectToConsensus", "KE", { ballotId })).toBe("OK");
    await change(chair, "declareDecision", { ballotId });
    const opposed = { canBeAgreed: false, supporterIds: [room.idOf("ZM")], opponentIds: [room.idOf("KE")] };
    const positionsOn = (id: string) => readNode(chair, id, "Amendment", "canBeAgreed supporterIds opponentIds");
    expect(await positionsOn(first)).toEqual(opposed);

    await change(zambia, "withdrawAmendment", { amendmentId: first });
    const amendmentId = await replaceWords(zambia, recommendationId, "cars", "boats");
    expect(await positionsOn(amendmentId)).toEqual(opposed);
    expect(await outcomeOf(chair, "agreeAmendment", { amendmentId })).toBe("AMENDMENT_OPPOSED");
    await change(kenya, "takePosition", { amendmentId, stance: "SUPPORT" });
    expect(await outcomeOf(chair, "agreeAmendment", { amendmentId })).toBe("OK");
  });

  it("has its reservations below the decision, and keeps its proof", async () => {
    const room = await openRoom();
    const ballotId = await room.ask();
    const own = { ballotId, ...RESERVING, statement: "Not for river ports." };
    const reserve = (input: object) => outcomeOf(room.kenya, "recordVoteIntention", { ...own, ...input });
    expect(await reserve({})).toBe("BALLOT_STATE");
    await room.decide(ballotId);
    const decision = () =>
      read(room.zambia, "ballot", ballotId, "intentions { choice } decision { outcome proof { hash isIntact } }");
    const before = await decision();
    expect(await reserve({ isReservation: null })).toBe("BALLOT_MODE");
    expect(await reserve({ choice: "ABSTAIN" })).toBe("VALUES_CONFLICT choice");
    expect(await reserve({ onBehalfOfId: room.idOf("PE") })).toBe("STAFF_ONLY");
    expect([await reserve({}), await reserve({}), await reserve({ statement: "Or lakes." })]).toEqual([
      "OK",
      "OK",
      "RESERVATION_RECORDED",
    ]);
    expect(await room.enter("recordVoteIntention", "PE", { ballotId, choice: "FOR" })).toBe(
      "VALUES_CONFLICT onBehalfOfId",
    );
    expect(await room.enter("recordVoteIntention", "PE", { ...own, statement: "From 2030." })).toBe("OK");
    expect(await decision()).toEqual(before);
    expect(await room.record()).toContain(
      "Objections: 0. Kenya made a reservation: “Not for river ports.” Peru made a reservation: “From 2030.” Ada entered it for the delegation.",
    );
    const rows = await downloadRows(room.zambia, "ballot-result", ballotId);
    expect(rows.slice(1).map((row) => [row.record, row.country_code, row.text])).toEqual([
      ["RESERVATION", "KE", "Not for river ports."],
      ["RESERVATION", "PE", "From 2030."],
      ["ENTERED_BY_STAFF", "PE", ""],
    ]);
    await room.expectProved();
    expect(
      await server.sql("SELECT FROM trail_entry WHERE scope_id = $1 AND content LIKE '%river%'", [room.conferenceId]),
    ).toEqual([]);
  });
});
