import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { createClient } from "graphql-ws";
import { WebSocket } from "ws";
import type { Client, Watch } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { contractOperation } from "../support/contract.js";
import { eventually } from "../support/eventually.js";
import { restoreTopic } from "../support/restore.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { random } from "../support/seed.js";
import { useServer } from "../support/server.js";

const EVENTS = `subscription E($id: ID!, $after: String) {
  roundTableEvents(roundTableId: $id, after: $after) { seq cursor ... on CommentPostedEvent { comment { id body } } } }`;

const partsOf = (cursor: string): string[] => Buffer.from(cursor, "base64url").toString().split(".");
const seqOf = (cursor: string): number => Number(partsOf(cursor)[1]);
const range = (first: number, count: number): number[] => Array.from({ length: count }, (_, index) => first + index);

describe("a subscription that resumes", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let watcher: Client;
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 3 });
    roundTable = await openRoundTable(conference);
    watcher = await conference.as("rapporteur-africa");
  });

  const cursorNow = async (id = roundTable.id): Promise<string> =>
    (await watcher.send("query C($id: ID!) { roundTable(id: $id) { liveCursor } }", { id })).data.roundTable.liveCursor;
  const post = async (body: string, { recommendationId }: { recommendationId: string } = roundTable): Promise<string> =>
    (await roundTable.chair.execute("PostComment", { recommendationId, body })).comment.id;
  const eventsAfter = (after: string | null): Watch => watcher.subscribe(EVENTS, { id: roundTable.id, after });
  const eventsOf = (watch: Watch): any[] => watch.messages.map(({ data }) => data.roundTableEvents);
  /** Returns the extensions of the error that rejects a subscription. */
  const errorAfter = async (after: string): Promise<unknown> => {
    const watch = eventsAfter(after);
    await watch.until(1);
    return watch.messages[0].errors[0].extensions;
  };

  it("receives every event exactly once and in order, whenever its connection breaks", async () => {
    const after = await cursorNow();
    const { heads, recommendationId } = roundTable;
    const clients = [...heads.values()];
    const resumers = clients.map(({ token }) => new Resumer(server.url, token!, roundTable.id, after));
    let posted = 0;
    await Promise.all(
      clients.map(async (head) => {
        while (posted < 40 || resumers.some(({ connections }) => connections < 8)) {
          posted += 1;
          await head.execute("PostComment", { recommendationId, body: "remark" });
        }
      }),
    );
    for (const resumer of resumers) {
      resumer.stopBreaking();
      await eventually(() => resumer.seqs.length >= posted);
      expect(resumer.seqs).toEqual(range(seqOf(after) + 1, posted));
      await resumer.close();
    }
  });

  it("continues after a query of the current state without missing or repeating an event, while others write", async () => {
    const query = `query Q($id: ID!, $rec: ID!) {
      roundTable(id: $id) { liveCursor } recommendation(id: $rec) { comments(first: 100) { edges { node { id } } } } }`;
    for (const title of ["One", "Two", "Three"]) {
      const proposal = { agendaItemId: roundTable.agendaItemId, title, text: "Text." };
      const { recommendation } = await roundTable.heads.get("head-zm")!.execute("ProposeRecommendation", proposal);
      const posted: string[] = [];
      let isSnapshotTaken = false;
      const writing = [...roundTable.heads.values()].map(async (head) => {
        let isLast: boolean;
        do {
          isLast = isSnapshotTaken;
          const input = { recommendationId: recommendation.id, body: "remark" };
          posted.push((await head.execute("PostComment", input)).comment.id);
        } while (!isLast);
      });
      await eventually(() => posted.length >= 5);
      const { data } = await watcher.send(query, { id: roundTable.id, rec: recommendation.id });
      isSnapshotTaken = true;
      const snapshot: string[] = data.recommendation.comments.edges.map((edge: any) => edge.node.id);
      const events = eventsAfter(data.roundTable.liveCursor);
      await Promise.all(writing);
      await events.until(posted.length - snapshot.length);
      expect([...snapshot, ...eventsOf(events).map(({ comment }) => comment.id)].sort()).toEqual(posted.sort());
      events.stop();
    }
  });

  it("gets the cursor of each event and of the previous one in extensions.live", async () => {
    const query = "subscription S($id: ID!) { roundTableEvents(roundTableId: $id) { __typename } }";
    const events = watcher.subscribe(query, { id: roundTable.id });
    // Without a cursor a subscription starts with the next event. Nothing shows when it has started.
    await eventually(async () => (await post("remark")) !== "" && events.messages.length > 0);
    await post("remark");
    await events.until(2);
    const [one, two] = events.messages.map(({ extensions }) => extensions.live);
    expect(one).toEqual({ cursor: expect.any(String), previous: expect.any(String) });
    // The first message also contains the previous cursor, so a client can compare it with the state that it queried.
    expect(seqOf(one.previous)).toBe(seqOf(one.cursor) - 1);
    expect(two).toEqual({ cursor: expect.any(String), previous: one.cursor });
    expect(seqOf(two.cursor)).toBe(seqOf(one.cursor) + 1);
    events.stop();
  });

  it("does not receive the text of a comment that was withdrawn in the meantime", async () => {
    const after = await cursorNow();
    const commentId = await post("said too quickly");
    await roundTable.chair.mutate("withdrawComment", { commentId });
    const events = eventsAfter(after);
    await events.until(2);
    expect(eventsOf(events)[0]).toMatchObject({ comment: { id: commentId, body: null } });
    events.stop();
  });

  it("completes after the last event of a cancelled round table", async () => {
    const id = conference.roundTableIds.get("americas")!;
    const chair = await conference.as("facilitator-americas");
    const cursor = async (): Promise<string> =>
      (await chair.run("Room", { roundTableId: id })).data.roundTable.liveCursor;
    const before = await cursor();
    expect(await chair.mutate("cancelRoundTable", { roundTableId: id, reason: "No room" })).toMatchObject({
      __typename: "CancelRoundTableSuccess",
    });
    const counts: number[] = [];
    for (const after of [before, await cursor(), null]) {
      const watch = chair.subscribe(EVENTS, { id, after });
      expect(await watch.ended).toBeNull();
      counts.push(watch.messages.length);
    }
    expect(counts).toEqual([2, 0, 0]); // the programme, because its sitting is cancelled, too, and the round table
  });

  it("is rejected with CURSOR_EXPIRED if events after its cursor were deleted, and continues if only older ones were", async () => {
    const before = await cursorNow();
    await post("deleted");
    await post("deleted, too");
    const border = await cursorNow();
    await post("kept");
    await post("kept, too");
    const head = seqOf(border) + 2;
    const recorded = "SELECT FROM live_taken WHERE topic_id = $1 AND seq >= $2";
    await eventually(async () => (await server.sql(recorded, [roundTable.id, head])).length > 0);
    // pruneEvents() does the same once an hour.
    await server.sql(
      `WITH deleted AS (DELETE FROM live_event WHERE topic_id = $1 AND seq <= $2)
       UPDATE live_topic SET low_seq = $2 + 1 WHERE topic_id = $1`,
      [roundTable.id, seqOf(border)],
    );
    expect(await errorAfter(before)).toEqual({ code: "CURSOR_EXPIRED", earliest: head - 1, head });
    const events = eventsAfter(border);
    await events.until(2);
    expect(eventsOf(events).map(({ seq, comment }) => [seq, comment.body])).toEqual([
      [head - 1, "kept"],
      [head, "kept, too"],
    ]);
    events.stop();
  });

  it("is rejected with EPOCH_CHANGED if a restore removed its event, and continues from an earlier one", async () => {
    const start = await cursorNow();
    for (const body of ["a", "b", "c"]) await post(body);
    const events = eventsAfter(start);
    await events.until(3);
    events.stop();
    const [first, , last] = eventsOf(events).map(({ cursor }) => cursor as string);
    await restoreTopic(server, roundTable.id, seqOf(first!));
    for (const body of ["b2", "c2", "d2"]) await post(body);
    expect(await errorAfter(last!)).toEqual({ code: "EPOCH_CHANGED" });
    const rest = eventsAfter(first!);
    await rest.until(3);
    expect(eventsOf(rest).map(({ comment }) => comment.body)).toEqual(["b2", "c2", "d2"]);
    rest.stop();
  });
});

