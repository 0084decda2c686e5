import { expect } from "@jest/globals";
import type { Client, Watch } from "../client.js";
import { eventually } from "../eventually.js";
import type { TestServer } from "../server.js";
import { read } from "../structure.js";

const FIELDS = `id kind title state presentCount splitItem { id }
  openBallots { id mode state turnout { voted } tally { for against } }
  currentAgendaItem { id recommendations { id state comments { totalCount } } }`;

/** One person who follows `liveMyRoundTable`. */
export class PersonScreen {
  private readonly watch: Watch;

  constructor(
    private readonly server: Pick<TestServer, "sql">,
    private readonly client: Client,
    private readonly conferenceId: string,
  ) {
    this.watch = client.subscribe(`subscription { mine: liveMyRoundTable(conferenceId: "${conferenceId}") {
      roundTable { ${FIELDS} } myVotes { ballotId choice } } }`);
  }

  /** Waits until the newest result equals fresh queries, and returns it. No message may have repeated the one before. */
  async expectCurrent(step: string): Promise<any> {
    const id = await this.place();
    const fresh = {
      roundTable: id && (await read(this.client, "roundTable", id, FIELDS)),
      myVotes: id ? await this.votesAt(id) : [],
    };
    const newest = () => this.watch.messages.at(-1)?.data?.mine;
    await eventually(() => JSON.stringify(newest()) === JSON.stringify(fresh), 20_000).catch(async () => {
      const end = await Promise.race([this.watch.ended, Promise.resolve("running")]);
      expect({ step, end, result: newest() }).toEqual({ step, end: "running", result: fresh });
    });
    const results = this.watch.messages.map(({ data }) => JSON.stringify(data));
    const repeated = results.filter((result, index) => result === results[index - 1]);
    expect({ step, repeated }).toEqual({ step, repeated: [] });
    this.watch.messages.splice(0, results.length - 1);
    return fresh;
  }

  close(): Promise<void> {
    return this.client.close();
  }

  /** No query says where a person has checked in, so this plays their presence records in order. */
  private async place(): Promise<string | null> {
    const { data } = await this.client.send(`{ viewer { id } roundTables { id state }
      conference(id: "${this.conferenceId}") { myRoundTable { id } } }`);
    const { myRoundTable } = data.conference;
    const splits = await this.server.sql(
      "SELECT FROM round_table WHERE conference_id = $1 AND kind = 'PLENARY' AND split_item_id IS NOT NULL",
      [this.conferenceId],
    );
    if (splits.length > 0) return myRoundTable?.id ?? null;
    const records = await this.server.sql(
      `SELECT s.round_table_id AS id, r.number FROM presence_record r JOIN seat s ON s.id = r.seat_id
       JOIN delegate d ON d.id = r.delegate_id JOIN participation p ON p.id = d.participation_id
       WHERE p.account_id = $1 AND s.ended_at IS NULL ORDER BY r.at, r.id`,
      [data.viewer.id],
    );
    const checkedIn = new Set<string>();
    for (const { id, number } of records) {
      checkedIn.delete(id);
      if (number % 2 === 1) checkedIn.add(id);
    }
    const sitting = data.roundTables.filter(({ state }: any) => ["OPEN", "SUSPENDED"].includes(state));
    return [...checkedIn].findLast((id) => sitting.some((table: any) => table.id === id)) ?? myRoundTable?.id ?? null;
  }

  private async votesAt(id: string): Promise<object[]> {
    const fields = "ballots(last: 50) { nodes { id state openedAt myVote { choice } } }";
    const { nodes } = (await read(this.client, "roundTable", id, fields)).ballots;
    return nodes
      .filter(({ state, myVote }: any) => myVote && ["OPEN", "LOCKING", "CLOSED"].includes(state))
      .sort((a: any, b: any) => a.openedAt.localeCompare(b.openedAt) || a.id.localeCompare(b.id))
      .map(({ id: ballotId, myVote }: any) => ({ ballotId, choice: myVote.choice }));
  }
}
