import { expect, it } from "@jest/globals";
import { seriesCode } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { voteAndDeclare } from "../support/motions.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { propose } from "../support/plenary.js";
import { recountAfter } from "../support/recount.js";
import { openSecretBallot } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";
import { buildStructure, change, outcomeOf, read } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
const DAY = 86_400_000;
const BEGUN = Date.now();
const inDays = (days: number): string => new Date(BEGUN + days * DAY).toISOString().slice(0, 10);

it("corrects titles, and a series that is named after its conference follows", async () => {
  const input = { title: "Rivre Commission", seriesCode: seriesCode("RIV"), city: "Lusaka", theme: "Floods" };
  const created = await change(await server.administrator(), "createConference", input, "accessCode conference { id }");
  const secretariat = await server.signIn(created.accessCode);
  const changes = {
    conferenceId: created.conference.id,
    title: "River Commission",
    titleTranslations: [{ locale: "FR", text: "Commission du fleuve" }],
    theme: null,
    seriesCode: seriesCode("RIVER"),
    number: 7,
  };
  const fields =
    "conference { title fr: title(locale: FR) es: title(locale: ES) theme city number seriesTitle series { code title } }";
  const { title } = changes;
  expect((await change(secretariat, "changeConference", changes, fields)).conference).toEqual({
    title,
    fr: "Commission du fleuve",
    es: title,
    theme: null,
    city: "Lusaka",
    number: 7,
    seriesTitle: title,
    series: { code: changes.seriesCode, title },
  });
  const next = await change(
    await server.administrator(),
    "createConference",
    { title: "Next", seriesCode: changes.seriesCode },
    "conference { number }",
  );
  expect(next.conference.number).toBe(8);
  expect(await outcomeOf(secretariat, "changeConference", { conferenceId: changes.conferenceId, number: 9 })).toBe(
    "SYMBOLS_FIXED number",
  );
});

it("corrects the title of a series from one edition on", async () => {
  const code = seriesCode("LAKE");
  const create = async (): Promise<(input: object) => Promise<unknown>> => {
    const input = { title: "Laeks", seriesCode: code };
    const created = await change(
      await server.administrator(),
      "createConference",
      input,
      "accessCode conference { id }",
    );
    const secretariat = await server.signIn(created.accessCode);
    return async (values) => {
      const input = { conferenceId: created.conference.id, ...values };
      const { conference } = await change(
        secretariat,
        "changeConference",
        input,
        "conference { seriesTitle series { title } }",
      );
      return [conference.seriesTitle, conference.series.title];
    };
  };
  const [first, second] = [await create(), await create()];
  expect(await second({ title: "Second meeting" })).toEqual(["Laeks", "Laeks"]);
  expect(await second({ seriesTitle: "Great Lakes" })).toEqual(["Great Lakes", "Great Lakes"]);
  expect(await first({})).toEqual(["Laeks", "Great Lakes"]);
  expect(await first({ seriesTitle: "Lakes" })).toEqual(["Lakes", "Great Lakes"]);
});

it("a title that SQL has stored for conclusions before their publication is not published unnoticed", async () => {
  const { conference, conferenceId, secretariat } = await buildStructure(server);
  await change(secretariat, "changeRules", { conferenceId, bodies: [{ hasLanguageGate: false }] });
  const plenary = await openRoundTable(conference, "plenary");
  await voteAndDeclare(plenary, await openBallot(plenary), ["FOR"]);
  const recommendationIds = [plenary.recommendationId];
  await change(secretariat, "arrangeConclusions", {
    conferenceId,
    expectedVersion: 0,
    preamble: [],
    recommendationIds,
  });
  await server.sql("UPDATE conference SET conclusions_title = 'Forged' WHERE id = $1", [conferenceId]);
  const shown = () => read(secretariat, "conference", conferenceId, "title conclusionsDocument { title isIntact }");
  const { title, conclusionsDocument } = await shown();
  expect(conclusionsDocument.title).toBe(title);
  await change(secretariat, "publishConclusions", { conferenceId });
  expect((await shown()).conclusionsDocument.isIntact).toBe(false);
  expect((await verifiedTrail(server, conferenceId)).findings).not.toEqual([]);
});

