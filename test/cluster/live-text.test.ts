// Covers: event-log/ domain/feed/
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { RawSocket } from "../support/raw-requests.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { agree, replaceWords } from "../support/drafting.js";
import { eventually } from "../support/eventually.js";
import { keepAccess } from "../support/keep-access.js";
import { followText, liveDocument, newestOf, watchText } from "../support/live-text.js";
import { metricOf } from "../support/metrics.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { withLock } from "../support/round-table-lock.js";
import { openServer, type OpenServer, useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";
import { endCodesOf } from "../support/viewers.js";

const NEVER = 3_600_000;
const COUNT = "comments(first: 1) { totalCount }";
/** 400 KB of the long text, which is more than a socket may have unread. */
const LARGE = `currentVersion { ${Array.from({ length: 10 }, (_none, index) => `a${index}: text`).join(" ")} }`;
const ofAllTexts = (fields: string): string => `agendaItem { recommendations { ${fields} } }`;

describe("a live text", () => {
  const server = useServer({}, { liveQueryRefresh: NEVER, liveQueryBurst: NEVER });
  /** A second node, which executes everything again several times a second. */
  let other: OpenServer;
  let conference: TestConference;
  let table: OpenRoundTable;
  let head: Client;
  let id: string;
  beforeAll(async () => {
    const shared = { DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir };
    other = await openServer(shared, { liveQueryRefresh: 300, recheckSubscribers: NEVER });
    conference = await buildConference(server, { africanDelegations: 20 });
    table = await openRoundTable(conference);
    head = table.heads.get("head-zm")!;
    const paragraphs = Array.from({ length: 40 }, () => ({ kind: "OPERATIVE", text: `${"Long ".repeat(200)}text.` }));
    const input = { agendaItemId: table.agendaItemId, title: "Long", paragraphs };
    id = (await expectSuccess(head.mutate("proposeRecommendation", input, "recommendation { id }"))).recommendation.id;
  }, 120_000);
  afterEach(async () => {
    await Promise.all([...table.heads.values(), table.chair].map((client) => client.close()));
    await eventually(async () => (await metricOf(server, "subscriptions_active")) === 0);
  });
  afterAll(() => other?.close());

  const comment = () => expectSuccess(head.mutate("postComment", { recommendationId: id, body: "Noted" }));

  it("follows changes on another node, also if they come while it reads", async () => {
    const text = await proposeText(head, table.agendaItemId);
    const followed = followText(head, { id: text.id, locale: "AR" }, "websocket");
    try {
      await followed.expectCurrent();
      const heads = [...table.heads.values()].map(({ token }) => other.client(token));
      const amendmentId = await replaceWords(heads[0]!, text.id, "every year", "every month");
      for (const one of heads) await expectSuccess(one.mutate("takePosition", { amendmentId, stance: "SUPPORT" }));
      await followed.expectCurrent();
      await agree(other.client(table.chair.token), amendmentId);
      await followed.expectCurrent();
    } finally {
      await followed.stop();
    }
  });

  it("finds changes that have no event, and shows none that came with the end of the admission", async () => {
    await keepAccess(server, await conference.as("observer-africa"));
    const watch = await watchText(other.client((await conference.as("observer-africa")).token), id, "title");
    await server.sql("UPDATE recommendation SET title = 'Corrected' WHERE id = $1", [id]);
    await watch.until(2);
    await server.sql(
      `WITH ended AS (UPDATE appointment SET ended_at = now() WHERE round_table_id = $2 AND role = 'OBSERVER')
       UPDATE recommendation SET title = 'Hidden' WHERE id = $1`,
      [id, table.id],
    );
    expect(await endCodesOf(watch)).toEqual(["REVOKED"]);
    expect(newestOf(watch)).toEqual({ title: "Corrected" });
  });

  it("sends a slow client only the newest result, as a whole, and delays nobody else", async () => {
    const fields = `${COUNT} ${LARGE}`;
    const fast = await watchText(table.chair, id, fields);
    const slow = await RawSocket.open(server, { token: table.chair.token, autoPong: false });
    const pings: Buffer[] = [];
    slow.ws.on("ping", (payload) => pings.push(payload));
    const payload = { query: liveDocument(fields), variables: { id }, extensions: { patches: true } };
    slow.subscribe("1", payload);
    await slow.until(({ type }) => type === "next");
    for (const count of [2, 3, 4]) await comment().then(() => fast.until(count));
    await eventually(() => pings.length > 0);
    slow.ws.pong(pings.at(-1));
    const received = () => slow.frames.filter(({ type }) => type === "next").map((frame: any) => frame.payload.data);
    await eventually(() => received().length > 1);
    await slow.close();
    expect(received()).toEqual([fast.messages[0].data, fast.messages[3].data]);
  });

  it("reads again after a lost connection to the database, and ends with UNAVAILABLE if reads keep failing", async () => {
    const watch = await watchText(head, id, `${COUNT} agreedParagraphIds`);
    const join = () => table.chair.subscribe(liveDocument(`${COUNT} agreedParagraphIds`), { id });
    await withLock(server, "LOCK agreed_paragraph", [], async (readWaits) => {
      join();
      await server.sql("SELECT pg_terminate_backend($1)", await readWaits());
    });
    await comment();
    await watch.until(2);
    await withLock(server, "LOCK agreed_paragraph", [], async () => {
      for (const one of [join(), watch]) expect(await endCodesOf(one)).toEqual(["UNAVAILABLE"]);
    });
  });

  it("refuses a result above 8 MiB", async () => {
    for (let count = 0; count < 3; count += 1) await proposeText(head, table.agendaItemId);
    const watch = head.subscribe(liveDocument(ofAllTexts(ofAllTexts(ofAllTexts(LARGE)))), { id });
    expect(await watch.ended).toMatchObject([{ extensions: { code: "LIMIT_EXCEEDED", limit: 8 * 1024 * 1024 } }]);
  });

  it("refuses large results when the node holds 96 MiB, until one of them ends", async () => {
    const large = (index: number): string => `n${index}: id ${ofAllTexts(ofAllTexts(LARGE.replace("a0:", "")))}`;
    const heads = [...table.heads.values()];
    // The document of the first result keeps another follower.
    const query = `subscription($id: ID!, $all: Boolean!) { liveRecommendation(id: $id) { id ... @include(if: $all) { ${large(0)} } } }`;
    const first = heads[0]!.subscribe(query, { id, all: true });
    await Promise.all([first.until(1), heads[1]!.subscribe(query, { id, all: false }).until(1)]);
    const fitting = Math.floor((96 * 1024 * 1024) / JSON.stringify(newestOf(first)).length);
    for (let index = 1; index < fitting; index += 1) await watchText(heads[index % heads.length]!, id, large(index));
    const refused = table.chair.subscribe(liveDocument(large(fitting)), { id });
    expect(await refused.ended).toMatchObject([{ extensions: { code: "LIMIT_EXCEEDED", limit: 96 * 1024 * 1024 } }]);
    first.stop();
    expect(newestOf(await watchText(heads[0]!, id, large(fitting)))[`n${fitting}`]).toBe(id);
  }, 120_000);

  it("allows a round table 200 different documents, more followers of these, and two of each person", async () => {
    for (const [person, client] of [...table.heads.values()].entries())
      await Promise.all(Array.from({ length: 10 }, (_none, index) => watchText(client, id, `a${person}_${index}: id`)));
    for (const name of ["first", "second"])
      expect(newestOf(await watchText(table.chair, id, `${name}: id`))).toEqual({ [name]: id });
    expect(await endCodesOf(table.chair.subscribe(liveDocument("id"), { id }))).toEqual(["LIMIT_EXCEEDED"]);
    expect(newestOf(await watchText(table.chair, id, "a0_0: id"))).toEqual({ a0_0: id });
  });

  it("goes on in the SDK after the database was restored", async () => {
    const followed = followText(head, { id, locale: "EN" }, "websocket");
    try {
      await followed.expectCurrent();
      await server.sql("UPDATE live_topic SET epoch = epoch + 1");
      await eventually(() => followed.results.length === 2, 30_000);
      expect(followed.results[1]).toEqual(followed.results[0]);
    } finally {
      await followed.stop();
    }
  });
});
