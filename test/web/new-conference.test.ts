// Covers: domain/conference-import/ pages/secretariat/new-conference/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { openServer, type OpenServer } from "../support/server.js";
import { openDeskPage } from "./desk-navigation.js";
import {
  type Browsers,
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  openBrowsers,
} from "./environment.js";
import { createConference } from "./new-conference-page.js";

const LIST = ["Country,Name,Function", "Zambia,Chanda Mulenga,Head", "Kenya,Wanjiru Kamau,Head"].join("\n");

/** Runs in the page. Returns the fields and warnings that lie under the button that continues, at the top of the page. */
const COVERED_BY_BUTTON = `{
  scrollTo(0, 0);
  const button = document.querySelector(".making-next").getBoundingClientRect();
  const isCovered = ({ top, bottom }) => top < button.bottom && bottom > button.top;
  [...document.querySelectorAll(".making-form > :not(.making-next)")]
    .filter((part) => isCovered(part.getBoundingClientRect()))
    .map((part) => part.innerText);
}`;

/** Everything that a secretariat does before a conference, on a server whose database has none. */
describeInBrowser("a new conference", () => {
  let server: OpenServer;
  let browsers: Browsers;
  let administrator: Page;
  let secretariat: Page;
  let codes: string[];
  beforeAll(async () => {
    server = await openServer();
    browsers = await openBrowsers(new URL(server.url).origin);
    administrator = (await browsers.visit(server.adminCode, "/")).page;
  });
  afterAll(() => browsers?.close());
  afterAll(() => server?.close());

  const proceed = (to: string): Promise<void> =>
    administrator.getByRole("button", { name: `Continue to ${to}` }).click();
  const openStep = (name: string): Promise<void> =>
    administrator.getByRole("navigation", { name: "Steps" }).getByRole("button", { name }).click();
  /** Signs in by typing an access code. */
  const signIn = async (code: string): Promise<Page> => {
    const { page } = await browsers.visit("", "/");
    await page.getByLabel("Access code").fill(code);
    await page.getByRole("button", { name: "Sign in" }).click();
    return page;
  };

  it("shows an administrator which fields are missing, and keeps what was typed after a reload", async () => {
    await administrator.getByRole("link", { name: "Create a conference" }).click();
    await administrator.getByRole("radio", { name: /A template/ }).check();
    await administrator.getByLabel("Title", { exact: true }).fill("Meeting on Borders");
    await administrator.getByLabel("Code", { exact: true }).fill("border");
    await administrator.getByText("The title in other languages").click();
    await administrator.getByLabel("In French").fill("Réunion sur les frontières");
    await proceed("delegations");
    const city = administrator.getByLabel("City", { exact: true });
    await administrator.getByText("Please fill this in.").waitFor();
    await expectValue(() => city.getAttribute("aria-invalid"), "true");
    await expectValue(() => city.evaluate("document.activeElement.dataset.path"), "/conference/city");
    await expectAccessible(administrator, "the first step with a problem");
    const zone = administrator.getByLabel("Time zone");
    for (const [typed, suggested] of [
      ["Lima", "America/Lima"],
      ["Limassol", "Europe/Paris"],
      ["geneve, Suisse", "Europe/Zurich"],
    ]) {
      await city.fill(typed!);
      await expectValue(() => zone.inputValue(), suggested);
    }
    await zone.selectOption("Africa/Maputo");
    await city.fill("Lusaka");
    const first = administrator.getByLabel("First day");
    const day = await first.inputValue();
    await first.focus();
    // Month, day and year, with a digit too many. The field reports each digit.
    await administrator.keyboard.type("041120270");
    await expectValue(() => first.inputValue(), "20270-04-11");
    await first.fill(day);
    await administrator.reload();
    await expectValue(() => administrator.getByLabel("Title", { exact: true }).inputValue(), "Meeting on Borders");
    await proceed("delegations");
  });

  it("lets the administrator change delegations, round tables, agendas and rules", async () => {
    await administrator.getByRole("heading", { name: "Delegations" }).waitFor();
    await administrator.getByLabel("Search").fill("zambia");
    const zambia = administrator.getByLabel("Region of Zambia");
    await expectValue(() => zambia.inputValue(), "AFRICA");
    await administrator.getByText("5 regions and their names").click();
    await administrator.getByRole("button", { name: "Remove Africa" }).click();
    await administrator.getByText("The round table of the region is removed too (no agenda yet).").waitFor();
    await administrator.getByRole("dialog").getByRole("button", { name: "Back" }).click();
    await expectValue(() => zambia.inputValue(), "AFRICA");
    await expectAccessible(administrator, "the delegations of a new conference");
    await administrator.locator("summary", { hasText: "Add a delegation" }).click();
    await administrator.getByLabel("Organisation, as an observer").fill("Customs Union");
    await administrator.getByRole("button", { name: "Add the organisation" }).click();
    await proceed("round tables");
    await administrator.getByRole("heading", { name: "Round tables" }).waitFor();
    const africa = administrator.locator("details", { hasText: "Africa" }).first();
    await africa.locator("summary").click();
    for (const title of ["Databases at borders", "Mobile teams"]) {
      await africa.getByRole("button", { name: "Add an item" }).click();
      await administrator.keyboard.type(title);
    }
    await africa.getByRole("button", { name: "Move up: Item 2" }).click();
    await expectValue(() => africa.getByLabel("Item 1", { exact: true }).inputValue(), "Mobile teams");
    await administrator.getByRole("button", { name: "Panel", exact: true }).click();
    const panel = administrator.locator("details", { hasText: "Panel" });
    await panel.getByLabel("All members have a seat").uncheck();
    for (const name of ["Angola", "Peru", "Customs Union"]) await panel.getByLabel(name).check();
    await expectAccessible(administrator, "the round tables of a new conference");
    await proceed("rules");
    await administrator.getByLabel(/By consensus first/).check();
    await expectAccessible(administrator, "the rules of a new conference");
    await proceed("the check");
    await administrator.getByRole("heading", { name: "Check and create" }).waitFor();
  });

  it("leads from a problem in the last step to its field", async () => {
    await openStep("Conference");
    await administrator.getByLabel("Last day").fill("2020-01-01");
    await openStep("Check and create");
    await administrator.getByRole("button", { name: "Go to: Conference" }).first().click();
    const last = administrator.getByLabel("Last day");
    await expectValue(() => last.getAttribute("aria-invalid"), "true");
    await last.fill(await administrator.getByLabel("First day").inputValue());
    // The round tables were planned for the second and third day.
    await openStep("Check and create");
    await administrator.getByRole("button", { name: "Go to: Round tables" }).first().waitFor();
    await openStep("Conference");
    const [year, month, day] = (await administrator.getByLabel("First day").inputValue()).split("-").map(Number);
    await last.fill(new Date(Date.UTC(year!, month! - 1, day! + 2)).toISOString().slice(0, 10));
    await openStep("Check and create");
    await administrator.getByText(/Delegations: 195\..*Agenda items: 2\./).waitFor();
    await administrator.getByText("All times are in the time zone Africa/Maputo.").waitFor();
    await expectAccessible(administrator, "the last step");
    await administrator.setViewportSize({ width: 360, height: 800 });
    await expectNoSidewaysScroll(administrator, "the last step");
  });

  it("creates the conference and shows the badge of its secretariat", async () => {
    await administrator.getByRole("button", { name: "Create the conference" }).click();
    await administrator.getByRole("button", { name: "Hand over" }).click();
    await administrator.getByText("Give this badge to the secretariat").waitFor();
    secretariat = await signIn(await administrator.locator(".badge-code").innerText());
    await secretariat.getByRole("list", { name: "Preparation" }).waitFor();
    const seats = await server.sql(`SELECT coalesce(d.country_code, d.organisation) AS name FROM seat s
      JOIN round_table t ON t.id = s.round_table_id AND t.kind = 'PANEL' JOIN delegation d ON d.id = s.delegation_id ORDER BY 1`);
    expect(seats.map(({ name }) => name)).toEqual(["AO", "Customs Union", "PE"]);
    const titles = await server.sql("SELECT title_translations AS titles FROM conference");
    expect(titles).toEqual([{ titles: { fr: "Réunion sur les frontières" } }]);
  });

  it("lets the secretariat enrol two delegations from a list and issue their badges", async () => {
    await openDeskPage(secretariat, "People", "Import a list");
    const list = { name: "list.csv", mimeType: "text/csv", buffer: Buffer.from(LIST) };
    await secretariat.getByLabel("List (Excel or CSV)").setInputFiles(list);
    await secretariat.getByRole("button", { name: "Carry out 2 changes" }).click();
    await secretariat.getByText("Done: added 2").waitFor();
    await secretariat.getByRole("link", { name: "Badges" }).click();
    for (const name of ["Chanda Mulenga", "Wanjiru Kamau"]) await secretariat.getByLabel(name, { exact: true }).check();
    await secretariat.getByRole("button", { name: "Issue 2 codes" }).click();
    await secretariat.getByText("2 badges are ready.").waitFor();
    codes = await secretariat.locator(".badge-code").allInnerTexts();
    expect(codes).toHaveLength(2);
  });

  it("lets a delegate sign in by typing the code in capitals, with spaces", async () => {
    const delegate = await signIn(codes[1]!.toUpperCase().replaceAll("-", " "));
    await delegate.locator(".menu summary", { hasText: "Chanda Mulenga" }).waitFor();
    await delegate.getByText("You are invited for Zambia.").waitFor();
  });

  it("offers the conference as the start of its next edition, once it is closed", async () => {
    await server.sql("UPDATE conference SET state = 'CLOSED'");
    const { page } = await browsers.visit(server.adminCode, "/conference/new");
    await page.getByRole("radio", { name: /The next edition/ }).check();
    await expectValue(() => page.getByLabel("Edition number").inputValue(), "2");
    await expectValue(() => page.getByLabel("City", { exact: true }).inputValue(), "Lusaka");
    await page.getByText("Agenda items").waitFor();
    await page.getByLabel("Take over the agendas too").uncheck();
    await page.getByText("Agenda items").waitFor({ state: "detached" });
    await page.getByLabel("Name of the series").fill("Border Council");
    await page.getByRole("navigation", { name: "Steps" }).getByRole("button", { name: "Check and create" }).click();
    const warning = page.getByRole("listitem").filter({ hasText: "“Meeting on Borders” is called “Border Council”" });
    await warning.getByRole("button", { name: "Go to: Conference" }).click();
    await expectValue(() => page.evaluate("document.activeElement.dataset.path"), "/series/title");
  });
});

