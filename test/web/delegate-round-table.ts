import type { Client } from "../support/client.js";
import type { Page } from "playwright-core";
import type { TestEnvironment } from "./environment.js";

/**
 * The African round table of the demo conference, in session with a quorum and a text to vote on. Delegations are
 * recorded as present, but nobody has checked in.
 */
export interface DelegateRoundTable {
  readonly id: string;
  readonly itemId: string;
  readonly textId: string;
  readonly path: string;
  readonly chair: Client;
  openBallot(terms?: object): Promise<string>;
  closeBallot(ballotId: string): Promise<void>;
  cancelBallot(ballotId: string): Promise<void>;
  /** Casts the vote of a head of delegation through the API. */
  castVote(country: string, ballotId: string, choice: string): Promise<void>;
  ballot(ballotId: string): Promise<any>;
  recordPresence(country: string, isPresent: boolean): Promise<void>;
}

const TABLE = `query T($id: ID!) { roundTable(id: $id) {
  seats { delegation { id country { code } } }
  agendaItems { id recommendations { id state } } } }`;
const BALLOT = `query B($id: ID!) { ballot(id: $id) {
  state turnout { voted } tally { for against abstain } eligibleDelegations { delegation { country { code } } vote { choice } } } }`;

/** Opens the round table. Tests use Zambia for the delegate in the browser. */
export async function openDelegateRoundTable(
  environment: Pick<TestEnvironment, "client" | "roundTableId">,
  code = "AFR",
  chairCode = "demo-facilitator-africa",
): Promise<DelegateRoundTable> {
  const roundTableId = await environment.roundTableId(code);
  const chair = await environment.client(chairCode);
  const mutate = async (client: Client, name: string, input: object, fields?: string): Promise<any> => {
    const answer = await client.mutateAsRead(name, input, fields);
    if (!/Success$/.test(answer.__typename)) throw new Error(`${name}: ${JSON.stringify(answer)}`);
    return answer;
  };
  const { data } = await chair.send(TABLE, { id: roundTableId });
  const { seats, agendaItems } = data.roundTable;
  const item = agendaItems.find((one: any) => one.recommendations.some(({ state }: any) => state === "PROPOSED"));
  const textId = item.recommendations.find(({ state }: any) => state === "PROPOSED").id as string;
  const ids = new Map<string, string>(seats.map(({ delegation }: any) => [delegation.country.code, delegation.id]));
  const note = (codes: readonly string[], isPresent: boolean): Promise<any> =>
    mutate(chair, "callAttendance", {
      roundTableId,
      entries: codes.map((one) => ({ delegationId: ids.get(one), isPresent })),
    });
  await mutate(chair, "openRoundTable", { roundTableId });
  await mutate(chair, "takeUpAgendaItem", { agendaItemId: item.id });
  await note([...ids.keys()], true);
  const voters = new Map<string, Client>();
  return {
    id: roundTableId,
    itemId: item.id,
    textId,
    path: `/table/${roundTableId}`,
    chair,
    openBallot: async (terms = {}) => {
      const answer = await mutate(chair, "openBallot", { recommendationId: textId, ...terms }, "ballot { id }");
      return answer.ballot.id as string;
    },
    closeBallot: async (ballotId) => void (await mutate(chair, "closeBallot", { ballotId })),
    cancelBallot: async (ballotId) =>
      void (await mutate(chair, "cancelBallot", { ballotId, reason: "for the next test" })),
    castVote: async (country, ballotId, choice) => {
      const voter = voters.get(country) ?? (await environment.client(`demo-delegate-${country}`));
      voters.set(country, voter);
      await mutate(voter, "castVote", { ballotId, choice });
    },
    ballot: async (id) => {
      const answer = await chair.send(BALLOT, { id });
      if (!answer.data) throw new Error(JSON.stringify(answer.errors));
      return answer.data.ballot;
    },
    recordPresence: async (country, isPresent) => void (await note([country], isPresent)),
  };
}

/** Returns the choice of a country as the chair sees it; null if it has not voted. */
export async function voteOf(roundTable: DelegateRoundTable, ballotId: string, country = "ZM"): Promise<string | null> {
  const { eligibleDelegations } = await roundTable.ballot(ballotId);
  return eligibleDelegations.find(({ delegation }: any) => delegation.country.code === country)?.vote?.choice ?? null;
}

/** Selects a choice. */
export const choose = (page: Page, choice: "FOR" | "AGAINST" | "ABSTAIN"): Promise<void> =>
  page.locator(`.choice[data-mark=${choice}]`).click();

/** Sends the selected choice. */
export const send = (page: Page): Promise<void> => page.locator(".slip-send button[type=submit]").click();

export const waitForRecordedVote = (page: Page, choice: string): Promise<void> =>
  page.locator(`.recorded[data-mark=${choice}]`).waitFor();
