import { expect, it } from "@jest/globals";
import { agendaItemIds, createTopic, openBreakout, rankAndReport, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { eventTypes, participationOf } from "../support/delegations.js";
import { eventually } from "../support/eventually.js";
import { followRoundTable } from "../support/open-round-table.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";
import {
  bringBack,
  declare,
  openMeeting,
  placeOf,
  presentAt,
  proposeText,
  rank,
  type RegionalItem,
  rowsOf,
  split,
  stateOf,
  voteFor,
} from "../support/split.js";
import { step } from "../support/step.js";
import { buildStructure, change, idsByCode, outcomeOf, read } from "../support/structure.js";
import { addTranslator, tasksOf } from "../support/translation-desk.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

it("a meeting splits into the regions that its chair names, with its rules, translators and languages", async () => {
  const meeting = await openMeeting(server, "ZM KE FR", {
    decisionMethod: "CONSENSUS",
    workingLanguages: ["EN", "FR"],
  });
  const { chair, conferenceId, roundTableId, agendaItemId, heads } = meeting;
  const idOf = await idsByCode(server, conferenceId);
  const region = (name: string, ...countries: string[]) => ({ name, delegationIds: countries.map(idOf) });
  const translator = await addTranslator(server, chair, conferenceId, roundTableId, "Camille");
  await change(heads.KE!, "setReadingLanguage", { roundTableId, locale: "FR" });

  await step("a refused split leaves nothing behind", async () => {
    const before = await read(chair, "roundTable", roundTableId, "state liveCursor conference { regions { id } }");
    for (const [input, outcome] of [
      [{ minutes: 0 }, "VALUE_OUT_OF_RANGE minutes"],
      [{ minutes: 1441 }, "VALUE_OUT_OF_RANGE minutes"],
      [{ question: "?".repeat(201) }, "VALUE_INVALID question"],
      [{ regions: [] }, "VALUE_OUT_OF_RANGE regions"],
      [{ regions: [region("North", "ZM"), region("South", "ZM")] }, "VALUE_REPEATED regions"],
      [{ regions: [region("North", "ZM"), region(" ", "KE")] }, "VALUE_MISSING regions.1.name"],
      [{ regions: [{ name: "North", delegationIds: [conferenceId] }] }, "VALUE_UNKNOWN regions"],
      [{ regions: [region("North")] }, "ROUND_TABLE_STATE"],
    ] as const)
      expect(await outcomeOf(chair, "splitByRegion", { agendaItemId, ...input })).toBe(outcome);
    expect(await read(chair, "roundTable", roundTableId, "state liveCursor conference { regions { id } }")).toEqual(
      before,
    );
  });

  await step("until the first split, regions have the rules that 0.4.0 gives them", async () => {
    const { ruleSet } = await read(chair, "conference", conferenceId, "ruleSet { bodies { kind mode } }");
    expect(ruleSet.bodies.flatMap(({ kind, mode }: any) => (mode === "CONSENSUS" ? kind : []))).toEqual(["PLENARY"]);
  });

  const regions = [
    { ...region("Lakes", "ZM"), code: "AFRICA" },
    { ...region("Lakeside", "KE"), code: "EAST" },
    region("Empty"),
  ];
  const [{ AFRICA: lakes, EAST: east }, second] = await Promise.all(
    [0, 1].map(() => split(chair, agendaItemId, { regions })),
  );

  await step("two requests at once make one split, and a country without a region stays", async () => {
    expect(second).toEqual({ AFRICA: lakes, EAST: east });
    expect([await presentAt(chair, lakes!), await presentAt(chair, east!)]).toEqual(["ZM", "KE"]);
    expect(await placeOf(heads.FR!, conferenceId)).toBe(roundTableId);
  });

  await step("a latecomer gets the region with its suggested code, or none", async () => {
    const [, spain] = await meeting.join("NG", "ES");
    expect([await presentAt(chair, lakes!), await placeOf(spain!, conferenceId)]).toEqual(["NG ZM", roundTableId]);
    const input = { conferenceId, delegations: [{ countryCode: "GH" }] };
    expect(await outcomeOf(chair, "addDelegations", input)).toBe("VALUE_MISSING delegations.0.regionId");
  });

  await step("a region of one member has the plenary's translator and its consensus", async () => {
    expect(await tasksOf(translator.client, east!.roundTableId)).not.toBeNull();
    const languages = "SELECT locale FROM reading_language WHERE round_table_id = $1";
    expect(await server.sql(languages, [east!.roundTableId])).toEqual([{ locale: "FR" }]);
    const recommendationId = await proposeText(heads.KE!, east!, "Scanners");
    const { ballot } = await change(chair, "openBallot", { recommendationId }, "ballot { id mode }");
    expect(ballot.mode).toBe("CONSENSUS");
    await declare(chair, ballot.id);
  });

  await step("two returns at once forward a text once, and then the regions are fixed", async () => {
    await Promise.all([0, 1].map(() => bringBack(chair, agendaItemId)));
    expect(await readNode(chair, agendaItemId, "AgendaItem", "showsPriorityTable recommendations { title }")).toEqual({
      showsPriorityTable: false,
      recommendations: [{ title: "Scanners" }],
    });
    expect(await outcomeOf(chair, "splitByRegion", { agendaItemId, regions })).toBe("VALUES_CONFLICT regions");
  });
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
}, 60_000);

it("a conference splits into the round tables that its regions have", async () => {
  const structure = await buildStructure(server, { organisation: "Institute", furtherItems: 1 });
  const { conference, conferenceId, secretariat, tables, idOf } = structure;
  const people = ["head-zm", "head-ke", "head-ca", "head-org", "facilitator-plenary", "facilitator-africa"];
  const [zambia, kenya, canada, institute, president, facilitator] = (await Promise.all(people.map(conference.as))) as [
    Client,
    Client,
    Client,
    Client,
    Client,
    Client,
  ];
  const plenary = { roundTableId: tables.plenary };
  const [agendaItemId, nextItemId] = (await agendaItemIds(secretariat, tables.plenary)) as [string, string];
  const ownItemIds = await agendaItemIds(secretariat, tables.africa);
  const copiesFor = async (client: Client) =>
    (await readNode(client, agendaItemId, "AgendaItem", "regionalItems { id }"))?.regionalItems.map(
      ({ id }: any) => id,
    );
  let africa!: RegionalItem, americas!: RegionalItem;

  await step("only the secretariat splits, and only an item of the open plenary", async () => {
    expect((await secretariat.mutate("splitByRegion", { agendaItemId })).code).toBe("ROUND_TABLE_NOT_OPEN");
    await change(president, "openRoundTable", plenary);
    for (const head of [zambia, kenya, canada, institute]) await change(head, "checkIn", plenary);
    for (const mutation of ["splitByRegion", "returnToPlenary"]) {
      expect(await outcomeOf(president, mutation, { agendaItemId })).toBe("SECRETARIAT_ONLY");
      expect((await facilitator.mutate(mutation, { agendaItemId })).code).toBe("NOT_FOUND");
      expect(await outcomeOf(secretariat, mutation, { agendaItemId: ownItemIds[0] })).toBe("PLENARY_ONLY");
    }
  });

  await step("a ballot in a region holds up the split", async () => {
    await change(facilitator, "openRoundTable", { roundTableId: tables.africa });
    await change(facilitator, "takeUpAgendaItem", { agendaItemId: ownItemIds[0] });
    for (const head of [zambia, kenya]) await change(head, "checkIn", { roundTableId: tables.africa });
    const [{ id }] = (await read(zambia, "roundTable", tables.africa, "recommendations { id }")).recommendations;
    const ballotId = await voteFor(facilitator, [zambia], id);
    expect(await secretariat.mutate("splitByRegion", { agendaItemId })).toMatchObject({
      reason: "BALLOT_OPEN",
      message: expect.stringContaining("“Africa”"),
    });
    expect(await stateOf(secretariat, plenary)).toBe("OPEN");
    await declare(facilitator, ballotId);
  });

  await step("the region uses up its quota of reports on items of its own", async () => {
    for (const id of ownItemIds) {
      const breakoutId = await openBreakout(facilitator, id);
      const topicIds = [
        await createTopic(facilitator, breakoutId, "Own"),
        await createTopic(facilitator, breakoutId, "Other"),
      ];
      await rankAndReport(facilitator, [zambia], breakoutId, [topicIds]);
    }
  });

  await step("an organisation without a region stays in the plenary, whatever seats it has", async () => {
    for (const roundTableId of [tables.africa, tables.americas])
      await change(secretariat, "changeSeats", { roundTableId, seatDelegationIds: [idOf("org")] });
    const regions = await split(secretariat, agendaItemId);
    [africa, americas] = [regions.AFRICA!, regions.AMERICAS!];
    expect([africa.roundTableId, americas.roundTableId]).toEqual([tables.africa, tables.americas]);
    expect(await agendaItemIds(zambia, tables.africa)).toEqual([...ownItemIds, africa.agendaItemId]);
    expect([await presentAt(secretariat, africa), await presentAt(secretariat, americas)]).toEqual(["KE ZM", "CA"]);
    expect(await placeOf(institute, conferenceId)).toBe(tables.plenary);
    await change(secretariat, "changeDelegation", { delegationId: idOf("org"), regionId: structure.regions.americas });
    expect([await presentAt(secretariat, americas), await placeOf(institute, conferenceId)]).toEqual([
      "CA org",
      tables.americas,
    ]);
  });

  await step(
    "a delegate reads one region, the plenary's chair and hall none, and a region's chair not the plenary",
    async () => {
      const { accessCode } = await change(president, "openHallScreen", plenary, "accessCode");
      const hall = await server.signIn(accessCode);
      expect(await Promise.all([zambia, canada, president, hall, facilitator].map(copiesFor))).toEqual([
        [africa.agendaItemId],
        [americas.agendaItemId],
        [],
        [],
        undefined,
      ]);
      for (const client of [canada, president, hall])
        expect(await readNode(client, africa.breakoutId, "Breakout", "id")).toBeNull();
      expect([await placeOf(hall, conferenceId), await placeOf(facilitator, conferenceId)]).toEqual([
        tables.plenary,
        tables.africa,
      ]);
      expect(
        await read(facilitator, "roundTable", tables.africa, "splitItem { id priorityTable { answerCount } }"),
      ).toEqual({
        splitItem: { id: africa.agendaItemId, priorityTable: null },
      });
      const participationId = await participationOf(president);
      await change(secretariat, "appoint", { roundTableId: tables.americas, participationId, role: "OBSERVER" });
      expect(await copiesFor(president)).toEqual([americas.agendaItemId]);
    },
  );

  await step("a region that closes meanwhile still brings its priorities, its text and its people", async () => {
    const { rankingId } = await rank(facilitator, zambia, africa, ["Ports", "Training"]);
    await change(facilitator, "closeRanking", { rankingId });
    expect(await readNode(facilitator, rankingId, "Ranking", "canBeReported")).toEqual({ canBeReported: true });
    await change(facilitator, "reportPriorities", { rankingId });
    await change(await conference.as("head-us"), "checkIn", { roundTableId: tables.americas });
    await rank(secretariat, canada, americas, ["Assets", "Training"]);
    await declare(secretariat, await voteFor(secretariat, [canada], await proposeText(canada, americas, "Assets")));
    await change(secretariat, "closeRoundTable", { roundTableId: tables.americas });
    await bringBack(secretariat, agendaItemId);
    expect(await rowsOf(kenya, agendaItemId)).toEqual([
      ["Ports", 1, null],
      ["Assets", null, 1],
      ["Training", 0, 0],
    ]);
    expect([await stateOf(secretariat, americas), await presentAt(secretariat, plenary)]).toEqual([
      "CLOSED",
      "CA KE US ZM org",
    ]);
    const { recommendations } = await readNode(kenya, agendaItemId, "AgendaItem", "recommendations { id title }");
    expect(recommendations.map(({ title }: any) => title)).toEqual(["Plenary access", "Assets"]);
    expect((await president.mutate("openBallot", { recommendationId: recommendations[1].id })).code).toBe(
      "LANGUAGE_GATE_CLOSED",
    );
  });

  await step("an item that was not split shows the other reports", async () => {
    await change(president, "takeUpAgendaItem", { agendaItemId: nextItemId });
    const fields = "priorityTable { agendaItem { id } answerCount } priorityTables { answerCount }";
    expect(await read(kenya, "roundTable", tables.plenary, fields)).toEqual({
      priorityTable: { agendaItem: null, answerCount: 3 },
      priorityTables: [{ answerCount: 3 }, { answerCount: 2 }],
    });
  });

  await step("the next split skips the closed region, and one with items of its own is closed by hand", async () => {
    expect(Object.keys(await split(secretariat, nextItemId))).toEqual(["AFRICA"]);
    expect(await placeOf(canada, conferenceId)).toBe(tables.plenary);
    await bringBack(secretariat, nextItemId);
    await change(president, "closeRoundTable", plenary);
    expect(await secretariat.mutate("closeConference", { conferenceId })).toMatchObject({
      reason: "ROUND_TABLES_OPEN",
      objects: [{ id: tables.africa }],
    });
  });
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
}, 60_000);

it("a region without the quorum to open gathers ideas, and leaves the split if it is cancelled", async () => {
  const quorum = { numerator: 1, denominator: 2, strict: true, at: ["OPEN_SITTING"] };
  const { conference, conferenceId, secretariat, tables } = await buildStructure(server, {
    rules: rulesWith({ code: "OPENING", quorum }),
  });
  const [zambia, kenya, canada] = (await Promise.all(["head-zm", "head-ke", "head-ca"].map(conference.as))) as [
    Client,
    Client,
    Client,
  ];
  const plenary = { roundTableId: tables.plenary };
  for (const head of [zambia, kenya, canada]) await change(head, "checkIn", plenary);
  await change(secretariat, "openRoundTable", plenary);
  const [agendaItemId] = (await agendaItemIds(secretariat, tables.plenary)) as [string];
  const STATE = "state splitItem { state breakout { isOpen } }";
  const waiting = { state: "SCHEDULED", splitItem: { state: "PENDING", breakout: { isOpen: true } } };

  const { AFRICA: africa, AMERICAS: americas } = await split(secretariat, agendaItemId);
  expect([await stateOf(zambia, africa!), await read(canada, "roundTable", tables.americas, STATE)]).toEqual([
    "OPEN",
    waiting,
  ]);
  await rank(secretariat, canada, americas!, ["Assets", "Training"]);
  await bringBack(secretariat, agendaItemId);
  expect([await stateOf(canada, americas!), (await rowsOf(zambia, agendaItemId))[0]]).toEqual([
    "SCHEDULED",
    ["Assets", 1],
  ]);
  await split(secretariat, agendaItemId);
  expect(await read(canada, "roundTable", tables.americas, STATE)).toEqual(waiting);

  const watch = await followRoundTable(canada, tables.plenary);
  await change(secretariat, "cancelRoundTable", { roundTableId: tables.americas, reason: "Too few" });
  await eventually(() => eventTypes(watch.messages).includes("SplitChangedEvent"));
  expect(await read(canada, "conference", conferenceId, "myRoundTable { id } regions { isMeeting }")).toEqual({
    myRoundTable: { id: tables.plenary },
    regions: [{ isMeeting: true }, { isMeeting: false }],
  });
  await change(secretariat, "closeRoundTable", { roundTableId: tables.africa });
  await bringBack(secretariat, agendaItemId);
  expect(await presentAt(secretariat, plenary)).toBe("CA KE ZM");
  expect(await secretariat.mutate("splitByRegion", { agendaItemId })).toMatchObject({
    reason: "ROUND_TABLE_STATE",
    message: expect.stringContaining("reopenRoundTable"),
    objects: expect.arrayContaining([{ __typename: "RoundTable", id: tables.africa }]),
  });
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
}, 60_000);

it("an observer gets a seat only in a region without items of its own, and no member gets a vote", async () => {
  const structure = await buildStructure(server, { organisation: "Institute" });
  const { conference, conferenceId, secretariat, tables, regions, idOf } = structure;
  const { region } = await change(secretariat, "createRegion", { conferenceId, name: "South" }, "region { id }");
  await change(secretariat, "changeDelegation", { delegationId: idOf("zm"), regionId: region.id });
  await change(secretariat, "changeDelegation", { delegationId: idOf("ke"), regionId: region.id });
  await change(secretariat, "changeDelegation", { delegationId: idOf("org"), regionId: region.id });
  const input = { conferenceId, regionId: region.id, title: "South", delegationIds: [idOf("zm")] };
  const south = (await change(secretariat, "createRoundTable", input, "roundTable { id }")).roundTable.id;
  const people = await Promise.all(["head-org", "head-ke"].map(conference.as));
  const places = () => Promise.all(people.map((head) => placeOf(head, conferenceId)));
  for (const head of people) await change(head, "checkIn", { roundTableId: tables.plenary });
  await change(secretariat, "openRoundTable", { roundTableId: tables.plenary });
  const [first, second] = await agendaItemIds(secretariat, tables.plenary);

  await split(secretariat, first);
  expect(await presentAt(secretariat, { roundTableId: south })).toBe("org");
  expect(await places()).toEqual([south, tables.plenary]);
  await bringBack(secretariat, first);

  await change(secretariat, "changeDelegation", { delegationId: idOf("org"), regionId: regions.africa });
  await change(secretariat, "changeSeats", { roundTableId: tables.africa, unseatDelegationIds: [idOf("org")] });
  await split(secretariat, second);
  expect(await places()).toEqual([tables.plenary, tables.plenary]);
  expect(await read(people[0], "roundTable", tables.africa, "id")).toBeNull();
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
}, 60_000);

it.each([
  ["addAgendaItem", "the split"],
  ["changeAgenda", "the secretariat"],
])("%s ends only the seats that splits gave, at a round table that %s has created", async (mutation, creator) => {
  const structure = await buildStructure(server, { organisation: "Institute" });
  const { conference, conferenceId, secretariat, tables, idOf } = structure;
  const { region } = await change(secretariat, "createRegion", { conferenceId, name: "South" }, "region { id }");
  for (const code of ["zm", "org"])
    await change(secretariat, "changeDelegation", { delegationId: idOf(code), regionId: region.id });
  const south = { conferenceId, regionId: region.id, title: "South", delegationIds: [idOf("zm")] };
  if (creator === "the secretariat") await change(secretariat, "createRoundTable", south);
  await change(secretariat, "openRoundTable", { roundTableId: tables.plenary });
  const [item] = await agendaItemIds(secretariat, tables.plenary);
  await split(secretariat, item);
  const [lead, observer] = await Promise.all(["head-zm", "head-org"].map(conference.as));
  const roundTableId = await placeOf(observer, conferenceId);
  await change(secretariat, "addDelegations", {
    conferenceId,
    delegations: [{ organisation: "Guest", regionId: region.id }],
  });
  const { agendaVersion, agendaItems } = await read(
    lead,
    "roundTable",
    roundTableId,
    "agendaVersion agendaItems { id title kind }",
  );
  const add = (title) =>
    outcomeOf(
      lead,
      mutation,
      mutation === "addAgendaItem"
        ? { roundTableId, title }
        : { roundTableId, expectedVersion: agendaVersion, items: [...agendaItems, { title, kind: "DISCUSSION" }] },
    );
  const observers = async () =>
    (await read(lead, "roundTable", roundTableId, "seats { delegation { organisation } }")).seats.flatMap(
      ({ delegation }) => delegation.organisation ?? [],
    );

  expect(await add("Our own business")).toBe("CHAIR_ONLY");
  const participationId = await participationOf(lead);
  await change(secretariat, "appoint", { roundTableId, participationId, role: "VICE_CHAIR" });
  expect(await add(" ")).toMatch(/ title$/);
  expect((await observers()).sort()).toEqual(["Guest", "Institute"]);

  expect(await add("Our own business")).toBe("OK");
  expect(await observers()).toEqual(["Guest"]);
  expect(await read(observer, "roundTable", roundTableId, "id")).toBeNull();
  expect(await placeOf(observer, conferenceId)).toBe(tables.plenary);
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
});
