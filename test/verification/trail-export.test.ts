// Covers: docs/trust/audit.md audit-trail/ verification/ domain/audit-trail/
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { execSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pg from "pg";
import { begin, exportTrail } from "../../src/verification/trail/audit.js";
import { sha256 } from "../../src/verification/trail/canonical.js";
import { type VerificationResult, verifyExport } from "../../src/verification/trail/file.js";
import { readHead } from "../../src/verification/trail/heads.js";
import { linesOf } from "../../src/verification/trail/lines.js";
import fc from "../support/fast-check.js";
import { programFile } from "../support/quick.mjs";
import { verifiedTrail, waitForCompleteTrail } from "../support/verified-trail.js";
import { type CommandResult, runCommand } from "../support/command.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { publicKeyOf, useServer } from "../support/server.js";

const server = useServer();
let conference: TestConference;
/** SERIES/NUMBER, as commands take it. */
let name: string;
let folder: string;
let exported: Buffer;

beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 6 });
  name = `${conference.series}/1`;
  folder = mkdtempSync(join(tmpdir(), "rotunda-audit-"));
  const roundTable = await openRoundTable(conference);
  const ballotId = await openBallot(roundTable);
  // The server writes the audit trail while all of them write to the log.
  await Promise.all(
    [...roundTable.heads.values()].flatMap((head) => [
      head.execute("CastVote", { ballotId, choice: "FOR" }),
      ...[1, 2, 3].map((n) =>
        head.execute("PostComment", { recommendationId: roundTable.recommendationId, body: `Remark ${n}` }),
      ),
    ]),
  );
  await roundTable.chair.mutate("closeBallot", { ballotId });
  await waitForCompleteTrail(server, conference.id);
  exported = await exportOf(conference);
  writeFileSync(join(folder, "trail.jsonl"), exported);
  writeFileSync(join(folder, "key.json"), JSON.stringify(publicKeyOf(server).export({ format: "jwk" })));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function exportOf({ id }: TestConference): Promise<Buffer> {
  const client = new pg.Client({ connectionString: server.databaseUrl });
  await client.connect();
  try {
    const query = async (sql: string, parameters: readonly unknown[]): Promise<unknown[]> =>
      (await client.query(sql, [...parameters])).rows as unknown[];
    await begin(query);
    const lines: string[] = [];
    await exportTrail(query, id, publicKeyOf(server).export({ format: "jwk" }), (line) => lines.push(line));
    return Buffer.from(lines.join(""));
  } finally {
    await client.end();
  }
}

const verifyBytes = (bytes: Buffer): Promise<VerificationResult> =>
  verifyExport(linesOf(chunksOf(bytes)), { key: publicKeyOf(server) });

async function* chunksOf(bytes: Buffer): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += 1_000) yield bytes.subarray(at, at + 1_000);
}

describe("an audit trail that was written during votes and comments", () => {
  it("is intact and contains each of them once", async () => {
    const { findings, entries } = await verifiedTrail(server, conference.id);
    expect(findings).toEqual([]);
    const counts = await server.sql(
      "SELECT kind, count(*)::int AS count FROM trail_entry WHERE scope_id = $1 AND kind IN ('VOTE_CAST', 'COMMENT_POSTED') GROUP BY 1 ORDER BY 1",
      [conference.id],
    );
    expect(counts).toEqual([
      { kind: "COMMENT_POSTED", count: 18 },
      { kind: "VOTE_CAST", count: 6 },
    ]);
    expect(entries).toBeGreaterThan(24);
  });
});

