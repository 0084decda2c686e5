import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { LiveStore } from "../../clients/sdk/store.js";

beforeEach(() => {
  jest.useFakeTimers();
  jest.spyOn(console, "warn").mockImplementation(() => undefined);
});
afterEach(() => {
  jest.useRealTimers();
  jest.restoreAllMocks();
});

const pass = (milliseconds = 0) => jest.advanceTimersByTimeAsync(milliseconds);
const refusal = (code: string, more = {}) => [{ message: code, extensions: { code, ...more } }];

/** A store of letters, whose queries and subscriptions the test answers. The event "?" needs a query. */
function follow(options: object = {}) {
  const queries: any[] = [];
  const subscriptions: any[] = [];
  const subscribe = ({ variables }: any, sink: any) => {
    const subscription = { sink, after: variables.after, last: variables.after, isOpen: true };
    subscriptions.push(subscription);
    sink.opened();
    return () => void (subscription.isOpen = false);
  };
  const store = new LiveStore<string, string>({
    load: (signal, extend) =>
      new Promise((resolve, reject) => queries.push({ signal, extend, resolve, reject, at: Date.now() })),
    subscription: { subscribe, query: "subscription ($after: String)" },
    apply: (data, events) => [...new Set([...data, ...events])].join("").replace("?", ""),
    needsLoad: (event) => event === "?",
    ...options,
  });
  const drawn = jest.fn();
  return {
    store,
    queries,
    subscriptions,
    drawn,
    leave: store.subscribe(drawn),
    state: store.getState,
    respond: (data: string, cursor = "c") => (queries.at(-1).resolve({ data, cursor }), pass()),
    fail: (error: unknown = new TypeError("Failed to fetch")) => (queries.at(-1).reject(error), pass()),
    end: (code: string) => (subscriptions.at(-1).sink.error(refusal(code)), pass()),
    send: (data: string | null, errors: object[] = []) => {
      const one = subscriptions.at(-1);
      one.sink.next({ data, errors, extensions: { live: { previous: one.last, cursor: (one.last += "+") } } });
      return pass();
    },
  };
}

it("warns once of a refused document, and keeps trying", async () => {
  const { end, state, subscriptions } = follow({ load: undefined, apply: undefined });
  for (const code of ["RATE_LIMITED", "GRAPHQL_VALIDATION_FAILED", "GRAPHQL_VALIDATION_FAILED"]) {
    await pass(600_000);
    await end(code);
  }
  expect(subscriptions).toHaveLength(3);
  expect(jest.mocked(console.warn).mock.calls).toEqual([
    [expect.stringContaining("refused: GRAPHQL_VALIDATION_FAILED")],
  ]);
  expect(state()).toMatchObject({ ended: null, problem: { code: "GRAPHQL_VALIDATION_FAILED" } });
});

