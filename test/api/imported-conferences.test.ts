import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { seriesCode } from "../support/conference.js";
import { type TestServer, useServer } from "../support/server.js";
import { columnsContaining } from "../support/sql.js";

const data = (path: string): any => JSON.parse(readFileSync(new URL(`../../data/${path}`, import.meta.url), "utf8"));

/** Returns the number of rows in each table. */
async function rowCounts(server: TestServer): Promise<Record<string, number>> {
  const tables = await server.sql<{ name: string }>(
    "SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public'",
  );
  const counts = tables.map(({ name }) => `SELECT '${name}' AS name, count(*)::int AS rows FROM "${name}"`);
  const found = await server.sql<{ name: string; rows: number }>(`${counts.join(" UNION ALL ")} ORDER BY name`);
  return Object.fromEntries(found.map(({ name, rows }) => [name, rows]));
}

const importFile = (administrator: Client, file: object): Promise<any> =>
  administrator.mutate(
    "importConference",
    { file: JSON.stringify(file) },
    "conference { id } access { ref name role accessCode participationId }",
  );

describe("the demo conferences", () => {
  const server = useServer({ DEMO: "on" });

  it("are marked as demo data", async () => {
    const conferences = await server.sql(
      "SELECT number, state, is_demo, working_languages FROM conference ORDER BY number",
    );
    const both = { is_demo: true, working_languages: ["AR", "EN", "FR", "ES"] };
    expect(conferences).toEqual([
      { number: 1, state: "IN_SESSION", ...both },
      { number: 12, state: "CLOSED", ...both },
      { number: 15, state: "IN_SESSION", ...both },
    ]);
  });

  it("have a row for everything in the files", async () => {
    // The last account and the last code belong to the administrator that every test server has.
    expect(await rowCounts(server)).toMatchObject({
      series: 2,
      region: 5 + 5 + 5,
      rule_set: 2,
      conference: 3,
      account: 13 + 1 + 206 + 22 + 28 + 1 + 1,
      participation: 13 + 206 + 22 + 28 + 1,
      delegation: 13 + 194 + 15,
      delegate: 13 + 206 + 20,
      access_code: 14 + 206 + 22 + 28 + 1 + 1,
      round_table: 7 + 6,
      live_topic: 7 + 6 + 3,
      live_event: 3,
      seat: 13 + 194 + 194 + 15 + 15,
      appointment: 19 + 6,
    });
  });

  it("have five regional round tables at the 15th conference, the African one with at least 18 seats, and a decision for each", async () => {
    const found = await server.sql<{
      code: string;
      region: string | null;
      seats: number;
      decisions: number;
      wrong: number;
    }>(
      `SELECT t.code, r.code AS region,
              (SELECT count(*)::int FROM seat s WHERE s.round_table_id = t.id) AS seats,
              (SELECT count(*)::int FROM agenda_item i WHERE i.round_table_id = t.id AND i.kind = 'DECISION') AS decisions,
              (SELECT count(*)::int FROM seat s JOIN delegation d ON d.id = s.delegation_id
               WHERE s.round_table_id = t.id AND t.region_id IS NOT NULL AND d.region_id <> t.region_id) AS wrong
       FROM round_table t JOIN conference c ON c.id = t.conference_id LEFT JOIN region r ON r.id = t.region_id
       WHERE c.number = 15 ORDER BY t.position`,
    );
    expect(found.map(({ region }) => region)).toEqual([
      "AFRICA",
      "AMERICAS",
      "ASIA_SOUTH_PACIFIC",
      "EUROPE",
      "MIDDLE_EAST_NORTH_AFRICA",
      null,
    ]);
    expect(found[0]!.seats).toBeGreaterThanOrEqual(18);
    expect(found.filter(({ decisions }) => decisions === 0)).toEqual([]);
    expect(found.filter(({ wrong }) => wrong > 0)).toEqual([]);
    const plenary = found.at(-1)!;
    expect(plenary).toMatchObject({ code: "PLEN", seats: 194 });
    expect(found.slice(0, -1).reduce((sum, { seats }) => sum + seats, 0)).toBe(194);
  });

  it("have an event topic for every round table", async () => {
    const without = await server.sql(
      `SELECT t.id FROM round_table t LEFT JOIN live_topic l ON l.topic_id = t.id AND l.scope_id = t.conference_id
       WHERE l.topic_id IS NULL`,
    );
    expect(without).toEqual([]);
  });

  it("have closed round tables and agenda items at the past conference, and pending ones at the others", async () => {
    const states = await server.sql(
      `SELECT DISTINCT c.number, t.state AS "table", i.state AS item FROM conference c
       JOIN round_table t ON t.conference_id = c.id JOIN agenda_item i ON i.round_table_id = t.id ORDER BY 1`,
    );
    expect(states).toEqual([
      { number: 1, table: "SCHEDULED", item: "PENDING" },
      { number: 12, table: "CLOSED", item: "CLOSED" },
      { number: 15, table: "SCHEDULED", item: "PENDING" },
    ]);
  });

  it("have a consultation under way at the 12th, with the answers of five bureaus that the secretariat sees after the close", async () => {
    const [secretariat, jordan] = await Promise.all([
      server.signIn("demo-secretariat-12"),
      server.signIn("demo-delegate-jo-12"),
    ]);
    const query =
      "{ conferences { edges { node { consultations { id state answers { id } myAnswer { submittedAt parts { text } } } } } } }";
    const read = async (client: Client): Promise<any> =>
      (await client.send(query)).data.conferences.edges[0].node.consultations[0];
    expect(await read(jordan)).toMatchObject({
      state: "OPEN",
      answers: [],
      myAnswer: {
        submittedAt: expect.any(String),
        parts: [{}, { text: expect.stringContaining("Public Security Directorate") }],
      },
    });
    const { id: consultationId, ...open } = await read(secretariat);
    expect(open).toEqual({ state: "OPEN", answers: [], myAnswer: null });
    await secretariat.mutate("closeConsultation", { consultationId });
    expect((await read(secretariat)).answers).toHaveLength(5);
  });

  it("have amendments to one text of the African round table, of which one contradicts another", async () => {
    const facilitator = await server.signIn("demo-facilitator-africa");
    const query = `{ viewer { facilitatedRoundTables { agendaItems { recommendations { symbol amendments { state proposedText ifAdopted { effect amendment { symbol } } } } } } } }`;
    const [africa] = (await facilitator.send(query)).data.viewer.facilitatedRoundTables;
    const texts = africa.agendaItems.flatMap((item: any) => item.recommendations);
    const [amended, ...others] = texts.filter((text: any) => text.amendments.length > 0);
    expect([amended.symbol, others]).toEqual(["HNCB/15/AFR/R.2", []]);
    const effects = amended.amendments.map((one: any) => one.ifAdopted.map(({ amendment }: any) => amendment.symbol));
    expect(effects).toEqual([[], [`${amended.symbol}/A.4`], [], [`${amended.symbol}/A.2`]]);
  });

  it("accept exactly the documented access codes", async () => {
    const tables = ["africa", "americas", "asia-south-pacific", "europe", "middle-east-north-africa", "plenary"];
    const documented = [
      ...["bt", "ca", "fr", "jo", "ke", "zm"].flatMap((country) => [`adviser-${country}`, `alternate-${country}`]),
      ...tables.flatMap((table) => ["facilitator", "vice-chair", "rapporteur"].map((role) => `${role}-${table}`)),
      ...["observer", "secretariat", "secretariat-12", "translator-africa", "credentials-officer", "admin"],
    ];
    await Promise.all(documented.map((name) => server.signIn(`demo-${name}`)));
    // All other codes belong to heads of delegation, of the 15th or 12th conference (demo-delegate-zm, demo-delegate-zm-12) or of the
    // simulated conference (demo-rehearsal-zm).
    const [others] = await server.sql<{ codes: number; people: number }>(
      `SELECT count(*)::int AS codes, count(DISTINCT account_id)::int AS people FROM access_code k
       WHERE account_id NOT IN (SELECT p.account_id FROM participation p JOIN conference c ON c.id = p.conference_id
         LEFT JOIN delegate d ON d.participation_id = p.id WHERE c.number = 1 OR d.function = 'HEAD')`,
    );
    const withAdministratorOfTheTest = documented.length + 1;
    expect(others).toEqual({ codes: withAdministratorOfTheTest, people: withAdministratorOfTheTest });
  });

  it("give each access code to the person that it names", async () => {
    const query = `{ viewer { displayName isAdmin participations { conference { number } isSecretariat
      delegate { function delegation { country { code } } } appointments { role roundTable { code } } } } }`;
    const viewer = async (code: string): Promise<any> => (await (await server.signIn(code)).send(query)).data.viewer;
    const zambian = (number: number, delegateFunction: string) => ({
      conference: { number },
      isSecretariat: false,
      delegate: { function: delegateFunction, delegation: { country: { code: "ZM" } } },
      appointments: [],
    });
    const appointed = (number: number, role: string, code: string) => ({
      conference: { number },
      isSecretariat: false,
      delegate: null,
      appointments: [{ role, roundTable: { code } }],
    });
    const expected = {
      "demo-delegate-zm": [zambian(15, "HEAD")],
      "demo-alternate-zm": [zambian(15, "ALTERNATE")],
      "demo-rehearsal-zm": [zambian(1, "HEAD")],
      "demo-facilitator-africa": [appointed(15, "FACILITATOR", "AFR")],
      "demo-vice-chair-plenary": [appointed(15, "VICE_CHAIR", "PLEN")],
      "demo-rapporteur-plenary": [appointed(15, "RAPPORTEUR", "PLEN")],
      "demo-observer": [appointed(15, "OBSERVER", "PLEN")],
      "demo-rehearsal-facilitator-africa": [appointed(1, "FACILITATOR", "AFR")],
    };
    for (const [code, participations] of Object.entries(expected))
      expect([code, await viewer(code)]).toMatchObject([code, { isAdmin: false, participations }]);
    expect(await viewer("demo-admin")).toEqual({
      displayName: "Administrator of the server",
      isAdmin: true,
      participations: [],
    });
  });

  it("are each opened by their own access codes: no code opens two of them", async () => {
    const conferencesOf = async (code: string): Promise<number[]> => {
      const query = "{ viewer { participations { conference { number } } } conferences { edges { node { number } } } }";
      const { data } = await (await server.signIn(code)).send(query);
      const numbers = data.viewer.participations.map((one: any) => one.conference.number);
      expect(data.conferences.edges.map(({ node }: any) => node.number)).toEqual(numbers);
      return numbers;
    };
    expect(await conferencesOf("demo-secretariat")).toEqual([15]);
    expect(await conferencesOf("demo-secretariat-12")).toEqual([12]);
    expect(await conferencesOf("demo-rehearsal-secretariat")).toEqual([1]);
    expect(await conferencesOf("demo-admin")).toEqual([]);
  });

  it("store access codes only as hashes", async () => {
    const codes = [
      "secretariat",
      "admin",
      "observer",
      "facilitator-africa",
      "delegate-zm",
      "alternate-zm",
      "rehearsal-zm",
    ];
    expect(
      await columnsContaining(
        server,
        codes.map((name) => `demo-${name}`),
      ),
    ).toEqual([]);
    const lengths = await server.sql("SELECT DISTINCT length(code_hash) AS length FROM access_code");
    expect(lengths).toEqual([{ length: 32 }]);
  });

  it("number the texts of each round table without gaps, with symbols of series, conference and round table", async () => {
    const found = await server.sql<{
      series: string;
      code: string;
      edition: number;
      number: number;
      symbol: string;
      last: number;
    }>(
      `SELECT t.code, c.number AS edition, s.code AS series, r.number, r.symbol, t.last_recommendation AS last FROM recommendation r
       JOIN round_table t ON t.id = r.round_table_id JOIN conference c ON c.id = t.conference_id JOIN series s ON s.id = c.series_id
       ORDER BY c.number, t.position, r.number`,
    );
    expect(found.map(({ symbol }) => symbol)).toEqual(
      found.map(({ series, edition, code, number }) => `${series}/${edition}/${code}/R.${number}`),
    );
    expect(found).toContainEqual({
      series: "HNCB",
      code: "AFR",
      edition: 15,
      number: 1,
      symbol: "HNCB/15/AFR/R.1",
      last: expect.any(Number),
    });
    for (const { code, edition, last } of found) {
      const numbers = found.filter((one) => one.code === code && one.edition === edition).map(({ number }) => number);
      expect(numbers).toEqual(Array.from({ length: last }, (_, index) => index + 1));
    }
  });

  it("store the hash of each original text, which is English wherever an English text exists", async () => {
    const found = await server.sql<{ title: string; locale: string; text: string; hash: string; conformed: number }>(
      `SELECT v.title, v.original_locale AS locale, x.text, v.hash,
              (SELECT count(*)::int FROM recommendation_text o WHERE o.version_id = v.id AND o.conformity = 'CONFORMED') AS conformed
       FROM recommendation_version v
       JOIN recommendation_text x ON x.version_id = v.id AND x.locale = v.original_locale AND x.conformity = 'ORIGINAL'`,
    );
    expect(found).toHaveLength((await rowCounts(server))["recommendation"]!);
    expect(new Set(found.map(({ locale }) => locale))).toEqual(new Set(["EN"]));
    expect(found.some(({ conformed }) => conformed === 3)).toBe(true);
    for (const { title, locale, text, hash } of found) {
      expect(hash).toBe(createHash("sha256").update(JSON.stringify({ locale, text, title })).digest("hex"));
    }
  });

  describe("after a failed import", () => {
    /** Checks that an import leaves every table unchanged. */
    async function expectUnchangedRows(importing: (administrator: Client) => Promise<void>): Promise<void> {
      const administrator = await server.administrator();
      const counts = async () => {
        // The server writes the audit trail from the events, in the background.
        const isTrail = /^(trail_|live_taken$)/;
        return Object.entries(await rowCounts(server)).filter(([table]) => !isTrail.test(table));
      };
      const before = await counts();
      await importing(administrator);
      expect(await counts()).toEqual(before);
    }

    it("are unchanged if the edition already existed", async () => {
      await expectUnchangedRows(async (administrator) => {
        for (const file of ["hncb-12", "hncb-15", "rehearsal-1"])
          expect(await importFile(administrator, data(`demo/${file}.json`))).toMatchObject({ code: "EDITION_EXISTS" });
      });
    });

    it("are unchanged if the last statement failed", async () => {
      await server.sql(
        `CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'the last statement'; END $$`,
      );
      await server.sql(
        "CREATE TRIGGER fail BEFORE INSERT ON live_event FOR EACH ROW WHEN (NEW.kind = 'CONFERENCE_LOADED') EXECUTE FUNCTION fail()",
      );
      await expectUnchangedRows(async (administrator) => {
        await expect(importFile(administrator, data("example-conference.json"))).rejects.toThrow("INTERNAL");
      });
      expect(server.logged.join("\n")).toContain("the last statement");
      await server.sql("DROP FUNCTION fail CASCADE");
    });
  });
});

