// Covers: features/programme/ features/presentation/ pages/secretariat/programme/ pages/files/slides pages/delegate/agenda
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";
import { DemoProgramme, nextMorning } from "./demo-programme.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { addSpeakerAndSlides, chooseSlides, SLIDES, unfoldSitting } from "./programme-page.js";

const PHONE = { width: 360, height: 740 };
const PRESENTED = /How markets move money\.\s+Mei Lin Contoh\s+Innovation Centre\s+Slides\s+PDF, 0\.1 MB, in Spanish/;

async function expectUsable(page: Page, name: string): Promise<void> {
  await expectAccessible(page, name);
  await expectNoSidewaysScroll(page, name);
}

describeInBrowser("speakers and slides", () => {
  let environment: TestEnvironment;
  let programme: DemoProgramme;
  beforeAll(async () => {
    environment = await openEnvironment();
    programme = await DemoProgramme.open(environment, nextMorning() + 48 * 3_600_000);
  });
  afterAll(() => environment?.close());

  it("get from the secretariat to the programme, the agenda, the files and the ending of a panel", async () => {
    const { secretariat, conferenceId } = programme;
    const createPanel = async (title: string, more = {}): Promise<string> =>
      (await change(secretariat, "createRoundTable", { conferenceId, title, ...more }, "roundTable { id }")).roundTable
        .id;
    const darknet = await createPanel("Darknet", { titleTranslations: [{ locale: "AR", text: "الشبكة الخفية" }] });
    const borders = await createPanel("Borders");
    await createPanel("Ports");
    for (const title of ["Welcome", "Biometrics"])
      await change(secretariat, "addAgendaItem", { roundTableId: borders, title, kind: "INFORMATION" });
    const at = (hour: number) => ({ startsAt: programme.at(hour), endsAt: programme.at(hour + 1), room: "Auditorium" });
    await programme.change(
      { roundTableId: darknet, ...at(1) },
      { roundTableId: borders, ...at(3) },
      { roundTableId: borders, ...at(27) },
    );
    const day = `${programme.path}?day=${programme.at(1).slice(0, 10)}`;
    const { page: desk } = await environment.visit("demo-secretariat", `${programme.path}/speakers`, PHONE);
    const filled = desk.locator("main .is-main");

    await step("the filled button leads through the panels, with or without an agenda, to the overview", async () => {
      await expectText(desk.locator("main header"), /Speakers: Darknet\s+2 more panels need speakers/);
      await filled.click();
      await desk.getByText("Write the name of speaker 1.").waitFor();
      await expectUsable(desk, "the speakers of a panel");
      await addSpeakerAndSlides(desk, { abstract: "How markets move money.", language: "Spanish" });
      await desk.getByLabel("Agenda item").selectOption({ label: "Biometrics" });
      await desk.getByLabel("Speaker 1: name").fill("Inés Ejemplo");
      await desk.keyboard.press("Enter");
      await desk.getByText("Saved: Inés Ejemplo.").waitFor();
      await desk.reload();
      await chooseSlides(desk, "French", { ...SLIDES, buffer: Buffer.from("no PDF") });
      await desk.getByText("The file was not accepted.").waitFor();
      await chooseSlides(desk, "Arabic");
      await desk.getByRole("button", { name: "Remove … Arabic" }).click();
      await expectUsable(desk, "the slides of a panel");
      await desk.getByRole("button", { name: "Remove the slides" }).click();
      await desk.getByRole("button", { name: "Choose a PDF … Arabic" }).waitFor();
      await expectText(filled, "Next panel: Ports");
      await filled.click();
      await desk.getByRole("link", { name: "Later" }).click();
      await desk.waitForURL(`**/conference/${conferenceId}`);
      const { agendaItems } = await read(secretariat, "roundTable", darknet, "agendaItems { title(locale: AR) }");
      expect(agendaItems).toEqual([{ title: "الشبكة الخفية" }]);
    });

    const { page: phone } = await environment.visit("demo-delegate-zm", day, PHONE);
    await step("a delegate unfolds a sitting by keyboard, and downloads slides and the programme", async () => {
      await phone.getByRole("button", { name: "Darknet" }).press("Enter");
      await expectText(phone.locator(".sitting").first(), PRESENTED);
      const slides = phone.waitForEvent("download");
      for (const key of ["Tab", "Enter"]) await phone.keyboard.press(key);
      expect((await slides).suggestedFilename()).toBe("Darknet (es).pdf");
      const file = phone.waitForEvent("download");
      await phone.getByRole("button", { name: "Programme as PDF" }).click();
      expect((await file).suggestedFilename()).toBe("programme-HNCB-15-en.pdf");
      await expectText(await unfoldSitting(phone, "Borders"), /in this sitting or another:[^]*Welcome[^]*Inés Ejemplo/);
      await expectUsable(phone, "an unfolded programme");
    });

    await step("a change on the secretariat's programme reaches the open page", async () => {
      const { page } = await environment.visit("demo-secretariat", day);
      const row = await unfoldSitting(page, "Borders");
      await row.getByRole("button", { name: "Speakers and slides … Welcome" }).click();
      await page.getByLabel("Speaker 1: office").fill("Mayor");
      await page.getByRole("button", { name: "Save the presentation" }).click();
      await page.getByText("Write the name of speaker 1.").waitFor();
      await page.getByLabel("Speaker 1: name").fill("Ben Example");
      await page.getByRole("button", { name: "Save the presentation" }).click();
      await page.getByText("The presentation is saved.").waitFor();
      await expectUsable(page, "the dialog of a presentation");
      await page.getByRole("button", { name: "Close" }).click();
      for (const shown of [row, phone]) await shown.getByText("Ben Example").waitFor();
      await page.setViewportSize({ width: 1366, height: 1400 }); // otherwise the header covers buttons
      await expectUsable(page, "the editor with speakers");

      await page.getByRole("button", { name: "Time not set yet" }).click();
      await page.getByRole("button", { name: "Set a time Ports" }).click();
      await page.getByLabel("From").fill("23:00");
      await page.getByRole("button", { name: "Add to the changes" }).click();
      await expectText(page.locator(".sitting").last(), /23:00\s+Ports[^]*Not saved/);
      await expectCount(page.getByRole("button", { name: "Time not set yet" }), 0);
    });

    await step("a correction that was begun stays with its item", async () => {
      await desk.goto(`${environment.origin}/en${programme.path}/speakers?table=${borders}`);
      await desk.getByRole("button", { name: "Change the speakers" }).click();
      await desk.getByLabel("Speaker 1: name").fill("Benjamin Example");
      await desk.getByLabel("Agenda item").selectOption({ label: "Biometrics" });
      await expectValue(() => desk.getByLabel("Speaker 1: name").inputValue(), "Inés Ejemplo");
    });

    await step("it reads in Arabic, and the slides are among the files", async () => {
      const { page } = await environment.visit("demo-delegate-zm", day, { ...PHONE, language: "ar" });
      await (await unfoldSitting(page, "الشبكة الخفية")).getByText("Mei Lin Contoh").waitFor();
      await expectUsable(page, "the programme in Arabic");
      await phone.goto(`${environment.origin}/en/conference/${conferenceId}/files#slides`);
      await expectText(phone.locator(".files-slides"), /Darknet\s+Mei Lin Contoh\s+Slides\s+PDF, 0\.1 MB, in Spanish/);
      await expectValue(() => phone.evaluate("document.activeElement.id"), "slides");
      await expectCount(phone.getByRole("button", { name: "Download as DOCX: Programme" }), 1);
      await expectUsable(phone, "the files");
    });

    await step("the round table shows them before its day and in its agenda, and ends with them", async () => {
      await phone.goto(`${environment.origin}/en/table/${darknet}`);
      await expectText(phone.locator(".coming"), PRESENTED);
      await expectUsable(phone, "a coming panel");
      await phone
        .getByRole("button", { name: "Agenda" })
        .or(phone.getByRole("tab", { name: "Agenda" }))
        .click();
      await expectText(phone.locator(".agenda"), PRESENTED);
      expect(await phone.locator(".agenda").innerText()).not.toMatch(/Propose a text|Pending/);
      await expectUsable(phone, "the agenda of a panel");
      const { seats } = await read(secretariat, "roundTable", darknet, "seats { delegation { id } }");
      const entries = seats.map(({ delegation }) => ({ delegationId: delegation.id, isPresent: true }));
      await change(secretariat, "callAttendance", { roundTableId: darknet, entries });
      for (const name of ["openRoundTable", "closeRoundTable"])
        await change(secretariat, name, { roundTableId: darknet });
      const { page } = await environment.visit("demo-delegate-ke", `/table/${darknet}`, PHONE);
      await expectText(page.locator(".ending"), PRESENTED);
      expect(await page.locator(".ending").innerText()).toMatch(/^What was presented(?![^]*adopted)/i);
      await expectUsable(page, "the ending of a panel");
    });
  }, 240_000);
});
