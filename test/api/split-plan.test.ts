import { describe, expect, it } from "@jest/globals";
import { createTopic, postIdea, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { eventually } from "../support/eventually.js";
import { useServer } from "../support/server.js";
import {
  bringBack,
  endTimeOf,
  openMeeting,
  PLAN,
  proposeText,
  type RegionalItem,
  rowsOf,
  split,
  waitForStep,
} from "../support/split.js";
import { change, outcomeOf, read } from "../support/structure.js";

const server = useServer();

/** Zambia and Kenya meet in Africa, and France in Europe. Each region has posted two ideas. */
async function splitWith(plan: object | null = PLAN) {
  const meeting = await openMeeting(server, "ZM KE FR");
  const { chair, heads, agendaItemId } = meeting;
  const { AFRICA: africa, EUROPE: europe } = await split(chair, agendaItemId, { plan, minutes: 45 });
  for (const body of ["Ports", "Fuel"]) {
    await postIdea(heads.ZM!, africa!.breakoutId, body);
    await postIdea(heads.FR!, europe!.breakoutId, body);
  }
  return { ...meeting, africa: africa!, europe: europe! };
}

async function stateOf(client: Client, { breakoutId }: RegionalItem) {
  const fields = "plannedStep plan { textMinutes } timerEndsAt topics { id title } ranking { id isOpen }";
  const { data } = await client.send(`query ($id: ID!) { serverTime breakout(id: $id) { ${fields} } }`, {
    id: breakoutId,
  });
  const { timerEndsAt, ...breakout } = data.breakout;
  return {
    ...breakout,
    minutes: timerEndsAt && Math.round((Date.parse(timerEndsAt) - Date.parse(data.serverTime)) / 60_000),
  };
}

async function nameFirst(head: Client, region: RegionalItem): Promise<void> {
  const { ranking, topics } = await stateOf(head, region);
  await change(head, "namePriorities", { rankingId: ranking.id, topicIds: [topics[0].id] });
}

/** A run of the clock takes the regions in the order of their deadlines, so it has looked at earlier ones by then. */
async function advance(chair: Client, region: RegionalItem, step: string | null): Promise<void> {
  await endTimeOf(server, region);
  await waitForStep(chair, region, step);
}

describe("the plan of a split", () => {
  it("takes a region from ideas to a result, and gives the text the time that is left over", async () => {
    const { chair, heads, agendaItemId, africa, europe } = await splitWith();
    expect(await stateOf(heads.ZM!, africa)).toMatchObject({ plannedStep: "IDEAS", minutes: 15, ranking: null });
    await advance(chair, africa, "PRIORITIES");
    expect(await stateOf(chair, africa)).toMatchObject({ minutes: 5, topics: [{ title: "Ports" }, { title: "Fuel" }] });

    await nameFirst(heads.ZM!, africa);
    await advance(chair, europe, "PRIORITIES");
    expect((await stateOf(chair, africa)).plannedStep).toBe("PRIORITIES");
    await nameFirst(heads.KE!, africa);
    await waitForStep(chair, africa, "TEXT");
    expect(await stateOf(chair, africa)).toMatchObject({ minutes: 40, ranking: { isOpen: false } });

    await advance(chair, europe, "TEXT");
    await bringBack(chair, agendaItemId);
    expect(await rowsOf(chair, agendaItemId)).toEqual([["Ports", 2]]);
    expect(await stateOf(chair, africa)).toMatchObject({ plannedStep: null, plan: null, minutes: null });
  });

  it("gives a late region the whole time for its text, and never touches a ballot", async () => {
    const { chair, heads, africa, europe } = await splitWith();
    const recommendationId = await proposeText(heads.ZM!, africa, "Scanners");
    const ballotId = (await change(chair, "openBallot", { recommendationId }, "ballot { id }")).ballot.id;
    await server.advanceClock(30 * 60);
    await waitForStep(chair, africa, "PRIORITIES");
    await advance(chair, africa, "TEXT");
    expect((await stateOf(chair, africa)).minutes).toBe(20);
    await endTimeOf(server, africa);
    await advance(chair, europe, "TEXT");
    expect(await stateOf(chair, africa)).toMatchObject({ plannedStep: "TEXT" });
    expect(await read(chair, "ballot", ballotId, "state")).toEqual({ state: "OPEN" });
  });

  it("ends with the priorities if no text is planned, also when the chair takes the steps", async () => {
    const { chair, africa } = await splitWith({ ideaMinutes: 1, priorityMinutes: 60 });
    const input = { breakoutId: africa.breakoutId, includesIdeas: true };
    const rankingId = (await change(chair, "openRanking", input, "ranking { id }")).ranking.id;
    expect(await stateOf(chair, africa)).toMatchObject({ plannedStep: "PRIORITIES", minutes: 60 });
    await change(chair, "closeRanking", { rankingId });
    expect(await stateOf(chair, africa)).toMatchObject({
      plannedStep: null,
      plan: { textMinutes: null },
      minutes: null,
    });
  });

  it("adds two minutes while there is nothing to rank, but not for ever", async () => {
    const { chair, heads, agendaItemId } = await openMeeting(server, "ZM");
    const africa = (await split(chair, agendaItemId, { plan: PLAN })).AFRICA!;
    await postIdea(heads.ZM!, africa.breakoutId, "Ports");
    await endTimeOf(server, africa);
    await eventually(async () => (await stateOf(chair, africa)).minutes === 2);
    expect(await stateOf(chair, africa)).toMatchObject({ plannedStep: "IDEAS", topics: [] });

    await server.sql(`UPDATE breakout SET plan = plan || '{"endsAt": "2020-01-01T00:00:00Z"}' WHERE id = $1`, [
      africa.breakoutId,
    ]);
    await endTimeOf(server, africa);
    await eventually(async () => (await stateOf(chair, africa)).minutes === null);
    await createTopic(chair, africa.breakoutId, "Fuel");
    await change(chair, "setBreakoutTimer", { breakoutId: africa.breakoutId, seconds: 60 });
    await advance(chair, africa, "PRIORITIES");
  });

  it("leaves a step to the chair who has stopped its timer, and waits for a suspended region", async () => {
    const { chair, heads, africa, europe } = await splitWith();
    await advance(chair, europe, "PRIORITIES");
    await change(chair, "stopBreakoutTimer", { breakoutId: europe.breakoutId });
    await nameFirst(heads.FR!, europe);
    await advance(chair, africa, "PRIORITIES");
    expect(await stateOf(chair, europe)).toMatchObject({ plannedStep: "PRIORITIES", minutes: null });

    await change(chair, "suspendRoundTable", { roundTableId: africa.roundTableId });
    await endTimeOf(server, africa);
    await change(chair, "setBreakoutTimer", { breakoutId: europe.breakoutId, seconds: 600 });
    await waitForStep(chair, europe, "TEXT");
    expect((await stateOf(chair, africa)).plannedStep).toBe("PRIORITIES");
    await change(chair, "resumeRoundTable", { roundTableId: africa.roundTableId });
    await waitForStep(chair, africa, "TEXT");
  });

  it("does not close the priorities of a region in which nobody is present at the first answer", async () => {
    const { chair, heads, africa, europe } = await splitWith();
    for (const head of [heads.ZM!, heads.KE!]) await change(head, "checkOut", { roundTableId: africa.roundTableId });
    await advance(chair, africa, "PRIORITIES");
    await nameFirst(heads.ZM!, africa);
    await advance(chair, europe, "PRIORITIES");
    expect((await stateOf(chair, africa)).plannedStep).toBe("PRIORITIES");
  });

  it("pauses with an item that was closed by mistake, and ends with the breakout", async () => {
    const { chair, africa } = await splitWith();
    const { agendaItemId, breakoutId } = africa;
    await change(chair, "closeAgendaItem", { agendaItemId });
    expect(await stateOf(chair, africa)).toMatchObject({ plannedStep: null, plan: null, minutes: null });
    await change(chair, "reopenAgendaItem", { agendaItemId });
    expect(await stateOf(chair, africa)).toMatchObject({ plannedStep: "IDEAS", minutes: 15 });
    await change(chair, "closeBreakout", { breakoutId });
    await change(chair, "openBreakout", { agendaItemId });
    expect(await stateOf(chair, africa)).toMatchObject({ plannedStep: null, plan: null, minutes: null });
  });

  it("does nothing by itself without a plan, and a repeat adds none", async () => {
    const [planned, { chair, agendaItemId, africa }] = [await splitWith(), await splitWith(null)];
    await split(chair, agendaItemId, { plan: PLAN });
    await change(chair, "setBreakoutTimer", { breakoutId: africa.breakoutId, seconds: 60 });
    await endTimeOf(server, africa);
    await advance(planned.chair, planned.africa, "PRIORITIES");
    expect(await stateOf(chair, africa)).toMatchObject({ plannedStep: null, plan: null, ranking: null });
    await bringBack(chair, agendaItemId);
    expect(await rowsOf(chair, agendaItemId)).toEqual([]);
  });

  it("refuses a step of less than 1 or more than 60 minutes", async () => {
    const { chair, agendaItemId } = await openMeeting(server, "ZM");
    for (const name of Object.keys(PLAN))
      for (const minutes of [0, 61])
        expect(await outcomeOf(chair, "splitByRegion", { agendaItemId, plan: { ...PLAN, [name]: minutes } })).toBe(
          `VALUE_OUT_OF_RANGE plan.${name}`,
        );
    expect(await readNode(chair, agendaItemId, "AgendaItem", "regionalItems { id }")).toEqual({ regionalItems: [] });
  });
});
