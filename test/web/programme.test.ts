// Covers: domain/programme/ features/programme/ pages/programme/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { DemoProgramme } from "./demo-programme.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectTexts,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const PHONE = { width: 360, height: 640 };

describeInBrowser("the programme page", () => {
  let environment: TestEnvironment;
  let programme: DemoProgramme;
  beforeAll(async () => {
    environment = await openEnvironment();
    programme = await DemoProgramme.open(environment);
    const [now, later] = [
      { startsAt: programme.at(-1), endsAt: programme.at(2) },
      { startsAt: programme.at(30), endsAt: programme.at(32) },
    ];
    await programme.change(
      await programme.sittingOf("AFR", { ...now, room: "Room 1", interpretation: ["FR", "AR"] }),
      await programme.sittingOf("EUR", { ...now, room: "Room 2" }),
      await programme.sittingOf("PLEN", { ...later, room: "Main hall" }),
      { kind: "RECEPTION", title: "Reception", startsAt: programme.at(33), isCancelled: true },
    );
  });
  afterAll(() => environment?.close());

  const dayOf = (at: string): string => new Date(at).toLocaleDateString("sv", { timeZone: "Europe/Paris" });

  it("opens the day on which a delegate has to be somewhere, with that sitting unfolded", async () => {
    const { page, context } = await environment.visit("demo-delegate-zm", "/", PHONE);
    const link = page.getByRole("link", { name: /^Programme/ });
    // Shortly after midnight the sitting began yesterday, so its day can precede the time.
    await expectText(link, /Now: Regional round table: Africa\s+.*\d\d:00 · Room 1/);
    await link.click();
    const africa = page.locator(".sitting", { hasText: "Regional round table: Africa" });
    await expectText(africa, /Now\s+Room 1 · Interpretation: French and Arabic\s+1\./);
    await expectCount(page.locator(".sitting", { hasText: /Europe|Opening/ }), 0);
    await africa.locator(".is-main", { hasText: "Go to the round table" }).click();
    await page.locator(".room-now").waitFor();
    await context.close();
  });

  it("shows one day at a time, which the address names", async () => {
    const path = `${programme.path}?day=${dayOf(programme.at(33))}`;
    const { page, context } = await environment.visit("demo-delegate-zm", path, PHONE);
    await expectText(page.locator(".sitting").last(), /Reception\s+Cancelled/);
    await page
      .getByRole("button", { name: /^Tue,? 9 Apr$/ })
      .first()
      .press("Enter");
    await expectText(page.locator(".sitting").first(), "Opening");
    expect(page.url()).toMatch(/\?day=2019-04-09$/);
    for (const day of ["2019-04-99", "tomorrow", "2031-01-01"]) {
      await page.goto(`${environment.origin}/en${programme.path}?day=${day}`);
      await expectText(page.locator(".programme-rows"), "Regional round table: Africa");
    }
    await context.close();
  });

  it("tells a delegate at the round table when sittings have moved", async () => {
    const id = await environment.roundTableId("AFR");
    const { page, context, frames } = await environment.visit("demo-delegate-ke", `/table/${id}`, PHONE);
    await page.locator(".room-now").waitFor();
    const notice = page.locator(".latest-notice");
    await eventually("the subscription", async () => frames.some((frame) => frame.includes("myNotices")));
    await programme.change(await programme.sittingOf("PLEN", { room: "Great hall" }));
    await programme.change(await programme.sittingOf("AFR", { startsAt: programme.at(3), endsAt: programme.at(4) }));
    await notice.waitFor();
    await expectText(notice, /The programme has changed.*Regional round table: Africa\s+[^\n]*\d\d:00[^\n]* · Room 1/s);
    await expectAccessible(page, "the notice");
    await notice.getByRole("button", { name: "Close" }).click();
    await notice.waitFor({ state: "detached" });
    await programme.change(
      await programme.sittingOf("AFR", { startsAt: programme.at(-1), endsAt: programme.at(2) }),
      await programme.sittingOf("PLEN", { room: "Main hall" }),
    );
    await notice.waitFor();
    await context.close();
  });

  it("follows changes on the programme and its editor, with no timer", async () => {
    const visits = [
      await environment.visit("demo-delegate-zm", programme.path, PHONE),
      await environment.visit("demo-secretariat", programme.path),
    ];
    for (const { page } of visits) await page.getByText("Room 1").first().waitFor();
    await programme.change(await programme.sittingOf("AFR", { room: "Room 7" }));
    for (const { page } of visits) await page.getByText("Room 7").first().waitFor();
    for (const { context } of visits) await context.close();
    await programme.change(await programme.sittingOf("AFR", { room: "Room 1" }));
  });

  it("gives a participant a calendar at a secret address, which can be removed", async () => {
    const { page, context } = await environment.visit("demo-delegate-zm", programme.path);
    const open = page.getByRole("button", { name: "Add to my calendar" });
    const dialog = page.getByRole("dialog");
    await open.waitFor();
    await page.route("**/graphql", (route) => route.abort());
    await open.click();
    const tryAgain = dialog.getByRole("button", { name: "Try again" });
    await tryAgain.waitFor();
    await page.unroute("**/graphql");
    await dialog.getByText("Everybody who has the address can read your programme.", { exact: false }).waitFor();
    await dialog.getByRole("button", { name: "Create the address" }).click();
    const link = await dialog.getByRole("link", { name: "Open in my calendar program" }).getAttribute("href");
    const address = link!.replace("webcal:", "http:");
    expect(await dialog.locator(".calendar-link").innerText()).toBe(address);
    await dialog.locator("svg.qr").waitFor();
    await expectAccessible(page, "the calendar");
    const load = async (): Promise<Response> => fetch(address);
    expect(await (await load()).text()).toContain("SUMMARY:Regional round table: Africa");
    await dialog.getByRole("button", { name: "Close" }).click();
    await open.click();
    await dialog.getByText("You have a calendar already.", { exact: false }).waitFor();
    await dialog.getByRole("button", { name: "Remove the calendar …" }).click();
    await dialog.getByRole("button", { name: "Remove the calendar" }).click();
    await dialog.getByRole("button", { name: "Create the address" }).waitFor();
    expect((await load()).status).toBe(404);
    await context.close();
  });

  it("shows the secretariat all sittings, or only those where it is expected", async () => {
    const { page, context } = await environment.visit("demo-secretariat", programme.path);
    await page.getByRole("button", { name: "Regional round table: Europe", exact: true }).waitFor();
    await page.getByRole("button", { name: "My sittings" }).click();
    await page
      .getByRole("button", { name: /^Tue,? 9 Apr$/ })
      .first()
      .click();
    await expectTexts(page.locator(".sitting h3"), ["Opening", "Lunch", "Reception"]);
    await context.close();
  });

  it("shows the times of the conference on a device in another time zone", async () => {
    const times = await Promise.all(
      ["Europe/Paris", "Asia/Seoul"].map(async (timezoneId) => {
        const { page, context } = await environment.visit("demo-delegate-zm", programme.path, {
          context: { timezoneId },
        });
        await page.locator(".sitting").first().waitFor();
        const shown = await page.locator(".programme-day > h2, .sitting-time").allInnerTexts();
        await context.close();
        return shown;
      }),
    );
    expect(times[0]).toEqual(times[1]);
  });

  it.each([
    ["en", 360, "light"],
    ["ar", 360, "dark"],
    ["fr", 1024, "dark"],
    ["es", 1920, "light"],
  ] as const)("is accessible: %s, %i pixels, %s", async (language, width, colorScheme) => {
    for (const code of ["demo-delegate-zm", "demo-secretariat"]) {
      const { page, context } = await environment.visit(code, programme.path, {
        language,
        width,
        context: { colorScheme },
      });
      await page.locator(".sitting").first().waitFor();
      await expectAccessible(page, code);
      await expectNoSidewaysScroll(page, code);
      await context.close();
    }
  });
});
