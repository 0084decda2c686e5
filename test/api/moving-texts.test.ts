import { expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, forward, openRegions } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { proposeText, recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

async function read(client: Client, id: string, fields: string): Promise<any> {
  const { data, errors } = await client.send(`query ($id: ID!) { roundTable(id: $id) { ${fields} } }`, { id });
  expect(errors).toBeUndefined();
  return data.roundTable;
}

const itemIdsOf = async (client: Client, id: string): Promise<string[]> =>
  (await read(client, id, "agendaItems { id }")).agendaItems.map((item: any) => item.id);

/** A text of Zambia under the first of four items. */
async function openScene() {
  const conference = await buildConference(server, { africanDelegations: 3, furtherItems: 2 });
  const africa = await openRoundTable(conference);
  const [first, second, third] = (await itemIdsOf(africa.chair, africa.id)) as [string, string, string];
  const text = await proposeText(africa.heads.get("head-zm")!, first);
  const move = (agendaItemId: string, client = africa.chair) =>
    client.mutate("moveRecommendation", { recommendationId: text.id, agendaItemId });
  const withText = { ...africa, recommendationId: text.id };
  return { conference, africa, withText, chair: africa.chair, first, second, third, text, move };
}

/** Returns the sentences about moves in the section of each item. */
async function movesInRecord({ chair, id }: OpenRoundTable): Promise<string[][]> {
  const { summaryRecord } = await read(chair, id, "summaryRecord { sections { sentences { text } } }");
  return summaryRecord.sections
    .slice(1)
    .map(({ sentences }: any) => sentences.map(({ text }: any) => text).filter((text: string) => / moved /.test(text)));
}

it("moves a text once, notes it under both items, and lets the room decide it under the new one", async () => {
  const { conference, africa, withText, chair, first, second, text, move } = await openScene();
  const events = await eventsDuring(
    africa,
    () => Promise.all([expectSuccess(move(second)), expectSuccess(move(second))]),
    "... on RecommendationMovedEvent { previousAgendaItemId newAgendaItemId }",
  );
  expect(events).toEqual([
    { __typename: "RecommendationMovedEvent", previousAgendaItemId: first, newAgendaItemId: second },
  ]);
  const { symbol, agendaItem } = await recommendationOf(chair, text.id, "symbol agendaItem { id }");
  expect(agendaItem).toEqual({ id: second });
  expect(await movesInRecord(africa)).toEqual([
    [`The chair moved ${symbol} from this item to item 2.`],
    [`The chair moved ${symbol} to this item from item 1.`],
    [],
    [],
  ]);
  await expect(openBallot(withText)).rejects.toThrow("AGENDA_ITEM_NOT_UNDER_DISCUSSION");
  await expectSuccess(chair.mutate("takeUpAgendaItem", { agendaItemId: second }));
  await adopt(withText);
  const { ballots } = await recommendationOf(chair, text.id, "ballots { decision { recount { isConsistent } } }");
  expect(ballots).toEqual([{ decision: { recount: { isConsistent: true } } }]);
  expect(await move(first)).toMatchObject({ reason: "RECOMMENDATION_STATE" });
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
});

it("moves a text that was forwarded to the wrong item of the plenary", async () => {
  const conference = await buildConference(server, { africanDelegations: 1 });
  const regions = await openRegions(conference);
  const { plenaryChair: chair, plenaryId, africa } = regions;
  await adopt(africa);
  const recommendationId = await forward(regions, africa);
  const wrong = (await recommendationOf(chair, recommendationId, "agendaItem { id }")).agendaItem.id;
  const agendaItemId = (await itemIdsOf(chair, plenaryId)).find((id) => id !== wrong);
  const input = { recommendationId, agendaItemId };
  expect(await africa.chair.mutate("moveRecommendation", input)).toMatchObject({ code: "NOT_FOUND" });
  const fields = "recommendation { agendaItem { id } origins { symbol } }";
  expect(await chair.mutate("moveRecommendation", input, fields)).toMatchObject({
    recommendation: { agendaItem: { id: agendaItemId }, origins: [expect.anything()] },
  });
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
});

it("is for the chair, to an open item of the same round table, and also from one that has ended", async () => {
  const { conference, africa, chair, first, second, move } = await openScene();
  expect(await move(second, africa.heads.get("head-zm"))).toMatchObject({ reason: "CHAIR_ONLY" });
  const secretariat = await conference.as("secretariat");
  const [elsewhere] = await itemIdsOf(secretariat, conference.roundTableIds.get("plenary")!);
  expect(await move(elsewhere!, secretariat)).toMatchObject({ code: "NOT_FOUND" });
  await expectSuccess(chair.mutate("closeAgendaItem", { agendaItemId: first }));
  await expectSuccess(move(second));
  expect(await move(first)).toMatchObject({ reason: "AGENDA_ITEM_STATE" });
});

it("waits for a vote on the text and for an explanation of vote", async () => {
  const { africa, withText, chair, first, second, text, move } = await openScene();
  const request = { agendaItemId: first, kind: "EXPLANATION_OF_VOTE_BEFORE", recommendationId: text.id };
  const { intervention } = await africa.heads.get("head-ke")!.mutate("requestFloor", request, "intervention { id }");
  expect(await move(second)).toMatchObject({ reason: "EXPLANATIONS_PENDING" });
  await expectSuccess(chair.mutate("skipSpeaker", { interventionId: intervention.id }));
  const ballotId = await openBallot(withText);
  expect(await move(second)).toMatchObject({ reason: "BALLOT_OPEN" });
  await expectSuccess(chair.mutate("cancelBallot", { ballotId, reason: "Wrong item" }));
  await expectSuccess(move(second));
});

it("refuses one of a move and the opening of a ballot at the same time", async () => {
  const { chair, second, text, move } = await openScene();
  const results = await Promise.all([move(second), chair.execute("OpenBallot", { recommendationId: text.id })]);
  expect(results.filter(({ __typename }) => __typename.endsWith("Success"))).toHaveLength(1);
});

it("takes the text off the screens, and leaves another text there", async () => {
  const { africa, chair, second, third, text, move } = await openScene();
  const focus = async () => (await read(chair, africa.id, "focus { recommendationId }")).focus;
  await expectSuccess(chair.mutate("focusParagraph", { recommendationId: text.id }));
  const events = await eventsDuring(africa, () => expectSuccess(move(second)));
  expect(events.map(({ __typename }) => __typename)).toEqual(["FocusEndedEvent", "RecommendationMovedEvent"]);
  await expectSuccess(chair.mutate("focusParagraph", { recommendationId: africa.recommendationId }));
  await expectSuccess(move(third));
  expect(await focus()).toEqual({ recommendationId: africa.recommendationId });
});

it("does not keep an item on the agenda that the text has left", async () => {
  const { africa, chair, second, third, move } = await openScene();
  await expectSuccess(move(second));
  await expectSuccess(move(third));
  await expectSuccess(chair.mutate("removeAgendaItem", { agendaItemId: second }));
  expect(await movesInRecord(africa)).toEqual([
    [expect.stringMatching(/from this item to an item that was later removed\.$/)],
    [expect.stringMatching(/to this item from an item that was later removed\.$/)],
    [],
  ]);
});

it("reaches the subscribers of both items, and later events only those of the new one", async () => {
  const { africa, chair, first, second, text, move } = await openScene();
  const { liveCursor: after } = await read(chair, africa.id, "liveCursor");
  const follow = (itemId: string) =>
    chair.subscribe(
      `subscription ($id: ID!, $after: String, $itemId: ID!) {
        roundTableEvents(roundTableId: $id, after: $after, filterBy: { agendaItemIds: [$itemId] }) {
          __typename ... on CommentEvent { comment { body } } } }`,
      { id: africa.id, after, itemId },
    );
  const received = async (watch: ReturnType<typeof follow>, count: number): Promise<string[]> => {
    await watch.until(count);
    return watch.messages.map(({ data: { roundTableEvents: event } }) => event.comment?.body ?? event.__typename);
  };
  const comment = (recommendationId: string, body: string) =>
    expectSuccess(chair.mutate("postComment", { recommendationId, body }));
  const ofFirst = follow(first);
  await comment(text.id, "before");
  await ofFirst.until(1);
  await expectSuccess(move(second));
  await comment(text.id, "after");
  await comment(africa.recommendationId, "other");
  expect(await received(ofFirst, 3)).toEqual(["before", "RecommendationMovedEvent", "other"]);
  // A subscriber that catches up finds the earlier events of a text under its present item.
  const [lateOfFirst, ofSecond] = [follow(first), follow(second)];
  expect(await received(lateOfFirst, 2)).toEqual(["RecommendationMovedEvent", "other"]);
  expect(await received(ofSecond, 3)).toEqual(["before", "RecommendationMovedEvent", "after"]);
  for (const watch of [ofFirst, lateOfFirst, ofSecond]) watch.stop();
});
