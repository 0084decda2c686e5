/** The chair's way from the regions' cards to the report. */
import { expect } from "@jest/globals";
import type { Page } from "playwright-core";
import type { Client } from "../../support/client.js";
import { eventually } from "../../support/eventually.js";
import { change, read } from "../../support/structure.js";
import { filledButton, named } from "../chair-page.js";
import { choose, send } from "../delegate-round-table.js";
import { expectAccessible, expectCount, expectNoSidewaysScroll, expectText } from "../environment.js";
import type { Room } from "./room.js";

export class AfterReturn {
  private readonly phone: Page;

  /** `heads` are all delegations but that of the room's phone. */
  constructor(
    private readonly room: Room,
    private readonly hall: Page,
    private readonly roundTableId: string,
    private readonly heads: readonly Client[],
  ) {
    this.phone = room.phones[0]!;
  }

  /** Joins the first, second and third priorities of two regions, if asked to. */
  async showTable(joins: number): Promise<void> {
    const { chair, t } = this.room;
    for (const page of [chair, this.phone]) await expectCount(page.locator(".brought-card"), 5);
    await this.hall.locator(".hall-card").first().waitFor();
    await this.inspect("the cards");
    for (let place = 0; place < joins; place += 1)
      for (const region of [0, 1])
        await this.room.press(
          chair.locator(".brought-card").nth(region).locator("button.brought-priority").nth(place),
          true,
        );
    await this.take(t(joins > 0 ? "brought.joinAndShow" : "brought.show"));
    for (const page of [chair, this.phone, this.hall]) await page.locator("table.regions").waitFor();
    await this.inspect("the table");
  }

  /** The room chooses the figure of the second text. */
  async mergeTwins(): Promise<void> {
    const { t } = this.room;
    await this.take(t("steps.compare"));
    await this.room.chair.locator(".comparison").waitFor();
    await this.inspect("the twins");
    await this.take(t("steps.merge"));
    await this.take(t("drafting.step.choose"));
    await this.phone.locator(".meaning-of-votes").waitFor();
    await this.inspect("the choice");
    await choose(this.phone, "FOR");
    await send(this.phone);
    const ballotId = await this.openBallotId();
    for (const head of this.heads) await change(head, "castVote", { ballotId, choice: "FOR" });
    await this.take(t("steps.closeAndAnnounce"));
    await this.take(t("action.hideText"));
  }

  /** The phone takes out the text with this title, if one is given. */
  async endorse(count: number, objected?: string): Promise<void> {
    const { t } = this.room;
    await this.take(t("endorse.open", { count }));
    await expectCount(this.phone.locator(".ballot-list .voted-text"), count);
    await expectCount(this.hall.locator(".hall-listed"), count);
    if (objected) {
      const row = this.phone.getByRole("region", named(objected));
      await row.getByRole("button", { name: t("endorse.takeOut") }).click();
      await row.getByRole("button", { name: t("endorse.takeOutNow") }).click();
      await expectText(this.hall.locator(".standing"), t("outcome.NO_CONSENSUS"));
    }
    await this.inspect("the list");
    const adopt = t("endorse.adopt", { count: objected ? count - 1 : count });
    await this.take(`${adopt} …`);
    await this.room.confirm(adopt);
  }

  /** The chair enters the objector's change to a text of one paragraph, a second delegation supports it, and nobody objects. */
  async changeAndAskAgain(wording: string): Promise<void> {
    const { chair, t } = this.room;
    await this.take(t("action.changeText"));
    await chair.getByRole("dialog").locator("textarea").fill(wording);
    await this.room.confirm(t("drafting.aloud.send"));
    await chair.locator(".change-card").waitFor();
    const { focus } = await read(this.heads[0]!, "roundTable", this.roundTableId, "focus { recommendationId }");
    const { amendments } = await read(
      this.heads[0]!,
      "recommendation",
      focus.recommendationId,
      "amendments { id wordingHash }",
    );
    const { id: amendmentId, wordingHash } = amendments[0];
    await change(this.heads[0]!, "takePosition", { amendmentId, wordingHash, stance: "SUPPORT" });
    const [agree] = t("drafting.step.agree", { change: "\0" }).split("\0");
    await this.room.press(filledButton(chair, new RegExp(`^${agree}`)));
    await this.take(t("opening.open.CONSENSUS"));
    await expectText(this.hall.locator(".hall-list"), wording);
    await this.take(t("steps.adoptByConsensus"));
    await this.room.confirm(t("close.adopt"));
    await this.take(t("steps.announce"));
  }

  async downloadReport(adoptedCount: number): Promise<void> {
    const { chair, t } = this.room;
    await this.take(t("action.endMeeting"));
    await this.room.confirm(t("closeSitting.send"));
    for (const page of [chair, this.phone]) await expectCount(page.locator(".ending-origin"), adoptedCount);
    await this.inspect("the ending");
    const download = chair.waitForEvent("download");
    await this.take(t("ending.download"));
    expect((await download).suggestedFilename()).toMatch(/\.pdf$/);
  }

  private take(label: string): Promise<void> {
    return this.room.press(filledButton(this.room.chair, label));
  }

  private async openBallotId(): Promise<string> {
    const open = async () =>
      (await read(this.heads[0]!, "roundTable", this.roundTableId, "openBallots { id }")).openBallots;
    await eventually(async () => (await open()).length > 0);
    return (await open())[0].id;
  }

  private async inspect(what: string): Promise<void> {
    for (const [where, page] of Object.entries({ chair: this.room.chair, phone: this.phone, hall: this.hall })) {
      await expectAccessible(page, `${what}: ${where}`);
      await expectNoSidewaysScroll(page, `${what}: ${where}`);
    }
  }
}
