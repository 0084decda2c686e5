// Covers: schema/schema.graphql platform/graphql/
import { beforeAll, describe, expect, it } from "@jest/globals";
import {
  getNamedType,
  type GraphQLOutputType,
  isAbstractType,
  isCompositeType,
  isLeafType,
  isNonNullType,
  isObjectType,
} from "graphql";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import fc, { type GeneratorValue } from "../support/fast-check.js";
import { volume } from "../support/quick.mjs";
import { bearer, post, RawSocket } from "../support/raw-requests.js";
import { faultsLogged } from "../support/faults.js";
import { hostileValues } from "../support/hostile-input.js";
import { problemsIn } from "../support/response-check.js";
import { publishedSchema, type RootField, rootFields, someValue } from "../support/published-schema.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { readSeed } from "../support/seed.js";
import { useServer } from "../support/server.js";

/** How many documents are sent over HTTP. A fifth as many sockets send up to 25 messages each. */
const DOCUMENTS = Number(process.env["FUZZ_DOCUMENTS"] ?? volume({ full: 1_500, quick: 300 }));
/** Another seed makes other documents. */
const SEED = readSeed({ variable: "FUZZ_SEED" });
const TIMEOUT = 60_000 + DOCUMENTS * 100;

// Closing and cancelling end the round table that everything else needs. Signing out ends the sign-in of a person.
const ENDING = /^(sign|revoke|reissue|close|cancel|withdraw|defer|suspend|end|lock)/;
const roots = rootFields().filter((root) => !ENDING.test(root.name));
/** The text of a comment in the Americas. No person in this test is admitted there. */
const CANARY = "CANARYAMERICAS";

