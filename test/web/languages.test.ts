// Covers: domain/translation/ domain/translation-desk/ features/translation/ pages/secretariat/translation/
// Covers: pages/translation-desk/ common/figures/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { readNode } from "../support/breakout.js";
import { openPoll, openPresentation } from "../support/presentation.js";
import { addTranslator } from "../support/translation-desk.js";
import { pseudoTranslation, TranslationEngine } from "../support/translation-engine.js";
import { expectUsable } from "./breakout-round-table.js";
import { chooseAction, takeStep } from "./chair-page.js";
import { button, DraftingRoundTable, LAPTOP, PHONE, PRESENT, agreeAloud } from "./drafting-round-table.js";
import {
  describeInBrowser,
  expectCount,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { translateAll, translateAtDesk, type Wordings } from "./translator.js";

const QUESTION = { en: "What holds us back?", fr: "Qu’est-ce qui nous freine ?", ar: "ما الذي يعيقنا؟" };
const OFFLINE = {
  ar: "تنقطع الشبكة في المعابر كل يوم",
  en: "The network at the posts fails every day",
  fr: "Le réseau des postes tombe chaque jour",
};
const LABORATORY = {
  fr: "Il nous faut un laboratoire <b>régional</b>",
  en: "We need a <b>regional</b> laboratory",
  ar: "نحتاج إلى مختبر <b>إقليمي</b>",
};
const TOPIC = { en: "Border posts", fr: "Postes frontières", ar: "المعابر الحدودية" };
const POLL = { en: "Shall we draft now?", fr: "Rédigeons-nous maintenant ?", ar: "هل نبدأ الصياغة الآن؟" };
const TITLE = { en: "Connecting the posts", fr: "Connexion des postes", ar: "ربط المعابر" };
const PARAGRAPH = {
  en: "Urges bureaus to connect their posts within six months.",
  fr: "Exhorte les bureaux à connecter leurs postes dans un délai de six mois.",
  ar: "يحث المكاتب على ربط معابرها في غضون ستة أشهر.",
};
const AMENDED = {
  en: PARAGRAPH.en.replace("six", "three"),
  fr: PARAGRAPH.fr.replace("six", "trois"),
  ar: PARAGRAPH.ar.replace("ستة", "ثلاثة"),
};
const COMMENT = { fr: "Ce délai est trop long pour nous", en: "This is too long for us", ar: "هذه المهلة طويلة علينا" };

const idea = (page: Page, words: string): Locator => page.locator("li.idea").filter({ hasText: words });

describeInBrowser("a room that shares no language", () => {
  let engine: TranslationEngine;
  let environment: TestEnvironment;
  let room: DraftingRoundTable;
  let conferenceId: string;
  beforeAll(async () => {
    engine = await TranslationEngine.start();
    environment = await openEnvironment(engine.environment);
    room = await DraftingRoundTable.open(environment);
    const { chair, id } = room.table.demo;
    conferenceId = (await readNode(chair, id, "RoundTable", "conference { id }")).conference.id;
  });
  afterEach(() => expect(environment.errors).toEqual([]));
  afterAll(async () => {
    await environment?.close();
    await engine?.close();
  });

  async function dismissTranslators(): Promise<void> {
    const secretariat = await environment.client("demo-secretariat");
    const { id: roundTableId } = room.table.demo;
    const { translators } = await readNode(secretariat, roundTableId, "RoundTable", "translators { id }");
    for (const { id: participationId } of translators)
      await secretariat.mutate("assignTranslator", { roundTableId, participationId, isAssigned: false });
  }

  it("goes from ideas to an adopted text with one translator, and each phone reads all of it in its language", async () => {
    const { table } = room;
    await table.nextItem();
    const phoneOf = async (country: string, language: keyof Wordings) =>
      (await table.visit(`demo-delegate-${country}`, { ...PHONE, language })).page;
    const phones = { ar: await phoneOf("zm", "ar"), fr: await phoneOf("sn", "fr"), en: await phoneOf("ke", "en") };
    const { ar, fr, en } = phones;
    let loads = 0;
    for (const phone of [ar, fr, en]) phone.on("load", () => loads++);
    const expectOnPhones = async (selector: string, words: Wordings) => {
      for (const [language, phone] of Object.entries(phones))
        await phone
          .locator(selector)
          .filter({ hasText: words[language as keyof Wordings] })
          .first()
          .waitFor();
    };
    const { page: chair } = await table.visit("demo-facilitator-africa", LAPTOP);
    const dialog = chair.getByRole("dialog");
    const hall = await room.openHall();

    // The chair is told once that nobody translates
    await dismissTranslators();
    await chair.locator(".new-question input").fill(QUESTION.en);
    await expectText(chair.locator(".unreadable"), "Nobody translates here");
    await button(chair, "Understood").click();
    await expectCount(chair.locator(".unreadable"), 0);
    const secretariat = await environment.client("demo-secretariat");
    const { accessCode } = await addTranslator(environment.server, secretariat, conferenceId, table.demo.id, "Camille");
    const { page: desk } = await environment.visit(accessCode, `/desk/${table.demo.id}`, LAPTOP);

    // The question and the ideas
    await expectText(chair.locator(".unreadable"), /until they are translated: Arabic \(1 delegation\) and French/);
    await takeStep(chair, "Ask for ideas");
    await expectText(fr.locator(".translation-label"), "En anglais · traduction en attente");
    await translateAll(desk, QUESTION, "en");
    await expectOnPhones("h2", QUESTION);
    await desk.getByText("In languages that nobody reads now").waitFor();
    await desk.getByText("All that the room reads is translated.").waitFor();
    await ar.locator(".breakout-bottom textarea").fill(OFFLINE.ar);
    await button(ar, "نشر هذا التحدي").click();
    await fr.locator(".breakout-bottom textarea").fill(LABORATORY.fr);
    await button(fr, "Publier cette difficulté").click();
    await button(idea(en, LABORATORY.fr), "Ask for it first").click();
    await expectText(desk.getByRole("list", { name: "Asked for by a reader" }), /laboratoire[^]+Into English/);
    await translateAll(desk, OFFLINE, "ar");
    await translateAll(desk, LABORATORY, "fr");
    await expectOnPhones(".idea-words", OFFLINE);
    await expectOnPhones(".idea-words", LABORATORY);
    await expectText(hall.locator(".hall-ideas"), new RegExp(`${OFFLINE.en}\\s+${OFFLINE.ar}\\s+${OFFLINE.fr}`));
    await button(idea(fr, OFFLINE.fr), "voir l’original").click();
    await expectText(idea(fr, OFFLINE.ar), "Original en arabe");
    await button(idea(chair, OFFLINE.en), "see the original").click();
    await button(idea(chair, OFFLINE.ar), "see the translation").press("Enter");
    await expectUsable(ar, "translated ideas");

    // An addition outdates the translation, other words take it away, and a withdrawal ends its task
    await button(fr, "Modifier").click();
    await fr.locator(".idea-feed textarea").fill(`${LABORATORY.fr}, et vite`);
    await button(fr, "Enregistrer la modification").click();
    await expectText(idea(en, LABORATORY.en), "Translation out of date");
    await expectText(hall.locator(".hall-ideas"), `${LABORATORY.en} (out of date)`);
    await button(fr, "Modifier").click();
    await fr.locator(".idea-feed textarea").fill("Il nous faut deux laboratoires");
    await button(fr, "Enregistrer la modification").click();
    await expectText(idea(en, "deux laboratoires"), "In French · translation waiting");
    await desk.getByRole("button", { name: /deux laboratoires Into English/ }).click();
    await expectValue(() => desk.getByLabel("Into English").inputValue(), LABORATORY.en);
    await button(fr, "Retirer").click();
    await button(fr, "Retirer l’idée").click();
    await expectCount(idea(en, "deux laboratoires"), 0);
    await expectText(desk.locator("main").getByRole("alert"), "This is no longer in your queue");

    // Topics, priorities and a straw poll
    const [{ id: ideaId }] = await table.readIdeas("id");
    table.breakoutId = (await table.read("id")).id;
    await table.createTopic(TOPIC.en, [ideaId]);
    await table.createTopic("Formation");
    await desk.getByRole("button", { name: /Formation Into French/ }).click();
    await expectUsable(desk, "the desk with a topic");
    await desk.getByLabel("Wrong language?").selectOption("FR");
    await expectText(chair.locator("main"), "In French · translation waiting");
    await translateAtDesk(desk, "Formation", "en", "Training");
    await expectText(chair.locator("main"), /Training.*Translated from French/s);
    await expectText(chair.locator(".unreadable"), /cannot read this yet: Arabic \(1 delegation\) and French/);
    await translateAll(desk, TOPIC, "en");
    await expectText(chair.locator(".unreadable"), /yet: Arabic \(1 delegation\)\./);
    await takeStep(chair, "Ask for priorities");
    await expectOnPhones(".pick", TOPIC);
    await table.asChair("openStrawPoll", { agendaItemId: table.itemId, question: POLL.en });
    await translateAll(desk, POLL, "en");
    await expectOnPhones(".straw-poll h2", POLL);
    await expectText(hall.locator(".straw-question"), new RegExp(`${POLL.ar}\\s+Rédigeons`));
    await takeStep(chair, /^Close the quick poll/);
    await dialog.locator(".is-main").click();

    // The text, a comment and an amendment
    const proposal = { agendaItemId: table.itemId, title: TITLE.en, text: PARAGRAPH.en };
    const kenya = await table.demo.delegate("ke");
    room.textId = (await kenya.mutate("proposeRecommendation", proposal, "recommendation { id }")).recommendation.id;
    await table.asChair("closeBreakout", { breakoutId: table.breakoutId });
    await room.focus(1);
    await expectText(chair.locator(".in-focus .unreadable"), "cannot read this yet");
    await translateAll(desk, TITLE, "en");
    await translateAll(desk, PARAGRAPH, "en");
    await expectOnPhones(".brackets", PARAGRAPH);
    await expectCount(chair.locator(".unreadable"), 0);
    const { paragraphId } = await room.paragraph(1);
    const comment = { recommendationId: room.textId, paragraphId, body: COMMENT.fr, locale: "FR" };
    await table.asDelegate("sn", "postComment", comment);
    await desk.getByRole("button", { name: new RegExp(`${COMMENT.fr} Into English`) }).click();
    await desk.getByLabel("Into English").fill("This is");
    await desk.reload();
    await expectValue(() => desk.getByLabel("Into English").inputValue(), "This is");
    await translateAll(desk, COMMENT, "fr");
    await expectOnPhones("main", COMMENT);
    await button(ar, "اقتراح تعديل").click();
    await ar.locator(".amendment-form textarea").fill(AMENDED.ar);
    await ar.locator(".amendment-form [type=submit]").click();
    await desk.getByRole("button", { name: /^Proposed change/ }).click();
    await expectValue(() => desk.getByLabel("Into English").inputValue(), PARAGRAPH.en);
    await expectText(desk.locator(".notice"), /Only the original says .ثلاثة.\. Only the translation says six/);
    await expectUsable(desk, "the desk with a proposal");
    await desk.getByLabel("Into English").fill(AMENDED.en);
    await button(desk, /^Save and next/).click();
    await expectText(desk.locator(".notice"), "only the chair can correct it");
    await button(desk, /^Save as the amendment/).click();
    await translateAtDesk(desk, AMENDED.en, "fr", AMENDED.fr);
    await expectOnPhones(".brackets", { en: "three", fr: "trois", ar: "ثلاثة" });
    await chooseAction(chair, "Paragraph 1", "Quick poll on it …");
    await dialog.getByLabel("Ask my own question").check();
    await expectText(dialog.locator(".unreadable"), /Arabic \(1 delegation\) and French/);
    await dialog.getByLabel("Ask my own question").uncheck();
    await expectCount(dialog.locator(".unreadable"), 0); // although the Spanish is missing, which nobody reads
    await button(chair, "Ask now").click();
    await expectOnPhones(".straw-options", { en: "three", fr: "trois", ar: "ثلاثة" });
    await takeStep(chair, /^Close the quick poll/);
    await dialog.locator(".is-main").click();
    await agreeAloud(chair, "“three”");
    await expectOnPhones(".brackets", AMENDED);

    // The vote
    await table.asChair("endFocus", { roundTableId: table.demo.id });
    const ballotId = await table.demo.openBallot(room.textId);
    await expectOnPhones("main", TITLE);
    const read = { ar: "قراءة النص", fr: "Lire le texte", en: "Read the text" };
    for (const language of ["ar", "fr", "en"] as const) await button(phones[language], read[language]).click();
    await expectOnPhones("main", AMENDED);
    for (const phone of [ar, fr, en]) await phone.goBack();
    await table.demo.castVotes(ballotId, PRESENT);
    await table.demo.closeBallot(ballotId);
    await table.demo.declareDecision(ballotId);
    await expectOnPhones("main", { en: "Adopted", fr: "Adopté", ar: "اعتُمد" });
    expect(loads).toBe(0);

    // Nobody had checked the French, so it is checked after the adoption
    const path = `/conference/${conferenceId}/texts/${room.textId}/fr`;
    const { page: office } = await environment.visit("demo-secretariat", path, LAPTOP);
    await expectText(office.locator("main"), "You can finish it until the conclusions are published");
    await expectUsable(office, "a translation after the adoption");
    await button(office, /^File the translation/).click();
    await button(office, "Yes, it is checked").click();
    await expectText(office.locator("main"), "This translation is checked.");
    await fr.goto(`${environment.origin}/fr/table/${table.demo.id}/text/${room.textId}`);
    await expectText(fr.locator("main"), /traduction vérifiée.*Traduit après l’adoption/s);
    await expectUsable(fr, "a late translation on the phone");
    const textPath = `/table/${table.demo.id}/text/${room.textId}`;
    const { page: staff } = await environment.visit("demo-facilitator-africa", textPath, LAPTOP);
    await expectText(staff.locator(".text-languages"), /French: checked translation(?! \()/);
    await staff.context().close();
    await Promise.all([desk, hall].map((page) => page.context().close()));
  }, 240_000);

  it("shows a machine's words as such, once the secretariat has read where they go", async () => {
    const { table } = room;
    await table.nextItem();
    await table.openBreakout();
    await table.post("zm", OFFLINE.ar, { locale: "AR" });
    const { page: phone } = await table.visit("demo-delegate-ke", PHONE);
    const label = idea(phone, OFFLINE.ar).locator(".translation-label");
    await expectText(label, "In Arabic · translation waiting · Ask for it first");
    await dismissTranslators();
    await expectText(label, /^In Arabic$/);
    // The page names its language again if the first request is lost.
    let tries = 0;
    await phone.route("**/graphql", (route) =>
      route.request().postData()?.includes("setReadingLanguage") && ++tries === 1 ? route.abort() : route.continue(),
    );
    await phone.reload();
    await expectValue(async () => tries, 2);
    await phone.unroute("**/graphql");
    const { page } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/translation`, LAPTOP);
    await button(page, /^Turn it on/).click();
    await expectText(page.locator("main"), "will be sent to");
    await expectUsable(page, "the page of translators");
    expect(engine.requests).toEqual([]);
    await button(page, "Turn it on").click();
    await expectText(idea(phone, pseudoTranslation({ text: OFFLINE.ar, to: "EN" })), "Machine translation from Arabic");
    expect(await readNode(table.demo.chair, table.demo.id, "RoundTable", "isTranslated")).toEqual({
      isTranslated: true,
    });

    await table.nextItem();
    const presentationId = await openPresentation(table.demo.chair, table.itemId);
    const [question, option] = ["Qui paie les lignes ?", "Le budget national"];
    engine.teach(question, { EN: "Who pays for the lines?" });
    engine.teach(option, { EN: "The national budget" });
    await table.asDelegate("sn", "askQuestion", { presentationId, text: question, isNamed: true, locale: "FR" });
    const { page: listener } = await table.visit("demo-delegate-ke", PHONE);
    const hall = await room.openHall();
    await expectText(listener.locator(".question-row"), /Who pays for the lines\?\s+Machine translation from French/);
    await openPoll(table.demo.chair, presentationId, { question, options: [option, "Les donateurs"], locale: "FR" });
    await button(listener, "The national budget").click();
    await button(listener.locator(".poll"), "see the original").click();
    await listener.getByRole("button", { name: option, pressed: true }).waitFor();
    await expectText(hall.locator(".hall-headline"), /^Who pays for the lines\? \(by machine\)[^]+Qui paie/);
    expect(engine.requests.filter(({ text, to }) => text === question && to === "EN")).toHaveLength(1);
  });
});
