// Covers: features/amendments/ features/drafting/ features/hall/ features/translation/ pages/hall/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { correctWords } from "../support/drafting.js";
import { expectSuccess } from "../support/presentation.js";
import { addTranslator, saveTask, tasksOf } from "../support/translation-desk.js";
import { chooseAction, filledButton, takeStep } from "./chair-page.js";
import { button, changeOn, DraftingRoundTable, LAPTOP, PARAGRAPHS, agreeAloud } from "./drafting-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const SMALL_PHONE = { width: 390, height: 750 };
const FRENCH = "Exhorte les bureaux à connecter leurs principaux postes frontières dans un délai de six mois ;";
const ARABIC = "يحث المكاتب على ربط أكثر معابرها الحدودية ازدحاماً بالشبكة في غضون ستة أشهر؛";

describeInBrowser("a text in the language of its readers", () => {
  let environment: TestEnvironment;
  let room: DraftingRoundTable;
  let secretariat: Client;
  beforeAll(async () => {
    environment = await openEnvironment();
    room = await DraftingRoundTable.open(environment);
    secretariat = await environment.client("demo-secretariat");
  });
  afterAll(() => environment?.close());

  const translate = (locale: string, text: string, more: object = {}) => {
    const input = { recommendationId: room.textId, expectedVersion: 1, locale, text, isConformed: true, ...more };
    return expectSuccess(secretariat.mutateAsRead("fileTranslation", input));
  };
  const translateChange = (amendmentId: string, locale: string, text: string) =>
    expectSuccess(secretariat.mutateAsRead("fileAmendmentTranslation", { amendmentId, locale, text }));

  it("arrives while the room drafts, with the original once for untranslated changes, and stays when it is out of date", async () => {
    await room.nextText(PARAGRAPHS.slice(5, 6));
    await room.focus(1);
    const { page: french } = await room.table.visit("demo-delegate-sn", { ...SMALL_PHONE, language: "fr" });
    const { page: arabic } = await room.table.visit("demo-delegate-zm", { ...SMALL_PHONE, language: "ar" });
    const hall = await room.openHall();
    const [lines, label] = [french.locator(".brackets .paragraph-line"), french.locator(".translation-label")];
    await expectText(label, "En anglais · traduction en attente");
    await translate("FR", FRENCH, { isConformed: false });
    await expectText(label, "Traduit de l’anglais, pas encore vérifié");
    await button(french, "voir l’original").click();
    await expectText(lines, PARAGRAPHS[5]!);
    await button(french, "voir la traduction").click();
    await translate("AR", ARABIC);
    await expectText(arabic.locator(".translation-label"), "مترجم من الإنكليزية");

    const months = await room.replace("ke", 1, "six", "three");
    const verb = await room.replace("ml", 1, "Urges", "Invites");
    await room.replace("gh", 1, "busiest", "main");
    await expectText(lines.last(), /^\[Urges\]\[Invites[^]+\[main[^]+\[three/);
    await expectCount(lines, 2);
    await expectText(lines.first(), FRENCH);
    const oppose = (await changeOn(french, "three").getByRole("button").last().boundingBox())!;
    expect(oppose.y + oppose.height).toBeLessThan((await french.locator(".drafting-foot").boundingBox())!.y);

    await translateChange(months, "AR", ARABIC.replace("ستة", "ثلاثة"));
    await expectText(arabic.locator(".brackets .paragraph-line").first(), /\[ستة\]\[ثلاثة\s\(كينيا\)\] أشهر/);
    const directions = `[...document.querySelectorAll(".brackets .paragraph-line")].map((one) => getComputedStyle(one).direction)`;
    expect(await arabic.evaluate(directions)).toEqual(["rtl", "ltr"]);
    await changeOn(arabic, "ثلاثة").waitFor();
    await expectText(hall.locator(".drafting-paged"), /\[Invites[^]+\[ثلاثة[^]+Exhorte[^]+pas traduites/);

    await room.table.asChair("agreeAmendment", { amendmentId: verb });
    await expectText(label.first(), "Traduction non actualisée");
    await expectText(lines.first(), FRENCH);
    await expectText(french.locator(".translation-changes ins"), "Invites");
    await expectText(lines.last(), /^Invites bureaus[^]+\[three/);
    await expectAccessible(french, "an outdated paragraph with open changes");
    await expectText(hall.locator("[data-outdated]:lang(fr)"), /^Traduction non actualisée\. Exhorte/);
    await hall.context().close();
  });

  it("reaches the vote card, the chair and the hall while the vote on an amendment is open", async () => {
    await room.nextText(PARAGRAPHS.slice(5, 6));
    const hall = await room.openHall({ width: 1280, height: 720 });
    await translate("FR", FRENCH, { title: "Connexion des postes" });
    await expectText(hall.locator(".hall-stage"), /Connecting border posts\s+Connexion des postes[^]+Urges[^]+Exhorte/);
    const amendmentId = await room.replace("ke", 1, "six", "three");
    await room.table.asChair("ruleOnAmendment", { amendmentId, isInOrder: true });
    await room.table.asChair("openBallot", { recommendationId: room.textId, amendmentId });
    const { page: phone } = await room.table.visit("demo-delegate-sn", { ...SMALL_PHONE, language: "fr" });
    const { page: chair } = await room.table.visit("demo-facilitator-africa", { width: 1366, language: "fr" });
    const card = phone.locator(".ballot");
    await expectText(card, /three[^]+En anglais · traduction en attente/);
    await translateChange(amendmentId, "FR", FRENCH.replace("six", "trois"));
    await expectText(card.locator("ins"), "trois");
    await expectText(chair.locator(".passage ins"), "trois");
    await expectValue(() => hall.locator(".hall-passage ins").allInnerTexts(), ["three", "trois"]);
    await button(card, "voir l’original").click();
    await expectText(card, /three[^]+Original en anglais/);
    await hall.context().close();
  });

  it("is marked as out of date after an editorial correction of its words, until it is checked again", async () => {
    await room.nextText(PARAGRAPHS.slice(5, 6));
    await translate("FR", FRENCH);
    await room.focus(1);
    const { page } = await room.table.visit("demo-delegate-sn", { ...SMALL_PHONE, language: "fr" });
    await expectSuccess(correctWords(room.table.demo.chair, room.textId, "six", "nine"));
    await expectText(page.locator(".drafting-passage"), /six mois[^]+Traduction non actualisée[^]+nine/);
    await translate("FR", FRENCH.replace("six", "neuf"), { expectedVersion: 2 });
    await expectText(page.locator(".drafting-passage"), /neuf mois[^]+Traduit de l’anglais · voir l’original$/);
  });

  it("is amended in that language, and the desk words the change", async () => {
    await room.nextText(PARAGRAPHS.slice(5, 7));
    const { paragraphId } = await room.paragraph(1);
    const { id, chair: staff } = room.table.demo;
    const { data } = await staff.send("query ($id: ID!) { roundTable(id: $id) { translators { id } } }", { id });
    const dismissal = { roundTableId: id, participationId: data.roundTable.translators[0].id, isAssigned: false };
    await expectSuccess(secretariat.mutate("assignTranslator", dismissal));
    await expectSuccess(saveTask(staff, await taskAt(staff, id, "AR", "part", paragraphId), ARABIC));
    await room.focus(1);
    const { page: phone } = await room.table.visit("demo-delegate-zm", { ...SMALL_PHONE, language: "ar" });
    const { page: chair } = await room.table.visit("demo-facilitator-africa", LAPTOP);
    const [field, send] = [phone.locator(".amendment-form textarea"), phone.locator(".amendment-form [type=submit]")];
    const [waiting, shown] = [phone.locator(".waiting-proposal"), chair.locator(".in-focus .waiting-proposal")];
    const begin = () => phone.locator(".drafting-foot .pair button").first().click();

    await begin();
    await expectValue(() => field.inputValue(), ARABIC);
    await field.fill(ARABIC.replace("ستة", "ثلاثة"));
    await expectAccessible(phone, "the form in the delegate's own language");
    await send.click();
    await expectText(waiting.locator("ins"), "ثلاثة");
    await expectCount(phone.locator(".drafting-change"), 0);
    await expectText(shown, /^Zambia proposes a change in Arabic/);
    await filledButton(chair, "Translate Zambia’s change").waitFor();
    const hall = await room.openHall();
    await expectText(hall.locator(".hall-waiting"), /A change by \W*Zambia\W* waits/);
    await hall.context().close();
    await expectText(chair.locator(".in-focus"), /This round table has no translator/);
    expect(await shown.getByRole("link").getAttribute("href")).toBe(`/en/desk/${id}`);
    await expectAccessible(chair, "a waiting proposal");

    const conferenceId = (await room.read("agendaItem { roundTable { conference { id } } }")).agendaItem.roundTable
      .conference.id;
    const { client: translator } = await addTranslator(
      { signIn: (code) => environment.client(code) },
      secretariat,
      conferenceId,
      id,
      "Camille",
    );
    const task = await taskAt(translator, id, "EN", "kind", "PROPOSAL");
    await expectSuccess(saveTask(translator, task, task.earlierText.replace("six", "three")));
    await expectText(phone.locator(".drafting-changes"), /ثلاثة أشهر[^]+within three months[^]+Camille/);
    await expectCount(waiting, 0);
    await agreeAloud(chair, "“three”");
    await expectText(phone.locator(".drafting-passage .paragraph-line"), /ثلاثة أشهر/);

    // Arabic words in the English sentence do not become an amendment.
    await begin();
    await button(phone, /الإنكليزية/).click();
    const { text: agreed } = await room.paragraph(1);
    await expectValue(() => field.inputValue(), agreed);
    await field.fill(agreed.replace("busiest", "الرئيسية"));
    await send.click();
    await button(phone, "إرسالها إلى مكتب الترجمة").click();
    await expectText(shown.locator("ins"), "الرئيسية");
    await button(waiting, "سحب").click();
    await button(waiting, "سحب").click();
    await expectCount(shown, 0);

    const more = { recommendationId: room.textId, expectedVersion: 2, locale: "AR", afterParagraphId: paragraphId };
    for (const text of ["يرحب بالتقدم؛", "يطلب تقريراً؛"])
      await room.table.asDelegate("zm", "proposeInOwnLanguage", { ...more, text });
    await button(shown.first(), "Decline …").click();
    await chair.getByRole("dialog").getByRole("textbox").fill("Paragraph 2 says this.");
    await button(chair.getByRole("dialog"), "Decline").click();
    await expectCount(waiting, 1);
    await expectText(phone.locator(".latest-notice"), /يرحب بالتقدم[^]+Paragraph 2 says this/);
    await chooseAction(chair, "Paragraph 1", "Agree on the paragraph");
    for (const step of ["Agree on paragraph 2", "Word or decline …"]) await takeStep(chair, step);
    await expectText(chair.getByRole("dialog"), /Zambia[^]*يطلب تقريراً/);
  });
});

const taskAt = async (client: Client, roundTableId: string, locale: string, field: string, value: string) =>
  (await tasksOf(client, roundTableId, locale)).find((task) => task[field] === value);
