import type { Page } from "playwright-core";
import type { Client } from "../support/client.js";
import { eventually, type TestEnvironment } from "./environment.js";

/** The plenary of the demo conference, which tests control through the API while a hall screen shows it. */
export interface Plenary {
  readonly id: string;
  readonly chair: Client;
  /** The agenda items that are no presentations. */
  readonly items: readonly {
    readonly id: string;
    readonly position: number;
    readonly title: string;
    readonly texts: readonly string[];
  }[];
  /** The ids of the delegations, by country code. */
  readonly delegations: Readonly<Record<string, string>>;
  delegate(country: string): Promise<Client>;
  /** Sends a mutation as the chair. Throws if the server returns a domain error. */
  mutateAsChair(mutation: string, input: object, fields?: string): Promise<any>;
  openBallot(recommendationId: string, terms: object): Promise<string>;
  castVotes(ballotId: string, votes: Readonly<Record<string, string>>): Promise<void>;
}

export async function loadPlenary(environment: TestEnvironment): Promise<Plenary> {
  const chair = await environment.client("demo-facilitator-plenary");
  const id = await environment.roundTableId("PLEN");
  const { data } = await chair.send(
    `query ($id: ID!) { roundTable(id: $id) {
      seats { delegation { id country { code } } }
      agendaItems { id position title presentation { id } recommendations { id state } } } }`,
    { id },
  );
  const delegations: Record<string, string> = Object.fromEntries(
    data.roundTable.seats.map(({ delegation }: any) => [delegation.country?.code ?? delegation.id, delegation.id]),
  );
  const mutate = async (client: Client, mutation: string, input: object, fields?: string): Promise<any> => {
    const answer = await client.mutateAsRead(mutation, input, fields);
    if (answer.code) throw new Error(`${mutation}: ${answer.code} ${answer.message}`);
    return answer;
  };
  const mutateAsChair: Plenary["mutateAsChair"] = (mutation, input, fields) => mutate(chair, mutation, input, fields);
  const delegate = (country: string): Promise<Client> => environment.client(`demo-delegate-${country.toLowerCase()}`);
  return {
    id,
    chair,
    items: data.roundTable.agendaItems
      .filter(({ presentation }: any) => presentation === null)
      .map(({ recommendations, ...item }: any) => ({ ...item, texts: recommendations.map((text: any) => text.id) })),
    delegations,
    delegate,
    mutateAsChair,
    openBallot: async (recommendationId, terms) =>
      (await mutateAsChair("openBallot", { recommendationId, ...terms }, "ballot { id }")).ballot.id as string,
    castVotes: async (ballotId, votes) => {
      for (const [country, choice] of Object.entries(votes))
        await mutate(await delegate(country), "castVote", { ballotId, choice });
    },
  };
}

/** Records all delegations as present and opens the sitting. */
export async function openSitting({ id, mutateAsChair, delegations }: Plenary): Promise<void> {
  const entries = Object.values(delegations).map((delegationId) => ({ delegationId, isPresent: true }));
  await mutateAsChair("callAttendance", { roundTableId: id, entries });
  await mutateAsChair("openRoundTable", { roundTableId: id });
}

export const screenText = async (page: Page): Promise<string> =>
  (await page.locator("main").innerText()).replaceAll(/[\u2068\u2069]/g, "");

/** Waits until the text of the page matches. */
export async function expectText(page: Page, pattern: RegExp): Promise<void> {
  await eventually(`the page matches ${pattern}`, async () => pattern.test(await screenText(page))).catch(
    async (error: Error) => {
      throw new Error(`${error.message}. Its text is: ${await screenText(page)}`);
    },
  );
}
