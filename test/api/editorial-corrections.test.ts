import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { agree, amendmentOf, correctWords, recordOf, replaceWords } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, forward } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { inTurnAtRoundTable } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";
import { PARAGRAPHS, paragraphTextsOf, proposeText, recommendationOf, type TestText } from "../support/texts.js";
import { findingsAfter, verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;
let chair: Client, rapporteur: Client, secretariat: Client, zambia: Client, kenya: Client;
beforeAll(async () => {
  conference = await buildConference(server);
  roundTable = await openRoundTable(conference);
  chair = roundTable.chair;
  [rapporteur, secretariat] = [await conference.as("rapporteur-africa"), await conference.as("secretariat")];
  [zambia, kenya] = [roundTable.heads.get("head-zm")!, roundTable.heads.get("head-ke")!];
});

const propose = () => proposeText(zambia, roundTable.agendaItemId);
const correct = (recommendationId: string, change: object, expectedVersion = 1, client = chair) =>
  client.mutate("correctText", { recommendationId, expectedVersion, ...change });
const undo = (recommendationId: string, version: number) =>
  chair.mutate("undoTextCorrection", { recommendationId, version });
const recordOn = async (id: string) => {
  const { symbol } = await recommendationOf(zambia, id, "symbol");
  const sentences = (await recordOf(zambia, roundTable.id)).filter((one) => one.includes(`(${symbol},`));
  return sentences.map((one) => one.replaceAll(symbol, "R"));
};

async function translate({ id, paragraphIds }: TestText): Promise<void> {
  const paragraphs = paragraphIds.map((paragraphId, at) => ({ paragraphId, text: `Phrase ${at} chaque année.` }));
  const input = {
    recommendationId: id,
    expectedVersion: 1,
    locale: "FR",
    title: "Accès",
    paragraphs,
    isConformed: true,
  };
  await expectSuccess(secretariat.mutate("fileTranslation", input));
}

async function frenchOf(id: string): Promise<string[]> {
  const fields = "currentVersion { paragraphs(locale: FR) { text } languages { locale title conformity } }";
  const { paragraphs, languages } = (await recommendationOf(zambia, id, fields)).currentVersion;
  const { title, conformity } = languages.find(({ locale }: any) => locale === "FR");
  return [conformity, title, paragraphs[3].text];
}

describe("an editorial correction", () => {
  it("is one new version without a ballot, also after an agreement, and the record quotes it in no country's name", async () => {
    const { id, paragraphIds } = await propose();
    await agree(chair, await replaceWords(kenya, id, "a report", "a nmote"));
    const text = PARAGRAPHS[4].text.replace("report", "note").replace(".", ";");
    const input = { paragraphId: paragraphIds[4], text, idempotencyKey: id };
    const events = await eventsDuring(roundTable, async () => {
      for (let round = 0; round < 2; round += 1) await expectSuccess(correct(id, input, 2, rapporteur));
    });
    expect(events.map(({ __typename }) => __typename)).toEqual(["RecommendationRevisedEvent", "TextCorrectedEvent"]);
    await expectSuccess(correct(id, { title: "Access for all" }, 3));
    const fields = "title ballots { id } editorialCorrections { version paragraphId formerWords words level undoneAt }";
    const same = { level: null, undoneAt: null };
    expect(await recommendationOf(kenya, id, fields)).toEqual({
      title: "Access for all",
      ballots: [expect.anything()],
      editorialCorrections: [
        {
          version: 3,
          paragraphId: paragraphIds[4],
          formerWords: "nmote … conference.",
          words: "note … conference;",
          ...same,
        },
        { version: 4, paragraphId: null, formerWords: "Access", words: "Access for all", ...same },
      ],
    });
    expect(await recordOn(id)).toEqual([
      "As an editorial correction (R, paragraph 3), the chair replaced “nmote … conference.” by “note … conference;”.",
      "As an editorial correction (R, title), the chair replaced “Access” by “Access for all”.",
    ]);
  });

  it("changes a level, if the structure allows it", async () => {
    const { id, paragraphIds } = await propose();
    expect((await correct(id, { paragraphId: paragraphIds[2], level: "SUBPARAGRAPH" })).reason).toBe(
      "LEVEL_DOES_NOT_FIT",
    );
    await expectSuccess(correct(id, { paragraphId: paragraphIds[3], level: "SUBPARAGRAPH" }));
    const labels = async () =>
      (await recommendationOf(zambia, id, "currentVersion { paragraphs { label } }")).currentVersion.paragraphs.map(
        ({ label }: any) => label,
      );
    expect(await labels()).toEqual([null, null, "1.", "(a)", "2."]);
    await expectSuccess(undo(id, 2));
    expect(await labels()).toEqual([null, null, "1.", "2.", "3."]);
    expect(await recordOn(id)).toEqual([
      "As an editorial correction (R, paragraph 2), the chair made it a sub-paragraph.",
      "The chair undid the editorial correction (R, paragraph 2).",
    ]);
  });

  it("takes open amendments along with their positions, also one right beside it, and so does its undoing", async () => {
    const { id } = await propose();
    const beside = await replaceWords(kenya, id, "member", "all member");
    await expectSuccess(zambia.mutate("takePosition", { amendmentId: beside, stance: "OPPOSE" }));
    const read = () => amendmentOf(zambia, beside, "state text opponentIds contradictions { adopted { id } }");
    const before = await read();
    await expectSuccess(correctWords(chair, id, "member", "Member"));
    expect(await read()).toEqual({ ...before, text: before.text.replace("member", "Member") });
    await expectSuccess(undo(id, 2));
    expect(await read()).toEqual(before);
  });

  it("keeps the translations, which are checked again only if a word has changed", async () => {
    const text = await propose();
    const { id } = text;
    await translate(text);
    const amendmentId = await replaceWords(kenya, id, "every year", "every month");
    const filed = { amendmentId, locale: "FR", text: "Phrase 3 chaque mois." };
    await expectSuccess(secretariat.mutate("fileAmendmentTranslation", filed));
    await expectSuccess(correctWords(chair, id, "year.", "year;"));
    expect(await frenchOf(id)).toEqual(["CONFORMED", "Accès", "Phrase 3 chaque année\u00a0;"]);
    expect((await amendmentOf(zambia, amendmentId, "translations { text }")).translations).toEqual([
      { text: "Phrase 3 chaque mois\u00a0;" },
    ]);
    await expectSuccess(correctWords(chair, id, "experience", "experiences"));
    expect(await frenchOf(id)).toEqual(["DRAFT", "Accès", "Phrase 3 chaque année\u00a0;"]);
    await expectSuccess(undo(id, 3));
    expect((await frenchOf(id))[0]).toBe("CONFORMED");
    await expectSuccess(correct(id, { title: "Entry" }, 4));
    expect(await frenchOf(id)).toEqual(["DRAFT", "Accès", "Phrase 3 chaque année\u00a0;"]);
    await expectSuccess(undo(id, 5));
    await agree(chair, amendmentId);
    expect(await frenchOf(id)).toEqual(["DRAFT", "Accès", "Phrase 3 chaque mois\u00a0;"]);
  });

  it("loses no later work on a translation when it is undone, and leaves that to be checked again", async () => {
    const text = await propose();
    const { id, paragraphIds } = text;
    await translate(text);
    const check = (expectedVersion: number, more: object) => {
      const paragraphs = [{ paragraphId: paragraphIds[3], text: "Phrase mieux traduite." }];
      const input = { recommendationId: id, expectedVersion, locale: "FR", paragraphs, isConformed: true };
      return expectSuccess(secretariat.mutateAsRead("fileTranslation", { ...input, ...more }));
    };
    await expectSuccess(correctWords(chair, id, "experience", "expertise"));
    await check(2, {});
    await expectSuccess(undo(id, 2));
    expect(await frenchOf(id)).toEqual(["DRAFT", "Accès", "Phrase mieux traduite."]);
    await check(3, {});
    await expectSuccess(correct(id, { title: "Entry" }, 3));
    await check(4, { title: "Entrée" });
    await expectSuccess(undo(id, 4));
    expect(await frenchOf(id)).toEqual(["DRAFT", "Entrée", "Phrase mieux traduite."]);
  });

  it("leaves an agreed paragraph agreed", async () => {
    const { id, paragraphIds } = await propose();
    const mark = { recommendationId: id, paragraphId: paragraphIds[3], expectedVersion: 1, isAgreed: true };
    await expectSuccess(chair.mutate("markParagraph", mark));
    await expectSuccess(correctWords(chair, id, "member", "Member"));
    expect((await recommendationOf(zambia, id, "agreedParagraphIds")).agreedParagraphIds).toEqual([paragraphIds[3]]);
  });

  it("can be undone until the text changes again", async () => {
    const { id } = await propose();
    await expectSuccess(correctWords(chair, id, "member", "Member"));
    await expectSuccess(correctWords(chair, id, "a report", "a Report"));
    expect((await undo(id, 2)).reason).toBe("CORRECTION_NOT_LAST");
    expect((await undo(id, 1)).reason).toBe("VALUE_UNKNOWN");
    expect((await kenya.mutate("undoTextCorrection", { recommendationId: id, version: 3 })).reason).toBe("STAFF_ONLY");
    for (let round = 0; round < 2; round += 1) await expectSuccess(undo(id, 3));
    expect((await paragraphTextsOf(zambia, id)).slice(3)).toEqual([
      PARAGRAPHS[3].text.replace("member", "Member"),
      PARAGRAPHS[4].text,
    ]);
  });

  it("is refused with its cause", async () => {
    const { id, paragraphIds } = await propose();
    const paragraphId = paragraphIds[3];
    await replaceWords(kenya, id, "member", "Member");
    const reasons = {
      NO_CORRECTION: { paragraphId, text: `2. ${PARAGRAPHS[3].text}` },
      ALREADY_PROPOSED: { paragraphId, text: PARAGRAPHS[3].text.replace("member", "Member") },
      NOT_EDITORIAL: { paragraphId, text: `${PARAGRAPHS[3].text}\n\nDecides more.` },
      VALUE_UNKNOWN: { paragraphId: id, text: "Access for all" },
      VALUE_MISSING: { paragraphId },
      VALUES_CONFLICT: { title: "A", level: "HEADING" },
    };
    for (const [reason, change] of Object.entries(reasons)) expect(await correct(id, change)).toMatchObject({ reason });
    expect((await correct(id, { title: "A" }, 1, zambia)).reason).toBe("STAFF_ONLY");
    expect((await correct(id, { title: "A" }, 2)).code).toBe("STALE_VERSION");
    await expectSuccess(correctWords(chair, id, "report", "r".repeat(500)));
    expect((await correctWords(chair, id, "progress", "p".repeat(501))).reason).toBe("NOT_EDITORIAL");
  });

  it("works on a forwarded text in the plenary, and leaves what the region adopted alone", async () => {
    const { id } = await propose();
    await adopt(roundTable, id);
    expect((await correct(id, { title: "A" })).reason).toBe("RECOMMENDATION_STATE");
    const plenaryChair = await conference.as("facilitator-plenary");
    const copyId = await forward({ plenaryId: conference.roundTableIds.get("plenary")!, plenaryChair }, roundTable, id);
    await expectSuccess(correctWords(plenaryChair, copyId, "member", "Member"));
    expect((await paragraphTextsOf(plenaryChair, copyId))[3]).toContain("Member");
    expect((await paragraphTextsOf(zambia, id))[3]).toBe(PARAGRAPHS[3].text);
  });

  it("loses its words when its draft is erased", async () => {
    const { id } = await propose();
    await expectSuccess(correctWords(chair, id, "member", "Ms Doe's"));
    await expectSuccess(secretariat.mutate("eraseText", { textId: id }));
    const sql = "SELECT former_words, words FROM editorial_correction WHERE recommendation_id = $1";
    expect(await server.sql(sql, [id])).toEqual([{ former_words: "[erased]", words: "[erased]" }]);
  });
});

describe.each(["agreeAmendment", "openBallot", "openMotion"])("a correction and %s at the same moment", (name) => {
  it.each(["correction", "decision"])("the %s wins if it is first, and the other is refused", async (first) => {
    const { id } = await propose();
    const subject = {
      agreeAmendment: async () => ({ amendmentId: await replaceWords(kenya, id, "every year", "monthly") }),
      openBallot: async () => ({ recommendationId: id }),
      openMotion: async () => ({ recommendationId: id, kind: "NO_ACTION" }),
    }[name]!;
    const input = { ...(await subject()), expectedVersion: 1 };
    const requests = [
      () => correct(id, { title: "Unseen" }, 1, rapporteur),
      () => chair.mutate(name, input, name === "openMotion" ? "motion { ballot { id state } }" : "ballot { id state }"),
    ];
    const isCorrected = first === "correction";
    const [won, lost] = await inTurnAtRoundTable(server, roundTable.id, isCorrected ? requests : requests.toReversed());
    const refusal = isCorrected ? "NEW_VERSION" : name === "agreeAmendment" ? "STALE_VERSION" : "TEXT_PUT_TO_VOTE";
    expect([won.code, lost.reason ?? lost.code]).toEqual([undefined, refusal]);
    expect((await recommendationOf(zambia, id, "title")).title).toBe(isCorrected ? "Unseen" : "Access");
    const { ballot } = won.motion ?? won;
    if (ballot?.state === "OPEN") await chair.mutate("cancelBallot", { ballotId: ballot.id, reason: "Done." });
  });
});

it("leaves a conference that passes the recount and the audit", async () => {
  const { id } = await propose();
  const amendmentId = await replaceWords(kenya, id, "every year", "monthly");
  await expectSuccess(correctWords(chair, id, "experience", "expertise"));
  await agree(chair, amendmentId);
  await adopt(roundTable, id);
  expect((await recountAfter(server, conference.id)).findings).toEqual([]);
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
  for (const change of ["UPDATE editorial_correction SET words = 'expense'", "DELETE FROM editorial_correction"])
    expect(await findingsAfter(server, conference.id, `${change} WHERE recommendation_id = '${id}'`)).toMatch(
      /^editorial_correction .*the quoted words/,
    );
});

describe("an adoption that editorial corrections have followed", () => {
  const lastParagraph = async (id: string) => (await paragraphTextsOf(kenya, id))[4];
  const undoable = async (id: string) =>
    (await recommendationOf(chair, id, "undoableAgreement { id }")).undoableAgreement;

  it("does not bring back the translation of words that a correction has changed", async () => {
    const text = await propose();
    await translate(text);
    const ballotId = await agree(chair, await replaceWords(kenya, text.id, "a report", "a note"));
    await expectSuccess(correctWords(chair, text.id, "next", "last"));
    await expectSuccess(chair.mutate("undoAgreement", { ballotId }));
    expect(await lastParagraph(text.id)).toBe("Requests a report on progress at the last conference.");
    expect((await frenchOf(text.id))[0]).toBeNull();
  });

  it("is undone by the chair alone, keeps the corrections, and can be agreed again", async () => {
    const text = await propose();
    const { id } = text;
    await translate(text);
    const amendmentId = await replaceWords(kenya, id, "a report", "a nmote");
    const ballotId = await agree(chair, amendmentId);
    await expectSuccess(correctWords(chair, id, "nmote on progress", "note on Progress"));
    await expectSuccess(correct(id, { title: "Access for all" }, 3));
    await expectSuccess(correctWords(chair, id, "next", "last"));
    await expectSuccess(undo(id, 5));
    expect(await undoable(id)).toEqual({ id: ballotId });

    await expectSuccess(chair.mutate("undoAgreement", { ballotId }));
    expect(await lastParagraph(id)).toBe("Requests a report on Progress at the next conference.");
    expect(await recommendationOf(kenya, id, "title")).toEqual({ title: "Access for all" });
    expect((await frenchOf(id))[0]).toBe("DRAFT");
    expect(await undoable(id)).toBeNull();
    expect(await secretariat.mutate("removeRecommendation", { recommendationId: id })).toMatchObject({
      __typename: "InvalidState",
    });
    await agree(chair, amendmentId);
    expect(await lastParagraph(id)).toBe("Requests a nmote on Progress at the next conference.");
    expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
  });

  it("is annulled by two people after a later adoption in its paragraph was", async () => {
    const { id } = await propose();
    const first = await agree(chair, await replaceWords(kenya, id, "a report", "a note"));
    const second = await agree(chair, await replaceWords(kenya, id, "the next", "each"));
    await expectSuccess(correctWords(chair, id, "Requests", "Asks for"));
    expect((await chair.mutate("undoAgreement", { ballotId: first })).reason).toBe("AGREEMENT_NOT_LAST");
    const request = (ballotId: string) => chair.mutate("proposeAnnulment", { ballotId, reason: "A slip" });
    expect((await request(first)).reason).toBe("LATER_DECISIONS");
    for (const ballotId of [second, first]) {
      await expectSuccess(request(ballotId));
      await expectSuccess(secretariat.mutate("confirmAnnulment", { ballotId }));
    }
    expect(await lastParagraph(id)).toBe("Asks for a report on progress at the next conference.");
    expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
  });
});
