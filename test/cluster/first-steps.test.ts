// Covers: docs/api/first-steps.md
import { execFile, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { runCommand } from "../support/command.js";
import { eventually } from "../support/eventually.js";
import { useServer } from "../support/server.js";

const PAGE = readFileSync(join(packageRoot(), "docs/api/first-steps.md"), "utf8");
const [TUTORIAL, WITHOUT_DEMO] = PAGE.split("## Without demo data") as [string, string];

const OWN_VOTE = '"myVotes":[{"choice":"FOR"}]';

/** Returns the blocks of one language, for the server at `url`. */
const codeOf = (text: string, language: string, url: string): string =>
  [...text.matchAll(/^```(\w+)\n([\s\S]*?)^```$/gm)]
    .flatMap(([, name, block]) => (name === language ? [block] : []))
    .join("")
    .replace("127.0.0.1:4000", new URL(url).host);

describe("docs/api/first-steps.md, run in order on a new server with demo data", () => {
  const server = useServer({ DEMO: "on" });
  const cwd = mkdtempSync(join(tmpdir(), "rotunda-first-steps-"));
  const code = (language: string): string => codeOf(TUTORIAL, language, server.url);
  let responses: string[];
  let results = "";

  beforeAll(async () => {
    const watcher = spawn(process.execPath, ["--input-type=module", "-e", code("js")], { cwd: packageRoot() });
    try {
      for (const stream of [watcher.stdout, watcher.stderr]) stream.on("data", (chunk) => (results += String(chunk)));
      await eventually(() => results.includes("SCHEDULED"));
      // A reader sees the own vote before closing the ballot. Without this pause, both could arrive as one result.
      const script = code("sh").replace("mutate closeBallot", "read -r\n$&");
      const shell = promisify(execFile)("bash", ["-ec", script], { cwd });
      const pause = eventually(() => results.includes(OWN_VOTE), 90_000).finally(() => shell.child.stdin!.end("\n"));
      const [{ stdout, stderr }] = await Promise.all([shell, pause]);
      expect(stderr).toBe("");
      responses = stdout.trim().split("\n");
      await eventually(() => /ADOPTED.*DECLARED/.test(results));
    } finally {
      watcher.kill();
    }
  }, 120_000);
  afterAll(() => rmSync(cwd, { recursive: true }));

  it("gets the response that it shows, and no errors", () => {
    expect(responses[0]).toBe(code("json").trim());
    expect(responses.join("\n")).not.toMatch(/"errors"|"code"/);
  });

  it("follows the delegate from the plenary to Africa, the own vote and the adopted text", () => {
    expect(results).toMatch(/^\{"roundTable":\{"title":"Rehearsal: plenary","state":"SCHEDULED","presentCount":0/);
    expect(results).toContain(OWN_VOTE);
    expect(results).toMatch(/Africa.*"presentCount":2.*"Joint training","state":"ADOPTED".*Zambia can host/);
  });

  it("records each vote once although it is sent twice", () => {
    expect(responses.filter((line) => line.includes("CastVoteSuccess"))).toHaveLength(4);
    expect(results).toContain('"DECLARED","tally":{"for":2,"against":0}');
  });

  it("shows and saves the result", () => {
    expect(responses.join("\n")).toMatch(/Joint training.*"outcome":"ADOPTED".*"Zambia"\},"choice":"FOR"/);
    expect(readFileSync(join(cwd, "votes.csv"), "utf8").match(/^VOTE,.*,FOR,/gm)).toHaveLength(2);
    expect(readFileSync(join(cwd, "record.pdf"), "latin1")).toMatch(/^%PDF/);
  });

  it("loads a second page", () => {
    const pages = responses.filter((line) => line.includes("participants"));
    expect(new Set(pages.join().match(/"displayName":"[^"]+"/g)).size).toBe(4);
  });

  it("renews the token and signs out with the new one", () => {
    expect(responses.at(-1)).toBe('{"data":{"signOut":{"signedOut":true}}}');
  });
});

describe("docs/api/first-steps.md, on a server without demo data", () => {
  const server = useServer();

  it("leads from the code of an administrator to a comment and a vote", async () => {
    const { out } = await runCommand(server, "admin", ["create-admin", "--name", "Ada"]);
    const definitions = codeOf(TUTORIAL, "sh", server.url).match(/^(server=.*|\w+\(\) \{( .*|\n[^]*?^\}))$/gm)!;
    const script = [`admin_code=${out.trim()}`, ...definitions, codeOf(WITHOUT_DEMO, "sh", server.url)].join("\n");
    const { stdout } = await promisify(execFile)("bash", ["-ec", script]);
    expect(stdout).not.toMatch(/"errors"|"code"/);
    expect(stdout).toMatch(/PostCommentSuccess.*\n.*CastVoteSuccess/);
  }, 60_000);
});
