// Covers: domain/split/ pages/facilitator/regions/ features/wall/ features/moving/ pages/secretariat/priorities/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { agendaItemIds, openRanking, postIdea, readNode } from "../support/breakout.js";
import { joiningAt, startRoundTable } from "../support/joining.js";
import { bringBack, declare, presentAt, proposeText, rank, split, voteFor } from "../support/split.js";
import { step } from "../support/step.js";
import { buildStructure, change, read } from "../support/structure.js";
import { chooseAction, named } from "./chair-page.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectText,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("regions that have their round tables", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment({ DEMO: "off" })));
  afterAll(() => environment?.close());

  it("are split by a secretariat that does not chair", async () => {
    const structure = await buildStructure(environment.server, { organisation: "Institute", furtherItems: 1 });
    const { conference, conferenceId, secretariat, tables, regions, idOf } = structure;
    const plenary = { roundTableId: tables.plenary };
    const [agendaItemId, nextItemId] = (await agendaItemIds(secretariat, tables.plenary)) as [string, string];
    await change(secretariat, "changeDelegation", { delegationId: idOf("org"), regionId: regions.americas });
    const unseatDelegationIds = [idOf("org"), idOf("us")];
    await change(secretariat, "changeSeats", { roundTableId: tables.americas, unseatDelegationIds });
    for (const head of ["zm", "ke", "ca", "us", "org"])
      await change(await conference.as(`head-${head}`), "checkIn", plenary);
    await change(secretariat, "openRoundTable", plenary);
    await change(secretariat, "takeUpAgendaItem", { agendaItemId });
    const visit = async (person: string, width = 1366): Promise<Page> =>
      (await environment.visit(conference.codes.get(person)!, `/table/${tables.plenary}`, { width })).page;
    const [desk, colleague] = [await visit("secretariat"), await visit("secretariat")];
    const [observer, kenya] = [await visit("head-org", 360), await visit("head-ke", 360)];
    const zambia = await conference.as("head-zm");
    const dialog = desk.getByRole("dialog");
    const confirm = (name: string) => dialog.getByRole("button", named(name)).click();
    const hideNames = dialog.getByRole("checkbox");

    await step("the dialog says who lacks a seat, and that of a colleague closes", async () => {
      for (const page of [desk, colleague]) await chooseAction(page, "Item", "Split by region …");
      await expectText(dialog, /stay in the plenary.*United States.*Institute/);
      await expectAccessible(desk, "the split");
      await hideNames.check();
      await confirm("Split into 2 regions");
      await expectText(desk.locator(".facilitator"), /Everybody is in their region/);
      await expectCount(colleague.getByRole("dialog"), 0);
      await expectText(colleague.locator(".facilitator"), /are meeting already/);
      await colleague.close();
      await expectText(observer.locator("main"), /no seat there.*The regions are meeting/s);
      await expectText(desk.locator(".split-wall > .notice"), /United States/);
      await change(secretariat, "changeSeats", { roundTableId: tables.americas, seatDelegationIds: [idOf("org")] });
      await observer.waitForURL(`**/table/${tables.americas}`);
    });

    await step("a second split of the item keeps the names hidden", async () => {
      await bringBack(secretariat, agendaItemId);
      await observer.waitForURL(`**/table/${tables.plenary}`);
      await chooseAction(desk, "Item", "Split by region …");
      await dialog.getByRole("button", { name: /Zambia/ }).waitFor();
      expect(await hideNames.isChecked()).toBe(true);
      await confirm("Split into 2 regions");
      await expectCount(desk.locator("section.wall-card"), 2);
    });
    const africa = (await split(secretariat, agendaItemId)).AFRICA!;

    await step("the wall shows no hidden name", async () => {
      await postIdea(zambia, africa.breakoutId, "Our ports have no scanners.");
      await expectText(desk.locator(".wall-said"), /no scanners/);
      expect(await desk.locator(".wall-said").innerText()).not.toContain("Zambia");
    });

    await step("a phone follows its country, also if its page was discarded meanwhile", async () => {
      const move = (regionId: string) =>
        change(secretariat, "changeDelegation", { delegationId: idOf("ke"), regionId });
      await expectText(kenya.locator(".is-arrival"), /Africa/);
      await move(regions.americas);
      await expectText(kenya.locator(".is-arrival"), /Americas/);
      const address = kenya.url();
      await kenya.goto("about:blank");
      await move(regions.africa);
      await kenya.goto(address);
      await expectText(kenya.locator(".is-arrival"), /Africa/);
    });

    await step("the overview leads to the wall, which admits a latecomer", async () => {
      await change(secretariat, "openJoining", { conferenceId, allowsNewCountries: true });
      await (await joiningAt(environment.server, secretariat, conferenceId)).ask("BW");
      await desk.goto(`${environment.origin}/en/conference/${conferenceId}`);
      await expectCount(desk.locator("section.wall-card"), 2);
      await expectAccessible(desk, "the overview");
      await desk.getByRole("link", { name: "Time, message and return" }).click();
      await desk.getByRole("button", { name: "1 person is waiting" }).click();
      await confirm("Admit 1");
      const card = desk.getByRole("region", named("Africa"));
      await expectText(card, /2\D+of\D+4\D+present[^]*1 more is present, but may not vote/);
      const { seats } = await read(secretariat, "roundTable", tables.africa, "seats { delegation { id name } }");
      const delegationIds = seats.flatMap(({ delegation }) => (delegation.name === "Botswana" ? delegation.id : []));
      await change(secretariat, "acceptCredentials", { delegationIds, reason: "The letter has come." });
      await expectText(card, /3\D+of\D+4\D+present/);
      await desk.getByRole("dialog").waitFor({ state: "detached" });
      expect(await presentAt(secretariat, africa)).toBe("BW KE ZM");
    });

    await step("the return names a disputed vote, and an earlier ranking that goes back", async () => {
      const { rankingId } = await rank(secretariat, zambia, africa, ["Ports", "Training"]);
      await change(secretariat, "closeRanking", { rankingId });
      const ballotId = await voteFor(secretariat, [zambia], await proposeText(zambia, africa, "Scanners"));
      await declare(secretariat, ballotId);
      await change(secretariat, "proposeAnnulment", { ballotId, reason: "Kenya could not vote." });
      await openRanking(secretariat, africa.breakoutId);
      // Not the filled button, which offers the return only until the wall learns of the new ranking.
      await desk.locator(".split-foot").getByRole("button", named("Bring everybody back …")).click();
      await expectText(dialog, /Africa\W* has a request to annul[^]*an earlier one goes[^]*Priorities.*Scanners/);
      await expectAccessible(desk, "the return");
      await confirm("Bring everybody back");
      await expectText(dialog, /already asked to annul.*Africa/);
      await change(secretariat, "withdrawAnnulment", { ballotId });
      await expectCount(dialog.locator(".return-voting"), 0);
      await expectCount(dialog.getByText("already asked to annul"), 0);
      const code = conference.codes.get("facilitator-africa")!;
      const { page: chair } = await environment.visit(code, `/table/${tables.africa}`);
      await expectText(chair.locator(".split-bar"), /min left/);
      await confirm("Bring everybody back");
      await desk.locator(".brought-cards").waitFor();
      await expectText(chair.locator(".split-bar"), /Everybody has gone back/);
      await expectAccessible(chair, "the region");
      await chair.close();
    });

    await step("nine regions take two pages", async () => {
      for (const countryCode of ["AT", "BE", "CH", "DE", "ES", "FR", "IT"]) {
        const input = { conferenceId, name: `Near ${countryCode}` };
        const { region } = await change(secretariat, "createRegion", input, "region { id }");
        await change(secretariat, "addDelegations", {
          conferenceId,
          delegations: [{ countryCode, regionId: region.id }],
        });
      }
      await rank(secretariat, zambia, (await split(secretariat, nextItemId)).AFRICA!, ["Banks", "Courts"]);
      await expectCount(desk.locator("section.wall-card"), 8);
      await desk.getByRole("button", { name: /^Regions \W*9/ }).click();
      await desk.getByRole("region", named("Near IT")).waitFor();
      await desk.getByRole("button", { name: /^Regions \W*1/ }).click();
      await expectCount(desk.locator("section.wall-card"), 8);
      await bringBack(secretariat, nextItemId);
    });

    await step("the table of a finished item can still be arranged", async () => {
      await change(secretariat, "closeAgendaItem", { agendaItemId: nextItemId });
      await desk.goto(`${environment.origin}/en/conference/${conferenceId}/priorities`);
      await expectText(desk.locator("table.regions"), /Banks/);
      await desk.getByLabel("Priorities on").selectOption(agendaItemId);
      await desk.getByRole("button", { name: "Put into a row … Ports" }).click();
      await confirm("Put into this row");
      await expectText(desk.getByRole("region", named("Rows")), /Ports/);
      await expectAccessible(desk, "the tables");
    });
  }, 240_000);

  it("get a plan, a lead and a latecomer from the dialog, which repeats an appointment that has failed", async () => {
    const meeting = await startRoundTable(environment.server);
    const { roundTableId, agendaItemId } = meeting;
    const [kenya] = await meeting.join("KE", "ZM", "FR");
    await change(meeting.chair, "openRoundTable", { roundTableId });
    await change(meeting.chair, "takeUpAgendaItem", { agendaItemId });
    const { page } = await environment.visit(meeting.accessCode, `/table/${roundTableId}`, {
      width: 1366,
      height: 768,
    });
    const dialog = page.getByRole("dialog");
    const [ideas, send] = [
      dialog.getByRole("spinbutton", named("Ideas")),
      dialog.getByRole("button", { name: /^Split into/ }),
    ];
    await page.locator(".ways").getByRole("button", { name: "Split by region" }).click();
    await expectText(dialog, /5 remain for the vote[^]*Kenya, Zambia/);
    await meeting.join("GH");
    await expectText(dialog, "Ghana, Kenya, Zambia");

    await ideas.fill("61");
    await send.click();
    await expectText(dialog.getByRole("alert"), "Ideas: give a whole number of minutes from 1 to 60.");
    await ideas.fill("21");
    await expectText(dialog.getByRole("alert"), "The steps take 46 minutes");
    await expectAccessible(page, "wrong minutes");
    await dialog.getByRole("radio", named("Priorities")).check();
    await dialog.getByLabel("Who leads Africa?").selectOption({ index: 2 });
    await dialog.getByRole("checkbox").check();

    await page.route("**/graphql", (route) =>
      route.request().postData()?.includes("SecretariatAppoint") ? route.abort() : route.continue(),
    );
    await send.click();
    await expectText(dialog, /a lead was not appointed\s+Kenya/);
    await page.unroute("**/graphql");
    await dialog.getByRole("button", named("Appoint again")).click();
    await expectCount(dialog, 0);
    const fields = `regionalItems { breakout { id plan { ideaMinutes priorityMinutes textMinutes } }
      roundTable { id seats { id } appointments { role } } }`;
    const [africa] = (await readNode(meeting.chair, agendaItemId, "AgendaItem", fields)).regionalItems;
    expect(africa.breakout.plan).toEqual({ ideaMinutes: 21, priorityMinutes: 5, textMinutes: null });
    expect(africa.roundTable).toMatchObject({ seats: [{}, {}, {}], appointments: [{ role: "VICE_CHAIR" }] });

    await step("the board shows the timer as the plan's", async () => {
      await page.goto(`${environment.origin}/en/table/${africa.roundTable.id}`);
      await expectText(page.locator(".board-timer"), /Priorities begin in\s+2\d:/);
    });

    await step("the table says that a region has not ranked", async () => {
      await postIdea(kenya!, africa.breakout.id, "Our ports have no scanners.");
      await change(meeting.chair, "returnToPlenary", { agendaItemId, bringsIdeas: true });
      await page.goto(`${environment.origin}/en/table/${roundTableId}`);
      const table = page.locator("table.regions");
      await expectText(table, /Africa\s+Not ranked[^]*no scanners[^]*1\s+by support/);
      expect(await table.innerText()).not.toContain("0");
    });
  });
});
