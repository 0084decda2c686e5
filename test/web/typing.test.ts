// Covers: parts/ features/amendments/ features/comments/ features/delegation/ features/pasting/ pages/delegate/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { step } from "../support/step.js";
import { type DelegateRoundTable, openDelegateRoundTable } from "./delegate-round-table.js";
import { describeInBrowser, openEnvironment, type BrowserSession, type TestEnvironment } from "./environment.js";

/** The field with the focus: its text, the selected part of it, and its place on the screen. */
interface Field {
  readonly text: string;
  readonly selection: readonly [number, number];
  readonly top: number;
}
const fieldOn = async (page: Page): Promise<Field> =>
  (await page.evaluate(`(() => {
    const field = document.activeElement;
    const { top } = field.getBoundingClientRect();
    return { text: field.value, selection: [field.selectionStart, field.selectionEnd], top: Math.round(top) };
  })()`)) as Field;

describeInBrowser("a delegate who is typing while events arrive", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  let kenya: BrowserSession;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
  });
  afterAll(() => environment?.close());
  afterEach(async () => {
    environment.network.restore();
    await kenya?.context.close();
  });

  const asDelegate = async (country: string, mutation: string, input: object, fields?: string): Promise<any> => {
    const answer = await (await environment.client(`demo-delegate-${country}`)).mutate(mutation, input, fields);
    if (!/Success$/.test(answer.__typename)) throw new Error(JSON.stringify(answer));
    return answer;
  };
  /** Takes up another agenda item, with a new text. Prefers items without texts, because the page shows one of them. */
  const discuss = async (title: string): Promise<string> => {
    const query = "query T($id: ID!) { roundTable(id: $id) { agendaItems { id state recommendations { id } } } }";
    const { data } = await roundTable.chair.send(query, { id: roundTable.id });
    const [{ id: agendaItemId }] = data.roundTable.agendaItems
      .filter((item: any) => item.state !== "UNDER_DISCUSSION")
      .sort((a: any, b: any) => a.recommendations.length - b.recommendations.length);
    const input = { agendaItemId, title, text: "Recommends one thing.\n\nRecommends another thing." };
    const { recommendation } = await asDelegate("gh", "proposeRecommendation", input, "recommendation { id }");
    expect((await roundTable.chair.mutate("takeUpAgendaItem", { agendaItemId })).__typename).toMatch(/Success$/);
    return recommendation.id as string;
  };

  it.each([1280, 360])(
    "keeps the text, the caret and the place of a comment on a screen of %i pixels",
    async (width) => {
      const textId = await discuss(`On ${width} pixels`);
      kenya = await environment.visit("demo-delegate-ke", roundTable.path, { width });
      const { page } = kenya;
      if (width === 360) await page.getByRole("button", { name: "Read the text" }).click();
      await page.getByRole("heading", { name: `On ${width} pixels` }).waitFor();
      const field = page.getByRole("textbox", { name: "Your comment" });
      await field.fill("We can accept one thing, not another.");
      await field.press("Control+Home");
      for (let letter = 0; letter < 3; letter += 1) await field.press("ArrowRight");
      const before = await fieldOn(page);
      expect(before.selection).toEqual([3, 3]);
      const isKept = async (): Promise<void> => {
        const { top, ...field } = await fieldOn(page);
        expect({ ...field, top: before.top }).toEqual(before);
        expect(Math.abs(top - before.top)).toBeLessThan(4); // browsers scroll by whole pixels
      };

      await step("other delegations comment", async () => {
        for (const number of [1, 2, 3])
          await asDelegate("ng", "postComment", { recommendationId: textId, body: `Remark ${number}` });
        await page.getByText("Remark 3").waitFor();
        await isKept();
      });
      await step("the text gets a new version", async () => {
        const text =
          "Recommends one thing.\n\nRecommends a third thing.\n\nRecommends another thing, and much more than that.";
        await asDelegate("gh", "reviseRecommendation", { recommendationId: textId, expectedVersion: 1, text });
        await page.getByText("Recommends a third thing.").first().waitFor();
        await isKept();
      });
      await step("a ballot opens, others vote, and it ends", async () => {
        const ballotId = await roundTable.openBallot({ recommendationId: textId });
        await page
          .locator(width === 360 ? ".open-bar" : ".choice")
          .first()
          .waitFor();
        await isKept();
        await roundTable.castVote("ng", ballotId, "FOR");
        await roundTable.cancelBallot(ballotId);
        await page
          .locator(width === 360 ? ".open-bar" : ".choice")
          .first()
          .waitFor({ state: "detached" });
        await isKept();
      });
      await step("the discussion moves to another text", async () => {
        await discuss(`After ${width} pixels`);
        await page.getByText("The discussion is about another text now.").waitFor();
        await isKept();
      });
      await step("the connection is lost and the round table is loaded again", async () => {
        environment.network.disconnect();
        await page.locator(".connection[data-phase=behind]").waitFor({ timeout: 20_000 });
        await isKept();
        environment.network.restore();
        await page.locator(".connection[data-phase=live]").waitFor({ timeout: 30_000 });
        await isKept();
      });
      await page.keyboard.type("all ");
      expect((await fieldOn(page)).text).toBe("We all can accept one thing, not another.");
    },
  );
});
