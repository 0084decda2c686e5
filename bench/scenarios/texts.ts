import { DemoClient, headCodesOf, openRoundTables } from "../demo-client.js";
import { withDemoDatabase } from "../demo-database.js";
import { webRequest } from "../operations.js";
import { withChild } from "../processes.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { alternateOrder, median, medianRows, ratio } from "../statistics.js";

interface Size {
  readonly paragraphs: number;
  readonly amendments: number;
}

/** Milliseconds by the name of a step. */
type Durations = Record<string, number>;

const CHAIR = "demo-facilitator-africa";
const SECRETARIAT = "demo-secretariat";
/** How often each query is sent. The median counts. */
const REPEATS = 5;

async function run(settings: Settings): Promise<Outcome> {
  const rounds = settings.rounds ?? (settings.short ? 1 : 3);
  const small: Size = settings.short ? { paragraphs: 3, amendments: 2 } : { paragraphs: 30, amendments: 20 };
  const large: Size = { paragraphs: 10 * small.paragraphs, amendments: 10 * small.amendments };
  const samples: { step: string; small: number; large: number }[] = [];
  await withDemoDatabase((location) =>
    withChild("servers/requests/rotunda.js", location, async (server) => {
      const client = new DemoClient(server.port);
      await openRoundTables(client);
      const roundTable = await client.roundTable("africa");
      const agendaItemId = roundTable.agendaItems.find(({ state }) => state === "UNDER_DISCUSSION")!.id;
      // Round 0 is not counted, because its code is not compiled yet.
      for (let round = settings.short ? 1 : 0; round <= rounds; round += 1) {
        const results = new Map<Size, Durations>();
        for (const size of alternateOrder([small, large], round))
          results.set(size, await new TextBenchmark(client, headCodesOf(roundTable)).measure(agendaItemId, size));
        logProgress(`round ${round} of ${rounds}`);
        for (const [step, duration] of round > 0 ? Object.entries(results.get(small)!) : [])
          samples.push({ step, small: duration, large: results.get(large)![step]! });
      }
    }),
  );
  const rows = medianRows(
    samples,
    ({ step }) => ({ step }),
    (one) => ({ "small, ms": one.small, "large, ms": one.large, ratio: ratio(one.large, one.small) }),
  );
  const name = ({ paragraphs, amendments }: Size): string => `${paragraphs} paragraphs with ${amendments} amendments`;
  return { plan: { rounds, small, large }, tables: { [`${name(large)}, and ${name(small)}`]: rows }, failures: [] };
}

interface Text {
  readonly id: string;
  readonly currentVersion: { readonly paragraphs: readonly { readonly paragraphId: string; readonly text: string }[] };
}

/** Takes one text from its proposal to the adoption of its first amendment. */
class TextBenchmark {
  private readonly durations: Durations = {};

  constructor(
    private readonly client: DemoClient,
    private readonly heads: readonly string[],
  ) {}

  async measure(agendaItemId: string, size: Size): Promise<Durations> {
    for (const code of [CHAIR, SECRETARIAT, ...this.heads]) await this.client.token(code);
    const paragraphs = Array.from({ length: size.paragraphs }, (_, index) => ({
      kind: "OPERATIVE",
      level: index % 3 === 0 ? "PARAGRAPH" : "SUBPARAGRAPH",
      text: `Invites working group ${index} to report within six months on the training that its members have given at the border posts, and on the help that they need from the secretariat;`,
    }));
    const fields = "recommendation { id currentVersion { paragraphs { paragraphId text } } }";
    const { recommendation } = await this.time("propose the text", () =>
      this.mutate<{ recommendation: Text }>(
        this.heads[0]!,
        "proposeRecommendation",
        { agendaItemId, title: "Work", paragraphs },
        fields,
      ),
    );
    await this.time("propose all amendments", () => this.amend(recommendation, size.amendments));
    const amendmentId = await this.loadPages(recommendation.id);
    await this.time("adopt one amendment", () => this.adopt(recommendation.id, amendmentId));
    await this.query(CHAIR, "FacilitatorTextChanges", { id: recommendation.id, since: 1 });
    return this.durations;
  }

