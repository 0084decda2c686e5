// Covers: main.ts server/ platform/http/
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, afterEach, describe, expect, it } from "@jest/globals";
import { Client } from "../support/client.js";
import { eventually } from "../support/eventually.js";
import { isListening, KeepAliveConnection } from "../support/keep-alive.js";
import { metricOf } from "../support/metrics.js";
import { followRoundTable } from "../support/open-round-table.js";
import { freePort, type ServerProcess, startServer } from "../support/server-process.js";

const directory = mkdtempSync(join(tmpdir(), "rotunda-drain-"));
let server: ServerProcess;
afterEach(async () => {
  server.signal("SIGKILL");
  await server.exited;
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

async function start(seconds: number): Promise<{ readonly readiness: () => Promise<number>; readonly chair: Client }> {
  server = await startServer({ DATA_DIR: directory, PORT: String(await freePort()), DRAIN_SECONDS: String(seconds) });
  const { url } = server;
  const chair = new Client(url, await new Client(url).accessToken("demo-facilitator-americas"));
  return { chair, readiness: async () => (await fetch(url.replace("/graphql", "/readyz"))).status };
}

const theRoundTable = async (chair: Client): Promise<{ id: string; state: string }> => {
  const { data } = await chair.send("{ viewer { facilitatedRoundTables { id state } } }");
  return data.viewer.facilitatedRoundTables[0];
};

describe("a server that receives SIGTERM", () => {
  it("responds to /readyz with 503 and still serves everything, then closes its sockets and ends", async () => {
    const { chair, readiness } = await start(4);
    const { id } = await theRoundTable(chair);
    expect(await readiness()).toBe(200);
    const before = await followRoundTable(chair, id);
    await chair.subscribe("{ __typename }").ended; // The socket is open.
    server.signal("SIGTERM");
    for (let turn = 0; turn < 100 && (await readiness()) !== 503; turn += 1) await sleep(10);
    expect(await readiness()).toBe(503);
    const newcomer = new Client(chair.url, chair.token!);
    const during = await followRoundTable(newcomer, id);
    await chair.execute("OpenRoundTable", { roundTableId: id });
    for (const feed of [before, during]) await feed.until(1);
    expect(await readiness()).toBe(503);
    expect(await before.ended).toMatchObject({ code: 1012 });
    expect(await server.exited).toBe(0);
    await Promise.all([chair.close(), newcomer.close()]);
  });

  it("answers the requests of open connections and closes these, while it drains and after it has stopped listening", async () => {
    const { readiness } = await start(300);
    const port = Number(new URL(server.url).port);
    const open = (): Promise<KeepAliveConnection> => KeepAliveConnection.open(port);
    const [idle, draining] = [await open(), await open()];
    for (const connection of [idle, draining]) await connection.send("GET /healthz");
    expect(idle.received).toContain("Connection: keep-alive");
    server.signal("SIGTERM");
    await eventually(async () => (await readiness()) === 503);
    expect(await metricOf(server, "ready")).toBe(1); // an upgrade raises no alert
    draining.received = "";
    await draining.send("GET /single-sign-on");
    expect(draining.received).toMatch(/^HTTP\/1.1 200 [^]*Connection: close/);

    const late = await open();
    const sendBody = await late.beginPost("/graphql", { query: "{ __typename }" });
    server.signal("SIGINT");
    await eventually(async () => !(await isListening(port)));
    sendBody();
    expect(await late.closed).toMatch(/^HTTP\/1.1 200 [^]*Connection: close[^]*{"data":{"__typename":"Query"}}/);
    await Promise.all([idle.closed, draining.closed]);
    expect(await server.exited).toBe(0);
  });

  it.each(["SIGTERM", "SIGINT"] as const)(
    "ends at once after another %s, and keeps what it has confirmed",
    async (signal) => {
      const { chair, readiness } = await start(300);
      const { id, state } = await theRoundTable(chair);
      server.signal("SIGTERM");
      server.signal("SIGTERM"); // npm may send the same signal again
      for (let turn = 0; turn < 100 && (await readiness()) !== 503; turn += 1) await sleep(10);
      await sleep(600);
      expect(await readiness()).toBe(503);
      const mutation = state === "OPEN" ? "suspendRoundTable" : "resumeRoundTable";
      expect(await chair.mutate(mutation, { roundTableId: id })).not.toHaveProperty("code");
      server.signal(signal);
      expect(await server.exited).toBe(0);
      const again = await start(0);
      expect((await theRoundTable(again.chair)).state).toBe(state === "OPEN" ? "SUSPENDED" : "OPEN");
    },
  );
});
