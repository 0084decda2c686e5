// Covers: domain/breakout/ features/breakout/ pages/facilitator/ideas-view.tsx pages/hall/scenes/breakout-
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { openRanking } from "../support/breakout.js";
import { ask, openPoll, openPresentation } from "../support/presentation.js";
import { messagesOf } from "../support/web-catalogues.js";
import { BreakoutRoundTable, expectUsable } from "./breakout-round-table.js";
import { chooseAction, openMenu, openSettings, showStep, showTab, takeStep, undo } from "./chair-page.js";
import { AFRICAN_COUNTRIES } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectCount,
  expectText,
  expectTexts,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { isWhollyInSight } from "./in-sight.js";

const CHAIR = "demo-facilitator-africa";
const LAPTOP = { width: 1440, height: 900 };
const SHORT_IDEAS = [
  "Posts are offline",
  "Border posts cannot search at night.",
  "Passport readers are out of order.",
  "New officers wait a year for a course.",
  "Few of us can trace mobile money.",
  "Trainers leave for other services.",
  "Our requests go unanswered for weeks.",
  "Nobody answers the phone at weekends.",
  "Replies come in another language.",
  "Recovered cars stay listed as stolen.",
  "Courts release the cars too early.",
  "We have no forensic laboratory.",
];

const button = (within: Page | Locator, name: string): Locator => within.getByRole("button", { name, exact: true });
const list = (page: Page, name: string): Locator => page.getByRole("list", { name, exact: true });
const wordsIn = (page: Page, name = "Not grouped"): Locator => list(page, name).locator(".idea-words");
const step = (page: Page): Locator => page.locator(".next-step");
const expectFocus = (page: Page, text: string) => expectText(page.locator(":focus"), text);

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

/** Opens the menu of the idea that has the focus, filters it, and takes the first choice. */
async function moveByKeys(page: Page, letters: string): Promise<void> {
  await press(page, "Enter");
  await page.getByRole("combobox", { name: "Find or name a topic" }).waitFor();
  await page.keyboard.type(letters);
  await press(page, "Enter");
}

async function expectIdeasInSight(page: Page, count: number): Promise<void> {
  const read = async () => Promise.all((await page.locator(".board .idea").all()).map(isWhollyInSight));
  await expectValue(read, Array(count).fill(true));
  expect(await page.getByRole("main").evaluate((main) => main.scrollTop)).toBe(0);
}

