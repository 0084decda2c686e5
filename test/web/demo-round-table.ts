import type { Client } from "../support/client.js";
import type { TestEnvironment } from "./environment.js";

/** The delegations of the African round table in the demo, by country code. */
export const AFRICAN_COUNTRIES = [
  "ao",
  "bf",
  "bi",
  "bj",
  "bw",
  "cd",
  "cf",
  "cg",
  "ci",
  "cm",
  "cv",
  "dj",
  "er",
  "et",
  "ga",
  "gh",
  "gm",
].concat(
  [
    "gn",
    "gq",
    "gw",
    "ke",
    "km",
    "lr",
    "ls",
    "mg",
    "ml",
    "mr",
    "mu",
    "mw",
    "mz",
    "na",
    "ne",
    "ng",
    "rw",
    "sc",
    "sd",
    "sl",
    "sn",
  ],
  ["so", "ss", "st", "sz", "td", "tg", "tz", "ug", "za", "zm", "zw"],
);

/** A round table of the demo conference, which tests control through the API. */
export class DemoRoundTable {
  private constructor(
    private readonly environment: TestEnvironment,
    readonly id: string,
    readonly chair: Client,
  ) {}

  static async open(
    environment: TestEnvironment,
    code = "AFR",
    chair = "demo-facilitator-africa",
  ): Promise<DemoRoundTable> {
    return new DemoRoundTable(environment, await environment.roundTableId(code), await environment.client(chair));
  }

  /** Returns the client of a head of delegation, by country code. */
  delegate(country: string): Promise<Client> {
    return this.environment.client(`demo-delegate-${country}`);
  }

  async checkIn(countries: readonly string[]): Promise<void> {
    for (const country of countries) await (await this.delegate(country)).mutate("checkIn", { roundTableId: this.id });
  }

  /** Opens the sitting and takes up the agenda item that has texts. Returns the ids of the item and its first text. */
  async start(
    present: readonly string[] = AFRICAN_COUNTRIES.slice(0, 30),
  ): Promise<{ itemId: string; textId: string }> {
    await this.checkIn(present);
    const { itemId, textId, state } = await this.itemWithText();
    if (state !== "OPEN") await this.chair.mutate("openRoundTable", { roundTableId: this.id });
    await this.chair.mutate("takeUpAgendaItem", { agendaItemId: itemId });
    return { itemId, textId };
  }

  private async itemWithText(): Promise<{ itemId: string; textId: string; state: string }> {
    const query = `query($id: ID!) { roundTable(id: $id) { state agendaItems { id state recommendations { id state } } } }`;
    const { data } = await this.chair.send(query, { id: this.id });
    const ready = (text: any): boolean => text.state === "PROPOSED" || text.state === "UNDER_CONSIDERATION";
    const item = data.roundTable.agendaItems.find((one: any) => one.recommendations.some(ready));
    return { itemId: item.id, textId: item.recommendations.find(ready).id, state: data.roundTable.state };
  }

  /** Proposes a new text, so that tests do not depend on each other's decisions. Returns its id. */
  async propose(itemId: string, country: string, title: string): Promise<string> {
    const input = { agendaItemId: itemId, title, text: `Recommends what “${title}” says.` };
    const client = await this.delegate(country);
    const { recommendation } = await client.mutate("proposeRecommendation", input, "recommendation { id }");
    return recommendation.id as string;
  }

  async openBallot(recommendationId: string, more: object = {}): Promise<string> {
    const { ballot } = await this.chair.mutateAsRead("openBallot", { recommendationId, ...more }, "ballot { id }");
    return ballot.id as string;
  }

  async castVotes(ballotId: string, countries: readonly string[], choice = "FOR"): Promise<void> {
    await Promise.all(
      countries.map(async (country) => (await this.delegate(country)).mutate("castVote", { ballotId, choice })),
    );
  }

  async closeBallot(ballotId: string): Promise<void> {
    await this.chair.mutate("closeBallot", { ballotId });
  }

  async declareDecision(ballotId: string): Promise<void> {
    await this.chair.mutate("declareDecision", { ballotId });
  }

  /** Ends all ballots that a failed test has left open. */
  async closeAllBallots(): Promise<void> {
    const query = `query($id: ID!) { roundTable(id: $id) { agendaItems { recommendations { ballots { id state } } } } }`;
    const { data } = await this.chair.send(query, { id: this.id });
    const ballots = data.roundTable.agendaItems
      .flatMap((item: any) => item.recommendations)
      .flatMap((text: any) => text.ballots);
    for (const { id, state } of ballots)
      if (state === "OPEN" || state === "LOCKING")
        await this.chair.mutate("cancelBallot", { ballotId: id, reason: "The test is over." });
      else if (state === "CLOSED") await this.declareDecision(id);
  }

  /** Returns a ballot from the server, to be compared with the page. */
  async getBallot(ballotId: string): Promise<any> {
    const query = `query($id: ID!) { ballot(id: $id) { state turnout { voted eligible present } tally { for against abstain } decision { outcome tally { for against abstain } } } }`;
    return (await this.chair.send(query, { id: ballotId })).data.ballot;
  }
}
