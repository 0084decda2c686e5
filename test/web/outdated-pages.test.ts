import { afterAll, beforeAll, expect, it } from "@jest/globals";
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
    const { ballot } = await table.demo.chair.mutate("openBallot", { recommendationId: room.textId }, "ballot { id }");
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
      (await table.demo.chair.mutate("openBallot", { recommendationId: room.textId, ...more }, "ballot { id }")).ballot
        .id;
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

  it("gives the facilitator a button back whose request has got no response", async () => {
    const { table } = room;
    await room.nextText();
    const { ballot } = await table.demo.chair.mutate("openBallot", { recommendationId: room.textId }, "ballot { id }");
    const { page } = await table.visit("demo-facilitator-africa", LAPTOP);
    await button(page, "Close the vote …").click();
    await page.route("**/graphql", (route) =>
      operationOf(route.request())?.name === "FacilitatorLockBallot" ? undefined : route.continue(),
    );
    const close = page.getByRole("dialog").getByRole("button", { name: "Close the vote" });
    await close.click();
    await page.getByText("No answer from the server.").first().waitFor({ timeout: 40_000 });
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await close.click();
    await expectCount(page.getByRole("dialog"), 0);
    await expectValue(
      () => table.demo.chair.send(`{ ballot(id: "${ballot.id}") { state } }`).then(({ data }) => data.ballot.state),
      "CLOSED",
    );
    await table.asChair("declareDecision", { ballotId: ballot.id });
    await page.context().close();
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
    await page.route("**/assets/phone-*.css", (route) => route.abort());
    await room.focus(6);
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
