import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { open } from "../../../src/platform/sealing/sealed-box.js";
import { startApp, type TestApp } from "../../support/app.js";
import type { Client } from "../../support/client.js";
import { buildConference, type TestConference } from "../../support/conference.js";
import { RawSocket } from "../../support/raw-requests.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../../support/open-round-table.js";
import type { SeededRandom } from "../../support/seeded-random.js";
import type { Frame } from "./attacks/frames.js";
import type { Scrape } from "./attacks/metrics.js";
import { type Choice, CHOICES, randomChoices, shuffled, type TestBallot } from "./test-ballot.js";

const SEATS = 190;
const CAST = `mutation Cast($input: CastSecretVoteInput!) {
  castSecretVote(input: $input) {
    __typename
    ... on CastSecretVoteSuccess { receipt ballot { id state turnout { voted eligible } tally { for against abstain } hasVoted } }
    ... on DomainError { code message }
  }
}`;
const WATCH = `subscription Watch($id: ID!) {
  roundTableEvents(roundTableId: $id) {
    __typename seq at
    ... on TurnoutChangedEvent { turnout { voted eligible } ballot { id state tally { for against abstain } turnout { voted } votes { choice delegation { id } } } }
  }
}`;

/** The network traffic and the metrics during a ballot. */
export interface ObservedTraffic {
  readonly frames: readonly Frame[];
  readonly scrapes: readonly Scrape[];
}

/** Runs secret ballots on a real server with 190 delegations. */
export class SecretVoting {
  private opened = 0;
  private signedInAt = Date.now();

  private constructor(
    readonly app: TestApp,
    private readonly roundTable: OpenRoundTable,
    private readonly voterIds: ReadonlyMap<string, { id: string; ids: string[] }>,
    private readonly socket: RawSocket,
    private readonly conference: TestConference,
  ) {}

  /** Signs in all people again, because tokens are valid for ten minutes and many ballots take longer. */
  async renewTokens(): Promise<void> {
    if (Date.now() - this.signedInAt < 4 * 60_000) return;
    const heads = this.roundTable.heads as Map<string, Client>;
    for (const ref of [...heads.keys()]) heads.set(ref, await this.conference.as(ref));
    Object.assign(this.roundTable, { chair: await this.conference.as("facilitator-africa") });
    this.signedInAt = Date.now();
  }

  static async open(databaseUrl: string): Promise<SecretVoting> {
    const app = await startApp({ DATABASE_URL: databaseUrl });
    const conference = await buildConference(app, { africanDelegations: SEATS });
    const roundTable = await openRoundTable(conference);
    const rows = await app.sql<{ ref: string; id: string; ids: string[] }>(
      `SELECT 'head-' || lower(n.country_code) AS ref, n.id, ARRAY[n.id, d.id, p.id, p.account_id] AS ids
       FROM delegation n JOIN delegate d ON d.delegation_id = n.id JOIN participation p ON p.id = d.participation_id
       WHERE n.conference_id = $1`,
      [conference.id],
    );
    const socket = await RawSocket.open(app, { ...(roundTable.chair.token ? { token: roundTable.chair.token } : {}) });
    socket.subscribe("roundTable", { query: WATCH, variables: { id: roundTable.id } });
    return new SecretVoting(
      app,
      roundTable,
      new Map(rows.map(({ ref, ...voter }) => [ref, voter])),
      socket,
      conference,
    );
  }

  /** Opens a secret ballot on a new text and selects random voters and choices. */
  async openBallot(random: SeededRandom, size: number): Promise<TestBallot> {
    const sponsor = [...this.roundTable.heads.values()][this.opened % 40]!;
    this.opened += 1;
    const text = { agendaItemId: this.roundTable.agendaItemId, title: `Text ${this.opened}`, text: "Text." };
    const proposed = await sponsor.execute("ProposeRecommendation", text);
    const id = await openBallot(
      { ...this.roundTable, recommendationId: proposed.recommendation.id },
      { mode: "SECRET" },
    );
    const { data } = await this.roundTable.chair.send("query($id: ID!) { ballot(id: $id) { options { id choice } } }", {
      id,
    });
    const options = data.ballot.options as { id: string; choice: Choice }[];
    const optionIds = Object.fromEntries(options.map((one) => [one.choice, one.id])) as TestBallot["optionIds"];
    const refs = shuffled(random, [...this.roundTable.heads.keys()]).slice(0, size);
    const choices = shuffled(random, randomChoices(random, size));
    const voters = refs.map((ref, place) => ({
      ...this.voterIds.get(ref)!,
      ref,
      choice: choices[place]!,
      // Some clients use idempotency keys that an attacker can guess.
      clientKey: place % 3 === 0 ? "vote-1" : randomUUID(),
    }));
    return { id, name: String(this.opened), voters, optionIds, decryptedPapers: new Map() };
  }

