import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "@jest/globals";
import type { TestServer } from "./server.js";

/** Reads GET /metrics. The names have no prefix "rotunda_", and values with labels are left out. */
export async function readMetrics(server: Pick<TestServer, "url">): Promise<Map<string, number>> {
  const text = await (await fetch(server.url.replace("/graphql", "/metrics"))).text();
  return new Map(
    [...text.matchAll(/^rotunda_(\w+) (\S+)$/gm)].map(([, name, value]) => [
      name!,
      Number(value!.replace("Inf", "Infinity")),
    ]),
  );
}

/** Reads one value of GET /metrics, by its name without the prefix "rotunda_". */
export async function metricOf(server: Pick<TestServer, "url">, name: string): Promise<number> {
  const value = (await readMetrics(server)).get(name);
  if (value === undefined) throw new Error(`There is no metric ${name}`);
  return value;
}

/** Waits until the metrics have these values, which may be NaN or matchers. */
export async function expectMetrics(server: Pick<TestServer, "url">, expected: Record<string, unknown>): Promise<void> {
  for (const deadline = Date.now() + 20_000; ; await sleep(50)) {
    const metrics = Object.fromEntries(await readMetrics(server));
    try {
      return expect(metrics).toMatchObject(expected);
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}
