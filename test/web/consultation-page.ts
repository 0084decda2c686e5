import type { Page } from "playwright-core";
import { expectTexts } from "./environment.js";

export interface AskedQuestion {
  readonly text: string;
  /** TEXT if omitted. */
  readonly kind?: "TEXT" | "CHOICE" | "RANK" | "SCALE";
  /** The options, or for SCALE what 1 and 5 mean. */
  readonly options?: readonly string[];
}

export interface AskedConsultation {
  readonly title: string;
  /** Such as 2099-03-15. */
  readonly answerBy: string;
  readonly questions: readonly AskedQuestion[];
}

/** Presses the filled button, after checking that the page has no other and that it has this name. */
export async function pressFilled(page: Page, name: string): Promise<void> {
  const filled = page.locator(".button.is-main:visible");
  await expectTexts(filled, [name]);
  await filled.click();
}

/** Leads from the secretariat's empty page, in English, to an open consultation. The filled button is then “Back to the overview”. */
export async function askConsultation(page: Page, consultation: AskedConsultation): Promise<void> {
  await pressFilled(page, "Prepare a consultation");
  await fillConsultation(page, consultation);
  await pressFilled(page, "Save the consultation");
  await pressFilled(page, "Open the consultation …");
  await pressFilled(page, "Open the consultation");
  await page.getByText("The delegations are answering.").waitFor();
}

async function fillConsultation(page: Page, { title, answerBy, questions }: AskedConsultation): Promise<void> {
  await page.getByLabel("Title", { exact: true }).fill(title);
  await page.getByLabel("Answer by").fill(answerBy);
  for (const [index, { text, kind = "TEXT", options = [] }] of questions.entries()) {
    if (index > 0) await page.getByRole("button", { name: "Add a question" }).click();
    const name = `Question ${index + 1}`;
    const group = page.getByRole("group", { name, exact: true });
    const field = (label: string) => group.getByRole("textbox", { name: label, exact: true });
    await field(name).fill(text);
    await group.getByLabel("How delegations answer").selectOption(kind);
    if (kind === "CHOICE" || kind === "RANK") await field("Options (one per line)").fill(options.join("\n"));
    if (kind === "SCALE")
      for (const [end, words] of options.entries())
        await field(`What ${end === 0 ? 1 : 5} means (optional)`).fill(words);
  }
}

/**
 * Answers the open consultation on the page of a head, in English, and submits it with one tap. The keys are the questions. A value
 * is a text, or the labels of the buttons to press, such as `["4"]`.
 */
export async function answerConsultation(
  page: Page,
  answers: Readonly<Record<string, string | readonly string[]>>,
): Promise<void> {
  for (const [name, answer] of Object.entries(answers))
    if (typeof answer === "string") await page.getByRole("textbox", { name }).fill(answer);
    else
      for (const label of answer) await page.getByRole("group", { name }).getByRole("button", { name: label }).click();
  await pressFilled(page, "Submit the answer");
  await page
    .getByRole("status")
    .filter({ hasText: /^Submitted/ })
    .waitFor();
}
