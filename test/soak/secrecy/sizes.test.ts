// Covers: platform/sealing/ domain/ballot/secret/
import { randomUUID } from "node:crypto";
import { request } from "node:http";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { useServer } from "../../support/server.js";
import type { Client } from "../../support/client.js";
import { buildConference } from "../../support/conference.js";
import { RawSocket } from "../../support/raw-requests.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../../support/open-round-table.js";
import { CHOICES, type Choice } from "./test-ballot.js";
import { compareDistributions, quantileOf } from "./statistics.js";

const SEATS = 190;
/** The ranks in `certainDifference()` belong to this number. */
const CASTS_PER_CHOICE = 500;
const MAX_DIFFERENCE_MS = 1;
const QUERY = `mutation Cast($input: CastSecretVoteInput!) { castSecretVote(input: $input) {
  __typename ... on CastSecretVoteSuccess { receipt ballot { id turnout { voted eligible } hasVoted } } ... on DomainError { code message } } }`;

const server = useServer({ LOG_LEVEL: "silent" });
let roundTable: OpenRoundTable;
let texts = 0;
beforeAll(async () => {
  const conference = await buildConference(server, { africanDelegations: SEATS });
  roundTable = await openRoundTable(conference);
});

interface OpenedBallot {
  readonly id: string;
  readonly options: Readonly<Record<Choice, string>>;
}

async function openSecretBallot(): Promise<OpenedBallot> {
  texts += 1;
  const sponsor = [...roundTable.heads.values()][texts]!;
  const proposed = await sponsor.execute("ProposeRecommendation", {
    agendaItemId: roundTable.agendaItemId,
    title: `Text ${texts}`,
    text: "Text.",
  });
  const id = await openBallot({ ...roundTable, recommendationId: proposed.recommendation.id }, { mode: "SECRET" });
  const { data } = await roundTable.chair.send("query($id: ID!) { ballot(id: $id) { options { id choice } } }", { id });
  return {
    id,
    options: Object.fromEntries(data.ballot.options.map((one: any) => [one.choice, one.id])) as OpenedBallot["options"],
  };
}

const payloadOf = ({ id, options }: OpenedBallot, choice: Choice): { query: string; variables: object } => ({
  query: QUERY,
  variables: { input: { ballotId: id, optionId: options[choice], idempotencyKey: randomUUID() } },
});

/** The sizes of requests and responses per choice. Responses are compared only if their turnout has the same length. */
class Sizes {
  private readonly seen = new Map<string, Map<Choice, Set<string>>>();

  add(choice: Choice, request: number, reply: string, whole = reply.length): void {
    const { turnout } = /"turnout":(?<turnout>\{[^}]*\})/.exec(reply)!.groups!;
    const digits = String(turnout!.length);
    const sizes = this.seen.get(digits) ?? new Map<Choice, Set<string>>();
    this.seen.set(digits, sizes.set(choice, (sizes.get(choice) ?? new Set()).add(`${request} > ${whole}`)));
  }

  /** Returns the sizes per choice for each length of the turnout at which all choices occurred. */
  table(): Record<Choice, string[]>[] {
    const full = [...this.seen.values()].filter((sizes) => sizes.size === CHOICES.length);
    return full.map(
      (sizes) => Object.fromEntries([...sizes].map(([choice, set]) => [choice, [...set]])) as Record<Choice, string[]>,
    );
  }
}

/** Sends a request and returns the response with its size, including the headers. */
async function post(client: Client, body: string): Promise<{ text: string; bytes: number }> {
  return new Promise((resolve, reject) => {
    const headers = {
      "content-type": "application/json",
      authorization: `Bearer ${client.token}`,
      "content-length": Buffer.byteLength(body),
    };
    const posted = request(client.url, { method: "POST", headers, agent: false }, (response) => {
      let text = "";
      response.setEncoding("utf8");
      response.on("data", (chunk: string) => (text += chunk));
      response.on("end", () =>
        resolve({ text, bytes: response.rawHeaders.join(": ").length + Buffer.byteLength(text) }),
      );
    });
    posted.on("error", reject);
    posted.end(body);
  });
}

function expectOneSize(sizes: Sizes): void {
  const table = sizes.table();
  expect(table.length).toBeGreaterThan(0);
  for (const byChoice of table) expect(new Set(Object.values(byChoice).flat()).size).toBe(1);
}

