import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { adoptWithSlip, ENGLISH, FRENCH, proposeWithSlip, wordsOf } from "../support/corrigenda.js";
import { agree, amendmentOf, recordOf, replaceWords } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { withRoundTableLocked } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let conference: TestConference;
let plenary: OpenRoundTable;
let [secretariat, zambia, kenya]: Client[] = [];
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3 });
  plenary = await openRoundTable(conference, "plenary");
  secretariat = await conference.as("secretariat");
  [zambia, kenya] = conference.africanHeads.map((ref) => plenary.heads.get(ref)!);
});

const MENDED = [FRENCH[0]!.replace("six", "trois"), FRENCH[1]!];

const file = (recommendationId: string, more: object = {}, sender = secretariat!) =>
  sender.mutateAsRead(
    "fileTranslation",
    { recommendationId, expectedVersion: 1, locale: "FR", text: MENDED.join("\n\n"), isConformed: false, ...more },
    "recommendation { currentVersion { number } }",
  );
const replace = (id: string, more: object = {}) => file(id, { replacesConformed: true, ...more });
const inVersion = (number: number) => ({ recommendation: { currentVersion: { number } } });
const open = (recommendationId: string) => plenary.chair.mutate("openBallot", { recommendationId }, "ballot { id }");
const cancel = (ballotId: string) => expectSuccess(plenary.chair.mutate("cancelBallot", { ballotId, reason: "Test" }));

it("replaces a checked translation in a new version, which must be checked again before the vote", async () => {
  const id = await proposeWithSlip(conference, plenary);
  const events = await eventsDuring(plenary, () => expectSuccess(replace(id, { title: "Les réponses" })));
  expect(events.map((one) => one.__typename)).toEqual(["RecommendationRevisedEvent", "TranslationFiledEvent"]);
  const fields =
    "title(locale: FR) es: title(locale: ES) versions { hash text(locale: FR) texts { locale conformity } }";
  const { versions, ...titles } = await recommendationOf(zambia!, id, fields);
  expect(titles).toEqual({ title: "Les réponses", es: "Respuestas" });
  expect(versions.map(({ text }: any) => text)).toEqual([FRENCH.join("\n\n"), MENDED.join("\n\n")]);
  expect(versions[1].hash).toBe(versions[0].hash);
  expect(versions[1].texts.map(({ conformity }: any) => conformity).join()).toBe("CONFORMED,ORIGINAL,CONFORMED,DRAFT");
  expect(await open(id)).toMatchObject({ code: "LANGUAGE_GATE_CLOSED" });
  expect(await file(id, { expectedVersion: 2, isConformed: true })).toMatchObject(inVersion(2));
  await cancel((await open(id)).ballot.id);
  const { symbol } = await recommendationOf(zambia!, id, "symbol");
  expect((await recordOf(zambia!, plenary.id)).filter((one) => one.includes("replaced"))).toEqual([
    `The checked French text of ${symbol} was replaced by a corrected translation.`,
  ]);
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
});

it("is in the record if only the title has changed, but not if nothing has", async () => {
  const id = await proposeWithSlip(conference, plenary);
  const { symbol, title } = await recommendationOf(zambia!, id, "symbol title(locale: FR)");
  const text = FRENCH.join("\n\n");
  await expectSuccess(replace(id, { text, title }));
  await expectSuccess(file(id, { text, expectedVersion: 2, isConformed: true }));
  await expectSuccess(replace(id, { text, expectedVersion: 2, title: "Les réponses" }));
  expect((await recordOf(zambia!, plenary.id)).filter((one) => one.includes(`${symbol} was replaced`))).toEqual([
    `The checked French title of ${symbol} was replaced by a corrected translation.`,
  ]);
});

it("refuses without the new input, as checked at once, for the original, for others and after adoption", async () => {
  const id = await proposeWithSlip(conference, plenary);
  expect(await file(id)).toMatchObject({ reason: "TRANSLATION_CONFORMED" });
  expect(await file(id, { isConformed: true })).toMatchObject({ reason: "TRANSLATION_CONFORMED" });
  expect(await replace(id, { isConformed: true })).toMatchObject({ reason: "VALUES_CONFLICT" });
  expect(await replace(id, { locale: "EN" })).toMatchObject({ reason: "TRANSLATION_CONFORMED" });
  expect(await file(id, { replacesConformed: true }, plenary.chair)).toMatchObject({ reason: "SECRETARIAT_ONLY" });
  expect(await wordsOf(zambia!, id, "FR")).toEqual(FRENCH);
  expect(await replace(await adoptWithSlip(conference, plenary))).toMatchObject({ reason: "RECOMMENDATION_STATE" });
});

