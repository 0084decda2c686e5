import type { TestServer } from "./server.js";

/** Reads GET /metrics. The names have no prefix "rotunda_", and values with labels are left out. */
export async function readMetrics(server: Pick<TestServer, "url">): Promise<Map<string, number>> {
  const text = await (await fetch(server.url.replace("/graphql", "/metrics"))).text();
  return new Map([...text.matchAll(/^rotunda_(\w+) (\S+)$/gm)].map(([, name, value]) => [name!, Number(value)]));
}

/** Reads one value of GET /metrics, by its name without the prefix "rotunda_". */
export async function metricOf(server: Pick<TestServer, "url">, name: string): Promise<number> {
  const value = (await readMetrics(server)).get(name);
  if (value === undefined) throw new Error(`There is no metric ${name}`);
  return value;
}
