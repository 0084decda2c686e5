import type { Keys } from "../../platform/auth/keys.js";
import type { Database } from "../../platform/database/database.js";
import { Semaphore } from "../../platform/kernel/semaphore.js";
import { type Attempt, finishAttempt, startAttempt, webhooksWithDueDeliveries } from "./attempts.js";
import type { Destinations } from "./destinations.js";
import { postJson } from "./post-json.js";
import { queueDeliveries, webhooksWithNewEvents } from "./queue-deliveries.js";
import type { AttemptResult } from "./retry.rules.js";
import { signedHeaders } from "./signature.js";

/** How long a server that stops still waits for responses. */
const STOP_WAIT_MS = 2_000;

/**
 * Sends the deliveries of all webhooks. Every server runs one sender. Each webhook has its own loop with one request at a
 * time, so a slow receiver delays only itself. No database connection is in use during a request.
 */
export class WebhookSender {
  /** The running loops, by the id of the webhook. */
  private readonly loops = new Map<string, Promise<void>>();
  /**
   * Attempts whose end is not stored yet, by the id of the webhook. If the database fails, the next poll stores it. Otherwise the
   * webhook would pause until its lease expires, and the receiver would get the request again.
   */
  private readonly unfinished = new Map<string, { attempt: Attempt; result: AttemptResult | null }>();
  private readonly requests = new Set<AbortController>();
  /** All loops share two database connections, so that votes do not wait for webhooks. */
  private readonly connections = new Semaphore(2, 10_000);
  private isStopping = false;

  constructor(
    private readonly database: Database,
    private readonly keys: Keys,
    private readonly destinations: Destinations,
    private readonly timeoutMilliseconds: number,
    private readonly onError: (message: string, error: unknown) => void,
  ) {}

  /** Queues new events and starts to send what is due. Does not wait for receivers. */
  async poll(): Promise<void> {
    for (const { id } of await this.database.read(webhooksWithNewEvents))
      await this.transaction((tx) => queueDeliveries(tx, id)).catch((error: unknown) =>
        this.onError("queueing events for a webhook failed; retrying", error),
      );
    const due = await this.database.read(webhooksWithDueDeliveries);
    for (const id of [...this.unfinished.keys(), ...due.map((webhook) => webhook.id)]) {
      if (this.loops.has(id)) continue;
      const loop = this.sendDue(id)
        .catch((error: unknown) => this.onError("sending a webhook failed; retrying", error))
        .finally(() => this.loops.delete(id));
      this.loops.set(id, loop);
    }
  }

  /** Starts no more requests. Those that do not end soon are aborted, and the next server repeats them at once. */
  async stop(): Promise<void> {
    this.isStopping = true;
    const timer = setTimeout(() => this.requests.forEach((request) => request.abort()), STOP_WAIT_MS);
    await Promise.all(this.loops.values());
    clearTimeout(timer);
  }

  private async sendDue(webhookId: string): Promise<void> {
    await this.finish(webhookId);
    while (!this.isStopping) {
      const attempt = await this.transaction(async (tx) => {
        const started = await startAttempt(tx, webhookId);
        // A commit that reports an error may still have stored the lease.
        if (started) this.unfinished.set(webhookId, { attempt: started, result: null });
        return started;
      });
      if (!attempt) return;
      this.unfinished.set(webhookId, { attempt, result: await this.send(attempt) });
      await this.finish(webhookId);
    }
  }

  private async finish(webhookId: string): Promise<void> {
    const last = this.unfinished.get(webhookId);
    if (!last) return;
    await this.transaction((tx) => finishAttempt(tx, last.attempt, last.result));
    this.unfinished.delete(webhookId);
  }

  /** Returns null if the attempt does not count, because the server stops. */
  private async send({ url, delivery }: Attempt): Promise<AttemptResult | null> {
    if (this.isStopping) return null;
    const request = { url: new URL(url), headers: signedHeaders(this.keys, delivery), body: delivery.payload };
    const controller = new AbortController();
    const timer = setTimeout(() => controller.abort(), this.timeoutMilliseconds);
    this.requests.add(controller);
    const result = await postJson(this.destinations, request, controller.signal);
    this.requests.delete(controller);
    clearTimeout(timer);
    return this.isStopping && controller.signal.aborted ? null : result;
  }

  private readonly transaction: Database["transaction"] = (work) =>
    this.connections.run(() => this.database.transaction(work));
}
