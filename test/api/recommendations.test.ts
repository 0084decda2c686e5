import { createHash } from "node:crypto";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { rulesWith } from "../support/rules.js";
import { useServer } from "../support/server.js";
import { PARAGRAPHS, proposeText, recommendationOf } from "../support/texts.js";
import { copiedId, copyRows } from "../support/quotas.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
let secretariat: Client;
let [zambia, kenya, nigeria]: Client[] = [];
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3, furtherDelegates: ["ADVISER"] });
  [roundTable, secretariat] = await Promise.all([openRoundTable(conference), conference.as("secretariat")]);
  [zambia, kenya, nigeria] = conference.africanHeads.map((ref) => roundTable.heads.get(ref)!);
});

const paragraphs = (kind: string, ...texts: string[]) => texts.map((text) => ({ kind, text }));
const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");

/** Sends a mutation. Returns its domain error with the invalid field, or {} if it succeeded. */
async function errorOf(client: Client, mutation: string, input: object): Promise<object> {
  const type = mutation.charAt(0).toUpperCase() + mutation.slice(1);
  const query = `mutation ($input: ${type}Input!) { ${mutation}(input: $input) { ... on DomainError { code message } ... on InvalidInput { field } } }`;
  const { data, errors } = await client.send(query, { input });
  if (errors) throw new Error(JSON.stringify(errors));
  return data[mutation];
}

