// Covers: deploy/ platform/http/
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { once } from "node:events";
import { createServer } from "node:http";
import { get } from "node:https";
import type { AddressInfo } from "node:net";
import { createSecureContext } from "node:tls";
import { loadKeys } from "../../src/platform/auth/keys.js";
import { LIMITS } from "../../src/platform/graphql/limits.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { Follower } from "../support/follower.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { openPresentation } from "../support/presentation.js";
import { isInstalled, ReverseProxy } from "../support/proxy.js";
import { RawSocket } from "../support/raw-requests.js";
import { useServer } from "../support/server.js";
import { freePort, type ServerProcess, startServer } from "../support/server-process.js";

const METRICS_TOKEN = "the-token-of-prometheus";
const SIGN_IN = `mutation { signIn(input: { accessCode: "wrong" }) { __typename } }`;
const COMMENT = "mutation ($input: PostCommentInput!) { postComment(input: $input) { __typename } }";
const VOTE = "mutation ($input: CastVoteInput!) { castVote(input: $input) { __typename } }";

const first = useServer({ TRANSPORT: "postgres", METRICS_TOKEN }, { initWait: 600_000, signInWait: 600_000 });

describe.each([
  ["nginx", "127.0.0.71"],
  ["caddy", "127.0.0.72"],
] as const)("%s with the configuration from deploy/", (name, clientAddress) => {
  let proxy: ReverseProxy | undefined;
  let second: ServerProcess;
  let roundTable: OpenRoundTable;
  let token: string;

  const postComment = async (body: string): Promise<void> => {
    const input = { recommendationId: roundTable.recommendationId, body };
    expect((await proxy!.graphql(token, COMMENT, { input })).postComment.__typename).toBe("PostCommentSuccess");
  };

  beforeAll(async () => {
    if (!isInstalled(name)) return;
    const secondPort = await freePort();
    const shared = { DATABASE_URL: first.databaseUrl, KEY_DIR: first.keyDir, METRICS_TOKEN };
    second = await startServer({ ...shared, TRUST_PROXY: "on", PORT: String(secondPort) });
    roundTable = await openRoundTable(await buildConference(first));
    token = roundTable.chair.token!;
    proxy = await ReverseProxy.start(name, [Number(new URL(first.url).port), secondPort]);
  });
  afterAll(async () => {
    await proxy?.stop();
    second?.signal("SIGKILL");
    await second?.exited;
  });

  it("serves queries, mutations and subscriptions of a browser, also after a node has crashed", async () => {
    if (!proxy) return;
    const { id } = roundTable;
    const data = await proxy.graphql(token, "query ($id: ID!) { roundTable(id: $id) { liveCursor } }", { id });
    const { origin, ca } = proxy;
    // The proxy prefers the node with fewer connections, so each node gets one of these.
    const followers: Follower[] = [];
    try {
      for (const _ of [1, 2]) {
        const follower = new Follower(() => `${origin}/graphql`, token, id, data.roundTable.liveCursor, { ca, origin });
        followers.push(follower);
        await eventually(() => follower.resumes === 0, 60_000, "the WebSocket");
      }
      await postComment("before");
      await eventually(() => followers.every(({ events }) => events.length > 0), 60_000, "the first event");
      second.signal("SIGKILL");
      await second.exited;
      await eventually(() => followers.some(({ resumes }) => resumes > 0), 60_000, "the change to the other node");
      const later = ["one", "two", "three", "four"];
      for (const body of later) await postComment(body);
      await eventually(() => followers.every(({ events }) => events.length > later.length), 60_000, "all events");
      for (const { events } of followers) expect(events.map(({ about }) => about)).toEqual(["before", ...later]);
    } finally {
      for (const follower of followers) follower.stop();
    }
  });

  it("passes on each server-sent event at once", async () => {
    if (!proxy) return;
    const query = `subscription { roundTableEvents(roundTableId: "${roundTable.id}") { ... on CommentPostedEvent { comment { body } } } }`;
    const headers = { accept: "text/event-stream", "accept-encoding": "gzip", authorization: `Bearer ${token}` };
    const request = get(`${proxy.origin}/graphql?query=${encodeURIComponent(query)}`, { ca: proxy.ca, headers });
    let text = "";
    const [response] = await once(request, "response");
    response.on("data", (chunk: Buffer) => (text += String(chunk))).on("error", () => undefined);
    // The second comment line follows the start of the subscription.
    await eventually(() => text.startsWith(":\n\n:\n\n"), 60_000, "a comment line");
    for (const body of ["first", "second"]) {
      await postComment(body);
      await eventually(() => text.includes(`"body":"${body}"`), 60_000, `the ${body} event`);
    }
    request.destroy();
  });

  it("gives the nodes the address of the client, and not one that the client claims", async () => {
    if (!proxy) return;
    await first.sql("DELETE FROM failed_attempt");
    await proxy.graphql(null, SIGN_IN, {}, { localAddress: clientAddress, headers: { "x-forwarded-for": "10.1.2.3" } });
    const key = loadKeys(first.keyDir, false).hash("client-address", clientAddress).toString("base64url");
    expect(await first.sql("SELECT key FROM failed_attempt")).toEqual([{ key }]);
  });

  it("accepts the largest slides, Word files and conference files", async () => {
    if (!proxy) return;
    const presentationId = await openPresentation(roundTable.chair, roundTable.agendaItemId);
    const pdf = `${"%PDF-1.7\n".padEnd(50 * 1024 * 1024 - 6, "x")}%%EOF\n`;
    const put = { method: "PUT", headers: { authorization: `Bearer ${token}` } };
    expect(await proxy.send(`/slides/${presentationId}/en`, put, pdf)).toEqual({ status: 204, text: "" });
    const answer = await proxy.send("/text-files", { ...put, method: "POST" }, "x".repeat(20 * 1024 * 1024));
    expect(answer.text).toContain("TEXT_FILE_OTHER_FORMAT");
    const file = " ".repeat(LIMITS.signedInPayloadBytes - 100);
    const administrator = await first.administrator();
    expect(await proxy.graphql(administrator.token!, "{ __typename }", { file })).toEqual({ __typename: "Query" });
  });

  it("does not serve the metrics, and redirects HTTP to HTTPS", async () => {
    if (!proxy) return;
    const headers = { authorization: `Bearer ${METRICS_TOKEN}` };
    expect((await fetch(new URL("/metrics", first.url), { headers })).status).toBe(200);
    for (const path of ["/metrics", "/metrics?a"]) expect((await proxy.send(path, { headers })).status).toBe(404);
    const response = await fetch(`http://127.0.0.1:${proxy.httpPort}/table`, { redirect: "manual" });
    expect(response.headers.get("location")).toMatch(/^https:\/\/127\.0\.0\.1(:\d+)?\/table$/);
  });

  it("keeps its connections to the nodes open", async () => {
    if (!proxy) return;
    const node = createServer(({ socket }, response) => response.end(String(socket.remotePort))).listen(0, "127.0.0.1");
    await once(node, "listening");
    const { port } = node.address() as AddressInfo;
    const own = await ReverseProxy.start(name, [port, port]);
    try {
      const connections = new Set<string>();
      for (let request = 0; request < 20; request += 1) connections.add((await own.send("/")).text);
      expect(connections.size).toBeLessThan(10);
    } finally {
      await own.stop();
      node.close();
    }
  });

  it("logs no secret paths and no addresses of clients, also if no node responds", async () => {
    if (!proxy) return;
    const secret = "SECRET".padEnd(32, "0");
    const withoutNodes = await ReverseProxy.start(name, [await freePort(), await freePort()]);
    try {
      for (const one of [proxy, withoutNodes]) {
        const headers = { referer: `${one.origin}/?code=${secret}`, "x-expired-token": secret };
        const calendar = one.send(`/calendar/${secret}.ics`, { localAddress: clientAddress });
        await Promise.all([calendar, one.send(`/landing?code=${secret}`, { headers })]);
        const isLogged = (): boolean => one.log.includes("/calendar/") && one.log.includes("/landing");
        await eventually(isLogged, 60_000, "the lines of the log");
        expect(one.log).not.toContain("SECRET");
        expect(one.log).not.toContain(clientAddress);
      }
    } finally {
      await withoutNodes.stop();
    }
  });
});

