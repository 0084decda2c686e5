// Covers: domain/quotas.rules.ts domain/recommendation/
import { beforeAll, beforeEach, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { agree } from "../support/drafting.js";
import { proposeStructuredText, voteAndDeclare } from "../support/motions.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { webOperations } from "../support/operations.js";
import { expectSuccess } from "../support/presentation.js";
import { copiedId, copyRows } from "../support/quotas.js";
import { useServer } from "../support/server.js";
import { recommendationOf, type TestText } from "../support/texts.js";

const server = useServer();
let table: OpenRoundTable;
let kenya: Client, nigeria: Client, ghana: Client, kenyasAlternate: Client;
let text: TestText;
beforeAll(async () => {
  const conference = await buildConference(server, { africanDelegations: 4, furtherDelegates: ["ALTERNATE"] });
  table = await openRoundTable(conference);
  [kenya, nigeria, ghana] = [table.heads.get("head-ke")!, table.heads.get("head-ng")!, table.heads.get("head-gh")!];
  kenyasAlternate = await conference.as("alternate-ke");
});

/** Twenty clauses. In the first `changed` ones, a word is replaced. */
const clauses = (changed: number, word = "new"): string =>
  Array.from({ length: 20 }, (_, n) => `${n < changed ? word : "old"}${n} a${n} b${n} c${n},`).join(" ");

beforeEach(async () => {
  text = await proposeStructuredText(table, Array(50).fill({ kind: "OPERATIVE", text: clauses(0) }));
});

const replacing = (paragraphs: number, phrases: number, word?: string) => ({
  changes: text.paragraphIds
    .slice(0, paragraphs)
    .map((paragraphId) => ({ kind: "REPLACE", paragraphId, text: clauses(phrases, word) })),
});
const adding = (words = "Adds.") => ({ kind: "ADD", text: words });

async function tryToAmend(client: Client, change: object): Promise<any> {
  const { currentVersion } = await recommendationOf(client, text.id, "currentVersion { number }");
  const input = { recommendationId: text.id, expectedVersion: currentVersion.number, ...change };
  return client.mutate("proposeAmendment", input, "amendment { id }");
}
const amend = async (client: Client, change: object) => (await expectSuccess(tryToAmend(client, change))).amendment;

/** Copies the newest amendment, so that there are `count` like it. */
const multiply = ({ id }: { id: string }, count: number): Promise<void> =>
  copyRows(server, "amendment", `r.id = '${id}'`, [1, count - 1], { id: copiedId("r.id"), number: "r.number + n" });

async function expectLoads(...operations: string[]): Promise<void> {
  const variables = { id: text.id, roundTableId: table.id, locale: "EN" };
  for (const name of operations)
    expect([name, (await table.chair.send(webOperations.get(name)!, variables)).errors]).toEqual([name, undefined]);
}

it.each([
  ["100 amendments", 100, () => adding()],
  ["1000 changes", 20, () => replacing(50, 1)],
  ["10000 phrases", 25, () => replacing(20, 20)],
  ["1000000 characters", 4, () => adding("x".repeat(250_000))],
])("two delegations that waste their %s stop only themselves", async (quota, count, change) => {
  const withdrawn = await amend(kenya, change());
  await expectSuccess(kenya.mutate("withdrawAmendment", { amendmentId: withdrawn.id }));
  await multiply(withdrawn, count);
  const ruled = await amend(nigeria, change());
  await expectSuccess(
    table.chair.mutate("ruleOnAmendment", { amendmentId: ruled.id, isInOrder: false, reason: "No." }),
  );
  await multiply(ruled, count);
  for (const client of [kenyasAlternate, nigeria])
    expect(await tryToAmend(client, replacing(1, 1))).toMatchObject({
      reason: "TOO_MANY_OWN_AMENDMENTS",
      message: expect.stringContaining(quota),
    });
  await amend(ghana, change());
});

it.each([
  ["title", { title: `${"Long ".repeat(55)}Ports at night` }, { title: `Ports at night${" again".repeat(9)}` }],
  ["600000 characters", adding("x".repeat(299_000)), adding("y".repeat(299_000))],
  ["1200 paragraphs", adding("One.\n\n".repeat(600)), adding("Two.\n\n".repeat(600))],
])("an open amendment takes no room from other delegations until it is adopted: %s", async (limit, first, second) => {
  const { id } = await amend(kenya, first);
  expect((await tryToAmend(kenyasAlternate, second)).reason).toBe("VALUE_TOO_LONG");
  const { id: amendmentId } = await amend(ghana, second);
  await agree(table.chair, id);
  expect(await table.chair.mutate("openBallot", { recommendationId: text.id, amendmentId })).toMatchObject({
    reason: "AMENDMENT_NOT_APPLICABLE",
    message: expect.stringContaining(limit),
  });
});

it("rejected amendments stay in the share of their proposer", async () => {
  const rejected = await amend(kenya, replacing(50, 1));
  const input = { recommendationId: text.id, amendmentId: rejected.id };
  const { ballot } = await expectSuccess(table.chair.mutate("openBallot", input, "ballot { id }"));
  await voteAndDeclare(table, ballot.id, ["AGAINST"]);
  await multiply(rejected, 20);
  expect((await tryToAmend(kenya, adding())).reason).toBe("TOO_MANY_OWN_AMENDMENTS");
  await amend(ghana, adding());
});

it("a session goes on after 700 agreements, and the text loads when its quotas are full", async () => {
  const agreed = await amend(kenya, replacing(5, 6));
  const ballotId = await agree(table.chair, agreed.id);
  await multiply(agreed, 700);
  const id = copiedId("r.id");
  await copyRows(server, "ballot", `r.id = '${ballotId}'`, [2, 700], { id });
  await copyRows(server, "decision", `r.ballot_id = '${ballotId}'`, [2, 700], { ballot_id: copiedId("r.ballot_id") });
  await copyRows(server, "recommendation_version", `r.recommendation_id = '${text.id}' AND r.number = 2`, [3, 701], {
    id,
    number: "n",
  });
  for (const client of [kenya, nigeria, ghana]) await multiply(await amend(client, replacing(5, 6, "other")), 100);
  expect((await tryToAmend(table.heads.get("head-zm")!, adding())).message).toContain("1000 amendments");
  await expectLoads("DelegateText", "FacilitatorText", "TextsAmendments");
}, 120_000);

it("the drafting screen loads with the most open changes", async () => {
  for (const client of [kenya, nigeria, ghana]) await multiply(await amend(client, replacing(10, 1)), 100);
  expect((await tryToAmend(table.heads.get("head-zm")!, adding())).message).toContain("300 amendments that are open");
  const watch = table.chair.subscribe(webOperations.get("LiveText")!, { id: text.id, locale: "EN" });
  await watch.until(1);
  expect(watch.messages[0]!.data.text.votingOrder).toHaveLength(300);
}, 120_000);