describeInBrowser("a new conference with regions", () => {
  let server: OpenServer;
  let browsers: Browsers;
  beforeAll(async () => {
    server = await openServer();
    browsers = await openBrowsers(new URL(server.url).origin);
  });
  afterAll(() => browsers?.close());
  afterAll(() => server?.close());

  it("leads by its filled button from the empty home page to the overview of 145 countries", async () => {
    const { page } = await browsers.visit(server.adminCode, "/");
    const [firstDay, lastDay] = [90, 92].map((days) =>
      new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10),
    );
    const countries = await createConference(page, {
      title: "Heads",
      city: "Lyon",
      firstDay: firstDay!,
      lastDay: lastDay!,
    });
    await page.getByRole("heading", { level: 1 }).waitFor();
    const members = await server.sql(`SELECT d.country_code || ' ' || (r.names ->> 'en') AS member
      FROM delegation d JOIN region r ON r.id = d.region_id`);
    expect(members.map(({ member }) => member).sort()).toEqual(
      countries.map(({ code, region }) => `${code} ${region}`).sort(),
    );
    const tables = await server.sql(`SELECT t.code || ' ' || count(*) AS seats
      FROM round_table t JOIN seat s ON s.round_table_id = t.id GROUP BY t.code ORDER BY 1`);
    expect(tables.map(({ seats }) => seats).join()).toBe("AFR 40,AME 25,ASP 30,EUR 35,MENA 15,PANE 145,PLEN 145");
    await page.goto(page.url().replace(/(\/overview)?$/, "/set-up"));
    await expectText(page.getByRole("row").nth(1), /Plenary · Middle East and North Africa · 1 panel/);
  });

  it("adds a pasted observer as one, and shows the translations of a region that is renamed", async () => {
    const { page } = await browsers.visit(server.adminCode, "/conference/new");
    for (const [label, text] of Object.entries({ Title: "Lakes", City: "Kigali", Code: "LAKES" }))
      await page.getByLabel(label, { exact: true }).fill(text);
    await page.getByLabel("Spanish", { exact: true }).check();
    await page.getByRole("button", { name: "Continue to delegations" }).click();
    await page.getByLabel("List of countries").fill("Europe:\nFrance\nObservers:\nSwitzerland");
    await page.getByRole("button", { name: "Add these countries" }).click();
    await page.getByRole("button", { name: "Add it as an observer" }).click();
    await page.locator(".form-delegations li", { hasText: /Switzerland\s*Observer/ }).waitFor();
    await page.locator(".form-more > summary").first().click();
    await page.getByLabel("Name of region 1").fill("Europe and Central Asia");
    await page.locator('[data-path="/regions/0/names/es"]').waitFor();
  });

  it("offers five regions and reads headings on a phone, in Arabic and by keyboard", async () => {
    const { page } = await browsers.visit(server.adminCode, "/conference/new", {
      language: "ar",
      width: 360,
      height: 740,
    });
    const field = (path: string) => page.locator(`[data-path="${path}"]`);
    const press = (name: string): Promise<void> => page.getByRole("button", { name }).press("Enter");
    const expectUsable = async (where: string): Promise<void> => {
      await expectAccessible(page, where);
      await expectNoSidewaysScroll(page, where);
      expect([where, await page.evaluate(COVERED_BY_BUTTON)]).toEqual([where, []]);
    };
    await field("/conference/title").fill("لجنة الأنهار");
    await field("/conference/city").fill("تونس");
    await field("/series/code").fill("RIVERS");
    for (const box of await page.locator(".form-ticks input:not(:checked)").elementHandles()) await box.press("Space");
    await field("/series/code").press("Enter");
    await field("/pastedList").fill("كينيا، فرنسا، مصر");
    await expectUsable("the offer of regions");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page.getByText("أُضيفت: 3.").waitFor();
    await press("استخدام هذه المناطق الخمس");
    await field("/pastedList").fill("حوض النيل:\r\n• مصر\r\n• كينيا\r\n• تنزانياا\r\n\r\nأوروبا (1)\r\n• فرنسا");
    await press("إضافة هذه البلدان");
    await page.getByText(/^نُقلت إلى منطقتها: 2\. موجودة من قبل: 1\. غير واضحة: 1\..*حوض النيل/).waitFor();
    await page.locator(".form-more > summary").first().press("Enter");
    await press("إضافة منطقة");
    await page.locator(".making-next").press("Enter");
    await expectValue(() => page.evaluate("document.activeElement.dataset.path"), "/regions/6/names/ar");
    expect(await page.locator("[aria-invalid=true]").count()).toBe(1);
    await expectUsable("a region without a name");
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.locator(".form-region summary").last().press("Enter");
    await expectUsable("a region without a name on a laptop");
    const unnamed = page.locator(".form-region").last();
    const tops = [unnamed.getByRole("textbox").first(), unnamed.getByRole("button")].map((one) => one.boundingBox());
    expect(new Set((await Promise.all(tops)).map((box) => box!.y)).size).toBe(1);
    await page.setViewportSize({ width: 360, height: 740 });
    await field("/regions/6/names/ar").fill("الجزر");
    await page.locator(".form-questions button").last().press("Enter");
    await page.locator(".making-next").press("Enter");
    await page.locator(".form-more > summary", { hasText: "حوض النيل" }).press("Enter");
    await expectUsable("the round tables of the regions");
  });
});
