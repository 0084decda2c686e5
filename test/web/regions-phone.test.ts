// Covers: domain/split/ pages/delegate/ pages/round-table-page features/moving/ features/breakout/ features/drafting/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { bringBack, declare, proposeText, split, voteFor } from "../support/split.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";
import { expectUsable } from "./breakout-round-table.js";
import { choose, send } from "./delegate-round-table.js";
import { describeInBrowser, expectCount, expectText, openEnvironment, type TestEnvironment } from "./environment.js";
import { openPhoneMeeting } from "./phone-meeting.js";

const LONG_NAME = "Working group on river patrols and landlocked countries";

const button = (within: Page | Locator, name: string): Locator => within.getByRole("button", { name, exact: true });

describeInBrowser("phones while the regions meet", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment({ DEMO: "off" })));
  afterAll(() => environment?.close());

  it("are called from every page, and say where their delegation stands", async () => {
    const meeting = await openPhoneMeeting(environment, "ZM KE CA US");
    const { conferenceId, chair, heads, agendaItemId, idOf, visit } = meeting;
    const kenya = await visit("KE", { path: "/" });
    await kenya.locator(".lobby-tables").waitFor();
    const call = kenya.locator(".call-elsewhere");
    const zambia = heads["ZM"]!;
    const regions = [
      { name: LONG_NAME, code: "RIVERS", delegationIds: [idOf("ZM"), idOf("KE")] },
      { name: "North", code: "NORTH", delegationIds: [idOf("CA"), idOf("US")] },
    ];
    const { RIVERS: rivers } = await split(chair, agendaItemId, { minutes: 45, regions });

    await step("the home page calls to the region, whose name is cut but not its minutes", async () => {
      await expectText(call, "Your region is meeting.");
      await expectUsable(kenya, "the call on the home page");
      await call.getByRole("link").click();
      const minutes = kenya.locator(".strip-place").getByText(/4\d min left/);
      const [{ x, width }, bell] = [(await minutes.boundingBox())!, (await kenya.locator(".bell").boundingBox())!];
      expect(x + width).toBeLessThan(bell.x);
      expect(await minutes.evaluate((element) => element.scrollWidth <= element.clientWidth)).toBe(true);
    });

    await step("a point of order leaves the ideas usable, and can be taken back", async () => {
      await button(kenya, "Speakers").click();
      await kenya.getByText("Point of order, right of reply").click();
      await kenya.getByRole("combobox").selectOption("POINT_OF_ORDER");
      await button(kenya, "Request the floor").click();
      await button(kenya, "Now").click();
      await expectText(kenya.locator(".own-request"), "waits for the chair’s ruling");
      await kenya.locator("textarea[name^=idea]").fill("Nobody hears us");
      await button(kenya, "Post this challenge").click();
      await expectText(kenya.locator(".idea-words"), "Nobody hears us");
      await expectUsable(kenya, "a point of order");
      await button(kenya, "Take it back").press("Enter");
      await expectCount(kenya.locator(".own-request"), 0);
    });

    await step("a delegation whose region does not meet is told so", async () => {
      const { region } = await change(chair, "createRegion", { conferenceId, name: "Islands" }, "region { id }");
      const canada = await visit("CA");
      await canada.locator(".participation").waitFor();
      await change(chair, "changeDelegation", { delegationId: idOf("CA"), regionId: region.id });
      await expectText(canada.locator("main"), /Your region, \W*Islands\W*, is not meeting/);
      await expectCount(canada.getByText("Everybody is back together", { exact: true }), 0);
      await canada.close();
    });

    await bringBack(chair, agendaItemId);
    const plenary = { agendaItemId, roundTableId: meeting.roundTableId, breakoutId: "" };
    await kenya.waitForURL(`**/table/${meeting.roundTableId}`);

    await step("“Now” counts the comments on the text", async () => {
      const recommendationId = await proposeText(zambia, plenary, "Ports");
      await change(chair, "showPriorityTable", { agendaItemId, isShown: false });
      await button(kenya, "Read the text").waitFor();
      await change(zambia, "postComment", { recommendationId, body: "On the whole, yes." });
      await expectText(kenya.locator(".asked"), /1 comment/);
    });

    for (const path of [`/table/${rivers!.roundTableId}`, `/conference/${conferenceId}/programme`])
      await step(`${path} calls to a ballot of the plenary`, async () => {
        await kenya.goto(`${environment.origin}/en${path}`);
        await kenya.locator(".bell").waitFor();
        const ballotId = await voteFor(chair, [zambia], await proposeText(zambia, plenary, path));
        await expectText(call, "A vote is open");
        await call.getByRole("link").click();
        await choose(kenya, "FOR");
        await send(kenya);
        await expectCount(call, 0);
        await declare(chair, ballotId);
        expect((await read(chair, "ballot", ballotId, "tally { for }")).tally.for).toBe(2);
      });
  }, 180_000);
});
