import { randomUUID } from "node:crypto";
import { describe, expect, it } from "@jest/globals";
import { itForAll } from "../support/for-all.js";
import { publishedSchema } from "../support/published-schema.js";
import { overHttp, overWebSocket, type Payload } from "../support/raw-requests.js";
import { useServer } from "../support/server.js";

const server = useServer();
const closed = useServer({ INTROSPECTION: "off" });

const VOTE = "mutation ($input: CastVoteInput!) { castVote(input: $input) { __typename } }";
const COMMENT = "mutation ($input: PostCommentInput!) { postComment(input: $input) { __typename } }";
const voteWith = (choice: string) =>
  `mutation { castVote(input: { ballotId: "x", choice: ${choice} }) { __typename } }`;
const CHOICES = "Allowed values: FOR, AGAINST, ABSTAIN.";

/** Mistakes, and how their messages end. */
const MISTAKES: [Payload, string][] = [
  [{ query: "{ me { id } }" }, 'Cannot query field "me" on type "Query". Did you mean "viewer"?'],
  [{ query: "mutation { openVote { __typename } }" }, 'on type "Mutation". Did you mean "openBallot"?'],
  [{ query: '{ ballot(id: "x") { result } }' }, 'on type "Ballot". Did you mean "tally" or "decision"?'],
  [
    { query: 'subscription { roundTableEvents(roundTableId: "x", filterBy: { kinds: [CANARY] }) { seq } }' },
    `/reference/ lists its ${publishedSchema.getType("RoundTableEventKind").getValues().length} values.`,
  ],
  [{ query: "{ viewr { id } }" }, 'on type "Query". Did you mean "viewer"?'],
  [
    { query: 'mutation { postComment(input: { recommendationId: "x", body: "", text: "CANARY" }) { __typename } }' },
    '"PostCommentInput". Did you mean "body"?',
  ],
  [
    { query: COMMENT, variables: { input: { recommendationId: "x", body: "", text: "CANARY" } } },
    '"PostCommentInput". Did you mean "body"?',
  ],
  [{ query: voteWith("CANARY") }, CHOICES],
  [{ query: voteWith('"CANARY"') }, CHOICES],
  // No suggestion shows which value is close to the sent one.
  [{ query: voteWith("AGAINS") }, `The value does not exist in "VoteChoice" enum. ${CHOICES}`],
  [{ query: VOTE, variables: { input: { ballotId: "x", choice: "CANARY" } } }, CHOICES],
  [{ query: VOTE, variables: { input: { ballotId: "x", choice: { value: "CANARY" } } } }, CHOICES],
];

describe.each([
  ["HTTP", overHttp],
  ["a WebSocket", overWebSocket],
])("an error over %s", (_name, over) => {
  const nameOf = ([payload]: [Payload, string]) => JSON.stringify(payload);

  itForAll(
    "names the likely field or the allowed values, but no sent value",
    MISTAKES,
    nameOf,
    async ([payload, end]) => {
      const { errors, text } = await over(server)(payload);
      expect(errors!.map(({ message }) => message.slice(-end.length))).toEqual([end]);
      expect(text).not.toContain("CANARY");
    },
  );

  itForAll("names neither if clients may not read the schema", MISTAKES, nameOf, async ([payload]) => {
    const { errors, text } = await over(closed)(payload);
    expect(errors).toHaveLength(1);
    expect(text).not.toMatch(/Did you mean|Allowed|viewer|openBallot|tally|body|ABSTAIN|CANARY/);
  });
});

it("tells a repeated request that it succeeded, and that its result has been removed since", async () => {
  const administrator = await server.administrator();
  const created = await administrator.mutate(
    "createConference",
    { title: randomUUID() },
    "accessCode conference { id }",
  );
  const secretariat = await server.signIn(created.accessCode);
  const conferenceId = created.conference.id;
  const create = async (mutation: string, field: string, values: object) => {
    const input = { ...values, idempotencyKey: randomUUID() };
    const result = await secretariat.mutate(mutation, input, `${field} { id }`);
    return { id: result[field].id, repeat: () => secretariat.mutate(mutation, input) };
  };
  const region = await create("createRegion", "region", { conferenceId, name: "Africa" });
  const table = await create("createRoundTable", "roundTable", { conferenceId, title: "Panel" });
  const item = await create("addAgendaItem", "agendaItem", { roundTableId: table.id, title: "Training" });
  const renaming = await create("changeRegion", "region", { regionId: region.id, name: "West Africa" });
  const gone = { code: "NOT_FOUND", message: expect.stringMatching(/^This request succeeded earlier.* removed/) };

  await secretariat.mutate("removeAgendaItem", { agendaItemId: item.id });
  expect(await item.repeat()).toMatchObject(gone);
  await secretariat.mutate("removeRoundTable", { roundTableId: table.id });
  expect(await table.repeat()).toMatchObject(gone);
  await secretariat.mutate("removeRegion", { regionId: region.id });
  expect(await region.repeat()).toMatchObject(gone);
  expect(await renaming.repeat()).toMatchObject(gone);
  expect((await secretariat.mutate("removeRegion", { regionId: region.id })).message).toContain("Check the id");
});
