// Covers: pages/secretariat/
import { afterAll, beforeAll, it } from "@jest/globals";
import type { Page } from "playwright-core";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the secretariat page", () => {
  let environment: TestEnvironment;
  let conferenceId: string;
  const expectText = (page: Page, pattern: RegExp): Promise<void> =>
    eventually(`the page matches ${pattern}`, async () => pattern.test(await page.locator("main").innerText()));
  beforeAll(async () => {
    environment = await openEnvironment();
    const { data } = await (
      await environment.client("demo-secretariat")
    ).send("{ conferences(first: 10) { edges { node { id number } } } }");
    conferenceId = data.conferences.edges.find((edge: any) => edge.node.number === 15).node.id;
  });
  afterAll(() => environment?.close());

  it("shows presence, agenda item and open ballot of all round tables live, with WebSockets blocked", async () => {
    // A stream for each of the six round tables would leave the browser no connection for the queries below.
    environment.network.blockWebSockets("refuse");
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}`);
    const africa = page.getByRole("row", { name: "Africa 0 of 49" });
    await africa.getByText("Not yet open").waitFor();
    await africa.getByText("25 more are needed").waitFor();
    await page.getByRole("button", { name: "Show each 6 round tables have no quorum" }).click();
    const task = page.locator(".tasks .tasks > li", { hasText: "Africa needs 25 more delegations to begin" });
    await task.getByRole("button", { name: "See who is absent" }).click();
    await page.getByRole("dialog").getByText("Zambia").waitFor();
    const chair = await environment.client("demo-facilitator-africa");
    const id = await environment.roundTableId("AFR");
    const { data } = await chair.send(
      `query ($id: ID!) { roundTable(id: $id) { seats { delegation { id } } agendaItems { id title recommendations { id } } } }`,
      { id },
    );
    const entries = data.roundTable.seats.map(({ delegation }: any) => ({
      delegationId: delegation.id,
      isPresent: true,
    }));
    await chair.mutate("callAttendance", { roundTableId: id, entries });
    await page.getByRole("dialog").getByText("Zambia").waitFor({ state: "detached" });
    await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    await task.waitFor({ state: "detached" });
    const row = page.getByRole("row", { name: "Africa 49 of 49" });
    await chair.mutate("openRoundTable", { roundTableId: id });
    await row.getByText("In session").waitFor();
    const item = data.roundTable.agendaItems[2];
    await chair.mutate("takeUpAgendaItem", { agendaItemId: item.id });
    await row.getByText(item.title).waitFor();
    const { ballot } = await chair.mutate(
      "openBallot",
      { recommendationId: item.recommendations[0].id },
      "ballot { id }",
    );
    await row.getByText("0 of 49 have voted").waitFor();
    await (await environment.client("demo-delegate-zm")).mutate("castVote", { ballotId: ballot.id, choice: "FOR" });
    await row.getByText("1 of 49 have voted").waitFor();
    const kenya = await environment.client("demo-delegate-ke");
    await kenya.mutate("checkOut", { roundTableId: id });
    await page.getByRole("row", { name: "Africa 48 of 49" }).getByText("1 of 48 have voted").waitFor();
    await kenya.mutate("checkIn", { roundTableId: id });
    await chair.mutate("lockBallot", { ballotId: ballot.id, seconds: 30 });
    await row.getByRole("timer").waitFor();
    await chair.mutate("closeBallot", { ballotId: ballot.id });
    await row.getByText("Result to be announced").waitFor();
    await expectCount(page.locator("tbody tr"), 6);

    environment.network.cut();
    await chair.mutate("declareDecision", { ballotId: ballot.id });
    await row.getByText("In session").waitFor();
    await context.close();
    environment.network.restore();
  });

  it("has one filled button, on the first task, and says which text has no translation", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}`);
    await page.getByRole("heading", { name: /things need you$/ }).waitFor();
    await expectCount(page.locator(".is-main"), 1);
    await expectCount(page.locator(".tasks > li").first().locator(".is-main"), 1);
    const text = page
      .getByRole("listitem")
      .filter({ hasText: "“One calendar of training” has no checked translation: Arabic" });
    await text.getByRole("link", { name: "Translate it" }).click();
    await page.getByRole("heading", { name: "One calendar of training" }).waitFor();
    await page.getByText(/^To Arabic, 0 of \d+ paragraphs done$/).waitFor();
    await context.close();
  });

  it("creates a link that signs a hall screen in as an observer", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/set-up`);
    await page.getByRole("button", { name: /^Africa / }).click();
    await page.getByRole("button", { name: "Hall screen …" }).click();
    await page.getByRole("button", { name: "Make a new link and end the earlier ones …" }).click();
    await page.getByText("Screens that use an earlier link are signed out at once.").waitFor();
    await page.getByRole("button", { name: "Cancel" }).click();
    await page.getByRole("button", { name: "Make a link" }).click();
    const link = await page.locator(".secret-link").innerText();
    const hall = await (await context.browser()!.newContext()).newPage();
    await hall.goto(link);
    await hall.locator(".hall-stage").waitFor();
    await hall.context().close();
    await context.close();
  });

  it("explains the rules in sentences, with the quorum of each round table", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/set-up`);
    await expectText(
      page,
      /more than 1\/2 of all members must be present\. Plenary: with 194 members, the quorum is 98\./,
    );
    await expectCount(page.getByText("Load a conference file"), 0);
    await context.close();
  });

  it("lets only the credentials officer decide on credentials, with a reason", async () => {
    const officer = await environment.visit("demo-credentials-officer", `/conference/${conferenceId}/delegations`);
    await officer.page.getByLabel("Search").fill("zambia");
    await officer.page.getByRole("button", { name: "Zambia" }).click();
    const dialog = officer.page.getByRole("dialog");
    await expectValue(() => dialog.getByRole("button", { name: "Reject" }).isDisabled(), true);
    await dialog.getByLabel("Reason, for the record").first().fill("The letter has no seal.");
    await dialog.getByRole("button", { name: "Seat provisionally" }).click();
    await dialog.getByText("Seated provisionally").first().waitFor();
    await dialog.getByText("The letter has no seal.").waitFor();
    await officer.context.close();
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/delegations`);
    await page.getByLabel("Search").fill("zambia");
    await page.getByText("Seated provisionally").waitFor();
    await page.getByRole("button", { name: "Zambia" }).click();
    await page.getByText("Only a credentials officer can reject credentials").waitFor();
    await expectCount(page.getByRole("button", { name: "Reject" }), 0);
    await context.close();
  });

  it("appoints a vice-chair of a round table and ends the appointment", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/set-up`);
    await page.getByRole("button", { name: /^Africa / }).click();
    await page.getByRole("button", { name: "Chair, vice-chairs, rapporteur …" }).click();
    const dialog = page.getByRole("dialog");
    const malta = dialog.getByRole("listitem").filter({ hasText: "Head of NCB, Malta" });
    await dialog.getByLabel("Person").selectOption("Head of NCB, Malta");
    await dialog.getByRole("combobox").last().selectOption("VICE_CHAIR");
    await dialog.getByRole("button", { name: "Appoint" }).click();
    await malta.getByText("Vice-Chair").waitFor();
    await expectAccessible(page, "appointments");
    await malta.getByRole("button", { name: /^End/ }).click();
    await malta.waitFor({ state: "detached" });
    await context.close();
  });

  it("adds a person to a delegation, changes the function, makes them the head and withdraws another", async () => {
    const { page, context } = await environment.visit("demo-secretariat", `/conference/${conferenceId}/delegations`);
    await page.getByLabel("Search").fill("Malta");
    await page.getByRole("button", { name: "Malta" }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("Name of a new person").fill("Maria Vella");
    await expectValue(() => dialog.getByRole("button", { name: "Add to the delegation" }).isDisabled(), true);
    await dialog.getByRole("combobox").last().selectOption("DELEGATE");
    await dialog.getByRole("button", { name: "Add to the delegation" }).click();
    const maria = dialog.getByRole("listitem").filter({ hasText: "Maria Vella" });
    await maria.getByRole("combobox").selectOption("ALTERNATE");
    await eventually(
      "she is an alternate",
      async () => (await maria.getByRole("combobox").inputValue()) === "ALTERNATE",
    );
    await maria.getByRole("button", { name: "Make head" }).click();
    await maria.getByText("Head of delegation").waitFor();
    await dialog
      .getByRole("listitem")
      .filter({ hasText: "Head of NCB, Malta" })
      .getByRole("button", { name: /^Withdraw/ })
      .click();
    await eventually("the former head is gone", async () => (await dialog.locator(".members > li").count()) === 1);
    await dialog.getByRole("button", { name: "Undo" }).click();
    await dialog.getByText("Head of NCB, Malta is in the delegation again.").waitFor();
    await eventually("the same person is back", async () => (await dialog.locator(".members > li").count()) === 2);
    await context.close();
  });
});