describeInBrowser("the board of a breakout", () => {
  let environment: TestEnvironment;
  let table: BreakoutRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    table = await BreakoutRoundTable.open(environment, AFRICAN_COUNTRIES.slice(0, 30));
  });
  beforeEach(() => table.nextItem());
  afterEach(() => expect(environment.errors).toEqual([]));
  afterAll(() => environment?.close());

  it("leads the chair from an item without a text to the report, without asking the server again", async () => {
    const { page, queries } = await table.visit(CHAIR, { width: 1366, height: 768 });
    await page.getByRole("button", { name: "Just discuss" }).click();
    await button(page.getByRole("tabpanel", { name: "Speakers" }), "Close the list").waitFor();
    await undo(page);
    await button(page.getByRole("tabpanel"), "Open the list").waitFor();

    const question = page.getByLabel("What do you want to ask?");
    await question.fill("What holds us?");
    await takeStep(page, "Ask for ideas");
    await page.locator(".board-timer").waitFor();
    await undo(page);
    await expectValue(() => question.inputValue(), "What holds us?");
    expect(await table.read("isOpen timerEndsAt")).toEqual({ isOpen: false, timerEndsAt: null });
    await question.fill("What holds us back?");
    await press(page, "Enter");
    await page.getByRole("heading", { name: "What holds us back?" }).waitFor();
    await expectText(step(page), "Waiting for ideas");
    await chooseAction(page, "Question", "Hide names");
    await page.getByText("Names hidden from the room").waitFor();
    table.breakoutId = (await table.read("id")).id;
    const loadedCount = queries.length;

    const ideaIds: string[] = [];
    for (const words of SHORT_IDEAS) ideaIds.push(await table.post("ke", words));
    await table.asDelegate("gh", "supportIdea", { ideaId: ideaIds[0], isSupported: true });
    await page.mouse.move(0, 0);
    await page
      .locator(".idea", { hasText: /Kenya.*Posts are offline/ })
      .getByRole("img", { name: "1 has this too" })
      .waitFor();
    await expectIdeasInSight(page, 12);
    await expectCount(button(await openMenu(page, "Question"), "Show names"), 0);
    for (const title of ["Borders", "Formation des enquêteurs", "Slow replies"]) {
      await chooseAction(page, "Question", "New topic …");
      await page.getByLabel("Title of the new topic").and(page.locator(":focus")).waitFor();
      await page.keyboard.type(`${title}\n`);
      await page.getByRole("heading", { name: title }).waitFor();
    }
    const { topics } = await table.read("topics { id titles { locale } }");
    expect(topics.map(({ titles }: any) => titles)).toEqual(["EN", "FR", "EN"].map((locale) => [{ locale }]));
    for (const [index, ideaId] of ideaIds.slice(0, 9).entries())
      await table.asChair("moveIdea", { ideaId, topicId: topics[Math.floor(index / 3)].id });
    await page.getByText("To choose from: 3 topics and 3 ideas.").waitFor();
    await page.mouse.move(0, 0);
    await expectIdeasInSight(page, 12);
    await (await openSettings(page)).getByLabel("Also rank the most supported ideas").uncheck();
    await page.getByText("3 ideas are in no topic").waitFor();
    await takeStep(page, "Ask for priorities");
    await page.getByText("0 of 30 have answered").waitFor();
    const { ranking } = await table.read("ranking { id }");
    await table.asDelegate("ke", "namePriorities", { rankingId: ranking.id, topicIds: [topics[1].id] });
    await takeStep(page, "Close the ranking");
    await expectText(page.getByRole("dialog"), "1 of 30 have answered");
    await button(page.getByRole("dialog"), "Close the ranking").click();
    await expectText(
      page.locator(".ranked"),
      /1\s+Formation des enquêteurs\s+1 of 1\s+In French · translation waiting\s+Borders\s+0 of 1/,
    );
    await takeStep(page, "Send to the plenary …");
    await button(page, "Send the report").click();
    await expectText(page.locator(".steps"), /On “.?Formation des enquêteurs.?”\s+Write a text/);
    expect(await table.read("hidesNames report { answerCount }")).toEqual({
      hidesNames: true,
      report: { answerCount: 1 },
    });
    await chooseAction(page, "Priorities", "Rank again …");
    await button(page.getByRole("dialog"), "Ask for priorities").click();
    await expectText(step(page), "Close the ranking");
    // The agenda follows the two openings and the Undo after a delay, in which they can become one query.
    const isOfAgenda = (name: string): boolean => name === "AgendaBreakouts";
    expect(queries.filter(isOfAgenda).length).toBeLessThanOrEqual(3);
    expect(queries.slice(loadedCount).filter((name) => !isOfAgenda(name))).toEqual(["Translations"]);
  });

  it("ranks ideas as they are, keeps their words out of a text's title, and forgets one that staff withdraw", async () => {
    await table.openBreakout();
    const long = `Our laboratory is closed. ${"Samples wait for months at the port. ".repeat(12)}`.trim();
    const ideaIds: string[] = [];
    for (const words of [...SHORT_IDEAS, "Fuel is short.", long]) ideaIds.push(await table.post("ke", words));
    await table.asDelegate("gh", "supportIdea", { ideaId: ideaIds.at(-1), isSupported: true });
    const { page } = await table.visit(CHAIR, { width: 1366, height: 768 });
    await page.getByText("To choose from: the most supported ideas (12 of 14).").waitFor();
    await button(page, "See the list").click();
    await page.getByText("Ideas that are left out: 2").click();
    await button(page.getByRole("listitem").filter({ hasText: "Fuel is short." }), "Rank it too").click();
    await page.getByText("To choose from: 1 topic and the most supported ideas (12 of 13).").waitFor();
    await expectUsable(page, "what will be ranked");
    await takeStep(page, "Ask for priorities");
    await page.getByText("0 of 30 have answered").waitFor();
    const { topics, ranking } = await table.read("topics { id title ideaId } ranking { id }");
    expect(topics.map(({ title }: any) => title)).toEqual(["Fuel is short.", long, ...SHORT_IDEAS.slice(0, 11)]);
    expect(topics[0].ideaId).toBe(ideaIds.at(-2));

    await table.asDelegate("ke", "namePriorities", { rankingId: ranking.id, topicIds: [topics[1].id] });
    await table.asChair("closeRanking", { rankingId: ranking.id });
    await table.asChair("reportPriorities", { rankingId: ranking.id });
    await expectText(page.locator(".steps"), /On “.?Our laboratory is closed.{20,60} ….?”/);
    await takeStep(page, "Write a text");
    const title = page.getByLabel("Title", { exact: true });
    await expectValue(() => title.inputValue(), (await table.read("agendaItem { title }")).agendaItem.title);
    await undo(page);
    await expectCount(page.locator(".ranked > li"), 13);
    await table.asChair("withdrawIdea", { ideaId: ideaIds.at(-1) });
    await expectCount(page.locator(".ranked > li"), 12);
  });

  it("groups several ideas at once, the similar ones first, and names a topic after an idea", async () => {
    await table.openBreakout();
    for (const words of SHORT_IDEAS) await table.post("ke", words);
    const { page } = await table.visit(CHAIR, LAPTOP);
    const dialog = page.getByRole("dialog");
    const first = dialog.locator(".idea-choice").first();
    await chooseAction(page, "Question", "New topic …");
    await dialog.getByLabel("Title of the new topic").fill("Training");
    await expectText(first, "Trainers leave");
    await dialog.getByLabel("Title of the new topic").fill("");
    await dialog.getByLabel("Courts release the cars too early.").check();
    await button(dialog, "Create the topic").click();

    await chooseAction(page, "Courts release the cars too early.", "Add ideas …");
    await expectText(first, "Recovered cars stay listed");
    await expectCount(dialog.getByRole("checkbox", { checked: true }), 0);
    await expectUsable(page, "the choice of ideas");
    await first.click();
    await dialog.getByLabel("We have no forensic laboratory.").check();
    await button(dialog, "Add the ticked ideas").click();
    await expectText(page.locator(".last-change"), /Ideas moved to .*: 2 of 2\./);
    await expectCount(wordsIn(page, "Courts release the cars too early."), 3);
    await undo(page);
    await expectCount(wordsIn(page), 11);
  });

  it("groups with the keyboard alone, and undoes a move", async () => {
    await table.openBreakout();
    for (const words of ["Third", "Second", "First"]) await table.post("ke", words);
    await table.createTopic("Borders");
    await table.createTopic("Éducation");
    const { page } = await table.visit(CHAIR, LAPTOP);
    await expectTexts(wordsIn(page), ["First", "Second", "Third"]);
    for (let tabs = 0; tabs < 20 && (await page.locator(".idea:focus").count()) === 0; tabs += 1)
      await press(page, "Tab");
    await press(page, "ArrowDown", "Enter");
    await expectTexts(page.getByRole("option"), [
      "Borders",
      "Éducation",
      "Make it a topic",
      "Show on all screens",
      "Withdraw the idea …",
    ]);
    await press(page, "Escape");
    await expectFocus(page, "Second");
    await moveByKeys(page, "edu");
    await expectTexts(wordsIn(page, "Éducation"), ["Second"]);
    await expectFocus(page, "Third");
    await expectText(page.locator(".last-change"), "The idea of Kenya was moved to “Éducation”.");
    await button(page, "Undo").press("Enter");
    await expectTexts(wordsIn(page), ["First", "Second", "Third"]);

    await list(page, "Not grouped").getByRole("listitem").first().focus();
    await moveByKeys(page, "Money");
    await expectTexts(wordsIn(page, "Money"), ["First"]);
    await expectFocus(page, "Second");
    await press(page, "Tab");
    await expectFocus(page, "Borders");
    await press(page, "a", "Enter");
    await page.getByRole("navigation", { name: "Agenda" }).waitFor();
    await press(page, "Escape", "d", "ArrowRight");
    await page.getByRole("tabpanel", { name: "Speakers" }).waitFor();
  });

  it("lets two people group at once, and never overwrites the move of the other", async () => {
    await table.openBreakout();
    for (const words of ["Three", "Two", "One"]) await table.post("gh", words);
    for (const title of ["Borders", "Training"]) await table.createTopic(title);
    const { page: chair } = await table.visit(CHAIR, LAPTOP);
    const { page: rapporteur } = await table.visit("demo-rapporteur-africa", LAPTOP);
    for (const page of [chair, rapporteur]) await page.getByText("One", { exact: true }).click();
    await rapporteur.getByRole("option", { name: "Borders" }).click();
    await expectTexts(wordsIn(chair, "Borders"), ["One"]);
    await chair.getByRole("option", { name: "Training" }).click();
    await chair.getByText("Somebody has just moved this idea.").waitFor();

    await rapporteur.getByText("Three", { exact: true }).hover();
    await rapporteur.mouse.down();
    await wordsIn(rapporteur, "Borders").hover();
    await chair.getByText("Two", { exact: true }).click();
    await chair.getByRole("option", { name: "Training" }).click();
    await expectTexts(wordsIn(rapporteur, "Training"), ["Two"]);
    await rapporteur.getByRole("heading", { name: "Borders" }).hover();
    await rapporteur.mouse.up();
    for (const page of [chair, rapporteur]) {
      await page.mouse.move(0, 0);
      await expectTexts(wordsIn(page, "Borders"), ["Three", "One"]);
      await expectTexts(wordsIn(page, "Training"), ["Two"]);
    }
    await expectCount(step(rapporteur), 0);
    await button(rapporteur, "Undo").click();
    await expectTexts(wordsIn(chair), ["Three"]);
  });

  it("moves nothing under the pointer, and draws long lists in portions", async () => {
    await table.openBreakout();
    const ideaIds: string[] = [];
    for (let number = 1; number <= 104; number += 1)
      ideaIds.push(await table.post(number % 2 ? "ao" : "bj", `Idea ${number}`));
    await table.createTopic("Borders", ideaIds.slice(0, 4));
    const { page, queries } = await table.visit(CHAIR, LAPTOP);
    await page.getByRole("img", { name: "100 ideas" }).waitFor();
    expect(queries.filter((name) => name.startsWith("Breakout"))).toEqual(["Breakout", "BreakoutIdeas"]);
    await expectCount(wordsIn(page), 30);
    await wordsIn(page).first().hover();
    for (const words of ["Late", "Later"]) await table.post("gh", words);
    await button(page, "2 new").waitFor();
    await expectText(wordsIn(page).first(), "Idea 104");
    await wordsIn(page, "Borders").first().hover();
    await expectText(wordsIn(page).first(), "Later");

    for (const ideaId of [ideaIds[3], ideaIds[1]])
      await table.asDelegate("gh", "supportIdea", { ideaId, isSupported: true });
    await list(page, "Borders").getByRole("img", { name: "1 has this too" }).waitFor();
    await expectTexts(wordsIn(page, "Borders"), ["Idea 1", "Idea 2", "Idea 3"]);
    await page.mouse.move(0, 0);
    await expectTexts(wordsIn(page, "Borders"), ["Idea 2", "Idea 4", "Idea 1"]);
    await button(page, "Show 1 more").click();
    await button(page, "Show 30 more").click();
    await expectCount(page.locator(".idea"), 64);
  });

  it("enters, corrects and withdraws an idea, and renames, splits, merges and deletes topics", async () => {
    await table.openBreakout();
    await table.createTopic("Borders", [
      await table.post("ke", "Offline posts"),
      await table.post("ke", "Old passports"),
    ]);
    const { page } = await table.visit(CHAIR, LAPTOP);
    const dialog = page.getByRole("dialog");
    await chooseAction(page, "Borders", "Rename or translate …");
    await dialog.getByLabel("Spanish").fill("Cancelado");
    await button(dialog, "Cancel").click();
    await chooseAction(page, "Borders", "Rename or translate …");
    expect(await dialog.getByLabel("Spanish").inputValue()).toBe("");
    await dialog.getByLabel("French").fill("Frontières");
    await dialog.getByLabel("English").fill("Land borders");
    await button(dialog, "Save the change").click();
    await chooseAction(page, "Land borders", "Split the topic …");
    expect(await table.read("topics { title(locale: FR) }")).toEqual({ topics: [{ title: "Frontières" }] });
    await dialog.getByLabel("Title of the new topic").fill("Documents");
    await dialog.getByLabel("Old passports").check();
    await button(dialog, "Split the topic").click();
    await expectTexts(wordsIn(page, "Documents"), ["Old passports"]);
    await chooseAction(page, "Land borders", "Merge into another topic …");
    await button(dialog, "Merge the topics").click();
    await expectTexts(wordsIn(page, "Documents"), ["Offline posts", "Old passports"]);
    await chooseAction(page, "Documents", "Delete the topic …");
    await button(dialog, "Delete the topic").click();
    await expectTexts(wordsIn(page), ["Old passports", "Offline posts"]);

    await chooseAction(page, "Question", "Enter an idea said aloud …");
    await dialog.getByLabel("Delegation that said it").selectOption({ label: "Kenya" });
    await button(dialog, "Cancel").click();
    await chooseAction(page, "Question", "Enter an idea said aloud …");
    expect(await dialog.getByLabel("Delegation that said it").inputValue()).toBe("");
    await dialog.getByLabel("Delegation that said it").selectOption({ label: "Ghana" });
    await dialog.getByLabel("Request").check();
    await dialog.getByRole("textbox").fill("A lab");
    await button(dialog, "Cancel").click();
    await chooseAction(page, "Question", "Enter an idea said aloud …");
    await button(dialog, "Enter the idea").click();
    await expectText(list(page, "Not grouped"), /^Ghana\s+Request[^]*A lab/);
    await wordsIn(page).first().click();
    await page.getByRole("option", { name: "Correct the idea …" }).click();
    await dialog.getByRole("textbox").fill("A laboratory");
    await button(dialog, "Save the change").click();
    await page.getByText("Old passports").click();
    await page.getByRole("option", { name: "Withdraw the idea …" }).click();
    await button(dialog, "Withdraw the idea").click();
    await expectTexts(wordsIn(page), ["A laboratory", "Offline posts"]);
  });

  it("gives way to a ballot, and can be read after its end", async () => {
    await table.openBreakout();
    await table.post("ke", "Offline posts");
    const textId = await table.demo.propose(table.itemId, "ke", "Connect the posts");
    const { page } = await table.visit(CHAIR, LAPTOP);
    await expectText(step(page), "Waiting for ideas");
    const ballotId = await table.demo.openBallot(textId);
    await expectText(step(page), "Close the vote");
    await table.asChair("cancelBallot", { ballotId, reason: "Too early." });
    await expectTexts(wordsIn(page), ["Offline posts"]);

    await chooseAction(page, "Question", "Stop taking ideas");
    await expectText(step(page), "Vote on the text");
    await button(page, "Undo").click();
    await expectText(step(page), "Waiting for ideas");
    await chooseAction(page, "Question", "Stop taking ideas");
    await expectText(step(page), "Vote on the text");
    await showStep(page, "Ideas");
    await expectTexts(wordsIn(page), ["Offline posts"]);
    await expectCount(button(await openMenu(page, "Question"), "Enter an idea said aloud …"), 0);
    await takeStep(page, "Back to “Text”");
    await page.getByRole("heading", { name: "Connect the posts" }).waitFor();
  });

  it("lets a member of staff with a seat take part for the delegation", async () => {
    const { data } = await (await table.demo.delegate("ao")).send("{ viewer { participations { id } } }");
    const participationId = data.viewer.participations[0].id;
    const secretariat = await environment.client("demo-secretariat");
    await secretariat.mutate("appoint", { roundTableId: table.demo.id, participationId, role: "RAPPORTEUR" });
    await table.openBreakout();
    for (const title of ["Borders", "Training"]) await table.createTopic(title);
    const { page } = await table.visit("demo-delegate-ao", LAPTOP);
    await chooseAction(page, "Question", "Take part for Angola …");
    await page.getByRole("textbox").fill("Offline posts");
    await button(page, "Post this challenge").click();
    await page.getByText("Our idea", { exact: true }).waitFor();
    await openRanking(table.demo.chair, table.breakoutId);
    await page.getByRole("checkbox", { name: "Training" }).check();
    await button(page, "Send 1 priority").click();
    await expectText(page.getByRole("dialog"), "1 of 30 have answered");
  });

  it.each(["ar", "en", "fr", "es"] as const)("is accessible in %s", async (language) => {
    await table.openBreakout({ hidesNames: true });
    await table.createTopic("Borders", [await table.post("ke", "Offline posts")]);
    await table.createTopic("Training");
    await table.demo.checkIn(["sd"]);
    await table.post("sd", "ينقطع الاتصال", { locale: "AR", kind: "REQUEST" });
    await table.asChair("closeRanking", { rankingId: await openRanking(table.demo.chair, table.breakoutId) });
    const { page } = await table.visit(CHAIR, { language, ...LAPTOP });
    await showTab(page, "speakers");
    await page.locator(".ranked").waitFor();
    await expectUsable(page, "the priorities");
    await page.locator(".stages button").first().click();
    await page.locator(".board").waitFor();
    await expectUsable(page, "the board");
    await page.locator(".ungrouped .idea-words").click();
    await page.getByRole("listbox").waitFor();
    await expectUsable(page, "the menu");
    await press(page, "Escape");
    await page.setViewportSize({ width: 360, height: 640 });
    await page.locator(".board .lead summary").click();
    await button(page, messagesOf("pages", language)["action.ideaAloud"]!).click();
    await page.getByRole("textbox").waitFor();
    await expectUsable(page, "an idea said aloud");
  });

  async function visitHall(): Promise<Page> {
    const { id } = table.demo;
    const { accessCode } = await table.demo.chair.mutate("openHallScreen", { roundTableId: id }, "accessCode");
    return (await environment.visit(accessCode, `/hall/${id}`, { width: 1280, height: 720 })).page;
  }

  it("shows an idea or a topic in the hall and runs a timer, with the keyboard alone", async () => {
    await table.openBreakout();
    const long = "Our posts are offline for hours. ".repeat(15).trim();
    await table.createTopic("Borders", [await table.post("gh", "No scanners")]);
    await table.post("ke", long);
    const [{ page }, hall] = [await table.visit(CHAIR, LAPTOP), await visitHall()];
    const stage = hall.locator(".hall-stage");
    await expectText(stage, /Please scan and check in[^]*127\.0\.0\.1[^]*31 delegations are present/);
    const pressOn = async (target: Locator): Promise<void> => (await target.focus(), press(page, "Enter"));

    await list(page, "Not grouped").getByRole("listitem").focus();
    await moveByKeys(page, "show");
    await expectTexts(hall.locator(".hall-shown-idea"), [long]);
    await expectText(stage, /Kenya\s+Challenge/);
    await expectTexts(hall.locator(".hall-page"), [""]);
    await pressOn(page.locator(".topic summary"));
    await pressOn(button(page.locator(".menu-card"), "Show on all screens"));
    await expectText(stage, /Borders[^]*Ghana[^]*No scanners/);
    await button(page, "Undo").click();
    await expectText(page.locator(".board-shown"), /On all screens\s+Kenya/);

    await pressOn(page.locator(".lead > .dots summary"));
    await pressOn(button(page, "Set a timer …"));
    await page.getByLabel("Minutes for ideas").fill("5");
    await press(page, "Enter");
    await expectText(stage, /Time left\s+0[345]:\d\d/);
    await expectUsable(page, "the board with a shown idea and a timer");
    const endsAt = async (): Promise<number> => Date.parse((await table.read("timerEndsAt")).timerEndsAt);
    const before = await endsAt();
    await pressOn(page.locator(".board-timer summary"));
    await pressOn(button(page, "One more minute"));
    await expectValue(endsAt, before + 60_000);
    await table.asChair("setBreakoutTimer", { breakoutId: table.breakoutId, seconds: 1 });
    for (const screen of [page, hall]) await screen.getByText("The time is up").waitFor();
    await pressOn(page.locator(".board-timer summary"));
    await pressOn(button(page, "Stop the timer"));
    await page.locator(".lead > .dots summary:focus").waitFor();
    await pressOn(button(page, "Stop showing"));
    await hall.locator(".hall-ideas").waitFor();
    await expectCount(hall.locator(".breakout-timer"), 0);
    await hall.context().close();
  });

  it("keeps the presentation of the item in reach, and lets it interrupt the hall", async () => {
    const presentationId = await openPresentation(table.demo.chair, table.itemId);
    await ask(await table.demo.delegate("ke"), presentationId, "Who pays for it?");
    await table.openBreakout();
    const ideaId = await table.post("gh", "No scanners");
    const [{ page }, hall] = [await table.visit(CHAIR, LAPTOP), await visitHall()];
    await button(page, "Presentation, questions and polls").click();
    const question = page.getByRole("listitem").filter({ hasText: "Who pays for it?" });
    await question.getByRole("button").first().click();
    await expectText(hall.locator(".hall-asked"), "Who pays for it?");
    await page.getByText("A question or poll is on the hall screen").waitFor();
    await expectUsable(page, "the board with a presentation");
    await question.getByRole("button").first().click();
    await hall.locator(".hall-ideas").waitFor();

    const pollId = await openPoll(table.demo.chair, presentationId);
    await hall.locator(".hall-item").waitFor();
    for (const country of AFRICAN_COUNTRIES.slice(0, 5))
      await table.asDelegate(country, "answerPoll", { pollId, choices: [1] });
    for (const mutation of ["closePoll", "showPollResults"]) await table.asChair(mutation, { pollId });
    await hall.locator(".hall-results").waitFor();
    await hall.reload();
    await hall.locator(".hall-results").waitFor();
    await table.asChair("showInBreakout", { breakoutId: table.breakoutId, ideaId });
    await expectTexts(hall.locator(".hall-shown-idea"), ["No scanners"]);
    await hall.context().close();
  });

  it.each([1440, 360])("never covers an idea with its menu at a width of %i pixels", async (width) => {
    await table.openBreakout();
    for (const letter of "ABCDEFGH") await table.createTopic(letter, [await table.post("ke", `Idea ${letter}`)]);
    const { page } = await table.visit(CHAIR, { width, height: 700 });
    for (const letter of "ADH") {
      const row = list(page, letter).getByRole("listitem");
      await row.getByText(`Idea ${letter}`).click();
      const [menu, idea] = [(await page.locator(".move-menu").boundingBox())!, (await row.boundingBox())!];
      const meets = (at: "x" | "y", size: "width" | "height"): boolean =>
        menu[at] + 1 < idea[at] + idea[size] && idea[at] + 1 < menu[at] + menu[size];
      const isInWindow = menu.y >= 0 && menu.y + menu.height <= 700;
      expect([letter, meets("x", "width") && meets("y", "height"), isInWindow]).toEqual([letter, false, true]);
      await press(page, "Escape");
    }
  });
});
