// Covers: extensions/bilaterals/ features/bilaterals/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { DemoProgramme } from "./demo-programme.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectTexts,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("bilateral meetings", () => {
  let environment: TestEnvironment;
  let programme: DemoProgramme;
  beforeAll(async () => {
    environment = await openEnvironment();
    programme = await DemoProgramme.open(environment);
  });
  afterAll(() => environment?.close());

  it("are agreed by two heads of delegation and arranged by the secretariat, who does not learn who meets", async () => {
    const { page: secretariat } = await environment.visit("demo-secretariat", programme.path);
    await secretariat.locator("#bilaterals").waitFor();
    const times = { startsAt: programme.at(40), endsAt: programme.at(41) };
    await programme.change({ kind: "BREAK", title: "Coffee", room: "Gallery", ...times, bilateralTables: 8 });
    await secretariat.getByText("The meetings are not arranged yet.").waitFor();
    await expectTexts(secretariat.locator(".bilateral-slots td"), ["8"]);
    const day = `${programme.path}?day=${new Date(times.startsAt).toLocaleDateString("sv", { timeZone: "Europe/Paris" })}`;

    const { page: zambia } = await environment.visit("demo-delegate-zm", day, { width: 360, height: 640 });
    await zambia.goto(`${environment.origin}/en${day}#bilaterals`);
    await zambia.reload();
    await expectValue(() => zambia.evaluate("document.activeElement.id"), "bilaterals");
    const coffee = zambia.locator(".sitting", { hasText: "Coffee" });
    await coffee.waitFor();
    await zambia.getByLabel("Find a delegation").fill("zambia");
    await zambia.getByText("No other delegation has this name.").waitFor();
    await zambia.getByLabel("Find a delegation").fill("ken");
    await zambia.getByRole("button", { name: "Ask Kenya" }).click();
    await zambia.getByText("You have asked.", { exact: false }).waitFor();
    await expectAccessible(zambia, "the requests");
    await expectNoSidewaysScroll(zambia, "the requests");

    const { page: kenya } = await environment.visit("demo-delegate-ke", programme.path, { language: "ar" });
    await kenya.getByText("يرغب في لقائكم.").waitFor();
    await kenya.getByRole("button", { name: /^قبول/ }).click();
    await kenya.getByText("تم الاتفاق.", { exact: false }).waitFor();

    await secretariat.getByRole("button", { name: "Arrange the meetings" }).click();
    await secretariat.getByText("Every agreed meeting has a table.").waitFor();
    expect(await secretariat.locator(".bilaterals").innerText()).not.toMatch(/Kenya|Zambia/);
    await secretariat.setViewportSize({ width: 1280, height: 3000 }); // otherwise a bar covers buttons
    await expectAccessible(secretariat, "the arrangement");

    await zambia.reload();
    await zambia.getByText(/· Table \d · Gallery/).waitFor();
    await expectText(coffee, /Coffee[^]*Bilateral meeting with Kenya\s+Table \d/);

    await zambia.getByRole("button", { name: "Withdraw Kenya" }).click();
    await zambia.getByRole("button", { name: "Cancel" }).click();
    await zambia.getByRole("button", { name: "Withdraw Kenya" }).click();
    await expectAccessible(zambia, "the question");
    await zambia.getByRole("button", { name: "Give up the meeting" }).click();
    await zambia.getByText(/· Table \d · Gallery/).waitFor({ state: "detached" });
    await expectCount(coffee.getByText("Kenya"), 0);
    expect(environment.errors).toEqual([]);
  });

  it("are not shown to people who do not represent their delegation", async () => {
    const { page } = await environment.visit("demo-facilitator-africa", programme.path);
    await page.locator(".sitting").first().waitFor();
    await expectCount(page.getByText("Find a delegation"), 0);
  });
});
