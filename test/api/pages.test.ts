import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { waitForCompleteTrail } from "../support/verified-trail.js";
import { signInViewers, type Viewers } from "../support/viewers.js";

/** A connection in the schema: the fields that lead to it, and the field that identifies a row. */
interface Connection {
  readonly path: readonly string[];
  readonly key: string;
}

const CONNECTIONS: readonly Connection[] = [
  { path: ["conferences"], key: "id" },
  { path: ["recommendation(id: $recommendationId)", "comments"], key: "id" },
  { path: ["conference(id: $conferenceId)", "participants"], key: "id" },
  { path: ["conference(id: $conferenceId)", "trail", "entries"], key: "number" },
  { path: ["conference(id: $conferenceId)", "recommendations"], key: "id" },
  { path: ["conference(id: $conferenceId)", "ballots"], key: "id" },
  { path: ["roundTable(id: $roundTableId)", "ballots"], key: "id" },
];

describe("connections", () => {
  const server = useServer();
  let viewers: Viewers;
  let roundTable: OpenRoundTable;
  /** The ids of the ballots, in the order in which they were opened. */
  const ballotIds: string[] = [];
  beforeAll(async () => {
    viewers = await signInViewers(server);
    roundTable = await openRoundTable(viewers.conference);
    for (const audience of ["PUBLIC", "BODY", "PUBLIC", "BODY", "PUBLIC"])
      await roundTable.chair.mutate("postComment", {
        recommendationId: roundTable.recommendationId,
        body: "A comment",
        audience,
      });
    while (ballotIds.length < 6) {
      const text = { agendaItemId: roundTable.agendaItemId, title: "A text", text: "Its words." };
      const { recommendation } = await viewers.as.delegate.execute("ProposeRecommendation", text);
      ballotIds.push(await openBallot({ ...roundTable, recommendationId: recommendation.id }));
    }
    // The ballots 0 and 4 stay open.
    for (const index of [3, 1]) await roundTable.chair.mutate("closeBallot", { ballotId: ballotIds[index] });
    for (const index of [5, 2])
      await roundTable.chair.mutate("cancelBallot", { ballotId: ballotIds[index], reason: "a test" });
    await waitForCompleteTrail(server, viewers.conference.id);
  }, 40_000);

  async function page({ path, key }: Connection, args: string, client = viewers.as.secretariat): Promise<any> {
    const selection = `{ totalCount nodes { ${key} } edges { cursor node { ${key} } } pageInfo { hasNextPage hasPreviousPage startCursor endCursor } }`;
    const variables = {
      conferenceId: viewers.conference.id,
      recommendationId: roundTable.recommendationId,
      roundTableId: roundTable.id,
    };
    const used = Object.keys(variables).filter((name) => path.some((field) => field.includes(`$${name}`)));
    const declared = used.length > 0 ? `(${used.map((name) => `$${name}: ID!`).join(" ")})` : "";
    const fields = path.reduceRight((inner, field) => `{ ${field}${inner} }`, `(${args}) ${selection}`);
    const { data, errors } = await client.send(`query ${declared} ${fields}`, variables);
    if (errors) return errors;
    return path.reduce((value, field) => value[field.replace(/\(.*/, "")], data);
  }

  /** Reads pages of two rows, from the start or the end of the list, and returns the keys in list order. */
  async function walk(connection: Connection, from: "start" | "end"): Promise<unknown[]> {
    const keys: unknown[] = [];
    for (let cursor = ""; ;) {
      const args = from === "start" ? `first: 2 ${cursor}` : `last: 2 ${cursor}`;
      const { nodes, pageInfo } = await page(connection, args);
      const found = nodes.map((node: any) => node[connection.key]);
      if (from === "start") keys.push(...found);
      else keys.unshift(...found);
      if (!pageInfo[from === "start" ? "hasNextPage" : "hasPreviousPage"]) return keys;
      cursor = from === "start" ? `after: "${pageInfo.endCursor}"` : `before: "${pageInfo.startCursor}"`;
    }
  }

  it.each(CONNECTIONS)("lead through $path from both ends", async (connection) => {
    const { key } = connection;
    const all = await page(connection, "first: 100");
    const keys = all.nodes.map((node: any) => node[key]);
    expect(keys.length).toBeGreaterThan(connection.path[0] === "conferences" ? 0 : 4);
    if (!all.pageInfo.hasNextPage) expect(all.totalCount).toBe(keys.length);
    expect(all.edges.map(({ node }: any) => node[key])).toEqual(keys);
    expect([all.pageInfo.startCursor, all.pageInfo.endCursor]).toEqual([all.edges[0].cursor, all.edges.at(-1).cursor]);
    const fromStart = await walk(connection, "start");
    expect(fromStart.slice(0, keys.length)).toEqual(keys);
    expect(fromStart).toHaveLength(all.totalCount);
    expect(await walk(connection, "end")).toEqual(fromStart);
  });

  it.each(CONNECTIONS)("return the rows of $path between two cursors", async (connection) => {
    const { edges } = await page(connection, "first: 5");
    const [first, last] = [edges[0], edges.at(-1)];
    const between = edges.slice(1, -1).map(({ node }: any) => node);
    for (const size of ["first: 5", "last: 5"])
      expect(await page(connection, `${size} after: "${first.cursor}" before: "${last.cursor}"`)).toMatchObject({
        nodes: between,
        pageInfo: { hasNextPage: true, hasPreviousPage: true },
      });
  });

  it.each(CONNECTIONS)("reject wrong arguments of $path, and cursors of other lists", async (connection) => {
    const message = async (args: string): Promise<string> => {
      const [{ message, extensions }] = await page(connection, args);
      expect(extensions.code).toBe("BAD_USER_INPUT");
      return message;
    };
    expect(await message("first: 1 last: 1")).toMatch(/^last: this cannot be combined with first/);
    expect(await message("first: 0")).toMatch(/^first: this must be from 1 to 100/);
    expect(await message("last: 101")).toMatch(/^last: this must be from 1 to 100/);
    expect(await message('last: 1 before: "x"')).toMatch(/^before: this is not a cursor/);
    for (const other of CONNECTIONS.filter((one) => one !== connection)) {
      const { endCursor } = (await page(other, "first: 1")).pageInfo;
      expect(await message(`after: "${endCursor}"`)).toMatch(/^after: this is not a cursor of this list/);
    }
  });

  it("count only the comments that the viewer can read", async () => {
    const count = async (client: Client): Promise<number> =>
      (await page(CONNECTIONS[1]!, "last: 1", client)).totalCount;
    expect([await count(viewers.as.delegate), await count(viewers.as.observer)]).toEqual([5, 3]);
  });

  describe("of ballots", () => {
    const ofRoundTable = CONNECTIONS.at(-1)!;
    const ids = (...indexes: number[]): object[] => indexes.map((index) => ({ id: ballotIds[index] }));

    it.each([
      ["OPENED_AT_ASC", [0, 1, 2, 3, 4, 5]],
      ["OPENED_AT_DESC", [5, 4, 3, 2, 1, 0]],
      ["CLOSED_AT_ASC", [3, 1, 5, 2, 0, 4]],
      ["CLOSED_AT_DESC", [4, 0, 2, 5, 1, 3]],
    ])("are sorted by %s on all pages, from both ends", async (order, expected) => {
      const all = ids(...expected);
      const first = await page(ofRoundTable, `first: 4 orderBy: ${order}`);
      expect(first.nodes).toEqual(all.slice(0, 4));
      const second = await page(ofRoundTable, `first: 4 orderBy: ${order} after: "${first.pageInfo.endCursor}"`);
      expect(second).toMatchObject({ nodes: all.slice(4), pageInfo: { hasNextPage: false, hasPreviousPage: true } });
      const before = await page(ofRoundTable, `last: 3 orderBy: ${order} before: "${second.pageInfo.startCursor}"`);
      expect(before.nodes).toEqual(all.slice(1, 4));
    });

    it("contain and count only those in the given states", async () => {
      const found = await page(ofRoundTable, "first: 1 filterBy: { state: [OPEN, CLOSED] }");
      expect(found).toMatchObject({ nodes: ids(0), totalCount: 4, pageInfo: { hasNextPage: true } });
      expect((await page(ofRoundTable, "filterBy: { state: OPEN }")).nodes).toEqual(ids(0, 4));
    });

    it("reject cursors of another order", async () => {
      const { endCursor } = (await page(ofRoundTable, "first: 1 orderBy: OPENED_AT_ASC")).pageInfo;
      const [{ message }] = await page(ofRoundTable, `after: "${endCursor}" orderBy: OPENED_AT_DESC`);
      expect(message).toMatch(/^after: this is not a cursor of this list in this order/);
    });

    it("and of recommendations contain only those of round tables to which the viewer is admitted", async () => {
      const visible = async (client: Client): Promise<number[]> =>
        Promise.all([4, 5].map(async (index) => (await page(CONNECTIONS[index]!, "first: 1", client)).totalCount));
      const [recommendations, ofConference] = await visible(viewers.as.secretariat);
      expect(ofConference).toBe(6);
      const [others, none] = await visible(viewers.as["facilitator of another region"]);
      expect(none).toBe(0);
      expect(others).toBeGreaterThan(0);
      expect(others).toBeLessThan(recommendations!);
      const [own] = await visible(viewers.as.delegate);
      const { data } = await viewers.as.delegate.send(
        "query($id: ID!) { conference(id: $id) { roundTables { agendaItems { recommendations { id } } } } }",
        { id: viewers.conference.id },
      );
      const items = data.conference.roundTables.flatMap((one: any) => one.agendaItems);
      expect(own).toBe(items.flatMap((one: any) => one.recommendations).length);
    });
  });
});
