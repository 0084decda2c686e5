import { expect } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { openRanking, readNode } from "../../support/breakout.js";
import type { BreakoutRoundTable } from "../breakout-round-table.js";
import { step } from "../../support/step.js";
import { chooseAction, showStep, takeStep } from "../chair-page.js";
import { button, LAPTOP, PHONE } from "../drafting-round-table.js";
import { expectCount, expectText, expectTexts } from "../environment.js";
import { choose, mend, type Sitting, typeInto } from "./sitting.js";

interface Scene {
  readonly table: BreakoutRoundTable;
  readonly chair: Page;
  /** That of Zambia. */
  readonly phone: Page;
}

const IDEA = "We cannot test seized goods";
const dialog = (page: Page): Locator => page.getByRole("dialog");
const tick = (phone: Page, title: string): Locator => phone.getByRole("checkbox", { name: title });

/** The slips of a breakout and of its straw polls. */
export async function playBreakout({ room: { table } }: Sitting): Promise<void> {
  await table.nextItem();
  await table.openBreakout();
  const { page: chair } = await table.visit("demo-facilitator-africa", LAPTOP);
  const { page: phone } = await table.visit("demo-delegate-zm", PHONE);
  const scene = { table, chair, phone };
  const topicId = await mendIdea(scene);
  await mendRanking(scene, topicId);
  await mendReport(scene);
  await mendStrawPolls(scene);

  const fields = "summaryRecord { sections { sentences { text } } }";
  const record = JSON.stringify(await readNode(table.demo.chair, table.demo.id, "RoundTable", fields));
  expect(record).toContain("Testing laboratories: rank 1, named by 2.");
  expect(record).toContain("Is the deadline acceptable?");
  expect(record).not.toMatch(/labratories|dedline|aceptable|Lunch/);
}

/** Returns the topic of the idea. */
async function mendIdea({ table, chair, phone }: Scene): Promise<string> {
  await chooseAction(chair, "Question", "Enter an idea said aloud …");
  await dialog(chair).getByLabel("Delegation that said it").selectOption({ label: "Niger" });
  await dialog(chair).getByLabel("The words of the idea").fill(IDEA);
  await button(chair, "Enter the idea").click();
  await button(phone, "We have this too").click();
  await phone.getByText("You have this too").waitFor();
  const topicId = await table.createTopic("Testing labratories", [(await table.readIdeas("id"))[0].id]);
  const topic = chair.getByRole("region", { name: "Testing labratories" });

  await mend(
    "an idea was entered for the wrong delegation",
    chair,
    async () => {
      await topic.locator(".idea").click();
      await chair.getByRole("option", { name: "Correct the idea …" }).click();
      await choose(dialog(chair).getByLabel("Delegation that said it"), "Nigeria");
      await button(chair, "Save the change").click();
      await expectTexts(topic.locator(".idea-author"), ["Nigeria"]);
      await expectTexts(topic.locator(".idea-supports"), ["+1"]);
    },
    4,
  );
  await mend("a delegation no longer supports an edited idea", phone, async () => {
    await phone.getByRole("link", { name: "An idea that your delegation supported was edited" }).click();
    await button(phone, "Take our support back").click();
    await phone.getByText("Your delegation does not support this idea.").waitFor();
    await button(phone.locator(".linked-idea"), "Close").click();
    await expectCount(phone.locator(".linked-idea"), 0);
    await expectTexts(topic.locator(".idea-supports"), []);
  });
  return topicId;
}

