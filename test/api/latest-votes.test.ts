import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client, Watch } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { openMotion, proposeStructuredText } from "../support/motions.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { castSecretVote, optionsOf } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";

const EVENTS = `subscription ($id: ID!, $after: String, $everyVote: Boolean, $filterBy: RoundTableEventFilter) {
  roundTableEvents(roundTableId: $id, after: $after, everyVote: $everyVote, filterBy: $filterBy) {
    __typename ... on TurnoutEvent { turnout { voted } } ... on VoteEvent { tally { for } } } }`;
const VOTERS = 12;

const server = useServer();

describe("roundTableEvents(everyVote: false)", () => {
  let roundTable: OpenRoundTable;
  let heads: Client[];
  beforeAll(async () => {
    roundTable = await openRoundTable(await buildConference(server, { africanDelegations: VOTERS }));
    heads = [...roundTable.heads.values()];
  });

  const newText = async (): Promise<string> => (await proposeStructuredText(roundTable)).id;
  const open = async (terms: object): Promise<string> =>
    openBallot(roundTable, { recommendationId: await newText(), ...terms });
  const cursor = async (): Promise<string> =>
    (await roundTable.chair.send(`{ roundTable(id: "${roundTable.id}") { liveCursor } }`)).data.roundTable.liveCursor;
  const follow = (after: string, more: object = {}): Watch =>
    heads[0]!.subscribe(EVENTS, { id: roundTable.id, after, everyVote: false, ...more });
  const eventsOf = (watch: Watch): any[] => watch.messages.map(({ data }) => data.roundTableEvents);
  const vote = (ballotId: string): Promise<unknown> =>
    Promise.all(heads.map((head) => expectSuccess(head.mutate("castVote", { ballotId, choice: "FOR" }))));
  const end = async (ballotId: string): Promise<void> => {
    for (const name of ["closeBallot", "declareDecision"])
      await expectSuccess(roundTable.chair.mutate(name, { ballotId }));
  };

  it.each([
    ["a live tally", () => open({ tallyVisibility: "LIVE" }), { for: VOTERS }],
    ["a hidden tally", () => open({ tallyVisibility: "TURNOUT" }), null],
    ["a motion", async () => (await openMotion(roundTable, await newText())).ballotId, { for: VOTERS }],
  ])("sends the last totals of %s, and only these to a client that returns", async (_name, openIt, tally) => {
    const ballotId = await openIt();
    const after = await cursor();
    const [live, usual] = [follow(after), follow(after, { everyVote: undefined })];
    await vote(ballotId);
    const last = { __typename: "VoteCastEvent", turnout: { voted: VOTERS }, tally };
    await eventually(() => eventsOf(live).at(-1)?.turnout.voted === VOTERS);
    expect(eventsOf(live).at(-1)).toEqual(last);
    const positions = live.messages.map(({ extensions }) => extensions.live);
    expect(positions.map(({ previous }) => previous)).toEqual(
      [after, ...positions.map((one) => one.cursor)].slice(0, -1),
    );
    await usual.until(VOTERS);

    const returned = follow(after);
    await returned.until(1);
    expect(eventsOf(returned)).toEqual([last]);
    await end(ballotId);
  });

  it("sends the last turnout of a secret ballot before its close, and applies filterBy", async () => {
    const after = await cursor();
    const ballotId = await open({ mode: "SECRET" });
    const options = await optionsOf(heads[0]!, ballotId);
    for (const head of heads) await castSecretVote(head, ballotId, options.FOR);
    await end(ballotId);
    const watch = follow(after, { filterBy: { kinds: ["ANY_TURNOUT", "BALLOT_CLOSED"] } });
    await watch.until(2);
    expect(eventsOf(watch)).toEqual([
      { __typename: "TurnoutChangedEvent", turnout: { voted: VOTERS } },
      { __typename: "BallotClosedEvent" },
    ]);
  });
});
