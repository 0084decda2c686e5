/**
 * The teardown of `npm run test:api`. After a run of all tests it requires that each type of event in the schema was written: a mutation that
 * no longer writes its event, or an event without a test, fails the run.
 */
import { readFileSync } from "node:fs";
import pg from "pg";
import { eventKind } from "./event-kinds.mjs";
import globalTeardown from "./global-teardown.mjs";
import { isWholeRun } from "./short-suite.mjs";

export default async function requireAllEvents(config) {
  try {
    const missing = isWholeRun(config) && !config.shard ? await missingEvents() : [];
    if (missing.length > 0) throw new Error(`No test caused these events: ${missing.join(", ")}`);
  } finally {
    await globalTeardown();
  }
}

async function missingEvents() {
  const written = new Set();
  for (const { connection } of globalThis.__rotundaTestRun.servers) {
    const client = new pg.Client({ connectionString: connection.databaseUrl });
    await client.connect();
    for (const { kind } of (await client.query("SELECT DISTINCT kind FROM live_event")).rows) written.add(kind);
    await client.end();
  }
  const schema = readFileSync(new URL("../../schema/schema.graphql", import.meta.url), "utf8");
  const types = [...schema.matchAll(/^type (\w+Event) implements .*\bRoundTableEvent\b/gm)].map(([, name]) => name);
  return types.filter((name) => !written.has(eventKind(name)));
}
