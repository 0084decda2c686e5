import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { type Person, signInViewers, type Viewers } from "../support/viewers.js";
import type { Client } from "../support/client.js";
import { eventsDuring } from "../support/events.js";
import { adopt, forward, openRegions, plenaryTexts, propose, type Regions } from "../support/plenary.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { structured } from "../support/structured-text.js";
import { recommendationOf } from "../support/texts.js";

const server = useServer();
let viewers: Viewers;
let regions: Regions;
let plenary: OpenRoundTable;
let chair: Client;
beforeAll(async () => {
  viewers = await signInViewers(server, { africanDelegations: 2 });
  regions = await openRegions(viewers.conference);
  plenary = await openRoundTable(viewers.conference, "plenary", ["head-zm", "head-ke", "head-ca"]);
  chair = plenary.chair;
});

const SHARED = { kind: "OPERATIVE", text: "Members share notices within the hour." };
const textOf = (name: string): object => ({
  title: `${name} text`,
  paragraphs: [
    { kind: "PREAMBULAR", text: `Recalling ${name} practice,` },
    { kind: "OPERATIVE", text: `${name} members open a desk.` },
    SHARED,
  ],
});

/** Proposes two texts in the plenary that have one paragraph in common. */
const proposeTwo = async (): Promise<string[]> => [
  await propose(plenary, "head-zm", textOf("African")),
  await propose(plenary, "head-ca", textOf("American")),
];

const merge = (client: Client, input: object, fields = "recommendation { id symbol }"): Promise<any> =>
  client.mutate("mergeRecommendations", { agendaItemId: plenary.agendaItemId, title: "One text", ...input }, fields);

const paragraphIdsOf = async (id: string): Promise<string[]> => {
  const { currentVersion } = await recommendationOf(chair, id, "currentVersion { paragraphs { paragraphId } }");
  return currentVersion.paragraphs.map((one: any) => one.paragraphId);
};

const translate = (recommendationId: string, locale: string, isConformed = true): Promise<any> =>
  viewers.as.secretariat.mutate("fileTranslation", {
    recommendationId,
    expectedVersion: 1,
    locale,
    isConformed,
    text: `${locale} a\n\n${locale} b\n\n${locale} c`,
  });