describe("nginx as Debian ships it, with the files from deploy/", () => {
  let proxy: ReverseProxy | undefined;
  beforeAll(async () => {
    const port = Number(new URL(first.url).port);
    if (isInstalled("nginx")) proxy = await ReverseProxy.start("nginx", [port, port]);
  });
  afterAll(() => proxy?.stop());

  it("forwards a vote while 1,000 WebSockets are open", async () => {
    if (!proxy) return;
    const roundTable = await openRoundTable(await buildConference(first));
    const input = { ballotId: await openBallot(roundTable), choice: "FOR" };
    const url = `${proxy.origin}/graphql`;
    const secureContext = createSecureContext({ ca: proxy.ca });
    const sockets: RawSocket[] = [];
    try {
      while (sockets.length < 1_000) {
        const opening = Array.from({ length: 50 }, () => RawSocket.open({ url }, { secureContext, init: false }));
        sockets.push(...(await Promise.all(opening)));
      }
      const { castVote } = await proxy.graphql(roundTable.heads.get("head-zm")!.token!, VOTE, { input });
      expect(castVote.__typename).toBe("CastVoteSuccess");
      expect(sockets.filter(({ isOpen }) => isOpen)).toHaveLength(1_000);
    } finally {
      for (const { ws } of sockets) ws.terminate();
    }
  });

  it("logs no addresses of clients if it fails itself", async () => {
    if (!proxy) return;
    const failing = proxy;
    failing.removeTemporaryFiles();
    const options = { method: "POST", localAddress: "127.0.0.73" };
    expect((await failing.send("/failing?code=SECRET", options, "x".repeat(40_000))).status).toBe(500);
    await eventually(() => failing.log.includes('"POST /failing" 500'), 60_000, "the line of the log");
    expect(failing.log).not.toMatch(/127\.0\.0\.73|SECRET/);
  });
});
