import { createHash } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { people, signInViewers, type Viewers } from "../support/viewers.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { adopt, forward, propose } from "../support/plenary.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import { expectSuccess } from "../support/presentation.js";
import { verifiedTrail, waitForCompleteTrail } from "../support/verified-trail.js";

const DOCUMENT = `version title publishedAt hash preambles { locale text } preamble(locale: FR) text(locale: EN) french: text(locale: FR)
  items { number symbol title titles { locale text } french: title(locale: FR) text texts { locale text } origins paragraphs { kind number text } }`;

const PREAMBLE = [
  { locale: "FR", text: "La conférence conclut :" },
  { locale: "EN", text: "The conference concludes:" },
];

/** A conference whose plenary is open. */
interface Meeting {
  readonly conference: TestConference;
  /** The conference's number in its series. */
  readonly number: number;
  readonly plenary: OpenRoundTable;
  readonly secretariat: Client;
}

const server = useServer();
let conferences = 0;
/** People of a conference without conclusions and of another conference. */
let viewers: Viewers;
beforeAll(async () => {
  viewers = await signInViewers(server, { africanDelegations: 1, series: "CAST" });
});

/** Conclusions are published once per conference, so each test has its own. */
async function openPlenary(): Promise<Meeting> {
  const number = (conferences += 1);
  const conference = await buildConference(server, { africanDelegations: 1, number });
  const [plenary, secretariat] = await Promise.all([
    openRoundTable(conference, "plenary", ["head-ca", "head-us"]),
    conference.as("secretariat"),
  ]);
  return { conference, number, plenary, secretariat };
}

const text = (name: string): object => ({
  title: name,
  paragraphs: [
    { kind: "PREAMBULAR", text: `Recalling ${name},` },
    { kind: "OPERATIVE", text: `${name} is done.` },
  ],
});

/** Translates a text of the plenary into its other working languages, and its title into French. */
async function translate({ secretariat }: Meeting, recommendationId: string, title?: string): Promise<void> {
  await Promise.all(
    ["AR", "FR", "ES"].map((locale) =>
      secretariat.mutate("fileTranslation", {
        recommendationId,
        expectedVersion: 1,
        locale,
        text: `${locale} a\n\n${locale} b`,
        ...(locale === "FR" && { title }),
        isConformed: true,
      }),
    ),
  );
}

/** Has the plenary endorse a text of its own. Returns its id. */
async function endorseOwn(meeting: Meeting): Promise<string> {
  const id = await propose(meeting.plenary, "head-ca", text("A review"));
  await translate(meeting, id, "Le titre");
  await adopt(meeting.plenary, id);
  return id;
}

/** Has the plenary endorse a text that came from Africa. Returns its id. */
async function endorseFromAfrica(meeting: Meeting): Promise<string> {
  const africa = await openRoundTable(meeting.conference);
  const source = await propose(africa, "head-zm", text("A desk"));
  await adopt(africa, source);
  const { id: plenaryId, chair: plenaryChair } = meeting.plenary;
  const id = await forward({ plenaryId, plenaryChair }, africa, source);
  await translate(meeting, id);
  await adopt(meeting.plenary, id);
  return id;
}

const arrange = (client: Client, conferenceId: string, input: object): Promise<any> =>
  client.mutate(
    "arrangeConclusions",
    { conferenceId, preamble: [], expectedVersion: 0, ...input },
    `conclusions { ${DOCUMENT} }`,
  );
const publish = (client: Client, conferenceId: string, input: object = {}): Promise<any> =>
  client.mutate("publishConclusions", { conferenceId, ...input }, `conclusions { ${DOCUMENT} }`);
const read = async (client: Client, id: string): Promise<any> =>
  (
    await client.send(
      `query($id: ID!) { conference(id: $id) { conclusionsPublishedAt conclusions { symbol } conclusionsDocument { ${DOCUMENT} } } }`,
      { id },
    )
  ).data.conference;

