// Covers: domain/drafting/ features/amendments/ features/drafting/ features/drafting-group/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { buildConference } from "../support/conference.js";
import { agree, replaceWords } from "../support/drafting.js";
import { openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { step } from "../support/step.js";
import { proposeText, recommendationOf } from "../support/texts.js";
import { chooseAction, takeStep } from "./chair-page.js";
import {
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  expectText,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("a drafting group", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  it("is formed by the chair, found by its members, and gives the text back with its history", async () => {
    const conference = await buildConference(environment.server, { africanDelegations: 3 });
    const roundTable = await openRoundTable(conference);
    const [zambia, kenya] = [roundTable.heads.get("head-zm")!, roundTable.heads.get("head-ke")!];
    const outsiderRef = conference.africanHeads.find((ref) => ref !== "head-zm" && ref !== "head-ke")!;
    const { id, paragraphIds } = await proposeText(zambia, roundTable.agendaItemId);
    await replaceWords(kenya, id, "every year", "monthly");
    const visit = async (ref: string, path: string, width: number): Promise<Page> =>
      (await environment.visit(conference.codes.get(ref)!, path, { width })).page;
    const path = `/table/${roundTable.id}/text/${id}`;
    const chair = await visit("facilitator-africa", path, 1024);
    const member = await visit("head-ke", path, 360);
    const outsider = await visit(outsiderRef, path, 360);
    const overview = await visit("secretariat", `/conference/${conference.id}`, 1440);
    const lobby = await visit("head-zm", "/", 360);
    const groupOn = (page: Page) => page.getByRole("region", { name: "Drafting group" });

    await step("the chair chooses the members", async () => {
      await expectText(chair.locator(".resolution"), "monthly");
      await chooseAction(chair, "Text", "Form a drafting group …");
      const dialog = chair.getByRole("dialog");
      await dialog.getByRole("checkbox", { name: "Kenya" }).check();
      await dialog.getByRole("button", { name: "Give the text to the group" }).click();
      await expectText(dialog, "Choose at least two delegations.");
      await dialog.getByRole("checkbox", { name: "Zambia" }).check();
      await expectAccessible(chair);
      await dialog.getByRole("button", { name: "Give the text to the group" }).click();
      for (const page of [chair, member, outsider]) await expectText(groupOn(page), "A drafting group has this text");
      for (const page of [lobby, overview]) await expectText(page.locator("main"), "Drafting group on");
      expect(await groupOn(outsider).getByRole("link").count()).toBe(0);
    });

    await step("the group works at its own round table", async () => {
      await chair.getByRole("link", { name: "Go to the group" }).click();
      await member.getByRole("button", { name: "Now" }).click();
      await member.getByRole("link", { name: "Your delegation is in a drafting group" }).click();
      await expectText(member.locator("body"), "Drafting group on");
      const fields = "draftingGroups { roundTable { id } copy { id agendaItem { id } amendments { id } } }";
      const [{ roundTable: table, copy }] = (await recommendationOf(zambia, id, fields)).draftingGroups;
      for (const head of [zambia, kenya]) await expectSuccess(head.mutate("checkIn", { roundTableId: table.id }));
      await expectSuccess(roundTable.chair.mutate("openRoundTable", { roundTableId: table.id }));
      await expectSuccess(roundTable.chair.mutate("takeUpAgendaItem", { agendaItemId: copy.agendaItem.id }));
      await agree(roundTable.chair, copy.amendments[0].id);
      await expectText(groupOn(chair), "This is the drafting group’s copy.");
      await expectSuccess(roundTable.chair.mutate("focusParagraph", { recommendationId: copy.id }));
      for (const paragraphId of paragraphIds) {
        const mark = { recommendationId: copy.id, paragraphId, isAgreed: true, expectedVersion: 2 };
        await expectSuccess(roundTable.chair.mutate("markParagraph", mark));
      }
    });

    await step("the text comes back, and everybody can read what the group did", async () => {
      await expectText(groupOn(chair), "This is the drafting group’s copy.");
      await groupOn(chair).getByRole("button", { name: "Give the text back …" }).click();
      await chair.getByRole("dialog").getByRole("button", { name: "Cancel" }).click();
      await takeStep(chair, "Give the text back …");
      await chair.getByRole("dialog").getByRole("button", { name: "Give the text back" }).click();
      await member.getByRole("link", { name: "Your drafting group has given its text back" }).waitFor();
      await expectText(groupOn(outsider), "Version 2 comes from a drafting group");
      await outsider.getByText("Changes that the group discussed: 1").click();
      await expectText(groupOn(outsider), /Kenya · Taken into the text[^]*monthly/);
      await expectAccessible(outsider);
      await expectNoSidewaysScroll(outsider);
      const wayBack = chair.getByRole("link", { name: "Go to the round table" });
      await wayBack.waitFor();
      await chair.reload();
      await wayBack.waitFor();
      expect(await chair.locator(".elsewhere").count()).toBe(0);
      await wayBack.click();
      await expectText(chair.locator(".resolution"), "share their experience monthly.");
    });
    expect(environment.errors).toEqual([]);
  });
});
