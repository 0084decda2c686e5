import { afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { isRepeatable } from "../../clients/sdk/retries.js";
import { type Session, signIn, type SignInOptions } from "../../clients/sdk/session.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";

const VIEWER = "{ viewer { id } }";
const POST = "mutation ($input: PostCommentInput!) { postComment(input: $input) { __typename } }";

describe("a session of the SDK", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  /** The bodies of all requests. */
  const sent: string[] = [];
  /** Each replaces one response, after the server has executed the request. */
  const faults: (() => Response)[] = [];
  const sessions: Session[] = [];
  beforeAll(async () => {
    conference = await buildConference(server);
    roundTable = await openRoundTable(conference);
  });
  afterEach(() => {
    for (const session of sessions.splice(0)) session.close();
    faults.length = 0;
  });

  const lost = (): never => {
    throw new TypeError("fetch failed");
  };
  const open = async (options: Partial<SignInOptions> = { accessCode: code() }): Promise<Session> => {
    const session = await signIn({
      url: server.url,
      backoff: { from: 1, to: 2 },
      fetch: async (input, init) => {
        sent.push(init?.body as string);
        const response = await fetch(input, init);
        return faults.shift()?.() ?? response;
      },
      ...options,
    });
    sessions.push(session);
    sent.length = 0;
    return session;
  };
  const code = (): string => conference.codes.get("head-zm")!;
  const expired = async () => ({ ...(await open()).tokens!, accessToken: "expired" });
  const renewals = (): number => sent.filter((body) => body.includes("refreshSession")).length;
  const storage = () => {
    const kept = new Map<string, string>();
    return {
      getItem: (key: string) => kept.get(key) ?? null,
      setItem: (key: string, value: string) => void kept.set(key, value),
      removeItem: (key: string) => void kept.delete(key),
    };
  };

  it("says why it cannot sign in", async () => {
    await expect(open({ accessCode: "wrong" })).rejects.toMatchObject({ code: "ACCESS_CODE_REJECTED" });
    await expect(open({ storage: storage() })).rejects.toMatchObject({ code: "SIGNED_OUT" });
    const misnamed: object = { code: "secret" };
    await expect(open(misnamed)).rejects.toThrow(/accessCode.*got neither, only: .*\bcode\b/);
    await expect(open({ accessCode: "a", apiToken: "b" })).rejects.toThrow("only one of");
    await expect(open({ url: "localhost:4000", apiToken: "b" })).rejects.toThrow("The url must look like");
  });

  it.each(["", "/graphql/", "/api"])("names the address of the API if the url ends with '%s'", async (path) => {
    const url = new URL(server.url).origin + path;
    const remedy = `needs the path of the API, usually ${server.url}.`;
    await expect(open({ url, accessCode: code() })).rejects.toThrow(remedy);
    const session = await open({ url, tokens: (await open()).tokens! });
    await expect(session.request(VIEWER)).rejects.toThrow(remedy);
    await expect(open({ url, accessCode: code(), fetch: lost })).rejects.toThrow(remedy);
  });

  it("renews the tokens once for simultaneous requests", async () => {
    const session = await open({ tokens: await expired() });
    await Promise.all([1, 2, 3, 4].map(() => session.request(VIEWER)));
    expect(renewals()).toBe(1);
  });

  it("stays signed in if the response to a renewal is lost", async () => {
    const session = await open({ tokens: await expired() });
    faults.push(() => new Response("{}", { status: 401 }), lost);
    expect(await session.request(VIEWER)).toHaveProperty("viewer.id");
    expect(renewals()).toBe(2);
  });

  it("continues a stored session with its renewed tokens, until it signs out", async () => {
    const kept = storage();
    const first = await open({ tokens: await expired(), storage: kept });
    await first.request(VIEWER);
    const second = await open({ storage: kept });
    expect(second.tokens).toEqual(first.tokens);
    await second.signOut();
    await expect(open({ storage: kept })).rejects.toMatchObject({ code: "SIGNED_OUT" });
    await expect(first.request(VIEWER)).rejects.toMatchObject({ code: "UNAUTHENTICATED" });
    expect(first.tokens).toBeNull();
  });

  it("neither replaces nor deletes the tokens of somebody who has signed in later with the same storage", async () => {
    const kept = storage();
    const earlier = await open({ tokens: await expired(), storage: kept });
    const later = await open({ accessCode: conference.codes.get("head-ke")!, storage: kept });
    await earlier.request(VIEWER);
    expect((await open({ storage: kept })).tokens).toEqual(later.tokens);
    await earlier.signOut();
    expect((await open({ storage: kept })).tokens).toEqual(later.tokens);
  });

  it("returns a stream of events at once, which its signal can end", async () => {
    const session = await open();
    const query = `subscription { roundTableEvents(roundTableId: "${roundTable.id}") { seq } }`;
    const headers = { accept: "text/event-stream", "content-type": "application/json" };
    const [body, control] = [JSON.stringify({ query }), new AbortController()];
    const response = await session.fetch(server.url, { method: "POST", headers, body, signal: control.signal });
    const text = response.text();
    control.abort();
    await expect(text).rejects.toThrow();
  });

  it("reports once that the server refuses an API token", async () => {
    let reports = 0;
    const session = await open({ apiToken: "wrong", onSignedOut: () => (reports += 1) });
    await Promise.allSettled([session.request(VIEWER), session.request(VIEWER)]);
    expect([reports, renewals()]).toEqual([1, 0]);
  });

  it("repeats a query after each kind of temporary failure, and then gives up", async () => {
    const session = await open();
    const unavailable = { errors: [{ message: "Later.", extensions: { code: "UNAVAILABLE" } }] };
    faults.push(
      lost,
      () => new Response("Bad Gateway", { status: 502 }),
      () => new Response(null, { status: 408 }),
      () => Response.json(unavailable),
    );
    expect(await session.request(VIEWER)).toHaveProperty("viewer.id");
    expect(sent.length).toBe(5);
    faults.push(lost, lost, lost, lost, lost);
    await expect(session.request(VIEWER)).rejects.toMatchObject({ code: "NO_RESPONSE" });
  });

  it("repeats a mutation only if it has an idempotency key", async () => {
    const session = await open();
    const input = { recommendationId: roundTable.recommendationId, body: "Once" };
    faults.push(lost);
    await session.request(POST, { input: { ...input, idempotencyKey: "1" } });
    faults.push(lost);
    await expect(session.request(POST, { input })).rejects.toMatchObject({ code: "NO_RESPONSE" });
    expect(sent.length).toBe(3);
    const count = "query ($id: ID!) { recommendation(id: $id) { comments(first: 1) { totalCount } } }";
    const data = await session.request(count, { id: input.recommendationId });
    expect(data).toHaveProperty("recommendation.comments.totalCount", 2);
  });

  it("repeats a mutation that is safe to repeat only if an option asks for it", async () => {
    const comment = { recommendationId: roundTable.recommendationId, body: "Read me" };
    const { id } = (await roundTable.chair.mutate("postComment", comment, "comment { id }")).comment;
    const mark = `mutation { markCommentsRead(input: { commentId: "${id}" }) { __typename } }`;
    const [usual, asking] = [await open(), await open({ accessCode: code(), repeatSafeMutations: true })];
    faults.push(lost, lost, lost);
    await expect(usual.request(mark)).rejects.toMatchObject({ code: "NO_RESPONSE" });
    await expect(asking.request(POST, { input: comment })).rejects.toMatchObject({ code: "NO_RESPONSE" });
    expect(await asking.request(mark)).toHaveProperty("markCommentsRead.__typename", "MarkCommentsReadSuccess");
    expect(sent.length).toBe(4);
  });

  it("sends its token to no other origin", async () => {
    const session = await open();
    await expect(session.fetch(server.url.replace("127.0.0.1", "localhost"))).rejects.toThrow("only to");
  });
});

it.each([
  [true, "query A { a } mutation B { b }", "A"],
  [false, "query A { a } mutation B { b }", "B"],
  [true, 'mutation { a(input: { idempotencyKey: "1" }) __typename }', null],
  [true, "mutation ($key: String) { a(input: { idempotencyKey: $key }) }", null],
  [false, "mutation ($none: String) { a(input: { idempotencyKey: $none }) }", null],
  [false, 'mutation { a(input: { idempotencyKey: "1" }) b(input: {}) }', null],
  [false, "mutation { ... { b } }", null],
  [false, "{", null],
])("isRepeatable is %s for %s (%s)", (expected, query, operationName) => {
  const body = JSON.stringify({ query, operationName, variables: { key: "1" } });
  expect(isRepeatable({ method: "POST", body })).toBe(expected);
});
