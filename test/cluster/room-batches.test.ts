// Covers: domain/round-table/ domain/straw-polls/ domain/breakout/ domain/recommendation/amendments/positions/
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "@jest/globals";
import { createTopic, openBreakout, openRanking } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { amendmentOf, delegationIdOf, replaceWords } from "../support/drafting.js";
import { eventually } from "../support/eventually.js";
import { LOG_STATEMENTS } from "../support/log-statements.mjs";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { inTurnAtRoundTable, withLock, withRoundTableLocked } from "../support/round-table-lock.js";
import { type OpenServer, openServer } from "../support/server.js";
import { PARAGRAPHS, proposeText } from "../support/texts.js";

type Send = () => Promise<any>;

let server: OpenServer, otherNode: OpenServer;
let conference: TestConference, africa: OpenRoundTable;
let heads: Client[], zambia: Client, alternate: Client, proposer: Client, observer: Client;
let breakoutId: string, rankingId: string, topicIds: string[];
/** By access token. */
const delegationIds = new Map<string | undefined, string>();
beforeAll(async () => {
  server = await openServer({ NODE_OPTIONS: LOG_STATEMENTS });
  otherNode = await openServer({ DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir });
  conference = await buildConference(server, { africanDelegations: 13, furtherDelegates: ["ALTERNATE"] });
  africa = await openRoundTable(conference);
  heads = [...africa.heads.values()];
  [zambia, proposer] = [heads[0]!, heads.pop()!];
  [alternate, observer] = [await conference.as("alternate-zm"), await conference.as("observer-africa")];
  for (const client of [...heads, alternate]) delegationIds.set(client.token, await delegationIdOf(client));
  breakoutId = await openBreakout(africa.chair, africa.agendaItemId);
  topicIds = await Promise.all(["Water", "Roads"].map((title) => createTopic(africa.chair, breakoutId, title)));
}, 120_000);
afterAll(async () => {
  await otherNode?.close();
  await server?.close();
});

const openPoll = async ({ chair, agendaItemId } = africa): Promise<string> =>
  (await expectSuccess(chair.mutate("openStrawPoll", { agendaItemId }, "strawPoll { id }"))).strawPoll.id;
const newText = async (): Promise<string> => (await proposeText(proposer, africa.agendaItemId)).id;
const amend = (textId: string, client = proposer): Promise<string> =>
  replaceWords(client, textId, PARAGRAPHS[2].text, "Thanks the host.");
const outcomesOf = (results: readonly any[]): string[] => results.map(({ reason }) => reason ?? "OK");

/** Sends requests in order while the batch of `first` waits for the round table, so that they form the next batch. */
async function behind(first: Send, requests: readonly Send[]): Promise<any[]> {
  const sent: Promise<any>[] = [];
  await withRoundTableLocked(server, africa.id, async (waits) => {
    await waits(sent.push(first()));
    for (const send of requests) {
      sent.push(send());
      await observer.send("{ viewer { facilitatedRoundTables { id } } }"); // takes longer than the way into the queue
    }
  });
  return (await Promise.all(sent)).slice(1);
}

