// Covers: features/hall/ pages/hall/
import { afterAll, beforeAll, it, expect } from "@jest/globals";
import { type Plenary, openSitting, loadPlenary } from "./hall-plenary.js";
import {
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  languagesOn,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

/** Runs in the page. Returns the smallest size of the words that it shows, in pixels. */
const SMALLEST_LETTERS = `Math.min(...[...document.querySelectorAll(".hall *")]
  .filter((one) => one.checkVisibility() && one.firstChild?.nodeType === Node.TEXT_NODE)
  .map((one) => parseFloat(getComputedStyle(one).fontSize)))`;

describeInBrowser("access to the hall screen", () => {
  let environment: TestEnvironment;
  let plenary: Plenary;
  beforeAll(async () => {
    environment = await openEnvironment();
    plenary = await loadPlenary(environment);
    await openSitting(plenary);
    await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId: plenary.items[1]!.id });
    await plenary.openBallot(plenary.items[1]!.texts[0]!, { mode: "RECORDED", tallyVisibility: "LIVE" });
  });
  afterAll(() => environment?.close());

  it("is accessible in four languages, on a large and a small screen", async () => {
    for (const [language, screens] of languagesOn({ width: 1024, height: 768 }, { width: 1920, height: 1080 }))
      for (const { width, height } of screens) {
        const { page, context } = await environment.visit("demo-observer", `/hall/${plenary.id}`, {
          language,
          width,
          height,
        });
        await page.locator(".hall-stage").waitFor();
        await expectAccessible(page, `hall ${language} ${width}`);
        await context.close();
      }
  });

  it("can be read on the phone of an observer, upright and on its side", async () => {
    for (const [width, height] of [
      [360, 740],
      [740, 360],
    ]) {
      const { page, context } = await environment.visit("demo-observer", `/hall/${plenary.id}`, { width, height });
      await page.locator(".hall-count").first().waitFor();
      expect(await page.evaluate(SMALLEST_LETTERS)).toBeGreaterThanOrEqual(12);
      await expectNoSidewaysScroll(page, `hall ${width}`);
      await expectAccessible(page, `hall ${width}`);
      await context.close();
    }
  });

  it("shows and queries nothing for users who may see more than an observer", async () => {
    for (const code of ["demo-facilitator-plenary", "demo-delegate-zm", "demo-secretariat"]) {
      const asked: string[] = [];
      const { page, context, frames } = await environment.visit(code, `/hall/${plenary.id}`, {
        onRequest: (request) => asked.push(request.postData() ?? ""),
      });
      await page.getByRole("heading", { name: "This screen signs in with its own code" }).waitFor();
      await page.reload();
      await page.getByRole("heading", { name: "This screen signs in with its own code" }).waitFor();
      expect(asked.some((one) => one.includes("MyAdmission"))).toBe(true);
      expect(asked.filter((one) => one.includes("Hall"))).toEqual([]);
      expect(frames).toEqual([]);
      await expectAccessible(page, `refusal ${code}`);
      await context.close();
    }
  });
});