describe("an export", () => {
  it("can be verified without a database", async () => {
    const { findings, notes } = await verifyBytes(exported);
    expect({ findings, notes }).toEqual({ findings: [], notes: [] });
  });

  it("is not intact after any change, such as a changed byte, a removed line or a missing end", async () => {
    const text = exported.toString();
    const lines = text.split("\n").slice(0, -1);
    const place = fc.nat({ max: exported.length - 1 });
    const line = fc.nat({ max: lines.length - 1 });
    const joined = (all: readonly string[]): Buffer => Buffer.from(all.map((one) => `${one}\n`).join(""));
    const mutation = fc.oneof(
      fc.tuple(place, fc.integer({ min: 1, max: 255 })).map(([at, by]) => {
        const bytes = Buffer.from(exported);
        bytes[at] = bytes[at]! ^ by;
        return bytes;
      }),
      place.map((at) => exported.subarray(0, at)),
      place.map((at) => Buffer.concat([exported.subarray(0, at), exported.subarray(at + 1)])),
      fc
        .tuple(place, fc.integer({ min: 0, max: 255 }))
        .map(([at, byte]) => Buffer.concat([exported.subarray(0, at), Buffer.from([byte]), exported.subarray(at)])),
      line.map((at) => joined(lines.toSpliced(at, 1))),
      line.map((at) => joined(lines.toSpliced(at, 0, lines[at]!))),
      fc.tuple(line, line).map(([one, other]) => {
        const all = [...lines];
        [all[one], all[other]] = [all[other]!, all[one]!];
        return joined(all);
      }),
    );
    await fc.assert(
      fc.asyncProperty(mutation, async (bytes) => {
        fc.pre(!bytes.equals(exported));
        expect((await verifyBytes(bytes)).count).toBeGreaterThan(0);
      }),
      { numRuns: 150 },
    );
  }, 60_000);

  it("is not intact after an entry was changed or removed, even if the last line was computed again", async () => {
    const lines = exported.toString().split("\n").slice(0, -2);
    const entries = lines.flatMap((line, at) => (line.startsWith('{"entry"') ? [at] : []));
    await fc.assert(
      fc.asyncProperty(fc.nat({ max: entries.length - 2 }), fc.constantFrom("change", "remove"), async (which, how) => {
        const all = [...lines];
        const at = entries[which]!;
        if (how === "remove") all.splice(at, 1);
        else all[at] = all[at]!.replace(/\\"at\\":\\"2/, '\\"at\\":\\"1');
        const body = all.map((line) => `${line}\n`).join("");
        const count = (prefix: string): number => all.filter((line) => line.startsWith(prefix)).length;
        const end = { entries: count('{"entry"'), heads: count('{"head"'), sha256: sha256(body) };
        const { count: found } = await verifyBytes(Buffer.from(`${body}${JSON.stringify({ end })}\n`));
        expect(found).toBeGreaterThan(0);
      }),
      { numRuns: 40 },
    );
  }, 60_000);
});

describe("a signed head", () => {
  it("is not accepted as an access token, and an access token is not accepted as a head", async () => {
    const delegate = await conference.as("head-zm");
    const query = "query H($id: ID!) { conference(id: $id) { trail { head { jws number } } } }";
    const { head } = (await delegate.send(query, { id: conference.id })).data.conference.trail;
    expect(readHead(head.jws, publicKeyOf(server))).toMatchObject({ scope: conference.id, number: head.number });
    expect((await server.client(head.jws).send("{ viewer { id } }")).status).toBe(401);
    expect(readHead(delegate.token!, publicKeyOf(server))).toBe("is signed, but not as a head");
  });
});

describe("npm run audit", () => {
  const run = (args: readonly string[], environment?: Record<string, string>): Promise<CommandResult> =>
    runCommand(server, "audit", args, environment);

  it("prints its usage and exits with code 2 if its arguments are invalid", async () => {
    const results = await Promise.all([run(["verify", "nothing"]), run(["verify", "--since", "nothing"])]);
    expect(results).toMatchObject([{ code: 2, err: expect.stringMatching(/^Usage: npm run audit/m) }, { code: 2 }]);
  });

  it("prints a head, and verifies that the audit trail is intact and contains this head", async () => {
    const head = (await run(["head", name])).out.split("\n")[0]!;
    const results = await Promise.all([
      run(["verify", name, "--since", head]),
      run(["verify", name, "--since", `3:${"0".repeat(64)}`]),
    ]);
    expect(results).toMatchObject([
      { code: 0, out: expect.stringContaining(`${name}: the audit trail is intact`) },
      { code: 1 },
    ]);
  });

  it("verifies an export without a database if the key is given", async () => {
    const file = join(folder, "trail.jsonl");
    const changed = join(folder, "changed.jsonl");
    writeFileSync(changed, exported.toString().replace("VOTE_CAST", "VOTE_LOST"));
    const line = exported
      .toString()
      .split("\n")
      .find((one) => one.startsWith('{"head"'))!;
    const { head } = JSON.parse(line) as { head: string };
    const environment = { DATABASE_URL: "", KEY_DIR: folder };
    const withKey = ["--key", join(folder, "key.json")];
    const results = await Promise.all([
      run(["verify", "--file", file, "--since", head], environment),
      run(["verify", "--file", file, "--since", head, ...withKey], environment),
      run(["verify", "--file", changed, ...withKey], environment),
    ]);
    expect(results).toMatchObject([
      { code: 1, err: expect.stringContaining("cannot be checked without a key") },
      { code: 0, out: expect.stringContaining("the audit trail is intact") },
      { code: 1 },
    ]);
  });
});

describe("docs/trust/audit.md", () => {
  it("shows commands that work without changes", () => {
    const text = readFileSync(new URL("../../docs/trust/audit.md", import.meta.url), "utf8");
    const commands = [...text.matchAll(/```sh\n([\s\S]*?)```/g)].flatMap(([, block]) => block!.trim().split("\n"));
    expect(commands.length).toBeGreaterThanOrEqual(4);
    const env = { PATH: process.env["PATH"], DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir };
    const program = `${process.execPath} ${programFile("dist/src/cli/run.js")} audit`;
    const shell = (command: string): string => {
      const asRun = command.replace(/^npm run (--silent )?audit --/, program).replaceAll("HNCB/15", name);
      return execSync(asRun, { cwd: folder, env, encoding: "utf8", stdio: "pipe" }); // throws if the exit code is not 0
    };
    writeFileSync(join(folder, "head.txt"), shell("npm run audit -- head HNCB/15"));
    for (const command of commands) shell(command);
  });
});
