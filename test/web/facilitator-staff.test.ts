// Covers: domain/round-table/ features/chair/ pages/facilitator/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { recommendationOf } from "../support/texts.js";
import {
  chooseAction,
  filledButton,
  findAction,
  openAgenda,
  openMenu,
  openTexts,
  showStep,
  takeStep,
  undo,
} from "./chair-page.js";
import { AFRICAN_COUNTRIES, DemoRoundTable } from "./demo-round-table.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { isWhollyInSight } from "./in-sight.js";

const PRESENT = AFRICAN_COUNTRIES.slice(0, 30);

describeInBrowser("the facilitator page for rapporteurs and on phones", () => {
  let environment: TestEnvironment;
  let roundTable: DemoRoundTable;
  let path: string;
  let itemId: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await DemoRoundTable.open(environment);
    path = `/table/${roundTable.id}`;
    ({ itemId } = await roundTable.start(PRESENT));
  });
  afterEach(() => roundTable.closeAllBallots());
  afterAll(() => environment?.close());

  const buttons = async (page: Page): Promise<string[]> =>
    (await page.getByRole("button", { disabled: false }).allInnerTexts()).map((text) => text.split("\n")[0]!);

  it("shows a rapporteur everything, but no actions that the server would reject", async () => {
    const textId = await roundTable.propose(itemId, "ke", "Seen by the rapporteur");
    const ballotId = await roundTable.openBallot(textId, { tallyVisibility: "LIVE" });
    await roundTable.castVotes(ballotId, PRESENT.slice(0, 3));
    const { page, context } = await environment.visit("demo-rapporteur-africa", path);
    await page.getByText("You follow this meeting here. The chair conducts it.").waitFor();
    await eventually("the votes are shown", async () =>
      (await page.locator(".ballot-panel .tally").innerText()).includes("3"),
    );
    const offered = await buttons(page);
    const acts = /^(\+|Announce|Ask|Call|Close|Give|Keep|Rule out|Open|Record|Vote )/;
    expect(offered).toContain("All 49");
    expect(offered.filter((text) => acts.test(text))).toEqual([]);
    await expectCount(page.locator("main .menu.dots"), 0);
    await roundTable.closeBallot(ballotId);
    await page.locator(".verdict").waitFor();
    expect((await buttons(page)).filter((text) => acts.test(text))).toEqual([]);
    await context.close();
  });

  it("shows presence at once when another person records it", async () => {
    const { page, context } = await environment.visit("demo-facilitator-africa", path);
    const seat = page.locator(".seat").filter({ hasText: "Zimbabwe" });
    await eventually("it is absent", async () => (await seat.getAttribute("data-absent")) !== null);
    const { data } = await roundTable.chair.send(
      `query($id: ID!) { roundTable(id: $id) { seats { delegation { id country { code } } } } }`,
      { id: roundTable.id },
    );
    const { delegation } = data.roundTable.seats.find((one: any) => one.delegation.country.code === "ZW");
    const note = (isPresent: boolean) =>
      roundTable.chair.mutate("callAttendance", {
        roundTableId: roundTable.id,
        entries: [{ delegationId: delegation.id, isPresent }],
      });
    await note(true);
    await eventually("it is present", async () => (await seat.getAttribute("data-absent")) === null);
    await note(false);
    await eventually("it is absent again", async () => (await seat.getAttribute("data-absent")) !== null);
    await context.close();
  });

  it("offers a vote after an objection to a consensus, and shows an agenda item that another chair suspends", async () => {
    const textId = await roundTable.propose(itemId, "ke", "Tried by consensus");
    const ballotId = await roundTable.openBallot(textId, { mode: "CONSENSUS" });
    const { page, context } = await environment.visit("demo-facilitator-africa", path);
    await page.getByRole("button", { name: /^No objection/ }).waitFor();
    const kenya = await environment.client("demo-delegate-ke");
    await kenya.mutate("objectToConsensus", { ballotId });
    await expectText(page.locator(".verdict"), /Tried by consensus.*No consensus yet: 1 delegation objected/);
    await takeStep(page, "Announce the result");
    await filledButton(page, "Change the text …").waitFor();
    await page
      .locator(".steps")
      .getByRole("button", { name: /^Vote on the text/ })
      .click();
    await expectText(page.getByRole("dialog"), "Recorded vote");
    await page.getByRole("dialog").locator("[type=submit]").click();
    await filledButton(page, "Close the vote").waitFor();
    const { ballots } = await recommendationOf(roundTable.chair, textId, "ballots { mode }");
    expect(ballots).toEqual([{ mode: "CONSENSUS" }, { mode: "RECORDED" }]);
    await roundTable.closeAllBallots();
    const current = (await openAgenda(page)).locator(".item[data-current]");
    await roundTable.chair.mutate("suspendAgendaItem", { agendaItemId: itemId });
    await expectCount(current, 0);
    await roundTable.chair.mutate("takeUpAgendaItem", { agendaItemId: itemId });
    await expectCount(current, 1);
    await context.close();
  });

  it("can run a ballot on a phone of 360 by 640 with the keyboard, and always shows the next step", async () => {
    const textId = await roundTable.propose(itemId, "ke", "Conducted on a phone");
    const { page, context } = await environment.visit("demo-facilitator-africa", path, { width: 360, height: 640 });
    await (await openTexts(page)).getByRole("button", { name: /Conducted on a phone/ }).click();
    await filledButton(page, /^Discuss/).waitFor();
    await showStep(page, "Vote");
    await chooseAction(page, "Vote", "Vote on the text …");
    const opens = page.getByRole("button", { name: "Open the vote", exact: true });
    const box = (await opens.boundingBox())!;
    expect(box.y + box.height).toBeLessThanOrEqual(640);
    // The button that opens the vote does not have the focus. So pressing the same key twice does not open it.
    for (let tabs = 0; tabs < 8; tabs += 1) {
      if ((await page.evaluate("document.activeElement.textContent")) === "Open the vote") break;
      expect(tabs).toBeLessThan(7);
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
    await page.locator(".timing .countdown").waitFor();
    await expectValue(() => page.getByRole("button", { name: "Cancel the vote …" }).isVisible(), false);
    await openMenu(page, "Vote");
    await page.getByRole("button", { name: "Cancel the vote …" }).waitFor();
    await expectAccessible(page, "facilitator 360, the menu of the vote");
    await page.keyboard.press("Escape");
    await expectValue(() => page.getByRole("button", { name: "Cancel the vote …" }).isVisible(), false);
    expect(await isWhollyInSight(filledButton(page))).toBe(true);
    await takeStep(page, "Close the vote");
    await page.getByRole("dialog").getByRole("button", { name: "Close the vote" }).click();
    await page.getByRole("button", { name: "Announce the result" }).click();
    await eventually("the result is announced", async () => {
      const { data } = await roundTable.chair.send(
        "query($id: ID!) { recommendation(id: $id) { ballots { state } } }",
        { id: textId },
      );
      return data.recommendation.ballots[0].state === "DECLARED";
    });
    await expectNoSidewaysScroll(page, "facilitator 360, announced");
    await context.close();
  });

  it("records a spoken vote from the list, cancels the vote, and suspends the sitting until a time", async () => {
    const textId = await roundTable.propose(itemId, "ke", "Spoken aloud");
    const ballotId = await roundTable.openBallot(textId);
    const { page, context } = await environment.visit("demo-facilitator-africa", `${path}/text/${textId}`);
    const dialog = page.getByRole("dialog");
    await page.locator(".seat").getByRole("button", { name: "Angola" }).click();
    await dialog.getByRole("combobox", { name: "Who said it" }).selectOption({ index: 1 });
    await dialog.getByRole("radio", { name: "Yes" }).check();
    await dialog.getByRole("button", { name: "Record it" }).click();
    // Another person must confirm it.
    await page.getByText("Angola said Yes. Another person must confirm this", { exact: false }).waitFor();
    await expectCount(page.getByRole("button", { name: "I heard the same" }), 0);
    // A delegate without a working device could not check in either.
    await page.locator(".seat").getByRole("button", { name: "Zimbabwe" }).click();
    await dialog.getByText("Zimbabwe is not marked present.", { exact: false }).waitFor();
    await dialog.getByRole("radio", { name: "No" }).check();
    await dialog.getByRole("button", { name: "Record it" }).click();
    const waiting = page.locator(".read-ins").getByText("Zimbabwe said No.", { exact: false });
    await waiting.waitFor();
    const viceChair = await environment.client("demo-vice-chair-africa");
    const { data } = await viceChair.send("query($id: ID!) { ballot(id: $id) { readIns { id choice } } }", {
      id: ballotId,
    });
    const spoken = data.ballot.readIns.find(({ choice }: any) => choice === "AGAINST");
    expect((await viceChair.mutate("confirmReadIn", { readInId: spoken.id })).__typename).toBe("ConfirmReadInSuccess");
    await waiting.waitFor({ state: "detached" });
    const pause = async (name: string): Promise<void> => {
      await chooseAction(page, "Meeting", "Pause or end …");
      await dialog.getByRole("button", { name }).click();
    };
    await chooseAction(page, "Vote", "Cancel the vote …");
    await dialog.getByRole("textbox").fill("Read out wrongly");
    await dialog.getByRole("button", { name: "Cancel the vote" }).click();
    await page.getByText("The vote is cancelled.").waitFor();
    await findAction(page, "Adopt without a vote …");
    await dialog.getByRole("heading", { name: "Ask whether anybody objects?" }).waitFor();
    await dialog.getByRole("button", { name: "Cancel" }).click();
    const delegate = await environment.visit("demo-delegate-ke", path);
    await delegate.page.locator(".room-side").waitFor();
    await pause("Take a break …");
    await dialog.getByLabel("It continues at").fill("14:00");
    await dialog.getByRole("button", { name: "Take a break" }).click();
    await page.getByRole("button", { name: "Resume the meeting" }).waitFor();
    await delegate.page.getByText(/The meeting is paused\. The meeting continues: .*14:00/).waitFor();
    await undo(page);
    await delegate.context.close();
    await page.getByRole("button", { name: "Vote on the text" }).waitFor();
    await pause("End for today …");
    await dialog.getByLabel("Next meeting").fill(new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10));
    await dialog.getByRole("button", { name: "End for today" }).click();
    // The day cannot be sent without a time.
    expect(await dialog.locator(":focus:invalid").getAttribute("type")).toBe("time");
    await dialog.getByLabel("Time").fill("09:30");
    await dialog.getByRole("button", { name: "End for today" }).click();
    await page.getByText("0 present, 25 more needed to decide").waitFor();
    await roundTable.checkIn(PRESENT);
    await page.getByRole("button", { name: "Resume the meeting" }).click();
    await page.getByRole("button", { name: "Vote on the text" }).waitFor();
    await context.close();
  });

  it("opens a text by its link, and its result as a sheet to print", async () => {
    const textId = await roundTable.propose(itemId, "ke", "Sent as a link");
    await roundTable.propose(itemId, "ke", "Proposed later");
    const ballotId = await roundTable.openBallot(textId);
    await roundTable.castVotes(ballotId, PRESENT.slice(0, 3));
    await roundTable.closeBallot(ballotId);
    await roundTable.declareDecision(ballotId);
    const { page, context } = await environment.visit("demo-facilitator-africa", `${path}/text/${textId}`);
    await page.getByRole("heading", { name: "Sent as a link" }).waitFor();
    await page.getByRole("link", { name: "Result sheet" }).click();
    await page.getByRole("heading", { name: "Yes (3)" }).waitFor();
    expect(page.url()).toContain(`/ballot/${ballotId}`);
    await expectAccessible(page, "result sheet");
    await page.emulateMedia({ media: "print" });
    await expectValue(() => page.getByRole("button", { name: "Print" }).isVisible(), false);
    await expectValue(() => page.locator(".sheet-verdict").isVisible(), true);
    await page.emulateMedia({ media: "screen" });
    await page.getByRole("link", { name: "Back to the round table" }).click();
    await filledButton(page).waitFor();
    await context.close();
  });

  it("moves the focus with single keys, but not while somebody types or has switched them off", async () => {
    const { page, context } = await environment.visit("demo-facilitator-africa", path);
    await filledButton(page).click({ trial: true });
    const focused = () => page.evaluate("document.activeElement.className");
    await page.keyboard.press("n");
    await expectValue(() => focused(), expect.stringContaining("is-main"));
    await page.keyboard.press("d");
    await page.locator("#tab-people:focus").waitFor();
    await page.getByRole("searchbox").focus();
    await page.keyboard.type("nigeria");
    await expectValue(() => page.getByRole("searchbox").inputValue(), "nigeria");
    await page.locator("h1").first().click();
    await page.keyboard.press("?");
    await page.getByRole("checkbox", { name: "Use these keys" }).uncheck();
    await page.keyboard.press("Escape");
    await page.keyboard.press("n");
    expect(await focused()).not.toContain("is-main");
    await context.close();
  });

  it("uses the colours of the choices on the hall screen", async () => {
    const textId = await roundTable.propose(itemId, "ke", "Seen on the wall");
    const ballotId = await roundTable.openBallot(textId, { tallyVisibility: "LIVE" });
    const { accessCode } = await roundTable.chair.mutate(
      "openHallScreen",
      { roundTableId: roundTable.id },
      "accessCode",
    );
    const { page, context } = await environment.visit(accessCode as string, `/hall/${roundTable.id}`, {
      width: 1920,
      height: 1080,
    });
    const fill = `getComputedStyle(document.querySelector(".mark-body")).fill`;
    await page.locator(".mark-body").first().waitFor({ state: "attached" });
    expect(await page.evaluate(fill)).toBe("rgb(79, 179, 255)");
    await roundTable.closeBallot(ballotId);
    await roundTable.declareDecision(ballotId);
    // The votes by name alternate with the counts.
    const votes = page.locator(".hall-seats > li");
    await votes.last().waitFor();
    // The last name is on the screen.
    const last = (await votes.last().boundingBox())!;
    expect(last.y + last.height).toBeLessThanOrEqual(1080);
    await context.close();
  });
});
