// Covers: parts/requests/use-round-table-feed.ts features/programme/ pages/delegate/use-delegate-feed.ts pages/lobby/
// Covers: pages/secretariat/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import type { Client } from "../support/client.js";
import { replaceWords } from "../support/drafting.js";
import { openServer, type OpenServer } from "../support/server.js";
import { change, read } from "../support/structure.js";
import { chooseAction, showStep } from "./chair-page.js";
import {
  type Browsers,
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectText,
  expectTexts,
  openBrowsers,
  type Visit,
} from "./environment.js";
import { operationOf, RequestLog } from "./requests.js";

const PHONE = { width: 390, height: 800 };

/** One sitting whose pages stay open, so each test goes on from the one before. All changes are made through the API. */
describeInBrowser("open pages while the structure changes", () => {
  let server: OpenServer;
  let browsers: Browsers;
  let secretariat: Client;
  let secretariatCode: string;
  let conferenceId: string;
  let textId: string;
  const regions: Record<string, string> = {};
  const tables: Record<string, string> = {};
  const members: Record<string, { delegationId: string; participationId: string; code: string; client: Client }> = {};
  const pages = {} as Record<"kenya" | "zambia" | "chair" | "hall" | "desk" | "home", Page>;
  const requests = new RequestLog();

  const send = (name: string, input: object, fields?: string, client = secretariat): Promise<any> =>
    change(client, name, input, fields);
  const createTable = async (title: string, more: object): Promise<void> => {
    const { roundTable } = await send("createRoundTable", { conferenceId, title, ...more }, "roundTable { id }");
    tables[title] = roundTable.id;
  };
  const join = async (countryCode: string, regionId?: string): Promise<void> => {
    const input = { conferenceId, delegations: [{ countryCode, regionId }] };
    const delegationId = (await send("addDelegations", input, "delegations { id }")).delegations[0].id;
    const head = { delegationId, name: `Head of ${countryCode}`, function: "HEAD" };
    const participationId = (await send("addDelegate", head, "delegate { participation { id } }")).delegate
      .participation.id;
    const { accessCode: code } = await send("issueAccessCode", { participationId }, "accessCode");
    members[countryCode] = { delegationId, participationId, code, client: await server.signIn(code) };
  };
  const open = async (code: string, path: string, visit?: Visit): Promise<Page> =>
    (await browsers.visit(code, path, visit)).page;
  const cards = (page: Page) => page.locator(".lobby-table strong");

  beforeAll(async () => {
    server = await openServer();
    browsers = await openBrowsers(new URL(server.url).origin);
    const administrator = await server.signIn(server.adminCode);
    const fields = "accessCode conference { id }";
    const created = await send("createConference", { title: "Lakes Council" }, fields, administrator);
    [conferenceId, secretariatCode] = [created.conference.id, created.accessCode];
    secretariat = await server.signIn(secretariatCode);
    for (const name of ["East", "West"]) {
      regions[name] = (await send("createRegion", { conferenceId, name }, "region { id }")).region.id;
      await createTable(name, { regionId: regions[name] });
    }
    for (const country of ["KE", "ZM", "UG", "TZ"]) await join(country, regions["East"]);
    await send("changeRules", { conferenceId, rounds: { maximum: 2, after: ["TIE"] } });
    const roundTableId = tables["East"];
    const chair = { conferenceId, name: "Chair", appointments: [{ roundTableId, role: "FACILITATOR" }] };
    const participationId = (await send("addStaff", chair, "participation { id }")).participation.id;
    const { accessCode: chairCode } = await send("issueAccessCode", { participationId }, "accessCode");
    const { agendaItem } = await send("addAgendaItem", { roundTableId, title: "Fishing" }, "agendaItem { id }");
    for (const { client } of Object.values(members)) await send("checkIn", { roundTableId }, undefined, client);
    await send("openRoundTable", { roundTableId }, undefined, await server.signIn(chairCode));
    await send("takeUpAgendaItem", { agendaItemId: agendaItem.id });
    const text = { agendaItemId: agendaItem.id, title: "Nets", text: "Recommends wider nets." };
    textId = (await send("proposeRecommendation", text, "recommendation { id }", members["UG"]!.client)).recommendation
      .id;
    const { accessCode: hallCode } = await send("openHallScreen", { roundTableId }, "accessCode");
    pages.kenya = await open(members["KE"]!.code, `/table/${roundTableId}`, { ...PHONE, onRequest: requests.record });
    pages.zambia = await open(members["ZM"]!.code, `/table/${roundTableId}`, PHONE);
    pages.home = await open(members["ZM"]!.code, "/", PHONE);
    pages.chair = await open(chairCode, `/table/${roundTableId}`, { width: 1366 });
    pages.hall = await open(hallCode, `/hall/${roundTableId}`, { width: 1366 });
    pages.desk = await open(secretariatCode, `/conference/${conferenceId}`, { width: 1366 });
    await expectText(pages.kenya.locator("main"), "Delegations present: 4 of 4");
    await expectText(pages.hall.locator("main"), "Recommends wider nets.");
  }, 180_000);
  afterAll(() => browsers?.close());
  afterAll(() => server?.close());

  it("shows a new seat everywhere, for one small query of each phone", async () => {
    await requests.take();
    await join("RW", regions["East"]);
    await expectText(pages.kenya.locator("main"), "Delegations present: 4 of 5");
    await expectText(pages.chair.locator(".delegations"), "Rwanda");
    await expectText(pages.desk.locator("tbody tr").first(), /4\D+5/);
    expect(await requests.take()).toEqual(["DelegateSeats"]);
  });

  it("shows new titles and dates", async () => {
    await send("changeRoundTable", { roundTableId: tables["East"], title: "Eastern lakes" });
    for (const page of [pages.kenya, pages.chair]) await expectText(page.locator(".strip"), "Eastern lakes");
    await expectTexts(cards(pages.home), ["Eastern lakes"]);
    await expectText(pages.home.locator(".lobby-head"), /Lakes Council\s+\w/); // nothing stands for the city
    const french = await open(members["TZ"]!.code, `/conference/${conferenceId}/programme`, { language: "fr" });
    await expectText(french.locator(".programme-head"), "\nLes heures sont celles du fuseau horaire UTC.");
    const translated = { workingLanguages: ["EN", "FR"], titleTranslations: [{ locale: "FR", text: "Grands Lacs" }] };
    await send("changeConference", { conferenceId, title: "Great Lakes Council", city: "Kisumu", ...translated });
    await expectText(french.locator(".strip"), "Grands Lacs");
    await expectText(french.locator(".programme-head"), /Heure locale.*Kisumu/);
    await french.close();
    await expectText(pages.home.locator(".lobby-head"), /Great Lakes Council\s+Kisumu/);
    await expectText(pages.desk.locator(".strip"), "Great Lakes Council");
    expect(await requests.take()).toEqual(["DelegateDetails", "DelegateDetails"]);
  });

  it("shows a corrected name, and leaves the phones of other delegations alone", async () => {
    const list = await open(secretariatCode, `/conference/${conferenceId}/badges`);
    await expectText(list.locator("main"), "Head of ZM");
    await pages.zambia.getByText("Your delegation is checked in").click();
    await expectText(pages.zambia.locator("main"), "Head of ZM");
    await send("correctName", { participationId: members["ZM"]!.participationId, name: "Chanda Mulenga" });
    for (const page of [list, pages.zambia]) await expectText(page.locator("main"), "Chanda Mulenga");
    await pages.home.locator(".menu summary", { hasText: "Chanda Mulenga" }).waitFor();
    expect(await requests.take()).toEqual([]);
    await list.close();
  });

  it("lists a person who is added to a delegation, gets other roles and leaves", async () => {
    const list = await open(secretariatCode, `/conference/${conferenceId}/badges`);
    await expectText(list.locator("main"), "Head of TZ");
    const row = list.getByRole("listitem").filter({ hasText: "Neema Juma" });
    const person = { delegationId: members["TZ"]!.delegationId, name: "Neema Juma", function: "ADVISER" };
    const { delegate } = await send("addDelegate", person, "delegate { id participation { id } }");
    await expectText(row, "Tanzania · Adviser");
    await send("changeDelegateFunction", { delegateId: delegate.id, function: "ALTERNATE" });
    await expectText(row, "Tanzania · Alternate");
    await send("appointCredentialsOfficer", { participationId: delegate.participation.id });
    await expectText(row, "Alternate · Credentials officer");
    await send("withdrawDelegate", { delegateId: delegate.id });
    await expectCount(row.getByText("Tanzania"), 0);
    await send("dismissCredentialsOfficer", { participationId: delegate.participation.id });
    await expectCount(row, 0);
    await list.close();
  });

  it("offers the new default majority in the chair's open dialog", async () => {
    await showStep(pages.chair, "Vote");
    await chooseAction(pages.chair, "Vote", "Vote on the text …");
    const dialog = pages.chair.getByRole("dialog");
    await expectText(dialog, "Simple majority");
    await send("changeRules", { conferenceId, bodies: [{ majority: "TWO_THIRDS" }] });
    await expectText(dialog, /two.thirds/i);
    await dialog.getByRole("button", { name: "Cancel" }).click();
  });

  it("keeps the voters of a result, and sends a phone whose seat ends to its new round table", async () => {
    const terms = { recommendationId: textId, majorityName: "SIMPLE" };
    const ballotId = (await send("openBallot", terms, "ballot { id }")).ballot.id;
    for (const [country, choice] of Object.entries({ KE: "FOR", UG: "FOR", ZM: "AGAINST", TZ: "AGAINST" }))
      await send("castVote", { ballotId, choice }, undefined, members[country]!.client);
    await send("postComment", { recommendationId: textId, body: "Too wide." }, undefined, members["ZM"]!.client);
    for (const name of ["closeBallot", "declareDecision"]) await send(name, { ballotId });
    await send("changeDelegation", { delegationId: members["ZM"]!.delegationId, regionId: regions["West"] });
    await expectText(pages.kenya.locator("main"), "Delegations present: 3 of 4");
    await expectCount(pages.chair.locator(".delegations").getByText("Zambia"), 0);
    await pages.hall.locator(".hall-seats [data-mark=AGAINST]", { hasText: "Zambia" }).waitFor();
    await pages.zambia.getByRole("heading", { name: "You no longer have a seat at this round table." }).waitFor();
    await expectAccessible(pages.zambia, "a phone without a seat");
    await pages.zambia.getByRole("main").getByRole("link", { name: "All round tables" }).click();
    for (const page of [pages.zambia, pages.home]) await expectTexts(cards(page), ["West"]);
  });

  it("offers a further round with the rules of the first", async () => {
    const reloaded = pages.chair.waitForResponse((one) => operationOf(one.request())?.name === "FacilitatorText");
    await send("changeRules", { conferenceId, bodies: [{ mode: "SECRET" }] });
    await reloaded;
    await pages.chair.getByRole("button", { name: "Vote again …" }).click();
    const dialog = pages.chair.getByRole("dialog");
    await expectText(dialog, "Simple majority");
    await dialog.getByRole("button", { name: "Open the vote", exact: true }).waitFor();
    await dialog.getByRole("button", { name: "Cancel" }).click();
  });

  it("shows a round table that is created or removed, also to somebody who had none", async () => {
    const { region } = await send("createRegion", { conferenceId, name: "South" }, "region { id }");
    await join("MW", region.id);
    const malawi = await open(members["MW"]!.code, "/", PHONE);
    await malawi.getByText("You have no round table yet.").waitFor();
    const delegationIds = ["ZM", "MW"].map((country) => members[country]!.delegationId);
    await createTable("Ports", { kind: "PANEL", delegationIds });
    await expectTexts(cards(pages.home), ["West", "Ports"]);
    await expectTexts(pages.desk.locator("tbody th"), ["East", "West", "Ports"]);
    await expectTexts(cards(malawi), ["Ports"]);
    await send("removeRoundTable", { roundTableId: tables["Ports"] });
    await expectTexts(cards(pages.home), ["West"]);
    await expectTexts(pages.desk.locator("tbody th"), ["East", "West"]);
    await malawi.getByText("You have no round table yet.").waitFor();
    await malawi.close();
  });

  it("follows a delegation that leaves or joins on the secretariat's other pages", async () => {
    const list = await open(secretariatCode, `/conference/${conferenceId}/delegations`);
    const badges = await open(secretariatCode, `/conference/${conferenceId}/badges`);
    for (const page of [list, badges]) await expectText(page.locator("main"), "Uganda");
    await send("postComment", { recommendationId: textId, body: "Ours." }, undefined, members["UG"]!.client);
    const { agendaItem } = await read(secretariat, "recommendation", textId, "agendaItem { id }");
    const text = { agendaItemId: agendaItem.id, title: "Boats", text: "Recommends more boats." };
    const { recommendation } = await send(
      "proposeRecommendation",
      text,
      "recommendation { id }",
      members["KE"]!.client,
    );
    const amendmentId = await replaceWords(members["UG"]!.client, recommendation.id, "more", "larger");
    await send("withdrawDelegation", { delegationId: members["UG"]!.delegationId });
    await join("BI", regions["East"]);
    for (const page of [list, badges]) {
      await expectText(page.locator("main"), "Burundi");
      expect(await page.locator("main").innerText()).not.toContain("Uganda");
      await page.close();
    }
    await expectText(pages.chair.locator(".delegations"), "Burundi");
    await expectText(pages.chair.locator("main"), "Uganda"); // it has proposed the text
    const reader = await open(members["KE"]!.code, `/table/${tables["East"]}/text/${textId}`, PHONE);
    await expectText(reader.locator("main"), /Uganda.*\d\d:\d\d[^]{0,30}Ours\./);
    await reader.close();
    await send("checkIn", { roundTableId: tables["East"] }, undefined, members["RW"]!.client); // for the quorum
    const voter = await open(members["KE"]!.code, `/table/${tables["East"]}`, PHONE);
    const { ballot } = await send(
      "openBallot",
      { recommendationId: recommendation.id, amendmentId, mode: "RECORDED" },
      "ballot { id }",
    );
    await expectText(voter.locator(".ballot .above"), /Amendment .*Uganda/);
    await send("cancelBallot", { ballotId: ballot.id, reason: "Not now." });
    await send("checkOut", { roundTableId: tables["East"] }, undefined, members["RW"]!.client);
    await voter.close();
  });

  it("keeps the author of an idea whose seat ends, and drops its answer to the open straw poll", async () => {
    const roundTableId = tables["East"];
    const { agendaItem } = await send("addAgendaItem", { roundTableId, title: "Ports" }, "agendaItem { id }");
    const agendaItemId = agendaItem.id;
    await send("takeUpAgendaItem", { agendaItemId });
    const { breakout } = await send("openBreakout", { agendaItemId }, "breakout { id }");
    const { client: tanzania, delegationId } = members["TZ"]!;
    const idea = { breakoutId: breakout.id, kind: "CHALLENGE", locale: "EN", body: "Few boats." };
    await send("postIdea", idea, undefined, tanzania);
    await expectText(pages.chair.locator("main"), "1 idea from 1 delegation");
    const { strawPoll } = await send("openStrawPoll", { agendaItemId }, "strawPoll { id }");
    await send("answerStrawPoll", { strawPollId: strawPoll.id, option: 1 }, undefined, tanzania);
    await expectText(pages.chair.locator("main"), "answered: 1 of 2");
    await send("changeSeats", { roundTableId, unseatDelegationIds: [delegationId] });
    await expectText(pages.chair.locator("main"), "answered: 0 of 1");
    await send("closeStrawPoll", { strawPollId: strawPoll.id });
    const row = pages.kenya.getByRole("listitem").filter({ hasText: "Few boats." });
    await expectText(row, "Tanzania");
    // The list is drawn anew, so it has to ask for the former seats.
    for (const name of ["Agenda", "Now"])
      await pages.kenya.getByRole("button", { name: new RegExp(`^${name}`) }).click();
    await expectText(row, "Tanzania");
    await expectText(pages.hall.locator(".hall-idea-by"), "Tanzania");
    await send("closeBreakout", { breakoutId: breakout.id });
  });

  it("shows a reopened round table", async () => {
    const roundTableId = tables["East"];
    const row = pages.desk.locator("tbody tr").first();
    const presence = pages.kenya.getByText("Delegations present");
    await send("closeRoundTable", { roundTableId });
    await expectText(row, /closed|ended/i);
    await expectCount(presence, 0);
    await send("reopenRoundTable", { roundTableId, reason: "Closed by mistake." });
    for (const place of [row, pages.hall.locator("main")]) await expectText(place, /paused|break/i);
    await expectCount(presence, 1);
    await pages.chair.getByRole("button", { name: /Resume/ }).waitFor();
  });

  it("restores the ticked sittings of a cancelled round table, whose screens follow its reopening", async () => {
    const roundTableId = tables["West"]!;
    const { programmeVersion: expectedVersion } = await read(
      secretariat,
      "conference",
      conferenceId,
      "programmeVersion",
    );
    const sittings = ["Room 1", "Room 2"].map((room) => ({ roundTableId, room }));
    await send("changeProgramme", { conferenceId, expectedVersion, sittings });
    const { accessCode } = await send("openHallScreen", { roundTableId }, "accessCode");
    const hall = await open(accessCode, `/hall/${roundTableId}`, { width: 1366 });
    const phone = await open(members["ZM"]!.code, `/table/${roundTableId}`, PHONE);
    await phone.getByText("Delegations present").waitFor();
    await send("cancelRoundTable", { roundTableId, reason: "A storm." });
    await expectText(hall.locator("main"), /cancelled/i);
    await expectCount(phone.getByText("Delegations present"), 0);

    await pages.desk.getByRole("button", { name: /^Reopen.*West/ }).click();
    const dialog = pages.desk.getByRole("dialog");
    await dialog.getByRole("checkbox", { name: /Room 2/ }).uncheck();
    await dialog.getByLabel("Reason").fill("It has passed.");
    await expectAccessible(pages.desk, "the reopening");
    await dialog.getByRole("button", { name: "Reopen", exact: true }).click();
    await phone.getByText("Delegations present").waitFor();
    const stored = await read(secretariat, "roundTable", roundTableId, "sittings { room isCancelled }");
    expect(stored.sittings.filter(({ isCancelled }) => !isCancelled)).toEqual([{ room: "Room 1", isCancelled: false }]);
    await send("changeRoundTable", { roundTableId, title: "Western lakes" });
    await expectText(hall.locator("main"), "Western lakes");
    await expectText(phone.locator(".strip"), "Western lakes");
    await send("openRoundTable", { roundTableId });
    await expectText(pages.desk.locator("tbody tr").nth(1), "No item is under discussion.");
  });
});
