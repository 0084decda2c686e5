import { randomUUID } from "node:crypto";
import { afterEach, beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { agree, replaceWords } from "../support/drafting.js";
import { eventually } from "../support/eventually.js";
import { followText, LIVE_TEXT, liveDocument, newestOf, watchText } from "../support/live-text.js";
import { metricOf } from "../support/metrics.js";
import { asViceChair, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";
import { endCodesOf } from "../support/viewers.js";

// The periodic read would hide a missing event.
const server = useServer({}, { liveQueryPause: 0, liveQueryBurst: 3_600_000, liveQueryRefresh: 3_600_000 });
const COMMENTS = "comments(first: 10) { nodes { body } }";
let conference: TestConference;
let table: OpenRoundTable;
let zambia: Client, kenya: Client, observer: Client, secretariat: Client;
let id: string;
let paragraphId: string;

beforeAll(async () => {
  conference = await buildConference(server);
  table = await openRoundTable(conference);
  [zambia, kenya] = [table.heads.get("head-zm")!, table.heads.get("head-ke")!];
  [observer, secretariat] = await Promise.all([conference.as("observer-africa"), conference.as("secretariat")]);
});
let texts = 0;
beforeEach(async () => {
  const text = await proposeText([...table.heads.values()][(texts += 1) % table.heads.size]!, table.agendaItemId);
  [id, paragraphId] = [text.id, text.paragraphIds[0]!];
});
afterEach(async () => {
  await Promise.all([zambia, kenya, observer, secretariat, table.chair].map((client) => client.close()));
  await eventually(async () => (await metricOf(server, "subscriptions_active")) === 0);
});

const act = (client: Client, name: string, input: object) => expectSuccess(client.mutate(name, input));
const comment = (body: string, audience = "BODY") =>
  act(zambia, "postComment", { recommendationId: id, body, audience });
const mark = () =>
  act(table.chair, "markParagraph", { recommendationId: id, paragraphId, isAgreed: true, expectedVersion: 1 });
const executions = () => metricOf(server, "live_query_executions_total");

describe("liveRecommendation", () => {
  it.each(["websocket", "sse"] as const)(
    "equals a query after each step of drafting, with patches over %s",
    async (transport) => {
      const text = followText(kenya, { id, locale: "FR" }, transport);
      let amendmentId = "";
      const steps = [
        async () => undefined,
        async () => (amendmentId = await replaceWords(zambia, id, "every year", "every month")),
        () => act(kenya, "takePosition", { amendmentId, stance: "OPPOSE" }),
        () => act(kenya, "takePosition", { amendmentId, stance: "SUPPORT" }),
        () => act(table.chair, "focusParagraph", { recommendationId: id, paragraphId }),
        mark,
        () => agree(table.chair, amendmentId),
        () => act(table.chair, "focusParagraph", { recommendationId: table.recommendationId }),
        () => act(table.chair, "endFocus", { roundTableId: table.id }),
      ];
      try {
        for (const step of steps) {
          await step();
          await text.expectCurrent();
        }
      } finally {
        await text.stop();
      }
      expect(text.payloads.map((payload) => "data" in payload)).toEqual(steps.map((_step, index) => index === 0));
      expect(JSON.stringify(text.payloads[2]).length).toBeLessThan(400);
      expect(text.results[2].negotiatingText).toBe(text.results[1].negotiatingText);
    },
  );

  it.each(["websocket", "sse"] as const)("compresses a long text only for the SDK, over %s", async (transport) => {
    const paragraphs = Array.from({ length: 20 }, (_none, index) => ({
      kind: "OPERATIVE",
      text: `Urges bureau ${index} to report every year.`,
    }));
    const input = { agendaItemId: table.agendaItemId, title: "Long", paragraphs };
    const long = (await expectSuccess(zambia.mutate("proposeRecommendation", input, "recommendation { id }")))
      .recommendation;
    const variables = { id: long.id, locale: "EN" };
    const text = followText(kenya, variables, transport);
    try {
      await text.expectCurrent();
      await replaceWords(zambia, long.id, "every year", "every month");
      await text.expectCurrent();
    } finally {
      await text.stop();
    }
    expect(JSON.stringify(text.payloads[0]).length).toBeLessThan(JSON.stringify(text.results[0]).length / 3);
    const plain = kenya.subscribe(LIVE_TEXT, variables);
    await plain.until(1);
    expect(plain.messages[0].data.text).toEqual(text.results.at(-1));
  });

  it.each(["subscribe", "stream"] as const)(
    "sends whole results to a plain client (%s), with aliases, fragments and directives",
    async (method) => {
      const query = `subscription($id: ID!, $no: Boolean = false) { ...Root }
      fragment Root on Subscription { text: liveRecommendation(id: $id) { ... on Node { ...Marks } title symbol @include(if: $no) } }
      fragment Marks on Recommendation { marks: agreedParagraphIds }`;
      const watch = kenya[method](query, { id: id.toUpperCase() });
      await watch.until(1);
      await mark();
      await watch.until(2);
      watch.stop();
      expect(watch.messages.map(({ data }) => data.text)).toEqual(
        [[], [paragraphId]].map((marks) => ({ marks, title: "Access" })),
      );
    },
  );

  it("is executed once for each role, and not for votes, other texts and what it does not select", async () => {
    const amendmentId = await replaceWords(zambia, id, "every year", "every month");
    const [other, voted] = [await proposeText(kenya, table.agendaItemId), await proposeText(kenya, table.agendaItemId)];
    const ballotId = await openBallot({ ...table, recommendationId: voted.id });
    const watches = await Promise.all(
      [zambia, kenya, observer].map((one) => watchText(one, id, "amendments { state }")),
    );
    const before = await executions();
    await comment("Unseen");
    await act(kenya, "takePosition", { amendmentId, stance: "OPPOSE" });
    await act(kenya, "castVote", { ballotId, choice: "FOR" });
    await replaceWords(zambia, other.id, "every year", "every month");
    await act(zambia, "withdrawAmendment", { amendmentId });
    for (const watch of watches) await watch.until(2);
    expect((await executions()) - before).toBe(2);
    await act(table.chair, "cancelBallot", { ballotId, reason: "Opened too early." });
  });

  it("follows what the selection reaches beyond the text", async () => {
    const watch = await watchText(zambia, id, "agendaItem { roundTable { presentCount } }");
    await act(kenya, "checkOut", { roundTableId: table.id });
    await watch.until(2);
    expect(newestOf(watch).agendaItem.roundTable.presentCount).toBe(table.heads.size - 1);
    await act(kenya, "checkIn", { roundTableId: table.id });
  });

  it("starts with changes that had no event, although others follow the same document", async () => {
    await watchText(zambia, id, "title");
    await server.sql("UPDATE recommendation SET title = 'Corrected' WHERE id = $1", [id]);
    expect((await watchText(kenya, id, "title")).messages[0].data.liveRecommendation).toEqual({ title: "Corrected" });
  });

  it("shows internal comments to an observer only while a role allows it", async () => {
    const [inside, outside] = [await watchText(kenya, id, COMMENTS), await watchText(observer, id, COMMENTS)];
    await comment("Internal");
    await inside.until(2);
    await asViceChair(table, secretariat, observer, () => outside.until(2));
    await comment("Later");
    expect(await endCodesOf(outside)).toEqual(["REVOKED"]);
    const again = await watchText(observer, id, COMMENTS);
    await comment("Public", "PUBLIC");
    await again.until(2);
    const seen = [...outside.messages, ...again.messages].map(({ data }) =>
      data.liveRecommendation.comments.nodes.map(({ body }: any) => body),
    );
    expect(seen).toEqual([[], ["Internal"], [], ["Public"]]);
  });

  it.each(["subscribe", "stream"] as const)("ends with the admission (%s)", async (method) => {
    const guest = await conference.as("rapporteur-plenary");
    let watch!: ReturnType<Client["stream"]>;
    await asViceChair(table, secretariat, guest, () =>
      (watch = guest[method](liveDocument(COMMENTS), { id })).until(1),
    );
    await comment("Afterwards");
    expect(await endCodesOf(watch)).toEqual(["REVOKED"]);
    expect(JSON.stringify(watch.messages)).not.toContain("Afterwards");
  });

  it("ends with NOT_FOUND when the text is removed", async () => {
    const watch = await watchText(kenya, id, "id");
    await act(table.chair, "removeRecommendation", { recommendationId: id });
    expect(await endCodesOf(watch)).toEqual(["NOT_FOUND"]);
  });

  it("sends its last result and completes when the round table is cancelled, and afterwards", async () => {
    const roundTableId = conference.roundTableIds.get("americas")!;
    const [text] = await server.sql("SELECT id FROM recommendation WHERE round_table_id = $1", [roundTableId]);
    const follow = () => watchText(secretariat, text.id, "agendaItem { roundTable { state } }");
    const early = await follow();
    await act(secretariat, "cancelRoundTable", { roundTableId, reason: "No room." });
    for (const watch of [early, await follow()]) {
      expect(await endCodesOf(watch)).toEqual([]);
      expect(newestOf(watch).agendaItem.roundTable.state).toBe("CANCELLED");
    }
  });

  it("refuses outsiders, private drafts and unknown ids alike", async () => {
    const input = {
      agendaItemId: table.agendaItemId,
      title: "Ours",
      paragraphs: [{ kind: "OPERATIVE", text: "Private." }],
    };
    const { draft } = await expectSuccess(zambia.mutate("createPrivateDraft", input, "draft { id }"));
    const attempts = [
      [await conference.as("head-ca"), id],
      [kenya, draft.id],
      [kenya, randomUUID()],
      [kenya, "1"],
    ] as const;
    const watches = attempts.map(([client, id]) => client.subscribe(liveDocument("title"), { id }));
    for (const watch of watches) {
      expect(await endCodesOf(watch)).toEqual(["NOT_FOUND"]);
      expect(watch.messages).toEqual(watches[0]!.messages);
    }
  });

  it("names the fields that depend on the viewer", async () => {
    const query = `${liveDocument("title unreadCommentCount ballots { ...Own }")} fragment Own on Ballot { id myVote { choice } }`;
    const watch = kenya.subscribe(query, { id });
    expect(await endCodesOf(watch)).toEqual(["BAD_USER_INPUT"]);
    expect(watch.messages[0].errors[0].message).toMatch(/: Recommendation\.unreadCommentCount, Ballot\.myVote\.$/);
  });

  it("ends only those whose variables make a field fail", async () => {
    const query =
      "subscription($id: ID!, $first: Int) { liveRecommendation(id: $id) { comments(first: $first) { totalCount } } }";
    const [wrong, right] = [kenya.subscribe(query, { id, first: -1 }), zambia.subscribe(query, { id, first: 1 })];
    expect(await endCodesOf(wrong)).toEqual(["BAD_USER_INPUT"]);
    await comment("Still live");
    await eventually(() => newestOf(right)?.comments.totalCount === 1);
  });

  it("allows an account 10 different documents at a time", async () => {
    const watches = await Promise.all(
      Array.from({ length: 10 }, (_none, index) => watchText(kenya, id, `a${index}: id`)),
    );
    expect(await endCodesOf(kenya.stream(liveDocument("id"), { id }))).toEqual(["LIMIT_EXCEEDED"]);
    expect(newestOf(await watchText(kenya, id, "a1: id"))).toEqual({ a1: id });
    watches[0]!.stop();
    expect(newestOf(await watchText(kenya, id, "id"))).toEqual({ id });
  });
});