describe("a text", () => {
  it("can be proposed, sponsored and taken up only by delegations, and cannot be found by people of other round tables", async () => {
    const { id: recommendationId } = await proposeText(zambia!, roundTable.agendaItemId);
    const [americas, adviser] = await Promise.all(["facilitator-americas", "adviser-zm"].map(conference.as));
    for (const mutation of ["proposeDraft", "takeUpRecommendation", "sponsorRecommendation", "withdrawSponsorship"]) {
      expect(await americas!.mutate(mutation, { recommendationId })).toMatchObject({ code: "NOT_FOUND" });
      expect(await adviser!.mutate(mutation, { recommendationId })).toMatchObject({ code: "NOT_ENTITLED" });
      expect(await roundTable.chair.mutate(mutation, { recommendationId })).toMatchObject({ code: "NOT_ENTITLED" });
    }
    expect(await recommendationOf(americas!, recommendationId, "id")).toBeNull();
    // People who are not admitted do not learn what else is wrong with their input.
    for (const [mutation, input] of [
      ["reviseRecommendation", { recommendationId, expectedVersion: 1 }],
      ["fileTranslation", { recommendationId, expectedVersion: 1, locale: "FR", isConformed: true }],
      ["proposeAmendment", { recommendationId, expectedVersion: 1, kind: "ADD" }],
      ["proposeRecommendation", { agendaItemId: roundTable.agendaItemId, title: "T" }],
      ["draftRecommendation", { agendaItemId: roundTable.agendaItemId, title: "T" }],
    ] as const)
      expect(await americas!.mutate(mutation, input)).toMatchObject({ code: "NOT_FOUND" });
  });

  it("consists of paragraphs, of which the operative ones are numbered, and has hashes that everyone can compute again", async () => {
    const { id } = await proposeText(zambia!, roundTable.agendaItemId);
    const { currentVersion } = await recommendationOf(
      kenya!,
      id,
      "currentVersion { text hash paragraphsHash paragraphs { kind number text texts { locale text } } }",
    );
    const whole = PARAGRAPHS.map(({ text }) => text).join("\n\n");
    expect(currentVersion.text).toBe(whole);
    expect(currentVersion.paragraphs.map((one: any) => one.number)).toEqual([null, null, "1", "2", "3"]);
    expect(currentVersion.paragraphs[0].texts).toEqual([{ locale: "EN", text: PARAGRAPHS[0].text }]);
    expect(currentVersion.hash).toBe(sha256(JSON.stringify({ locale: "EN", text: whole, title: "Access" })));
    expect(currentVersion.paragraphsHash).toBe(sha256(JSON.stringify(PARAGRAPHS)));
  });

  it("is split into paragraphs at blank lines if it is sent as a single string", async () => {
    const { recommendation } = await zambia!.mutate(
      "proposeRecommendation",
      { agendaItemId: roundTable.agendaItemId, title: "T", text: "One.\r\n  \r\nTwo,\nstill two.\n\n\n\nThree." },
      "recommendation { currentVersion { text paragraphs { kind text } } }",
    );
    expect(recommendation.currentVersion).toEqual({
      text: "One.\n\nTwo,\nstill two.\n\nThree.",
      paragraphs: paragraphs("OPERATIVE", "One.", "Two,\nstill two.", "Three."),
    });
  });

  it.each<[string, object, string, string]>([
    ["without any text", {}, "text", "either"],
    ["as a whole and in paragraphs", { text: "x", paragraphs: paragraphs("OPERATIVE", "x") }, "text", "either"],
    ["without paragraphs", { paragraphs: [] }, "paragraphs", "empty"],
    ["with a blank line in a paragraph", { paragraphs: paragraphs("OPERATIVE", "a\n\nb") }, "paragraphs", "blank line"],
    [
      "with a preambular paragraph after an operative one",
      { paragraphs: [...paragraphs("OPERATIVE", "a"), ...paragraphs("PREAMBULAR", "b")] },
      "paragraphs",
      "before",
    ],
    ["with more than 1,000 paragraphs", { text: Array(1_001).fill("x").join("\n\n") }, "text", "1000"],
    [
      "with more than 300,000 characters",
      { paragraphs: paragraphs("OPERATIVE", "x".repeat(295_000), "y".repeat(5_001)) },
      "paragraphs",
      "300000",
    ],
  ])("is rejected %s", async (_case, input, field, messagePart) => {
    const proposal = { agendaItemId: roundTable.agendaItemId, title: "T", ...input };
    expect(await errorOf(zambia!, "proposeRecommendation", proposal)).toEqual({
      code: "INVALID_INPUT",
      field,
      message: expect.stringContaining(messagePart),
    });
  });

  it("is rejected under a closed or deferred agenda item", async () => {
    const { data } = await roundTable.chair.run("Room", { roundTableId: roundTable.id });
    // No other test uses the second item.
    const agendaItemId = data.roundTable.agendaItems[1].id;
    const { id: recommendationId } = await proposeText(zambia!, agendaItemId);
    await zambia!.mutate("withdrawRecommendation", { recommendationId });
    for (const state of ["CLOSED", "DEFERRED"]) {
      await server.sql("UPDATE agenda_item SET state = $2 WHERE id = $1", [agendaItemId, state]);
      const input = { agendaItemId, title: "T", text: "T." };
      const expected = { code: "INVALID_STATE", message: expect.stringContaining(state) };
      expect(await errorOf(zambia!, "proposeRecommendation", input)).toEqual(expected);
      expect(await errorOf(zambia!, "draftRecommendation", input)).toEqual(expected);
      expect(await zambia!.mutate("takeUpRecommendation", { recommendationId })).toMatchObject(expected);
    }
  });

  it("can be taken up by one other delegation after it was withdrawn", async () => {
    const { id: recommendationId } = await proposeText(zambia!, roundTable.agendaItemId);
    const { symbol } = await recommendationOf(kenya!, recommendationId, "symbol");
    const input = { recommendationId };
    expect(await kenya!.mutate("takeUpRecommendation", input)).toMatchObject({ code: "INVALID_STATE" });
    await zambia!.mutate("withdrawRecommendation", input);
    expect(await kenya!.mutate("sponsorRecommendation", input)).toMatchObject({ code: "INVALID_STATE" });
    const results = await Promise.all([kenya!, nigeria!].map((head) => head.mutate("takeUpRecommendation", input)));
    expect(results.map((one) => one.code ?? one.__typename).sort()).toEqual([
      "INVALID_STATE",
      "TakeUpRecommendationSuccess",
    ]);
    const found = await recommendationOf(
      roundTable.chair,
      recommendationId,
      "symbol state proposedBy { country { code } } sponsors { delegation { country { code } } }",
    );
    expect(found).toEqual({
      symbol,
      state: "PROPOSED",
      proposedBy: { country: { code: expect.stringMatching(/^(KE|NG)$/) } },
      sponsors: [{ delegation: found.proposedBy }],
    });
    expect(await zambia!.mutate("withdrawRecommendation", input)).toMatchObject({ code: "NOT_ENTITLED" });
  });
});

