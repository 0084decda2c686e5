// Covers: features/hall/ pages/hall/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { type DelegateRoundTable, openDelegateRoundTable } from "./delegate-round-table.js";
import { expectText, loadPlenary, openSitting } from "./hall-plenary.js";
import {
  type BrowserSession,
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectTexts,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the marks on the hall screen", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  let hall: BrowserSession;
  let ballotId: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
    hall = await openHall(roundTable);
  });
  afterEach(() => expect(environment.errors).toEqual([]));
  afterAll(() => environment?.close());

  async function openHall({ id, chair }: Pick<DelegateRoundTable, "id" | "chair">): Promise<BrowserSession> {
    const { accessCode } = await chair.mutate("openHallScreen", { roundTableId: id }, "accessCode");
    return environment.visit(accessCode, `/hall/${id}`, { width: 1920, height: 1080 });
  }
  const namesWith = (page: Page, mark: string) => page.locator(`.hall-seats > [data-mark=${mark}] > bdi`);
  const placesOf = (page: Page, selector: string): Promise<unknown> =>
    page.evaluate(`[...document.querySelectorAll("${selector}")].map((one) => [one.offsetLeft, one.offsetTop])`);
  const bottomOf = async (page: Page, selector: string): Promise<number> => {
    const { y, height } = (await page.locator(selector).boundingBox())!;
    return y + height;
  };

  it("show who votes how while the tally is live, also after a changed vote and a reload, and move no name", async () => {
    const { page } = hall;
    ballotId = await roundTable.openBallot({ tallyVisibility: "LIVE" });
    await expectCount(page.locator(".hall-seats svg[data-mark=none]"), 49);
    await page.evaluate("document.fonts.ready.then(() => undefined)");
    const places = await placesOf(page, ".hall-seats bdi");
    for (const [country, choice] of Object.entries({ ke: "FOR", zm: "FOR", gh: "AGAINST", ml: "ABSTAIN" }))
      await roundTable.castVote(country, ballotId, choice);
    await expectTexts(namesWith(page, "FOR"), ["Kenya", "Zambia"]);
    await expectTexts(namesWith(page, "ABSTAIN"), ["Mali"]);
    const zambia = await environment.client("demo-delegate-zm");
    await zambia.mutate("changeVote", { ballotId, choice: "AGAINST" });
    await expectTexts(namesWith(page, "AGAINST"), ["Ghana", "Zambia"]);
    expect(await placesOf(page, ".hall-seats bdi")).toEqual(places);
    await page.reload();
    await expectTexts(namesWith(page, "AGAINST"), ["Ghana", "Zambia"]);
    await roundTable.castVote("ng", ballotId, "FOR");
    await expectTexts(namesWith(page, "FOR"), ["Kenya", "Nigeria"]);
    await expectAccessible(page, "live votes");
    for (const size of [
      { width: 1024, height: 768 },
      { width: 1920, height: 1080 },
    ]) {
      await page.setViewportSize(size);
      const [names, stage] = await Promise.all([".hall-seats", ".hall-stage"].map((one) => bottomOf(page, one)));
      expect(names).toBeLessThanOrEqual(stage! + 1);
    }
    await roundTable.cancelBallot(ballotId);
  });

  it.each([
    ["TURNOUT", ["Kenya"], 49],
    ["HIDDEN", [], 0],
  ])("show no choice with the visibility %s", async (tallyVisibility, voted, marks) => {
    const { page, frames } = hall;
    await expectCount(page.locator(".hall-seats"), 0);
    frames.length = 0;
    ballotId = await roundTable.openBallot({ tallyVisibility });
    await roundTable.castVote("ke", ballotId, "AGAINST");
    await expectText(page, /1 of 49 have voted/);
    await expectTexts(namesWith(page, "voted"), voted);
    await expectCount(page.locator(".hall svg.mark"), marks);
    expect(frames.filter((frame) => frame.includes('"choice"'))).toEqual([]);
    await roundTable.cancelBallot(ballotId);
  });

  it("show all live votes of a plenary by country code, but not on the device of an observer", async () => {
    await hall.context.close();
    const plenary = await loadPlenary(environment);
    await openSitting(plenary);
    await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId: plenary.items[1]!.id });
    ballotId = await plenary.openBallot(plenary.items[1]!.texts[0]!, { mode: "RECORDED", tallyVisibility: "LIVE" });
    const { page } = await openHall(plenary);
    const observer = await environment.visit("demo-observer", `/hall/${plenary.id}`);
    await expectText(observer.page, /0 of 194 have voted/);
    await plenary.castVotes(ballotId, { FR: "FOR", CA: "FOR", ZM: "AGAINST" });
    const codesWith = (mark: string) => page.locator(`.hall-board > [data-mark=${mark}] > span[aria-hidden]`);
    await expectTexts(codesWith("FOR"), ["CAN", "FRA"]);
    await expectTexts(codesWith("AGAINST"), ["ZMB"]);
    await expectCount(codesWith("none"), 191);
    const board = (await page.locator(".hall-board").boundingBox())!;
    expect(board.y + board.height).toBeLessThan(1080);
    await expectText(observer.page, /3 of 194 have voted/);
    await expectCount(observer.page.locator(".hall-board, .hall-seats"), 0);
    expect(observer.frames.filter((frame) => frame.includes('"choice"'))).toEqual([]);
  });
});
