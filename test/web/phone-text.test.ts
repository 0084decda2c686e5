// Covers: features/amend-in-word/ features/delegation/ features/drafting/ pages/delegate/ parts/text/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { startRoundTable } from "../support/joining.js";
import { expectUsable } from "./breakout-round-table.js";
import { button, DraftingRoundTable, LAPTOP, PARAGRAPHS, PHONE } from "./drafting-round-table.js";
import {
  describeInBrowser,
  expectCount,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
  type Visit,
} from "./environment.js";
import { operationOf } from "./requests.js";

const SMALL_PHONE = { width: 360, height: 640 };
const SHORT = PARAGRAPHS.slice(5, 7);

/** Expects that nothing covers the first or last line of each element, without scrolling. */
async function expectInSight(...locators: Locator[]): Promise<void> {
  const isInSight = (element: Element): boolean => {
    const { left, top, bottom } = element.getBoundingClientRect();
    return [top + 4, bottom - 4].every((y) => element.contains(document.elementFromPoint(left + 20, y)));
  };
  for (const locator of locators) await expectValue(() => locator.evaluate(isInSight), true);
}

describeInBrowser("a text on the delegate page", () => {
  let environment: TestEnvironment;
  let room: DraftingRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    room = await DraftingRoundTable.open(environment);
  });
  afterAll(() => environment?.close());
  const open = async (visit: Visit): Promise<Page> => (await room.table.visit("demo-delegate-zm", visit)).page;

  it("is whole on a phone if it is short, with its two buttons, and also on its ballot", async () => {
    await room.nextText(SHORT);
    await room.table.asChair("focusParagraph", { recommendationId: room.textId });
    const phone = await open(SMALL_PHONE);
    const words = SHORT.map((paragraph) => phone.getByText(paragraph));
    const [comment, propose] = [button(phone, "Comment"), button(phone, "Propose a change")];
    await expectInSight(...words, comment, propose);
    await room.focus(1);
    await phone.getByText("On all screens", { exact: true }).waitFor();
    await expectInSight(...words, comment, propose);
    await expectUsable(phone, "a short text");

    await comment.click();
    await words[1]!.click();
    await comment.click();
    await phone.getByLabel("Comment on paragraph 2").fill("Who trains them?");
    await button(phone, "Post the comment").click();
    await button(phone, "Back to paragraph 1").click();

    const ballotId = await room.table.demo.openBallot(room.textId);
    await phone.locator(".voted-text").waitFor();
    await expectInSight(...words, phone.locator(".slip"));
    await expectUsable(phone, "the ballot on a short text");
    await room.table.asChair("cancelBallot", { ballotId, reason: "Too early" });
    await phone.getByText("The vote was cancelled.").and(phone.locator(".notice")).waitFor();
    await expectInSight(comment, propose);
  });

  it("is neither loaded nor shown on its ballot if it is long", async () => {
    await room.nextText();
    const phone = await open(PHONE);
    const answered = phone.waitForResponse((response) => operationOf(response.request())?.name === "DelegateVotedText");
    await room.table.demo.openBallot(room.textId);
    expect((await (await answered).json()).data.recommendation.currentVersion.original).toHaveLength(7);
    await phone.locator(".choice").first().click();
    await expectCount(phone.locator(".voted-text"), 0);
  });

  it("keeps 'Amend in Word' over a reload, and proposes a change once after a lost response", async () => {
    await room.nextText(SHORT);
    await room.focus(1);
    const phone = await open(PHONE);
    await button(phone, "Amend in Word").click();
    await phone.getByRole("dialog").waitFor();
    await phone.reload();
    await button(phone.getByRole("dialog"), "Close").click();
    await button(phone, "Propose a change").click();
    await phone.getByLabel("Your wording").fill("Urges bureaus to connect all posts;");
    const { paragraphId, expectedVersion } = await room.paragraph(1);
    await room.table.asChair("markParagraph", {
      recommendationId: room.textId,
      paragraphId,
      expectedVersion,
      isAgreed: true,
    });
    await expectInSight(phone.getByText("Your change would open it again."));
    await phone.route("**/graphql", async (route) => {
      if (!route.request().postData()?.includes("proposeAmendment")) return route.continue();
      await route.fetch();
      await route.abort();
    });
    await button(phone, "Propose the change").click();
    await phone.getByText("it will not count twice").waitFor();
    await phone.unroute("**/graphql");
    await button(phone, "Propose the change").click();
    await phone.locator(".drafting-change").waitFor();
    expect((await room.read("amendments { id }")).amendments).toHaveLength(1);
  });

  it("has an address only while it is read, and names the paragraphs of an amendment", async () => {
    await room.nextText();
    const paragraphs = await Promise.all([1, 2, 4, 5, 7].map((number) => room.paragraph(number)));
    await room.amend("ml", { changes: paragraphs.map(({ paragraphId }) => ({ kind: "DELETE", paragraphId })) });
    const path = `/table/${room.table.demo.id}`;
    const textPath = `${path}/text/${room.textId}`;
    const { page, context } = await environment.visit("demo-delegate-zm", textPath, LAPTOP);
    const expectAfterReload = async (address: string, selector: string): Promise<void> => {
      await expectValue(async () => new URL(page.url()).pathname, `/en${address}`);
      await page.reload();
      await page.locator(selector).waitFor();
    };
    await expectText(page.locator(".amendment"), /deletes paragraphs 1, 2, 4, 5,? and 7/);
    await room.focus(1);
    await expectAfterReload(path, ".drafting-laptop");
    await expectText(page.locator(".drafting-change"), /also changes paragraphs 2, 4, 5,? and 7/);
    await button(page, "Versions and all amendments").click();
    await expectAfterReload(textPath, "#text-title");
    await page.goBack();
    await expectAfterReload(path, ".drafting-laptop");
    await context.close();
  });

  it("shows no correction under another paragraph than its own", async () => {
    await room.nextText();
    await room.focus(1);
    const { text, ...paragraph } = await room.paragraph(2);
    await room.table.asChair("correctText", {
      recommendationId: room.textId,
      ...paragraph,
      text: text.replace("last", "past"),
    });
    const hall = await room.openHall();
    for (const page of [await open(PHONE), await open(LAPTOP), hall]) {
      await expectCount(page.locator(".corrected"), 1);
      await expectCount(page.locator(":is([data-in-focus], .drafting-paged) .corrected"), 0);
    }
    await hall.context().close();
  });

  it("is part of the ending of a lone round table, which names no plenary and no region", async () => {
    const table = await startRoundTable(environment.server);
    const { roundTableId, chair } = table;
    const request = await table.ask("ZM");
    await table.admit([request], { checkInAt: roundTableId });
    const ballotId = await table.openBallot();
    await (await environment.client(request.secret)).mutate("castVote", { ballotId, choice: "FOR" });
    await table.decide(ballotId);
    const { page } = await environment.visit(request.secret, `/table/${roundTableId}`, SMALL_PHONE);
    const expectPlainWords = async (shown: string): Promise<void> => {
      await expectText(page.locator("main"), shown);
      expect(await page.locator("body").innerText()).not.toMatch(/plenary|region|endorse/i);
    };
    await expectPlainWords("Adopted");
    await button(page, "Agenda").click();
    await expectPlainWords("Ports");
    await chair.mutate("closeRoundTable", { roundTableId });
    await expectPlainWords("Urges members");
    await expectInSight(page.getByRole("heading", { name: "What we agreed" }), button(page, "Download the report"));
    await expectUsable(page, "the ending");
    const [download] = await Promise.all([page.waitForEvent("download"), page.locator("main .is-main").click()]);
    expect(download.suggestedFilename()).toMatch(/\.(pdf|docx)$/);
    await button(page, "Ports").click();
    await expectPlainWords("Amendments");
  });
});
