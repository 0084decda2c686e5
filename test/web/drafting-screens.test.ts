// Covers: domain/drafting/ features/amendments/ features/delegation/ features/drafting/ pages/delegate/
// Covers: pages/facilitator/text/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { openPoll, openPresentation } from "../support/presentation.js";
import { messagesOf } from "../support/web-catalogues.js";
import { expectUsable } from "./breakout-round-table.js";
import { chooseAction, filledButton, openMenu, takeStep } from "./chair-page.js";
import {
  button,
  changeOn,
  DraftingRoundTable,
  HALL,
  LAPTOP,
  PARAGRAPHS,
  PHONE,
  PRESENT,
  TITLE,
} from "./drafting-round-table.js";
import {
  describeInBrowser,
  expectCount,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
  type Visit,
} from "./environment.js";
import { isWhollyInSight } from "./in-sight.js";

const ARABIC = messagesOf("pages", "ar");

/** Neither the filled button nor the menu of Mali's change offers to decide on it. */
async function expectNoDecision(chair: Page): Promise<void> {
  await expectCount(filledButton(chair, /^(Agree|Vote)/), 0);
  await expectCount(button(await openMenu(chair, "A.1 (Mali)"), /^(Agree|Vote)/), 0);
  await chair.keyboard.press("Escape");
}

