// Covers: extensions/text-files/ features/amend-in-word/
import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { retype } from "../support/edited-files.js";
import { expectUsable } from "./breakout-round-table.js";
import { chooseAction } from "./chair-page.js";
import { button, DraftingRoundTable, LAPTOP } from "./drafting-round-table.js";
import { describeInBrowser, openEnvironment, type TestEnvironment } from "./environment.js";

const EDITS = {
  "Connecting border": "Connecting remote",
  "Urges bureaus": "Invites bureaus",
  "six months;": "two months;¶6 bis. Requests a yearly report:¶(a) On posts;",
  "Thanks the host country for its hospitality;": "",
};

async function editAndUpload(page: Page): Promise<void> {
  const dialog = page.getByRole("dialog");
  const [download] = await Promise.all([page.waitForEvent("download"), button(dialog, /DOCX/).click()]);
  const buffer = await retype(await readFile(await download.path()), EDITS);
  await dialog.locator("input[type=file]").setInputFiles({ name: "ours.docx", mimeType: "application/zip", buffer });
  await dialog.getByRole("heading", { name: /ours\.docx/ }).waitFor({ timeout: 60_000 });
}

describeInBrowser("amendments from Word", () => {
  let environment: TestEnvironment;
  let room: DraftingRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    room = await DraftingRoundTable.open(environment);
  });
  afterAll(() => environment?.close());

  it("proposes the ticked changes singly on a phone, without undoing what was agreed meanwhile", async () => {
    await room.nextText();
    const { page } = await environment.visit("demo-delegate-zm", `/table/${room.table.demo.id}/text/${room.textId}`, {
      width: 360,
      height: 740,
    });
    await button(page, "Amend in Word").click();
    await editAndUpload(page);
    await page.getByText(/^New: .*Sub-paragraph\W?$/).waitFor();
    await page.getByRole("checkbox", { name: /Delete/ }).uncheck();
    await room.table.asChair("agreeAmendment", { amendmentId: await room.replace("sn", 6, "six", "ten") });
    await button(page, /Propose singly/).click();
    await page.getByText("Overtaken").waitFor({ timeout: 60_000 });
    await expectUsable(page, "the changes of a file");
    await button(page, /Propose singly/).dblclick();
    await page.getByText(/Changes proposed: 3/).waitFor();
    expect((await room.read("amendments { text }")).amendments.slice(1)).toEqual([
      { text: "Connecting remote posts" },
      { text: "Invites bureaus to connect their busiest border posts to the network within ten months;" },
      { text: expect.stringMatching(/^Requests a yearly report:\s[^]*On posts;$/) },
    ]);
    await page.close();
  });

  it("lets staff propose them together, and shows this to the delegation while the room is drafting", async () => {
    await room.nextText();
    const path = `/table/${room.table.demo.id}`;
    const { page: chair } = await environment.visit("demo-facilitator-africa", path, LAPTOP);
    await chooseAction(chair, "Text", "Enter changes from Word …");
    await chair.getByRole("dialog").getByLabel("Delegation").fill("Zambia");
    await editAndUpload(chair);
    await button(chair, "Propose as one amendment").click();
    await chair.getByText(/Changes proposed: 4/).waitFor();
    expect((await room.read("amendments { isEnteredByStaff }")).amendments).toEqual([{ isEnteredByStaff: true }]);
    await room.focus(1);
    const { page } = await environment.visit("demo-delegate-zm", path, { ...LAPTOP, language: "ar" });
    await button(page.locator(".drafting-laptop"), "التعديل في Word").click();
    await editAndUpload(page);
    expect(await page.getByText("سبق أن اقترح الوفد هذا التغيير.").count()).toBe(4);
    await expectUsable(page, "changes that are proposed already");
  });
});
