import { describe, expect, it } from "@jest/globals";
import { readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { announce, noticesOf } from "../support/notices.js";
import { followRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { bringBack, openMeeting, placeOf, PLAN, presentAt, proposeText, split, voteFor } from "../support/split.js";
import { change, outcomeOf, read } from "../support/structure.js";

const server = useServer();

async function runningSplit(more: object = {}) {
  const meeting = await openMeeting(server, "ZM KE FR");
  const settings = { question: "Waht holds us back?", minutes: 45, plan: PLAN, ...more };
  const { AFRICA: africa, EUROPE: europe } = await split(meeting.chair, meeting.agendaItemId, settings);
  const fields = "regions { id code } delegations { id country { code } delegates { id participation { id } } }";
  const { regions, delegations } = await read(meeting.chair, "conference", meeting.conferenceId, fields);
  const regionId = (code: string): string => regions.find((region: any) => region.code === code).id;
  const kenya = delegations.find(({ country }: any) => country.code === "KE");
  return { ...meeting, africa: africa!, europe: europe!, regionId, kenya };
}

const copiesOf = async (chair: Client, id: string, fields: string): Promise<any[]> =>
  (await readNode(chair, id, "AgendaItem", `regionalItems { ${fields} }`)).regionalItems;

describe("changeSplit", () => {
  it("corrects the question everywhere, which a repeated split does not, and sets and removes the limit", async () => {
    const { chair, heads, roundTableId, agendaItemId } = await runningSplit();
    const question = "What holds us back?";
    const questions = async () =>
      (await copiesOf(chair, agendaItemId, "breakout { question }")).map((copy) => copy.breakout.question);
    const endOf = async () => (await read(chair, "roundTable", roundTableId, "splitEndsAt")).splitEndsAt;
    const first = await endOf();
    await split(chair, agendaItemId, { question });
    expect(await questions()).not.toContain(question);
    await change(chair, "changeSplit", { agendaItemId, question });
    expect([await questions(), await endOf()]).toEqual([[question, question], first]);
    expect(
      await read(heads.FR!, "roundTable", roundTableId, "splitProgress { question regionCount rankedCount }"),
    ).toEqual({
      splitProgress: { question, regionCount: 2, rankedCount: 0 },
    });

    await change(chair, "changeSplit", { agendaItemId, minutes: 2 });
    expect(Math.round((Date.parse(first) - Date.parse(await endOf())) / 60_000)).toBe(43);
    await change(chair, "changeSplit", { agendaItemId, removesLimit: true });
    expect(await endOf()).toBeNull();
  });

  it("does not tell the plenary a question that one region has for itself", async () => {
    const { chair, heads, roundTableId, africa } = await runningSplit();
    const fields = "splitProgress { question french: question(locale: FR) }";
    const questions = async () => (await read(heads.FR!, "roundTable", roundTableId, fields)).splitProgress;
    await change(chair, "changeBreakout", { breakoutId: africa.breakoutId, question: "Entre nous ?", locale: "FR" });
    expect(await questions()).toEqual({ question: "Waht holds us back?", french: null });
    await change(chair, "changeBreakout", { breakoutId: africa.breakoutId, question: "Among ourselves?" });
    expect(await questions()).toEqual({ question: null, french: null });
  });

  it("gives a late region the translations of the question, and nothing that one region has for itself", async () => {
    const { chair, agendaItemId, africa, regionId, kenya } = await runningSplit({ hidesNames: true });
    const startIn = async (code: string) => {
      await change(chair, "changeDelegation", { delegationId: kenya.id, regionId: regionId(code) });
      await change(chair, "changeSplit", { agendaItemId, startsRegions: true });
      const fields = "breakout { question french: question(locale: FR) hidesNames } roundTable { region { code } }";
      return (await copiesOf(chair, agendaItemId, fields)).find(({ roundTable }) => roundTable.region.code === code)
        .breakout;
    };
    await change(chair, "changeSplit", { agendaItemId, question: "Quels obstacles ?", locale: "FR" });
    await change(chair, "changeBreakout", { breakoutId: africa.breakoutId, hidesNames: false });
    expect(await startIn("AMERICAS")).toEqual({
      question: "Waht holds us back?",
      french: "Quels obstacles ?",
      hidesNames: true,
    });
    for (const [index, { breakout }] of (await copiesOf(chair, agendaItemId, "breakout { id }")).entries())
      await change(chair, "changeBreakout", { breakoutId: breakout.id, question: `Our own ${index}` });
    expect((await startIn("ASIA_SOUTH_PACIFIC")).question).toBeNull();
  });

  it("starts a region that has gained a member, with the question and the plan, while another one votes", async () => {
    const { chair, heads, conferenceId, agendaItemId, europe, regionId, kenya } = await runningSplit({
      hidesNames: true,
    });
    await change(chair, "changeDelegation", { delegationId: kenya.id, regionId: regionId("AMERICAS") });
    await voteFor(chair, [heads.FR!], await proposeText(heads.FR!, europe, "Scanners"));
    const fields = "breakout { question hidesNames plannedStep timerEndsAt } roundTable { id state }";
    const before = await copiesOf(chair, agendaItemId, fields);
    for (let time = 0; time < 2; time += 1) await change(chair, "changeSplit", { agendaItemId, startsRegions: true });

    const [first, second, americas, ...more] = await copiesOf(chair, agendaItemId, fields);
    expect([first, second, ...more]).toEqual(before);
    expect(americas).toMatchObject({
      breakout: { question: "Waht holds us back?", hidesNames: true, plannedStep: "IDEAS" },
      roundTable: { id: await placeOf(heads.KE!, conferenceId), state: "OPEN" },
    });
    expect(await presentAt(chair, { roundTableId: americas.roundTable.id })).toBe("KE");
  });

  it("refuses conflicting values, a delegate, and an item that is not split", async () => {
    const { chair, heads, agendaItemId } = await runningSplit();
    const outcome = (input: object, sender = chair) => outcomeOf(sender, "changeSplit", { agendaItemId, ...input });
    expect(await outcome({ minutes: 5, removesLimit: true })).toBe("VALUES_CONFLICT removesLimit");
    expect(await outcome({ minutes: 0 })).toBe("VALUE_OUT_OF_RANGE minutes");
    expect(await outcome({ minutes: 5 }, heads.ZM)).toBe("SECRETARIAT_ONLY");
    await bringBack(chair, agendaItemId);
    expect(await outcome({ minutes: 5 })).toBe("ROUND_TABLE_STATE");
  });
});

describe("an announcement that ends with the split", () => {
  const textsOf = async (client: Client) =>
    (await noticesOf(client)).flatMap(({ announcement }) => announcement?.text ?? []);

  it("reaches latecomers and those who move into its region, and is withdrawn by the return", async () => {
    const { chair, heads, join, conferenceId, agendaItemId, europe, regionId, kenya } = await runningSplit();
    await announce(chair, conferenceId, "Lunch");
    await announce(chair, conferenceId, "Five minutes", { endsWithSplit: true });
    await announce(chair, conferenceId, "Room 4", { endsWithSplit: true, roundTableId: europe.roundTableId });
    const [malawi, spain] = await join("MW", "ES");
    expect([await textsOf(malawi!), await textsOf(spain!)]).toEqual([["Five minutes"], ["Room 4", "Five minutes"]]);
    expect(await textsOf(heads.KE!)).toEqual(["Five minutes", "Lunch"]);
    await change(chair, "changeDelegation", { delegationId: kenya.id, regionId: regionId("EUROPE") });
    expect(await textsOf(heads.KE!)).toEqual(["Room 4", "Five minutes", "Lunch"]);

    await bringBack(chair, agendaItemId);
    const [italy] = await join("IT");
    expect([await textsOf(heads.KE!), await textsOf(spain!), await textsOf(italy!)]).toEqual([["Lunch"], [], []]);
    const input = { conferenceId, texts: [{ locale: "EN", text: "Late" }], endsWithSplit: true };
    expect(await outcomeOf(chair, "makeAnnouncement", input)).toBe("ROUND_TABLE_STATE");
  });
});

describe("names", () => {
  it("of an item reach its copies, unless a region has renamed its own", async () => {
    const { chair, roundTableId, agendaItemId, europe } = await runningSplit();
    const titles = async () =>
      (await copiesOf(chair, agendaItemId, "title french: title(locale: FR)")).map(
        ({ title, french }) => `${title}/${french}`,
      );
    await change(chair, "changeAgendaItem", {
      agendaItemId,
      title: "Cars",
      titleTranslations: [{ locale: "FR", text: "Voitures" }],
    });
    expect(await titles()).toEqual(["Cars/Voitures", "Cars/Voitures"]);
    await change(chair, "changeAgendaItem", {
      agendaItemId: europe.agendaItemId,
      title: "Lorries",
      titleTranslations: [],
    });
    const { agendaVersion: expectedVersion } = await read(chair, "roundTable", roundTableId, "agendaVersion");
    await change(chair, "changeAgenda", {
      roundTableId,
      expectedVersion,
      items: [{ id: agendaItemId, title: "Vehicles", kind: "DECISION" }],
    });
    expect(await titles()).toEqual(["Vehicles/Voitures", "Lorries/Lorries"]);
  });

  it("of a region reach its round table, unless that was renamed", async () => {
    const { chair, africa, europe, regionId } = await runningSplit();
    await change(chair, "changeRoundTable", { roundTableId: europe.roundTableId, title: "Blue room" });
    const nameTranslations = [{ locale: "FR", text: "Le Sud" }];
    await change(chair, "changeRegion", { regionId: regionId("AFRICA"), name: "South", nameTranslations });
    await change(chair, "changeRegion", { regionId: regionId("EUROPE"), name: "North" });
    expect(await read(chair, "roundTable", africa.roundTableId, "title french: title(locale: FR)")).toEqual({
      title: "South",
      french: "Le Sud",
    });
    expect(await read(chair, "roundTable", europe.roundTableId, "title")).toEqual({ title: "Blue room" });
  });
});

describe("callChair", () => {
  async function callsAt(client: Client, { roundTableId }: { roundTableId: string }): Promise<string[]> {
    const { chairCalls } = await read(
      client,
      "roundTable",
      roundTableId,
      "chairCalls { reason delegation { country { code } } }",
    );
    return chairCalls.map(({ reason, delegation }: any) => `${delegation.country.code} ${reason}`).sort();
  }

  it("gives a seat one call, which its region reads, and which the delegation, staff or the return clears", async () => {
    const { chair, heads, agendaItemId, africa, kenya } = await runningSplit();
    const { roundTableId } = africa;
    const events = await followRoundTable(heads.ZM!, roundTableId, "__typename");
    for (const reason of ["OFFER_TO_LEAD", "HELP", "HELP"])
      await change(heads.KE!, "callChair", { roundTableId, reason });
    await change(heads.ZM!, "callChair", { roundTableId, reason: "HELP" });
    expect(await callsAt(heads.ZM!, africa)).toEqual(["KE HELP", "ZM HELP"]);
    await events.until(3);
    expect(events.messages[0].data.roundTableEvents.__typename).toBe("ChairCallChangedEvent");
    await change(heads.ZM!, "callChair", { roundTableId });
    expect(await callsAt(chair, africa)).toEqual(["KE HELP"]);
    await change(chair, "callChair", { roundTableId, delegationId: kenya.id });
    expect(await callsAt(chair, africa)).toEqual([]);

    await change(heads.KE!, "callChair", { roundTableId, reason: "HELP" });
    await bringBack(chair, agendaItemId);
    expect(await outcomeOf(heads.KE!, "callChair", { roundTableId, reason: "HELP" })).toBe("ROUND_TABLE_STATE");
    await split(chair, agendaItemId);
    expect(await callsAt(chair, africa)).toEqual([]);
  });

  it("ends offers when a lead is appointed, and a call when its person leaves", async () => {
    const { chair, heads, africa, kenya } = await runningSplit();
    const { roundTableId } = africa;
    const [{ id: delegateId, participation }] = kenya.delegates;
    await change(heads.KE!, "callChair", { roundTableId, reason: "HELP" });
    await change(heads.ZM!, "callChair", { roundTableId, reason: "OFFER_TO_LEAD" });
    await change(chair, "appoint", { roundTableId, participationId: participation.id, role: "RAPPORTEUR" });
    expect(await callsAt(chair, africa)).toEqual(["KE HELP", "ZM OFFER_TO_LEAD"]);
    await change(chair, "appoint", { roundTableId, participationId: participation.id, role: "VICE_CHAIR" });
    expect(await callsAt(chair, africa)).toEqual(["KE HELP"]);
    await change(chair, "withdrawDelegate", { delegateId });
    expect(await callsAt(chair, africa)).toEqual([]);
  });

  it("is only for those who are checked in at that region", async () => {
    const { chair, heads, roundTableId: plenaryId, africa, kenya } = await runningSplit();
    const outcome = (sender: Client, input: object) =>
      outcomeOf(sender, "callChair", { roundTableId: africa.roundTableId, ...input });
    expect(await outcome(heads.FR!, { reason: "HELP" })).toBe("NOT_FOUND");
    expect(await outcome(heads.FR!, { reason: "HELP", roundTableId: plenaryId })).toBe("ROUND_TABLE_STATE");
    expect(await outcome(heads.ZM!, { delegationId: kenya.id })).toBe("STAFF_ONLY");
    expect(await outcome(chair, { reason: "HELP" })).toBe("DELEGATIONS_ONLY");
    expect(await outcome(chair, { reason: "HELP", delegationId: kenya.id })).toBe("VALUES_CONFLICT reason");
    await change(heads.ZM!, "checkOut", { roundTableId: africa.roundTableId });
    expect(await outcome(heads.ZM!, { reason: "HELP" })).toBe("NOT_PRESENT");
  });
});
