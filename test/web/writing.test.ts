// Covers: domain/recommendation/ features/delegation/place.ts features/text-file/ features/writing/
import { afterAll, beforeAll, beforeEach, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { openRanking, readNode } from "../support/breakout.js";
import { BreakoutRoundTable, expectUsable } from "./breakout-round-table.js";
import { chooseAction, filledButton, openSettings, openTexts, showStep, takeStep } from "./chair-page.js";
import { AFRICAN_COUNTRIES } from "./demo-round-table.js";
import { describeInBrowser, expectText, expectValue, openEnvironment, type TestEnvironment } from "./environment.js";

const DESK = { width: 1440, height: 900 };
const PHONE = { width: 360, height: 740 };
const FIRST = "Urges bureaus to connect their border posts within six months.";
const SECOND = "Requests a report at the next conference.";

const button = (within: Page | Locator, name: string) => within.getByRole("button", { name, exact: true });
const field = (page: Page) => page.getByRole("textbox", { name: "Text", exact: true });
const ideas = (page: Page) => page.getByRole("region", { name: /^Ideas on/ });

async function chooseInTexts(page: Page, name: string): Promise<void> {
  await showStep(page, "Text");
  await (await openTexts(page)).getByRole("button", { name }).click();
}

async function save(page: Page): Promise<void> {
  await button(page, "Save the draft").click();
  await page.getByText("Last saved by").waitFor();
}

describeInBrowser("writing a text", () => {
  let environment: TestEnvironment;
  let table: BreakoutRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    table = await BreakoutRoundTable.open(environment, AFRICAN_COUNTRIES.slice(0, 3));
  });
  beforeEach(() => table.nextItem());
  afterAll(() => environment?.close());

  const texts = async (fields: string): Promise<any[]> =>
    (await readNode(table.demo.chair, table.itemId, "AgendaItem", `recommendations { ${fields} }`)).recommendations;

  /** Ranks the topics Borders and Training, which one delegation each names if `isTie`. */
  async function rank(isTie: boolean, settings = {}): Promise<string[]> {
    await table.openBreakout(settings);
    const ideaIds = [await table.post("ke", SECOND), await table.post("ke", FIRST)];
    await table.asDelegate("zm", "supportIdea", { ideaId: ideaIds[1], isSupported: true });
    const topicIds = [await table.createTopic("Borders", ideaIds), await table.createTopic("Training")];
    const rankingId = await openRanking(table.demo.chair, table.breakoutId);
    await table.asDelegate("ke", "namePriorities", { rankingId, topicIds: topicIds.slice(0, 1) });
    if (isTie) await table.asDelegate("zm", "namePriorities", { rankingId, topicIds: topicIds.slice(1) });
    for (const name of ["closeRanking", "reportPriorities"]) await table.asChair(name, { rankingId });
    return topicIds;
  }

  it("leads from the first priority over a draft of chair and rapporteur to the screens", async () => {
    const [topicId] = await rank(false);
    const { page: chair } = await table.visit("demo-facilitator-africa", DESK);
    const { page: rapporteur } = await table.visit("demo-rapporteur-africa", DESK);
    await takeStep(chair, "Write a text");
    await button(ideas(chair), "Add to the text").first().click();
    await expectText(ideas(chair), "Kenya");
    await chair.reload();
    await button(ideas(chair), "In the text").waitFor();
    await button(ideas(chair), "Add to the text").press("Enter");
    await expectValue(() => field(chair).inputValue(), `${FIRST}\n\n${SECOND}`);
    await expectUsable(chair, "the ideas beside the editor");
    await save(chair);
    await chooseInTexts(rapporteur, "Borders");
    await expectValue(() => field(rapporteur).inputValue(), `${FIRST}\n\n${SECOND}`);

    await field(chair).fill(`${FIRST.replace("six", "three")}\n\n${SECOND}\n\nThanks the host.`);
    await field(rapporteur).fill(`${FIRST.replace("months", "weeks")}\n\n${SECOND.replace("a ", "a short ")}`);
    await save(rapporteur);
    await button(chair, "Save the draft").click();
    await chair.getByRole("radio", { name: /Your colleague’s wording.*weeks/ }).check();
    await expectUsable(chair, "two wordings of a paragraph");
    await save(chair);
    const merged = `${FIRST.replace("months", "weeks")}\n\n${SECOND.replace("a ", "a short ")}\n\nThanks the host.`;
    await expectValue(() => field(rapporteur).inputValue(), merged);
    expect(await texts("id")).toEqual([]);

    await field(chair).fill("");
    await takeStep(chair, "Type the text");
    await field(chair).and(chair.locator(":focus")).waitFor();
    await field(chair).fill(`${merged}\n\nCloses the matter.`);
    await takeStep(chair, "Show the text to the room …");
    await button(chair.getByRole("dialog"), "Show the text to the room").click();
    await expectValue(() => table.read("isOpen"), { isOpen: false });
    const [{ id, ...text }] = await texts("id isChairsText topic { id } currentVersion { text }");
    expect(text).toEqual({
      isChairsText: true,
      topic: { id: topicId },
      currentVersion: { text: `${merged}\n\nCloses the matter.` },
    });
    const { focus } = await readNode(table.demo.chair, table.demo.id, "RoundTable", "focus { recommendationId }");
    expect(focus).toEqual({ recommendationId: id });
    expect(environment.errors).toEqual([]);
  });

  it("lets the chair choose the topic if two share the first rank, and can undo the draft", async () => {
    await rank(true);
    const { page } = await table.visit("demo-facilitator-africa", DESK);
    await page.getByText("Several topics share the first rank.").waitFor();
    await (await openSettings(page)).getByRole("combobox").selectOption({ label: "Training" });
    await takeStep(page, "Write a text");
    await expectValue(() => page.getByLabel("Title").inputValue(), "Training");
    await button(page, "Undo").click();
    await filledButton(page, "Write a text").waitFor();
  });

  it("does not offer to show the open draft of an item that is no longer under discussion", async () => {
    await table.asChair("createPrivateDraft", {
      agendaItemId: table.itemId,
      title: "Early",
      text: FIRST,
      isChairsText: true,
    });
    const { page } = await table.visit("demo-facilitator-africa", DESK);
    await chooseInTexts(page, "Early");
    await filledButton(page, "Show the text to the room …").waitFor();
    const { agendaItems } = await readNode(table.demo.chair, table.demo.id, "RoundTable", "agendaItems { id }");
    await table.asChair("closeAgendaItem", { agendaItemId: table.itemId });
    await table.asChair("takeUpAgendaItem", { agendaItemId: agendaItems.at(-1).id });
    await expectText(filledButton(page), `Back to item ${agendaItems.length}`);
    expect(await field(page).inputValue()).toBe(FIRST);
  });

  it("offers the ideas on a phone, without hidden names, also after their topic was merged", async () => {
    const [topicId] = await rank(false, { hidesNames: true });
    const input = { agendaItemId: table.itemId, topicId, title: "Ours" };
    await table.asDelegate("zm", "createPrivateDraft", input);
    const { page: chair } = await table.visit("demo-facilitator-africa", PHONE);
    await takeStep(chair, "Write a text");
    await button(ideas(chair), "Add to the text").first().click();
    await expectValue(() => field(chair).inputValue(), FIRST);
    expect(await ideas(chair).innerText()).not.toContain("Kenya");
    await expectUsable(chair, "the ideas on a phone");

    await table.asChair("mergeIdeaTopics", { topicId, intoTopicId: await table.createTopic("Access") });
    const { page } = await table.visit("demo-delegate-zm", PHONE);
    await button(page, "Agenda").click();
    await page.getByRole("button", { name: /Ours.*Private draft/ }).click();
    await expectText(ideas(page), "Ideas on “Access”");
    await button(ideas(page), "Add to the text").last().click();
    await expectValue(() => field(page).inputValue(), SECOND);
    expect(environment.errors).toEqual([]);
  });

  it("locks the text field while a draft is being saved", async () => {
    const { page } = await table.visit("demo-rapporteur-africa", DESK);
    await chooseInTexts(page, "New text …");
    await page.getByRole("dialog").getByLabel("Title").fill("Posts");
    await button(page.getByRole("dialog"), "Begin the draft").click();
    await field(page).fill(FIRST);
    let release = () => {};
    const isReleased = new Promise<void>((resolve) => (release = resolve));
    await page.route("**/graphql", (route) => isReleased.then(() => route.continue()));
    await button(page, "Save the draft").click();
    await expectValue(() => field(page).isEditable(), false).finally(release);
    await page.getByText("Last saved by").waitFor();
    await expectValue(() => field(page).isEditable(), true);
    expect(await field(page).inputValue()).toBe(FIRST);
  });

  it("loses no key of a long text at a reload or a save", async () => {
    const { page } = await table.visit("demo-rapporteur-africa", DESK);
    await chooseInTexts(page, "New text …");
    await button(page.getByRole("dialog"), "Begin the draft").click();
    const long = `Urges${" all bureaus".repeat(2_000)}`;
    await field(page).fill(long);
    await page.keyboard.type(" to act");
    await page.reload();
    await expectValue(() => field(page).inputValue(), `${long} to act`);
    await field(page).press("Control+End");
    await page.keyboard.type(" now.");
    await save(page);
    await page.reload();
    await page.getByText("Last saved by").waitFor();
    expect(await field(page).inputValue()).toBe(`${long} to act now.`);
  });

  it("lets the rapporteur propose, revise and withdraw a chair's text", async () => {
    const { page } = await table.visit("demo-rapporteur-africa", PHONE);
    const dialog = page.getByRole("dialog");
    await chooseInTexts(page, "New text …");
    await dialog.getByLabel("Title").fill("Posts");
    await button(dialog, "Begin the draft").click();
    await field(page).fill(FIRST);
    await expectUsable(page, "a draft of the staff on a phone");
    await button(page, "Propose the text …").click();
    await button(dialog, "Propose the text").click();
    await expectText(page.locator(".text-panel .above"), "Chair’s text");
    await chooseAction(page, "Text", "Edit the text …");
    await field(page).fill(SECOND);
    await button(dialog, "Save the new version").click();
    await expectText(page.locator(".text-panel"), SECOND);
    await chooseAction(page, "Text", "Withdraw the text …");
    await button(dialog, "Withdraw the text").click();
    await expectValue(() => texts("title state"), [{ title: "Posts", state: "WITHDRAWN" }]);
    expect(environment.errors).toEqual([]);
  });

  it("shows a delegation who typed the text that it said aloud, and lets it disown it", async () => {
    const { page } = await table.visit("demo-facilitator-africa", DESK);
    await chooseInTexts(page, "New text for a country …");
    await page.getByLabel("Delegation that said it").selectOption({ label: "Kenya" });
    await page.getByLabel("Title").fill("Posts");
    await field(page).fill(FIRST);
    await expectUsable(page, "a text said aloud");
    await button(page.getByRole("dialog"), "Propose the text").click();
    await expectText(page.locator(".text-panel .above"), "typed by");

    const { page: kenya } = await table.visit("demo-delegate-ke", { width: 1280 });
    await kenya.getByText(/said this text aloud/).waitFor();
    await button(kenya, "Disown the text …").click();
    await button(kenya, "Disown the text").click();
    await expectText(page.locator(".text-panel .above"), "disowned by");
    expect(await texts("state")).toEqual([{ state: "WITHDRAWN" }]);
    expect(environment.errors).toEqual([]);
  });

  it("keeps the draft of a delegation private until it is proposed", async () => {
    const { page } = await table.visit("demo-delegate-zm", PHONE);
    const item = page.locator(".agenda > li[aria-current]");
    await button(page, "Agenda").click();
    await button(item, "Propose a text").click();
    await page.getByLabel("Title").fill("Ours");
    await field(page).fill(FIRST);
    await button(page, "Save as a private draft").click();
    await page.getByText("Last saved by").waitFor();
    expect(await texts("id")).toEqual([]);
    await page.reload();
    await expectValue(() => field(page).inputValue(), FIRST);
    await page.goBack();
    await item.getByRole("button", { name: /Ours.*Private draft/ }).click();
    await field(page).fill(`${FIRST}\n\n${SECOND}`);
    await expectUsable(page, "a private draft on a phone");
    await button(page, "Propose the text").click();
    await page.getByText("Your text was proposed.").waitFor();
    expect(await texts("currentVersion { text }")).toEqual([{ currentVersion: { text: `${FIRST}\n\n${SECOND}` } }]);
    expect(environment.errors).toEqual([]);
  });
});
