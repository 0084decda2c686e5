import { randomUUID } from "node:crypto";
import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { openBallot, type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

const server = useServer();
let roundTable: OpenRoundTable;
let head: Client;

beforeAll(async () => {
  roundTable = await openRoundTable(await buildConference(server, { africanDelegations: 2 }));
  head = [...roundTable.heads.values()][0]!;
});

/** Returns a function that sends mutations with one key, and gives the code of each error. */
function withOneKey() {
  const idempotencyKey = randomUUID();
  return async (name, input) => (await head.mutate(name, { ...input, idempotencyKey })).code ?? "SUCCESS";
}

async function postComment() {
  const input = { recommendationId: roundTable.recommendationId, body: "First." };
  const commentId = (await head.mutate("postComment", input, "comment { id }")).comment.id;
  const read = async () => {
    const query = "query ($id: ID!) { node(id: $id) { ... on Comment { body resolvedAt } } }";
    return (await head.send(query, { id: commentId })).data.node;
  };
  return { commentId, read };
}

it.each([
  ["editComment", "resolveComment"],
  ["resolveComment", "editComment"],
])("refuses the key of %s for %s and any other request", async (first, second) => {
  const send = withOneKey();
  const { commentId, read } = await postComment();
  const inputs = { editComment: { commentId, body: "Second." }, resolveComment: { commentId } };
  expect(await send(first, inputs[first])).toBe("SUCCESS");
  const before = await read();
  expect(await send(second, inputs[second])).toBe("IDEMPOTENCY_CONFLICT");
  const { recommendationId } = roundTable;
  expect(await send("editComment", { commentId, body: "Third." })).toBe("IDEMPOTENCY_CONFLICT");
  expect(await send("postComment", { recommendationId, body: "Second." })).toBe("IDEMPOTENCY_CONFLICT");
  expect(await send("resolveComment", { commentId: (await postComment()).commentId })).toBe("IDEMPOTENCY_CONFLICT");
  expect(await send("reopenComment", { commentId })).toBe("IDEMPOTENCY_CONFLICT");
  expect(await read()).toEqual(before);
});

it("compares the key of a vote only with the person's votes in the same ballot", async () => {
  const send = withOneKey();
  const [before, after] = [await postComment(), await postComment()];
  expect(await send("editComment", { commentId: before.commentId, body: "Second." })).toBe("SUCCESS");
  const ballotId = await openBallot(roundTable);
  expect(await send("castVote", { ballotId, choice: "FOR" })).toBe("SUCCESS");
  expect(await send("castVote", { ballotId, choice: "AGAINST" })).toBe("IDEMPOTENCY_CONFLICT");
  expect(await send("changeVote", { ballotId, choice: "AGAINST" })).toBe("IDEMPOTENCY_CONFLICT");
  expect(await send("changeVote", { ballotId, choice: "FOR" })).toBe("SUCCESS");

  await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "Opened too early." });
  const nextId = await openBallot(roundTable);
  expect(await send("castVote", { ballotId: nextId, choice: "AGAINST" })).toBe("SUCCESS");

  await roundTable.chair.mutate("cancelBallot", { ballotId: nextId, reason: "Opened too early." });
  const sendAfterVote = withOneKey();
  expect(await sendAfterVote("castVote", { ballotId: await openBallot(roundTable), choice: "FOR" })).toBe("SUCCESS");
  expect(await sendAfterVote("editComment", { commentId: after.commentId, body: "Second." })).toBe("SUCCESS");
});
