import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { mutateTwice } from "../support/repeater.js";
import { withRoundTableLocked } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";
import { PARAGRAPHS, paragraphTextsOf, proposeText } from "../support/texts.js";

const server = useServer();
let conference: TestConference;
let africa: OpenRoundTable;
let head: Client, alternate: Client;

beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 2, furtherDelegates: ["ALTERNATE", "ADVISER"] });
  africa = await openRoundTable(conference);
  [head, alternate] = [africa.heads.get("head-zm")!, await conference.as("alternate-zm")];
});

const DRAFT = "draft { id version title text savedBy }";
const TEXTS: readonly string[] = PARAGRAPHS.map(({ text }) => text);
const edited = (index: number, text: string): string => TEXTS.with(index, text).join("\n\n");

const create = (client: Client, more: object = { paragraphs: PARAGRAPHS }) =>
  client.mutate("createPrivateDraft", { agendaItemId: africa.agendaItemId, title: "Quokka", ...more }, DRAFT);

async function revise(client: Client, name: "PrivateDraft" | "Recommendation", input: object): Promise<any> {
  const success = name === "PrivateDraft" ? DRAFT : "recommendation { currentVersion { number } }";
  const { data, errors } = await client.send(
    `mutation($input: Revise${name}Input!) { result: revise${name}(input: $input) {
      ... on Revise${name}Success { ${success} } ... on DomainError { reason }
      ... on ConcurrentEdit { currentVersion conflicts { key saved sent } } } }`,
    { input },
  );
  expect(errors).toBeUndefined();
  return data.result;
}
const save = (client: Client, draftId: string, more: object) =>
  revise(client, "PrivateDraft", { draftId, baseVersion: 1, ...more });

/** Starts both saves while the round table is locked, so that they run at the same moment. */
async function race(...saves: (() => Promise<any>)[]): Promise<any[]> {
  let results: Promise<any>[] = [];
  await withRoundTableLocked(server, africa.id, async (mutationWaits) => {
    results = saves.map((start) => start());
    await mutationWaits(saves.length);
  });
  return Promise.all(results);
}

