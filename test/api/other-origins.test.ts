import { get } from "node:http";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { Client as Urql, fetchExchange } from "@urql/core";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { bearer, post } from "../support/raw-requests.js";
import { useServer } from "../support/server.js";

const APP = "https://app.example";
const server = useServer({ ALLOWED_ORIGINS: `https://other.example, ${APP}`, DEMO: "off" });
let head: Client;
beforeAll(async () => {
  head = await (await buildConference(server)).as("head-ke");
});

describe("a page of another origin", () => {
  const preflight = (path: string, origin: string) =>
    fetch(new URL(path, server.url), {
      method: "OPTIONS",
      headers: {
        origin,
        "access-control-request-method": "PUT",
        "access-control-request-headers": "authorization,content-type,x-expired-token,traceparent",
      },
    });

  it.each(["/graphql", "/schema.graphql", "/slides/1/en", "/files/a/b/en.csv"])(
    "may send any header to %s",
    async (path) => {
      const { status, headers } = await preflight(path, APP);
      expect(status).toBe(204);
      expect(Object.fromEntries(headers)).toMatchObject({
        "access-control-allow-origin": APP,
        "access-control-allow-methods": "GET,HEAD,POST,PUT",
        "access-control-allow-headers": "authorization,content-type,x-expired-token,traceparent",
      });
      expect(headers.has("access-control-allow-credentials")).toBe(false);
    },
  );

  it("can read results and errors, with the id of the request", async () => {
    const query = JSON.stringify({ query: "{ __typename }" });
    const responses = [
      await post(server, query, { origin: APP }),
      await post(server, query, { origin: APP, ...bearer("wrong") }),
      await post(server, "{", { origin: APP }),
      await fetch(new URL("/files/a/b/en.csv", server.url), { headers: { origin: APP } }),
    ];
    expect(responses.map(({ status }) => status)).toEqual([200, 401, 400, 401]);
    for (const { headers } of responses) {
      expect(headers.get("access-control-allow-origin")).toBe(APP);
      expect(headers.get("access-control-expose-headers")).toMatch(/Content-Disposition.*X-Request-Id/);
    }
  });

  it.each(["https://app.example.evil.test", "http://app.example", "null", "http://localhost:5173"])(
    "gets nothing from %s, and learns why",
    async (origin) => {
      const refused = await preflight("/graphql", origin);
      expect([refused.status, await refused.text()]).toEqual([403, expect.stringContaining("ALLOWED_ORIGINS")]);
      const { headers } = await post(server, JSON.stringify({ query: "{ __typename }" }), { origin });
      for (const one of [headers, refused.headers]) expect(one.has("access-control-allow-origin")).toBe(false);
    },
  );

  it("cannot read the metrics", async () => {
    const { status, headers } = await fetch(new URL("/metrics", server.url), { headers: { origin: APP } });
    expect([status, headers.has("access-control-allow-origin")]).toEqual([200, false]);
  });

  it("can use urql with its defaults, which sends queries with GET", async () => {
    const urql = new Urql({
      url: server.url,
      exchanges: [fetchExchange],
      fetchOptions: { headers: bearer(head.token) },
    });
    const { data, error } = await urql.query("{ viewer { __typename } }", {}).toPromise();
    expect([data, error]).toEqual([{ viewer: { __typename: "Viewer" } }, undefined]);
  });
});

describe("compression", () => {
  const load = (query: string, encoding: string) =>
    new Promise<{ encoding?: string; body: Buffer }>((resolve) => {
      const headers = { ...bearer(head.token), "accept-encoding": encoding };
      get(`${server.url}?query=${encodeURIComponent(query)}`, { headers }, (response) => {
        void buffer(response).then((body) => resolve({ encoding: response.headers["content-encoding"], body }));
      });
    });

  it.each([
    ["a large response", '{ __type(name: "Mutation") { fields { name } } }'],
    ["a very large response", "{ __schema { types { name description fields { name description } } } }"],
  ])("applies to %s, if the client accepts it", async (_title, query) => {
    const [packed, plain] = [await load(query, "gzip, br"), await load(query, "gzip;q=0")];
    expect([packed.encoding, plain.encoding]).toEqual(["gzip", undefined]);
    expect(gunzipSync(packed.body).equals(plain.body)).toBe(true);
    expect(packed.body.length).toBeLessThan(plain.body.length / 3);
  });

  it("leaves a small response as it is", async () => {
    expect((await load("{ __typename }", "gzip")).encoding).toBeUndefined();
  });
});
