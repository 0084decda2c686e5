// Covers: live/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { recommendationOf } from "../support/texts.js";
import { filledButton, takeStep } from "./chair-page.js";
import { choose, send, waitForRecordedVote } from "./delegate-round-table.js";
import { button, changeOn, DraftingRoundTable, LAPTOP, PHONE, TITLE } from "./drafting-round-table.js";
import { describeInBrowser, expectCount, expectValue, openEnvironment, type TestEnvironment } from "./environment.js";
import { operationOf } from "./requests.js";

describeInBrowser("a page that lacks something", () => {
  let environment: TestEnvironment;
  let room: DraftingRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    room = await DraftingRoundTable.open(environment);
  });
  afterAll(() => environment?.close());

  it("says so, and shows vote buttons neither beside old words nor beside another text", async () => {
    const { table } = room;
    await room.nextText();
    await table.demo.propose(table.itemId, "ke", "Another matter");
    const amendmentId = await room.replace("ml", 6, "six months", "three months");
    const { page } = await table.visit("demo-delegate-zm", LAPTOP);
    const words = page.locator(".paragraphs");
    const readOther = async () => {
      await button(page, "Agenda").click();
      await page.getByRole("button", { name: /Another matter/ }).click();
      await page.getByRole("heading", { name: "Another matter" }).waitFor();
    };
    await words.getByText("six months").waitFor();
    await readOther();
    await page.route("**/graphql", (route) =>
      operationOf(route.request())?.name === "DelegateText" ? route.abort() : route.continue(),
    );
    await table.asChair("agreeAmendment", { amendmentId });
    const { ballot } = await table.demo.chair.mutateAsRead(
      "openBallot",
      { recommendationId: room.textId },
      "ballot { id }",
    );
    await page.getByText("Loading the words that are put to the vote").waitFor();
    await page.getByText("Not up to date").waitFor();
    expect(await words.isVisible()).toBe(false);
    await page.unrouteAll({ behavior: "wait" });
    await words.getByText("three months").waitFor();
    await page.locator(".connection[data-phase=live]").waitFor({ state: "attached" });

    await readOther();
    await expectCount(page.locator(".choice"), 0);
    await button(page, "Open this text to vote").click();
    await page.getByRole("heading", { name: TITLE }).waitFor();
    await choose(page, "FOR");
    await send(page);
    await waitForRecordedVote(page, "FOR");
    await table.asChair("cancelBallot", { ballotId: ballot.id, reason: "For the next test." });
    await page.context().close();
  });

  it("shows the facilitator no old words under the question of a vote", async () => {
    const { table } = room;
    await room.nextText();
    const amendmentId = await room.replace("ml", 6, "six months", "three months");
    const open = async (more = {}) =>
      (await table.demo.chair.mutateAsRead("openBallot", { recommendationId: room.textId, ...more }, "ballot { id }"))
        .ballot.id;
    const firstId = await open({ amendmentId });
    const { page } = await table.visit("demo-facilitator-africa", LAPTOP);
    const words = page.locator(".ballot-panel");
    await words.getByText("three").waitFor();
    await page.route("**/graphql", (route) =>
      operationOf(route.request())?.name === "FacilitatorText" ? route.abort() : route.continue(),
    );
    await table.asChair("cancelBallot", { ballotId: firstId, reason: "All agree." });
    await table.asChair("agreeAmendment", { amendmentId });
    const ballotId = await open();
    await words.getByText("This could not be loaded").waitFor();
    expect(await words.innerText()).not.toContain("six months");
    await page.unrouteAll({ behavior: "wait" });
    await words.getByText("three months").waitFor();
    await table.asChair("cancelBallot", { ballotId, reason: "For the next test." });
    await page.context().close();
  });

  /** The next request of this mutation gets no response. With `isExecuted`, it reaches the server. */
  async function loseNext(page: Page, name: string, isExecuted: boolean): Promise<void> {
    let isLost = false;
    await page.route("**/graphql", async (route) => {
      if (isLost || operationOf(route.request())?.name !== name) return route.fallback();
      isLost = true;
      if (isExecuted) await route.fetch();
    });
  }

  it("gives a button back whose request was lost, with the whole time for the vote, and sends a later tap", async () => {
    const { table } = room;
    await room.nextText();
    await room.takePositions(await room.replace("bj", 6, "six months", "three months"), "OPPOSE", ["cm"]);
    await room.focus(6);
    const { page: chair } = await table.visit("demo-facilitator-africa", LAPTOP);
    const { page: phone } = await table.visit("demo-delegate-zm", PHONE);
    await loseNext(chair, "FacilitatorOpenBallot", false);
    await loseNext(phone, "DraftingTakePosition", false);
    for (const stance of ["Support", "Oppose"]) await button(changeOn(phone, "three"), stance).click();
    await takeStep(chair, /^Vote on/);
    await chair.getByText("No answer from the server.").waitFor({ timeout: 40_000 });
    await expectValue(() => button(changeOn(phone, "three"), "Oppose").getAttribute("aria-pressed"), "true");
    const before = Date.now();
    await takeStep(chair, /^Vote on/);
    await filledButton(chair, "Close the vote").waitFor();
    const { ballots } = await recommendationOf(table.demo.chair, room.textId, "ballots { id closesAt }");
    expect(Date.parse(ballots[0].closesAt) - before).toBeGreaterThan(110_000);
    await table.asChair("cancelBallot", { ballotId: ballots[0].id, reason: "For the next test." });
    for (const page of [chair, phone]) await page.context().close();
  });

  it("goes on when the text shows a step whose response was lost", async () => {
    await room.nextText();
    await room.replace("ml", 6, "Urges", "Invites");
    await room.focus(6);
    const { page: chair } = await room.table.visit("demo-facilitator-africa", LAPTOP);
    const { page: phone } = await room.table.visit("demo-delegate-zm", PHONE);
    // Without the time limit of 20 seconds, a page that waits for the response fails the test.
    for (const page of [chair, phone])
      await page.evaluate(
        `{ const set = setTimeout; setTimeout = (run, time, ...rest) => time > 19_000 && time < 22_000 ? 0 : set(run, time, ...rest); null }`,
      );
    await loseNext(phone, "DraftingTakePosition", true);
    await loseNext(chair, "DraftingAgreeAmendment", true);
    await button(changeOn(phone, "Invites"), "Support").click();
    await changeOn(phone, "Invites").getByText("2 support").waitFor();
    await takeStep(chair, /^Agree on/);
    await takeStep(chair, "Agree on paragraph 6");
    await chair.getByText("Paragraph 6 is agreed.").waitFor();
    for (const page of [chair, phone]) await page.context().close();
  });

  it("downloads each file once, repeats a style sheet and a language, and takes no position without a connection", async () => {
    await room.nextText();
    await room.replace("ml", 6, "Urges", "Invites");
    const { page } = await room.table.visit("demo-delegate-zm", PHONE);
    await button(page, "Read the text").waitFor();
    const downloaded = await page.evaluate<string[]>(`performance.getEntriesByType("resource")
      .filter(({ name, transferSize }) => transferSize > 0 && /\\.(js|json|css)$/.test(name)).map(({ name }) => name)`);
    expect(downloaded.length).toBeGreaterThan(10);
    expect(downloaded).toEqual([...new Set(downloaded)]);

    const failure = page.getByText("A part of this page could not be downloaded.");
    await page.route("**/assets/floor-*.css", (route) => route.abort());
    await room.focus(6);
    await page.reload();
    await failure.waitFor();
    await page.unrouteAll();
    const support = button(changeOn(page, "Invites"), "Support");
    expect((await support.boundingBox())!.height).toBeGreaterThanOrEqual(56);

    environment.network.disconnect();
    await expectValue(() => support.isDisabled(), true);
    await page.locator(".strip summary", { hasText: "Zambia" }).click();
    await page.getByRole("link", { name: "Français" }).click();
    await failure.waitFor();
    expect(await support.isVisible()).toBe(true);
    environment.network.restore();
    await page.locator("html[lang=fr] .drafting-change > button:enabled").first().waitFor();
  });
});