  /** Casts all votes in random order, `atOnce` at the same time. */
  async cast(random: SeededRandom, ballot: TestBallot, atOnce: number): Promise<ObservedTraffic> {
    const frames: Frame[] = [];
    const recordFrame = (data: unknown): void => {
      const frame = JSON.parse(String(data)) as { type: string; payload?: object };
      if (frame.type === "next")
        frames.push({ at: performance.now(), kind: "event", voter: null, text: JSON.stringify(frame.payload) });
    };
    this.socket.ws.on("message", recordFrame);
    const metrics = this.readMetrics();
    const waiting = shuffled(random, ballot.voters);
    const worker = async (): Promise<void> => {
      for (let voter = waiting.shift(); voter; voter = waiting.shift())
        frames.push(await this.castOne(ballot, voter as TestBallot["voters"][number] & { ref: string }));
    };
    await Promise.all(Array.from({ length: atOnce }, worker));
    await sleep(50);
    this.socket.ws.off("message", recordFrame);
    return { frames: frames.toSorted((a, b) => a.at - b.at), scrapes: await metrics() };
  }

  private async castOne(ballot: TestBallot, voter: TestBallot["voters"][number] & { ref: string }): Promise<Frame> {
    const head = this.roundTable.heads.get(voter.ref)!;
    const input = { ballotId: ballot.id, optionId: ballot.optionIds[voter.choice], idempotencyKey: voter.clientKey };
    // Like a client, send the vote again if it fails because of a database error.
    for (const deadline = Date.now() + 60_000; ;) {
      const answer = await head.send(CAST, { input });
      if (answer.data?.castSecretVote.__typename === "CastSecretVoteSuccess")
        return { at: performance.now(), kind: "reply", voter: voter.id, text: JSON.stringify(answer) };
      if (Date.now() > deadline) throw new Error(JSON.stringify(answer));
      await sleep(20);
    }
  }

  /** Reads the metrics every 50 ms until the returned function is called. */
  private readMetrics(): () => Promise<Scrape[]> {
    const scrapes: Scrape[] = [];
    let reading = true;
    const url = this.app.url.replace("/graphql", "/metrics");
    const done = (async () => {
      while (reading) {
        scrapes.push({ at: performance.now(), text: await (await fetch(url)).text() });
        await sleep(50);
      }
    })();
    return async () => {
      reading = false;
      await done;
      return scrapes;
    };
  }

  /** Returns the ballot with decrypted papers, to test which attacks are prevented only by the key. */
  async decryptPapers(ballot: TestBallot): Promise<TestBallot> {
    const store = this.app.infrastructure.keyStore!;
    const key = store.read(ballot.id)!;
    const papers = await this.app.sql<{ sealed: Buffer }>("SELECT sealed FROM sealed_paper WHERE ballot_id = $1", [
      ballot.id,
    ]);
    const bytesOf = (id: string): Buffer => Buffer.from(id.replaceAll("-", ""), "hex");
    const byOption = new Map(CHOICES.map((choice) => [ballot.optionIds[choice].replaceAll("-", ""), choice]));
    const sealed = papers.map((paper) => paper.sealed);
    const contents = await open(key, store.derive("paper", ballot.id), bytesOf(ballot.id), sealed);
    const opened = contents.map(
      (content, index) => [sealed[index]!.toString("hex"), byOption.get(content!.toString("hex"))!] as const,
    );
    return { ...ballot, decryptedPapers: new Map(opened) };
  }

  async closeBallot({ id }: TestBallot): Promise<void> {
    await this.roundTable.chair.execute("CloseBallot", { ballotId: id });
    await this.roundTable.chair.mutate("declareDecision", { ballotId: id });
  }

  get chair(): Client {
    return this.roundTable.chair;
  }

  async close(): Promise<void> {
    await this.socket.close();
    await this.app.close();
  }
}
