// Covers: schema/schema.graphql
import { afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { coerceInputValue, getNullableType, type GraphQLInputType, isEnumType, isInputObjectType } from "graphql";
import { useServer } from "../support/server.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { bearer, overHttp, post, RawSocket } from "../support/raw-requests.js";
import { faultsLogged } from "../support/faults.js";
import { type HostileOperation, hostileOperations, operationFor } from "../support/hostile-input.js";
import { problemsIn } from "../support/response-check.js";
import { rootFields, SOME_UUID } from "../support/published-schema.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { proposeText } from "../support/texts.js";

const CANARY = "CANARYAFRICA";
/** Operations that concern the whole server or conference return the same error for every input. */
const SERVER_ERRORS: Readonly<Record<string, string>> = {
  createConference: "NOT_ENTITLED",
  eraseText: "NOT_ENTITLED",
  importConference: "NOT_ENTITLED",
  startRehearsal: "REHEARSAL_UNAVAILABLE",
  startRoundTable: "NOT_ENTITLED",
  stopRehearsal: "REHEARSAL_UNAVAILABLE",
};
/** Operations that need no id from a round table. node-query.test.ts tests `nodes`, which returns a list. */
const WITHOUT_ROUND_TABLE = [
  "signIn",
  "refreshSession",
  "requestMailLink",
  "askToJoin",
  "joiningInvitation",
  "joinRequest",
  "isReplacedDevice",
  "startedMeetings",
  "mailInvitation",
  "conference",
  "conferences",
  "nodes",
  "paragraphNumbering",
  "wordingNotes",
];
/** Lists that need no id. They have only what the caller may see. */
const OWN_LISTS = ["recommendations", "regions", "roundTables"];
const roots = rootFields().filter((root) => root.field.args.length > 0);

/** A round table with a comment, an amendment and an open ballot. */
interface Scene {
  readonly conference: TestConference;
  readonly roundTable: OpenRoundTable;
  readonly ballotId: string;
  /** Existing ids by the name of the field that accepts them. */
  readonly idsByField: Readonly<Record<string, string>>;
  /** For queries with the argument `id`: an existing id by the name of the query. */
  readonly ids: Readonly<Record<string, string>>;
}

describe("invalid input", () => {
  const server = useServer();
  let scene: Scene;
  beforeAll(async () => {
    scene = await prepare(1);
  });
  afterEach(() => {
    expect(faultsLogged(server)).toEqual([]);
  });

  async function prepare(number: number): Promise<Scene> {
    const conference = await buildConference(server, { canary: CANARY, africanDelegations: 3, number });
    const roundTable = await openRoundTable(conference);
    const { comment } = await roundTable.chair.execute("PostComment", {
      recommendationId: roundTable.recommendationId,
      body: CANARY,
    });
    const head = roundTable.heads.get("head-zm")!;
    const text = await proposeText(head, roundTable.agendaItemId, CANARY);
    const motion = { recommendationId: text.id, expectedVersion: 1, kind: "ADD", text: CANARY };
    const { amendment } = await head.mutate("proposeAmendment", motion, "amendment { id }");
    const ballotId = await openBallot(roundTable);
    const idFrom = async (query: string): Promise<string> =>
      (await server.sql<{ id: string }>(query, [roundTable.id]))[0]!.id;
    const idsByField = {
      roundTableId: roundTable.id,
      agendaItemId: roundTable.agendaItemId,
      recommendationId: roundTable.recommendationId,
      ballotId,
      commentId: comment.id,
      amendmentId: amendment.id,
      conferenceId: conference.id,
      participationId: await idFrom(
        `SELECT a.participation_id AS id FROM appointment a JOIN round_table t ON t.id = a.round_table_id
         WHERE a.role = 'OBSERVER' AND t.id <> $1 AND t.conference_id = (SELECT conference_id FROM round_table WHERE id = $1)`,
      ),
      appointmentId: await idFrom("SELECT id FROM appointment WHERE role = 'OBSERVER' AND round_table_id = $1"),
      delegateId: await idFrom(
        "SELECT d.id FROM delegate d JOIN seat s ON s.delegation_id = d.delegation_id WHERE s.round_table_id = $1",
      ),
    };
    const ids = {
      agendaItem: roundTable.agendaItemId,
      amendment: amendment.id,
      ballot: ballotId,
      conference: conference.id,
      liveRecommendation: roundTable.recommendationId,
      liveRoundTable: roundTable.id,
      recommendation: roundTable.recommendationId,
      roundTable: roundTable.id,
    };
    return { conference, roundTable, ballotId, idsByField, ids };
  }

  const givenFor = ({ idsByField, ids }: Scene, name: string): Record<string, string> =>
    ids[name] ? { ...idsByField, id: ids[name] } : idsByField;

  it("gets a domain error or a coded error, for every argument and field of every query and mutation", async () => {
    const ownScene = await prepare(2); // Some of these mutations succeed and change the round table.
    const { conference, roundTable } = ownScene;
    const people = [await conference.as("secretariat"), roundTable.chair, roundTable.heads.get("head-zm")!];
    const others = { table: conference.roundTableIds.get("americas")!, conference: scene.conference.id };
    const isWorthSending = selection(others);
    const problems: string[] = [];
    const operations = roots.filter(({ kind }) => kind !== "subscription");
    const sent = new Map(operations.map(({ name }) => [name, 0]));
    for (const root of operations) {
      const work = [...hostileOperations(root, givenFor(ownScene, root.name), Object.values(others))]
        .filter(isWorthSending)
        .entries();
      const worker = async (): Promise<void> => {
        for (const [index, { path, query, variables }] of work) {
          const { token } = people[index % people.length]!;
          const { status, text } = await post(server, JSON.stringify({ query, variables }), bearer(token));
          const faults = problemsIn(status, text);
          if (status !== 200 && status !== 400) faults.push(`status ${status}`);
          const sentValue = JSON.stringify(variables).slice(0, 200);
          problems.push(...faults.map((fault) => `${root.name} ${path} ${sentValue} ${fault}`));
          sent.set(root.name, sent.get(root.name)! + 1);
        }
      };
      await Promise.all([worker(), worker(), worker(), worker()]);
    }
    expect(problems.slice(0, 5)).toEqual([]);
    expect(Math.min(...sent.values())).toBeGreaterThan(1);
    const votesWithoutEligibility = `SELECT FROM vote v WHERE v.ballot_id = $1
      AND NOT EXISTS (SELECT FROM ballot_eligibility e WHERE e.ballot_id = v.ballot_id AND e.delegation_id = v.delegation_id)`;
    expect(await server.sql(votesWithoutEligibility, [ownScene.ballotId])).toEqual([]);
  }, 120_000);

  it("gets the same errors over a WebSocket, which stays open", async () => {
    const { conference, roundTable } = scene;
    for (const root of roots.filter(({ kind }) => kind === "subscription")) {
      const all = [...hostileOperations(root, givenFor(scene, root.name), [conference.id])];
      for (let start = 0; start < all.length; start += 15) {
        const socket = await RawSocket.open(server, { token: roundTable.chair.token });
        for (const [index, { query, variables }] of all.slice(start, start + 15).entries())
          socket.subscribe(String(index), { query, variables });
        await socket.execute("last", { query: "{ __typename }" });
        expect(socket.isOpen).toBe(true);
        expect(socket.texts.flatMap((text) => problemsIn(null, text))).toEqual([]);
        await socket.close();
      }
    }
  });

  it("gets NOT_FOUND if it is an id of a round table that does not admit the caller, and no response shows data of others", async () => {
    const canadian = await scene.conference.as("head-ca");
    const execute = overHttp(server, canadian.token);
    const socket = await RawSocket.open(server, { token: canadian.token });
    const secret = {
      ...scene.idsByField,
      conferenceId: "x",
      participationId: "x",
      delegateId: "x",
      appointmentId: "x",
    };
    for (const root of roots) {
      if (WITHOUT_ROUND_TABLE.includes(root.name)) continue;
      // The id of `readText` is optional, so `operationFor()` would leave it out.
      const payload =
        root.name === "readText"
          ? {
              query: `{ readText(text: "x", recommendationId: "${scene.roundTable.recommendationId}") { __typename } }`,
            }
          : operationFor(root, { ...secret, id: scene.ids[root.name] ?? "x" });
      const reply = await (root.kind === "subscription" ? socket.execute(root.name, payload) : execute(payload));
      expect(problemsIn(reply.status ?? null, reply.text, { secrets: [CANARY, "Head of ZM"] })).toEqual([]);
      const code = SERVER_ERRORS[root.name];
      if (code) {
        expect([root.name, reply.data?.[root.name].code]).toEqual([root.name, code]);
        continue;
      }
      const returned = reply.data?.[root.name];
      // Queries return null, except a list and those that can return other domain errors.
      if (root.name === "privateDrafts") expect(returned).toEqual([]);
      else if (root.kind === "query" && !OWN_LISTS.includes(root.name))
        expect([root.name, returned?.code ?? returned]).toEqual([root.name, returned === null ? null : "NOT_FOUND"]);
      if (root.kind === "mutation") expect([root.name, returned.code]).toEqual([root.name, "NOT_FOUND"]);
      if (root.kind === "subscription")
        expect([root.name, reply.errors?.[0]?.extensions]).toEqual([root.name, { code: "NOT_FOUND" }]);
    }
    await socket.close();
  });

  it.each([
    ["regions { roundTable { id } }", "id"],
    ["roundTables { id }", "id"],
    ["recommendations { nodes { id } }", "recommendationId"],
  ] as const)("cannot reach a round table through %s without an admission", async (list, key) => {
    const isShownTo = async (ref: string) => {
      const { data, errors } = await (await scene.conference.as(ref)).send(`{ ${list} }`);
      expect(errors).toBeUndefined();
      return JSON.stringify(data).includes(scene.roundTable[key]);
    };
    expect([await isShownTo("head-zm"), await isShownTo("head-ca")]).toEqual([true, false]);
  });

  it("does not change a closed ballot, which accepts no vote and cannot be cancelled", async () => {
    const conference = await buildConference(server, { number: 3, africanDelegations: 2 });
    const { chair, heads, ...roundTable } = await openRoundTable(conference);
    const ballotId = await openBallot({ chair, heads, ...roundTable });
    const [first, second] = [...heads.values()];
    await first!.execute("CastVote", { ballotId, choice: "FOR" });
    await chair.execute("CloseBallot", { ballotId });
    const closed = { __typename: "BallotClosed", closedAt: expect.any(String), code: "BALLOT_CLOSED" };
    expect(await second!.execute("CastVote", { ballotId, choice: "FOR" })).toMatchObject(closed);
    expect(await first!.execute("CastVote", { ballotId, choice: "AGAINST" })).toMatchObject({ code: "ALREADY_VOTED" });
    expect((await second!.mutate("changeVote", { ballotId, choice: "FOR" })).code).toBe("BALLOT_CLOSED");
    expect((await chair.mutate("cancelBallot", { ballotId, reason: "late" })).code).toBe("BALLOT_CLOSED");
    expect((await chair.mutate("closeBallot", { ballotId })).code).toBe("BALLOT_CLOSED");
    expect(await server.sql("SELECT choice FROM vote WHERE ballot_id = $1", [ballotId])).toEqual([{ choice: "FOR" }]);
  });
});

/**
 * GraphQL itself rejects a value that does not fit the type, so such a value is sent once for each kind of type. A
 * value that fits reaches the code behind the argument. Therefore some of these values are sent to every argument and
 * field: they show whether the code checks its input.
 */
function selection(others: { table: string; conference: string }): (operation: HostileOperation) => boolean {
  const sentEverywhere: readonly unknown[] = [
    ...[null, undefined, "garbage", "a\u0000b", "x".repeat(30_000), -1, 2 ** 31 - 1],
    `${SOME_UUID}\u0000`,
    "\ud800",
    "9999-12-31T23:59:59.999Z",
  ];
  const seen = new Set<string>();
  return ({ path, type, value }) => {
    const bare = getNullableType(type);
    const kind = isInputObjectType(bare) ? "input" : isEnumType(bare) ? "enum" : String(type);
    const key = `${kind} ${path.endsWith("extra field") ? "extra" : JSON.stringify(value)}`;
    const isNew = !seen.has(key);
    seen.add(key);
    const otherId = path.endsWith("onferenceId") ? others.conference : others.table;
    return isNew || ((value === otherId || sentEverywhere.includes(value)) && fits(type, value));
  };
}

function fits(type: GraphQLInputType, value: unknown): boolean {
  let isFitting = true;
  coerceInputValue(value, type, () => (isFitting = false));
  return isFitting;
}