describe("a revision of a text", () => {
  it("keeps the ids of its paragraphs, and shows the differences word by word", async () => {
    const { id, paragraphIds } = await proposeText(zambia!, roundTable.agendaItemId);
    const [recalling, noting, first, second] = PARAGRAPHS;
    const revised = [
      noting,
      recalling,
      { kind: "OPERATIVE", text: "Recommends that all frontline officers have access to the databases." },
      second,
      { kind: "OPERATIVE", text: "Thanks the host." },
    ];
    const input = { recommendationId: id, expectedVersion: 1, paragraphs: revised };
    expect(await zambia!.mutate("reviseRecommendation", input)).toMatchObject({
      __typename: "ReviseRecommendationSuccess",
    });
    const { currentVersion } = await recommendationOf(
      roundTable.chair,
      id,
      `currentVersion { paragraphs { paragraphId } diff { change isMoved formerNumber paragraph { paragraphId number text } pieces { op text } }
        all: diff(since: 0) { change } }`,
    );
    const [one, two, three, four, five] = paragraphIds;
    expect(currentVersion.paragraphs.map((p: any) => p.paragraphId).slice(0, 4)).toEqual([two, one, three, four]);
    const shown = currentVersion.diff.map((d: any) => [
      d.change,
      d.isMoved,
      d.paragraph.paragraphId,
      d.paragraph.number,
    ]);
    expect(shown).toEqual([
      ["UNCHANGED", false, two, null],
      ["MOVED", true, one, null],
      ["CHANGED", false, three, "1"],
      ["UNCHANGED", false, four, "2"],
      ["REMOVED", false, five, null],
      ["ADDED", false, expect.any(String), "3"],
    ]);
    expect(currentVersion.diff[2].pieces).toEqual([
      { op: "EQUAL", text: "Recommends that " },
      { op: "INSERT", text: "all " },
      { op: "EQUAL", text: first.text.slice("Recommends that ".length) },
    ]);
    expect(currentVersion.diff[4]).toMatchObject({ formerNumber: "3", pieces: [{ op: "DELETE" }] });
    expect(new Set(currentVersion.all.map((d: any) => d.change))).toEqual(new Set(["ADDED"]));
    const { errors } = await roundTable.chair.send(
      "query R($id: ID!) { recommendation(id: $id) { currentVersion { diff(since: 2) { change } } } }",
      { id },
    );
    expect(errors?.[0]?.extensions.code).toBe("BAD_USER_INPUT");
  });

  it("is no longer compared word by word once long and different paragraphs have used up the budget", async () => {
    const { id: recommendationId } = await proposeText(zambia!, roundTable.agendaItemId);
    const longText = (seed: number) =>
      Array.from({ length: 20 }, () =>
        Array.from({ length: 490 }, (_, at) => String.fromCharCode(97 + ((at * seed + at ** 2) % 23))).join(" "),
      ).join("\n\n");
    for (let version = 1; version <= 4; version += 1) {
      const revision = {
        recommendationId,
        expectedVersion: version,
        text: `It starts with ${version} words.\n\n${longText(version)}\n\nIt ends with ${version} words.`,
      };
      await zambia!.mutate("reviseRecommendation", revision);
    }
    const aliases = ["a", "b", "c", "d", "e"].map((name) => `${name}: diff { change }`).join(" ");
    const { versions } = await recommendationOf(roundTable.chair, recommendationId, `versions { number ${aliases} }`);
    expect(versions).toHaveLength(5);
    const { currentVersion } = await recommendationOf(
      roundTable.chair,
      recommendationId,
      "currentVersion { diff { change pieces { op } } }",
    );
    const changed = currentVersion.diff.filter(({ change }: any) => change === "CHANGED");
    expect([changed[0], changed.at(-1)].map(({ pieces }) => pieces.map(({ op }: any) => op))).toEqual([
      ["EQUAL", "DELETE", "INSERT", "EQUAL"],
      ["DELETE", "INSERT"],
    ]);
  });

  it("is rejected after 100 versions", async () => {
    const { id } = await proposeText(zambia!, roundTable.agendaItemId);
    await copyRows(server, "recommendation_version", `r.recommendation_id = '${id}'`, [100, 100], {
      id: copiedId("r.id"),
      number: "n",
    });
    await server.sql("UPDATE recommendation SET current_version = 100 WHERE id = $1", [id]);
    const revision = { recommendationId: id, expectedVersion: 100, text: "Once more." };
    expect(await errorOf(zambia!, "reviseRecommendation", revision)).toEqual({
      code: "INVALID_STATE",
      message: expect.stringContaining("100 versions"),
    });
  });
});

