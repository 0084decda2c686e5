// Covers: clients/sdk/
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { createClient } from "graphql-ws";
import { follow as withApollo } from "../../clients/examples/apollo.js";
import { followBallots } from "../../clients/examples/conference.js";
import { events } from "../../clients/examples/graphql-sse.js";
import { follow as withSession } from "../../clients/examples/plain.js";
import { follow as withUrql } from "../../clients/examples/urql.js";
import { followState, type Live, type LiveEvent, resume } from "../../clients/sdk/live.js";
import { type Session, signIn as openSession } from "../../clients/sdk/session.js";
import { useServer } from "../support/server.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { keepAccess } from "../support/keep-access.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { until } from "../client/fake-feed.js";
import { BreakableProxy } from "../client/breakable-proxy.js";

const CLIENTS = [
  ["plain requests", withSession, "websocket"],
  ["Apollo Client", withApollo, "websocket"],
  ["urql", withUrql, "websocket"],
  ["Apollo Client over server-sent events", withApollo, "sse"],
  ["urql over server-sent events", withUrql, "sse"],
] as const;
const CURSOR = "query ($id: ID!) { roundTable(id: $id) { liveCursor } }";

/** The simplest possible transport: a graphql-ws client that reconnects and sends the same payload object again. */
const withPlainTransport: typeof withSession = (session, id, show) => {
  const sockets = createClient({
    url: session.url.replace("http", "ws"),
    connectionParams: { authorization: `Bearer ${session.tokens!.accessToken}` },
    retryAttempts: Infinity,
    shouldRetry: () => true,
    retryWait: () => sleep(50),
  });
  return resume({
    subscribe: (payload, sink) => {
      sink.opened(); // this transport does not know the state of its connection
      return sockets.subscribe(payload, sink);
    },
    query: "subscription ($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) { seq } }",
    variables: { id },
    load: async () => {
      const { roundTable } = await session.request<any>(CURSOR, { id });
      show(roundTable);
      return roundTable.liveCursor as string;
    },
    onEvent: ({ data }: LiveEvent<any>) => show(data.roundTableEvents),
  });
};

/** Records what an example shows. */
class RecordingDisplay {
  readonly seqs: number[] = [];
  readonly states: string[] = [];
  readonly loads: (object | null)[] = [];
  readonly comments = new Set<string>();
  live!: Live;

  readonly show = (what: any): void => {
    if (typeof what === "string") this.states.push(what);
    else if (what?.seq) this.seqs.push(what.seq);
    else this.loads.push(what);
    if (what?.comment) this.comments.add(what.comment.body);
  };
}

