import { setImmediate as nextLoop, setTimeout as nextTurn } from "node:timers/promises";
import { describe, expect, it, jest } from "@jest/globals";
import {
  Client,
  type ExecutionResult,
  gql,
  type OperationResult,
  subscriptionExchange,
  type TypedDocumentNode,
} from "urql";
import { createCache } from "../../clients/web/src/live/cache.js";
import { ask } from "../../clients/web/src/live/stores.js";
import { CommentsOfTextDocument, CommentsPostDocument } from "../../clients/web/src/api/generated/comments.js";
import { RoundTableEventsDocument } from "../../clients/web/src/api/generated/events.js";

const SEAT = gql("query Seat { node(id: 1) { ... on Seat { id isPresent } } }");
const SEAT_ELSEWHERE = gql("query Elsewhere { anyField { id isPresent } }");
const SLOW = gql("query Slow { viewer { id } }");
const CHECK_IN = gql("mutation CheckIn { checkIn { seat { id isPresent } } }");
const TEXTS = gql("query Texts { item { id recommendations { id } } }");
const CALLS = gql(`query Calls { ballot(id: "b1") { id calledDelegations { number calledAt delegation { id } } } }`);

const seat = (isPresent: boolean) => ({ __typename: "Seat", id: "s1", isPresent });
const checkedIn = { checkIn: { __typename: "CheckInSuccess", seat: seat(true) } };
const checkedOut = { __typename: "DelegateCheckedOutEvent", seat: seat(false) };
const text = (id: string) => ({ __typename: "Recommendation", id });
const comment = (id: string) => ({
  __typename: "Comment",
  id,
  body: id,
  postedAt: "2026-11-27T10:00:00Z",
  locale: null,
  editedAt: null,
  resolvedAt: null,
  parentId: null,
  paragraphId: null,
  quote: null,
  quoteLocale: null,
  currentQuoteStart: null,
  anchorState: null,
  supporterIds: [],
  mentions: [],
  author: { __typename: "Participation", id: "p1", displayName: "Ana" },
  delegation: null,
  recommendationId: "r1",
});
const posted = (id: string) => ({ __typename: "CommentPostedEvent", comment: comment(id) });
const page = (ids: readonly string[], hasNextPage = false) => ({
  recommendation: {
    ...text("r1"),
    roundTable: {
      __typename: "RoundTable",
      id: "t1",
      conference: { __typename: "Conference", id: "c1", state: "IN_SESSION", isTrailClosed: false },
    },
    comments: {
      __typename: "CommentConnection",
      edges: ids.map((id) => ({ __typename: "CommentEdge", node: comment(id) })),
      pageInfo: { __typename: "PageInfo", hasNextPage, endCursor: ids.at(-1) ?? null },
    },
  },
});

/** A client with the cache of the web app. The test decides when each request is answered. */
function createTestClient() {
  const waiting: { name: string; answer: (data: object, errors?: object[]) => void }[] = [];
  const client = new Client({
    url: "http://127.0.0.1/",
    exchanges: [
      createCache(),
      subscriptionExchange({
        enableAllOperations: true,
        forwardSubscription: ({ operationName }) => ({
          subscribe(sink) {
            waiting.push({
              name: operationName!,
              answer: (data, errors) => sink.next({ data, errors } as ExecutionResult),
            });
            return { unsubscribe: () => undefined };
          },
        }),
      }),
    ],
  });
  const delivered: unknown[] = [];
  client
    .subscription(RoundTableEventsDocument, { roundTableId: "t1", withOutlook: false })
    .subscribe(({ data }) => delivered.push(data));
  /** Sends a request, and returns a function that answers it. */
  const send = async (document: TypedDocumentNode<any, any>, variables = {}) => {
    const isMutation = document === CHECK_IN || document === CommentsPostDocument;
    const result = isMutation
      ? client.mutation(document, variables).toPromise()
      : client.query(document, variables, { requestPolicy: "network-only" }).toPromise();
    await nextTurn();
    const request = waiting.pop()!;
    return (data: object) => (request.answer(data), result);
  };
  const read = (document: TypedDocumentNode<any, any>, variables = {}) => client.readQuery(document, variables)?.data;
  return {
    client,
    send,
    read,
    waiting,
    delivered,
    load: async (document: TypedDocumentNode<any, any>, data: object, variables = {}) =>
      (await send(document, variables))(data),
    receive: (event: object) => waiting[0]!.answer({ roundTableEvents: event }),
    comments: (after: string | null = null): string[] =>
      read(CommentsOfTextDocument, { id: "r1", after }).recommendation.comments.edges.map(({ node }: any) => node.id),
  };
}

