import { createHash, randomUUID } from "node:crypto";
import pg from "pg";
import { canonicalJson } from "../../../src/platform/kernel/json.js";
import { uuidv7 } from "../../../src/platform/kernel/ids.js";
import type { Frame } from "./attacks/frames.js";
import type { Scrape } from "./attacks/metrics.js";
import type { Line } from "./attacks/logs.js";
import { type Choice, CHOICES, tallyOf, type TestBallot, type Voter } from "./test-ballot.js";

/** Voters and votes in separate tables without a common key. This may look secret, but it is not. */
const TABLES = `
  CREATE SCHEMA naive;
  CREATE TABLE naive.has_voted (id serial PRIMARY KEY, ref uuid, ballot_id uuid, delegation_id uuid, created_at timestamptz DEFAULT clock_timestamp());
  CREATE TABLE naive.roll (ballot_id uuid, delegation_id uuid, voted boolean DEFAULT false, PRIMARY KEY (ballot_id, delegation_id));
  CREATE TABLE naive.vote (id serial PRIMARY KEY, ref uuid, ballot_id uuid, choice text, created_at timestamptz DEFAULT clock_timestamp());
  CREATE TABLE naive.audit (id uuid PRIMARY KEY, ballot_id uuid, actor uuid, at timestamptz DEFAULT clock_timestamp(), fingerprint bytea);
  CREATE TABLE naive.idempotency (delegation_id uuid, key text, ballot_id uuid, input_hash bytea, PRIMARY KEY (delegation_id, key));
  CREATE TABLE naive.event (seq bigserial PRIMARY KEY, ballot_id uuid, body jsonb);
  CREATE TABLE naive.result (ballot_id uuid PRIMARY KEY, tally jsonb)`;

/** The log, metrics and network traffic of the naive server. */
export interface Traces {
  readonly serverLog: Line[];
  readonly scrapes: Scrape[];
  readonly frames: Frame[];
}

const LABELS: Readonly<Record<Choice, string>> = { FOR: "Yes", AGAINST: "No", ABSTAIN: "Abstention" };

/** A server that only separates voters and votes. The attacks must succeed here, or they would prove nothing about Rotunda. */
export class NaiveServer {
  private constructor(private readonly client: pg.Client) {}

  static async open(url: string): Promise<NaiveServer> {
    const client = new pg.Client({ connectionString: url });
    await client.connect();
    await client.query(TABLES);
    return new NaiveServer(client);
  }

  /** Casts all votes in this order. With `pause`, the values are inside the SQL statements, and a pause follows each. */
  async castAll(ballot: TestBallot, order: readonly Voter[], pause?: () => Promise<void>): Promise<Traces> {
    const traces: Traces = { serverLog: [], scrapes: [], frames: [] };
    const cast: Choice[] = [];
    const ids = ballot.voters.map(({ id }) => id);
    await this.client.query("INSERT INTO naive.roll (ballot_id, delegation_id) SELECT $1, unnest($2::uuid[])", [
      ballot.id,
      ids,
    ]);
    for (const voter of order) {
      cast.push(voter.choice);
      const tally = tallyOf(cast);
      if (pause) await this.castWithLiterals(ballot, voter, pause);
      else await this.cast(ballot, voter, tally);
      this.trace(traces, voter, tally);
    }
    return traces;
  }

  private async cast(ballot: TestBallot, voter: Voter, tally: object): Promise<void> {
    const { client } = this;
    const hash = (input: object): Buffer =>
      createHash("sha256")
        .update(canonicalJson(input as never))
        .digest();
    const input = { ballotId: ballot.id, choice: voter.choice };
    await client.query("BEGIN");
    await client.query("UPDATE naive.roll SET voted = true WHERE ballot_id = $1 AND delegation_id = $2", [
      ballot.id,
      voter.id,
    ]);
    const INTO = "INSERT INTO naive.";
    await client.query(`${INTO}has_voted (ref, ballot_id, delegation_id) VALUES ($1, $2, $3)`, [
      uuidv7(),
      ballot.id,
      voter.id,
    ]);
    await client.query(`${INTO}vote (ref, ballot_id, choice) VALUES ($1, $2, $3)`, [uuidv7(), ballot.id, voter.choice]);
    await client.query(`${INTO}audit (id, ballot_id, actor, fingerprint) VALUES ($1, $2, $3, $4)`, [
      randomUUID(),
      ballot.id,
      voter.id,
      hash(input),
    ]);
    const key = hash({ ...input, idempotencyKey: voter.clientKey });
    await client.query(`${INTO}idempotency VALUES ($1, $2, $3, $4)`, [voter.id, voter.clientKey, ballot.id, key]);
    await client.query(`${INTO}event (ballot_id, body) VALUES ($1, $2)`, [ballot.id, JSON.stringify({ tally })]);
    await client.query("COMMIT");
  }

  private async castWithLiterals(ballot: TestBallot, voter: Voter, pause: () => Promise<void>): Promise<void> {
    await this.client.query("BEGIN");
    await this.client.query(
      `INSERT INTO naive.has_voted (ballot_id, delegation_id) VALUES ('${ballot.id}', '${voter.id}')`,
    );
    await pause();
    await this.client.query(`INSERT INTO naive.vote (ballot_id, choice) VALUES ('${ballot.id}', '${voter.choice}')`);
    await pause();
    await this.client.query("COMMIT");
  }

  private trace({ serverLog, scrapes, frames }: Traces, voter: Voter, tally: Record<Choice, number>): void {
    const at = performance.now();
    const request = String(frames.length);
    serverLog.push({ group: request, text: JSON.stringify({ msg: "castVote", delegationId: voter.id }) });
    serverLog.push({ group: request, text: JSON.stringify({ msg: "INSERT INTO vote", parameters: [voter.choice] }) });
    scrapes.push({ at, text: CHOICES.map((choice) => `votes_total{choice="${choice}"} ${tally[choice]}`).join("\n") });
    frames.push({ at, kind: "reply", voter: voter.id, text: JSON.stringify({ castVote: LABELS[voter.choice] }) });
    frames.push({ at: at + 1, kind: "event", voter: null, text: JSON.stringify({ tally }) });
  }

  /** Stores the tally and deletes the votes. */
  async close(ballot: TestBallot): Promise<void> {
    const tally = tallyOf(ballot.voters.map(({ choice }) => choice));
    await this.client.query("INSERT INTO naive.result VALUES ($1, $2)", [ballot.id, JSON.stringify(tally)]);
    await this.client.query("DELETE FROM naive.vote WHERE ballot_id = $1", [ballot.id]);
  }

  async end(): Promise<void> {
    await this.client.end();
  }
}
