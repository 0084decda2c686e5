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
      status: (reply as any).status ?? 200,
      headers: new Headers({ "content-type": "application/json" }),
      text: async () => JSON.stringify(reply),
    });
  };
  const disposal = new AbortController();
  const exchanges = [createCache(), repeatingQueries(disposal.signal), limitingTime, fetchExchange];
  return {
    sent,
    disposal,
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

  it.each([
    ["the server", { errors: [{ message: "No", extensions: { code: "BAD_USER_INPUT" } }] }],
    ["a proxy", { status: 413 }],
  ])("reports a refusal by %s at once", async (_who, reply) => {
    const { client, sent } = clientWith(reply);
    expect((await within(0, queryServer(client, QUERY, {}))).error).toBeDefined();
    expect(sent.count).toBe(1);
  });

  it.each(["cut", "silence"] as const)("is not repeated for the next user after %s", async (fault) => {
    const { client, sent, disposal } = clientWith(fault);
    await within(0.1, queryServer(client, QUERY, {}, Infinity));
    disposal.abort();
    await jest.advanceTimersByTimeAsync(60_000);
    expect([sent.count, outdatedSince()]).toEqual([1, Infinity]);
  });

  it("marks the page as behind until it has a response, if the page needs one", async () => {
    const { client } = clientWith(...Array(10).fill("cut"), VIEWER);
    const result = queryServer(client, QUERY, {}, Infinity);
    expect(await within(4, result)).toBeNull();
    expect(outdatedSince()).not.toBe(Infinity);
    expect(await within(100, result)).toMatchObject(VIEWER);
  });

  it("does not take what the cache has for the response", async () => {
    const named = (name: string) => ({ data: { viewer: { ...VIEWER.data.viewer, name } } });
    const query = gql("query Named { viewer { __typename id name } }");
    const { client } = clientWith(named("old"), "cut", named("written meanwhile"), named("new"));
    await within(0, client.query(query, {}).toPromise());
    const result = queryServer(client, query, {});
    await within(0.1, result);
    await within(0.1, queryServer(client, gql("query Other { viewer { __typename id name } }"), {}));
    expect(await within(5, result)).toMatchObject(named("new"));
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
