import { describe, expect, it } from "@jest/globals";
import { buildSchema, type GraphQLSchema, validate, parse } from "graphql";
import { enforcePolicies, inherited, signedIn } from "../../src/platform/graphql/policy.js";
import { type GraphQLResponse } from "../support/client.js";
import { itForAll } from "../support/for-all.js";
import { useServer } from "../support/server.js";
import { builtSchema, minimalOperation, rootFields } from "../support/built-schema.js";

/** The only operations that work without a token. Adding to this list affects the security of the whole server. */
const RESULTS_WITHOUT_SECRET: Record<string, unknown> = {
  "mutation signIn": "AccessCodeRejected",
  "mutation refreshSession": "RefreshTokenRejected",
  "mutation requestMailLink": "AccessCodeRejected",
  "mutation askToJoin": "JoiningRefused",
  "query joiningInvitation": "JoiningRefused",
  "query joinRequest": null,
  "query isReplacedDevice": false,
  "query startedMeetings": [],
  "query mailInvitation": null,
};
const PUBLIC_OPERATIONS = Object.keys(RESULTS_WITHOUT_SECRET);

const fields = rootFields().map((root) => ({
  title: `${root.kind} ${root.name}`,
  kind: root.kind,
  name: root.name,
  ...minimalOperation(root),
}));
const restricted = fields.filter(({ title }) => !PUBLIC_OPERATIONS.includes(title));
const titleOf = ({ title }) => title;
const overHttp = restricted.filter(({ kind }) => kind !== "subscription");

/** Expects exactly one error, UNAUTHENTICATED, and no data. */
function expectUnauthenticated(response: Pick<GraphQLResponse, "data" | "errors">): void {
  expect(response.errors?.map((error) => error.extensions.code)).toEqual(["UNAUTHENTICATED"]);
  expect(Object.values((response.data ?? {}) as object).filter((value) => value !== null)).toEqual([]);
}

describe("a client without a token", () => {
  const server = useServer();

  it("is tested with all queries, mutations and subscriptions", () => {
    expect(fields.map(({ title }) => title)).toEqual(
      expect.arrayContaining([
        ...PUBLIC_OPERATIONS,
        "query viewer",
        "mutation castVote",
        "subscription roundTableEvents",
        "subscription ballotTally",
      ]),
    );
    for (const { query } of fields) expect(validate(builtSchema, parse(query))).toEqual([]);
  });

  itForAll("cannot use restricted operations over HTTP", overHttp, titleOf, async ({ query, variables }) => {
    expectUnauthenticated(await server.client().send(query, variables));
  });

  itForAll("cannot use restricted operations over a WebSocket", restricted, titleOf, async ({ query, variables }) => {
    expectUnauthenticated(await overSocket(query, variables));
  });

  itForAll(
    "can use the public operations over HTTP and WebSocket",
    fields.filter(({ title }) => PUBLIC_OPERATIONS.includes(title)),
    titleOf,
    async ({ title, name, query, variables }) => {
      const result = RESULTS_WITHOUT_SECRET[title];
      const error = { [name]: typeof result === "string" ? { __typename: result } : result };
      expect((await server.client().send(query, variables)).data).toEqual(error);
      expect((await overSocket(query, variables)).data).toEqual(error);
    },
  );

  /** Runs one operation over a new WebSocket and returns its first result or its errors. */
  async function overSocket(
    query: string,
    variables: Record<string, unknown>,
  ): Promise<Pick<GraphQLResponse, "data" | "errors">> {
    const client = server.client();
    const watch = client.subscribe(query, variables);
    const ended = await watch.ended;
    await client.close();
    if (watch.messages.length > 0) return watch.messages[0] as GraphQLResponse;
    return { data: null, errors: ended as NonNullable<GraphQLResponse["errors"]> };
  }
});

describe("enforcePolicies", () => {
  const guarded = (schema: GraphQLSchema, places: Record<string, object>): GraphQLSchema => {
    for (const [place, policy] of Object.entries(places)) {
      const [typeName, fieldName] = place.split(".") as [string, string?];
      const type = schema.getType(typeName)! as ReturnType<GraphQLSchema["getQueryType"]> & object;
      const target = fieldName ? type.getFields()[fieldName]! : type;
      target.extensions = { policy };
    }
    return schema;
  };
  const sample = (): GraphQLSchema =>
    buildSchema(
      "type Query { thing: Thing } type Mutation { act: Thing } type Subscription { happens: Thing } type Thing { open: Int secret: Int }",
    );
  const roots = { "Query.thing": signedIn, "Mutation.act": signedIn, "Subscription.happens": signedIn };

  it("accepts a schema in which each field or its type has a policy", () => {
    expect(() => enforcePolicies(guarded(sample(), { ...roots, Thing: inherited }))).not.toThrow();
    expect(() =>
      enforcePolicies(guarded(sample(), { ...roots, "Thing.open": inherited, "Thing.secret": signedIn })),
    ).not.toThrow();
  });

  it("throws for a field without a policy, and names it", () => {
    expect(() => enforcePolicies(guarded(sample(), { ...roots, "Thing.open": inherited }))).toThrow(
      /No policy guards Thing\.secret\b/,
    );
    expect(() => enforcePolicies(guarded(sample(), roots))).toThrow(/Thing\.open, Thing\.secret/);
  });

  it.each(["Query.thing", "Mutation.act", "Subscription.happens"])(
    "throws for the root field %s without a policy, because root fields cannot inherit one",
    (place) => {
      const { [place as keyof typeof roots]: _left, ...others } = roots;
      const schema = guarded(sample(), { ...others, Thing: inherited, [place.split(".")[0]!]: inherited });
      expect(() => enforcePolicies(schema)).toThrow(`No policy guards ${place}.`);
    },
  );

  it("checks the policy before a resolver runs and before a subscription starts", async () => {
    const calls: string[] = [];
    const schema = guarded(sample(), { ...roots, Thing: inherited });
    const fields = { ...schema.getQueryType()!.getFields(), ...schema.getSubscriptionType()!.getFields() };
    fields["thing"]!.resolve = () => void calls.push("resolve");
    fields["happens"]!.subscribe = () => void calls.push("subscribe");
    enforcePolicies(schema);
    const signedOut = { principal: null } as never;
    await expect(fields["thing"]!.resolve!({}, {}, signedOut, null as never)).rejects.toMatchObject({
      extensions: { code: "UNAUTHENTICATED" },
    });
    await expect(fields["happens"]!.subscribe!({}, {}, signedOut, null as never)).rejects.toMatchObject({
      extensions: { code: "UNAUTHENTICATED" },
    });
    expect(calls).toEqual([]);
  });

  it("returns null if the policy says so, and otherwise FORBIDDEN to a signed-in person", async () => {
    const schema = guarded(sample(), {
      ...roots,
      "Thing.open": { name: "never", check: () => false, otherwise: "null" },
      "Thing.secret": { name: "never", check: () => false },
    });
    enforcePolicies(schema);
    const { open, secret } = (
      schema.getType("Thing") as NonNullable<ReturnType<GraphQLSchema["getQueryType"]>>
    ).getFields();
    const person = { principal: { accountId: "a", sessionId: "s" } } as never;
    expect(await open!.resolve!({ open: 1 }, {}, person, null as never)).toBeNull();
    await expect(secret!.resolve!({ secret: 1 }, {}, person, null as never)).rejects.toMatchObject({
      extensions: { code: "FORBIDDEN" },
    });
  });
});
