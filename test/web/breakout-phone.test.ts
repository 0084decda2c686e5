// Covers: domain/breakout/ features/breakout/ features/delegation/ pages/delegate/
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { openRanking, readNode } from "../support/breakout.js";
import { BreakoutRoundTable, expectUsable } from "./breakout-round-table.js";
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

const ZAMBIA = "demo-delegate-zm";
const PHONE = { width: 360, height: 640, context: { hasTouch: true, isMobile: true } };

const button = (within: Page | Locator, name: string): Locator => within.getByRole("button", { name, exact: true });
const field = (page: Page): Locator => page.locator(".breakout-bottom textarea");
const idea = (page: Page, words: string): Locator => page.getByRole("listitem").filter({ hasText: words });
const ticked = (page: Page): Locator => page.locator(".pick[data-chosen] label");
const words = (page: Page): Locator => page.locator(".idea-words");

describeInBrowser("a breakout on the delegate page", () => {
  let environment: TestEnvironment;
  let table: BreakoutRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    table = await BreakoutRoundTable.open(environment, [...AFRICAN_COUNTRIES.slice(0, 28), "sd", "zm"]);
  });
  beforeEach(() => table.nextItem());
  afterEach(() => expect(environment.errors).toEqual([]));
  afterAll(() => environment?.close());

  it("appears by itself, takes an idea with two touches, and follows the others without asking again", async () => {
    const { page, queries } = await table.visit(ZAMBIA, PHONE);
    await page.getByText("When the chair asks for ideas or opens a vote, it appears here.").waitFor();
    await table.openBreakout({ question: "What holds us back?" });
    await page.getByRole("heading", { name: "What holds us back?" }).waitFor();
    await expectCount(button(page, "Post this challenge"), 0);
    await field(page).tap();
    await page.keyboard.type("Nobody answers at night");
    queries.length = 0;
    await button(page, "Post this challenge").tap();
    await expectText(idea(page, "Nobody answers"), /Zambia\s+Challenge\s+Our idea/);
    await expectValue(() => field(page).inputValue(), "");
    await expectCount(button(page, "Post this challenge"), 0);

    const ideaId = await table.post("sd", "I-24/7 ينقطع", { locale: "AR" });
    await expectValue(() => words(page).first().getAttribute("dir"), "rtl");
    await table.asDelegate("ke", "supportIdea", { ideaId, isSupported: true });
    await button(page, "We have this too").tap();
    await page.getByText("You and 1 other").waitFor();
    // A second tap so soon can count as a double tap, which takes nothing back.
    await page.getByRole("button", { name: "We have this too", pressed: true }).click();
    await page.getByText("1 has this too").waitFor();

    await button(page, "Edit").tap();
    await page.locator(".idea-feed textarea").fill("Nobody answers on Sundays");
    await button(page, "Save the change").tap();
    await expectText(idea(page, "on Sundays"), "edited");
    await button(page, "Withdraw").tap();
    await button(page, "Withdraw the idea").tap();
    await expectTexts(words(page), ["I-24/7 ينقطع"]);
    // The first idea in another language makes the page load the translations, once.
    expect(queries).toEqual(["Translations"]);
  });

  it("keeps a draft, cuts nothing, and posts once although a response was lost", async () => {
    await table.openBreakout();
    const { page } = await table.visit(ZAMBIA, PHONE);
    await field(page).fill("a".repeat(501));
    await page.getByLabel("Request").tap();
    await page.getByLabel("The language of the idea").selectOption("FR");
    await page.reload();
    await page.getByText("501 of 500").waitFor();
    await page.getByText("An idea has at most 500 characters.").waitFor();
    await field(page).fill("Un laboratoire");
    await page.route("**/graphql", async (route) => {
      if (!route.request().postData()?.includes("postIdea")) return route.continue();
      await route.fetch();
      await route.abort("connectionreset");
    });
    await button(page, "Post this request").tap();
    await page.getByText("No answer from the server.").waitFor();
    await page.unroute("**/graphql");
    await page.reload();
    await button(page, "Post this request").tap();
    await page.getByPlaceholder("Posted.").waitFor();
    expect(await table.readIdeas("kind body locale")).toEqual([
      { kind: "REQUEST", body: "Un laboratoire", locale: "FR" },
    ]);
  });

  it("lets new ideas wait while it is scrolled, and catches up after another tab without loading again", async () => {
    await table.openBreakout();
    const ids: string[] = [];
    for (let number = 1; number <= 8; number += 1) ids.push(await table.post("ke", `Idea ${number}`));
    const { page, queries } = await table.visit(ZAMBIA, PHONE);
    await expectCount(words(page), 8);
    await page.evaluate("scrollTo(0, 300)");
    for (const late of ["Late", "Later"]) await table.post("gh", late);
    await button(page, "2 new").waitFor();
    await expectCount(words(page), 8);
    await button(page, "2 new").tap();
    await expectText(words(page).first(), "Later");
    await expectValue(() => page.evaluate("scrollY"), 0);

    await button(page, "Speakers").tap();
    await table.post("gh", "Meanwhile");
    await page.getByRole("button", { name: "Now", description: "The chair asks for ideas" }).waitFor();
    await button(page, "The chair asks for ideas Answer").tap();
    await expectText(words(page).first(), "Meanwhile");

    await table.asDelegate("gh", "supportIdea", { ideaId: ids[3], isSupported: true });
    await idea(page, "Idea 4").getByText("1 has this too").waitFor();
    await table.createTopic("Borders", ids.slice(3, 5));
    await page.getByLabel("Order of the ideas").selectOption("By topic");
    await page
      .getByRole("button", { name: "Sort again" })
      .or(page.getByRole("heading", { name: "Borders" }))
      .tap();
    await expectTexts(page.getByRole("group", { name: "Borders" }).locator(".idea-words"), ["Idea 5", "Idea 4"]);
    expect(queries.filter((name) => name.startsWith("Breakout"))).toEqual(["Breakout"]);
  });

  it("is one board with one form on a laptop, with what the chair shows and the time", async () => {
    await table.openBreakout();
    const [ideaId, otherId] = [await table.post("ke", "Offline posts"), await table.post("gh", "Few officers")];
    const { page } = await table.visit("demo-delegate-ug", { width: 1024, height: 768 });
    await button(page, "Check in").click();
    await table.createTopic("Borders", [ideaId]);
    await page.locator(".room-bar").hover();
    await page.getByRole("group", { name: "Borders" }).getByText("Offline posts").waitFor();
    await page.getByRole("group", { name: "Not grouped yet" }).getByText("Few officers").waitFor();
    await expectCount(page.locator("main form"), 1);
    await table.asChair("showInBreakout", { breakoutId: table.breakoutId, ideaId: otherId });
    await table.asChair("setBreakoutTimer", { breakoutId: table.breakoutId, seconds: 600 });
    await button(page.getByRole("region", { name: "Shown by the chair" }), "We have this too").click();
    await expectCount(page.getByText("You have this too"), 2);
    await page.locator(".participation").getByRole("timer").waitFor();
    await expectUsable(page, "the board of a delegate");

    await field(page).fill("No power");
    await button(page, "Agenda").click();
    await button(page, "The chair asks for ideas Answer").waitFor();
    await page.goBack();
    await button(page, "Post this challenge").click();
    await idea(page, "No power").waitFor();
    await button(page, "Agenda").click();
    await expectCount(page.locator(".open-bar"), 0);
    await table.asChair("showInBreakout", { breakoutId: table.breakoutId, ideaId });
    await button(page, "The room discusses ideas Look").click();

    // Far down the board and typing, the delegate still sees the time and is called to the ranking.
    for (const number of [1, 2, 3, 4])
      await table.createTopic(`Topic ${number}`, [await table.post("ke", "Long ".repeat(90))]);
    await page.locator(".room-bar").hover();
    await page.getByRole("group", { name: "Topic 4" }).waitFor();
    // `fill` would scroll by itself.
    await page.evaluate(`document.querySelector("main textarea").focus({ preventScroll: true }), scrollTo(0, 0)`);
    await page.keyboard.type("Half an idea");
    await page.keyboard.press("Tab");
    expect(await page.evaluate("scrollY")).toBe(0);
    await page.evaluate("scrollTo(0, document.body.scrollHeight)");
    expect(await page.evaluate("scrollY")).toBeGreaterThan(200);
    expect((await page.getByRole("timer").boundingBox())!.y).toBeGreaterThan(100);
    await table.asChair("openRanking", { breakoutId: table.breakoutId, priorityCount: 1 });
    await page.locator(".open-bar").click();
    await button(page, "Choose your priorities").click();
    await button(page, "Delegation").click();
    await button(page, "Check out").click();
    await button(page, "Check in to vote and speak Look").waitFor();
  });

  it("gets no name while names are hidden, and learns which ideas are its own", async () => {
    await table.openBreakout({ hidesNames: true });
    const { page, frames } = await table.visit(ZAMBIA, PHONE);
    await field(page).tap();
    await page.getByText("Wording and language can still give you away.").waitFor();
    await field(page).fill("From this device");
    await button(page, "Post this challenge").tap();
    await expectText(idea(page, "From this device"), "Our idea");
    const colleague = await environment.client("demo-adviser-zm");
    await colleague.mutate("postIdea", {
      breakoutId: table.breakoutId,
      kind: "REQUEST",
      body: "From a colleague",
      locale: "EN",
    });
    await table.post("ke", "From elsewhere");
    await expectCount(words(page), 3);
    for (const one of ["From elsewhere", "From a colleague"]) await button(idea(page, one), "We have this too").tap();
    await expectText(idea(page, "From a colleague"), "Our idea");
    await expectCount(page.locator(".problem, .idea-author"), 0);
    await page.getByText("You have this too").waitFor();
    const [, , { delegation: kenya }] = await table.readIdeas("delegation { id }");
    expect(frames.filter((frame) => frame.includes("From elsewhere"))).toHaveLength(1);
    expect(frames.filter((frame) => frame.includes(kenya.id))).toEqual([]);
    await page.reload();
    await expectCount(page.getByText("Our idea", { exact: true }), 2);
    await page.getByText("You have this too").waitFor();
    const [, , { id: ideaId }] = await table.readIdeas("id");
    for (const isSupported of [false, true]) {
      await colleague.mutate("supportIdea", { ideaId, isSupported });
      await expectCount(page.getByText("You have this too"), Number(isSupported));
    }
  });

  it("asks again before it posts with a name what was typed while names were hidden", async () => {
    await table.openBreakout({ hidesNames: true });
    const { page } = await table.visit(ZAMBIA, PHONE);
    await field(page).fill("Our neighbour shelters smugglers");
    await table.demo.chair.mutate("changeBreakout", { breakoutId: table.breakoutId, hidesNames: false });
    await expectText(page.locator(".idea-under"), "Zambia");
    await button(page, "Post this challenge").tap();
    await page.getByText("changed whether names are shown").waitFor();
    expect(await table.readIdeas("id")).toEqual([]);
    await button(page, "Post this challenge").tap();
    await expectCount(words(page), 1);
  });

  it("names priorities, shows the result, and starts a text from a topic", async () => {
    await table.openBreakout();
    await table.createTopic("Borders", [await table.post("ke", "Offline posts")]);
    for (const title of ["Training", "Money", "Cybercrime"]) await table.createTopic(title);
    const { page, queries } = await table.visit(ZAMBIA, PHONE);
    await field(page).fill("Half a thou");
    queries.length = 0;
    const rankingId = await openRanking(table.demo.chair, table.breakoutId);
    await button(page, "Choose your priorities").tap();
    await page.getByRole("heading", { name: "Which three topics matter most to Zambia?" }).waitFor();
    await button(page, "1 idea: Borders").tap();
    await expectTexts(words(page), ["Offline posts"]);
    const tap = (name: string) => page.getByRole("checkbox", { name }).tap();
    for (const title of ["Borders", "Training", "Money", "Cybercrime", "Cybercrime"]) await tap(title);
    await page.getByText("Take one away first.").waitFor();
    await expectCount(page.getByRole("checkbox", { checked: true }), 3);
    await button(page, "Send 3 priorities").tap();
    await page.getByText("1 of 30 have answered").waitFor();
    await button(page, "Recorded").waitFor();
    await tap("Borders");
    await tap("Training");
    await button(page, "Send 1 priority").tap();
    await button(page, "Recorded").waitFor();
    await table.asChair("closeRanking", { rankingId });
    await expectText(page.locator(".ranked"), /^1\s+Money\s+1 of 1\D*Borders\s+0 of 1/);
    expect(queries).toEqual([]);

    await button(page, "Draft a text from this topic: Money").tap();
    await page.getByRole("textbox", { name: "Text" }).fill("Recommends a common fund.");
    await page.locator("form [type=submit]").tap();
    await page.locator("#text-title", { hasText: "Money" }).waitFor();
    expect((await table.read("topics { recommendations { title } }")).topics[2]).toEqual({
      recommendations: [{ title: "Money" }],
    });
  });

  it("follows merges with its ticks, tells of a deleted topic, and shows the answer of a colleague", async () => {
    await table.openBreakout();
    const ids: string[] = [];
    for (const title of ["Borders", "Training", "Money", "Fraud"]) ids.push(await table.createTopic(title));
    const rankingId = await openRanking(table.demo.chair, table.breakoutId);
    const { page, queries } = await table.visit(ZAMBIA, PHONE);
    for (const name of ["Borders", "Money"]) await page.getByRole("checkbox", { name }).tap();
    await table.asChair("mergeIdeaTopics", { topicId: ids[0], intoTopicId: ids[1] });
    await expectTexts(ticked(page), ["Training", "Money"]);
    await table.asChair("deleteIdeaTopic", { topicId: ids[2] });
    await page.getByText("A topic that you chose was deleted.").waitFor();
    await page.reload();
    await page.getByText("A topic that you chose was merged or deleted.").waitFor();
    await expectTexts(ticked(page), ["Training"]);
    await button(page, "Send 1 priority").tap();
    await page.getByText("1 of 3 chosen and sent.").waitFor();
    await expectCount(page.getByText("Check your choice."), 0);

    const colleague = await environment.client("demo-alternate-zm");
    await colleague.mutate("namePriorities", { rankingId, topicIds: [ids[3]] });
    await page.getByText("on another device, with these topics (1 of 3)").waitFor();
    await expectTexts(ticked(page), ["Fraud"]);
    expect(queries.filter((name) => name === "BreakoutOurPriorities")).toHaveLength(1);
  });

  it("asks for the answer of a colleague only when it is visible again while names are hidden", async () => {
    await table.openBreakout({ hidesNames: true });
    const topicIds = [await table.createTopic("Borders")];
    await table.createTopic("Training");
    const rankingId = await openRanking(table.demo.chair, table.breakoutId);
    const { page, queries } = await table.visit(ZAMBIA, PHONE);
    await page.getByRole("checkbox", { name: "Training" }).tap();
    await button(page, "Send 1 priority").tap();
    await page.getByText("If a colleague answers later, that answer counts.").waitFor();
    await (await environment.client("demo-alternate-zm")).mutate("namePriorities", { rankingId, topicIds });
    await table.asDelegate("ke", "namePriorities", { rankingId, topicIds });
    await page.getByText("2 of 30 have answered").waitFor();
    expect(queries).not.toContain("BreakoutOurPriorities");
    await page.evaluate(`document.dispatchEvent(new Event("visibilitychange"))`);
    await expectTexts(ticked(page), ["Borders"]);
  });

  it("finds a text from a topic in the agenda after the topic is gone", async () => {
    await table.openBreakout();
    const [topicId, intoTopicId] = [await table.createTopic("Borders"), await table.createTopic("Training")];
    await table.asChair("closeRanking", { rankingId: await openRanking(table.demo.chair, table.breakoutId) });
    const { page } = await table.visit(ZAMBIA, PHONE);
    await button(page, "Draft a text from this topic: Borders").tap();
    await page.getByRole("textbox", { name: "Text" }).fill("Recommends common posts.");
    await table.asChair("mergeIdeaTopics", { topicId, intoTopicId });
    await page.reload();
    await expectValue(() => page.getByRole("textbox", { name: "Text" }).inputValue(), "Recommends common posts.");
    await page.goBack();
    await button(page, "Agenda").tap();
    await button(page.locator(".agenda > [aria-current]"), "Propose a text").tap();
    await expectValue(() => page.getByRole("textbox", { name: "Text" }).inputValue(), "Recommends common posts.");
    await page.locator("form [type=submit]").tap();
    await page.getByRole("heading", { name: "Borders" }).waitFor();
    const item = await readNode(table.demo.chair, table.itemId, "AgendaItem", "recommendations { topic { id } }");
    expect(item.recommendations).toEqual([{ topic: { id: intoTopicId } }]);
  });

  it("gives way to a ballot, and can be read from the agenda after its end", async () => {
    await table.openBreakout();
    await table.post("ke", "Offline posts");
    const { page } = await table.visit(ZAMBIA, PHONE);
    await field(page).fill("Half a thou");
    const firstId = await table.demo.openBallot(await table.demo.propose(table.itemId, "ke", "Train officers"));
    await page.locator(".ballot h2").waitFor();
    await table.demo.closeBallot(firstId);
    await table.demo.declareDecision(firstId);
    await page.getByText("Result of the previous vote").waitFor();
    const ballotId = await table.demo.openBallot(await table.demo.propose(table.itemId, "ke", "Connect the posts"));
    await page.locator(".choice").first().waitFor();
    await expectCount(page.getByText("Result of the previous vote"), 0);
    await expectCount(field(page), 0);
    await table.asChair("cancelBallot", { ballotId, reason: "Too early." });
    await expectValue(() => field(page).inputValue(), "Half a thou");
    await expectCount(page.locator(".ballot"), 0);
    await table.asChair("closeBreakout", { breakoutId: table.breakoutId });
    await expectCount(page.locator(".participation"), 0);
    await button(page, "Agenda").tap();
    await button(page.locator(".agenda > [aria-current]"), "Ideas and priorities").tap();
    await expectTexts(words(page), ["Offline posts"]);
    await expectTexts(page.locator(".participation").locator("button, textarea"), ["Delete these words"]);
    await page.getByText("Download the report").tap();
    await page.getByRole("button", { name: /PDF/ }).waitFor();
  });

  it.each(["ar", "en", "fr", "es"] as const)("is accessible in %s", async (language) => {
    await table.openBreakout({ hidesNames: language === "fr" });
    await table.createTopic("Borders", [await table.post("sd", "ينقطع الاتصال", { locale: "AR", kind: "REQUEST" })]);
    await table.createTopic("Training", [await table.post("zm", "One class", { kind: "GOOD_PRACTICE" })]);
    const { page } = await table.visit(ZAMBIA, { language, ...PHONE, height: 800 });
    await expectCount(words(page), 2);
    await expectUsable(page, "the ideas");
    const rankingId = await openRanking(table.demo.chair, table.breakoutId);
    await page.getByRole("checkbox", { name: "Borders" }).tap();
    await page.locator(".pick .button").first().tap();
    await expectUsable(page, "the priorities");
    await table.asChair("closeRanking", { rankingId });
    await page.locator(".ranked").waitFor();
    await expectUsable(page, "the result");
  });
});
