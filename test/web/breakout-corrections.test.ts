// Covers: domain/breakout/ domain/straw-polls/ features/breakout/ features/straw-poll/
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { openRanking, postIdea, readNode } from "../support/breakout.js";
import { BreakoutRoundTable, expectUsable } from "./breakout-round-table.js";
import { button, LAPTOP, PHONE } from "./drafting-round-table.js";
import {
  describeInBrowser,
  expectCount,
  expectText,
  expectTexts,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const [CHAIR, ZAMBIA] = ["demo-facilitator-africa", "demo-delegate-zm"];
const ticked = (phone: Page) => phone.locator(".pick[data-chosen] label");

describeInBrowser("corrections in a breakout", () => {
  let environment: TestEnvironment;
  let table: BreakoutRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    table = await BreakoutRoundTable.open(environment, ["ke", "zm"]);
  });
  beforeEach(() => table.nextItem());
  afterEach(() => expect(environment.errors).toEqual([]));
  afterAll(() => environment?.close());
  const rank = (count: number) => openRanking(table.demo.chair, table.breakoutId, count);

  it("fill in a colleague's hidden choice, keep ticks that were not sent, and await a delegation again", async () => {
    await table.openBreakout({ hidesNames: true });
    const ids = [await table.createTopic("A"), await table.createTopic("B"), await table.createTopic("C")];
    let rankingId = await rank(3);
    const [{ page: chair }, { page: phone }] = [await table.visit(CHAIR, LAPTOP), await table.visit(ZAMBIA, PHONE)];
    await phone.getByText("0 of 3 chosen").waitFor();
    await table.asDelegate("zm", "namePriorities", { rankingId, topicIds: ids });
    await table.asChair("closeRanking", { rankingId });
    rankingId = await rank(1);
    await expectTexts(ticked(phone), ["A", "B", "C"]);
    await expectText(phone.getByRole("alert").filter({ hasText: "This time" }), "you can choose only 1");
    for (const name of ["A", "B"]) await phone.getByRole("checkbox", { name }).uncheck();

    await table.asChair("closeRanking", { rankingId });
    await phone.getByText("The ranking closed before your last ticks were sent").waitFor();
    await rank(1);
    await button(phone, "Send 1 priority").click();
    await expectText(chair.locator(".ranking-missing"), /^No answer yet: .?Kenya.?$/);
    await table.asChair("deleteIdeaTopic", { topicId: ids[2] });
    await expectText(chair.locator(".ranking-missing"), /Kenya.*Zambia/);
    await phone.reload();
    await phone.getByText("A topic that you chose was deleted.").waitFor();
    await phone.getByRole("link", { name: "A topic that your delegation chose as a priority was deleted" }).waitFor();
    await expectUsable(chair, "the open ranking");

    await phone.getByRole("checkbox", { name: "A" }).check();
    await table.asChair("closeRanking", { rankingId: (await table.read("ranking { id }")).ranking.id });
    await table.asChair("closeBreakout", { breakoutId: table.breakoutId });
    await phone.locator(".unsent").waitFor();
    await table.asChair("closeAgendaItem", { agendaItemId: table.itemId });
    await phone.locator(".unsent").waitFor({ state: "detached" });
  });

  it("tell a phone with hidden names that an idea has become its own, and keep words that it could not send", async () => {
    await table.openBreakout({ hidesNames: true });
    const idOf = async (country: string): Promise<string> =>
      (
        await readNode(
          await table.demo.delegate(country),
          table.demo.id,
          "RoundTable",
          "myAdmission { delegation { id } }",
        )
      ).myAdmission.delegation.id;
    const ideaId = await postIdea(table.demo.chair, table.breakoutId, "Said", { delegationId: await idOf("ke") });
    const { page: phone } = await table.visit(ZAMBIA, PHONE);
    await phone.getByLabel("The words of the idea").fill("A second idea");
    await table.asChair("editIdea", {
      ideaId,
      kind: "CHALLENGE",
      body: "Said",
      locale: "EN",
      delegationId: await idOf("zm"),
    });
    await button(phone, "Edit").click();
    await phone.locator(".idea-feed textarea").fill("Said better");
    await table.asChair("withdrawIdea", { ideaId: (await table.readIdeas("id"))[0].id });
    await expectText(phone.locator(".unsent"), /withdrawn before you saved this:\s+Said better/);
    await table.asChair("closeBreakout", { breakoutId: table.breakoutId });
    await expectText(phone.locator(".unsent").last(), /stopped taking ideas before you posted this:\s+A second idea/);
    await expectCount(phone.locator(".participation"), 0);
    await expectUsable(phone, "an idea that was not sent");
    await button(phone, "Delete these words").click();
    await expectCount(phone.locator(".unsent"), 0);
  });

  it("show a report as out of date when its item gets another title", async () => {
    await table.openBreakout();
    for (const title of ["A", "B"]) await table.createTopic(title);
    const rankingId = await rank(1);
    for (const name of ["closeRanking", "reportPriorities"]) await table.asChair(name, { rankingId });
    const { page: chair } = await table.visit(CHAIR, LAPTOP);
    await chair.getByText("Sent to the plenary: the priorities and their counts").waitFor();
    await table.asChair("changeAgendaItem", { agendaItemId: table.itemId, title: "Laboratories" });
    await button(chair, "Report again").waitFor();
    await expectUsable(chair, "a report that is out of date");
  });

  it("leave the open straw poll on the screens when an earlier one is discarded", async () => {
    const ask = async (question: string): Promise<string> =>
      (await table.demo.chair.mutate("openStrawPoll", { agendaItemId: table.itemId, question }, "strawPoll { id }"))
        .strawPoll.id;
    const [earlierId, strawPollId] = [await ask("Earlier?"), await ask("Open?")];
    const { page: chair } = await table.visit(CHAIR, LAPTOP);
    await chair.getByRole("heading", { name: "Open?" }).waitFor();
    await table.asChair("discardStrawPoll", { strawPollId: earlierId });
    await table.asDelegate("ke", "answerStrawPoll", { strawPollId, option: 2 });
    await expectTexts(chair.locator(".straw-bar > .number"), ["0", "1", "0"]);
    await button(chair, "Correct the question …").click();
    await button(chair, "Ask again").waitFor();
    await expectUsable(chair, "the correction of a straw poll");
  });
});
