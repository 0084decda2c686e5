import { expect } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { recordOf } from "../../support/drafting.js";
import { step } from "../../support/step.js";
import { chooseAction, filledButton, openMenu } from "../chair-page.js";
import { button, changeOn, LAPTOP, PHONE, agreeAloud } from "../drafting-round-table.js";
import { expectAccessible, expectNoSidewaysScroll } from "../environment.js";
import { operationOf } from "../requests.js";
import { choose, mend, type Sitting, typeInto } from "./sitting.js";

const PARAGRAPHS = [
  "Urges acredited bureaus to report their searches within six months;",
  "on paper;",
  "Decides to review the matter at its next meeting;",
];

interface Screens {
  readonly chair: Page;
  readonly phone: Page;
  readonly hall: Page;
}

const dialog = (page: Page): Locator => page.getByRole("dialog");
const rowOf = (page: Page, name: string): Locator => page.getByRole("group", { name: new RegExp(`^Put .*${name}\\W`) });
const changeOf = (name: string): RegExp => new RegExp(`\\(${name}\\)`);
const cardOf = (chair: Page, name: string): Locator => chair.locator(".change-card", { hasText: changeOf(name) });
const see = (page: Page, words: string | RegExp): Promise<void> => page.getByText(words).first().waitFor();

/** Slips in a chair's text, and in the changes that are proposed to it. */
export async function playDrafting(sitting: Sitting): Promise<void> {
  const { environment, room } = sitting;
  const { demo } = room.table;
  await room.table.nextItem();
  const paragraphs = PARAGRAPHS.map((text) => ({ kind: "OPERATIVE", text }));
  const input = { agendaItemId: room.table.itemId, title: "Reprots on searches", paragraphs, isChairsText: true };
  room.textId = (await demo.chair.mutate("proposeRecommendation", input, "recommendation { id }")).recommendation.id;
  await room.focus(1);
  const screens = {
    chair: (await environment.visit("demo-facilitator-africa", `/table/${demo.id}`, LAPTOP)).page,
    phone: (await environment.visit("demo-delegate-ke", `/table/${demo.id}`, PHONE)).page,
    hall: await room.openHall(),
  };
  await mendAmendments(sitting, screens);
  await mendText(screens);

  await step("the record names the right authors, and no country for the chair's words", async () => {
    const { symbol } = await room.read("symbol");
    const record = (await recordOf(demo.chair, demo.id)).filter((one) => new RegExp(`${symbol}\\b`).test(one));
    const by = (await room.read("amendments { enteredBy }")).amendments[0].enteredBy;
    expect(record.slice(1).map((one) => one.replaceAll(`${symbol}/`, "").replaceAll(symbol, "R"))).toEqual([
      "The wording of A.1 was corrected; A.2 replaces it.",
      `A.2 had been entered under a wrong name, which ${by} corrected; A.3 replaces it.`,
      expect.stringMatching(/^Nigeria orally proposed to insert “online” .* \(A\.3, entered by .*\)\.$/),
      "The wording of A.4 was corrected; A.5 replaces it.",
      "Kenya proposed to replace “six” by “three” in paragraph 1 (A.5).",
      "A.5 was withdrawn.",
      "Senegal proposed to replace “Urges” by “Invites” in paragraph 1 (A.6).",
      `A.6 was withdrawn in the name of Senegal; ${by} entered this.`,
      "A.3 was agreed without a vote; this decision was then annulled.",
      "As no delegation opposed it, A.3 was agreed without a vote.",
      "As an editorial correction (R, paragraph 1), the chair replaced “acredited” by “accredited”.",
      "As an editorial correction (R, title), the chair replaced “Reprots” by “Reports”.",
      "As an editorial correction (R, paragraph 2), the chair made it a sub-paragraph.",
      "As an editorial correction (R, paragraph 2), the chair replaced “meeting;” by “meeting!”.",
      "The chair undid the editorial correction (R, paragraph 2).",
      expect.stringMatching(/^The chair proposed to .* \(A\.7\)\.$/),
      "As no delegation opposed it, A.7 was agreed without a vote.",
    ]);
  });
  await room.table.asChair("endFocus", { roundTableId: demo.id });
  await Promise.all(Object.values(screens).map((page) => page.context().close()));
}

