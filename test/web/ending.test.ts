// Covers: features/ending/ pages/hall/scenes/ending-scene
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { openRanking } from "../support/breakout.js";
import { issueCorrigendum } from "../support/corrigenda.js";
import { adoptInRegion, decideText, mergeTexts, textsTitled } from "../support/report-back.js";
import { bringBack, openMeeting, rank as rankInRegion, split } from "../support/split.js";
import { step } from "../support/step.js";
import { change } from "../support/structure.js";
import { BreakoutRoundTable, expectUsable } from "./breakout-round-table.js";
import { AFRICAN_COUNTRIES } from "./demo-round-table.js";
import { describeInBrowser, openEnvironment, type TestEnvironment } from "./environment.js";
import { expectText, loadPlenary, openSitting, screenText } from "./hall-plenary.js";

describeInBrowser("the ending of a meeting", () => {
  let environment: TestEnvironment;
  let table: BreakoutRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    table = await BreakoutRoundTable.open(environment, AFRICAN_COUNTRIES.slice(0, 30));
  });
  afterAll(() => environment?.close());

  async function decide(title: string, paragraphCount: number, choice = "FOR"): Promise<string> {
    const { demo, itemId: agendaItemId } = table;
    const paragraphs = Array.from({ length: paragraphCount }, (_, index) => ({
      kind: "OPERATIVE",
      text: `Urges bureaus to answer requests within ${index + 20} days;`,
    }));
    const angola = await demo.delegate("ao");
    const input = { agendaItemId, title, paragraphs };
    const { id } = (await angola.mutate("proposeRecommendation", input, "recommendation { id }")).recommendation;
    const ballotId = await demo.openBallot(id);
    await demo.castVotes(ballotId, ["ao", "bf"], choice);
    await demo.closeBallot(ballotId);
    await demo.declareDecision(ballotId);
    return id;
  }

  async function rank(): Promise<void> {
    await table.openBreakout();
    const topicIds = [await table.createTopic("Training"), await table.createTopic("Database access")];
    await table.createTopic("Named by nobody");
    const rankingId = await openRanking(table.demo.chair, table.breakoutId, 2);
    await table.asDelegate("ao", "namePriorities", { rankingId, topicIds });
    await table.asDelegate("bf", "namePriorities", { rankingId, topicIds: [topicIds[0]] });
    await table.asChair("closeRanking", { rankingId });
  }

  it("shows what was agreed, and follows corrections and a reopening", async () => {
    const roundTableId = table.demo.id;
    const secretariat = await environment.client("demo-secretariat");
    await table.nextItem();
    await rank();
    const textId = await decide("Slow replies", 2);
    await decide("Stolen money", 9);
    await decide("Port checks", 1, "AGAINST");
    const { accessCode } = await table.demo.chair.mutate("openHallScreen", { roundTableId }, "accessCode");
    const { page: hall } = await table.visit(accessCode, { width: 1920, height: 1080 });
    const { page: phone } = await table.visit("demo-delegate-ao", { width: 360 });
    const pages = [hall, phone];

    await step("the hall and a phone show priorities, results and short texts", async () => {
      await table.asChair("closeRoundTable", { roundTableId });
      for (const page of pages) {
        await expectText(page, /What we agreed[^]*Slow replies\s+2 yes, 0 no, 0 abstentions[^]*within 21 days/);
        await expectText(page, /1\s+Training\s+2\s+2\s+Database access\s+1/);
        await expectText(page, /Texts not adopted\s+Port checks\s+Not decided[^]*Cybercrime units/);
        expect(await screenText(page)).not.toMatch(/Named by nobody|22 days/);
        await expectUsable(page, "the ending");
      }
    });

    await step("the phone opens a long text and downloads the report", async () => {
      await phone.getByText("Whole text").click();
      await expectText(phone, /within 28 days/);
      const button = phone.getByRole("button", { name: "Download the report" });
      const [file] = await Promise.all([phone.waitForEvent("download"), button.click()]);
      expect(file.suggestedFilename()).toBe("report-HNCB-15-AFR-en.pdf");
      const record = phone.getByRole("button", { name: "Internal record, not for circulation" });
      const [internal] = await Promise.all([phone.waitForEvent("download"), record.click()]);
      expect(internal.suggestedFilename()).toBe("internal-record-HNCB-15-AFR-en.pdf");
    });

    await step("a corrigendum reaches both", async () => {
      await issueCorrigendum(table.demo.chair, secretariat, textId, { words: ["20 days", "twenty days"] });
      for (const page of pages) await expectText(page, /Corrected after adoption[^]*twenty days/);
    });

    await step("after a reopening, the next ending has the new texts, on several pages of the hall", async () => {
      await change(secretariat, "reopenRoundTable", { roundTableId, reason: "Closed too early." });
      for (const page of pages) await page.getByText("What we agreed").first().waitFor({ state: "detached" });
      await table.asChair("resumeRoundTable", { roundTableId });
      await table.demo.checkIn(AFRICAN_COUNTRIES.slice(0, 30));
      await table.asChair("takeUpAgendaItem", { agendaItemId: table.itemId });
      for (const title of ["Border posts", "Help for victims"]) await decide(title, 6);
      await table.asChair("closeRoundTable", { roundTableId });
      for (const page of pages) await expectText(page, /What we agreed[^]*Help for victims/);
      await expectText(hall, /Page \d of \d/);
    });

    await step("a plenary that adopted nothing shows the priorities of the regions", async () => {
      const plenary = await loadPlenary(environment);
      await openSitting(plenary);
      await plenary.mutateAsChair("closeRoundTable", { roundTableId: plenary.id });
      for (const code of ["demo-observer", "demo-delegate-zm"]) {
        const { page } = await environment.visit(code, `/table/${plenary.id}`);
        await expectText(page, /No text was adopted/);
        await expectText(page, /The priorities of the regions\D+1\s[^]*Biometric checks/);
      }
    });
  });

  it("names the regions of each text, and the hall shows topics and words in all its languages", async () => {
    const meeting = await openMeeting(environment.server, "KE FR", { workingLanguages: ["EN", "FR"] });
    const { chair, heads, roundTableId, agendaItemId } = meeting;
    const { AFRICA: africa, EUROPE: europe } = await split(chair, agendaItemId);
    const { topicIds } = await rankInRegion(chair, heads["KE"]!, africa!, ["Training", "Money"]);
    await change(chair, "renameIdeaTopic", { topicId: topicIds[0], locale: "FR", title: "Formation" });
    const [topicId] = (await rankInRegion(chair, heads["FR"]!, europe!, ["Money", "Fuel"])).topicIds;
    for (const [locale, words] of Object.entries({ EN: "Too little money. ", FR: "Trop peu de moyens. " }))
      await change(chair, "renameIdeaTopic", { topicId, locale, title: words.repeat(8).trim() });
    await adoptInRegion(chair, heads["KE"]!, africa!, "Ports");
    await adoptInRegion(chair, heads["FR"]!, europe!, "Ports");
    await bringBack(chair, agendaItemId);
    const recommendationId = await mergeTexts(
      chair,
      agendaItemId,
      await textsTitled(chair, roundTableId, "Ports"),
      "Ports",
    );
    const french = { locale: "FR", title: "Contrôles", text: "Exhorte les membres à contrôler les voitures." };
    await change(chair, "fileTranslation", { recommendationId, expectedVersion: 1, isConformed: true, ...french });
    await decideText(chair, recommendationId);
    const { accessCode } = await change(chair, "openHallScreen", { roundTableId }, "accessCode");
    await change(chair, "closeRoundTable", { roundTableId });

    const { page: laptop } = await environment.visit(meeting.accessCode, `/table/${roundTableId}`);
    await expectText(laptop, /Ports\s+By consensus\s+From: \W?Africa\W+and\W+Europe/);
    const { page: hall } = await environment.visit(accessCode, `/table/${roundTableId}`, { width: 1920, height: 1080 });
    await expectText(hall, /Training\s+Formation[^]*Too little money/);
    expect(await screenText(hall)).not.toMatch(/Trop peu|Les régions/);
    await expectText(hall, /From: \W?Africa, Europe[^]*Afrique, Europe[^]*Urges members[^]*Exhorte les membres/);
  });
});