/**
 * Follows a round table with the standard graphql-ws client. Its connection breaks repeatedly, and it resumes with its
 * cursor.
 */
class Resumer {
  readonly seqs: number[] = [];
  connections = 0;
  private isBreaking = true;
  private socket: WebSocket | null = null;
  private readonly client;

  constructor(url: string, token: string, roundTableId: string, after: string) {
    const payload = {
      query: contractOperation("RoomEvents"),
      operationName: "RoomEvents",
      variables: { roundTableId, after },
    };
    this.client = createClient({
      url: url.replace(/^http/, "ws"),
      webSocketImpl: WebSocket,
      connectionParams: { authorization: `Bearer ${token}` },
      retryAttempts: Infinity,
      retryWait: () => sleep(2),
      on: { opened: (socket) => this.onOpened(socket as WebSocket) },
    });
    this.client.subscribe(payload, {
      next: ({ data, extensions }: any) => {
        this.seqs.push(data.roundTableEvents.seq);
        // graphql-ws sends the same payload object again when it reconnects.
        payload.variables.after = extensions.live.cursor;
        if (this.connections % 2 === 0) this.breakSoon();
      },
      error: (error) => console.error(error),
      complete: () => undefined,
    });
  }

  stopBreaking(): void {
    this.isBreaking = false;
  }

  /** `dispose()` waits for the handshake in progress, and throws if the last break has hit it. */
  async close(): Promise<void> {
    try {
      await this.client.dispose();
    } catch (error: any) {
      if (error.code !== 1006) throw error;
    }
  }

  /**
   * Every other connection breaks at a random moment, perhaps before its first event. The others break after an event.
   */
  private onOpened(socket: WebSocket): void {
    this.socket = socket;
    this.connections += 1;
    if (this.connections % 2 === 1) this.breakSoon();
  }

  private breakSoon(): void {
    const { socket } = this;
    setTimeout(() => {
      if (this.isBreaking) socket?.terminate();
    }, random.next() * 25);
  }
}
