// Covers: platform/monitoring/
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { createTestDatabase } from "../support/database.mjs";
import { eventually } from "../support/eventually.js";
import { overWebSocket, post } from "../support/raw-requests.js";
import { linesWith } from "../support/request-log.js";
import { freePort, type ServerProcess, startServer } from "../support/server-process.js";

const directory = mkdtempSync(join(tmpdir(), "rotunda-monitoring-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

describe("traces", () => {
  const [TRACE, PARENT] = ["4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7"];
  const traceparent = `00-${TRACE}-${PARENT}-01`;
  let database: Awaited<ReturnType<typeof createTestDatabase>>;
  let server: ServerProcess;
  const collector = createServer();

  beforeAll(async () => {
    database = await createTestDatabase();
    await new Promise<void>((resolve) => collector.listen(0, "127.0.0.1", resolve));
  });
  afterEach(async () => {
    server.signal("SIGKILL");
    await server.exited;
    collector.removeAllListeners("request").closeAllConnections();
  });
  afterAll(async () => {
    collector.close();
    await database.drop();
  });

  /** Starts a server that sends traces to this port, if there is one, and reports whether it has loaded the SDK. */
  async function start(port: number | null = (collector.address() as AddressInfo).port): Promise<void> {
    const report = `import { registerHooks } from "node:module";
      let isLoaded = false;
      registerHooks({ load: (url, context, next) => ((isLoaded ||= url.includes("/sdk-trace/")), next(url, context)) });
      process.on("exit", () => console.log("SDK loaded:", isLoaded))`;
    server = await startServer({
      DATABASE_URL: database.url,
      DATA_DIR: directory,
      DEMO: "off",
      PORT: String(await freePort()),
      LOG_LEVEL: "info",
      OTEL_EXPORTER_OTLP_HEADERS: "authorization=Bearer%20TOKEN",
      NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(report)}`,
      OTEL_EXPORTER_OTLP_ENDPOINT: port ? `http://127.0.0.1:${port}` : "",
    });
  }

  async function stop(): Promise<void> {
    server.signal("SIGINT");
    expect(await server.exited).toBe(0);
  }

  const send = (query: string): ReturnType<typeof post> => post(server, JSON.stringify({ query }), { traceparent });

  it("are sent at the latest when the server stops, and continue the client's trace unless it could reveal a secret", async () => {
    const spans: any[] = [];
    collector.on("request", (request, response) => {
      void json(request).then((body: any) => {
        if (request.url === "/v1/traces" && request.headers.authorization === "Bearer TOKEN")
          spans.push(...body.resourceSpans[0].scopeSpans[0].spans);
        response.end("{}");
      });
    });
    await start();
    const requestId = (await send("query Who { viewer { __typename } }")).headers.get("x-request-id");
    await send('mutation Against { castSecretVote(input: { ballotId: "s3cret", optionId: "" }) { __typename } }');
    await send("mutation Against { castSecretVote }");
    await fetch(new URL("/healthz", server.url));
    await overWebSocket(server)({ query: "query Type { __typename }" });
    await stop();
    await eventually(() => spans.length >= 5);
    expect(spans.map(({ name, traceId }) => [name, traceId === TRACE])).toEqual([
      ["query Who", true],
      ["mutation (confidential)", false],
      ["POST /graphql", false],
      ["GET /graphql", false],
      ["query Type", false],
    ]);
    expect(spans[0].parentSpanId).toBe(PARENT);
    expect(
      Object.fromEntries(spans[0].attributes.map(({ key, value }: any) => [key, Object.values(value)[0]])),
    ).toEqual({
      "http.request.method": "POST",
      "http.route": "/graphql",
      "http.response.status_code": 200,
      "graphql.operation.type": "query",
      "graphql.operation.name": "Who",
      "rotunda.request.id": requestId,
      "rotunda.outcome": "graphql_error",
      "rotunda.error.code": "UNAUTHENTICATED",
    });
    expect(JSON.stringify(spans)).not.toMatch(/Against|s3cret/);
    await eventually(() => server.output().includes("SDK loaded: true"));
    await eventually(
      () => linesWith({ logged: server.output().split("\n") }, { requestId, traceId: TRACE }).length > 0,
    );
  });

  it("harm neither requests nor the stop if the collector first rejects them and then hangs", async () => {
    let batches = 0;
    collector.on("request", (_request, response) => void (++batches === 1 && response.writeHead(400).end()));
    await start();
    // 512 spans are sent without a delay.
    const sendMany = async (): Promise<void> => {
      while (batches < 2) expect((await send("{ __typename }")).status).toBe(200);
    };
    await Promise.all([sendMany(), sendMany(), sendMany(), sendMany()]);
    expect((await send("{ __typename }")).status).toBe(200);
    await stop();
    await eventually(() => server.output().includes("could not send traces"));
  });

  it("harm nothing if the collector is down", async () => {
    await start(1);
    expect((await send("{ __typename }")).status).toBe(200);
    await stop();
  });

  it("load no SDK if they are off", async () => {
    await start(null);
    await stop();
    await eventually(() => server.output().includes("SDK loaded: false"));
  });
});
