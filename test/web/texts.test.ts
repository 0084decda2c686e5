// Covers: domain/recommendation/ features/reading/ pages/secretariat/texts/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { step } from "../support/step.js";
import { type DelegateRoundTable, openDelegateRoundTable } from "./delegate-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectTexts,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const PHONE = { width: 360, height: 640 };
const TEXT = "The African round table,\n\nRecommends one calendar of training;\n\nAsks bureaus to keep it up to date.";

describeInBrowser("texts on the delegate page", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
  });
  afterAll(() => environment?.close());

  it("are proposed on a phone with four touches beside typing, sponsored by others, changed and withdrawn", async () => {
    const zambia = (await environment.visit("demo-delegate-zm", roundTable.path, PHONE)).page;
    let touches = 0;
    const touch = async (target: Locator): Promise<void> => {
      await target.click();
      touches += 1;
    };
    const openItem = zambia.locator(".agenda > li[aria-current]");

    await step("Zambia writes a text", async () => {
      await touch(zambia.getByRole("button", { name: "Agenda" }));
      await touch(openItem.getByRole("button", { name: "Propose a text" }));
      await zambia.getByLabel("Title").and(zambia.locator(":focus")).waitFor();
      await zambia.keyboard.type("One calendar");
      await touch(zambia.getByRole("textbox", { name: "Text" }));
      await zambia.keyboard.insertText(TEXT);
      await expectAccessible(zambia, "the form");
      await expectNoSidewaysScroll(zambia, "the form");
      await expectTexts(zambia.locator(".read-row b"), ["1.", "2."]);
    });

    await step("a draft survives a closed tab", async () => {
      const again = await zambia.context().newPage();
      await again.goto(`${environment.origin}/en${roundTable.path}#code=demo-delegate-zm`);
      await again.getByRole("button", { name: "Agenda" }).click();
      await again.locator(".agenda > li[aria-current]").getByRole("button", { name: "Propose a text" }).click();
      await expectValue(() => again.getByLabel("Title").inputValue(), "One calendar");
      await expectValue(() => again.getByRole("textbox", { name: "Text" }).inputValue(), TEXT);
      await again.close();
    });

    await step("and proposes it", async () => {
      await touch(zambia.getByRole("button", { name: "Propose the text" }));
      await zambia.getByRole("heading", { name: "One calendar" }).waitFor();
      await zambia.getByText("Your text was proposed.", { exact: false }).waitFor();
      expect(touches).toBeLessThanOrEqual(4);
    });

    const open = async (page: Page): Promise<void> => {
      await page.getByRole("button", { name: "Agenda" }).click();
      await page.getByRole("button", { name: /One calendar/ }).click();
    };
    await step("Kenya sponsors it, so Zambia can no longer withdraw the text, only its sponsorship", async () => {
      const kenya = (await environment.visit("demo-delegate-ke", roundTable.path, PHONE)).page;
      await open(kenya);
      await kenya.getByRole("button", { name: "Sponsor the text" }).click();
      await kenya.getByRole("button", { name: "Withdraw your sponsorship" }).waitFor();
      await zambia.getByRole("button", { name: "Withdraw your sponsorship" }).waitFor();
      await kenya.getByRole("button", { name: "Withdraw your sponsorship" }).click();
      await kenya.locator(".notice").getByRole("button", { name: "Withdraw your sponsorship" }).click();
      await kenya.getByRole("button", { name: "Sponsor the text" }).waitFor();
    });

    await step("Zambia writes another version", async () => {
      await zambia.getByRole("button", { name: "Write a new version" }).click();
      const field = zambia.getByRole("textbox", { name: "Text" });
      await expectValue(() => field.inputValue(), TEXT);
      await field.fill(TEXT.replace("one calendar", "one public calendar"));
      await zambia.getByRole("button", { name: "Save the new version" }).click();
      await zambia.locator("article").getByText("Recommends one public calendar of training;").waitFor();
      const preamble = zambia.locator('article .paragraphs [data-kind="PREAMBULAR"]');
      await expectTexts(preamble, ["The African round table,"]);
    });

    await step("and withdraws the text", async () => {
      await zambia.getByRole("button", { name: "Withdraw the text" }).click();
      await zambia.locator(".notice").getByRole("button", { name: "Withdraw the text" }).click();
      await zambia
        .getByText(/withdrawn/i)
        .first()
        .waitFor();
      await expectCount(zambia.getByRole("button", { name: "Write a new version" }), 0);
    });
    expect(environment.errors).toEqual([]);
  });

  it("keep what somebody is typing when they are revised meanwhile, and show the change before it is sent", async () => {
    const colleague = await environment.client("demo-delegate-ke");
    const [first, second] = ["Recommends a desk in each region.", "Asks bureaus to report every year."];
    const input = { agendaItemId: roundTable.itemId, title: "Desks", text: `${first}\n\n${second}` };
    const { recommendation } = await colleague.mutate("proposeRecommendation", input, "recommendation { id }");
    const revise = (expectedVersion: number, text: string): Promise<any> =>
      colleague.mutate("reviseRecommendation", { recommendationId: recommendation.id, expectedVersion, text });
    const path = `${roundTable.path}/text/${recommendation.id}`;
    const notice = (page: Page): Locator => page.getByRole("alert").filter({ hasText: "What you typed is kept." });

    const ghana = (await environment.visit("demo-delegate-gh", path, PHONE)).page;
    await ghana.getByRole("button", { name: "Propose a change" }).click();
    await ghana.getByRole("button", { name: "Change this paragraph" }).first().click();
    const wording = ghana.getByRole("textbox", { name: "Your wording" });
    await wording.fill(`${first.slice(0, -1)} and a telephone.`);
    const kenya = (await environment.visit("demo-delegate-ke", path, { width: 1280 })).page;
    await kenya.getByRole("button", { name: "Write a new version" }).click();
    const text = kenya.getByRole("textbox", { name: "Text" });
    await text.fill(`${first}\n\n${second} Thanks them.`);

    await step("a colleague changes the other paragraph, which does not concern the amendment", async () => {
      await revise(1, `${first}\n\n${second.replace("year", "month")}`);
      const saved = kenya.getByRole("status").filter({ hasText: "A colleague has saved this change." });
      await expectTexts(saved.locator("del, ins"), ["year", "month"]);
      await expectCount(notice(ghana), 0);
    });

    await step("nothing is saved before Kenya has chosen a wording", async () => {
      await kenya.getByRole("button", { name: "Save the new version" }).click();
      await kenya.getByRole("radio", { name: /^Your wording/ }).check();
      await expectAccessible(kenya, "a text that was revised meanwhile");
      await expectValue(() => text.inputValue(), `${first}\n\n${second} Thanks them.`);
      await kenya.getByRole("button", { name: "Save the new version" }).click();
      await kenya.locator("article").getByText("Thanks them.").waitFor();
    });

    await step("Ghana finds its words again after a revision and a reload", async () => {
      await revise(3, `${first.replace("desk", "large desk")}\n\n${second}`);
      await notice(ghana).waitFor();
      await ghana.reload();
      await expectTexts(notice(ghana).locator("ins"), ["large"]);
      await expectValue(() => wording.inputValue(), expect.stringContaining("and a telephone."));
      await ghana.getByRole("button", { name: "Continue with my wording" }).click();
      await ghana.getByRole("button", { name: "Propose the change" }).click();
      await ghana.getByText("Your change was proposed.", { exact: false }).waitFor();
    });
    expect(environment.errors).toEqual([]);
  });

  it("stay drafts if the form was opened during a break, also when the sitting continues meanwhile", async () => {
    const state = (name: string): Promise<any> => roundTable.chair.mutate(name, { roundTableId: roundTable.id });
    await state("suspendRoundTable");
    const { page } = await environment.visit("demo-delegate-ng", roundTable.path, { width: 1280 });
    await page.getByRole("button", { name: "Agenda" }).click();
    await page.locator(".agenda > li").first().getByRole("button", { name: "Propose a text" }).click();
    await page.getByLabel("Title").fill("Later");
    await page.getByRole("textbox", { name: "Text" }).fill("Recommends to wait.");
    await state("resumeRoundTable");
    await page.getByText("As soon as a vote opens, it appears here.").waitFor();
    await page.getByRole("button", { name: "Save as a private draft" }).click();
    await page.getByText("Only your delegation can see it.").waitFor();
    await page.getByRole("button", { name: "Propose the text" }).click();
    await page.getByText("Your text was proposed.", { exact: false }).waitFor();
  });
});