/** The choices 0 and 1 are valid, and 2 is refused with `invalid`. */
const ACTIONS = [
  {
    name: "answerStrawPoll",
    event: "STRAW_POLL_ANSWERED",
    rate: 100,
    invalid: "VALUE_OUT_OF_RANGE",
    fields: "strawPoll { counts ourAnswer }",
    open: () => openPoll(),
    input: (strawPollId: string, choice: number) => ({ strawPollId, option: [1, 2, 9][choice] }),
    choiceIn: ({ strawPoll }: any) => strawPoll.ourAnswer - 1,
  },
  {
    name: "namePriorities",
    event: "RANKING_ANSWERED",
    rate: 300,
    invalid: "VALUE_UNKNOWN",
    fields: "ranking { answerCount ourPriorities { id } }",
    async open() {
      if (rankingId) await expectSuccess(africa.chair.mutate("closeRanking", { rankingId }));
      return (rankingId = await openRanking(africa.chair, breakoutId));
    },
    input: (id: string, choice: number) => ({ rankingId: id, topicIds: [topicIds[choice] ?? id] }),
    choiceIn: ({ ranking }: any) => topicIds.indexOf(ranking.ourPriorities[0].id),
  },
  {
    name: "takePosition",
    event: "POSITION_TAKEN",
    rate: 600,
    invalid: "WORDING_CHANGED",
    fields: "amendment { positions { stance delegation { id } } }",
    open: async () => amend(await newText()),
    input: (amendmentId: string, choice: number) => ({
      amendmentId,
      stance: choice === 0 ? "SUPPORT" : "OPPOSE",
      wordingHash: choice === 2 ? "another" : null,
    }),
    choiceIn: ({ amendment, delegationId }: any) =>
      ["SUPPORT", "OPPOSE"].indexOf(
        amendment.positions.find(({ delegation }: any) => delegation.id === delegationId).stance,
      ),
  },
] as const;

/** Returns the accounts that the stored events about a subject name as their actors. */
async function actorsOf(kind: string, id: string): Promise<string[]> {
  const sql = "SELECT by FROM live_event WHERE topic_id = $1 AND kind = $2 AND body::text ~ $3 ORDER BY seq";
  return (await server.sql(sql, [africa.id, kind, id])).map(({ by }) => by);
}
const accountOf = ({ token }: Client): string =>
  JSON.parse(Buffer.from(token!.split(".")[1]!, "base64url").toString()).sub;

describe.each(ACTIONS)("a batch of $name", ({ name, event, rate, invalid, fields, open, input, choiceIn }) => {
  let id: string;
  beforeEach(async () => {
    id = await open();
    await server.sql("DELETE FROM rate_counter");
  });
  const request =
    (client: Client, choice: number, key?: string): Send =>
    async () => ({
      delegationId: delegationIds.get(client.token),
      ...(await client.mutate(name, { ...input(id, choice), idempotencyKey: key && `${id} ${key}` }, fields)),
    });
  const together = (...requests: Send[]) => behind(request(observer, 0), requests);

  it("takes as many statements for ten as for two, with their keys and responses", async () => {
    const statementsOf = async (clients: Client[]): Promise<number> => {
      const from = server.logged.length;
      const results = await together(...clients.map((client, index) => request(client, index % 2, "key")));
      expect(results.map(choiceIn)).toEqual(clients.map((_client, index) => index % 2));
      const own =
        /"statement":.*(straw_poll|ranking|idea_topic|amendment|rate_counter|(INTO|UPDATE) used_key|live_append)/;
      return server.logged.slice(from).filter((line) => own.test(line)).length;
    };
    expect(await statementsOf(heads.slice(2))).toBe(await statementsOf(heads.slice(0, 2)));
  });

  it("gives each request its outcome and its actor, and lets the later one of a delegation count", async () => {
    const results = await together(
      request(zambia, 0),
      request(await conference.as("head-ca"), 0),
      request(alternate, 0),
      request(alternate, 1),
      request(zambia, 2),
      request(africa.chair, 0),
    );
    expect(outcomesOf(results)).toEqual(["OK", "NOT_FOUND", "OK", "OK", invalid, expect.stringMatching(/^DELEGATION/)]);
    expect(choiceIn(results[3])).toBe(1);
    expect(await actorsOf(event, id)).toEqual([zambia, alternate].map(accountOf));
  });

  it("records a repeat once, and frees the key of a refused request", async () => {
    const results = await together(
      request(zambia, 0, "first"),
      request(alternate, 1),
      request(zambia, 0, "first"),
      request(zambia, 1, "first"),
      request(heads[1]!, 2, "second"),
      request(heads[1]!, 0, "second"),
    );
    expect(outcomesOf(results)).toEqual(["OK", "OK", "OK", "IDEMPOTENCY_CONFLICT", invalid, "OK"]);
    expect(choiceIn(await request(zambia, 0, "first")())).toBe(1);
    expect(await actorsOf(event, id)).toEqual([zambia, alternate, heads[1]!].map(accountOf));
  });

  it("refuses only what is above the rate of a delegation, and does not count refusals", async () => {
    await request(zambia, 1)();
    await server.sql("UPDATE rate_counter SET count = $1", [rate - 2]);
    const results = await together(
      request(zambia, 2),
      request(zambia, 0),
      request(alternate, 1),
      request(zambia, 0),
      request(heads[1]!, 0),
    );
    expect(outcomesOf(results)).toEqual([invalid, "OK", "OK", "TOO_FREQUENT", "OK"]);
    expect(choiceIn(results[1])).toBe(1);
    expect(await request(zambia, 0)()).toMatchObject({ reason: "TOO_FREQUENT" });
    await server.sql("UPDATE rate_counter SET ends_at = now()");
    expect(choiceIn(await request(zambia, 0)())).toBe(0);
  });

  it("records the same choice of a delegation once if two nodes get it", async () => {
    const requests = [request(zambia, 1), request(otherNode.client(alternate.token), 1)];
    expect((await inTurnAtRoundTable(server, africa.id, requests)).map(choiceIn)).toEqual([1, 1]);
    expect(await actorsOf(event, id)).toHaveLength(1);
  });

  it("still confirms a retry if a closed audit trail refuses the change beside it", async () => {
    await request(zambia, 0)();
    await server.sql("UPDATE live_topic SET is_trail_closed = true WHERE topic_id = $1", [africa.id]);
    const results = await together(request(heads[1]!, 0), request(zambia, 0));
    await server.sql("UPDATE live_topic SET is_trail_closed = false WHERE topic_id = $1", [africa.id]);
    expect(outcomesOf(results)).toEqual(["TRAIL_CLOSED", "OK"]);
  });
});

