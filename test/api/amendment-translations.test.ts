import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { amendmentOf } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";

type Texts = Readonly<Record<"EN" | "FR" | "ES" | "AR", string>>;

const REPLY: Texts = {
  EN: "Invites States to reply within six months and to report every year.",
  FR: "Invite les États à répondre dans un délai de six mois et à faire rapport chaque année.",
  ES: "Invita a los Estados a responder en un plazo de seis meses y a informar cada año.",
  AR: "يدعو الدول إلى الرد في غضون ستة أشهر وإلى تقديم تقرير كل سنة.",
};
/** The words of "six months" and "every year" in each language, and what two amendments make of them. */
const MONTHS: Texts = { EN: "six > three", FR: "six > trois", ES: "seis > tres", AR: "ستة > ثلاثة" };
const YEARS: Texts = {
  EN: "every year > every two years",
  FR: "chaque année > tous les deux ans",
  ES: "cada año > cada dos años",
  AR: "كل سنة > كل سنتين",
};

const server = useServer();
let conference: TestConference;
let plenary: OpenRoundTable;
let secretariat: Client;
let [zambia, kenya]: Client[] = [];
beforeAll(async () => {
  conference = await buildConference(server, { africanDelegations: 3 });
  plenary = await openRoundTable(conference, "plenary", conference.africanHeads);
  secretariat = await conference.as("secretariat");
  [zambia, kenya] = conference.africanHeads.map((ref) => plenary.heads.get(ref)!);
});

const amended = (texts: Texts, ...changes: Texts[]): Texts =>
  Object.fromEntries(
    Object.entries(texts).map(([locale, text]) => [
      locale,
      changes.reduce((now, one) => {
        const [from, to] = one[locale as keyof Texts].split(" > ") as [string, string];
        return now.replace(from, to);
      }, text),
    ]),
  ) as Texts;

const file = (id: string, version: number, locale: string, paragraphs: object[], isConformed = true) =>
  secretariat.mutateAsRead("fileTranslation", {
    recommendationId: id,
    expectedVersion: version,
    locale,
    paragraphs,
    isConformed,
  });

interface Target {
  readonly id: string;
  readonly paragraphId: string;
}

/** Proposes a text of one paragraph, which is conformed in these languages. */
async function propose(texts: Texts, languages: readonly (keyof Texts)[] = ["FR", "ES", "AR"]): Promise<Target> {
  const { recommendation } = await zambia!.mutate(
    "proposeRecommendation",
    { agendaItemId: plenary.agendaItemId, title: "Text", text: texts.EN },
    "recommendation { id currentVersion { paragraphs { paragraphId } } }",
  );
  const { paragraphId } = recommendation.currentVersion.paragraphs[0];
  for (const locale of languages) await file(recommendation.id, 1, locale, [{ paragraphId, text: texts[locale] }]);
  return { id: recommendation.id, paragraphId };
}

/** Proposes an amendment that the chair rules in order, with translations into some languages. */
async function amend(target: Target, texts: Partial<Texts>, version = 1): Promise<string> {
  const change = { kind: "REPLACE", paragraphId: target.paragraphId, text: texts.EN };
  const input = { recommendationId: target.id, expectedVersion: version, ...change };
  const answer = await kenya!.mutate("proposeAmendment", input, "amendment { id }");
  const amendmentId = answer.amendment.id as string;
  await plenary.chair.mutate("ruleOnAmendment", { amendmentId, isInOrder: true });
  for (const [locale, text] of Object.entries(texts)) if (locale !== "EN") await translate(amendmentId, locale, text);
  return amendmentId;
}

async function translate(amendmentId: string, locale: string, text: string): Promise<void> {
  const answer = await secretariat.mutateAsRead("fileAmendmentTranslation", { amendmentId, locale, text });
  expect(answer).toMatchObject({ __typename: "FileAmendmentTranslationSuccess" });
}

/** Has the sponsor accept an amendment. */
async function accept(amendmentId: string): Promise<void> {
  const answer = await zambia!.mutateAsRead("acceptAmendment", { amendmentId }, "amendment { state }");
  expect(answer.amendment.state).toBe("ACCEPTED_BY_SPONSORS");
}

const readLanguages = async (id: string, fields = "conformity") => {
  const { currentVersion } = await recommendationOf(
    plenary.chair,
    id,
    `currentVersion { texts { locale text } languages { locale ${fields} } }`,
  );
  const texts = Object.fromEntries(currentVersion.texts.map(({ locale, text }: any) => [locale, text]));
  const languages = currentVersion.languages.map(({ locale, ...rest }: any) => [locale, rest]);
  return { texts, languages: Object.fromEntries(languages) };
};

