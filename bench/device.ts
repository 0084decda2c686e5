import { randomUUID } from "node:crypto";
import { once } from "node:events";
import http, { type IncomingMessage } from "node:http";
import https from "node:https";
import type { Socket } from "node:net";
import { gunzipSync } from "node:zlib";
import { WebSocket } from "ws";
import { ACCESS_TOKEN_SECONDS } from "../src/platform/auth/tokens.js";
import { webRequest } from "./operations.js";

/** As in the web app. */
const PING_MS = 5_000;
/** Shorter than the server's limit, so that no request is sent on a connection that it is closing. */
const IDLE_MS = 55_000;
const PAST_WARNING = { rejectUnauthorized: false };

/** A phone or screen with the web app: its own HTTP connections and one WebSocket. It sends the web app's documents. */
export class Device {
  /** Receives each message of the first subscription as text. Parsing all of them would take the server's CPU. */
  onEvent: (message: string) => void = () => undefined;
  /** Why a subscription has failed; null if none has. */
  failure: string | null = null;
  private readonly agent: http.Agent;
  private socket: WebSocket | undefined;
  private pingTimer: NodeJS.Timeout | undefined;
  private readonly connections = new Set<Socket>();
  private session: { readonly accessCode: string; readonly since: number } | null = null;
  private lastId = 0;
  private readonly listeners = new Map<string, (message: string) => void>();

  constructor(
    readonly port: number,
    /** Empty before the sign-in. */
    public token: string,
    readonly locale = "EN",
    /** The checkout whose documents it sends; by default this one. */
    private readonly root?: string,
    readonly isEncrypted = false,
  ) {
    const { Agent } = isEncrypted ? https : http;
    this.agent = new Agent({ keepAlive: true, maxSockets: 6, timeout: IDLE_MS, ...PAST_WARNING });
  }

  /** All that the server has sent to this device, with the headers of HTTP and WebSocket. */
  get receivedBytes(): number {
    return [...this.connections].reduce((sum, { bytesRead }) => sum + bytesRead, 0);
  }

  async signIn(accessCode: string): Promise<void> {
    this.token = (await this.send<{ accessToken: string }>("WebSignIn", { input: { accessCode } })).accessToken;
    this.session = { accessCode, since: performance.now() };
  }

  /** Signs in again if half of the token's time is over. */
  async renewToken(): Promise<void> {
    if (!this.session || performance.now() - this.session.since < (ACCESS_TOKEN_SECONDS * 1_000) / 2) return;
    this.token = "";
    await this.signIn(this.session.accessCode);
  }

  /** Sends a mutation with a new idempotency key. */
  mutate<Result>(name: string, input: object): Promise<Result> {
    return this.send(name, { input: { idempotencyKey: randomUUID(), ...input }, locale: this.locale });
  }

  /** Sends an operation and returns its only root field. Throws after errors, and if a mutation is refused. */
  send<Result>(name: string, variables: object): Promise<Result> {
    return this.request(webRequest(name, variables, this.token, this.root).query, variables, name);
  }

  /** The same with any document. */
  async request<Result>(query: string, variables: object, operationName?: string): Promise<Result> {
    const headers = {
      accept: "application/graphql-response+json, application/json",
      "accept-encoding": "gzip, deflate, br",
      "content-type": "application/json",
      ...(this.token && { authorization: `Bearer ${this.token}` }),
    };
    const sent = (this.isEncrypted ? https : http).request(this.urlFor("http"), {
      method: "POST",
      agent: this.agent,
      headers,
    });
    const [response] = (await once(sent.end(JSON.stringify({ query, operationName, variables })), "response")) as [
      IncomingMessage,
    ];
    this.connections.add(response.socket);
    // A stream consumer would cost much more CPU.
    const chunks: Buffer[] = [];
    await once(
      response.on("data", (chunk: Buffer) => chunks.push(chunk)),
      "end",
    );
    const bytes = Buffer.concat(chunks);
    const text = String(response.headers["content-encoding"] ? gunzipSync(bytes) : bytes);
    const { data, errors } = JSON.parse(text) as { data?: Record<string, { __typename: string }>; errors?: unknown };
    const [result] = Object.values(data ?? {});
    if (errors || !result || ("input" in variables && !result.__typename.endsWith("Success")))
      throw new Error(`${operationName ?? query}: ${text.slice(0, 300)}`);
    return result as Result;
  }

  async connect(): Promise<void> {
    const socket = (this.socket = new WebSocket(this.urlFor("ws"), "graphql-transport-ws", PAST_WARNING));
    socket.once("upgrade", (response) => this.connections.add(response.socket));
    await once(socket, "open");
    socket.send(JSON.stringify({ type: "connection_init", payload: { authorization: `Bearer ${this.token}` } }));
    await once(socket, "message");
    socket.on("close", (code) => (this.failure ??= `The socket was closed with ${code}.`));
    socket.on("message", (data: Buffer) => {
      const message = String(data);
      if (message.includes('"errors":') || message.includes('"type":"error"')) this.failure ??= message;
      else if (message.startsWith('{"id":"1"')) this.onEvent(message);
      else this.listeners.get(message.slice('{"id":"'.length, message.indexOf('",')))?.(message);
    });
    const ping = (): void => {
      socket.send('{"type":"ping"}');
      this.pingTimer = setTimeout(ping, PING_MS).unref();
    };
    this.pingTimer = setTimeout(ping, Math.random() * PING_MS).unref();
  }

  /** Returns a function that ends the subscription. */
  subscribe(name: string, variables: object, onMessage?: (message: string) => void): () => void {
    const { query, operationName } = webRequest(name, variables, this.token, this.root);
    return this.start({ query, operationName, variables }, onMessage);
  }

  /** The same with any request. */
  start(payload: object, onMessage?: (message: string) => void): () => void {
    const id = String((this.lastId += 1));
    if (onMessage) this.listeners.set(id, onMessage);
    this.socket!.send(JSON.stringify({ id, type: "subscribe", payload }));
    return () => this.socket!.send(JSON.stringify({ id, type: "complete" }));
  }

  close(): void {
    clearTimeout(this.pingTimer);
    this.socket?.terminate();
    this.agent.destroy();
  }

  private urlFor(scheme: "http" | "ws"): string {
    return `${scheme}${this.isEncrypted ? "s" : ""}://127.0.0.1:${this.port}/graphql`;
  }
}