it("published conclusions keep their title and their hash, and then nothing is reopened", async () => {
  const { conference, conferenceId, secretariat, tables } = await buildStructure(server);
  await change(secretariat, "changeRules", { conferenceId, bodies: [{ hasLanguageGate: false }] });
  const plenary = await openRoundTable(conference, "plenary");
  await voteAndDeclare(plenary, await openBallot(plenary), ["FOR"]);
  await change(secretariat, "arrangeConclusions", {
    conferenceId,
    expectedVersion: 0,
    preamble: [],
    recommendationIds: [plenary.recommendationId],
  });
  await change(secretariat, "publishConclusions", { conferenceId });
  await change(secretariat, "closeRoundTable", { roundTableId: tables.plenary });
  await change(secretariat, "closeConference", { conferenceId });
  for (const title of ["Corrected", "Corrected again"])
    await change(secretariat, "changeConference", { conferenceId, title });
  expect(await read(secretariat, "conference", conferenceId, "title conclusionsDocument { isIntact }")).toEqual({
    title: "Corrected again",
    conclusionsDocument: { isIntact: true },
  });
  expect(await outcomeOf(secretariat, "reopenConference", { conferenceId, reason: "More" })).toBe(
    "CONCLUSIONS_PUBLISHED",
  );
  expect(await outcomeOf(secretariat, "reopenRoundTable", { roundTableId: tables.plenary, reason: "More" })).toBe(
    "CONCLUSIONS_PUBLISHED",
  );
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
});

it("a conference stays closed once a country has planned an action on its conclusions", async () => {
  const { conference, conferenceId, secretariat, tables } = await buildStructure(server);
  await change(secretariat, "changeRules", { conferenceId, bodies: [{ hasLanguageGate: false }] });
  const plenary = await openRoundTable(conference, "plenary");
  await voteAndDeclare(plenary, await openBallot(plenary), ["FOR"]);
  await change(secretariat, "closeRoundTable", { roundTableId: tables.plenary });
  await change(secretariat, "closeConference", { conferenceId });
  const head = plenary.heads.get("head-zm")!;
  await change(head, "planAction", { conclusionId: plenary.recommendationId, text: "Train", agency: "Police" });
  expect(await outcomeOf(secretariat, "reopenConference", { conferenceId, reason: "More" })).toBe(
    "CONCLUSIONS_FOLLOWED_UP",
  );
});

it("sittings keep their clock times when the dates or the time zone change", async () => {
  const { conference, conferenceId, secretariat } = await buildStructure(server);
  const move = async (input: object) => {
    const fields = "consequences { movedDayCount outlyingSittingCount } conference { sittings { startsAt } }";
    const result = await change(secretariat, "changeConference", { conferenceId, ...input }, fields);
    return [
      result.conference.sittings[0].startsAt,
      result.consequences.movedDayCount,
      result.consequences.outlyingSittingCount > 0,
    ];
  };
  expect(await move({ startsOn: "2019-04-08" })).toEqual(["2019-04-09T07:00:00.000Z", 0, false]);
  const africa = await openRoundTable(conference);
  const events = await eventsDuring(africa, async () => {
    expect(await move({ startsOn: "2019-12-02", endsOn: "2019-12-05" })).toEqual([
      "2019-12-03T08:00:00.000Z",
      238,
      false,
    ]);
  });
  expect(events).toEqual([{ __typename: "ProgrammeChangedEvent" }, { __typename: "ConferenceChangedEvent" }]);
  expect(await move({ timeZone: "Africa/Nairobi" })).toEqual(["2019-12-03T06:00:00.000Z", 0, false]);
  expect(await move({ startsOn: "2020-01-06", endsOn: "2020-01-07", moveSittingsByDays: 0 })).toEqual([
    "2019-12-03T06:00:00.000Z",
    0,
    true,
  ]);
});

