import { readFileSync } from "node:fs";
import { afterEach, beforeEach, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { issueCorrigendum } from "../support/corrigenda.js";
import { eventually } from "../support/eventually.js";
import { voteAndDeclare } from "../support/motions.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";
import { validInput } from "../support/valid-input.js";
import { CHANGE_TYPES, PROCEEDING_TYPES } from "../support/webhook-types.js";
import { createWebhook, Receiver, WEBHOOKS_ON } from "../support/webhooks.js";

const server = useServer(WEBHOOKS_ON, { pollWebhooks: 30 });
let conference: TestConference;
let secretariat: Client;
let receiver: Receiver;
beforeEach(async () => {
  conference = await buildConference(server, { africanDelegations: 2 });
  secretariat = await conference.as("secretariat");
  receiver = await new Receiver().open();
});
afterEach(() => receiver.close());

const act = (name: string, input: object, fields?: string, client = secretariat) =>
  expectSuccess(client.mutate(name, input, fields));
const create = (eventTypes: readonly string[], conferenceId = conference.id) =>
  createWebhook(secretariat, { conferenceId, url: receiver.url, eventTypes });

it("sends each type of change as documented, with nothing but ids", async () => {
  const webhook = await create(CHANGE_TYPES);
  await changeStructure(conference.id);
  await changeTexts();
  await closeAndReopen();
  await eventually(() => receiver.requests.some(({ body }) => body.includes("round_table.reopened")));
  const log = (await webhook.delivered(CHANGE_TYPES.length)).reverse();
  expect(new Set(log.map(({ eventType }) => eventType))).toEqual(new Set(CHANGE_TYPES));
  const guide = readFileSync(new URL("../../docs/api/webhooks.md", import.meta.url), "utf8").replaceAll("`", "");
  const [ofRoundTables, ofConference] = guide.split("A change of the whole conference");
  for (const [index, { type, data }] of receiver.verified(webhook.secret).entries()) {
    const { conferenceId, seq, roundTable, ...ids } = data;
    expect([conferenceId, seq]).toEqual([conference.id, expect.any(Number)]);
    const row = `| ${type} | ${log[index].eventType} | ${Object.keys(ids).join(", ")} |`.replace("  ", " ");
    expect(roundTable ? ofRoundTables : ofConference).toContain(row);
    for (const id of Object.values({ ...roundTable, ...ids }).flat()) expect(id).toMatch(/^[0-9a-f-]{36}$/);
  }
  expect(log.filter(({ eventType }) => eventType === "REGION_CREATED")).toHaveLength(1);
});

it("sends only the chosen types, in the order of their events", async () => {
  const webhook = await create([...PROCEEDING_TYPES, "COMMENT_POSTED"]);
  const { id, recommendationId, agendaItemId, heads } = await openRoundTable(conference);
  await act("createRegion", { conferenceId: conference.id, name: "North" });
  await proposeText(heads.get("head-zm")!, agendaItemId);
  const { comment } = await act("postComment", { recommendationId, body: "Agreed" }, "comment { id }");
  await act("suspendRoundTable", { roundTableId: id });
  await webhook.delivered(3);
  expect(receiver.verified(webhook.secret)).toMatchObject([
    { type: "round_table.opened" },
    { type: "comment.posted", data: { roundTable: { id }, recommendationId, commentId: comment.id } },
    { type: "round_table.suspended" },
  ]);
});

it("sends the changes of a conference without round tables, but no earlier ones", async () => {
  const created = await act(
    "createConference",
    { title: "Lakes" },
    "accessToken conference { id }",
    await server.administrator(),
  );
  const conferenceId = created.conference.id;
  secretariat = server.client(created.accessToken);
  await act("createRegion", { conferenceId, name: "North" });
  const webhook = await create(["REGION_CREATED"], conferenceId);
  const { region } = await act("createRegion", { conferenceId, name: "South" }, "region { id }");
  await webhook.delivered(1);
  expect(receiver.verified(webhook.secret)).toMatchObject([{ data: { roundTable: null, regionId: region.id } }]);
});

async function changeStructure(conferenceId: string): Promise<void> {
  await act("changeConference", { conferenceId, city: "Lusaka" });
  await act("changeRules", validInput("changeRules", { conferenceId }));
  const { region } = await act("createRegion", { conferenceId, name: "North" }, "region { id }");
  await act("changeRegion", { regionId: region.id, code: "NORD" });
  await act("removeRegion", { regionId: region.id });
  const [africa, americas] = (await secretariat.send("{ regions { id } }")).data.regions;
  const added = await act(
    "addDelegations",
    { conferenceId, delegations: [{ countryCode: "FR", regionId: africa.id }] },
    "delegations { id }",
  );
  const delegationId = added.delegations[0].id;
  await act("changeDelegation", { delegationId, regionId: americas.id });
  await act("withdrawDelegation", validInput("withdrawDelegation", { delegationId }));
  const { participation } = await act(
    "addStaff",
    { conferenceId, name: "Ada", isSecretariat: true },
    "participation { id }",
  );
  for (const isSecretariat of [false, true])
    await act("changeStaff", { participationId: participation.id, isSecretariat });
  await act("removeStaff", { participationId: participation.id });
  const { roundTable } = await act("createRoundTable", { conferenceId, title: "Panel" }, "roundTable { id }");
  const roundTableId = roundTable.id;
  await act("changeRoundTable", { roundTableId, title: "Forum" });
  await act("addAgendaItem", { roundTableId, title: "Rivers" });
  await act("cancelRoundTable", validInput("cancelRoundTable", { roundTableId }));
}

async function changeTexts(): Promise<void> {
  const africa = await openRoundTable(conference);
  const zambia = africa.heads.get("head-zm")!;
  const { id: recommendationId } = await proposeText(zambia, africa.agendaItemId);
  const asZambia = (name: string, input: object = {}) =>
    act(name, { recommendationId, ...input }, "__typename", zambia);
  await asZambia("reviseRecommendation", { expectedVersion: 1, text: "Share data." });
  await asZambia("withdrawRecommendation");
  await asZambia("takeUpRecommendation");
  await asZambia("withdrawRecommendation");
  await act("removeRecommendation", { recommendationId });

  const adopted = { recommendationId: africa.recommendationId };
  const { comment } = await act("postComment", { ...adopted, body: "Agreed" }, "comment { id }");
  await act("editComment", validInput("editComment", { commentId: comment.id }));
  await act("withdrawComment", { commentId: comment.id });
  await voteAndDeclare(africa, await openBallot(africa), ["FOR", "FOR"]);
  await issueCorrigendum(africa.chair, secretariat, africa.recommendationId);
  const plenary = await openRoundTable(conference, "plenary");
  await act("forwardRecommendation", { ...adopted, agendaItemId: plenary.agendaItemId });
  const { data } = await secretariat.send(`{ roundTable(id: "${plenary.id}") { recommendations { id } } }`);
  const recommendationIds = data.roundTable.recommendations.map(({ id }: any) => id);
  await act("mergeRecommendations", { recommendationIds, title: "Access", agendaItemId: plenary.agendaItemId });
}

async function closeAndReopen(): Promise<void> {
  const { id: conferenceId, roundTableIds } = conference;
  await act("openRoundTable", { roundTableId: roundTableIds.get("americas") });
  for (const roundTableId of roundTableIds.values()) await act("closeRoundTable", { roundTableId });
  await act("closeConference", { conferenceId });
  await act("reopenConference", { conferenceId, reason: "Too early" });
  await act("reopenRoundTable", { roundTableId: roundTableIds.get("africa"), reason: "Too early" });
}
