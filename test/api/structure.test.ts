import { expect, it } from "@jest/globals";
import { seriesCode } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { eventually } from "../support/eventually.js";
import { followRoundTable, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { addHead, buildStructure, change, outcomeOf, read, seatsAt, signInAs } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

it("builds a conference with two regions by typed mutations alone, up to a live vote and comment", async () => {
  const title = `${seriesCode("Q")} River Commission`;
  const fields =
    "accessCode conference { id state city startsOn endsOn workingLanguages requiresCredentials series { title } }";
  const created = await change(await server.administrator(), "createConference", { title }, fields);
  const [{ today }] = await server.sql("SELECT (now() AT TIME ZONE 'UTC')::date::text AS today");
  expect(created.conference).toMatchObject({
    state: "IN_SESSION",
    city: "",
    endsOn: created.conference.startsOn,
    workingLanguages: ["EN"],
    requiresCredentials: false,
    series: { title },
  });
  expect(Date.parse(today) - Date.parse(created.conference.startsOn)).toBeLessThanOrEqual(86_400_000); // it may be midnight
  const conferenceId = created.conference.id;
  const secretariat = await server.signIn(created.accessCode);
  const create = async (mutation: string, object: string, input: object): Promise<string> =>
    (await change(secretariat, mutation, input, `${object} { id }`))[object].id;

  const upper = await create("createRegion", "region", { conferenceId, name: "Upper river" });
  const lower = await create("createRegion", "region", { conferenceId, name: "Lower river" });
  const countries = [
    { countryCode: "ZM", regionId: upper },
    { countryCode: "ao", regionId: upper },
    { countryCode: "MZ", regionId: lower },
    { organisation: "African Union" },
  ];
  const { delegations } = await change(
    secretariat,
    "addDelegations",
    { conferenceId, delegations: countries },
    "delegations { id }",
  );
  const roundTableId = await create("createRoundTable", "roundTable", {
    conferenceId,
    title: "Upper",
    regionId: upper,
  });
  await create("createRoundTable", "roundTable", { conferenceId, title: "Lower", regionId: lower });
  const plenaryId = await create("createRoundTable", "roundTable", { conferenceId, title: "Plenary", kind: "PLENARY" });
  const agendaItemId = await create("addAgendaItem", "agendaItem", { roundTableId, title: "Floods" });
  expect(await seatsAt(secretariat, plenaryId)).toEqual(["AO", "MZ", "ZM", "African Union"]);

  const [zambia, angola] = [
    await addHead(server, secretariat, delegations[0].id),
    await addHead(server, secretariat, delegations[1].id),
  ];
  const regions = "regions { code name delegations { country { code } } roundTable { code } }";
  expect((await read(zambia, "conference", conferenceId, regions)).regions).toEqual([
    {
      code: "UPPER_RIVER",
      name: "Upper river",
      delegations: [{ country: { code: "AO" } }, { country: { code: "ZM" } }],
      roundTable: { code: "UPP" },
    },
    { code: "LOWER_RIVER", name: "Lower river", delegations: [{ country: { code: "MZ" } }], roundTable: null },
  ]);
  const watch = await followRoundTable(
    angola,
    roundTableId,
    "__typename ... on CommentPostedEvent { comment { body } }",
  );
  await change(secretariat, "openRoundTable", { roundTableId });
  await change(secretariat, "takeUpAgendaItem", { agendaItemId });
  for (const head of [zambia, angola]) await change(head, "checkIn", { roundTableId });
  const text = { agendaItemId, title: "Warnings", text: "Urges early warnings." };
  const { recommendation } = await change(zambia, "proposeRecommendation", text, "recommendation { id symbol }");
  expect(recommendation.symbol).toMatch(/^[A-Z0-9]+\/1\/UPP\/R\.1$/);
  const ballotId = await create("openBallot", "ballot", { recommendationId: recommendation.id });
  await change(zambia, "castVote", { ballotId, choice: "FOR" });
  await change(zambia, "postComment", { recommendationId: recommendation.id, body: "Thank you." });
  const events = () => watch.messages.map(({ data }) => data.roundTableEvents);
  await eventually(() => events().some(({ comment }) => comment?.body === "Thank you."));
  expect(events()).toContainEqual({ __typename: "VoteCastEvent" });
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
});

it("shows a region, a delegation and an agenda item only to those who may see them", async () => {
  const { conference, regions, idOf, tables, secretariat } = await buildStructure(server);
  const { agendaItems } = await read(secretariat, "roundTable", tables.africa, "agendaItems { id }");
  const seenBy = async (client: any) => [
    await read(client, "region", regions.africa, "name(locale: FR)"),
    await read(client, "delegation", idOf("zm"), "withdrawnAt"),
    await read(client, "agendaItem", agendaItems[0].id, "position"),
    (await read(client, "conference", conference.id, "staff { id }"))?.staff?.length,
  ];
  const shown = [{ name: "Afrique" }, { withdrawnAt: null }];
  expect(await seenBy(secretariat)).toEqual([...shown, { position: 1 }, 10]);
  expect(await seenBy(await conference.as("head-ca"))).toEqual([...shown, null, undefined]);
  expect(await seenBy((await buildStructure(server)).secretariat)).toEqual([null, null, null, undefined]);
  expect(await read(secretariat, "region", "Africa", "id")).toBeNull();
});

it("creates, corrects and removes regions and round tables, and a subscription to the conference follows", async () => {
  const { conference, conferenceId, secretariat, idOf } = await buildStructure(server);
  const head = await conference.as("head-ca");
  const { liveCursors } = await read(head, "conference", conferenceId, "liveCursors");
  const watch = head.subscribe(
    `subscription S($id: ID!, $after: [String!]) { conferenceEvents(conferenceId: $id, after: $after) {
       __typename roundTable { code } ... on RegionRemovedEvent { region { id } } } }`,
    { id: conferenceId, after: liveCursors },
  );
  const typesAt = (code: string) =>
    watch.messages.flatMap(({ data: { conferenceEvents: one } }) =>
      one.roundTable.code === code ? one.__typename : [],
    );

  const { region } = await change(secretariat, "createRegion", { conferenceId, name: "Eurpoe" }, "region { id }");
  const names = {
    regionId: region.id,
    name: "Europe",
    code: "europe",
    nameTranslations: [{ locale: "ES", text: "Europa" }],
  };
  expect(
    (await change(secretariat, "changeRegion", names, "region { code fr: name(locale: FR) es: name(locale: ES) }"))
      .region,
  ).toEqual({
    code: "EUROPE",
    fr: "Europe",
    es: "Europa",
  });
  await change(secretariat, "removeRegion", { regionId: region.id });

  const panel = { conferenceId, title: "Round table on cybercrime", delegationIds: [idOf("ca"), idOf("zm")] };
  const { roundTable } = await change(secretariat, "createRoundTable", panel, "roundTable { id kind code }");
  const roundTableId = roundTable.id;
  expect(roundTable).toMatchObject({ kind: "PANEL", code: "CYB" });
  await change(secretariat, "addAgendaItem", { roundTableId, title: "Ransomware" });
  await change(secretariat, "changeRoundTable", { roundTableId, titleTranslations: [{ locale: "FR", text: "Cyber" }] });
  await eventually(() => typesAt("CYB").length === 3);
  expect(typesAt("CYB")).toEqual(["RoundTableCreatedEvent", "AgendaChangedEvent", "RoundTableChangedEvent"]);
  expect(await read(head, "roundTable", roundTableId, "title fr: title(locale: FR)")).toEqual({
    title: panel.title,
    fr: "Cyber",
  });
  expect(await read(await conference.as("head-us"), "roundTable", roundTableId, "id")).toBeNull();

  await change(secretariat, "addStaff", {
    conferenceId,
    name: "Chair",
    appointments: [{ roundTableId, role: "FACILITATOR" }],
  });
  const own = await followRoundTable(head, roundTableId);
  await change(secretariat, "removeRoundTable", { roundTableId });
  expect(await own.ended).toMatchObject([{ extensions: { code: "REVOKED" } }]);
  await eventually(() => typesAt("AME").length === 6);
  expect(typesAt("AME")).toEqual(
    ["RegionCreated", "RegionChanged", "RegionRemoved", "RoundTablesChanged", "StaffAdded", "RoundTablesChanged"].map(
      (one) => `${one}Event`,
    ),
  );
  expect((await read(secretariat, "conference", conferenceId, "roundTables { code }")).roundTables).toHaveLength(3);
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
});

it("changes one agenda item and keeps what the input leaves out", async () => {
  const { conference, secretariat, tables } = await buildStructure(server);
  const chair = await conference.as("facilitator-africa");
  const agenda = async () =>
    (await read(chair, "roundTable", tables.africa, "agendaItems { id title fr: title(locale: FR) plannedMinutes }"))
      .agendaItems;
  const [first, second] = await agenda();
  const input = { roundTableId: tables.africa, title: "Opening", position: 1, idempotencyKey: "opening" };
  const { agendaItem } = await change(chair, "addAgendaItem", input, "agendaItem { id }");
  await change(chair, "addAgendaItem", input);
  await change(chair, "changeAgendaItem", { agendaItemId: first.id, title: "Borders", position: 3 });
  expect(await agenda()).toEqual([
    { id: agendaItem.id, title: "Opening", fr: "Opening", plannedMinutes: null },
    second,
    { ...first, title: "Borders" },
  ]);
  await change(chair, "changeAgendaItem", { agendaItemId: first.id, plannedMinutes: null });
  for (const _attempt of [1, 2])
    await change(chair, "removeAgendaItem", { agendaItemId: second.id, idempotencyKey: "remove" });
  expect((await agenda()).slice(1)).toEqual([{ ...first, title: "Borders", plannedMinutes: null }]);
  expect(await outcomeOf(secretariat, "removeAgendaItem", { agendaItemId: first.id })).toBe("AGENDA_ITEM_IN_USE");
  expect(await outcomeOf(chair, "changeAgendaItem", { agendaItemId: first.id, position: 3 })).toBe(
    "VALUE_OUT_OF_RANGE position",
  );
  expect(await outcomeOf(await conference.as("head-zm"), "removeAgendaItem", { agendaItemId: agendaItem.id })).toBe(
    "CHAIR_ONLY",
  );
});

it("adds and removes staff, and the secretariat keeps a member", async () => {
  const { conferenceId, secretariat, tables } = await buildStructure(server);
  const input = {
    conferenceId,
    name: "Ada Banda",
    appointments: [{ roundTableId: tables.africa, role: "VICE_CHAIR" }],
  };
  const { id: participationId } = (await change(secretariat, "addStaff", input, "participation { id }")).participation;
  const ada = await signInAs(server, secretariat, participationId);
  const codes = async () =>
    (await read(ada, "conference", conferenceId, "roundTables { code }")).roundTables.map((one: any) => one.code);
  expect(await codes()).toEqual(["AFR"]);

  await change(secretariat, "changeStaff", { participationId, isSecretariat: true });
  expect(await codes()).toEqual(["AFR", "AME", "PL"]);
  expect(await outcomeOf(ada, "removeStaff", { participationId })).toBe("SECOND_PERSON_NEEDED");
  const watch = await followRoundTable(ada, tables.plenary);
  const own = { participationId: await participationOf(secretariat), isSecretariat: false };
  await change(secretariat, "changeStaff", { participationId, isSecretariat: false });
  expect(await watch.ended).toMatchObject([{ extensions: { code: "REVOKED" } }]);
  expect(await outcomeOf(ada, "changeStaff", own)).toBe("SECRETARIAT_ONLY");

  await change(secretariat, "setContact", { participationId, address: "ada@example.org" });
  const fields = "consequences { signedOutPersonCount endedAppointmentCount }";
  for (const dryRun of [true, false]) {
    expect(await codes()).toEqual(["AFR"]);
    const { consequences } = await change(secretariat, "removeStaff", { participationId, dryRun }, fields);
    expect(consequences).toEqual({ signedOutPersonCount: 1, endedAppointmentCount: 1 });
  }
  expect(
    await server.sql("SELECT FROM contact WHERE participation_id = $1 AND address IS NOT NULL", [participationId]),
  ).toEqual([]);
  expect((await ada.send("{ viewer { id } }")).errors).toMatchObject([{ extensions: { code: "UNAUTHENTICATED" } }]);
  expect((await read(secretariat, "conference", conferenceId, "staff { id }")).staff).not.toContainEqual({
    id: participationId,
  });
});

it("of two members of the secretariat who remove each other, one stays", async () => {
  const { conferenceId, secretariat } = await buildStructure(server);
  const { participation } = await change(
    secretariat,
    "addStaff",
    { conferenceId, name: "Ada", isSecretariat: true },
    "participation { id }",
  );
  const ada = await signInAs(server, secretariat, participation.id);
  const firstId = await participationOf(secretariat);
  const outcomes = await Promise.all([
    outcomeOf(ada, "changeStaff", { participationId: firstId, isSecretariat: false }),
    outcomeOf(secretariat, "changeStaff", { participationId: participation.id, isSecretariat: false }),
  ]);
  expect(outcomes.sort()).toEqual(["OK", "SECRETARIAT_ONLY"]);
});

it("reopens a round table and a conference that were closed by mistake", async () => {
  const { conference, conferenceId, secretariat } = await buildStructure(server);
  const { id: roundTableId, chair, recommendationId } = await openRoundTable(conference);
  const reason = "Closed by mistake";
  const watch = await followRoundTable(
    chair,
    roundTableId,
    "... on ConferenceReopenedEvent { reason } ... on RoundTableReopenedEvent { reason }",
  );
  expect(await outcomeOf(secretariat, "reopenRoundTable", { roundTableId, reason })).toBe("ROUND_TABLE_STATE");
  await change(chair, "closeRoundTable", { roundTableId });
  await change(secretariat, "closeConference", { conferenceId });
  expect(await outcomeOf(chair, "reopenRoundTable", { roundTableId, reason })).toBe("SECRETARIAT_ONLY");
  expect(await outcomeOf(secretariat, "reopenRoundTable", { roundTableId, reason })).toBe("CONFERENCE_STATE");
  expect(await outcomeOf(secretariat, "createRegion", { conferenceId, name: "Europe" })).toBe("CONFERENCE_STATE");

  await change(secretariat, "reopenConference", { conferenceId, reason });
  const reasonsFor = async (ref: string) => {
    const fields = "lastReopening { reason } conference { lastReopening { reason } }";
    const found = await read(await conference.as(ref), "roundTable", roundTableId, fields);
    return [found, found.conference].map(({ lastReopening }) => lastReopening?.reason ?? null);
  };
  expect(await reasonsFor("secretariat")).toEqual([null, reason]);
  const reopened = await change(
    secretariat,
    "reopenRoundTable",
    { roundTableId, reason },
    "roundTable { state agendaItems { id } }",
  );
  expect(reopened.roundTable.state).toBe("SUSPENDED");
  expect(await reasonsFor("facilitator-africa")).toEqual([reason, null]);
  expect(await reasonsFor("head-zm")).toEqual([null, null]);
  await watch.until(4);
  expect(watch.messages.slice(2, 4).map(({ data }) => data.roundTableEvents.reason)).toEqual([reason, reason]);
  await change(chair, "resumeRoundTable", { roundTableId });
  await change(chair, "takeUpAgendaItem", { agendaItemId: reopened.roundTable.agendaItems[0].id });
  await change(chair, "openBallot", { recommendationId });
});
