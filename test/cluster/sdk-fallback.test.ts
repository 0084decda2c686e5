// Covers: clients/sdk/
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { follow } from "../../clients/examples/plain.js";
import { type Session, signIn } from "../../clients/sdk/session.js";
import { until } from "../client/fake-feed.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { type Network, openNetwork } from "../web/network.js";

describe("the SDK in a network that blocks WebSockets", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let network: Network;
  let session: Session;
  /** The transport of each connection. */
  let transports: unknown[];
  /** The states and the texts of comments. */
  let shown: string[];
  beforeAll(async () => {
    conference = await buildConference(server);
    roundTable = await openRoundTable(conference);
    network = await openNetwork(Number(new URL(server.url).port));
  });
  afterEach(() => {
    session.close();
    network.restore();
  });
  afterAll(() => network.close());

  const start = async (options: object = {}) => {
    const [url, accessCode] = [`${network.origin}/graphql`, conference.codes.get("head-zm")!];
    session = await signIn({ url, accessCode, backoff: { from: 20, to: 100 }, ...options });
    [transports, shown] = [[], []];
    session.sockets.on("connected", (_, payload) => void transports.push(payload?.["transport"] ?? "websocket"));
    return follow(session, roundTable.id, (what: any) => shown.push(what.comment?.body ?? what));
  };
  const post = (body: string) =>
    roundTable.chair.execute("PostComment", { recommendationId: roundTable.recommendationId, body });
  const shows = (what: string) => until(() => shown.includes(what), what, 30_000);

  it.each(["refuse", "strip", "hang"] as const)("uses server-sent events if it does %s them", async (how) => {
    network.blockWebSockets(how);
    await start();
    await shows("live");
    // Long enough to arrive in several pieces.
    const text = "نص\ndata: ".repeat(200).trim();
    await post(text);
    await shows(text);
    expect(transports).toEqual(["sse"]);
  });

  it("works where a policy forbids WebSockets, and ends a wrong subscription", async () => {
    await start({
      webSocketImpl: class {
        constructor() {
          throw new Error("SecurityError");
        }
      },
    });
    await shows("live");
    const wrong = session.resume({ query: "subscription { no }", load: async () => "", onEvent: () => undefined });
    expect(await wrong.ended).toMatchObject({ reason: "REFUSED", problem: { code: "GRAPHQL_VALIDATION_FAILED" } });
    expect(transports).toEqual(["sse"]);
  });

  it("returns to a WebSocket when one works again, and misses nothing", async () => {
    network.blockWebSockets("refuse");
    await start();
    await shows("live");
    await post("one");
    network.restore();
    await until(() => transports.length === 2, "another connection", 30_000);
    await post("two");
    await shows("two");
    expect(transports).toEqual(["sse", "websocket"]);
    expect(shown.filter((what) => ["one", "two"].includes(what))).toEqual(["one", "two"]);
  });

  it("waits for a server that is away, and does not take that for a blocked network", async () => {
    const live = await start();
    await shows("live");
    let failures = 0;
    session.sockets.on("closed", () => void (failures += 1));
    network.disconnect();
    await until(() => failures > 3, "several attempts");
    expect([live.state, transports]).toEqual(["connecting", ["websocket"]]);
    network.restore();
    await until(() => live.state === "live" && transports.at(-1) === "websocket", "a WebSocket", 30_000);
  });

  it("is not live while a proxy holds back the stream, and notices the silence", async () => {
    network.blockWebSockets("refuse");
    network.holdStreams();
    await start();
    await until(() => transports.length === 2, "another connection", 30_000);
    expect(shown).not.toContain("live");
  });
});
