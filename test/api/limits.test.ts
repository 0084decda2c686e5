import { afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { maxDepthRule } from "@escape.tech/graphql-armor-max-depth";
import { getIntrospectionQuery, Kind, parse, print, validate, type ValidationRule, visit } from "graphql";
import { buildConference, type TestConference } from "../support/conference.js";
import { contractOperation, contractOperations } from "../support/contract.js";
import {
  errorCodes,
  type ExecuteOperation,
  overHttp,
  overWebSocket,
  type Payload,
  RawSocket,
} from "../support/raw-requests.js";
import { faultsLogged } from "../support/faults.js";
import { publishedSchema } from "../support/published-schema.js";
import { useServer } from "../support/server.js";

describe("the limits of one operation, both over HTTP and over a WebSocket", () => {
  const server = useServer();
  let conference: TestConference;
  let token: string;
  let transports: [string, ExecuteOperation][];
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 2 });
    token = (await conference.as("head-zm")).token!;
    transports = [
      ["HTTP", overHttp(server, token)],
      ["WebSocket", overWebSocket(server, token)],
    ];
  });

  afterEach(() => {
    expect(faultsLogged(server)).toEqual([]);
  });

  /** Checks that `under` succeeds and that `over` is rejected with the limit's number before anything is executed. */
  async function expectLimit(limit: number, under: Payload, over: Payload): Promise<void> {
    for (const [name, execute] of transports) {
      const accepted = await execute(under);
      expect({ name, errors: accepted.errors, some: accepted.data !== undefined }).toEqual({ name, some: true });
      const rejected = await execute(over);
      expect({ name, data: rejected.data, status: rejected.status ?? 400 }).toEqual({ name, status: 400 });
      expect(rejected.errors).toContainEqual(
        expect.objectContaining({ extensions: { code: "LIMIT_EXCEEDED", limit } }),
      );
    }
  }

  const repeat = (count: number, one: (index: number) => string): string =>
    Array.from({ length: count }, (_, index) => one(index)).join(" ");

  it("a document may have at most 1,000 tokens", async () => {
    const under = `{ ${repeat(249, () => "... { __typename }")} __typename __typename }`; // exactly 1,000
    await expectLimit(1_000, { query: under }, { query: `{ ${under.slice(1, -1)} __typename }` });
  });

  it("fields may be nested at most 12 levels deep", async () => {
    const chain = (depth: number): string => {
      const fields = ["viewer", "participations", ...repeat(depth, () => "conference myParticipation").split(" ")];
      return `{ ${fields.slice(0, depth - 1).join(" { ")} { id ${"}".repeat(depth)}`;
    };
    await expectLimit(12, { query: chain(12) }, { query: chain(13) });
  });

  it("depth also counts inside fragments", async () => {
    const query = (inner: string): string =>
      `{ viewer { participations { ...A } } } fragment A on Participation { conference { myParticipation { ...B } } }
       fragment B on Participation { conference { myParticipation { conference { myParticipation { ...C } } } } }
       fragment C on Participation { conference { myParticipation { conference { ${inner} } } } }`;
    await expectLimit(12, { query: query("id") }, { query: query("series { id }") });
  });

  it("an operation may have at most 10 aliases, including those of __typename", async () => {
    for (const field of ["__typename", "viewer { id }"]) {
      const query = (count: number): string => `{ ${repeat(count, (index) => `a${index}: ${field}`)} }`;
      await expectLimit(10, { query: query(10) }, { query: query(11) });
    }
  });

  it("aliases in a fragment count each time the fragment is used", async () => {
    const query = (count: number): string =>
      `{ viewer { participations { conference { ...A } delegation { region { id } } } } viewer { participations { conference { ...A } } } }
       fragment A on Conference { ${repeat(count, (index) => `a${index}: id`)} }`;
    await expectLimit(10, { query: query(5) }, { query: query(6) });
  });

  it("an operation may have at most 5 directives", async () => {
    const query = (count: number): string =>
      `{ viewer { ${repeat(count, (index) => `... @include(if: true) { ${["id", "displayName"][index % 2]} }`)} } }`;
    await expectLimit(5, { query: query(5) }, { query: query(6) });
  });

  it("a page may have 1 to 100 rows", async () => {
    const query = "query ($n: Int!) { conferences(first: $n) { edges { node { id } } } }";
    for (const [, execute] of transports) {
      for (const n of [1, 100])
        expect((await execute({ query, variables: { n } })).data.conferences.edges).toHaveLength(1);
      for (const n of [0, -1, 101, 2_147_483_647]) {
        const reply = await execute({ query, variables: { n } });
        expect(reply.errors).toEqual([
          expect.objectContaining({
            message: "first: this must be from 1 to 100.",
            extensions: { code: "BAD_USER_INPUT" },
          }),
        ]);
      }
    }
  });

  it("a response lists at most 5 errors, both for validation and for variables", async () => {
    const unknown = (count: number): string => `{ ${repeat(count, (index) => `field${index}`)} }`;
    const extra = (count: number): object => ({
      input: {
        accessCode: "x",
        ...Object.fromEntries(Array.from({ length: count }, (_, index) => [`extra${index}`, 1])),
      },
    });
    const signIn = "mutation ($input: SignInInput!) { signIn(input: $input) { __typename } }";
    for (const [, execute] of transports) {
      expect(errorCodes(await execute({ query: unknown(5) }))).toEqual(Array(5).fill("GRAPHQL_VALIDATION_FAILED"));
      expect(errorCodes(await execute({ query: unknown(6) }))).toHaveLength(5);
      expect(errorCodes(await execute({ query: signIn, variables: extra(4) }))).toEqual(
        Array(4).fill("BAD_USER_INPUT"),
      );
      expect(errorCodes(await execute({ query: signIn, variables: extra(50) }))).toEqual(
        Array(5).fill("BAD_USER_INPUT"),
      );
    }
  });

  it("an operation may contain one sign-in field, so that aliases cannot multiply guesses", async () => {
    const guess = (alias: string): string => `${alias}: signIn(input: { accessCode: "guess" }) { __typename }`;
    const refresh = 'refreshSession(input: { refreshToken: "guess" }) { __typename }';
    const twice = [`${guess("a")} ${guess("b")}`, `${guess("a")} ${refresh}`];
    for (const two of twice)
      await expectLimit(1, { query: `mutation { ${guess("a")} }` }, { query: `mutation { ${two} }` });
  });

  it("HTTP and WebSocket return the same error code for the same mistake in a document", async () => {
    const documents: [string, Payload][] = [
      ["GRAPHQL_PARSE_FAILED", { query: "{ viewer { id " }],
      ["GRAPHQL_VALIDATION_FAILED", { query: "{ viewr { id } }" }],
      ["OPERATION_RESOLUTION_FAILURE", { query: "query A { viewer { id } }", operationName: "B" }],
      ["OPERATION_RESOLUTION_FAILURE", { query: "query A { viewer { id } } query B { viewer { id } }" }],
      ["BAD_USER_INPUT", { query: "query ($id: ID!) { ballot(id: $id) { id } }", variables: { id: {} } }],
      ["BAD_USER_INPUT", { query: "query ($id: ID!) { ballot(id: $id) { id } }" }],
    ];
    for (const [code, payload] of documents)
      for (const [name, execute] of transports)
        expect([name, errorCodes(await execute(payload))]).toEqual([name, [code]]);
  });

  describe("in practice", () => {
    const withTypename = (text: string): string =>
      print(
        visit(parse(text), {
          SelectionSet: (node) => ({
            ...node,
            selections: [{ kind: Kind.FIELD, name: { kind: Kind.NAME, value: "__typename" } }, ...node.selections],
          }),
        }),
      );

    it("every operation of the contract uses at most two thirds of each limit, even with __typename in every selection set", () => {
      for (const { name } of contractOperations) {
        const { depth, tokens } = measure(withTypename(contractOperation(name!.value)));
        expect({ name: name!.value, depth: depth * 1.5 <= 12, tokens: tokens * 1.5 <= 1_000 }).toEqual({
          name: name!.value,
          depth: true,
          tokens: true,
        });
      }
    });

    it("the operation Room works with __typename everywhere", async () => {
      const payload = {
        query: withTypename(contractOperation("Room")),
        variables: { roundTableId: conference.roundTableIds.get("africa") },
      };
      for (const [, execute] of transports)
        expect((await execute(payload)).data.roundTable).toMatchObject({
          __typename: "RoundTable",
          seats: expect.any(Array),
        });
    });

    it("the introspection query of GraphiQL works if introspection is on", async () => {
      const query = getIntrospectionQuery({
        specifiedByUrl: true,
        directiveIsRepeatable: true,
        schemaDescription: true,
        inputValueDeprecation: true,
        oneOf: true,
      });
      for (const [, execute] of transports)
        expect((await execute({ query })).data.__schema.types.length).toBeGreaterThan(100);
    });

    it("introspection names only those locations of directives that Python's gql knows", async () => {
      for (const [, execute] of transports) {
        const { text } = await execute({ query: "{ __schema { directives { locations } } }" });
        expect(text).toContain("ENUM_VALUE");
        expect(text).not.toContain("DIRECTIVE_DEFINITION");
      }
    });
  });

  it("a field may be repeated only within the limit of tokens, because validation compares all pairs", async () => {
    const repeated = (count: number): Payload => ({
      query: `{ viewer { ${repeat(count, () => "facilitatedRoundTables { id }")} } }`,
    });
    for (const [, execute] of transports) {
      expect((await execute(repeated(240))).errors).toBeUndefined();
      expect((await execute(repeated(250))).errors).toEqual([
        expect.objectContaining({ message: expect.stringContaining("tokens") }),
      ]);
    }
  });

  describe("fragment bombs", () => {
    // With 38 levels they have 2^38 paths. A server that follows them never responds, so other tests must not share it.
    const separate = useServer({});
    const flat = (levels: number): string =>
      `query { ...F0 } ${repeat(levels, (index) => `fragment F${index} on Query { ...F${index + 1} ...F${index + 1} }`)} fragment F${levels} on Query { __typename }`;
    const nested = `query { roundTable(id: "x") { ...F0 } } ${repeat(38, (index) => `fragment F${index} on RoundTable { conference { roundTables { ...F${index + 1} id } } conference { roundTables { ...F${index + 1} code } } }`)} fragment F38 on RoundTable { id }`;

    it("are not expanded, and are rejected if they have too many paths or are nested too deeply", async () => {
      const { token } = await separate.administrator();
      for (const execute of [overHttp(separate, token), overWebSocket(separate, token)]) {
        expect((await execute({ query: flat(12) })).data).toEqual({ __typename: "Query" });
        expect((await execute({ query: flat(38) })).errors).toMatchObject([
          { message: "Maximum fragment reuse exceeded" },
        ]);
        expect((await execute({ query: nested })).errors).toContainEqual(
          expect.objectContaining({
            message: expect.stringContaining("nested too deeply"),
            extensions: expect.objectContaining({ code: "LIMIT_EXCEEDED" }),
          }),
        );
      }
    });
  });

  it("an invalid operation does not affect the other operations on its WebSocket", async () => {
    const socket = await RawSocket.open(server, { token });
    for (const query of ["{ viewer { id ", "{ nothing }", "{", tooManyAliases()])
      expect((await socket.execute(query, { query })).errors).toHaveLength(1);
    expect((await socket.execute("after", { query: "{ viewer { displayName } }" })).data.viewer.displayName).toBe(
      "Head of ZM",
    );
    await socket.close();
  });

  const tooManyAliases = (): string => `{ ${repeat(11, (index) => `a${index}: __typename`)} }`;
});

/** Returns depth and tokens as the limits count them. */
function measure(text: string): { depth: number; tokens: number } {
  const document = parse(text);
  const seen = { depth: 0, tokens: 0 };
  const onAccept = [(_: unknown, found: { n: number }) => (seen.depth = found.n)];
  validate(publishedSchema, document, [
    maxDepthRule({ n: 1e9, flattenFragments: true, onAccept }) as unknown as ValidationRule,
  ]);
  for (let token = document.loc?.startToken.next; token?.next; token = token.next) seen.tokens += 1;
  return seen;
}