describe("merging texts in the plenary", () => {
  it("is allowed to the chair of the plenary; people who are not admitted there get NotFound", async () => {
    const recommendationIds = await proposeTwo();
    const expected: Partial<Record<Person, string>> = {
      "secretariat of another conference": "NotFound",
      "facilitator of another region": "NotFound",
      facilitator: "NotFound",
      delegate: "NotEntitled",
      "observer of the plenary": "NotEntitled",
    };
    const answers = Object.keys(expected).map(async (person) => {
      const { __typename } = await merge(viewers.as[person as Person], { recommendationIds });
      return [person, __typename];
    });
    expect(Object.fromEntries(await Promise.all(answers))).toEqual(expected);
  });

  it("is rejected for a deferred agenda item", async () => {
    const recommendationIds = await proposeTwo();
    const [item] = await server.sql(
      "UPDATE agenda_item SET state = 'DEFERRED' WHERE round_table_id = $1 AND id <> $2 RETURNING id",
      [plenary.id, plenary.agendaItemId],
    );
    expect(await merge(chair, { recommendationIds, agendaItemId: item.id })).toMatchObject({
      code: "INVALID_STATE",
      message: expect.stringContaining("DEFERRED"),
    });
  });

  it("is rejected for texts of a region", async () => {
    const { africa } = regions;
    const recommendationIds = [
      await propose(africa, "head-zm", { title: "A", text: "A" }),
      await propose(africa, "head-ke", { title: "B", text: "B" }),
    ];
    expect(await merge(viewers.as.facilitator, { agendaItemId: africa.agendaItemId, recommendationIds })).toMatchObject(
      {
        __typename: "InvalidState",
      },
    );
    expect(await merge(chair, { recommendationIds })).toMatchObject({ __typename: "NotFound" });
  });

  it("requires 2 to 20 different texts, and accepts only paragraphs of these texts, in their order", async () => {
    const [one, two] = await proposeTwo();
    const paragraphIds = await paragraphIdsOf(one!);
    for (const [reason, input] of [
      ["VALUE_OUT_OF_RANGE", { recommendationIds: [one] }],
      ["VALUE_REPEATED", { recommendationIds: [one, one] }],
      ["VALUE_OUT_OF_RANGE", { recommendationIds: [] }],
      ["VALUE_OUT_OF_RANGE", { recommendationIds: Array.from({ length: 21 }, () => randomUUID()) }],
      ["VALUE_MISSING", { recommendationIds: [one, two], paragraphIds: [] }],
      ["VALUE_UNKNOWN", { recommendationIds: [one, two], paragraphIds: [two] }],
      ["PARAGRAPH_ORDER", { recommendationIds: [one, two], paragraphIds: [paragraphIds[1], paragraphIds[0]] }],
      ["VALUE_MISSING", { recommendationIds: [one, two], title: " " }],
      ["NOT_CONFORMED", { recommendationIds: [one, two], locale: "FR" }],
    ] as const)
      expect([input, await merge(chair, input)]).toMatchObject([input, { __typename: "InvalidInput", reason }]);
    expect(await merge(chair, { recommendationIds: [one, plenary.agendaItemId] })).toMatchObject({
      __typename: "NotFound",
    });
  });

  it("creates one text that contains each common paragraph once, with origins that lead back to the regions", async () => {
    const forwarded: string[] = [];
    for (const [roundTable, ref, name] of [
      [regions.africa, "head-zm", "African"],
      [regions.americas, "head-ca", "American"],
    ] as const) {
      const id = await propose(roundTable, ref, textOf(name));
      await adopt(roundTable, id);
      forwarded.push(await forward(regions, roundTable, id));
    }
    const { recommendation } = await merge(chair, { recommendationIds: forwarded.toReversed() });
    const merged = await recommendationOf(
      viewers.as.secretariat,
      recommendation.id,
      `state title symbol sponsors { delegation { country { code } } } origins { title relation }
       lineage { ancestors { depth relation bodyTitle } }
       currentVersion { paragraphs { text origins { number step { symbol depth } } } }`,
    );
    expect(merged).toMatchObject({ state: "PROPOSED", title: "One text" });
    expect(merged.sponsors.map((one: any) => one.delegation.country.code)).toEqual(["CA", "ZM"]);
    expect(merged.origins).toEqual([
      { title: "American text", relation: "MERGED" },
      { title: "African text", relation: "MERGED" },
    ]);
    expect(merged.lineage.ancestors.map((step: any) => `${step.depth} ${step.relation} ${step.bodyTitle}`)).toEqual([
      "1 MERGED Plenary",
      "1 MERGED Plenary",
      "2 FORWARDED Americas",
      "2 FORWARDED Africa",
    ]);
    const { paragraphs } = merged.currentVersion;
    expect(paragraphs.map((paragraph: any) => paragraph.text)).toEqual([
      "Recalling American practice,",
      "Recalling African practice,",
      "American members open a desk.",
      SHARED.text,
      "African members open a desk.",
    ]);
    const originsOfShared = paragraphs[3].origins.map(
      ({ number, step }: any) => `${step.depth} ${number} ${step.symbol.split("/")[2]}`,
    );
    expect(originsOfShared).toEqual(["1 2 PL", "1 2 PL", "2 2 AME", "2 2 AFR"]);
    for (const id of forwarded)
      expect(await recommendationOf(chair, id, "state derived { symbol relation recommendation { id } }")).toEqual({
        state: "MERGED",
        derived: [{ symbol: merged.symbol, relation: "MERGED", recommendation: { id: recommendation.id } }],
      });
  });

  it("keeps sub-paragraphs with their paragraph and annexes at the end", async () => {
    const recommendationIds = [
      await propose(plenary, "head-zm", { title: "A", paragraphs: structured("Asks:", "- yearly", "@ Plan", "Meet.") }),
      await propose(plenary, "head-ca", { title: "B", paragraphs: structured("Urges:", "- yearly", "Meet.") }),
    ];
    const [a, b] = await Promise.all(recommendationIds.map(paragraphIdsOf));
    for (const paragraphIds of [[a![0], b![1]], [a![1]], [a![2], a![3], b![2]], [a![3]]])
      expect(await merge(chair, { recommendationIds, paragraphIds })).toMatchObject({
        __typename: "InvalidInput",
        message: expect.stringContaining("would belong to another paragraph or annex"),
      });
    const fields = "recommendation { currentVersion { paragraphs { label text origins { number } } } }";
    const { paragraphs } = (await merge(chair, { recommendationIds }, fields)).recommendation.currentVersion;
    expect(paragraphs.map((one: any) => `${one.label} ${one.text} ← ${one.origins[0].number}`)).toEqual([
      "1. Asks: ← 1",
      "(a) yearly ← 1 (a)",
      "2. Urges: ← 1",
      "(a) yearly ← 1 (a)",
      "3. Meet. ← 2",
      "Annex Plan ← null",
      "1. Meet. ← I/1",
    ]);
  });

  it("does not call a language checked before the new title is translated", async () => {
    const recommendationIds = await proposeTwo();
    await Promise.all(recommendationIds.map((id) => translate(id, "FR")));
    const { id } = (await merge(chair, { recommendationIds })).recommendation;
    const french = async (): Promise<object> => {
      const fields = `currentVersion { text(locale: FR) languages { locale conformity isChecked } }`;
      const { text, languages } = (await recommendationOf(chair, id, fields)).currentVersion;
      return { text, ...languages.find(({ locale }: any) => locale === "FR") };
    };
    const { text, ...before }: any = await french();
    expect(before).toEqual({ locale: "FR", conformity: "CONFORMED", isChecked: false });
    const translation = { recommendationId: id, expectedVersion: 1, locale: "FR", isConformed: true, text };
    await viewers.as.secretariat.mutate("fileTranslation", { ...translation, title: "Un texte" });
    expect(await french()).toMatchObject({ isChecked: true });
  });

  it("puts the chosen paragraphs in their order, loses none, and keeps all texts as origins", async () => {
    const [one, two] = await proposeTwo();
    const [ofOne, ofTwo] = [await paragraphIdsOf(one!), await paragraphIdsOf(two!)];
    const chosen = { recommendationIds: [one, two], paragraphIds: [ofTwo[0], ofOne[2], ofTwo[2], ofTwo[1]] };
    expect(await merge(chair, chosen)).toMatchObject({ reason: "VALUE_MISSING" });
    const { recommendation } = await merge(
      chair,
      {
        ...chosen,
        alternatives: [
          { paragraphId: ofOne[0], insteadOfId: ofTwo[0] },
          { paragraphId: ofOne[1], insteadOfId: ofTwo[1] },
        ],
      },
      "recommendation { origins { symbol } currentVersion { paragraphs { text } } }",
    );
    expect(recommendation.origins).toHaveLength(2);
    expect(recommendation.currentVersion.paragraphs.map((paragraph: any) => paragraph.text)).toEqual([
      "Recalling American practice,",
      SHARED.text,
      "American members open a desk.",
    ]);
  });

  it("marks a language as conformed only if every paragraph is, and no ballot can open before that", async () => {
    const [one, two] = await proposeTwo();
    await Promise.all([translate(one!, "FR"), translate(two!, "FR")]);
    await Promise.all([translate(one!, "ES"), translate(two!, "ES", false)]);
    await translate(one!, "AR");
    const { recommendation } = await merge(
      chair,
      { recommendationIds: [one, two] },
      "recommendation { id currentVersion { languages { locale conformity missingParagraphs { text } } } }",
    );
    const languages = recommendation.currentVersion.languages.map(({ locale, conformity, missingParagraphs }: any) => [
      locale,
      [conformity, missingParagraphs.length],
    ]);
    expect(Object.fromEntries(languages)).toEqual({
      AR: [null, 2],
      EN: ["ORIGINAL", 0],
      ES: ["DRAFT", 0],
      FR: ["CONFORMED", 0],
    });
    expect(await chair.execute("OpenBallot", { recommendationId: recommendation.id })).toMatchObject({
      __typename: "LanguageGateClosed",
      message: expect.stringContaining("ES"),
    });
  });

  it("is rejected if a text has another version than the one that the user has seen", async () => {
    const recommendationIds = await proposeTwo();
    const canada = plenary.heads.get("head-ca")!;
    const revision = { recommendationId: recommendationIds[1], expectedVersion: 1, text: "Nobody has read this." };
    await canada.mutate("reviseRecommendation", revision);
    expect(await merge(chair, { recommendationIds, expectedVersions: [1, 1] })).toMatchObject({
      __typename: "StaleVersion",
      objects: [{ id: recommendationIds[1] }],
    });
    expect(await merge(chair, { recommendationIds, expectedVersions: [1] })).toMatchObject({
      __typename: "InvalidInput",
    });
    expect(await merge(chair, { recommendationIds, expectedVersions: [1, 2] })).toMatchObject({
      __typename: "MergeRecommendationsSuccess",
    });
  });

  it("is rejected while one of the texts has an amendment or a ballot, and after one was decided", async () => {
    const recommendationIds = await proposeTwo();
    const [one, two] = recommendationIds as [string, string];
    const errorMessage = async (): Promise<string> => {
      const answer = await merge(chair, { recommendationIds });
      expect(answer.__typename).toBe("InvalidState");
      return answer.message as string;
    };
    const kenya = plenary.heads.get("head-ke")!;
    const [, paragraphId] = await paragraphIdsOf(one);
    const { amendment } = await kenya.mutate(
      "proposeAmendment",
      { recommendationId: one, expectedVersion: 1, kind: "REPLACE", paragraphId, text: "Otherwise." },
      "amendment { id }",
    );
    expect(await errorMessage()).toContain("amendments");
    await kenya.mutate("withdrawAmendment", { amendmentId: amendment.id });
    await Promise.all(["AR", "FR", "ES"].map((locale) => translate(two, locale)));
    const { ballot } = await chair.execute("OpenBallot", { recommendationId: two, tallyVisibility: "HIDDEN" });
    expect(await errorMessage()).toContain("ballot");
    await kenya.execute("CastVote", { ballotId: ballot.id, choice: "FOR" });
    await chair.execute("CloseBallot", { ballotId: ballot.id });
    expect(await errorMessage()).toContain("ballot");
    await chair.mutate("declareDecision", { ballotId: ballot.id });
    expect(await errorMessage()).toContain("ADOPTED");
  });

  it("happens once: a retry with the same idempotency key returns the first result, other attempts are rejected", async () => {
    const recommendationIds = await proposeTwo();
    const input = { recommendationIds, idempotencyKey: `merge-${recommendationIds[0]}` };
    const first = await merge(chair, input);
    expect(first.__typename).toBe("MergeRecommendationsSuccess");
    expect(await merge(chair, input)).toEqual(first);
    expect(await merge(chair, { ...input, title: "Another" })).toMatchObject({ __typename: "IdempotencyConflict" });
    expect(await merge(chair, { recommendationIds })).toMatchObject({ __typename: "InvalidState" });
  });

  it("happens once even if several people request it at the same moment, and publishes one event", async () => {
    const recommendationIds = await proposeTwo();
    const before = (await plenaryTexts(regions)).length;
    const input = { recommendationIds, idempotencyKey: `race-${recommendationIds[0]}` };
    const mergeTogether = async () => {
      const [chairs, secretariats] = await Promise.all([
        Promise.all([merge(chair, input), merge(chair, input)]),
        merge(viewers.as.secretariat, { recommendationIds }),
      ]);
      // One of the requests succeeds. The chair's two requests have the same idempotency key, so they return the same
      // result.
      expect(chairs[0]).toEqual(chairs[1]);
      expect([chairs[0].__typename, secretariats.__typename].sort()).toEqual([
        "InvalidState",
        "MergeRecommendationsSuccess",
      ]);
    };
    const selection = "... on RecommendationsMergedEvent { recommendation { title } sources { id state } }";
    expect(await eventsDuring(plenary, mergeTogether, selection, viewers.as["observer of the plenary"])).toEqual([
      {
        __typename: "RecommendationsMergedEvent",
        recommendation: { title: "One text" },
        sources: recommendationIds.map((id) => ({ id, state: "MERGED" })),
      },
    ]);
    expect((await plenaryTexts(regions)).length).toBe(before + 1);
  });
});
