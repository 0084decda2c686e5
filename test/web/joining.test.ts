// Covers: domain/joining/ features/joining/ pages/facilitator/people/ pages/hall/scenes/taking-part pages/join/
// Covers: pages/secretariat/joining/ pages/start/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Browser, Page } from "playwright-core";
import { startRoundTable } from "../support/joining.js";
import { step } from "../support/step.js";
import { change, read, seatsAt } from "../support/structure.js";
import { openAgenda } from "./chair-page.js";
import { openDeskPage } from "./desk-navigation.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  launchBrowser,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { qrOn } from "./qr-reader.js";

const press = (page: Pick<Page, "getByRole">, name: string | RegExp): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click();
const heading = (page: Page, name: string): Promise<void> => page.getByRole("heading", { name }).waitFor();

describeInBrowser("starting and joining", () => {
  let environment: TestEnvironment;
  let browser: Browser;
  beforeAll(async () => void ([environment, browser] = await Promise.all([openEnvironment(), launchBrowser()])));
  afterEach(async () => {
    for (const context of browser.contexts()) await context.close();
  });
  afterAll(() => browser?.close());
  afterAll(() => environment?.close());

  async function visit(path: string, { locale = "en", width = 360 } = {}): Promise<Page> {
    const context = await browser.newContext({ viewport: { width, height: 740 }, locale });
    context.on("weberror", (event) => environment.errors.push(event.error().stack ?? event.error().message));
    const page = await context.newPage();
    await page.goto(environment.origin + path);
    return page;
  }

  async function ask(page: Page, country: string, name: string): Promise<void> {
    await page.getByLabel("Your country").selectOption(country);
    await page.getByLabel("Your name").fill(name);
    await press(page, "Ask to join");
  }

  it("the demo's start page leads to the form, which reads a pasted list and keeps what was typed", async () => {
    const page = await visit("/", { width: 1280 });
    await page.getByRole("link", { name: "Start a round table of your own" }).click();
    await page.getByLabel("Title").fill("Stolen cars");
    await page.getByLabel("Agenda").fill("•\tPorts\n\n2) Owners ");
    await page.getByText("A list of countries").click();
    await page.getByLabel("Countries", { exact: true }).fill("Sénégal, Kenia\nAtlantis");
    await press(page, "Start the round table");
    await expectText(page.locator("main [role=alert]"), "Not recognised for certain: Atlantis.");
    await page.reload();
    await page.getByLabel("Countries", { exact: true }).fill("Sénégal, Kenya\nزامبيا, Senegal");
    await page.getByText("All 3 are recognised.").waitFor();
    await press(page, "Start the round table");
    await page.getByText("Phones cannot reach this address.").waitFor();
    await expectText(await openAgenda(page), /1\s+Ports\s+2\s+Owners/);
    await expectText(page.locator(".delegations"), /Kenya[^]*Senegal[^]*Zambia/);

    // After a restart, or with a closed tab.
    const again = await visit("/start#code=demo-admin", { width: 1280 });
    await press(again, "Go on with it Stolen cars");
    await again
      .getByRole("link", { name: /Stolen cars/ })
      .first()
      .click();
    await heading(again, "Scan to join");
    const tab = await again.context().newPage();
    await tab.goto(again.url());
    await tab.getByRole("button", { name: /^Continue as/ }).waitFor();
  });

  it("a phone mends its slips: a wrong code, a lost answer, a wrong country, a refusal, an undone admission", async () => {
    const table = await startRoundTable(environment.server);
    const { page: chair } = await environment.visit(table.accessCode, `/table/${table.roundTableId}`);
    const phone = await visit("/en/programme");
    const entries = await phone.evaluate("history.length");

    await step("the joining code in the field for access codes, with a typing error", async () => {
      await phone.locator("form.code-form input").fill(`${table.code.slice(0, 5)}a`.toLowerCase());
      await phone.keyboard.press("Enter");
      await expectText(phone.locator("main [role=alert]"), "This joining code does not work.");
      await expectAccessible(phone, "a wrong code");
      await phone.getByLabel("Joining code").fill(`${table.code.slice(0, 3)} ${table.code.slice(3)}`);
      await press(phone, "Continue");
      await heading(phone, "Stolen cars");
    });
    await step("a lost answer makes no second request", async () => {
      await phone.route("**/graphql", (route) => route.fetch().then(() => route.abort()), { times: 1 });
      await ask(phone, "NE", "Issa");
      await expectText(phone.locator("main [role=alert]"), "No answer from the server.");
      await press(phone, "Ask to join");
      await heading(phone, "Waiting to be admitted");
      expect(await table.waiting()).toMatchObject([{ name: "Issa" }]);
    });
    await step("after a reload, Niger becomes Nigeria", async () => {
      await phone.reload();
      await press(phone, "Change country or name");
      await phone.getByLabel("Your country").selectOption("NG");
      await press(phone, "Ask to join");
      await chair.getByRole("button", { name: /Refuse Issa ?, Nigeria/ }).waitFor();
      await heading(chair, "1 person is waiting");
    });
    await step("somebody who waits can still use an access code", async () => {
      const tab = await phone.context().newPage();
      await tab.goto(`${environment.origin}/en/programme`);
      await press(tab, "I have an access code");
      await tab.locator("form.code-form").waitFor();
      await tab.close();
    });
    await step("a refused person is told, and can ask again", async () => {
      await press(chair, /^Refuse Issa/);
      await expectText(phone.locator("main [role=alert]"), "Your request was refused");
      await press(phone, "Ask to join");
    });
    await step("an admission is undone and repeated", async () => {
      await press(chair, "Admit 1");
      await press(chair, "Undo");
      await expectText(chair.locator(".last-change"), "Any vote or comment that was already sent stays.");
      await heading(chair, "1 person is waiting");
      await heading(phone, "Waiting to be admitted");
      expect(await seatsAt(table.chair, table.roundTableId)).toEqual([]);
      await press(chair, "Admit 1");
      await expectText(phone.locator("header.strip"), "Nigeria");
      expect(await phone.evaluate("history.length")).toBe(entries); // so Back leads to no form for a code
    });
    await step("somebody whose delegation is withdrawn can ask again", async () => {
      const { seats } = await read(table.chair, "roundTable", table.roundTableId, "seats { delegation { id } }");
      await change(table.chair, "withdrawDelegation", { delegationId: seats[0].delegation.id });
      const askAgain = phone.getByRole("link", { name: "Ask to join again" });
      await askAgain.waitFor();
      await phone.reload();
      await askAgain.click();
      await ask(phone, "NE", "Issa");
      await press(chair, "Admit 1");
      await expectText(phone.locator("header.strip"), /Niger\b/);
    });
    await step(
      "scanning a new code in a new tab goes on as the same person, and signing out forgets the person",
      async () => {
        const tab = await phone.context().newPage();
        const input = { conferenceId: table.conferenceId, replacesCode: true };
        const { conference } = await change(table.chair, "openJoining", input, "conference { joining { path } }");
        await tab.goto(environment.origin + conference.joining.path);
        await press(tab, "Continue as Issa");
        await tab.locator("header.strip .menu > summary").click();
        await press(tab, "Sign out");
        await press(tab.getByRole("dialog"), "Sign out");
        await tab.locator("form.code-form").waitFor();
        expect(await tab.evaluate(`localStorage.getItem("rotunda.joined")`)).toBeNull();
      },
    );
  });

  it("the chair decides alone on further people, during the sitting too, and their names stay text", async () => {
    const table = await startRoundTable(environment.server, { workingLanguages: ["AR", "EN", "FR", "ES"] });
    const markup = "<img src=x onerror=alert(1)> {count}";
    const { page: chair } = await environment.visit(table.accessCode, `/table/${table.roundTableId}`);
    await table.admit([await table.ask("KE", `Imani ${markup}`)], { checkInAt: table.roundTableId });
    for (const [country, name] of [
      ["KE", `Juma ${markup}`],
      ["ML", "One"],
      ["ML", "Two"],
      ["TG", "Kossi"],
    ])
      await table.ask(country!, name);
    const question = (name: RegExp) => chair.getByRole("group", { name });

    await heading(chair, "4 people are waiting");
    await expectText(question(/Another person for Kenya: Juma <img/), /The delegation already has: Imani <img src=x/);
    await expectAccessible(chair, "questions");
    await press(chair, "Admit 1");
    await heading(chair, "3 people are waiting");
    await press(question(/Mali: Two/), "Admit as head");
    await press(question(/Another person for Mali: One/), "Admit as adviser");
    await heading(chair, "1 person is waiting");

    const ballotId = await table.openBallot();
    await table.ask("MW", "Late");
    await expectText(chair.locator("#tab-people"), "2");
    const latecomers = chair.locator(".latecomers");
    await expectText(latecomers, /New countries wait until the result[^]*Malawi/);
    await expectCount(latecomers.getByRole("button", { name: /^Admit \d/ }), 0);
    await expectAccessible(chair, "latecomers");
    await press(latecomers, "Admit as alternate");
    await table.decide(ballotId);
    await press(latecomers, "Admit 1");
    await expectCount(latecomers, 0);
    expect(await seatsAt(table.chair, table.roundTableId)).toEqual(["KE", "MW", "ML", "TG"]);
    await expectCount(chair.locator("img[src=x]"), 0);
  });

  it("a phone that was offline while its country was changed follows when it is back", async () => {
    const table = await startRoundTable(environment.server);
    const request = await table.ask("GM");
    await table.admit([request], { checkInAt: table.roundTableId });
    const { page: phone } = await environment.visit(request.secret, `/table/${table.roundTableId}`);
    await expectText(phone.locator("header.strip"), /Live[^]*Gambia/);
    const { people } = await read(table.chair, "node", request.id, "... on JoinRequest { people { id } }");
    environment.network.cut();
    await change(table.chair, "changeCountry", { participationId: people[0].id, countryCode: "ZM" });
    environment.network.restore();
    await expectText(phone.locator("header.strip"), /Live[^]*Zambia/);
  });

  it("a chair who is alone is offered a second person for an annulment", async () => {
    const table = await startRoundTable(environment.server);
    const [head] = await table.join("ZM");
    const ballotId = await table.openBallot();
    await change(head!, "castVote", { ballotId, choice: "FOR" });
    await change(table.chair, "closeBallot", { ballotId });
    await change(table.chair, "proposeAnnulment", { ballotId, reason: "The wrong text" });
    const { page } = await environment.visit(table.accessCode, `/table/${table.roundTableId}`);
    await page.getByRole("button", { name: "Add a second person …" }).click();
    await page.getByRole("dialog").getByLabel("Name").fill("Colleague");
    await page.keyboard.press("Enter");
    await expectValue(
      async () =>
        (await read(table.chair, "conference", table.conferenceId, "staff { displayName isSecretariat }")).staff[1],
      { displayName: "Colleague", isSecretariat: true },
    );
  });

  it("the set-up of a lone round table changes its rules without a word of a plenary or of regional tables", async () => {
    const table = await startRoundTable(environment.server);
    const { page } = await environment.visit(table.accessCode, `/conference/${table.conferenceId}/set-up`);
    await press(page, "Change the rules");
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("Way of voting").selectOption("ROLL_CALL");
    expect(await dialog.textContent()).not.toMatch(/plenary|region/i);
    await press(dialog, "See what changes");
    await dialog.getByText("All round tables").waitFor();
    await press(dialog, "Change the rules");
    await page.getByText(/^Votes: .*Roll-call/).waitFor();
    expect((await page.locator("main").innerText()).match(/.*(plenary|region).*/gi)).toEqual(["Add a region"]);
  });

  it("the secretariat of a full conference admits somebody without a badge, and the hall says how to take part", async () => {
    const secretariat = await environment.client("demo-secretariat");
    const roundTableId = await environment.roundTableId("AFR");
    const { conference } = await read(secretariat, "roundTable", roundTableId, "conference { id }");
    const { accessCode } = await change(secretariat, "openHallScreen", { roundTableId }, "accessCode");
    const { page: hall } = await environment.visit(accessCode, `/hall/${roundTableId}`, { width: 1280, height: 720 });
    await expectText(hall.locator(".hall-taking-part"), /To take part, open .*127\.0\.0\.1.*No access code/);

    const { page: desk } = await environment.visit("demo-secretariat", `/conference/${conference.id}`);
    await openDeskPage(desk, "People", "Joining");
    await press(desk, "Open joining");
    await hall.locator(".hall-join svg.qr").waitFor();
    const phone = await visit(new URL(await qrOn(hall)).pathname, { locale: "ar" });
    await phone.getByLabel("بلدكم").selectOption("ZM");
    await phone.getByLabel("اسمكم").fill("ليلى مثال");
    await expectAccessible(phone, "the form in Arabic");
    await expectNoSidewaysScroll(phone, "the form in Arabic");
    await phone.keyboard.press("Enter");
    await expectText(
      desk.getByRole("group", { name: /Another person for Zambia/ }),
      await phone.locator(".join-number").innerText(),
    );
    await expectAccessible(desk, "the desk");
    await expectAccessible(phone, "waiting in Arabic");
    await press(desk, "Admit as adviser");
    await phone.locator(".lobby-head").waitFor();

    const first = await qrOn(desk);
    await press(desk, "New code …");
    await press(desk, "New code");
    await expectValue(async () => (await qrOn(hall)) !== first, true);
    await press(desk, "Close joining");
    await expectText(hall.locator(".hall-taking-part"), "No access code?");
  });
});