async function mendAmendments({ room }: Sitting, { chair, phone }: Screens): Promise<void> {
  await chooseAction(chair, "Paragraph 1", "Enter a change said aloud …");
  await dialog(chair)
    .getByLabel("Paragraph 1 as it should read")
    .fill(PARAGRAPHS[0]!.replace("within", "onlnie within"));
  await dialog(chair).getByLabel("Delegation").fill("Niger");
  await button(dialog(chair), "Enter the change").click();
  await button(changeOn(phone, "onlnie"), "Oppose").click();
  await see(chair, "1 opposes");
  await mend("a typo in a change said aloud", chair, async () => {
    await chooseAction(chair, changeOf("Niger"), "Correct …");
    await typeInto(dialog(chair).getByRole("textbox"), PARAGRAPHS[0]!.replace("within", "online within"));
    await expectAccessible(chair);
    await button(dialog(chair), "Send the correction").click();
    await changeOn(phone, "online.*earlier positions do not count").getByText("Nobody opposes").waitFor();
  });
  await chair.locator(".change-card-words", { hasText: /^online/ }).waitFor();
  await mend("Niger instead of Nigeria", chair, async () => {
    await chooseAction(chair, changeOf("Niger"), "Change the delegation …");
    await typeInto(dialog(chair).getByLabel("Delegation"), "Nigeria");
    await button(dialog(chair), "Change the delegation").click();
    await cardOf(chair, "Nigeria").waitFor();
  });

  await room.replace("ke", 1, "six", "trhee");
  await button(rowOf(phone, "Kenya"), "Correct …").click();
  await dialog(phone).getByRole("textbox").fill(PARAGRAPHS[0]!.replace("six", "ثلاثة"));
  await button(dialog(phone), "Send the correction").click();
  await dialog(phone)
    .locator(":focus", { hasText: /seem to be in .?Arabic/ })
    .waitFor();
  await dialog(phone).getByRole("textbox").fill(PARAGRAPHS[0]!.replace("six", "trhee"));
  await phone.keyboard.press("Escape");
  await mend("a delegation's own typo", phone, async () => {
    await button(rowOf(phone, "Kenya"), "Correct …").click();
    await typeInto(dialog(phone).getByRole("textbox"), PARAGRAPHS[0]!.replace("six", "three"));
    await expectNoSidewaysScroll(phone);
    await button(dialog(phone), "Send the correction").click();
    await changeOn(phone, "three").waitFor();
  });
  expect(await rowOf(phone, "Nigeria").count()).toBe(0);
  await mend("a delegation takes its change back", phone, async () => {
    await button(rowOf(phone, "Kenya"), "Withdraw …").click();
    await button(dialog(phone), "Withdraw the amendment").click();
    await cardOf(chair, "Kenya").waitFor({ state: "detached" });
  });
  await room.replace("sn", 1, "Urges", "Invites");
  await mend("a delegation withdraws aloud", chair, async () => {
    await chooseAction(chair, changeOf("Senegal"), "Withdraw …");
    await button(dialog(chair), "Withdraw the amendment").click();
    await cardOf(chair, "Senegal").waitFor({ state: "detached" });
  });

  const choices = async (): Promise<string[]> => {
    const labels: string[] = [];
    for (const [subject, awaited] of [
      [changeOf("Nigeria"), "Change the delegation …"],
      ["Text", "Edit the text …"],
    ] as const) {
      const menu = await openMenu(chair, subject);
      await button(menu, awaited).waitFor();
      labels.push(...(await menu.getByRole("button").allInnerTexts()));
      await chair.keyboard.press("Escape");
    }
    return labels;
  };
  await filledButton(chair, /^Vote on .*online/).waitFor();
  const before = await choices();
  await agreeAloud(chair, "online");
  await mend("an agreement by mistake", chair, async () => {
    await see(chair, /^Agreed: /);
    await button(chair.locator(".last-change"), "Undo").click();
    await filledButton(chair, /^Vote on .*online/).waitFor();
  });
  expect(await choices()).toEqual(before);
  await agreeAloud(chair, "online");
  await filledButton(chair, "Agree on paragraph 1").waitFor();
}

async function mendText({ chair, phone, hall }: Screens): Promise<void> {
  const correct = async (subject: string, change: (field: Locator) => Promise<void>): Promise<void> => {
    await chooseAction(chair, subject, /^Correct (a typo|the title)/);
    await change(dialog(chair).getByRole("textbox"));
    await button(dialog(chair), "Correct the text").click();
    await dialog(chair).waitFor({ state: "detached" });
  };
  const onAllScreens = (words: RegExp) => Promise.all([chair, phone, hall].map((page) => see(page, words)));
  const wording = PARAGRAPHS[0]!.replace("within", "online within").replace("acred", "accred");
  await mend("a typo in the chair's text, after an agreement", chair, async () => {
    await correct("Paragraph 1", async (field) => {
      await typeInto(field, wording);
      await expectAccessible(chair);
    });
    await onAllScreens(/Corrected by the chair: acredited accredited/);
  });
  await mend("a typo in the title", chair, async () => {
    await correct("Text", (field) => typeInto(field, "Reports on searches"));
    await onAllScreens(/Title corrected by the chair: Reprots Reports/);
  });
  await mend(
    "a wrong level",
    chair,
    async () => {
      await correct("Paragraph 2", () => choose(dialog(chair).getByLabel("Level"), "Sub-paragraph (a)"));
      await onAllScreens(/orrected by the chair: another level/);
    },
    4,
  );
  // Undo concerns the correction that the chair sees, also while the details of the text are still on their way.
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await chair.route("**/graphql", async (route) => {
    if (operationOf(route.request())?.name === "FacilitatorText") await released;
    await route.continue();
  });
  await correct("Paragraph 2", (field) => typeInto(field, PARAGRAPHS[2]!.replace(";", "!")));
  await onAllScreens(/meeting; meeting!/);
  await mend("a wrong correction", chair, async () => {
    await chooseAction(chair, "Text", "Undo the correction");
    await hall.getByText(/meeting!/).waitFor({ state: "detached" });
  });
  release();
  await mend("the chair's compromise", chair, async () => {
    await chooseAction(chair, "Paragraph 1", "Propose as the chair …");
    await typeInto(dialog(chair).getByRole("textbox"), wording.replace("six", "four"));
    await button(dialog(chair), "Enter the change").click();
    await onAllScreens(/\(\W*Chair\W*\)/);
  });
  await agreeAloud(chair, "four");
  await filledButton(chair, "Agree on paragraph 1").waitFor();
  await expectAccessible(phone);
}
