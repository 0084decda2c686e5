// Covers: domain/round-table/ features/chair/ pages/facilitator/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { recommendationOf } from "../support/texts.js";
import {
  chooseAction,
  filledButton,
  openSettings,
  openTexts,
  showStep,
  showTab,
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
  expectTexts,
  expectValue,
  languagesOn,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { loadPlenary } from "./hall-plenary.js";
import { isWhollyInSight } from "./in-sight.js";
import { operationOf } from "./requests.js";

const PRESENT = AFRICAN_COUNTRIES.slice(0, 30);

/** Returns the number of votes by choice, as the page shows them. */
async function tallyOf(page: Page): Promise<Record<string, number>> {
  const rows = await page.locator(".facilitator-main > .ballot-panel .tally tr").all();
  const read = rows.map(async (row) => [
    await row.getAttribute("data-mark"),
    Number(await row.locator("td.number").innerText()),
  ]);
  return Object.fromEntries(await Promise.all(read)) as Record<string, number>;
}

describeInBrowser("the facilitator page", () => {
  let environment: TestEnvironment;
  let roundTable: DemoRoundTable;
  let path: string;
  /** Returns the id of the agenda item under discussion. The first call opens the sitting. */
  let begun: Promise<{ itemId: string }> | undefined;
  const item = async (): Promise<string> => (await (begun ??= roundTable.start(PRESENT))).itemId;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await DemoRoundTable.open(environment);
    path = `/table/${roundTable.id}`;
  });
  afterEach(async () => {
    environment.network.restore();
    await roundTable.closeAllBallots();
  });
  afterAll(() => environment?.close());

  const visitNewText = async (title: string) => {
    const textId = await roundTable.propose(await item(), "ke", title);
    return { textId, ...(await environment.visit("demo-facilitator-africa", `${path}/text/${textId}`)) };
  };
  const ballotsOn = async (id: string): Promise<any[]> =>
    (await recommendationOf(roundTable.chair, id, "ballots { id state mode cancelReason }")).ballots;

  it("runs a ballot from the opening of the sitting to the announcement, and shows each vote", async () => {
    await roundTable.checkIn(PRESENT);
    const { page, context } = await environment.visit("demo-facilitator-africa", path);
    await takeStep(page, "Open the meeting");
    await page.getByText("The meeting is open.").waitFor();
    await undo(page);
    await takeStep(page, "Open the meeting");
    await filledButton(page, "Ask for ideas").click({ trial: true });
    await chooseAction(page, "Item", "Finish the item");
    await page.getByText("Item 1 is finished. Item 2 is open.").waitFor();
    await undo(page);
    await expectText(page.locator(".item-menu"), "Within 24 hours");
    await filledButton(page, "Ask for ideas").click({ trial: true });
    await chooseAction(page, "Item", "Finish the item");
    // In the demo, this item has an open breakout.
    await filledButton(page, "Ask for priorities").waitFor();
    await chooseAction(page, "Question", "Stop taking ideas");
    await page.getByText("No more ideas are taken.").first().waitFor();
    await chooseAction(page, "Item", "Finish the item");
    await page.getByText("Item 2 is finished. Item 3 is open.").waitFor();
    await showStep(page, "Vote");
    await filledButton(page, "Vote on the text").waitFor();
    const settings = await openSettings(page);
    await expectText(settings, "Present and able to vote: 30 of 49.");
    await expectText(settings, "It is adopted with more yes than no.");
    await settings.getByRole("combobox", { name: "What the room sees during the vote" }).selectOption("LIVE");
    await takeStep(page, "Vote on the text");
    await page.locator(".timing .countdown").waitFor();
    await expectValue(() => tallyOf(page), { FOR: 0, AGAINST: 0, ABSTAIN: 0, none: 30 });

    const open = (
      await roundTable.chair.send(
        `query($id: ID!) { roundTable(id: $id) { agendaItems { id recommendations { ballots { id state } } } } }`,
        { id: roundTable.id },
      )
    ).data.roundTable.agendaItems;
    const onTable = open.find((one: any) => one.recommendations.length > 0);
    const ballotId = onTable.recommendations
      .flatMap((one: any) => one.ballots)
      .find((one: any) => one.state === "OPEN").id;
    await roundTable.castVotes(ballotId, PRESENT.slice(0, 15), "FOR");
    await roundTable.castVotes(ballotId, PRESENT.slice(15, 20), "AGAINST");
    await roundTable.castVotes(ballotId, PRESENT.slice(20, 22), "ABSTAIN");
    await eventually("all votes are shown", async () => (await tallyOf(page))["none"] === 8);
    await expectValue(() => tallyOf(page), { FOR: 15, AGAINST: 5, ABSTAIN: 2, none: 8 });
    // The list shows the vote of each delegation.
    const seat = (name: string) => page.locator(".seat").filter({ hasText: `${name}:` });
    await expectText(seat("Angola"), "Yes");
    await expectText(seat("Zimbabwe"), "Not voted, absent");
    await page.getByText("The result can still change").waitFor();
    await page.getByRole("button", { name: "Waiting for 8" }).click();
    await expectCount(page.locator(".seats").first().locator(".seat"), 8);

    const dialog = page.getByRole("dialog");
    await takeStep(page, "Close the vote");
    await expectText(dialog, "8 present delegations have not voted:");
    await expectValue(() => page.evaluate("document.activeElement.textContent"), "Keep open");
    await page.keyboard.press("Enter");
    expect((await roundTable.getBallot(ballotId)).state).toBe("OPEN");
    await takeStep(page, "Close the vote");
    await dialog.getByRole("button", { name: "Close the vote" }).click();
    // The countdown can be stopped.
    await page.getByText(/^Closing in \d+ seconds?$/).waitFor();
    await page.getByRole("button", { name: "Keep open" }).click();
    await page.getByRole("button", { name: "+ 1 minute" }).waitFor();
    expect((await roundTable.getBallot(ballotId)).state).toBe("OPEN");
    await roundTable.closeBallot(ballotId);
    await page.locator(".verdict").getByText("is adopted by 15 votes to 5, with 2 abstentions.").waitFor();
    await expectText(page.locator(".result"), "Quorum at the close: 30 present of 49, 25 needed.");
    expect((await roundTable.getBallot(ballotId)).state).toBe("CLOSED");
    await page.getByRole("button", { name: "Announce the result" }).click();
    await page.getByRole("button", { name: "Send it to the plenary" }).waitFor();
    expect((await roundTable.getBallot(ballotId)).state).toBe("DECLARED");

    // The result of a decided text stays in view.
    await page.getByText("Proof of this decision").click();
    await page.getByText("The record fits its digest.").waitFor();
    await page.getByRole("button", { name: "Count again" }).click();
    await page.getByText("Counted again by another program, from the recorded votes: the same result.").waitFor();
    await context.close();
  });

  it("closes a vote once when two chairs close it at the same time, and shows both the same result", async () => {
    const textId = await roundTable.propose(await item(), "ke", "Two chairs");
    const ballotId = await roundTable.openBallot(textId, { tallyVisibility: "TURNOUT" });
    await roundTable.castVotes(ballotId, PRESENT.slice(0, 3));
    const [first, second] = await Promise.all([
      environment.visit("demo-facilitator-africa", path),
      environment.visit("demo-vice-chair-africa", path),
    ]);
    for (const { page } of [first, second]) await takeStep(page, "Close the vote");
    for (const { page } of [first, second]) await page.getByRole("dialog").waitFor();
    environment.network.stall(); // so that neither chair learns of the other
    try {
      for (const { page } of [first, second])
        await page.getByRole("dialog").getByRole("button", { name: "Close the vote" }).click();
    } finally {
      environment.network.restore();
    }
    for (const { page } of [first, second]) {
      await page.locator(".verdict").getByText("is adopted by 3 votes to 0").waitFor({ timeout: 30_000 });
      // The dialog of the chair who was later says that the vote is closed, and stays until the chair has read it.
      const dialog = page.getByRole("dialog");
      await eventually("the dialog is gone", async () => {
        if ((await dialog.count()) === 0) return true;
        await dialog.getByRole("button", { name: "Close", exact: true }).click({ timeout: 3_000 });
        return false;
      });
    }
    expect((await roundTable.getBallot(ballotId)).tally).toEqual({ for: 3, against: 0, abstain: 0 });
    await roundTable.declareDecision(ballotId);
    await Promise.all([first.context.close(), second.context.close()]);
  });

  it("offers the chair to a vice-chair, but not to the secretariat", async () => {
    await item();
    for (const [person, count] of [
      ["demo-vice-chair-africa", 1],
      ["demo-secretariat", 0],
    ] as const) {
      const { page, context } = await environment.visit(person, path);
      await page.locator(".strip > .menu > summary").last().click();
      await page.getByRole("button", { name: "Sign out" }).waitFor();
      await expectCount(page.getByRole("button", { name: "Take the chair" }), count);
      await context.close();
    }
  });

  it("keeps the open vote on the screen while the chair reads another text", async () => {
    const textId = await roundTable.propose(await item(), "ke", "Read on");
    const ballotId = await roundTable.openBallot(textId, { tallyVisibility: "LIVE" });
    const { page, context } = await environment.visit("demo-facilitator-africa", path);
    await page.locator(".ballot-panel .tally").waitFor();
    await showStep(page, "Text");
    await (await openTexts(page)).getByRole("button", { name: /Two chairs/ }).click();
    await page.locator("#text-title").getByText("Two chairs").waitFor();
    await roundTable.castVotes(ballotId, PRESENT.slice(0, 2));
    await eventually("the votes are shown", async () => (await tallyOf(page))["FOR"] === 2);
    expect((await roundTable.getBallot(ballotId)).state).toBe("OPEN");
    await roundTable.closeBallot(ballotId);
    await roundTable.declareDecision(ballotId);
    await context.close();
  });

  it("opens a ballot with a deadline, measured by the server's clock", async () => {
    const { page, context } = await visitNewText("A deadline");
    // The clock of the device is 10 minutes behind, so a countdown based on it would be wrong.
    await page.clock.install({ time: Date.now() - 600_000 });
    await page.reload();
    await page.clock.runFor(2_000);
    await showStep(page, "Vote");
    await takeStep(page, "Vote on the text");
    const countdown = page.locator(".timing .countdown");
    await countdown.waitFor();
    await eventually("two minutes are left", async () => /^01:[45]\d$|^02:00$/.test(await countdown.innerText()));
    await context.close();
  });

  it("records the Undo of a vote as a cancellation, and asks before a secret ballot", async () => {
    const { page, context, textId } = await visitNewText("Too early");
    await showStep(page, "Vote");
    await takeStep(page, "Vote on the text");
    await undo(page);
    const cancelled = { state: "CANCELLED", mode: "RECORDED", cancelReason: "Opened by mistake." };
    await expectValue(() => ballotsOn(textId), [expect.objectContaining(cancelled)]);

    await expectText(page.locator("#text-title"), "Too early");
    await (await openSettings(page)).getByLabel("How the delegations vote").selectOption("SECRET");
    await takeStep(page, "Vote on the text");
    const confirm = page.getByRole("dialog").getByRole("button", { name: "Open the secret ballot" });
    await confirm.waitFor();
    expect(await ballotsOn(textId)).toHaveLength(1);
    await confirm.click();
    await filledButton(page, "Close the vote").waitFor();
    expect(await ballotsOn(textId)).toMatchObject([cancelled, { state: "OPEN", mode: "SECRET" }]);
    await context.close();
  });

  it("turns off a secret ballot that the server would refuse, and says why", async () => {
    const { server } = environment;
    const [own] = await server.sql("SELECT id FROM key_directory");
    const bindTo = (id: string) =>
      server.sql(
        `INSERT INTO key_directory (number, id, pepper_fingerprint, signing_key_fingerprint)
         SELECT number + 1, $1, pepper_fingerprint, signing_key_fingerprint FROM key_directory ORDER BY number DESC LIMIT 1`,
        [id],
      );
    await bindTo("00000000-0000-4000-8000-000000000001"); // as if another server had replaced the keys
    try {
      const { page, context } = await visitNewText("Not in secret");
      await showStep(page, "Vote");
      const settings = await openSettings(page);
      await expectText(settings, "A secret ballot is not possible on this server");
      await expectCount(settings.locator("option[value=SECRET]:disabled"), 1);
      await context.close();
    } finally {
      await bindTo(own.id);
    }
  });

  it("takes one step for a double click, even if the next step is ready before its second half", async () => {
    const { page, context, textId } = await visitNewText("Pressed twice");
    await roundTable.castVotes(await roundTable.openBallot(textId), PRESENT);
    await expectText(page.locator("#delegations-title"), "30 of 30 have voted");
    const sent: (string | undefined)[] = [];
    page.on("request", (request) => sent.push(operationOf(request)?.name));
    await takeStep(page, "Close the vote");
    await page.getByRole("button", { name: "Announce the result", disabled: false }).hover();
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    // This request would follow that of the second click.
    await page.getByText("Proof of this decision").click();
    await page.getByRole("button", { name: "Count again" }).click();
    await page.getByText("Counted again by another program").waitFor();
    expect(sent.filter((name) => name?.match(/Close|Declare/))).toEqual(["FacilitatorCloseBallot"]);
    await context.close();
  });

  it("finds an action by its formal name, and says why one is not possible", async () => {
    const { page, context } = await visitNewText("Looked for");
    await filledButton(page, "Discuss “Looked for”").click({ trial: true });
    await page.keyboard.press("Control+k");
    const finder = page.getByRole("dialog", { name: "Find an action" });
    const field = finder.locator("input:focus");
    const chosen = finder.getByRole("option", { selected: true });
    await chosen.waitFor();
    await expectAccessible(page, "all possible actions");
    for (const [typed, found] of Object.entries({
      suspend: /^Take a break …[^]*Formally/,
      defer: /^Postpone the item[^]*Formally/,
      "cancel the vote": /^Cancel the vote …[^]*Not now: .?no vote is open/,
    })) {
      await field.fill(typed);
      await expectText(chosen, found);
    }
    await page.keyboard.press("Enter"); // does nothing
    await expectAccessible(page, "an action that is not possible");
    await field.fill("xyzzy");
    await expectText(finder.getByRole("status"), "No action has these words.");
    await expectAccessible(page, "no action is found");
    await field.fill("no action");
    await expectText(chosen, "Vote on setting it aside …");
    await page.keyboard.press("Enter");
    await expectText(page.getByRole("dialog"), /Looked for[^]*Yes sets the text aside/);
    await context.close();
  });

  it("opens only one ballot when the first response is lost and the chair tries again", async () => {
    const { page, context, textId } = await visitNewText("A lost answer");
    let sent = 0;
    await page.route("**/graphql", async (route) => {
      const isOpening = route.request().postData()?.includes("openBallot(") ?? false;
      if (!isOpening || (sent += 1) > 1) return route.continue();
      await route.fetch();
      return route.abort();
    });
    await showStep(page, "Vote");
    await chooseAction(page, "Vote", "Vote on the text …");
    const dialog = page.getByRole("dialog");
    const opening = dialog.getByRole("button", { name: "Open the vote", exact: true });
    await opening.click();
    await eventually(
      "the first answer is lost",
      async () => sent === 1 && (await dialog.locator(".problem").count()) > 0,
    );
    await opening.click();
    await dialog.waitFor({ state: "hidden" });
    expect([sent, await ballotsOn(textId)]).toMatchObject([2, [{ state: "OPEN" }]]);
    await context.close();
  });

  it("marks absent delegations on the speakers' list, passes over them, and lets the chair call one by name", async () => {
    const agendaItemId = await item();
    const [first, second] = await Promise.all(["ke", "lr"].map((country) => roundTable.delegate(country)));
    await roundTable.chair.mutate("openSpeakersList", { agendaItemId });
    for (const delegate of [first!, second!])
      await delegate.mutate("requestFloor", { agendaItemId, kind: "STATEMENT" });
    const { page, context } = await environment.visit("demo-facilitator-africa", path);
    await showTab(page, "speakers");
    const waiting = page.locator(".speakers .queue li");
    const speaker = page.locator(".on-floor");
    await waiting.filter({ hasText: "Liberia" }).waitFor();
    await expectCount(waiting.locator(".absent"), 0);
    await first!.mutate("checkOut", { roundTableId: roundTable.id });
    await waiting.filter({ hasText: "Kenya" }).getByText("absent", { exact: true }).waitFor();
    await page.getByRole("button", { name: "Give the floor to Liberia" }).click();
    await speaker.getByText("Liberia").waitFor();
    // Each slip gives Liberia its place back.
    const takeBack = (change: string) =>
      page.getByRole("status").filter({ hasText: change }).getByRole("button", { name: "Undo" }).click();
    await takeBack("Floor given to Liberia.");
    await page.getByRole("button", { name: "Give the floor to Liberia" }).click();
    await speaker.getByRole("button", { name: "Absent: pass over" }).click();
    await takeBack("Skipped: Liberia.");
    await page.getByRole("button", { name: "Give the floor to Liberia" }).click();
    await speaker.getByRole("button", { name: "Absent: pass over" }).click();
    // Only Kenya is left, which is absent but may be in the meeting room.
    await eventually("Liberia is not on the list", async () => (await waiting.count()) === 1);
    await page.getByRole("button", { name: "Give the floor to Kenya" }).click();
    await speaker.getByText("Not checked in.", { exact: false }).waitFor();
    await first!.mutate("checkIn", { roundTableId: roundTable.id });
    await eventually("Kenya is present", async () => (await speaker.locator(".absent").count()) === 0);
    await speaker.getByRole("button", { name: "Absent: pass over" }).click();
    await context.close();
  });

  it("passes over absent delegations in a roll-call vote, and calls them when they return", async () => {
    const textId = await roundTable.propose(await item(), "ke", "By name");
    const { page, context } = await environment.visit("demo-facilitator-africa", path);
    const { data } = await roundTable.chair.send(
      "query S($id: ID!) { roundTable(id: $id) { seats { delegation { id country { code } } } } }",
      { id: roundTable.id },
    );
    const ghana = data.roundTable.seats.find(({ delegation }: any) => delegation.country.code === "GH").delegation.id;
    const guinea = await roundTable.delegate("gn");
    await guinea.mutate("checkOut", { roundTableId: roundTable.id });
    await roundTable.openBallot(textId, { mode: "ROLL_CALL", firstCalledId: ghana });
    const panel = page.locator(".roll-call");
    await page.getByRole("button", { name: "Call Ghana" }).click();
    await panel.getByText("Called now: Ghana").waitFor();
    // Guinea is absent.
    await page.getByRole("button", { name: "Call Guinea-Bissau" }).click();
    await panel.getByText("Called now: Guinea-Bissau").waitFor();
    await panel.getByText("Called or absent, without a vote: 2").click();
    await panel.getByRole("listitem").filter({ hasText: "Guinea absent" }).waitFor();
    await guinea.mutate("checkIn", { roundTableId: roundTable.id });
    await panel.getByRole("button", { name: "Call Guinea", exact: true }).click();
    await panel.getByText("Called now: Guinea", { exact: true }).waitFor();
    await context.close();
  });

  it("does not move anything while votes arrive", async () => {
    const textId = await roundTable.propose(await item(), "ke", "Nothing moves");
    const ballotId = await roundTable.openBallot(textId, { tallyVisibility: "LIVE" });
    const { page, context } = await environment.visit("demo-facilitator-africa", path, { width: 1440, height: 900 });
    await page.locator(".ballot-panel .tally").waitFor();
    await page.waitForLoadState("networkidle").catch(() => undefined);
    const order = await page.locator(".seat-name").allInnerTexts();
    await page.evaluate(
      "window.shifted = []; new PerformanceObserver((list) => { for (const { sources } of list.getEntries()) for (const { node } of sources) window.shifted.push((node?.nodeType === 3 ? node.parentElement : node)?.className ?? '?') }).observe({ type: 'layout-shift' })",
    );
    for (let from = 0; from < 30; from += 5) {
      await roundTable.castVotes(
        ballotId,
        PRESENT.slice(from, from + 5),
        ["FOR", "AGAINST", "ABSTAIN"][(from / 5) % 3]!,
      );
      await page.waitForTimeout(120);
    }
    await eventually("the votes are shown", async () => (await tallyOf(page))["none"] === 0);
    await page.getByText("All present have voted").waitFor();
    // A growing number moves inside its own table cell. Nothing else may move.
    const shifted = (await page.evaluate("window.shifted")) as string[];
    expect(shifted.filter((one) => one !== "number")).toEqual([]);
    await expectTexts(page.locator(".seat-name"), order);
    await roundTable.closeBallot(ballotId);
    await roundTable.declareDecision(ballotId);
    await context.close();
  });

  it("shows the time of the figures when the connection is lost, and the current figures when it is back", async () => {
    const textId = await roundTable.propose(await item(), "ke", "The line is cut");
    const ballotId = await roundTable.openBallot(textId, { tallyVisibility: "LIVE" });
    await roundTable.castVotes(ballotId, PRESENT.slice(0, 4));
    const { page, context } = await environment.visit("demo-facilitator-africa", path);
    await eventually("the votes are shown", async () => (await tallyOf(page))["FOR"] === 4);
    environment.network.disconnect();
    // API clients do not use `network`, so they are still connected.
    await roundTable.castVotes(ballotId, PRESENT.slice(4, 20));
    await page
      .locator(".connection")
      .getByText(/Figures as of \d\d:\d\d:\d\d/)
      .waitFor({ timeout: 20_000 });
    expect((await tallyOf(page))["FOR"]).toBe(4);
    environment.network.restore();
    await page.locator(".connection[data-phase=back]").waitFor({ timeout: 20_000 });
    // A busy server may send the missed votes a moment later.
    await eventually("the missed votes are shown", async () => (await tallyOf(page))["FOR"] === 20);
    await expectValue(() => tallyOf(page), { FOR: 20, AGAINST: 0, ABSTAIN: 0, none: 10 });
    await roundTable.closeBallot(ballotId);
    await roundTable.declareDecision(ballotId);
    await context.close();
  });

  it("tells a screen reader that the connection is back, also if a query recovers later, as after a restart", async () => {
    const { page, context, textId } = await visitNewText("Heard again");
    const said = page.locator("#say-politely");
    const outdated = page.locator(".connection[data-phase=outdated]");
    await filledButton(page, "Discuss “Heard again”").waitFor();
    await page.route("**/graphql", (route) =>
      operationOf(route.request())?.name === "FacilitatorText" ? route.abort() : route.continue(),
    );
    const change = { recommendationId: textId, expectedVersion: 1, title: "Heard once more" };
    await (await roundTable.delegate("gh")).mutate("proposeAmendment", change);
    await outdated.waitFor();
    environment.network.disconnect();
    await expectText(said, "Connection lost.");
    environment.network.restore();
    await outdated.waitFor();
    await page.unrouteAll({ behavior: "wait" });
    await expectText(said, "Up to date again");
    await context.close();
  });

  it("has the same frame for a plenary of 194", async () => {
    const plenary = await loadPlenary(environment);
    const roundTableId = plenary.id;
    const entries = Object.values(plenary.delegations).map((delegationId) => ({ delegationId, isPresent: true }));
    const { id: agendaItemId, texts } = plenary.items.find((one) => one.texts.length > 0)!;
    await plenary.mutateAsChair("callAttendance", { roundTableId, entries });
    await plenary.mutateAsChair("openRoundTable", { roundTableId });
    await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId });
    const frameOf = (page: Page) =>
      Promise.all(
        [".strip", ".stage-bar", "main", ".side-body", ".next-step"].map((area) => page.locator(area).boundingBox()),
      );
    const regional = await visitNewText("A small room");
    await filledButton(regional.page).waitFor();
    const frame = await frameOf(regional.page);
    await regional.context.close();

    const { page, context } = await environment.visit("demo-facilitator-plenary", `/table/${roundTableId}`);
    await expectText(page.locator("#delegations-title"), "194 present");
    await expectValue(() => frameOf(page), frame);
    await plenary.openBallot(texts[0]!, { tallyVisibility: "LIVE" });
    await filledButton(page, "Close the vote").waitFor();
    await page.locator(".seat").last().scrollIntoViewIfNeeded();
    await expectValue(() => frameOf(page), frame);
    await page.locator(".ballot-panel .passage").waitFor();
    expect(await isWhollyInSight(page.locator(".ballot-panel .tally"))).toBe(true);
    await context.close();
  });

  it("has no WCAG 2.2 AA violations that axe can find, in four languages and two widths, and does not scroll sideways", async () => {
    const textId = await roundTable.propose(await item(), "ke", "For all to read");
    const ballotId = await roundTable.openBallot(textId, { tallyVisibility: "LIVE" });
    await roundTable.castVotes(ballotId, PRESENT.slice(0, 4));
    for (const [language, widths] of languagesOn(360, 1440))
      for (const width of widths) {
        const { page, context } = await environment.visit("demo-facilitator-africa", path, { language, width });
        await page.locator(".ballot-panel .tally").waitFor();
        await expectAccessible(page, `facilitator ${language} ${width}, voting`);
        await expectNoSidewaysScroll(page, `facilitator ${language} ${width}`);
        const isCut = (title: any): boolean =>
          title.scrollWidth > title.clientWidth || title.scrollHeight > title.clientHeight + 4;
        expect([language, width, await page.locator(".strip-place > span").evaluate(isCut)]).toEqual([
          language,
          width,
          false,
        ]);
        await context.close();
      }
    await roundTable.closeBallot(ballotId);
    const { page, context } = await environment.visit("demo-facilitator-africa", path, { width: 320 });
    await page.locator(".verdict").waitFor();
    await expectNoSidewaysScroll(page, "facilitator at 320");
    await expectAccessible(page, "facilitator, result");
    await roundTable.declareDecision(ballotId);
    await context.close();
  });
});
