import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SetContextLink } from "@apollo/client/link/context";
import { afterEach, beforeAll, describe, expect, it, jest } from "@jest/globals";
import { Client as UrqlClient, subscriptionExchange } from "@urql/core";
import { parse } from "graphql";
import relay from "relay-runtime";
import { WebSocket } from "ws";
import { createApolloClient, overApollo } from "../../clients/sdk/apollo-client.js";
import { followState } from "../../clients/sdk/live.js";
import { type Session, signIn, type SignInOptions } from "../../clients/sdk/session.js";
import { forwardOver, overUrql } from "../../clients/sdk/urql.js";
import { watchOn } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { expireTokens } from "../support/expire-tokens.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { freePort, startServer } from "../support/server-process.js";
import { useServer } from "../support/server.js";
import { BreakableProxy } from "./breakable-proxy.js";
import { compileForRelay } from "./relay-subscription.js";

const LIBRARIES = ["Apollo", "urql", "Relay", "iterate"];
const MINUTE = 60_000;
const backoff = { from: 5, to: 20 };
const server = useServer({});
let conference: TestConference;
let roundTable: OpenRoundTable;
let query: string;
let proxy: BreakableProxy;
let session: Session;
let counts: { renewals: number; refusals: number; signOuts: number };
/** The newest data and the error of each library. */
let shown: Record<string, unknown>;
let errors: Record<string, unknown>;

beforeAll(async () => {
  conference = await buildConference(server);
  roundTable = await openRoundTable(conference);
  query = `subscription Room { liveMyRoundTable(conferenceId: "${conference.id}") {
    roundTable { id agendaItems { id recommendations { id comments(last: 1) { nodes { id body } } } } } } }`;
});
afterEach(async () => {
  session.close();
  await proxy.close();
  jest.restoreAllMocks();
});

async function connect(options: Partial<SignInOptions>, url = server.url): Promise<void> {
  [counts, shown, errors] = [{ renewals: 0, refusals: 0, signOuts: 0 }, {}, {}];
  proxy = new BreakableProxy(new URL(url));
  session = await signIn({
    url: `http://127.0.0.1:${await proxy.open()}/graphql`,
    ...(!options.tokens && { accessCode: conference.codes.get("head-zm")! }),
    backoff,
    webSocketImpl: WebSocket,
    onSignedOut: () => void (counts.signOuts += 1),
    fetch: async (url, init) => {
      const response = await fetch(url, init);
      if ((init!.body as string).includes("refreshSession")) counts.renewals += 1;
      return response;
    },
    ...options,
  });
  session.sockets.on("closed", (event: any) => void (event.code === 4401 && (counts.refusals += 1)));
}

const urqlClient = (): UrqlClient =>
  new UrqlClient({
    url: session.url,
    exchanges: [subscriptionExchange({ forwardSubscription: forwardOver(session.sockets) })],
  });

/** Subscribes as the manual of each library says, without any code for failures. */
async function followWithEachLibrary(): Promise<void> {
  // urql repeats its last result when a subscription completes, which can be during the next test.
  const own = { shown, errors };
  const keep = (name: string) => (result: { data?: unknown; error?: unknown }) => {
    if (result.error) own.errors[name] = result.error;
    else own.shown[name] = result.data;
  };
  createApolloClient(session)
    .subscribe({ query: parse(query) })
    .subscribe(keep("Apollo"));
  urqlClient().subscription(query, {}).subscribe(keep("urql"));
  const network = relay.Network.create(
    () => Promise.reject(new Error("This test sends no queries.")),
    ({ text }, variables) =>
      relay.Observable.create((sink) => session.sockets.subscribe({ query: text, variables }, sink)),
  );
  relay.requestSubscription(new relay.Environment({ network, store: new relay.Store(new relay.RecordSource()) }), {
    subscription: compileForRelay(query),
    variables: {},
    onNext: (data) => keep("Relay")({ data }),
    onError: (error) => keep("Relay")({ error }),
  });
  void (async () => {
    for await (const result of session.sockets.iterate({ query })) keep("iterate")(result);
  })().catch((error: unknown) => keep("iterate")({ error }));
  await expectAllToFollow();
}

let commentCount = 0;
async function expectAllToFollow(): Promise<void> {
  const body = `Comment ${(commentCount += 1)}.`;
  // The chair's token expires too.
  const chair = await server.signIn(conference.codes.get("facilitator-africa")!);
  await chair.mutate("postComment", { recommendationId: roundTable.recommendationId, body });
  const behind = (): string[] => LIBRARIES.filter((name) => !JSON.stringify(shown[name] ?? "").includes(body));
  await eventually(() => behind().length === 0 || Object.keys(errors).length > 0, 30_000).catch(() => undefined);
  expect([errors, behind()]).toEqual([{}, []]);
}

function setDeviceClock(ahead: number): void {
  jest.spyOn(Date, "now").mockImplementation(() => performance.timeOrigin + performance.now() + ahead);
}