describe("secret votes for all choices have the same size", () => {
  it("over HTTP, in the request and the response", async () => {
    const ballot = await openSecretBallot();
    const sizes = new Sizes();
    for (const [place, head] of [...roundTable.heads.values()].slice(0, 60).entries()) {
      const choice = CHOICES[place % 3]!;
      const body = JSON.stringify(payloadOf(ballot, choice));
      const { text, bytes } = await post(head, body);
      sizes.add(choice, Buffer.byteLength(body), text, bytes);
    }
    expectOneSize(sizes);
    await roundTable.chair.execute("CloseBallot", { ballotId: ballot.id });
  });

  it("over WebSocket, in the request and the response", async () => {
    const ballot = await openSecretBallot();
    const sizes = new Sizes();
    for (const [place, head] of [...roundTable.heads.values()].slice(0, 60).entries()) {
      const choice = CHOICES[place % 3]!;
      const socket = await RawSocket.open(server, { token: head.token! });
      const payload = payloadOf(ballot, choice);
      await socket.execute("1", payload);
      const reply = socket.texts.find((text) => text.includes('"next"'))!;
      sizes.add(choice, JSON.stringify({ id: "1", type: "subscribe", payload }).length, reply);
      await socket.close();
    }
    expectOneSize(sizes);
    await roundTable.chair.execute("CloseBallot", { ballotId: ballot.id });
  });

  it("as stored papers", async () => {
    const ballot = await openSecretBallot();
    for (const [place, head] of [...roundTable.heads.values()].slice(0, 12).entries())
      await post(head, JSON.stringify(payloadOf(ballot, CHOICES[place % 3]!)));
    const rows = await server.sql<{ bytes: number; papers: string }>(
      "SELECT pg_column_size(sealed) AS bytes, count(*) AS papers FROM sealed_paper GROUP BY 1",
    );
    expect(rows).toHaveLength(1);
    expect(Number(rows[0]!.papers)).toBe(12);
    await roundTable.chair.execute("CloseBallot", { ballotId: ballot.id });
  });

  it("and this test detects a difference of one letter", () => {
    const sizes = new Sizes();
    for (const choice of CHOICES) sizes.add(choice, 100, `{"turnout":{},"choice":"${choice}"}`);
    expect(() => expectOneSize(sizes)).toThrow();
  });
});

/** Casts votes one after the other with alternating choices. Returns the time of each vote in milliseconds. */
async function timedCasts(): Promise<Record<Choice, number[]>> {
  const times: Record<Choice, number[]> = { FOR: [], AGAINST: [], ABSTAIN: [] };
  for (let count = 0; count < CASTS_PER_CHOICE * 3;) {
    const ballot = await openSecretBallot();
    for (const head of roundTable.heads.values()) {
      const choice = CHOICES[count % 3]!;
      const body = JSON.stringify(payloadOf(ballot, choice));
      const began = performance.now();
      await post(head, body);
      times[choice].push(performance.now() - began);
      count += 1;
    }
    await roundTable.chair.execute("CloseBallot", { ballotId: ballot.id });
  }
  return times;
}

/**
 * Returns by how many milliseconds the fastest tenth of one choice is slower than that of another, beyond chance. Other work
 * on the machine delays single votes, so only the fastest tell how long the server needs. Of 500 independent times, the 13th
 * is above the true tenth with a probability of 2.7e-11, and the 100th is below it with 1.8e-11 (binomial distribution).
 */
function certainDifference(times: Record<Choice, number[]>): number {
  const sorted = CHOICES.map((choice) => times[choice].slice(0, CASTS_PER_CHOICE).toSorted((a, b) => a - b));
  return Math.max(...sorted.map((some) => some[12]!)) - Math.min(...sorted.map((some) => some[99]!));
}

describe("a secret vote", () => {
  it(`takes the same time whatever its choice: the fastest tenth of ${CASTS_PER_CHOICE} votes each differs by less than ${MAX_DIFFERENCE_MS} ms, apart from noise`, async () => {
    const times = await timedCasts();
    const { distance, p } = compareDistributions(times.FOR, times.AGAINST);
    console.info(
      `${CHOICES.map((choice) => `${choice} ${quantileOf(times[choice], 0.1).toFixed(2)} ms`).join(", ")};`,
      `Kolmogorov-Smirnov for/against D ${distance.toFixed(3)} p ${p.toFixed(2)}`,
    );
    expect(certainDifference(times)).toBeLessThan(MAX_DIFFERENCE_MS);
  });

  it("and this test detects a choice that takes 2 ms longer", () => {
    const spread = (from: number): number[] => Array.from({ length: CASTS_PER_CHOICE }, (_, n) => from + n / 100);
    const times = { FOR: spread(8), AGAINST: spread(10), ABSTAIN: spread(8) };
    expect(certainDifference(times)).toBeGreaterThan(MAX_DIFFERENCE_MS);
  });
});
