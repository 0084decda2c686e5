import { randomUUID } from "node:crypto";
import { expect } from "@jest/globals";
import type { Client } from "./client.js";

/** Sends mutations as a bad network does: twice at the same time, and again much later. */
export class Repeater {
  private readonly succeeded: { readonly name: string; readonly send: () => Promise<any> }[] = [];

  /** Like `Client.mutate`, with a new idempotency key. Both copies must get the same result. */
  async mutate(client: Client, name: string, input: object, fields?: string): Promise<any> {
    const keyed = { ...input, idempotencyKey: randomUUID() };
    const send = (): Promise<any> => client.mutate(name, keyed, fields);
    const [first, second] = await Promise.all([send(), send()]);
    expect([name, second]).toEqual([name, first]);
    if (!first.code) this.succeeded.push({ name, send });
    return first;
  }

  /** Sends each mutation that has succeeded once more. Returns those that are refused now. */
  async repeatAll(): Promise<string[]> {
    const refused: string[] = [];
    for (const { name, send } of this.succeeded) {
      const { reason } = await send();
      if (reason) refused.push(`${name}: ${reason}`);
    }
    return refused;
  }
}

/** Sends one mutation twice with the same key. Use it for those that `every-mutation.ts` does not repeat. */
export const mutateTwice: Repeater["mutate"] = (...request) => new Repeater().mutate(...request);