  /** Two amendments change each amended paragraph, in different words. */
  private async amend({ id: recommendationId, currentVersion }: Text, count: number): Promise<void> {
    const durations: number[] = [];
    for (let index = 0; index < count; index += 1) {
      const { paragraphId, text } = currentVersion.paragraphs[Math.floor(index / 2) * 3]!;
      const changed = index % 2 === 0 ? text.replace("six", "two") : text.replace("border", "police");
      const input = { recommendationId, expectedVersion: 1, kind: "REPLACE", paragraphId, text: changed };
      const startedAt = performance.now();
      await this.mutate(this.heads[index % this.heads.length]!, "proposeAmendment", input);
      durations.push(performance.now() - startedAt);
    }
    this.durations["propose one of the last amendments"] = median(durations.slice(-REPEATS));
  }

  /** Returns the amendment that is voted on first. */
  private async loadPages(id: string): Promise<string> {
    type Order = { recommendation: { votingOrder: { amendment: { id: string } }[] } };
    const { recommendation } = await this.query<Order>(CHAIR, "FacilitatorText", { id });
    const amendmentId = recommendation.votingOrder[0]!.amendment.id;
    await this.query(CHAIR, "FacilitatorAmendmentEffects", { id: amendmentId });
    await this.query(this.heads[0]!, "DelegateText", { id });
    await this.query(CHAIR, "HallText", { id });
    await this.query(SECRETARIAT, "TextsTranslation", { id });
    await this.query(SECRETARIAT, "TextsAmendments", { id });
    await this.query(SECRETARIAT, "TextsToMerge", { ids: [id] });
    return amendmentId;
  }

  private async adopt(recommendationId: string, amendmentId: string): Promise<void> {
    type Opened = { ballot: { id: string } };
    const { ballot } = await this.mutate<Opened>(
      CHAIR,
      "openBallot",
      { recommendationId, amendmentId },
      "ballot { id }",
    );
    await this.mutate(this.heads[0]!, "castVote", { ballotId: ballot.id, choice: "FOR" });
    await this.mutate(CHAIR, "closeBallot", { ballotId: ballot.id });
    await this.mutate(CHAIR, "declareDecision", { ballotId: ballot.id });
  }

  private async query<Data>(code: string, name: string, variables: object): Promise<Data> {
    const request = webRequest(name, { locale: "EN", ...variables }, await this.client.token(code));
    const durations: number[] = [];
    let data: Data | undefined;
    for (let index = 0; index < REPEATS; index += 1) {
      data = await this.time(name, () => this.client.send<Data>(request));
      durations.push(this.durations[name]!);
    }
    this.durations[name] = median(durations);
    return data!;
  }

  private async mutate<Success>(code: string, name: string, input: object, fields = "__typename"): Promise<Success> {
    const type = name[0]!.toUpperCase() + name.slice(1);
    const query = `mutation ($input: ${type}Input!) {
      result: ${name}(input: $input) { ... on ${type}Success { ${fields} } ... on DomainError { message } } }`;
    const request = { query, operationName: name, variables: { input }, token: await this.client.token(code) };
    const { result } = await this.client.send<{ result: Success & { message?: string } }>(request);
    if (result.message) throw new Error(`${name}: ${result.message}`);
    return result;
  }

  private async time<Result>(step: string, work: () => Promise<Result>): Promise<Result> {
    const startedAt = performance.now();
    const result = await work();
    this.durations[step] = performance.now() - startedAt;
    return result;
  }
}

/**
 * The first round warms the server up. One client sends one request at a time and measures until it has parsed the
 * answer. Queries are those of the web app, and the median of five counts. Two amendments change different words of
 * every third paragraph. Adopting is opening a ballot, one vote, closing and declaring.
 */
export const texts: Scenario = {
  name: "texts",
  group: "requests",
  description: "what a text with ten times as many paragraphs and amendments costs",
  run,
};
