import { once } from "node:events";
import { Agent, type IncomingMessage, request } from "node:http";
import type { Socket } from "node:net";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { gunzipSync } from "node:zlib";
import { type FieldNode, parse, print, visit } from "graphql";
import { type Client, createClient } from "graphql-ws";
import { WebSocket } from "ws";
import { overGraphqlWs } from "../../clients/sdk/graphql-ws.js";
import { followState, type Live, resume } from "../../clients/sdk/live.js";
import { webRequest } from "../operations.js";
import { DRAFTING_EVENTS, DRAFTING_TEXT, POSITIONS } from "./sitting-drafting-baseline.js";

/** The text does not pass through the web app's cache, so the page selects no `__typename`. */
const LIVE_TEXT = print(
  visit(parse(webRequest("LiveText", {}).query), {
    Field: ({ name }: FieldNode) => (name.value === "__typename" ? null : undefined),
  }),
);
const FRESH_TEXT = LIVE_TEXT.replace("subscription", "query").replace("liveRecommendation", "recommendation");

const RETRY_MS = 3_000;
const MAX_REFUSALS = 5_000;

/** Queries that pages send some time after events: once for several events, and one at a time. */
export class LateQueries {
  /** How many an overloaded server has refused. They are sent again. */
  refusals = 0;
  private readonly running: Promise<unknown>[] = [];
  private failure: Error | undefined;

  /** Returns the function that plans the query. The times are in milliseconds. */
  after(delay: number, spread: number, send: () => Promise<unknown>): () => void {
    let isPlanned = false;
    let last: Promise<unknown> = Promise.resolve();
    const plan = (pause: number): void => {
      if (isPlanned) return;
      isPlanned = true;
      last = Promise.all([sleep(pause), last]).then(async () => {
        isPlanned = false;
        await send().catch((error: Error) => {
          if (error.message.includes("UNAVAILABLE") && (this.refusals += 1) <= MAX_REFUSALS) plan(RETRY_MS);
          else this.failure = error;
        });
      });
      this.running.push(last);
    };
    return () => plan(delay + Math.random() * spread);
  }

  async finish(): Promise<void> {
    while (this.running.length > 0) await this.running.pop();
    if (this.failure) throw this.failure;
  }
}

/** The drafting screen of a phone. It follows a text through the SDK, on connections of its own. */
export class DraftingScreen {
  /** The newest result of `LiveText`. */
  result: unknown;
  live: Live | undefined;
  private readonly agent = new Agent({ keepAlive: true });
  private readonly connections = new Set<Socket>();
  private readonly sockets: Client;

  constructor(
    private readonly port: number,
    private readonly token: string,
    readonly locale: string,
  ) {
    const { connections } = this;
    let lastId = 0;
    this.sockets = createClient({
      url: `ws://127.0.0.1:${port}/graphql`,
      connectionParams: { authorization: `Bearer ${token}` },
      generateID: () => String((lastId += 1)),
      webSocketImpl: class extends WebSocket {
        constructor(url: string, protocol: string) {
          super(url, protocol);
          this.once("upgrade", ({ socket }) => connections.add(socket));
        }
      },
    });
  }

  get receivedBytes(): number {
    return [...this.connections].reduce((sum, { bytesRead }) => sum + bytesRead, 0);
  }

  follow(id: string): void {
    this.live = followState({
      subscribe: overGraphqlWs(this.sockets),
      query: LIVE_TEXT,
      variables: { id, locale: this.locale },
      onEvent: ({ data }) => (this.result = data),
    });
  }

  /** As release 0.3.0: positions, marks and the focus come in events, and any other event causes a query. */
  followWithQueries(id: string, roundTableId: string, queries: LateQueries): void {
    const load = (): Promise<{ roundTable: { liveCursor: string } }> => this.query(DRAFTING_TEXT, { id, roundTableId });
    const loadSoon = queries.after(100, 1_000, load);
    const stop = (): void => this.live?.stop();
    this.sockets.subscribe(
      { query: POSITIONS, variables: { roundTableId } },
      { next: () => undefined, error: stop, complete: stop },
    );
    this.live = resume<{ roundTableEvents: { __typename: string } }>({
      subscribe: overGraphqlWs(this.sockets),
      query: DRAFTING_EVENTS,
      variables: { id, roundTableId },
      load: async () => (await load()).roundTable.liveCursor,
      onEvent: ({ data }) => /^(Position|Paragraph)/.test(data!.roundTableEvents.__typename) || loadSoon(),
    });
  }

  freshResult(id: string): Promise<unknown> {
    return this.query(FRESH_TEXT, { id });
  }

  async close(): Promise<void> {
    this.live?.stop();
    this.agent.destroy();
    await this.sockets.dispose();
  }

  private async query<Data>(query: string, variables: object): Promise<Data> {
    const headers = {
      "accept-encoding": "gzip",
      "content-type": "application/json",
      authorization: `Bearer ${this.token}`,
    };
    const sent = request(`http://127.0.0.1:${this.port}/graphql`, { method: "POST", agent: this.agent, headers });
    sent.end(JSON.stringify({ query, variables: { ...variables, locale: this.locale } }));
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    this.connections.add(response.socket);
    const bytes = await buffer(response);
    const text = String(response.headers["content-encoding"] ? gunzipSync(bytes) : bytes);
    const { data, errors } = JSON.parse(text) as { data: Data; errors?: unknown };
    if (errors) throw new Error(JSON.stringify(errors));
    return data;
  }
}
