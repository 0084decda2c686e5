// Covers: domain/notices/ features/notices/ features/unread/ pages/lobby/ pages/secretariat/announcements/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { announce } from "../support/notices.js";
import { expectSuccess } from "../support/presentation.js";
import { openNotices } from "./chair-page.js";
import { type DelegateRoundTable, openDelegateRoundTable } from "./delegate-round-table.js";
import {
  type BrowserSession,
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectTexts,
  expectValue,
  openEnvironment,
  type TestEnvironment,
  type Visit,
} from "./environment.js";

const PHONE = { width: 390, height: 800 };

describeInBrowser("notices", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  let conferenceId: string;
  let path: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
    path = `/table/${roundTable.id}`;
    const { data } = await (await secretariat()).send("{ viewer { participations { conference { id } } } }");
    conferenceId = data.viewer.participations[0].conference.id;
  });
  afterAll(() => environment?.close());

  const secretariat = () => environment.client("demo-secretariat");
  const rowsOn = (page: Page) => page.locator(".notice-rows > li");

  /** Opens a page and waits for the first message about notices. */
  async function visit(code: string, at: string, options: Visit = PHONE): Promise<BrowserSession> {
    const session = await environment.visit(code, at, options);
    await eventually("the subscription", async () => session.frames.some((frame) => frame.includes("myNotices")));
    return session;
  }

  it("bring an announcement from the form to phones in their language, without a request", async () => {
    const requests: string[] = [];
    const onRequest: Visit["onRequest"] = (request) => requests.push(request.postData() ?? "");
    const phone = await visit("demo-delegate-zm", path, { ...PHONE, language: "ar", onRequest });
    const lobby = await visit("demo-delegate-zm", "/", { width: 1440 });
    const desk = await visit("demo-secretariat", `/conference/${conferenceId}/announcements`, { width: 1440 });
    const send = desk.page.getByRole("button", { name: "Send the announcement" });
    await desk.page.getByLabel("English").fill("x".repeat(501));
    await send.click();
    await expectText(desk.page.locator("form .problem"), /maximum number of characters is 500/);
    await desk.page.getByLabel("English").fill("The group photo is taken at noon.");
    await desk.page.getByLabel("Arabic").fill("تُلتقط الصورة الجماعية ظهرًا.");
    await desk.page.getByLabel("Addressed to").selectOption({ label: "Regional round table: Africa" });
    await send.click();
    await expectText(desk.page.locator("article").first(), /Africa\s+The group photo is taken at noon/);
    await expectAccessible(desk.page, "the form");

    await expectText(phone.page.locator(".latest-notice"), /تُلتقط الصورة الجماعية/);
    await expectText(phone.page.locator("#say-politely"), /تُلتقط الصورة الجماعية/);
    expect(requests.filter((body) => body.includes("OwnNotices"))).toEqual([]);
    await expectAccessible(phone.page, "the announcement");
    await lobby.page.getByRole("button", { name: "What is new: 1 unread" }).click();
    await lobby.page.getByRole("button", { name: "Mark as read" }).click();
    await expectCount(phone.page.locator(".latest-notice, .bell-count"), 0);

    await desk.page.getByRole("button", { name: "Withdraw …" }).click();
    await desk.page.getByRole("button", { name: "Withdraw the announcement" }).click();
    await expectText(lobby.page.getByRole("dialog"), /Nothing is new for you/);
    for (const { context } of [phone, lobby, desk]) await context.close();
  });

  it("lead to the text with the keyboard alone, and catch up after a lost connection", async () => {
    const { page, context } = await visit("demo-delegate-ke", path);
    const [kenya, zambia] = [
      await environment.client("demo-delegate-ke"),
      await environment.client("demo-delegate-zm"),
    ];
    const { data } = await kenya.send("{ viewer { participations { delegation { id } } } }");
    const recommendationId = roundTable.textId;
    const body = "@Kenya, could you share your experience at the border posts?";
    const { comment } = await expectSuccess(zambia.mutate("postComment", { recommendationId, body }, "comment { id }"));
    await expectText(page.locator(".bell-count"), "1");
    await page.locator(".bell").press("Enter");
    await expectCount(rowsOn(page), 1);
    environment.network.cut();
    const delegationId = data.viewer.participations[0].delegation.id;
    await expectSuccess(zambia.mutate("requestBilateralMeeting", { delegationId }));
    await announce(await secretariat(), conferenceId, "Buses leave at six.");
    environment.network.restore();
    await expectCount(rowsOn(page), 3);
    await expectText(rowsOn(page).nth(1), /Zambia asks for a bilateral meeting/);
    for (const colorScheme of ["dark", "light"] as const) {
      await page.emulateMedia({ colorScheme });
      await expectAccessible(page, `the list, ${colorScheme}`);
    }
    const arabic = await visit("demo-delegate-ke", path, { ...PHONE, language: "ar" });
    await arabic.page.locator(".bell").click();
    await expectCount(rowsOn(arabic.page), 3);
    await expectAccessible(arabic.page, "the list in Arabic");
    await expectNoSidewaysScroll(arabic.page, "the list in Arabic");

    await page.getByRole("link", { name: /mentioned your delegation/ }).press("Enter");
    await page.locator(".room-side").getByText("could you share your experience").waitFor();
    expect(page.url()).toBe(`${environment.network.origin}/en${path}/text/${recommendationId}#comment-${comment.id}`);
    await expectCount(arabic.page.locator("[data-unread]"), 2);
    await page.locator(".bell").press("Enter");
    await page.getByRole("button", { name: "Mark all as read" }).press("Enter");
    await expectCount(arabic.page.locator("[data-unread], .bell-count"), 0);
    await Promise.all([context.close(), arabic.context.close()]);
  });

  it("neither cover nor move a ballot, and stay off the hall screen", async () => {
    await announce(await secretariat(), conferenceId, "Please take your seats.");
    const { page, context } = await visit("demo-delegate-ng", path);
    const chair = await visit("demo-facilitator-africa", path, { width: 1440 });
    const hall = await environment.visit("demo-facilitator-africa", path.replace("table", "hall"));
    await page.locator(".bell").click();
    await openNotices(chair.page);
    for (const one of [page, chair.page]) {
      await one.getByRole("button", { name: "Mark all as read" }).click();
      await expectCount(one.locator(".bell-count, .notice-count"), 0);
    }
    await chair.page.keyboard.press("Escape");
    const ballotId = await roundTable.openBallot();
    const choice = page.locator(".choice[data-mark=FOR]");
    await choice.waitFor();
    await expectCount(page.getByRole("dialog"), 0);
    const before = await choice.boundingBox();
    await announce(await secretariat(), conferenceId, "Lunch is served.");
    await expectText(page.locator(".bell-count"), "1");
    expect([await choice.boundingBox(), await page.locator(".latest-notice").count()]).toEqual([before, 0]);
    await expectText(chair.page.locator(".notice-count"), "1");
    await expectCount(hall.page.locator(".bell-place"), 0);
    await roundTable.cancelBallot(ballotId);
    for (const one of [context, chair.context, hall.context]) await one.close();
  });

  it("go out once, although the response was lost and the form was loaded again", async () => {
    const { page, context } = await visit("demo-secretariat", `/conference/${conferenceId}/announcements`, {});
    const send = page.getByRole("button", { name: "Send the announcement" });
    await page.getByLabel("English").fill("The lift is out of order.");
    await page.route("**/graphql", async (route) => {
      if (!route.request().postData()?.includes("makeAnnouncement")) return route.continue();
      await route.fetch();
      await route.abort("connectionreset");
    });
    await send.click();
    await expectText(page.locator("form .problem"), "No answer from the server.");
    await page.unrouteAll({ behavior: "wait" });
    await page.reload();
    await send.click();
    await expectValue(() => page.getByLabel("English").inputValue(), "");
    const query = "query A($id: ID!) { conference(id: $id) { announcements { text(locale: EN) } } }";
    const { data } = await (await secretariat()).send(query, { id: conferenceId });
    expect(data.conference.announcements.filter(({ text }: any) => text.includes("lift"))).toHaveLength(1);
    await context.close();
  });

  it("appear at the top after a start, after a lost connection, and a while after a result", async () => {
    await announce(await secretariat(), conferenceId, "Coffee is ready.");
    const { page, context } = await visit("demo-delegate-gh", path);
    const notice = page.locator(".latest-notice");
    await expectText(notice, "Coffee is ready.");
    environment.network.cut();
    await announce(await secretariat(), conferenceId, "Tea is ready.");
    environment.network.restore();
    await expectText(notice, "Tea is ready.");

    const ballotId = await roundTable.openBallot();
    await page.locator(".choice[data-mark=FOR]").waitFor();
    await expectCount(notice, 0);
    await roundTable.recordPresence("GH", false);
    await expectText(notice, "Tea is ready.");
    await roundTable.recordPresence("GH", true);
    await roundTable.closeBallot(ballotId);
    await expectSuccess(roundTable.chair.mutate("declareDecision", { ballotId }));
    await page.locator(".ballot[data-state=DECLARED]").waitFor();
    await expectCount(notice, 0);
    await notice.waitFor({ timeout: 40_000 });
    await context.close();
  }, 90_000);

  it("come with the list of the delegations that are present", async () => {
    const { page, context } = await visit("demo-delegate-zm", path);
    const list = page.locator(".present-delegations");
    await list.getByText("Delegations present: 49 of 49").click();
    await roundTable.recordPresence("KE", false);
    await expectTexts(list.locator("li:not([data-present]) bdi"), ["Kenya"]);
    await expectText(list.locator("summary"), "Delegations present: 48 of 49");
    await expectAccessible(page, "the delegations");
    const kenya = await environment.client("demo-delegate-ke");
    await expectSuccess(kenya.mutate("checkIn", { roundTableId: roundTable.id }));
    await expectCount(list.locator("li[data-present]"), 49);
    await context.close();
    expect(environment.errors).toEqual([]);
  });
});
