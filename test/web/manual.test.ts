// Covers: platform/http/manual/ parts/guides.ts parts/status-strip.tsx
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { DemoProgramme } from "./demo-programme.js";
import {
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  expectText,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the manual", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  async function openGuide(page: Page, name = "Help"): Promise<Page> {
    await page.locator(".strip > .menu > summary").last().click();
    const [guide] = await Promise.all([page.context().waitForEvent("page"), page.getByRole("link", { name }).click()]);
    await guide.waitForURL(/docs/);
    return guide;
  }

  it("opens from a delegate's menu in the language of the page, and can be read on a phone", async () => {
    const path = `/table/${await environment.roundTableId("AFR")}`;
    const { page } = await environment.visit("demo-delegate-zm", path, { language: "ar", width: 360 });
    await page.locator(".delegate .bell").waitFor();
    const guide = await openGuide(page, "المساعدة");
    await expectText(guide.locator("main[lang=ar][dir=rtl] #vote"), "التصويت");
    expect(await guide.evaluate("[...document.images].every((image) => image.naturalWidth > 0)")).toBe(true);
    for (const name of [
      "using/take-part?lang=ar",
      "?lang=fr",
      "api/integrators",
      "reference/conference-file",
      "none",
    ]) {
      await guide.goto(`${environment.origin}/docs/${name}`);
      await expectAccessible(guide, name);
      await expectNoSidewaysScroll(guide, name);
    }
  });

  it("has a guide for the secretariat, and one for the translation desk", async () => {
    const { page } = await environment.visit("demo-secretariat", (await DemoProgramme.open(environment)).path);
    await page.locator("#arrangement").waitFor();
    const guide = await openGuide(page);
    await expectText(guide.locator("h1"), "A conference of your own");
    await guide.emulateMedia({ colorScheme: "dark" });
    await expectAccessible(guide, "a guide in dark colours");
    await page.goto(`${environment.origin}/en/desk/${await environment.roundTableId("AFR")}`);
    await page.locator(".translating").waitFor();
    await expectText((await openGuide(page)).locator("h1"), /Translat/);
  });
});
