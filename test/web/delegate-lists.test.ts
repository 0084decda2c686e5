// Covers: domain/accreditation/ pages/secretariat/
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { unzipSync, zipSync } from "fflate";
import type { Page } from "playwright-core";
import { change } from "../support/structure.js";
import { withHiddenSheet, workbookOf } from "../support/workbooks.js";
import { describeInBrowser, expectAccessible, openEnvironment, type TestEnvironment } from "./environment.js";

const HEADINGS = ["Country", "Name", "Function", "E-mail"];
const choose = (page: Page, buffer: Buffer): Promise<void> =>
  page.locator("input[type=file]").setInputFiles({ name: "list.xlsx", mimeType: "application/octet-stream", buffer });
const press = (page: Page, name: string | RegExp): Promise<void> => page.getByRole("button", { name }).click();

describeInBrowser("the secretariat page: lists of delegates in workbooks", () => {
  let environment: TestEnvironment;
  let conferenceId: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    const secretariat = await environment.client("demo-secretariat");
    const { data } = await secretariat.send("{ conferences(first: 10) { edges { node { id number } } } }");
    conferenceId = data.conferences.edges.find((edge: any) => edge.node.number === 15).node.id;
  });
  afterAll(() => environment?.close());

  const open = (language: "en" | "fr" | "es" | "ar" = "en") =>
    environment.visit("demo-secretariat", `/conference/${conferenceId}/list`, { language });

  it.each(["en", "fr", "es", "ar"] as const)(
    "offers a sample in %s that it reads without a question",
    async (language) => {
      const { page, context } = await open(language);
      const download = page.waitForEvent("download");
      await page.locator("main p > button").click();
      await choose(page, readFileSync(await (await download).path()));
      await page.locator("tr[data-action=ADD]").nth(2).waitFor();
      const cells = await page.locator("tbody td").allInnerTexts();
      expect(cells.map((cell) => cell.trim())).toContain("person3@example.org");
      expect(cells).not.toContain("");
      await context.close();
    },
  );

  it("asks for the sheets, leaves out pictures, and undoes a new head and new addresses", async () => {
    const { page, context } = await open();
    const head = "Head of NCB, Zambia";
    await choose(page, await workbookOf({ List: [HEADINGS, ["Zambia", head, "Head", "old@example.org"]] }));
    await press(page, "Carry out 1 change");
    await page.getByText("Done: added 0, changed 1").waitFor();
    const other = [HEADINGS, ["Fiji", "Not Coming", "Delegate"]];
    const confirmed = [
      HEADINGS,
      ["Zambia", head, "Adviser", "new@example.org"],
      ["Zambia", "Ada Banda", "Head", "ada@example.org"],
    ];
    const files = unzipSync(
      withHiddenSheet(await workbookOf({ Confirmed: confirmed, Cancelled: other, Old: other }), "Old"),
    );
    await choose(page, Buffer.from(zipSync({ ...files, "xl/media/emblem.png": randomBytes(3_000_000) }, { level: 0 })));
    await page.getByLabel("Cancelled").uncheck();
    expect(await page.getByLabel("Old (hidden)").isChecked()).toBe(false);
    await press(page, "Continue");
    await page.getByText("instead of old@example.org").waitFor();
    await expectAccessible(page, "a workbook with several sheets");
    await press(page, "Carry out 2 changes");
    await press(page, /^Undo/);
    await page.getByText("Undone: 2. Not possible any more: 0.").waitFor();
    const contacts = await environment.server.sql(
      `SELECT address, function FROM contact JOIN delegate USING (participation_id)
       WHERE address IN ('old@example.org', 'new@example.org', 'ada@example.org')`,
    );
    expect(contacts).toEqual([{ address: "old@example.org", function: "HEAD" }]);
    await context.close();
  });

  it("reports a similar name and a placeholder, enrols the name that the user confirms, and warns of an anonymised person", async () => {
    const { page, context } = await open();
    const people = ["René Koné", "Rene Kone", "TBC"].map((name) => ["Fiji", name, "Adviser"]);
    await choose(page, await workbookOf({ List: [HEADINGS, ...people] }));
    await page.getByText(/The list has this person in line .?2.? already/).waitFor();
    await page.getByLabel(/The name is right.*Rene Kone/).check();
    await expectAccessible(page, "a list with a confirmed name");
    await press(page, "Carry out 2 changes");
    await page.getByText("Done: added 2").waitFor();
    await press(page, /^Undo/);
    await page.getByText("Undone: 2. Not possible any more: 0.").waitFor();

    const secretariat = await environment.client("demo-secretariat");
    const input = {
      conferenceId,
      rows: [{ country: "Fiji", name: "Ada Naivalu", function: "ADVISER" }],
      dryRun: false,
    };
    const { rows } = await change(secretariat, "enrolDelegates", input, "rows { delegate { participation { id } } }");
    await change(secretariat, "anonymisePerson", { participationId: rows[0].delegate.participation.id });
    await page.reload();
    await choose(page, await workbookOf({ List: [HEADINGS, ["Fiji", "[anonymised]", "Adviser"]] }));
    await page.getByText(/Read the warning in these lines first: .?2/).waitFor();
    await page.getByRole("cell", { name: /brings back a person who was anonymised/ }).waitFor();
    await expectAccessible(page, "a list with a warning");
    await context.close();
  });

  it("enrols 5,000 people with progress, and goes on after a lost request", async () => {
    const secretariat = await environment.client("demo-secretariat");
    const query = "query ($id: ID!) { conference(id: $id) { delegations { country { code } } } }";
    const { data } = await secretariat.send(query, { id: conferenceId });
    const codes: string[] = data.conference.delegations.flatMap(({ country }: any) => country?.code ?? []);
    const people = Array.from({ length: 5_000 }, (_, index) => [
      codes[index % codes.length]!,
      `Person ${index}`,
      "Adviser",
      `p${index}@example.org`,
    ]);
    const { page, context } = await open();
    await choose(page, await workbookOf({ List: [HEADINGS, ...people] }));
    await page.getByText(/This list would add 5,?000,/).waitFor({ timeout: 60_000 });
    let parts = 0;
    await page.route("**/graphql", async (route) => {
      if (!route.request().postData()?.includes('"dryRun":false') || (parts += 1) !== 2) return route.continue();
      await page.getByRole("progressbar", { name: /^Lines done: \d{3} of 5,000/ }).waitFor();
      return route.abort();
    });
    await press(page, "Carry out 5,000 changes");
    await page.getByText(/Changes carried out so far: \d{3}\./).waitFor();
    await press(page, /^Carry out 4,\d{3} changes/);
    await page.getByText(/Done: added 5,?000,/).waitFor({ timeout: 60_000 });
    expect(await environment.server.sql("SELECT count(*)::int FROM contact WHERE address ~ '^p\\d+@'")).toEqual([
      { count: 5_000 },
    ]);
    await context.close();
  });
});