describe("a batch of postIdea", () => {
  beforeEach(() => server.sql("DELETE FROM rate_counter"));
  const post =
    (client: Client, body: string, more = {}): Send =>
    () =>
      client.mutate("postIdea", { breakoutId, kind: "CHALLENGE", locale: "EN", body, ...more }, "idea { id body }");
  const together = (...requests: Send[]) => behind(post(observer, "Refused"), requests);
  const bodiesOf = (results) => results.map(({ idea, reason }) => reason ?? idea.body);
  /** Sends `second` while the idea of `first` has claimed its key, and is not stored yet. */
  const withSameKey = async (first: Send, second: Send) => {
    const sent = [];
    await withLock(server, "LOCK idea IN SHARE MODE", [], async (waits) => {
      const [pid] = await waits(sent.push(first()));
      sent.push(second());
      const blocked = "SELECT FROM pg_stat_activity WHERE $1 = ANY (pg_blocking_pids(pid))";
      await eventually(async () => (await server.sql(blocked, [pid])).length > 0, 10_000, "the wait for the key");
    });
    return Promise.all(sent);
  };

  it("takes as many statements for ten as for two", async () => {
    const statementsOf = async (clients: Client[]) => {
      const from = server.logged.length;
      const results = await together(...clients.map((client) => post(client, "Slow", { idempotencyKey: "slow" })));
      expect(bodiesOf(results)).toEqual(clients.map(() => "Slow"));
      const own = /"statement":.*(idea|(INTO|UPDATE) used_key|rate_counter|live_append)/;
      return server.logged.slice(from).filter((line) => own.test(line)).length;
    };
    expect(await statementsOf(heads.slice(2))).toBe(await statementsOf(heads.slice(0, 2)));
  });

  it("gives each idea its words, its actor and its own entry in the audit trail", async () => {
    const [words, delegationId] = [String.raw`{"a", \b}`, delegationIds.get(zambia.token)];
    const results = await together(
      post(zambia, words),
      post(africa.chair, "NULL", { delegationId }),
      post(africa.chair, "Unseated", { delegationId: breakoutId }),
      post(zambia, "Hidden", { namesHidden: true }),
    );
    expect(bodiesOf(results)).toEqual([words, "NULL", "VALUE_UNKNOWN", "NAMES_SETTING_CHANGED"]);
    for (const [index, client] of [zambia, africa.chair].entries()) {
      const { id } = results[index].idea;
      const record = { idea: [{ id, is_entered_by_staff: index === 1 }], idea_wording: [{ idea_id: id }] };
      expect(await server.sql("SELECT by, record FROM live_event WHERE body->>'ideaId' = $1", [id])).toMatchObject([
        { by: accountOf(client), record },
      ]);
    }
  });

  it("records a repeat once, also on another node, and frees the key of a refused request", async () => {
    const results = await together(
      post(zambia, "First", { idempotencyKey: "a", namesHidden: true }),
      post(zambia, "Second", { idempotencyKey: "a" }),
      post(zambia, "Second", { idempotencyKey: "a" }),
      post(zambia, "Third", { idempotencyKey: "a" }),
      post(alternate, "Fourth", { idempotencyKey: "a" }),
    );
    expect(bodiesOf(results)).toEqual(["NAMES_SETTING_CHANGED", "Second", "Second", "IDEMPOTENCY_CONFLICT", "Fourth"]);
    expect(results[2]).toEqual(results[1]);
    const twice = [zambia, otherNode.client(zambia.token)].map((one) => post(one, "Fifth", { idempotencyKey: "b" }));
    const [here, there] = await withSameKey(twice[0], twice[1]);
    expect([here.idea.body, there]).toEqual(["Fifth", here]);
  });

  it("refuses another mutation with the key of an idea that still waits", async () => {
    const comment = { recommendationId: africa.recommendationId, body: "Late", idempotencyKey: "c" };
    const results = await withSameKey(post(zambia, "Early", { idempotencyKey: "c" }), () =>
      zambia.mutate("postComment", comment),
    );
    expect(bodiesOf(results)).toEqual(["Early", "IDEMPOTENCY_CONFLICT"]);
    expect(await server.sql("SELECT FROM comment WHERE body = 'Late'")).toEqual([]);
  });

  it("refuses only what is above a quota or the rate", async () => {
    for (let round = 0; round < 9; round += 1) await Promise.all(Array.from({ length: 11 }, post(proposer, "Again")));
    await post(zambia, "Counted")();
    await server.sql("UPDATE rate_counter SET count = 299 WHERE count = 1");
    await server.sql("UPDATE breakout SET posted_count = 4997 WHERE id = $1", [breakoutId]);
    const senders = [proposer, proposer, zambia, alternate, heads[1]!, heads[2]!];
    const results = await together(...senders.map((client) => post(client, "More")));
    expect(outcomesOf(results)).toEqual(["OK", "QUOTA_REACHED", "OK", "TOO_FREQUENT", "OK", "QUOTA_REACHED"]);
    expect(await post(heads[3]!, "More")()).toMatchObject({ reason: "QUOTA_REACHED" });
  });
});

