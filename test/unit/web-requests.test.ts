import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { Client, fetchExchange, gql } from "urql";
import { createCache } from "../../clients/web/src/live/cache.js";
import { outdatedSince } from "../../clients/web/src/live/outdated.js";
import { queryServer, repeatingQueries } from "../../clients/web/src/live/repeated-queries.js";
import { limitingTime } from "../../clients/web/src/live/time-limits.js";

const QUERY = gql("query Viewer { viewer { __typename id } }");
const MUTATION = gql("mutation Leave { signOut { __typename } }");
const VIEWER = { data: { viewer: { __typename: "Viewer", id: "v" } } };

/** The last reply is repeated. */
function clientWith(...replies: ("cut" | "silence" | object)[]) {
  const sent = { count: 0 };
  const fetch = (_url: unknown, { signal }: any) => {
    const reply = replies[Math.min((sent.count += 1), replies.length) - 1];
    if (reply === "cut") return Promise.reject(new TypeError("Failed to fetch"));
    if (reply === "silence") return new Promise((_, reject) => (signal.onabort = () => reject(new Error("Aborted"))));
    return Promise.resolve({
      status: 200,
      headers: new Headers({ "content-type": "application/json" }),
      text: async () => JSON.stringify(reply),
    });
  };
  const exchanges = [createCache(), repeatingQueries, limitingTime, fetchExchange];
  return {
    sent,
    client: new Client({ url: "http://127.0.0.1/", preferGetMethod: false, fetch: fetch as any, exchanges }),
  };
}

/** Returns the result, or null if there is none after so many seconds. */
async function within(seconds: number, result: Promise<any>) {
  await jest.advanceTimersByTimeAsync(seconds * 1_000);
  return Promise.race([result, Promise.resolve(null)]);
}

beforeEach(() => void jest.useFakeTimers({ doNotFake: ["queueMicrotask", "nextTick"] }));
afterEach(() => void jest.useRealTimers());

describe("a query that no component shows", () => {
  it.each([
    ["a cut", ["cut", "cut", "cut"]],
    ["a request without a response", ["silence"]],
    ["a busy server", [{ errors: [{ message: "Busy", extensions: { code: "UNAVAILABLE" } }] }]],
  ] as const)("outlasts %s", async (_what, faults) => {
    const { client } = clientWith(...faults, VIEWER);
    expect(await within(20, queryServer(client, QUERY, {}))).toMatchObject(VIEWER);
    expect(outdatedSince()).toBe(Infinity);
  });

  it("reports a lasting fault, and then asks no more", async () => {
    const { client, sent } = clientWith("cut");
    expect((await within(15, queryServer(client, QUERY, {}))).error.networkError).toBeDefined();
    const { count } = sent;
    await jest.advanceTimersByTimeAsync(60_000);
    expect(sent.count).toBe(count);
    expect(outdatedSince()).toBe(Infinity);
  });

  it("reports a refusal at once", async () => {
    const { client, sent } = clientWith({ errors: [{ message: "No", extensions: { code: "BAD_USER_INPUT" } }] });
    expect((await within(0, queryServer(client, QUERY, {}))).error.message).toContain("No");
    expect(sent.count).toBe(1);
  });

  it("marks the page as behind until it has a response, if the page needs one", async () => {
    const { client } = clientWith(...Array(10).fill("cut"), VIEWER);
    const result = queryServer(client, QUERY, {}, Infinity);
    expect(await within(4, result)).toBeNull();
    expect(outdatedSince()).not.toBe(Infinity);
    expect(await within(100, result)).toMatchObject(VIEWER);
  });

  it("does not take what the cache has for the response", async () => {
    const newer = { data: { viewer: { __typename: "Viewer", id: "w" } } };
    const { client } = clientWith(VIEWER, "cut", newer);
    await within(0, queryServer(client, QUERY, {}));
    expect(await within(5, queryServer(client, QUERY, {}))).toMatchObject(newer);
  });
});

it.each([
  [{}, 120],
  [{ isInSitting: true }, 20],
])("a mutation with %j ends after %i seconds without a response, and is not repeated", async (context, seconds) => {
  const { client, sent } = clientWith("silence");
  const result = client.mutation(MUTATION, {}, context).toPromise();
  expect(await within(seconds - 1, result)).toBeNull();
  expect((await within(2, result)).error.networkError).toBeDefined();
  await jest.advanceTimersByTimeAsync(300_000);
  expect(sent.count).toBe(1);
});
