// Covers: domain/drafting/ features/amendments/ features/drafting/ pages/facilitator/text/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { openRanking, readNode } from "../support/breakout.js";
import { step } from "../support/step.js";
import { expectUsable } from "./breakout-round-table.js";
import { named, showTab, takeStep } from "./chair-page.js";
import {
  button,
  changeOn,
  DraftingRoundTable,
  LAPTOP,
  PARAGRAPHS,
  PHONE,
  PRESENT,
  TITLE,
  agreeAloud,
} from "./drafting-round-table.js";
import { describeInBrowser, expectCount, expectText, openEnvironment, type TestEnvironment } from "./environment.js";

const ADDED = "Offers the help of bureaus that are already connected;";

/** Counts the clicks and vibrations of a page, and how often it has begun to show a vote or a result. */
const WATCH = `{
  const seen = (window.seen = { clicks: 0, vibrations: 0, ballots: 0 });
  addEventListener("click", () => (seen.clicks += 1), true);
  navigator.vibrate = () => (seen.vibrations += 1);
  let was = false;
  new MutationObserver(() => {
    const is = !document.querySelector(".drafted, .drafting-phone, .drafting-head");
    if (is && !was) seen.ballots += 1;
    was = is;
  }).observe(document.body, { childList: true, subtree: true });
}`;
const seenOn = async (page: Page) =>
  (await page.evaluate("seen")) as Record<"clicks" | "vibrations" | "ballots", number>;

async function clicksOf(page: Page, work: () => Promise<void>): Promise<number> {
  const before = (await seenOn(page)).clicks;
  await work();
  return (await seenOn(page)).clicks - before;
}

async function beginChange(page: Page): Promise<void> {
  await page.locator(".in-focus .paragraph-tools summary").click();
  await button(page, "Enter a change said aloud …").click();
}

/** Without `name`, the change is that of the speaker. */
async function enterAloud(page: Page, before: string, after: string, name?: string): Promise<void> {
  await beginChange(page);
  const wording = page.getByRole("dialog").locator("textarea:focus");
  await wording.fill((await wording.inputValue()).replace(before, after));
  if (name) await page.keyboard.press("Tab").then(() => page.keyboard.type(name));
  await button(page, "Enter the change").click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
}

