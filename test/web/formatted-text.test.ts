// Covers: features/limits/ parts/files/file-drop parts/files/use-upload.ts features/pasting/ features/text-file/
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { recommendationOf } from "../support/texts.js";
import { expectSuccess } from "../support/presentation.js";
import { openTexts } from "./chair-page.js";
import { dropOn, pasteFromPage, pasteFromProgram } from "./clipboard.js";
import { DemoRoundTable } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
  type Visit,
} from "./environment.js";

const input = (name: string): string => fileURLToPath(new URL(`../inputs/${name}`, import.meta.url));
const PHONE = { width: 360, height: 740 };
const LABELS = ["1.", "(a)", "(i)", "(ii)", "(b)", "2.", "3."];
/** It has the shape of the files in test/inputs/text-files/. */
const ORIGINAL = [
  "The Meeting,",
  "Recalling the plan,",
  "Noting the thefts,",
  ...LABELS.map((one, at) => `${one} Urges step ${at};`),
];

describeInBrowser("formatted text", () => {
  let environment: TestEnvironment;
  let roundTable: DemoRoundTable;
  let itemId: string;
  let page: Page;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await DemoRoundTable.open(environment);
    ({ itemId } = await roundTable.start());
  });
  afterAll(() => environment?.close());

  const field = () => page.locator("textarea").first();
  const title = () => page.locator("form input:visible");
  const note = () => page.locator(".paste-note");
  const warning = () => page.locator(".text-file > [role=alert]");
  const press = (name: string | RegExp) => page.getByRole("button", { name }).first().press("Enter");
  const expectField = (value: string) => expectValue(() => field().inputValue(), value);
  const expectLabels = (labels: readonly string[]) =>
    expectValue(() => page.locator(".read-row bdi").allTextContents(), labels);
  const choose = (name: string) => page.locator("[type=file]").setInputFiles(input(`text-files/${name}`));

  async function expectUsable(where: string): Promise<void> {
    await expectAccessible(page, where);
    await expectNoSidewaysScroll(page, where);
  }

  async function visit(code: string, path: string, options: Visit = {}): Promise<void> {
    await page?.context().close();
    ({ page } = await environment.visit(code, path, options));
  }

  async function openForm(options: Visit = {}): Promise<void> {
    await visit("demo-delegate-zm", `/table/${roundTable.id}`, options);
    await press(/^(Agenda|جدول الأعمال)$/);
    await page
      .locator(".agenda > li[aria-current]")
      .getByRole("button", { name: /Propose a text|اقتراح نص/ })
      .click();
    await field().waitFor();
  }

  async function propose(paragraphs: readonly string[]): Promise<string> {
    const text = { agendaItemId: itemId, title: "Boats", text: paragraphs.join("\n\n") };
    const kenya = await roundTable.delegate("ke");
    return (await kenya.mutate("proposeRecommendation", text, "recommendation { id }")).recommendation.id;
  }

  async function openTranslation(id: string, to: string, options: Visit = {}): Promise<void> {
    const { data } = await roundTable.chair.send("{ conferences { nodes { id } } }");
    await visit("demo-secretariat", `/conference/${data.conferences.nodes[0].id}/texts/${id}/${to}`, options);
  }

  async function filed(id: string, locale: string): Promise<string[]> {
    const fields = `currentVersion { paragraphs(locale: ${locale}) { text } }`;
    return (await recommendationOf(roundTable.chair, id, fields)).currentVersion.paragraphs.map(
      ({ text }: any) => text,
    );
  }

  it("leaves out struck words also without a network, and has a way back", async () => {
    await openForm(PHONE);
    await page.context().setOffline(true);
    await pasteFromPage(field(), readFileSync(input("struck-words.html.txt"), "utf8"));
    const clean =
      "The Meeting,\n\n1. Invites bureaus:\n\n(a) To report within three months;\n\n(b) To train staff;\n\n2. Decides to create a fund.";
    await expectField(clean);
    await expectText(note(), /Left out: struck or deleted words\s+Urges · six · not/);
    await page.context().setOffline(false);
    await expectLabels(["1.", "(a)", "(b)", "2."]);
    await page.locator(".connection[data-phase=live]").waitFor({ state: "attached" });
    await expectUsable("a paste");
    await press("Put back");
    await expectText(note(), "Now in the text");
    expect(await field().inputValue()).toContain("Decides not to create");
    await page.keyboard.press("Control+z");
    await expectField(clean);
    await expectText(note(), "Left out");
    await page.keyboard.press("Control+z");
    await expectField("");
    await expectCount(note(), 0);
    await page.keyboard.press("Control+Shift+z");
    await page.keyboard.press("Control+End");
    await page.keyboard.press("Backspace");
    await press("Put back");
    await expectText(note(), "You have edited");
    await expectField(clean.slice(0, -1));
    await pasteFromPage(
      field(),
      "<ol><li>Urges:<ol><li>Ports:<ol><li>Boats;<li>Ships;</ol><li>Towns;</ol><li>Acts.</ol>",
    );
    await expectLabels(LABELS.slice(0, -1));
  });

  it("reads a title, a few words, a drag and a long list, and loads nothing of them", async () => {
    await openForm();
    const seen: string[] = [];
    page.on("console", (message) => seen.push(message.text()));
    page.on("request", (request) => seen.push(request.url()));
    await field().pressSequentially("Acts.");
    await field().press("ArrowLeft");
    const head =
      '<style>.x{text-decoration:line-through}</style><link rel=stylesheet href="/pasted.css"><img src="/pasted.png">';
    await pasteFromProgram(
      field(),
      `${head}<p style="color:red"> in <i class=x>no</i> Lom&eacute;&#8217;s port</p>`,
      " in no Lomé’s port",
    );
    await expectField("Acts in Lomé’s port.");
    await dropOn(field(), { "text/html": "Now <s>never</s> ", "text/plain": "Now never " });
    await expectField("Now Acts in Lomé’s port.");
    await expectText(note(), "never");
    await pasteFromPage(title(), "<p>Safe <s>old</s></p><p>ports</p>");
    await expectValue(() => title().inputValue(), "Safe ports");
    await pasteFromPage(field(), `<ol>${"<li>Urges a &lt;b&gt; <s>c</s>;".repeat(1_000)}</ol>`);
    await expectField(Array.from({ length: 1_000 }, (_, at) => `${at + 1}. Urges a <b>;`).join("\n\n"));
    await page.keyboard.press("Control+z");
    await expectField("Now Acts in Lomé’s port.");
    expect(seen.filter((one) => /Content.Security|pasted\./i.test(one))).toEqual([]);
  });

  it("leaves struck words out of an amendment, and stays there when a file is dropped", async () => {
    await visit("demo-delegate-zm", `/table/${roundTable.id}/text/${await propose(["Decides to meet."])}`, PHONE);
    await press("Propose a change");
    await press("Change this paragraph");
    await page.locator(".amendment-part").waitFor();
    await pasteFromPage(field(), "Decides <del>not</del> to meet soon.");
    await expectField("Decides to meet soon.");
    await expectText(note(), "not");
    await expectUsable("an amendment");
    await page.evaluate(`addEventListener("dragover", (event) => (window.isRefused = event.defaultPrevented))`);
    await dropOn(note(), {}, [input("text-files/resolution-en.docx")]);
    await expectValue(() => page.evaluate("window.isRefused"), true);
  });

  it("fills the form from a dropped file, and keeps what was set apart through a reload", async () => {
    await openForm();
    await dropOn(page.locator("form h2"), {}, [input("other-bodies/two-resolutions.docx")]);
    await expectText(page.locator(".file-report"), /several texts[^]*Resolution 2/);
    await page.getByText("Choose the first and last paragraph").press("Enter");
    await page.getByLabel("First paragraph").selectOption("6");
    await press("Read this part");
    await expectField("The Meeting,\n\nNoting the survey of stolen engines,\n\nDecides to create a fund.");
    expect(await title().inputValue()).toBe("Resolution 2");
    await press(/^Noting the survey/);
    await expectUsable("the choice of a part");
    await press("Begin the text here");
    await expectCount(page.locator(".read-row"), 2);
    await press("End the text here");
    await expectValue(
      () => page.locator(".read-row > span").allTextContents(),
      ["Noting the survey of stolen engines,"],
    );
    await field().fill("");
    await dropOn(page.locator("form h2"), {}, [input("text-files/resolution-en.docx")]);
    await expectLabels(LABELS);
    expect(await title().inputValue()).toBe("Stolen boats and engines");
    await page.reload();
    await expectText(page.locator(".file-report"), /resolution-en.docx[^]*tracked changes/);
    const read = await field().inputValue();
    await field().press("Tab");
    await press("Insert at the cursor");
    await expectText(page.locator(".file-report .problem"), "First put the cursor");
    await expectField(read);
    await field().press("Control+End");
    await press("Insert at the cursor");
    await expectField(`${read} six`);
    await expectCount(page.locator(".file-report .problem"), 0);
    await page.getByText("Footnotes (1)").press("Enter");
    await press("Add at the end");
    await page.getByText(/^Title block/).press("Enter");
    await press("Add at the start");
    await expectCount(page.locator(".read-row"), 12);
    await expectLabels(LABELS);
    expect(await field().inputValue()).toMatch(/^Fifth session[^]*annex II\.$/);
    await expectUsable("a file");
    await page.locator("form button[type=submit]").click();
    await expectText(page.locator("#text-title"), "Stolen boats");
    expect(await page.evaluate("Object.keys(localStorage).join()")).not.toContain("file of");
  });

  it("refuses, cancels and repeats an upload in Arabic, and asks before it replaces a text", async () => {
    await openForm({ ...PHONE, language: "ar" });
    const problem = page.locator(".file-drop .problem");
    await choose("word-97.doc");
    await expectText(problem, /\p{Script=Arabic}.*docx/u);
    await page.route("**/text-files?*", () => undefined);
    await page.evaluate(`{
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(20 * 2 ** 20 + 1)], "large.pdf"));
      document.dispatchEvent(new DragEvent("drop", { dataTransfer }));
    }`);
    await expectText(problem, /large\.pdf.*20/);
    await choose("resolution-ar.docx");
    await expectUsable("an upload");
    await press("ألغِ الإرسال");
    await expectCount(page.locator(".file-drop > div"), 0);
    await page.unrouteAll();
    await page.route("**/text-files?*", (route) => route.abort(), { times: 1 });
    await choose("resolution-ar.docx");
    await problem.waitFor();
    await title().fill("عنواني");
    await field().fill("نصي");
    const busy = { status: 503, json: { errors: [{ extensions: { code: "UNAVAILABLE" } }] } };
    await page.route("**/text-files?*", (route) => route.fulfill(busy), { times: 1 });
    await page.locator(".file-drop > div button").press("Enter");
    await warning().waitFor();
    await expectField("نصي");
    await expectUsable("the question");
    await press("استبدل النص");
    await expectCount(page.locator(".read-row"), 10);
    await press("أدرج عند المؤشر");
    await expectText(page.locator(".file-report .problem"), "ضع المؤشر");
    expect(await title().inputValue()).toBe("عنواني");
    await press("استخدام هذا العنوان");
    await expectCount(page.getByText("عنوان الملف هو"), 0);
    expect(await page.locator("input:focus").inputValue()).not.toBe("عنواني");
  });

  it("adds a PDF to the text in a dialog of the chair", async () => {
    await visit("demo-facilitator-africa", `/table/${roundTable.id}`);
    await openTexts(page);
    await press("New text for a country");
    const text = page.locator("dialog textarea");
    await pasteFromPage(text, "Noting <s>not</s> the thefts,");
    await expectUsable("a dialog");
    await dropOn(text, {}, [input("text-files/resolution-en.pdf")]);
    await press("Add at the end");
    await expectLabels(LABELS);
    expect(await text.inputValue()).toMatch(/^Noting the thefts,\n\nThe Meeting,/);
  });

  it("fills a translation that has the shape of its original at once", async () => {
    await openTranslation(await propose(ORIGINAL), "ar", { ...PHONE, language: "ar" });
    await choose("resolution-ar.docx");
    await expectCount(page.locator(".both-done svg"), 11);
    await press("أعد المطابقة");
    await page.locator(".matching button").nth(1).press("Enter");
    await expectUsable("matching on a phone");
  });

  it("holds back a file in another language, and files the right one after a visit to another page", async () => {
    const id = await propose(ORIGINAL.map((one) => one.replace("step", "deed")));
    await openTranslation(id, "ar");
    await choose("resolution-fr.docx");
    await expectText(warning(), "in French, not in Arabic");
    await press("Do not use the file");
    await expectText(page.locator(".translation-languages"), "0 of 10");
    await choose("resolution-ar.docx");
    await expectCount(page.locator(".both-done svg"), 11);
    await expectCount(warning(), 0);
    await page.getByRole("link", { name: "Overview" }).click();
    await expectCount(page.locator(".translation"), 0);
    await page.goBack();
    await page.getByRole("button", { name: "File the translation" }).waitFor();
    await page.locator(".both-open").last().click();
    await expectText(page.locator(".translation-file"), /Still open: .?Paragraph .?3/);
    await page.reload();
    await press("File the translation");
    await press("Yes, it is checked");
    await page.getByText("This translation is checked.").waitFor();
    expect(await filed(id, "AR")).toEqual(ORIGINAL.map(() => expect.stringMatching(/^\p{Script=Arabic}/u)));
  });

  it("lets the secretariat mend a file with a paragraph too many, and keep what is typed", async () => {
    const id = await propose(ORIGINAL.toSpliced(2, 1));
    await openTranslation(id, "fr");
    await page.locator(".both-open").first().click();
    await pasteFromPage(field(), "La <s>Réunion</s> Conférence,");
    await choose("resolution-fr.docx");
    await page.getByText("Paragraphs in the file: 10. In the original: 9.").waitFor();
    expect(await page.getByRole("button", { name: "Fill in and replace" }).isDisabled()).toBe(true);
    await press(/^Rappelant/);
    await press("Leave out");
    await press("Undo");
    await expectUsable("matching");
    await press("Join with the next");
    await page.reload();
    await press("Fill in only the empty ones");
    await page.locator(".both .is-main").click();
    await page.locator(".translation-file button").click();
    await page.locator("dialog .is-main").click();
    await expectCount(page.locator(".file-report"), 0);
    expect((await filed(id, "FR")).join("|")).toMatch(/^La Conférence,\|Rappelant[^|]* Convaincue[^|]*\|Exhorte/);
  });

  it("offers a translator the paragraph of a file that has the number of the task", async () => {
    await propose(ORIGINAL.map((one) => one.replace("step", "act")));
    await visit("demo-secretariat", `/desk/${roundTable.id}`);
    await page.locator(".translating-choices summary").last().click();
    for (const name of ["Arabic", "Spanish"]) await page.getByRole("checkbox", { name }).uncheck();
    await page.keyboard.press("Escape");
    await press(/Urges act 2;.*French/);
    await pasteFromPage(field(), "Les <s>vieux</s> navires");
    await choose("resolution-es.docx");
    await expectText(warning(), "in Spanish, not in French");
    await choose("resolution-fr.pdf");
    await page.getByRole("region", { name: /resolution-fr/ }).waitFor();
    await expectCount(warning(), 0);
    await press("Use these words");
    expect(await field().inputValue()).toMatch(/bateaux volés/i);
    await expectUsable("the desk");
    await press("Undo");
    await expectField("Les navires");
    await press(/Urges act 5;.*French/);
    await press("Use these words");
    expect(await field().inputValue()).toMatch(/^Décide/);
  });

  it("says before anything is typed that no further draft can be saved", async () => {
    const zambia = await environment.client("demo-delegate-zm");
    for (let count = 0; count < 20; count++)
      await expectSuccess(zambia.mutate("createPrivateDraft", { agendaItemId: itemId, title: "Boats", locale: "EN" }));
    await openForm(PHONE);
    await page.getByText("You have reached the limit of private drafts (20).").waitFor();
  });
});
