import { randomUUID } from "node:crypto";
import { expect, it } from "@jest/globals";
import { openRanking, postIdea, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { eventTypes, participationOf } from "../support/delegations.js";
import { eventually } from "../support/eventually.js";
import { docxParagraphs } from "../support/file-contents.js";
import { download, downloadRows } from "../support/files.js";
import { ownRequest } from "../support/joining.js";
import { followRoundTable } from "../support/open-round-table.js";
import { recountAfter } from "../support/recount.js";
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
import { change, idsByCode, outcomeOf, read } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

it("a quick meeting splits into the suggested regions, works there, returns, splits again and closes", async () => {
  const meeting = await openMeeting(server, "ZM KE NG FR DE JP");
  const { chair, conferenceId, roundTableId, agendaItemId } = meeting;
  const {
    ZM: zambia,
    KE: kenya,
    NG: nigeria,
    FR: france,
    DE: germany,
    JP: japan,
  } = meeting.heads as Record<"ZM" | "KE" | "NG" | "FR" | "DE" | "JP", Client>;
  const plenary = (fields: string, client = chair) => read(client, "roundTable", roundTableId, fields);
  const item = (id: string, fields: string, client = chair) => readNode(client, id, "AgendaItem", fields);
  const nextItemId = (await change(chair, "addAgendaItem", { roundTableId, title: "Fraud" }, "agendaItem { id }"))
    .agendaItem.id;
  const [splitKey, returnKey] = [randomUUID(), randomUUID()];
  const settings = { question: "What holds us back?", hidesNames: true, minutes: 20, idempotencyKey: splitKey };
  let africa!: RegionalItem, europe!: RegionalItem;
  let ballotId!: string, adoptedId!: string, undecidedId!: string, ideaId!: string, topicId!: string;

  await step("the split suspends the plenary, and its last event tells everybody", async () => {
    await change(japan, "checkOut", { roundTableId });
    const watch = await followRoundTable(zambia, roundTableId, "__typename ... on SplitChangedEvent { isSplit }");
    const regions = await split(chair, agendaItemId, settings);
    expect(Object.keys(regions)).toEqual(["AFRICA", "ASIA_SOUTH_PACIFIC", "EUROPE"]);
    [africa, europe] = [regions.AFRICA!, regions.EUROPE!];
    expect(await presentAt(chair, regions.ASIA_SOUTH_PACIFIC!)).toBe("");
    const { resumesAt, ...state } = await plenary("state resumesAt splitItem { id state }");
    expect(state).toEqual({ state: "SUSPENDED", splitItem: { id: agendaItemId, state: "UNDER_DISCUSSION" } });
    const { serverTime } = (await chair.send("{ serverTime }")).data;
    expect(Math.ceil((Date.parse(resumesAt) - Date.parse(serverTime)) / 300_000)).toBe(4);
    await eventually(() => eventTypes(watch.messages).includes("SplitChangedEvent"));
    expect(eventTypes(watch.messages)).toContain("RoundTableSuspendedEvent");
    expect(watch.messages.at(-1).data.roundTableEvents).toEqual({ __typename: "SplitChangedEvent", isSplit: true });
    watch.stop();
  });

  await step("each region is open with its people, its copy of the item and the question", async () => {
    const fields = "title(locale: FR) state splitItem { id title state breakout { isOpen question hidesNames } }";
    const breakout = { isOpen: true, question: "What holds us back?", hidesNames: true };
    expect(await read(zambia, "roundTable", africa.roundTableId, fields)).toEqual({
      title: "Afrique",
      state: "OPEN",
      splitItem: { id: africa.agendaItemId, title: "Stolen cars", state: "UNDER_DISCUSSION", breakout },
    });
    const present = await Promise.all([africa, europe, meeting].map((place) => presentAt(chair, place)));
    expect(present).toEqual(["KE NG ZM", "DE FR", "DE FR KE NG ZM"]);
    const places = await Promise.all([zambia, france, chair].map((client) => placeOf(client, conferenceId)));
    expect(places).toEqual([africa.roundTableId, europe.roundTableId, roundTableId]);
    const { regions } = await read(zambia, "conference", conferenceId, "regions { isMeeting }");
    expect(regions.map(({ isMeeting }: any) => isMeeting)).toEqual([true, false, true, true, false]);
  });

  await step("the plenary waits, and only changeSplit changes the time", async () => {
    expect(await outcomeOf(chair, "resumeRoundTable", { roundTableId })).toBe("PLENARY_SPLIT");
    expect(await outcomeOf(chair, "splitByRegion", { agendaItemId: nextItemId })).toBe("PLENARY_SPLIT");
    expect(await outcomeOf(chair, "closeConference", { conferenceId })).toBe("ROUND_TABLES_OPEN");
    const before = await plenary("resumesAt liveCursor");
    await split(chair, agendaItemId, { question: "Another question?" });
    await bringBack(chair, nextItemId);
    expect(await plenary("resumesAt liveCursor")).toEqual(before);
    expect(await chair.mutate("splitByRegion", { agendaItemId, minutes: 60 })).toMatchObject({
      reason: "PLENARY_SPLIT",
      message: expect.stringContaining("changeSplit"),
    });
    await change(chair, "changeSplit", { agendaItemId, minutes: 60 });
    const { resumesAt } = await plenary("resumesAt");
    expect(resumesAt > before.resumesAt).toBe(true);
    expect(await read(zambia, "roundTable", africa.roundTableId, "splitEndsAt")).toEqual({ splitEndsAt: resumesAt });
    expect((await item(africa.agendaItemId, "breakout { question }")).breakout.question).toBe("What holds us back?");
  });

  await step("a lead runs the region, sees no hidden names, and votes", async () => {
    const participationId = await participationOf(kenya);
    await change(chair, "appoint", { roundTableId: africa.roundTableId, participationId, role: "VICE_CHAIR" });
    ideaId = await postIdea(zambia, africa.breakoutId, "Our ports have no scanners.");
    const authorFor = async (client: Client) =>
      (await readNode(client, ideaId, "Idea", "delegation { name }")).delegation;
    expect(await Promise.all([chair, kenya, nigeria].map(authorFor))).toEqual([{ name: "Zambia" }, null, null]);
    [topicId] = (await rank(kenya, kenya, africa, ["Ports", "Training"])).topicIds as [string];
    await rank(chair, france, europe, ["ports.", "Databases"]);
    await declare(chair, await voteFor(chair, [france], await proposeText(france, europe, "Registers")));
    [adoptedId, undecidedId] = [
      await proposeText(zambia, africa, "Scanners"),
      await proposeText(zambia, africa, "Dogs"),
    ];
    ballotId = await voteFor(kenya, [kenya, zambia], adoptedId);
    expect(await outcomeOf(kenya, "returnToPlenary", { agendaItemId })).toBe("SECRETARIAT_ONLY");
  });

  await step("a ballot holds up the return and the new countries of its region, and no others", async () => {
    const ghana = await meeting.ask("GH");
    expect((await meeting.waiting())[0].obstacle).toBe("BALLOT");
    await meeting.join("IT");
    const refusal = () => chair.mutate("returnToPlenary", { agendaItemId });
    expect(await refusal()).toMatchObject({ reason: "BALLOT_OPEN", message: expect.stringMatching(/“Africa”. Wait/) });
    await change(kenya, "closeBallot", { ballotId });
    expect(await refusal()).toMatchObject({
      reason: "DECISION_NOT_DECLARED",
      message: expect.stringMatching(/“Africa”.*Declare it/),
    });
    await change(kenya, "declareDecision", { ballotId });
    await meeting.admit([ghana], { checkInAt: roundTableId });
  });

  await step("a proposed annulment holds up the return, which would make it impossible", async () => {
    await change(kenya, "proposeAnnulment", { ballotId, reason: "Nigeria could not vote." });
    expect(await chair.mutate("returnToPlenary", { agendaItemId })).toMatchObject({
      reason: "ANNULMENT_PROPOSED",
      message: expect.stringMatching(/“Africa”.*Confirm or withdraw/),
      objects: [{ id: ballotId }],
    });
    await change(kenya, "withdrawAnnulment", { ballotId });
  });

  await step("latecomers arrive in their region, or wait in the plenary if it has no round table", async () => {
    const [brazil] = await meeting.join("BR", "GL");
    const second = await meeting.ask("KE");
    await meeting.admit([second], { function: "ADVISER" });
    expect((await ownRequest(meeting.phone, second.secret)).roundTableId).toBe(africa.roundTableId);
    expect([await presentAt(chair, africa), await presentAt(chair, europe)]).toEqual(["GH KE NG ZM", "DE FR IT"]);
    expect(await placeOf(brazil!, conferenceId)).toBe(roundTableId);
    const idOf = await idsByCode(server, conferenceId);
    const regionOf = async (code: string) => (await read(chair, "delegation", idOf(code), "region { code }")).region;
    expect([await regionOf("BR"), await regionOf("GL")]).toEqual([{ code: "AMERICAS" }, null]);
    await change(chair, "changeDelegation", { delegationId: idOf("GL"), regionId: idOf("EUROPE") });
    // A lead who moves loses the old region too.
    const lead = { roundTableId: europe.roundTableId, participationId: await participationOf(germany) };
    await change(chair, "appoint", { ...lead, role: "VICE_CHAIR" });
    await change(chair, "changeDelegation", { delegationId: idOf("DE"), regionId: idOf("AFRICA") });
    expect([await presentAt(chair, africa), await presentAt(chair, europe)]).toEqual(["DE GH KE NG ZM", "FR GL IT"]);
    expect(await placeOf(germany, conferenceId)).toBe(africa.roundTableId);
    expect(await item(europe.agendaItemId, "id", germany)).toBeNull();
  });

  await step("a full plenary refuses the return by name, and the regions go on as they were", async () => {
    await server.sql(
      `INSERT INTO recommendation (id, agenda_item_id, round_table_id, number, symbol, title, state, proposed_by_id, current_version)
       SELECT gen_random_uuid(), $1, $2, n, 'FULL/' || n, title, 'WITHDRAWN', proposed_by_id, 1
       FROM recommendation, generate_series(1, 1000) n WHERE id = $3`,
      [agendaItemId, roundTableId, adoptedId],
    );
    const refusal = await chair.mutate("returnToPlenary", { agendaItemId });
    await server.sql("DELETE FROM recommendation WHERE round_table_id = $1", [roundTableId]);
    expect(refusal).toMatchObject({
      reason: "TOO_MANY_TEXTS",
      message: expect.stringMatching(/^“Stolen cars”: .* can remove/),
    });
    expect((await item(africa.agendaItemId, "breakout { ranking { isOpen } }")).breakout.ranking.isOpen).toBe(true);
  });

  await step("the return brings back those who are in a region, and checks out those who have left", async () => {
    for (const head of [nigeria, germany]) await change(head, "checkOut", { roundTableId: africa.roundTableId });
    await change(germany, "checkIn", { roundTableId: africa.roundTableId });
    await change(japan, "checkIn", { roundTableId: await placeOf(japan, conferenceId) });
    const watch = await followRoundTable(zambia, africa.roundTableId, "... on SplitChangedEvent { isSplit }");
    await change(chair, "returnToPlenary", { agendaItemId, idempotencyKey: returnKey });
    await eventually(() => watch.messages.at(-1)?.data.roundTableEvents.isSplit === false);
    watch.stop();
    expect([await presentAt(chair, meeting), await presentAt(chair, africa)]).toEqual([
      "BR DE FR GH GL IT JP KE ZM",
      "",
    ]);
    expect(await plenary("state resumesAt splitItem { id }")).toEqual({
      state: "OPEN",
      resumesAt: null,
      splitItem: null,
    });
    expect([await stateOf(chair, africa), await placeOf(kenya, conferenceId)]).toEqual(["SUSPENDED", roundTableId]);
  });

  await step("the plenary has the priorities and the adopted texts, and the rest stays in the region", async () => {
    expect(await rowsOf(france, agendaItemId)).toEqual([
      ["Ports", 1, 1],
      ["Training", 0, null],
      ["Databases", null, 0],
    ]);
    expect(await item(agendaItemId, "showsPriorityTable recommendations { title state }", france)).toEqual({
      showsPriorityTable: true,
      recommendations: [
        { title: "Scanners", state: "PROPOSED" },
        { title: "Registers", state: "PROPOSED" },
      ],
    });
    const fields = "state recommendations { id state } breakout { isOpen ideaCount ranking { isOpen } }";
    expect(await item(africa.agendaItemId, fields, zambia)).toEqual({
      state: "CLOSED",
      recommendations: [
        { id: adoptedId, state: "FORWARDED" },
        { id: undecidedId, state: "PROPOSED" },
      ],
      breakout: { isOpen: false, ideaCount: 1, ranking: { isOpen: false } },
    });
    expect(await readNode(france, ideaId, "Idea", "id")).toBeNull();
  });

  await step("the endorsed text is a provisional conclusion", async () => {
    const [{ id }] = (await item(agendaItemId, "recommendations { id }")).recommendations;
    await declare(chair, await voteFor(chair, [france, zambia], id));
    const { provisionalConclusions } = await read(
      france,
      "conference",
      conferenceId,
      "provisionalConclusions { version }",
    );
    expect(provisionalConclusions).toEqual({ version: 0 });
  });

  await step("the report says from which region each text came", async () => {
    const report = await download(japan, `/files/report/${roundTableId}/en.docx`);
    const words = (await docxParagraphs(new Uint8Array(await report.arrayBuffer()))).join("\n");
    expect(words).toMatch(/Scanners\n.*Africa[^]*Not decided\n[^]*?Registers\n.*\nFrom: Europe/);
  });

  await step("a used key neither splits again nor ends the next split", async () => {
    await split(chair, agendaItemId, settings);
    expect(await stateOf(chair, meeting)).toBe("OPEN");
    expect(await chair.mutate("splitByRegion", { agendaItemId, hidesNames: false })).toMatchObject({
      reason: "IDEAS_POSTED",
      message: expect.stringMatching(/^“Africa”: /),
      objects: expect.arrayContaining([{ __typename: "RoundTable", id: africa.roundTableId }]),
    });
    const regions = await split(chair, agendaItemId);
    expect([regions.AFRICA, await presentAt(chair, regions.AMERICAS!)]).toEqual([africa, "BR"]);
    const { breakout } = await item(regions.AMERICAS!.agendaItemId, "breakout { question hidesNames }");
    expect(breakout).toEqual({ question: "What holds us back?", hidesNames: true });
    await change(chair, "returnToPlenary", { agendaItemId, idempotencyKey: returnKey });
    expect(await stateOf(chair, meeting)).toBe("SUSPENDED");
  });

  await step(
    "a second return corrects the report, ignores a ranking without answers and forwards nothing twice",
    async () => {
      await change(kenya, "renameIdeaTopic", { topicId, title: "Sea ports", locale: "EN" });
      await openRanking(kenya, africa.breakoutId);
      const rankings = "breakout { ranking { answerCount } answeredRanking { answerCount } }";
      expect((await item(africa.agendaItemId, rankings)).breakout).toEqual({
        ranking: { answerCount: 0 },
        answeredRanking: { answerCount: 1 },
      });
      await bringBack(chair, agendaItemId);
      const fields = "recommendations { title } priorityTable { reports { name topics { title } } }";
      expect(await item(agendaItemId, fields)).toEqual({
        recommendations: [{ title: "Scanners" }, { title: "Registers" }],
        priorityTable: {
          reports: [
            { name: "Africa", topics: [{ title: "Sea ports" }, { title: "Training" }] },
            { name: "Europe", topics: [{ title: "ports." }, { title: "Databases" }] },
          ],
        },
      });
      expect((await rowsOf(chair, agendaItemId))[0]!.slice(1)).toEqual([1, 1]);
    },
  );

  await step("the next item has a table of its own, also in the record and the file", async () => {
    await rank(chair, zambia, (await split(chair, nextItemId)).AFRICA!, ["Ports", "Banks"]);
    await bringBack(chair, nextItemId);
    expect(await rowsOf(chair, nextItemId)).toEqual([
      ["Ports", 1],
      ["Banks", 0],
    ]);
    expect(await plenary("priorityTable { agendaItem { id } } priorityTables { agendaItem { id } }")).toEqual({
      priorityTable: { agendaItem: { id: nextItemId } },
      priorityTables: [{ agendaItem: { id: agendaItemId } }, { agendaItem: { id: nextItemId } }],
    });
    const { sections } = (await plenary("summaryRecord { sections { sentences { text } } }")).summaryRecord;
    const reporters = sections.map(({ sentences }: any) =>
      sentences.flatMap(({ text }: any) => /^(\w+) reported its priorities/.exec(text)?.[1] ?? []),
    );
    expect(reporters).toEqual([[], ["Africa", "Europe"], ["Africa"]]);
    const file = await downloadRows(france, "priorities", roundTableId);
    expect(file.flatMap((row: any) => (row.count > 0 ? `${row.question}|${row.region}|${row.total}` : []))).toEqual([
      "What holds us back?|Africa|2",
      "What holds us back?|Europe|2",
      "Fraud|Africa|1",
    ]);
  });

  await step("the table of an earlier item can still be arranged", async () => {
    const { earlier, outside } = await plenary(`
      earlier: priorityTable(agendaItemId: "${agendaItemId}") { reports { topics { id } } }
      outside: priorityTable(agendaItemId: null) { reports { id } }`);
    expect(outside.reports).toEqual([]);
    const [training, databases] = earlier.reports.map(({ topics }: any) => topics[1].id);
    const arrange = async (mutation: string, input: object) => {
      const fields = "priorityTable { agendaItem { id } rows { id title } }";
      const keyed = { ...input, idempotencyKey: randomUUID() };
      const { priorityTable } = await change(chair, mutation, keyed, fields);
      expect(priorityTable.agendaItem).toEqual({ id: agendaItemId });
      expect((await change(chair, mutation, keyed, fields)).priorityTable).toEqual(priorityTable);
      return priorityTable.rows;
    };
    const rows = await arrange("createPriorityRow", { roundTableId, title: "Skills", topicIds: [training] });
    const rowId = rows.find(({ title }: any) => title === "Skills").id;
    expect(await arrange("placeReportedTopic", { topicId: databases, rowId })).toHaveLength(2);
    await arrange("renamePriorityRow", { rowId, title: "Means", locale: "EN" });
    expect(await arrange("deletePriorityRow", { rowId })).toHaveLength(3);
    const stranger = await openMeeting(server, "ZM");
    for (const id of [agendaItemId, "no id"]) {
      const fields = `priorityTable(agendaItemId: "${id}") { answerCount }`;
      expect(await read(stranger.chair, "roundTable", stranger.roundTableId, fields)).toEqual({ priorityTable: null });
    }
  });

  await step("the regions close with the conference, and everything can be proved", async () => {
    expect(await outcomeOf(chair, "closeConference", { conferenceId })).toBe("ROUND_TABLES_OPEN");
    expect(await stateOf(chair, africa)).toBe("SUSPENDED");
    const conference = await read(chair, "conference", conferenceId, "setUpFile roundTables { meetsOnlyInSplits }");
    expect(conference.roundTables.map((one: any) => one.meetsOnlyInSplits)).toEqual([false, true, true, true, true]);
    expect(conference.setUpFile.match(/"Fraud"/g)).toHaveLength(1);
    await change(chair, "closeRoundTable", { roundTableId });
    await change(chair, "closeConference", { conferenceId });
    expect(await stateOf(chair, africa)).toBe("CLOSED");
    expect(await recountAfter(server, conferenceId)).toMatchObject({ ballots: 3, findings: [] });
    expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
  });
}, 120_000);
