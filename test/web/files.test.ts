import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { step } from "../support/step.js";
import { DemoRoundTable } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("files and the summary record", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  it("lets a rapporteur add prose, follow a sentence to its ballot and download the result", async () => {
    const roundTable = await DemoRoundTable.open(environment);
    const { itemId } = await roundTable.start();
    const ballotId = await roundTable.openBallot(await roundTable.propose(itemId, "ao", "Border posts"));
    await roundTable.castVotes(ballotId, ["ao"]);
    await roundTable.closeBallot(ballotId);
    await roundTable.declareDecision(ballotId);
    const { page } = await environment.visit("demo-rapporteur-africa", "/", { width: 360 });
    const press = (name: string): Promise<void> => page.getByRole("button", { name }).first().click();

    await step("the lobby leads to the files and to the record", async () => {
      await page.getByRole("link", { name: "Files and records" }).click();
      const link = page.getByRole("region", { name: "Africa" }).getByRole("link");
      await link.waitFor();
      await expectAccessible(page, "the files");
      await expectNoSidewaysScroll(page, "the files");
      const [file] = await Promise.all([
        page.waitForEvent("download"),
        press("Download as DOCX: Cybercrime units that"),
      ]);
      expect(file.suggestedFilename()).toMatch(/^negotiating-text-HNCB-15-AFR-R-\d+-en\.docx$/);
      await link.click();
    });

    await step("the secretariat saves a note first, and the rapporteur loses no words", async () => {
      await press("Add a note");
      await page.getByLabel("Your note").fill("The debate was lively.");
      const note = { roundTableId: roundTable.id, locale: "EN", text: "It began late.", expectedVersion: 0 };
      await (await environment.client("demo-secretariat")).mutate("saveSummaryNote", note);
      await press("Save the note");
      await page.getByText("It began late.").waitFor();
      await expectAccessible(page, "the record");
      await expectNoSidewaysScroll(page, "the record");
      await press("Continue with my version");
      await press("Save the note");
      await page.locator(".record-note").getByText("The debate was lively.").waitFor();
    });

    await step("the result is downloaded from its sheet", async () => {
      await page.getByRole("link", { name: "Result sheet" }).click();
      const [file] = await Promise.all([page.waitForEvent("download"), press("Download as CSV: Result of the ballot")]);
      expect(file.suggestedFilename()).toMatch(/^ballot-result-HNCB-15-AFR-R-\d+-en\.csv$/);
      expect(readFileSync(await file.path(), "utf8")).toContain("AO,Angola,FOR");
    });
    expect(environment.errors).toEqual([]);
  });
});
