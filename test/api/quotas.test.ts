import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, forward, openRegions } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { QUOTAS } from "../support/quotas.js";
import { useServer } from "../support/server.js";
import { proposeText, recommendationOf } from "../support/texts.js";

// test/web/quotas.test.ts fills every quota.
const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
const head = (country: string): Client => roundTable.heads.get(`head-${country}`)!;
const draft = (client: Client, more = {}) =>
  client.mutate(
    "draftRecommendation",
    { agendaItemId: roundTable.agendaItemId, title: "Draft", text: "Urges action.", ...more },
    "recommendation { id }",
  );
const remove = (recommendationId: string, client = roundTable.chair) =>
  client.mutate("removeRecommendation", { recommendationId }, "agendaItem { recommendations { id } }");

beforeAll(async () => {
  conference = await buildConference(server, { furtherDelegates: ["ALTERNATE"] });
  roundTable = await openRoundTable(conference);
});

describe("the quota of texts", () => {
  it("holds for colleagues who write at once, leaves other delegations alone, and is freed only by removal", async () => {
    const { limit } = QUOTAS.find(({ reason }) => reason === "TOO_MANY_OWN_TEXTS")!;
    const people = [head("ug"), await conference.as("alternate-ug")];
    const first = await draft(people[0]!, { idempotencyKey: "first" });
    const results = await Promise.all(Array.from({ length: limit + 4 }, (_, index) => draft(people[index % 2]!)));
    expect(results.filter(({ recommendation }) => recommendation)).toHaveLength(limit - 1);
    expect(results.find(({ code }) => code)).toMatchObject({
      code: "INVALID_STATE",
      reason: "TOO_MANY_OWN_TEXTS",
      message: expect.stringContaining(`${limit} texts`),
    });
    expect(await draft(people[0]!, { idempotencyKey: "first" })).toEqual(first);
    await expectSuccess(draft(head("ke")));

    const recommendationId = first.recommendation.id;
    await expectSuccess(head("ug").mutate("withdrawRecommendation", { recommendationId }));
    await expectSuccess(head("ke").mutate("takeUpRecommendation", { recommendationId }));
    expect(await draft(head("ug"))).toMatchObject({ reason: "TOO_MANY_OWN_TEXTS" });
    await expectSuccess(remove(recommendationId));
    await expectSuccess(draft(head("ug")));
    expect(await draft(people[0]!, { idempotencyKey: "first" })).toMatchObject({ code: "NOT_FOUND" });
  });
});

describe("the filter of the texts of an agenda item", () => {
  const filtered = (selection: string, state: string[]) =>
    roundTable.chair.send(
      `query ($id: ID!, $filter: RecommendationFilter) { roundTable(id: $id) { agendaItems { ${selection} } } }`,
      {
        id: roundTable.id,
        filter: { state },
      },
    );

  it("returns the texts in these states", async () => {
    const { id } = (await draft(head("ng"))).recommendation;
    const { data } = await filtered("recommendations(filterBy: $filter) { id state }", ["DRAFT", "MERGED"]);
    const texts = data.roundTable.agendaItems[0].recommendations;
    expect(texts).toContainEqual({ id, state: "DRAFT" });
    expect(texts.filter(({ state }: any) => state !== "DRAFT")).toEqual([]);
  });

  it("counts its states as rows, so that a long filter that matches nothing is not free", async () => {
    const nested = "recommendations { agendaItem { recommendations(filterBy: $filter) { id } } }";
    expect((await filtered(nested, ["MERGED"])).errors).toBeUndefined();
    const { errors } = await filtered(nested, Array(6_000).fill("MERGED"));
    expect(errors?.[0]?.extensions.code).toBe("LIMIT_EXCEEDED");
  });
});

