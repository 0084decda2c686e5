import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { agree, amendmentOf, delegationIdOf, recordOf, replaceWords, reword } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { voteAndDeclare } from "../support/motions.js";
import { noticesOf } from "../support/notices.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { useServer } from "../support/server.js";
import { PARAGRAPHS, paragraphTextsOf, proposeText, recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";
import { copiedId, copyRows } from "../support/quotas.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
let chair: Client;
let zambia: Client;
let kenya: Client;
let outsider: Client;
let delegationIds: string[];
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3 });
  roundTable = await openRoundTable(conference);
  [chair, zambia, kenya] = [roundTable.chair, roundTable.heads.get("head-zm")!, roundTable.heads.get("head-ke")!];
  outsider = [...roundTable.heads.values()].find((head) => head !== zambia && head !== kenya)!;
  delegationIds = [await delegationIdOf(zambia), await delegationIdOf(kenya)];
});

const ORIGINAL = PARAGRAPHS.map(({ text }) => text as string);
const propose = () => proposeText(zambia, roundTable.agendaItemId);
const form = (recommendationId: string, more = {}, client = chair) =>
  client.mutate(
    "formDraftingGroup",
    { recommendationId, delegationIds, ...more },
    "draftingGroup { code roundTable { id agendaItems { id } } copy { id } }",
  );
const giveBack = (recommendationId: string, client = chair) =>
  client.mutate("returnFromDraftingGroup", { recommendationId }, "draftingGroup { returnedVersion }");

/** Forms a group of Zambia and Kenya, and opens its sitting. */
async function startGroup(recommendationId: string): Promise<OpenRoundTable> {
  const { roundTable: table, copy } = (await expectSuccess(form(recommendationId))).draftingGroup;
  const [roundTableId, agendaItemId] = [table.id, table.agendaItems[0].id];
  for (const head of [zambia, kenya]) await expectSuccess(head.mutate("checkIn", { roundTableId }));
  await expectSuccess(chair.mutate("openRoundTable", { roundTableId }));
  await expectSuccess(chair.mutate("takeUpAgendaItem", { agendaItemId }));
  const heads = new Map(Object.entries({ zambia, kenya }));
  return { id: roundTableId, agendaItemId, recommendationId: copy.id, chair, heads };
}

async function amendmentsTo(id: string, client = zambia): Promise<any[]> {
  return (await recommendationOf(client, id, "amendments { id kind state text opponentIds parent { id } }")).amendments;
}

it("takes a text with its open amendments, and gives it back with its history and what is still open", async () => {
  const { id, paragraphIds } = await propose();
  const amend = (client: Client, change: object, recommendationId = id, expectedVersion = 1) =>
    expectSuccess(client.mutate("proposeAmendment", { recommendationId, expectedVersion, ...change }));
  const monthly = await replaceWords(kenya, id, "every year", "monthly");
  const note = await replaceWords(outsider, id, "a report", "a note");
  await amend(kenya, { kind: "ADD", afterParagraphId: paragraphIds[2], text: "Welcomes mobile kits." });
  await amend(outsider, { kind: "MOVE", paragraphId: paragraphIds[1] });
  await amend(zambia, { title: "Access for all" });
  await amend(zambia, { kind: "REPLACE", parentId: note, text: ORIGINAL[4]!.replace("a report", "a short note") });
  await zambia.mutate("takePosition", { amendmentId: note, stance: "OPPOSE" });
  await outsider.mutate("takePosition", { amendmentId: monthly, stance: "OPPOSE" });

  const group = await startGroup(id);
  const copyId = group.recommendationId;
  const copies = await amendmentsTo(copyId);
  const essentials = (all: any[]) => all.map(({ kind, text, parent }) => [kind, text, parent !== null]);
  expect(essentials(copies)).toEqual(essentials(await amendmentsTo(id)));
  expect(copies.slice(0, 2).map(({ opponentIds }) => opponentIds)).toEqual([[], [delegationIds[0]]]);
  for (const index of [0, 2]) await agree(chair, copies[index].id);
  await agree(chair, await replaceWords(zambia, copyId, "Invites", "Urges"));
  await expectSuccess(zambia.mutate("withdrawAmendment", { amendmentId: copies[4].id }));
  await replaceWords(kenya, copyId, "frontline", "all");

  const fields = `draftingGroups { delegations { id } roundTable { id } copy { id } amendments { state pieces { text } } }`;
  expect((await recommendationOf(outsider, id, fields)).draftingGroups).toEqual([
    {
      delegations: expect.arrayContaining(delegationIds.map((one) => ({ id: one }))),
      roundTable: null,
      copy: null,
      amendments: [],
    },
  ]);
  expect(await recommendationOf(outsider, copyId, "id")).toBeNull();
  expect((await giveBack(copyId, zambia)).reason).toBe("CHAIR_ONLY");

  const events = await eventsDuring(roundTable, async () => {
    for (const textId of [copyId, id]) expect((await giveBack(textId)).draftingGroup).toEqual({ returnedVersion: 2 });
  });
  expect(events.filter(({ __typename }) => __typename === "DraftingGroupReturnedEvent")).toHaveLength(1);
  expect(await paragraphTextsOf(outsider, id)).toEqual([
    ...ORIGINAL.slice(0, 3),
    "Welcomes mobile kits.",
    "Urges member countries to share their experience monthly.",
    ORIGINAL[4],
  ]);
  const after = await amendmentsTo(id, outsider);
  expect(after.map(({ state }) => state).join()).toBe("LAPSED,PROPOSED,LAPSED,PROPOSED,WITHDRAWN,PROPOSED,PROPOSED");
  expect(after.at(-1).text).toBe(ORIGINAL[2]!.replace("frontline", "all"));
  const [{ amendments }] = (await recommendationOf(outsider, id, fields)).draftingGroups;
  expect(amendments.filter(({ state }: any) => state === "ADOPTED")).toHaveLength(3);
  expect((await zambia.send(`{ roundTable(id: "${group.id}") { state } }`)).data.roundTable.state).toBe("CLOSED");
  const { symbol } = await recommendationOf(zambia, id, "symbol");
  expect((await recordOf(outsider, roundTable.id)).filter((one) => one.includes("drafting group"))).toEqual([
    expect.stringMatching(/was referred to a drafting group: (Zambia, Kenya|Kenya, Zambia)\.$/),
    `The drafting group gave ${symbol} back with a new wording (version 2).`,
    `The drafting group adopted ${symbol}/A.1.`,
    `The drafting group adopted ${symbol}/A.3.`,
  ]);

  const groupNotices = async (client: Client) =>
    (await noticesOf(client)).map(({ kind }) => kind).filter((kind) => kind.startsWith("GROUP"));
  expect([await groupNotices(kenya), await groupNotices(outsider)]).toEqual([["GROUP_RETURNED", "GROUP_FORMED"], []]);

  await agree(chair, after.at(-1).id);
  expect((await recountAfter(server, conference.id)).findings).toEqual([]);
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
});

