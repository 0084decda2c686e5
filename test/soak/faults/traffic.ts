import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "@jest/globals";
import { createClient } from "graphql-ws";
import { WebSocket } from "ws";
import { createLiveClient, overGraphqlWs } from "../../../clients/sdk/graphql-ws.js";
import { resume } from "../../../clients/sdk/live.js";
import { QUOTAS } from "../../../src/domain/quotas.rules.js";
import type { Client } from "../../support/client.js";
import { buildConference, type TestConference } from "../../support/conference.js";
import { eventually } from "../../support/eventually.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../../support/open-round-table.js";
import { rulesWith } from "../../support/rules.js";
import type { Installation } from "./installation.js";

/** The service must be back this long after a fault has ended. */
export const RECOVERY_MS = 10_000;
/** The pause of each writer between two requests. */
const PAUSE_MS = 50;
/** A request that takes longer counts as hanging. */
const HANG_MS = 30_000;

interface Write {
  readonly client: Client;
  readonly mutation: "postComment" | "castVote" | "changeVote";
  readonly input: { readonly idempotencyKey: string; readonly [name: string]: string };
  /** The result with which the server acknowledged the write. */
  result?: unknown;
  wasRefused?: boolean;
}

/** Four delegations that keep commenting and changing their votes, and a subscriber that uses the SDK. */
export class Traffic {
  /** The code of each error that a writer received. */
  readonly refusals: string[] = [];
  /** How long the slowest request took, in milliseconds. */
  slowest = 0;
  /** The number of acknowledged writes of each writer. */
  private readonly progress: number[] = [];
  private readonly writes: Write[] = [];
  private readonly writers: Promise<void>[];
  private isWriting = true;
  private isAborted = false;

  private constructor(
    private readonly installation: Installation,
    readonly conference: TestConference,
    readonly roundTable: OpenRoundTable,
    readonly ballotId: string,
    readonly subscriber: Subscriber,
  ) {
    // With several servers, the writers use them in turn, with tokens of the first one.
    const { nodes } = installation;
    this.writers = [...roundTable.heads.values()].map(({ token }, index) =>
      this.keepWriting(installation.client(token, nodes[index % nodes.length]!.url), index),
    );
  }

  /** Imports a conference, opens a ballot, and resolves when each writer has voted. The subscriber uses the last server. */
  static async start(installation: Installation): Promise<Traffic> {
    const rules = rulesWith({ code: "FAULTS" });
    const conference = await buildConference(installation, { africanDelegations: 4, rules });
    const roundTable = await openRoundTable(conference);
    const ballotId = await openBallot(roundTable);
    const { token } = await conference.as("rapporteur-africa");
    const subscriber = subscribe(installation.client(token, installation.nodes.at(-1)!.url), roundTable.id);
    let traffic: Traffic | undefined;
    try {
      await eventually(() => subscriber.loads.length > 0, HANG_MS);
      traffic = new Traffic(installation, conference, roundTable, ballotId, subscriber);
      await traffic.waitForWrites();
      return traffic;
    } catch (error) {
      await (traffic ?? subscriber).stop(); // they would retry forever, and Jest would never end
      throw error;
    }
  }

  get acknowledged(): number {
    return this.progress.reduce((sum, count) => sum + count, 0);
  }

  /** Waits until the server has acknowledged a further vote and a further comment of each writer. */
  waitForWrites(milliseconds = HANG_MS): Promise<void> {
    const before = [...this.progress];
    const hasWritten = (): boolean => this.progress.every((count, index) => count >= before[index]! + 2);
    return eventually(hasWritten, milliseconds, "a write of everybody").catch((error: Error) => {
      throw new Error(`${error.message}. The last refusals: ${this.refusals.slice(-4).join(", ")}`);
    });
  }

  /** Call this when the fault has ended. Expects that everybody can write and that all servers are ready in time. */
  async expectRecovery(): Promise<void> {
    const endedAt = performance.now();
    const ready = this.installation.nodes.map((node) =>
      eventually(async () => (await node.readiness()) === "200 ok", RECOVERY_MS, "readiness"),
    );
    const writing = this.waitForWrites(RECOVERY_MS).then(() => performance.now() - endedAt);
    const [milliseconds] = await Promise.all([writing, ...ready]);
    process.stdout.write(`${expect.getState().currentTestName}: back after ${Math.round(milliseconds)} ms\n`);
  }

  /** Ends the traffic and the ballot, and checks everything that must hold after any fault. Returns the output of `recount`. */
  async finish(): Promise<string> {
    this.isWriting = false;
    await Promise.all(this.writers);
    expect(this.refusals.filter((code) => code !== "UNAVAILABLE")).toEqual([]);
    expect(this.slowest).toBeLessThan(HANG_MS);
    for (const write of this.writes.filter(({ wasRefused }) => wasRefused))
      expect(await send(write)).toEqual({ result: write.result });
    await this.expectStoredOnce();
    const closed = await this.roundTable.chair.execute("CloseBallot", { ballotId: this.ballotId });
    expect(closed.__typename).toBe("CloseBallotSuccess");
    await this.expectAllEvents();
    return this.installation.expectCleanRecords(this.conference.id);
  }

  /** For afterEach: ends the traffic, even if the test failed. */
  async stop(): Promise<void> {
    this.isWriting = false;
    this.isAborted = true;
    await this.subscriber.stop();
  }