describe("the translation of a text", () => {
  it("cannot change once it is conformed, but may be sent again", async () => {
    const { id: recommendationId, paragraphIds } = await proposeText(zambia!, roundTable.agendaItemId);
    const translation = { recommendationId, expectedVersion: 1, locale: "FR", isConformed: true };
    const file = (more: object) => errorOf(secretariat, "fileTranslation", { ...translation, ...more });
    const text = "un\n\ndeux\n\ntrois\n\nquatre\n\ncinq";
    const fileSeveralTimes = async () => {
      expect(await file({ text: "a\n\nb\n\nc\n\nd\n\ne", isConformed: false })).toEqual({});
      for (const _ of [1, 2]) expect(await file({ text, expectedText: "a\n\nb\n\nc\n\nd\n\ne" })).toEqual({});
      expect(await file({ paragraphs: [{ paragraphId: paragraphIds[1], text: "deux" }] })).toEqual({});
      for (const more of [
        { text, isConformed: false },
        { text: text.replace("un", "une"), expectedText: text },
      ])
        expect(await file(more)).toMatchObject({ code: "INVALID_STATE" });
    };
    const selection = "... on TranslationFiledEvent { locale isConformed }";
    expect(await eventsDuring(roundTable, fileSeveralTimes, selection)).toEqual([
      { __typename: "TranslationFiledEvent", locale: "FR", isConformed: false },
      { __typename: "TranslationFiledEvent", locale: "FR", isConformed: true },
    ]);
  });

  it("does not replace another one that the user has not seen", async () => {
    const { id: recommendationId, paragraphIds } = await proposeText(zambia!, roundTable.agendaItemId);
    const translation = { recommendationId, expectedVersion: 1, locale: "FR", isConformed: false };
    const file = (text: string, expectedText: string, titles: object = {}) => {
      const paragraphs = paragraphIds.map((paragraphId: string) => ({ paragraphId, text, expectedText }));
      return errorOf(secretariat, "fileTranslation", { ...translation, ...titles, paragraphs });
    };
    expect(await file("un", "")).toEqual({});
    expect(await file("deux", "")).toMatchObject({ code: "STALE_VERSION" });
    // The first request may be repeated, because its response can be lost.
    expect(await file("un", "")).toEqual({});
    expect(await file("deux", "un", { title: "Le titre", expectedTitle: "" })).toEqual({});
    expect(await file("deux", "deux", { title: "Un titre", expectedTitle: "" })).toMatchObject({
      code: "STALE_VERSION",
    });
  });

  it("is required for every paragraph before the plenary votes, and a revision keeps it for unchanged paragraphs", async () => {
    const plenary = await openRoundTable(conference, "plenary", ["head-zm", "head-ke", "head-ca"]);
    const canada = plenary.heads.get("head-ca")!;
    const { id, paragraphIds } = await proposeText(canada, plenary.agendaItemId);
    const file = (expectedVersion: number, locale: string, more: object) => {
      const input = { recommendationId: id, expectedVersion, locale, isConformed: true, ...more };
      return errorOf(secretariat, "fileTranslation", input);
    };
    const input = { recommendationId: id, expectedVersion: 1, locale: "FR", isConformed: true };
    expect(await secretariat.mutate("fileTranslation", input)).toMatchObject({ reason: "VALUE_MISSING" });
    const both = { ...input, text: "un", paragraphs: [{ paragraphId: paragraphIds[0], text: "un" }] };
    expect(await secretariat.mutate("fileTranslation", both)).toMatchObject({ reason: "VALUES_CONFLICT" });
    expect(await file(1, "FR", { text: "un\n\ndeux" })).toEqual({
      code: "INVALID_INPUT",
      field: "text",
      message: expect.stringMatching(/2 paragraphs.*has 5/),
    });
    expect(await file(1, "FR", { paragraphs: [{ paragraphId: paragraphIds[0], text: "un" }] })).toEqual({
      code: "INVALID_INPUT",
      field: "paragraphs",
      message: expect.stringContaining("Paragraph 2 of 5"),
    });
    const five = "un\n\ndeux\n\ntrois\n\nquatre\n\ncinq";
    for (const locale of ["AR", "FR", "ES"])
      expect(await file(1, locale, { isConformed: locale !== "ES", text: five })).toEqual({});
    const readLanguages = async () =>
      (
        await recommendationOf(
          plenary.chair,
          id,
          "currentVersion { languages { locale conformity missingParagraphs { paragraphId } } texts { locale conformity text } }",
        )
      ).currentVersion;

    // This revision removes one paragraph and reorders two, so all translations remain, even the draft.
    const [recalling, noting, first, second] = PARAGRAPHS;
    const shorter = { recommendationId: id, expectedVersion: 1, paragraphs: [noting, recalling, first, second] };
    await canada.mutate("reviseRecommendation", shorter);
    const kept = await readLanguages();
    expect(kept.languages).toEqual([
      { locale: "AR", conformity: "CONFORMED", missingParagraphs: [] },
      { locale: "EN", conformity: "ORIGINAL", missingParagraphs: [] },
      { locale: "FR", conformity: "CONFORMED", missingParagraphs: [] },
      { locale: "ES", conformity: "DRAFT", missingParagraphs: [] },
    ]);
    expect(kept.texts.find((one: any) => one.locale === "FR").text).toBe("deux\n\nun\n\ntrois\n\nquatre");

    // This one changes a paragraph, so the translations of that paragraph are missing.
    const changed = { kind: "OPERATIVE", text: `${second.text.slice(0, -1)}, in Lyon.` };
    const other = { recommendationId: id, expectedVersion: 2, paragraphs: [noting, recalling, first, changed] };
    await canada.mutate("reviseRecommendation", other);
    const incomplete = await readLanguages();
    const missingParagraphs = [{ paragraphId: paragraphIds[3] }];
    expect(incomplete.languages[2]).toEqual({ locale: "FR", conformity: null, missingParagraphs });
    expect(incomplete.texts.map((one: any) => one.locale)).toEqual(["EN"]);
    expect(await plenary.chair.execute("OpenBallot", { recommendationId: id, expectedVersion: 3 })).toMatchObject({
      code: "LANGUAGE_GATE_CLOSED",
    });
    const last = { paragraphs: [{ paragraphId: paragraphIds[3], text: "quatre, à Lyon" }] };
    for (const locale of ["AR", "FR", "ES"]) expect(await file(3, locale, last)).toEqual({});
    const { texts } = await readLanguages();
    expect(texts.find((one: any) => one.locale === "FR").text).toBe("deux\n\nun\n\ntrois\n\nquatre, à Lyon");

    // The hash in the ballot covers the text in all languages.
    const { ballot } = await plenary.chair.mutateAsRead(
      "openBallot",
      { recommendationId: id },
      "ballot { subjectHash }",
    );
    const voted = ["AR", "EN", "ES", "FR"].map((locale) => {
      const { text } = texts.find((one: any) => one.locale === locale);
      return { locale, text };
    });
    expect(ballot.subjectHash).toBe(sha256(JSON.stringify(voted)));
  });

  it("is protected by the database, as are the text itself and its sponsors", async () => {
    const { id } = await proposeText(zambia!, roundTable.agendaItemId);
    const text = "un\n\ndeux\n\ntrois\n\nquatre\n\ncinq";
    const translation = { recommendationId: id, expectedVersion: 1, locale: "FR", isConformed: true, text };
    expect(await errorOf(secretariat, "fileTranslation", translation)).toEqual({});
    const ofText = "version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id = $1)";
    for (const statement of [
      `UPDATE recommendation_paragraph SET kind = 'OPERATIVE' WHERE ${ofText}`,
      `UPDATE paragraph_text SET text = 'x' WHERE locale = 'FR' AND ${ofText}`,
      `UPDATE recommendation_text SET text = 'x' WHERE locale = 'EN' AND ${ofText}`,
      "DELETE FROM sponsorship WHERE recommendation_id = $1",
    ])
      await expect(server.sql(statement, [id])).rejects.toMatchObject({ code: "23000" });
  });
});

