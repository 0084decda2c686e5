import { eventually } from "./eventually.js";
import type { TestServer } from "./server.js";

export type LogLine = Record<string, any>;

/** Returns the lines of the server's log that have all the given fields. */
export function linesWith(server: Pick<TestServer, "logged">, fields: LogLine): LogLine[] {
  // The server may be writing the last line.
  const lines = server.logged.filter((line) => /^{.*}\s*$/.test(line) && line.includes('"msg"'));
  return lines
    .map((line) => JSON.parse(line) as LogLine)
    .filter((line) => Object.entries(fields).every(([name, value]) => line[name] === value));
}

/** Waits for a line with the given fields. The line of a request is written after its response. */
export async function waitForLine(server: Pick<TestServer, "logged">, fields: LogLine): Promise<LogLine> {
  await eventually(() => linesWith(server, fields).length > 0, 20_000, `the log line ${JSON.stringify(fields)}`);
  return linesWith(server, fields)[0]!;
}