it("writes one version for a retry, and none for a draft or for other words on the old version", async () => {
  const id = await proposeWithSlip(conference, plenary);
  for (const result of await Promise.all([replace(id), replace(id)])) expect(result).toMatchObject(inVersion(2));
  expect(await replace(id, { text: "Un.\n\nDeux." })).toMatchObject({ code: "STALE_VERSION" });
  expect(await replace(id, { text: "Un.\n\nDeux.", expectedVersion: 2 })).toMatchObject(inVersion(2));
});

it("keeps open amendments with their positions and translations, comments and agreed paragraphs", async () => {
  const recommendationId = await proposeWithSlip(conference, plenary);
  const version = await recommendationOf(zambia!, recommendationId, "currentVersion { paragraphs { paragraphId } }");
  const { paragraphId } = version.currentVersion.paragraphs[1];
  const amendmentId = await replaceWords(kenya!, recommendationId, "Asks for", "Demands");
  const translate = (locale: string, text: string) =>
    expectSuccess(secretariat!.mutateAsRead("fileAmendmentTranslation", { amendmentId, locale, text }));
  await translate("FR", FRENCH[0]!.replace("Demande", "Réclame"));
  // The translation of an amendment is never final.
  await translate("FR", FRENCH[0]!.replace("Demande", "Exige"));
  await translate("ES", "Exige tres meses;");
  await expectSuccess(zambia!.mutate("takePosition", { amendmentId, stance: "SUPPORT" }));
  const comment = { recommendationId, paragraphId, quote: "chaque année", body: "Good." };
  await expectSuccess(zambia!.mutate("postComment", comment));
  const mark = { recommendationId, paragraphId, isAgreed: true, expectedVersion: 1 };
  await expectSuccess(plenary.chair.mutate("markParagraph", mark));
  const kept = `agreedParagraphIds comments { nodes { anchorState } }
    amendments { state supporterIds wordingHash pieces { op text } }`;
  const before = await recommendationOf(plenary.chair, recommendationId, kept);
  expect(before).toMatchObject({
    agreedParagraphIds: [paragraphId],
    comments: { nodes: [{ anchorState: "PRESENT" }] },
  });

  await expectSuccess(replace(recommendationId));
  expect(await recommendationOf(plenary.chair, recommendationId, kept)).toEqual(before);
  expect((await amendmentOf(zambia!, amendmentId, "translations { text }")).translations).toHaveLength(2);
  await agree(plenary.chair, amendmentId);
  expect(await wordsOf(zambia!, recommendationId, "FR")).toEqual([MENDED[0]!.replace("Demande", "Exige"), FRENCH[1]]);
  expect(await wordsOf(zambia!, recommendationId, "ES")).toEqual(["Exige tres meses;", "Decide reunirse."]);
  expect((await wordsOf(zambia!, recommendationId, "EN"))[1]).toBe(ENGLISH[1]);
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
});

it("refuses while a ballot on the text is open or not declared", async () => {
  const recommendationId = await proposeWithSlip(conference, plenary);
  const ballotId = await openBallot({ ...plenary, recommendationId }, { tallyVisibility: "HIDDEN" });
  expect(await replace(recommendationId)).toMatchObject({ reason: "TEXT_PUT_TO_VOTE" });
  await expectSuccess(plenary.chair.mutate("closeBallot", { ballotId }));
  expect(await replace(recommendationId)).toMatchObject({ reason: "DECISION_NOT_DECLARED" });
  await expectSuccess(plenary.chair.mutate("declareDecision", { ballotId }));
});

it.each(["replacement", "ballot"])("in a race with the opening of a ballot, only the first wins: %s", async (first) => {
  const id = await proposeWithSlip(conference, plenary);
  const steps = { replacement: () => replace(id, { expectedText: FRENCH.join("\n\n") }), ballot: () => open(id) };
  const results: Record<string, Promise<any>> = {};
  await withRoundTableLocked(server, plenary.id, async (waits) => {
    for (const [index, name] of [first, first === "ballot" ? "replacement" : "ballot"].entries()) {
      results[name] = steps[name as keyof typeof steps]();
      await waits(index + 1);
    }
  });
  const [replaced, opened] = [await results["replacement"], await results["ballot"]];
  if (opened.ballot) await cancel(opened.ballot.id);
  expect([replaced.reason, opened.code, await wordsOf(zambia!, id, "FR")]).toEqual(
    first === "ballot" ? ["TEXT_PUT_TO_VOTE", undefined, FRENCH] : [undefined, "LANGUAGE_GATE_CLOSED", MENDED],
  );
});