// Development builds of Graphcache warn about each field that the short events of these tests lack.
jest.spyOn(console, "warn").mockImplementation(() => undefined);

describe("a late response", () => {
  it("to any query does not overwrite an event", async () => {
    const { send, receive, read } = createTestClient();
    const answer = await send(SEAT_ELSEWHERE);
    receive(checkedOut);
    expect((await answer({ anyField: seat(true) })).data.anyField.isPresent).toBe(false);
    expect(read(SEAT_ELSEWHERE).anyField.isPresent).toBe(false);
  });

  it("keeps its own cursor, although a later query has put a newer one into the cache", async () => {
    const { send, load } = createTestClient();
    const roundTable = (liveCursor: string) => ({ __typename: "RoundTable", id: "t1", liveCursor });
    const answer = await send(gql("query Main { main { id liveCursor } }"));
    await load(gql("query Other { other { id liveCursor } }"), { other: roundTable("101") });
    const result = await answer({ main: roundTable("100") });
    expect([result.data.main.liveCursor, result.extensions!["response"].main.liveCursor]).toEqual(["101", "100"]);
  });

  it("to a mutation does not overwrite an event, even if an event without values follows", async () => {
    const { load, send, receive, read } = createTestClient();
    await load(SEAT, { node: seat(false) });
    const answer = await send(CHECK_IN);
    receive(checkedOut);
    receive({ __typename: "AdmissionGrantedEvent" });
    await answer(checkedIn);
    expect(read(SEAT).node.isPresent).toBe(false);
  });

  it("to a mutation does not overwrite what a query has loaded after an event", async () => {
    const { load, send, receive, read, waiting } = createTestClient();
    const answer = await send(CHECK_IN);
    receive({ __typename: "AdmissionEndedEvent" });
    await load(SEAT, { node: seat(false) });
    await answer(checkedIn);
    expect(read(SEAT).node.isPresent).toBe(false);
    // The mutation may have been slow on its way to the server instead.
    await nextTurn(5);
    waiting.pop()!.answer({ node: seat(true) });
    expect(read(SEAT).node.isPresent).toBe(true);
  });

  it("to a mutation repeats a query that an event caused and that is still running", async () => {
    const { send, receive, read, waiting } = createTestClient();
    const answerMutation = await send(CHECK_IN);
    receive({ __typename: "AdmissionEndedEvent" });
    const answerQuery = await send(SEAT);
    await answerMutation(checkedIn);
    await answerQuery({ node: seat(false) });
    await nextTurn(5);
    expect(waiting.map(({ name }) => name)).toEqual(["RoundTableEvents", "Seat"]);
    waiting.pop()!.answer({ node: seat(false) });
    expect(read(SEAT).node.isPresent).toBe(false);
  });

  it("does not let other responses hide the events that follow them", async () => {
    const { load, send, receive, read, delivered } = createTestClient();
    const answerSlow = await send(SLOW);
    await load(SEAT, { node: seat(true) });
    receive({ __typename: "AdmissionGrantedEvent" });
    await load(SEAT_ELSEWHERE, { anyField: seat(true) });
    receive(checkedOut);
    expect(read(SEAT).node.isPresent).toBe(false);
    await answerSlow({ viewer: { __typename: "Viewer", id: "v1" } });
    expect(read(SEAT).node.isPresent).toBe(false);
    expect(delivered).toHaveLength(2);
  });

  it("does not let a repeated query bring back an event that its last response had", async () => {
    const { load, send, receive, read } = createTestClient();
    const texts = { item: { __typename: "AgendaItem", id: "i1", recommendations: [] } };
    await load(SEAT, { node: seat(true) });
    const answerSlow = await send(SLOW);
    const answer = await send(TEXTS);
    receive(checkedOut);
    await answer(texts);
    receive({ __typename: "DelegateCheckedInEvent", seat: seat(true) });
    await load(TEXTS, texts);
    await answerSlow({ viewer: { __typename: "Viewer", id: "v1" } });
    expect(read(SEAT).node.isPresent).toBe(true);
  });

  it("to a comment list does not hide newer comments while that query is repeated", async () => {
    const { load, send, receive, comments } = createTestClient();
    await send(SLOW);
    await load(CommentsOfTextDocument, page(["c1"]), { id: "r1", after: null });
    for (const id of ["c2", "c3"]) receive(posted(id));
    await send(CommentsOfTextDocument, { id: "r1", after: null });
    receive(posted("c4"));
    expect(comments()).toEqual(["c1", "c2", "c3", "c4"]);
  });

  it("adds a missed comment, although an event has extended the old list", async () => {
    const { load, send, receive, comments } = createTestClient();
    await load(CommentsOfTextDocument, page(["c1"]), { id: "r1", after: null });
    const answer = await send(CommentsOfTextDocument, { id: "r1", after: null });
    await load(SEAT, { node: seat(true) });
    receive(posted("c3"));
    await answer(page(["c1", "c2"]));
    expect(comments()).toEqual(["c1", "c2", "c3"]);
  });

  it.each([
    ["lacks", ["c1"]],
    ["has", ["c1", "c2"]],
  ])("that %s a new comment ends with each comment once", async (_, ids) => {
    const { send, receive, comments } = createTestClient();
    const answer = await send(CommentsOfTextDocument, { id: "r1", after: null });
    receive(posted("c2"));
    receive(posted("c3"));
    await answer(page(ids));
    expect(comments()).toEqual(["c1", "c2", "c3"]);
  });
});

