import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { newestOf, watchText } from "../support/live-text.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";

const server = useServer();
let conference: TestConference;
let table: OpenRoundTable;
let zambia: Client, secretariat: Client;

beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3, organisation: "Europol" });
  table = await openRoundTable(conference);
  zambia = table.heads.get("head-zm")!;
  secretariat = await conference.as("secretariat");
});

const act = (client: Client, name: string, input: object) => expectSuccess(client.mutate(name, input));

async function read(client: Client, field: string): Promise<any> {
  const { data, errors } = await client.send(`{ result: ${field} }`);
  expect(errors).toBeUndefined();
  return data.result;
}

describe("fields of round tables, texts and delegations", () => {
  it("work in a live query, which viewers share", async () => {
    const watch = await watchText(
      zambia,
      table.recommendationId,
      `text untranslated: text(locale: ES) proposedBy { name(locale: FR) } decision { outcome }
       roundTable { currentAgendaItem { id } recommendations { id } }`,
    );
    expect(newestOf(watch)).toEqual({
      text: "Grant frontline officers access.",
      untranslated: "Grant frontline officers access.",
      proposedBy: { name: "Zambie" },
      decision: null,
      roundTable: {
        currentAgendaItem: { id: table.agendaItemId },
        recommendations: expect.arrayContaining([{ id: table.recommendationId }]),
      },
    });
    const ballotId = await openBallot(table);
    for (const head of table.heads.values()) await act(head, "castVote", { ballotId, choice: "FOR" });
    await act(table.chair, "closeBallot", { ballotId });
    await act(table.chair, "declareDecision", { ballotId });
    await eventually(() => newestOf(watch).decision?.outcome === "ADOPTED");
    watch.stop();
  });

  it("name an organisation, and have no current item before the sitting", async () => {
    const id = conference.roundTableIds.get("plenary")!;
    const plenary = await read(
      secretariat,
      `roundTable(id: "${id}") { currentAgendaItem { id } seats { delegation { name } } }`,
    );
    expect(plenary.currentAgendaItem).toBeNull();
    expect([plenary.seats[0].delegation.name, plenary.seats.at(-1).delegation.name]).toEqual(["Canada", "Europol"]);
  });

  it("hide a decision from delegates until it is declared", async () => {
    const { id } = await proposeText(zambia, table.agendaItemId);
    const decisionFor = async (client: Client) =>
      (await read(client, `recommendation(id: "${id}") { decision { outcome } }`)).decision;
    const ballotId = await openBallot(table, { recommendationId: id, tallyVisibility: "TURNOUT" });
    for (const head of table.heads.values()) await act(head, "castVote", { ballotId, choice: "AGAINST" });
    await act(table.chair, "closeBallot", { ballotId });
    expect([await decisionFor(zambia), await decisionFor(table.chair)]).toEqual([null, { outcome: "NOT_ADOPTED" }]);
    await act(table.chair, "declareDecision", { ballotId });
    expect(await decisionFor(zambia)).toEqual({ outcome: "NOT_ADOPTED" });
    const rejected = await read(
      zambia,
      `roundTable(id: "${table.id}") { recommendations(filterBy: { state: [NOT_ADOPTED] }) { id } }`,
    );
    expect(rejected.recommendations).toEqual([{ id }]);
  });
});
