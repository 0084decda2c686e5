import { type Session, signIn } from "../clients/sdk/session.js";
import { contractRequest } from "./operations.js";
import type { GraphqlRequest } from "./messages.js";

/** The part of the query `Room` that the benchmarks use. */
export interface RoundTableDetails {
  readonly id: string;
  readonly seats: readonly { readonly delegation: { readonly country: { readonly code: string } } }[];
  readonly agendaItems: readonly {
    readonly id: string;
    readonly state: string;
    readonly recommendations: readonly { readonly id: string }[];
  }[];
}

/** Who votes on which recommendation. `headCodes` and `chairCode` are access codes. */
export interface VotingSetup {
  readonly headCodes: readonly string[];
  readonly chairCode: string;
  readonly recommendationId: string;
}

/** The region whose round table is queried. */
export const QUERIED_REGION = "americas";
/** The region whose delegations vote in one ballot after another. */
const VOTING_REGION = "africa";

/** Tokens are valid for ten minutes. After this time, the client renews them. */
const MAX_TOKEN_AGE_MS = 8 * 60_000;

const CANCEL = `mutation CancelBallot($input: CancelBallotInput!) {
  cancelBallot(input: $input) { __typename ... on DomainError { message } } }`;

/** Uses the API as people of the demo conferences, who are identified by their access codes. */
export class DemoClient {
  private readonly sessions = new Map<string, { readonly session: Session; readonly renewedAt: number }>();

  constructor(private readonly port: number) {}

  /** Returns an access token that is valid for at least two more minutes. */
  async token(code: string): Promise<string> {
    const known = this.sessions.get(code);
    const session = known?.session ?? (await signIn({ url: this.url, accessCode: code }));
    const isOld = known !== undefined && performance.now() - known.renewedAt > MAX_TOKEN_AGE_MS;
    if (!known || isOld) this.sessions.set(code, { session, renewedAt: performance.now() });
    const token = await session.token(isOld);
    if (token === null) throw new Error(`The session of ${code} has ended.`);
    return token;
  }

  /** Returns the round table of a region. */
  async roundTable(region: string): Promise<RoundTableDetails> {
    const token = await this.token(chairCodeOf(region));
    const { viewer } = await this.send<{ viewer: { facilitatedRoundTables: { id: string }[] } }>(
      contractRequest("Me", {}, token),
    );
    const variables = { roundTableId: viewer.facilitatedRoundTables[0]!.id };
    return (await this.send<{ roundTable: RoundTableDetails }>(contractRequest("Room", variables, token))).roundTable;
  }

  /** Sends a mutation of the contract. Throws if it returns a domain error. */
  async mutate(code: string, name: string, input: object): Promise<void> {
    await this.sendMutation(contractRequest(name, { input }, await this.token(code)));
  }

  /** Returns the id of the new ballot. */
  async openBallot(code: string, recommendationId: string): Promise<string> {
    const request = contractRequest("OpenBallot", { input: { recommendationId } }, await this.token(code));
    return (await this.sendMutation<{ ballot: { id: string } }>(request)).ballot.id;
  }

  async cancelBallot(code: string, ballotId: string): Promise<void> {
    const variables = { input: { ballotId, reason: "measured" } };
    await this.sendMutation({ query: CANCEL, operationName: "CancelBallot", variables, token: await this.token(code) });
  }

  async votingSetup(): Promise<VotingSetup> {
    const roundTable = await this.roundTable(VOTING_REGION);
    const item = roundTable.agendaItems.find(({ state }) => state === "UNDER_DISCUSSION");
    return {
      headCodes: headCodesOf(roundTable),
      chairCode: chairCodeOf(VOTING_REGION),
      recommendationId: item!.recommendations[0]!.id,
    };
  }

  private async sendMutation<T>(request: GraphqlRequest): Promise<T> {
    const [result] = Object.values(await this.send<Record<string, T & { __typename: string }>>(request));
    if (result?.__typename.endsWith("Success")) return result;
    throw new Error(`${request.operationName}: ${JSON.stringify(result)}`);
  }

  /** Returns the data of the response. Throws if there are errors, and repeats nothing, so that no failure stays hidden. */
  async send<T>({ token = "", query, variables }: GraphqlRequest): Promise<T> {
    const session = await signIn({ url: this.url, tokens: { accessToken: token }, attempts: 1 });
    return session.request<T>(query, variables);
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}/graphql`;
  }
}

const chairCodeOf = (region: string): string => `demo-facilitator-${region}`;

/** Returns the access codes of the heads of all delegations at the round table. */
export function headCodesOf({ seats }: RoundTableDetails): string[] {
  return seats.map(({ delegation }) => `demo-delegate-${delegation.country.code.toLowerCase()}`);
}

/**
 * Opens the round tables of both regions and checks in all delegations. The round table that is queried also gets
 * comments and an open ballot with votes.
 */
export async function openRoundTables(client: DemoClient): Promise<void> {
  for (const region of [QUERIED_REGION, VOTING_REGION]) {
    const chair = chairCodeOf(region);
    const roundTable = await client.roundTable(region);
    await client.mutate(chair, "OpenRoundTable", { roundTableId: roundTable.id });
    const item = roundTable.agendaItems.find(({ recommendations }) => recommendations.length > 0)!;
    await client.mutate(chair, "TakeUpAgendaItem", { agendaItemId: item.id });
    const heads = headCodesOf(roundTable);
    for (const head of heads) await client.mutate(head, "CheckIn", { roundTableId: roundTable.id });
    if (region === QUERIED_REGION) await addCommentsAndVotes(client, chair, item.recommendations[0]!.id, heads);
  }
}

async function addCommentsAndVotes(
  client: DemoClient,
  chair: string,
  recommendationId: string,
  heads: readonly string[],
): Promise<void> {
  for (const head of heads.slice(0, 20))
    await client.mutate(head, "PostComment", { recommendationId, body: `A comment by ${head} of average length.` });
  const ballotId = await client.openBallot(chair, recommendationId);
  for (const head of heads.slice(0, heads.length / 2))
    await client.mutate(head, "CastVote", { ballotId, choice: "FOR" });
}
