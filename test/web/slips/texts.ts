import { expect } from "@jest/globals";
import type { Page } from "playwright-core";
import { readNode } from "../../support/breakout.js";
import { expectSuccess } from "../../support/presentation.js";
import { step } from "../../support/step.js";
import { openTexts, showTab } from "../chair-page.js";
import { button, LAPTOP, PHONE, TITLE } from "../drafting-round-table.js";
import { expectAccessible, expectCount, expectText, expectValue } from "../environment.js";
import { mend, type Sitting, typeInto } from "./sitting.js";

const TWICE = "Asks each bureau to meet every year and to list its busiest posts every year;";

/** A supported comment is edited, its paragraph changes, and the text stands under the wrong item. */
export async function playTexts(sitting: Sitting): Promise<void> {
  const { table } = sitting.room;
  await sitting.room.nextText([TWICE, "Thanks the host country for its hospitality."]);
  const { page: chair } = await table.visit("demo-facilitator-africa", LAPTOP);
  const { page: phone } = await table.visit("demo-delegate-zm", PHONE);
  await editSupportedComment(sitting, chair, phone);
  await changeQuotedWords(sitting, chair);
  await moveText(sitting, chair, phone);
}

async function editSupportedComment({ room }: Sitting, chair: Page, phone: Page): Promise<void> {
  const { paragraphId } = await room.paragraph(1);
  const quotation = { paragraphId, quote: "every year", quoteStart: TWICE.lastIndexOf("every") };
  const input = { recommendationId: room.textId, body: "This is too often.", ...quotation };
  const { comment } = await expectSuccess(room.table.demo.chair.mutate("postComment", input, "comment { id }"));
  await room.table.asDelegate("zm", "supportComment", { commentId: comment.id, isSupported: true });
  await showTab(chair, "comments");
  await chair.getByText("Supported by Zambia").waitFor();
  await phone.goto(`${new URL(phone.url()).origin}/en/table/${room.table.demo.id}/text/${room.textId}`);
  await phone.getByText("Thanks the host country").waitFor();

  await mend("the chair edits a comment that Zambia supports", chair, async () => {
    await button(chair.locator(".comment"), "Edit").click();
    await chair.getByText("The delegations that support this comment are told of the change.").waitFor();
    await typeInto(chair.getByRole("textbox", { name: "New wording" }), "This is too seldom.");
    await button(chair, "Save the change").click();
  });
  await mend("Zambia is told, and takes its support back", phone, async () => {
    await phone.getByRole("link", { name: "A comment that you supported was edited" }).click();
    const shown = phone.locator(`#comment-${comment.id}`);
    await expectText(shown, /This is too seldom\..*To take that back/s);
    await expectValue(() => phone.evaluate("scrollY > 0"), true);
    await button(shown, "Support").click();
    await expectCount(chair.getByText("Supported by Zambia"), 0);
  });
}

function changeQuotedWords({ room }: Sitting, chair: Page): Promise<void> {
  const revise = async (wording: string): Promise<void> => {
    const { expectedVersion } = await room.paragraph(1);
    const text = `${wording}\n\n${(await room.paragraph(2)).text}`;
    await room.table.asDelegate("ke", "reviseRecommendation", { recommendationId: room.textId, expectedVersion, text });
  };
  const beforeMark = () => chair.evaluate('document.querySelector(".commented mark")?.previousSibling.textContent');
  return step("the comment stays on its words, and says when they are gone", async () => {
    const longer = TWICE.replace("to meet", "of the region, large or small, to meet");
    await revise(longer);
    await expectValue(beforeMark, longer.slice(0, longer.lastIndexOf("every")));
    await revise(longer.replace(/every year;$/, "each month;"));
    await chair.getByText("These words are no longer at the place that was quoted.").waitFor();
    await expectCount(chair.locator(".commented mark"), 0);
  });
}

async function moveText({ room }: Sitting, chair: Page, phone: Page): Promise<void> {
  const { demo, itemId } = room.table;
  const read = (fields: string) => readNode(demo.chair, demo.id, "RoundTable", fields);
  const { agendaItems } = await read("agendaItems { id position title }");
  const [wrong, right] = [agendaItems.find(({ id }: any) => id === itemId), agendaItems.at(-1)];
  const listed = chair.locator("#text-title").getByText(TITLE);
  const move = async (): Promise<void> => {
    await button(await openTexts(chair), "Move the text to another item …").click();
    const choice = button(chair.getByRole("dialog"), `${right.position} ${right.title}`);
    await choice.waitFor();
    await expectAccessible(chair, "moving a text");
    await choice.click();
    await expectCount(listed, 0);
  };
  await button(phone, "Now").click();
  const onPhone = phone.locator(".asked button.to-text");
  await onPhone.waitFor();

  await move();
  await mend("the chair undoes a move", chair, async () => {
    await button(chair, "Undo").click();
    await expectCount(listed, 1);
  });
  await mend("the chair moves the text to the right item", chair, move);
  await expectCount(onPhone, 0);
  const { symbol, agendaItem } = await room.read("symbol agendaItem { id }");
  expect(agendaItem.id).toBe(right.id);
  expect(JSON.stringify(await read("summaryRecord { sections { sentences { text } } }"))).toContain(
    `The chair moved ${symbol} to this item from item ${wrong.position}.`,
  );
}
