// Covers: domain/breakout/ features/priority-table/ pages/hall/scenes/breakout- pages/secretariat/priorities/
// Covers: extensions/consultation/breakout.fields
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { openRanking, rankAndReport, readNode } from "../support/breakout.js";
import { openConsultation } from "../support/consultation.js";
import { expectSuccess } from "../support/presentation.js";
import { BreakoutRoundTable, expectUsable } from "./breakout-round-table.js";
import { chooseAction } from "./chair-page.js";
import { AFRICAN_COUNTRIES } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectText,
  expectTexts,
  expectValue,
  openEnvironment,
  type TestEnvironment,
  type Visit,
} from "./environment.js";
import { loadPlenary, openSitting, type Plenary } from "./hall-plenary.js";

const HALL = { width: 1280, height: 720 };
const PHONE = { width: 360, height: 740 };
const LAPTOP = { width: 1440, height: 900 };
const LANGUAGES = ["ar", "en", "fr", "es"] as const;

const button = (within: Page | Locator, name: string): Locator => within.getByRole("button", { name, exact: true });
const stage = (hall: Page): Locator => hall.locator(".hall-stage");

/** The hall screen chooses its colours itself. */
async function expectHallAccessible(hall: Page, where: string): Promise<void> {
  for (const theme of ["light", "dark"]) {
    await hall.evaluate(`document.documentElement.dataset.theme = "${theme}"`);
    await expectAccessible(hall, `${where}, ${theme}`);
  }
}

/** The other pages of the hall lie beside its box. */
const textsOnPage = (page: Page, selector: string): Promise<string[]> =>
  page.evaluate(`[...document.querySelectorAll("${selector}")].filter((one) => {
    const [own, box] = [one, one.closest(".breakout-paged")].map((element) => element.getBoundingClientRect());
    return own.left > box.left - 1 && own.right < box.right + 1;
  }).map((one) => one.innerText)`);

