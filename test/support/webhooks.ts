import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { Webhook } from "standardwebhooks";
import type { Client } from "./client.js";
import { eventually } from "./eventually.js";
import { expectSuccess } from "./presentation.js";

export const WEBHOOKS_ON = { WEBHOOKS: "on", WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1/32" };

/** An HTTP server that records its requests. */
export class Receiver {
  readonly requests: {
    readonly headers: Record<string, string>;
    readonly body: string;
    readonly response: ServerResponse;
  }[] = [];
  /** The status of the next responses; null leaves requests unanswered. */
  status: number | null = 204;
  /** Drops all connections. It keeps listening, so that no other test takes the port. */
  isDown = false;
  port = 0;
  private readonly server = createServer((request, response) => {
    let body = "";
    request.setEncoding("utf8").on("data", (chunk: string) => (body += chunk));
    request.on("end", () => {
      this.requests.push({ headers: request.headers as Record<string, string>, body, response });
      if (this.status !== null) response.writeHead(this.status).end();
    });
  })
    .on("connection", (socket) => this.isDown && socket.destroy())
    .unref();

  get url(): string {
    return `http://127.0.0.1:${this.port}/private-path`;
  }

  get ids(): string[] {
    return this.requests.map(({ headers }) => headers["webhook-id"]!);
  }

  async open(): Promise<this> {
    await once(this.server.listen(this.port, "127.0.0.1"), "listening");
    this.port = (this.server.address() as AddressInfo).port;
    return this;
  }

  close(): void {
    this.server.close().closeAllConnections();
  }

  until(count: number): Promise<void> {
    return eventually(() => this.requests.length >= count, 30_000, `request ${count}`);
  }

  /** Returns all payloads. Throws if the library of the specification rejects a signature. */
  verified(secret: string): any[] {
    return this.requests.map(({ body, headers }) => new Webhook(secret).verify(body, headers));
  }
}

export interface TestWebhook {
  readonly id: string;
  readonly secret: string;
  /** Waits until the delivery log fulfils a condition, and returns it, newest first. */
  log(condition?: (deliveries: any[]) => boolean): Promise<any[]>;
  /** Waits until the log has this many deliveries and all are delivered. */
  delivered(count: number): Promise<any[]>;
}

const LOG = `query($conferenceId: ID!, $id: ID!) { conference(id: $conferenceId) { webhooks(id: $id) { deliveries(first: 100) {
  nodes { id eventType state attemptCount responseStatus failure lastAttemptAt nextAttemptAt } } } } }`;

/** Creates a webhook as the secretariat. `reader` reads its log. */
export async function createWebhook(
  secretariat: Client,
  input: { readonly conferenceId: string; readonly url: string; readonly eventTypes: readonly string[] },
  reader = secretariat,
): Promise<TestWebhook> {
  const { webhook, secret } = await expectSuccess(secretariat.mutate("createWebhook", input, "secret webhook { id }"));
  const log: TestWebhook["log"] = async (condition = () => true) => {
    let deliveries: any[] = [];
    await eventually(async () => {
      const { data } = await reader.send(LOG, { conferenceId: input.conferenceId, id: webhook.id });
      deliveries = data.conference.webhooks[0].deliveries.nodes;
      return condition(deliveries);
    }, 30_000);
    return deliveries;
  };
  const delivered = (count: number) =>
    log((all) => all.length >= count && all.every(({ state }) => state === "DELIVERED"));
  return { id: webhook.id, secret, log, delivered };
}
