// Covers: platform/graphql/ platform/http/
import { request } from "node:http";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { getOperationAST, isObjectType, Kind, parse } from "graphql";
import type { Client } from "../support/client.js";
import { keepAccess } from "../support/keep-access.js";
import { metricOf } from "../support/metrics.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { exampleOperations, exampleVariables, webOperations } from "../support/operations.js";
import { everySelection, publishedSchema } from "../support/published-schema.js";
import { bearer, post } from "../support/raw-requests.js";
import { type Waits, withLock } from "../support/round-table-lock.js";
import { castSecretVotes } from "../support/secret-ballots.js";
import { random } from "../support/seed.js";
import { type OpenServer, openServer, useServer } from "../support/server.js";
import { admitted, outsiders, people, type Person, signInViewers, type Viewers } from "../support/viewers.js";

/** The number of random documents. */
const DOCUMENTS = Number(process.env["SHARED_DOCUMENTS"] ?? 2) * 5;

describe("requests that share a read", () => {
  const server = useServer();
  /** Uses the same database, but executes each request separately. */
  let separateServer: OpenServer;
  let viewers: Viewers;
  let roundTable: OpenRoundTable;
  /** Ids by the names of their variables. */
  let ids: Record<string, string>;
  beforeAll(async () => {
    const { databaseUrl: DATABASE_URL, keyDir: KEY_DIR } = server;
    separateServer = await openServer({ DATABASE_URL, KEY_DIR, SHARED_READS: "off" });
    viewers = await signInViewers(server, { africanDelegations: 5 });
    roundTable = await openRoundTable(viewers.conference);
    const { chair, recommendationId, heads } = roundTable;
    await heads.get("head-zm")!.mutate("reviseRecommendation", { recommendationId, expectedVersion: 1, text: "New." });
    for (const audience of ["BODY", "PUBLIC"])
      await chair.mutate("postComment", { recommendationId, body: `for ${audience}`, audience });
    const secretId = await openBallot(roundTable, { mode: "SECRET" });
    await castSecretVotes(roundTable, secretId, ["FOR", "AGAINST", "FOR"]);
    await chair.mutate("cancelBallot", { ballotId: secretId, reason: "a test" });
    const ballotId = await openBallot(roundTable, { tallyVisibility: "HIDDEN" });
    for (const head of [...heads.values()].slice(0, 3)) await head.execute("CastVote", { ballotId, choice: "FOR" });
    ids = { conferenceId: viewers.conference.id, roundTableId: roundTable.id, recommendationId, ballotId };
  }, 60_000);
  afterAll(() => separateServer.close());

  /** Sends a query and returns the response as text. */
  const read = async (client: Client, query: string, variables: object, url = server.url): Promise<string> => {
    const { text } = await post({ url }, JSON.stringify({ query, variables }), bearer(client.token));
    return text.replace(/"serverTime":"[^"]+"/, '"serverTime":""').replace(/"errorId":"[^"]+"/g, '"errorId":""');
  };
  /** Returns the bytes that the server sends. */
  const readBytes = (client: Client, query: string, variables: object, encoding: string): Promise<Buffer> =>
    new Promise((resolve, reject) => {
      const headers = { "content-type": "application/json", "accept-encoding": encoding, ...bearer(client.token) };
      const sent = request(server.url, { method: "POST", headers }, (response) => void buffer(response).then(resolve));
      sent.once("error", reject).end(JSON.stringify({ query, variables }));
    });
  /** Compares the responses of a shared read with those to the same requests one after the other. */
  const expectSameResponses = async (
    persons: readonly Person[],
    query: string,
    variables: object,
  ): Promise<Map<Person, string>> => {
    const together = await Promise.all(persons.map((person) => read(viewers.as[person], query, variables)));
    for (const [index, person] of persons.entries()) {
      const alone = await read(viewers.as[person], query, variables, separateServer.url);
      expect({ person, query, response: together[index] }).toEqual({ person, query, response: alone });
    }
    return new Map(persons.map((person, index) => [person, together[index]!]));
  };
  const counters = async (): Promise<number[]> =>
    Promise.all(
      ["shared_reads", "shared_read_responses", "shared_read_fallbacks"].map((name) =>
        metricOf(server, `${name}_total`),
      ),
    );

  it("get the same bytes as separate requests, for every query in schema/operations and two of eight roles", async () => {
    const examples = exampleOperations.map(({ name, text }) => ({ text, variables: exampleVariables[name] ?? {} }));
    const ofWebApp = [...webOperations.values()].map((text) => ({ text, variables: webVariables(text) }));
    const queries = [...examples, ...ofWebApp].filter(({ text }) => /^query/m.test(text));
    expect(queries.length).toBeGreaterThan(50);
    const [, , fallbacks] = await counters();
    for (const [index, { text, variables }] of queries.entries()) {
      const roles = [0, 3].map((step) => admitted[(index + step) % admitted.length]!);
      const filled = JSON.stringify(variables).replace(/"<(\w+)>"/g, (_, name: string) =>
        JSON.stringify(ids[name] ?? ids["conferenceId"]),
      );
      await expectSameResponses(roles, text, JSON.parse(filled) as object);
    }
    expect((await counters())[2]).toBe(fallbacks);
  }, 120_000);

  /** Returns variables for a query of the web app. Its `$id` is of the type that the first field returns. */
  function webVariables(text: string): object {
    const [root] = getOperationAST(parse(text))!.selectionSet.selections;
    const name = root?.kind === Kind.FIELD ? root.name.value : "";
    return { id: `<${name}Id>`, locale: "FR", since: 1, first: 10 };
  }

  it(`show no field that a separate request would hide, for ${DOCUMENTS} random documents`, async () => {
    const type = publishedSchema.getType("RoundTable");
    if (!isObjectType(type)) throw new Error("There is no type RoundTable");
    const selections = everySelection(type, 4);
    for (let count = 0; count < DOCUMENTS; count += 1) {
      const chosen = Array.from({ length: 6 }, () => random.pick(selections));
      const query = `query Q($id: ID!) { roundTable(id: $id) { ${chosen.join(" ")} } }`;
      const responses = await expectSameResponses(people, query, { id: roundTable.id });
      for (const person of outsiders) expect(responses.get(person)).toBe('{"data":{"roundTable":null}}\n');
    }
  }, 120_000);

  it("are answered by few reads, and smaller if the client accepts gzip", async () => {
    const query = webOperations.get("DelegateRoundTable")!;
    const variables = { id: roundTable.id, locale: "EN" };
    const clients = [...roundTable.heads.values()].flatMap((head) => Array.from({ length: 4 }, () => head));
    const before = await counters();
    await Promise.all(clients.map((client) => read(client, query, variables)));
    const [reads, responses] = (await counters()).map((value, index) => value - before[index]!);
    expect(responses).toBe(clients.length);
    expect(reads).toBeLessThan(clients.length / 2);
    const [plain, compressed] = await Promise.all(
      ["identity", "gzip"].map((encoding) => readBytes(clients[0]!, query, variables, encoding)),
    );
    expect(compressed!.length).toBeLessThan(plain!.length);
    expect(gunzipSync(compressed!).toString()).toBe(plain!.toString());
  });

  it("each get their own language", async () => {
    const query = webOperations.get("DelegateRoundTable")!;
    const requests = [...roundTable.heads.values()].flatMap((head) =>
      ["EN", "FR", "ES", "AR"].map((locale) => [head, query, { id: roundTable.id, locale }] as const),
    );
    const together = await Promise.all(requests.map((one) => read(...one)));
    expect(new Set(together.slice(0, 4)).size).toBe(4);
    expect(together).toEqual(await Promise.all(requests.map((one) => read(...one, separateServer.url))));
  });

  it("do not share a response if one has a default value and the other null", async () => {
    const query = `query Q($id: ID!, $locale: Locale = FR) {
      recommendation(id: $id) { currentVersion { text(locale: $locale) } } }`;
    const id = roundTable.recommendationId;
    const responses = await Promise.all(
      [{ id }, { id, locale: null }, { id }, { id, locale: null }].map((one) => read(roundTable.chair, query, one)),
    );
    const texts = responses.map((text) => JSON.parse(text).data.recommendation.currentVersion.text);
    expect(texts).toEqual([null, "New.", null, "New."]);
  });

  it("get an error if their variables are not valid, however deeply they are nested", async () => {
    const query = webOperations.get("DelegateBallot")!;
    const id = `${"[".repeat(20_000)}${"]".repeat(20_000)}`;
    const body = `{"query":${JSON.stringify(query)},"variables":{"id":${id}}}`;
    const { status, text } = await post(server, body, bearer(roundTable.chair.token));
    expect([status, text]).toEqual([400, expect.stringContaining('"code":"BAD_USER_INPUT"')]);
  });

  /**
   * Runs `work` while no query can load the sittings. `work` receives a function that waits until a read is blocked.
   * The table must be one that no background job reads, or the job would be taken for the read.
   */
  const whileSittingsAreLocked = (work: (readWaits: Waits) => Promise<void>): Promise<void> =>
    withLock(server, "LOCK TABLE sitting IN ACCESS EXCLUSIVE MODE", [], work);

  it("get nothing if their admission or session ended before the read", async () => {
    const query = webOperations.get("DelegateRoundTable")!;
    const variables = { id: roundTable.id, locale: "ES" };
    const [first, removed, signedOut] = [...roundTable.heads.values()];
    await keepAccess(server, removed);
    const { data } = await removed!.run("Me");
    let running: Promise<string>;
    let waiting: Promise<string>[] = [];
    await whileSittingsAreLocked(async (readWaits) => {
      running = read(first!, query, variables);
      await readWaits();
      waiting = [removed!, signedOut!].map((client) => read(client, query, variables));
      for (const client of [removed!, signedOut!]) await client.send("{ serverTime }"); // The requests above wait by now.
      await server.sql(
        "UPDATE delegate SET withdrawn_at = clock_timestamp() WHERE participation_id = (SELECT id FROM participation WHERE account_id = $1)",
        [data.viewer.id],
      );
      await signedOut!.send("mutation { signOut { signedOut } }");
    });
    expect(await running!).toContain('"agendaItems":[{');
    const [withoutAdmission, withoutSession] = (await Promise.all(waiting)).map((text) => JSON.parse(text));
    expect(withoutAdmission.data.roundTable).toBeNull();
    expect(withoutSession.errors[0].extensions.code).toBe("UNAUTHENTICATED");
  });

  it.each([
    ["get a response from a second read if the database ends the first", 1, '"agendaItems":[{'],
    ["get UNAVAILABLE if the second read fails as well", 2, '"code":"UNAVAILABLE"'],
  ])("%s", async (_title, failures, expected) => {
    const variables = { id: roundTable.id, locale: "AR" };
    const client = [...roundTable.heads.values()].at(-1)!;
    let response: Promise<string>;
    await whileSittingsAreLocked(async (readWaits) => {
      response = read(client, webOperations.get("DelegateRoundTable")!, variables);
      for (let count = 0; count < failures; count += 1) {
        const [pid] = await readWaits();
        await server.sql("SELECT pg_terminate_backend($1, 5000)", [pid]);
      }
      if (failures < 2) await readWaits();
    });
    expect(await response!).toContain(expected);
  });
});