describeInBrowser("priorities on the hall screen, in the plenary and at the secretariat", () => {
  let environment: TestEnvironment;
  let africa: BreakoutRoundTable;
  let plenary: Plenary;
  let conferenceId: string;
  let hallCode: string;
  const pages: Page[] = [];

  async function visit(code: string, path: string, options: Visit): Promise<{ page: Page; frames: string[] }> {
    const session = await environment.visit(code, path, options);
    pages.push(session.page);
    return session;
  }
  const visitHall = (language: Visit["language"] = "en") =>
    visit(hallCode, `/hall/${africa.demo.id}`, { ...HALL, language });
  const show = (isShown: boolean) =>
    plenary.mutateAsChair("showPriorityTable", { agendaItemId: plenary.items[0]!.id, isShown });

  beforeAll(async () => {
    environment = await openEnvironment();
    africa = await BreakoutRoundTable.open(environment, AFRICAN_COUNTRIES.slice(0, 30));
    const { chair, id: roundTableId } = africa.demo;
    hallCode = (await chair.mutate("openHallScreen", { roundTableId }, "accessCode")).accessCode;
    conferenceId = (await readNode(chair, roundTableId, "RoundTable", "conference { id }")).conference.id;
    await africa.nextItem();
    await africa.openBreakout();
    const topicIds = [await africa.createTopic("Online fraud"), await africa.createTopic("Courses")];
    await africa.asChair("renameIdeaTopic", { topicId: topicIds[1], title: "Stages", locale: "FR" });
    await rankAndReport(chair, [await africa.demo.delegate("ke")], africa.breakoutId, [topicIds.slice(0, 1)]);
    plenary = await loadPlenary(environment);
    await openSitting(plenary);
    await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId: plenary.items[0]!.id });
  });
  afterEach(async () => {
    await Promise.all(pages.splice(0).map((page) => page.context().close()));
    expect(environment.errors).toEqual([]);
  });
  afterAll(() => environment?.close());

  it("shows no name in the hall while names are hidden, and gives way to speakers and ballots", async () => {
    await africa.nextItem();
    await africa.openBreakout({ hidesNames: true });
    await africa.post("ke", "Offline posts");
    const { page } = await visitHall();
    await africa.post("gh", "One class");
    await expectTexts(page.locator(".hall-ideas li"), ["Challenge\n\nOne class", "Challenge\n\nOffline posts"]);
    const { page: staff } = await visit("demo-facilitator-africa", `/hall/${africa.demo.id}`, HALL);
    await staff.getByText("This screen signs in with its own code").waitFor();
    expect(await staff.locator("body").innerText()).not.toMatch(/Kenya|Ghana/);

    const agendaItemId = africa.itemId;
    await africa.asChair("openSpeakersList", { agendaItemId, seconds: 180 });
    await africa.asDelegate("ao", "requestFloor", { agendaItemId, kind: "STATEMENT" });
    const { intervention } = await africa.demo.chair.mutate("callSpeaker", { agendaItemId }, "intervention { id }");
    await africa.asChair("startSpeaking", { interventionId: intervention.id });
    await expectText(stage(page), /Has the floor\s+Angola/);
    for (const title of ["Borders", "Training"]) await africa.createTopic(title);
    await openRanking(africa.demo.chair, africa.breakoutId);
    await expectText(stage(page), "Choose your priorities");
    await africa.asChair("endSpeech", { interventionId: intervention.id });
    const ballotId = await africa.demo.openBallot(await africa.demo.propose(agendaItemId, "ke", "Connect the posts"));
    await expectText(stage(page), "Voting is open");
    await africa.asChair("cancelBallot", { ballotId, reason: "Too early." });
    await expectText(stage(page), "Choose your priorities");
    await africa.asChair("closeBreakout", { breakoutId: africa.breakoutId });
    await expectText(stage(page), "Connect the posts");
  });

  it("shows six ranked topics to a page, with shared ranks and translations", async () => {
    await africa.nextItem();
    await africa.openBreakout();
    const topicIds: string[] = [];
    for (const letter of "ABCDEFG") topicIds.push(await africa.createTopic(`Topic ${letter}`));
    await africa.asChair("renameIdeaTopic", { topicId: topicIds[6], title: "Thème G", locale: "FR" });
    const rankingId = await openRanking(africa.demo.chair, africa.breakoutId);
    await africa.asDelegate("ke", "namePriorities", { rankingId, topicIds: [topicIds[6], topicIds[0]] });
    await africa.asDelegate("gh", "namePriorities", { rankingId, topicIds: [topicIds[6], topicIds[1]] });
    const { page } = await visitHall();
    await expectText(stage(page), "2 of 30 delegations answered");
    await page.clock.install();
    await africa.asChair("closeRanking", { rankingId });
    await expectText(stage(page), /Africa\u2069: our priorities[^]*Topic G\s+Thème G[^]*Page 1 of 2/);
    const ranks = ["Rank\n1", "Rank\n2", "Rank\n2", "", "", ""]; // nobody chose the others
    expect(await textsOnPage(page, ".rank-disc")).toEqual(ranks);
    await expectCount(page.locator(".rank-disc[data-top]"), 3);
    await expectValue(async () => {
      await page.clock.fastForward(5_000);
      return textsOnPage(page, ".hall-ranking .hall-wordings");
    }, ["Topic F"]);
  });

  it("shows long titles and their translations whole, on as many pages as they need, and cuts no row of an idea", async () => {
    await africa.nextItem();
    await africa.openBreakout();
    for (const letter of "ABCDEF") {
      const long = (locale: string): string => `${letter} ${locale} ${"cooperation with providers ".repeat(5)}`;
      const topicId = await africa.createTopic(long("EN"));
      for (const locale of ["AR", "ES", "FR"])
        await africa.asChair("renameIdeaTopic", { topicId, title: long(locale), locale });
    }
    const { page } = await visitHall();
    const expectWhole = async (list: string): Promise<void> => {
      await page.locator(list).waitFor();
      await expectText(stage(page), /Page \d of [2-6]/);
      const cut = await page.evaluate(`[...document.querySelectorAll(".breakout-paged li bdi")].filter((title) => {
        const [own, row, box] = [title, title.closest("li"), title.closest(".breakout-paged")].map((one) => one.getBoundingClientRect());
        return own.top < row.top - 1 || own.bottom > Math.min(row.bottom, box.bottom) + 1;
      }).length`);
      expect([list, cut]).toEqual([list, 0]);
    };
    await expectWhole(".hall-gathering .hall-topics");
    // Beside the topics and the code, the line above an idea can need two lines.
    const body = "We ask for a course on mobile money, held in the region, for the officers of all border posts.";
    for (const country of ["ke", "cf", "gh", "cd"]) {
      const ideaId = await africa.post(country, body, { kind: "GOOD_PRACTICE" });
      await africa.asDelegate("ao", "supportIdea", { ideaId, isSupported: true });
    }
    await expectCount(page.locator(".hall-ideas > li", { hasText: "1 has this too" }), 4);
    const ideas = await page.evaluate(`[...document.querySelectorAll(".hall-ideas > li")].map((row) => {
      const [own, box] = [row, row.parentElement].map((one) => one.getBoundingClientRect());
      const isCut = [row, ...row.children].some((one) => one.scrollWidth > own.width + 1 || one.scrollHeight > one.clientHeight + 5);
      return own.left >= box.right - 1 ? "left out" : isCut || own.bottom > box.bottom + 1 ? "cut" : "whole";
    })`);
    expect(ideas).toEqual([
      "whole",
      "whole",
      expect.stringMatching(/whole|left out/),
      expect.stringMatching(/whole|left out/),
    ]);
    const rankingId = await openRanking(africa.demo.chair, africa.breakoutId);
    await expectWhole(".is-choice");
    await africa.asChair("closeRanking", { rankingId });
    await expectWhole(".hall-ranking");
  });

  it("lets the secretariat arrange rows from themes and topics, while the plenary follows", async () => {
    const secretariat = await environment.client("demo-secretariat");
    const consultationId = await openConsultation(secretariat, conferenceId);
    await expectSuccess(secretariat.mutate("closeConsultation", { consultationId }));
    const themes = [{ title: "Border security", delegationIds: [] }];
    await expectSuccess(secretariat.mutate("fileThemes", { consultationId, themes, expectedVersion: 1 }));
    await expectSuccess(secretariat.mutate("publishThemes", { consultationId, expectedVersion: 2 }));
    await show(true);
    const { page: french } = await visit("demo-delegate-sn", `/table/${plenary.id}`, { ...PHONE, language: "fr" });
    const lastTitle = (page: Page): Locator => page.getByRole("rowheader").last();
    const { page: desk } = await visit("demo-secretariat", `/conference/${conferenceId}/priorities`, LAPTOP);
    const place = async (name: string, action: string, topic: string, row: string): Promise<void> => {
      await button(desk.getByRole("region", { name, exact: true }), `${action} … ${topic}`).press("Enter");
      await desk.getByRole("combobox").selectOption({ label: row });
      await button(desk, "Put into this row").press("Enter");
      await expectValue(() => desk.locator(":focus").getAttribute("aria-label"), `Move … ${topic}`);
    };

    await button(desk, "Border security").click();
    await desk.getByText("No topic yet, so the plenary does not see this row.").waitFor();
    await expectCount(desk.getByRole("rowheader", { name: "Border security" }), 0);
    await place("Europe", "Move", "Biometric checks", "Border security");
    await expectText(french.getByRole("row", { name: "Border security" }), /19 sur 42[^]*19$/);
    await expectCount(french.locator("[data-shared]"), 0);
    await place("Africa", "Put into a row", "Online fraud", "Cybercrime units");
    await expectText(french.locator("[data-shared]"), /Partout dans les trois premiers[^]*84$/);
    await place("Africa", "Put into a row", "Courses", "A new row with this title");
    const training = desk.getByRole("region", { name: "Courses", exact: true });
    await expectText(lastTitle(french), "Stages");
    await button(training, "Rename or translate …").click();
    await desk.getByLabel("French").fill("Annulé");
    await button(desk, "Cancel").click();
    await button(training, "Rename or translate …").click();
    await expectValue(() => desk.getByLabel("French").inputValue(), "Stages");
    await desk.getByLabel("French").fill("x".repeat(201));
    await button(desk, "Save the titles").click();
    await expectText(desk.getByRole("dialog"), "A title has at most 200 characters.");
    await desk.getByLabel("French").fill("Formation des agents");
    await button(desk, "Save the titles").click();
    await expectText(lastTitle(french), "Formation des agents");
    await button(training, "Delete …").click();
    await button(desk, "Delete the row").click();
    await expectText(lastTitle(french), "Stages");
    await expectText(desk.locator(":focus"), /^Rows$/);

    const [download] = await Promise.all([
      desk.waitForEvent("download"),
      desk.getByRole("button", { name: /PDF/ }).click(),
    ]);
    expect(download.suggestedFilename()).toMatch(/priorities.*\.pdf$/);
  });

  it("is a table on a phone, and is followed only while the chair shows it", async () => {
    await show(true);
    const { page: phone, frames } = await visit("demo-delegate-zm", `/table/${plenary.id}`, PHONE);
    const { page: chair } = await visit("demo-facilitator-plenary", `/table/${plenary.id}`, LAPTOP);
    await expectCount(phone.getByRole("table").getByRole("columnheader"), 7);
    await phone.getByRole("cell", { name: "Rank 1 1 of 1" }).first().waitFor();
    await chair.getByRole("table").waitFor();
    await expectUsable(chair, "the facilitator page");
    await chooseAction(chair, "Priorities", "Take off all screens");
    for (const page of [phone, chair]) await expectCount(page.getByRole("table"), 0);

    const secretariat = await environment.client("demo-secretariat");
    await expectSuccess(secretariat.mutate("createPriorityRow", { roundTableId: plenary.id, title: "Prepared" }));
    await show(true);
    await phone.getByRole("table").waitFor();
    expect(frames.filter((frame) => frame.includes("PriorityTableChangedEvent"))).toHaveLength(1);
    expect(frames.filter((frame) => frame.includes("Prepared"))).toEqual([]);
    await expectCount(phone.getByText("Prepared"), 0);
  });

  it("has accessible hall scenes in all languages", async () => {
    await africa.nextItem();
    await africa.openBreakout();
    const topicId = await africa.createTopic("Borders", [await africa.post("sd", "ينقطع الاتصال", { locale: "AR" })]);
    await africa.createTopic("Training");
    const halls = await Promise.all(LANGUAGES.map(async (language) => (await visitHall(language)).page));
    const expectScene = async (selector: string): Promise<void> => {
      for (const [index, hall] of halls.entries()) {
        await hall.locator(selector).waitFor();
        await expectHallAccessible(hall, `${selector} in ${LANGUAGES[index]}`);
      }
    };
    await expectScene(".hall-ideas");
    await africa.asChair("setBreakoutTimer", { breakoutId: africa.breakoutId, seconds: 1 });
    await africa.asChair("showInBreakout", { breakoutId: africa.breakoutId, topicId });
    await expectScene(".hall-shown-ideas");
    const rankingId = await openRanking(africa.demo.chair, africa.breakoutId);
    await expectScene(".is-choice");
    await africa.asChair("closeRanking", { rankingId });
    await expectScene(".hall-ranking");
  });

  it.each(LANGUAGES)("has an accessible table in %s", async (language) => {
    await show(true);
    const [{ page: hall }, { page: phone }, { page: desk }] = await Promise.all([
      visit("demo-observer", `/hall/${plenary.id}`, { ...HALL, language }),
      visit("demo-delegate-zm", `/table/${plenary.id}`, { ...PHONE, language }),
      visit("demo-secretariat", `/conference/${conferenceId}/priorities`, { ...LAPTOP, language }),
    ]);
    for (const page of [hall, phone, desk]) await page.getByRole("table").waitFor();
    await expectHallAccessible(hall, "the hall");
    await expectUsable(phone, "the phone");
    await expectUsable(desk, "the secretariat");
    await desk.setViewportSize(PHONE);
    await desk.locator(".arrangement-of-rows li .button").first().click();
    await desk.getByRole("combobox").waitFor();
    await expectUsable(desk, "the choice of a row");
  });
});
