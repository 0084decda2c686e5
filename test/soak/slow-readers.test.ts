// Covers: event-log/
import { afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { WebSocket } from "ws";
import { CONNECTION_LIMITS } from "../../src/platform/http/limits.js";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { metricOf } from "../support/metrics.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

const EVENTS = `subscription E($id: ID!) { roundTableEvents(roundTableId: $id) { seq ... on CommentPostedEvent { comment { body } } } }`;
const TALLY = `subscription T($id: ID!) { ballotTally(ballotId: $id) { seq cursor ballot { tally { for } turnout { voted } } } }`;
/** Together these comments are more than twice as large as the window of a connection. */
const COMMENTS = 120;
const BODY = "x".repeat(4_900);

describe("a reader that stops reading from its socket", () => {
  const server = useServer({});
  let roundTable: OpenRoundTable;
  let heads: readonly Client[];
  let token: string;
  beforeAll(async () => {
    const conference = await buildConference(server, { africanDelegations: 12 });
    roundTable = await openRoundTable(conference);
    heads = [...roundTable.heads.values()];
    token = (await conference.as("rapporteur-africa")).token!;
  });
  let reader: SlowReader;
  afterEach(async () => {
    reader.close();
    await subscriptionsAre(0);
  });

  const subscriptionsAre = (count: number): Promise<void> =>
    eventually(async () => (await metricOf(server, "subscriptions_active")) === count);
  const deliveries = (): Promise<number> => metricOf(server, "live_deliveries_total");
  /** Posts the comments and waits until these subscriptions wait for their reader. */
  const fillWindow = async (subscriptions: number): Promise<void> => {
    const lags = await metricOf(server, "live_lags_total");
    const post = (head: Client): Promise<unknown> =>
      head.execute("PostComment", { recommendationId: roundTable.recommendationId, body: BODY });
    for (let posted = 0; posted < COMMENTS; posted += heads.length) await Promise.all(heads.map(post));
    await eventually(async () => (await metricOf(server, "live_lags_total")) >= lags + subscriptions);
  };

  it.each([1, 5])(
    "receives at most the window and one message over %i subscriptions, and the rest after it reads again",
    async (count) => {
      const ids = Array.from({ length: count }, (_, index) => `${index}`);
      reader = await SlowReader.open(server.url, token);
      for (const id of ids) reader.subscribe(id, EVENTS, roundTable.id);
      await subscriptionsAre(count);
      reader.pause();
      const before = await deliveries();
      await fillWindow(count);
      const inFlight = (await deliveries()) - before;
      reader.resume();
      await eventually(() => ids.every((id) => reader.received(id).length === COMMENTS), 15_000);
      const bytes = inFlight * reader.messageBytes;
      expect(bytes).toBeLessThanOrEqual(CONNECTION_LIMITS.windowBytes + reader.messageBytes);
      expect(bytes).toBeGreaterThan(CONNECTION_LIMITS.windowBytes / 2);
      for (const id of ids) expectNoGap(reader.received(id));
    },
  );

  it("later receives every event, but only the newest state of a ballot, with the cursor of the previous state", async () => {
    const ballotId = await openBallot(roundTable);
    reader = await SlowReader.open(server.url, token);
    reader.subscribe("events", EVENTS, roundTable.id);
    reader.subscribe("tally", TALLY, ballotId);
    await subscriptionsAre(2);
    await eventually(() => reader.received("tally").length === 1);
    reader.pause();
    await fillWindow(1);
    const before = await deliveries();
    const other = roundTable.chair.watch("BallotTally", { ballotId });
    await other.until(1);
    for (const head of heads)
      expect(await head.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject({
        __typename: "CastVoteSuccess",
      });
    await eventually(() => other.messages.at(-1).data.ballotTally.ballot.turnout.voted === heads.length);
    // The window is full, so only the other client has received messages.
    expect(await deliveries()).toBe(before + other.messages.length);
    other.stop();

    reader.resume();
    await eventually(() => reader.received("events").length === COMMENTS + heads.length, 15_000);
    await eventually(() => reader.received("tally").length > 1, 15_000);
    expectNoGap(reader.received("events"));
    const [first, newest, ...more] = reader.received("tally");
    expect(more).toEqual([]);
    const { seq, cursor, ballot } = newest.data.ballotTally;
    expect(seq).toBe(first.data.ballotTally.seq + heads.length);
    expect(ballot).toEqual({ tally: { for: heads.length }, turnout: { voted: heads.length } });
    expect(newest.extensions.live).toEqual({ cursor, previous: first.extensions.live.cursor });
  });
});

function expectNoGap(payloads: readonly any[]): void {
  const numbers = payloads.map(({ data }) => data.roundTableEvents.seq as number);
  expect(numbers).toEqual(numbers.map((_, index) => numbers[0]! + index));
}

/** A client without graphql-ws that can stop reading from its TCP connection. */
class SlowReader {
  /** The size of the newest message, with the header of its frame. */
  messageBytes = 0;
  private readonly payloads = new Map<string, any[]>();

  private constructor(private readonly socket: WebSocket) {}

  static async open(url: string, token: string): Promise<SlowReader> {
    const socket = new WebSocket(url.replace(/^http/, "ws"), "graphql-transport-ws");
    await new Promise((resolve) => socket.once("open", resolve));
    socket.send(JSON.stringify({ type: "connection_init", payload: { authorization: `Bearer ${token}` } }));
    await new Promise((resolve) => socket.once("message", resolve)); // connection_ack
    const reader = new SlowReader(socket);
    socket.on("message", (data: Buffer) => reader.receive(data));
    return reader;
  }

  subscribe(id: string, query: string, of: string): void {
    this.payloads.set(id, []);
    this.socket.send(JSON.stringify({ id, type: "subscribe", payload: { query, variables: { id: of } } }));
  }

  received(id: string): readonly any[] {
    return this.payloads.get(id)!;
  }

  pause(): void {
    this.socket.pause();
  }

  resume(): void {
    this.socket.resume();
  }

  close(): void {
    this.socket.terminate();
  }

  private receive(data: Buffer): void {
    const { type, id, payload } = JSON.parse(data.toString());
    if (type !== "next") return;
    this.messageBytes = data.length + 4;
    this.payloads.get(id)!.push(payload);
  }
}