describe("the SDK with a real server", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let network: BreakableProxy;
  let url: string;
  const sessions: Session[] = [];
  const openDisplays: RecordingDisplay[] = [];
  beforeAll(async () => {
    conference = await buildConference(server);
    roundTable = await openRoundTable(conference);
    network = new BreakableProxy(new URL(server.url));
    url = `http://127.0.0.1:${await network.open()}/graphql`;
  });
  afterEach(async () => {
    for (const { live } of openDisplays.splice(0)) {
      live.stop();
      await live.ended;
    }
    for (const session of sessions.splice(0)) session.close();
    network.isDown = false;
  });
  afterAll(() => network.close());

  const signIn = async (ref: string, transport: "websocket" | "sse" = "websocket"): Promise<Session> => {
    const accessCode = conference.codes.get(ref)!;
    const backoff = { from: 50, to: 200 };
    const session = await openSession({ url, accessCode, transport, backoff });
    sessions.push(session);
    return session;
  };
  const open = async (follow: (typeof CLIENTS)[number][1], session: Session): Promise<RecordingDisplay> => {
    const display = new RecordingDisplay();
    display.live = follow(session, roundTable.id, display.show);
    openDisplays.push(display);
    return display;
  };
  const isLive = ({ live }: RecordingDisplay) => until(() => live.state === "live", "live");
  const post = () =>
    roundTable.chair.execute("PostComment", { recommendationId: roundTable.recommendationId, body: "Comment" });
  const sql = (query: string) => server.sql(query, [roundTable.id]);
  const head = async (): Promise<number> => {
    const [row] = (await sql("SELECT last_seq FROM live_topic WHERE topic_id = $1")) as { last_seq: string }[];
    return Number(row!.last_seq);
  };
  const upTo = (from: number, to: number): number[] =>
    Array.from({ length: to - from }, (_, index) => from + 1 + index);

  it("delivers every event exactly once to all clients while their connections are cut", async () => {
    const displays: RecordingDisplay[] = [];
    for (const [, follow, transport] of [...CLIENTS, ["", withPlainTransport, "websocket"] as const])
      displays.push(await open(follow, await signIn("head-zm", transport)));
    await Promise.all(displays.map(isLive));
    const from = await head();
    let isPosting = true;
    const cutting = (async () => {
      for (let turn = 0; isPosting; turn += 1) {
        await sleep(120);
        network.cut(turn);
        if (turn % 25 === 24) network.cut();
      }
    })();
    const writers = [...roundTable.heads.values()].slice(2, 5);
    await Promise.all(
      writers.map(async (head) => {
        for (let n = 0; n < 80; n += 1) {
          await head.execute("PostComment", { recommendationId: roundTable.recommendationId, body: `Comment ${n}` });
          await sleep(80);
        }
      }),
    );
    isPosting = false;
    await cutting;
    await Promise.all(displays.map(({ seqs }) => until(() => seqs.length >= 240, "the last comment", 20_000)));
    for (const { seqs, loads } of displays) {
      expect(seqs).toEqual(upTo(from, from + 240));
      expect(loads.length).toBe(1);
    }
    expect(network.cuts).toBeGreaterThan(30);
    // The plain transport does not report lost connections.
    for (const { states } of displays.slice(0, -1))
      expect(states.filter((state) => state === "connecting").length).toBeGreaterThan(3);
  });

  it("followState reaches the newest state while its connection is cut", async () => {
    const ballotId = await openBallot(roundTable);
    const session = await signIn("observer-africa");
    let voted = -1;
    const live = followState({
      subscribe: session.subscribe,
      query: "subscription ($id: ID!) { ballotTally(ballotId: $id) { ballot { turnout { voted } } } }",
      variables: { id: ballotId },
      onEvent: ({ data }: LiveEvent<{ ballotTally: { ballot: { turnout: { voted: number } } } }>) =>
        void (voted = data!.ballotTally.ballot.turnout.voted),
    });
    for (const [turn, head] of [...roundTable.heads.values()].entries()) {
      await head.execute("CastVote", { ballotId, choice: "FOR" });
      if (turn % 2 === 0) network.cut();
    }
    await until(() => voted === roundTable.heads.size, "the last vote");
    live.stop();
    await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "For the next test." });
  });

  it.each(["websocket", "sse"] as const)("resumes the filtered events of a conference over %s", async (transport) => {
    const shown: any[] = [];
    const session = await signIn("secretariat", transport);
    const live = followBallots(session, conference.id, (event) => shown.push(event));
    await until(() => live.state === "live", "live");
    const before = live.cursor!;
    await post();
    const ballotId = await openBallot(roundTable);
    await until(() => shown.length === 1, "the opening");
    network.isDown = true;
    network.cut();
    await post();
    await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "For the next test." });
    network.isDown = false;
    await until(() => shown.length === 2 && live.state === "live", "the cancellation");
    expect(shown).toMatchObject([
      { __typename: "BallotOpenedEvent", ballot: { id: ballotId } },
      { __typename: "BallotCancelledEvent", ballot: { id: ballotId } },
    ]);
    expect(before.length).toBeGreaterThan(1);
    expect(live.cursor!.filter((cursor) => !before.includes(cursor)).length).toBe(1);
    session.close();
    expect(await live.ended).toMatchObject({ reason: "COMPLETED" });
  });

  it("the client of graphql-sse gets the events after a cursor without the SDK", async () => {
    const session = await signIn("head-zm");
    const { liveCursor } = (await session.request<any>(CURSOR, { id: roundTable.id })).roundTable;
    await post();
    const stream = events(url, session.tokens!.accessToken, roundTable.id, liveCursor)[Symbol.asyncIterator]();
    expect(await stream.next()).toHaveProperty("value.data.roundTableEvents.seq", await head());
    await stream.return!();
  });

  describe.each(CLIENTS)("with %s", (_name, follow, transport) => {
    it("is connecting while the network is down, and then continues from the last event", async () => {
      const display = await open(follow, await signIn("head-zm", transport));
      await isLive(display);
      const from = await head();
      network.isDown = true;
      network.cut();
      await until(() => display.live.state === "connecting", "connecting", 1_000);
      await post();
      await post();
      await sleep(300);
      expect([display.live.state, display.seqs]).toEqual(["connecting", []]);
      network.isDown = false;
      await isLive(display);
      await until(() => display.seqs.length === 2, "both comments");
      expect(display.seqs).toEqual([from + 1, from + 2]);
      expect([...display.comments]).toEqual(["Comment"]);
    });

    it("loads the round table again if the cursor has expired", async () => {
      const display = await open(follow, await signIn("observer-africa", transport));
      await isLive(display);
      network.isDown = true;
      network.cut();
      await post();
      await post();
      await sql("DELETE FROM live_event WHERE topic_id = $1");
      await sql("UPDATE live_topic SET low_seq = last_seq + 1 WHERE topic_id = $1");
      const from = await head();
      network.isDown = false;
      await until(() => display.loads.length === 2, "another load");
      await isLive(display);
      await post();
      await until(() => display.seqs.length === 1, "the comment");
      expect(display.seqs).toEqual([from + 1]);
      expect(display.states).toContain("reloading");
    });

    it("loads the round table again if the event log was restored", async () => {
      const display = await open(follow, await signIn("observer-africa", transport));
      await isLive(display);
      const from = await head();
      await sql("UPDATE live_topic SET epoch = epoch + 1 WHERE topic_id = $1");
      network.cut();
      await until(() => display.loads.length === 2, "another load");
      await isLive(display);
      await post();
      await until(() => display.seqs.length === 1, "the comment");
      expect(display.seqs).toEqual([from + 1]);
    });

    it("renews a token that expired while the network was down", async () => {
      const session = await signIn("observer-africa", transport);
      const display = await open(follow, session);
      await isLive(display);
      const from = await head();
      Object.assign(session.tokens!, { accessToken: "expired" });
      network.cut();
      await until(() => display.live.state !== "live", "connecting");
      await isLive(display);
      await post();
      await until(() => display.seqs.length === 1, "the comment");
      expect(display.seqs).toEqual([from + 1]);
      expect(session.tokens!.accessToken).not.toBe("expired");
    });

    it("ends with UNAUTHENTICATED if the person signs out elsewhere", async () => {
      const session = await signIn("observer-africa", transport);
      const display = await open(follow, session);
      await isLive(display);
      await server.client(session.tokens!.accessToken).send("mutation { signOut { signedOut } }");
      expect(await display.live.ended).toMatchObject({ reason: "UNAUTHENTICATED" });
    });

    it("ends with REVOKED after the last allowed event if the admission ends", async () => {
      const secretariat = await conference.as("secretariat");
      await keepAccess(server, await conference.as("rapporteur-africa"));
      const display = await open(follow, await signIn("rapporteur-africa", transport));
      const admitted = await open(follow, await signIn("head-zm", transport));
      await Promise.all([display, admitted].map(isLive));
      const from = await head();
      const { data } = await secretariat.send(
        "query($id: ID!) { roundTable(id: $id) { appointments { id role participation { id } } } }",
        {
          id: roundTable.id,
        },
      );
      const appointment = data.roundTable.appointments.find((one: { role: string }) => one.role === "RAPPORTEUR");
      await post();
      await secretariat.mutate("endAppointment", { appointmentId: appointment.id });
      await post();
      expect(await display.live.ended).toMatchObject({ reason: "REVOKED", problem: { code: "REVOKED" } });
      expect(display.seqs).toEqual([from + 1]);
      await until(() => admitted.seqs.length === 3, "the events of the others");
      const reopened = await open(follow, await signIn("rapporteur-africa", transport));
      expect(await reopened.live.ended).toMatchObject({ reason: "NOT_FOUND" });
      await secretariat.mutate("appoint", {
        roundTableId: roundTable.id,
        participationId: appointment.participation.id,
        role: "RAPPORTEUR",
      });
    });
  });
});
