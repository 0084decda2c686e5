import { expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";

const server = useServer();

/** Zambia and then Kenya wait on a list. */
async function openList() {
  const africa = await openRoundTable(await buildConference(server, { africanDelegations: 3 }));
  const { chair, agendaItemId, heads } = africa;
  await expectSuccess(chair.mutate("openSpeakersList", { agendaItemId }));
  const request = async (ref: string, kind = "STATEMENT"): Promise<string> =>
    (await heads.get(ref)!.mutate("requestFloor", { agendaItemId, kind }, "intervention { id }")).intervention.id;
  const [zambia, kenya] = [await request("head-zm"), await request("head-ke")];
  const step = (name: string, interventionId: string) =>
    expectSuccess(chair.mutate(name, { interventionId, ...(name === "callSpeaker" && { agendaItemId }) }));
  const restore = (interventionId: string, client = chair) =>
    client.mutate("restoreIntervention", { interventionId }, "intervention { id state position calledAt secondsUsed }");
  return { africa, zambia, kenya, request, step, restore };
}

it("gives a delegation that was called or skipped its place back, also on a closed list", async () => {
  const { africa, zambia, step, restore } = await openList();
  await expectSuccess(africa.chair.mutate("closeSpeakersList", { agendaItemId: africa.agendaItemId }));
  for (const slip of ["callSpeaker", "skipSpeaker"]) {
    await step(slip, zambia);
    const events = await eventsDuring(africa, async () => {
      for (const _ of ["first", "retry"])
        expect((await restore(zambia)).intervention).toMatchObject({ state: "QUEUED", position: 1, calledAt: null });
    });
    expect(events).toEqual([{ __typename: "InterventionRestoredEvent" }]);
  }
});

it("pauses a speech that was ended, with its time, unless another delegation has the floor", async () => {
  const { africa, zambia, kenya, step, restore } = await openList();
  await step("callSpeaker", zambia);
  await step("startSpeaking", zambia);
  await server.advanceClock(30);
  await step("endSpeech", zambia);
  await step("callSpeaker", kenya);
  expect(await restore(zambia)).toMatchObject({ reason: "FLOOR_TAKEN" });
  await expectSuccess(restore(kenya));
  const { intervention } = await restore(zambia);
  expect(intervention.state).toBe("PAUSED");
  expect(intervention.secondsUsed).toBeGreaterThanOrEqual(30);
  await step("resumeSpeaker", intervention.id);
  await step("endSpeech", intervention.id);
  const record = "query ($id: ID!) { roundTable(id: $id) { summaryRecord { sections { sentences { text } } } } }";
  const { data } = await africa.chair.send(record, { id: africa.id });
  expect(JSON.stringify(data).match(/Zambia made a statement/g)).toHaveLength(1);
});

it("is for the chair, and leaves alone what a delegation has decided since", async () => {
  const { africa, zambia, kenya, request, step, restore } = await openList();
  await step("skipSpeaker", zambia);
  expect(await restore(zambia, africa.heads.get("head-zm"))).toMatchObject({ reason: "CHAIR_ONLY" });
  await request("head-zm");
  await expectSuccess(africa.heads.get("head-ke")!.mutate("withdrawRequest", { interventionId: kenya }));
  const point = await request("head-ng", "POINT_OF_ORDER");
  await expectSuccess(
    africa.chair.mutate("ruleOnPointOfOrder", { interventionId: point, isUpheld: true, ruling: "Yes." }),
  );
  for (const id of [zambia, kenya, point]) expect(await restore(id)).toMatchObject({ reason: "INTERVENTION_STATE" });
});

it("is refused after the item has ended", async () => {
  const { africa, zambia, restore } = await openList();
  await expectSuccess(africa.chair.mutate("closeAgendaItem", { agendaItemId: africa.agendaItemId }));
  expect(await restore(zambia)).toMatchObject({ reason: "AGENDA_ITEM_NOT_UNDER_DISCUSSION" });
});
