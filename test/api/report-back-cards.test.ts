import { randomUUID } from "node:crypto";
import { describe, expect, it } from "@jest/globals";
import { postIdea, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { useServer } from "../support/server.js";
import { bringBack, declare, openMeeting, proposeText, rank, rowsOf, split, voteFor } from "../support/split.js";
import { tablesWith } from "../support/stored-words.js";
import { change, outcomeOf, read } from "../support/structure.js";

const server = useServer();

async function regionsThatMet(client: Client, agendaItemId: string): Promise<string[]> {
  const item = await readNode(client, agendaItemId, "AgendaItem", "regionsThatMet { code }");
  return item.regionsThatMet.map(({ code }) => code);
}

describe("the regions that met", () => {
  it("are known to a delegate of any region after the return, also those that brought nothing", async () => {
    const { chair, heads, agendaItemId } = await openMeeting(server, "ZM FR");
    expect(await regionsThatMet(heads.FR, agendaItemId)).toEqual([]);
    const { AFRICA: africa } = await split(chair, agendaItemId);
    await rank(chair, heads.ZM, africa, ["Water", "Money"]);
    expect(await regionsThatMet(heads.FR, agendaItemId)).toEqual([]);
    await bringBack(chair, agendaItemId);
    expect(await regionsThatMet(heads.FR, agendaItemId)).toEqual(["AFRICA", "EUROPE"]);
    expect(await regionsThatMet(chair, africa.agendaItemId)).toEqual([]);
  });

  it("stay during a second split, and include those of only one split", async () => {
    const { chair, heads, roundTableId, agendaItemId, join } = await openMeeting(server, "ZM FR");
    const { EUROPE: europe } = await split(chair, agendaItemId);
    await change(chair, "closeRoundTable", { roundTableId: europe.roundTableId });
    await bringBack(chair, agendaItemId);
    await split(chair, agendaItemId);
    expect(await regionsThatMet(heads.ZM, agendaItemId)).toEqual(["AFRICA", "EUROPE"]);
    await bringBack(chair, agendaItemId);
    await join("JP");
    const added = await change(chair, "addAgendaItem", { roundTableId, title: "Fraud" }, "agendaItem { id }");
    await split(chair, added.agendaItem.id);
    expect(await regionsThatMet(heads.ZM, added.agendaItem.id)).toEqual([]);
    await bringBack(chair, added.agendaItem.id);
    expect(await regionsThatMet(heads.ZM, added.agendaItem.id)).toEqual(["AFRICA", "ASIA_SOUTH_PACIFIC"]);
    expect(await regionsThatMet(heads.ZM, agendaItemId)).toEqual(["AFRICA", "EUROPE"]);
  });
});

describe("a return with showsTable: false", () => {
  const isShown = async (client: Client, id: string): Promise<boolean> =>
    (await readNode(client, id, "AgendaItem", "showsPriorityTable")).showsPriorityTable;

  it("joins equal titles, and takes off the table that an earlier return has shown", async () => {
    const { chair, heads, agendaItemId } = await openMeeting(server, "ZM FR");
    const { AFRICA: africa, EUROPE: europe } = await split(chair, agendaItemId);
    await rank(chair, heads.ZM, africa, ["Water", "Money"]);
    await rank(chair, heads.FR, europe, ["Water", "Fuel"]);
    await change(chair, "returnToPlenary", { agendaItemId, showsTable: false });
    expect((await rowsOf(chair, agendaItemId))[0]).toEqual(["Water", 1, 1]);
    const shown = [await isShown(chair, agendaItemId)];
    for (const showsTable of [undefined, false, null]) {
      await split(chair, agendaItemId);
      await change(chair, "returnToPlenary", { agendaItemId, showsTable });
      shown.push(await isShown(chair, agendaItemId));
    }
    expect(shown).toEqual([false, true, false, true]);
  });

  it("lets the hall and every delegate read what each region has brought, and nothing that stayed behind", async () => {
    const { chair, heads, roundTableId, agendaItemId } = await openMeeting(server, "ZM FR");
    const { AFRICA: africa } = await split(chair, agendaItemId);
    await postIdea(heads.ZM, africa.breakoutId, "An idea that stays");
    await rank(chair, heads.ZM, africa, ["Water", "Money"]);
    await declare(chair, await voteFor(chair, [heads.ZM], await proposeText(heads.ZM, africa, "Wells")));
    await proposeText(heads.ZM, africa, "A text that stays");
    await change(chair, "returnToPlenary", { agendaItemId, showsTable: false, bringsIdeas: true });
    await proposeText(heads.FR, { ...africa, agendaItemId }, "Written in the plenary");
    const hall = await server.signIn(
      (await change(chair, "openHallScreen", { roundTableId }, "accessCode")).accessCode,
    );
    const region = "{ code roundTable { id } }";
    const fields = `regionsThatMet { code } recommendations { title originRegions ${region} }
      priorityTable { reports { region ${region} topics { title count machineTitle(locale: FR) } } }`;
    const closed = { code: "AFRICA", roundTable: null };
    const topics = [
      { title: "Water", count: 1, machineTitle: null },
      { title: "Money", count: 0, machineTitle: null },
    ];
    for (const reader of [hall, heads.FR])
      expect(await readNode(reader, agendaItemId, "AgendaItem", fields)).toEqual({
        regionsThatMet: [{ code: "AFRICA" }, { code: "EUROPE" }],
        recommendations: [
          { title: "Wells", originRegions: [closed] },
          { title: "Written in the plenary", originRegions: [] },
        ],
        priorityTable: { reports: [{ region: closed, topics }] },
      });
  });
});

describe("a row that takes the title of a topic", () => {
  /** Africa brings an idea with a word of its own, and Europe a topic in two languages. */
  async function returned() {
    const meeting = await openMeeting(server, "ZM FR", { workingLanguages: ["EN", "FR"] });
    const { chair, heads, roundTableId, agendaItemId } = meeting;
    const { AFRICA: africa, EUROPE: europe } = await split(chair, agendaItemId);
    const words = `Quagga${randomUUID().slice(0, 8)} ${"at ports ".repeat(40)}`.trim();
    const ideaId = await postIdea(heads.ZM, africa.breakoutId, words);
    const { topicIds: own } = await rank(chair, heads.FR, europe, ["Harbours", "Fuel"]);
    await change(chair, "renameIdeaTopic", { topicId: own[0], title: "Ports", locale: "FR" });
    await change(chair, "returnToPlenary", { agendaItemId, showsTable: false, bringsIdeas: true });
    const table = await readNode(chair, agendaItemId, "AgendaItem", "priorityTable { reports { topics { id } } }");
    const topicIds: string[] = table.priorityTable.reports.map(({ topics }) => topics[0].id);
    const arranged = async () => {
      const fields = "priorityTable { rows { isArranged title fr: title(locale: FR) } }";
      const { rows } = (await readNode(heads.ZM, agendaItemId, "AgendaItem", fields)).priorityTable;
      return rows.filter(({ isArranged }) => isArranged).map(({ title, fr }) => [title, fr]);
    };
    return { ...meeting, words, ideaId, topicIds, arranged, input: { roundTableId, topicIds } };
  }

  it("has it in all languages, and replaces an earlier row of the same topics", async () => {
    const { chair, words, topicIds, input, arranged } = await returned();
    await change(chair, "createPriorityRow", { ...input, titleFromId: topicIds[0] });
    expect(await arranged()).toEqual([[words, words]]);
    await change(chair, "createPriorityRow", { ...input, titleFromId: topicIds[1].toUpperCase() });
    expect(await arranged()).toEqual([["Harbours", "Ports"]]);
  });

  it("loses the words of an idea that is erased, which no event has", async () => {
    const { chair, words, ideaId, topicIds, input, arranged } = await returned();
    const word = words.split(" ")[0];
    await change(chair, "createPriorityRow", { ...input, titleFromId: topicIds[0] });
    expect(await tablesWith(server, word)).toEqual(["arranged_row", "idea_topic", "idea_wording", "reported_topic"]);
    await change(chair, "eraseText", { textId: ideaId });
    expect(await arranged()).toEqual([["Harbours", "Ports"]]);
    expect(await tablesWith(server, word)).toEqual([]);
  });

  it("is refused with a title, a theme or another topic, and with a key that had another title", async () => {
    const { chair, topicIds, input, arranged } = await returned();
    const create = (more: object) =>
      outcomeOf(chair, "createPriorityRow", { ...input, titleFromId: topicIds[1], ...more });
    expect(await create({ title: "Ports" })).toBe("VALUES_CONFLICT titleFromId");
    expect(await create({ themeId: randomUUID() })).toBe("VALUES_CONFLICT titleFromId");
    expect(await create({ topicIds: [topicIds[0]] })).toBe("VALUE_UNKNOWN titleFromId");
    expect(await create({ topicIds: null })).toBe("VALUE_UNKNOWN titleFromId");
    expect(await arranged()).toEqual([]);
    for (let attempt = 0; attempt < 2; attempt++) expect(await create({ idempotencyKey: "join" })).toBe("OK");
    expect(await create({ idempotencyKey: "join", titleFromId: topicIds[0] })).toMatch(/^IDEMPOTENCY/);
    expect(await arranged()).toEqual([["Harbours", "Ports"]]);
  });

  it("is not for a chair outside the secretariat, who can still show the table", async () => {
    const { chair, heads, conferenceId, roundTableId, agendaItemId, topicIds, input } = await returned();
    const { myParticipation } = await read(heads.FR, "conference", conferenceId, "myParticipation { id }");
    await change(chair, "appoint", { roundTableId, participationId: myParticipation.id, role: "VICE_CHAIR" });
    expect(await outcomeOf(heads.FR, "createPriorityRow", { ...input, titleFromId: topicIds[0] })).toBe(
      "SECRETARIAT_ONLY",
    );
    expect(await outcomeOf(heads.FR, "showPriorityTable", { agendaItemId, isShown: true })).toBe("OK");
  });
});
