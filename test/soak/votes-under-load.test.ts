import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { contractOperation } from "../support/contract.js";
import { openBallot, type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { rulesWith } from "../support/rules.js";
import { random } from "../support/seed.js";
import { useServer } from "../support/server.js";

const HOSTILE_ADDRESS = "203.0.113.7";
const REQUESTS = 500;
const ROUNDS = 5;
const VOTES_PER_ROUND = 12;

describe("while one client keeps 500 requests running, votes take at most twice as long as without them", () => {
  const server = useServer({ TRUST_PROXY: "on" });
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let ballotId: string;
  let hostile: Client;
  beforeAll(async () => {
    conference = await buildConference(server, {
      africanDelegations: 54,
      rules: rulesWith({ code: "LOAD" }),
    });
    roundTable = await openRoundTable(conference, "africa", conference.africanHeads.slice(0, 30));
    ballotId = await openBallot(roundTable);
    for (const head of roundTable.heads.values()) await head.execute("CastVote", { ballotId, choice: "FOR" });
    hostile = await conference.as(conference.africanHeads[40]!);
  });

  it("if a delegate loads the round table", async () => {
    await expectFastVotes(hostile.token, {
      query: contractOperation("Room"),
      variables: { roundTableId: roundTable.id },
    });
  });

  it("if somebody who is not signed in sends wrong refresh tokens", async () => {
    const query = 'mutation { refreshSession(input: { refreshToken: "wrong" }) { __typename } }';
    await expectFastVotes(undefined, { query });
  });

  it("and 320 people can sign in at once from the address that sends wrong refresh tokens", async () => {
    const query = 'mutation { refreshSession(input: { refreshToken: "wrong" }) { __typename } }';
    const load = await startLoad(undefined, { query });
    const person = new Client(server.url, undefined, HOSTILE_ADDRESS);
    const codes = [...conference.codes.values()];
    const signIns = Array.from({ length: 320 }, (_, index) => person.accessToken(codes[index % codes.length]!));
    expect(new Set(await Promise.all(signIns)).size).toBe(320);
    load.disconnect();
  });

  it("and a device with an expired token gets a response in time, although 2,000 requests wait at its address", async () => {
    const query = 'mutation { refreshSession(input: { refreshToken: "wrong" }) { __typename } }';
    const load = await startLoad(undefined, { query }, 2_000);
    const votes = measureVotes();
    const response = await fetch(server.url, {
      method: "POST",
      headers: {
        "content-type": "application/json",
        "x-forwarded-for": HOSTILE_ADDRESS,
        "x-expired-token": hostile.token!,
      },
      body: JSON.stringify({ query }),
      signal: AbortSignal.timeout(10_000), // as in the web app
    });
    expect(response.status).toBe(200);
    await votes;
    load.disconnect();
  });

  /** Measures votes with and without the load in turns, so that other work on the machine affects both. */
  async function expectFastVotes(token: string | undefined, payload: object): Promise<void> {
    const alone: number[] = [];
    const underLoad: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      alone.push(...(await measureVotes()));
      const load = await startLoad(token, payload);
      underLoad.push(...(await measureVotes()));
      load.disconnect();
      await once(load, "exit");
    }
    const ratio = median(underLoad) / median(alone);
    console.log(
      `${median(alone).toFixed(1)} ms alone, ${median(underLoad).toFixed(1)} ms under load: ${ratio.toFixed(2)}`,
    );
    expect(ratio).toBeLessThan(2);
  }

  async function measureVotes(): Promise<number[]> {
    const durations: number[] = [];
    const heads = [...roundTable.heads.values()];
    for (let index = 0; index < VOTES_PER_ROUND; index += 1) {
      const choice = random.pick(["FOR", "AGAINST"]);
      const started = performance.now();
      const result = await heads[index % heads.length]!.mutate("changeVote", { ballotId, choice });
      durations.push(performance.now() - started);
      expect(result.__typename).toBe("ChangeVoteSuccess");
    }
    return durations;
  }

  async function startLoad(token: string | undefined, payload: object, requests = REQUESTS): Promise<ChildProcess> {
    const headers = { "x-forwarded-for": HOSTILE_ADDRESS, ...(token ? { authorization: `Bearer ${token}` } : {}) };
    const options = JSON.stringify({ headers, body: JSON.stringify(payload) });
    const load = fork(join(packageRoot(), "test/support/flood.mjs"), [server.url, String(requests), options], {
      execArgv: [],
    });
    await once(load, "message");
    return load;
  }
});

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)]!;
}