describe("a draft", () => {
  it("can be written before the round table opens, and proposed by its authors afterwards", async () => {
    const tableId = conference.roundTableIds.get("americas")!;
    const [canada, usa, chair] = await Promise.all(["head-ca", "head-us", "facilitator-americas"].map(conference.as));
    const { data } = await chair!.run("Room", { roundTableId: tableId });
    const agendaItemId = data.roundTable.agendaItems[0].id;
    const draft = { agendaItemId, title: "Draft", text: "Text.", idempotencyKey: "d-1" };
    expect(await zambia!.mutate("draftRecommendation", draft)).toMatchObject({ code: "NOT_FOUND" });
    const drafts = await Promise.all(
      [1, 2].map(() => canada!.mutate("draftRecommendation", draft, "recommendation { id state }")),
    );
    expect(drafts[0].recommendation).toEqual({ id: drafts[1].recommendation.id, state: "DRAFT" });
    const recommendationId = drafts[0].recommendation.id;
    expect(await canada!.mutate("draftRecommendation", { ...draft, text: "Other." })).toMatchObject({
      code: "IDEMPOTENCY_CONFLICT",
    });
    expect(await canada!.mutate("proposeDraft", { recommendationId })).toMatchObject({ code: "ROUND_TABLE_NOT_OPEN" });
    await canada!.mutate("reviseRecommendation", { recommendationId, expectedVersion: 1, text: "Better." });
    await chair!.execute("OpenRoundTable", { roundTableId: tableId });
    expect(await chair!.execute("OpenBallot", { recommendationId })).toMatchObject({ code: "INVALID_STATE" });
    expect(await usa!.mutate("proposeDraft", { recommendationId })).toMatchObject({ code: "NOT_ENTITLED" });
    expect(
      await canada!.mutate("proposeDraft", { recommendationId }, "recommendation { state currentVersion { number } }"),
    ).toMatchObject({ recommendation: { state: "PROPOSED", currentVersion: { number: 2 } } });
    expect(await canada!.mutate("proposeDraft", { recommendationId })).toMatchObject({ code: "INVALID_STATE" });
  });

  it("needs as many sponsors as the rules require before it can be proposed", async () => {
    const rules = rulesWith({ code: "STRICT", texts: { minimumSponsors: 2, subAmendments: false } });
    const other = await buildConference(server, { series: "STRICT", africanDelegations: 2, rules });
    const strict = await openRoundTable(other);
    const [first, second] = [...strict.heads.values()];
    const draft = { agendaItemId: strict.agendaItemId, title: "Draft", text: "Text." };
    const { recommendation } = await first!.mutate("draftRecommendation", draft, "recommendation { id }");
    const propose = async () => {
      const mutation = `mutation M($id: ID!) { proposeDraft(input: { recommendationId: $id }) { __typename ... on TooFewSponsors { sponsorCount requiredCount } } }`;
      return (await first!.send(mutation, { id: recommendation.id })).data.proposeDraft;
    };
    expect(await propose()).toEqual({ __typename: "TooFewSponsors", sponsorCount: 1, requiredCount: 2 });
    await second!.mutate("sponsorRecommendation", { recommendationId: recommendation.id });
    expect(await propose()).toEqual({ __typename: "ProposeDraftSuccess" });
  });
});