it.each([1, 2, 3])("ends with the state of the server in any order of events and responses (seed %i)", async (seed) => {
  const below = (limit: number): number => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  for (let round = 0; round < 25; round += 1) {
    const { client, load, waiting, receive, read, comments } = createTestClient();
    const variables = { id: "r1", after: null };
    await load(CommentsOfTextDocument, page([]), variables);
    await load(SEAT, { node: seat(true) });
    const server = { ids: ["missed"], isPresent: true };
    const queries = [
      [CommentsOfTextDocument, () => page(server.ids)],
      [SEAT, () => ({ node: seat(server.isPresent) })],
      [SLOW, () => ({ viewer: { __typename: "Viewer", id: "v1" } })],
    ] as const;
    // Keys 0 to 2 are those of urql, which repeat. The others stand for stores.
    const running = new Map<number, () => void>();
    const sendOrAnswer = async (key: number): Promise<void> => {
      running.get(key)?.();
      if (running.delete(key)) return nextLoop();
      const [document, result] = queries[key % 3]!;
      if (key < 3) void client.query(document, variables, { requestPolicy: "network-only" }).toPromise();
      else void ask(client, document, variables, new AbortController().signal);
      await nextLoop();
      const [request, data] = [waiting.splice(1)[0]!, result()];
      running.set(key, () => request.answer(data));
    };
    await sendOrAnswer(3);
    for (let step = 0; step < 20; step += 1) {
      const choice = below(9);
      if (choice < 6) await sendOrAnswer(choice);
      else if (choice < 8) receive(posted(server.ids[server.ids.push(`c${step}`) - 1]!));
      else receive({ ...checkedOut, seat: seat((server.isPresent = !server.isPresent)) });
    }
    while (running.size > 0) await sendOrAnswer([...running.keys()][below(running.size)]!);
    expect({ round, ids: comments(), isPresent: read(SEAT).node.isPresent }).toEqual({ round, ...server });
  }
});

describe("a query that the response to another query makes incomplete", () => {
  const QUESTION = gql("query Question { item { id ballot { id question } } }");
  const BALLOT = gql("query Ballot { sameItem { id ballot { id } } }");
  const item = (ballot: object) => ({
    __typename: "AgendaItem",
    id: "i1",
    ballot: { __typename: "Ballot", ...ballot },
  });

  it("does not count as running, and can be sent again", async () => {
    const { client, load, waiting } = createTestClient();
    const results: OperationResult[] = [];
    client.query(QUESTION, {}).subscribe((result) => results.push(result));
    await nextTurn();
    waiting.pop()!.answer({ item: item({ id: "b1", question: "First?" }) });
    await load(BALLOT, { sameItem: item({ id: "b2" }) });
    await nextTurn();
    expect(results.at(-1)).toMatchObject({ data: { item: { ballot: { question: "First?" } } }, stale: false });
    void client.query(QUESTION, {}, { requestPolicy: "network-only" }).toPromise();
    await nextTurn();
    expect(waiting.map(({ name }) => name)).toEqual(["RoundTableEvents", "Question"]);
    waiting.pop()!.answer({ item: item({ id: "b2", question: "Second?" }) });
    expect(results.at(-1)!.data.item.ballot.question).toBe("Second?");
  });

  it("keeps its error", async () => {
    const { client, load, waiting } = createTestClient();
    const results: OperationResult[] = [];
    client.query(QUESTION, {}).subscribe((result) => results.push(result));
    await nextTurn();
    const errors = [{ message: "Too many rows.", path: ["item", "ballot"] }];
    waiting.pop()!.answer({ item: { ...item({}), ballot: null } }, errors);
    await load(BALLOT, { sameItem: item({ id: "b2" }) });
    await nextTurn();
    expect(results.at(-1)).toMatchObject({ stale: false, error: { graphQLErrors: errors } });
  });
});

