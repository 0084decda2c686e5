import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { bearer, overHttp, post, RawSocket } from "../support/raw-requests.js";
import { problemsIn } from "../support/response-check.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";

describe("texts and times in inputs", () => {
  const server = useServer();
  let roundTable: OpenRoundTable;
  let head: Client;
  beforeAll(async () => {
    roundTable = await openRoundTable(await buildConference(server, { africanDelegations: 2 }));
    head = roundTable.heads.get("head-zm")!;
  });

  /**
   * Texts that mutations accept: a description, the field that InvalidInput must name, the greatest length, and a
   * function that sends the text.
   */
  const texts: [
    string,
    string,
    number,
    (text: string) => Promise<{ code?: string; field?: string; message?: string }>,
  ][] = [
    [
      "a comment",
      "body",
      5_000,
      (body) => mutationResult(head, "postComment", { recommendationId: roundTable.recommendationId, body }),
    ],
    [
      "a title",
      "title",
      300,
      (title) =>
        mutationResult(head, "proposeRecommendation", { agendaItemId: roundTable.agendaItemId, title, text: "x" }),
    ],
    [
      "a text",
      "text",
      300_000,
      (text) =>
        mutationResult(head, "proposeRecommendation", { agendaItemId: roundTable.agendaItemId, title: "x", text }),
    ],
    [
      "a revision",
      "text",
      300_000,
      (text) =>
        mutationResult(head, "reviseRecommendation", {
          recommendationId: roundTable.recommendationId,
          expectedVersion: 99,
          text,
        }),
    ],
    [
      "a question",
      "question",
      500,
      (question) =>
        mutationResult(roundTable.chair, "openBallot", {
          recommendationId: roundTable.recommendationId,
          question,
          mode: "RECORDED",
          majority: "CONSENSUS",
        }),
    ],
    [
      "a key",
      "idempotencyKey",
      100,
      (idempotencyKey) =>
        mutationResult(head, "postComment", {
          recommendationId: roundTable.recommendationId,
          body: "x",
          idempotencyKey,
        }),
    ],
  ];

  async function mutationResult(
    client: Client,
    name: string,
    input: object,
  ): Promise<{ code?: string; field?: string }> {
    const type = name.charAt(0).toUpperCase() + name.slice(1);
    const query = `mutation ($input: ${type}Input!) { ${name}(input: $input) { __typename ... on DomainError { code message } ... on InvalidInput { field } } }`;
    const reply = await overHttp(server, client.token)({ query, variables: { input } });
    expect(problemsIn(reply.status!, reply.text)).toEqual([]);
    return reply.data[name];
  }

  it.each(texts)(
    "rejects %s that is empty, too long, or contains characters that cannot be stored or that mislead readers",
    async (_, field, maximum, send) => {
      for (const text of [
        "",
        "   ",
        "\n",
        "a\u0000b",
        "a\ud800b",
        "\udfff",
        "a\u202eb",
        "\u202dx",
        "\u001b[31m",
        "\u007f",
        "x".repeat(maximum + 1),
        "é".repeat(maximum + 1),
      ]) {
        expect([text.slice(0, 9), await send(text)]).toMatchObject([
          text.slice(0, 9),
          { code: "INVALID_INPUT", field },
        ]);
      }
    },
  );

  it.each(texts)(
    "accepts %s of the greatest length, counted in characters and not in bytes",
    async (_, __, maximum, send) => {
      for (const text of ["x".repeat(maximum), "🇿".repeat(Math.min(maximum, 10_000))])
        expect((await send(text)).code).not.toBe("INVALID_INPUT");
    },
  );

  it("returns right-to-left texts, emoji and combining characters in NFC, with plain line ends", async () => {
    const pairs: [string, string][] = [
      ["مرحبا بالعالم \u200f(أفريقيا)", "مرحبا بالعالم \u200f(أفريقيا)"],
      ["👩🏽‍⚖️ 🇿🇲 ✔️", "👩🏽‍⚖️ 🇿🇲 ✔️"],
      ["Cafe\u0301 A\u030a \u1112\u1161\u11ab", "Café Å 한"],
      ["  one\r\ntwo\rthree\tfour ", "one\ntwo\nthree\tfour"],
      ["' OR 1=1; -- \\ \" %s ${x} <b>", "' OR 1=1; -- \\ \" %s ${x} <b>"],
    ];
    for (const [sent, stored] of pairs) {
      const result = await head.execute("PostComment", { recommendationId: roundTable.recommendationId, body: sent });
      expect(result.comment.body).toBe(stored);
      expect(await server.sql("SELECT body FROM comment WHERE id = $1", [result.comment.id])).toEqual([
        { body: stored },
      ]);
    }
  });

  it("accepts a closing time only in the future and at most 30 days ahead", async () => {
    const { id: recommendationId } = await proposeText(head, roundTable.agendaItemId);
    const at = (seconds: number): string => new Date(Date.now() + seconds * 1000).toISOString();
    const open = (closesAt: string): Promise<{ code?: string; field?: string }> =>
      mutationResult(roundTable.chair, "openBallot", { recommendationId, closesAt });
    for (const closesAt of [at(-1), "1970-01-01T00:00:00Z", at(31 * 86_400), "9999-12-31T23:59:59.999Z"]) {
      expect([closesAt, await open(closesAt)]).toMatchObject([closesAt, { code: "INVALID_INPUT", field: "closesAt" }]);
    }
    expect(await server.sql("SELECT FROM ballot WHERE recommendation_id = $1", [recommendationId])).toEqual([]);
    expect((await open(at(29 * 86_400))).code).toBeUndefined();
  });

  describe("an invalid choice or access code", () => {
    const secrets = ["CANARY-777", "CANARY777", "77712345"];
    const castVote = "mutation ($input: CastVoteInput!) { castVote(input: $input) { __typename } }";
    const changeVote = "mutation ($input: ChangeVoteInput!) { changeVote(input: $input) { __typename } }";
    const signIn = "mutation ($input: SignInInput!) { signIn(input: $input) { __typename } }";
    const cast = (choice: unknown): object => ({ input: { ballotId: "x", choice } });
    const payloads: { query: string; variables?: object }[] = [
      ...[
        "CANARY-777",
        "a; CANARY-777",
        'x" at "input.choice"; CANARY-777',
        ["CANARY-777"],
        { x: "CANARY-777" },
        77_712_345,
        "FOR\nCANARY-777",
      ].flatMap((choice) => [
        { query: castVote, variables: cast(choice) },
        { query: changeVote, variables: cast(choice) },
      ]),
      ...[{ x: "CANARY-777" }, ["CANARY-777"], 77_712_345, [{ y: "; CANARY-777" }]].map((accessCode) => ({
        query: signIn,
        variables: { input: { accessCode } },
      })),
      { query: signIn, variables: { input: "CANARY-777" } },
      { query: signIn, variables: { input: { accessCode: "CANARY-777", extra: "CANARY-777" } } },
      { query: signIn, variables: { input: { refreshToken: "CANARY-777" } } },
      { query: 'mutation { castVote(input: { ballotId: "x", choice: "CANARY-777" }) { __typename } }' },
      { query: 'mutation { castVote(input: { ballotId: "x", choice: CANARY777 }) { __typename } }' },
      { query: 'mutation { castVote(input: { ballotId: "x", choice: { x: "CANARY-777" } }) { __typename } }' },
      { query: "mutation { signIn(input: { accessCode: 77712345 }) { __typename } }" },
      { query: "mutation { signIn(input: { accessCode: CANARY777 }) { __typename } }" },
      { query: 'mutation { signIn(input: { accessCode: ["CANARY-777"] }) { __typename } }' },
      { query: 'mutation { signIn(input: "CANARY-777") { __typename } }' },
      { query: 'mutation { signIn(input: { "CANARY-777" }) { __typename } }' },
      { query: 'mutation { signIn(input: { accessCode: "CANARY-777" }' },
      {
        query:
          'mutation ($b: ID = "x") { castVote(input: { ballotId: $b, choice: FOR, idempotencyKey: "CANARY-777" }) { __typename } }',
        variables: { b: null },
      },
      { query: signIn, variables: { input: { accessCode: "CANARY-777" } } },
    ];

    it("is repeated neither in the response nor in the log, over HTTP and over a WebSocket", async () => {
      const before = server.logged.length;
      const socket = await RawSocket.open(server, { token: head.token });
      for (const [index, payload] of payloads.entries()) {
        const { status, text } = await post(server, JSON.stringify(payload), bearer(head.token));
        expect(problemsIn(status, text, { secrets })).toEqual([]);
        const reply = await socket.execute(String(index), payload);
        expect(problemsIn(null, reply.text, { secrets })).toEqual([]);
      }
      await socket.close();
      const logged = server.logged.slice(before).join("\n");
      for (const secret of secrets) expect(logged).not.toContain(secret);
    });

    it("gets an error that names its place and the expected type", async () => {
      const reply = await overHttp(server, head.token)({ query: castVote, variables: cast("CANARY-777") });
      expect(reply.errors![0]!.message).toBe(
        'Variable "$input" got invalid value at "input.choice"; The value does not exist in "VoteChoice" enum. Allowed values: FOR, AGAINST, ABSTAIN.',
      );
      const code = await overHttp(server)({ query: signIn, variables: { input: { accessCode: { x: 1 } } } });
      expect(code.errors![0]!.message).toBe(
        'Variable "$input" got invalid value at "input.accessCode"; String cannot represent this value.',
      );
    });
  });
});
