// Covers: domain/conclusions/ extensions/follow-up/ features/follow-up/ pages/follow-up/ pages/secretariat/follow-up/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { step } from "../support/step.js";
import { DemoProgramme } from "./demo-programme.js";
import {
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the follow-up page", () => {
  let environment: TestEnvironment;
  let path: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    path = (await DemoProgramme.open(environment)).path.replace("programme", "follow-up");
  });
  afterAll(() => environment?.close());

  const press = (page: Page, name: string): Promise<void> =>
    page.getByRole("button", { name: new RegExp(`^${name}`) }).click();

  it("lets a head of the 15th conference plan and report on a conclusion of the 12th, and loses no words", async () => {
    const { page: phone } = await environment.visit("demo-delegate-zm", "/", { width: 360 });
    const { page: laptop } = await environment.visit("demo-alternate-zm", path);
    const field = (page: Page) => page.getByLabel("What will your country do?");

    await step("an action is planned on a phone, although the first attempt fails", async () => {
      await phone.getByRole("link", { name: "Follow-up" }).click();
      await press(phone, "Plan an action");
      await field(phone).fill("Train officers at airports");
      environment.network.disconnect();
      await press(phone, "Save the action");
      await phone.getByRole("alert").first().waitFor();
      environment.network.restore();
      await phone.reload();
      await press(phone, "Continue to plan an action");
      await expectValue(() => field(phone).inputValue(), "Train officers at airports");
      await expectAccessible(phone, "the form for an action");
      await expectNoSidewaysScroll(phone, "the phone");
      await press(phone, "Save the action");
      await phone.getByText("Train officers at airports").first().waitFor();
    });

    await step("two colleagues change it at the same time, and both see all words", async () => {
      await laptop.reload();
      for (const page of [phone, laptop]) await press(page, "Change");
      await field(laptop).fill("Train officers at airports and ports");
      await field(phone).fill("Train all officers at airports");
      await press(laptop, "Save the change");
      await field(laptop).waitFor({ state: "detached" });
      await press(phone, "Save the change");
      await phone.getByText("A colleague has changed this action", { exact: false }).waitFor();
      await expectAccessible(phone, "the notice about a colleague");
      await press(phone, "Continue with my version");
      await press(phone, "Save the change");
      await press(phone, "Report progress");
    });

    await step("progress is reported with three presses, and only its readers see it", async () => {
      await press(phone, "Done");
      await phone.getByLabel("The region and the secretariat").check();
      await expectAccessible(phone, "the form for a report");
      await press(phone, "Send the report");
      await phone.getByText("Planned: 0 · In progress: 0 · Done: 1").waitFor();
      for (const [code, isReader] of [
        ["demo-delegate-ke", true],
        ["demo-delegate-ca", false],
        ["demo-secretariat", true],
      ] as const) {
        const { page } = await environment.visit(code, path);
        await page.getByText("Text and other countries").click();
        await (
          isReader ? page.getByText("Train all officers at airports") : page.getByText("No other country")
        ).waitFor();
        await page
          .getByText(isReader ? "Actions done: 1 of 1" : "You see actions of 0 of 38 countries")
          .first()
          .waitFor();
        await expectAccessible(page, code);
      }
    });
    expect(environment.errors).toEqual([]);
  }, 90_000);

  it("is reached from the first pages after a conference, which fit a phone in Arabic", async () => {
    const firstPages = { "demo-secretariat-12": ".checklist .is-main", "demo-delegate-jo-12": ".home-agreed a" };
    for (const [code, shown] of Object.entries(firstPages)) {
      const { page, context } = await environment.visit(code, "/", { width: 360, language: "ar" });
      await page.locator(shown).waitFor();
      await expectAccessible(page, code);
      await expectNoSidewaysScroll(page, code);
      await page.goto(`${environment.origin}/en`);
      const report = page.getByRole("button", { name: /Report$/ });
      const [file] = await Promise.all([page.waitForEvent("download"), report.press("Enter")]);
      expect(file.suggestedFilename()).toMatch(/\.pdf$/);
      await page.getByRole("link", { name: /Follow-up/ }).click();
      await page.getByRole("heading", { name: "Follow-up", exact: true }).waitFor();
      await context.close();
    }
  });
});