it.each([false, true])(
  "merges amendments in each language, as drafts that do not count for a vote (%s)",
  async (isReversed) => {
    const target = await propose(REPLY);
    const ids = [await amend(target, amended(REPLY, MONTHS)), await amend(target, amended(REPLY, YEARS))];
    for (const id of isReversed ? ids.toReversed() : ids) await accept(id);
    const { texts, languages } = await readLanguages(target.id);
    expect(texts).toEqual(amended(REPLY, MONTHS, YEARS));
    expect(languages).toEqual({
      EN: { conformity: "ORIGINAL" },
      ...Object.fromEntries(["FR", "ES", "AR"].map((locale) => [locale, { conformity: "DRAFT" }])),
    });
    const open = () => plenary.chair.mutateAsRead("openBallot", { recommendationId: target.id }, "ballot { id }");
    expect(await open()).toMatchObject({ code: "LANGUAGE_GATE_CLOSED" });
    // The secretariat conforms the merged texts as they are.
    for (const locale of ["FR", "ES", "AR"]) await file(target.id, 3, locale, []);
    const { ballot } = await open();
    await plenary.chair.mutate("cancelBallot", { ballotId: ballot.id, reason: "Only a test." });
  },
);

it("keeps the old translation, marked as outdated, if the amendment has no text in that language", async () => {
  const target = await propose(REPLY, ["FR", "ES"]);
  const { FR, EN } = amended(REPLY, MONTHS);
  await accept(await amend(target, { EN, FR }));
  const fields = "conformity missingParagraphs { paragraphId } outdated { version text pieces { op text } }";
  const { texts, languages } = await readLanguages(target.id, fields);
  expect(texts).toEqual({ EN, FR });
  const missingParagraphs = [{ paragraphId: target.paragraphId }];
  expect(languages).toMatchObject({
    FR: { conformity: "DRAFT", missingParagraphs: [], outdated: [] },
    AR: { conformity: null, missingParagraphs, outdated: [] },
    ES: { conformity: null, missingParagraphs, outdated: [{ version: 1, text: REPLY.ES }] },
  });
  expect(languages.ES.outdated[0].pieces.filter(({ op }: any) => op !== "EQUAL")).toEqual([
    { op: "DELETE", text: "six" },
    { op: "INSERT", text: "three" },
  ]);
  // A later amendment cannot update a translation that is already outdated.
  const merged = amended(REPLY, MONTHS, YEARS);
  const later = await amend(target, { EN: merged.EN, FR: merged.FR }, 2);
  const attempt = { amendmentId: later, locale: "ES", text: merged.ES };
  expect(await secretariat.mutate("fileAmendmentTranslation", attempt)).toMatchObject({
    code: "INVALID_STATE",
    message: "Translate the paragraph that this amendment changes first.",
  });
  await accept(later);
  const after = await readLanguages(target.id, "outdated { version text }");
  expect(after.texts).toEqual({ EN: merged.EN, FR: merged.FR });
  expect(after.languages.ES.outdated).toEqual([{ version: 1, text: REPLY.ES }]);
});

it("keeps the old translation if changes touch only in that language", async () => {
  const text = { ...REPLY, EN: "Requests a short annual report.", FR: "Demande un court rapport annuel." };
  const target = await propose(text, ["FR"]);
  // In English, the word “annual” is between the two changes. In French, both change “court rapport”.
  const full = { EN: "Requests a full annual report.", FR: "Demande un rapport complet annuel." };
  const statement = { EN: "Requests a short annual statement.", FR: "Demande un court exposé annuel." };
  const [one, other] = [await amend(target, full), await amend(target, statement)];
  await accept(one);
  expect((await readLanguages(target.id)).texts).toMatchObject({ FR: full.FR });
  await accept(other);
  const { texts, languages } = await readLanguages(target.id, "outdated { version text }");
  expect(texts).toEqual({ EN: "Requests a full annual statement." });
  expect(languages.FR.outdated).toEqual([{ version: 2, text: full.FR }]);
});

it("adapts the translation of an amendment when the secretariat corrects the merged text", async () => {
  const target = await propose(REPLY, ["FR"]);
  const [months, years] = [amended(REPLY, MONTHS), amended(REPLY, YEARS)];
  const first = await amend(target, { EN: months.EN, FR: months.FR });
  const second = await amend(target, { EN: years.EN, FR: years.FR });
  await accept(first);
  const corrected = months.FR.replace("dans un délai de", "sous");
  await file(target.id, 2, "FR", [{ paragraphId: target.paragraphId, text: corrected }]);
  await accept(second);
  const { texts } = await readLanguages(target.id);
  expect(texts.FR).toBe("Invite les États à répondre sous trois mois et à faire rapport tous les deux ans.");
});

it("never undoes a translated change with an amendment that is in order again after an annulment", async () => {
  const target = await propose(REPLY, ["FR"]);
  const [months, years, merged] = [amended(REPLY, MONTHS), amended(REPLY, YEARS), amended(REPLY, MONTHS, YEARS)];
  const first = await amend(target, { EN: months.EN, FR: months.FR });
  const second = await amend(target, { EN: years.EN, FR: years.FR });
  const ballotId = await openBallot({ ...plenary, recommendationId: target.id }, { amendmentId: first });
  await plenary.chair.execute("CloseBallot", { ballotId });
  await plenary.chair.mutate("declareDecision", { ballotId });
  await accept(second);
  await plenary.chair.mutate("proposeAnnulment", { ballotId, reason: "Counted with the wrong hall." });
  expect(await secretariat.mutate("confirmAnnulment", { ballotId }, "ballot { state }")).toMatchObject({
    ballot: { state: "ANNULLED" },
  });
  await accept(first);
  const { texts, languages } = await readLanguages(target.id, "outdated { text }");
  expect(texts).toEqual({ EN: merged.EN });
  expect(languages.FR.outdated).toEqual([{ text: years.FR }]);
});