it("codes that last for the conference follow its end, and a mistyped date locks nobody out", async () => {
  const { conferenceId, secretariat, delegations } = await buildStructure(server);
  const moveTo = (day: string) => change(secretariat, "changeConference", { conferenceId, startsOn: day, endsOn: day });
  await moveTo(inDays(40));
  const { participationId } = delegations.get("zm")!.delegates.get("head")!;
  const issue = async (days: number): Promise<string> =>
    (
      await change(
        secretariat,
        "issueAccessCode",
        { participationId, expiresAt: new Date(Date.now() + days * DAY) },
        "accessCodeId",
      )
    ).accessCodeId;
  const revoked = await issue(47);
  await change(secretariat, "revokeAccessCodes", { participationId });
  const ids = [await issue(47), await issue(2), await issue(300), revoked];
  const daysLeft = async () =>
    (
      await server.sql(
        "SELECT round(extract(epoch FROM expires_at - now()) / 86400)::int AS days FROM access_code WHERE id = ANY($1) ORDER BY array_position($1, id)",
        [ids],
      )
    ).map(({ days }) => days);
  await moveTo(inDays(140));
  expect(await daysLeft()).toEqual([147, 2, 300, 47]);
  await moveTo(inDays(60));
  expect(await daysLeft()).toEqual([67, 2, 300, 47]);
  await moveTo(inDays(-300));
  expect(await daysLeft()).toEqual([14, 2, 300, 47]);
  await moveTo(inDays(60));
  expect((await daysLeft())[0]).toBe(74);
});

it("warns of the texts that a new language keeps from their vote, and sorts the delegations by the new main language", async () => {
  const { conferenceId, secretariat } = await buildStructure(server);
  const setLanguages = async (workingLanguages: string[]) =>
    (
      await change(
        secretariat,
        "changeConference",
        { conferenceId, workingLanguages },
        "consequences { untranslatedTextCount }",
      )
    ).consequences.untranslatedTextCount;
  expect([await setLanguages(["EN"]), await setLanguages(["EN", "FR"])]).toEqual([0, 1]);
  await change(secretariat, "changeRules", { conferenceId, alphabeticalOrder: "FR" });
  const { delegations } = await read(secretariat, "conference", conferenceId, "delegations { country { code } }");
  expect(delegations.map(({ country }: any) => country.code)).toEqual(["CA", "US", "KE", "NG", "ZM"]);
});

it("new rules apply to later questions, and a further round keeps those of the first", async () => {
  const { conference, conferenceId, secretariat } = await buildStructure(server);
  await change(secretariat, "changeRules", { conferenceId, rounds: { maximum: 2, after: ["TIE"] } });
  const africa = await openRoundTable(conference);
  const firstId = await openBallot(africa);
  await voteAndDeclare(africa, firstId, ["FOR", "AGAINST"]);
  const first = (await read(secretariat, "conference", conferenceId, "ruleSet { id version }")).ruleSet;

  const input = {
    conferenceId,
    bodies: [{ majority: "TWO_THIRDS", majorities: ["TWO_THIRDS"] }],
    rounds: { maximum: 1 },
    quorum: { number: 3 },
  };
  const fields = "ruleSet { version quorum { number } } consequences { roundTables { quorum { requiredCount } } }";
  const tried = await change(secretariat, "changeRules", { ...input, dryRun: true }, fields);
  expect(tried.ruleSet).toEqual({ version: first.version + 1, quorum: { number: 3 } });
  const events = await eventsDuring(africa, async () =>
    expect(await change(secretariat, "changeRules", input, fields)).toEqual(tried),
  );
  expect(events).toEqual([{ __typename: "RulesChangedEvent" }]);

  const againId = await openBallot(africa);
  await voteAndDeclare(africa, againId, ["FOR", "FOR", "AGAINST"]);
  const laterId = await openBallot({
    ...africa,
    recommendationId: await propose(africa, "head-zm", { title: "Later", text: "Urges." }),
  });
  await voteAndDeclare(africa, laterId, ["FOR"]);
  const terms = (id: string) => read(secretariat, "ballot", id, "majority round");
  expect([await terms(againId), await terms(laterId)]).toEqual([
    { majority: "SIMPLE", round: 2 },
    { majority: "TWO_THIRDS", round: 1 },
  ]);
  expect(await read(africa.chair, "node", first.id, "__typename")).toEqual({ __typename: "RuleSet" });
  expect((await recountAfter(server, conferenceId)).findings).toEqual([]);
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
});