it("corrects its own amendments, but leaves those that came with the text to the round table", async () => {
  const { id } = await propose();
  const outside = await replaceWords(kenya, id, "every year", "mnothly");
  const { recommendationId } = await startGroup(id);
  const [copy] = await amendmentsTo(recommendationId);
  expect((await amendmentOf(kenya, copy.id, "canBeCorrected")).canBeCorrected).toBe(false);
  expect((await reword(kenya, copy.id, "mnothly", "monthly")).reason).toBe("TEXT_WITH_GROUP");
  await expectSuccess(
    reword(kenya, await replaceWords(kenya, recommendationId, "a report", "a nmote"), "nmote", "note"),
  );
  await expectSuccess(giveBack(id));
  await expectSuccess(reword(kenya, outside, "mnothly", "monthly"));
});

it("keeps the round table from changing or deciding the text meanwhile, and the group from passing it on", async () => {
  const { id: recommendationId } = await propose();
  const group = await startGroup(recommendationId);
  const copy = { recommendationId: group.recommendationId };
  const revision = { recommendationId, expectedVersion: 1, text: "Other words." };
  const refusals = [
    await chair.mutate("openBallot", { recommendationId }),
    await zambia.mutate("reviseRecommendation", revision),
    await form(recommendationId),
    await zambia.mutate("withdrawRecommendation", { recommendationId }),
  ];
  expect(refusals.map(({ reason }) => reason)).toEqual(Array(4).fill("TEXT_WITH_GROUP"));
  expect((await form(copy.recommendationId)).reason).toBe("TEXT_OF_GROUP");
  const { ballot } = await chair.mutate("openBallot", copy, "ballot { id }");
  expect((await giveBack(recommendationId)).reason).toBe("BALLOT_OPEN");
  await voteAndDeclare(group, ballot.id, ["FOR", "FOR"]);
  expect((await chair.mutate("forwardRecommendation", copy)).reason).toBe("TEXT_OF_GROUP");
  expect((await giveBack(recommendationId)).draftingGroup).toEqual({ returnedVersion: null });
  expect((await recommendationOf(zambia, recommendationId, "state")).state).toBe("PROPOSED");
  await expectSuccess(zambia.mutate("reviseRecommendation", revision));
});

