// Covers: domain/conference/ domain/conference-import/ pages/secretariat/new-conference/ pages/secretariat/set-up/
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { pdfWords } from "../support/file-contents.js";
import { openServer, type OpenServer } from "../support/server.js";
import { step } from "../support/step.js";
import { exampleWith } from "../unit/conference-file.example.js";
import { openDeskPage } from "./desk-navigation.js";
import {
  type Browsers,
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectTexts,
  expectValue,
  openBrowsers,
} from "./environment.js";

const EXAMPLE = JSON.parse(readFileSync(new URL("../../data/example-conference.json", import.meta.url), "utf8"));

describeInBrowser("the set-up of a conference", () => {
  let server: OpenServer;
  let browsers: Browsers;
  beforeAll(async () => {
    server = await openServer();
    browsers = await openBrowsers(new URL(server.url).origin);
  });
  afterAll(() => browsers?.close());
  afterAll(() => server?.close());

  const press = (page: Page, name: string | RegExp): Promise<void> => page.getByRole("button", { name }).click();

  it("leads from a pasted list with regions to accepted credentials and printed badges", async () => {
    const { page } = await browsers.visit(server.adminCode, "/conference/new", { language: "en" });
    await step("the form starts empty", async () => {
      await expectValue(() => page.getByRole("radio", { name: /Start empty/ }).isChecked(), true);
      await page.getByLabel("Title", { exact: true }).fill("Lakes Commission");
      await page.getByLabel("City", { exact: true }).fill("Kigali");
      await page.getByLabel("Code", { exact: true }).fill("lakes");
      await page.getByLabel("French", { exact: true }).check();
      await press(page, "Continue to delegations");
      await page.getByText("No regions").click();
      await press(page, "Add a region");
      await page.getByLabel("Name of region 1").fill("Great Lakes");
    });

    await step("no pasted name is guessed or lost", async () => {
      await page
        .getByLabel("List of countries")
        .fill("1. Rwanda\n2. Ouganda, KE\n3. Congo\n4. Tansania\n5. Nile Forum\nTotal");
      await page.getByLabel("Put them into the region").selectOption("Great Lakes");
      await press(page, "Continue to round tables");
      await page.getByText("Press “Add these countries” first").waitFor();
      await press(page, "Add these countries");
      await page.getByText("Added: 3. Not clear: 4.").waitFor();
      await press(page, "Continue to round tables");
      await expectValue(() => page.evaluate("document.activeElement.dataset.path"), "/unclearNames");
      await expectAccessible(page, "questions about a list of countries");
      await page.setViewportSize({ width: 360, height: 800 });
      await expectNoSidewaysScroll(page, "questions about a list of countries");
      await page.setViewportSize({ width: 1280, height: 800 });
      await press(page, "Add Democratic Republic of the Congo");
      await page
        .getByRole("group", { name: /Tansania/ })
        .getByLabel("Country")
        .selectOption("TZ");
      await press(page, "Add United Republic of Tanzania");
      await page.getByRole("group", { name: /Total/ }).getByRole("button", { name: "Leave it out" }).click();
      await press(page, "Add it as an observer organisation");
      const names = ["Democratic Republic of the Congo", "Kenya", "Nile Forum", "Rwanda", "Uganda"];
      await expectTexts(page.locator(".form-delegations bdi"), [...names, "United Republic of Tanzania"]);
      await expectText(page.getByLabel("Region of United Republic of Tanzania").locator(":checked"), "Great Lakes");
      await page.getByLabel("Examine credentials").check();
      await press(page, "Continue to round tables");
      await page.locator("summary", { hasText: /Great Lakes.*no agenda yet/ }).click();
      await press(page, "Remove this round table Great Lakes");
    });

    await step("a warning leads to its field, and after the import to its page", async () => {
      await page.getByRole("navigation", { name: "Steps" }).getByRole("button", { name: "Check and create" }).click();
      await page.getByText("No agenda yet: Plenary.").waitFor();
      await press(page, "Go to: Round tables");
      await expectValue(() => page.evaluate("document.activeElement.dataset.path"), "/roundTables/0/agenda");
      await page.getByRole("navigation", { name: "Steps" }).getByRole("button", { name: "Check and create" }).click();
      await press(page, "Create the conference");
      await page.getByText("Delegations without delegates: 6.").waitFor();
      await expectAccessible(page, "the page after the import");
      await press(page, "Go to: Overview");
      await page.getByText("5 countries, no people yet").waitFor();
      await page.getByRole("link", { name: "Plan the sittings" }).click();
      await page.getByRole("button", { name: "Set a time: Plenary" }).waitFor();
      await page.goBack();
    });

    await step("the secretariat accepts the delegations that have a head, except one", async () => {
      const { conferenceSummaries } = (await (await server.administrator()).send(SUMMARIES)).data;
      const input = { conferenceId: conferenceSummaries.nodes[0].conferenceId };
      const { accessCode } = await (await server.administrator()).mutate("continueAsSecretariat", input, "accessCode");
      const rows = ["CD", "KE", "RW", "UG"].map((country) => ({
        country,
        name: `Head of ${country}`,
        function: "HEAD",
      }));
      await (await server.signIn(accessCode as string)).mutate("enrolDelegates", { ...input, rows, dryRun: false });
      await page.reload();
      await press(page, "Accept credentials");
      await page.getByText(/need a head .*: 2, among them United Republic of Tanzania and Nile Forum/).waitFor();
      await page.getByLabel("Uganda").uncheck();
      await expectAccessible(page, "the dialog for many credentials");
      await press(page, "Accept 3 delegations");
      await page.getByText("3 of 5 examined").waitFor();
    });

    await step("a printed badge is in English and French, and has its code only on the lower half", async () => {
      await page.getByText("None printed").waitFor();
      await page.getByRole("link", { name: "Print badges" }).last().click();
      await page.getByText(/address http:..127.0.0.1:\d+, which no phone can open/).waitFor();
      await press(page, "New badge Head of CD");
      await expectText(
        page.locator(".badge-front"),
        /the Congo\s+République démocratique du Congo\s+Head of delegation\s+Chef de/,
      );
      expect(await page.locator(".badge").innerText()).not.toMatch(/[\u0600-\u06ff]|Jefe/);
      await page.locator(".badge-slip .qr").waitFor();
      await expectCount(page.locator(".badge-front .qr"), 0);
      const code = await page.locator(".badge-code").innerText();
      const words = pdfWords(await page.pdf({ preferCSSPageSize: true }));
      const halfOf = (text: string): number => Math.floor(words.find((word) => word.text.includes(text))!.top / HALF);
      expect(["Lakes", "Chef", code.slice(0, 9), new URL(server.url).host, "détacher"].map(halfOf)).toEqual([
        0, 0, 1, 1, 1,
      ]);
      const [badge] = await server.sql(`SELECT (c.expires_at AT TIME ZONE 'UTC')::date - f.ends_on AS days
        FROM access_code c JOIN account a ON a.id = c.account_id JOIN conference f ON f.id = a.conference_id
        WHERE a.display_name = 'Head of CD'`);
      expect(badge).toEqual({ days: 15 }); // until the end of the 14th day after the conference
      await press(page, "Done: hide the codes");
    });

    await step("the creator comes back from the administrator's home", async () => {
      const { page: later } = await browsers.visit(server.adminCode, "/");
      await later.getByText("LAKES/1").waitFor();
      await expectAccessible(later, "the administrator's home");
      await press(later, "Go on as the secretariat Lakes Commission");
      await later.getByText("3 of 5 examined").waitFor();
      await openDeskPage(later, "People", "Delegations");
      await press(later, "Uganda");
      await press(later, "Appoint myself credentials officer");
      await later.getByRole("button", { name: "Reject" }).waitFor();
    });
  });

  it("refuses a conference file that is not UTF-8, and leads from the warnings of one that is", async () => {
    const { page } = await browsers.visit(server.adminCode, "/conference/new/file");
    const text = JSON.stringify({ ...EXAMPLE, conference: { ...EXAMPLE.conference, city: "Genève" } });
    const choose = (name: string, buffer: Buffer): Promise<void> =>
      page.getByLabel("Conference file (JSON)").setInputFiles({ name, mimeType: "application/json", buffer });
    for (const encoding of ["latin1", "utf16le"] as const) {
      await choose(`${encoding}.json`, Buffer.from('{"conference":{"city":"Genève"}}', encoding));
      await page.getByText(`${encoding}.json is not UTF-8`).waitFor();
    }
    await choose("utf8.json", Buffer.from(`\ufeff${text}`));
    await page.getByText("Genève").waitFor();
    await page.getByText("After loading, a button leads to “Conference and rules”.").waitFor();
    await press(page, "Load it");
    await press(page, "Go to: Conference and rules");
    await step("a set-up form says what a check of the file would say", async () => {
      await press(page, "Edit the details");
      await page.getByLabel("City", { exact: true }).fill("Ge\tnève");
      await page.getByRole("dialog").locator("[type=submit]").click();
      await page.getByText(/^The text must be on one line.* U\+0009 in line 1, column 3\.$/).waitFor();
      await press(page, "Cancel");
    });
    await page.locator(".structure-entry").first().click();
    await page.getByRole("button", { name: /^Chair, vice-chairs/ }).waitFor();
  });

  it("explains the problems and warnings of a conference file in Arabic, with their details", async () => {
    const { page } = await browsers.visit(server.adminCode, "/conference/new/file", { language: "ar" });
    const choose = (text: string): Promise<void> =>
      page
        .locator("[type=file]")
        .setInputFiles({ name: "a.json", mimeType: "application/json", buffer: Buffer.from(text) });
    const expectSentence = (sentence: string | RegExp): Promise<void> => page.getByText(sentence).waitFor();
    await choose('{\n  "format": }');
    await expectSentence('السطر \u20682\u2069، العمود \u206813\u2069: المتوقع قيمة، والموجود \u2068"}"\u2069.');
    await choose(exampleWith(["/conference/number", 0], ["/state", "OPEN"]));
    await expectSentence("يجب ألا تقل هذه القيمة عن \u20681\u2069.");
    await expectSentence(/"PLANNED".، ."IN_SESSION". أو ."CLOSED"/);
    expect(await page.locator(".problems").innerText()).not.toContain("This ");
    const text = { title: "Water", texts: { en: "1. Urges.\n\n4. Decides." }, proposedBy: EXAMPLE.delegations[0].ref };
    await choose(exampleWith(["/roundTables/0/agenda/0/recommendations", [text]]));
    await expectSentence(/Water.*السطر 3:.*4\..*2\./);
  });

  it("offers a practice copy of a file whose edition exists", async () => {
    const file = { ...EXAMPLE, series: { ...EXAMPLE.series, code: "TWICE" } };
    const buffer = Buffer.from(JSON.stringify(file));
    await (await server.signIn(server.adminCode)).mutate("importConference", { file: buffer.toString() });
    const { page } = await browsers.visit(server.adminCode, "/conference/new/file");
    await page
      .getByLabel("Conference file (JSON)")
      .setInputFiles({ name: "a.json", mimeType: "application/json", buffer });
    await page.getByText(/TWICE has conference number \d+ already/).waitFor();
    await expectAccessible(page, "a file whose edition exists");
    await press(page, "Make a practice copy instead");
    await press(page, "Load it");
    await page.getByText(`You can run “Practice copy: ${EXAMPLE.conference.title}”`).waitFor();
  });
});

const SUMMARIES = "{ conferenceSummaries { nodes { conferenceId } } }";
/** The height of half a badge in a PDF: 74 mm in points. */
const HALF = (74 / 25.4) * 72;