describe("importing a conference file", () => {
  const server = useServer();
  let administrator: Client;
  beforeAll(async () => {
    administrator = await server.administrator();
  });

  let seriesCount = 0;
  const newSeries = (): string => seriesCode(`FILE${(seriesCount += 1)}`);
  const example = (series: string, change: (file: any) => void = () => undefined): any => {
    const file = data("example-conference.json");
    file.series.code = series;
    change(file);
    return file;
  };
  /** Imports the example conference with changes. Returns its id and the access codes of all people. */
  const load = async (series: string, change?: (file: any) => void): Promise<{ id: string; access: any[] }> => {
    const imported = await importFile(administrator, example(series, change));
    if (!imported.conference) throw new Error(JSON.stringify(imported));
    return { id: imported.conference.id, access: imported.access };
  };

  it("returns only the access code of the secretariat, which can issue codes to all people of the file", async () => {
    const { id, access } = await load(newSeries(), (file) =>
      file.staff.push({ ref: "colleague", name: "Colleague", roles: [{ role: "SECRETARIAT" }] }),
    );
    const { participationId, accessCode } = access[0]!;
    expect(access).toEqual([
      { participationId, accessCode, ref: "secretariat", name: "Secretariat", role: "Secretariat" },
    ]);
    const secretariat = await server.signIn(accessCode);
    const query = `query P($id: ID!) { viewer { isAdmin participations { id } }
      conference(id: $id) { participants(first: 100) { edges { node { id displayName } } } } }`;
    const { viewer, conference } = (await secretariat.send(query, { id })).data;
    expect(viewer).toEqual({ isAdmin: false, participations: [{ id: participationId }] });
    const people = conference.participants.edges.map(({ node }: any) => node);
    expect(people.map((one: any) => one.displayName)).toEqual([
      ...["Head of delegation, Austria", "Adviser, Austria", "Head of delegation, Switzerland"],
      ...["Head of delegation, Slovenia", "Head of delegation, Hungary", "Head of delegation, Serbia"],
      ...["Envoy of the League", "Secretariat", "Chair", "Colleague"],
    ]);
    const participationIds = people.map((one: any) => one.id);
    expect(await secretariat.mutate("issueAccessCodes", { participationIds }, "codes { accessCode }")).toMatchObject({
      codes: participationIds.map(() => ({ accessCode: expect.any(String) })),
    });
    expect(await server.sql("SELECT is_demo FROM conference WHERE id = $1", [id])).toEqual([{ is_demo: false }]);
  });

  it("stores the conference, its delegations, round tables and agenda as the file describes them", async () => {
    const { id } = await load(newSeries());
    const [conference] = await server.sql(
      "SELECT title, theme, city, starts_on::text, ends_on::text, time_zone, working_languages, state, officials_attended FROM conference WHERE id = $1",
      [id],
    );
    expect(conference).toEqual({
      title: "Third Annual Meeting of River Authorities",
      theme: null,
      city: "Ljubljana",
      starts_on: "2027-05-11",
      ends_on: "2027-05-12",
      time_zone: "Europe/Ljubljana",
      working_languages: ["EN", "FR"],
      state: "PLANNED",
      officials_attended: null,
    });
    expect(
      await server.sql(
        `SELECT country_code, organisation, kind, credentials FROM delegation
         WHERE conference_id = $1 AND (country_code IN ('SI', 'RS') OR organisation IS NOT NULL) ORDER BY 1`,
        [id],
      ),
    ).toEqual([
      { country_code: "RS", organisation: null, kind: "MEMBER", credentials: "PENDING" },
      { country_code: "SI", organisation: null, kind: "MEMBER", credentials: "PROVISIONAL" },
      { country_code: null, organisation: "League of Anglers", kind: "OBSERVER", credentials: "ACCEPTED" },
    ]);
    expect(
      await server.sql(
        `SELECT t.code, t.kind, s.room, s.starts_at, t.position, t.state FROM round_table t
         LEFT JOIN sitting s ON s.round_table_id = t.id WHERE t.conference_id = $1 ORDER BY position`,
        [id],
      ),
    ).toEqual([
      {
        code: "UP",
        kind: "REGIONAL",
        room: "Hall B",
        starts_at: new Date("2027-05-11T07:00:00Z"),
        position: 1,
        state: "SCHEDULED",
      },
      { code: "DOWN", kind: "REGIONAL", room: null, starts_at: null, position: 2, state: "SCHEDULED" },
      {
        code: "PLEN",
        kind: "PLENARY",
        room: null,
        starts_at: new Date("2027-05-12T12:00:00Z"),
        position: 3,
        state: "SCHEDULED",
      },
    ]);
    const seats = await server.sql(
      `SELECT t.code, s.table_kind AS kind, array_agg(coalesce(d.country_code, d.organisation) ORDER BY s.id) AS seated
       FROM seat s JOIN delegation d ON d.id = s.delegation_id JOIN round_table t ON t.id = s.round_table_id
       WHERE t.conference_id = $1 GROUP BY t.position, 1, 2 ORDER BY t.position`,
      [id],
    );
    expect(seats).toEqual([
      { code: "UP", kind: "REGIONAL", seated: ["AT", "CH", "SI"] },
      { code: "DOWN", kind: "REGIONAL", seated: ["HU", "RS", "League of Anglers"] },
      { code: "PLEN", kind: "PLENARY", seated: ["AT", "CH", "SI", "HU", "RS"] },
    ]);
    expect(
      await server.sql(
        `SELECT i.position, i.title, i.kind, i.minutes FROM agenda_item i JOIN round_table t ON t.id = i.round_table_id
         WHERE t.conference_id = $1 AND t.code = 'PLEN' ORDER BY 1`,
        [id],
      ),
    ).toEqual([
      { position: 1, title: "Report of the secretariat", kind: "INFORMATION", minutes: null },
      { position: 2, title: "Gauges", kind: "DECISION", minutes: 45 },
    ]);
  });

  it("stores consultations with answers and themes, which only the secretariat sees until they are published", async () => {
    const consultation = (state: string) => ({
      ...data("example-conference.json").consultations[0],
      state,
      closesAt: "9999-12-31T00:00:00Z",
      answers: [{ delegation: "hu", parts: [{ question: 2, choices: [2, 1] }] }],
      themes: state === "OPEN" ? [] : [{ title: "Fish", titles: { fr: "Poissons" }, delegations: ["hu"] }],
    });
    const { id, access } = await load(newSeries(), (file) => {
      file.consultations = ["OPEN", "CLOSED", "PUBLISHED"].map(consultation);
    });
    const secretariat = await server.signIn(access[0]!.accessCode);
    const { data: found } = await secretariat.send(
      "query C($id: ID!) { conference(id: $id) { consultations { id } } }",
      { id },
    );
    const query = `query C($id: ID!) { node(id: $id) { ... on Consultation { state closesAt questions { text(locale: FR) options(locale: FR) }
      answers { delegation { country { code } } parts { questionNumber choices } } themes { title(locale: FR) delegations { country { code } } groups { bureauCount } } } } }`;
    const stored: any[] = [];
    for (const one of found.conference.consultations) stored.push((await secretariat.send(query, one)).data.node);
    const questions = [
      { text: "Qu'attendez-vous de la réunion ?", options: [] },
      { text: "Quelles sont vos priorités ?", options: ["Crues", "Poissons"] },
    ];
    const hungary = { country: { code: "HU" } };
    const closed = {
      questions,
      closesAt: expect.any(String),
      answers: [{ delegation: hungary, parts: [{ questionNumber: 2, choices: [2, 1] }] }],
      themes: [{ title: "Poissons", delegations: [hungary], groups: [] }],
    };
    expect(stored).toEqual([
      { state: "OPEN", questions, closesAt: "9999-12-31T00:00:00.000Z", answers: [], themes: [] },
      { state: "CLOSED", ...closed },
      { state: "PUBLISHED", ...closed },
    ]);
    expect(stored[1].closesAt < "9999").toBe(true); // closed now, not at the time in the file
  });

  it("stores a recommendation as version 1, with the English text as original and the other texts as conformed", async () => {
    const series = newSeries();
    const conference = await load(series);
    const { title, texts } = example(series).roundTables[2].agenda[1].recommendations[0];
    const [stored] = await server.sql(
      `SELECT r.symbol, r.state, r.current_version, r.submitted_by_id, d.country_code, v.number, v.title, v.original_locale, v.hash, v.created_by_id, v.id
       FROM recommendation r JOIN recommendation_version v ON v.recommendation_id = r.id JOIN delegation d ON d.id = r.proposed_by_id
       WHERE d.conference_id = $1`,
      [conference.id],
    );
    const { id, ...version } = stored;
    const canonical = JSON.stringify({ locale: "EN", text: texts.en, title });
    expect(version).toEqual({
      symbol: `${series}/3/PLEN/R.1`,
      state: "PROPOSED",
      current_version: 1,
      submitted_by_id: null,
      country_code: "HU",
      number: 1,
      title,
      original_locale: "EN",
      hash: createHash("sha256").update(canonical).digest("hex"),
      created_by_id: null,
    });
    expect(
      await server.sql(
        "SELECT locale, text, conformity, filed_by_id FROM recommendation_text WHERE version_id = $1 ORDER BY locale",
        [id],
      ),
    ).toEqual([
      { locale: "EN", text: texts.en, conformity: "ORIGINAL", filed_by_id: null },
      { locale: "FR", text: texts.fr, conformity: "CONFORMED", filed_by_id: null },
    ]);
    expect(
      await server.sql(
        "SELECT code, last_recommendation AS last FROM round_table WHERE conference_id = $1 ORDER BY position",
        [conference.id],
      ),
    ).toEqual([
      { code: "UP", last: 0 },
      { code: "DOWN", last: 0 },
      { code: "PLEN", last: 1 },
    ]);
  });

  it("stores preambular paragraphs as such, and the other sponsors after the proposer, in the order of the file", async () => {
    const { id } = await load(newSeries(), (file) => {
      file.roundTables[2].agenda[1].recommendations[0].sponsors = ["rs", "at"];
    });
    const [stored] = await server.sql(
      `SELECT (SELECT jsonb_agg(p.kind ORDER BY p.position) FROM recommendation_paragraph p WHERE p.version_id = v.id) AS kinds,
              (SELECT jsonb_agg(d.country_code ORDER BY s.number) FROM sponsorship s JOIN delegation d ON d.id = s.delegation_id
               WHERE s.recommendation_id = r.id) AS sponsors
       FROM recommendation r JOIN recommendation_version v ON v.recommendation_id = r.id
       JOIN round_table t ON t.id = r.round_table_id WHERE t.conference_id = $1`,
      [id],
    );
    expect(stored).toEqual({ kinds: ["PREAMBULAR", "OPERATIVE"], sponsors: ["HU", "RS", "AT"] });
  });

  it("stores the levels that the file gives to its paragraphs", async () => {
    const { id } = await load(newSeries(), (file) => {
      Object.assign(file.roundTables[2].agenda[1].recommendations[0], {
        texts: { en: "Money\n\nPays the bills.\n\nFor water.\n\nDates" },
        preambular: 0,
        levels: ["HEADING", "PARAGRAPH", "SUBPARAGRAPH", "ANNEX"],
      });
    });
    const stored = await server.sql(
      `SELECT p.level FROM recommendation_paragraph p JOIN recommendation_version v ON v.id = p.version_id
       JOIN recommendation r ON r.id = v.recommendation_id JOIN round_table t ON t.id = r.round_table_id
       WHERE t.conference_id = $1 ORDER BY p.position`,
      [id],
    );
    expect(stored.map(({ level }) => level)).toEqual(["HEADING", "PARAGRAPH", "SUBPARAGRAPH", "ANNEX"]);
  });

  it("stores the first language as original if there is no English text", async () => {
    const { id } = await load(newSeries(), (file) => {
      delete file.roundTables[2].agenda[1].recommendations[0].texts.en;
    });
    const found = await server.sql(
      `SELECT v.original_locale, x.conformity FROM recommendation r JOIN recommendation_version v ON v.recommendation_id = r.id
       JOIN recommendation_text x ON x.version_id = v.id JOIN round_table t ON t.id = r.round_table_id WHERE t.conference_id = $1`,
      [id],
    );
    expect(found).toEqual([{ original_locale: "FR", conformity: "ORIGINAL" }]);
  });

  it("reuses the series and the rule set for the next conference of a series", async () => {
    const series = newSeries();
    const shared = async (): Promise<unknown[]> =>
      server.sql(
        `SELECT s.id, s.title, (SELECT array_agg(r.id ORDER BY r.id) FROM rule_set r WHERE r.series_id = s.id) AS rules
         FROM series s WHERE s.code = $1`,
        [series],
      );
    const first = await load(series);
    const before = await shared();
    expect(before).toMatchObject([{ title: "Annual Meeting of River Authorities" }]);
    const second = await load(series, (file) => {
      file.conference.number = 4;
    });
    expect(await shared()).toEqual(before);
    const ruleSets = await server.sql("SELECT DISTINCT rule_set_id FROM conference WHERE id = ANY($1)", [
      [first.id, second.id],
    ]);
    expect(ruleSets).toHaveLength(1);
  });

  it("creates a new version of a rule set if the rules differ, and reuses an older version if they are the same", async () => {
    const series = newSeries();
    const versionFor = async (number: number, change: (ruleSet: any) => void): Promise<number> => {
      const { id } = await load(series, (file) => {
        file.conference.number = number;
        change(file.ruleSet);
      });
      const [row] = await server.sql<{ version: number }>(
        "SELECT r.version FROM conference c JOIN rule_set r ON r.id = c.rule_set_id WHERE c.id = $1",
        [id],
      );
      return row!.version;
    };
    expect(await versionFor(1, () => undefined)).toBe(1);
    expect(await versionFor(2, (ruleSet) => (ruleSet.allowVoteChange = true))).toBe(2);
    expect(await versionFor(3, (ruleSet) => (ruleSet.citation = "Rules of procedure (2027)"))).toBe(3);
    expect(await versionFor(4, () => undefined)).toBe(1);
    expect(
      await server.sql(
        `SELECT r.rules->'allowVoteChange' AS change, r.citation FROM rule_set r JOIN series s ON s.id = r.series_id
         WHERE s.code = $1 ORDER BY r.version`,
        [series],
      ),
    ).toEqual([
      { change: false, citation: "Rules of procedure, articles 9 to 14 (2025)" },
      { change: true, citation: "Rules of procedure, articles 9 to 14 (2025)" },
      { change: false, citation: "Rules of procedure (2027)" },
    ]);
  });

  it("imports a conference once if it is sent twice at the same moment for a new series", async () => {
    const file = example(newSeries());
    const results = await Promise.all([importFile(administrator, file), importFile(administrator, file)]);
    expect(results.map(({ __typename }) => __typename).sort()).toEqual(["EditionExists", "ImportConferenceSuccess"]);
  });

  it("accepts a conference without people and without round tables", async () => {
    const { access } = await load(newSeries(), (file) =>
      Object.assign(file, { regions: [], delegations: [], staff: [], roundTables: [] }),
    );
    expect(access).toEqual([]);
  });

  it("accepts a delegation of 50 people, and more seats than one statement inserts", async () => {
    const { id } = await load(newSeries(), (file) => {
      const delegates = Array.from({ length: 50 }, (_, index) => ({ name: `Delegate ${index}`, function: "DELEGATE" }));
      file.delegations = Array.from({ length: 400 }, (_, index) => ({
        ref: `org-${index}`,
        organisation: `Organisation ${index}`,
        kind: "OBSERVER",
        delegates: index === 0 ? delegates : [],
      }));
      const seats = file.delegations.map(({ ref }: { ref: string }) => ref);
      file.ruleSet.bodies.PANEL = file.ruleSet.bodies.PLENARY;
      file.roundTables = file.roundTables.map(({ ref, code, title }: Record<string, string>) => {
        return { ref, code, title, kind: "PANEL", seats, agenda: [] };
      });
    });
    const seats = await server.sql("SELECT count(*)::int AS count FROM seat WHERE conference_id = $1", [id]);
    expect(seats).toEqual([{ count: 3 * 400 }]); // one statement inserts up to 1,000 rows
  });
});
