// Covers: platform/http/manual/ parts/guides.ts parts/frame/status-strip.tsx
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
      "search?q=vote&lang=ar",
      "none",
    ]) {
      await guide.goto(`${environment.origin}/docs/${name}`);
      await expectAccessible(guide, name);
      await expectNoSidewaysScroll(guide, name);
    }
  });

  it("folds the sidebar on a phone, and is searched in Arabic", async () => {
    const { page } = await environment.visit("demo-delegate-zm", "/", { language: "ar", width: 360 });
    await page.goto(`${environment.origin}/docs/?lang=ar`);
    const sidebar = page.getByRole("navigation", { name: "جميع الصفحات" });
    expect(await sidebar.isVisible()).toBe(false);
    await page.getByRole("button", { name: "جميع الصفحات" }).click();
    await sidebar.waitFor();
    await expectAccessible(page, "the unfolded sidebar");
    await sidebar.getByRole("link", { name: "المشاركة", exact: true }).click();
    await page.waitForURL(/take-part\?lang=ar$/);
    await page.getByRole("searchbox").fill("تصويت");
    await page.keyboard.press("Enter");
    await page.locator(".results a[href*=take-part]").getByText("التصويت", { exact: true }).click();
    await expectText(page.locator("html[lang=ar] :target"), "التصويت");
  });

  it("has a sidebar on a laptop, which the keyboard can skip and the printer leaves out", async () => {
    const { page } = await environment.visit("demo-delegate-zm", "/", { width: 1280 });
    await page.goto(`${environment.origin}/docs/using/take-part`);
    await expectText(page.locator("[aria-current=page]:visible"), await page.locator("h1").innerText());
    await page.keyboard.press("Tab");
    await expectText(page.locator(":focus"), "Skip to the text");
    await page.keyboard.press("Enter");
    await page.keyboard.press("Tab");
    await page.locator("main a:focus").waitFor();
    await page.getByRole("link", { name: "Rotunda manual" }).click({ trial: true });
    await page.emulateMedia({ media: "print" });
    expect(await page.locator("header:visible, nav:visible").count()).toBe(0);
    await page.emulateMedia({ media: "screen", colorScheme: "dark" });
    await page.goto(`${environment.origin}/docs/search?q=secret+ballot`);
    await expectAccessible(page, "results in dark colours");
  });

  it("has a guide for the secretariat, and one for the translation desk", async () => {
    const { page } = await environment.visit("demo-secretariat", (await DemoProgramme.open(environment)).path);
    await page.locator("main h1").waitFor();
    const guide = await openGuide(page);
    await expectText(guide.locator("h1"), "Organise a conference");
    await guide.emulateMedia({ colorScheme: "dark" });
    await expectAccessible(guide, "a guide in dark colours");
    await page.goto(`${environment.origin}/en/desk/${await environment.roundTableId("AFR")}`);
    await page.locator(".translating").waitFor();
    await expectText((await openGuide(page)).locator("h1"), /Translat/);
  });
});