async function mendRanking({ table, chair, phone }: Scene, topicId: string): Promise<void> {
  await table.createTopic("Borders");
  const doubleId = await table.createTopic("Frontiers");
  const first = await openRanking(table.demo.chair, table.breakoutId, 2);
  for (const title of ["Testing labratories", "Frontiers"]) await tick(phone, title).check();
  await button(phone, "Send 2 priorities").click();
  await button(phone, "Recorded").waitFor();
  await table.asChair("closeRanking", { rankingId: first });
  await chair.locator(".ranked").waitFor();

  await mend("the ranking was closed too early", chair, async () => {
    await chooseAction(chair, "Priorities", "Rank again …");
    await button(dialog(chair), "Ask for priorities").click();
    await expectText(chair.locator(".ranking-missing"), "Zambia");
  });
  await mend("a delegation confirms its choice", phone, async () => {
    await phone.getByText("Your earlier choice is ticked.").waitFor();
    await table.asChair("deleteIdeaTopic", { topicId: doubleId });
    await phone.getByText("A topic that you chose was deleted.").waitFor();
    expect((await table.read("ranking { answerCount }")).ranking.answerCount).toBe(0);
    await button(phone, "Confirm this choice").click();
    await button(phone, "Recorded").waitFor();
    await expectCount(chair.locator(".ranking-missing", { hasText: "Zambia" }), 0);
  });
  const { id: rankingId } = (await table.read("ranking { id }")).ranking;
  await table.asDelegate("ke", "namePriorities", { rankingId, topicIds: [topicId] });
  await table.asChair("closeRanking", { rankingId });
}

async function mendReport({ table, chair }: Scene): Promise<void> {
  await takeStep(chair, "Send to the plenary …");
  await button(chair, "Send the report").click();
  await expectCount(dialog(chair), 0);
  await mend(
    "a reported topic has a typing mistake",
    chair,
    async () => {
      await showStep(chair, "Ideas");
      await chooseAction(chair, "Testing labratories", "Rename or translate …");
      await dialog(chair).locator("input:focus").waitFor();
      await typeInto(dialog(chair).getByLabel("English"), "Testing laboratories");
      await chair.keyboard.press("Enter");
      await chair.getByText("The report is out of date").waitFor();
      await button(chair, "Report again").click();
      await expectCount(chair.getByText("The report is out of date"), 0);
    },
    4,
  );
  expect((await table.read("report { topics { title } }")).report.topics[0].title).toBe("Testing laboratories");
}

async function mendStrawPolls({ table, chair, phone }: Scene): Promise<void> {
  const card = phone.locator(".straw-poll");
  const answer = async (question: string): Promise<void> => {
    await card.getByRole("heading", { name: question }).waitFor();
    await button(card, "Yes 0").click();
    await expectTexts(chair.locator(".straw-bar > .number"), ["1", "0", "0"]);
  };
  const correct = async (within: Page | Locator, question: string, label: string): Promise<void> => {
    await button(within, "Correct the question …").click();
    await dialog(chair).locator("input:focus").waitFor();
    await typeInto(dialog(chair).getByLabel("Question", { exact: true }), question);
    await expectCount(dialog(chair).getByText("One letter can change the meaning"), label === "Ask again" ? 0 : 1);
    await button(chair, label).click();
    await expectCount(dialog(chair), 0);
  };
  await table.asChair("openStrawPoll", { agendaItemId: table.itemId, question: "Is the dedline aceptable?" });
  await answer("Is the dedline aceptable?");
  await mend("an open straw poll has a typing mistake", chair, async () => {
    await correct(chair, "Is the deadline aceptable?", "Ask again");
    await expectText(card, "The question was corrected. Earlier answers do not count.");
  });
  await answer("Is the deadline aceptable?");
  await step("an answer that the next straw poll has overtaken is not dropped silently", async () => {
    await phone.route("**/graphql", async (route) => {
      if (route.request().postDataJSON().operationName === "DelegateAnswerStrawPoll") {
        await table.asChair("openStrawPoll", { agendaItemId: table.itemId, question: "Lunch?" });
        await card.getByRole("heading", { name: "Lunch?" }).waitFor();
      }
      await route.continue();
    });
    await button(card, "No 0").click();
    await phone.getByText(/^Your last answer to .*deadline.* was not counted/).waitFor();
    await phone.unroute("**/graphql");
  });
  await chair.getByRole("heading", { name: "Lunch?" }).waitFor();
  await mend("a straw poll was asked by mistake", chair, async () => {
    await button(chair, "Discard …").click();
    await button(chair, "Discard the quick poll").click();
    await expectText(card, "The quick poll was discarded.");
  });
  await mend(
    "a closed straw poll has a typing mistake",
    chair,
    async () => {
      await chooseAction(chair, "Item", "Earlier quick polls");
      await correct(dialog(chair), "Is the deadline acceptable?", "Save the correction");
      await expectText(card, /Is the deadline acceptable\?[^]*The room was asked: Is the deadline aceptable\?/);
    },
    4,
  );
}