describe("removing a text", () => {
  it("hides it with its amendments and comments from everybody, tells the pages, and keeps its rows", async () => {
    const { id, paragraphIds } = await proposeText(head("zm"), roundTable.agendaItemId, "Unwanted");
    const change = { recommendationId: id, expectedVersion: 1, kind: "DELETE", paragraphId: paragraphIds[2] };
    const { amendment } = await head("ke").mutate("proposeAmendment", change, "amendment { id }");
    const { comment } = await head("ke").mutate("postComment", { recommendationId: id, body: "No." }, "comment { id }");
    const { currentVersion } = await recommendationOf(head("ke"), id, "currentVersion { id }");

    const selection = "... on RecommendationRemovedEvent { recommendationId agendaItem { id } }";
    const events = await eventsDuring(
      roundTable,
      async () => expect(await remove(id)).toEqual(await remove(id)),
      selection,
    );
    expect(events).toEqual([
      { __typename: "AmendmentLapsedEvent" },
      { __typename: "RecommendationRemovedEvent", recommendationId: id, agendaItem: { id: roundTable.agendaItemId } },
    ]);

    const query = `query ($id: ID!, $amendmentId: ID!, $ids: [ID!]!, $conferenceId: ID!) {
      recommendation(id: $id) { id } amendment(id: $amendmentId) { id } nodes(ids: $ids) { id }
      conference(id: $conferenceId) { recommendations(first: 100) { nodes { id } } roundTables { agendaItems { recommendations { id } } } } }`;
    const ids = [id, amendment.id, comment.id, currentVersion.id];
    for (const client of [head("zm"), roundTable.chair, await conference.as("secretariat")]) {
      const { data } = await client.send(query, { id, amendmentId: amendment.id, ids, conferenceId: conference.id });
      expect(data).toMatchObject({ recommendation: null, amendment: null, nodes: [null, null, null, null] });
      expect(JSON.stringify(data)).toContain(roundTable.recommendationId);
      expect(JSON.stringify(data)).not.toContain(id);
    }
    const record = "query ($id: ID!) { roundTable(id: $id) { summaryRecord { sections { sentences { text } } } } }";
    const { data } = await roundTable.chair.send(record, { id: roundTable.id });
    expect(JSON.stringify(data)).toContain("Africa access");
    expect(JSON.stringify(data)).not.toContain("Unwanted");

    for (const [client, name, input] of [
      [head("ke"), "takeUpRecommendation", { recommendationId: id }],
      [head("ke"), "sponsorRecommendation", { recommendationId: id }],
      [head("ke"), "postComment", { recommendationId: id, body: "Still there?" }],
      [head("ke"), "withdrawComment", { commentId: comment.id }],
      [head("ke"), "proposeAmendment", change],
      [head("ke"), "withdrawAmendment", { amendmentId: amendment.id }],
      [head("ke"), "removeRecommendation", { recommendationId: id }],
      [roundTable.chair, "openBallot", { recommendationId: id }],
    ] as const)
      expect([name, (await client.mutate(name, input)).code]).toEqual([name, "NOT_FOUND"]);
    const kept = await server.sql("SELECT title FROM recommendation_version WHERE recommendation_id = $1", [id]);
    expect(kept).toEqual([{ title: "Unwanted" }]);
    const revival = server.sql("UPDATE recommendation SET state = 'PROPOSED' WHERE id = $1", [id]);
    await expect(revival).rejects.toThrow("recommendation_removed");
  });

  it("is only for the chair and the secretariat", async () => {
    const { id } = (await draft(head("gh"))).recommendation;
    expect(await remove(id, head("gh"))).toMatchObject({ reason: "CHAIR_ONLY" });
    expect(await remove(id, await conference.as("rapporteur-africa"))).toMatchObject({ reason: "CHAIR_ONLY" });
    expect(await remove(id, await conference.as("facilitator-americas"))).toMatchObject({ code: "NOT_FOUND" });
    await expectSuccess(remove(id, await conference.as("secretariat")));
  });

  it("is refused for a text with a ballot, and for a forwarded one", async () => {
    const regions = await openRegions(await buildConference(server));
    const { africa, americas, plenaryChair } = regions;
    const ballotId = await openBallot(americas);
    await expectSuccess(americas.chair.mutate("cancelBallot", { ballotId, reason: "Too early." }));
    expect(await remove(americas.recommendationId, americas.chair)).toMatchObject({ reason: "TEXT_PUT_TO_VOTE" });
    await adopt(africa);
    const copyId = await forward(regions, africa);
    expect(await remove(copyId, plenaryChair)).toMatchObject({ reason: "TEXT_FROM_OTHER_ROUND_TABLES" });
  });

  it("either wins against a ballot that opens at the same moment, or loses", async () => {
    for (let round = 0; round < 4; round += 1) {
      const { id } = await proposeText(head("tz"), roundTable.agendaItemId);
      const [removed, opened] = await Promise.all([
        remove(id),
        roundTable.chair.mutate("openBallot", { recommendationId: id }, "ballot { id }"),
      ]);
      expect([removed.reason, opened.reason]).toEqual(
        opened.ballot ? ["TEXT_PUT_TO_VOTE", undefined] : [undefined, "NOT_FOUND"],
      );
      if (opened.ballot) await roundTable.chair.mutate("cancelBallot", { ballotId: opened.ballot.id, reason: "Test." });
    }
  });
});
