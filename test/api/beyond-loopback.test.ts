import { once } from "node:events";
import { request } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { describe, expect, it } from "@jest/globals";
import { WebSocket } from "ws";
import { startRoundTable } from "../support/joining.js";
import { useServer } from "../support/server.js";

const SIGN_IN = JSON.stringify({ query: 'mutation { signIn(input: { accessCode: "demo-admin" }) { __typename } }' });

describe("a server with demo data", () => {
  const server = useServer({ DEMO: "on" });

  async function post(path: string, headers: object): Promise<string> {
    const options = { method: "POST", headers: { "content-type": "application/json", ...headers } };
    const [response] = await once(request(new URL(path, server.url), options).end(SIGN_IN), "response");
    return `${response.statusCode} ${await text(response)}`;
  }

  it.each(["localhost", "127.0.0.1:4000", "[::1]:5173"])("signs in a request for %s", async (host) => {
    expect(await post("/graphql", { host })).toMatch(/^200 .*SignInSuccess/);
  });

  it.each([
    { "x-forwarded-for": "192.0.2.7" },
    { "x-forwarded-for": "127.0.0.1" },
    { "x-forwarded-host": "rotunda.example.org" },
    { "x-forwarded-proto": "https" },
    { "x-real-ip": "192.0.2.7" },
    { forwarded: "for=192.0.2.7" },
    { via: "1.1 proxy" },
    { host: "rotunda.example.org" },
    { host: "127.0.0.1.example.org:4000" },
  ])("refuses requests and WebSockets with %j", async (headers) => {
    for (const path of ["/graphql", "/demo/chair"])
      expect(await post(path, headers)).toMatch(/^403 .*not through a proxy/);
    const [error] = await once(new WebSocket(server.url, "graphql-transport-ws", { headers }), "error");
    expect(error.message).toContain("403");
  });

  it("refuses HTTP/1.0, the only trace of an nginx without settings", async () => {
    const socket = connect(Number(new URL(server.url).port), "127.0.0.1");
    socket.write("GET /healthz HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n");
    expect(await text(socket)).toMatch(/^HTTP\/1.1 403/);
  });
});

describe("a server for other machines without a proxy", () => {
  const server = useServer({ HOST: "0.0.0.0", TRUST_PROXY: "off" });

  it("refuses a secret ballot, and holds a recorded one", async () => {
    const table = await startRoundTable(server);
    await table.join("ZM");
    await expect(table.openBallot({ mode: "SECRET" })).rejects.toThrow(/MODE_NOT_AVAILABLE.*no proxy.*NO_CERTIFICATE/);
    await table.openBallot();
  });
});
