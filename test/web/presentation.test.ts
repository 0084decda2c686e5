// Covers: domain/presentations/ features/presentation/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { participationOf } from "../support/delegations.js";
import { openBreakout, readNode } from "../support/breakout.js";
import { ask, expectSuccess, openPoll } from "../support/presentation.js";
import { findAction, takeStep } from "./chair-page.js";
import { DemoRoundTable } from "./demo-round-table.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { chooseSlides, SLIDES } from "./programme-page.js";
import { RequestLog } from "./requests.js";

describeInBrowser("a presentation", () => {
  let environment: TestEnvironment;
  let plenary: DemoRoundTable;
  let agendaItemId: string;
  let presentationId: string;
  let [phone, neighbour, chair, hall]: Page[] = [];
  beforeAll(async () => {
    environment = await openEnvironment();
    plenary = await DemoRoundTable.open(environment, "PLEN", "demo-facilitator-plenary");
    // The items of the demo show a text or the table of all regions.
    const read = () => readNode(plenary.chair, plenary.id, "RoundTable", "agendaVersion agendaItems { id title kind }");
    const { agendaVersion: expectedVersion, agendaItems } = await read();
    const items = [...agendaItems, { title: "A keynote", kind: "DECISION" }];
    await expectSuccess(plenary.chair.mutate("changeAgenda", { roundTableId: plenary.id, expectedVersion, items }));
    agendaItemId = (await read()).agendaItems.at(-1).id;
    await plenary.checkIn(["zm", "ke"]);
    await expectSuccess(plenary.chair.mutate("openRoundTable", { roundTableId: plenary.id }));
    await expectSuccess(plenary.chair.mutate("takeUpAgendaItem", { agendaItemId }));
    const visit = async (code: string, path: string, width: number): Promise<Page> =>
      (await environment.visit(code, path, { width, height: 900 })).page;
    phone = await visit("demo-delegate-zm", `/table/${plenary.id}`, 360);
    neighbour = await visit("demo-delegate-ke", `/table/${plenary.id}`, 360);
    chair = await visit("demo-facilitator-plenary", `/table/${plenary.id}`, 1366);
    hall = await visit("demo-observer", `/hall/${plenary.id}`, 1920);
    // The pages are open when the item becomes a presentation.
    const speakers = [{ name: "Ada Example", office: "Head of the laboratory" }];
    const input = { agendaItemId, form: "KEYNOTE", speakers, expectedVersion: 0 };
    const changed = await expectSuccess(plenary.chair.mutate("setPresentation", input, "presentation { id }"));
    presentationId = changed.presentation.id;
  });
  afterAll(() => environment?.close());

  it("takes a question from a phone to the hall screen, and shows its author what became of it", async () => {
    await hall!.getByText("Ada Example · Head of the laboratory").waitFor();
    await chair!.getByRole("button", { name: "Take questions" }).click();
    await phone!.getByLabel("Your question").fill("How was it tested?");
    await phone!.getByLabel("Show my name").uncheck();
    await phone!.reload();
    await phone!.getByText("Nobody sees who asked", { exact: false }).waitFor();
    await phone!.getByRole("button", { name: "Ask the question" }).click();
    await phone!.getByText("1 person supports it").waitFor();

    await neighbour!.getByRole("button", { name: "Support this question. Now 1" }).click();
    await neighbour!.getByRole("button", { name: "Support this question. Now 2", pressed: true }).waitFor();
    await chair!.getByText("▲ 2").waitFor();
    await expectCount(chair!.getByText("Without a name"), 1);

    await chair!.getByRole("button", { name: "Show on the screen" }).click();
    await hall!.getByText("How was it tested?").waitFor();
    await phone!.getByText("On the hall screen now").waitFor();
    await chair!.getByRole("button", { name: "Answered" }).click();
    await phone!.getByText("Answered", { exact: true }).waitFor();
    await hall!.getByText("How was it tested?").waitFor({ state: "detached" });
  });

  it("takes the erased name of a speaker from the hall screen", async () => {
    const participationId = await participationOf(await plenary.delegate("nz"));
    const speakers = [
      { name: "Ada Example", office: "Head of the laboratory" },
      { participationId, office: "Head of the archive" },
    ];
    const input = { agendaItemId, form: "KEYNOTE", speakers, expectedVersion: 1 };
    await expectSuccess(plenary.chair.mutate("setPresentation", input));
    await hall!.getByText("Head of the archive").waitFor();
    await expectSuccess((await environment.client("demo-secretariat")).mutate("anonymisePerson", { participationId }));
    await hall!.getByText("[anonymised]").waitFor();
    await expectCount(hall!.getByText("Head of the archive"), 0);
  });

  it("asks everybody with one touch, and shows the results only when the presenter does", async () => {
    await chair!.getByRole("button", { name: "Prepare a poll" }).click();
    await chair!.getByLabel("Question", { exact: true }).fill("Do you use it already?");
    await chair!.getByLabel("Choices, one per line").fill("Yes\nNot yet");
    await chair!.getByRole("button", { name: "Save the poll" }).click();
    await phone!.getByRole("button", { name: "Speakers", exact: true }).click();
    for (const _ of ["ask", "confirm"]) await chair!.getByRole("button", { name: "Open the poll" }).click();
    await phone!.getByRole("button", { name: "A poll is open" }).click();
    await phone!.getByRole("button", { name: "Not yet" }).click();
    await phone!.getByText("Your answer is recorded.", { exact: false }).waitFor();
    await hall!.getByText("Poll: answer on your phone · 1 answer").waitFor();
    await neighbour!.getByText("Poll · 1 answer").waitFor();
    const warning = chair!.getByText("Answers so far: 1 of the 5 that are needed.");
    await findAction(chair!, "End the meeting");
    await warning.waitFor();
    await chair!.keyboard.press("Escape");
    await warning.waitFor({ state: "detached" });
    await chair!.getByRole("button", { name: "Close the poll" }).click();
    await warning.waitFor();
    const { data } = await plenary.chair.send("query($id: ID!) { presentation(id: $id) { polls { id } } }", {
      id: presentationId,
    });
    const pollId = data.presentation.polls[0].id as string;
    for (const country of ["gh", "ng", "ca", "fr", "jo"])
      await expectSuccess((await plenary.delegate(country)).mutate("answerPoll", { pollId, choices: [1] }));
    await chair!.getByText("Open · 6 answers").waitFor();
    for (const page of [neighbour!, hall!]) await page.getByText("· 6 answers").waitFor();
    await expectCount(chair!.getByText("that are needed"), 0);
    await chair!.getByRole("button", { name: "Close the poll" }).click();
    await phone!.getByText("The results are not shown yet.", { exact: false }).waitFor();
    for (const _ of ["ask", "confirm"])
      await chair!.getByRole("button", { name: "Show the results to everybody" }).click();
    await phone!.getByRole("row", { name: "Yes 5" }).waitFor();
    await phone!.getByRole("row", { name: "Not yet 1" }).waitFor();
    await hall!.getByText("6 answers").waitFor();
  });

  it("stays within reach during a breakout", async () => {
    const breakoutId = await openBreakout(plenary.chair, agendaItemId);
    await phone!.locator(".participation").waitFor();
    await phone!.getByRole("button", { name: "Presentation and questions" }).click();
    await phone!.getByText("Head of the laboratory").waitFor();
    await expectSuccess(plenary.chair.mutate("closeBreakout", { breakoutId }));
    await expectCount(phone!.locator(".participation"), 0);
  });

  it("has every open question on the chair's list, however many were answered, and keeps their order under the pointer", async () => {
    for (const country of ["gh", "ng", "ca"]) {
      const person = await plenary.delegate(country);
      for (let count = 0; count < 17; count += 1) {
        const questionId = await ask(person, presentationId, `Answered ${country} ${count}`);
        await expectSuccess(plenary.chair.mutate("markQuestionAnswered", { questionId }));
      }
    }
    await ask(await plenary.delegate("gh"), presentationId, "The first open one");
    const second = await ask(await plenary.delegate("ng"), presentationId, "The second open one");
    const questions = chair!.locator("ol > li").filter({ hasText: "open one" });
    await eventually("two open questions", async () => (await questions.count()) === 2);

    await questions.first().hover();
    await expectSuccess((await plenary.delegate("ca")).mutate("supportQuestion", { questionId: second }));
    await questions.getByText("▲ 2").waitFor();
    await expectValue(() => questions.first().textContent(), expect.stringContaining("The first open one"));
    await chair!.mouse.move(0, 0);
    await eventually("the order of support", async () =>
      Boolean((await questions.first().textContent())?.includes("The second open one")),
    );
  });

  it("keeps what was typed into a poll, and asks before it deletes one", async () => {
    await chair!.getByRole("button", { name: "Prepare a poll" }).click();
    await chair!.getByLabel("Question", { exact: true }).fill("Is it needed?");
    await chair!.reload();
    await chair!.getByRole("heading", { name: "Questions from the floor" }).waitFor();
    // Enter must not replace the presentation by a question for ideas.
    await expectCount(chair!.locator(".new-question input:not(:focus)"), 1);
    await chair!.getByRole("button", { name: "Prepare a poll" }).click();
    await expectValue(() => chair!.getByLabel("Question", { exact: true }).inputValue(), "Is it needed?");
    await chair!.getByLabel("Choices, one per line").fill("Yes\nNo");
    await chair!.getByRole("button", { name: "Save the poll" }).click();
    const poll = chair!.getByRole("listitem").filter({ hasText: "Is it needed?" });
    await poll.getByRole("button", { name: "Delete" }).click();
    await poll.getByRole("button", { name: "Cancel" }).click();
    for (const _ of ["ask", "confirm"]) await poll.getByRole("button", { name: "Delete" }).click();
    await poll.waitFor({ state: "detached" });
  });

  it("asks before a question is withdrawn, and says what can no longer be sent", async () => {
    await phone!.getByLabel("Your question").fill("Who pays?");
    await phone!.getByRole("button", { name: "Ask the question" }).click();
    const own = phone!.getByRole("listitem").filter({ hasText: "Who pays?" });
    await own.getByRole("button", { name: "Withdraw …" }).click();
    await own.getByText("This cannot be undone.").waitFor();
    await own.getByRole("button", { name: "Withdraw" }).click();
    await chair!.getByText("Who pays?").waitFor({ state: "hidden" });

    const input = { presentationId, kind: "WORDS", question: "In one word?" };
    const pollId = (await plenary.chair.mutate("preparePoll", input, "poll { id }")).poll.id;
    await expectSuccess(plenary.chair.mutate("openPoll", { pollId }));
    await phone!.getByLabel("Word 1").fill("Costly");
    await phone!.getByLabel("Your question").fill("And when");
    await expectSuccess(plenary.chair.mutate("closePoll", { pollId }));
    await expectSuccess(plenary.chair.mutate("closeQuestions", { presentationId }));
    for (const words of ["Costly", "And when"]) {
      const unsent = phone!.getByRole("status").filter({ hasText: `This can no longer be sent:${words}` });
      await unsent.getByRole("button", { name: "Delete these words" }).click();
      await unsent.waitFor({ state: "detached" });
    }
    await expectSuccess(plenary.chair.mutate("openQuestions", { presentationId }));
  });

  it("shows speakers the answers as they arrive, without loading the agenda again", async () => {
    const requests: string[] = [];
    neighbour!.on("request", (request) => void requests.push(request.postData() ?? ""));
    const speakers = [{ participationId: await participationOf(await plenary.delegate("ke")) }];
    await expectSuccess(
      plenary.chair.mutate("setPresentation", { agendaItemId, form: "PANEL", speakers, expectedVersion: 2 }),
    );
    await neighbour!.getByText("Expert panel").waitFor();
    const pollId = await openPoll(plenary.chair, presentationId, { question: "Is it clear?" });
    const poll = neighbour!.getByRole("listitem").filter({ hasText: "Is it clear?" });
    await poll.getByText("Open · No answers").waitFor();
    await expectSuccess((await plenary.delegate("gh")).mutate("answerPoll", { pollId, choices: [1] }));
    await poll.getByText("Open · 1 answer").waitFor();
    expect(requests.filter((text) => text.includes("AgendaPresentations"))).toEqual([]);
  });

  it("shows others' questions, support and answers without a request of a phone, the chair or the hall", async () => {
    const pages = [phone!, chair!, hall!];
    const log = new RequestLog();
    for (const page of pages) {
      await page.reload({ waitUntil: "commit" });
      page.on("request", log.record);
      await page.getByText("Is it clear?").first().waitFor();
    }
    await log.take(); // parts that are loaded later send their first queries
    const people = await Promise.all(["gh", "ng", "ca", "fr", "jo"].map((country) => plenary.delegate(country)));
    const questionId = await ask(people[3]!, presentationId, "Who pays for it?", false);
    const aside = await ask(people[4]!, presentationId, "What is for lunch?");
    await Promise.all(people.map((person) => expectSuccess(person.mutate("supportQuestion", { questionId }))));
    await phone!.getByRole("button", { name: "Support this question. Now 5" }).waitFor();
    await expectValue(() => phone!.locator(".question-row").first().textContent(), expect.stringContaining("Who pays"));
    await chair!.getByText("▲ 5").waitFor();
    await expectSuccess(plenary.chair.mutate("setQuestionAside", { questionId: aside, reason: "Off topic" }));
    await phone!.getByText("What is for lunch?").waitFor({ state: "detached" });

    const pollId = await openPoll(plenary.chair, presentationId, { question: "Shall we go on?" });
    for (const page of pages) await page.getByText("Shall we go on?").waitFor();
    await Promise.all(people.map((person) => expectSuccess(person.mutate("answerPoll", { pollId, choices: [2] }))));
    await chair!.getByText("Open · 5 answers").waitFor();
    for (const step of ["closePoll", "showPollResults"]) await expectSuccess(plenary.chair.mutate(step, { pollId }));
    await phone!.getByRole("row", { name: "No 5" }).waitFor();
    await phone!.getByText("5 answers").waitFor();
    expect(await log.take()).toEqual([]);
  });

  it("lets the chair close an open poll with the next step", async () => {
    await openPoll(plenary.chair, presentationId, { question: "Shall we stop?" });
    const row = chair!.locator("li.remark", { hasText: "Shall we stop?" });
    await row.getByText("Open · ").waitFor();
    await takeStep(chair!, "Close the open poll …");
    const dialog = chair!.getByRole("dialog").filter({ hasText: "Shall we stop?" });
    await dialog.getByRole("button", { name: "Close the poll" }).click();
    await row.getByText("Closed, results not shown").waitFor();
  });

  it("can be loaded again after a failure", async () => {
    // The page also loads again by itself, which would remove the button. So the query fails until the click.
    await phone!.route("**/graphql", async (route) => {
      if (!route.request().postData()?.includes("query Presentation(")) return route.continue();
      const wasClicked = await phone!.evaluate("window.wasClicked").catch(() => false);
      return wasClicked ? route.continue() : route.abort();
    });
    await phone!.reload();
    const again = phone!.getByRole("button", { name: "Try again" });
    await again.waitFor();
    await phone!.evaluate("addEventListener('click', () => (window.wasClicked = true), true)");
    await again.click();
    await phone!.getByText("Expert panel").waitFor();
    await phone!.unrouteAll({ behavior: "wait" });
  });

  it("leaves the rest of the page alone when a dialog cannot be loaded, and loads it by itself later", async () => {
    const failure = "A part of this page could not be downloaded.";
    await chair!.route("**/staff-dialogs-*.js", (route) => route.abort());
    await chair!.reload();
    await findAction(chair!, "New text");
    await chair!.getByText(failure).waitFor();
    await chair!.getByRole("heading", { name: "Questions from the floor" }).waitFor();
    await chair!.unroute("**/staff-dialogs-*.js");
    await chair!.getByRole("dialog").getByRole("button", { name: "Cancel" }).click();

    // After an upgrade, the server no longer has the scripts of an open page.
    await hall!.route("**/hall-*.js", (route) => route.fulfill({ status: 404 }));
    await hall!.reload();
    await hall!.getByText(failure).waitFor();
    await hall!.waitForEvent("load");
    await hall!.unroute("**/hall-*.js");
    await hall!.locator(".hall-headline").waitFor();
  });

  it("can be prepared on the page for the agenda, with speakers and slides", async () => {
    const { page } = await environment.visit("demo-facilitator-plenary", `/table/${plenary.id}/agenda`);
    await page.getByRole("button", { name: /^Speakers and slides … Training/ }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("Form").selectOption("BRIEFING");
    await dialog.getByLabel("Speaker 1: name").fill("Ben Example");
    await dialog.getByLabel("Speaker 1: office").fill("Head of training");
    await page.reload();
    await page.getByRole("button", { name: /^Speakers and slides … Training/ }).click();
    await expectValue(() => dialog.getByLabel("Speaker 1: name").inputValue(), "Ben Example");
    await dialog.getByLabel("Speaker 2: name").fill("Somebody else");
    await dialog.getByRole("button", { name: "Remove Somebody else" }).click();
    await dialog.getByRole("button", { name: "Save the presentation" }).click();
    await chooseSlides(page, "French");
    await dialog.getByText("French ✓ uploaded").waitFor();
    await expectAccessible(page, "the form of a presentation");
    await chooseSlides(page, "English", { ...SLIDES, buffer: Buffer.from("no PDF") });
    await dialog.getByText("The file was not accepted.", { exact: false }).waitFor();
    const query = `query($id: ID!) { roundTable(id: $id) { agendaItems { presentation { form speakers { name office } slides { locale } } } } }`;
    const { data } = await plenary.chair.send(query, plenary);
    expect(data.roundTable.agendaItems.map(({ presentation }: any) => presentation)).toContainEqual({
      form: "BRIEFING",
      speakers: [{ name: "Ben Example", office: "Head of training" }],
      slides: [{ locale: "FR" }],
    });
  });

  it("can be used by everybody", async () => {
    for (const [name, page] of Object.entries({ phone, chair, hall })) await expectAccessible(page!, name);
    expect(environment.errors).toEqual([]);
  });
});