describe("a list in the cache", () => {
  it("gets a new comment on its last page only", async () => {
    const { load, receive, comments } = createTestClient();
    await load(CommentsOfTextDocument, page(["c1"], true), { id: "r1", after: null });
    receive(posted("c2"));
    await load(CommentsOfTextDocument, page(["c2"]), { id: "r1", after: "c1" });
    for (const id of ["c1", "c3"]) receive(posted(id));
    expect([comments(), comments("c1")]).toEqual([["c1"], ["c2", "c3"]]);
  });

  it("gets the own comment from the response, and not again from its event", async () => {
    const { load, receive, comments } = createTestClient();
    await load(CommentsOfTextDocument, page([]), { id: "r1", after: null });
    const response = { postComment: { __typename: "PostCommentSuccess", comment: comment("c1") } };
    await load(CommentsPostDocument, response, { input: { recommendationId: "r1", body: "c1" } });
    expect(comments()).toEqual(["c1"]);
    receive(posted("c1"));
    expect(comments()).toEqual(["c1"]);
  });

  it("gets a missed comment, although the own comment overtakes the query", async () => {
    const { load, send, receive, comments } = createTestClient();
    await load(CommentsOfTextDocument, page(["c1"]), { id: "r1", after: null });
    const answer = await send(CommentsOfTextDocument, { id: "r1", after: null });
    const response = { postComment: { __typename: "PostCommentSuccess", comment: comment("c3") } };
    await load(CommentsPostDocument, response, { input: { recommendationId: "r1", body: "c3" } });
    receive(posted("c3"));
    await answer(page(["c1", "c2"]));
    expect(comments()).toEqual(["c1", "c2", "c3"]);
  });

  it("gets a missed text, although a removal overtakes two queries", async () => {
    const { load, send, receive, read } = createTestClient();
    const agendaItem = { __typename: "AgendaItem", id: "i1" };
    const texts = (...ids: string[]) => ({ item: { ...agendaItem, recommendations: ids.map(text) } });
    await load(TEXTS, texts("r1", "r2"));
    const [answer, answerOther] = [await send(TEXTS), await send(SEAT)];
    receive({ __typename: "RecommendationRemovedEvent", agendaItem, recommendationId: "r1" });
    await answerOther({ node: seat(true) });
    await answer(texts("r1", "r2", "r3"));
    expect(read(TEXTS).item.recommendations).toMatchObject([{ id: "r2" }, { id: "r3" }]);
  });

  it("gets a missed call, although the next one overtakes the query", async () => {
    const { load, send, receive, read } = createTestClient();
    const [ballot, at] = [{ __typename: "Ballot", id: "b1" }, "2026-11-27T10:00:00Z"];
    const delegation = { __typename: "Delegation", id: "d1" };
    await load(CALLS, { ballot: { ...ballot, calledDelegations: [] } });
    const answer = await send(CALLS);
    await load(SEAT, { node: seat(true) });
    receive({ __typename: "DelegationCalledEvent", ballot, number: 2, at, delegation });
    const first = { __typename: "CalledDelegation", number: 1, calledAt: at, delegation };
    await answer({ ballot: { ...ballot, calledDelegations: [first] } });
    expect(read(CALLS).ballot.calledDelegations).toMatchObject([{ number: 1 }, { number: 2 }]);
  });

  it("gets a text once, although it is drafted and then proposed", async () => {
    const { load, receive, read } = createTestClient();
    const agendaItem = { __typename: "AgendaItem", id: "i1" };
    await load(TEXTS, { item: { ...agendaItem, recommendations: [text("r1")] } });
    for (const __typename of ["RecommendationDraftedEvent", "RecommendationProposedEvent"])
      receive({ __typename, recommendation: { ...text("r2"), agendaItem } });
    expect(read(TEXTS).item.recommendations).toMatchObject([{ id: "r1" }, { id: "r2" }]);
  });

  it("gets each call of a roll-call vote once", async () => {
    const { load, receive, read } = createTestClient();
    const ballot = { __typename: "Ballot", id: "b1" };
    await load(CALLS, { ballot: { ...ballot, calledDelegations: [] } });
    for (const number of [1, 2, 1]) {
      const delegation = { __typename: "Delegation", id: `d${number}` };
      receive({ __typename: "DelegationCalledEvent", ballot, number, at: "2026-11-27T10:00:00Z", delegation });
    }
    expect(read(CALLS).ballot.calledDelegations).toMatchObject([
      { number: 1, delegation: { id: "d1" } },
      { number: 2, delegation: { id: "d2" } },
    ]);
  });
});
