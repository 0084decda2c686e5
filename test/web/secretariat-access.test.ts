// Covers: style/ features/frame/ pages/secretariat/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import {
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  languagesOn,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

/** The first page of each group stands before its other pages, because only then their links are shown. */
const PAGES = ["overview", "delegations", "list", "badges", "set-up", "rehearsal"];

describeInBrowser("the secretariat page: accessibility", () => {
  let environment: TestEnvironment;
  let conferenceId: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    const { data } = await (
      await environment.client("demo-secretariat")
    ).send("{ conferences(first: 10) { edges { node { id number } } } }");
    conferenceId = data.conferences.edges.find((edge: any) => edge.node.number === 15).node.id;
  });
  afterAll(() => environment?.close());

  it.each(languagesOn(360, 1280))("is accessible in %s at the widths %j, on every page", async (language, widths) => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}`, {
      language,
    });
    await page.locator("main tbody th").first().waitFor();
    for (const path of PAGES) {
      await page.locator(`nav a[href$="/${path}"]`).first().click();
      await page.locator("main h1").waitFor();
      // All rows of the long lists have the same structure, so a few are enough.
      if (path === "badges" || path === "delegations") await page.getByRole("searchbox").fill("zm");
      for (const width of widths) {
        await page.setViewportSize({ width, height: 800 });
        await expectAccessible(page, `${path} ${language} ${width}`);
      }
    }
    await context.close();
  });

  it("tells a delegate that the page is for others, and leads to the round tables", async () => {
    const { page, context } = await environment.visit("demo-delegate-zm", `/conference/${conferenceId}`);
    await page.getByText("Only the secretariat").waitFor();
    await page.getByRole("link", { name: "All round tables" }).click();
    await page.getByText("Regional round table: Africa").waitFor();
    await context.close();
  });

  it("does not scroll sideways on a small phone", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}`, {
      width: 320,
    });
    for (const path of PAGES) {
      await page.locator(`nav a[href$="/${path}"]`).first().click();
      await page.locator("main h1").waitFor();
      await expectNoSidewaysScroll(page, path);
    }
    await context.close();
    expect(environment.errors).toEqual([]);
  });
});
