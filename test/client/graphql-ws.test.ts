import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import type { Client, ClientOptions } from "graphql-ws";
import { createLiveClient, liveClientOptions, withConnection } from "../../clients/sdk/graphql-ws.js";
import type { Sink } from "../../clients/sdk/live.js";

/** The part of a graphql-ws client that the SDK uses. */
class FakeClient {
  terminated = 0;
  private readonly listeners: [string, (...values: unknown[]) => void][] = [];

  readonly client = {
    on: (event: string, listener: (...values: unknown[]) => void) => {
      this.listeners.push([event, listener]);
      return () => undefined;
    },
    terminate: () => void (this.terminated += 1),
  } as unknown as Client;

  emit(event: string, ...values: unknown[]): void {
    for (const [name, listener] of this.listeners) if (name === event) listener(...values);
  }
}

describe("liveClientOptions", () => {
  const settings = (token: (rejected: boolean) => string | null) =>
    liveClientOptions({ url: "wss://x/graphql", token });
  const paramsOf = ({ connectionParams }: ClientOptions) => (connectionParams as () => Promise<unknown>)();

  it("requests a token for each connection, and a new one after 4401", async () => {
    const rejections: boolean[] = [];
    const options = settings((rejected) => {
      rejections.push(rejected);
      return `token ${rejections.length}`;
    });
    expect(await paramsOf(options)).toEqual({ authorization: "Bearer token 1" });
    options.on!.closed!({ code: 1006, reason: "" });
    await paramsOf(options);
    options.on!.closed!({ code: 4401, reason: "" });
    await paramsOf(options);
    options.on!.closed!({ code: 4005, reason: "token() failed, the network was away" });
    await paramsOf(options);
    options.on!.connected!(null, undefined, false);
    await paramsOf(options);
    expect(rejections).toEqual([false, false, true, true, false]);
  });

  it("retries without limit, also if the first connection fails, but not without a token", async () => {
    const options = settings(() => null);
    expect(options.retryAttempts).toBe(Infinity);
    expect(options.shouldRetry!({ type: "error" })).toBe(true);
    const signedOut = await paramsOf(options).catch((error: unknown) => error);
    expect(signedOut).toMatchObject({ code: "SIGNED_OUT" });
    expect(options.shouldRetry!(signedOut)).toBe(false);
  });

  it("does not retry an error while the connection is open", () => {
    const options = settings(() => "token");
    const error = new Error("The socket cannot send.");
    options.on!.connected!(null, undefined, false);
    expect(() => options.shouldRetry!(error)).toThrow(expect.objectContaining({ code: "NOT_SENT", cause: error }));
    for (const end of [options.on!.error!, options.on!.closed!]) {
      options.on!.connected!(null, undefined, false);
      end(error);
      expect(options.shouldRetry!(error)).toBe(true);
    }
  });

  it("retries after a close although a program has replaced the listener for it", () => {
    const options = settings(() => "token");
    options.on!.connected!(null, undefined, false);
    expect(options.shouldRetry!({ code: 1006, reason: "" })).toBe(true);
  });

  it("waits between half a second and a limit that grows to ten seconds", async () => {
    jest.useFakeTimers();
    const waits = jest.spyOn(globalThis, "setTimeout");
    const options = settings(() => "token");
    // All 100 longest delays stay below seven seconds with a probability of (6.5 / 9.5)^100 = 3e-17.
    for (let turn = 0; turn < 800; turn += 1) void options.retryWait!(turn % 8);
    const delays = waits.mock.calls.map(([, wait]) => wait!);
    const of = (retries: number) => delays.filter((_, index) => index % 8 === retries);
    jest.useRealTimers();
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(500);
    expect(Math.max(...of(0))).toBeLessThanOrEqual(1_000);
    expect(Math.max(...of(7))).toBeLessThanOrEqual(10_000);
    expect(Math.max(...of(7))).toBeGreaterThan(7_000);
    expect(new Set(delays).size).toBeGreaterThan(600);
  });

  it("numbers subscriptions from 1", () => {
    const { generateID } = settings(() => "token");
    expect([1, 2, 3].map(() => generateID!({ query: "" }))).toEqual(["1", "2", "3"]);
  });
});

describe("createLiveClient", () => {
  beforeEach(() => void jest.useFakeTimers());
  afterEach(() => void jest.useRealTimers());

  it("closes a connection if nothing arrives within five seconds after a ping", () => {
    const fake = new FakeClient();
    createLiveClient(() => fake.client, { url: "wss://x/graphql", token: () => "token" });
    fake.emit("ping", false);
    jest.advanceTimersByTime(4_900);
    fake.emit("message", { type: "pong" });
    jest.advanceTimersByTime(60_000);
    expect(fake.terminated).toBe(0);
    fake.emit("ping", true);
    jest.advanceTimersByTime(60_000);
    expect(fake.terminated).toBe(0);
    fake.emit("ping", false);
    jest.advanceTimersByTime(5_000);
    expect(fake.terminated).toBe(1);
  });
});

describe("withConnection", () => {
  const connect = () => {
    const fake = new FakeClient();
    const calls: string[] = [];
    const sink = {
      opened: () => void calls.push("opened"),
      lost: (event: { code: number }) => void calls.push(`lost ${event.code}`),
    } as unknown as Sink;
    const subscribe = withConnection<string>(fake.client, () => () => void calls.push("unsubscribed"));
    return { fake, calls, sink, subscribe: () => subscribe({ query: "", variables: {} }, sink) };
  };

  it("reports when the connection opens or is already open, and when it is lost", () => {
    const { fake, calls, subscribe } = connect();
    const unsubscribe = subscribe();
    fake.emit("connected");
    fake.emit("closed", { code: 1012, reason: "" });
    expect(calls.splice(0)).toEqual(["opened", "lost 1012"]);
    fake.emit("connected");
    unsubscribe();
    expect(calls.splice(0)).toEqual(["opened", "unsubscribed"]);
    subscribe();
    expect(calls).toEqual(["opened"]);
  });

  it("does not report failed attempts, except for 44xx, after which the client does not retry", () => {
    const { fake, calls, subscribe } = connect();
    subscribe();
    fake.emit("closed", { code: 1006, reason: "" });
    expect(calls).toEqual([]);
    fake.emit("closed", { code: 4401, reason: "" });
    expect(calls).toEqual(["lost 4401"]);
  });

  it("reports a connection at the first message if it was opened earlier, and nothing after unsubscribing", () => {
    const { fake, calls, subscribe } = connect();
    const unsubscribe = subscribe();
    fake.emit("message", { type: "connection_ack" });
    expect(calls).toEqual([]);
    fake.emit("message", { type: "pong" });
    fake.emit("message", { type: "pong" });
    unsubscribe();
    fake.emit("closed", { code: 1006, reason: "" });
    expect(calls).toEqual(["opened", "unsubscribed"]);
  });
});
