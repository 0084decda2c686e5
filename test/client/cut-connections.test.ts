import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeAll, describe, expect, it, jest } from "@jest/globals";
import { Client as UrqlClient, subscriptionExchange } from "@urql/core";
import { parse } from "graphql";
import { createApolloClient, overApollo } from "../../clients/sdk/apollo-client.js";
import { followState } from "../../clients/sdk/live.js";
import { lacksAfter } from "../../clients/sdk/missing-after.js";
import { type Session, signIn } from "../../clients/sdk/session.js";
import { LiveStore } from "../../clients/sdk/store.js";
import { forwardOver, overUrql } from "../../clients/sdk/urql.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { BreakableProxy } from "./breakable-proxy.js";

const server = useServer();
const backoff = { from: 5, to: 20 };
let conference: TestConference;
let roundTable: Awaited<ReturnType<typeof openRoundTable>>;
let proxy: BreakableProxy | undefined;
let session: Session;

beforeAll(async () => {
  conference = await buildConference(server);
  roundTable = await openRoundTable(conference);
  // Only large results are compressed.
  for (const letter of "abc") await comment(letter.repeat(1_500));
});
afterEach(async () => {
  session?.close();
  await proxy?.close();
  jest.restoreAllMocks();
});

async function connect(transport: "websocket" | "sse"): Promise<void> {
  proxy = new BreakableProxy(new URL(server.url));
  const url = `http://127.0.0.1:${await proxy.open()}/graphql`;
  const accessCode = conference.codes.get("head-zm")!;
  session = await signIn({ url, accessCode, transport, backoff });
}

async function comment(body: string): Promise<void> {
  const result = await roundTable.chair.mutate("postComment", { recommendationId: roundTable.recommendationId, body });
  expect(result.__typename).toBe("PostCommentSuccess");
}

async function commentWhileCut(body: string): Promise<void> {
  proxy!.isDown = true;
  proxy!.cut();
  await comment(body);
  proxy!.isDown = false;
}

it.each(["websocket", "sse"] as const)(
  "each way to follow a live query gets patches over %s, also after a cut",
  async (transport) => {
    await connect(transport);
    const { sockets, subscribe, url } = session;
    const messages: any[] = [];
    sockets.on("message", (message: any) => void (message.type === "next" && messages.push(message.payload)));
    const selection = `(id: "${roundTable.id}") { agendaItems { recommendations { comments(last: 20) { nodes { body } } } } }`;
    const query = parse(`subscription { table: liveRoundTable${selection} }`);
    const apollo = createApolloClient(session);
    const urql = new UrqlClient({
      url,
      exchanges: [subscriptionExchange({ forwardSubscription: forwardOver(sockets) })],
    });
    const newest: any[] = [];
    const keep = (index: number) => (result: { data?: unknown }) => void (newest[index] = result.data);
    urql.subscription(query, {}).subscribe(keep(0));
    apollo.subscribe({ query }).subscribe(keep(1));
    followState({ subscribe: overApollo(apollo, sockets), query, backoff, onEvent: keep(2) });
    followState({ subscribe: overUrql(urql, sockets), query, backoff, onEvent: keep(3) });
    followState({ subscribe, query, backoff, onEvent: keep(4) });
    const store = new LiveStore({ subscription: { subscribe, query, backoff } });
    store.subscribe(() => keep(5)(store.getState()));

    const expectCurrentBy = async (encoding: "gzip" | "patch"): Promise<void> => {
      const bodiesOf = (data: unknown) => String(JSON.stringify(data ?? null).match(/"body":"[^"]*"/g));
      const { data } = await roundTable.chair.send(`{ table: roundTable${selection} }`);
      await eventually(() => newest.filter((result) => bodiesOf(result) === bodiesOf(data)).length === 6);
      for (const result of newest) expect(result).toMatchObject(data);
      const received = messages.splice(0);
      expect(received.filter((message) => message.data)).toEqual([]);
      expect(received.filter(({ extensions }) => extensions.live[encoding]).length).toBeGreaterThanOrEqual(6);
    };
    await expectCurrentBy("gzip");
    newest[0].table.agendaItems.length = 0; // the results of a link are the program's own
    await comment("before");
    await expectCurrentBy("patch");
    await commentWhileCut("meanwhile");
    await expectCurrentBy("gzip");
    await comment("after");
    await expectCurrentBy("patch");
  },
);

describe("a subscription to events without $after", () => {
  it("warns once, and loads again after a missed event and after a cut", async () => {
    const warn = jest.spyOn(console, "warn").mockImplementation(() => undefined);
    await connect("websocket");
    const shown: string[] = [];
    const live = session.resume<any>({
      query: `subscription { event: roundTableEvents(roundTableId: "${roundTable.id}") { ... on CommentEvent { comment { body } } } }`,
      backoff,
      load: async (why) => {
        const data = await session.request<any>(`{ roundTable(id: "${roundTable.id}") { liveCursor }
          recommendation(id: "${roundTable.recommendationId}") { comments(last: 50) { nodes { body } } } }`);
        shown.push(...data.recommendation.comments.nodes.map(({ body }: any) => body));
        if (why === "START") await comment("missed");
        return data.roundTable.liveCursor;
      },
      onEvent: ({ data }) => shown.push(`event ${data.event.comment.body}`),
    });
    // The protocol does not say when the server has started a subscription.
    while (!shown.includes("event next")) {
      await eventually(() => live.state === "live");
      await comment("next");
      await sleep(200);
    }
    expect(shown).toContain("missed");
    await commentWhileCut("unseen");
    await eventually(() => shown.includes("unseen"));
    expect(warn.mock.calls).toEqual([[expect.stringContaining("Declare $after")]]);
  });

  it.each([
    ["subscription { a } # $after", true],
    ["subscription ($afterwards: String) { a(after: $afterwards) }", true],
    ['subscription ($b: String = "#", $after: String) { a(after: $after) }', false],
  ])("is recognised in %s: %s", (text, expected) => {
    expect([text, new String(text), parse(text)].map(lacksAfter)).toEqual([expected, expected, expected]);
  });
});

it("a session warns of an unknown transport, and uses the default", async () => {
  const warn = jest.spyOn(console, "warn").mockImplementation(() => undefined);
  await connect("SSE" as never);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('"SSE" is ignored. Use "websocket" or "sse"')]]);
  const { value } = await session.sockets.iterate({ query: "{ __typename }" }).next();
  expect(value.data).toEqual({ __typename: "Query" });
});