describe("a store with a query and events", () => {
  it("subscribes from the cursor of the query, and draws close events together", async () => {
    const { respond, send, state, subscriptions } = follow({ interval: 100 });
    await respond("a", "start");
    for (const letter of "bcd") await send(letter);
    expect(state()).toMatchObject({ data: "ab", isCurrent: true, isBehind: false });
    await pass(100);
    expect([state().data, subscriptions.map(({ after }) => after)]).toEqual(["abcd", ["start"]]);
  });

  it("keeps the events and own changes that overtake a query, and asks again for what they lack", async () => {
    const { store, respond, send, state, queries } = follow();
    await respond("a");
    for (const event of "??") await send(event);
    expect(state()).toMatchObject({ isCurrent: false, isBehind: false });
    await pass(300);
    for (const event of "c?") await send(event);
    store.change((data) => `${data}!`);
    await pass(1_000);
    expect(queries).toHaveLength(2);
    await respond("ab");
    expect(state()).toMatchObject({ data: "abc!", isCurrent: false });
    await pass(300);
    await respond("abcd");
    expect(state()).toMatchObject({ data: "abcd", isCurrent: true, loadCount: 3 });
  });

  it.each([
    [0, [500, 500, 500, 500, 500, 500]],
    [1, [1_000, 2_000, 4_000, 8_000, 10_000, 10_000]],
  ])("repeats a failed query, and is behind until then (random number %i)", async (random, pauses) => {
    jest.spyOn(Math, "random").mockReturnValue(random);
    const { store, respond, fail, state, queries } = follow();
    await respond("a");
    store.reload();
    for (const pause of pauses) {
      await fail();
      await pass(pause);
      expect(queries.at(-1).at - queries.at(-2).at).toBe(pause);
      expect(state()).toMatchObject({ data: "a", isBehind: true, isCurrent: false });
    }
    await respond("ab");
    expect(state()).toMatchObject({ data: "ab", isBehind: false, isCurrent: true, problem: null });
  });

  it.each([[refusal("UNAVAILABLE", { retryAfterSeconds: 5 })], [refusal("LIMIT_EXCEEDED")]])(
    "waits longer after %j",
    async (errors) => {
      const { fail, queries } = follow();
      await fail(errors);
      await pass(4_999);
      expect(queries).toHaveLength(1);
      await pass(5_001);
      expect(queries).toHaveLength(2);
    },
  );

  it("gives up a query without an answer, ignores its late result, and gives the next one more time", async () => {
    const { respond, state, queries } = follow();
    await pass(4_000);
    expect(state()).toMatchObject({ isBehind: true, problem: null });
    await pass(7_000);
    expect([queries[0].signal.aborted, state().problem?.code]).toEqual([true, "NO_RESPONSE"]);
    await pass(19_000);
    queries[1].extend();
    await pass(19_000);
    await respond("new");
    queries[0].resolve({ data: "old", cursor: "c" });
    await pass();
    expect([state().data, queries.length]).toEqual(["new", 2]);
  });

  it("spreads the queries of a room", async () => {
    jest.spyOn(Math, "random").mockReturnValue(0.5);
    const { respond, send, queries } = follow({ spread: 2_000 });
    await respond("a");
    await send("?");
    await pass(3_000);
    expect(queries[1].at - queries[0].at).toBe(1_300);
  });

  it.each(["CURSOR_EXPIRED", "GRAPHQL_VALIDATION_FAILED"])("starts again from a new query after %s", async (code) => {
    const { respond, end, state, subscriptions } = follow();
    await respond("a", "first");
    await end(code);
    await pass(9_999);
    expect(state()).toMatchObject({ isBehind: true, ended: null });
    await respond("ab", "second");
    expect(subscriptions.map(({ after }) => after)).toEqual(["first", "second"]);
    expect(state()).toMatchObject({ data: "ab", isCurrent: true, isBehind: false });
  });

  it("waits longer after each refusal of its subscription", async () => {
    jest.spyOn(Math, "random").mockReturnValue(1);
    const { respond, end, queries } = follow();
    for (const pause of [10_000, 20_000, 40_000, 60_000]) {
      await respond("a");
      await end("LIMIT_EXCEEDED");
      await pass(pause);
      expect(queries.at(-1).at - queries.at(-2).at).toBe(pause);
    }
  });

  it("loads again after an event that the server could not read", async () => {
    const { respond, send, queries } = follow();
    await respond("a");
    await send(null, refusal("INTERNAL_SERVER_ERROR"));
    await pass(300);
    expect(queries).toHaveLength(2);
  });

  it("ends with the admission, until it is reloaded", async () => {
    const { store, respond, end, state, queries } = follow();
    await respond("a");
    await end("REVOKED");
    await pass(60_000);
    expect([state().ended, state().isCurrent, queries.length]).toEqual(["REVOKED", false, 1]);
    store.reload();
    await respond("b");
    expect(state()).toMatchObject({ data: "b", ended: null, isCurrent: true });
  });

  it("refuses options with which it would lose events", () => {
    expect(() => follow({ load: undefined })).toThrow("needs load");
    expect(() => follow({ subscription: { query: "subscription { x }" } })).toThrow("needs $after");
  });

  it("names a missing cursor", async () => {
    const { respond, state } = follow();
    await respond("a", "");
    expect(state().problem?.message).toMatch(/must return \{ data, cursor \}/);
  });

  it.each([undefined, { title: "The data itself" }])("names the slip of a load that returns %j", async (result) => {
    const { state } = follow({ load: async () => result });
    await pass();
    expect(state()).toMatchObject({ ended: null, problem: { message: "load must return { data } or null." } });
  });

  it("keeps its data if apply returns nothing, and says so", async () => {
    const { respond, send, state } = follow({ apply: () => undefined });
    await respond("a");
    await send("b");
    expect(state()).toMatchObject({ data: "a", isBehind: true, problem: { message: "apply must return the data." } });
  });

  it("stops with its last listener, and continues with the next one", async () => {
    const { store, leave, respond, send, queries, subscriptions } = follow();
    await respond("a");
    await send("b");
    leave();
    await pass();
    expect([subscriptions[0].isOpen, jest.getTimerCount()]).toEqual([false, 0]);
    store.subscribe(() => undefined);
    await pass();
    expect([subscriptions[1].after, queries.length]).toEqual(["c+", 1]);
  });
});

it("a store takes the events of its parent, also without listeners, and loads when that has loaded", async () => {
  const parent = follow();
  await parent.respond("p");
  const child = follow({ subscription: undefined, parent: parent.store });
  await parent.send("b");
  await child.respond("a");
  child.leave();
  await parent.send("c");
  child.store.subscribe(() => undefined);
  expect(child.state()).toMatchObject({ data: "abc", isCurrent: true });
  parent.store.reload();
  await parent.respond("q");
  expect(child.queries).toHaveLength(2);
});

it("a store of states is current only from the first message of each connection", async () => {
  const { send, state, subscriptions } = follow({ load: undefined, apply: undefined });
  await pass();
  await send("old words");
  expect(state()).toMatchObject({ data: "old words", isCurrent: true });
  subscriptions[0].sink.lost({ code: 1006 });
  await pass(4_000);
  expect(state()).toMatchObject({ connection: "live", isCurrent: false, isBehind: true });
  await send("new words");
  expect(state()).toMatchObject({ data: "new words", isCurrent: true, isBehind: false });
});