describe("a private draft", () => {
  it("is seen only by its delegation, or only by the staff", async () => {
    const ids = [(await create(head)).draft.id, (await create(africa.chair, { isChairsText: true })).draft.id];
    const query = `query($ids: [ID!]!, $id: ID!, $roundTableId: ID!, $conferenceId: ID!) {
      nodes(ids: $ids) { id } privateDraft(id: $id) { id } privateDrafts(roundTableId: $roundTableId) { id }
      readText(text: "A.", privateDraftId: $id) { __typename } search(conferenceId: $conferenceId, text: "Quokka") { hits { totalCount } } }`;
    const variables = { ids, id: ids[0], roundTableId: africa.id, conferenceId: conference.id };
    const readers = { "adviser1-zm": ids[0], "rapporteur-africa": ids[1], secretariat: ids[1] };
    for (const ref of [...Object.keys(readers), "head-ke", "observer-africa", "facilitator-americas"]) {
      const client = await conference.as(ref);
      const { data } = await client.send(query, variables);
      const own = readers[ref as keyof typeof readers];
      expect(data.nodes).toEqual(ids.map((id) => (id === own ? { id } : null)));
      expect(data.privateDrafts.filter(({ id }: any) => ids.includes(id))).toEqual(own ? [{ id: own }] : []);
      for (const found of [data.privateDraft, data.readText]) expect(found !== null).toBe(own === ids[0]);
      expect(data.search.hits.totalCount).toBe(0);
      const reason = ref === "adviser1-zm" ? "DELEGATIONS_ONLY" : "NOT_FOUND";
      expect(await save(client, ids[0], { title: "Taken" })).toEqual({ reason });
      for (const name of ["proposePrivateDraft", "discardPrivateDraft"])
        expect(await client.mutate(name, { draftId: ids[0], expectedVersion: 1 })).toMatchObject({ reason });
    }
    expect(await create(head, { isChairsText: true })).toMatchObject({ reason: "STAFF_ONLY" });
  });

  it("causes no event and takes no symbol until it is proposed, once", async () => {
    let draftId = "";
    const propose = (expectedVersion: number) =>
      head.mutate("proposePrivateDraft", { draftId, expectedVersion }, "recommendation { id symbol state }");
    const quiet = await eventsDuring(africa, async () => {
      draftId = (await create(head, { idempotencyKey: "once" })).draft.id;
      expect((await create(head, { idempotencyKey: "once" })).draft.id).toBe(draftId);
      expect(await propose(1)).toMatchObject({ reason: "DRAFT_EMPTY" });
      await save(alternate, draftId, { text: TEXTS.join("\n\n") });
      expect(await propose(1)).toMatchObject({ reason: "STALE_VERSION" });
    });
    expect(quiet).toEqual([]);
    const [{ last_recommendation: last }] = await server.sql("SELECT * FROM round_table WHERE id = $1", [africa.id]);
    const results: any[] = [];
    const events = await eventsDuring(africa, async () => results.push(await propose(2), await propose(2)));
    expect(events).toEqual([{ __typename: "RecommendationProposedEvent" }]);
    expect(results[1]).toEqual(results[0]);
    expect(results[0].recommendation).toMatchObject({
      state: "PROPOSED",
      symbol: expect.stringMatching(`R.${last + 1}$`),
    });
    expect(await paragraphTextsOf(africa.chair, results[0].recommendation.id)).toEqual(TEXTS);
    expect(await save(alternate, draftId, { title: "Late" })).toEqual({ reason: "DRAFT_ENDED" });
  });

  it("takes another language, as a new version, and is proposed in it", async () => {
    const [head] = [...africa.heads.values()] as [Client];
    const input = { agendaItemId: africa.agendaItemId, title: "Frontières", text: "Invite les pays.", locale: "EN" };
    const { draft } = await head.mutate("createPrivateDraft", input, "draft { id }");
    const revise = (more: object) =>
      head.mutate("revisePrivateDraft", { draftId: draft.id, baseVersion: 1, ...more }, "draft { version locale }");
    expect((await revise({ locale: "FR" })).draft).toEqual({ version: 2, locale: "FR" });
    expect((await revise({ title: "Postes" })).draft).toEqual({ version: 3, locale: "FR" });
    const fields = "recommendation { currentVersion { originalLocale } }";
    const { recommendation } = await head.mutate(
      "proposePrivateDraft",
      { draftId: draft.id, expectedVersion: 3 },
      fields,
    );
    expect(recommendation.currentVersion.originalLocale).toBe("FR");
  });

  it("is erased by discarding, but not with an edit that the person has not seen", async () => {
    const draftId = (await create(head)).draft.id;
    await save(alternate, draftId, { title: "Better" });
    const discard = (expectedVersion: number) =>
      mutateTwice(head, "discardPrivateDraft", { draftId, expectedVersion }, "draftId");
    expect(await discard(1)).toMatchObject({ reason: "STALE_VERSION" });
    expect([await discard(2), await discard(2)]).toMatchObject([{ draftId }, { draftId }]);
    expect((await head.send("query($draftId: ID!) { privateDraft(id: $draftId) { id } }", { draftId })).data).toEqual({
      privateDraft: null,
    });
    expect(await server.sql("SELECT FROM private_draft_version WHERE draft_id = $1", [draftId])).toEqual([]);
  });

  it("keeps two edits of different paragraphs that arrive at the same moment, also after a retry", async () => {
    const { id } = (await create(head)).draft;
    const second = () => save(alternate, id, { text: `${edited(4, "Requests a short report.")}\n\nThanks the host.` });
    await race(() => save(head, id, { title: "New", text: edited(2, "Recommends access.") }), second);
    const text = [...TEXTS.with(2, "Recommends access.").with(4, "Requests a short report."), "Thanks the host."];
    expect((await second()).draft).toMatchObject({ version: 3, title: "New", text: text.join("\n\n") });
  });

  it("shows the second of two edits of one paragraph the first wording, and saves its choice", async () => {
    const { id } = (await create(head)).draft;
    const wordings = ["Invites members to meet every month.", "Invites members to meet every week."];
    const send = (index: number, more = {}) =>
      save([head, alternate][index]!, id, { text: edited(3, wordings[index]!), ...more });
    const results = await race(
      () => send(0),
      () => send(1),
    );
    const late = results.findIndex(({ reason }) => reason === "CONCURRENT_EDIT");
    expect(results[1 - late].draft.version).toBe(2);
    expect(results[late]).toMatchObject({
      currentVersion: 2,
      conflicts: [{ saved: wordings[1 - late], sent: wordings[late] }],
    });
    const resolutions = [{ key: results[late].conflicts[0].key, keepsSaved: false }];
    expect((await send(late, { resolutions })).draft).toMatchObject({ version: 3, text: edited(3, wordings[late]!) });
  });
});

describe("a revision of a proposed text", () => {
  it("is merged with newer versions only if it asks for that", async () => {
    const { id } = await proposeText(head, africa.agendaItemId);
    const send = (client: Client, text: string, more = {}) =>
      revise(client, "Recommendation", { recommendationId: id, expectedVersion: 1, text, ...more });
    await send(head, edited(2, "Recommends access."));
    const text = edited(4, "Requests a short report.");
    expect(await send(alternate, text)).toEqual({ reason: "STALE_VERSION" });
    for (const _ of ["first", "retry"])
      expect(await send(alternate, text, { merge: true })).toEqual({
        recommendation: { currentVersion: { number: 3 } },
      });
    expect(await paragraphTextsOf(head, id)).toEqual(
      TEXTS.with(2, "Recommends access.").with(4, "Requests a short report."),
    );
    expect(await send(alternate, edited(2, "Recommends nothing."), { merge: true })).toMatchObject({
      conflicts: [{ saved: "Recommends access.", sent: "Recommends nothing." }],
    });
    expect(await send(alternate, text, { merge: true, expectedVersion: 9 })).toEqual({ reason: "STALE_VERSION" });
  });
});
