// Covers: platform/sealing/ domain/ballot/secret/
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "@jest/globals";
import { readSeed } from "../../support/seed.js";
import { SeededRandom } from "../../support/seeded-random.js";
import { databaseOnServer } from "../../support/services.js";
import { linkDump } from "./attacks/dump.js";
import { NaiveServer } from "./naive-server.js";
import { shuffled, type TestBallot } from "./test-ballot.js";
import { EvidenceReader } from "./evidence-reader.js";
import { Scoreboard } from "./scoreboard.js";
import { SecretVoting } from "./secret-voting.js";

const run = promisify(execFile);
const VOTERS = 120;

/** Returns the lines of each table from pg_dump, or null if there is no suitable pg_dump. */
async function pgDump(url: string): Promise<Map<string, string[]> | null> {
  const dumped = await run("pg_dump", ["--dbname", url], { maxBuffer: 1 << 28 }).catch((error: unknown) => {
    if (process.env["REQUIRE_SERVICES"] === "1") throw error;
    console.warn(`SKIPPED: pg_dump cannot dump this server (${String(error).split("\n")[0]}).`);
    return null;
  });
  if (!dumped) return null;
  const tables = new Map<string, string[]>();
  let current: string[] | null = null;
  for (const line of dumped.stdout.split("\n")) {
    const table = /^COPY (\S+) .*FROM stdin;$/.exec(line)?.[1];
    if (table) tables.set(table, (current = []));
    else if (line === "\\.") current = null;
    else current?.push(line);
  }
  return tables;
}

it("a dump by pg_dump does not reveal secret votes, neither during nor after the ballot, but it reveals them in naive tables", async () => {
  const database = await databaseOnServer();
  if (!database) return;
  const random = new SeededRandom(readSeed({ variable: "SECRET_SEED", fixed: 3 }));
  const voting = await SecretVoting.open(database.url);
  const naive = await NaiveServer.open(database.url);
  const scoreboard = new Scoreboard();
  try {
    const ballot = await voting.openBallot(random, VOTERS);
    await voting.cast(random, ballot, 1);
    await naive.castAll(ballot, shuffled(random, ballot.voters));
    const isSecret = (tables: Map<string, string[]>, what: boolean): Map<string, string[]> =>
      new Map([...tables].filter(([table]) => table.startsWith("naive.") !== what));
    const link = (played: TestBallot, tables: Map<string, string[]>) =>
      linkDump(tables, new EvidenceReader([played]), (line) => line.includes(ballot.id));
    const open = await pgDump(database.url);
    if (!open) return;
    expect(open.get("public.sealed_paper")).toHaveLength(VOTERS);
    scoreboard.record("pg_dump", "open", ballot, link(ballot, isSecret(open, true)));
    scoreboard.record("pg_dump", "naive", ballot, link(ballot, isSecret(open, false)));
    await voting.closeBallot(ballot);
    const closed = (await pgDump(database.url))!;
    expect(closed.get("public.sealed_paper")).toEqual([]);
    scoreboard.record("pg_dump", "closed", ballot, link(ballot, isSecret(closed, true)));
    console.info(scoreboard.table("A dump"));
    expect(scoreboard.betterThanChance().map((cell) => cell.split(":")[0])).toEqual(["pg_dump\tnaive"]);
    expect(scoreboard.rate("pg_dump", "naive")).toBeGreaterThan(0.95);
  } finally {
    await naive.end();
    await voting.close();
    await database.drop();
  }
});
