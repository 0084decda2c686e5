// Covers: extensions/rehearsal/ pages/secretariat/
import { afterAll, beforeAll, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { describeInBrowser, eventually, openEnvironment, type TestEnvironment } from "./environment.js";

describeInBrowser("the secretariat page: simulated conference", () => {
  let environment: TestEnvironment;
  let path: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    const client = await environment.client("demo-secretariat");
    const { data } = await client.send("{ conferences(first: 10) { edges { node { id number } } } }");
    const { node } = data.conferences.edges.find((edge: any) => edge.node.number === 15);
    path = `/conference/${node.id}/rehearsal`;
  });
  afterAll(() => environment?.close());

  it("starts, shows its progress, lets a user sign in as its facilitator, and stops", async () => {
    const { page, context } = await environment.visit("demo-secretariat", path);
    await page.getByRole("button", { name: /^Start/ }).click();
    const played = page.locator("p[role=status]").filter({ hasText: /\d/ });
    await played.waitFor({ timeout: 20_000 });
    const mutations = async (): Promise<number> => Number(/\d+/.exec(await played.innerText())?.[0] ?? 0);
    await eventually("the first mutations are counted", async () => (await mutations()) > 5, 30_000);
    await page
      .locator("details")
      .filter({ hasText: /Codes to join with/ })
      .locator("summary")
      .click();
    const codes = page.locator(".codes > div");
    const chair = codes.filter({ hasText: /facilitator/i }).first();
    const code = await chair.locator("code").innerText();
    // The links sign in to the simulated conference, in a tab of their own.
    const opened = async (link: Locator): Promise<Page> => {
      const tab = page.context().waitForEvent("page");
      await link.click();
      return tab;
    };
    const watching = await opened(page.getByRole("link", { name: "Watch it" }));
    await watching.locator(".glance tbody tr").first().waitFor();
    const officer = await opened(codes.filter({ hasText: "Credentials officer" }).getByRole("link"));
    await officer.getByRole("heading", { name: "Delegations" }).waitFor();
    const chairing = await opened(chair.getByRole("link"));
    await chairing.locator(".lobby-table").first().waitFor();
    // Signs in as the chair of a round table, in another browser context.
    const watched = await environment.visit(code, "");
    await watched.page.locator('.lobby-table[href*="/table/"]').first().click();
    await watched.page.locator(".facilitator-main").waitFor();
    await watched.context.close();
    await page.getByRole("button", { name: /^Stop/ }).click();
    await page.getByText("Stopped", { exact: true }).waitFor({ timeout: 20_000 });
    await page.getByRole("button", { name: /^Start/ }).waitFor();
    await context.close();
  });
});
