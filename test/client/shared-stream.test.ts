import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { type Session, signIn } from "../../clients/sdk/session.js";
import { type Watch, watchOn } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { announce } from "../support/notices.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { bearer, post } from "../support/raw-requests.js";
import { openServer, type OpenServer, useServer } from "../support/server.js";

const BODY = "{ ... on CommentPostedEvent { comment { body } } }";
const NOTICES = "subscription { myNotices { isFirst } }";
const bodiesOf = ({ messages }: Watch): string[] => messages.flatMap(({ data }) => data.event.comment?.body ?? []);

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
beforeAll(async () => {
  conference = await buildConference(server);
  roundTable = await openRoundTable(conference);
});

describe("the subscriptions of a client without WebSockets, whose requests reach two nodes in turn", () => {
  const realFetch = fetch;
  let second: OpenServer;
  let session: Session;
  let streams: AbortSignal[];
  let connections: number;
  /** Runs while a request for a shared stream is on its way. */
  let meanwhile: (() => Promise<unknown>) | null;

  beforeAll(async () => void (second = await openServer({ DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir })));
  afterAll(() => second?.close());
  beforeEach(async () => {
    [streams, connections, meanwhile] = [[], 0, null];
    jest.spyOn(globalThis, "fetch").mockImplementation(async (url, init) => {
      const body = init!.body as string;
      if (!body.includes("subscription")) return realFetch(url, init);
      const isShared = body.startsWith('{"subscriptions"');
      if (isShared) await meanwhile?.();
      const node = streams.push(init!.signal!) % 2 ? server : second;
      return realFetch(node.url, init);
    });
    session = await signIn({ url: server.url, accessCode: conference.codes.get("head-zm")!, transport: "sse" });
    session.sockets.on("connected", () => void (connections += 1));
  });
  afterEach(() => {
    session.close();
    jest.restoreAllMocks();
  });

  const watch = (query: string): Watch => watchOn(session.sockets, { query, variables: {} });
  const events = (more = ""): string => `event: roundTableEvents(roundTableId: "${roundTable.id}" ${more}) ${BODY}`;
  const comment = (body: string) =>
    roundTable.chair.execute("PostComment", { recommendationId: roundTable.recommendationId, body });
  const openStreams = (): number => streams.filter(({ aborted }) => !aborted).length;
  /** Adds a subscription. When it has answered, those before it have started. */
  const addOne = (): Promise<void> => watch(NOTICES).until(1);

  it("share one stream, and lose and repeat no event when it is replaced, with or without a cursor", async () => {
    const { data } = await roundTable.chair.send(`{ roundTable(id: "${roundTable.id}") { liveCursor } }`);
    const after = data.roundTable.liveCursor as string;
    const watches = [
      watch(`subscription { ${events()} }`),
      watch(`subscription { ...F } fragment F on Subscription { ${events(`after: "${after}"`)} }`),
      watch(`subscription { event: conferenceEvents(conferenceId: "${conference.id}") ${BODY} }`),
    ];
    const problems: unknown[] = [];
    const resumed: string[] = [];
    session.resume<any>({
      query: `subscription ($after: String) { ${events("after: $after")} }`,
      load: async () => after,
      onEvent: (event) => void resumed.push(event.data.event.comment.body),
      onState: (_state, why) => void (why && problems.push(why)),
    });
    await addOne();
    const posted: string[] = [];
    const postNext = () => comment(posted[posted.push(`Comment ${posted.length}`) - 1]!);
    meanwhile = postNext;
    for (let round = 0; round < 3; round += 1) await addOne().then(postNext);
    const received = (): string[][] => [resumed, ...watches.map(bodiesOf)];
    await eventually(() => received().every((bodies) => bodies.includes(posted.at(-1)!)));
    expect(received()).toEqual([posted, posted, posted, posted]);
    expect([openStreams(), connections, problems]).toEqual([1, 1, []]);
  });

  it("get a state again only if it has changed", async () => {
    const ballotId = await openBallot(roundTable);
    const tally = watch(`subscription { ballotTally(ballotId: "${ballotId}") { ballot { state } } }`);
    const notices = watch("subscription { myNotices { unreadCount } }");
    await Promise.all([tally.until(1), notices.until(1), addOne()]);
    await addOne();
    meanwhile = async () => {
      await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "Too early." });
      await announce(await conference.as("secretariat"), conference.id, "Lunch is served.");
    };
    await Promise.all([addOne(), tally.until(2), notices.until(2)]);
    expect(tally.messages.map(({ data }) => data.ballotTally.ballot.state)).toEqual(["OPEN", "CANCELLED"]);
    expect(notices.messages.map(({ data }) => data.myNotices.unreadCount)).toEqual([0, 1]);
  });

  it("get patches of a live text, and its whole result on a new stream", async () => {
    const query = `subscription { liveRecommendation(id: "${roundTable.recommendationId}") {
      id title currentVersion { paragraphs { paragraphId text } } comments(first: 1) { totalCount } } }`;
    const payload = { query, variables: {}, extensions: { patches: true } };
    const text = watchOn(session.sockets, payload);
    await text.until(1);
    await Promise.all([comment("One more"), text.until(2)]);
    await Promise.all([addOne(), text.until(3)]);
    expect(text.messages.map(({ extensions }) => "patch" in extensions.live)).toEqual([false, true, false]);
  });

  it("are refused one by one, and leave queries to requests of their own", async () => {
    const running = watch(`subscription { ${events()} }`);
    const refused = [
      watch("subscription { nothing }"),
      watch(`subscription { ${events('after: "wrong"')} }`),
      watch(`${NOTICES} # ${"x".repeat(70_000)}`),
    ];
    const query = watch("query subscription { __typename }");
    const codes = await Promise.all(refused.map(async ({ ended }) => ((await ended) as any)[0].extensions.code));
    expect(codes).toEqual(["GRAPHQL_VALIDATION_FAILED", "BAD_USER_INPUT", "LIMIT_EXCEEDED"]);
    expect([await query.ended, query.messages]).toEqual([null, [{ data: { __typename: "Query" } }]]);
    await comment("Still here");
    await running.until(1);
    running.stop();
    await eventually(() => openStreams() === 0);
    expect(connections).toBe(1);
  });

  it("go on if a new one makes the request too large", async () => {
    const running = watch(`subscription { ${events()} }`);
    await addOne();
    meanwhile = () => comment("during");
    const tooLarge = watch(`${NOTICES} # ${"x".repeat(3_000_000)}`);
    expect(await tooLarge.ended).toMatchObject([{ message: expect.stringMatching(/large/) }]);
    await comment("after");
    await running.until(2);
    expect([bodiesOf(running), openStreams(), connections]).toEqual([["during", "after"], 1, 1]);
  });

  it("end with the session", async () => {
    const notices = watch(NOTICES);
    await notices.until(1);
    await session.request("mutation { signOut { __typename } }");
    expect(await notices.ended).toMatchObject({ code: 4401 });
  });
});

describe("a request for a shared stream", () => {
  const entry = { id: "1", payload: { query: NOTICES } };
  const send = (subscriptions: unknown, token = roundTable.chair.token) =>
    post(server, JSON.stringify({ subscriptions }), { accept: "text/event-stream", ...bearer(token) });

  it.each([
    [400, "subscriptions: Too small", []],
    [400, "subscriptions: Too big", Array(101).fill(entry)],
    [400, "Two ids are the same", [entry, entry]],
    [400, "subscriptions.0.cursors", [{ ...entry, cursors: 5 }]],
    [200, "query: Invalid input", [{ id: "1", payload: {} }]],
  ])("gets status %i and “%s”", async (status, words, subscriptions) => {
    expect(await send(subscriptions)).toMatchObject({ status, text: expect.stringContaining(words) });
  });

  it("needs a valid token", async () => {
    expect((await send([entry], "wrong")).status).toBe(401);
  });
});