it("a new majority replaces those for single questions and their source", async () => {
  const { conferenceId, secretariat } = await buildStructure(server);
  const input = { conferenceId, basedOn: "ROTUNDA-HNCB", bodies: [{ kind: "PLENARY", majority: "UNANIMITY" }] };
  const { ruleSet } = await change(
    secretariat,
    "changeRules",
    input,
    "ruleSet { code bodies { kind questions { majority } } citations { topic } }",
  );
  const majorities = Object.fromEntries(
    ruleSet.bodies.map(({ kind, questions }: any) => [kind, questions[0].majority]),
  );
  expect(majorities).toMatchObject({ PLENARY: "UNANIMITY", REGIONAL: "SIMPLE" });
  expect(ruleSet.citations).toContainEqual({ topic: "quorum" });
  expect(ruleSet.citations).not.toContainEqual({ topic: "majority" });
});

it("after a secret ballot, its disclosure can only become stricter", async () => {
  const { conference, conferenceId, secretariat } = await buildStructure(server);
  const set = (disclosure: object) => outcomeOf(secretariat, "changeRules", { conferenceId, disclosure });
  expect(await set({ minimumPapers: 5 })).toBe("OK");
  const africa = await openRoundTable(conference);
  await voteAndDeclare(africa, (await openSecretBallot(africa)).ballotId, []);
  for (const [field, value] of Object.entries({
    minimumPapers: 4,
    hideUnanimity: false,
    minimumDissent: 2,
    repeatDifference: -1,
  }))
    expect(await set({ [field]: value })).toBe(`DISCLOSURE_ONLY_STRICTER disclosure.${field}`);
  expect(await set({ minimumPapers: 12 })).toBe("OK");
});

it("a sitting that has taken place keeps its day, and a code for its last evening follows a longer conference", async () => {
  const { conference, conferenceId, secretariat, tables, delegations } = await buildStructure(server);
  const today = inDays(0);
  await change(secretariat, "changeConference", { conferenceId, startsOn: today, endsOn: inDays(1), timeZone: "UTC" });
  const { participationId } = delegations.get("zm")!.delegates.get("head")!;
  const expiresAt = new Date(`${inDays(1)}T18:30:00Z`);
  const { accessCodeId } = await change(secretariat, "issueAccessCode", { participationId, expiresAt }, "accessCodeId");
  const { programmeVersion: expectedVersion } = await read(secretariat, "conference", conferenceId, "programmeVersion");
  const startsAt = new Date(Date.now() - 600_000);
  const sittings = [tables.africa, tables.americas].map((roundTableId) => ({ roundTableId, startsAt }));
  await server.sql("UPDATE sitting SET is_cancelled = true WHERE conference_id = $1", [conferenceId]);
  const planned = await change(
    secretariat,
    "changeProgramme",
    { conferenceId, expectedVersion, sittings, acceptClashes: true },
    "sittings { id }",
  );
  await openRoundTable(conference);

  await change(secretariat, "changeConference", { conferenceId, endsOn: inDays(3), moveSittingsByDays: 2 });
  const movedDays = async ({ id }: any) =>
    (Date.parse((await read(secretariat, "node", id, "... on Sitting { startsAt }")).startsAt) - +startsAt) / DAY;
  expect([await movedDays(planned.sittings[0]), await movedDays(planned.sittings[1])]).toEqual([0, 2]);
  const [code] = await server.sql("SELECT expires_at FROM access_code WHERE id = $1", [accessCodeId]);
  expect(code.expires_at - +expiresAt).toBe(2 * DAY);
});
