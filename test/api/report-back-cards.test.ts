import { describe, expect, it } from "@jest/globals";
import { readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { useServer } from "../support/server.js";
import { bringBack, openMeeting, rank, split } from "../support/split.js";
import { change } from "../support/structure.js";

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