describeInBrowser("drafting on the screen", () => {
  let environment: TestEnvironment;
  let room: DraftingRoundTable;
  let chair: Page, rapporteur: Page, phone: Page, hall: Page;
  beforeAll(async () => {
    environment = await openEnvironment();
    room = await DraftingRoundTable.open(environment);
  });
  afterAll(() => environment?.close());

  const reach = (number: number) =>
    rapporteur
      .locator(".in-focus")
      .getByText(named(`Actions: Paragraph ${number}`).name)
      .waitFor();
  const mark = (number: number) => takeStep(chair, `Agree on paragraph ${number}`);
  const pass = async (...numbers: number[]): Promise<void> => {
    for (const number of numbers) await reach(number).then(() => mark(number));
  };

  async function vote(choice: string): Promise<void> {
    await phone.locator('.ballot[data-state="OPEN"]').waitFor();
    await expectCount(hall.locator(".drafting-head"), 0);
    const { ballots } = await room.read("ballots { id }");
    await room.table.demo.castVotes(ballots.at(-1).id, PRESENT, choice);
    await room.table.demo.closeBallot(ballots.at(-1).id);
    await takeStep(chair, "Announce the result");
    await phone.locator('.ballot[data-state="DECLARED"]').waitFor();
  }

  it("goes from a ranked topic to an adopted text, with twelve paragraphs, eight changes and one ballot", async () => {
    const { table } = room;
    await table.nextItem();
    await table.openBreakout();
    const topicIds = [await table.createTopic(TITLE), await table.createTopic("Training")].slice(0, 1);
    const rankingId = await openRanking(table.demo.chair, table.breakoutId);
    await table.asDelegate("ke", "namePriorities", { rankingId, topicIds });
    await table.asChair("closeRanking", { rankingId });
    chair = (await table.visit("demo-facilitator-africa", LAPTOP)).page;
    rapporteur = (await table.visit("demo-rapporteur-africa", LAPTOP)).page;
    const zambia = await table.visit("demo-delegate-zm", PHONE);
    [phone, hall] = [zambia.page, await room.openHall()];

    await step("the text comes on all screens", async () => {
      await takeStep(chair, "Send to the plenary …");
      await button(chair, "Send the report").click();
      await takeStep(chair, "Write a text");
      await chair.getByRole("textbox", { name: "Text", exact: true }).fill(PARAGRAPHS.join("\n\n"));
      await takeStep(chair, "Show the text to the room …");
      await button(chair.getByRole("dialog"), "Show the text to the room").click();
      for (const page of [chair, rapporteur, phone, hall]) {
        await page.locator(".drafted, .drafting-phone, .drafting-head").waitFor();
        await page.getByText(PARAGRAPHS[0]!).waitFor();
        await page.evaluate(WATCH);
      }
      const item = await readNode(table.demo.chair, table.itemId, "AgendaItem", "recommendations { id topic { id } }");
      expect(item.recommendations).toMatchObject([{ topic: { id: topicIds[0] } }]);
      room.textId = item.recommendations[0].id;
    });

    await step("a change said aloud takes three clicks, and agreeing it two", async () => {
      await pass(1);
      await reach(2);
      expect(await clicksOf(rapporteur, () => enterAloud(rapporteur, "two", "three", "ango"))).toBe(3);
      await expectText(hall.locator(".brackets"), /\[two\]\[three\s\(Angola\)\] years/);
      await expectText(changeOn(phone, "three"), "1 supports · Nobody opposes");
      expect(await clicksOf(chair, () => agreeAloud(chair, "“three”"))).toBe(2);
      await expectText(phone.locator(".brackets"), "the last three years");
      await mark(2);
    });

    await step("the chair enters the change of the speaker", async () => {
      await reach(3);
      await table.asChair("openSpeakersList", { agendaItemId: table.itemId });
      await table.asDelegate("bw", "requestFloor", { agendaItemId: table.itemId, kind: "STATEMENT" });
      await table.asChair("callSpeaker", { agendaItemId: table.itemId });
      await showTab(chair, "speakers");
      await button(chair, "Start the clock").waitFor();
      expect(await clicksOf(chair, () => enterAloud(chair, "its busiest", "its five busiest"))).toBe(3);
      await expectText(hall.locator(".brackets"), /its \[five\s\(Botswana\)\] busiest/);
      await agreeAloud(chair, "“five”");
      await mark(3);
    });

    await step("a delegate proposes a change on the phone", async () => {
      await reach(4);
      await phone.getByRole("heading", { name: "Paragraph 4" }).waitFor();
      await button(phone, "Propose a change").click();
      await phone.locator(".amendment-form textarea").fill(PARAGRAPHS[3]!.replace("Encourages", "Asks"));
      await phone.locator(".amendment-form [type=submit]").click();
      await agreeAloud(chair, "“Asks”");
      await mark(4);
      await pass(5);
    });

    await step("positions reach all screens without a query", async () => {
      await reach(6);
      const invites = await room.replace("ml", 6, "Urges", "Invites");
      await changeOn(phone, "Invites").waitFor();
      const months = await room.replace("ke", 6, "six months", "three months");
      await changeOn(phone, "three").waitFor();
      const { paragraphId } = await room.paragraph(6);
      const comment = { paragraphId, quote: "busiest border posts", body: "Each country should name its own posts." };
      await table.asDelegate("mw", "postComment", { recommendationId: room.textId, ...comment });
      const loads = () => zambia.queries.filter((name) => /^(Drafting|Delegate)Text$/.test(name)).length;
      const before = loads();
      await room.takePositions(invites, "SUPPORT", PRESENT.slice(0, 19));
      await room.takePositions(months, "OPPOSE", ["ml", "ne", "bf", "bj", "cm"]);
      await button(changeOn(phone, "Invites"), "Support").click();
      await button(changeOn(phone, "three"), "Oppose").click();
      await phone.getByText("2 positions recorded.").waitFor();
      for (const page of [chair, phone, hall])
        await expectText(page.locator("main"), /21 support[^]*6 oppose|6 oppose[^]*21 support/);
      expect(loads()).toBe(before);
      await expectText(chair.locator(".in-focus mark"), comment.quote);
      for (const [name, page] of Object.entries({ chair, phone, hall })) await expectUsable(page, name);
      await takeStep(chair, "Agree on “Invites”");
    });

    await step("only the opposed change goes to a ballot", async () => {
      await expectText(phone.locator(".brackets"), /^Invites bureaus/);
      for (const page of [chair, hall]) expect(await seenOn(page)).toMatchObject({ ballots: 0 });
      // The phone has left the paragraph once, for the form of its amendment.
      expect(await seenOn(phone)).toMatchObject({ ballots: 1, vibrations: 0 });
      await takeStep(chair, /^Vote on “three/);
      await vote("AGAINST");
      expect(await seenOn(phone)).toMatchObject({ vibrations: 1 });
      await button(phone, "Back to paragraph 6").waitFor();
      await mark(6);
      for (const page of [phone, hall]) await page.getByText("6 of 12 paragraphs agreed").waitFor();
    });

    await step("the rapporteur enters a rewording, a deletion and an addition", async () => {
      await pass(7);
      await reach(8);
      await enterAloud(rapporteur, "national budgets", "a regional fund", "Burundi");
      await agreeAloud(chair, "“a regional fund”");
      await mark(8);
      await pass(9, 10);
      await reach(11);
      for (const [kind, name] of [
        ["Add a paragraph", "Ghana"],
        ["Delete the paragraph", "Malawi"],
      ] as const) {
        await beginChange(rapporteur);
        await button(rapporteur, kind).click();
        if (name === "Ghana") await rapporteur.getByLabel("New paragraph after paragraph 11").fill(ADDED);
        await rapporteur.getByRole("dialog").getByLabel("Delegation").fill(name);
        await button(rapporteur, "Enter the change").click();
        await expectText(hall.locator(".brackets"), new RegExp(`\\((new paragraph|delete) · ${name}\\)`));
        await agreeAloud(chair, `${name}’s change`);
        await expectCount(rapporteur.locator(".bracket"), 0);
      }
      await takeStep(chair, "Discuss paragraph 11");
      await pass(11, 12);
    });

    await step("the room adopts the text", async () => {
      await hall.getByText("12 of 12 paragraphs agreed").waitFor();
      await takeStep(chair, "Vote on the text");
      await vote("FOR");
      await expectCount(chair.locator(".drafted"), 0);
      const text = await room.read(
        "state currentVersion { paragraphs { text } } amendments { state } ballots { isAgreement amendment { id } }",
      );
      const wordings = text.currentVersion.paragraphs.map((one: any) => one.text);
      expect([text.state, wordings.length, text.amendments.length]).toEqual(["ADOPTED", 12, 8]);
      expect([wordings[5], wordings[10]]).toEqual([PARAGRAPHS[5]!.replace("Urges", "Invites"), ADDED]);
      expect(text.ballots.filter((one: any) => one.amendment && !one.isAgreement)).toHaveLength(1);
      expect(text.ballots.filter((one: any) => one.isAgreement)).toHaveLength(7);
    });
    expect(environment.errors).toEqual([]);
  }, 600_000);
});
