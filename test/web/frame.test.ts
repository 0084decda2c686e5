// Covers: clients/web/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { openBreakout, postIdea, readNode } from "../support/breakout.js";
import { expectSuccess } from "../support/presentation.js";
import { step } from "../support/step.js";
import { DemoRoundTable } from "./demo-round-table.js";
import { openDeskPage } from "./desk-navigation.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectText,
  expectTexts,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the frame of the pages, the lobby and the secretariat's overview", () => {
  let environment: TestEnvironment;
  let africa: DemoRoundTable;
  let conference: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    africa = await DemoRoundTable.open(environment);
    const roundTable = await readNode(africa.chair, africa.id, "RoundTable", "conference { id }");
    conference = `/conference/${roundTable.conference.id}`;
  });
  afterAll(() => environment?.close());

  const goTo = (page: Page, path: string): Promise<unknown> => page.goto(`${environment.origin}/en${path}`);

  it("gives every page one header with the way home, the notices and the menu", async () => {
    const { page, context } = await environment.visit("demo-delegate-zm", "/", { width: 390 });
    await page.locator(".lobby-table").first().waitFor();
    const pages = ["programme", "consultation", "conclusions", "follow-up", "files", `record/${africa.id}`];
    const paths = [...pages.map((one) => `${conference}/${one}`), "/search", "/nowhere", `/table/${africa.id}`];
    for (const path of paths)
      await step(path, async () => {
        await goTo(page, path);
        const header = page.getByRole("banner");
        await header.getByRole("button", { name: /^What is new/ }).waitFor();
        await header.locator(".menu summary", { hasText: "Zambia" }).waitFor();
        await expectCount(header.getByRole("navigation", { name: "Pages of the secretariat" }), 0);
        await header.getByRole("link", { name: "Home" }).click();
        await page.locator(".lobby-table").first().waitFor();
      });
    await context.close();
  });

  it("says what a page is loading, what to do if that takes long, and what an empty page will show", async () => {
    const { page, context } = await environment.visit("demo-delegate-zm", "/");
    await page.locator(".lobby-table").first().waitFor();
    let answer = (): void => undefined;
    const answered = new Promise<void>((resolve) => (answer = resolve));
    await page.route("**/graphql", async (route) => {
      if (route.request().postData()?.includes("ConclusionsSheet")) await answered;
      await route.continue();
    });
    await goTo(page, `${conference}/conclusions`);
    await page.getByText("Loading the conclusions …").waitFor();
    await page.getByText("This takes longer than usual.").waitFor();
    answer();
    await page.getByRole("heading", { name: "The conclusions are not published yet." }).waitFor();
    await page.getByText("appear here when the secretariat publishes them").waitFor();
    await expectAccessible(page, "an empty page");
    await context.close();
  });

  it("puts each page of the secretariat into one of five groups", async () => {
    const { page, context } = await environment.visit("demo-secretariat", conference);
    await expectTexts(page.locator(".desk-groups a"), ["Overview", "Programme", "Documents", "People", "Set-up"]);
    await openDeskPage(page, "Documents", "Files");
    await page.getByRole("heading", { name: "Files and records" }).waitFor();
    await expectTexts(page.locator(".desk-pages a"), [
      "Texts",
      "Translation",
      "Priorities",
      "Conclusions",
      "Follow-up",
      "Files",
    ]);
    const places = {
      "": ["Overview", "Overview"],
      "/announcements": ["Overview", "Announcements"],
      "/consultation": ["Programme", "Consultation"],
      "/texts/merge": ["Documents", "Texts"],
      "/texts/conclusions": ["Documents", "Conclusions"],
      "/conclusions": ["Documents", "Conclusions"],
      [`/record/${africa.id}`]: ["Documents", "Files"],
      "/badges/single-sign-on": ["People", "Badges"],
      "/api-tokens": ["Set-up", "API tokens"],
    };
    for (const [path, names] of Object.entries(places)) {
      await goTo(page, conference + path);
      // This address is shared with delegates. Its loading screen has the groups too, and is then replaced.
      if (path === "/consultation") await page.locator(".desk-main").waitFor();
      await expectTexts(page.locator(".desk-groups [aria-current], .desk-pages [aria-current]"), names);
    }
    await context.close();
  });

  it("offers a credentials officer only the pages that this office may use", async () => {
    const { page, context } = await environment.visit("demo-credentials-officer", `${conference}/set-up`);
    await expectTexts(page.locator(".desk-pages a"), ["Conference and rules", "Rehearsal"]);
    await page.getByRole("link", { name: "Documents" }).click();
    await page.getByRole("heading", { name: "Files and records" }).waitFor();
    await expectCount(page.locator(".desk-pages"), 0);
    await context.close();
  });

  it("shows live what happens at the round tables, in the lobby and above the fold of the overview", async () => {
    const { page: lobby } = await environment.visit("demo-delegate-ke", "/");
    const { page: desk } = await environment.visit("demo-secretariat", conference, { width: 1440, height: 900 });
    const card = lobby.getByRole("link", { name: /^In session.*Regional round table: Africa/ });
    const row = desk.getByRole("row", { name: /^Africa/ });
    const wall = desk.getByRole("region", { name: "Africa" });
    await step("before the sitting, equal warnings are one line", async () => {
      await lobby.getByRole("heading", { name: "No round table is in session now" }).waitFor();
      await desk.getByRole("heading", { name: "6 round tables have no quorum" }).waitFor();
      await expectCount(desk.getByText(/more delegations to begin/), 0);
    });
    const { itemId, textId } = await africa.start();
    const zambia = await africa.delegate("zm");
    await step("the item", async () => {
      const { title } = await readNode(africa.chair, itemId, "AgendaItem", "title");
      await lobby.getByRole("heading", { name: "One round table is in session" }).waitFor();
      await expectText(card, title);
      await expectText(row, title);
      await desk.getByRole("heading", { name: "5 round tables have no quorum" }).waitFor();
    });
    await step("the speaker, new ideas and new comments", async () => {
      const kenya = await africa.delegate("ke");
      await expectSuccess(africa.chair.mutate("openSpeakersList", { agendaItemId: itemId }));
      await expectSuccess(kenya.mutate("requestFloor", { agendaItemId: itemId, kind: "STATEMENT" }));
      await expectSuccess(africa.chair.mutate("callSpeaker", { agendaItemId: itemId }));
      await expectTexts(row.locator('[data-label="Speaker"]'), ["Kenya"]);
      const breakoutId = await openBreakout(africa.chair, itemId);
      await postIdea(zambia, breakoutId, "Border posts have no network.");
      await postIdea(kenya, breakoutId, "Officers need training.");
      await expectText(wall, /ideas[^]*Kenya[^]*Officers need training[^]*Zambia/);
      await expectSuccess(kenya.mutate("postComment", { recommendationId: textId, body: "We agree.", locale: "EN" }));
      await expectText(wall, /texts?[^]*Kenya\s*We agree/);
    });
    await step("the open ballot and its turnout", async () => {
      const ballotId = await africa.openBallot(textId);
      await africa.castVotes(ballotId, ["ao"]);
      await expectText(row, /Vote open[^]*1 of 31 have voted/);
      await expectText(wall, /Vote open[^]*1\D+of\D+31\D+have voted[^]*Yes/);
      await lobby.getByRole("link", { name: "Go to Regional round table: Africa" }).waitFor();
      await expectText(card, "Vote open");
      await expectAccessible(lobby, "the lobby during a ballot");
      await expectAccessible(desk, "the overview during a ballot");
      await expectCount(desk.locator(".glance tbody th"), 6);
      const box = (await wall.boundingBox())!;
      expect(await desk.evaluate("scrollY")).toBe(0);
      expect(box.y + box.height).toBeLessThan(900);
      await africa.closeBallot(ballotId);
      await expectCount(card.getByText("Vote open"), 0);
    });
  }, 120_000);
});