it("stores read marks together, and gives each reader an own outcome and count", async () => {
  const input = { recommendationId: await newText(), body: "Agreed." };
  const commentId = (await proposer.mutate("postComment", input, "comment { id }")).comment.id;
  await expectSuccess(zambia.mutate("postComment", input));
  const mark = (client) => client.mutate("markCommentsRead", { commentId }, "recommendation { unreadCommentCount }");
  const readers = [zambia, zambia, observer, await conference.as("head-ca"), heads[1]];
  const sent = [];
  await withLock(server, "LOCK read_mark IN SHARE MODE", [], async (waits) => {
    await waits(sent.push(mark(heads[2])));
    for (const reader of readers) {
      sent.push(mark(reader));
      await reader.send("{ viewer { facilitatedRoundTables { id } } }"); // takes longer than the way into the queue
    }
  });
  const results = (await Promise.all(sent)).map((one) => one.reason ?? one.recommendation.unreadCommentCount);
  expect(results).toEqual([1, 0, 0, "NOT_FOUND", "NOT_FOUND", 1]);
  const transactions = "SELECT count(*)::int FROM read_mark WHERE last_read_id = $1 GROUP BY xmin::text ORDER BY 1";
  expect(await server.sql(transactions, [commentId])).toEqual([{ count: 1 }, { count: 2 }]);
});

