// Covers: domain/ballot/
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
const VOTES = 60;

describe("while one client keeps 500 requests running, votes do not wait behind them", () => {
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
    await expectFastVotes(hostile.token, 2, {
      query: contractOperation("Room"),
      variables: { roundTableId: roundTable.id },
    });
  });

  it("if somebody who is not signed in sends wrong refresh tokens", async () => {
    const query = 'mutation { refreshSession(input: { refreshToken: "wrong" }) { __typename } }';
    await expectFastVotes(undefined, 12, { query });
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
    const votes = vote(load, 12);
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

  /**
   * Expects that the load gets at most `maximum` responses during a typical vote. If votes had no priority, it would get about 4 round
   * tables or 30 refusals.
   */
  async function expectFastVotes(token: string | undefined, maximum: number, payload: object): Promise<void> {
    const load = await startLoad(token, payload);
    const responses = await vote(load, VOTES);
    load.disconnect();
    await once(load, "exit");
    expect(median(responses)).toBeLessThanOrEqual(maximum);
  }

  /** Sends one vote after the other. Returns how many responses the load got during each. */
  async function vote(load: ChildProcess, count: number): Promise<number[]> {
    const responsesSoFar = async (): Promise<number> => {
      load.send("count");
      return (await once(load, "message"))[0];
    };
    const responses: number[] = [];
    const heads = [...roundTable.heads.values()];
    for (let index = 0; index < count; index += 1) {
      const choice = random.pick(["FOR", "AGAINST"]);
      const before = await responsesSoFar();
      const result = await heads[index % heads.length]!.mutate("changeVote", { ballotId, choice });
      responses.push((await responsesSoFar()) - before);
      expect(result.__typename).toBe("ChangeVoteSuccess");
    }
    return responses;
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
