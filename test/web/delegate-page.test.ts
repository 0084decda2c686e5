// Covers: features/delegation/ pages/delegate/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { showTab } from "./chair-page.js";
import {
  choose,
  openDelegateRoundTable,
  waitForRecordedVote,
  type DelegateRoundTable,
} from "./delegate-round-table.js";
import {
  type BrowserSession,
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  languagesOn,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const PHONE = { width: 360, height: 640 };
const TABS = { phone: 3, wide: 4 };

/** Returns whether all matching elements are inside the window and not covered by others. */
async function isInReach(page: Page, selector: string): Promise<boolean> {
  const script = `[...document.querySelectorAll(${JSON.stringify(selector)})].every((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const under = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
    return top >= 0 && bottom <= innerHeight && element.contains(under);
  })`;
  return (await page.locator(selector).count()) > 0 && (await page.evaluate<boolean>(script));
}

describeInBrowser("the delegate page: tabs, layout and accessibility", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  let zambia: BrowserSession;
  let ballotId: string | null = null;
  const openBallot = async (terms: object = {}): Promise<string> => (ballotId = await roundTable.openBallot(terms));
  afterEach(async () => {
    if (ballotId) await roundTable.cancelBallot(ballotId);
    ballotId = null;
  });
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
    zambia = await environment.visit("demo-delegate-zm", roundTable.path, PHONE);
    await zambia.page.getByText("As soon as a vote opens, it appears here.").waitFor();
  });
  afterAll(() => environment?.close());

  it("posts a comment, which others see at once, and withdraws it", async () => {
    const { page } = zambia;
    const kenya = await environment.visit("demo-delegate-ke", roundTable.path, PHONE);
    for (const one of [page, kenya.page]) {
      await one.getByRole("button", { name: "Read the text" }).click();
      await one.locator(".paragraphs p").first().waitFor();
    }
    await page.locator("textarea").fill("Zambia would add a date.");
    await page.getByRole("button", { name: "Post the comment" }).click();
    await page.getByText("Zambia would add a date.").waitFor();
    await kenya.page.getByText("Zambia would add a date.").waitFor();
    // The notice is only for others.
    await kenya.page.getByRole("button", { name: "1 new comment" }).click();
    await expectCount(page.getByRole("button", { name: "1 new comment" }), 0);
    await expectCount(kenya.page.getByRole("button", { name: "Withdraw" }), 0);
    await page.getByRole("button", { name: "Withdraw" }).click();
    await page.getByText("This cannot be undone.").waitFor();
    await page.getByRole("button", { name: "Withdraw the comment" }).click();
    await page.getByText("This comment was withdrawn.").waitFor();
    await kenya.page.getByText("This comment was withdrawn.").waitFor();
    await kenya.context.close();
  });

  it("replies to a comment, below which the others and the chair see the reply", async () => {
    const { page } = await environment.visit("demo-delegate-zm", roundTable.path, PHONE);
    const chair = await environment.visit("demo-facilitator-africa", roundTable.path, { width: 1280 });
    const kenya = await environment.client("demo-delegate-ke");
    await kenya.mutate("postComment", { recommendationId: roundTable.textId, body: "Who pays?" });
    await page.getByRole("button", { name: "Read the text" }).click();
    const thread = page.locator(".remark").filter({ hasText: "Who pays?" });
    await thread.getByRole("button", { name: "Reply" }).click();
    await thread.getByRole("textbox", { name: "Your reply" }).fill("The States.");
    await expectAccessible(page, "delegate, reply");
    await expectNoSidewaysScroll(page, "delegate, reply");
    await thread.getByRole("button", { name: "Post the reply" }).click();
    await thread.locator(".remark").getByText("The States.").waitFor();
    await expectCount(thread.getByRole("textbox"), 0);

    await showTab(chair.page, "comments");
    const seen = chair.page.locator(".remark").filter({ hasText: "Who pays?" });
    await seen.locator(".remark").getByText("The States.").waitFor();
    await seen.getByRole("button", { name: "Reply" }).click();
    await seen.getByRole("textbox", { name: "Your reply" }).fill("All of them.");
    await seen.getByRole("button", { name: "Post the reply" }).click();
    await thread.locator(".remark").getByText("All of them.").waitFor();
    await expectAccessible(chair.page, "facilitator, comments");
    await page.context().close();
    await chair.context.close();
  });

  it("proposes an amendment, shows how it will be printed, and withdraws it", async () => {
    const { page } = await environment.visit("demo-delegate-zm", roundTable.path, PHONE);
    await page.getByRole("button", { name: "Read the text" }).click();
    await page.getByRole("button", { name: "Propose a change" }).click();
    await page.getByRole("button", { name: "Change this paragraph" }).first().click();
    const wording = page.getByRole("textbox", { name: "Your wording" });
    const before = await wording.inputValue();
    await wording.fill("");
    await expectValue(() => wording.inputValue(), "");
    await wording.fill(`${before} Zambia adds this.`);
    await expectText(page.locator(".passage ins"), "Zambia adds this.");
    await expectCount(page.locator(".passage del"), 0);
    await expectAccessible(page, "delegate, amendment");
    await page.getByRole("button", { name: "Propose the change" }).click();
    const amendment = page.locator(".amendment").filter({ hasText: "Zambia adds this." });
    await amendment.getByText("Your change was proposed.", { exact: false }).waitFor();
    await amendment.getByRole("button", { name: "Withdraw …" }).click();
    await page.getByRole("dialog").getByText("This cannot be undone", { exact: false }).waitFor();
    await page.getByRole("dialog").getByRole("button", { name: "Withdraw the amendment" }).click();
    await amendment.getByText("withdrawn", { exact: false }).waitFor();
    await page.context().close();
  });

  it("requests the floor, shows the position on the list and withdraws the request", async () => {
    const { page } = zambia;
    await (
      await environment.client("demo-delegate-ke")
    ).mutate("requestFloor", { agendaItemId: roundTable.itemId, kind: "QUESTION" });
    const opens = await roundTable.chair.mutate("openSpeakersList", { agendaItemId: roundTable.itemId });
    expect(["OpenSpeakersListSuccess", "InvalidState"]).toContain(opens.__typename);
    await page.getByRole("button", { name: "Speakers", exact: true }).click();
    await page.getByRole("button", { name: "Request the floor" }).click();
    await page.getByText(/^You are number \d on the list/).waitFor();
    // While it waits, the delegation can only make other requests, such as a point of order.
    await expectValue(() => page.getByRole("button", { name: "Request the floor" }).isVisible(), false);
    for (const _ of ["ask", "confirm"]) await page.getByRole("button", { name: "Withdraw the request" }).click();
    await eventually(
      "the request is no longer on the list",
      async () => (await page.getByText(/^You are number/).count()) === 0,
    );
    await page.getByRole("combobox").selectOption("POINT_OF_ORDER");
    await page.getByRole("button", { name: "Request the floor" }).click();
    await page.getByRole("button", { name: "Take it back" }).click();
    await page.getByText("Nobody has the floor.").waitFor();
    await page.getByRole("button", { name: "Request the floor" }).click();
    await page.getByRole("heading", { name: "You have the floor" }).waitFor();
    const { data } = await roundTable.chair.send("query S($id: ID!) { roundTable(id: $id) { speaker { id } } }", {
      id: roundTable.id,
    });
    const point = { interventionId: data.roundTable.speaker.id, ruling: "Noted.", isUpheld: true };
    await roundTable.chair.mutate("ruleOnPointOfOrder", point);
    await page.getByText("Nobody has the floor.").waitFor();
    await page.getByRole("combobox").selectOption("STATEMENT");
    await page.getByRole("button", { name: "Request the floor" }).click();
    await page.getByText(/^You are number \d on the list/).waitFor();
    const item = { agendaItemId: roundTable.itemId };
    const { intervention } = await roundTable.chair.mutate("callSpeaker", item, "intervention { id }");
    await roundTable.chair.mutate("startSpeaking", { interventionId: intervention.id });
    await page.getByRole("heading", { name: "You have the floor" }).waitFor();
    await expectValue(() => isInReach(page, ".floor-clock, .floor-screen button"), true);
    // While speaking, the delegate can open another tab and return.
    await page.getByRole("button", { name: "Speakers", exact: true }).click();
    await expectCount(page.locator(".floor-clock"), 0);
    await page.getByRole("button", { name: "Now", exact: true }).click();
    await page.getByRole("button", { name: "I have finished …" }).click();
    await expectAccessible(page, "the question before the end of a speech");
    await page.getByRole("button", { name: "I have finished", exact: true }).click();
    await page.getByRole("button", { name: "Speakers", exact: true }).click();
    await page.getByText("Nobody has the floor.").waitFor();
    await roundTable.chair.mutate("closeSpeakersList", { agendaItemId: roundTable.itemId });
    await page.getByText("The list is closed for statements and questions.").waitFor();
    await expectValue(() => page.getByRole("button", { name: "Request the floor" }).isVisible(), false);
  });

  it("shows the members of the delegation and who may vote", async () => {
    const { page } = zambia;
    await page.getByRole("button", { name: "Now", exact: true }).click();
    await page.getByRole("button", { name: "Your delegation is checked in" }).click();
    const colleagues = page.locator(".colleagues li");
    await colleagues.first().waitFor();
    await expectCount(colleagues, 3);
    await expectText(colleagues.filter({ hasText: "Adviser" }), "does not vote");
    await expectText(colleagues.filter({ hasText: "(you)" }), "Head of delegation · may vote");
    await page.getByRole("button", { name: "Now", exact: true }).click();
  });

  it("shows all choices and the submit button without scrolling at 360 by 640, in four languages", async () => {
    await openBallot({ closesAt: new Date(Date.now() + 600_000).toISOString() });
    for (const language of ["en", "fr", "es", "ar"] as const) {
      const { page, context } = await environment.visit("demo-delegate-zm", roundTable.path, { ...PHONE, language });
      await page.locator(".choice").first().waitFor();
      await choose(page, "AGAINST");
      expect([language, await isInReach(page, ".choice"), await isInReach(page, ".slip-send .is-main")]).toEqual([
        language,
        true,
        true,
      ]);
      const boxes = await Promise.all((await page.locator(".choice").all()).map((one) => one.boundingBox()));
      expect(Math.min(...boxes.map((box) => box!.height))).toBeGreaterThanOrEqual(48);
      // With text at 200 %, the choices may need scrolling, but the submit button stays visible.
      await page.evaluate("document.documentElement.style.fontSize = '200%'");
      await eventually(`${language}: Send is in reach at 200 %`, () => isInReach(page, ".slip-send .is-main"));
      await expectNoSidewaysScroll(page, `${language} at 200 %`);
      await context.close();
    }
  });

  it.each(languagesOn(320, 1280))("is accessible in %s at the widths %j", async (language, widths) => {
    await openBallot();
    for (const width of widths) {
      const { page, context } = await environment.visit("demo-delegate-zm", roundTable.path, { width, language });
      await page.locator(".choice").first().waitFor();
      await choose(page, "FOR");
      const tabs = page.locator(".seat-tabs button");
      const count = await tabs.count();
      expect(count).toBe(width < 1024 ? TABS.phone : TABS.wide);
      for (let place = 0; place < count; place += 1) {
        await tabs.nth(place).click();
        await page.locator(".room h2").first().waitFor();
        await expectAccessible(page, `${language} ${width} tab ${place}`);
        await expectNoSidewaysScroll(page, `${language} ${width} tab ${place}`);
      }
      await context.close();
    }
  });

  it("can be used with the keyboard alone and never loses the focus", async () => {
    await openBallot();
    const { page, context } = await environment.visit("demo-delegate-zm", roundTable.path, {
      width: 1280,
      height: 800,
    });
    await page.locator(".choice").first().waitFor();
    const active = (): Promise<string> =>
      page.evaluate("document.activeElement.className || document.activeElement.tagName");
    for (let step = 0; step < 30 && (await page.evaluate("document.activeElement.type")) !== "radio"; step += 1)
      await page.keyboard.press("Tab");
    await page.keyboard.press("Space");
    await page.keyboard.press("ArrowDown");
    await expectValue(() => page.locator(".choice[data-mark=AGAINST] input").isChecked(), true);
    await page.keyboard.press("Tab");
    await expectValue(() => active(), expect.stringContaining("is-main"));
    await page.keyboard.press("Enter");
    await waitForRecordedVote(page, "AGAINST");
    // While the connection is lost, figures are dimmed, but stay readable.
    await page.evaluate("document.querySelector('.delegate').dataset.phaseOfRoom = 'behind'");
    await expectAccessible(page, "a recorded vote without connection");
    await eventually("the focus is on the recorded vote", async () => (await active()) === "recorded-word");
    await context.close();
  });
});
