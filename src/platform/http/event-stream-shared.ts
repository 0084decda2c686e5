import type { GraphQLFormattedError } from "graphql";
import { z } from "zod";
import { EventStream, type StreamSink } from "./event-stream.js";
import { CONNECTION_LIMITS } from "./limits.js";

const Entry = z.object({
  id: z.string().min(1).max(64),
  /** The parameters of a GraphQL request. If they are wrong, only this subscription is refused. */
  payload: z.unknown(),
  cursors: z.array(z.string()).default([]),
});
export type SharedEntry = z.infer<typeof Entry>;

/** The body that asks for a shared stream. Some entries above the limit are allowed, so that each gets its own refusal. */
export const SharedRequest = z.object({
  subscriptions: z
    .array(z.unknown())
    .min(1)
    .max(5 * CONNECTION_LIMITS.subscriptionsPerSocket)
    .pipe(z.array(Entry))
    .refine((entries) => new Set(entries.map(({ id }) => id)).size === entries.length, "Two ids are the same"),
});

/** A stream that carries several subscriptions. docs/api/integrators.md describes its events. */
export class SharedStream extends EventStream {
  /** The subscriptions that have not ended. The stream ends with the last. */
  private readonly running = new Set<string>();

  accept(entries: readonly SharedEntry[]): void {
    for (const { id } of entries) this.running.add(id);
    this.sendEvent("accepted", {});
  }

  sinkFor({ id, cursors }: SharedEntry): StreamSink {
    return {
      isReady: () => this.isReady(),
      write: (payloads) => this.write(payloads, id),
      whenReady: (callback) => this.whenReady(callback),
      whenClosed: (callback) => this.whenClosed(callback),
      complete: (errors) => this.completeOne(id, errors),
      position: { cursors, report: (current) => this.sendEvent("position", { id, cursors: current }) },
    };
  }

  /** Says that each subscription has started or was refused. */
  reportStart(): void {
    this.sendEvent("started", {});
  }

  override close(code: number, reason: string): void {
    this.sendEvent("close", { code, reason });
    this.end("");
  }

  private completeOne(id: string, errors?: readonly GraphQLFormattedError[]): void {
    this.sendEvent(errors ? "error" : "complete", { id, payload: errors });
    this.running.delete(id);
    if (this.running.size === 0) this.end("");
  }

  private sendEvent(name: string, data: object): void {
    if (this.isOpen) this.send(`event: ${name}\ndata: ${JSON.stringify(data)}\n\n`);
  }
}
