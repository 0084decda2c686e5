// Covers: domain/documents/ features/files/ pages/files/
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { openBreakout } from "../support/breakout.js";
import { picture } from "../support/emblems.js";
import { step } from "../support/step.js";
import { showTab } from "./chair-page.js";
import { DemoRoundTable } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  expectValue,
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
    const textId = await roundTable.propose(itemId, "ao", "Border posts");
    const ballotId = await roundTable.openBallot(textId);
    await roundTable.castVotes(ballotId, ["ao"]);
    await roundTable.closeBallot(ballotId);
    await roundTable.declareDecision(ballotId);
    await openBreakout(roundTable.chair, itemId);
    const { page } = await environment.visit("demo-rapporteur-africa", "/", { width: 360 });
    const press = (name: string): Promise<void> => page.getByRole("button", { name }).first().click();

    await step("the lobby leads to the files and to the record", async () => {
      await page.getByRole("link", { name: "Files and records" }).click();
      const link = page.getByRole("region", { name: "Africa" }).getByRole("link");
      await link.waitFor();
      expect(await page.getByRole("region", { name: "Masthead" }).count()).toBe(0);
      await expectAccessible(page, "the files");
      await expectNoSidewaysScroll(page, "the files");
      const [file] = await Promise.all([
        page.waitForEvent("download"),
        press("Download as DOCX: Cybercrime units that"),
      ]);
      expect(file.suggestedFilename()).toMatch(/^negotiating-text-HNCB-15-AFR-R-\d+-en\.docx$/);
      const [report] = await Promise.all([
        page.waitForEvent("download"),
        press("Download as CSV: Ideas and priorities"),
      ]);
      expect(report.suggestedFilename()).toMatch(/^breakout-report-HNCB-15-AFR-IDEAS-\d+-en\.csv$/);
      await link.click();
    });

    await step("the secretariat saves a note first, and the rapporteur loses no words", async () => {
      await page.locator("blockquote").getByRole("heading", { name: "Border posts" }).waitFor();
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

    await step("the comments are downloaded below the text", async () => {
      await (await roundTable.delegate("ao")).mutate("postComment", { recommendationId: textId, body: "Well put." });
      await page.goto(new URL(`/en/table/${roundTable.id}/text/${textId}`, page.url()).href);
      await showTab(page, "comments");
      await page.getByText("Download the comments").click();
      const [file] = await Promise.all([
        page.waitForEvent("download"),
        press("Download as CSV: Confidential: all comments"),
      ]);
      expect(file.suggestedFilename()).toMatch(/^internal-comments-/);
      expect(readFileSync(await file.path(), "utf8")).toContain("AO,Angola,,Well put.");
      await expectAccessible(page, "the comments as a file");
    });
    expect(environment.errors).toEqual([]);
  });

  it("lets the secretariat name the organisation, and upload, replace and remove its emblem", async () => {
    const { data } = await (
      await environment.client("demo-secretariat")
    ).send("{ conferences(first: 1) { nodes { id } } }");
    const path = `/conference/${data.conferences.nodes[0].id}/files`;
    const { page } = await environment.visit("demo-secretariat", path, { width: 360 });
    const masthead = page.getByRole("region", { name: "Masthead of the files" });
    const emblem = masthead.getByRole("img");
    const choose = (buffer: Buffer): Promise<void> =>
      masthead.locator("[type=file]").setInputFiles({ name: "emblem.png", mimeType: "image/png", buffer });
    const expectWidth = (width: number): Promise<void> =>
      expectValue(() => emblem.evaluate((one: HTMLImageElement) => one.naturalWidth), width);

    await masthead.getByLabel("Français").fill("Commission des fleuves");
    await masthead.getByRole("button", { name: "Save the name" }).click();
    await masthead.getByText("The name is saved.").waitFor();
    await choose(await picture(30, 20).png().toBuffer());
    await expectWidth(30);
    await choose(Buffer.from("<svg/>"));
    await masthead.getByRole("alert").getByText("This is an SVG file.").waitFor();
    await expectAccessible(page, "the masthead");
    await expectNoSidewaysScroll(page, "the masthead");
    await choose(await picture(50, 20).jpeg().toBuffer());
    await expectWidth(50);
    await page.reload();
    expect(await masthead.getByLabel("Français").inputValue()).toBe("Commission des fleuves");
    await masthead.getByRole("button", { name: "Remove the emblem …" }).click();
    await masthead.getByRole("button", { name: "Remove the emblem", exact: true }).click();
    await emblem.waitFor({ state: "detached" });
    expect(environment.errors).toEqual([]);
  });
});
