// Covers: ormconfig.ts migrations/
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { decodeJwt } from "jose";
import { DataSource } from "typeorm";
import { dataSourceOptions } from "../../src/server/data-source.js";
import { MIGRATIONS } from "../../migrations/index.js";
import { migrate } from "../../src/platform/database/migrate.js";
import { startApp } from "../support/app.js";
import { buildConference, type TestConference } from "../support/conference.js";
import type { Client } from "../support/client.js";
import { emptyDatabase, type TestDatabase } from "../support/database.mjs";
import { importEdition } from "../support/editions.js";
import { importConsultation, KNOWN_ANSWERS } from "../support/consultation-world.js";
import { goBack } from "../support/go-back.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { openMeeting, rank, split } from "../support/split.js";
import { change, idsByCode, read } from "../support/structure.js";

const drift = async (url: string): Promise<string[]> => {
  const source = await new DataSource(dataSourceOptions(url, { pool: 2 })).initialize();
  const log = await source.driver.createSchemaBuilder().log();
  await source.destroy();
  return log.upQueries.map(({ query }) => query);
};

describe("migrations", () => {
  let database: TestDatabase;
  beforeAll(async () => {
    database = await emptyDatabase();
  });
  afterAll(() => database.drop());

  it("run once on an empty database if three servers start at the same time", async () => {
    const ran = await Promise.all([1, 2, 3].map(() => migrate(dataSourceOptions(database.url))));
    expect(ran.flat().sort()).toEqual(MIGRATIONS.map((migration) => migration.name).sort());
  });

  it("create exactly the tables that the entities describe", async () => {
    expect(await drift(database.url)).toEqual([]);
  });

  it("change nothing on a filled database that is up to date", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const roundTable = await openRoundTable(await buildConference(app));
    await openBallot(roundTable);
    expect(await migrate(dataSourceOptions(app.config.databaseUrl!))).toEqual([]);
    expect(await drift(app.config.databaseUrl!)).toEqual([]);
    await app.close();
  });

  it("drop the open priorities of a delegation that counts in the closed ranking of another region", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const { chair, heads, conferenceId, agendaItemId } = await openMeeting(app, "ZM KE FR DE");
    const { AFRICA: africa, EUROPE: europe } = await split(chair, agendaItemId);
    const idOf = await idsByCode(app, conferenceId);
    await change(chair, "closeRanking", {
      rankingId: (await rank(chair, heads.KE, africa, ["Water", "Money"])).rankingId,
    });
    const { rankingId, topicIds } = await rank(chair, heads.FR, europe, ["Water", "Fuel"]);
    await change(chair, "changeDelegation", { delegationId: idOf("KE"), regionId: idOf("EUROPE") });
    const answers = () => app.sql("SELECT ranking_id, delegation_id FROM ranking_answer ORDER BY 1, 2");
    const expected = await answers();
    expect(expected).toHaveLength(2);
    const second = [rankingId, idOf("KE"), topicIds.slice(0, 1)];
    await app.sql("INSERT INTO ranking_answer (ranking_id, delegation_id, topic_ids) VALUES ($1, $2, $3)", second);
    await goBack(app.config.databaseUrl!, "RetireOldNodes");
    await migrate(dataSourceOptions(app.config.databaseUrl!));
    expect(await answers()).toEqual(expected);
    await app.close();
  });

  it("take from stored themes only a figure that gives answers away, and record a preview only after a close", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const future = { closesAt: "2999-01-01T00:00:00Z", themes: [], answers: [] };
    for (const keys of [
      { state: "PUBLISHED", publishedFigures: "REGIONS" },
      {},
      { ...future, state: "OPEN" },
      { ...future, state: "PREPARED" },
    ])
      await importConsultation(app, KNOWN_ANSWERS, keys);
    const themes = () => app.sql("SELECT title, groups FROM theme ORDER BY id");
    const expected = await themes();
    expect(expected).toContainEqual({ title: "Databases", groups: [{ regionId: null, bureauCount: 6 }] });
    // Africa has no figure, so at most 4 of the 16 are African, and all 12 others have mentioned the theme.
    await app.sql(`UPDATE theme SET groups = '[{"regionId": null, "bureauCount": 16}]' WHERE title = 'A rare wish'`);
    await app.sql("UPDATE consultation SET has_regional_preview = true");
    await goBack(app.config.databaseUrl!, "EndRegionalPreview");
    await migrate(dataSourceOptions(app.config.databaseUrl!));
    expect(await themes()).toEqual(expected);
    const previews = await app.sql("SELECT has_regional_preview AS had FROM consultation ORDER BY id");
    expect(previews.map(({ had }) => had)).toEqual([true, true, false, false]);
    await app.close();
  });

  it("link the practice copies that exist to their conferences, also with a shortened code or as a copy of a copy", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const copyOf = async (secretariat: Client, id: string, code?: string): Promise<[Client, string]> => {
      const file = JSON.parse((await read(secretariat, "conference", id, "setUpFile")).setUpFile);
      const input = {
        file: JSON.stringify(code ? { ...file, series: { code, title: "Real" } } : file),
        asPracticeCopy: !code,
      };
      const copy = await change(
        await app.administrator(),
        "importConference",
        input,
        "conference { id } access { accessCode }",
      );
      return [await app.signIn(copy.access[0].accessCode), copy.conference.id];
    };
    const conference = await buildConference(app, { africanDelegations: 2 });
    const secretariat = await conference.as("secretariat");
    await copyOf(...(await copyOf(...(await copyOf(secretariat, conference.id, "SHORT")))));
    await copyOf(...(await copyOf(secretariat, conference.id, "ABCDEFGHIJKL")));
    await copyOf(...(await copyOf(secretariat, conference.id, "SHORTP7")));
    const source = await new DataSource(dataSourceOptions(app.config.databaseUrl!, { pool: 2 })).initialize();
    const links = async (): Promise<unknown[][]> => [
      await source.query("SELECT * FROM practice_copy ORDER BY 1"),
      await source.query("SELECT * FROM copied_person ORDER BY 1, 2"),
    ];
    const before = await links();
    expect(before[0]).toHaveLength(4);
    await goBack(app.config.databaseUrl!, "LinkPracticeCopies");
    await migrate(dataSourceOptions(app.config.databaseUrl!));
    expect(await links()).toEqual(before);
    await source.destroy();
    await app.close();
  });

  it("give people at several conferences an account for each, and let their codes open the newest", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const [older, newer] = [await buildConference(app), await buildConference(app, { series: "OTHER" })];
    const source = await new DataSource(dataSourceOptions(app.config.databaseUrl!, { pool: 2 })).initialize();
    await goBack(app.config.databaseUrl!, "BindAccountsToConferences");
    await source.query("UPDATE conference SET starts_on = starts_on - 1 WHERE id = $1", [older.id]);
    await source.query(
      `UPDATE participation p SET account_id = n.account_id FROM participation n
       WHERE p.conference_id = $1 AND n.conference_id = $2 AND p.display_name = 'Head of ZM' AND n.display_name = 'Head of ZM'`,
      [older.id, newer.id],
    );
    await source.query(
      "UPDATE account SET is_admin = true WHERE id = (SELECT account_id FROM participation WHERE conference_id = $1 AND display_name = 'Head of KE')",
      [older.id],
    );
    await source.destroy();
    await migrate(dataSourceOptions(app.config.databaseUrl!));
    const viewer = async (conference: TestConference, ref: string): Promise<unknown> =>
      (await (await conference.as(ref)).send("{ viewer { isAdmin participations { conference { id } } } }")).data
        .viewer;
    expect(await viewer(newer, "head-zm")).toEqual({
      isAdmin: false,
      participations: [{ conference: { id: newer.id } }],
    });
    expect(await viewer(older, "head-ke")).toEqual({ isAdmin: true, participations: [] });
    const secretariat = await older.as("secretariat");
    const query =
      "query P($id: ID!) { conference(id: $id) { participants(first: 100) { edges { node { id displayName } } } } }";
    const { edges } = (await secretariat.send(query, { id: older.id })).data.conference.participants;
    for (const name of ["Head of ZM", "Head of KE"]) {
      const participationId = edges.find(({ node }: any) => node.displayName === name).node.id;
      const { accessCode } = await secretariat.mutate("issueAccessCode", { participationId }, "accessCode");
      const { data } = await (await app.signIn(accessCode)).send("{ viewer { displayName participations { id } } }");
      expect(data.viewer).toEqual({ displayName: name, participations: [{ id: participationId }] });
    }
    await app.close();
  });

  it("split existing texts into paragraphs if all languages have the same number", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const roundTable = await openRoundTable(await buildConference(app));
    const head = roundTable.heads.get("head-zm")!;
    const propose = async (text: string): Promise<string> => {
      const input = { agendaItemId: roundTable.agendaItemId, title: "T", text };
      return (await head.mutate("proposeRecommendation", input, "recommendation { id }")).recommendation.id as string;
    };
    const ids = [await propose("One.\n\nTwo.\n\nThree."), await propose("Only."), await propose("A.\n\nB.")];
    const source = await new DataSource(dataSourceOptions(app.config.databaseUrl!, { pool: 2 })).initialize();
    await goBack(app.config.databaseUrl!, "CreateParagraph");
    const texts = `SELECT v.id, $2, $3, 'CONFORMED' FROM recommendation_version v WHERE v.recommendation_id = $1`;
    for (const [id, locale, text] of [
      [ids[0], "FR", "Un.\n\nDeux.\n\nTrois."],
      [ids[2], "FR", "A.\n\nB.\n\nC."],
    ])
      await source.query(`INSERT INTO recommendation_text (version_id, locale, text, conformity) ${texts}`, [
        id,
        locale,
        text,
      ]);
    await source.destroy();
    await migrate(dataSourceOptions(app.config.databaseUrl!));
    const { data } = await head.send(
      "query T($a: ID!, $b: ID!, $c: ID!) { a: recommendation(id: $a) { ...P } b: recommendation(id: $b) { ...P } c: recommendation(id: $c) { ...P } } fragment P on Recommendation { sponsors { delegation { country { code } } } currentVersion { text paragraphs { number texts { text } } } }",
      { a: ids[0], b: ids[1], c: ids[2] },
    );
    const read = (one: any) => one.currentVersion.paragraphs.map((p: any) => p.texts.map(({ text }: any) => text));
    expect(read(data.a)).toEqual([
      ["One.", "Un."],
      ["Two.", "Deux."],
      ["Three.", "Trois."],
    ]);
    expect(read(data.b)).toEqual([["Only."]]);
    expect(read(data.c)).toEqual([["A.\n\nB.", "A.\n\nB.\n\nC."]]);
    expect(data.a.sponsors).toEqual([{ delegation: { country: { code: "ZM" } } }]);
    const revision = { recommendationId: ids[0], expectedVersion: 1, text: "One.\n\nThree." };
    expect(
      await head.mutate("reviseRecommendation", revision, "recommendation { currentVersion { texts { text } } }"),
    ).toMatchObject({
      recommendation: { currentVersion: { texts: [{ text: "One.\n\nThree." }, { text: "Un.\n\nTrois." }] } },
    });
    await app.close();
  });

  it("give equal paragraphs in several versions the same id, but each occurrence in a version its own", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const roundTable = await openRoundTable(await buildConference(app));
    const head = roundTable.heads.get("head-zm")!;
    const input = { agendaItemId: roundTable.agendaItemId, title: "T", text: "One.\n\nSame.\n\nSame." };
    const { recommendation } = await head.mutate("proposeRecommendation", input, "recommendation { id }");
    const recommendationId = recommendation.id as string;
    for (const [index, text] of ["Zero.\n\nOne.\n\nSame.", "One.\n\nSame.\n\nSame.\n\nEnd."].entries())
      await head.mutate("reviseRecommendation", { recommendationId, expectedVersion: index + 1, text });
    await goBack(app.config.databaseUrl!, "CreateParagraph");
    await migrate(dataSourceOptions(app.config.databaseUrl!));
    const query = `query T($id: ID!) { recommendation(id: $id) { versions { number paragraphs { paragraphId text } diff { change } } } }`;
    const { data, errors } = await head.send(query, { id: recommendationId });
    expect(errors).toBeUndefined();
    const versions = data.recommendation.versions.toSorted((one: any, other: any) => one.number - other.number);
    const [first, second, third] = versions.map(({ paragraphs }: any) => paragraphs.map((p: any) => p.paragraphId));
    expect(new Set([...first, ...second, ...third]).size).toBe(5);
    expect(second).toEqual([second[0], first[0], first[1]]);
    expect(third).toEqual([...first, third[3]]);
    const changes = versions[1].diff.map(({ change }: any) => change).sort();
    expect(changes).toEqual(["ADDED", "REMOVED", "UNCHANGED", "UNCHANGED"]);
    await app.close();
  });

  it("give each conference its own regions, names and bureaus", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const delegations = ["ZA", "DE", "TR"].map((country) => ({ country }));
    const conferences = [
      await importEdition(app, { delegations }),
      await importEdition(app, { delegations: delegations.slice(1), workingLanguages: ["es"] }),
    ];
    const url = app.config.databaseUrl!;
    const source = await new DataSource(dataSourceOptions(url, { pool: 2 })).initialize();
    await goBack(app.config.databaseUrl!, "KeepNamesPerConference");
    const shared = await source.query("SELECT names ->> 'en' AS name FROM region");
    expect(shared).toEqual([{ name: "Europe" }]);
    await source.query("UPDATE country SET bureau = 'NCB Wiesbaden' WHERE code = 'DE'");
    await migrate(dataSourceOptions(url));
    expect(await drift(url)).toEqual([]);
    const stored = await source.query(
      `SELECT d.conference_id AS id, string_agg(d.country_names ->> 'es' || coalesce(', ' || d.bureau, ''), '; ' ORDER BY d.position) AS names,
              count(DISTINCT r.id)::int AS regions
       FROM delegation d JOIN region r ON r.id = d.region_id AND r.conference_id = d.conference_id
       JOIN round_table t ON t.region_id = r.id GROUP BY 1 ORDER BY 1`,
    );
    expect(stored).toEqual([
      { id: conferences[0]!.id, names: "Alemania, NCB Wiesbaden; Sudáfrica; Türkiye", regions: 1 },
      { id: conferences[1]!.id, names: "Alemania, NCB Wiesbaden; Türkiye", regions: 1 },
    ]);
    await source.destroy();
    await app.close();
  });

  it("keep people signed in, also those whose last refresh had no response when the old version stopped", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const conference = await buildConference(app);
    const client = app.client();
    const refresh = async (refreshToken: string): Promise<any> =>
      client.mutate("refreshSession", { refreshToken }, "refreshToken accessToken");
    const first = await client.execute("SignIn", { accessCode: conference.codes.get("head-zm")! });
    const second = await refresh(first.refreshToken);
    const third = await refresh(second.refreshToken);
    const url = app.config.databaseUrl!;
    const source = await new DataSource(dataSourceOptions(url, { pool: 2 })).initialize();
    await goBack(app.config.databaseUrl!, "RepeatRefreshes");
    // The old version stored when each token was exchanged. The response with the third token was lost.
    await source.query(
      `UPDATE refresh_token r SET used_at = now() - make_interval(hours => 3 - o.place) FROM
         (SELECT id, row_number() OVER (ORDER BY issued_at)::int AS place FROM refresh_token WHERE session_id = $1) o
       WHERE o.id = r.id AND o.place < 3`,
      [decodeJwt(first.accessToken as string)["sid"]],
    );
    await source.destroy();
    await migrate(dataSourceOptions(url));
    expect(await drift(url)).toEqual([]);
    const results = [
      await refresh(first.refreshToken),
      await refresh(second.refreshToken),
      await refresh(third.refreshToken),
    ];
    expect(results.map((result) => result.__typename)).toEqual([
      "RefreshTokenRejected",
      "RefreshSessionSuccess",
      "RefreshSessionSuccess",
    ]);
    await app.close();
  });

  it("wait for secret ballots whose papers only the old version can open", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const roundTable = await openRoundTable(await buildConference(app));
    const url = app.config.databaseUrl!;
    const source = await new DataSource(dataSourceOptions(url, { pool: 2 })).initialize();
    // This migration changes no table. The server needs the tables of the later ones.
    await source.query("DELETE FROM migration WHERE name LIKE 'EncryptPapersWithHpke%'");
    await source.destroy();
    const ballotId = await openBallot(roundTable, { mode: "SECRET" });
    await expect(migrate(dataSourceOptions(url))).rejects.toThrow("a secret ballot is open: close or cancel it");
    await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "Update of the server" }, "__typename");
    expect((await migrate(dataSourceOptions(url)))[0]).toMatch(/^EncryptPapersWithHpke/);
    await app.close();
  });

  it("compute which phrases pending amendments change, without undoing what was accepted in the meantime", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const roundTable = await openRoundTable(await buildConference(app));
    const [zambia, kenya] = ["zm", "ke"].map((code) => roundTable.heads.get(`head-${code}`)!) as [Client, Client];
    const text = "Invites States to reply within six months and to report every year.";
    const input = { agendaItemId: roundTable.agendaItemId, title: "T", text };
    const shown = "recommendation { id currentVersion { paragraphs { paragraphId } } }";
    const { recommendation } = await zambia.mutate("proposeRecommendation", input, shown);
    const { paragraphId } = recommendation.currentVersion.paragraphs[0];
    const amend = async (target: object, phrase: string, words: string): Promise<string> => {
      const change = { kind: "REPLACE", text: text.replace(phrase, words), ...target };
      const proposal = { recommendationId: recommendation.id, expectedVersion: 1, ...change };
      const { amendment } = await kenya.mutate("proposeAmendment", proposal, "amendment { id }");
      await roundTable.chair.mutate("ruleOnAmendment", { amendmentId: amendment.id, isInOrder: true });
      return amendment.id as string;
    };
    const accepted = await amend({ paragraphId }, "six months", "three months");
    const years = await amend({ paragraphId }, "every year", "every two years");
    const sub = await amend({ parentId: years }, "every year", "every three years");
    const weeks = await amend({ paragraphId }, "six months", "six weeks");
    const same = await amend({ paragraphId }, "six", "three");
    await zambia.mutate("acceptAmendment", { amendmentId: accepted });
    const source = await new DataSource(dataSourceOptions(app.config.databaseUrl!, { pool: 2 })).initialize();
    await goBack(app.config.databaseUrl!, "MergeAmendments");
    // As the earlier version stored them: each contains the whole paragraph as it was at the proposal.
    await source.query("UPDATE amendment SET amended_text = NULL WHERE settled_at IS NULL");
    await source.query(
      `SET session_replication_role = replica;
       UPDATE amendment SET state = 'IN_ORDER', settled_at = NULL, reason = NULL, base_version = 2 WHERE state = 'LAPSED';
       SET session_replication_role = origin`,
    );
    await source.destroy();
    await migrate(dataSourceOptions(app.config.databaseUrl!));
    const fields = "state reason text contradictions { phrase { proposed } }";
    const stateOf = async (id: string) =>
      (await kenya.send(`query A($id: ID!) { amendment(id: $id) { ${fields} } }`, { id })).data.amendment;
    const merged = text.replace("six", "three");
    const pending = { state: "IN_ORDER", reason: null, contradictions: [] };
    expect(await stateOf(years)).toEqual({ ...pending, text: merged.replace("every year", "every two years") });
    expect(await stateOf(sub)).toEqual({ ...pending, text: merged.replace("every year", "every three years") });
    expect(await stateOf(weeks)).toEqual({
      ...pending,
      text: text.replace("six months", "six weeks"),
      contradictions: [{ phrase: { proposed: "six weeks" } }],
    });
    expect(await stateOf(same)).toMatchObject({ state: "LAPSED", reason: "Operative paragraph 1 already reads so." });
    await app.close();
  });
});