describe.each(["websocket", "sse", undefined] as const)(
  "with the transport %s, a live query of any library",
  (name) => {
    const transport = name ? { transport: name } : {};

    it("outlasts each cut after the server has let the token expire", async () => {
      await connect(transport);
      await followWithEachLibrary();
      for (const renewals of [1, 2]) {
        await expireTokens(server.databaseUrl);
        proxy.cut();
        await expectAllToFollow();
        expect(counts).toMatchObject({ renewals, signOuts: 0 });
      }
    });

    it("connects with a new token at once if the device knows of the expiry", async () => {
      await connect(transport);
      await followWithEachLibrary();
      setDeviceClock(11 * MINUTE);
      proxy.cut();
      await expectAllToFollow();
      expect(counts).toEqual({ renewals: 1, refusals: 0, signOuts: 0 });
    });

    it("ends with the session, which is reported once", async () => {
      await connect(transport);
      await followWithEachLibrary();
      await server.client(session.tokens!.accessToken).send("mutation { signOut { signedOut } }");
      await eventually(() => Object.keys(errors).length === LIBRARIES.length, 30_000);
      expect(errors["iterate"]).toMatchObject({ code: 4401 });
      expect([counts.renewals, counts.signOuts, session.tokens]).toEqual([1, 1, null]);
    });
  },
);

it.each(["websocket", "sse"] as const)(
  "over %s, UNAVAILABLE ends no live query, and followState still reports it",
  async (transport) => {
    await connect({ transport });
    const { sockets, subscribe } = session;
    const behindLink = createApolloClient(session);
    behindLink.setLink(new SetContextLink(async () => ({})).concat(behindLink.link));
    const overApollos = [createApolloClient(session), behindLink].map((client) => overApollo(client, sockets));
    const transports = [subscribe, ...overApollos, overUrql(urqlClient(), sockets)];
    const problems = transports.map((): unknown[] => []);
    const received = new Set<number>();
    for (const [index, subscribe] of transports.entries())
      followState({
        subscribe,
        query: parse(query.replace("Room", `Room${index}`)),
        onEvent: () => received.add(index),
        onState: (_state, why) => void (why && problems[index]!.push(why.code)),
      });
    await followWithEachLibrary();
    await eventually(() => received.size === transports.length);
    // As after the restoration of a backup.
    await server.sql("UPDATE live_topic SET epoch = epoch + 1 WHERE topic_id = $1", [roundTable.id]);
    await expectAllToFollow();
    await eventually(() => problems.every((codes) => codes.includes("UNAVAILABLE")), 30_000);
    await expectAllToFollow();
  },
);

it.each(["websocket", "sse"] as const)(
  "over %s, a live query of any library outlasts a restart during which its token expires",
  async (transport) => {
    const settings = {
      DATABASE_URL: server.databaseUrl,
      KEY_DIR: server.keyDir,
      DATA_DIR: mkdtempSync(join(tmpdir(), "rotunda-restart-")),
      DEMO: "off",
      PORT: String(await freePort()),
    };
    let node = await startServer(settings);
    try {
      await connect({ transport, backoff: { from: 200, to: 500 } }, node.url);
      await followWithEachLibrary();
      node.signal("SIGTERM");
      await node.exited;
      await expireTokens(server.databaseUrl);
      node = await startServer(settings);
      await expectAllToFollow();
      expect(counts).toMatchObject({ renewals: 1, signOuts: 0 });
    } finally {
      node.signal("SIGKILL");
      await node.exited;
      rmSync(settings.DATA_DIR, { recursive: true, force: true });
    }
  },
  120_000,
);

describe("a device whose clock is wrong", () => {
  it.each([-1, 1])("by %i day renews no token that is new", async (days) => {
    setDeviceClock(days * 24 * 60 * MINUTE);
    await connect({});
    await followWithEachLibrary();
    proxy.cut();
    await expectAllToFollow();
    expect(counts.renewals).toBe(0);
  });

  it("renews a stored token that looks expired only once", async () => {
    setDeviceClock(24 * 60 * MINUTE);
    await connect({
      tokens: await server.client().execute("SignIn", { accessCode: conference.codes.get("head-zm")! }),
    });
    await followWithEachLibrary();
    proxy.cut();
    await expectAllToFollow();
    expect(counts).toEqual({ renewals: 1, refusals: 0, signOuts: 0 });
  });
});

it("a subscription ends if the new token is refused too", async () => {
  class WithWrongToken extends WebSocket {
    override send(message: string): void {
      super.send(message.replace("Bearer ", "Bearer x"));
    }
  }
  await connect({ webSocketImpl: WithWrongToken });
  expect(await watchOn(session.sockets, { query, variables: {} }).ended).toMatchObject({ code: 4401 });
  expect(counts).toEqual({ renewals: 1, refusals: 2, signOuts: 0 });
});
