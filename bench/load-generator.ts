import { Agent, type OutgoingHttpHeaders, request } from "node:http";
import { answerCommands, reportReady } from "./bench-server.js";
import type { GraphqlRequest, LoadCommand, LoadResult } from "./messages.js";
import { percentile } from "./statistics.js";

/** Sends GraphQL requests over persistent connections. Throws if a response is not as expected. */
async function run({ port, requests, repeat, concurrency, expectedText }: LoadCommand): Promise<LoadResult> {
  const agent = new Agent({ keepAlive: true, maxSockets: concurrency });
  const prepared = requests.map((one) => prepare(one));
  const total = prepared.length * repeat;
  const milliseconds: number[] = [];
  let next = 0;
  const worker = async (): Promise<void> => {
    for (let index = next++; index < total; index = next++) {
      const sentAt = performance.now();
      const { status, body } = await post(agent, port, prepared[index % prepared.length]!);
      const text = body.toString();
      milliseconds.push(performance.now() - sentAt);
      if (status !== 200 || text.includes('"errors":') || !text.includes(expectedText))
        throw new Error(`unexpected response with status ${status}: ${text.slice(0, 300)}`);
    }
  };
  const startedAt = performance.now();
  try {
    await Promise.all(Array.from({ length: concurrency }, worker));
  } finally {
    next = total;
    agent.destroy();
  }
  const seconds = (performance.now() - startedAt) / 1_000;
  return { requests: total, seconds, p50: percentile(milliseconds, 50), p99: percentile(milliseconds, 99) };
}

interface PreparedRequest {
  readonly headers: OutgoingHttpHeaders;
  readonly body: Buffer;
}

function prepare({ token, query, operationName, variables }: GraphqlRequest): PreparedRequest {
  const body = Buffer.from(JSON.stringify({ query, operationName, variables }));
  const headers = {
    "content-type": "application/json",
    accept: "application/json",
    "content-length": body.length,
    ...(token ? { authorization: `Bearer ${token}` } : {}),
  };
  return { headers, body };
}

interface Response {
  readonly status: number;
  readonly body: Buffer;
}

function post(agent: Agent, port: number, { headers, body }: PreparedRequest): Promise<Response> {
  return new Promise((resolve, reject) => {
    const sent = request({ agent, port, host: "127.0.0.1", path: "/graphql", method: "POST", headers }, (response) => {
      const chunks: Buffer[] = [];
      response.on("data", (chunk: Buffer) => chunks.push(chunk));
      response.on("end", () => resolve({ status: response.statusCode ?? 0, body: Buffer.concat(chunks) }));
      response.on("error", reject);
    });
    sent.on("error", reject);
    sent.end(body);
  });
}

answerCommands(run);
reportReady();
