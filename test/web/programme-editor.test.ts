// Covers: domain/programme/ features/planning/ features/programme/ pages/programme/ pages/secretariat/programme/
import { afterAll, beforeAll, beforeEach, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { DemoProgramme, nextMorning } from "./demo-programme.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the programme on the secretariat page", () => {
  let environment: TestEnvironment;
  let programme: DemoProgramme;
  let page: Page;
  beforeAll(async () => {
    environment = await openEnvironment();
    programme = await DemoProgramme.open(environment, nextMorning());
    const time = { startsAt: programme.at(2), endsAt: programme.at(4) };
    await programme.change(
      await programme.sittingOf("AFR", { ...time, room: "Room 1" }),
      await programme.sittingOf("EUR", { ...time, room: "Room 2" }),
      await programme.sittingOf("PLEN", { startsAt: programme.at(5), endsAt: programme.at(6), room: "Main hall" }),
    );
    ({ page } = await environment.visit("demo-secretariat", programme.path));
  });
  afterAll(() => environment?.close());
  beforeEach(async () => {
    const discard = page.getByRole("button", { name: "Discard" });
    // The button is disabled while the page waits for the answer to the last test's change, and then disappears.
    await expectCount(page.getByRole("button", { name: "Discard", disabled: true }), 0);
    await page.getByRole("group", { name: "Days" }).getByRole("button").last().click();
    if (!(await discard.isVisible())) return;
    await discard.click();
    await discard.click(); // the button of the confirmation
  });

  const dialog = (): Locator => page.getByRole("dialog");
  const edit = (title: string): Promise<void> =>
    page
      .getByRole("button", { name: `Change ${title}` })
      .last()
      .click();
  const apply = (): Promise<void> => dialog().getByRole("button", { name: "Add to the changes" }).click();
  const save = (): Promise<void> => page.getByRole("button", { name: "Save the programme" }).click();
  const roomOf = async (code: string): Promise<string> =>
    (await programme.read()).sittings.findLast(({ roundTable }) => roundTable?.code === code).room;

  it("swaps the meeting rooms of two sittings in one step", async () => {
    await edit("Regional round table: Africa");
    await dialog().getByLabel("Or swap rooms with").selectOption({ label: "Regional round table: Europe · Room 2" });
    await expectAccessible(page, "the form of a sitting");
    await apply();
    await page.getByText("2 changes are not saved.").waitFor();
    await page.setViewportSize({ width: 1280, height: 3000 }); // otherwise the bars at the top and the bottom cover buttons
    await expectAccessible(page, "the changes");
    await page.setViewportSize({ width: 1280, height: 800 });
    await save();
    await page.getByText("The programme is saved.", { exact: false }).waitFor();
    expect(await Promise.all(["AFR", "EUR"].map(roomOf))).toEqual(["Room 2", "Room 1"]);
  });

  it("adds a sitting with titles in several languages, and cancels it", async () => {
    await page.getByRole("button", { name: "Add a sitting" }).click();
    await apply();
    await dialog().getByText("Write a title in at least one language.").waitFor();
    await dialog().getByLabel("What happens").selectOption("RECEPTION");
    await dialog().getByLabel("Title in English").fill("Dinner");
    await dialog().getByLabel("Title in French").fill("Dîner");
    await dialog().getByLabel("Day").selectOption("2019-04-09");
    await dialog().getByLabel("From").fill("22:00");
    await dialog().getByLabel("Until").fill("01:00");
    await apply();
    await save();
    const find = async (): Promise<any> => (await programme.read()).sittings.find(({ title }) => title === "Dinner");
    await eventually("the sitting is saved", async () => (await find()) !== undefined);
    const added = await find();
    expect(added).toMatchObject({ kind: "RECEPTION", french: "Dîner", startsAt: "2019-04-09T20:00:00.000Z" });
    expect(added.endsAt).toBe("2019-04-09T23:00:00.000Z");
    await edit("Dinner");
    await dialog().getByLabel("Cancelled", { exact: false }).check();
    await apply();
    await save();
    await eventually("it is cancelled", async () => (await find()).isCancelled);
    expect(await find()).toMatchObject({ french: "Dîner" });
  });

  it("says in words what two sittings both need, and saves only what can be accepted", async () => {
    await edit("Plenary");
    await dialog()
      .getByLabel("Meeting room")
      .fill(await roomOf("EUR"));
    const from = await page.locator(".sitting", { hasText: "Europe" }).locator("time").first().innerText();
    await dialog().getByLabel("From").fill(from);
    await apply();
    await save();
    await dialog()
      .getByText(
        /^Regional round table: Europe and Plenary both need the meeting room “Room 1” on .* from \d\d:00 to \d\d:00\.$/,
      )
      .or(dialog().getByText(/^Plenary and Regional round table: Europe both need the meeting room “Room 1” on /))
      .waitFor();
    await expectAccessible(page, "the clashes");
    await expectCount(dialog().getByRole("checkbox"), 0);
    await dialog().getByRole("button", { name: "Back to the programme" }).click();
    await edit("Plenary");
    await dialog().getByLabel("Meeting room").fill("Main hall");
    await apply();
    await save();
    await dialog().getByRole("checkbox").check();
    await dialog().getByRole("button", { name: "Save the programme" }).click();
    await page.getByText("The programme is saved.", { exact: false }).waitFor();
  });

  it("keeps the changes when somebody else was faster, also after a reload, and shows what was changed", async () => {
    await edit("Regional round table: Africa");
    await dialog().getByLabel("Meeting room").fill("Library");
    await apply();
    await programme.change(
      await programme.sittingOf("AFR", { room: "Garden", startsAt: programme.at(0), endsAt: programme.at(1) }),
    );
    await save();
    await page.getByText(/Others have changed this meanwhile: .* · Garden/).waitFor();
    await page.route("**/graphql", (route) =>
      route.request().postData()?.includes("ProgrammePlan") ? route.abort() : route.continue(),
    );
    await page.reload();
    const tryAgain = page.getByRole("button", { name: "Try again" });
    await tryAgain.waitFor();
    await page.unroute("**/graphql");
    await page.getByText("1 change is not saved.").waitFor();
    await save();
    await eventually("the change is saved", async () => (await roomOf("AFR")) === "Library");
    const { startsAt } = (await programme.read()).sittings.find(({ roundTable }) => roundTable?.code === "AFR");
    expect(startsAt).toBe(programme.at(0));
  });

  it("fits on a phone, in Arabic and in dark colours", async () => {
    const phone = await environment.visit("demo-secretariat", programme.path, {
      language: "ar",
      width: 360,
      height: 640,
      context: { colorScheme: "dark" },
    });
    await phone.page.locator(".sitting .button").first().click();
    await phone.page.getByRole("dialog").waitFor();
    await expectAccessible(phone.page, "the form on a phone");
    await expectNoSidewaysScroll(phone.page, "the form on a phone");
    await phone.context.close();
  });
});
