// Covers: domain/round-table/ features/chair/ pages/facilitator/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { chooseAction, filledButton, openAgenda, showStep, takeStep, undo } from "./chair-page.js";
import { AFRICAN_COUNTRIES, DemoRoundTable } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("going through the agenda", () => {
  let environment: TestEnvironment;
  let roundTable: DemoRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await DemoRoundTable.open(environment);
    await roundTable.start(AFRICAN_COUNTRIES.slice(0, 30));
    // Three new items come first, and the items of the demo are finished.
    const query = "query($id: ID!) { roundTable(id: $id) { agendaVersion agendaItems { id title kind } } }";
    const { agendaVersion, agendaItems } = (await roundTable.chair.send(query, { id: roundTable.id })).data.roundTable;
    const added = ["First", "Second", "Third"].map((title) => ({ title, kind: "DECISION" }));
    const input = { roundTableId: roundTable.id, expectedVersion: agendaVersion, items: [...added, ...agendaItems] };
    await roundTable.chair.mutate("changeAgenda", input);
    for (const { id: agendaItemId } of agendaItems)
      for (const mutation of ["takeUpAgendaItem", "closeAgendaItem"])
        await roundTable.chair.mutate(mutation, { agendaItemId });
    const [first, second] = await items();
    await roundTable.propose(first!.id, "gh", "On the first item");
    await roundTable.propose(second!.id, "gh", "On the second item");
  });
  afterEach(() => expect(environment.errors).toEqual([]));
  afterAll(() => environment?.close());

  const visit = async (code: string): Promise<Page> => (await environment.visit(code, `/table/${roundTable.id}`)).page;
  const items = async (): Promise<{ id: string; state: string }[]> => {
    const query = "query($id: ID!) { roundTable(id: $id) { agendaItems { id state } } }";
    return (await roundTable.chair.send(query, { id: roundTable.id })).data.roundTable.agendaItems;
  };
  const act = async (mutation: string, position: number): Promise<void> =>
    roundTable.chair.mutate(mutation, { agendaItemId: (await items())[position - 1]!.id });

  it("shows a delegate the text of the item under discussion, but keeps an amendment that is being written", async () => {
    await act("takeUpAgendaItem", 1);
    const page = await visit("demo-delegate-ke");
    const side = page.locator(".room-side");
    await side.getByRole("button", { name: "Agenda", exact: true }).click();
    await side.getByRole("button", { name: /On the first item/ }).click();
    await expectText(side.locator("#text-title"), "On the first item");
    await act("takeUpAgendaItem", 2);
    await expectText(side, "On the second item");
    await act("takeUpAgendaItem", 3);
    await expectText(side, "Item 3 is under discussion. It has no text yet.");

    await act("takeUpAgendaItem", 2);
    await side.getByRole("button", { name: "Propose a change" }).click();
    await side.getByRole("button", { name: "Change this paragraph" }).first().click();
    await side.getByRole("textbox").first().fill("Another wording.");
    await act("takeUpAgendaItem", 1);
    await expectText(side, "The discussion is about another text now.");
    expect(await side.getByRole("textbox").first().inputValue()).toBe("Another wording.");
    await page.context().close();
  });

  it("shows the chair an empty box for an absent delegation, which records it as present", async () => {
    const page = await visit("demo-facilitator-africa");
    const box = page.getByRole("checkbox", { name: "Zimbabwe", checked: false });
    expect((await box.boundingBox())!.width).toBeGreaterThanOrEqual(15);
    await box.click();
    await page.getByRole("checkbox", { name: "Zimbabwe", checked: true }).waitFor();
    await page.context().close();
  });

  it("lets the chair choose an item with a click, go to it and back, and names what a close would leave", async () => {
    await act("takeUpAgendaItem", 1);
    const page = await visit("demo-facilitator-africa");
    const next = filledButton(page);
    await (await openAgenda(page)).getByRole("button", { name: "Third" }).click();
    await expectText(page.getByRole("main"), "The round table discusses item 1.");
    await expectText(next, "Go to item 3");
    await next.click();
    await expectText(next, "Ask for ideas");
    await page.getByRole("button", { name: "Undo" }).click();
    await expectText(next, /^Discuss.*On the first item/);

    await chooseAction(page, "Meeting", "Pause or end …");
    await expectAccessible(page, "pause or end");
    await page.getByRole("dialog").getByRole("button", { name: "End the meeting …" }).click();
    await expectText(page.getByRole("dialog"), /3 items are not finished\s*First\s*Second\s*Third/);
    await expectText(page.getByRole("dialog"), /texts are not decided\s*On the first item\s*On the second item/);
    await page.context().close();
  });

  it("reopens a finished or postponed item at once, and Undo restores both items", async () => {
    await act("takeUpAgendaItem", 3);
    await act("deferAgendaItem", 3);
    await act("takeUpAgendaItem", 1);
    const before = await items();
    const page = await visit("demo-facilitator-africa");
    for (const position of [3, 4]) {
      await (
        await openAgenda(page)
      )
        .getByRole("button")
        .nth(position - 1)
        .click();
      await chooseAction(page, "Item", `Go to item ${position}`);
      await expectText(page.locator(".last-change"), `Item ${position} is open.`);
      await undo(page);
      await expectValue(items, before);
      await expectText(filledButton(page), /^Discuss.*On the first item/);
    }
    await act("reopenAgendaItem", 3);
    await page.context().close();
  });

  it("stays with an adopted text, and leads on to the next text of the item", async () => {
    await act("takeUpAgendaItem", 2);
    await roundTable.propose((await items())[1]!.id, "ke", "Another text");
    const page = await visit("demo-facilitator-africa");
    const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
    await showStep(page, "Vote");
    await chooseAction(page, "Vote", "Adopt without a vote …");
    for (const name of ["Ask for consensus", "No objection: adopt …", "No objection: adopt", "Announce the result"])
      await press(name);
    await expectText(filledButton(page), "Send it to the plenary");
    await expectText(page.locator("main h1"), "On the second item");
    await takeStep(page, "Send it to the plenary …");
    await page.getByRole("dialog").getByRole("radio").first().check();
    await press("Send it to the plenary");
    await takeStep(page, "Next text");
    await expectText(page.locator("#text-title"), "Another text");
    await page.context().close();
  });

  it("lets the chair finish an item whose text is undecided, and the last item before the sitting closes", async () => {
    await act("takeUpAgendaItem", 1);
    const page = await visit("demo-facilitator-africa");
    const next = filledButton(page);
    await expectText(next, /^Discuss.*On the first item/);
    await chooseAction(page, "Item", "Finish the item");
    await expectText(page.locator(".last-change"), "Item 1 is finished. Item 2 is open.");

    await act("closeAgendaItem", 2);
    await act("takeUpAgendaItem", 3);
    await expectText(next, "Ask for ideas");
    await chooseAction(page, "Item", "Finish the item");
    await expectText(next, "End the meeting");
    expect((await items()).filter(({ state }) => state !== "CLOSED")).toEqual([]);
  });
});
