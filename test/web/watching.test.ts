// Covers: schema/operations/ domain/feed/ live/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { castSecretVote, optionsOf } from "../support/secret-ballots.js";
import { filledButton, openAgenda, showTab } from "./chair-page.js";
import { type DelegateRoundTable, openDelegateRoundTable, waitForRecordedVote } from "./delegate-round-table.js";
import { describeInBrowser, expectCount, expectText, openEnvironment, type TestEnvironment } from "./environment.js";
import { RequestLog } from "./requests.js";

interface WatchingPage {
  readonly page: Page;
  readonly log: RequestLog;
}

/** Returns what each page has sent since the last call. */
function requestsOf(...pages: readonly WatchingPage[]): Promise<string[][]> {
  return Promise.all(pages.map(({ log }) => log.take()));
}

describeInBrowser("pages that only watch", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
  });
  afterAll(() => environment?.close());

  /** Opens a page, and collects the names of the operations that it sends. */
  async function watch(accessCode: string, width: number, path = roundTable.path): Promise<WatchingPage> {
    const log = new RequestLog();
    const { page } = await environment.visit(accessCode, path, { width, onRequest: log.record });
    return { page, log };
  }
  const shows = (page: Page, text: string | RegExp): Promise<void> => expectText(page.locator("main").first(), text);

  it("show comments, texts and speakers of others without a request", async () => {
    const phone = await watch("demo-delegate-zm", 360);
    const chair = await watch("demo-facilitator-africa", 1280);
    await phone.page.getByRole("button", { name: "Read the text" }).click();
    await showTab(chair.page, "comments");
    await chair.page.locator("ul.remarks").waitFor();
    await showTab(chair.page, "speakers");
    await phone.page.locator("ul.remarks").waitFor();
    await requestsOf(phone, chair);

    const kenya = await environment.client("demo-delegate-ke");
    const post = async (body: string, parentId: string | null = null): Promise<string> =>
      (await kenya.mutate("postComment", { recommendationId: roundTable.textId, body, parentId }, "comment { id }"))
        .comment.id;
    await post("The States.", await post("Who pays?"));
    await kenya.mutate("withdrawComment", { commentId: await post("Never mind.") });
    const comments = /Who pays\?[^]*The States\.[^]*comment was withdrawn/;
    await shows(phone.page, comments);
    await expectText((await openAgenda(chair.page)).locator("[data-current] .unread"), "2 new");

    const agendaItemId = roundTable.itemId;
    const text = { title: "On wells", text: "Urges to dig." };
    expect(await kenya.mutate("proposeRecommendation", { agendaItemId, ...text })).toMatchObject({
      __typename: "ProposeRecommendationSuccess",
    });
    await roundTable.chair.mutate("openSpeakersList", { agendaItemId });
    await kenya.mutate("requestFloor", { agendaItemId, kind: "STATEMENT" });
    await expectText(chair.page.locator(".speakers"), "Kenya");
    expect(await requestsOf(phone, chair)).toEqual([[], []]);
    await showTab(chair.page, "comments");
    await expectText(chair.page.getByRole("tabpanel"), comments);
    await expectCount(chair.page.locator("#comments .comment"), 3);
    // Read marks follow what the user looks at, after a delay.
    expect((await chair.log.take()).filter((name) => name !== "CommentsMarkRead")).toEqual([]);
    await phone.page.getByRole("button", { name: "Agenda" }).click();
    await shows(phone.page, "On wells");
    await phone.page.locator(".seat-tabs button").last().click();
    await shows(phone.page, /1\.\s+Kenya/);
    for (const { page } of [phone, chair]) await page.context().close();
  });

  it("show the secret vote of a colleague when the ballot has ended", async () => {
    const { page } = await watch("demo-alternate-zm", 360);
    const ballotId = await roundTable.openBallot({ mode: "SECRET" });
    await page.locator(".choice").first().waitFor();
    const head = await environment.client("demo-delegate-zm");
    await castSecretVote(head, ballotId, (await optionsOf(head, ballotId)).FOR);
    await roundTable.cancelBallot(ballotId);
    await expectText(page.locator(".recorded"), "your vote is in the ballot box");
    await page.context().close();
  });

  it("show a vote from the opening to the announcement with one query and one for a phone's text, also with a hidden tally", async () => {
    const phone = await watch("demo-alternate-zm", 360);
    const laptop = await watch("demo-delegate-ke", 1280);
    const chair = await watch("demo-facilitator-africa", 1280);
    const screen = await roundTable.chair.mutate("openHallScreen", { roundTableId: roundTable.id }, "accessCode");
    const hall = await watch(screen.accessCode, 1920, `/hall/${roundTable.id}`);
    await laptop.page.locator("ul.remarks").first().waitFor();
    await phone.page.locator(".room-now").waitFor();
    await filledButton(chair.page).waitFor();
    await hall.page.locator(".hall header").waitFor();
    await requestsOf(phone, laptop, chair, hall);

    const ballotId = await roundTable.openBallot({ tallyVisibility: "TURNOUT" });
    for (const { page } of [phone, laptop]) await page.locator(".choice").first().waitFor();
    // Otherwise the laptop goes on to the next text after the announcement.
    await laptop.page.getByRole("button", { name: "Read the text" }).click();
    const atOpening = await requestsOf(phone, laptop, hall, chair);
    expect(atOpening.slice(0, 3)).toEqual([
      ["DelegateBallot", "DelegateVotedText"],
      ["DelegateBallot"],
      ["HallBallot"],
    ]);
    await roundTable.castVote("zm", ballotId, "FOR");
    await waitForRecordedVote(phone.page, "FOR");
    for (const country of ["ng", "gh"]) await roundTable.castVote(country, ballotId, "FOR");
    await shows(phone.page, /\b3 of \d+/);
    expect(await requestsOf(phone, laptop, chair)).toEqual([[], [], []]);
    // Only the query shows the hall who has voted.
    expect(new Set((await requestsOf(hall))[0])).toEqual(new Set(["HallBallot"]));
    await roundTable.closeBallot(ballotId);
    await phone.page.locator(".ballot[data-state=CLOSED]").waitFor();
    await roundTable.chair.mutate("declareDecision", { ballotId });
    for (const { page } of [phone, laptop]) await expectText(page.locator(".result-sentence"), /\b3\b/);
    expect(await requestsOf(phone, laptop, hall)).toEqual([[], [], ["HallBallot"]]);
  });
});