describe("the conclusions of a conference", () => {
  it("are arranged and published only by the secretariat; people of other conferences get NotFound", async () => {
    const { id } = viewers.conference;
    for (const person of people.filter((one) => one !== "secretariat")) {
      const expected = { __typename: person.endsWith("another conference") ? "NotFound" : "NotEntitled" };
      const results = await Promise.all([
        arrange(viewers.as[person], id, { recommendationIds: [] }),
        publish(viewers.as[person], id),
      ]);
      expect([person, ...results]).toMatchObject([person, expected, expected]);
    }
  });

  it("contain only texts that the plenary endorsed, each text once, and one preamble per language", async () => {
    const meeting = await openPlenary();
    const { conference, plenary, secretariat } = meeting;
    const endorsed = await endorseOwn(meeting);
    expect(await recommendationOf(secretariat, endorsed, "state")).toEqual({ state: "ENDORSED" });
    const undecided = await propose(plenary, "head-us", text("Not decided"));
    const result = async (input: object): Promise<string> =>
      (await arrange(secretariat, conference.id, { recommendationIds: [endorsed], ...input })).__typename as string;
    expect(await result({ recommendationIds: [endorsed, endorsed] })).toBe("InvalidInput");
    expect(await result({ recommendationIds: [endorsed, undecided] })).toBe("InvalidState");
    const [regional] = await server.sql("SELECT id FROM recommendation WHERE round_table_id = $1 LIMIT 1", [
      conference.roundTableIds.get("africa"),
    ]);
    for (const id of [regional.id, plenary.agendaItemId, "nothing"])
      expect(await result({ recommendationIds: [endorsed, id] })).toBe("NotFound");
    for (const preamble of [
      ["First", "Second"].map((preambleText) => ({ locale: "EN", text: preambleText })),
      [{ locale: "EN", text: " " }],
      [{ locale: "EN", text: "x".repeat(20_001) }],
    ])
      expect(await result({ preamble })).toBe("InvalidInput");
    expect(await result({ expectedVersion: 1 })).toBe("StaleVersion");
    // None of these calls succeeded, so there is nothing to publish.
    expect(await publish(secretariat, conference.id)).toMatchObject({
      __typename: "InvalidState",
      message: expect.stringContaining("Nothing is arranged yet"),
    });
  });

  it("are a draft that only the secretariat sees and that it can change only with the number of the latest version", async () => {
    const meeting = await openPlenary();
    const { conference, number, secretariat } = meeting;
    const own = await endorseOwn(meeting);
    const fromAfrica = await endorseFromAfrica(meeting);
    const first = await arrange(secretariat, conference.id, { recommendationIds: [own] });
    expect(first.conclusions).toMatchObject({ version: 1, publishedAt: null, hash: null });
    expect(await publish(secretariat, conference.id)).toMatchObject({
      __typename: "InvalidState",
      message: expect.stringContaining("has no place yet"),
    });
    const second = { recommendationIds: [own, fromAfrica], preamble: PREAMBLE, expectedVersion: 1 };
    const both = await Promise.all([1, 2].map(() => arrange(secretariat, conference.id, second)));
    expect(both.map((result) => result.__typename).sort()).toEqual(["ArrangeConclusionsSuccess", "StaleVersion"]);
    expect(await publish(secretariat, conference.id, { expectedVersion: 1 })).toMatchObject({
      __typename: "StaleVersion",
    });

    const { conclusions, conclusionsDocument: draft } = await read(secretariat, conference.id);
    expect(conclusions).toEqual([]);
    expect(draft).toMatchObject({
      version: 2,
      publishedAt: null,
      hash: null,
      title: `Test conference ${number}`,
    });
    for (const ref of ["facilitator-africa", "head-zm", "observer-plenary", "rapporteur-africa"])
      expect(await read(await conference.as(ref), conference.id)).toEqual({
        conclusionsPublishedAt: null,
        conclusions: [],
        conclusionsDocument: null,
      });
    expect(await read(viewers.as["delegate of another conference"], conference.id)).toBeNull();

    // The document is one text, item by item, with the symbols of the regional texts behind the items.
    const [review, desk] = draft.items;
    expect(draft.items.map((item: any) => `${item.number} ${item.title}`)).toEqual(["1 A review", "2 A desk"]);
    const symbol = new RegExp(`^${conference.series}/${number}/AFR/R\\.\\d$`);
    expect([review.origins, desk.origins]).toEqual([[], [expect.stringMatching(symbol)]]);
    expect(desk.paragraphs).toEqual([
      { kind: "PREAMBULAR", number: null, text: "Recalling A desk," },
      { kind: "OPERATIVE", number: "1", text: "A desk is done." },
    ]);
    expect(draft.text).toBe(
      `Test conference ${number}\n\nThe conference concludes:\n\n1. ${review.symbol}: A review\n\nRecalling A review,\n\nA review is done.\n\n2. ${desk.symbol}: A desk\n\nRecalling A desk,\n\nA desk is done.`,
    );
    expect(draft.preamble).toBe("La conférence conclut :");
    expect(draft.french).toContain(": Le titre\n\nFR a\n\nFR b");
    expect(review).toMatchObject({
      french: "Le titre",
      titles: [
        { locale: "EN", text: "A review" },
        { locale: "FR", text: "Le titre" },
      ],
    });
  });

  it("name the texts that are still undecided, to the secretariat only", async () => {
    const { conference, plenary, secretariat } = await openPlenary();
    const africa = await openRoundTable(conference);
    await adopt(africa);
    const withdrawn = await propose(plenary, "head-ca", text("Withdrawn"));
    await plenary.heads.get("head-ca")!.mutate("withdrawRecommendation", { recommendationId: withdrawn });
    const undecidedFor = async (client: Client): Promise<{ id: string }[]> =>
      (
        await client.send("query ($id: ID!) { conference(id: $id) { undecidedRecommendations { id } } }", {
          id: conference.id,
        })
      ).data.conference.undecidedRecommendations;
    const undecided = await undecidedFor(secretariat);
    expect(undecided[0]).toEqual({ id: plenary.recommendationId });
    expect(undecided).toContainEqual({ id: africa.recommendationId });
    expect(undecided).not.toContainEqual({ id: withdrawn });
    expect(await undecidedFor(plenary.chair)).toBeNull();
    await arrange(secretariat, conference.id, { recommendationIds: [] });
    expect(await secretariat.mutate("publishConclusions", { conferenceId: conference.id })).toMatchObject({
      reason: "TEXTS_LEFT_OUT",
      objects: [{ id: africa.recommendationId }],
    });
    expect(
      await secretariat.mutate(
        "publishConclusions",
        { conferenceId: conference.id, leftOutIds: undecided.map(({ id }) => id) },
        "undecidedRecommendations { id }",
      ),
    ).toMatchObject({ undecidedRecommendations: undecided });
  });

  it("are not published while a ballot of the plenary is open or its decision is not declared", async () => {
    const meeting = await openPlenary();
    const { conference, plenary, secretariat } = meeting;
    const errorMessage = async (): Promise<string> => {
      const result = await publish(secretariat, conference.id);
      expect(result.__typename).toBe("InvalidState");
      return result.message as string;
    };
    await arrange(secretariat, conference.id, { recommendationIds: [] });
    const recommendationId = await propose(plenary, "head-us", text("Late"));
    await translate(meeting, recommendationId);
    const { ballot } = await plenary.chair.execute("OpenBallot", { recommendationId, tallyVisibility: "HIDDEN" });
    expect(await errorMessage()).toMatch(/ballot/);
    await plenary.heads.get("head-us")!.execute("CastVote", { ballotId: ballot.id, choice: "FOR" });
    await plenary.chair.execute("CloseBallot", { ballotId: ballot.id });
    expect(await errorMessage()).toContain("not declared yet");
    await plenary.chair.mutate("declareDecision", { ballotId: ballot.id });
    expect(await errorMessage()).toContain("has no place yet");
  });

  it("are published once, for all participants, with a hash that everyone can compute again", async () => {
    const meeting = await openPlenary();
    const { conference, number, plenary, secretariat } = meeting;
    const recommendationIds = [await endorseOwn(meeting), await endorseFromAfrica(meeting)];
    await arrange(secretariat, conference.id, { recommendationIds, preamble: PREAMBLE });
    const published: any[] = [];
    const publishTwice = async () => {
      published.push(
        ...(await Promise.all([1, 2].map(() => publish(secretariat, conference.id, { expectedVersion: 1 })))),
      );
    };
    const selection = "... on ConclusionsPublishedEvent { conclusions { hash items { symbol } } }";
    const events = await eventsDuring(plenary, publishTwice, selection);
    const [one, other] = published;
    expect(one).toEqual(other);
    expect(one).toMatchObject({ __typename: "PublishConclusionsSuccess" });
    const { conclusions } = one;
    expect(conclusions.publishedAt).not.toBeNull();
    const document = {
      items: conclusions.items.map((item: any) => ({
        number: item.number,
        origins: item.origins,
        symbol: item.symbol,
        texts: item.texts.map((each: any) => ({ locale: each.locale, text: each.text })),
        title: item.title,
        ...(item.titles.length > 1 ? { titles: item.titles } : {}),
      })),
      number,
      preamble: conclusions.preambles,
      series: conference.series,
      title: conclusions.title,
    };
    expect(conclusions.items.map((item: any) => item.titles.length)).toEqual([2, 1]);
    expect(conclusions.items[0].texts.map((each: any) => each.locale)).toEqual(["AR", "EN", "ES", "FR"]);
    expect(conclusions.hash).toBe(createHash("sha256").update(JSON.stringify(document)).digest("hex"));

    const symbols = conclusions.items.map(({ symbol }: any) => ({ symbol }));
    for (const ref of ["facilitator-africa", "head-zm", "observer-africa", "facilitator-americas", "secretariat"])
      expect(await read(await conference.as(ref), conference.id)).toEqual({
        conclusionsPublishedAt: conclusions.publishedAt,
        conclusions: symbols,
        conclusionsDocument: conclusions,
      });
    expect(await read(viewers.as["delegate of another conference"], conference.id)).toBeNull();

    expect(events).toEqual([
      { __typename: "ConclusionsPublishedEvent", conclusions: { hash: conclusions.hash, items: symbols } },
      { __typename: "ConferenceChangedEvent" },
    ]);
  });

  it("never change after their publication, and neither do the decisions behind them, not even by SQL", async () => {
    const meeting = await openPlenary();
    const { conference, plenary, secretariat } = meeting;
    const own = await endorseOwn(meeting);
    await arrange(secretariat, conference.id, { recommendationIds: [own], preamble: PREAMBLE });
    await publish(secretariat, conference.id);
    expect(await arrange(secretariat, conference.id, { recommendationIds: [own], expectedVersion: 1 })).toMatchObject({
      __typename: "InvalidState",
      message: expect.stringContaining("published"),
    });
    for (const statement of [
      "UPDATE conclusions SET hash = 'ab' WHERE conference_id = $1",
      "DELETE FROM conclusions WHERE conference_id = $1",
      "DELETE FROM conclusion_item WHERE conference_id = $1",
      "UPDATE conclusion_item SET position = 9 WHERE conference_id = $1",
      "UPDATE conclusion_preamble SET text = 'Other' WHERE conference_id = $1",
      "INSERT INTO conclusion_preamble SELECT conference_id, 'AR', 'x' FROM conclusions WHERE conference_id = $1",
    ])
      await expect(server.sql(statement, [conference.id])).rejects.toThrow(
        /append-only|are published|violates foreign key/,
      );
    // Other conferences share the table. If TRUNCATE were allowed, the division by zero would roll it back.
    await expect(server.sql("TRUNCATE conclusion_item; SELECT 1 / 0")).rejects.toThrow(/append-only|are published/);
    const [ballot] = await server.sql("SELECT id FROM ballot WHERE recommendation_id = $1", [own]);
    const annulment = { ballotId: ballot.id, reason: "The wrong text was on the screen." };
    expect(await plenary.chair.mutate("proposeAnnulment", annulment)).toMatchObject({
      __typename: "InvalidState",
      message: expect.stringContaining("published conclusions"),
    });
  });
});

