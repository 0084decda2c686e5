import { afterEach, beforeEach, expect, it, jest } from "@jest/globals";
import type { Client, Sink } from "graphql-ws";
import { keepSubscribed } from "../../clients/sdk/resubscribing.js";
import { watchOn } from "../support/client.js";

const LIVE = "subscription { ...Room } fragment Room on Subscription { room: liveRoundTable(id: 1) { title } }";
const UNAVAILABLE = [{ message: "Later.", extensions: { code: "UNAVAILABLE", retryAfterSeconds: 3 } }];
/** The sinks of all attempts, and of those that are not released. */
let attempts: Sink[];
let running: Set<Sink>;
let client: Client;

beforeEach(() => {
  jest.useFakeTimers({ doNotFake: ["queueMicrotask"] });
  [attempts, running] = [[], new Set()];
  client = {
    on: () => () => undefined,
    dispose: () => undefined,
    subscribe: (_payload, sink) => {
      attempts.push(sink);
      running.add(sink);
      return () => running.delete(sink);
    },
  };
  keepSubscribed(client, { from: 10, to: 10 });
});
afterEach(() => void jest.useRealTimers());

it("a live query that cannot start waits as long as the server asks, and shows no error", () => {
  const watch = watchOn(client, { query: LIVE, variables: {} });
  attempts[0]!.next({ errors: UNAVAILABLE });
  attempts[0]!.complete();
  jest.advanceTimersByTime(3_000);
  expect(running.size).toBe(0);
  jest.advanceTimersByTime(10);
  attempts[1]!.next({ data: { room: {} } });
  expect(watch.messages).toEqual([{ data: { room: {} } }]);
});

it("a subscription outlasts the close of a socket whose renewal has failed", () => {
  watchOn(client, { query: LIVE, variables: {} });
  attempts[0]!.error({ code: 4005, reason: "fetch failed" });
  jest.runAllTimers();
  expect([...running]).toEqual([attempts[1]]);
});

it.each([
  ["events", "subscription { liveVotes: voteCast(roundTableId: 1) { seq } }", UNAVAILABLE],
  ["a mutation", "mutation { signOut { signedOut } }", UNAVAILABLE],
  ["a live query", LIVE, [{ message: "No.", extensions: { code: "REVOKED" } }]],
])("an error that another attempt must not hide ends %s", async (_what, query, errors) => {
  const watch = watchOn(client, { query, variables: {} });
  attempts[0]!.error(errors);
  expect(jest.getTimerCount()).toBe(0);
  expect(await watch.ended).toBe(errors);
});

it.each(["stop", "dispose"])("a live query that waits completes after %s, and leaves no timer", async (how) => {
  const watch = watchOn(client, { query: LIVE, variables: {} });
  attempts[0]!.error(UNAVAILABLE);
  await (how === "stop" ? watch.stop() : client.dispose());
  expect([jest.getTimerCount(), await watch.ended]).toEqual([0, null]);
});

it("an iterator yields what has arrived before an error, and can be left while it waits", async () => {
  const [failing, left] = [client.iterate({ query: LIVE }), client.iterate({ query: LIVE })];
  attempts[0]!.next({ data: 1 });
  attempts[0]!.error("broken");
  expect(await failing.next()).toEqual({ done: false, value: { data: 1 } });
  await expect(failing.next()).rejects.toBe("broken");
  const waiting = left.next();
  await left.return!();
  expect([(await waiting).done, running.has(attempts[1]!)]).toEqual([true, false]);
});
