import { readFileSync } from "node:fs";
import { beforeAll, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

const server = useServer();
const question = "Shall we train border officers together?";
const read = (path: string): string => readFileSync(path, "utf8");
const blockOf = (path: string, language: string): string =>
  read(path).split(`\`\`\`${language}\n`)[1]!.split("```")[0]!;
let roundTable: OpenRoundTable;
let conferenceId: string;
let ballotId: string;

beforeAll(async () => {
  const conference = await buildConference(server);
  conferenceId = conference.id;
  roundTable = await openRoundTable(conference);
  const input = { recommendationId: roundTable.recommendationId, question, tallyVisibility: "LIVE" };
  ballotId = (await roundTable.chair.mutate("openBallot", input, "ballot { id }")).ballot.id;
});

it("the subscription in README.md gets the answer that it shows", async () => {
  const heads = [...roundTable.heads.values()];
  const watch = heads[0]!.subscribe(blockOf("README.md", "graphql"), { id: conferenceId });
  await watch.until(1);
  for (const [index, choice] of ["FOR", "FOR", "AGAINST"].entries())
    await heads[index]!.execute("CastVote", { ballotId, choice });
  await eventually(() => JSON.stringify(watch.messages).includes('"against":1'));
  expect(watch.messages.at(-1)!.data).toEqual(JSON.parse(blockOf("README.md", "json")).data);
});

it.each([
  ["the guide for integrators", blockOf("docs/api/integrators.md", "graphql")],
  ["the SDK's README", /subscription .*liveRoundTable[^"]*/.exec(read("clients/sdk/README.md"))![0]],
])("the live query of %s shows a delegate the open ballot", async (_name, query) => {
  const watch = roundTable.heads.get("head-zm")!.subscribe(query, { id: roundTable.id });
  await watch.until(1);
  expect(watch.messages[0]).toMatchObject({ data: { liveRoundTable: { openBallots: [{ question }] } } });
});

it("the live query of the example app shows a delegate the open ballot", async () => {
  const query = read("clients/examples/app/breakout.graphql");
  const watch = roundTable.heads.get("head-zm")!.subscribe(query, { conferenceId });
  await watch.until(1);
  expect(watch.messages[0]).toMatchObject({
    data: { liveMyRoundTable: { roundTable: { openBallots: [{ question }] } } },
  });
});