describe("the list of adopted texts of a closed conference", () => {
  it("shows a translation only if it was marked as conformed", async () => {
    const { conference, plenary, secretariat } = await openPlenary();
    const id = await propose(plenary, "head-ca", { title: "A draft", text: "In English." });
    for (const [locale, isConformed] of [
      ["FR", false],
      ["ES", true],
      ["AR", true],
    ] as const)
      await secretariat.mutate("fileTranslation", {
        recommendationId: id,
        expectedVersion: 1,
        locale,
        text: `${locale} text`,
        isConformed,
      });
    await server.sql("UPDATE recommendation SET state = 'ADOPTED' WHERE id = $1", [id]);
    await server.sql("UPDATE conference SET state = 'CLOSED' WHERE id = $1", [conference.id]);
    const observer = await conference.as("observer-plenary");
    const { data } = await observer.send(
      "query($id: ID!) { conference(id: $id) { conclusions { id text fr: text(locale: FR) es: text(locale: ES) } } }",
      { id: conference.id },
    );
    expect(data.conference.conclusions).toEqual([{ id, text: "In English.", fr: null, es: "ES text" }]);
  });
});

it("records the conclusions of a conference whose plenary was cancelled", async () => {
  const {
    id: conferenceId,
    roundTableIds,
    as,
  } = await buildConference(server, { africanDelegations: 1, series: "OFF" });
  const secretariat = await as("secretariat");
  await expectSuccess(
    secretariat.mutate("cancelRoundTable", { roundTableId: roundTableIds.get("plenary"), reason: "A storm." }),
  );
  await waitForCompleteTrail(server, conferenceId);
  await expectSuccess(
    secretariat.mutate("arrangeConclusions", {
      conferenceId,
      expectedVersion: 0,
      recommendationIds: [],
      preamble: PREAMBLE,
    }),
  );
  await expectSuccess(secretariat.mutate("publishConclusions", { conferenceId }));
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
});
