import { type ClientOptions, WebSocket } from "ws";
import { EVENTS_SUBSCRIPTION, type ReceivedEvent, toReceivedEvent } from "./received-events.js";
import { random } from "./seed.js";

/**
 * A subscriber without graphql-ws. It follows a round table, reconnects after a lost connection, and resumes after the
 * last event that it received.
 */
export class Follower {
  readonly events: ReceivedEvent[] = [];
  /** Connections that were lost or not established. */
  reconnects = 0;
  /** Connections that resumed after the last received event. The first connection does not count. */
  resumes = -1;
  /** The code of the error that ended the subscription; null if there was none. */
  errorCode: string | null = null;
  completed = false;
  /** Events that arrived after the end of the subscription. */
  eventsAfterEnd = 0;
  /** The close code of each connection that has ended; 1006 if it was lost or not established. */
  readonly closeCodes: number[] = [];
  private ws: WebSocket | null = null;
  private stopped = false;

  constructor(
    private readonly urlOf: () => string,
    private readonly token: string,
    private readonly roundTableId: string,
    private after: string,
    private readonly options: ClientOptions = { handshakeTimeout: 2_000 },
  ) {
    this.connect();
  }

  get seqs(): number[] {
    return this.events.map((event) => event.seq);
  }

  get closeCode(): number | null {
    return this.closeCodes.at(-1) ?? null;
  }

  /** Breaks the connection like a network failure. The follower reconnects. */
  disconnect(): void {
    this.ws?.terminate();
  }

  stop(): void {
    this.stopped = true;
    this.ws?.terminate();
  }

  private get hasEnded(): boolean {
    return this.errorCode !== null || this.completed;
  }

  private connect(): void {
    if (this.stopped || this.hasEnded) return;
    const ws = new WebSocket(this.urlOf().replace(/^http/, "ws"), "graphql-transport-ws", this.options);
    this.ws = ws;
    ws.on("error", () => undefined);
    ws.once("open", () =>
      ws.send(JSON.stringify({ type: "connection_init", payload: { authorization: `Bearer ${this.token}` } })),
    );
    ws.on("message", (data) => this.handle(ws, JSON.parse(String(data as Buffer))));
    ws.once("close", (code) => {
      this.closeCodes.push(code);
      if (this.stopped || this.hasEnded || code === 4401) return;
      this.reconnects += 1;
      setTimeout(() => this.connect(), 5 + random.next() * 30);
    });
  }

  private handle(ws: WebSocket, message: any): void {
    if (ws !== this.ws) return;
    if (message.type === "connection_ack") {
      const payload = { query: EVENTS_SUBSCRIPTION, variables: { id: this.roundTableId, after: this.after } };
      ws.send(JSON.stringify({ id: "1", type: "subscribe", payload }));
      this.resumes += 1;
    }
    const errors = message.type === "error" ? message.payload : message.payload?.errors;
    if (message.type === "next" && this.hasEnded) this.eventsAfterEnd += 1;
    if (errors) this.errorCode = errors[0].extensions.code as string;
    if (message.type === "complete" && !this.errorCode) this.completed = true;
    if (message.type !== "next" || errors) return;
    this.events.push(toReceivedEvent(message.payload.data.roundTableEvents));
    this.after = message.payload.data.roundTableEvents.cursor as string;
  }
}