it("gives the proposer no way around a decision, and adopts nothing that was disowned at the round table", async () => {
  const { id } = await propose();
  await agree(chair, await replaceWords(kenya, id, "every year", "monthly"));
  const amendmentId = await replaceWords(chair, id, "a report", "a note", {
    onBehalfOfId: await delegationIdOf(outsider),
  });
  const { recommendationId } = await startGroup(id);
  const revision = { recommendationId, expectedVersion: 1, text: "Does nothing." };
  expect((await zambia.mutate("reviseRecommendation", revision)).reason).toBe("TEXT_PUT_TO_VOTE");
  await expectSuccess(outsider.mutate("disownAmendment", { amendmentId }));
  const [copy] = await amendmentsTo(recommendationId);
  expect((await chair.mutate("agreeAmendment", { amendmentId: copy.id })).reason).toBe("WITHDRAWN_AT_ORIGIN");
  await expectSuccess(giveBack(id));
  const { draftingGroups } = await recommendationOf(outsider, id, "draftingGroups { amendments { isDisowned } }");
  expect(draftingGroups).toEqual([{ amendments: [{ isDisowned: true }] }]);
});

it("gives back a reworded amendment once, and the text also if it has no room for more amendments", async () => {
  const { id } = await propose();
  const parentId = await replaceWords(kenya, id, "every year", "monthly");
  await replaceWords(zambia, id, "every year", "quarterly", { parentId, paragraphId: null });
  const { recommendationId } = await startGroup(id);
  await agree(chair, (await amendmentsTo(recommendationId))[1].id);
  await replaceWords(zambia, recommendationId, "a report", "a note");
  const last = await replaceWords(outsider, id, "frontline", "all");
  const settled = { id: copiedId("r.id"), number: "n", state: "'REJECTED'", settled_at: "now()" };
  await copyRows(server, "amendment", `r.id = '${last}'`, [4, 999], settled);
  await expectSuccess(giveBack(id));
  const amendments = (await amendmentsTo(id)).filter(({ state }) => state !== "REJECTED");
  expect(amendments.map(({ state, text }) => `${state} ${text.split(" ").at(-1)}`)).toEqual([
    "PROPOSED monthly.",
    "LAPSED quarterly.",
    "PROPOSED databases.",
    "PROPOSED quarterly.",
  ]);
});

it("changes nothing if the group has withdrawn its copy", async () => {
  const { id } = await propose();
  const { recommendationId } = await startGroup(id);
  await agree(chair, await replaceWords(kenya, recommendationId, "every year", "monthly"));
  await expectSuccess(zambia.mutate("withdrawRecommendation", { recommendationId }));
  expect((await giveBack(id)).draftingGroup).toEqual({ returnedVersion: null });
  expect(await paragraphTextsOf(zambia, id)).toEqual(ORIGINAL);
});

it("is formed once by the chair from seated members, and joins their running subscriptions", async () => {
  const { id } = await propose();
  const participationOf = async (client: Client) =>
    (await client.send("{ viewer { participations { id } } }")).data.viewer.participations[0].id;
  const canada = await delegationIdOf(await conference.as("head-ca"));
  const refusals = [
    await form(id, {}, zambia),
    await form(id, { delegationIds: [delegationIds[0]] }),
    await form(id, { delegationIds: [...delegationIds, canada] }),
    await form(id, { chairId: await participationOf(outsider) }),
    await giveBack(id),
  ];
  expect(refusals.map(({ reason }) => reason).join()).toBe(
    "CHAIR_ONLY,VALUE_OUT_OF_RANGE,VALUE_UNKNOWN,VALUE_UNKNOWN,NO_DRAFTING_GROUP",
  );
  const { liveCursors } = (await zambia.send(`{ conference(id: "${conference.id}") { liveCursors } }`)).data.conference;
  const watch = zambia.subscribe(
    `subscription C($after: [String!]) { conferenceEvents(conferenceId: "${conference.id}", after: $after) { __typename roundTable { id } } }`,
    { after: liveCursors },
  );
  await replaceWords(kenya, id, "every year", "monthly");
  await watch.until(1);
  const input = { chairId: await participationOf(kenya), idempotencyKey: id };
  const [first, second] = [await expectSuccess(form(id, input)), await form(id, input)];
  expect(second).toEqual(first);
  await watch.until(3);
  const received = watch.messages.slice(1).map(({ data }) => data.conferenceEvents);
  for (const id of [roundTable.id, first.draftingGroup.roundTable.id])
    expect(received).toContainEqual({ __typename: "DraftingGroupFormedEvent", roundTable: { id } });
  await expectSuccess(giveBack(first.draftingGroup.copy.id, kenya));
});

// Last, because it closes the round table.
it("can end after its round table has closed, and then changes nothing there", async () => {
  const { id } = await propose();
  const group = await startGroup(id);
  await agree(chair, await replaceWords(kenya, group.recommendationId, "every year", "monthly"));
  await expectSuccess(chair.mutate("closeRoundTable", { roundTableId: roundTable.id }));
  expect((await giveBack(group.recommendationId)).draftingGroup).toEqual({ returnedVersion: null });
  expect(await paragraphTextsOf(zambia, id)).toEqual(ORIGINAL);
  expect((await zambia.send(`{ roundTable(id: "${group.id}") { state } }`)).data.roundTable.state).toBe("CLOSED");
});