  /** Sends each write again with the same idempotency key until the server acknowledges it. */
  private async keepWriting(client: Client, index: number): Promise<void> {
    this.progress[index] = 0;
    for (let count = 0; this.isWriting; count += 1) {
      const write = this.nextWrite(client, count);
      this.writes.push(write);
      while (!write.result && !this.isAborted) {
        const sentAt = performance.now();
        const { result, refusal } = await send(write);
        this.slowest = Math.max(this.slowest, performance.now() - sentAt);
        if (refusal) this.refusals.push(refusal);
        else this.progress[index] = count + 1;
        Object.assign(write, refusal ? { wasRefused: true } : { result });
        await sleep(PAUSE_MS);
      }
    }
  }

  private nextWrite(client: Client, count: number): Write {
    const idempotencyKey = randomUUID();
    const { recommendationId } = this.roundTable;
    // A person can change a vote only so often.
    if (count % 2 === 1 || count / 2 >= QUOTAS.votesOfPerson) {
      const body = `${idempotencyKey} ${"A long comment soon needs another page on the disk. ".repeat(20)}`;
      return { client, mutation: "postComment", input: { recommendationId, body, idempotencyKey } };
    }
    const input = { ballotId: this.ballotId, choice: count % 4 === 0 ? "FOR" : "AGAINST", idempotencyKey };
    return { client, mutation: count === 0 ? "castVote" : "changeVote", input };
  }

  private async expectStoredOnce(): Promise<void> {
    const stored = await this.installation.sql<{ write: string }>(
      `SELECT left(body, 36) AS write FROM comment WHERE round_table_id = $1
       UNION ALL SELECT client_mutation_id || choice FROM vote_record WHERE ballot_id = $2`,
      [this.roundTable.id, this.ballotId],
    );
    const sent = this.writes.map(({ input }) => input.idempotencyKey + (input["choice"] ?? ""));
    expect(stored.map(({ write }) => write).sort()).toEqual(sent.sort());
  }

  /** The subscriber has received each event once and in order, without loading the round table again. */
  private async expectAllEvents(): Promise<void> {
    const { numbers, loads, problems } = this.subscriber;
    const newest = "SELECT last_seq::int AS last FROM live_topic WHERE topic_id = $1";
    const [{ last }] = await this.installation.sql(newest, [this.roundTable.id]);
    await eventually(() => numbers.at(-1) === last, HANG_MS, "the last event");
    expect(numbers.length).toBeGreaterThan(this.writes.length);
    expect(numbers).toEqual(numbers.map((_, index) => numbers[0]! + index));
    expect(loads).toEqual(["START"]);
    // 1013 means that the token of a new socket could not be checked.
    expect(problems.filter((code) => code !== "UNAVAILABLE" && code !== "CLOSE_1013")).toEqual([]);
  }
}

/** Returns the result, or the code of the error. */
async function send({ client, mutation, input }: Write): Promise<{ result?: unknown; refusal?: string }> {
  const fields = mutation === "postComment" ? "comment { id }" : "castAt";
  try {
    const result = await client.mutate(mutation, input, fields);
    return result.code ? { refusal: result.code } : { result };
  } catch (error) {
    return { refusal: /"code":"(\w+)"/.exec(String(error))?.[1] ?? String(error) };
  }
}

export interface Subscriber {
  /** The `seq` of each event. */
  readonly numbers: number[];
  /** Why the SDK loaded the round table, each time. */
  readonly loads: string[];
  /** The codes of all errors in events, and of all reasons for which the SDK subscribed again. */
  readonly problems: string[];
  /** How often the server has answered a ping. */
  readonly pongs: number;
  stop(): Promise<void>;
}

/** Follows a round table with the SDK, from the cursor `after` or else from now on. */
export function subscribe(client: Client, id: string, after?: string): Subscriber {
  const [numbers, loads, problems]: [number[], string[], string[]] = [[], [], []];
  const socket = createLiveClient((options) => createClient({ ...options, lazyCloseTimeout: 0 }), {
    url: client.url.replace("http", "ws"),
    token: () => client.token!,
    webSocketImpl: WebSocket,
    ping: { every: 700, answerWithin: HANG_MS },
  });
  let pongs = 0;
  socket.on("pong", () => (pongs += 1));
  const live = resume<{ roundTableEvents: { seq: number } }>({
    subscribe: overGraphqlWs(socket),
    query: `subscription Events($id: ID!, $after: String) {
      roundTableEvents(roundTableId: $id, after: $after) { seq ... on CommentPostedEvent { comment { id } } } }`,
    variables: { id },
    after: after ?? null,
    load: async (why) => {
      const cursor = await liveCursorOf(client, id);
      loads.push(why);
      return cursor;
    },
    onEvent: ({ data, errors }) => {
      problems.push(...errors.map(({ message }) => message));
      if (data) numbers.push(data.roundTableEvents.seq);
    },
    onState: (_state, why) => void (why && problems.push(why.code)),
  });
  return {
    numbers,
    loads,
    problems,
    get pongs() {
      return pongs;
    },
    stop: async () => {
      live.stop();
      await socket.dispose();
    },
  };
}

export async function liveCursorOf(client: Client, id: string): Promise<string> {
  const { data } = await client.send("query Cursor($id: ID!) { roundTable(id: $id) { liveCursor } }", { id });
  return data.roundTable.liveCursor;
}