describeInBrowser("the drafting screens", () => {
  let environment: TestEnvironment;
  let room: DraftingRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    room = await DraftingRoundTable.open(environment);
  });
  afterAll(() => environment?.close());

  const open = async (code: string, visit: Visit): Promise<Page> => (await room.table.visit(code, visit)).page;
  const openChair = () => open("demo-facilitator-africa", LAPTOP);
  const undo = async (page: Page, words: string): Promise<void> => {
    await button(page.locator(".last-change").filter({ hasText: words }), "Undo").click();
  };

  it("let the chair undo each step, reopen a paragraph, download the text and leave", async () => {
    await room.nextText();
    await room.takePositions(await room.replace("ml", 6, "Urges", "Invites"), "SUPPORT", ["sn"]);
    const chair = await openChair();
    await takeStep(chair, `Discuss “${TITLE}”`);
    await undo(chair, "on all screens");
    await takeStep(chair, `Discuss “${TITLE}”`);
    await filledButton(chair, "Agree on paragraph 1").waitFor();
    await chooseAction(chair, "Paragraph 6", "Discuss");
    await undo(chair, "Paragraph 6 is on all screens.");
    await takeStep(chair, "Agree on paragraph 1");
    await undo(chair, "Paragraph 1 is agreed.");
    await takeStep(chair, "Agree on paragraph 1");
    await filledButton(chair, "Agree on paragraph 2").waitFor();
    await chooseAction(chair, "Paragraph 1", "Reopen the paragraph");
    await chair.getByText("Paragraph 1 is open again.").waitFor();
    await chooseAction(chair, "Paragraph 6", "Discuss");

    await expectText(chair.locator(".positions > .quiet"), "Undecided: 32");
    await chooseAction(chair, "A.1 (Mali)", "Note a position …");
    await chair.getByRole("dialog").getByLabel("Delegation", { exact: true }).fill("Nige");
    await chair.getByText("Several names begin like this.").waitFor();
    await chair.keyboard.type("r");
    await chair.keyboard.press("Enter");
    await expectText(filledButton(chair), "Vote on “Invites”");
    await expectText(chair.locator(".positions > .quiet"), "Undecided: 31");
    await undo(chair, "Noted: Niger opposes “Invites”.");
    await takeStep(chair, "Agree on “Invites”");
    await undo(chair, "Agreed: “Invites”.");
    await takeStep(chair, "Agree on “Invites”");
    await expectText(filledButton(chair), "Agree on paragraph 6");
    await chooseAction(chair, "Text", "Undo the last agreed change");
    await expectText(filledButton(chair), "Agree on “Invites”");

    await chooseAction(chair, "Text", "Download the text …");
    const download = chair.waitForEvent("download");
    await button(chair, /^Download as DOCX/)
      .first()
      .click();
    expect((await download).suggestedFilename()).toMatch(/\.docx$/);
    await button(chair.getByRole("dialog"), "Close").click();
    await room.replace("gh", 6, "six", "sxi");
    await chooseAction(chair, "A.2 (Ghana)", "Agree");
    await undo(chair, "Agreed: “sxi”.");
    await chooseAction(chair, "A.2 (Ghana)", "Vote …");
    await button(chair.getByRole("dialog", { name: "Open the vote on amendment A.2?" }), "Cancel").click();
    await chooseAction(chair, "A.2 (Ghana)", "Rule out …");
    await chair.getByRole("dialog").getByRole("textbox").fill("A typing error");
    await chair.getByRole("dialog").locator(".dialog-actions > :last-child").click();
    await expectCount(chair.locator(".change-card"), 1);
    await chooseAction(chair, "Paragraph 6", "Enter a change said aloud …");
    await chair.getByLabel("Paragraph 6 as it should read").fill(PARAGRAPHS[5]!.replace("six", "nnie"));
    await chair.getByRole("dialog").getByLabel("Delegation", { exact: true }).fill("Kenya");
    await button(chair, "Enter the change").click();
    await expectCount(chair.locator(".change-card"), 2);
    await undo(chair, "The change is entered for Kenya.");
    await expectCount(chair.locator(".change-card"), 1);
    await chooseAction(chair, "Text", "Take off all screens");
    await expectText(filledButton(chair), TITLE);
    await undo(chair, "The screens no longer follow");
    await expectText(filledButton(chair), "Agree on “Invites”");
  });

  it("tell the chair that the quorum is missing in the place of the button that agrees a change", async () => {
    await room.nextText();
    await room.takePositions(await room.replace("ml", 6, "Urges", "Invites"), "SUPPORT", ["sn"]);
    await room.focus(6);
    const chair = await openChair();
    await expectText(filledButton(chair), "Agree on");
    const { id: roundTableId, chair: client } = room.table.demo;
    const query = "query($id: ID!) { roundTable(id: $id) { seats { isPresent delegation { id } } } }";
    const { seats } = (await client.send(query, { id: roundTableId })).data.roundTable;
    const leaving = seats.filter(({ isPresent }: any) => isPresent).slice(24);
    const record = (isPresent: boolean): Promise<void> => {
      const entries = leaving.map(({ delegation }: any) => ({ delegationId: delegation.id, isPresent }));
      return room.table.asChair("callAttendance", { roundTableId, entries });
    };
    await record(false);
    await expectText(chair.locator(".obstacle"), "Too few to decide: 24 present, 25 needed.");
    await expectNoDecision(chair);
    await record(true);
    await takeStep(chair, /^Agree on/);
    await expectText(filledButton(chair), "Agree on paragraph 6");
  });

  it("lead from a contradicted amendment to the ruling, and keep a wording that was typed over an older one", async () => {
    await room.nextText();
    await room.takePositions(await room.replace("ml", 6, "Urges", "Invites"), "SUPPORT", ["sn"]);
    await room.takePositions(await room.replace("gh", 6, "Urges", "Requests"), "OPPOSE", ["ml"]);
    await room.focus(6);
    const [chair, rapporteur] = [await openChair(), await open("demo-rapporteur-africa", LAPTOP)];
    await chooseAction(rapporteur, "Paragraph 6", "Enter a change said aloud …");
    const wording = rapporteur.getByLabel("Paragraph 6 as it should read");
    await wording.fill(PARAGRAPHS[5]!.replace("six", "nine"));
    await takeStep(chair, "Agree on “Invites”");
    await expectText(rapporteur.getByRole("dialog").getByRole("alert"), /has changed[^]*Invites bureaus/);
    expect(await wording.inputValue()).toContain("nine");
    await expectUsable(rapporteur, "a change said aloud");
    await button(rapporteur, "Start from this wording").click();
    await expectValue(() => wording.inputValue(), PARAGRAPHS[5]!.replace("Urges", "Invites"));
    await button(rapporteur, "Cancel").click();
    await openMenu(rapporteur, "Paragraph 7");
    await expectCount(rapporteur.getByRole("button", { name: /Discuss|Agree on|Quick poll/ }), 0);
    await takeStep(chair, "Drop “Requests” …");
    await button(chair, "Other choices …").click();
    await chair.getByRole("dialog").getByRole("radio").first().check();
    await chair.getByRole("dialog").locator("[type=submit]").click();
    await expectText(filledButton(chair), "Agree on paragraph 6");
  });

  it("record a position only when the server has it, and let a delegate read on, comment and disown", async () => {
    await room.nextText();
    await room.replace("ml", 6, "Urges", "Invites");
    await room.focus(6);
    const phone = await open("demo-delegate-zm", { width: 360, height: 740 });
    const support = button(changeOn(phone, "Invites"), "Support");
    const isPressed = () => support.getAttribute("aria-pressed");
    await support.waitFor();
    await phone.route("**/graphql", (route) => route.abort());
    await support.click();
    await phone.locator(".drafting-changes .problem").waitFor();
    expect(await isPressed()).toBe("false");
    await phone.unroute("**/graphql");
    await support.click();
    await phone.getByText("1 position recorded.").waitFor();
    await support.click();
    await expectValue(isPressed, "false");
    expect((await room.read("amendments { supporterIds }")).amendments[0].supporterIds).toHaveLength(1);

    await phone.evaluate(`getSelection().selectAllChildren(document.querySelector(".drafting-passage"))`);
    await button(phone, "Comment").click();
    await phone.locator(".remark-form textarea").fill("Is a mobile kit enough?");
    await room.focus(7);
    await phone.getByRole("heading", { name: "Paragraph 7" }).waitFor();
    await phone.locator(".remark-form [type=submit]").click();
    const quotes = async () => (await room.read("comments { edges { node { quote } } }")).comments.edges;
    await expectValue(quotes, [{ node: { quote: PARAGRAPHS[5] } }]);

    await button(phone, "Read the whole text").click();
    await button(phone, "Paragraph 6 1 change").click();
    await button(phone, /^1 comment/).waitFor();
    await button(phone, "Back to paragraph 7").click();
    const { paragraphId, expectedVersion } = await room.paragraph(7);
    const { data } = await (
      await room.table.demo.delegate("zm")
    ).send("{ viewer { participations { delegation { id } } } }");
    const onBehalfOfId = data.viewer.participations[0].delegation.id;
    const input = { recommendationId: room.textId, expectedVersion, kind: "DELETE", paragraphId, onBehalfOfId };
    await room.table.asChair("proposeAmendment", input);
    await phone.getByText(/^Typed for Zambia by/).waitFor();
    await button(phone, "We did not propose this").click();
    await button(phone.locator(".notice"), "We did not propose this").click();
    await expectCount(phone.locator(".bracket"), 0);
    await room.table.asChair("endFocus", { roundTableId: room.table.demo.id });
    await button(phone, "Read the text").click();
    await phone.getByText("Zambia says that it did not propose this.").waitFor();
  });

  it("call a phone on another tab, and lead Back from a form to the paragraph", async () => {
    await room.nextText();
    const phone = await open("demo-delegate-zm", PHONE);
    await button(phone, "Agenda").click();
    await room.focus(6);
    await button(phone, "Drafting has begun Look").waitFor();
    await room.replace("ml", 6, "Urges", "Invites");
    await button(phone, "Your position on a change is asked Answer").click();
    await button(changeOn(phone, "Invites"), "Oppose").dblclick({ delay: 90 });
    await phone.getByText("1 position recorded.").waitFor();
    await button(phone, "Propose a change").click();
    await phone.getByLabel("Your wording").fill("Half a thou");
    await phone.goBack();
    await button(phone, "Propose a change").click();
    await expectValue(() => phone.getByLabel("Your wording").inputValue(), "Half a thou");
    await button(phone, TITLE).click();
    await phone.getByRole("heading", { name: "Paragraph 6: your position" }).waitFor();
    await expectValue(() => phone.evaluate("navigation.canGoForward"), true);
    await phone.goBack();
    await phone.getByRole("heading", { name: "Agenda" }).waitFor();
    await expectCount(phone.locator(".open-bar"), 0);
  });

  it("are one text with one form on a delegate's laptop, which gives way to a vote", async () => {
    await room.nextText();
    const amendmentId = await room.replace("ml", 6, "Urges", "Invites");
    await room.replace("bi", 8, "national budgets", "a regional fund");
    const laptop = await open("demo-delegate-zm", { width: 1024, height: 768 });
    await laptop.locator(".paragraphs").waitFor();
    await room.focus(6);
    await button(changeOn(laptop, "Invites"), "Support").click();
    await laptop.getByText("1 position recorded.").waitFor();
    await expectCount(laptop.getByText(PARAGRAPHS[6]!), 1);
    await expectCount(laptop.locator("main form"), 1);
    await expectUsable(laptop, "drafting on a delegate's laptop");

    await laptop.evaluate(`getSelection().selectAllChildren(document.querySelector("[data-in-focus] [data-words]"))`);
    await laptop.getByLabel("Comment on paragraph 6").click();
    await laptop.keyboard.type("Is a mobile kit enough?");
    await room.focus(7);
    await laptop.locator("[data-in-focus]", { hasText: PARAGRAPHS[6]! }).waitFor();
    await button(laptop, "Post the comment").click();
    await laptop.getByLabel("Comment on paragraph 7").waitFor();
    await button(laptop, /^Paragraph 6/).click();
    await expectText(laptop.getByRole("region", { name: "Comments" }), /Urges bureaus[^]*mobile kit/);
    await button(laptop, /^Paragraph 8/).click();
    await button(changeOn(laptop, "a regional fund"), "Oppose").waitFor();
    await button(laptop, "Propose a change").click();
    await laptop.getByLabel("Your wording").waitFor();
    await expectCount(laptop.locator("main form"), 1);
    await laptop.goBack();
    await button(laptop, "Back to paragraph 7").click();

    await room.table.asChair("openBallot", { recommendationId: room.textId, amendmentId });
    await laptop.locator(".choice").first().waitFor();
    await laptop.locator(".paragraphs").waitFor();
    await expectCount(laptop.locator(".brackets"), 0);
  });

  it("carry a straw poll about the paragraph in focus, and close any poll before a change is agreed", async () => {
    await room.nextText();
    await room.focus(6);
    const [chair, phone] = [await openChair(), await open("demo-delegate-zm", PHONE)];
    await chooseAction(chair, "Paragraph 6", "Quick poll on it …");
    await button(chair, "Ask now").click();
    await expectText(phone.locator(".straw-poll"), PARAGRAPHS[5]!);
    await button(phone.locator(".straw-poll"), /^No/).click();
    await expectValue(() => chair.locator(".straw-bar > .number").allInnerTexts(), ["0", "1", "0"]);
    await button(chair, "Close the quick poll").click();
    await button(chair, "Close it now").click();
    await expectText(filledButton(chair), "Agree on paragraph 6");

    await room.takePositions(await room.replace("ml", 6, "Urges", "Invites"), "SUPPORT", ["sn"]);
    await expectText(filledButton(chair), "Agree on “Invites”");
    await chooseAction(chair, "Paragraph 6", "Quick poll on it …");
    await button(chair, "Ask now").click();
    await expectText(phone.locator(".straw-poll"), "Which wording do you prefer?");
    await button(phone.locator(".straw-poll"), /^Invites/).click();
    await expectValue(() => chair.locator(".straw-label").allInnerTexts(), ["Urges", "Invites"]);
    await expectNoDecision(chair);
    await takeStep(chair, "Close the quick poll");
    await button(chair, "Close it now").click();
    await expectText(filledButton(chair), "Agree on “Invites”");

    const { chair: client } = room.table.demo;
    await openPoll(client, await openPresentation(client, room.table.itemId));
    await expectText(filledButton(chair), "Close the open poll");
    await expectNoDecision(chair);
    await takeStep(chair, /^Close the open poll/);
    await button(chair.getByRole("dialog"), "Close the poll").click();
    await expectText(filledButton(chair), "Agree on “Invites”");
  });

  it("keep the paragraph in focus in sight, and a change that arrives for it", async () => {
    await room.nextText(PARAGRAPHS, `${TITLE}, `.repeat(8));
    await room.takePositions(await room.replace("ml", 6, "Urges", "Invites"), "SUPPORT", ["sn"]);
    await room.replace("bi", 6, "six", "three");
    await room.focus(6);
    const chair = await openChair();
    await expectText(filledButton(chair), "Agree on");
    await expectValue(() => isWhollyInSight(chair.locator(".in-focus")), true);
    await room.focus(12);
    await filledButton(chair, "Agree on paragraph 12").waitFor();
    await room.replace("ml", 12, "Decides", "Agrees");
    await expectValue(() => isWhollyInSight(chair.locator(".change-card")), true);
    for (const country of PRESENT.slice(0, 9)) await room.replace(country, 12, "next", `next ${country}`);
    // A deletion comes first in the voting order, and its card is the last.
    await room.amend("sn", { kind: "DELETE", paragraphId: (await room.paragraph(12)).paragraphId });
    await expectValue(() => isWhollyInSight(chair.locator("[data-next]", { hasText: "Senegal" })), true);
  });

  it("show brackets of all kinds, also in Arabic", async () => {
    await room.nextText();
    const idOf = async (number: number) => (await room.paragraph(number)).paragraphId;
    await room.amend("ao", { title: "Connecting all border posts" });
    await room.replace("ml", 1, "Notes", "Regrets");
    await room.replace("sn", 1, "Notes", "Regrets");
    await room.replace("bw", 1, "many ", "");
    await room.replace("gh", 1, PARAGRAPHS[0]!, "Wants every officer to have access;");
    await room.amend("bi", { kind: "ADD", afterParagraphId: await idOf(1), text: "Recalls its earlier advice;" });
    await room.amend("cm", { kind: "MOVE", paragraphId: await idOf(3), afterParagraphId: await idOf(1) });
    await room.amend("et", { kind: "DELETE", paragraphId: await idOf(2) });
    await room.focus(1);
    const chair = await openChair();
    await expectCount(chair.locator(".change-card"), 6);
    const shown = (await chair.locator(".drafted").innerText()).replaceAll("\u00a0", " ");
    for (const brackets of [
      "Connecting [all (Angola)] border posts",
      "[Notes][Regrets (Mali, Senegal)] that [many (delete · Botswana)] border",
      "[Wants every officer to have access; (alternative · Ghana)]",
      "[Recalls its earlier advice; (new paragraph · Burundi)]",
      `[${PARAGRAPHS[2]} (moved here · Cameroon)]`,
      `[${PARAGRAPHS[2]} (move · Cameroon)]`,
      `[${PARAGRAPHS[1]} (delete · Ethiopia)]`,
    ])
      expect(shown).toContain(brackets);
    const pages = {
      chair: await open("demo-facilitator-africa", { width: 1024, height: 768, language: "ar" }),
      narrow: await open("demo-facilitator-africa", { ...PHONE, width: 360, language: "ar" }),
      phone: await open("demo-delegate-zm", { ...PHONE, width: 360, language: "ar" }),
      hall: await room.openHall({ ...HALL, language: "ar" }),
    };
    for (const [name, page] of Object.entries(pages)) {
      await page.getByText(ARABIC["drafting.nobodyOpposes"]!).or(page.locator(".change-card")).first().waitFor();
      const direction = `getComputedStyle(document.querySelector(".brackets .paragraph-line")).direction`;
      expect([name, await page.evaluate(direction)]).toEqual([name, "ltr"]);
      await expectUsable(page, name);
    }
    expect((await pages.narrow.getByRole("banner").boundingBox())!.height).toBeLessThan(60);
    await pages.hall.context().close();
  });

  it("do not show an agreement as a result on the ordinary pages", async () => {
    await room.nextText(PARAGRAPHS.slice(5, 6));
    const amendmentId = await room.replace("ml", 1, "Urges", "Invites");
    await room.table.asChair("agreeAmendment", { amendmentId });
    const [chair, phone, hall] = [await openChair(), await open("demo-delegate-zm", PHONE), await room.openHall()];
    await expectText(hall.locator(".hall-text-columns"), "Invites bureaus");
    await phone.locator(".asked").waitFor();
    await expectCount(phone.locator(".ballot"), 0);
    await expectText(filledButton(chair), "Discuss");
    await expectText(chair.locator(".resolution"), "Invites bureaus");
    await expectCount(chair.getByText(messagesOf("pages", "en")["text.lastVote"]!), 0);
    // A consensus that the chair has asked for is one, and its sentence names the amendment.
    const terms = { amendmentId: await room.replace("gh", 1, "six", "nine"), mode: "CONSENSUS" };
    await room.table.demo.closeBallot(await room.table.demo.openBallot(room.textId, terms));
    await expectText(chair.locator(".verdict"), /^Amendment .*A\.2.*Ghana/);
    await hall.context().close();
  });

  it("fit many changes and a long paragraph on the hall screen", async () => {
    const words = Array.from({ length: 30 }, (_, index) => `post${index} and`).join(" ");
    await room.nextText([`Lists ${words} others;`, `Recalls ${"the needs of remote border posts, ".repeat(90)}too.`]);
    for (const [index, country] of PRESENT.slice(0, 10).entries())
      await room.replace(country, 1, `post${3 * index} `, `station${index} `);
    await room.replace("ml", 2, "Recalls", "Notes");
    await room.focus(1);
    const hall = await room.openHall();
    const overflow = `[".hall", ".hall-stage", ".hall-text-columns"].map((name) => document.querySelector(name))
      .map((one) => Math.max(one.scrollHeight - one.clientHeight, one.scrollWidth - one.clientWidth) > 1)`;
    await hall.getByText("3 more changes").waitFor();
    await expectValue(() => hall.evaluate(overflow), [false, false, false]);
    await room.focus(2);
    await expectText(hall.locator(".hall-page"), /1.+2/);
    await expectCount(hall.locator(".drafting-positions"), 0);
    await hall.context().close();
  });
});
