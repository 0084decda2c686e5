// Covers: data/ cli/ extensions/rehearsal/demo/
import { describe, expect, it } from "@jest/globals";
import { spawn } from "node:child_process";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { programFile } from "../support/quick.mjs";
import { openServer, useServer } from "../support/server.js";

interface Outcome {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs the compiled command without pauses between mutations. */
async function walkthrough(args: string[], environment: NodeJS.ProcessEnv = {}): Promise<Outcome> {
  const script = programFile("dist/src/cli/run.js");
  const child = spawn(process.execPath, [script, "walkthrough", "--pace", "0", ...args], {
    env: { PATH: process.env["PATH"], ...environment },
  });
  const outcome = { out: "", err: "" };
  child.stdout.setEncoding("utf8").on("data", (text: string) => (outcome.out += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (outcome.err += text));
  const code = await new Promise<number | null>((resolve) => child.once("close", resolve));
  return { code, ...outcome };
}

/** Returns the numbers of the printed events. Ranges such as "#3 to #9" are expanded. */
function shown(out: string): number[] {
  return [...out.matchAll(/^ {3}live #(\d+)(?: to #(\d+))?/gm)].flatMap(([, first, last]) => {
    const from = Number(first);
    return Array.from({ length: Number(last ?? first) - from + 1 }, (_, at) => from + at);
  });
}

const upTo = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, at) => from + at);
const oneLine = (text: string): string => text.replace(/\s+/g, " ");

describe("npm run walkthrough", () => {
  const server = useServer({ DEMO: "on" });

  it("runs through the main procedure, also a second time on the same server", async () => {
    const first = await walkthrough(["--url", server.url]);
    expect({ code: first.code, err: first.err }).toEqual({ code: 0, err: "" });
    expect(shown(first.out)).toEqual(upTo(1, 84));
    expect(oneLine(first.out)).toMatch(
      /the round table is open .* under discussion: .* 25 delegations checked in .* proposed: HNCB\/15\/AFR\/R\.\d+, .* ballot opened, .* vote 1 of 49: 1 for.* vote 24 of 49: 15 for, 5 against, 4 abstentions .* ballot closed: ADOPTED .* the chair has declared the decision/,
    );
    expect(oneLine(first.out)).toContain(
      "More than 1/2 of the votes for and against: 15 of 20, 11 needed. 25 of 49 delegations were present",
    );
    expect(oneLine(first.out)).toMatch(/demo-delegate-ca\) queries the round table and gets null\. .* NOT_FOUND/);
    expect(oneLine(first.out)).toMatch(
      /an amendment was proposed .* the amendment is now part of the text .* second version\. Paragraph 1: “Recommends that bureaus exchange the names and telephone numbers .* Burkina Faso objects: .* ballot closed: NO_CONSENSUS .* ballot closed: ADOPTED .* can see the copy: HNCB\/15\/PLEN\/R\.5, Plenary\./,
    );
    expect(first.out).toContain("ALREADY_VOTED");
    expect(first.out).toContain("BALLOT_CLOSED");
    expect(first.out.split("\n").filter((line) => [...line].length > 80)).toEqual([]);

    const second = await walkthrough([], { ROTUNDA_URL: server.url });
    expect({ code: second.code, err: second.err }).toEqual({ code: 0, err: "" });
    expect(shown(second.out)).toEqual(upTo(85, 140));
    expect(oneLine(second.out)).toContain("25 of them had already checked in");
  });

  it("continues with the next region if a round table is closed", async () => {
    const chair = await server.signIn("demo-facilitator-africa");
    const { data } = await chair.run("Me");
    const closed = await chair.mutate("closeRoundTable", { roundTableId: data.viewer.facilitatedRoundTables[0].id });
    expect(closed.__typename).toBe("CloseRoundTableSuccess");
    const { code, out } = await walkthrough(["--url", server.url]);
    expect(code).toBe(0);
    expect(oneLine(out)).toMatch(/it is CLOSED\. Trying the next region\. .*HNCB\/15\/AME\/R\.\d+: ADOPTED/);
  });

  it("reports that no server responds", async () => {
    const { code, out, err } = await walkthrough(["--url", "http://127.0.0.1:1/graphql"]);
    expect({ code, out }).toEqual({ code: 1, out: "" });
    expect(err).toBe(
      "There is no server at http://127.0.0.1:1/graphql. Start it with PORT=1 npm start, or name its address: npm run walkthrough -- --url URL\n",
    );
  });

  it("reports that the address belongs to another program", async () => {
    const other = createServer((_request, response) => response.end("hello"));
    await new Promise<void>((resolve) => other.listen(0, "127.0.0.1", resolve));
    const url = `http://127.0.0.1:${(other.address() as AddressInfo).port}/graphql`;
    const { code, err } = await walkthrough(["--url", url]);
    await new Promise((resolve) => other.close(resolve));
    expect(code).toBe(1);
    expect(err).toBe(`There is no GraphQL API at ${url} (HTTP 200). Check the address.\n`);
  });

  it("reports that the server has no demo data", async () => {
    const empty = await openServer();
    const { code, err } = await walkthrough(["--url", empty.url]);
    await empty.close();
    expect(code).toBe(1);
    expect(err).toMatch(/^The server at \S+ has no demo data .*\n$/);
    expect(err).toContain(`: DATA_DIR=.data/demo PORT=${new URL(empty.url).port} npm start\n`);
  });
});
