import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { NotFound } from "../../src/platform/graphql/domain-errors.js";
import { HttpConnections } from "../../src/platform/http/http-connections.js";
import { startRecord } from "../../src/platform/http/request-records.js";
import { type HttpRoute, routeHandler } from "../../src/platform/http/routes.js";
import { refuse } from "../../src/platform/kernel/refusal.js";

let running = 0;
let most = 0;

const routes: HttpRoute[] = [
  {
    method: "GET",
    path: "/calendar/:secret(\\w+).ics",
    access: "secret",
    parallelRequests: 2,
    handle: async ({ parameters, principal }, response) => {
      most = Math.max(most, (running += 1));
      await new Promise((resolve) => setTimeout(resolve, 20));
      running -= 1;
      if (parameters["secret"] === "unknown") refuse(new NotFound());
      response.end(`${parameters["secret"]} ${String(principal)}`);
    },
  },
  {
    method: "PUT",
    path: "/files/1",
    access: "token",
    parallelRequests: 2,
    requestTimeout: 30_000,
    handle: async ({ principal, message }, response) => {
      let bytes = 0;
      if (message.headers["x-reject"]) {
        for await (const _part of message.iterator({ destroyOnReturn: false })) break;
        refuse(new NotFound());
      }
      for await (const part of message) bytes += (part as Buffer).length;
      response.end(`${principal!.accountId} ${bytes}`);
    },
  },
];
const server = createServer({ headersTimeout: 200, requestTimeout: 200, connectionsCheckingInterval: 50 });
const handle = routeHandler(routes, {
  clientAddressOf: () => "127.0.0.1",
  authenticate: async (token) =>
    token === "valid"
      ? { accountId: "ann", sessionId: "1" }
      : token === "bob"
        ? { accountId: "bob", sessionId: "2" }
        : null,
  connections: new HttpConnections(server, 100),
});
server.on("request", (request, response) => {
  startRecord([], request);
  void handle(request, response).then((isHandled) => isHandled || response.writeHead(418).end());
});
const send = async (path: string, init?: RequestInit): Promise<string> => {
  const response = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`, init);
  return `${response.status} ${await response.text()}`;
};

beforeAll(() => new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve)));
afterAll(() => new Promise((resolve) => server.close(resolve)));

it("handles only requests whose method and whole path match", async () => {
  expect(await send("/calendar/abc.ics?x=1")).toBe("200 abc null");
  expect(await send("/calendar/abc.ics", { method: "HEAD" })).toBe("200 ");
  for (const [path, method] of [
    ["/calendar/abc.ics", "PUT"],
    ["/calendar/abc.ics/more", "GET"],
    ["/files/1", "GET"],
  ])
    expect(await send(path!, { method: method! })).toBe("418 ");
});

it("requires a valid token where the path has no secret", async () => {
  const upload = (authorization: string): Promise<string> =>
    send("/files/1", { method: "PUT", headers: { authorization } });
  expect(await upload("Bearer valid")).toBe("200 ann 0");
  expect(await upload("Bearer other")).toMatch(/^401 .*UNAUTHENTICATED/);
  expect(await upload("")).toMatch(/^401 .*UNAUTHENTICATED/);
});

it("responds with the status of a domain error", async () => {
  expect(await send("/calendar/unknown.ics")).toMatch(/^404 .*NOT_FOUND/);
});

it("lets requests wait above the limit of a route", async () => {
  const responses = await Promise.all(Array.from({ length: 7 }, (_, index) => send(`/calendar/c${index}.ics`)));
  expect(responses).toEqual(Array.from({ length: 7 }, (_, index) => `200 c${index} null`));
  expect(most).toBe(2);
});

it("reads a rejected upload to its end, so that browsers show the response", async () => {
  const { port } = server.address() as AddressInfo;
  const headers = { authorization: "Bearer valid", "x-reject": "1" };
  const upload = request({ port, path: "/files/1", method: "PUT", headers });
  const isSent = new Promise((resolve) => upload.once("finish", resolve));
  const status = new Promise((resolve) => upload.once("response", (response) => resolve(response.statusCode)));
  upload.end(Buffer.alloc(20_000_000));
  expect(await Promise.all([status, isSent])).toEqual([404, undefined]);
  upload.destroy();
});

it("lets a person with slow requests keep no others waiting", async () => {
  let finish = (): void => undefined;
  const isFinished = new Promise<void>((resolve) => (finish = resolve));
  const uploadSlowly = (): Promise<string> => {
    const body = async function* (): AsyncGenerator<Uint8Array> {
      yield new Uint8Array(1);
      await isFinished;
    };
    const headers = { authorization: "Bearer valid" };
    return send("/files/1", {
      method: "PUT",
      duplex: "half",
      headers,
      body: body() as unknown as string,
    } as RequestInit);
  };
  const haveArrived = new Promise<void>((resolve) => {
    let count = 0;
    server.on("request", () => (count += 1) === 3 && resolve());
  });
  const slow = [1, 2, 3].map(uploadSlowly);
  await haveArrived;
  expect(await send("/files/1", { method: "PUT", headers: { authorization: "Bearer bob" } })).toBe("200 bob 0");
  finish();
  expect(await Promise.all(slow)).toEqual(["200 ann 1", "200 ann 1", "200 ann 1"]);
});

it("lets only the requests of some routes take longer than the server's timeout", async () => {
  const slowly = async function* (): AsyncGenerator<Uint8Array> {
    for (let part = 0; part < 10; part += 1) {
      await new Promise((resolve) => setTimeout(resolve, 50));
      yield new Uint8Array(3);
    }
  };
  const init = { method: "PUT", duplex: "half", headers: { authorization: "Bearer valid" } } as const;
  const upload = (path: string): Promise<string> => send(path, { ...init, body: slowly() as unknown as string });
  expect(await upload("/files/1")).toBe("200 ann 30");
  expect(await upload("/files/1")).toBe("200 ann 30");
});
