/** The least that a live server must do: Node's HTTP server, one prepared INSERT for each write, and the same bytes to every socket. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import pg from "pg";
import { WebSocketServer } from "ws";
import { serve } from "../../bench-server.js";

export interface BaselineOptions {
  readonly databaseUrl: string;
  /** What every socket receives after a write. */
  readonly message: string;
}

const INSERT = { name: "insert", text: "INSERT INTO bench_baseline (id, input) VALUES ($1, $2)" };

serve(async ({ databaseUrl, message }: BaselineOptions) => {
  const database = new pg.Client({ connectionString: databaseUrl, application_name: "baseline" });
  await database.connect();
  await database.query(
    "CREATE TABLE IF NOT EXISTS bench_baseline (id uuid PRIMARY KEY, input text, at timestamptz DEFAULT now())",
  );
  const server = createServer((request, response) => {
    const write = async (): Promise<void> => {
      const { input } = (JSON.parse(await text(request)) as { variables: { input: Record<string, string> } }).variables;
      await database.query({ ...INSERT, values: [input["idempotencyKey"], input["choice"] ?? input["body"]] });
      response.end('{"data":{"write":{"__typename":"WriteSuccess"}}}');
      for (const client of sockets.clients) client.send(message);
    };
    void write();
  });
  server.keepAliveTimeout = 65_000;
  const sockets = new WebSocketServer({ server }).on("connection", (socket) =>
    socket.on("message", (data: Buffer) =>
      socket.send(data.includes("connection_init") ? '{"type":"connection_ack"}' : '{"type":"pong"}'),
    ),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { port: (server.address() as AddressInfo).port };
});