describe("random documents", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let people: (Client | null)[];
  let knownIds: Record<string, string>;
  let ids: string[];

  beforeAll(async () => {
    conference = await buildConference(server);
    roundTable = await openRoundTable(conference);
    const americas = await openRoundTable(conference, "americas", ["head-ca", "head-us"]);
    await americas.chair.execute("PostComment", { recommendationId: americas.recommendationId, body: CANARY });
    people = [
      ...[...roundTable.heads.values()].slice(0, 4),
      roundTable.chair,
      await conference.as("observer-africa"),
      await conference.as("rapporteur-africa"),
      null,
    ];
    knownIds = {
      roundTableId: roundTable.id,
      agendaItemId: roundTable.agendaItemId,
      recommendationId: roundTable.recommendationId,
      ballotId: await openBallot(roundTable),
      conferenceId: conference.id,
    };
    ids = [...Object.values(knownIds), americas.id, americas.agendaItemId, americas.recommendationId];
  });

  it(
    "get data, a domain error or an error code over HTTP, and nothing of another round table",
    async () => {
      const codes = new Map<string, number>();
      await fc.assert(
        fc.asyncProperty(fc.gen(), fc.nat(), fc.nat(), async (g, number, person) => {
          const payload = operation(g, roots[number % roots.length]!);
          const headers = bearer(people[person % people.length]?.token);
          const { status, text } = await post(server, JSON.stringify(payload), headers);
          expect([payload, problemsIn(status, text, { secrets: [CANARY] })]).toEqual([payload, []]);
          const { errors = [] } = JSON.parse(text) as { errors?: { extensions: { code: string } }[] };
          for (const { extensions } of errors) codes.set(extensions.code, (codes.get(extensions.code) ?? 0) + 1);
        }),
        { seed: SEED, numRuns: DOCUMENTS },
      );
      // Most of the documents are executed. Few fail validation.
      expect(codes.get("GRAPHQL_VALIDATION_FAILED") ?? 0).toBeLessThan(DOCUMENTS / 5);
      await expectNoDamage();
    },
    TIMEOUT,
  );

  it(
    "and other messages get a response over a WebSocket, or it closes with a code of the protocol",
    async () => {
      await fc.assert(
        fc.asyncProperty(
          fc.gen(),
          fc.integer({ min: 1, max: 25 }),
          fc.nat(),
          fc.boolean(),
          async (g, length, person, init) => {
            const socket = await RawSocket.open(server, { token: people[person % people.length]?.token, init });
            for (let count = 0; count < length && socket.isOpen; count += 1) socket.send(frame(g));
            // The server responds to this on an open connection, and closes a connection that was never initialised.
            socket.subscribe("probe", { query: "{ __typename }" });
            const outcome = await socket
              .until(({ id, type }) => id === "probe" && type !== "complete")
              .catch((error: Error) => (socket.isOpen ? Promise.reject(error) : socket.closed));
            if ("code" in outcome) expect([1000, 1007, 4400, 4401, 4403, 4408, 4409, 4429]).toContain(outcome.code);
            expect(socket.texts.flatMap((text) => problemsIn(null, text, { secrets: [CANARY] }))).toEqual([]);
            socket.ws.terminate();
          },
        ),
        { seed: SEED, numRuns: Math.ceil(DOCUMENTS / 5), endOnFailure: true },
      );
      await expectNoDamage();
    },
    TIMEOUT,
  );

  /** Checks that the server still responds and has logged no error, and that votes, tallies and events are consistent. */
  async function expectNoDamage(): Promise<void> {
    expect(await post(server, '{"query":"{ __typename }"}')).toMatchObject({ status: 200 });
    expect(faultsLogged(server).map((line) => line.slice(0, 1_000))).toEqual([]);

    const ballotId = knownIds["ballotId"]!;
    for (const head of roundTable.heads.values()) await head.execute("CheckIn", { roundTableId: roundTable.id });
    // A random document of the chair may have closed the ballot. Then the server says so, and has kept the earlier votes.
    const results: unknown[] = [];
    for (const head of roundTable.heads.values())
      results.push((await head.execute("CastVote", { ballotId, choice: "ABSTAIN" }))["__typename"]);
    const recorded = results.filter((type) => type === "CastVoteSuccess" || type === "AlreadyVoted");
    expect(results.filter((type) => type !== "BallotClosed")).toEqual(recorded);
    expect(await server.sql("SELECT count(*)::int AS votes FROM vote WHERE ballot_id = $1", [ballotId])).toEqual([
      { votes: recorded.length },
    ]);
    const tallies = await server.sql(
      `SELECT event.body->'tally' AS announced, (
         SELECT jsonb_build_object('for', count(*) FILTER (WHERE choice = 'FOR'), 'against', count(*) FILTER (WHERE choice = 'AGAINST'),
           'abstain', count(*) FILTER (WHERE choice = 'ABSTAIN')) FROM vote WHERE ballot_id = ballot.id) AS counted
       FROM ballot JOIN round_table ON round_table.id = ballot.round_table_id
       CROSS JOIN LATERAL (SELECT body FROM live_event WHERE topic_id = ballot.id AND body ? 'tally' ORDER BY seq DESC LIMIT 1) event
       WHERE round_table.conference_id = $1`,
      [conference.id],
    );
    expect(tallies.length).toBeGreaterThan(0);
    for (const { announced, counted } of tallies) expect(announced).toEqual(counted);
    const incompleteTopics = await server.sql(
      `SELECT topic.topic_id FROM live_topic topic LEFT JOIN live_event event USING (topic_id) WHERE topic.scope_id = $1
       GROUP BY topic.topic_id HAVING count(event.seq) <> topic.last_seq OR coalesce(max(event.seq), 0) <> topic.last_seq`,
      [conference.id],
    );
    expect(incompleteTopics).toEqual([]);
  }

  /** Returns a valid operation on this root field. Some of its values may be invalid. */
  function operation(g: GeneratorValue, root: RootField): { query: string; variables: Record<string, unknown> } {
    const variables: Record<string, unknown> = {};
    const declared: string[] = [];
    const passed: string[] = [];
    for (const argument of root.field.args) {
      const required = isNonNullType(argument.type) && argument.defaultValue === undefined;
      if (!required && g(fc.boolean)) continue;
      declared.push(`$${argument.name}: ${String(argument.type)}`);
      passed.push(`${argument.name}: $${argument.name}`);
      const fitting = { ...knownIds, id: g(() => fc.constantFrom(...ids)) };
      const value = someValue(argument.type, fitting, argument.name);
      variables[argument.name] = value;
      if (typeof value !== "object" || value === null) {
        if (g(() => fc.integer({ min: 0, max: 3 })) === 0)
          variables[argument.name] = g(() => fc.constantFrom(...hostileValues(argument.type, ids)));
        continue;
      }
      const named = getNamedType(argument.type);
      const fields = "getFields" in named ? Object.values(named.getFields()) : [];
      const invalidFields = g(() =>
        fc.subarray(
          fields.map((field) => field.name),
          { maxLength: Math.min(2, fields.length) },
        ),
      );
      for (const field of fields) {
        if (invalidFields.includes(field.name) && "type" in field)
          Object.assign(value, { [field.name]: g(() => fc.constantFrom(...hostileValues(field.type as never, ids))) });
      }
    }
    const head = declared.length > 0 ? `(${declared.join(", ")})` : "";
    const call = passed.length > 0 ? `(${passed.join(", ")})` : "";
    return { query: `${root.kind} Fuzz${head} { ${root.name}${call} ${selection(g, root.field.type, 4)} }`, variables };
  }

  function selection(g: GeneratorValue, type: GraphQLOutputType, depth: number): string {
    const named = getNamedType(type);
    if (!isCompositeType(named)) return "";
    if (isAbstractType(named)) {
      const all = publishedSchema.getPossibleTypes(named);
      const chosen = g(() =>
        fc.shuffledSubarray(
          all.map((one) => one.name),
          { minLength: 1, maxLength: Math.min(3, all.length) },
        ),
      );
      const members = all.filter((one) => chosen.includes(one.name));
      return `{ __typename ${members.map((member) => `... on ${member.name} ${selection(g, member, depth - 1)}`).join(" ")} }`;
    }
    const all = Object.values(named.getFields()).filter(
      (field) =>
        (depth > 1 || isLeafType(getNamedType(field.type))) &&
        field.args.every((one) => !isNonNullType(one.type) || one.defaultValue !== undefined),
    );
    const chosen = g(() =>
      fc.shuffledSubarray(
        all.map((one) => one.name),
        { maxLength: Math.min(5, all.length) },
      ),
    );
    const parts = all
      .filter((field) => chosen.includes(field.name))
      .filter((field) => isLeafType(getNamedType(field.type)) || isObjectType(getNamedType(field.type)))
      .map((field) => `${field.name} ${selection(g, field.type, depth - 1)}`);
    return `{ __typename ${parts.join(" ")} }`;
  }

  const frame = (g: GeneratorValue): object | string | Buffer => {
    const id = g(() =>
      fc.constantFrom(
        "1",
        "2",
        "__proto__",
        "constructor",
        "toString",
        "hasOwnProperty",
        "",
        "x".repeat(500),
        "\u0000",
        "\ud800",
      ),
    );
    const root = roots[g(() => fc.nat({ max: roots.length - 1 }))]!;
    const kinds = {
      init: () => ({
        type: "connection_init",
        payload: g(() =>
          fc.constantFrom<unknown>(
            undefined,
            null,
            {},
            [],
            "x",
            { authorization: 5 },
            { authorization: "Bearer x" },
            { __proto__: null },
          ),
        ),
      }),
      subscribe: () => ({ id, type: "subscribe", payload: operation(g, root) }),
      broken: () => ({
        id,
        type: "subscribe",
        payload: g(() =>
          fc.constantFrom<unknown>(
            {},
            null,
            { query: "{" },
            { query: "{ nothing }" },
            { query: 5 },
            { query: "{ __typename }", variables: [] },
            { query: "{ __typename }", extensions: "x" },
          ),
        ),
      }),
      complete: () => ({ id, type: "complete" }),
      ping: () => ({ type: "ping", payload: g(() => fc.constantFrom<unknown>(undefined, {}, { a: 1 }, null, [])) }),
      pong: () => ({ type: "pong" }),
      server: () => ({
        id,
        type: g(() => fc.constantFrom("next", "error", "connection_ack", "__proto__", "")),
        payload: {},
      }),
      text: () =>
        g(() =>
          fc.constantFrom("", "null", "[]", "{", '"x"', "\u0000", "{}", '{"type":null}', "ping", "[".repeat(1_000)),
        ),
      binary: () => Buffer.from([0, 255]),
    };
    // Most frames keep the socket open, so that sequences grow long.
    const kind = g(() =>
      fc.constantFrom<(keyof typeof kinds)[]>(
        "subscribe",
        "subscribe",
        "subscribe",
        "complete",
        "complete",
        "ping",
        "ping",
        "pong",
        "init",
        "broken",
        "server",
        "text",
        "binary",
      ),
    );
    return kinds[kind]();
  };
});