describe("the sponsors of a text", () => {
  it("can withdraw as long as others remain, and the earliest of these then becomes the author", async () => {
    const { id: recommendationId } = await proposeText(zambia!, roundTable.agendaItemId);
    const sponsors = async () => {
      const found = await recommendationOf(
        roundTable.chair,
        recommendationId,
        "proposedBy { country { code } } sponsors { sponsoredAt delegation { country { code } } }",
      );
      return [found.proposedBy.country.code, found.sponsors.map((one: any) => one.delegation.country.code)];
    };
    const changeSponsors = async () => {
      expect(await zambia!.mutate("withdrawSponsorship", { recommendationId })).toMatchObject({
        code: "INVALID_STATE",
      });
      await Promise.all([1, 2, 3].map(() => nigeria!.mutate("sponsorRecommendation", { recommendationId })));
      await kenya!.mutate("sponsorRecommendation", { recommendationId });
      expect(await sponsors()).toEqual(["ZM", ["ZM", "NG", "KE"]]);
      const withdrawal = await zambia!.mutate("withdrawRecommendation", { recommendationId });
      expect(withdrawal).toMatchObject({ code: "INVALID_STATE" });
      for (const _ of [1, 2])
        expect(await zambia!.mutate("withdrawSponsorship", { recommendationId })).toMatchObject({
          __typename: "WithdrawSponsorshipSuccess",
        });
      expect(await sponsors()).toEqual(["NG", ["NG", "KE"]]);
      const revision = { recommendationId, expectedVersion: 1, text: "Ours now." };
      expect(await zambia!.mutate("reviseRecommendation", revision)).toMatchObject({ code: "NOT_ENTITLED" });
      expect(await nigeria!.mutate("reviseRecommendation", revision)).toMatchObject({
        __typename: "ReviseRecommendationSuccess",
      });
    };
    // Repeated calls publish no further events.
    const selection =
      "... on SponsorshipWithdrawnEvent { delegation { country { code } } recommendation { proposedBy { country { code } } } }";
    expect(await eventsDuring(roundTable, changeSponsors, selection, kenya!)).toEqual([
      { __typename: "RecommendationSponsoredEvent" },
      { __typename: "RecommendationSponsoredEvent" },
      {
        __typename: "SponsorshipWithdrawnEvent",
        delegation: { country: { code: "ZM" } },
        recommendation: { proposedBy: { country: { code: "NG" } } },
      },
      { __typename: "RecommendationRevisedEvent" },
    ]);
  });
});
