// Covers: features/drafting-group/ features/structure/ pages/secretariat/enrolment/ pages/secretariat/set-up/
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { openRoundTable } from "../support/open-round-table.js";
import { step } from "../support/step.js";
import { change } from "../support/structure.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { SetUpPage } from "./set-up-page.js";

describeInBrowser("the secretariat's page for the structure", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment({ DEMO: "off" })));
  afterAll(() => environment?.close());

  it("fills an empty conference on a phone, shows a colleague's changes, and closes and reopens it", async () => {
    const administrator = await environment.server.administrator();
    const created = await change(administrator, "createConference", { title: "Lakes" }, "accessCode conference { id }");
    const conferenceId = created.conference.id;
    const colleague = await environment.client(created.accessCode);
    const desk = await SetUpPage.open(environment, created.accessCode, conferenceId, 390);
    const main = desk.page.locator("main");

    await step("a colleague's region appears although there is no round table", async () => {
      await expectText(main, "No delegation takes part yet.");
      await change(colleague, "createRegion", { conferenceId, name: "East" });
      await expectText(main, /East\s+0 delegations, no round table/);
    });

    await step("a region is added, renamed and removed", async () => {
      await desk.press("Add a region");
      await desk.press("Add the region");
      await desk.dialog.locator("[data-refused]").waitFor();
      await desk.field("Name").fill("e");
      await expectCount(desk.dialog.locator("[data-refused]"), 0);
      await desk.field("Name").fill("east");
      await desk.press("Add the region");
      await desk.expectRefusal("Name", "Another region already has this name.");
      await desk.field("Name").fill("Wets");
      await desk.confirm("Add the region");
      await desk.press(/^Wets/);
      await desk.press("Rename the region …");
      await desk.field("Name").fill("West");
      await desk.confirm("Save the changes");
      await desk.press(/^West/);
      await desk.press("Remove the region …");
      await desk.confirm("Remove the region");
      await expectCount(main.getByText("West"), 0);
    });

    await step("a retry after a lost answer adds one round table", async () => {
      await desk.press("Add a round table");
      await desk.field("Title").fill("Assembly");
      await desk.page.route("**/graphql", async (route) => {
        if (!route.request().postData()?.includes("StructureCreateRoundTable")) return route.fallback();
        await route.fetch();
        await route.abort();
      });
      await desk.press("Add the round table");
      await expectText(desk.dialog, "No answer from the server.");
      await desk.page.unrouteAll({ behavior: "ignoreErrors" });
      await desk.confirm("Add the round table");
      await expectCount(main.getByRole("button", { name: /^Assembly/ }), 1);
    });

    await step("a colleague's delegation is corrected and loses its seat", async () => {
      await change(colleague, "addDelegations", { conferenceId, delegations: [{ countryCode: "TR" }] });
      await desk.choose("Türkiye", "More for", "Correct the names");
      await desk.field("In English").fill("Tunisia");
      await desk.press("Save the changes");
      await expectText(desk.dialog, "This is the name of another country.");
      await desk.field("In English").fill("Republic of Türkiye");
      await desk.confirm("Save the changes");
      await desk.choose("Republic of Türkiye", "More for", "Seats");
      await desk.press(/^End the seat/);
      await desk.confirm("End the seat", "loses its seat in Assembly");
      await expectText(desk.row("Türkiye"), "No seat");
      await expectNoSidewaysScroll(desk.page, "the set-up");
    });

    await step("a facilitator is added, found among the badges, and removed", async () => {
      await desk.press("Add staff");
      await desk.field("Name").fill("Ada Banda");
      await desk.press("Add the person");
      await expectText(desk.dialog, "Choose at least one function.");
      await desk.field("Round table").selectOption("Assembly");
      await desk.press("Add the person");
      await desk.dialog.getByRole("link", { name: "Make a badge" }).click();
      await expectText(main, "Choose 1 found");
      await desk.page.goBack();
      await desk.press(/^Chairs and rapporteurs/);
      await desk.press(/^Ada Banda Chair \(Assembly\)/);
      await desk.press("Appoint Secretariat");
      const end = desk.dialog.getByRole("button", { name: "End Secretariat" });
      await end.dispatchEvent("click", { detail: 2 }); // the rest of a double click
      await expectAccessible(desk.page, "a person");
      await expectCount(end, 1);
      await desk.press("Remove from the staff …");
      await desk.confirm("Remove from the staff", "1 function at a round table ends", "e-mail address is deleted");
      await expectText(main, /Chairs and rapporteurs\s+nobody/);
    });

    await step("a new time zone asks about the city", async () => {
      await change(colleague, "changeConference", { conferenceId, city: "Lusaka" });
      await expectText(main, "Lusaka");
      await desk.press(/^Edit the details/);
      await desk.field("Time zone").selectOption("Africa/Nairobi");
      await desk.press("See what changes");
      await desk.confirm("Save the changes", "The city stays Lusaka");
    });

    await step("the set-up is downloaded", async () => {
      const [file] = await Promise.all([desk.page.waitForEvent("download"), desk.press("Download the set-up")]);
      expect(file.suggestedFilename()).toMatch(/^internal-set-up-/);
      expect(JSON.parse(readFileSync(await file.path(), "utf8")).conference.title).toBe("Lakes");
    });

    await step("the close names the round table that has not met, and the overview undoes it", async () => {
      await desk.press("Close the conference …");
      await desk.confirm("Close the conference", "Not met yet: Assembly");
      await desk.page.getByRole("link", { name: "Overview" }).click();
      await expectText(main, "The conference has ended");
      await desk.press("Reopen the conference …");
      await desk.field("Reason").fill("The assembly has not met.");
      await desk.confirm("Reopen");
      await expectCount(main.getByText("The conference has ended"), 0);
      await desk.page.goBack();
      await expectText(main, "Reason: The assembly has not met.");
    });
  }, 300_000);

  it("adds the new country of a list, and a member to a drafting group", async () => {
    const conference = await buildConference(environment.server, { africanDelegations: 3 });
    const africa = await openRoundTable(conference);
    const code = conference.codes.get("secretariat")!;
    const desk = new SetUpPage((await environment.visit(code, `/conference/${conference.id}/list`)).page);

    await step("the list goes on with the new delegation", async () => {
      const buffer = Buffer.from("Country,Name,Function\nMonténégro,Ana Vukić,Head of delegation\n");
      await desk.page
        .getByLabel("List (Excel or CSV)")
        .setInputFiles({ name: "list.csv", mimeType: "text/csv", buffer });
      await desk.press("Add “Monténégro” as a new delegation …");
      await desk.field("Region").selectOption("Americas");
      await desk.press("See what changes");
      const noVote = "cannot vote until its credentials are accepted";
      await desk.confirm("Add the delegation", "Montenegro gets a seat in Americas", noVote);
      await desk.press("Carry out 1 change");
      await expectText(desk.page.locator("main"), "Done: added 1");
    });

    await step("the group gains a member beside its text", async () => {
      const query = "query($id: ID!) { roundTable(id: $id) { seats { delegation { id country { code } } } } }";
      const { seats } = (await africa.chair.send(query, { id: africa.id })).data.roundTable;
      const delegationIds = seats.flatMap(({ delegation }: any) =>
        delegation.country.code === "NG" ? [] : delegation.id,
      );
      await change(africa.chair, "formDraftingGroup", { recommendationId: africa.recommendationId, delegationIds });
      await desk.page.goto(`${environment.origin}/en/table/${africa.id}/text/${africa.recommendationId}`);
      await desk.press("Add a member to the group …");
      await desk.field("Delegation").selectOption("Nigeria");
      await desk.press("See what changes");
      await desk.confirm("Add a member to the group", "Nigeria gets a seat in Drafting group");
      await expectText(desk.page.getByRole("region", { name: "Drafting group" }), "Kenya, Nigeria and Zambia");
    });
  }, 180_000);

  it("leaves room for the title when a phone's round table is cancelled", async () => {
    const conference = await buildConference(environment.server, { africanDelegations: 2 });
    const roundTableId = conference.roundTableIds.get("africa")!;
    const phone = { language: "fr", width: 360 } as const;
    const { page } = await environment.visit(conference.codes.get("head-zm")!, `/table/${roundTableId}`, phone);
    await page.locator('.connection[data-phase="live"]').waitFor({ state: "attached" });
    await change(await conference.as("secretariat"), "cancelRoundTable", { roundTableId, reason: "A storm." });
    const again = page.getByRole("button", { name: "Réessayer" });
    expect((await again.boundingBox())!.height).toBeLessThan(60);
    expect((await page.locator(".strip-place").boundingBox())!.width).toBeGreaterThan(100);
  });

  it("changes seats, titles and the quorum, and takes a country and an observer in again", async () => {
    const conference = await buildConference(environment.server, { africanDelegations: 3, organisation: "Europol" });
    const secretariat = await conference.as("secretariat");
    const desk = await SetUpPage.open(environment, conference.codes.get("secretariat")!, conference.id);
    const main = desk.page.locator("main");

    await step("an observer gets a seat and a member loses one, and “Back” keeps the ticks", async () => {
      await desk.press(/^Africa /);
      await desk.press("Seats …");
      await desk.field("Europol (observer)").check();
      await desk.field("Kenya").uncheck();
      await desk.press("See what changes");
      await desk.press("Back");
      expect(await desk.field("Kenya").isChecked()).toBe(false);
      await desk.press("See what changes");
      await desk.confirm("Change the seats", "Kenya loses its seat in Africa", "Europol gets a seat in Africa");
      await expectText(desk.row("Europol"), "Africa · Plenary");
    });

    await step("consequences are not shown for seats that were changed while they were worked out", async () => {
      await desk.press(/^Africa /);
      await desk.press("Seats …");
      await desk.field("Kenya").check();
      await desk.page.route("**/graphql", async (route) => {
        if (route.request().postData()?.includes("StructureChangeSeats")) await desk.press("None");
        await route.fallback();
      });
      await desk.press("See what changes");
      await expectText(desk.dialog, "Delegations with a seat: 0");
      await desk.dialog.getByRole("button", { name: "See what changes", disabled: false }).waitFor();
      await desk.page.unrouteAll({ behavior: "ignoreErrors" });
      await desk.press("Cancel");
    });

    await step("a correction of the title keeps what a colleague has changed meanwhile", async () => {
      await desk.press("Edit the details");
      await desk.field("Title").fill("Border conference");
      await desk.field("Name of the series").fill("Border talks");
      await desk.dialog.getByText("Translations").click();
      await desk.field("In French").fill("Conférence des frontières");
      const titleTranslations = [{ locale: "ES", text: "Conferencia de fronteras" }];
      await change(secretariat, "changeConference", { conferenceId: conference.id, theme: "Trust", titleTranslations });
      await expectText(main, "Trust");
      await desk.confirm("Save the changes");
      await expectText(main, /Border conference\s+Theme\s+Trust[^]*Name of the series\s+Border talks/);
      const { data } = await secretariat.send(
        `{ conference(id: "${conference.id}") { fr: title(locale: FR) es: title(locale: ES) } }`,
      );
      expect(data.conference).toEqual({ fr: "Conférence des frontières", es: "Conferencia de fronteras" });
    });

    await step("a round table is renamed, and one with a text is not removed", async () => {
      // The form does not show a translation that equals the title.
      const titleTranslations = [{ locale: "EN", text: "Plenary" }];
      const roundTableId = conference.roundTableIds.get("plenary")!;
      await change(secretariat, "changeRoundTable", { roundTableId, titleTranslations });
      await desk.press(/^Plenary /);
      await desk.press("Rename the round table …");
      await desk.field("Title").fill("Assembly");
      await desk.field("Code").fill("ASM");
      await desk.press("Save the changes");
      await desk.expectRefusal("Code", "can no longer change");
      await desk.field("Code").fill("PL");
      await desk.confirm("Save the changes");
      await desk.press(/^Assembly /);
      await desk.press("Remove this round table …");
      await desk.press("Remove this round table");
      await expectText(desk.dialog, /was already used.*reopened later/);
      await desk.press("Cancel");
    });

    await step("the quorum changes, and shipped rules replace it", async () => {
      await desk.press("Change the rules");
      await desk.field("Numerator").fill("4");
      await desk.press("See what changes");
      await expectText(desk.dialog, "No meeting could reach this quorum.");
      await desk.field("Denominator").fill("5");
      await desk.press("See what changes");
      await desk.confirm("Change the rules", "The quorum in Assembly goes from 3 to 5");
      await expectText(main, "more than 4/5 of all members");
      await desk.press("Change the rules");
      await desk.field("Out of").selectOption("ACCREDITED");
      await change(secretariat, "changeRules", {
        conferenceId: conference.id,
        quorum: { numerator: 2, denominator: 3 },
      });
      await desk.press("See what changes");
      await desk.confirm("Change the rules", "The new rules apply");
      await expectText(main, /more than 2\/3 of .*credentials are in order/);
      await desk.press("Change the rules");
      await desk.field("Start from").selectOption("By consensus first");
      await desk.press("See what changes");
      await desk.confirm("Change the rules", "All rules are replaced");
      await expectText(main, "Plenary: Consensus unless");
    });

    await step("those who have left come back without their people", async () => {
      await main.getByRole("searchbox").fill("head of ca");
      await expectCount(main.getByRole("rowheader"), 1);
      await main.getByRole("searchbox").fill("");
      for (const name of ["Canada", "Europol"]) {
        await desk.choose(name, "More for", "Withdraw from the conference");
        await desk.confirm(`Withdraw ${name}`, "loses its seat");
        await expectCount(desk.row(name), 0);
        await desk.press("Add a delegation");
        await desk.field("Takes part as").selectOption(name === "Canada" ? "Member country" : "Observer organisation");
        await (name === "Canada" ? desk.field("Country").selectOption(name) : desk.field("Name").fill(name));
        await desk.field("Region").selectOption("Americas");
        await desk.press("See what changes");
        await expectText(desk.dialog, `${name} gets a seat in Americas`);
        await expectCount(desk.dialog.getByText("cannot vote"), 0);
        await desk.confirm("Add the delegation");
        await expectText(desk.row(name), /Americas · Assembly\s+0/);
      }
    });

    await step("a region that arrives while the dialog is open can get a round table", async () => {
      await desk.press("Add a round table");
      await change(await conference.as("secretariat"), "createRegion", { conferenceId: conference.id, name: "Arctic" });
      await expectCount(desk.dialog.getByRole("option", { name: /Arctic/ }), 1);
      await desk.press("Cancel");
    });

    await step("a round table is cancelled and reopened", async () => {
      const openPlace = () => main.getByRole("button", { name: /^Assembly/ }).click();
      await openPlace();
      await desk.press("Cancel this round table …");
      await desk.press("Cancel this round table");
      await desk.expectRefusal("Reason", "");
      await desk.field("Reason").fill("A storm.");
      await desk.confirm("Cancel this round table", "You can reopen it");
      await openPlace();
      await desk.press(/^Reopen/);
      await desk.field("Reason").fill("The storm has passed.");
      await desk.confirm("Reopen", "Cancelled sittings to restore");
      await openPlace();
      await expectText(desk.dialog, /Not yet open.*The storm has passed\./s);
      await desk.page.keyboard.press("Escape");
    });

    await step("a sitting is reopened at its round table", async () => {
      const roundTableId = conference.roundTableIds.get("africa")!;
      for (const ref of ["head-zm", "head-ng"]) await change(await conference.as(ref), "checkIn", { roundTableId });
      const chair = await conference.as("facilitator-africa");
      for (const name of ["openRoundTable", "closeRoundTable"]) await change(chair, name, { roundTableId });
      await desk.page.goto(`${environment.origin}/en/table/${roundTableId}`);
      await desk.press(/^Reopen/);
      await desk.field("Reason").fill("Closed by mistake.");
      await desk.confirm("Reopen");
      await expectCount(desk.page.getByText("The meeting has ended."), 0);
    });
  }, 300_000);
});
