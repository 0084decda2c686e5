// Covers: domain/conference/
import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, importConference, seriesCode } from "../support/conference.js";
import { openConsultation, submitAnswer } from "../support/consultation.js";
import { importConsultation, KNOWN_ANSWERS } from "../support/consultation-world.js";
import { delegationsOf } from "../support/delegations.js";
import { closeWithConclusion, planAction } from "../support/follow-up.js";
import { openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { people, signInViewers } from "../support/viewers.js";

const EXAMPLE = JSON.parse(readFileSync(new URL("../../data/example-conference.json", import.meta.url), "utf8"));

describe("what a new conference starts from", () => {
  const server = useServer({});
  let administrator: Client;
  beforeAll(async () => {
    administrator = await server.administrator();
  });

  const lastEditions = async (client: Client): Promise<any[] | null> => {
    const { data, errors } = await client.send("{ lastEditions }");
    expect(errors).toBeUndefined();
    return data.lastEditions?.map((file: string) => JSON.parse(file)) ?? null;
  };

  const close = (id: string): Promise<unknown> =>
    server.sql("UPDATE conference SET state = 'CLOSED' WHERE id = $1", [id]);
  const nextOf = async (series: string): Promise<any> =>
    (await lastEditions(administrator))!.find((file) => file.series.code === series);

  it("is empty on a server without conferences", async () => {
    expect(await lastEditions(administrator)).toEqual([]);
  });

  /** Expects the import preview to accept a file without changes. */
  const expectImportable = async (file: object): Promise<void> => {
    const tried = await administrator.mutate("importConference", { file: JSON.stringify(file), dryRun: true });
    expect(tried).toMatchObject({ __typename: "ImportConferenceSuccess" });
  };

  it("has a valid file for the next edition of each series, the latest first, on the same weekdays", async () => {
    const series = seriesCode("LAST");
    for (const number of [3, 2]) {
      const file = structuredClone(EXAMPLE);
      Object.assign(file.series, { code: series });
      Object.assign(file.conference, { number, title: `${number}rd Meeting, after the 2nd flood` });
      file.delegations[0].names = { en: "Republic of Austria" };
      const abstract = { en: "The last winter" };
      file.roundTables[0].agenda[0].presentation = { form: "BRIEFING", abstract, speakers: [{ ref: "chair" }] };
      file.roundTables.push({
        ...file.roundTables[2],
        ref: "panel",
        code: "PAN",
        kind: "PANEL",
        title: "Confidential",
      });
      file.ruleSet.bodies.PANEL = file.ruleSet.bodies.PLENARY;
      await close((await importConference(server, file)).id);
    }
    const latest = await buildConference(server);
    const { chair, agendaItemId } = await openRoundTable(latest, "africa", []);
    const chairsText = { agendaItemId, title: "Posts", text: "Urges action.", isChairsText: true };
    await expectSuccess(chair.mutate("proposeRecommendation", chairsText));
    await close(latest.id);
    const files = (await lastEditions(administrator))!;
    const today = (await administrator.send("{ serverTime }")).data.serverTime.slice(0, 10);
    const moved = files.map(({ conference: { startsOn, number } }, index) => {
      const days = (Date.parse(startsOn) - Date.parse(["2027-05-11", "2019-04-09"][index]!)) / 86_400_000;
      return [number, startsOn > today, days > 0 && days % 364];
    });
    expect(moved).toEqual([
      [4, true, 0],
      [2, true, 0],
    ]);
    for (const file of files) await expectImportable(file);
    expect(files[1].delegations.filter(({ organisation }: any) => organisation)).toEqual([]);
    const [rivers] = files;
    expect(rivers.conference.title).toBe("4th Meeting, after the 2nd flood");
    expect(rivers.roundTables[0].startsAt).toBe(`${rivers.conference.startsOn}T07:00:00.000Z`);
    const { PANEL: _panel, ...bodies } = rivers.ruleSet.bodies;
    expect({ ...rivers.ruleSet, bodies }).toEqual(EXAMPLE.ruleSet);
    expect(rivers.regions).toEqual(EXAMPLE.regions);
    expect(rivers.delegations).toHaveLength(6);
    expect(rivers.delegations.find(({ ref }: any) => ref === "at")).toEqual({
      ref: "at",
      country: "AT",
      names: { en: "Republic of Austria" },
      kind: "MEMBER",
      region: "UPSTREAM",
      delegates: [],
    });
    expect(rivers.roundTables.map(({ code, seats }: any) => [code, seats])).toEqual([
      ["UP", ["at", "si", "ch"]],
      ["DOWN", ["hu", "rs", "organisation-6"]],
      ["PLEN", ["hu", "at", "rs", "si", "ch"]],
    ]);
    expect(rivers.roundTables[0].agenda).toEqual([
      {
        title: "Warning of the spring thaw",
        titles: { fr: "Alerte au dégel de printemps" },
        kind: "DECISION",
        minutes: 60,
        presentation: { form: "BRIEFING" },
      },
    ]);
  });

  it.each([
    ["REGIONS", "AFR"],
    ["TOTALS", "PL"],
  ])("takes a theme of one region that was published with %s to %s", async (publishedFigures, code) => {
    const { conferenceId, series } = await importConsultation(server, KNOWN_ANSWERS, {
      state: "PUBLISHED",
      publishedFigures,
    });
    await close(conferenceId);
    const { roundTables } = await nextOf(series);
    const withTheme = roundTables.filter(({ agenda }: any) => agenda.some(({ title }: any) => title === "Training"));
    expect(withTheme.map((roundTable: any) => roundTable.code)).toEqual([code]);
  });

  it("takes up the unfinished conclusions and the open themes of the last edition", async () => {
    const last = await buildConference(server, { series: "OPEN", africanDelegations: 12 });
    const secretariat = await last.as("secretariat");
    const consultationId = await openConsultation(secretariat, last.id);
    const heads = await Promise.all(last.africanHeads.slice(0, 5).map((ref) => last.as(ref)));
    await Promise.all(heads.map((head) => submitAnswer(head, consultationId)));
    await expectSuccess(secretariat.mutate("closeConsultation", { consultationId }));
    const delegations = await delegationsOf(secretariat, last);
    const delegationIds = last.africanHeads.slice(0, 5).map((ref) => delegations.get(ref.replace("head-", ""))!.id);
    const titleTranslations = [{ locale: "FR", text: "Formation" }];
    const themes = [
      { title: "Training\nfor officers", titleTranslations, delegationIds },
      { title: "Databases", delegationIds },
      { title: "A rare wish", delegationIds: [delegationIds[0]] },
    ];
    const filed = { consultationId, expectedVersion: 1, themes };
    const { consultation } = await expectSuccess(
      secretariat.mutate("fileThemes", filed, "consultation { themes { id } }"),
    );
    await expectSuccess(
      secretariat.mutate("publishThemes", { consultationId, expectedVersion: 2, figures: "REGIONS" }),
    );
    const { data } = await secretariat.send("query($id: ID!) { roundTable(id: $id) { agendaItems { id } } }", {
      id: last.roundTableIds.get("africa"),
    });
    const agendaItemId = data.roundTable.agendaItems[1].id;
    const themeIds = [consultation.themes[1].id];
    await expectSuccess(secretariat.mutate("setAgendaItemSources", { agendaItemId, expectedVersion: 1, themeIds }));
    const conclusionId = await closeWithConclusion(server, last.id);
    await planAction(heads[0]!, conclusionId, "Connect all airports");

    const agendasOf = (file: any): any =>
      Object.fromEntries(file.roundTables.map((one: any) => [one.code, one.agenda]));
    const file = await nextOf(last.series);
    const [conclusion] = await server.sql<{ symbol: string; title: string }>(
      "SELECT symbol, title FROM recommendation WHERE id = $1",
      [conclusionId],
    );
    const unfinished = {
      title: conclusion!.title,
      titles: {},
      kind: "DISCUSSION",
      earlierConclusions: [conclusion!.symbol],
    };
    const training = { title: "Training for officers", titles: { fr: "Formation" }, kind: "DISCUSSION" };
    // The second African item originated from a theme, so it was only for the last edition.
    expect(agendasOf(file).AFR.slice(1)).toEqual([training]);
    expect(agendasOf(file).PL.at(-1)).toEqual(unfinished);

    // A conclusion that came from one region returns to its round table.
    await server.sql(
      `INSERT INTO recommendation_origin (recommendation_id, origin_id, position, relation, by_id)
       SELECT $1, r.id, 1, 'FORWARDED', p.id FROM recommendation r, participation p
       WHERE r.round_table_id = $2 AND p.conference_id = $3 ORDER BY r.number LIMIT 1`,
      [conclusionId, last.roundTableIds.get("africa"), last.id],
    );
    const regional = await nextOf(last.series);
    expect(agendasOf(regional).AFR.slice(1)).toEqual([unfinished, training]);
    await expectImportable(regional);
    const unknown = JSON.stringify(regional).replace(conclusion!.symbol, "HNCB/1/PLEN/R.1");
    const { data: refused } = await administrator.send(
      `mutation($file: String!) { importConference(input: { file: $file, dryRun: true }) { ... on ConferenceFileRejected { problems { path } } } }`,
      { file: unknown },
    );
    const path = `/roundTables/0/agenda/1/earlierConclusions/0`;
    expect(refused.importConference).toEqual({ problems: [{ path }] });

    const { id, codes } = await importConference(server, regional);
    const { data: imported } = await (
      await server.signIn(codes.get("secretariat")!)
    ).send(
      `query($id: ID!) { conference(id: $id) { earlierConclusions { symbol }
         roundTables { code agendaItems { title earlierConclusions { symbol title } } } } }`,
      { id },
    );
    expect(imported.conference.earlierConclusions).toEqual([{ symbol: conclusion!.symbol }]);
    const africa = imported.conference.roundTables.find(({ code }: any) => code === "AFR");
    expect(africa.agendaItems.map(({ earlierConclusions }: any) => earlierConclusions)).toEqual([[], [conclusion], []]);
  });

  it("copies only a conference that is closed, and continues the numbers of the others", async () => {
    const first = await buildConference(server, { series: "ENDED", canary: "Finished" });
    const running = await buildConference(server, { series: "ENDED", canary: "Private" });
    await openRoundTable(running, "africa", []);
    expect(await nextOf(first.series)).toBeUndefined();
    await close(first.id);
    const file = await nextOf(first.series);
    expect(file.conference.number).toBe(3);
    expect(JSON.stringify(file).match(/Finished|Private/g)).toContain("Finished");
    expect(JSON.stringify(file)).not.toContain("Private");
    await expectImportable(file);
  });

  // PostgreSQL knows the first only with the legacy zones of its system, and takes CET for a fixed offset.
  it.each([
    ["Asia/Calcutta", "+05:30", "2041-03-26T03:30:00.000Z"],
    ["CET", "+02:00", "2041-03-26T08:00:00.000Z"],
  ])("keeps the time of day in the zone %s, also if the clocks change in between", async (timeZone, offset, moved) => {
    const file = structuredClone(EXAMPLE);
    file.series.code = seriesCode(`Z${timeZone.slice(0, 3).toUpperCase()}`);
    Object.assign(file.conference, { timeZone, startsOn: "2040-03-27", endsOn: "2040-03-28" });
    for (const roundTable of file.roundTables) delete roundTable.startsAt;
    file.roundTables[0].startsAt = `2040-03-27T09:00:00${offset}`;
    await close((await importConference(server, file)).id);
    expect((await nextOf(file.series.code)).roundTables[0].startsAt).toBe(moved);
  });

  it("contains no people, texts and confidential round tables", async () => {
    const text = JSON.stringify(await lastEditions(administrator));
    for (const secret of ["Head of", "Envoy", "Grant frontline", "gauges show metres", "Confidential", "ACCEPTED"])
      expect([secret, text.includes(secret)]).toEqual([secret, false]);
  });

  it("is shown only to administrators", async () => {
    const viewers = await signInViewers(server);
    const shown = await Promise.all(people.map(async (person) => [person, await lastEditions(viewers.as[person])]));
    expect(shown).toEqual(people.map((person) => [person, null]));
  });

  it("includes all countries with their official names", async () => {
    const { data } = await administrator.send("{ countries { code alpha3 bureau name(locale: FR) } }");
    expect(data.countries.length).toBeGreaterThan(240);
    expect(data.countries).toContainEqual({ code: "ZM", alpha3: "ZMB", bureau: null, name: "Zambie" });
  });
});
