// Covers: domain/straw-polls/ features/straw-poll/
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { expectSuccess } from "../support/presentation.js";
import { messagesOf } from "../support/web-catalogues.js";
import { BreakoutRoundTable, expectUsable } from "./breakout-round-table.js";
import { chooseAction, openMenu } from "./chair-page.js";
import { AFRICAN_COUNTRIES } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectCount,
  expectText,
  expectTexts,
  expectValue,
  openEnvironment,
  type TestEnvironment,
  type Visit,
} from "./environment.js";

const [CHAIR, ZAMBIA] = ["demo-facilitator-africa", "demo-delegate-zm"];
const OTHERS = AFRICAN_COUNTRIES.slice(0, 29);
const PHONE = { width: 360, height: 640, context: { hasTouch: true, isMobile: true } };
const LAPTOP = { width: 1440, height: 900 };
const KIND = "Quick poll: neither secret nor binding";

const button = (within: Page | Locator, name: string): Locator => within.getByRole("button", { name, exact: true });
const option = (page: Page, name: string): Locator => page.getByRole("button", { name: new RegExp(`^${name} \\d`) });
const counts = (page: Page): Locator => page.locator(".straw-bar > .number");

describeInBrowser("a straw poll", () => {
  let environment: TestEnvironment;
  let table: BreakoutRoundTable;
  const halls: Page[] = [];
  beforeAll(async () => {
    environment = await openEnvironment();
    table = await BreakoutRoundTable.open(environment, [...OTHERS, "zm"]);
  });
  beforeEach(() => table.nextItem());
  afterEach(async () => {
    await Promise.all(halls.splice(0).map((page) => page.context().close()));
    const strawPollId = await openId();
    if (strawPollId) await table.asChair("closeStrawPoll", { strawPollId });
    expect(environment.errors).toEqual([]);
  });
  afterAll(() => environment?.close());

  const openId = async (): Promise<string> =>
    (await table.demo.chair.send(`{ roundTable(id: "${table.demo.id}") { openStrawPoll { id } } }`)).data.roundTable
      .openStrawPoll?.id;
  const open = async (input = {}): Promise<string> => {
    await table.asChair("openStrawPoll", { agendaItemId: table.itemId, ...input });
    return openId();
  };
  const visitHall = async (visit: Visit = {}): Promise<Page> => {
    const input = { roundTableId: table.demo.id };
    const { accessCode } = await expectSuccess(table.demo.chair.mutate("openHallScreen", input, "accessCode"));
    const { page } = await environment.visit(accessCode, `/hall/${table.demo.id}`, { ...LAPTOP, ...visit });
    halls.push(page);
    return page;
  };

  it("is asked about a paragraph from its menu, answered with one touch, and followed without asking again", async () => {
    await table.demo.propose(table.itemId, "ke", "Night duty");
    const [chair, phone, hall] = [
      await table.visit(CHAIR, LAPTOP),
      await table.visit(ZAMBIA, PHONE),
      await visitHall(),
    ];
    const pages = [chair.page, phone.page, hall];
    await chooseAction(chair.page, "Paragraph 1", "Quick poll on it …");
    await button(chair.page, "Ask now").click();
    for (const page of pages) {
      await expectText(
        page.locator(".straw-poll, .straw-hall"),
        /Who can live with this wording\?[^]*“Night duty” says/,
      );
      await page.locator("main").getByText(KIND).waitFor();
    }
    // The menu of the item learns that there is a poll.
    await button(await openMenu(chair.page, "Item"), "Earlier quick polls").waitFor();
    await chair.page.keyboard.press("Escape");
    for (const { queries } of [chair, phone]) queries.length = 0;
    await option(phone.page, "No").tap();
    await phone.page.getByText(/Your delegation’s answer: .?No.?\./).waitFor();
    const strawPollId = await openId();
    await Promise.all(
      OTHERS.slice(1).map((one) => table.asDelegate(one, "answerStrawPoll", { strawPollId, option: 1 })),
    );
    await option(phone.page, "Undecided").tap();
    for (const page of pages) await expectTexts(counts(page), ["28", "0", "1"]);
    await expectText(chair.page.locator(".straw-named > li").last(), /Undecided\s+1\s+Zambia/);
    await expectText(chair.page.locator(".straw-missing"), /^No answer yet: .?Angola.?$/);
    // From another device of the delegation.
    await table.asDelegate("zm", "answerStrawPoll", { strawPollId, option: 2 });
    await phone.page.getByRole("button", { name: "No 1", pressed: true }).waitFor();

    await button(chair.page, "Close the quick poll").click();
    await button(chair.page, "Close it now").click();
    for (const page of pages) await page.locator("main").getByText("Closed. Delegations that answered: 29").waitFor();
    await expectCount(phone.page.locator(".straw-poll button"), 0);
    expect([chair.queries, phone.queries]).toEqual([[], []]);

    await chair.page.reload();
    await chooseAction(chair.page, "Item", "Earlier quick polls");
    await expectTexts(counts(chair.page), ["28", "1", "0"]);
  });

  it("takes the chair's own words during a breakout, and leaves alone what a delegate is typing", async () => {
    await table.openBreakout();
    const [{ page: chair }, { page: phone }] = [await table.visit(CHAIR, LAPTOP), await table.visit(ZAMBIA, PHONE)];
    const field = phone.locator(".breakout-bottom textarea");
    await field.tap();
    await phone.keyboard.type("Nobody answers");
    await chooseAction(chair, "Item", "Quick poll …");
    await chair.getByLabel("Ask my own question").check();
    await chair.getByLabel("Question", { exact: true }).fill("When do we meet?");
    await chair.getByLabel("Your own options").fill("Monday");
    await button(chair, "Ask now").click();
    await chair.locator("dialog .problem").waitFor();
    await chair.getByLabel("Your own options").fill("Monday\n\nFriday");
    await button(chair, "Ask now").click();
    await phone.getByRole("heading", { name: "When do we meet?" }).waitFor();
    await phone.keyboard.type(" at night");
    await expectValue(() => field.inputValue(), "Nobody answers at night");
    await option(phone, "Friday").tap();
    await expectTexts(counts(chair), ["0", "1"]);
  });

  it("is reached from other tabs, and waits during a ballot", async () => {
    const textId = await table.demo.propose(table.itemId, "ke", "Day duty");
    const [{ page: phone }, hall] = [await table.visit(ZAMBIA, PHONE), await visitHall()];
    await button(phone, "Agenda").tap();
    await open();
    await phone.getByRole("button", { name: `${KIND} Answer` }).tap();
    await option(phone, "Yes").waitFor();
    await hall.locator(".straw-hall").waitFor();

    const ballotId = await table.demo.openBallot(textId);
    await phone.locator(".ballot h2").waitFor();
    await open({ question: "And now?" });
    await table.demo.castVotes(ballotId, ["ao"]);
    for (const page of [phone, hall]) await expectCount(page.locator("main").getByText(KIND), 0);
    await table.demo.closeBallot(ballotId);
    await table.demo.declareDecision(ballotId);
    await phone.getByRole("heading", { name: "And now?" }).waitFor();
  });

  it.each(["en", "fr", "es", "ar"] as const)("is accessible in %s, light and dark", async (language) => {
    await table.demo.propose(table.itemId, "ke", `Duty in ${language}`);
    const { page: chair } = await table.visit(CHAIR, { ...LAPTOP, language });
    const { page: phone } = await table.visit(ZAMBIA, { ...PHONE, language });
    const hall = await visitHall({ language });
    await chair.locator(".paragraph-tools summary").click();
    await button(chair, messagesOf("pages", language)["action.pollOnParagraph"]!).click();
    await chair.locator(".straw-form").waitFor();
    await expectUsable(chair, "the dialog");
    await chair.keyboard.press("Enter");
    await phone.locator(".straw-options button").first().tap();
    for (const [where, page] of Object.entries({ chair, phone, hall })) {
      await expectCount(counts(page).filter({ hasText: /[1١]/ }), 1);
      await expectUsable(page, where);
    }
  });
});
