// Covers: extensions/search/
import { expect, it } from "@jest/globals";
import pg from "pg";
import { findMatches } from "../../src/extensions/search/find-matches.js";
import { readSearch } from "../../src/extensions/search/search-words.rules.js";
import { termsOf } from "../../src/extensions/search/terms.js";
import { buildConference } from "../support/conference.js";
import { openRoundTable } from "../support/open-round-table.js";
import { copiedId, copyRows } from "../support/quotas.js";
import { useServer } from "../support/server.js";

const server = useServer({ DEMO: "off" });

const nodesOf = (plan: any): any[] => [plan, ...(plan.Plans ?? []).flatMap(nodesOf)];

it("a search in a conference with 10,000 comments is answered from the indexes, with and without statistics", async () => {
  const conference = await buildConference(server);
  const { id, chair, recommendationId } = await openRoundTable(conference);
  const { comment } = await chair.mutate("postComment", { recommendationId, body: "Border posts." }, "comment { id }");
  await copyRows(server, "comment", `r.id = '${comment.id}'`, [2, 10_000], {
    id: copiedId("r.id"),
    body: "'Border post ' || n || CASE WHEN n % 1000 = 0 THEN ' needs fingerprints.' ELSE ' needs staff.' END",
  });
  const query = `query($id: ID!, $text: String!) { search(conferenceId: $id, text: $text) { hits(kind: COMMENT) { totalCount } } }`;
  const count = async (text: string) =>
    (await chair.send(query, { id: conference.id, text })).data.search.hits.totalCount;
  expect([await count("fingerprint"), await count("border")]).toEqual([10, 10_000]);

  const tx: any = { query: server.sql };
  const explain: any = {
    query: (sql: string, values: unknown[]) => server.sql(`EXPLAIN (ANALYZE, FORMAT JSON) ${sql}`, values),
  };
  const scope = { roundTableIds: [id], memberOfIds: [id], conclusionIds: [] };
  for (const preparation of ["SELECT", "ANALYZE"]) {
    await server.sql(preparation);
    const [row]: any[] = await findMatches(explain, await termsOf(tx, readSearch("fingerprint")), scope, null);
    const nodes = nodesOf(row["QUERY PLAN"][0].Plan);
    expect(nodes.find((node) => node["Index Name"] === "comment_search")).toMatchObject({ "Actual Rows": 10 });
    const read = nodes.filter((node) => node["Relation Name"] === "comment");
    expect(
      read.reduce(
        (sum, node) => sum + (node["Actual Rows"] + (node["Rows Removed by Filter"] ?? 0)) * node["Actual Loops"],
        0,
      ),
    ).toBe(10);
  }
  // Empty tables are read as a whole unless that is forbidden. It shows whether the expressions fit the other indexes, too.
  const client = new pg.Client({ connectionString: server.databaseUrl, options: "-c enable_seqscan=off" });
  await client.connect();
  const forced: any = {
    query: async (sql: string, values: unknown[]) => (await client.query(`EXPLAIN ${sql}`, values)).rows,
  };
  const plan = JSON.stringify(
    await findMatches(forced, [{ query: "a", stems: [], symbol: null, proposerId: null }], scope, null).finally(() =>
      client.end(),
    ),
  );
  expect(new Set(plan.match(/\w+_search\b/g)).size).toBe(9);
}, 120_000);

it("the words of a text do not depend on the locale of the database, and the longest texts fit", async () => {
  const name = `${new URL(server.databaseUrl).pathname.slice(1)}_c`;
  await server.sql(`CREATE DATABASE ${name} TEMPLATE template0 LOCALE_PROVIDER libc LOCALE 'C' ENCODING 'UTF8'`);
  const client = new pg.Client({ connectionString: server.databaseUrl.replace(/\/\w+$/, `/${name}`) });
  await client.connect();
  try {
    const [{ definition }] = await server.sql("SELECT pg_get_functiondef('search_vector'::regproc) AS definition");
    await client.query(definition);
    const words = "SELECT search_vector($1, NULL)::text AS words";
    for (const text of [
      "L’ÉQUIPE « spécialisée »… ¿INVESTIGACIÓN?",
      "تدريبُ الضباط، في الإدارة؟",
      "والفساد وINTERPOL: CO-OPÉRATION, l’O.N.U.",
    ])
      expect((await client.query(words, [text])).rows).toEqual(await server.sql(words, [text]));
    const longest = Array.from({ length: 50_000 }, (_, n) => `é${String.fromCodePoint(0x20000 + (n % 40_000))}s`).join(
      " ",
    );
    expect((await client.query(words, [longest])).rows[0].words).not.toBe("");
  } finally {
    await client.end();
    await server.sql(`DROP DATABASE ${name}`);
  }
});