describe("stored votes, decisions and versions", () => {
  it("cannot be changed, because the database rejects it", async () => {
    const app = await startApp();
    await app.app.trail.stop(); // it would write while migrations are reverted
    const conference = await buildConference(app);
    const roundTable = await openRoundTable(conference);
    const ballotId = await openBallot(roundTable);
    await roundTable.heads.get("head-zm")!.execute("CastVote", { ballotId, choice: "FOR" });
    await roundTable.chair.execute("CloseBallot", { ballotId });
    const attempt = (query: string) => app.infrastructure.database.transaction((tx) => tx.query(query));
    for (const query of [
      "UPDATE vote SET choice = 'AGAINST'",
      "DELETE FROM vote",
      "UPDATE decision SET outcome = 'NOT_ADOPTED'",
      "DELETE FROM decision",
      "UPDATE ballot SET state = 'OPEN', closed_at = NULL",
      "UPDATE ballot SET majority = 'UNANIMITY'",
      "DELETE FROM ballot",
      "UPDATE recommendation_version SET title = 'x'",
      "UPDATE presence_record SET number = 2",
      "UPDATE rule_set SET citation = 'x'",
      "TRUNCATE vote_record",
      `INSERT INTO vote (ballot_id, delegation_id, choice, delegate_id) SELECT e.ballot_id, e.delegation_id, 'FOR', d.id FROM ballot_eligibility e JOIN delegate d USING (delegation_id) LEFT JOIN vote v USING (ballot_id, delegation_id) WHERE v.ballot_id IS NULL LIMIT 1`,
    ]) {
      await expect(attempt(query)).rejects.toMatchObject({ driverError: { code: "23000" } });
    }
    await app.close();
  });
});