const take =
  (client: Client, amendmentId: string, stance: string | null, onBehalfOfId?: string): Send =>
  () =>
    client.mutate("takePosition", { amendmentId, stance, onBehalfOfId });

it("keeps who noted a position, unless it was taken back in the same batch", async () => {
  const id = await amend(await newText());
  const named = [zambia, heads[1]!, await conference.as("head-ca")];
  const [first, second, unseated] = await Promise.all(named.map(delegationIdOf));
  const results = await behind(take(zambia, id, "OPPOSE"), [
    take(proposer, id, null),
    take(zambia, id, null),
    take(africa.chair, id, "OPPOSE", first),
    take(heads[1]!, id, "SUPPORT"),
    take(africa.chair, id, "SUPPORT", second),
    take(africa.chair, id, "SUPPORT", unseated),
  ]);
  expect(outcomesOf(results)).toEqual(["OK", "OK", "OK", "OK", "OK", "VALUE_UNKNOWN"]);
  const { positions } = await amendmentOf(zambia, id, "positions { stance isNotedByStaff }");
  expect(positions.map(Object.values).sort()).toEqual([
    ["OPPOSE", true],
    ["SUPPORT", false],
  ]);
});

it("records a position once that a delegation and staff send for two equal amendments", async () => {
  const textId = await newText();
  const [id, equalId] = [await amend(textId), await amend(textId, heads[1])];
  const requests = [take(zambia, id, "OPPOSE"), take(africa.chair, equalId, "OPPOSE", await delegationIdOf(zambia))];
  expect(outcomesOf(await inTurnAtRoundTable(server, africa.id, requests))).toEqual(["OK", "OK"]);
  expect(await actorsOf("POSITION_TAKEN", id)).toHaveLength(1);
});

it("records a batch while those of more subjects than there are connections wait for another round table", async () => {
  const americas = await openRoundTable(conference, "americas", ["head-ca"]);
  const answer = (client: Client, strawPollId: string) => client.mutate("answerStrawPoll", { strawPollId, option: 1 });
  const elsewhere = await openPoll(americas);
  const ids: string[] = [];
  while (ids.length < 16) ids.push(await openPoll());
  let waiting: Promise<any>[] = [];
  await withRoundTableLocked(server, africa.id, async (waits) => {
    waiting = ids.map((id, index) => answer(heads[index % heads.length]!, id));
    await waits(3);
    await expectSuccess(answer(americas.heads.get("head-ca")!, elsewhere));
  });
  expect(new Set(outcomesOf(await Promise.all(waiting)))).toEqual(new Set(["POLL_STATE", "OK"]));
});

it("shows each mutation of an operation the state after it", async () => {
  const id = await openPoll();
  const answer = (option: number) => `answerStrawPoll(input: { strawPollId: "${id}", option: ${option} }) {
    ... on AnswerStrawPollSuccess { strawPoll { counts } } }`;
  const { data } = await zambia.send(`mutation { a: ${answer(1)} b: ${answer(2)} }`);
  expect([data.a.strawPoll.counts, data.b.strawPoll.counts]).toEqual([
    [1, 0, 0],
    [0, 1, 0],
  ]);
});