it("changes the translations of an amendment with those of an amendment to it", async () => {
  const target = await propose(REPLY, ["FR", "ES"]);
  const months = amended(REPLY, MONTHS);
  const amendmentId = await amend(target, { EN: months.EN, FR: months.FR, ES: months.ES });
  const propose2 = { recommendationId: target.id, expectedVersion: 1, kind: "REPLACE", parentId: amendmentId };
  const text = months.EN.replace("three", "four");
  const { amendment } = await zambia!.mutate("proposeAmendment", { ...propose2, text }, "amendment { id }");
  await plenary.chair.mutate("ruleOnAmendment", { amendmentId: amendment.id, isInOrder: true });
  await translate(amendment.id, "FR", months.FR.replace("trois", "quatre"));
  await kenya!.mutate("acceptAmendment", { amendmentId: amendment.id });
  const query = "query A($id: ID!) { amendment(id: $id) { text translations { locale text } } }";
  // The Spanish translation is deleted, because the amendment to it has none.
  expect((await plenary.chair.send(query, { id: amendmentId })).data.amendment).toEqual({
    text,
    translations: [{ locale: "FR", text: months.FR.replace("trois", "quatre") }],
  });
  await accept(amendmentId);
  expect((await readLanguages(target.id)).texts.FR).toBe(months.FR.replace("trois", "quatre"));
});

it("lets only the secretariat translate amendments, and only once for the same text", async () => {
  const target = await propose(REPLY, ["FR"]);
  const months = amended(REPLY, MONTHS);
  const amendmentId = await amend(target, { EN: months.EN });
  const input = { amendmentId, locale: "FR", text: months.FR };
  expect(await kenya!.mutate("fileAmendmentTranslation", input)).toMatchObject({ code: "NOT_ENTITLED" });
  expect(await secretariat.mutate("fileAmendmentTranslation", { ...input, locale: "EN" })).toMatchObject({
    code: "INVALID_INPUT",
  });
  const twice = async () => {
    for (const _ of [1, 2]) await translate(amendmentId, "FR", months.FR);
  };
  expect(await eventsDuring(plenary, twice, "... on AmendmentTranslatedEvent { locale }")).toEqual([
    { __typename: "AmendmentTranslatedEvent", locale: "FR" },
  ]);
  // Somebody who has not seen this translation does not replace it.
  const other = { ...input, text: "Autre.", expectedText: "" };
  expect(await secretariat.mutate("fileAmendmentTranslation", other)).toMatchObject({ code: "STALE_VERSION" });
  await kenya!.mutate("withdrawAmendment", { amendmentId });
  expect(await secretariat.mutate("fileAmendmentTranslation", { ...input, text: "Autre." })).toMatchObject({
    code: "INVALID_STATE",
  });
});

it("shows an amendment in each language in which it can be read, and says where that is still to come", async () => {
  const target = await propose(REPLY, ["FR", "ES"]);
  const { EN, FR } = amended(REPLY, MONTHS);
  const id = await amend(target, { EN, FR });
  const addition = {
    recommendationId: target.id,
    expectedVersion: 1,
    kind: "ADD",
    afterParagraphId: target.paragraphId,
  };
  const added = (await kenya!.mutate("proposeAmendment", { ...addition, text: "Thanks all." }, "amendment { id }"))
    .amendment.id;
  await translate(added, "AR", "يشكر الجميع.");
  const changed = async (amendmentId: string, locale: string): Promise<unknown> => {
    const { inLanguage } = await amendmentOf(
      zambia!,
      amendmentId,
      `inLanguage(locale: ${locale}) { pieces { op text } }`,
    );
    return inLanguage && (inLanguage.pieces?.flatMap(({ op, text }: any) => (op === "EQUAL" ? [] : text)) ?? "waiting");
  };
  const inAll = (amendmentId: string) => Promise.all(["EN", "FR", "ES", "AR"].map((one) => changed(amendmentId, one)));
  expect(await inAll(id)).toEqual([null, ["six", "trois"], "waiting", "waiting"]);
  expect(await inAll(added)).toEqual([null, "waiting", "waiting", ["يشكر الجميع."]]);
  await accept(id);
  expect(await inAll(id)).toEqual([null, ["six", "trois"], null, null]);
  // A deletion has no words of its own. It is read in the languages in which the paragraph is current.
  await plenary.chair.mutate("ruleOnAmendment", { amendmentId: added, isInOrder: true });
  await accept(added);
  const input = { recommendationId: target.id, expectedVersion: 3, kind: "DELETE", paragraphId: target.paragraphId };
  const { amendment } = await kenya!.mutate("proposeAmendment", input, "amendment { id }");
  expect(await inAll(amendment.id)).toEqual([null, [FR], "waiting", "waiting"]);
});
